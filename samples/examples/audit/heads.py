"""Signed heads (section 9) and checkpoints (section 12.2)."""
import base64
import struct
from typing import NamedTuple

from checks import Reader, from_base64, label, require
from crypto import sha256, verifies
from members import Membership
from registry import Registry

HEAD_LABEL = label('symbolon/head/v1')
LOG_SIGNATURE, COSIGNATURE = b'\x01', b'\x04'
SIGNATURE_LINE = '\N{EM DASH} '.encode()


class Head(NamedTuple):
    network_id: bytes
    size: int
    ledger_root: bytes
    status_root: bytes
    status_count: int
    voters_index: int
    voters_digest: bytes
    registry_digest: bytes

    def encode(self) -> bytes:
        return HEAD_LABEL + struct.pack('>32sQ32s32sQQ32s32s', *self)


class Signature(NamedTuple):
    node: int
    time: int
    signature: bytes


class SignedHead(NamedTuple):
    head: Head
    signatures: tuple[Signature, ...]


def read_signed_head(data: bytes) -> SignedHead:
    reader = Reader(data)
    reader.expect(HEAD_LABEL)
    head = Head(network_id=reader.take(32), size=reader.number(8), ledger_root=reader.take(32), status_root=reader.take(32),
                status_count=reader.number(8), voters_index=reader.number(8), voters_digest=reader.take(32),
                registry_digest=reader.take(32))
    signatures = reader.items(1, lambda r: Signature(r.number(8), r.number(8), r.take(64)))
    reader.finish()
    return SignedHead(head, signatures)


def check_head(signed: SignedHead, members: Membership, date: SignedHead | None) -> None:
    """Section 9.3, without step 6: an audit does not depend on the auditor's clock."""
    head = signed.head
    require(head.network_id == members.network_id, 'it is of another network', 'wrong_network')
    require(head.voters_index in members.voters, 'the member headers do not lead to its voters', 'voters_unknown')
    require(members.voters_index_at(head.size) <= head.voters_index, 'its voters had been replaced at its size',
            'voters_outdated')

    voters = members.voters[head.voters_index]
    former_voters = {node for index, earlier in members.voters.items() if index < head.voters_index for node in earlier.log_keys}
    message = head._replace(voters_digest=voters.digest).encode()
    previous = 0
    for node, time, signature in signed.signatures:
        require(node != previous, f'node {node} has signed twice', 'signer_repeated')
        require(node > previous, 'its signatures do not ascend by node', 'signatures_unsorted')
        require(node in voters.log_keys, f'node {node} has signed, but is no voter',
                'signer_no_longer_voter' if node in former_voters else 'signer_no_voter')
        require(verifies(voters.log_keys[node], message + time.to_bytes(8, 'big'), signature),
                f'the signature of node {node} does not verify', 'bad_head_signature')
        previous = node
    majority = len(voters.log_keys) // 2 + 1
    require(len(signed.signatures) >= majority, 'no majority of the voters has signed it', 'too_few_signatures')

    # Step 5 lets a head have a newer registry than the member headers. Sections 12.1 and 12.3 do not.
    require(head.registry_digest == members.registry_digest_at(head.size), 'the member headers do not lead to its registry',
            'registry_differs')
    if date and head.size < date.head.size:
        head_time = sorted(signature.time for signature in signed.signatures)[-majority]  # section 9.2
        require(any(signature.time >= head_time for signature in date.signatures),
                "it was signed after the trust bundle's head, but covers fewer entries", 'voters_outdated')


def note_keys(origin: bytes, registry: Registry) -> dict[tuple[bytes, bytes], tuple[bytes, bytes]]:
    """The type and the public key of every node's two keys, by key name and key id."""
    keys = {}
    for node in registry.nodes.values():
        for name, key_type, key in ((origin, LOG_SIGNATURE, node.log_key),
                                    (origin + b'/' + node.name, COSIGNATURE, node.cosigning_key)):
            keys[name, sha256(name + b'\n' + key_type + key)[:4]] = key_type, key
    return keys


def check_checkpoint(note: bytes, head: Head, origin: bytes, registry: Registry) -> None:
    """Section 12.2, with the stricter rule for an export's signature lines (section 12.1, step 7)."""
    text = b'%s\n%d\n%s\n' % (origin, head.size, base64.b64encode(head.ledger_root))
    require(note.startswith(text + b'\n'), 'its text is not that of the head')
    *lines, rest = note[len(text) + 1:].split(b'\n')
    require(not rest, 'its last line has no end')
    require(lines, 'no node has signed it')
    require(len(lines) <= 100, 'it has more than 100 signatures')
    keys = note_keys(origin, registry)
    for line in lines:
        require(line.startswith(SIGNATURE_LINE), 'a line is no signature line')
        name, _, encoded = line[len(SIGNATURE_LINE):].partition(b' ')
        reader = Reader(from_base64(encoded))
        key_id = reader.take(4)
        require((name, key_id) in keys, "a signature is not by a node's key")
        key_type, key = keys[name, key_id]
        preamble = b'cosignature/v1\ntime %d\n' % reader.number(8, 0, 2**63 - 1) if key_type == COSIGNATURE else b''
        require(verifies(key, preamble + text, reader.take(64)), 'a signature does not verify')
        reader.finish()
