"""The files of an export (formats.md sections 12.1 and 12.2)."""
from . import histories, keys
from .case import no_finding, sound, unsound
from .drafts import batch, change_agency, configuration, flip, longer, no_op, remove_node, shorter
from .layouts import ZEROS, base64_text, vec
from .ledger import Ledger, signature_line
from .members import A, E, genesis

ENTRIES, LEAVES = 'tile/entries/000.p/3', 'tile/0/000.p/3'


def forge(_name, message):
    return keys.sign('forger', message)


def tiles():
    small = histories.small()
    files = small.export()
    other_end = Ledger(no_op(), batch(), no_op()).export()
    for entry, name, about, changed in [
        (3, 'entry-altered', 'An entry is altered.', {ENTRIES: flip(-1)(files[ENTRIES])}),
        (1, 'entry-rules-altered', 'An altered entry seems to follow unknown rules.',
         {ENTRIES: files[ENTRIES][:17] + b'\xc8' + files[ENTRIES][18:]}),
        (2, 'leaf-altered', 'A leaf hash is altered.', {LEAVES: flip(32)(files[LEAVES])}),
        (None, 'entry-and-leaf-replaced', 'A revocation and its leaf hash are replaced.',
         {name: other_end[name] for name in (ENTRIES, LEAVES)}),
        (None, 'entries-long', 'A byte follows the last entry.', {ENTRIES: longer(files[ENTRIES])}),
        (None, 'entries-short', 'The last entry lacks a byte.', {ENTRIES: shorter(files[ENTRIES])}),
        (None, 'entry-added', 'An entry follows the last one.', {ENTRIES: files[ENTRIES] + vec(16, small.headers[0])}),
        (None, 'entry-dropped', 'The last entry is dropped.', {ENTRIES: files[ENTRIES][:-2 - len(small.headers[-1])]}),
        (None, 'entries-missing', 'The file of entries is missing.', {ENTRIES: None}),
        (None, 'leaves-long', 'A hash follows the last leaf hash.', {LEAVES: files[LEAVES] + ZEROS}),
        (None, 'leaves-short', 'The last leaf hash is dropped.', {LEAVES: files[LEAVES][:-32]}),
        (None, 'leaves-missing', 'The tile of leaf hashes is missing.', {LEAVES: None}),
    ]:
        yield unsound(f'tile-{name}', about, small, entry, files=changed)
    full = histories.no_ops(256)
    yield sound('tile-full', 'The ledger fills exactly one tile, so level 1 has one hash.', full)
    yield unsound('tile-upper-altered', 'The tile of level 1 is altered.', full, files={'tile/1/000.p/1': ZEROS})
    yield unsound('tile-upper-missing', 'The tile of level 1 is missing.', full, files={'tile/1/000.p/1': None})
    yield sound('tile-several', 'The ledger has four tiles, and entry 1,000 has a body.', histories.no_ops(999).accept(batch()))


def other_files():
    small = histories.small()
    yield sound('files-of-no-export', 'An audit does not fail for files that are not in the table.', small,
                files={'index.html': b'<p>', 'statuslists/1': b'token', 'cosigned': b'not read'})
    yield sound('files-of-other-sizes', 'An older partial tile and the body of a later entry are left over.', small,
                files={'tile/0/000.p/2': small.export()[LEAVES][:64], 'body/004': ZEROS})
    for name in 'genesis', 'head', 'checkpoint':
        yield no_finding(f'{name}-missing', f'A folder without the file {name} is no export.', small, files={name: None})
    yield sound('body-empty', 'An empty file is no body.', small, files={'body/001': b''})
    yield unsound('genesis-altered', 'The genesis of the export is not that of the trust bundle.', small,
                  files={'genesis': Ledger(genesis=genesis(granularity=1)).genesis})
    yield unsound('other-network', 'The export is sound, but of another network than the trust bundle.',
                  Ledger(no_op(), genesis=genesis(granularity=1)), trust=small.trust())


def member_headers():
    ledger = Ledger(no_op(), remove_node(3), configuration([1, 2]), configuration([1, 2]), change_agency(E))
    ledger.reject('too_few_stewards', 'One steward has signed.', change_agency(A, standing=2, by=[A]))
    yield sound('membership', 'The member headers leave out a repeated configuration and a rejected decision.', ledger)
    yield sound('membership-partly-known', 'The trust bundle has the first member header.', ledger,
                trust=ledger.trust(ledger.member_headers[:1]))

    def listing(*indexes):
        return b''.join(vec(16, ledger.headers[index - 1]) for index in indexes)

    for name, about, content in [
        ('missing', 'The file of member headers is missing.', None),
        ('incomplete', 'The last member header is missing.', listing(2, 3)),
        ('unsorted', 'The member headers are in another order.', listing(3, 2, 5)),
        ('repeated', 'A member header is repeated.', listing(2, 2, 3, 5)),
        ('with-no-op', 'A no-op is among the member headers.', listing(1, 2, 3, 5)),
        ('with-repetition', 'A configuration that changes nothing is among the member headers.', listing(2, 3, 4, 5)),
        ('with-rejected', 'A rejected decision is among the member headers.', listing(2, 3, 5, 6)),
        ('long', 'A byte follows the member headers.', longer(listing(2, 3, 5))),
    ]:
        yield unsound(f'membership-{name}', about, ledger, files={'membership': content})
    yield unsound('membership-unknown-rules', 'An altered member header seems to follow unknown rules.', ledger,
                  files={'membership': listing(2, 3, 5)[:17] + b'\xc8' + listing(2, 3, 5)[18:]})
    yield sound('membership-empty', 'The file is empty, and there are no member headers.', histories.small(),
                files={'membership': b''})
    yield unsound('membership-stray', 'The ledger has no member headers, but the file has a later decision.', histories.no_ops(1),
                  files={'membership': listing(2)})
    yield unsound('membership-known-but-altered', 'A member header that the trust bundle has too is altered.', ledger,
                  files={'membership': flip(-1)(listing(2, 3, 5))}, trust=ledger.newest_trust())


def checkpoints():
    small = histories.small()
    text = small.checkpoint_text()
    good, cosigned = small.log_line(text), small.cosignature_line(text)
    yield sound('checkpoint-cosigned', 'The checkpoint has two signatures and a cosignature.', small,
                files={'checkpoint': text + b'\n' + good + small.log_line(text, 2) + cosigned})
    shrunk = Ledger(remove_node(3), configuration([1, 2]))
    yield sound('checkpoint-of-removed-node', 'A removed node has signed the checkpoint. It is still in the registry.', shrunk,
                files={'checkpoint': shrunk.checkpoint_text() + b'\n' + shrunk.log_line(shrunk.checkpoint_text(), 3)})
    first = histories.no_ops(1)
    yield sound('checkpoint-of-later-node', 'A node that only the trust bundle knows has signed the checkpoint.', first,
                files={'checkpoint': first.checkpoint_text() + b'\n' + first.log_line(first.checkpoint_text(), 4)},
                trust=histories.grown().newest_trust())
    yield sound('checkpoint-only-cosigned', 'A node has signed the checkpoint with its cosigning key alone.', small,
                files={'checkpoint': text + b'\n' + cosigned})
    yield sound('checkpoint-100-lines', 'The checkpoint has 100 signature lines.', small,
                files={'checkpoint': text + b'\n' + good * 100})
    extended = text + b'extension\n'
    for name, about, content in [
        ('origin', 'A node has signed a checkpoint with another origin.', small.checkpoint(origin='other.example')),
        ('size', 'A node has signed a checkpoint with another size.', small.checkpoint(size=2)),
        ('leading-zero', 'A node has signed a size with a leading zero.', small.checkpoint(size='03')),
        ('root', 'A node has signed a checkpoint with another root.', small.checkpoint(ledger_root=ZEROS)),
        ('extended', 'A node has signed a checkpoint with a fourth line.', extended + b'\n' + small.log_line(extended)),
        ('text-altered', 'The size is altered, but the right text is signed.', small.checkpoint_text(size=2) + b'\n' + good),
        ('no-empty-line', 'No empty line follows the text.', text + good),
    ]:
        yield unsound(f'checkpoint-{name}', about, small, files={'checkpoint': content})
    witness = signature_line('witness.example', 1, 'witness', keys.sign('witness', text))
    for name, about, lines in [
        ('unsigned', 'The checkpoint has no signature.', b''),
        ('101-lines', 'The checkpoint has 101 signature lines.', good * 101),
        ('cosignature-time', 'The time of a cosignature is 2^63.', good + small.cosignature_line(text, time=2**63)),
        ('forged', 'The signature is forged.', small.log_line(text, sign=forge)),
        ('second-forged', 'A forged signature follows a good one.', good + small.log_line(text, 2, forge)),
        ('cosignature-forged', 'The cosignature is forged.', good + small.cosignature_line(text, sign=forge)),
        ('cosignature-short', 'The cosignature lacks a byte.',
         good + small.cosignature_line(text, sign=lambda *signed: shorter(keys.sign(*signed)))),
        ('signature-long', 'A byte follows the signature.',
         small.log_line(text, sign=lambda *signed: longer(keys.sign(*signed)))),
        ('stranger', 'A stranger has signed beside a node.', good + witness),
        ('other-name', 'A good signature has another key name.', good.replace(b'ledger.example', b'other.example')),
        ('short-line', 'A signature line is too short for a key id.',
         good + f'\N{EM DASH} {small.origin} {base64_text(b"id")}\n'.encode()),
        ('hyphen', 'A signature line begins with a hyphen.', good.replace('\N{EM DASH}'.encode(), b'-')),
        ('en-dash', 'A signature line begins with an en dash.', good.replace('\N{EM DASH}'.encode(), '\N{EN DASH}'.encode())),
        ('no-padding', 'The base64 of the signature has no padding.', good.replace(b'=', b'')),
        ('no-line-feed', 'The last line has no line feed.', good + shorter(cosigned)),
        ('further-word', 'A word follows the signature.', shorter(good) + b' word\n'),
    ]:
        yield unsound(f'checkpoint-{name}', about, small, files={'checkpoint': text + b'\n' + lines})


GROUPS = tiles, other_files, member_headers, checkpoints
