"""Merkle trees (section 2) and Ed25519 (section 11). The arithmetic on curves is libsodium's."""
import ctypes
import ctypes.util
import functools
import hashlib
from collections.abc import Sequence

from checks import CannotJudge

try:
    import nacl.bindings
    import nacl.exceptions
    HAS_NACL = True
except ImportError:
    HAS_NACL = False

# The two cases of section 11 in which libraries differ.
KEY_OUTSIDE_THE_GROUP = b'\x95' + b'\x99' * 31
EXAMPLE_KEY = bytes.fromhex('eae1c8793b5597c4b3f490e76ac31172c439690f8ee14142bb851a61f9a49f0e')
GOOD_ONLY_WITH_COFACTOR = bytes.fromhex('4c261951fba9f4ba7ece40431f212269f58becc2473c54cecda0e8f1e6f9d253'
                                        '91ca4d8d6251f547cc8d322724632b5e6c41d007e57ad8157cc3a9c247e0580b')


def sha256(data: bytes) -> bytes:
    return hashlib.sha256(data).digest()


def leaf_hash(data: bytes) -> bytes:
    return sha256(b'\0' + data)


def merkle_root(hashes: Sequence[bytes]) -> bytes:
    """Joining neighbours level by level, and carrying an odd hash up, gives the tree of RFC 6962."""
    if not hashes:
        return sha256(b'')
    while len(hashes) > 1:
        parents = [sha256(b'\1' + left + right) for left, right in zip(hashes[::2], hashes[1::2])]
        hashes = [*parents, *hashes[2 * len(parents):]]
    return hashes[0]


def verifies(key: bytes, message: bytes, signature: bytes) -> bool:
    try:
        nacl.bindings.crypto_sign_open(signature + message, key)
    except nacl.exceptions.BadSignatureError:
        return False
    return True


@functools.lru_cache(maxsize=65536)
def may_be_registered(key: bytes) -> bool:
    """Whether an Ed25519 key is canonical, in the prime-order group, and not of small order."""
    return bool(nacl.bindings.crypto_core_ed25519_is_valid_point(key))


@functools.cache
def libsodium() -> ctypes.CDLL:
    name = ctypes.util.find_library('sodium')
    if name is None:
        raise CannotJudge('the library libsodium is not installed')
    return ctypes.CDLL(name)


def is_ristretto255_element(encoding: bytes) -> bool:
    # PyNaCl 1.5 has no binding for this function.
    return bool(libsodium().crypto_core_ristretto255_is_valid_point(encoding))


def test_library() -> None:
    if not HAS_NACL:
        raise CannotJudge("this Python lacks PyNaCl, which is Debian's package python3-nacl")
    if may_be_registered(KEY_OUTSIDE_THE_GROUP) or verifies(EXAMPLE_KEY, b'\x6d', GOOD_ONLY_WITH_COFACTOR):
        raise CannotJudge('this libsodium accepts keys or signatures that the ledger refuses, and needs an update')
