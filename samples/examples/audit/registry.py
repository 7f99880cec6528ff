"""The genesis and the registry (section 4), with the look-up rules (section 15.1): their layouts and their rules."""
import re
from collections import Counter
from dataclasses import dataclass
from typing import NamedTuple

from checks import ZERO_HASH, Reader, ascending, distinct, label, require
from crypto import is_ristretto255_element, may_be_registered, sha256

VOTER, LEARNER, REMOVED = 1, 2, 3
MEMBER, SUSPENDED, FORMER = 1, 2, 3
CLIENT_ROLES = range(1, 5)
RECORD_TYPES = range(1, 7)  # records.md section 1
RECORD_VERSION = 1
AGENCY_ID = re.compile(rb'[A-Z0-9]{3,8}-[A-Z0-9]{1,16}')


class BatchKey(NamedTuple):
    id: int
    key: bytes
    valid_from: int
    valid_until: int


class Client(NamedTuple):
    role: int
    key_digest: bytes


class Node(NamedTuple):
    agency: bytes
    number: int
    name: bytes
    kind: int
    address: bytes
    tls_key_digest: bytes
    log_key: bytes
    cosigning_key: bytes


class Steward(NamedTuple):
    agency: bytes
    key_id: int
    key: bytes


class LookupKey(NamedTuple):
    record_type: int
    profile: int
    epoch: int
    key: bytes


class LookupBudget(NamedTuple):
    asker: bytes
    record_type: int
    profile: int
    purpose: bytes
    elements: int


class LookupRules(NamedTuple):
    keys: tuple[LookupKey, ...] = ()
    budgets: tuple[LookupBudget, ...] = ()


class Agency(NamedTuple):
    id: bytes
    display_name: bytes
    ca_certificate: bytes
    record_types: tuple[int, ...]
    batch_keys: tuple[BatchKey, ...]
    clients: tuple[Client, ...]
    standing: int = MEMBER
    lookup_rules: LookupRules = LookupRules()


@dataclass(frozen=True)
class Registry:
    """A decision makes a new registry, and never changes the old one. Nodes are found by number, and agencies by id."""
    granularity: int
    agencies: dict[bytes, Agency]
    nodes: dict[int, Node]
    threshold: int
    stewards: tuple[Steward, ...]
    agencies_renew_keys: bool = True
    f: int = 0

    def voter_count(self) -> int:
        return sum(node.kind == VOTER for node in self.nodes.values())

    def all_keys(self) -> list[bytes]:
        """The keys and key digests of which none may occur twice."""
        keys = [steward.key for steward in self.stewards]
        for agency in self.agencies.values():
            keys += [batch_key.key for batch_key in agency.batch_keys]
            keys += [client.key_digest for client in agency.clients]
        for node in self.nodes.values():
            keys += [node.tls_key_digest, node.log_key, node.cosigning_key]
        return keys


class Genesis(NamedTuple):
    data: bytes
    network_id: bytes
    origin: bytes
    registry: Registry


def read_node(reader: Reader, agency: bytes) -> Node:
    node = Node(agency, number=reader.number(8), name=reader.vector(1, 1, 64), kind=reader.number(1), address=reader.vector(1, 1),
                tls_key_digest=reader.take(32), log_key=reader.take(32), cosigning_key=reader.take(32))
    require(node.kind != REMOVED, 'a new node is stated as removed')
    return node


def read_steward(reader: Reader) -> Steward:
    return Steward(agency=reader.vector(1, 1), key_id=reader.number(4), key=reader.take(32))


def read_agency(reader: Reader) -> tuple[Agency, tuple[Node, ...]]:
    agency = Agency(
        id=reader.vector(1, 1), display_name=reader.vector(2, 1, 256), ca_certificate=reader.vector(2, 1),
        record_types=reader.items(1, lambda r: r.number(2)),
        batch_keys=reader.items(1, lambda r: BatchKey(r.number(4), r.take(32), r.number(8), r.number(8))),
        clients=reader.items(1, lambda r: Client(r.number(1), r.take(32))))
    return agency, reader.items(1, lambda r: read_node(r, agency.id))


def read_lookup_rules(reader: Reader) -> LookupRules:
    return LookupRules(
        keys=reader.items(2, lambda r: LookupKey(r.number(2), r.number(2), r.number(4), r.take(32))),
        budgets=reader.items(2, lambda r: LookupBudget(r.vector(1), r.number(2), r.number(2), r.vector(1, 1, 32), r.number(4))))


def read_genesis(data: bytes) -> Genesis:
    reader = Reader(data)
    reader.expect(label('symbolon/genesis/v1'))
    origin = reader.vector(1, 1, 64)
    reader.take(8 + 32)  # The time of creation and the digest of the members' agreement may have any value.
    granularity = reader.number(4)
    agencies = reader.items(2, read_agency)
    threshold = reader.number(1)
    stewards = reader.items(1, read_steward)
    reader.finish()

    require(re.fullmatch(rb'[!-*,-~]*', origin), 'the origin has a forbidden character')
    require(ascending(agency.id for agency, _ in agencies), 'the agencies do not ascend by id')
    for _, own_nodes in agencies:
        require(ascending(node.number for node in own_nodes), "an agency's nodes do not ascend by number")
    nodes = [node for _, own_nodes in agencies for node in own_nodes]
    require(distinct([node.number for node in nodes]), 'two nodes have one number')
    require(distinct([node.name for node in nodes]), 'two nodes have one name')
    for node in nodes:
        check_node(node)
    require(distinct([node.agency for node in nodes if node.kind == VOTER]), 'an agency has two voters')

    registry = Registry(granularity, {agency.id: agency for agency, _ in agencies}, {node.number: node for node in nodes},
                        threshold, stewards)
    check_number_of_nodes(registry)
    check_has_voter(registry)
    check_registry(registry)
    return Genesis(data, sha256(data), origin, registry)


def check_address(address: bytes) -> None:
    host, _, port = address.rpartition(b':')
    require(re.fullmatch(rb'[!-~]+', host), "a node's host is empty or has a forbidden character")
    require(re.fullmatch(rb'[1-9][0-9]*', port), "a node's port is not a plain positive number")
    require(int(port) <= 65535, "a node's port is above 65535")


def check_node(node: Node) -> None:
    require(node.number != 0, 'a node has the number 0')
    require(re.fullmatch(rb'[A-Z0-9-]*', node.name), "a node's name has a forbidden character")
    require(node.kind in (VOTER, LEARNER), 'a node is neither a voter nor a learner')
    check_address(node.address)
    require(node.tls_key_digest != ZERO_HASH, "the digest of a node's TLS key is zero")
    require(may_be_registered(node.log_key), "a node's log key may not be registered")
    require(may_be_registered(node.cosigning_key), "a node's cosigning key may not be registered")


def check_number_of_nodes(registry: Registry) -> None:
    nodes = registry.nodes.values()
    require(sum(node.kind != REMOVED for node in nodes) <= 128, 'the network has more than 128 nodes')
    require(all(count <= 255 for count in Counter(node.agency for node in nodes).values()), 'an agency has more than 255 nodes')


def check_has_voter(registry: Registry) -> None:
    require(registry.voter_count() > 0, 'the network has no voter', 'last_voter')


def check_registry(registry: Registry) -> None:
    """The rules of section 4 that are not about nodes. Those about nodes have verdicts of their own."""
    require(registry.granularity >= 1, 'the granularity of issue times is 0')
    require(registry.granularity <= 86400, 'the granularity of issue times is more than a day')
    for agency in registry.agencies.values():
        check_agency(agency)
    require(ascending((steward.agency, steward.key_id) for steward in registry.stewards), 'the stewards do not ascend')
    for steward in registry.stewards:
        require(steward.key_id != 0, 'a steward has the key id 0')
        require(steward.agency in registry.agencies, "a steward's agency is not registered")
        require(may_be_registered(steward.key), "a steward's key may not be registered")
    require(registry.threshold <= len(registry.stewards), 'the threshold is above the number of stewards')
    require(registry.threshold > 0 or not registry.stewards, 'the threshold is 0 although there are stewards')
    require(distinct(registry.all_keys()), 'a key occurs twice in the registry')


def check_agency(agency: Agency) -> None:
    require(AGENCY_ID.fullmatch(agency.id), "an agency's id is not well formed")
    require(agency.display_name.decode(errors='ignore').encode() == agency.display_name, "an agency's name is not UTF-8")
    require(ascending(agency.record_types), "an agency's record types do not ascend")
    require(all(number in RECORD_TYPES for number in agency.record_types), 'an agency has an unknown record type')
    require(len(agency.batch_keys) <= 255, 'an agency has more than 255 batch keys')
    require(ascending(batch_key.id for batch_key in agency.batch_keys), "an agency's batch keys do not ascend by id")
    for batch_key in agency.batch_keys:
        require(batch_key.id != 0, 'a batch key has the id 0')
        require(batch_key.valid_from < batch_key.valid_until, 'a batch key is never valid')
        require(may_be_registered(batch_key.key), 'a batch key may not be registered')
    require(ascending(agency.clients), "an agency's client certificates do not ascend")
    for client in agency.clients:
        require(client.role in CLIENT_ROLES, 'a client certificate has an unknown role')
        require(client.key_digest != ZERO_HASH, "a client's key digest is zero")
    require(agency.standing != FORMER or agency.lookup_rules == LookupRules(), 'a former agency has look-up rules')
    check_lookup_rules(agency.lookup_rules)


def check_lookup_rules(rules: LookupRules) -> None:
    """Section 15.1."""
    require(len(rules.keys) <= 255, 'an agency has more than 255 look-up keys')
    require(ascending((key.record_type, key.profile, key.epoch) for key in rules.keys), 'the look-up keys do not ascend')
    epochs = Counter((key.record_type, key.profile) for key in rules.keys)
    require(all(count <= 2 for count in epochs.values()), 'a profile has more than two look-up keys')
    require(distinct([key.key for key in rules.keys]), 'an agency has a look-up key twice')
    for key in rules.keys:
        require(key.record_type in RECORD_TYPES, 'a look-up key has an unknown record type')
        require(key.epoch != 0, 'a look-up key has the epoch 0')
        require(key.key != ZERO_HASH, 'a look-up key is zero')
        require(is_ristretto255_element(key.key[:31] + bytes([key.key[31] & 0x7f])), 'a look-up key is not in ristretto255')

    require(len(rules.budgets) <= 500, 'an agency has more than 500 look-up budgets')
    require(ascending((budget.asker, budget.record_type, budget.profile, budget.purpose) for budget in rules.budgets),
            'the look-up budgets do not ascend')
    for budget in rules.budgets:
        require(not budget.asker or AGENCY_ID.fullmatch(budget.asker), 'the asker of a look-up budget is no agency id')
        require(budget.record_type in RECORD_TYPES, 'a look-up budget has an unknown record type')
        require(re.fullmatch(rb'[a-z_]*', budget.purpose), 'the purpose of a look-up budget has a forbidden character')
