"""Keys that follow from their names, and signatures that no honest signer makes (formats.md section 11)."""
import ctypes
import ctypes.util
import functools
import hashlib
import itertools

from nacl import bindings

FIELD = 2**255 - 19
ORDER = 2**252 + 27742317777372353535851937790883648493


def little(number):
    return number.to_bytes(32, 'little')


IDENTITY = little(1)
ORDER_TWO = little(FIELD - 1)


@functools.cache
def key_pair(name):
    return bindings.crypto_sign_seed_keypair(hashlib.sha256(name.encode()).digest())


def public(name):
    return key_pair(name)[0]


@functools.lru_cache(4096)
def sign(name, message):
    return bindings.crypto_sign(message, key_pair(name)[1])[:64]


def secret_scalar(name):
    digest = int.from_bytes(hashlib.sha512(key_pair(name)[1][:32]).digest()[:32], 'little')
    return digest & (2**254 - 8) | 2**254


def base_times(scalar):
    return bindings.crypto_scalarmult_ed25519_base_noclamp(little(scalar))


def with_torsion(point):
    """Moves a point out of the prime-order group."""
    return bindings.crypto_core_ed25519_add(point, ORDER_TWO)


def challenge(r_point, key, message):
    return int.from_bytes(hashlib.sha512(r_point + key + message).digest(), 'little') % ORDER


def sign_with_large_s(name, message):
    good = sign(name, message)
    return good[:32] + little(int.from_bytes(good[32:], 'little') + ORDER)


def sign_with_r(r_point, nonce):
    """Returns a signing function whose R is given, and whose S is right for the nonce."""
    def signer(name, message):
        return r_point + little((nonce + challenge(r_point, public(name), message) * secret_scalar(name)) % ORDER)
    return signer


def sign_for_identity(_name, _message):
    """Solves the equation for every message, if the key is the identity."""
    return base_times(7) + little(7)


def sign_for_torsion_key(is_good):
    """Returns a signing function for with_torsion(key). Without the cofactor, the equation holds only for an even challenge."""
    def signer(name, message):
        for nonce in itertools.count(1):
            k = challenge(base_times(nonce), with_torsion(public(name)), message)
            if (k % 2 == 0) == is_good:
                return base_times(nonce) + little((nonce + k * secret_scalar(name)) % ORDER)
    return signer


@functools.cache
def libsodium():
    return ctypes.CDLL(ctypes.util.find_library('sodium'))


def ristretto_element(scalar):
    element = ctypes.create_string_buffer(32)
    if libsodium().crypto_scalarmult_ristretto255_base(element, little(scalar)) != 0:
        raise ValueError(f'{scalar} gives the identity')
    return element.raw


UNUSABLE_KEYS = {
    'is the identity': IDENTITY,
    'has order 2': ORDER_TWO,
    'is not canonical': little(FIELD + 3),
    'is not on the curve': little(2),
    'has a torsion component': with_torsion(public('torsion')),
    'is the example of section 11': b'\x95' + b'\x99' * 31,
}
