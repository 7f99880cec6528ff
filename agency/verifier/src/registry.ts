// Who the members are, and their keys (docs/specification/formats.md sections 4 and 15.1). Keys and digests are in hexadecimal.
import { type Reader, toLatin1 } from './bytes.js';

export const [VOTER, LEARNER, REMOVED] = [1, 2, 3];
export const MAX_MEMBERS = 128;

export interface Node {
  number: bigint;
  name: string;
  kind: number;
  address: string;
  tlsKey: string;
  logKey: string;
  cosigningKey: string;
}

export interface BatchKey {
  id: number;
  key: string;
  validFrom: bigint;
  validUntil: bigint;
}

export interface LookupRules {
  keys: { recordType: number; profile: number; epoch: number; key: string }[];
  budgets: { asker: string; recordType: number; profile: number; purpose: string; perDay: number }[];
}

export interface Agency {
  id: string;
  standing: 'member' | 'suspended' | 'former';
  /** Both have one character for each byte. */
  displayName: string;
  certificate: string;
  recordTypes: number[];
  batchKeys: BatchKey[];
  clients: { role: number; key: string }[];
  nodes: Node[];
  lookup: LookupRules;
}

export interface Steward {
  agency: string;
  keyId: number;
  key: string;
}

export interface Policy {
  granularity: number;
  agenciesRenewKeys: boolean;
  threshold: number;
  stewards: Steward[];
}

/** Never changed: a decision makes a new one, which shares what stays. */
export interface Registry {
  policy: Policy;
  agencies: Agency[];
  /** How many voters may lie. */
  liars: number;
}

export const NO_LOOKUP: LookupRules = { keys: [], budgets: [] };

export const findAgency = (registry: Registry, id: string) => registry.agencies.find((agency) => agency.id === id);
export const nodesOf = (registry: Registry) => registry.agencies.flatMap((agency) => agency.nodes);

/** Deep equality. */
export function same<T>(a: T, b: T): boolean {
  if (a === b || typeof a !== 'object' || typeof b !== 'object' || !a || !b) return a === b;
  const names = Object.keys(a) as (keyof T)[];
  return names.length === Object.keys(b).length && names.every((name) => same(a[name], b[name]));
}

export function readNode(r: Reader): Node {
  return { number: r.u64(), name: r.name(1, 64), kind: r.u8(), address: r.name(), tlsKey: r.key(), logKey: r.key(), cosigningKey: r.key() };
}

export function readAgency(r: Reader): Agency {
  return {
    id: r.name(),
    standing: 'member',
    displayName: toLatin1(r.vec16(1, 256)),
    certificate: toLatin1(r.vec16(1)),
    recordTypes: r.list(r.u8(), r.u16),
    batchKeys: r.list(r.u8(), () => ({ id: r.u32(), key: r.key(), validFrom: r.u64(), validUntil: r.u64() })),
    clients: r.list(r.u8(), () => ({ role: r.u8(), key: r.key() })),
    nodes: r.list(r.u8(), readNode),
    lookup: NO_LOOKUP,
  };
}

function readStewards(r: Reader) {
  return { threshold: r.u8(), stewards: r.list(r.u8(), () => ({ agency: r.name(), keyId: r.u32(), key: r.key() })) };
}

export function readPolicy(r: Reader): Policy {
  return { granularity: r.u32(), agenciesRenewKeys: r.within(r.u8(), 0, 1, 'agencies renew keys') === 1, ...readStewards(r) };
}

export function readLookupRules(r: Reader): LookupRules {
  return {
    keys: r.list(r.u16(), () => ({ recordType: r.u16(), profile: r.u16(), epoch: r.u32(), key: r.key() })),
    budgets: r.list(r.u16(), () => ({ asker: r.name(0), recordType: r.u16(), profile: r.u16(), purpose: r.name(1, 32), perDay: r.u32() })),
  };
}

export function readRegistry(r: Reader): Registry {
  const granularity = r.u32();
  const agencies = r.list(r.u16(), readAgency);
  return { policy: { granularity, agenciesRenewKeys: true, ...readStewards(r) }, agencies, liars: 0 };
}
