// Log-in by OpenID Connect: with oidc-provider in a browser, and with imitations of Keycloak, Entra ID and AD FS.
import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { text as bodyOf } from 'node:stream/consumers';
import { test } from 'node:test';
import Provider from 'oidc-provider';
import { open, startDesk, startNetwork, symbolon, withClock } from './desk.mjs';
import { intercept, listen } from './handlers.mjs';
import { startServer } from './web_server.mjs';

const network = startNetwork('THA-DOPA');
const profile = network.profile('THA-DOPA', 'registrar');
const file = (name, text, options) => (writeFileSync(join(network.folder, name), text, options), join(network.folder, name));
const child = { family_name: 'Lind', sex: 'F', registration_number: 'L-1', registration_date: '2024-02-05' };
symbolon('records', 'add', file('child.json', JSON.stringify(child)), '--type', 'birth', '--keep-years', '100', '--yes', '--profile', profile);
const button = (page, name) => page.getByRole('button', { name, exact: true });

/** Starts a desk with a clock of its own, and a server for its provider. */
async function startBoth(settings) {
  const web = await startServer();
  const { port, origin: issuer } = web;
  const env = withClock(file(`${port}`, BigInt64Array.of(0n)));
  const desk = await startDesk(profile, env, '--listen', '127.0.0.1:0', '--openid', file('openid.toml', `issuer = "${issuer}"\nclient_id = "desk"\n${settings}`));
  const address = desk.address.split('#')[0];
  let ahead = 0;
  const both = {
    web,
    issuer,
    address,
    log: '',
    now: () => Math.floor(Date.now() / 1000) + ahead,
    pass: (seconds) => file(`${port}`, BigInt64Array.of(BigInt((ahead += seconds)) * 10n ** 9n), { flag: 'r+' }),
    async ask(path, body, token = '') {
      const headers = { authorization: `Bearer ${'0'.repeat(32)}.${token}` };
      return (await fetch(`${address}api/${path}`, { method: 'POST', headers, body: JSON.stringify(body) })).json();
    },
  };
  desk.process.stderr.on('data', (text) => (both.log += text));
  return both;
}

/** `id` and `info` are the claims of the ID token and the user info. Without `info`, that endpoint refuses. */
async function imitate(sub, settings, { metadata, backdates = 0, ...changing }) {
  const it = Object.assign(await startBoth(settings), { refresh_token: 'refresh', ...changing });
  let ofLogIn;
  it.web.answerWith(async (request, response) => {
    const form = new URLSearchParams(await bodyOf(request));
    if (it.secretHasExpired && request.url === '/token') return response.writeHead(401).end('{"error":"invalid_client"}');
    if (it.forgetsScope && form.has('refresh_token') && !form.get('scope')?.includes('openid')) return response.writeHead(400).end('{}');
    const claims = { iss: it.issuer, aud: 'desk', sub, iat: it.now() - backdates, exp: it.now() + 600, ...it.id, ...ofLogIn };
    const id_token = `e30.${Buffer.from(JSON.stringify(claims)).toString('base64url')}.`;
    const endpoints = ['authorization', 'token', 'userinfo', 'end_session'].map((name) => [`${name}_endpoint`, `${it.issuer}/${name}`]);
    const answer = {
      '/.well-known/openid-configuration': { issuer: it.issuer, ...Object.fromEntries(endpoints), ...metadata },
      '/token': { access_token: 'access', refresh_token: it.refresh_token, id_token },
      '/userinfo': it.info && { sub, ...it.info },
    }[request.url];
    response.writeHead(it.isAway ? 503 : answer ? 200 : 401).end(JSON.stringify(answer));
  });
  it.begin = async () => {
    const { address, verifier } = await it.ask('provider', { redirect_uri: it.address });
    return { verifier, ...Object.fromEntries(new URL(address).searchParams) };
  };
  it.logIn = async (claims, begun) => {
    const { nonce, state, verifier } = begun ?? (await it.begin());
    it.pass(2);
    ofLogIn = { nonce, auth_time: it.now(), ...claims };
    return it.ask('login', { redirect_uri: it.address, code: 'code', state, verifier });
  };
  it.stateAfter = async (seconds, { token }) => {
    it.pass(seconds);
    const { user, reason } = await it.ask('about', {}, token);
    return user?.name ?? reason ?? 'ended';
  };
  return it;
}

const OFFLINE = 'scope = "openid profile offline_access"\n';
const malee = { preferred_username: 'malee', realm_access: { roles: ['offline_access', 'clerk'] } };
const keycloak = await imitate('k', 'role_claim = "realm_access.roles"\ngrace_minutes = 2', { id: malee, info: malee });

test('credentials must be given after the log-in began, and open one session', async () => {
  const { begin, logIn, now, pass } = keycloak;
  const early = await begin();
  assert.deepEqual([early.prompt, early.max_age], ['login', '0']);
  assert.match((await logIn({ auth_time: undefined })).error, /no auth_time/);
  assert.match((await logIn({ auth_time: now() - 20 })).error, /not asked for the credentials/);
  const begun = await begin();
  const auth_time = now() + 1;
  assert((await logIn({ auth_time }, begun)).token);
  assert.match((await logIn({ auth_time }, early)).error, /not asked for the credentials/);
  assert.match((await logIn({}, { ...early, verifier: `0${early.verifier}` })).error, /begun too long ago, or elsewhere/);
  assert((await logIn({ auth_time: now() - 120, iat: now() - 120 })).token, 'the clock of the provider may be slow');
  pass(1800);
  assert.match((await logIn({}, early)).error, /begun too long ago/);
});

test('a session has a grace while the provider is away, and none when its role is withdrawn', async () => {
  const { logIn, stateAfter } = keycloak;
  const session = await logIn();
  keycloak.isAway = true;
  assert.deepEqual([await stateAfter(31, session), await stateAfter(60, session), await stateAfter(61, session)], ['malee', 'malee', 'provider_unavailable']);
  keycloak.isAway = false;
  assert.equal(await stateAfter(0, session), 'malee');
  keycloak.info = { preferred_username: 'malee' };
  assert.deepEqual([await stateAfter(31, session), await stateAfter(0, session)], ['ended', 'ended']);
  assert.match(keycloak.log, /log-in has failed: .*auth_time[^]*HTTP status 503[^]*session has ended: the claim realm_access.roles/);
  assert.doesNotMatch(keycloak.log, /malee/);
});

test('without require_auth_time, no max_age is sent, and auth_time may be missing, old or used before', async () => {
  const broker = { ...malee, preferred_username: 'brokered' };
  const it = await imitate('b', `${OFFLINE}role_claim = "realm_access.roles"\nrequire_auth_time = false`, { id: broker, info: broker });
  const { prompt, max_age } = await it.begin();
  assert.deepEqual([prompt, max_age], ['login', undefined]);
  const old = it.now() - 3600;
  for (const auth_time of [undefined, old, old]) assert.equal(await it.stateAfter(0, await it.logIn({ auth_time })), 'brokered');
});

const MICROSOFT = {
  entra: { metadata: { msgraph_host: 'graph.example' }, backdates: 300, info: { name: 'A Clerk' } },
  adfs: { metadata: { microsoft_multi_refresh_token: true } },
};
test('an expired client secret is an outage: sessions have their grace, and the desk reports a fault', async () => {
  const id = { preferred_username: 'patient', role: 'clerk' };
  const it = await imitate('s', `${OFFLINE}grace_minutes = 120`, { ...MICROSOFT.entra, id });
  const hasFault = async () => (await (await fetch(`${it.address}metrics`)).text()).includes('_fault{reason="provider_unavailable"');
  const session = await it.logIn();
  it.secretHasExpired = true;
  assert.deepEqual([await it.stateAfter(31, session), (await it.logIn()).reason, await hasFault()], ['patient', 'provider_unavailable', true]);
  it.secretHasExpired = false;
  assert((await it.logIn()).token);
  assert.equal(await hasFault(), false);
});

for (const [kind, ways] of Object.entries(MICROSOFT)) {
  const name = `${kind}@example.gov`;
  const settings = `${OFFLINE}role_claim = "roles"\npost_logout_redirect_uri = "https://desk.example/"`;
  const id = { preferred_username: name, roles: kind === 'entra' ? ['clerk'] : 'clerk' };
  test(`${kind} has the claims in the ID token, and renews them`, async () => {
    const it = await imitate(kind, settings, { ...ways, id, forgetsScope: true });
    assert.equal((await it.begin()).prompt, 'login');
    assert.equal((await it.logIn({ auth_time: it.now() - 60 })).reason, 'not_admitted');
    const { address } = await it.ask('logout', {}, (await it.logIn()).token);
    assert.deepEqual([...new URL(address).searchParams.keys()], ['client_id', 'id_token_hint', 'post_logout_redirect_uri']);
    const inManyGroups = await it.ask('logout', {}, (await it.logIn({ groups: Array(60).fill('0'.repeat(36)) })).token);
    assert.equal(inManyGroups.address.includes('id_token_hint'), kind !== 'entra');
    for (const change of [{ roles: undefined }, { sub: 'other' }]) {
      const session = await it.logIn();
      assert.equal(await it.stateAfter(1000, session), name);
      it.isAway = true;
      assert.equal(await it.stateAfter(31, session), 'provider_unavailable');
      Object.assign(it, { isAway: false, id: { ...id, ...change } });
      assert.equal(await it.stateAfter(0, session), 'ended');
      it.id = id;
    }
    it.refresh_token = undefined;
    const session = await it.logIn();
    assert.deepEqual([await it.stateAfter(31, session), await it.stateAfter(1000, session)], [name, 'ended']);
  });
}

test('at a shared counter, work waits for its own clerk, and a log-out ends the session at the provider', async () => {
  const { web, issuer, address, ask } = await startBoth(OFFLINE);
  const provider = new Provider(issuer, {
    clients: [{ client_id: 'desk', token_endpoint_auth_method: 'none', redirect_uris: [address], grant_types: ['authorization_code', 'refresh_token'] }],
    claims: { profile: ['preferred_username', 'role'] },
    findAccount: (_, sub) => ({ accountId: sub, claims: () => ({ sub, preferred_username: sub, role: 'clerk' }) }),
  });
  // Its own pages would fetch a font from the internet.
  provider.use(async (context, next) => {
    await next();
    if (typeof context.body === 'string') context.body = context.body.replace(/@import [^)]*\);/g, '');
  });
  const events = new Set();
  for (const name of ['refresh_token.saved', 'end_session.success']) listen(provider, name, () => events.add(name));
  web.answerWith(provider.callback());

  const page = await open(address, { alsoAsks: issuer });
  const press = async (name) => (await button(page, name).waitFor(), button(page, name).click());
  const go = (name) => page.getByRole('link', { name }).first().click();
  const familyName = page.getByLabel('Family name', { exact: true });
  const logIn = async (account) => {
    await press('Log in with your work account');
    await page.getByPlaceholder('Enter any login').waitFor();
    await page.getByPlaceholder('Enter any login').fill(account);
    await page.getByPlaceholder('and password').fill('any');
    await press('Sign-in');
    await press('Continue');
    await button(page, 'Log out').waitFor();
  };
  const loseSession = async (goOn) => {
    const token = await page.evaluate(() => sessionStorage.getItem('session'));
    await page.locator('h1').click(); // This saves the draft.
    await page.locator('h1').count();
    await intercept(page, /api\/call/, (route) => ask('logout', {}, token).then(() => route.continue()), { times: 1 });
    await goOn();
    await button(page, 'Log in with your work account').waitFor();
    assert.doesNotMatch(await page.evaluate(() => JSON.stringify([sessionStorage, localStorage])), /Jaidee|Lundqvist/);
  };

  await logIn('ana');
  assert.deepEqual([...events], ['refresh_token.saved']);
  await go('New record');
  await familyName.fill('Jaidee');
  await go('Find a record');
  await page.getByRole('searchbox').fill('L-1');
  await press('Find');
  await press('Correct');
  await familyName.fill('Lundqvist');
  await press('Continue');
  await loseSession(() => press('Correct this record'));
  await logIn('ana');
  await page.getByRole('button', { name: 'Continue:' }).first().click(); // the newest draft on the start page
  assert.equal(await familyName.inputValue(), 'Lundqvist');
  await go('Work queue');
  await press('Continue: Jaidee');
  assert.equal(await familyName.inputValue(), 'Jaidee');

  await loseSession(() => press('Continue'));
  await logIn('ben');
  await go('New record');
  assert.equal(await familyName.inputValue(), '');

  events.clear();
  await press('Log out');
  await press('Yes, sign me out');
  await page.getByText('Sign-out Success').waitFor();
  assert.deepEqual([...events], ['end_session.success']);
});
