"""Signed heads (formats.md section 9), and histories that dishonest voters have signed."""
from . import histories, keys, layouts
from .case import sound, unsound
from .drafts import (VALID, add_node, batch, change, change_agency, configuration, flip, longer, no_op, remove_node, shorter,
                     status, withstand)
from .layouts import ZEROS
from .ledger import Ledger
from .members import A, B, E, FOUNDED, VOTER, genesis

FALSE = b'\1' * 32


def shrunk():
    """Node 3 votes until entry 2."""
    return Ledger(remove_node(3), configuration([1, 2]), no_op())


def good_heads():
    five = Ledger(withstand(1), configuration(range(1, 6), f=1), genesis=genesis(5))
    for name, about, ledger, options in [
        ('all-voters', 'All voters have signed, each at its own time.', histories.small(),
         {'signers': [1, 2, 3], 'time': {1: FOUNDED + 5000, 2: FOUNDED + 4000, 3: FOUNDED + 6000}}),
        ('new-voter', 'A node that got its vote in the last entry has signed.', histories.grown(), {'signers': [2, 3, 4]}),
        ('majority-with-f', 'Three of five voters are enough for an audit, though f is 1.', five, {}),
        ('from-the-future', 'The head is signed in 2190. An audit does not read the clock.', histories.small(),
         {'time': 6_950_000_000_000}),
        ('before-its-entries', 'The entries are dated an hour after the head, which breaks no rule.', histories.small(),
         {'time': FOUNDED - 3_600_000}),
    ]:
        yield sound(f'head-{name}', about, ledger, files=ledger.export(**options))


def bad_heads():
    small, grown = histories.small(), histories.grown()
    learning = Ledger(add_node(4, VOTER), configuration(learners=[4]))
    old_voters = {'voters_index': 0, 'voters_digest': small.digests['voters'], 'signers': [1, 2]}

    def third_is_forged(name, message):
        return keys.sign('forger' if name == 'log 3' else name, message)

    for reason, name, about, ledger, options in [
        ('too_few_signatures', 'unsigned', 'Nobody has signed.', small, {'signers': []}),
        ('too_few_signatures', 'one-of-three', 'One of three voters has signed.', small, {'signers': [1]}),
        ('too_few_signatures', 'half', 'Two of four voters have signed.', grown, {'signers': [1, 2]}),
        ('signer_repeated', 'signer-repeated', 'One voter has signed twice.', small, {'signers': [1, 1]}),
        ('signer_repeated', 'signer-0', 'The first signer has the number 0.', small, {'signers': [0, 1, 2]}),
        ('signatures_unsorted', 'unsorted', 'The signers descend.', small, {'signers': [2, 1]}),
        ('signer_no_voter', 'stranger', 'A stranger has signed beside a majority.', small, {'signers': [1, 2, 9]}),
        ('signer_no_voter', 'learner', 'A learner that is to vote has signed.', learning, {'signers': [1, 4]}),
        ('signer_no_longer_voter', 'former-voter', 'A former voter has signed.', shrunk(), {'signers': [1, 3]}),
        ('bad_head_signature', 'forged', 'A forged signature stands beside a good majority.', small,
         {'signers': [1, 2, 3], 'sign': third_is_forged}),
        ('bad_head_signature', 'large-s', 'S is larger than the group order.', small, {'sign': keys.sign_with_large_s}),
        ('bad_head_signature', 'torsion', 'The signatures are good only with the cofactor.', small,
         {'sign': keys.sign_with_r(keys.with_torsion(keys.base_times(7)), 7)}),
        ('bad_head_signature', 'false-voters-digest', 'The voters have signed a false voters digest.', small,
         {'voters_digest': FALSE}),
        ('voters_unknown', 'unknown-voters', 'The voters index is that of no configuration.', small, {'voters_index': 2}),
        ('voters_outdated', 'outdated-voters', 'The old voters have signed the entry that changes them.', grown, old_voters),
        ('registry_differs', 'other-registry', 'The registry digest is false at the last member header.', grown,
         {'registry_digest': FALSE}),
        (None, 'other-network', 'The voters have signed a head of another network.', small, {'network': ZEROS}),
    ]:
        yield unsound(f'head-{name}', about, ledger, reason=reason, files=ledger.export(**options))
    head = small.signed_head()
    signatures = head[len(layouts.head(small.head())):]
    for reason, name, about, changed in [
        (None, 'label', 'The label of the head is wrong.', flip(0)(head)),
        (None, 'short', 'The head lacks a byte.', shorter(head)),
        (None, 'long', 'A byte follows the head.', longer(head)),
        ('bad_head_signature', 'time-altered', 'The time of a signature is altered.', flip(-65)(head)),
        ('bad_head_signature', 'root-altered', 'The status root is altered.',
         layouts.head(small.head() | {'status_root': FALSE}) + signatures),
        (None, 'voters-digest-altered', 'The voters digest is altered, but the right one is signed.',
         layouts.head(small.head() | {'voters_digest': FALSE}) + signatures),
        (None, 'network-altered', 'The network id is altered, but the right one is signed.',
         layouts.head(small.head() | {'network': FALSE}) + signatures),
    ]:
        yield unsound(f'head-{name}', about, small, reason=reason, files={'head': changed})


def false_heads():
    ledger = histories.small()
    for name, about, fields in [
        ('ledger-root', 'The voters have signed a false ledger root.', {'ledger_root': FALSE}),
        ('status-root', 'The voters have signed a false status root.', {'status_root': FALSE}),
        ('status-count', 'The voters have signed one more attestation, which would be valid.', {'status_count': 3}),
        ('registry-digest', 'The voters have signed a registry that no entry leads to.', {'registry_digest': FALSE}),
        ('size', 'The voters have signed more entries than exist.', {'size': 2**62}),
    ]:
        yield unsound(f'dishonest-{name}', about, ledger, files=ledger.export(**fields))


def false_verdicts():
    for name, about, draft, counts in [
        ('forged-batch', 'The voters count a forged batch as accepted.', batch().forged(), True),
        ('replayed-batch', 'The voters count a batch twice.', batch(sequence=1), True),
        ('voided-batch', 'The voters make a good batch void.', batch(), False),
        ('ignored-revocation', 'The voters leave a revocation out of the status register.', status(change(1)), False),
        ('undone-revocation', 'The voters make a revoked attestation valid.', status(change(0, VALID)), True),
        ('foreign-revocation', 'The voters let one agency revoke the attestation of another.', status(change(1), issuer=B), True),
        ('admission', 'The voters admit an agency for which one steward has signed.', change_agency(E, by=[A]), True),
        ('ignored-decision', 'The voters leave a good decision out of the registry.', change_agency(A, standing=2), False),
        ('expulsion', 'Two voters expel the third without a decision.', configuration([1, 2]), True),
        ('takeover', 'An undecided configuration makes a stranger the only voter, who then signs.', configuration([9]), True),
    ]:
        yield unsound(f'dishonest-{name}', about, histories.small().append(draft, counts))
    ignored = Ledger(remove_node(3)).append(configuration([1, 2]), counts=False)
    yield unsound('dishonest-ignored-configuration', 'The old voters leave out the configuration that replaces them, and sign.',
                  ignored)
    yield unsound('dishonest-ignored-and-damaged', 'The head fits the damaged member headers, but not the entries.', ignored,
                  files={'membership': longer(ignored.export()['membership'])})
    other, ledger = Ledger(change_agency(E)), histories.no_ops(1)
    yield unsound('dishonest-decision-outside', 'The member headers and the head have a decision that is in no entry.',
                  ledger, files={'membership': other.export()['membership'],
                                 'head': ledger.signed_head(registry_digest=other.digests['registry'])})


def earlier_heads():
    small, longer_ledger = histories.small(), histories.small().accept(no_op())
    yield sound('trust-is-older', 'The trust bundle has an earlier head of the same ledger.', longer_ledger,
                trust=small.newest_trust())
    altered = small.signed_head().replace(small.digests['voters'], FALSE)
    yield sound('trust-voters-digest-altered', 'The voters digest of a date is not compared, but replaced.', longer_ledger,
                trust=small.trust(signed_head=altered))
    yield sound('trust-is-newer', 'The trust bundle has a later head and later voters. The export is sound as far as it goes.',
                histories.no_ops(1), trust=histories.grown().newest_trust())
    dated = longer_ledger.trust(signed_head=longer_ledger.signed_head(time={1: FOUNDED + 4000, 2: FOUNDED + 9000}))
    yield sound('smaller-head-in-time', 'A smaller head is as late as the last signature of the date.', small,
                files=small.export(time=FOUNDED + 9000), trust=dated)
    yield sound('smaller-head-one-late-signer', 'Only one of three signatures of a smaller head is later than the date.', small,
                files=small.export(signers=[1, 2, 3], time={1: FOUNDED + 3000, 2: FOUNDED + 3000, 3: FOUNDED + 9001}),
                trust=dated)
    yield unsound('dishonest-rollback', 'The voters have signed a smaller head after the date of the trust bundle.', small,
                  reason='voters_outdated', files=small.export(time=FOUNDED + 9001), trust=dated)
    without_revocation = Ledger(no_op(), batch(), no_op())
    yield unsound('dishonest-fork', 'The trust bundle has a head of the same size, with a revocation that the export lacks.',
                  without_revocation, trust=small.newest_trust())
    yield unsound('dishonest-rewrite', 'The trust bundle has an earlier head, with a revocation that the export lacks.',
                  without_revocation.accept(no_op()), trust=small.newest_trust())
    decided = Ledger(change_agency(A, standing=2))
    yield unsound('dishonest-decision-dropped', 'The trust bundle has a decision that the export lacks.', histories.no_ops(1),
                  reason='registry_differs', trust=decided.trust(decided.member_headers))
    yield unsound('dishonest-decision-dropped-earlier', 'The trust bundle has a decision that a longer export lacks.',
                  histories.no_ops(2), trust=decided.trust(decided.member_headers))
    for name, about, fields in [('status-root', 'lacks a revocation', {'status_root': layouts.status_root(bytes(2))}),
                                ('status-count', 'has one more attestation', {'status_count': 3})]:
        yield unsound(f'dishonest-earlier-{name}', f'The date of the trust bundle has the right ledger root, but {about}.',
                      longer_ledger, trust=small.trust(signed_head=small.signed_head(**fields)))


GROUPS = good_heads, bad_heads, false_heads, false_verdicts, earlier_heads
