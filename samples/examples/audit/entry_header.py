"""The header of an entry (section 7)."""
from typing import NamedTuple

from checks import MAX_U64, Reader, checking, require

NO_OP, BATCH, STATUS, DECISION, CONFIGURATION, TAGS = range(6)
NEWEST_RULES = 2
ENTRY_TAG = b'symbolon/ent/v1'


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


def read_header(data: bytes) -> Header:
    """An export's `vec16` already limits a header to 65,535 bytes. A trust bundle's base64 does not."""
    with checking('its header', 'malformed_header'):
        reader = Reader(data)
        reader.expect(ENTRY_TAG)
        rules = reader.number(1)
        index = reader.number(8)
        # Section 7.4: later rules may change everything behind these three fields.
        require(rules <= NEWEST_RULES, f'it follows rules {rules}, and this auditor knows only rules 0 to {NEWEST_RULES}',
                'rules_unknown')
        header = Header(data, rules, index, term=reader.number(8), time=reader.number(8), kind=reader.number(1),
                        first_attestation=reader.number(8), attestation_count=reader.number(4, 0, 4096),
                        payload=reader.vector(2, 0, 65535 - 55))
        reader.finish()
        require((header.attestation_count > 0) == (header.kind == BATCH), 'the attestation count does not go with the kind')
        require(header.first_attestation + header.attestation_count <= MAX_U64, 'the attestation numbers overflow')
        return header
