"""Sound ledgers with transactions that are rightly rejected (verdicts.md, 20 to 68)."""
from . import keys
from .case import sound
from .drafts import (SUSPENDED, VALID, batch, change, change_agency, change_policy, flip, new_tags, remove_agency, renew_keys,
                     status)
from .layouts import NONE, ZEROS
from .ledger import Ledger
from .members import A, B, D, FOUNDED, batch_key, genesis


def signers():
    for name, words, make in [('batch', 'Batches', batch), ('tags', 'Tag transactions', new_tags),
                              ('status', 'Status transactions', lambda **fields: status(change(1), **fields))]:
        ledger = Ledger(batch())
        ledger.reject('wrong_network', 'The network is checked before the issuer.', make(network=ZEROS, issuer='ZZZ-REG'))
        ledger.reject('unknown_issuer', 'The issuer is not registered.', make(issuer='ZZZ-REG'))
        ledger.reject('unknown_issuer', 'The issuer is empty.', make(issuer=''))
        ledger.reject('unknown_issuer', 'The issuer is not UTF-8.', make(issuer=b'\xff'))
        ledger.reject('unknown_key', 'The issuer has no key 2.', make(key_id=2))
        ledger.reject('bad_signature', 'Another key has signed.', make().forged())
        ledger.reject('bad_signature', 'The signature is checked before the sequence.', make(sequence=9).forged())
        ledger.reject('out_of_sequence', 'The sequence was used before.', make(sequence=1))
        ledger.reject('out_of_sequence', 'Rejected transactions do not count.', make(sequence=3))
        yield sound(f'{name}-signers', f'{words} are rejected for their signers. Then one is accepted.', ledger.accept(make()))


def signatures():
    ledger = Ledger()
    for about, sign in [
        ('S is larger than the group order.', keys.sign_with_large_s),
        ('R is the identity, and the equation holds.', keys.sign_with_r(keys.IDENTITY, 0)),
        ('R is the identity in an encoding that is not canonical.', keys.sign_with_r(keys.little(keys.FIELD + 1), 0)),
        ('R has order 2, and the equation holds with the cofactor.', keys.sign_with_r(keys.ORDER_TWO, 0)),
        ('R has a torsion component, and the equation holds with the cofactor.',
         keys.sign_with_r(keys.with_torsion(keys.base_times(7)), 7)),
        ('R is not on the curve.', keys.sign_with_r(keys.little(2), 7)),
        ('A bit of S is flipped.', lambda name, message: flip(32)(keys.sign(name, message))),
        ('The signature is all zeros.', lambda name, message: bytes(64)),
    ]:
        ledger.reject('bad_signature', about, batch().signed_with(sign))
    ledger.accept(batch().signed_with(keys.sign_with_r(keys.base_times(7), 7)))
    yield sound('ed25519-signatures', 'Signatures break section 11. The last one has an unusual nonce, and is good.', ledger)


def lifetimes_of_keys():
    ledger = Ledger(genesis=genesis(first_agency={'batch_keys': [batch_key(A), batch_key(A, 2, valid_from=2, valid_until=4)]}))
    ledger.reject('key_not_valid', 'The key begins with the next entry.', batch(key_id=2))
    ledger.accept(batch(key_id=2), batch(key_id=2))
    ledger.reject('key_not_valid', 'The key ends here, which is checked before the signature.', batch(key_id=2).forged())
    ledger.accept(renew_keys(A, 2, 3), batch(key_id=3))
    ledger.reject('key_not_valid', 'The decision has left the key out.', batch(key_id=1))
    ledger.reject('key_not_valid', 'A key that has ended does not come back.', batch(key_id=2))
    ledger.accept(status(change(2), key_id=3), remove_agency(D))
    ledger.reject('key_not_valid', 'The keys of a former agency have ended.', batch(issuer=D))
    yield sound('lifetimes-of-keys', 'Batch keys begin and end.', ledger.accept(renew_keys(D, 2), batch(issuer=D, key_id=2)))


def batches():
    founded = FOUNDED // 1000
    ledger = Ledger()
    ledger.reject('out_of_sequence', 'The sequence is checked before the count.', batch(sequence=2).with_header(count=3))
    ledger.reject('unknown_record_type', 'There is no record type 0.', batch(record_type=0))
    ledger.reject('unknown_record_type', 'There is no record type 7.', batch(record_type=7))
    ledger.reject('unknown_record_type', 'There is no version 2.', batch(version=2))
    ledger.reject('record_type_not_allowed', 'The issuer may issue only types 1 and 2.', batch(record_type=6))
    ledger.reject('issue_time_not_on_grid', 'The issue time is also in the future.', batch(issue_time=founded + 61))
    ledger.reject('issue_time_in_future', 'The entry is one millisecond too early.',
                  batch(issue_time=founded + 60).with_header(time=FOUNDED + 59_999))
    ledger.accept(batch(issue_time=founded + 60).with_header(time=FOUNDED + 60_000), batch(issue_time=0))
    ledger.accept(change_policy(granularity=3600))
    ledger.reject('issue_time_not_on_grid', 'The granularity has changed.', batch(issue_time=founded + 60))
    ledger.accept(change_agency(A, standing=2))
    ledger.reject('record_type_not_allowed', 'The issuer is suspended.', batch())
    ledger.accept(status(change(15)), new_tags(15), change_agency(A, record_types=[6]), batch(record_type=6))
    yield sound('batches', 'Batches break the rules for record types and issue times. A suspended issuer may still revoke.',
                ledger)


def with_void_numbers():
    """The numbers 0 to 5 are of AAA-REG, 6 and 7 are void, 8 and 9 are of BBB-REG, and 10 to 13 are of AAA-REG again."""
    ledger = Ledger(batch(6)).reject('bad_signature', 'The numbers 6 and 7 become void.', batch().forged())
    return ledger.accept(batch(issuer=B), batch(), batch(), status(change(0), change(1, SUSPENDED)), status(change(9), issuer=B))


def statuses():
    ledger = with_void_numbers()
    for verdict, about, changes in [
        ('unknown_attestation', 'The number is the status count.', [change(14)]),
        ('attestation_void', 'The number is void.', [change(6)]),
        ('not_issuers_attestation', 'The attestation is of another issuer.', [change(8)]),
        ('not_issuers_attestation', 'The issuer is checked before the status.', [change(9)]),
        ('revoked_is_final', 'A revoked attestation is made valid.', [change(0, VALID)]),
        ('revoked_is_final', 'A revoked attestation is revoked again.', [change(0)]),
        ('no_change', 'A valid attestation is made valid.', [change(2, VALID)]),
        ('no_change', 'A suspended attestation is suspended, with a successor.', [change(1, SUSPENDED, 2)]),
        ('successor_not_allowed', 'A suspension has a successor.', [change(2, SUSPENDED, 3)]),
        ('successor_not_allowed', 'An attestation succeeds itself.', [change(2, successor=2)]),
        ('unknown_successor', 'The successor is the status count.', [change(2, successor=14)]),
        ('successor_not_usable', 'The successor is revoked.', [change(2, successor=0)]),
        ('successor_not_usable', 'The successor is void.', [change(2, successor=7)]),
        ('successor_not_usable', 'The successor is revoked, and of another issuer.', [change(2, successor=9)]),
        ('successor_not_usable', 'Two attestations succeed each other.', [change(2, successor=3), change(3, successor=2)]),
        ('not_issuers_successor', 'The successor is of another issuer.', [change(2, successor=8)]),
        ('attestation_void', 'The first bad change counts, and the good one before it is not made.',
         [change(5), change(6), change(14)]),
    ]:
        ledger.reject(verdict, about, status(*changes))
    ledger.accept(status(change(2, successor=1), change(3, successor=4), change(4)), status(change(1, VALID)))
    yield sound('statuses', 'Status transactions break each of their rules. A successor may be suspended, or revoked next.',
                ledger)


def tags():
    ledger = with_void_numbers()
    ledger.reject('unknown_attestation', 'The last number is the status count.', new_tags(13, 2))
    ledger.reject('unknown_attestation', 'The numbers pass 2^64.', new_tags(NONE, 2))
    ledger.reject('unknown_attestation', 'All numbers must exist before the first is found void.', new_tags(6, 9))
    ledger.reject('attestation_void', 'The second number is void.', new_tags(5, 2))
    ledger.reject('not_issuers_attestation', 'The first number is of another issuer.', new_tags(9, 2))
    ledger.reject('not_issuers_attestation', 'The last number is of another issuer.', new_tags(9, 2, issuer=B))
    ledger.reject('not_issuers_attestation', 'Another issuer comes before a void number.', new_tags(5, 2, issuer=B))
    yield sound('new-tags', 'Tag transactions break each of their rules. They may cover revoked numbers, and two batches.',
                ledger.accept(new_tags(0, 2), new_tags(11, 3)))


GROUPS = signers, signatures, lifetimes_of_keys, batches, statuses, tags
