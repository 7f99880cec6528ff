// The nodes in force, and the steps by which they follow the decisions (docs/specification/formats.md section 7.2).
import { ascends, Reader, sorted } from './bytes.js';
import { LEARNER, MAX_MEMBERS, type Registry, REMOVED, same, VOTER } from './registry.js';

export interface Member {
  number: bigint;
  kind: number;
  agency: string;
  name: string;
  address: string;
  tlsKey: string;
}

export interface Configuration {
  network: string;
  /** The entry of the decision that it carries out. */
  decision: bigint;
  members: Member[];
  liars: number;
}

export const votes = (member: Member | undefined) => member?.kind === VOTER;

export function decidedMembers(registry: Registry): Member[] {
  const members = registry.agencies.flatMap(({ id, nodes }) =>
    nodes.map(({ number, kind, name, address, tlsKey }) => ({ number, kind, agency: id, name, address, tlsKey })),
  );
  return sorted(members.filter(({ kind }) => kind !== REMOVED), ({ number }) => [number]);
}

/** Throws Malformed. */
export function readConfiguration(payload: Uint8Array): Configuration {
  return Reader.all(payload, 'configuration', (r) => {
    r.label('configuration/v1');
    const [network, decision] = [r.key(), r.u64()];
    const members = r.list(r.within(r.u8(), 1, MAX_MEMBERS, 'the number of members'), () => ({
      number: r.u64(),
      kind: r.within(r.u8(), VOTER, LEARNER, 'a kind'),
      agency: r.name(),
      name: r.name(1, 64),
      address: r.name(),
      tlsKey: r.key(),
    }));
    r.need(members[0].number > 0n && ascends(members, ({ number }) => [number]), 'members must ascend from 1');
    r.need(members.some(votes), 'has no voter');
    const liars = r.isAtEnd() ? 0 : r.within(r.u8(), 1, Math.floor((members.filter(votes).length - 1) / 3), 'the number of liars');
    return { network, decision, members, liars };
  });
}

function mayPass(from: Member | undefined, next: Member | undefined, decided: Member | undefined): boolean {
  if (same(next, from)) return true;
  if (votes(next) && !from) return false;
  return same(next, decided) || (!!decided && votes(decided) && !votes(from) && same(next, { ...decided, kind: LEARNER }));
}

export function isStep(inForce: Configuration, next: Configuration, decided: Registry): boolean {
  if (next.liars !== inForce.liars) {
    return same(next.members, inForce.members) && next.liars === inForce.liars + Math.sign(decided.liars - inForce.liars);
  }
  const lists = [inForce.members, next.members, decidedMembers(decided)].map((members) => new Map(members.map((member) => [member.number, member])));
  const nodes = [...new Set(lists.flatMap((list) => [...list.keys()]))].map((number) => lists.map((list) => list.get(number)));
  const changedVotes = nodes.filter(([from, to]) => votes(from) !== votes(to)).length;
  return changedVotes <= 1 && nodes.every(([from, to, goal]) => mayPass(from, to, goal));
}
