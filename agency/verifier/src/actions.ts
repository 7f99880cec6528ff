// What the stewards can decide, and the registry that follows (docs/specification/formats.md section 4.1). All throw Malformed.
import { Malformed, MAX_U64, need, type Reader, sorted } from './bytes.js';
import { type Configuration, decidedMembers, votes } from './configuration.js';
import {
  type Agency,
  type BatchKey,
  findAgency,
  LEARNER,
  type LookupRules,
  NO_LOOKUP,
  type Node,
  nodesOf,
  type Policy,
  readAgency,
  readLookupRules,
  readNode,
  readPolicy,
  type Registry,
  REMOVED,
  same,
  VOTER,
} from './registry.js';
import { checkRegistry } from './registry_rules.js';

type NodeAction =
  | { is: 'add node'; agencyId: string; node: Node }
  | { is: 'change node'; number: bigint; to: Partial<Node> }
  | { is: 'withstand liars'; liars: number }
  | { is: 'withdraw' };

type OtherAction =
  | { is: 'change agency'; agencyId: string; agency: Agency }
  | { is: 'remove agency'; agencyId: string }
  | { is: 'change policy'; policy: Policy }
  | { is: 'answer look-ups'; agencyId: string; lookup: LookupRules };

export type Action = NodeAction | OtherAction;

// A decision is judged as if it came after every entry, so that its place does not matter.
const AFTER_ALL_ENTRIES = MAX_U64 - 2n;

export const isAboutNodes = (action: Action): action is NodeAction =>
  ['add node', 'change node', 'withstand liars', 'withdraw'].includes(action.is);

/** The first rules for entries that know it. */
export const rulesOf = (action: Action) => (action.is === 'withstand liars' ? 2 : Number(!isAboutNodes(action)));

function readChangeOfAgency(r: Reader): Action {
  const standing = r.within(r.u8(), 1, 2, 'the standing') === 1 ? 'member' : 'suspended';
  const agency: Agency = { ...readAgency(r), standing };
  r.need(agency.nodes.length === 0, 'nodes have decisions of their own');
  r.need(agency.batchKeys.every((key) => key.validFrom === 0n && key.validUntil === MAX_U64), 'batch keys have no times here');
  return { is: 'change agency', agencyId: agency.id, agency };
}

export function readAction(r: Reader): Action {
  const number = r.u8();
  switch (number) {
    case 1:
      return { is: 'add node', agencyId: r.name(), node: readNode(r) };
    case 2:
      return { is: 'change node', number: r.u64(), to: { kind: r.within(r.u8(), VOTER, LEARNER, 'the kind') } };
    case 3:
      return { is: 'change node', number: r.u64(), to: { kind: REMOVED } };
    case 4:
      return { is: 'withdraw' };
    case 5:
      return { is: 'change node', number: r.u64(), to: { address: r.name() } };
    case 6:
      return readChangeOfAgency(r);
    case 7:
      return { is: 'remove agency', agencyId: r.name() };
    case 8:
      return { is: 'change policy', policy: readPolicy(r) };
    case 9:
      return { is: 'answer look-ups', agencyId: r.name(), lookup: readLookupRules(r) };
    case 10:
      return { is: 'withstand liars', liars: r.within(r.u8(), 1, 0xff, 'the number of liars') };
    default:
      throw new Malformed(`this program knows no action ${number}: install a newer version`);
  }
}

function registered(registry: Registry, id: string): Agency {
  const agency = findAgency(registry, id);
  need(agency, 'no agency has this id');
  return agency;
}

function withAgency(registry: Registry, agency: Agency): Registry {
  return { ...registry, agencies: sorted([...registry.agencies.filter(({ id }) => id !== agency.id), agency], ({ id }) => [id]) };
}

// An agency has one vote: a new voter takes it over.
function withNode(registry: Registry, agency: Agency, others: Node[], node: Node): Registry {
  const rest = others.map((other) => (node.kind === VOTER && other.kind === VOTER ? { ...other, kind: LEARNER } : other));
  return withAgency(registry, { ...agency, nodes: sorted([...rest, node], ({ number }) => [number]) });
}

function withdraw(registry: Registry, { members, liars }: Configuration): Registry {
  const voters = members.filter(votes);
  need(new Set(voters.map(({ agency }) => agency)).size === voters.length, 'it is too late to withdraw');
  const restore = (node: Node): Node => {
    const member = members.find(({ number }) => number === node.number);
    return { ...node, kind: member?.kind ?? REMOVED, address: member?.address ?? node.address };
  };
  return { ...registry, liars, agencies: registry.agencies.map((agency) => ({ ...agency, nodes: agency.nodes.map(restore) })) };
}

function changeNodes(registry: Registry, action: NodeAction, inForce: Configuration): Registry {
  const isCarriedOut = same(decidedMembers(registry), inForce.members) && registry.liars === inForce.liars;
  if (action.is === 'withdraw') {
    need(!isCarriedOut, 'there is nothing to withdraw');
    return withdraw(registry, inForce);
  }
  need(isCarriedOut, 'the last decision on the nodes is not carried out');
  if (action.is === 'withstand liars') return { ...registry, liars: action.liars };
  if (action.is === 'add node') {
    need(action.node.kind !== REMOVED, 'a new node must be a voter or a learner');
    const agency = registered(registry, action.agencyId);
    return withNode(registry, agency, agency.nodes, action.node);
  }
  const node = nodesOf(registry).find(({ number }) => number === action.number);
  need(node && node.kind !== REMOVED, 'the node is unknown or removed');
  const agency = registry.agencies.find(({ nodes }) => nodes.includes(node))!;
  return withNode(registry, agency, agency.nodes.filter((other) => other !== node), { ...node, ...action.to });
}

// Ended keys stay, because what they signed is still checked.
function nextBatchKeys(before: BatchKey[], stated: BatchKey[], index: bigint): BatchKey[] {
  const boundary = index + 1n;
  const keys = before
    .map((key) => (stated.some(({ id }) => id === key.id) || key.validUntil < boundary ? key : { ...key, validUntil: boundary }))
    .filter((key) => key.validFrom < key.validUntil);
  for (const key of stated) {
    need(before.every((known) => known.id !== key.id || known.key === key.key), "the id is another batch key's");
    if (!keys.some(({ id }) => id === key.id)) keys.push({ ...key, validFrom: boundary });
  }
  return sorted(keys, ({ id }) => [id]);
}

function changeOthers(registry: Registry, action: OtherAction, index: bigint): Registry {
  if (action.is === 'change policy') return { ...registry, policy: action.policy };
  if (action.is === 'change agency') {
    const { agency } = action;
    const before = findAgency(registry, agency.id);
    return withAgency(registry, {
      ...agency,
      recordTypes: sorted(agency.recordTypes, (type) => [type]),
      batchKeys: nextBatchKeys(before?.batchKeys ?? [], agency.batchKeys, index),
      clients: sorted(agency.clients, ({ role, key }) => [role, key]),
      nodes: before?.nodes ?? [],
      lookup: before?.lookup ?? NO_LOOKUP,
    });
  }
  const agency = registered(registry, action.agencyId);
  if (action.is === 'answer look-ups') return withAgency(registry, { ...agency, lookup: action.lookup });
  need(agency.nodes.every(({ kind }) => kind === REMOVED), 'the agency still has nodes');
  const policy = { ...registry.policy, stewards: registry.policy.stewards.filter((steward) => steward.agency !== agency.id) };
  const batchKeys = nextBatchKeys(agency.batchKeys, [], index);
  return withAgency({ ...registry, policy }, { ...agency, standing: 'former', batchKeys, clients: [], lookup: NO_LOOKUP });
}

/** The registry after a decision in the entry `index`. */
export function carryOut(registry: Registry, action: Action, inForce: Configuration, index: bigint): Registry {
  const after = (entry: bigint) => (isAboutNodes(action) ? changeNodes(registry, action, inForce) : changeOthers(registry, action, entry));
  const judged = after(AFTER_ALL_ENTRIES);
  need(!same(judged, registry), 'it changes nothing');
  checkRegistry(judged);
  return after(index);
}
