"""The header of an entry (section 7)."""
from typing import NamedTuple

from checks import MAX_U64, Reader, checking, require

NO_OP, BATCH, STATUS, DECISION, CONFIGURATION, TAGS = range(6)
NEWEST_RULES = 2
ENTRY_TAG = b'symbolon/ent/v1'
LARGEST_PAYLOAD = 65535 - 55  # A whole header has at most 65,535 bytes.


class Header(NamedTuple):
    data: bytes
    rules: int
    entry_index: int
    term: int
    time: int
    kind: int
    first_attestation: int
    attestation_count: int
    payload: bytes

    def has_known_kind(self) -> bool:
        """Section 7.4."""
        return self.kind <= (TAGS if self.rules >= 1 else CONFIGURATION)


def has_unknown_rules(data: bytes) -> bool:
    """Section 7.4: later rules may change everything behind a header's first 24 bytes."""
    return len(data) >= 24 and data.startswith(ENTRY_TAG) and data[len(ENTRY_TAG)] > NEWEST_RULES


def read_header(data: bytes) -> Header:
    require(not has_unknown_rules(data), f'its rules are newer than rules {NEWEST_RULES}, which this auditor knows',
            'rules_unknown')
    with checking('its header', 'malformed_header'):
        reader = Reader(data)
        reader.expect(ENTRY_TAG)
        header = Header(data, rules=reader.number(1), entry_index=reader.number(8), term=reader.number(8), time=reader.number(8),
                        kind=reader.number(1), first_attestation=reader.number(8), attestation_count=reader.number(4, 0, 4096),
                        payload=reader.vector(2, 0, LARGEST_PAYLOAD))
        reader.finish()
        require((header.attestation_count > 0) == (header.kind == BATCH), 'the attestation count does not go with the kind')
        require(header.first_attestation + header.attestation_count <= MAX_U64, 'the attestation numbers overflow')
        return header
