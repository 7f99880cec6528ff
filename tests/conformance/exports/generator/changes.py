"""Seeded changes to a rich export.

A flipped bit rarely gets past the first hash. So most changes are made before the issuer or the stewards sign, and the voters
then sign two histories: in one the changed entry counts, and in the other it does not.
"""
import collections
import dataclasses
import functools
import random

from . import histories, keys, members
from .drafts import SUSPENDED, batch, change, new_tags, status
from .layouts import BATCH, CONFIGURATION, DECISION, NO_OP, NONE, STATUS, TAGS, ZEROS
from .ledger import Ledger

Change = collections.namedtuple('Change', 'kind index variants')  # each variant is an export's files and a trust bundle
NUMBERS = 0, 1, 2, 3, 4, 255, 256, 4096, 4097, 2**63, NONE
WEIGHTS = {NO_OP: 1, BATCH: 2, STATUS: 4, DECISION: 4, CONFIGURATION: 1, TAGS: 3}  # Kinds with more verdicts change more often.


@functools.cache
def history():
    """Each draft, and whether it counts. The forged batch leaves void numbers for later changes to meet."""
    ending = batch(), status(change(308, SUSPENDED), change(312, successor=313)), new_tags(312, 2)
    return [*((draft, True) for draft in histories.everything()), (batch().forged(), False), *((draft, True) for draft in ending)]


def ledger_of(steps):
    ledger = Ledger(rules=0)
    for draft, counts in steps:
        ledger.append(draft, counts)
    return ledger


def named_values(value, name=''):
    """Yields everything within a value, with the name of the field that holds it."""
    yield name, value
    if isinstance(value, dict):
        for key, inner in value.items():
            yield from named_values(inner, key)
    elif isinstance(value, list):
        for inner in value[:8]:
            yield from named_values(inner, f'{name}[]')


@functools.cache
def known_values():
    """Values that mean something in this ledger collide with its state, where random ones would not."""
    known = collections.defaultdict(list)
    for fields in members.genesis(), *(draft.fields for draft, _ in history()):
        for name, value in named_values(fields):
            group = known['key' if name.endswith('key') else name]
            if value not in group:
                group.append(value)
    return known


def changed_bytes(rng, data):
    at = rng.randrange(len(data) + 1)
    if at == len(data) or rng.random() < 0.1:
        return data[:at] + rng.randbytes(1) + data[at:]
    byte = rng.choice([data[at] ^ 1 << rng.randrange(8), (data[at] + 1) % 256, 0, 255])
    return data[:at] + (b'' if rng.random() < 0.1 else bytes([byte])) + data[at + 1:]


def changed_list(rng, name, values):
    values = list(values)
    at = rng.randrange(len(values)) if values else 0
    edit = rng.choice(['drop', 'drop', 'repeat', 'reverse', 'add', 'add']) if values else 'add'
    if edit == 'drop':
        del values[at]
    elif edit == 'repeat':
        values.insert(at, values[at])
    elif edit == 'reverse':
        values.reverse()
    elif known_values()[f'{name}[]']:
        values.insert(rng.choice([at, len(values)]), rng.choice(known_values()[f'{name}[]']))
    return values


def changed(rng, value, name=''):
    """Returns a copy with one change somewhere within."""
    if isinstance(value, dict):
        # Another action would need other fields. Changes of bytes reach its number.
        names = [key for key in value if key != 'action']
        key, = rng.choices(names, [min(6, len(list(named_values(value[key])))) for key in names])
        return value | {key: changed(rng, value[key], key)}
    if isinstance(value, list):
        if not value or rng.random() < 0.35:
            return changed_list(rng, name, value)
        at = rng.randrange(len(value))
        return value[:at] + [changed(rng, value[at], f'{name}[]')] + value[at + 1:]
    alike = [other for other in known_values()[name] if type(other) is type(value)] or [value]
    if isinstance(value, int):
        return rng.choice([value + 1, value - 1, rng.choice(alike), rng.randrange(16), rng.choice(NUMBERS)]) % 2**64
    if isinstance(value, bytes) and len(value) == 32:
        odd_keys = [ZEROS, *keys.UNUSABLE_KEYS.values()]
        return rng.choice([rng.randbytes(32), keys.public('fresh'), rng.choice(odd_keys), rng.choice(known_values()['key'])])
    data = value.encode() if isinstance(value, str) else value
    return rng.choice([rng.choice(alike), rng.choice(alike), changed_bytes(rng, data), changed_bytes(rng, data), b''])


def with_changed_fields(rng, ledger, draft):
    complete = fields = ledger.complete(draft).fields
    while fields and (fields == complete or rng.random() < 0.25):
        fields = changed(rng, fields)
    # What was filled in and has not changed is filled in again, so that the sequence follows another issuer.
    return dataclasses.replace(draft, fields={name: value for name, value in fields.items()
                                              if name in draft.fields or value != complete[name]})


def with_changed_header(rng, ledger, draft):
    return draft.with_header(**changed(rng, ledger.complete(draft).header))


def from_elsewhere(rng, ledger, _draft):
    draft = dataclasses.replace(rng.choice(history())[0], header={'rules': max(ledger.rules, rng.choice([0, 1, 2, 2]))})
    return with_changed_fields(rng, ledger, draft) if rng.random() < 0.3 else draft


def with_changed_bytes(part):
    def patch(rng, _ledger, draft):
        seed = rng.random()
        return draft.patched(**{part: lambda data: changed_bytes(random.Random(seed), data)})
    return patch


def change_entry(change_draft, rng):
    at, = rng.choices(range(len(history())), [WEIGHTS[draft.kind] for draft, _ in history()])
    before, after = history()[:at], history()[at:]
    draft = change_draft(rng, ledger_of(before), after[0][0])
    further = rng.choice([0, 0, 1, 3, len(after)])
    # If the changed entry does not count, the original one is sent again.
    ledgers = ledger_of(before + [(draft, True)] + after[1:1 + further]), ledger_of(before + [(draft, False)] + after[:further])
    return at + 1, [(ledger.export(), ledger.trust()) for ledger in ledgers]


def change_head(rng):
    ledger = ledger_of(history()[:rng.randrange(len(history()))])
    fields = changed(rng, ledger.head() | {'nodes_that_sign': ledger.majority()})
    signers = fields.pop('nodes_that_sign')
    return None, [(ledger.export(signers=signers, **fields), ledger.trust())]


def change_file(rng):
    ledger = ledger_of(history())
    files = ledger.export()
    name = rng.choice(sorted(files))
    return None, [(files | {name: changed_bytes(rng, files[name])}, ledger.trust())]


def change_trust(rng):
    earlier = ledger_of(history()[:rng.randrange(len(history()))])
    parts = {'headers': earlier.member_headers, 'signed_head': earlier.signed_head()}
    trust = changed_bytes(rng, earlier.newest_trust()) if rng.random() < 0.3 else earlier.trust(**changed(rng, parts))
    return None, [(ledger_of(history()).export(), trust)]


KINDS = {  # by name: how often it is drawn, and what it does
    'a signed field': (54, functools.partial(change_entry, with_changed_fields)),
    'a signed byte': (10, functools.partial(change_entry, with_changed_bytes('message'))),
    'an entry from elsewhere': (15, functools.partial(change_entry, from_elsewhere)),
    'a field of a header': (5, functools.partial(change_entry, with_changed_header)),
    'a byte of a header or payload': (4, functools.partial(change_entry, with_changed_bytes('header'))),
    'a byte of a body': (2, functools.partial(change_entry, with_changed_bytes('body'))),
    'a signed field of the head': (3, change_head),
    'a byte of a file': (4, change_file),
    'the trust bundle': (3, change_trust),
}


def draw(seed):
    rng = random.Random(seed)
    kind, = rng.choices(list(KINDS), [weight for weight, _ in KINDS.values()])
    return Change(kind, *KINDS[kind][1](rng))
