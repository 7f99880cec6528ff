// From the genesis to the present, by the member headers (docs/specification/formats.md section 4.2). All throw Malformed.
import { sha256 } from '@noble/hashes/sha2.js';
import { type Action, carryOut, readAction, rulesOf } from './actions.js';
import { ascends, concat, label, need, Reader, toHex } from './bytes.js';
import { type Configuration, decidedMembers, isStep, readConfiguration, votes } from './configuration.js';
import { isSignedBy } from './ed25519.js';
import { CONFIGURATION, DECISION, type Entry, readEntry } from './entry.js';
import { leafHash } from './merkle.js';
import { findAgency, nodesOf, type Policy, readRegistry, type Registry, REMOVED, same } from './registry.js';
import { checkRegistry } from './registry_rules.js';

const MAX_RENEWALS = 16;

/** The members after one entry. Never changed. */
export interface Membership {
  network: string;
  /** The entry that made it. 0: the genesis. */
  index: bigint;
  registry: Registry;
  registryVersion: bigint;
  registryDigest: Uint8Array;
  lastDecision: bigint;
  /** The agencies of the renewals since the last other decision. */
  renewals: string[];
  inForce: Configuration;
  voters: { index: bigint; time: bigint; digest: Uint8Array };
}

const chained = (name: string, ...hashes: Uint8Array[]) => sha256(concat(label(name), ...hashes));

export function readGenesis(genesis: Uint8Array): { origin: string; membership: Membership } {
  const { origin, created, registry } = Reader.all(genesis, 'genesis', (r) => {
    r.label('genesis/v1');
    return { origin: r.name(1, 64), created: r.u64(), agreement: r.hash(), registry: readRegistry(r) };
  });
  need(/^[!-*,-~]+$/.test(origin), 'genesis: bad origin');
  need(nodesOf(registry).every(({ kind }) => kind !== REMOVED), 'genesis: has a removed node');
  checkRegistry(registry);
  const id = sha256(genesis);
  const network = toHex(id);
  const membership = {
    network,
    index: 0n,
    registry,
    registryVersion: 0n,
    registryDigest: chained('registry/v1', id),
    lastDecision: 0n,
    renewals: [],
    inForce: { network, decision: 0n, members: decidedMembers(registry), liars: 0 },
    voters: { index: 0n, time: created, digest: chained('voters/v1', id) },
  };
  return { origin, membership };
}

function readDecision(payload: Uint8Array) {
  const { proposal, signatures } = Reader.all(payload, 'decision', (r) => ({
    proposal: r.vec16(1),
    signatures: r.list(r.u8(), () => ({ agency: r.name(), keyId: r.u32(), signature: r.bytes(64) })),
  }));
  need(ascends(signatures, ({ agency, keyId }) => [agency, keyId]), "the stewards' signatures are not in order");
  return Reader.all(proposal, 'proposal', (r) => {
    r.label('proposal/v1');
    return { network: r.key(), registryVersion: r.u64(), action: readAction(r), proposal, signatures };
  });
}

/** The agency that renews its own keys by this action, for which one of its stewards is enough. */
function renewingAgency({ registry, renewals }: Membership, action: Action): string | undefined {
  if (action.is !== 'change agency' && action.is !== 'answer look-ups') return undefined;
  const now = findAgency(registry, action.agencyId);
  if (now?.standing !== 'member' || !registry.policy.agenciesRenewKeys) return undefined;
  if (renewals.filter((id) => id === now.id).length >= MAX_RENEWALS) return undefined;
  if (action.is === 'answer look-ups') return now.id;
  const next = action.agency;
  const stays = (['standing', 'displayName', 'certificate', 'recordTypes'] as const).every((field) => same(now[field], next[field]));
  const newKeys = next.batchKeys.filter((key) => !now.batchKeys.some(({ id }) => id === key.id));
  return stays && newKeys.length <= 1 ? now.id : undefined;
}

function checkStewards(policy: Policy, { action, proposal, signatures }: ReturnType<typeof readDecision>, renewing?: string): void {
  const future = action.is === 'change policy' ? action.policy : undefined;
  let [deciding, futureDeciding] = [0, 0];
  for (const { agency, keyId, signature } of signatures) {
    const keyIn = (some?: Policy) => some?.stewards.find((steward) => steward.agency === agency && steward.keyId === keyId)?.key;
    const key = keyIn(policy) ?? keyIn(future);
    need(key, 'a signer is no steward');
    need(isSignedBy(key, proposal, signature), "a steward's signature does not verify");
    if (keyIn(policy)) deciding++;
    if (keyIn(future) === key) futureDeciding++;
  }
  need(deciding >= Math.max(policy.threshold, 1) || signatures.some(({ agency }) => agency === renewing), 'too few stewards have signed');
  need(!future || futureDeciding >= Math.max(future.threshold, 1), 'too few of the new stewards have signed');
}

function afterDecision(now: Membership, entry: Entry): Membership {
  const decision = readDecision(entry.payload);
  need(entry.rules >= rulesOf(decision.action), `rules ${entry.rules} do not know this action`);
  need(decision.network === now.network, 'it was made for another network');
  need(decision.registryVersion === now.registryVersion, 'it was made for another version of the registry');
  const renewing = renewingAgency(now, decision.action);
  checkStewards(now.registry.policy, decision, renewing);
  return {
    ...now,
    registry: carryOut(now.registry, decision.action, now.inForce, entry.index),
    registryVersion: now.registryVersion + 1n,
    lastDecision: entry.index,
    renewals: renewing ? [...now.renewals, renewing] : [],
  };
}

function afterConfiguration(now: Membership, entry: Entry, leaf: Uint8Array): Membership {
  const inForce = readConfiguration(entry.payload);
  need(entry.rules >= 2 || inForce.liars === 0, `rules ${entry.rules} know no liars`);
  if (same(inForce, now.inForce)) return now;
  need(inForce.network === now.network && inForce.decision === now.lastDecision, 'it does not name the last decision');
  need(isStep(now.inForce, inForce, now.registry), 'it is no step towards what was decided');
  if (same(inForce.members, now.inForce.members) && inForce.liars === now.inForce.liars) return now;
  const votersOf = ({ members }: Configuration) => members.filter(votes).map(({ number }) => number);
  if (same(votersOf(inForce), votersOf(now.inForce))) return { ...now, inForce };
  return { ...now, inForce, voters: { index: entry.index, time: entry.time, digest: chained('voters/v1', now.voters.digest, leaf) } };
}

/** Gives `now` itself if the header changes nothing. */
export function follow(now: Membership, header: Uint8Array): Membership {
  const entry = readEntry(header);
  need(entry.index > now.index, 'it is not behind the one before');
  need(entry.kind === DECISION || entry.kind === CONFIGURATION, 'it is neither a decision nor a configuration');
  const leaf = leafHash(header);
  const next = entry.kind === DECISION ? afterDecision(now, entry) : afterConfiguration(now, entry, leaf);
  return next === now ? now : { ...next, index: entry.index, registryDigest: chained('registry/v1', now.registryDigest, leaf) };
}
