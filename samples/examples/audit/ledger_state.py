"""Gives each entry its verdict (verdicts.md, "Entries"), and keeps the state that the entries lead to (section 7.3)."""
from bisect import bisect_right
from collections import Counter

from checks import MAX_U64, Broken, checking, require, tag
from crypto import leaf_hash, merkle_root, verifies
from entry_header import CONFIGURATION, DECISION, NO_OP, Header, read_header
from heads import Head
from members import Membership
from registry import MEMBER, RECORD_TYPES, RECORD_VERSION, Genesis
from transactions import REVOKED, VALID, VOID, Batch, Change, NewTags, StatusChanges, Transaction, check_body, read_transaction

# These verdicts prove a Byzantine leader, and with a signed head a Byzantine majority (verdicts.md, "Who is to blame").
# A malformed header and a wrong body fail the audit too, before `validate` is reached.
FAIL_THE_AUDIT = {'wrong_index', 'term_decreased', 'time_decreased', 'wrong_first_attestation_number', 'rules_decreased',
                  'unknown_kind', 'governance_not_supported', 'malformed_payload', 'count_mismatch', 'malformed_configuration',
                  'configuration_not_decided', 'configuration_no_step'}
NO_SUCCESSOR = MAX_U64
STATUS_LEAF = tag('symbolon/sta/v1')


class Ledger:
    def __init__(self, genesis: Genesis):
        self.members = Membership(genesis)
        self.leaves: list[bytes] = []
        self.last_header: Header | None = None
        self.sequences: Counter[tuple[bytes, int]] = Counter()
        self.statuses = bytearray()  # one byte for each attestation number
        self.batch_starts: list[int] = []  # the first attestation number of each accepted batch
        self.batch_issuers: list[bytes] = []
        self.rejected: list[tuple[int, str]] = []

    def append(self, data: bytes, body: bytes | None) -> None:
        """Takes the next entry. It raises only what fails the audit, and notes other verdicts in `rejected`."""
        try:
            header = read_header(data)
        except Broken as broken:
            if broken.verdict == 'malformed_header':  # The body is checked before any verdict (section 12.1, step 4).
                check_body(None, body)
            raise
        check_body(header, body)
        status = VALID
        try:
            self.validate(header)
        except Broken as broken:
            require(broken.verdict not in FAIL_THE_AUDIT, broken.cause, broken.verdict)
            self.rejected.append((header.entry_index, str(broken.verdict)))
            status = VOID
        self.statuses += bytes([status]) * header.attestation_count
        self.leaves.append(leaf_hash(data))
        self.last_header = header

    def check_place(self, header: Header) -> None:
        """Section 7.1. The audit ends at the first misplaced entry, so the last one has the largest values."""
        last = self.last_header or header
        require(header.entry_index == len(self.leaves) + 1, f'its header has the index {header.entry_index}', 'wrong_index')
        require(header.term >= last.term, "its term is smaller than an earlier entry's", 'term_decreased')
        require(header.time >= last.time, "its time is before an earlier entry's", 'time_decreased')
        require(header.first_attestation == len(self.statuses), 'its first attestation number is not the next one',
                'wrong_first_attestation_number')
        require(header.rules >= last.rules, "its rules are older than an earlier entry's", 'rules_decreased')

    def validate(self, header: Header) -> None:
        """Applies the entry, or raises its verdict and changes nothing."""
        self.check_place(header)
        require(header.has_known_kind(), f'rules {header.rules} have no kind {header.kind}', 'unknown_kind')
        if header.kind == NO_OP:
            require(not header.payload, 'it is a no-op with a payload', 'malformed_payload')
        elif header.kind in (DECISION, CONFIGURATION):
            self.members.apply(header)
        else:
            self.apply_transaction(header)

    def apply_transaction(self, header: Header) -> None:
        with checking('its transaction', 'malformed_payload'):
            transaction = read_transaction(header.payload, header.kind)
        self.check_signer(transaction, header.entry_index)
        issuer, content = transaction.issuer, transaction.content
        if isinstance(content, Batch):
            self.apply_batch(header, issuer, content)
        elif isinstance(content, StatusChanges):
            self.apply_changes(issuer, content.changes)
        else:
            self.check_new_tags(issuer, content)
        self.sequences[issuer, transaction.key_id] = transaction.sequence

    def check_signer(self, transaction: Transaction, index: int) -> None:
        """The verdicts 20 to 25."""
        agencies = self.members.registry.agencies
        require(transaction.network_id == self.members.network_id, 'it is for another network', 'wrong_network')
        require(transaction.issuer in agencies, 'its issuer is not registered', 'unknown_issuer')
        keys = {key.id: key for key in agencies[transaction.issuer].batch_keys}
        require(transaction.key_id in keys, 'its issuer has no such key', 'unknown_key')
        key = keys[transaction.key_id]
        require(index >= key.valid_from, 'its key is not valid yet', 'key_not_valid')
        require(index < key.valid_until, 'its key has ended', 'key_not_valid')
        require(verifies(key.key, transaction.signed, transaction.signature), 'its signature does not verify', 'bad_signature')
        require(transaction.sequence == self.sequences[transaction.issuer, key.id] + 1, 'its sequence is not the next one',
                'out_of_sequence')

    def apply_batch(self, header: Header, issuer: bytes, batch: Batch) -> None:
        """The verdicts 40 to 44."""
        registry = self.members.registry
        agency = registry.agencies[issuer]
        require(batch.size == header.attestation_count, 'its header and its batch have different counts', 'count_mismatch')
        require(batch.record_type in RECORD_TYPES, 'its record type is unknown', 'unknown_record_type')
        require(batch.version == RECORD_VERSION, 'the version of its record type is unknown', 'unknown_record_type')
        require(batch.record_type in agency.record_types, 'its issuer may not issue this type', 'record_type_not_allowed')
        require(agency.standing == MEMBER, 'its issuer is suspended', 'record_type_not_allowed')
        require(batch.issue_time % registry.granularity == 0, 'its issue time is off the grid', 'issue_time_not_on_grid')
        require(batch.issue_time <= header.time // 1000, "its issue time is after the entry's", 'issue_time_in_future')
        self.batch_starts.append(header.first_attestation)
        self.batch_issuers.append(issuer)

    def issuer_of(self, number: int) -> bytes:
        """The number must exist, and must not be void."""
        return self.batch_issuers[bisect_right(self.batch_starts, number) - 1]

    def check_exists(self, number: int) -> None:
        require(number < len(self.statuses), 'an attestation does not exist yet', 'unknown_attestation')

    def check_is_own(self, issuer: bytes, number: int) -> None:
        require(self.statuses[number] != VOID, 'an attestation is void', 'attestation_void')
        require(self.issuer_of(number) == issuer, "an attestation is another issuer's", 'not_issuers_attestation')

    def check_new_tags(self, issuer: bytes, tags: NewTags) -> None:
        """The verdicts 60 to 62."""
        numbers = range(tags.first_attestation, tags.first_attestation + tags.size)
        self.check_exists(numbers[-1])
        for number in numbers:
            self.check_is_own(issuer, number)

    def apply_changes(self, issuer: bytes, changes: tuple[Change, ...]) -> None:
        """The verdicts 60 to 68. Each change sees those before it, and all are made or none (section 6)."""
        changed: dict[int, int] = {}
        for number, status, successor in changes:
            self.check_exists(number)
            self.check_is_own(issuer, number)
            require(self.statuses[number] != REVOKED, 'an attestation is revoked already', 'revoked_is_final')
            require(self.statuses[number] != status, 'an attestation has this status already', 'no_change')
            if successor != NO_SUCCESSOR:
                require(status == REVOKED, 'a successor is named without a revocation', 'successor_not_allowed')
                require(successor != number, 'an attestation is its own successor', 'successor_not_allowed')
                require(successor < len(self.statuses), 'a successor does not exist yet', 'unknown_successor')
                successor_status = changed.get(successor, self.statuses[successor])
                require(successor_status != REVOKED, 'a successor is revoked', 'successor_not_usable')
                require(successor_status != VOID, 'a successor is void', 'successor_not_usable')
                require(self.issuer_of(successor) == issuer, "a successor is another issuer's", 'not_issuers_successor')
            changed[number] = status
        for number, status in changed.items():
            self.statuses[number] = status

    def status_root(self) -> bytes:
        """Section 8."""
        leaves = []
        for chunk_number, first in enumerate(range(0, len(self.statuses), 256)):
            bits = sum(status << 2 * place for place, status in enumerate(self.statuses[first:first + 256]) if status)
            leaves.append(leaf_hash(STATUS_LEAF + chunk_number.to_bytes(8, 'big') + bits.to_bytes(64, 'little')))
        return merkle_root(leaves)

    def check_gives(self, head: Head) -> None:
        """Section 12.1, step 6. The ledger has the head's size."""
        members = self.members
        voters_index = members.voters_index_at(head.size)
        own = Head(members.network_id, len(self.leaves), merkle_root(self.leaves), self.status_root(), len(self.statuses),
                   voters_index, members.voters[voters_index].digest, members.registry_digest_at(head.size))
        for field, computed, signed in zip(Head._fields, own, head):
            require(computed == signed, f"the entries do not lead to its {field.replace('_', ' ')}")
