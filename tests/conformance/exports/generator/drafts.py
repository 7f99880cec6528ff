"""Entries before they have a place in a ledger, which fills in the network, the sequence and the like."""
import dataclasses
from collections.abc import Callable

from . import keys, members
from .layouts import BATCH, CONFIGURATION, DECISION, NO_OP, NONE, STATUS, TAGS, uint
from .members import A, B, FOUNDED, LEARNER, VOTER

VALID, REVOKED, SUSPENDED, VOID = range(4)


@dataclasses.dataclass(frozen=True)
class Draft:
    kind: int
    fields: dict
    header: dict = dataclasses.field(default_factory=dict)
    patches: dict = dataclasses.field(default_factory=dict)
    sign: Callable = keys.sign  # takes the name of a key and a message

    def with_header(self, **fields):
        return dataclasses.replace(self, header=self.header | fields)

    def patched(self, **functions):
        """Changes the bytes of the `message` before it is signed, or of the `payload`, `header` or `body`."""
        return dataclasses.replace(self, patches=self.patches | functions)

    def without_body(self):
        return self.patched(body=lambda _: b'')

    def signed_with(self, function, key=None):
        """Replaces all signatures, or those of the key with this name."""
        return dataclasses.replace(self, sign=lambda name, data: (function if key in (None, name) else keys.sign)(name, data))

    def forged(self, key=None):
        return self.signed_with(lambda _, message: keys.sign('forger', message), key)


def longer(data):
    return data + b'\0'


def shorter(data):
    return data[:-1]


def flip(offset):
    def flipped(data):
        changed = bytearray(data)
        changed[offset] ^= 1
        return bytes(changed)
    return flipped


def no_op():
    return Draft(NO_OP, {})


def tag(profile=1, value=1):
    return {'profile': profile, 'tag': uint(256, value)}


def batch(records=2, **fields):
    return Draft(BATCH, {'issuer': A, 'key_id': 1, 'record_type': 1, 'version': 1, 'count': records,
                         'commitments': [uint(256, position % 4 + 1) for position in range(records)], 'tags': [],
                         'issue_time': FOUNDED // 1000} | fields)


def change(number, new_status=REVOKED, successor=NONE):
    return {'number': number, 'status': new_status, 'successor': successor}


def status(*changes, **fields):
    return Draft(STATUS, {'issuer': A, 'key_id': 1, 'changes': list(changes)} | fields)


def new_tags(first=0, records=2, **fields):
    return Draft(TAGS, {'issuer': A, 'key_id': 1, 'first': first, 'count': records, 'tags': [[tag()]] * records} | fields)


def decision(action, by=(A, B), **fields):
    """`by` has the agencies whose first stewards sign, or pairs of an agency and a key id."""
    signers = [(signer, 1) if isinstance(signer, str) else signer for signer in by]
    return Draft(DECISION, {'action': action, 'signers': [{'agency': agency, 'key_id': key_id} for agency, key_id in signers]}
                 | fields)


def add_node(number, kind=LEARNER, node=None, **fields):
    return decision(1, **{'agency': members.agency_of(number), 'node': members.node(number, kind, **node or {})} | fields)


def change_kind(number, kind, **fields):
    return decision(2, number=number, kind=kind, **fields)


def remove_node(number, **fields):
    return decision(3, number=number, **fields)


def withdraw(**fields):
    return decision(4, **fields)


def change_address(number, address='moved.example:7000', **fields):
    return decision(5, number=number, address=address, **fields)


def change_agency(agency_id, standing=1, by=(A, B), **agency):
    return decision(6, by, standing=standing, agency=members.agency(agency_id, **agency))


def renew_keys(agency_id, *key_ids, **fields):
    return change_agency(agency_id, batch_keys=[members.batch_key(agency_id, key_id) for key_id in key_ids], **fields)


def remove_agency(agency_id, **fields):
    return decision(7, agency=agency_id, **fields)


def change_policy(**fields):
    """Without arguments, it states the policy of the usual genesis."""
    policy = {name: members.genesis()[name] for name in ('granularity', 'threshold', 'stewards')}
    return decision(8, **policy | {'renew': 1} | fields)


def answer_lookups(agency_id=A, **fields):
    return decision(9, **{'agency': agency_id, 'keys': [members.lookup_key()], 'budgets': [members.budget()]} | fields)


def withstand(f, **fields):
    return decision(10, f=f, **fields).with_header(rules=2)


def configuration(voters=(1, 2, 3), learners=(), changed=None, **fields):
    """`changed` has the fields that differ from the usual ones, by the node's number."""
    kinds = dict.fromkeys(voters, VOTER) | dict.fromkeys(learners, LEARNER)
    nodes = [members.member(number, kind, **(changed or {}).get(number, {})) for number, kind in sorted(kinds.items())]
    return Draft(CONFIGURATION, {'members': nodes, 'f': 0} | fields)
