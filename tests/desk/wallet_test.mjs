// A wallet at both counters: by commands, by the service and in a browser.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { createInterface } from 'node:readline';
import { test } from 'node:test';
import { setTimeout as sleep } from 'node:timers/promises';
import { PHL, start, startCounters, startFront, THA } from './counters.mjs';
import { checkAccess, open, startDesk, symbolon } from './desk.mjs';
import { checkLayout } from './layout.mjs';
import { Wallet } from './wallet.mjs';

const { network, registrar, verifier, fronts, file, office, web, offer, ask, signRequests, clockAhead, addMononym } = await startCounters();
const KAN = '910-2567-00002';
const TWO = 'family_name_latin,birth_date';
const last = async (...args) => (await start(args)).end;
const respond = async (request, body) => (await fetch(new URL(request).searchParams.get('response_uri'), { method: 'POST', body })).text();

async function walletWith(record, options) {
  const wallet = new Wallet(options);
  const offered = await offer(record);
  wallet.claims = await wallet.receive(offered.url, offered.tx_code);
  assert.deepEqual(await offered.end, { ok: true, issued: true, exit: 0 });
  return wallet;
}

async function check(wallet, attributes = TWO, faults = {}, how = {}) {
  const asked = await ask(attributes, how);
  wallet.shown = await wallet.show(asked.url, faults);
  return asked.end;
}

test('a wallet receives a birth certificate, shows two attributes abroad, and is refused within an hour of its revocation', async () => {
  const wallet = await walletWith('910-2567-00003');
  assert.equal(wallet.claims.iss, undefined);
  const { exit, holder_signed, attributes, issuer } = await check(wallet);
  assert.deepEqual([exit, holder_signed, Object.keys(attributes), issuer], [0, true, TWO.split(','), THA]);
  assert.match(office('log', 'show'), /to the wallet that took the offer/);

  office('records', 'revoke', '910-2567-00003', '--yes');
  const anHourLater = await check(wallet, TWO, { binding: { iat: Math.floor(Date.now() / 1000) + 3601 } }, { env: clockAhead(3601) });
  assert.deepEqual([anHourLater.reason, anHourLater.exit], ['revoked', 1]);
  assert.equal((await offer('910-2567-00003')).error.reason, 'record_not_valid');
});

test('a copy without its key, a replay, a wrong audience and a missing claim are each refused with the cause', async () => {
  const wallet = await walletWith(KAN);
  const refuses = async (reason, cause, ...how) => {
    const verdict = await check(...how);
    assert.deepEqual([verdict.reason, verdict.verified], [reason, false]);
    assert.match(verdict.part, cause);
  };
  const asked = await ask(TWO);
  const presentation = await wallet.show(asked.url);
  await assert.rejects(wallet.show(asked.url), /answered before/);
  assert.equal((await asked.end).exit, 0);
  await refuses('holder_not_proved', /replay/, wallet, TWO, { presentation });
  await refuses('holder_not_proved', /has not the holder's key/, new Wallet({ credential: wallet.credential }));
  await refuses('holder_not_proved', /without a signature/, wallet, TWO, { presentation: wallet.credential });
  await refuses('holder_not_proved', /another verifier/, wallet, TWO, { binding: { aud: 'redirect_uri:https://other.example' } });
  await refuses('not_as_asked', /lacks birth_date/, wallet, TWO, { withholds: 'birthdate' });
  await refuses('not_as_asked', /no death/, wallet, TWO, {}, { type: 'death' });
  assert.equal((await check(wallet, 'birth_date,death_date', {}, { type: 'death' })).error.reason, 'wallet_declined');

  // These are green as papers, but anybody can have a copy.
  for (const [as, reason, cause] of [['sd-jwt', 'holder_not_proved', /bound to no/], ['vds-nc', 'not_as_asked', /no SD-JWT/]]) {
    office('records', 'export', KAN, '--as', as, '--out', file('paper'));
    await refuses(reason, cause, wallet, TWO, { presentation: readFileSync(file('paper'), 'utf8') });
  }
});

test('an offer works once, for one record that is still valid, and three wrong codes end it', async () => {
  const used = await offer(KAN);
  const first = new Wallet();
  const wrong = (digits) => (digits === '000000' ? '000001' : '000000');
  await assert.rejects(first.receive(used.url, wrong(used.tx_code)), /digits are wrong/);
  await first.receive(used.url, used.tx_code);
  await assert.rejects(new Wallet().receive(used.url, used.tx_code), /used before/);

  const guessed = await offer(KAN);
  for (const cause of [/are wrong/, /are wrong/, /three wrong codes/]) await assert.rejects(first.receive(guessed.url, wrong(guessed.tx_code)), cause);
  await assert.rejects(first.receive(guessed.url, guessed.tx_code), /three wrong codes/);
  assert.equal((await guessed.end).error.reason, 'wrong_codes');

  const faults = { 'nonce was used': { nonce: first.nonce }, "not this front's": { nonce: `9${first.nonce}` }, 'has not signed': { signer: new Wallet().signer }, 'just now': { issuedAt: new Date(0) } };
  for (const [cause, proof] of Object.entries(faults)) {
    const { url, tx_code } = await offer(KAN, '--no-wait');
    await assert.rejects(new Wallet().receive(url, tx_code, proof), new RegExp(cause));
  }

  const late = await offer('957-2565-00005', '--no-wait');
  const goOn = async (ticket) => {
    for (let said; ; await sleep(50)) if (!(said = await last('records', 'offer', '--no-wait', '--ticket', ticket, '--profile', registrar)).waits) return said;
  };
  office('records', 'suspend', '957-2565-00005', '--yes');
  const refused = assert.rejects(new Wallet().receive(late.url, late.tx_code), /office has refused/);
  const forAnotherRecord = late.ticket.replace(/\.(\d+)\./, (_, id) => (id === '1' ? '.2.' : '.1.')); // Rows get their ids in random order.
  assert.match((await goOn(forAnotherRecord)).error.message, /ticket was altered/);
  assert.equal((await goOn(late.ticket)).error.reason, 'record_not_valid');
  await refused;
});

test('a clerk is told each refusal while the offer stays open, and the single proof of draft 15 is taken', async () => {
  const offered = await start(['records', 'offer', KAN, '--profile', registrar], {}, 'pipe');
  const remarks = createInterface(offered.process.stderr)[Symbol.asyncIterator]();
  const wallet = new Wallet();
  await assert.rejects(wallet.redeem(offered.url, '1234567'));
  assert.match((await remarks.next()).value, /wrong digits \(attempt 1 of 3\)\. Still waiting/);
  await wallet.redeem(offered.url, offered.tx_code);
  await assert.rejects(wallet.fetchCredential({ nonce: 'stale' }));
  assert.match((await remarks.next()).value, /refused \(invalid_nonce\)/);
  const { problem_text, ...job } = await last('records', 'offer', '--no-wait', '--ticket', offered.ticket, '--profile', registrar);
  assert.deepEqual(job, { waits: true, problem: 'wallet_refused', exit: 3 });
  assert.match(problem_text, /nonce is not this front's/);
  assert.equal((await wallet.fetchCredential({ isDraft15: true })).cnf.jwk.x, wallet.key.x);
  assert.deepEqual(await offered.end, { ok: true, issued: true, exit: 0 });
});

test('an officer is told why a wallet shows nothing, but never in the words of the wallet', async () => {
  for (const [error, cause] of [['vp_formats_not_supported', /does not support SD-JWT/], ['access_denied', /holder has declined/], ['Jaidee', /unknown here$/]]) {
    const { url, ticket } = await ask(TWO, { more: ['--no-wait'] });
    const goOn = () => last('verify', '--wallet', '--no-wait', '--ticket', ticket, '--profile', verifier);
    await respond(url, '{}');
    const { problem, exit } = await goOn();
    assert.deepEqual([problem, exit], ['wallet_refused', 3]);
    await respond(url, `error=${error}&error_description=Jaidee`);
    const { reason, message } = (await goOn()).error;
    assert.equal(reason, 'wallet_declined');
    assert.match(message, cause);
    assert.doesNotMatch(message, /Jaidee/);
  }
});

test('a person with one name and no known father can do both, with a key in a did:jwk URL', async () => {
  const wallet = await walletWith(addMononym(), { usesDid: true });
  assert.deepEqual(Object.keys(wallet.claims.cnf), ['kid']);
  const names = 'family_name,given_name,father_family_name,father_given_name';
  const { exit, attributes, not_shown } = await check(wallet, names);
  assert.deepEqual([exit, attributes, not_shown], [0, { family_name: 'Sukarno' }, names.split(',').slice(1)]);
  assert.equal((await check(wallet, `${names},sex`, { withholds: 'family_name' })).reason, 'not_as_asked');
});

test('a wallet shows what the record has of the optional attributes, and learns who asks', async () => {
  writeFileSync(file('sparse'), JSON.stringify({ family_name: 'Lind', sex: 'F', birth_place: 'Tak', registration_number: 'S-1', registration_date: '2024-02-05' }));
  office('records', 'add', file('sparse'), '--type', 'birth', '--keep-years', '100', '--yes');
  const wallet = await walletWith('S-1');
  for (const how of [{}, { profile: signRequests().profile }]) {
    const { exit, attributes, not_shown } = await check(wallet, 'family_name,given_name,birth_place,nationality,personal_number', {}, how);
    assert.deepEqual([exit, attributes, not_shown], [0, { family_name: 'Lind', birth_place: 'Tak' }, ['given_name', 'nationality', 'personal_number']]);
    assert.equal(wallet.asker, 'Philippine Statistics Authority');
  }
  const many = await check(wallet, 'family_name,given_name,sex,nationality,personal_number,birth_type,birth_order,father_family_name,father_given_name');
  assert.deepEqual([many.exit, many.attributes], [0, { family_name: 'Lind', sex: 'F' }]);
  assert.equal((await check(wallet, 'sex,birth_place', { withholds: 'sex' })).reason, 'not_as_asked');
});

test('the clock of a phone may be ten minutes wrong', async () => {
  const wallet = await walletWith(KAN);
  const reasons = [];
  for (const off of [-660, -540, 540, 660]) reasons.push((await check(wallet, TWO, { binding: { iat: Math.floor(Date.now() / 1000) + off } })).reason);
  assert.deepEqual(reasons, ['status_unknown', 'accepted', 'accepted', 'status_unknown']);
});

test('an exported credential has iss, unless that is declined', () => {
  const issuers = [[], ['--without-iss']].map((more) => {
    office('records', 'export', KAN, '--as', 'sd-jwt', '--out', file('paper'), ...more);
    return JSON.parse(Buffer.from(readFileSync(file('paper'), 'utf8').split('.')[1], 'base64url')).iss;
  });
  assert.deepEqual(issuers, [THA, undefined]);
});

test('a child with both parents fits a code, what was not asked for is dropped, and a divorce shows', async () => {
  const wallet = await walletWith(KAN);
  const family = ['', 'mother_', 'father_'].flatMap((person) => [`${person}family_name`, `${person}given_name`]);
  assert.deepEqual(Object.keys((await check(wallet, family.join())).attributes), family);
  assert.deepEqual((await check(wallet, 'birth_date', { adds: 'sex' })).attributes, { birth_date: '2024-01-12' });

  const couple = { party_1_family_name: 'Ida', party_1_sex: 'F', party_2_family_name: 'Budi', party_2_sex: 'M', marriage_date: '2020-02-03', registration_date: '2020-02-03' };
  const ends = [];
  for (const more of [{ registration_number: 'W-1' }, { registration_number: 'W-2', dissolution_date: '2023-04-05', dissolution_kind: 'divorce' }]) {
    writeFileSync(file('marriage'), JSON.stringify({ ...couple, ...more }));
    office('records', 'add', file('marriage'), '--type', 'marriage', '--keep-years', '100', '--yes');
    const married = await walletWith(more.registration_number);
    for (const faults of [{}, { withholds: 'dissolution_date' }]) ends.push((await check(married, 'marriage_date', faults, { type: 'marriage' })).reason);
  }
  assert.deepEqual(ends, ['accepted', 'accepted', 'marriage_ended', 'marriage_ended']);
});

test('a card that will expire is green in a check of age alone', async () => {
  const card = { document_kind: 'national_id', document_number: 'W3', issuing_country: 'THA', issue_date: '2020-02-03', expiry_date: '2060-02-03' };
  writeFileSync(file('card'), JSON.stringify({ ...card, family_name: 'Ida', sex: 'F', birth_date: '1990-01-02' }));
  office('records', 'add', file('card'), '--type', 'identity_document', '--keep-years', '100', '--yes');
  const { exit, attributes } = await check(await walletWith('W3'), 'over_18_at_issue', {}, { type: 'identity_document' });
  assert.deepEqual([exit, attributes], [0, { over_18_at_issue: 'true' }]);
});

test('with a request certificate, the front sees only ciphertext; a document signer is not taken for one', async () => {
  const wallet = await walletWith(KAN);
  const { profile } = signRequests();
  for (const enc of ['A128GCM', 'A256GCM']) assert.equal((await check(wallet, TWO, { enc }, { profile })).reason, 'accepted');
  const { url } = await ask(TWO, { profile, more: ['--no-wait'] });
  await wallet.show(url);
  const headers = { Authorization: `Bearer ${readFileSync(join(dirname(verifier), 'wallet.token'), 'utf8').trim()}` };
  const body = JSON.stringify({ front: fronts[PHL].url, id: url.split('/').pop() });
  assert.match((await (await fetch(`${fronts[PHL].url}/counter/poll`, { method: 'POST', headers, body })).json()).response, /^response=[\w-]+\.\.[\w.-]+$/);

  signRequests(join(dirname(registrar), 'signer.key'), join(dirname(registrar), 'signer.crt'));
  assert.match((await ask(TWO, { profile })).error.message, /is a document signer/);
});

test('the service offers and checks', async () => {
  const serve = async (profile) => {
    const { http } = await start(['serve', '--http', '127.0.0.1:0', '--token-file', file('tokens'), '--profile', profile]);
    const headers = { Authorization: `Bearer ${readFileSync(file('tokens'), 'utf8').trim()}` };
    const call = async (route, body) => (await fetch(`${http}/v1/${route}`, { method: 'POST', headers, body: JSON.stringify(body) })).json();
    const finish = async (route, ticket) => {
      for (let reply; ; await sleep(50)) if (!(reply = await call(route, { ticket })).waits) return reply;
    };
    return { call, finish };
  };
  const [home, abroad] = [await serve(registrar), await serve(verifier)];
  const { attestationNumber } = await home.call('find', { record_type: 'birth', number: KAN });
  const offered = await home.call('offer', { attestationNumber });
  const wallet = new Wallet();
  await assert.rejects(wallet.redeem(offered.url, '1234567'));
  assert.match((await home.call('finish-offer', { ticket: offered.ticket })).callWarnings.join(), /wrong digits/);
  const [, finished] = await Promise.all([wallet.receive(offered.url, offered.txCode), home.finish('finish-offer', offered.ticket)]);
  assert.equal(finished.issued, true);
  const { url, ticket } = await abroad.call('ask-wallet', { record_type: 'birth', attributes: ['birth_date'] });
  assert.equal((await abroad.call('verify-wallet', { ticket })).waits, true);
  await wallet.show(url);
  const { verdict } = await abroad.finish('verify-wallet', ticket);
  assert.deepEqual([verdict.verified, verdict.holderSigned, verdict.attributes], [true, true, { birth_date: '2024-01-12' }]);
  assert.equal((await abroad.call('verify-wallet', { ticket })).reason, 'session_used');
});

test('both counters in a browser', async () => {
  const press = (page, name) => page.getByRole('button', { name, exact: true }).click();
  const scan = async (page) => {
    await checkAccess(page);
    await checkLayout(page);
    await page.getByRole('img', { name: 'QR code for the wallet' }).screenshot({ path: file('code.png') });
    return execFileSync('zbarimg', ['--nodbus', '--raw', '-q', '-Sdisable', '-Sqrcode.enable', file('code.png')], { encoding: 'utf8' }).trim();
  };
  const desk = await open((await startDesk(registrar)).address);
  await desk.goto(desk.url() + '#records');
  await desk.getByRole('searchbox').fill(KAN);
  await desk.getByRole('searchbox').press('Enter');
  await press(desk, 'Send to a wallet');
  const wallet = new Wallet();
  const code = await scan(desk);
  await assert.rejects(wallet.redeem(code, '1234567'));
  await desk.getByRole('alert').getByText('The digits were wrong.').waitFor();
  await assert.rejects(wallet.receive(code, await desk.locator('.digits').innerText(), { issuedAt: new Date(0) }));
  await desk.getByRole('alert').getByText("is the phone's clock right?").waitFor();
  await checkAccess(desk);
  await checkLayout(desk);
  await wallet.fetchCredential();
  await desk.getByText('The document was sent to the wallet.').waitFor();

  const post = await open((await startDesk(verifier)).address);
  await post.getByRole('link', { name: 'Check a wallet' }).click();
  assert(await post.getByRole('button', { name: 'Show the code' }).isDisabled());
  await post.getByRole('checkbox').nth(0).check();
  await post.getByLabel('Date of birth', { exact: true }).check();
  await post.locator('fieldset summary').click();
  await post.getByLabel('Mother: nationality').check();
  await checkAccess(post);
  await checkLayout(post);
  await press(post, 'Show the code');
  await wallet.show(await scan(post));
  await post.getByText('JAIDEE').waitFor(); // the page rests between its polls
  const green = await post.locator('section.result.verified').innerText();
  assert.match(green, /key signed for this check[^]*JAIDEE[^]*2024/i);
  assert.doesNotMatch(green, /KAN\b|nationality/);
  await post.getByText('Only the lines shown here are confirmed.').click();
  await post.getByText('perhaps not in the record: Mother: nationality').waitFor();
  await checkAccess(post);
  await checkLayout(post);

  await press(post, 'Next person');
  await press(post, 'Show the code');
  await new Wallet({ credential: wallet.credential }).show(await scan(post));
  await post.locator('section.result.not_verified').getByText('It may be a copy.').waitFor();

  await press(post, 'Next person');
  await press(post, 'Show the code');
  const request = await post.locator('.code > a').getAttribute('href');
  await respond(request, '{}');
  await post.getByRole('alert').getByText('no form with vp_token').waitFor();
  await respond(request, 'error=invalid_client');
  await post.getByRole('alert').getByText('how this post identifies itself').waitFor();
  await checkAccess(post);
});

test('a desk does not say that no wallet came, after one has taken the offer and left', async () => {
  const front = await startFront(join(dirname(registrar), 'wallet.token'), [], { ...clockAhead(0), SYMBOLON_TEST_MACHINE_SLEEPS: '1' });
  const profile = join(dirname(registrar), 'other-front.toml');
  writeFileSync(profile, readFileSync(registrar, 'utf8').replace(fronts[THA].url, front.url));
  const desk = await open((await startDesk(profile)).address);
  await desk.goto(desk.url() + '#records');
  await desk.getByRole('searchbox').fill(KAN);
  await desk.getByRole('searchbox').press('Enter');
  await desk.getByRole('button', { name: 'Send to a wallet' }).click();
  await new Wallet().redeem(await desk.locator('.code > a').getAttribute('href'), await desk.locator('.digits').innerText());
  clockAhead(20);
  await desk.getByRole('alert').getByText('has not continued').waitFor();
  clockAhead(300);
  await desk.getByRole('alert').getByText('has not asked for the credential').waitFor();
  assert.match(await desk.getByRole('alert').innerText(), /^The wallet did not finish in time/);
  await checkAccess(desk);
});

test('an offer outlasts a jump of the wall clock', async () => {
  const front = await startFront(join(dirname(registrar), 'wallet.token'), [], clockAhead(0));
  const profile = join(dirname(registrar), 'jumping-front.toml');
  writeFileSync(profile, readFileSync(registrar, 'utf8').replace(fronts[THA].url, front.url));
  const offered = await start(['records', 'offer', KAN, '--profile', profile]);
  clockAhead(3600);
  await new Wallet().receive(offered.url, offered.tx_code, { issuedAt: new Date(Date.now() + 3600_000) });
  assert.equal((await offered.end).issued, true);
});

test('a desk signs status lists anew before verifiers find them too old', async () => {
  const signedAt = async () => JSON.parse(Buffer.from((await (await fetch(`${web}/statuslists/0`)).text()).split('.')[1], 'base64url')).iat;
  office('signer', 'lists');
  const before = await signedAt();
  execFileSync('python3', ['-c', 'import sqlite3, sys\nwith sqlite3.connect(sys.argv[1]) as vault: vault.execute("UPDATE status_lists SET time = time - 13 * 3600000")', join(dirname(registrar), 'records.vault')]);
  await sleep(1000);
  await startDesk(registrar);
  while ((await signedAt()) === before) await sleep(50);
});

test('a stolen signer is refused online, after a sync and on a USB stick, also with a certificate from before its renewal', async () => {
  const wallet = await walletWith(KAN);
  office('records', 'export', KAN, '--as', 'vds-nc', '--out', file('seal'));
  const posts = { nodes: ['--profile', verifier], web: ['--from', web, '--profile', verifier, '--status-list', `${web}/statuslists/0`], stick: ['--from', file('nodes')] };
  const offline = async () => {
    const reasons = [];
    for (const [name, source] of Object.entries(posts)) {
      symbolon('sync', ...source, '--out', file(name));
      reasons.push((await last('verify', file('seal'), '--offline', '--trust', join(file(name), 'trust.json'))).reason);
    }
    return reasons;
  };
  assert.deepEqual(await offline(), ['accepted', 'accepted', 'accepted']);
  assert.equal((await check(wallet)).reason, 'accepted');

  office('signer', 'renew');
  office('signer', 'lists');
  writeFileSync(file('list'), await (await fetch(`${web}/statuslists/0`)).text());
  assert.match((await last('signer', 'revoke', file('list'), '--yes', '--profile', network.profile(PHL, 'registrar'))).error.message, /only its own agency/);
  const foreign = await last('signer', 'revoke', file('list'), '--yes', '--profile', registrar, '--authority', join(network.net, PHL, 'authority'));
  assert.match(foreign.error.message, /no authority of the signer's agency/);
  network.kill(PHL);
  const { lacking, exit } = await last('signer', 'revoke', file('list'), '--yes', '--profile', registrar);
  assert.deepEqual([lacking, exit], [[`${PHL}-1`], 3]);
  symbolon('network', 'up', network.net);
  const { faults } = await last('doctor', '--profile', registrar);
  assert.deepEqual(faults.map(({ reason }) => reason).filter((reason) => /signer|vault/.test(reason)), ['signer_revoked']);
  for (const command of [['records', 'offer', KAN], ['records', 'export', KAN, '--as', 'sd-jwt', '--out', file('paper')], ['signer', 'lists'], ['signer', 'renew']]) {
    assert.equal((await last(...command, '--profile', registrar)).error.reason, 'signer_revoked');
  }

  assert.deepEqual(await offline(), ['signer_revoked', 'signer_revoked', 'signer_revoked']);
  // The post's own node has missed it.
  assert.equal((await check(wallet, TWO, { binding: { iat: Math.floor(Date.now() / 1000) + 3601 } }, { env: clockAhead(3601) })).reason, 'signer_revoked');

  rmSync(join(dirname(registrar), 'signer.key'));
  office('signer', 'new', '--country', 'TH');
  office('signer', 'lists');
  assert.equal((await check(await walletWith(KAN))).reason, 'accepted');
});
