"""What issuers sign: batches (section 5), status transactions (section 6) and tag transactions (section 6.1)."""
from collections import Counter
from typing import NamedTuple

from checks import ZERO_HASH, Broken, Reader, ascending, checking, label, require, tag
from crypto import leaf_hash, merkle_root
from entry_header import BATCH, STATUS, TAGS, Header

VALID, REVOKED, SUSPENDED, VOID = range(4)
LABELS = {BATCH: label('symbolon/batch/v1'), STATUS: label('symbolon/status/v1'), TAGS: label('symbolon/tags/v1')}
COMMITMENT_LEAF = tag('symbolon/com/v1')
TAG_LEAF = tag('symbolon/tag/v1')
LARGEST_BODY = 4096 * (32 + 1 + 32 * 34)


class Batch(NamedTuple):
    record_type: int
    version: int
    size: int
    commitment_root: bytes
    tag_root: bytes
    issue_time: int


class Change(NamedTuple):
    number: int
    status: int
    successor: int


class StatusChanges(NamedTuple):
    changes: tuple[Change, ...]


class NewTags(NamedTuple):
    first_attestation: int
    size: int
    tag_root: bytes


class Transaction(NamedTuple):
    network_id: bytes
    issuer: bytes
    key_id: int
    sequence: int
    content: Batch | StatusChanges | NewTags
    signed: bytes
    signature: bytes


def read_content(reader: Reader, kind: int) -> Batch | StatusChanges | NewTags:
    if kind == BATCH:
        return Batch(record_type=reader.number(2), version=reader.number(1), size=reader.number(4, 1, 4096),
                     commitment_root=reader.take(32), tag_root=reader.take(32), issue_time=reader.number(8))
    if kind == TAGS:
        return NewTags(first_attestation=reader.number(8), size=reader.number(4, 1, 4096), tag_root=reader.take(32))
    changes = reader.items(2, lambda r: Change(r.number(8), r.number(1, VALID, SUSPENDED), r.number(8)), 1, 1024)
    require(ascending(change.number for change in changes), 'the changes do not ascend by attestation number')
    return StatusChanges(changes)


def read_transaction(payload: bytes, kind: int) -> Transaction:
    reader = Reader(payload)
    reader.expect(LABELS[kind])
    transaction = Transaction(network_id=reader.take(32), issuer=reader.vector(1), key_id=reader.number(4, 1),
                              sequence=reader.number(8, 1), content=read_content(reader, kind), signed=reader.consumed(),
                              signature=reader.take(64))
    reader.finish()
    return transaction


def read_tags(reader: Reader) -> bytes:
    """Checks the look-up tags of one position, and returns their bytes."""
    start = reader.position
    # The profile is big-endian and comes first, so the order of the bytes is that of profile and tag.
    tags = [reader.take(2 + 32) for _ in range(reader.number(1, 0, 32))]
    require(ascending(tags), 'the look-up tags of a record do not ascend')
    if len(tags) > 4:
        require(max(Counter(item[:2] for item in tags).values()) <= 4, 'a record has more than 4 look-up tags of one profile')
    return reader.data[start:reader.position]


def root_by_position(leaf_tag: bytes, items: list[bytes]) -> bytes:
    return merkle_root([leaf_hash(leaf_tag + position.to_bytes(4, 'big') + item) for position, item in enumerate(items)])


def signed_roots(header: Header) -> Batch | NewTags | None:
    """What the entry's body must lead to, whatever its verdict will be, or None if it has no body (section 7)."""
    if header.kind not in LABELS or not header.has_known_kind():
        return None
    try:
        content = read_transaction(header.payload, header.kind).content
    except Broken:
        return None
    return None if isinstance(content, StatusChanges) else content


def check_body(header: Header | None, body: bytes | None) -> None:
    """The verdicts 45 to 48. An empty body is none, and bytes that are no header have none."""
    content = signed_roots(header) if header else None
    if content is None:
        require(not body, 'it has a body, but must have none', 'unexpected_body')
        return
    if body is None:
        raise Broken('the file of its body is missing')
    has_tags = isinstance(content, NewTags) or content.tag_root != ZERO_HASH
    with checking('its body', 'malformed_body'):
        reader = Reader(body)
        commitments = [reader.take(32) for _ in range(content.size if isinstance(content, Batch) else 0)]
        tags = [read_tags(reader) for _ in range(content.size if has_tags else 0)]
        reader.finish()
    if isinstance(content, Batch):
        require(root_by_position(COMMITMENT_LEAF, commitments) == content.commitment_root,
                'the commitments in its body do not lead to the signed root', 'commitment_root_mismatch')
    if has_tags:
        require(root_by_position(TAG_LEAF, tags) == content.tag_root,
                'the look-up tags in its body do not lead to the signed root', 'tag_root_mismatch')
