// What the package does beyond the verdicts that agreement_test.mjs compares.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { RECORD_TYPES } from '../../agency/verifier/build/catalogue.js';
import { present, readHolding, readSnapshot, readTrust, verify } from '../../agency/verifier/build/index.js';
import { askOracle } from './oracle.mjs';
import { Random } from './random.mjs';
import { asCode } from './scenes.mjs';
import { newBatchKey, newGenesis, REVOKED, SEGMENT, World } from './world.mjs';
import * as write from './write.mjs';

const random = new Random('api');
const world = new World(random, newGenesis('api.example', 3));
const records = RECORD_TYPES.map((type) => world.publish('AAA-REG', newBatchKey('AAA-REG', 1), { type }));
world.setStatus(records[1].number, REVOKED);
const moment = world.now();
const bundle = JSON.stringify(moment.bundle());
const trust = readTrust(bundle);
const post = { trust, now: new Date(moment.time) };
const codeOf = (record, slots, options) => asCode(write.presentation(moment.paper(record, slots, options)));
const code = codeOf(records[0], [2, 4, 5]);
const foreignBundle = JSON.stringify(new World(random, newGenesis('api.example', 2)).now().bundle());

const fails = (action, errorCode, message) => assert.throws(action, { name: 'SymbolonError', code: errorCode, message });

test('a pinned network id refuses any other network', () => {
  assert.equal(readTrust(bundle, { network: world.network.toUpperCase() }).network, world.network);
  fails(() => readTrust(foreignBundle, { network: world.network }), 'other_network', new RegExp(`not of ${world.network}`));
  fails(() => readTrust(bundle, { network: '' }), 'bad_argument', /64 hexadecimal digits/);
  for (const pin of [world.network, { networkId: world.network }, { network: undefined }, null, [], new Map()]) {
    fails(() => readTrust(foreignBundle, pin), 'bad_argument', /network/);
  }
});

test('the address on a sheet does not count, before or after the code', () => {
  const address = 'https://check.example/';
  for (const text of [`${address}\n${code}\n`, `${code}\n${address}\n`, `\ufeff${address}\r\n${code}`, `${code}\r\n${address}`]) {
    assert.deepEqual(verify(text, post), verify(code, post));
    assert.deepEqual(readHolding(text), readHolding(code));
  }
  assert.match(verify(address + '\n', post).part, /only a web address/);
});

test('a missing or meaningless argument is an error, never a verdict', () => {
  assert.equal(verify(code, post).answer, 'verified');
  for (const now of [undefined, null, NaN, -1, '2026', new Date('never')]) fails(() => verify(code, { trust, now }), 'bad_argument', /^now/);
  for (const limit of ['maxAgeSeconds', 'maxTrustAgeSeconds', 'signatures']) {
    for (const value of [NaN, Infinity, null]) fails(() => verify(code, { ...post, [limit]: value }), 'bad_argument', new RegExp(`^${limit}`));
  }
  fails(() => verify(code), 'bad_argument', /readTrust/);
  fails(() => verify(code, { ...post, trust: JSON.parse(bundle) }), 'bad_argument', /readTrust/);
  fails(() => verify(code, { ...post, snapshot: moment.snapshot() }), 'bad_argument', /readSnapshot/);
  fails(() => verify(code, { ...post, distrust: ['NOBODY'] }), 'bad_argument', /NOBODY/);
  fails(() => verify(code, { ...post, distrust: [1] }), 'bad_argument', /list of names/);
  fails(() => verify(code, { ...post, maxAge: 60 }), 'bad_argument', /no option "maxAge"/);
  for (const options of [false, null, { online: true }, { offline: 'false' }]) fails(() => present(code, ['sex'], options), 'bad_argument', /offline/);
  fails(() => present(code, ['sex'], { withholdEnd: 1 }), 'bad_argument', /withholdEnd/);
  for (const visaFor of ['', 'tha', null]) fails(() => verify(code, { ...post, visaFor }), 'bad_argument', /^visaFor/);
  fails(() => verify(undefined, post), 'bad_argument', /string/);
  fails(() => readSnapshot(new ArrayBuffer(8), trust), 'bad_argument', /Uint8Array/);
});

test('a snapshot counts only under a trust that vouches for it', () => {
  const snapshot = readSnapshot(moment.snapshot(), trust);
  assert.deepEqual([snapshot.attestations, snapshot.statusOf(1), snapshot.statusOf(6n)], [6, 'revoked', null]);
  assert.equal(verify(code, { ...post, trust: readTrust(bundle), snapshot }).answer, 'verified');
  const other = new World(random, newGenesis('other.example', 3));
  const theirs = readSnapshot(other.now().snapshot(), readTrust(JSON.stringify(other.now().bundle())));
  fails(() => verify(code, { ...post, snapshot: theirs }), 'bad_snapshot', /another network/);
});

test('of 100 million statuses, a check needs only one segment, which it does not believe unchecked', () => {
  const first = new World(random, newGenesis('api.example', 3), SEGMENT);
  first.setStatus(records[1].number, REVOKED);
  const roots = [first.now().trees.statuses.root, ...Array.from({ length: 95 }, () => random.bytes(32))];
  const head = moment.signedHead({ change: { statusCount: 100_000_000, statusRoot: new write.Tree(roots).root } });
  const snapshotWith = (runs) =>
    readSnapshot(write.join(write.label('snapshot/v1'), write.vec16(head), roots.map((root) => [root, write.vec32(write.runs(runs, 0))])), trust);
  const saysValid = codeOf(records[1], [0], { change: { status: 0 } });

  const snapshot = snapshotWith([[1, 1, REVOKED]]);
  assert.equal(verify(saysValid, { ...post, snapshot }).reason, 'revoked');
  fails(() => snapshot.statusOf(99_999_999), 'bad_snapshot', /segment 95 is altered/);
  fails(() => snapshot.checkAll(), 'bad_snapshot', /segment 1 is altered/);
  fails(() => verify(saysValid, { ...post, snapshot: snapshotWith([]) }), 'bad_snapshot', /segment 0 is altered/);
});

test('an index reads a segment when a paper needs it, and gives no verdict without the right one', () => {
  const first = new World(random, newGenesis('api.example', 3), SEGMENT);
  first.setStatus(records[1].number, REVOKED);
  const roots = [first.now().trees.statuses.root, random.bytes(32)];
  const names = roots.map((root) => Buffer.from(root).toString('hex'));
  const head = moment.signedHead({ change: { statusCount: 2 * SEGMENT, statusRoot: new write.Tree(roots).root } });
  const good = write.join(write.runs([[1, 1, REVOKED]], 0));
  const fileWith = (...runs) => write.join(write.label('snapshot/v1'), write.vec16(head), roots.map((root, i) => [root, write.vec32(runs[i] ?? '-')]));
  const saysValid = codeOf(records[1], [0], { change: { status: 0 } });

  const asked = [];
  const snapshot = readSnapshot(fileWith(), trust, { readSegment: (name) => (asked.push(name), good) });
  assert.equal(verify(saysValid, { ...post, snapshot }).reason, 'revoked');
  assert.deepEqual([asked, snapshot.segmentFiles], [[names[0]], names]);
  snapshot.checkSegment(names[0], good);
  fails(() => snapshot.checkSegment(names[1], good), 'bad_snapshot', /segment 1 is altered/);

  const [altered, stale] = [[[2, 1, REVOKED]], []].map((runs) => write.join(write.runs(runs, 0)));
  for (const wrong of [altered, stale, good.subarray(0, -1), new Uint8Array(), undefined]) {
    const damaged = readSnapshot(fileWith(), trust, { readSegment: () => wrong });
    for (const paper of [saysValid, code]) assert.throws(() => verify(paper, { ...post, snapshot: damaged }), { code: 'bad_snapshot', segmentFile: names[0] });
  }
  fails(() => readSnapshot(fileWith(), trust), 'bad_snapshot', /only an index/);
  fails(() => readSnapshot(fileWith(good), trust, { readSegment: () => good }), 'bad_snapshot', /some segments/);
});

test('documents of other kinds are not checked, and not called forged', () => {
  const zone = 'P<UTOERIKSSON<<ANNA<MARIA<<<<<<<<<<<<<<<<<<<\nL898902C36UTO7408122F1204159ZE184226B<<<<<10\n';
  const texts = [['eyJhbGciOiJFUzI1NiJ9.e30.AA~', /SD-JWT/], ['\ufeff{"data":{"hdr":{}}}', /VDS-NC/], [zone, /zone/]];
  texts.push(['{"data":{"hdr":{"t":"symbolon.visa"}}}', /eVisa/], ['dc03' + '6a'.repeat(60), /ICAO seal/]);
  for (const [text, part] of texts) {
    const result = verify(text, post);
    assert.deepEqual([result.ok, result.answer, result.reason], [false, 'not_checked', 'not_supported']);
    assert.match(result.part, part);
  }
});

test('oversized and deeply nested input is refused', () => {
  const long = ['', 'SYMBOLON:', 'symbolon-presentation-v3:'].flatMap((start) => [...'0 \n'].map((filler) => start + filler.repeat(3_000_000) + '!'));
  for (const text of ['', 'https://example.org', ...long]) assert.equal(verify(text, post).answer, 'unreadable');
  assert.match(verify(code + '\n'.repeat(3 << 20), post).part, /above 3 MiB/);
  fails(() => readTrust(bundle + ' '.repeat(128 << 20)), 'bad_trust', /above 128 MiB/);
  assert.equal(readTrust(bundle + ' '.repeat(8 << 20)).network, trust.network);
  fails(() => readTrust(`{"format":"symbolon-trust/v1","head":${'{"a":'.repeat(1e5)}0${'}'.repeat(1e5)}}`), 'bad_trust', /nested/);
  fails(() => readTrust(`{"format":"symbolon-trust/v1","genesis":${'['.repeat(1e5)}${']'.repeat(1e5)}}`), 'bad_trust', /genesis/);
  fails(() => readSnapshot(new Uint8Array((256 << 20) + 1), trust), 'bad_snapshot', /above 256 MiB/);
});

test('a holder shows any part of a code, and the C++ verifier sees just that', () => {
  const chosen = Array.from({ length: 60 }, (_, i) => {
    const record = records[i % records.length];
    const held = [...Array(32).keys()].filter((slot) => slot === i % 32 || random.oneIn(2));
    const slots = held.filter((slot) => slot === i % 32 || random.oneIn(4));
    const names = slots.map((slot) => record.type.slots[slot]);
    const shown = present(codeOf(record, held), [...names].reverse(), { withholdEnd: true });
    assert.deepEqual([shown.code, shown.disclosed], [codeOf(record, slots), names]);
    return shown;
  });
  const short = present(code, ['sex'], { offline: false });
  const [{ results }] = askOracle([{ bundle, now: moment.time, texts: [...chosen.map(({ line }) => line), short.code] }]);
  assert.deepEqual([results.pop().reason, short.status], ['needs_node', null]);
  assert.deepEqual(
    results.map(({ attributes, status }) => [Object.keys(attributes).sort(), status.value]),
    chosen.map(({ disclosed, status }) => [[...disclosed].sort(), status]),
  );
});

/** The code that shows all of a new record, and a post that can check it. */
function wholeCode(typeName, attributes) {
  const own = new World(new Random(typeName), newGenesis('api.example', 3));
  const values = Object.fromEntries(Object.entries(attributes).map(([name, text]) => [name, Buffer.from(text)]));
  const record = own.publish('AAA-REG', newBatchKey('AAA-REG', 1), { type: RECORD_TYPES.find(({ name }) => name === typeName), values });
  return asCode(write.presentation(own.now().paper(record, [...Array(32).keys()])));
}

test('a presentation shows its end, unless the holder withholds it', () => {
  const zoneUntil = (day) => `P<UTOERIKSSON<<ANNA<MARIA<<<<<<<<<<<<<<<<<<<\nL898902C36UTO7408122F${day}9ZE184226B<<<<<10`;
  const END = ['dissolution_date', 'dissolution_kind'];
  const cases = [
    ['birth', {}, 'sex', [], 'accepted', 'accepted'],
    ['marriage', {}, 'marriage_date', END, 'accepted', 'end_not_disclosed'],
    ['marriage', { dissolution_kind: 'divorce' }, 'marriage_date', END, 'marriage_ended', 'end_not_disclosed'],
    ['identity_document', {}, 'sex', ['expiry_date'], 'accepted', 'expiry_not_disclosed'],
    ['protection_status', { expiry_date: '2020-01-01' }, 'sex', ['expiry_date'], 'record_expired', 'expiry_not_disclosed'],
    ['travel_document', { expiry_date: '2031-04-15', mrz: zoneUntil('310415') }, 'mrz', [], 'accepted', 'accepted'],
    ['travel_document', { expiry_date: '2099-12-31', mrz: zoneUntil('<<<<<<') }, 'mrz', ['expiry_date'], 'accepted', 'expiry_not_disclosed'],
    ['travel_document', { expiry_date: '2099-12-31', mrz: zoneUntil('991231') }, 'mrz', ['expiry_date'], 'accepted', 'record_expired'],
  ];
  for (const [type, attributes, name, added, ...reasons] of cases) {
    const both = [{}, { withholdEnd: true }].map((options) => present(wholeCode(type, attributes), [name], options));
    assert.deepEqual(both.map(({ disclosed }) => disclosed.filter((one) => one !== name)), [added, []], type);
    assert.deepEqual(both.map((shown) => verify(shown.code, post).reason), reasons, type);
  }
  const narrow = present(wholeCode('marriage', {}), ['marriage_date'], { withholdEnd: true });
  assert.deepEqual(present(narrow.code, ['marriage_date']), narrow);
});

test("a visa counts only for its issuer's state", () => {
  const visa = wholeCode('travel_document', { document_code: 'V', expiry_date: '2031-04-15' });
  const reasons = [undefined, 'BBB', 'AAA'].map((visaFor) => verify(visa, { ...post, visaFor }).reason);
  assert.deepEqual(reasons, ['other_destination', 'other_destination', 'accepted']);
  assert.equal(verify(code, { ...post, visaFor: 'BBB' }).reason, 'accepted');
});

test('a holder is told what cannot be shown, and no error quotes a value', () => {
  fails(() => present(code, []), 'bad_argument', /at least one/);
  fails(() => present(code, ['sex', 'sex']), 'bad_argument', /twice/);
  fails(() => present(code, ['given_name']), 'bad_argument', /choose from family_name_latin, birth_date, sex$/);
  fails(() => readHolding(codeOf(records[0], [0], { full: true })), 'bad_holding', /court/);
  fails(() => readHolding(code.slice(0, -6)), 'bad_holding', /cut off|Base45/);

  const statement = write.join(write.shortStatement(moment.paper(records[0], [0]).statement), '\0').toString('base64');
  const good = { format: 'symbolon-credential/v2', network: world.network, record_type: 'birth', record_version: 1, secret: '01'.repeat(32), statement };
  const credential = (change) => JSON.stringify({ ...good, attributes: { family_name: 'ใจดี' }, ...change });
  assert.deepEqual(readHolding(credential()), { record_type: 'birth', attributes: { family_name: 'ใจดี' } });
  assert.equal(verify(credential(), post).answer, 'unreadable');
  assert.match(verify(credential(), post).sentence, /credential file.*`present`/);
  const refused = [
    [credential({ secret: 'AB'.repeat(32) }), /field secret/],
    [credential({ record_type: 'death' }), /another record type/],
    [credential({ record_version: 2 }), /record_version/],
    [credential({ attributes: { ใจดี: 'x' } }), /attributes\.\(not an identifier\)/],
    [credential({ attributes: { sex: '' } }), /attributes\.sex/],
    [credential().replace('"family_name"', '"family_name":"x","family_name"'), /family_name: occurs twice/],
    [credential().replace('ใจดี"', 'ใจดี'), /^credential: is not JSON$/],
  ];
  for (const [text, message] of refused) fails(() => readHolding(text), 'bad_holding', message);
});
