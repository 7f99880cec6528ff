// The limits of the wallet front. It needs no network.
import assert from 'node:assert/strict';
import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { request } from 'node:http';
import { connect } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';
import { startFront } from './counters.mjs';

const folder = mkdtempSync(join(tmpdir(), 'symbolon-front-'));
process.once('exit', () => rmSync(folder, { recursive: true }));
const [tokens, clock] = [join(folder, 'tokens'), join(folder, 'clock')];
const [OFFICE, POST] = ['o'.repeat(16), 'p'.repeat(16)];
writeFileSync(tokens, `${OFFICE}\n${POST}\n`);
writeFileSync(clock, BigInt64Array.of(0n));
const env = {
  LD_PRELOAD: join(process.env.SYMBOLON_BIN, '..', 'lib', 'libwall_clock.so'),
  SYMBOLON_TEST_WALL_CLOCK: clock,
  SYMBOLON_TEST_MACHINE_SLEEPS: '1',
};
const { url } = await startFront(tokens, ['--rate', '10', '--sessions', '3', '--language', 'en,th'], env);
const newId = () => randomBytes(16).toString('base64url');

/** `from` is the last number of the caller's address. */
async function call(path, { body, token, from = 1 } = {}) {
  const headers = token ? { Authorization: `Bearer ${token}` } : {};
  const [answer] = await once(request(url + path, { method: body === undefined ? 'GET' : 'POST', headers, localAddress: `127.0.0.${from}`, agent: false }).end(body), 'response');
  return { status: answer.statusCode, headers: answer.headers, ...JSON.parse(Buffer.concat(await answer.toArray())) };
}
const counter = (token, name, body) => call(`/counter/${name}`, { token, body: JSON.stringify({ front: url, ...body }) });

test('oversized, slow and too many requests are refused, while others are served', async () => {
  const slow = Array.from({ length: 100 }, () => connect(new URL(url).port, '127.0.0.1'));
  for (const socket of slow) socket.write('POST /token HTTP/1.1\r\nHost: front\r\n');
  const large = await call('/token', { body: 'x'.repeat((32 << 10) + 1) });
  assert.deepEqual([large.status, large.error_description], [413, "the request's body is longer than 32768 bytes"]);

  let refused;
  while (!refused) refused = (await Promise.all(Array.from({ length: 30 }, () => call('/nonce', { body: '', from: 2 })))).find(({ status }) => status !== 200);
  assert.deepEqual([refused.status, refused.headers['retry-after']], [429, '1']);
  const served = await call('/nonce', { body: '', from: 3 });
  assert.deepEqual([served.status, served.headers['cache-control']], [200, 'no-store']);
  assert(slow.every((socket) => socket.readableLength === 0));
  for (const socket of slow) assert.match(Buffer.concat(await socket.toArray()).toString(), /^HTTP\/1.1 408/);
});

test('a token has so many sessions, sees only its own, and they end after five minutes', async () => {
  const ids = [newId(), newId(), newId()];
  for (const id of ids) assert.equal((await counter(POST, 'request', { id })).status, 200);
  assert.equal((await counter(POST, 'request', { id: newId() })).status, 429);
  assert.equal((await counter(OFFICE, 'request', { id: newId() })).status, 200);
  assert.equal((await counter('x'.repeat(16), 'request', { id: newId() })).status, 401);
  assert.equal((await call(`/response/${ids[0]}`, { body: 'vp_token=shown' })).status, 200);
  assert.equal((await counter(OFFICE, 'poll', { id: ids[0] })).response, undefined);
  assert.equal((await counter(POST, 'poll', { id: ids[0] })).response, 'vp_token=shown');

  writeFileSync(clock, BigInt64Array.of(300n * 10n ** 9n), { flag: 'r+' });
  assert.equal((await counter(POST, 'poll', { id: ids[0] })).error, 'wallet_expired');
  assert.match((await call(`/response/${ids[1]}`, { body: 'vp_token=late' })).error_description, /expired/);
  assert.equal((await counter(POST, 'request', { id: newId() })).status, 200);
  assert.deepEqual(readdirSync(folder).sort(), ['clock', 'tokens']);
});

test('what is no request of a wallet gets an error of OAuth', async () => {
  const errors = [];
  const grant = 'grant_type=urn:ietf:params:oauth:grant-type:pre-authorized_code';
  for (const [path, body] of [['/token', 'a=%zz'], ['/token', 'grant_type=authorization_code'], ['/token', grant], ['/credential', '{'], [`/response/${newId()}`, '{}']]) {
    errors.push((await call(path, { body, from: 4 })).error);
  }
  assert.deepEqual(errors, ['invalid_request', 'unsupported_grant_type', 'invalid_grant', 'invalid_token', 'invalid_request']);
});

test('wallets get the optional fields of OAuth that some of them demand', async () => {
  const { authorization_endpoint, response_types_supported, grant_types_supported } = await call('/.well-known/oauth-authorization-server', { from: 6 });
  assert.deepEqual([authorization_endpoint, response_types_supported], [`${url}/authorize`, ['code']]);
  assert.equal((await call('/authorize?response_type=code', { from: 6 })).error, 'access_denied');
  const id = newId();
  await counter(OFFICE, 'offer', { id, type: 'birth', tx_code: '123456' });
  const { expires_in } = await call('/token', { from: 6, body: `grant_type=${grant_types_supported[0]}&pre-authorized_code=${id}&tx_code=123456` });
  assert(expires_in > 240 && expires_in <= 300);
});

test('a counter learns of each refusal and of a silent wallet, in words that are not the wallet’s', async () => {
  const ownClock = join(folder, 'problems-clock');
  const setClock = (seconds, flag = 'r+') => writeFileSync(ownClock, BigInt64Array.of(BigInt(seconds) * 10n ** 9n), { flag });
  setClock(0, 'w');
  const front = (await startFront(tokens, ['--rate', '1000'], { ...env, SYMBOLON_TEST_WALL_CLOCK: ownClock })).url;
  const post = async (path, body, authorization = '') => (await fetch(front + path, { method: 'POST', body, headers: { authorization } })).json();
  const ask = (name, body, token = OFFICE) => post(`/counter/${name}`, JSON.stringify({ front, ...body }), `Bearer ${token}`);
  const tells = async (id, problem, cause) => {
    const news = await ask('poll', { id });
    assert.equal(news.problem, problem);
    assert.match(news.problem_text, cause);
    assert.doesNotMatch(news.problem_text, /Jaidee/);
  };
  const [id, silent, untouched, asked] = [newId(), newId(), newId(), newId()];
  for (const one of [id, silent, untouched]) await ask('offer', { id: one, type: 'birth', tx_code: '123456' });
  const redeem = (code, digits, grant = 'urn:ietf:params:oauth:grant-type:pre-authorized_code') => post('/token', `grant_type=${grant}&pre-authorized_code=${code}&tx_code=${digits}`);

  await redeem(id, '123456', 'Jaidee');
  await tells(id, 'wallet_refused', /unsupported_grant_type/);
  await redeem(id, '');
  await tells(id, 'wallet_refused', /digits are missing/);
  await redeem(id, 'Jaidee');
  await tells(id, 'wrong_code', /attempt 1 of 3/);
  const { access_token } = await redeem(id, '123456');
  assert.deepEqual(await ask('poll', { id }), {});
  await redeem(id, '123456');
  await tells(id, 'wallet_refused', /used before/);
  await post('/credential', '{}', `DPoP ${access_token}`);
  await tells(id, 'wallet_refused', /invalid_token/);
  const birth = { credential_configuration_id: 'birth' };
  for (const [body, cause] of [
    ['Jaidee', /no JSON object/],
    [{ format: 'vc+sd-jwt', vct: 'Jaidee' }, /too old/],
    [{ credential_configuration_id: 'Jaidee' }, /configuration birth/],
    [birth, /neither proofs nor proof/],
    [{ ...birth, proof: { proof_type: 'Jaidee', jwt: 'a.b.c' } }, /proof_type jwt/],
    [{ ...birth, proof: { proof_type: 'jwt', jwt: 'Jaidee' } }, /three parts/],
    [{ ...birth, proofs: { jwt: ['a', 'b'] }, proof: { proof_type: 'jwt', jwt: 'Jaidee' } }, /exactly one proof/],
  ]) {
    await post('/credential', JSON.stringify(body), `Bearer ${access_token}`);
    await tells(id, 'wallet_refused', cause);
  }

  await ask('request', { id: asked, request: 'signed' });
  await post(`/response/${asked}`, '{"vp_token":"Jaidee"}');
  await tells(asked, 'wallet_refused', /no form with vp_token/);
  await post(`/request/${asked}`, '');
  await tells(asked, 'wallet_refused', /no such route/);
  await (await fetch(`${front}/request/${asked}`)).text();
  await redeem(silent, '123456');
  setClock(20);
  await tells(silent, 'wallet_silent', /has not asked for the credential/);
  await tells(asked, 'wallet_silent', /has not answered/);
  assert.deepEqual(await ask('poll', { id: untouched }), {});
  await post(`/response/${asked}`, 'vp_token=shown');
  assert.deepEqual(await ask('poll', { id: asked }), { response: 'vp_token=shown' });

  setClock(300);
  for (const [one, token, cause] of [[id, OFFICE, /expired.*exactly one proof/], [silent, OFFICE, /expired.*right digits/], [id, POST, /^the code is no longer valid/]]) {
    const { error, error_description } = await ask('poll', { id: one }, token);
    assert.equal(error, 'wallet_expired');
    assert.match(error_description, cause);
  }
  assert.equal((await post('/credential', JSON.stringify(birth), `Bearer ${access_token}`)).error, 'invalid_token');
});

test('wallets get the labels of the printed certificate', async () => {
  const { claims, display } = (await call('/.well-known/openid-credential-issuer', { from: 5 })).credential_configurations_supported.birth.credential_metadata;
  assert.deepEqual(display.map(({ locale }) => locale), ['en', 'th']);
  const labelOf = (name) => claims.find(({ path }) => path.join('.') === name).display[0].name;
  assert.deepEqual([labelOf('birthdate'), labelOf('father.given_name').split(':')[0]], ['Date of birth', 'Father']);
  const labels = claims.flatMap((claim) => claim.display?.[0].name ?? []);
  assert.deepEqual(labels, [...new Set(labels)]);
});
