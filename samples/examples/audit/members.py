"""The membership (section 4.2), and the decisions and configurations that change it."""
from collections import Counter
from typing import NamedTuple

from actions import Action, AnswerLookups, ChangeAgency, ChangePolicy, Situation, read_action
from checks import Reader, ascending, checking, label, require
from configurations import Configuration, check_step, decided_members, read_configuration
from crypto import leaf_hash, sha256, verifies
from entry_header import CONFIGURATION, DECISION, Header
from registry import MEMBER, Genesis, Steward

MOST_RENEWALS = 16
REGISTRY_LABEL = label('symbolon/registry/v1')
VOTERS_LABEL = label('symbolon/voters/v1')


class StewardSignature(NamedTuple):
    agency: bytes
    key_id: int
    signature: bytes

    def key_among(self, stewards: tuple[Steward, ...]) -> bytes:
        """The key of the first steward whom the signature names, or no bytes."""
        return next((key for agency, key_id, key in stewards if (agency, key_id) == (self.agency, self.key_id)), b'')


class Decision(NamedTuple):
    proposal: bytes
    network_id: bytes
    registry_version: int
    action: Action
    signatures: tuple[StewardSignature, ...]


class Voters(NamedTuple):
    digest: bytes
    log_keys: dict[int, bytes]


def read_decision(payload: bytes, rules: int) -> Decision:
    """Section 4.1."""
    reader = Reader(payload)
    proposal = Reader(reader.vector(2))
    signatures = reader.items(1, lambda r: StewardSignature(r.vector(1, 1), r.number(4), r.take(64)), 1)
    reader.finish()
    require(ascending((signed.agency, signed.key_id) for signed in signatures), 'the signatures do not ascend')
    proposal.expect(label('symbolon/proposal/v1'))
    return Decision(proposal.data, network_id=proposal.take(32), registry_version=proposal.number(8),
                    action=read_action(proposal, rules), signatures=signatures)


class Membership:
    """The values of section 4.2. It also keeps the earlier voters and registry digests, which section 9.3 needs."""

    def __init__(self, genesis: Genesis):
        self.network_id = genesis.network_id
        self.registry = genesis.registry
        self.registry_version = 0
        self.last_decision = 0
        self.renewals: Counter[bytes] = Counter()
        self.in_force = Configuration(self.network_id, 0, decided_members(self.registry), 0)
        self.headers: list[Header] = []
        # Both are by the index of the entry from which they hold.
        self.registry_digests = {0: sha256(REGISTRY_LABEL + self.network_id)}
        self.voters = {0: Voters(sha256(VOTERS_LABEL + self.network_id), self.log_keys_in_force())}

    def last_change(self) -> int:
        return self.headers[-1].entry_index if self.headers else 0

    def voters_index_at(self, size: int) -> int:
        return next(index for index in reversed(self.voters) if index <= size)

    def registry_digest_at(self, size: int) -> bytes:
        return next(digest for index, digest in reversed(self.registry_digests.items()) if index <= size)

    def log_keys_in_force(self) -> dict[int, bytes]:
        return {number: self.registry.nodes[number].log_key for number in self.in_force.voters()}

    def follow(self, header: Header) -> None:
        """Takes a member header from a trust bundle or from the file `membership`."""
        require(header.entry_index > self.last_change(), 'the member headers do not ascend')
        require(header.kind in (DECISION, CONFIGURATION), 'a member header is neither a decision nor a configuration')
        self.apply(header)

    def apply(self, header: Header) -> None:
        """Validates a decision or a configuration. If that raises a verdict, nothing has changed."""
        if header.kind == DECISION:
            self.apply_decision(header)
        else:
            self.apply_configuration(header)

    def apply_decision(self, header: Header) -> None:
        with checking('its decision', 'malformed_payload'):
            decision = read_decision(header.payload, header.rules)
        require(decision.network_id == self.network_id, 'the decision is for another network', 'wrong_network')
        require(decision.registry_version == self.registry_version, 'the decision is for another version of the registry',
                'other_registry_version')
        renewing = self.renewing_agency(decision.action)
        self.check_stewards(decision, renewing)
        self.registry = decision.action.apply(Situation(self.registry, self.in_force, header.entry_index))

        self.registry_version += 1
        self.last_decision = header.entry_index
        if renewing:
            self.renewals[renewing] += 1
        else:
            self.renewals.clear()
        self.record(header)

    def renewing_agency(self, action: Action) -> bytes | None:
        """The agency whose own renewal this action is (section 4.1), if it is one."""
        if isinstance(action, ChangeAgency):
            agency = self.registry.agencies.get(action.stated.id)
            if agency and not action.only_renews_keys(agency):
                return None
        elif isinstance(action, AnswerLookups):
            agency = self.registry.agencies.get(action.agency_id)
        else:
            return None
        if not agency or agency.standing != MEMBER or not self.registry.agencies_renew_keys:
            return None
        return agency.id if self.renewals[agency.id] < MOST_RENEWALS else None

    def check_stewards(self, decision: Decision, renewing: bytes | None) -> None:
        """The verdicts 101 to 103 and 119, in the order of verdicts.md."""
        present, threshold = self.registry.stewards, self.registry.threshold
        if not renewing:
            require(present, 'the network has no stewards', 'too_few_stewards')
            require(len(decision.signatures) >= threshold, 'the decision has too few signatures', 'too_few_stewards')

        policy = decision.action if isinstance(decision.action, ChangePolicy) else None
        present_signers, future_signers = [], []
        for signed in decision.signatures:
            present_key = signed.key_among(present)
            future_key = signed.key_among(policy.stewards if policy else ())
            key = present_key or future_key
            require(key, 'a signature names no steward', 'unknown_steward')
            require(verifies(key, decision.proposal, signed.signature), "a steward's signature does not verify",
                    'bad_steward_signature')
            if key == present_key:
                present_signers.append(signed.agency)
            if key == future_key:
                future_signers.append(signed.agency)

        needed = 1 if renewing in present_signers else threshold
        require(len(present_signers) >= needed, 'too few of the present stewards have signed', 'too_few_stewards')
        if policy:
            require(len(future_signers) >= max(1, policy.threshold), 'too few of the future stewards have signed',
                    'too_few_new_stewards')

    def apply_configuration(self, header: Header) -> None:
        """Section 7.2."""
        with checking('its configuration', 'malformed_configuration'):
            step = read_configuration(header.payload, header.rules)
        before = self.in_force
        if step == before:
            return
        with checking('its configuration', 'configuration_not_decided'):
            require(step.network_id == self.network_id, 'it is for another network')
            require(step.decision == self.last_decision, 'it does not name the last accepted decision')
        with checking('its configuration', 'configuration_no_step'):
            check_step(before, step, self.registry)
        if (step.members, step.f) == (before.members, before.f):
            return

        self.in_force = step
        self.record(header)
        if step.voters() != before.voters():
            digest_before = self.voters[self.voters_index_at(header.entry_index)].digest
            digest = sha256(VOTERS_LABEL + digest_before + leaf_hash(header.data))
            self.voters[header.entry_index] = Voters(digest, self.log_keys_in_force())

    def record(self, header: Header) -> None:
        digest_before = self.registry_digest_at(header.entry_index)
        self.registry_digests[header.entry_index] = sha256(REGISTRY_LABEL + digest_before + leaf_hash(header.data))
        self.headers.append(header)
