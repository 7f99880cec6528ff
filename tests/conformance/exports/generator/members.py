"""The parts of a registry, with good values unless a case says otherwise.

Agency 1 is AAA-REG, agency 2 is BBB-REG, and so on. The last digit of a node's number is its agency.
"""
from . import keys
from .layouts import NONE, uint

VOTER, LEARNER, REMOVED = 1, 2, 3
FOUNDED = 1_767_225_600_000  # 2026-01-01, in milliseconds
A, B, C, D, E = (f'{letter * 3}-REG' for letter in 'ABCDE')


def agency_of(number):
    return f'{chr(ord("A") + (number - 1) % 10) * 3}-REG'


def node(number, kind=LEARNER, /, **fields):
    return {'number': number, 'name': f'NODE-{number}', 'kind': kind, 'address': f'node{number}.example:7000',
            'tls_key': uint(256, number), 'log_key': keys.public(f'log {number}'),
            'cosigning_key': keys.public(f'cosigning {number}')} | fields


def member(number, kind, /, **fields):
    """A node as a configuration states it."""
    shared = {name: value for name, value in node(number, kind).items() if name not in ('log_key', 'cosigning_key')}
    return shared | {'agency': agency_of(number)} | fields


def batch_key(agency_id, key_id=1, **fields):
    return {'id': key_id, 'key': keys.public(f'batch {agency_id} {key_id}'), 'valid_from': 0, 'valid_until': NONE} | fields


def client(agency_id, role=1, **fields):
    return {'role': role, 'digest': f'client {agency_id} {role}'.encode().ljust(32)} | fields


def agency(agency_id, **fields):
    return {'id': agency_id, 'name': 'Civil registry', 'certificate': b'Audits do not read this.', 'record_types': [1, 2],
            'batch_keys': [batch_key(agency_id)], 'clients': [client(agency_id)], 'nodes': []} | fields


def steward(agency_id, key_id=1, **fields):
    return {'agency': agency_id, 'key_id': key_id, 'key': keys.public(f'steward {agency_id} {key_id}')} | fields


def stewards(*agency_ids):
    return [steward(agency_id) for agency_id in agency_ids]


def lookup_key(epoch=1, profile=1, record_type=1, **fields):
    element = keys.ristretto_element(epoch + 10 * profile + 10_000 * record_type)
    return {'record_type': record_type, 'profile': profile, 'epoch': epoch, 'key': element} | fields


def budget(**fields):
    return {'asker': '', 'record_type': 1, 'profile': 1, 'purpose': 'border_control', 'per_day': 100} | fields


def genesis(voters=3, learners=(), first_agency=None, **fields):
    """Each voter has an agency, and one more agency has no node. Two of three stewards decide."""
    nodes = [node(number, VOTER) for number in range(1, voters + 1)] + [node(number) for number in learners]
    agencies = [agency(agency_id, nodes=[one for one in nodes if agency_of(one['number']) == agency_id])
                for agency_id in map(agency_of, range(1, max(voters, 3) + 2))]
    agencies[0] |= first_agency or {}
    return {'origin': 'ledger.example/cases', 'created': FOUNDED, 'granularity': 60, 'agencies': agencies,
            'threshold': 2, 'stewards': stewards(A, B, C)} | fields
