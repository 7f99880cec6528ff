"""Configurations (section 7.2): the sets of nodes by which Raft carries a decision out, step by step."""
from typing import NamedTuple

from checks import Reader, ascending, label, require
from registry import LEARNER, REMOVED, VOTER, Registry


class Member(NamedTuple):
    number: int
    kind: int
    agency: bytes
    name: bytes
    address: bytes
    tls_key_digest: bytes


class Configuration(NamedTuple):
    network_id: bytes
    decision: int
    members: dict[int, Member]
    f: int

    def voters(self) -> set[int]:
        return {number for number, member in self.members.items() if member.kind == VOTER}


def decided_members(registry: Registry) -> dict[int, Member]:
    return {number: Member(number, node.kind, node.agency, node.name, node.address, node.tls_key_digest)
            for number, node in registry.nodes.items() if node.kind != REMOVED}


def read_member(reader: Reader) -> Member:
    return Member(number=reader.number(8, 1), kind=reader.number(1, VOTER, LEARNER), agency=reader.vector(1, 1),
                  name=reader.vector(1, 1, 64), address=reader.vector(1, 1), tls_key_digest=reader.take(32))


def read_configuration(payload: bytes, rules: int) -> Configuration:
    reader = Reader(payload)
    reader.expect(label('symbolon/configuration/v1'))
    network_id = reader.take(32)
    decision = reader.number(8)
    members = reader.items(1, read_member, 1, 128)
    f = reader.number(1, 1) if reader.has_more() else 0
    reader.finish()
    require(f == 0 or rules >= 2, f'rules {rules} know no configuration with f')  # section 7.4
    require(ascending(member.number for member in members), 'the members do not ascend by number')
    configuration = Configuration(network_id, decision, {member.number: member for member in members}, f)
    # With f = 0, this demands one voter.
    require(len(configuration.voters()) > 3 * f, 'there are not more than 3f voters')
    return configuration


def check_step(in_force: Configuration, step: Configuration, registry: Registry) -> None:
    if step.f != in_force.f:
        nearer = in_force.f + (registry.f > in_force.f) - (registry.f < in_force.f)
        require(step.f == nearer, 'f does not come one nearer to what is decided')
        require(step.members == in_force.members, 'both f and the members change')
        return

    voters_before = in_force.voters()
    require(len(step.voters() ^ voters_before) <= 1, 'more than one node gets or loses a vote')
    require(step.voters() <= in_force.members.keys(), 'a node votes as soon as it joins')
    decided = decided_members(registry)
    for number in in_force.members.keys() | step.members.keys():
        goal = decided.get(number)
        allowed = [in_force.members.get(number), goal]
        if goal and number not in voters_before:
            allowed.append(goal._replace(kind=LEARNER))
        require(step.members.get(number) in allowed, f'node {number} is neither as in force nor as decided')
