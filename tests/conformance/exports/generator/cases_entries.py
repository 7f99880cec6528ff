"""Headers, payloads of transactions, and bodies: the faults at which an audit stops (verdicts.md, 1 to 9, 40 and 45 to 48)."""
from . import histories
from .case import fails_at, no_finding, sound, unsound
from .drafts import VOID, batch, change, configuration, flip, longer, new_tags, no_op, remove_node, shorter, status, tag
from .layouts import NONE
from .ledger import Ledger
from .members import FOUNDED


def good_entries():
    yield sound('empty', 'The voters have signed the ledger of size 0.', Ledger())
    yield sound('small', 'A no-op, a batch and a revocation.', histories.small())
    ledger = Ledger(*histories.everything(), rules=0)
    yield sound('everything', 'Each kind of entry and each action of a decision, under rules 0, 1 and 2.', ledger)
    yield sound('everything-with-newest-trust', 'The trust bundle has all member headers and the same head.', ledger,
                trust=ledger.newest_trust())
    yield sound('rules-0', 'All entries follow rules 0.', Ledger(no_op(), batch(), status(change(0)), rules=0))
    yield sound('repeated-time', 'Entries repeat a time, and terms are skipped.',
                Ledger(no_op().with_header(time=FOUNDED), no_op().with_header(time=FOUNDED, term=9)))
    yield sound('late-time', 'An entry is dated 2300 and begins rules 2. Nodes would refuse both, but no verdict does.',
                Ledger(no_op(), batch().with_header(time=10_413_792_000_000, rules=2)))
    most_tags = [tag(profile, value) for profile in range(8) for value in range(4)]
    yield sound('largest-transactions', 'Each kind of transaction is as large as it may be.',
                Ledger(batch(4096), status(*map(change, range(1024))), new_tags(0, 4096, tags=[most_tags] + [[]] * 4095)))
    yield sound('full-status-chunk', 'The status count is exactly 256.', Ledger(batch(256), status(change(255))))


def headers():
    for reason, name, about, draft in [
        ('malformed_header', 'tag', 'A header begins with another tag.', no_op().patched(header=flip(0))),
        ('malformed_header', 'empty', 'A header has no bytes.', no_op().patched(header=lambda _: b'')),
        ('malformed_header', 'short', 'A header lacks its last byte.', no_op().patched(header=shorter)),
        ('malformed_header', 'long', 'A byte follows a header.', no_op().patched(header=longer)),
        ('malformed_header', 'short-with-unknown-rules', 'Only 23 bytes are no header, whatever rules they name.',
         no_op().with_header(rules=200).patched(header=lambda header: header[:23])),
        ('malformed_header', 'count-without-batch', 'A no-op has an attestation count.', no_op().with_header(count=1)),
        ('malformed_header', 'count-0', 'The header of a batch has the count 0.', batch().with_header(count=0).without_body()),
        ('malformed_header', 'count-4097', 'The header of a batch has the count 4,097.',
         batch().with_header(count=4097).without_body()),
        ('malformed_header', 'overflow', 'The first attestation number plus the count is 2^64.',
         batch().with_header(first=NONE - 1).without_body()),
        ('wrong_first_attestation_number', 'largest-first', 'The first attestation number plus the count is 2^64-1.',
         batch().with_header(first=NONE - 2)),
        ('wrong_index', 'index-repeated', 'An entry repeats the index before it.', no_op().with_header(index=3)),
        ('wrong_index', 'index-skipped', 'An entry skips an index.', no_op().with_header(index=5)),
        ('term_decreased', 'term', 'The term goes back.', no_op().with_header(term=0)),
        ('time_decreased', 'time', 'The time goes back by one millisecond.', no_op().with_header(time=FOUNDED + 2999)),
        ('wrong_first_attestation_number', 'numbers-reused', 'A batch uses a number again.', batch().with_header(first=1)),
        ('wrong_first_attestation_number', 'first-of-no-op', 'A no-op skips a number.', no_op().with_header(first=3)),
        ('rules_decreased', 'rules', 'The rules go back.', no_op().with_header(rules=0)),
        ('rules_decreased', 'rules-before-kind', 'The rules are checked before the kind.', no_op().with_header(rules=0, kind=6)),
        ('unknown_kind', 'kind-6', 'An entry is of kind 6.', no_op().with_header(kind=6)),
        ('count_mismatch', 'count-differs', 'The header has more attestations than the batch.', batch().with_header(count=3)),
    ]:
        yield fails_at(reason, f'header-{name}', about, histories.small(), draft, counts=True)
    yield fails_at('unknown_kind', 'tags-under-rules-0', 'Rules 0 know no tag transaction.', Ledger(batch(), rules=0),
                   new_tags().without_body())
    yield no_finding('unknown-rules', 'An entry follows rules 200.', histories.small().accept(no_op().with_header(rules=200)))
    yield no_finding('unknown-rules-and-layout', 'An entry of rules 200 has only the 24 bytes that are sure.',
                     histories.small().accept(no_op().with_header(rules=200).patched(header=lambda header: header[:24])))
    newer = Ledger(remove_node(3).with_header(rules=200), configuration([1, 2]))
    yield no_finding('unknown-rules-of-members', 'The voters have changed under rules 200.', newer)
    yield unsound('fault-before-unknown-rules', 'An entry has a wrong index, and the next one follows rules 200.',
                  Ledger(no_op().with_header(index=2), no_op().with_header(rules=200)), 1, 'wrong_index')


def payloads():
    drafts = [('no-op-not-empty', 'A no-op has a payload.', no_op().patched(payload=longer)),
              ('batch-count-0', 'A batch has the count 0.', batch(count=0).with_header(count=2)),
              ('batch-count-4097', 'A batch has the count 4,097.', batch(count=4097).with_header(count=2)),
              ('batch-key-id-0', 'A batch has the key id 0.', batch(key_id=0)),
              ('batch-sequence-0', 'A batch has the sequence 0.', batch(sequence=0)),
              ('batch-as-status', 'A status entry holds a batch.', batch().with_header(kind=2, count=0)),
              ('status-no-change', 'A status transaction has no change.', status()),
              ('status-1025-changes', 'A status transaction has 1,025 changes.', status(*map(change, range(1025)))),
              ('status-unsorted', 'The changes descend.', status(change(1), change(0))),
              ('status-repeated', 'Two changes have one number.', status(change(1), change(1))),
              ('status-void', 'A change has the new status 3.', status(change(1, VOID))),
              ('status-key-id-0', 'A status transaction has the key id 0.', status(change(1), key_id=0)),
              ('tags-count-0', 'A tag transaction has the count 0.', new_tags(0, 0)),
              ('tags-count-4097', 'A tag transaction has the count 4,097.', new_tags(count=4097)),
              ('tags-sequence-0', 'A tag transaction has the sequence 0.', new_tags(sequence=0))]
    for name, words, draft in [('batch', 'a batch', batch()), ('status', 'a status transaction', status(change(1))),
                               ('tags', 'a tag transaction', new_tags())]:
        drafts += [(f'{name}-label', f'The label of {words} is wrong.', draft.patched(message=flip(0))),
                   (f'{name}-long', f'A byte follows the signature of {words}.', draft.patched(payload=longer))]
    drafts.append(('batch-short', 'The signature of a batch lacks a byte.', batch().patched(payload=shorter)))
    for name, about, draft in drafts:
        yield fails_at('malformed_payload', name, about, histories.small(), draft.without_body(), counts=True)


def bodies():
    tagged = batch(tags=[[tag()], [tag()]])
    for reason, name, about, draft in [
        ('unexpected_body', 'of-no-op', 'A no-op has a body.', no_op().patched(body=longer)),
        ('unexpected_body', 'of-status', 'A status transaction has a body.', status(change(1)).patched(body=longer)),
        ('unexpected_body', 'of-no-header', 'Bytes that are no header have a body.', batch().patched(header=shorter)),
        ('unexpected_body', 'of-unreadable-batch', 'A batch that cannot be read has a body.', batch(key_id=0)),
        ('malformed_body', 'short', 'A body lacks a byte.', batch().patched(body=shorter)),
        ('malformed_body', 'long', 'A byte follows the commitments.', batch().patched(body=longer)),
        ('malformed_body', 'long-with-tags', 'A byte follows the tags.', tagged.patched(body=longer)),
        ('malformed_body', 'short-with-tags', 'The last tag lacks a byte.', tagged.patched(body=shorter)),
        ('malformed_body', 'without-tags', 'A body lacks the signed tags.', tagged.patched(body=lambda body: body[:64])),
        ('malformed_body', 'tags-unsorted', 'The signed tags descend.', batch(1, tags=[[tag(1, 2), tag(1, 1)]])),
        ('malformed_body', 'profiles-unsorted', 'The signed profiles descend.', batch(1, tags=[[tag(2, 1), tag(1, 2)]])),
        ('malformed_body', 'tag-repeated', 'A signed tag is repeated.', batch(1, tags=[[tag(), tag()]])),
        ('malformed_body', '33-tags', 'A position has 33 signed tags.', batch(1, tags=[list(map(tag, range(33)))])),
        ('malformed_body', '5-tags-of-profile', 'A position has five signed tags of one profile.',
         batch(1, tags=[[tag(1, value) for value in range(5)]])),
        ('commitment_root_mismatch', 'commitment', 'A commitment is altered.', batch().patched(body=flip(40))),
        ('commitment_root_mismatch', 'swapped', 'Two commitments are swapped.',
         batch().patched(body=lambda body: body[32:] + body[:32])),
        ('tag_root_mismatch', 'tag', 'A tag of a batch is altered.', tagged.patched(body=flip(-1))),
        ('tag_root_mismatch', 'new-tag', 'A tag of a tag transaction is altered.', new_tags().patched(body=flip(-1))),
        ('malformed_body', 'new-tags-long', 'A byte follows the tags of a tag transaction.', new_tags().patched(body=longer)),
        ('malformed_body', 'new-tags-unsorted', 'The signed tags of a tag transaction descend.',
         new_tags(0, 1, tags=[[tag(2), tag(1)]])),
        (None, 'missing', 'The body of a batch is missing.', batch().without_body()),
        (None, 'new-tags-missing', 'The body of a tag transaction is missing.', new_tags().without_body()),
    ]:
        yield fails_at(reason, f'body-{name}', about, histories.small(), draft, counts=True)
    yield fails_at('commitment_root_mismatch', 'body-of-rejected-batch', 'The body of a rejected batch must be right too.',
                   histories.small(), batch().forged().patched(body=flip(0)))
    yield fails_at('unexpected_body', 'body-of-tags-under-rules-0', 'Under rules 0, kind 5 has no body.',
                   Ledger(batch(), rules=0), new_tags())


GROUPS = good_entries, headers, payloads, bodies
