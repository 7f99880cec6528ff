// The vectors of tests/vectors, and the examples of docs/specification/formats.md.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { Malformed, Reader, toHex } from '../../agency/verifier/build/bytes.js';
import { RECORD_TYPES } from '../../agency/verifier/build/catalogue.js';
import { isSignedBy } from '../../agency/verifier/build/ed25519.js';
import { encodeHead } from '../../agency/verifier/build/head.js';
import { leafHash, rootOf, rootOfPath } from '../../agency/verifier/build/merkle.js';
import { climb, saltOf } from '../../agency/verifier/build/record.js';
import { isLookupKey } from '../../agency/verifier/build/registry_rules.js';
import { readRuns } from '../../agency/verifier/build/runs.js';
import { STATUSES, Statuses, statusIn } from '../../agency/verifier/build/statuses.js';
import { hex, join, u64 } from './write.mjs';

const read = (file) => readFileSync(new URL(`../../${file}`, import.meta.url), 'utf8');
const vectors = (name) => JSON.parse(read(`tests/vectors/${name}.json`));

test('Merkle trees of RFC 6962', () => {
  const { leaf_inputs: inputs, published_roots: roots, inclusion } = vectors('rfc6962');
  const leaves = inputs.map((input) => leafHash(hex(input)));
  assert.deepEqual(roots.map((_, size) => toHex(rootOf(leaves.slice(0, size)))), roots);
  for (const { leaf_hash: leaf, leaf_index: index, tree_size: size, proof, root } of inclusion) {
    const climbBy = (path) => toHex(rootOfPath(hex(leaf), BigInt(index), BigInt(size), path.map(hex), 'path'));
    assert.equal(climbBy(proof), root);
    assert.throws(() => climbBy([...proof, root]), { reason: 'extra_hash' });
    if (proof.length > 0) assert.throws(() => climbBy(proof.slice(1)), { reason: 'missing_hash' });
  }
});

test('runs and snapshots', () => {
  const { runs: cases, snapshot } = vectors('status_snapshot');
  for (const { name, bytes, end, runs } of cases) {
    const decode = () => Reader.all(hex(bytes), name, (r) => readRuns(r, end));
    if (runs) assert.deepEqual(decode(), runs, name);
    else assert.throws(decode, Malformed, name);
  }
  const statuses = new Statuses(hex(snapshot.after), snapshot.network);
  for (const [number, status] of Object.entries(snapshot.statuses_after)) assert.equal(statuses.statusOf(Number(number)), STATUSES[status]);
});

test('the bits of the Token Status List', () => {
  const { statuses, bytes_hex: bytes } = vectors('status_list').cases.find((list) => list.bits === 2 && list.bytes_hex);
  for (const [number, status] of Object.entries(statuses)) assert.equal(statusIn(hex(bytes), Number(number)), STATUSES[status]);
});

test('encodings that are no element of ristretto255', () => {
  // The nodes ignore the highest bit (docs/specification/formats.md section 15.1).
  const invalid = vectors('ristretto255').invalid_encodings.filter((key) => hex(key)[31] < 0x80);
  assert.ok(invalid.length > 20);
  assert.deepEqual(invalid.filter(isLookupKey), []);
});

test('the record types are those of the catalogue', () => {
  const described = Object.entries(JSON.parse(read('samples/catalogue.json')).record_types).map(([name, { version, slots }]) => [
    name,
    { version, slots: slots.map((slot) => slot.name), binary: slots.filter((slot) => slot.type === 'bytes').map((slot) => slot.name) },
  ]);
  const known = RECORD_TYPES.map(({ name, version, slots, binary }) => [name, { version, slots, binary }]);
  assert.deepEqual(Object.fromEntries(known), Object.fromEntries(described));
});

const example = (before) => new RegExp(`${before}[^]*?([0-9a-f]{64,})`).exec(read('docs/specification/formats.md'))[1];

test('the example of a commitment', () => {
  const [birth] = RECORD_TYPES;
  const values = { family_name: 'ใจดี', family_name_latin: 'JAIDEE', sex: 'M', adult_from: '2042-01-12' };
  const disclosures = birth.slots.map((name, slot) => ({
    slot,
    salt: saltOf(Buffer.alloc(32, 1), birth, slot),
    value: name in values ? Buffer.from(values[name]) : null,
  }));
  assert.equal(toHex(climb(birth, { disclosures, multiproof: [] }).root), example('\\| commitment \\|'));
});

test('the examples of a signed head, and of a signature that needs the cofactor', () => {
  const [network, ledgerRoot, statusRoot, votersDigest, registryDigest] = [1, 2, 3, 4, 5].map((byte) => Buffer.alloc(32, byte));
  const head = encodeHead(toHex(network), { size: 9n, ledgerRoot, statusRoot, statusCount: 300n, votersIndex: 7n, registryDigest }, votersDigest);
  const key = example('has the public key');
  assert.equal(isSignedBy(key, join(head, u64(500)), hex(example('it makes this signature'))), true);
  assert.equal(isSignedBy(key, hex('6d'), hex(example('good with the cofactor'))), false);
});
