// Random member headers. Most are what stewards and leaders would write; the others break a rule, under good signatures.
import { decidedMembers } from '../../agency/verifier/build/configuration.js';
import { BAD_KEYS, LOOKUP_KEYS, ODD_SIGNERS } from './odd_keys.mjs';
import { newAgency, newBatchKey, newNode, newSteward } from './world.mjs';
import * as write from './write.mjs';
import { join, keyOf, label, list8, MAX_U64, signBy, u32, u64, u8, vec16, vec8 } from './write.mjs';

const ADDRESSES = ['moved.example:1', '[::1]:65535', 'host:65536', 'host:07', ':7100', 'host', 'a b:1', 'host:0', 'host:1\n'];
const ZERO = '00'.repeat(32);

const byKey = (key) => (a, b) => (key(a) < key(b) ? -1 : 1);
const inOrder = (stewards) => [...stewards].sort(byKey(({ agency, keyId }) => `${agency} ${keyId}`));
const badKey = (random) => random.pick([random.pick(BAD_KEYS), keyOf('log 1'), ZERO, random.bytes(32).toString('hex')]);
const orFault = (random, good, faults, oneIn = 4) => (random.oneIn(oneIn) ? { ...good, ...random.pick(faults) } : good);

export function nodeFaults(random) {
  const keys = ['tlsKey', 'logKey', 'cosigningKey'].map((field) => ({ [field]: badKey(random) }));
  const kind = random.pick([0, 3, 4]);
  return [...keys, { number: random.below(2) }, { name: random.pick(['NODE-1', 'node', '']) }, { kind }, { address: random.pick(ADDRESSES) }];
}

export function agencyFaults(random, { id, batchKeys }) {
  const client = (role, name) => ({ role, key: write.sha256(name).toString('hex') });
  return [
    { id: random.pick(['AA-REG', 'aaa-reg', 'AAA-', 'ZZZZZZZZ-0123456789ABCDEF']) },
    { displayName: random.pick(['\xff', '\xed\xa0\x80', '\xef\xbb\xbfBOM', '', 'x'.repeat(257)]) },
    { recordTypes: random.pick([[2, 1], [1, 1], [7], []]) },
    { clients: random.pick([[client(2, id), client(1, `${id}.`)], [client(5, id)], [client(1, id), client(2, id)], [{ role: 1, key: ZERO }]]) },
    { batchKeys: [...batchKeys, random.pick([newBatchKey(id, 0), newBatchKey(id, 1), { id: 1, key: keyOf('another') }])] },
    { batchKeys: [{ id: 77, key: badKey(random) }] },
    { batchKeys: [newBatchKey(id, 91), newBatchKey(id, 90)] },
    { batchKeys: [{ ...newBatchKey(id, 92), ...random.pick([{ validFrom: 5 }, { validUntil: 9 }, { validUntil: 0 }]) }] },
    { nodes: [newNode(60, random.pick([1, 2, 3]))] },
  ];
}

export function policyFaults(random, { stewards }) {
  const odd = random.pick([newSteward('ZZZ-REG', 1), { ...newSteward('NNN-REG', 9), key: badKey(random) }, newSteward('NNN-REG', 0), stewards[0]]);
  return [
    { granularity: random.pick([0, 86400, 86401]) },
    { threshold: random.pick([0, stewards.length + 1]) },
    { stewards: inOrder([...stewards, odd]) },
    { stewards: [...stewards].reverse() },
    { stewards: [], threshold: 0 },
  ];
}

function changeAgency(random, agency, standing, change) {
  const batchKeys = agency.batchKeys.filter((key) => (key.validUntil ?? MAX_U64) === MAX_U64).map(({ id, key }) => ({ id, key }));
  const next = { ...agency, batchKeys, nodes: [], ...change };
  return [u8(6), u8(standing), write.agency(orFault(random, next, agencyFaults(random, next)))];
}

function lookupRules(random) {
  const keys = LOOKUP_KEYS.slice(random.below(4)).map((key, i) => ({ recordType: 1 + (i >> 1), profile: 1, epoch: 1 + i, key }));
  const budget = { asker: random.pick(['', 'AAA-REG']), recordType: 1, profile: 1, purpose: 'border_check', perDay: random.below(1e6) };
  const highBit = keys[0].key.slice(0, 62) + (parseInt(keys[0].key.slice(62), 16) | 0x80).toString(16);
  const keyFaults = [{ key: ZERO }, { key: highBit }, { key: random.bytes(32).toString('hex') }, { epoch: 0 }, { recordType: 7 }];
  return orFault(random, { keys, budgets: [budget] }, [
    { keys: [{ ...keys[0], ...random.pick(keyFaults) }] },
    { keys: keys.map((row) => ({ ...row, ...random.pick([{ recordType: 1 }, { key: keys[0].key }, { epoch: 1 }]) })) },
    { budgets: [{ ...budget, ...random.pick([{ asker: 'x' }, { purpose: 'Border' }, { recordType: 0 }]) }] },
    { budgets: [budget, budget] },
  ]);
}

/** Each gives the action's bytes. `next` are the stewards who must sign besides those of today. */
const ACTIONS = {
  'add a node': ({ random, agency, nodes }) => {
    const node = newNode(nodes.length + 1, random.oneIn(4) ? 2 : 1);
    return { bytes: [u8(1), vec8(agency.id), write.node(orFault(random, node, nodeFaults(random)))] };
  },
  'change its kind': ({ random, node }) => ({ bytes: [u8(2), u64(node.number), u8(random.oneIn(5) ? random.below(4) : 3 - node.kind)] }),
  'remove a node': ({ node }) => ({ bytes: [u8(3), u64(node.number)] }),
  withdraw: () => ({ bytes: u8(4) }),
  'change an address': ({ random, node }) => ({ bytes: [u8(5), u64(node.number), vec8(random.pick(random.oneIn(2) ? ADDRESSES : ['a:1', 'b:2']))] }),
  'renew a key': ({ random, agency }) => {
    const batchKeys = [...random.some(agency.batchKeys).map(({ id, key }) => ({ id, key })), newBatchKey(agency.id, agency.batchKeys.length + 1)];
    return { bytes: changeAgency(random, agency, agency.standing === 'suspended' ? 2 : 1, { batchKeys }), own: true };
  },
  'change the rights': ({ random, agency }) => ({ bytes: changeAgency(random, agency, 1, { recordTypes: random.some([1, 2, 3, 4, 5, 6]) }) }),
  'suspend or reinstate': ({ random, agency }) => ({ bytes: changeAgency(random, agency, agency.standing === 'member' ? 2 : 1, {}) }),
  'admit an agency': ({ random }) => ({ bytes: changeAgency(random, newAgency(random.pick('MP')), 1, {}) }),
  'remove an agency': ({ random, agency }) => ({ bytes: [u8(7), vec8(random.oneIn(2) ? 'NNN-REG' : agency.id)] }),
  'change the policy': ({ random, agency, policy }) => {
    const stewards = inOrder([...policy.stewards.filter(() => !random.oneIn(4)), newSteward(agency.id, 2 + random.below(3))]);
    if (random.oneIn(5)) stewards[0] = { ...stewards[0], key: keyOf('replaced') };
    const good = { granularity: random.pick([1, 3600, 86400]), threshold: 1 + random.below(stewards.length), stewards };
    const next = orFault(random, good, policyFaults(random, good));
    return { bytes: [u8(8), u32(next.granularity), u8(random.pick([0, 1, 1, 1, 2])), write.stewards(next)], next: next.stewards };
  },
  'answer look-ups': ({ random, agency }) => ({ bytes: [u8(9), vec8(agency.id), write.lookupRules(lookupRules(random))], own: true }),
};

export const CHANGES = [...Object.keys(ACTIONS), 'configuration'];

export function signedDecision(members, action, signers, { alter = (bytes) => bytes, signer = signBy } = {}) {
  const proposal = alter(join(label('proposal/v1'), write.hex(members.network), u64(members.registryVersion), action));
  return { kind: 3, payload: [vec16(proposal), list8(signers, (s) => [vec8(s.agency), u32(s.keyId), signer(s.key, proposal)])] };
}

function decision(random, members, name) {
  const { agencies, policy } = members.registry;
  const nodes = agencies.flatMap((agency) => agency.nodes);
  const agency = random.oneIn(20) ? newAgency('Z') : random.pick(agencies);
  const node = random.oneIn(20) ? newNode(99) : random.pick(nodes);
  const { bytes, next = [], own } = ACTIONS[name]({ random, agency, node, nodes, policy });
  const isNew = (steward) => !policy.stewards.some(({ agency: id, keyId }) => id === steward.agency && keyId === steward.keyId);
  let signers = inOrder([...policy.stewards, ...next.filter(isNew)]);
  if (random.oneIn(own ? 2 : 12)) signers = signers.filter((steward) => steward.agency === agency.id);
  else if (random.oneIn(6)) signers = random.pick([random.some(signers), [...signers].reverse(), [signers[0], signers[0]], [...signers, newSteward('ZZZ-REG', 1)]]);
  if (random.oneIn(30)) return signedDecision(members, bytes, signers, { signer: (key, message) => random.pick(ODD_SIGNERS)(key, message) });
  return signedDecision(members, bytes, signers, random.oneIn(8) ? { alter: (proposal) => random.damage(proposal) } : {});
}

/** One node takes a step towards what is decided, or all at once. */
function configuration(random, { network, lastDecision, inForce, registry }, differing) {
  const decided = decidedMembers(registry);
  const moved = random.oneIn(5) ? differing : [random.pick(differing)];
  const arrived = decided.filter(({ number }) => moved.includes(number));
  const isNew = ({ number }) => !inForce.members.some((member) => member.number === number);
  const stepped = arrived.map((member) => (random.oneIn(8) !== isNew(member) ? { ...member, kind: 2 } : member));
  const members = [...inForce.members.filter(({ number }) => !moved.includes(number)), ...stepped].sort(byKey(({ number }) => number));
  const faults = [{ decision: 0 }, { network: ZERO }, { members: members.slice(1) }, { members: [...members].reverse() }, inForce];
  const payload = join(write.configuration(orFault(random, { network, decision: lastDecision, members }, faults, 6)));
  return { kind: 4, payload: random.oneIn(12) ? random.damage(payload) : payload };
}

/** A header for the world's next entry, and the name of what it tries. */
export function randomChange(world) {
  const { random, members } = world;
  const described = (list) => list.map(({ number, kind, address }) => `${number} ${kind} ${address}`);
  const [now, then] = [members.inForce.members, decidedMembers(members.registry)].map(described);
  const differences = [...now, ...then].filter((text) => !now.includes(text) || !then.includes(text));
  const differing = differences.map((text) => BigInt(text.split(' ')[0]));
  const usual = differing.length > 0 && !random.oneIn(4) ? [...Array(5).fill('configuration'), 'withdraw'] : [...CHANGES, 'add a node', 'renew a key'];
  const name = random.pick(usual);
  const entry = world.nextEntry(name === 'configuration' ? configuration(random, members, differing) : decision(random, members, name));
  const faults = [{ rules: 0 }, { rules: 0 }, { rules: 3 }, { index: members.index }, { kind: random.pick([0, 2, 7 - entry.kind, 9]) }, { count: 1 }];
  return { name, header: write.entry(orFault(random, entry, faults, 12)) };
}
