"""The ten actions of a decision (section 4.1), each with its rules in the order of verdicts.md.

`apply` returns the next registry, or raises the verdict.
"""
from dataclasses import dataclass, replace
from typing import NamedTuple

from checks import MAX_U64, Broken, Reader, checking, distinct, require
from configurations import Configuration, decided_members
from registry import (FORMER, LEARNER, MEMBER, REMOVED, SUSPENDED, VOTER, Agency, BatchKey, LookupRules, Node, Registry, Steward,
                      check_address, check_has_voter, check_node, check_number_of_nodes, check_registry, read_agency,
                      read_lookup_rules, read_node, read_steward)

LAST_ACTION_OF_RULES = {0: 5, 1: 9, 2: 10}  # section 7.4
# Actions 6 and 7 are judged as if they stood in this entry, so that their verdict does not depend on their index.
JUDGED_AT = MAX_U64 - 2


class Situation(NamedTuple):
    """What an action is applied to. `entry_index` is that of the decision."""
    registry: Registry
    in_force: Configuration
    entry_index: int

    def is_carried_out(self) -> bool:
        """Section 7.2."""
        return (self.in_force.members, self.in_force.f) == (decided_members(self.registry), self.registry.f)

    def settled_registry(self) -> Registry:
        require(self.is_carried_out(), 'the last decision on the nodes is not carried out', 'change_under_way')
        return self.registry


def existing_node(registry: Registry, number: int) -> Node:
    require(number in registry.nodes, 'no node has this number', 'unknown_node')
    require(registry.nodes[number].kind != REMOVED, 'the node is removed', 'node_is_removed')
    return registry.nodes[number]


def existing_agency(registry: Registry, agency_id: bytes) -> Agency:
    require(agency_id in registry.agencies, 'no agency has this id', 'unknown_agency')
    return registry.agencies[agency_id]


def with_node(registry: Registry, node: Node) -> Registry:
    """If the node votes, its agency's old voter becomes a learner."""
    nodes = dict(registry.nodes)
    for other in registry.nodes.values():
        if node.kind == other.kind == VOTER and other.agency == node.agency:
            nodes[other.number] = other._replace(kind=LEARNER)
    nodes[node.number] = node
    return replace(registry, nodes=nodes)


def with_agency(registry: Registry, agency: Agency) -> Registry:
    return replace(registry, agencies={**registry.agencies, agency.id: agency})


def check_differs(before: Registry, after: Registry) -> None:
    require(after != before, 'the decision changes nothing', 'nothing_to_change')


def checked_voters(before: Registry, after: Registry) -> Registry:
    check_differs(before, after)
    require(after.f == 0 or after.voter_count() > 3 * after.f, 'there are not more than 3f voters', 'too_few_voters')
    check_has_voter(after)
    return after


def checked_registry(before: Registry, after: Registry) -> Registry:
    check_differs(before, after)
    with checking('the next registry', 'registry_not_well_formed'):
        check_registry(after)
    return after


def next_batch_keys(old: tuple[BatchKey, ...], listed: tuple[BatchKey, ...], index: int) -> tuple[BatchKey, ...]:
    """Listed keys with new ids begin after entry `index`, and old keys that are not listed end there."""
    listed_ids = {key.id for key in listed}
    keys = {key.id: key if key.id in listed_ids else key._replace(valid_until=min(key.valid_until, index + 1)) for key in old}
    for key in listed:
        keys.setdefault(key.id, key._replace(valid_from=index + 1))
    return tuple(sorted(key for key in keys.values() if key.valid_from < key.valid_until))


@dataclass
class AddNode:
    node: Node

    def apply(self, now: Situation) -> Registry:
        registry = now.settled_registry()
        existing_agency(registry, self.node.agency)
        with checking('the new node', 'node_not_well_formed'):
            check_node(self.node)
        require(self.node.number not in registry.nodes, "the number is another node's", 'node_number_used')
        require(all(node.name != self.node.name for node in registry.nodes.values()), "the name is another node's",
                'node_name_used')
        after = with_node(registry, self.node)
        require(distinct(after.all_keys()), "one of the node's keys is in use", 'key_used')
        with checking('the next registry', 'too_many_nodes'):
            check_number_of_nodes(after)
        return after


@dataclass
class ChangeKind:
    """Actions 2 and 3: removing a node gives it the kind REMOVED."""
    number: int
    kind: int

    def apply(self, now: Situation) -> Registry:
        registry = now.settled_registry()
        return checked_voters(registry, with_node(registry, existing_node(registry, self.number)._replace(kind=self.kind)))


class Withdraw:
    def apply(self, now: Situation) -> Registry:
        members = now.in_force.members
        require(not now.is_carried_out(), 'there is nothing to withdraw', 'no_change_under_way')
        require(distinct([member.agency for member in members.values() if member.kind == VOTER]),
                'both the old and the new node of an agency vote', 'too_late_to_withdraw')
        nodes = {number: node._replace(kind=REMOVED) for number, node in now.registry.nodes.items()}
        for number, member in members.items():
            nodes[number] = nodes[number]._replace(kind=member.kind, address=member.address)
        return replace(now.registry, nodes=nodes, f=now.in_force.f)


@dataclass
class ChangeAddress:
    number: int
    address: bytes

    def apply(self, now: Situation) -> Registry:
        registry = now.settled_registry()
        node = existing_node(registry, self.number)
        with checking('the new address', 'node_not_well_formed'):
            check_address(self.address)
        after = with_node(registry, node._replace(address=self.address))
        check_differs(registry, after)
        return after


@dataclass
class ChangeAgency:
    stated: Agency

    def apply(self, now: Situation) -> Registry:
        old = now.registry.agencies.get(self.stated.id)
        old_keys = {key.id: key.key for key in old.batch_keys} if old else {}
        require(all(old_keys.get(key.id, key.key) == key.key for key in self.stated.batch_keys),
                "a batch key has another key's id", 'key_used')
        checked_registry(now.registry, self.changed(now.registry, JUDGED_AT))
        return self.changed(now.registry, now.entry_index)

    def changed(self, registry: Registry, index: int) -> Registry:
        stated = self.stated
        old = registry.agencies.get(stated.id, stated._replace(batch_keys=()))
        return with_agency(registry, stated._replace(
            record_types=tuple(sorted(stated.record_types)), clients=tuple(sorted(stated.clients)),
            batch_keys=next_batch_keys(old.batch_keys, stated.batch_keys, index), lookup_rules=old.lookup_rules))

    def only_renews_keys(self, old: Agency) -> bool:
        stated = self.stated
        old_ids = {key.id for key in old.batch_keys}
        return (stated.standing == old.standing and stated.display_name == old.display_name
                and stated.ca_certificate == old.ca_certificate and stated.record_types == old.record_types
                and sum(key.id not in old_ids for key in stated.batch_keys) <= 1)


@dataclass
class RemoveAgency:
    agency_id: bytes

    def apply(self, now: Situation) -> Registry:
        existing_agency(now.registry, self.agency_id)
        require(all(node.kind == REMOVED for node in now.registry.nodes.values() if node.agency == self.agency_id),
                'the agency still has nodes', 'agency_has_nodes')
        checked_registry(now.registry, self.changed(now.registry, JUDGED_AT))
        return self.changed(now.registry, now.entry_index)

    def changed(self, registry: Registry, index: int) -> Registry:
        old = registry.agencies[self.agency_id]
        former = old._replace(standing=FORMER, clients=(), batch_keys=next_batch_keys(old.batch_keys, (), index),
                              lookup_rules=LookupRules())
        stewards = tuple(steward for steward in registry.stewards if steward.agency != self.agency_id)
        return replace(with_agency(registry, former), stewards=stewards)


@dataclass
class ChangePolicy:
    granularity: int
    agencies_renew_keys: bool
    threshold: int
    stewards: tuple[Steward, ...]

    def apply(self, now: Situation) -> Registry:
        after = replace(now.registry, granularity=self.granularity, agencies_renew_keys=self.agencies_renew_keys,
                        threshold=self.threshold, stewards=self.stewards)
        return checked_registry(now.registry, after)


@dataclass
class AnswerLookups:
    agency_id: bytes
    rules: LookupRules

    def apply(self, now: Situation) -> Registry:
        agency = existing_agency(now.registry, self.agency_id)
        return checked_registry(now.registry, with_agency(now.registry, agency._replace(lookup_rules=self.rules)))


@dataclass
class WithstandLiars:
    f: int

    def apply(self, now: Situation) -> Registry:
        registry = now.settled_registry()
        return checked_voters(registry, replace(registry, f=self.f))


Action = (AddNode | ChangeKind | Withdraw | ChangeAddress | ChangeAgency | RemoveAgency | ChangePolicy | AnswerLookups
          | WithstandLiars)


def read_agency_change(reader: Reader) -> ChangeAgency:
    standing = reader.number(1, MEMBER, SUSPENDED)
    agency, nodes = read_agency(reader)
    require(not nodes, 'the agency is stated with nodes')
    require(all((key.valid_from, key.valid_until) == (0, MAX_U64) for key in agency.batch_keys),
            'a batch key is stated with a period of validity')
    return ChangeAgency(agency._replace(standing=standing))


def read_action(reader: Reader, rules: int) -> Action:
    """Reads the rest of a proposal."""
    number = reader.number(1)
    action = read_fields(reader, number)
    reader.finish()
    require(number <= LAST_ACTION_OF_RULES[rules], f'rules {rules} have no action {number}', 'governance_not_supported')
    return action


def read_fields(reader: Reader, number: int) -> Action:
    match number:
        case 1:
            return AddNode(read_node(reader, agency=reader.vector(1, 1)))
        case 2:
            return ChangeKind(number=reader.number(8), kind=reader.number(1, VOTER, LEARNER))
        case 3:
            return ChangeKind(number=reader.number(8), kind=REMOVED)
        case 4:
            return Withdraw()
        case 5:
            return ChangeAddress(number=reader.number(8), address=reader.vector(1, 1))
        case 6:
            return read_agency_change(reader)
        case 7:
            return RemoveAgency(agency_id=reader.vector(1, 1))
        case 8:
            return ChangePolicy(granularity=reader.number(4), agencies_renew_keys=reader.number(1, 0, 1) == 1,
                                threshold=reader.number(1), stewards=reader.items(1, read_steward))
        case 9:
            return AnswerLookups(agency_id=reader.vector(1, 1), rules=read_lookup_rules(reader))
        case 10:
            return WithstandLiars(f=reader.number(1, 1))
    raise Broken(f'there is no action {number}', 'governance_not_supported')
