// A network without nodes: a ledger, and the keys of everybody, who sign whatever they are given.
// It keeps the members by the package's own rules. Where those are wrong, the C++ verifier refuses the bundle or the heads.
import { RECORD_TYPES } from '../../agency/verifier/build/catalogue.js';
import { Malformed } from '../../agency/verifier/build/bytes.js';
import { follow, readGenesis } from '../../agency/verifier/build/membership.js';
import { saltOf } from '../../agency/verifier/build/record.js';
import * as write from './write.mjs';
import { join, keyOf, label, leaf, signBy, Tree, u16, u32, u64, u8, vec16, vec32, vec8 } from './write.mjs';

export const [SECOND, HOUR, DAY] = [1000, 3_600_000, 86_400_000];
export const [VALID, REVOKED, SUSPENDED, VOID] = [0, 1, 2, 3];
export const SEGMENT = 2 ** 20;

const VALUES = ['VALLEE', 'ใจดี', '2024-01-12', 'M', '<b>"&\\\n\0', '\ufeffمريم \u202e😀', 'x'.repeat(300)].map((text) => Buffer.from(text));

export const newNode = (number, kind = 1) => ({
  number,
  name: `NODE-${number}`,
  kind,
  address: `node${number}.example:7100`,
  tlsKey: write.sha256(`tls ${number}`).toString('hex'),
  logKey: keyOf(`log ${number}`),
  cosigningKey: keyOf(`cosigning ${number}`),
});

export const newBatchKey = (agency, id) => ({ id, key: keyOf(`batch ${agency} ${id}`) });
export const newSteward = (agency, keyId) => ({ agency, keyId, key: keyOf(`steward ${agency} ${keyId}`) });

export function newAgency(letter, nodes = []) {
  const id = `${letter.repeat(3)}-REG`;
  const displayName = Buffer.from(`ทะเบียน ${letter}`).toString('latin1');
  return { id, displayName, certificate: 'DER', recordTypes: [1, 2, 3, 4, 5, 6], batchKeys: [newBatchKey(id, 1)], clients: [], nodes };
}

export function newGenesis(origin, voters) {
  const agencies = [...'ABCDE'.slice(0, voters)].map((letter, i) => newAgency(letter, [newNode(i + 1)]));
  const stewards = agencies.slice(0, 3).map(({ id }) => newSteward(id, 1));
  const policy = { granularity: 3600, threshold: Math.min(2, stewards.length), stewards };
  return { origin, created: Date.UTC(2026, 0, 1), agencies: [...agencies, newAgency('N')], policy };
}

/** With bytes in place of some texts, and empty values: a verifier shows what the issuer has committed to. */
const randomValue = (random) => (random.oneIn(4) ? null : random.oneIn(12) ? random.bytes(random.below(8)) : random.pick(VALUES));

function newRecord(random, type, values) {
  const secret = random.bytes(32);
  const slots = type.slots.map((name, slot) => {
    const value = values ? (values[name] ?? null) : randomValue(random);
    return { slot, salt: saltOf(secret, type, slot), value };
  });
  const leafOf = ({ slot, salt, value }) =>
    leaf('symbolon/rec/v1\0', u16(type.number), u8(1), u8(slot), salt, vec8(type.slots[slot]), u8(value ? 1 : 0), vec16(value ?? ''));
  return { slots, tree: new Tree(slots.map(leafOf)) };
}

/** The network right after an entry. */
class Moment {
  #trees;

  constructor(world) {
    const { genesis, members, time, count, network } = world;
    Object.assign(this, { genesis, members, time, count, network, statuses: new Map(world.statuses) });
    Object.assign(this, { leaves: [...world.leaves], headers: [...world.headers], records: [...world.records] });
    this.nodes = members.registry.agencies.flatMap((agency) => agency.nodes);
    this.voters = members.inForce.members.filter(({ kind }) => kind === 1).map(({ number }) => number);
    this.majority = this.voters.slice(0, Math.floor(this.voters.length / 2) + 1);
  }

  get trees() {
    if (this.#trees) return this.#trees;
    const packed = Buffer.alloc(Math.ceil(this.count / 256) * 64);
    for (const [number, status] of this.statuses) packed[number >> 2] |= status << (2 * (number % 4));
    const chunks = Array.from({ length: packed.length / 64 }, (_, i) => packed.subarray(64 * i, 64 * i + 64));
    const statuses = new Tree(chunks.map((chunk, i) => leaf('symbolon/sta/v1\0', u64(i), chunk)));
    return (this.#trees = { chunks, statuses, ledger: new Tree(this.leaves) });
  }

  get head() {
    const { voters, registryDigest } = this.members;
    const state = { size: this.leaves.length, ledgerRoot: this.trees.ledger.root, statusRoot: this.trees.statuses.root };
    return { network: this.network, ...state, statusCount: this.count, votersIndex: voters.index, votersDigest: voters.digest, registryDigest };
  }

  /** Each signer's clock is a little behind that of the one before. */
  sign(message, { signers = this.majority, time = this.time, times = signers.map((_, i) => time - 700 * i), signer = signBy } = {}) {
    return signers.map((node, i) => ({ node, time: times[i], signature: signer(keyOf(`log ${node}`), [message, u64(times[i])]) }));
  }

  signedHead({ change = {}, ...signing } = {}) {
    const head = write.head({ ...this.head, ...change });
    return join(head, write.signatures(this.sign(head, signing)));
  }

  /** The fields of trust.json. */
  bundle(head = this.signedHead()) {
    const base64 = (bytes) => bytes.toString('base64');
    return { format: 'symbolon-trust/v1', genesis: base64(this.genesis), membership: this.headers.map(base64), head: base64(head) };
  }

  snapshot({ head = this.signedHead(), k = 14, statuses = this.statuses } = {}) {
    const { levels } = this.trees.statuses;
    const roots = levels[Math.min(12, levels.length - 1)];
    const runsOf = (segment) => {
      const runs = [];
      for (const [number, status] of [...statuses].filter(([n]) => Math.floor(n / SEGMENT) === segment).sort((a, b) => a[0] - b[0])) {
        const last = runs.at(-1);
        if (last?.[2] === status && last[0] + last[1] === number % SEGMENT) last[1]++;
        else runs.push([number % SEGMENT, 1, status]);
      }
      return write.runs(runs, k);
    };
    return join(label('snapshot/v1'), vec16(head), roots.map((root, segment) => [root, vec32(runsOf(segment))]));
  }

  /** The parts of a presentation. The voters sign after `change` has altered the statement or the head. */
  paper(record, slots, { full = false, change = {}, ...signing } = {}) {
    const shown = { disclosures: slots.map((slot) => record.slots[slot]), multiproof: record.tree.multiproof(slots) };
    const { number, batch, entry, header, index, commitmentPath } = record;
    if (!full) {
      const status = (this.statuses.get(number) ?? VALID) % VOID; // voters that call a void number valid
      const statement = { ...batch, number, attestedAt: entry.time, status, votersIndex: this.members.voters.index, ...change };
      const message = [label('statement/v1'), write.hex(this.network), record.tree.root, write.shortStatement(statement)];
      return { ...shown, statement, signed: this.sign(message, signing) };
    }
    const { ledger, statuses, chunks } = this.trees;
    const head = { ...this.head, ...change };
    const paths = { commitmentPath, ledgerPath: ledger.path(index - 1), chunk: chunks[number >> 8], statusPath: statuses.path(number >> 8) };
    return { ...shown, proof: { ...head, number, header, ...paths }, signed: this.sign(write.head(head), signing) };
  }
}

export class World {
  leaves = [];
  headers = [];
  records = [];
  statuses = new Map();

  /** `count` attestation numbers exist before the first batch. */
  constructor(random, founding, count = 0) {
    Object.assign(this, { random, count, genesis: write.genesis(founding), time: founding.created });
    this.members = readGenesis(this.genesis).membership;
    this.network = this.members.network;
  }

  now = () => new Moment(this);
  nextEntry = (fields) => ({ index: this.leaves.length + 1, time: this.time, first: this.count, ...fields });

  /** Whether the member header follows. Otherwise it is left out. */
  offer(header) {
    try {
      const next = follow(this.members, header);
      if (next.index > this.leaves.length + 1) return true; // it follows, but has no place in this ledger
      this.members = next;
    } catch (error) {
      if (error instanceof Malformed) return false;
      throw error;
    }
    this.headers.push(header);
    this.leaves.push(leaf(header));
    return true;
  }

  /** `values` has bytes for slot names, and is random if left out. `faults` replace fields of the batch and of its entry, or the signer. */
  publish(issuer, key, { type = RECORD_TYPES[0], count = 1, values, ...faults } = {}) {
    const { random, network } = this;
    const { granularity } = this.members.registry.policy;
    const record = newRecord(random, type, values);
    const position = random.below(count);
    const commitments = Array.from({ length: count }, (_, i) => (i === position ? record.tree.root : random.bytes(32)));
    const tree = new Tree(commitments.map((commitment, i) => leaf('symbolon/com/v1\0', u32(i), commitment)));
    const issueTime = Math.floor(this.time / SECOND / granularity) * granularity;
    const signer = { network, issuer, keyId: key.id, sequence: 1 };
    const batch = { ...signer, recordType: type.number, version: 1, count, commitmentRoot: tree.root, issueTime, ...faults.batch };
    const payload = [write.batch(batch), (faults.signer ?? signBy)(key.key, write.batch(batch))];
    const entry = this.nextEntry({ kind: 1, count, payload, ...faults.entry });
    const header = write.entry(entry);
    const index = this.leaves.push(leaf(header));
    this.records.push({ ...record, type, number: this.count + position, batch, entry, header, index, commitmentPath: tree.path(position) });
    this.count += count;
    return this.records.at(-1);
  }

  /** The header of a status transaction is in no proof that an offline verifier sees. */
  setStatus(number, status, count = 1) {
    for (let i = number; i < Math.min(number + count, this.count); i++) this.statuses.set(i, status);
    this.leaves.push(this.random.bytes(32));
  }
}
