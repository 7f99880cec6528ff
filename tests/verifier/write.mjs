// The formats of docs/specification/formats.md as a node writes them, without any check: the tests break every rule.
import { createHash, createPrivateKey, createPublicKey, sign } from 'node:crypto';

export const MAX_U64 = 2n ** 64n - 1n;

/** Takes texts, bytes and nested lists of them. */
export const join = (...parts) => Buffer.concat(parts.flat(Infinity).map((part) => (typeof part === 'string' ? Buffer.from(part, 'latin1') : part)));
export const hex = (text) => Buffer.from(text, 'hex');
export const sha256 = (...parts) => createHash('sha256').update(join(parts)).digest();

const unsigned = (size) => (value) => hex(BigInt.asUintN(8 * size, BigInt(value)).toString(16).padStart(2 * size, '0'));
export const [u8, u16, u32, u64] = [1, 2, 4, 8].map(unsigned);
export const [vec8, vec16, vec32] = [u8, u16, u32].map((length) => (content) => [length(join(content).length), content]);
export const [list8, list16] = [u8, u16].map((count) => (items, write = (item) => item) => [count(items.length), items.map(write)]);
export const label = (name) => `symbolon/${name}\0`;

const keys = new Map();

/** The Ed25519 public key of this name, in hexadecimal. */
export function keyOf(name) {
  if (!keys.has(name)) {
    const seed = sha256(name);
    const secret = createPrivateKey({ key: join(hex('302e020100300506032b657004220420'), seed), format: 'der', type: 'pkcs8' });
    const key = createPublicKey(secret).export({ format: 'der', type: 'spki' }).subarray(-32).toString('hex');
    keys.set(name, key).set(key, { seed, secret });
  }
  return keys.get(name);
}

export const seedOf = (key) => keys.get(key).seed;
export const signBy = (key, message) => (keys.has(key) ? sign(null, join(message), keys.get(key).secret) : Buffer.alloc(64));

export const leaf = (...parts) => sha256('\0', parts);

/** An RFC 6962 tree over leaf hashes. */
export class Tree {
  constructor(leaves) {
    this.levels = [leaves];
    for (let level = leaves; level.length > 1; this.levels.push(level)) {
      level = level.flatMap((left, i, all) => (i % 2 ? [] : [all[i + 1] ? sha256('\x01', left, all[i + 1]) : left]));
    }
    this.root = this.levels.at(-1)[0] ?? sha256();
  }

  path = (index) => this.levels.map((level, height) => level[(index >> height) ^ 1]).filter(Boolean);

  /** Of a record tree. */
  multiproof(slots, height = 5, index = 0) {
    if (!slots.some((slot) => slot >> height === index)) return [this.levels[height][index]];
    return height === 0 ? [] : [0, 1].flatMap((half) => this.multiproof(slots, height - 1, 2 * index + half));
  }
}

export const node = (n) => [u64(n.number), vec8(n.name), u8(n.kind), vec8(n.address), [n.tlsKey, n.logKey, n.cosigningKey].map(hex)];

export const agency = (a) => [
  [vec8(a.id), vec16(a.displayName), vec16(a.certificate), list8(a.recordTypes, u16)],
  list8(a.batchKeys, (key) => [u32(key.id), hex(key.key), u64(key.validFrom ?? 0), u64(key.validUntil ?? MAX_U64)]),
  list8(a.clients, ({ role, key }) => [u8(role), hex(key)]),
  list8(a.nodes, node),
];

export const stewards = (policy) => [u8(policy.threshold), list8(policy.stewards, (s) => [vec8(s.agency), u32(s.keyId), hex(s.key)])];

export const lookupRules = (rules) => [
  list16(rules.keys, (row) => [u16(row.recordType), u16(row.profile), u32(row.epoch), hex(row.key)]),
  list16(rules.budgets, (row) => [vec8(row.asker), u16(row.recordType), u16(row.profile), vec8(row.purpose), u32(row.perDay)]),
];

export const genesis = ({ origin, created, agencies, policy }) =>
  join(label('genesis/v1'), vec8(origin), u64(created), Buffer.alloc(32), u32(policy.granularity), list16(agencies, agency), stewards(policy));

export const configuration = (c) => [
  [label('configuration/v1'), hex(c.network), u64(c.decision)],
  list8(c.members, (m) => [u64(m.number), u8(m.kind), vec8(m.agency), vec8(m.name), vec8(m.address), hex(m.tlsKey)]),
];

export const entry = (e) =>
  join('symbolon/ent/v1', u8(e.rules ?? 1), [e.index, 1, e.time].map(u64), u8(e.kind), u64(e.first), u32(e.count ?? 0), vec16(e.payload));

export const batch = (b) => [
  [label('batch/v1'), hex(b.network), vec8(b.issuer), u32(b.keyId), u64(b.sequence), u16(b.recordType), u8(b.version)],
  [u32(b.count), b.commitmentRoot, Buffer.alloc(32), u64(b.issueTime)],
];

export const head = (h) => [
  [label('head/v1'), hex(h.network), u64(h.size), h.ledgerRoot, h.statusRoot],
  [u64(h.statusCount), u64(h.votersIndex), h.votersDigest, h.registryDigest],
];

export const signatures = (all) => list8(all, (s) => [u64(s.node), u64(s.time), s.signature]);

export const shortStatement = (s) => [u64(s.number), vec8(s.issuer), u16(s.recordType), u8(s.version), u64(s.attestedAt), u8(s.status), u64(s.votersIndex)];

export function presentation({ disclosures, multiproof, statement, proof, signed }) {
  const disclosure = ({ slot, salt, value, presence = value ? 1 : 0 }) => [u8(slot), salt, u8(presence), vec16(value ?? '')];
  const start = [label('presentation/v3'), list8(disclosures, disclosure), list8(multiproof)];
  if (statement) return join(start, u8(1), shortStatement(statement), signatures(signed));
  const paths = [list8(proof.commitmentPath), list8(proof.ledgerPath), proof.chunk, list8(proof.statusPath)];
  const shortHead = [[proof.size, proof.statusCount, proof.votersIndex].map(u64), proof.registryDigest];
  return join(start, u8(2), u64(proof.number), vec16(proof.header), paths, shortHead, signatures(signed));
}

/** `all` is [first, count, status], ascending. */
export function runs(all, k) {
  return [0, 1, 2, 3].map((status) => {
    const list = all.filter((run) => run[2] === status);
    let [bits, end] = ['', 0];
    for (const [first, count] of list) {
      const low = (2 ** k + ((first - end) % 2 ** k)).toString(2).slice(1);
      const length = count.toString(2).slice(1);
      bits += `${'1'.repeat(Math.floor((first - end) / 2 ** k))}0${low}${'1'.repeat(length.length)}0${length}`;
      end = first + count;
    }
    const bytes = Buffer.from((bits.match(/.{1,8}/g) ?? []).map((byte) => parseInt(byte.padEnd(8, '0'), 2)));
    return [u32(list.length), list.length > 0 ? [u8(k), vec32(bytes)] : []];
  });
}
