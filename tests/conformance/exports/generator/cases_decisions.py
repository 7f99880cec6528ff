"""Decisions: their layout, their signatures, and the actions on agencies, the policy and look-ups (formats.md section 4.1)."""
from . import keys
from .case import fails_at, sound
from .drafts import (add_node, answer_lookups, batch, change_address, change_agency, change_kind, change_policy, decision, flip,
                     longer, no_op, remove_agency, remove_node, renew_keys, shorter, withdraw, withstand)
from .layouts import ZEROS
from .ledger import Ledger
from .members import A, B, C, D, E, REMOVED, batch_key, budget, client, genesis, lookup_key, node, steward, stewards

ILL_FORMED = 'registry_not_well_formed'


def layouts():
    for name, about, draft in [
        ('unsigned', 'A decision has no signature.', withdraw(by=[])),
        ('signers-unsorted', 'The signatures descend.', withdraw(by=[B, A])),
        ('signer-repeated', 'A steward signs twice.', withdraw(by=[A, A])),
        ('signer-empty', 'A signature has an empty agency id.', withdraw(by=['', A])),
        ('long', 'A byte follows the signatures.', withdraw().patched(payload=longer)),
        ('proposal-long', 'A byte follows the action.', withdraw().patched(message=longer)),
        ('proposal-short', 'An action lacks a byte.', remove_node(3).patched(message=shorter)),
        ('proposal-label', 'The label of a proposal is wrong.', withdraw().patched(message=flip(0))),
        ('node-without-agency', 'A new node has an empty agency id.', add_node(4, agency='')),
        ('node-removed', 'A new node is of kind 3.', add_node(4, REMOVED)),
        ('node-without-name', 'A new node has an empty name.', add_node(4, node={'name': ''})),
        ('node-name-long', 'The name of a new node has 65 characters.', add_node(4, node={'name': 'N' * 65})),
        ('node-without-address', 'A new node has an empty address.', add_node(4, node={'address': ''})),
        ('kind-0', 'Action 2 has the kind 0.', change_kind(3, 0)),
        ('kind-3', 'Action 2 has the kind 3.', change_kind(3, REMOVED)),
        ('address-empty', 'Action 5 has an empty address.', change_address(3, '')),
        ('standing-0', 'Action 6 has the standing 0.', change_agency(D, standing=0)),
        ('standing-3', 'Action 6 has the standing 3.', change_agency(D, standing=3)),
        ('agency-with-node', 'Action 6 lists a node.', change_agency(D, nodes=[node(4)])),
        ('key-with-beginning', 'A batch key is valid from 1.', change_agency(D, batch_keys=[batch_key(D, 2, valid_from=1)])),
        ('key-with-end', 'A batch key is valid until 99.', change_agency(D, batch_keys=[batch_key(D, 2, valid_until=99)])),
        ('agency-without-id', 'Action 6 has an empty agency id.', change_agency('')),
        ('agency-without-name', 'Action 6 has an empty display name.', change_agency(D, name='')),
        ('agency-name-long', 'A display name has 257 bytes.', change_agency(D, name='n' * 257)),
        ('agency-without-certificate', 'Action 6 has an empty CA certificate.', change_agency(D, certificate=b'')),
        ('removal-without-id', 'Action 7 has an empty agency id.', remove_agency('')),
        ('renew-2', 'Action 8 has 2 for whether agencies renew their keys.', change_policy(renew=2)),
        ('steward-without-agency', 'A new steward has an empty agency id.', change_policy(stewards=stewards('', A, B))),
        ('lookups-without-id', 'Action 9 has an empty agency id.', answer_lookups('')),
        ('purpose-empty', 'A budget has an empty purpose.', answer_lookups(budgets=[budget(purpose='')])),
        ('purpose-long', 'A purpose has 33 characters.', answer_lookups(budgets=[budget(purpose='p' * 33)])),
        ('f-0', 'Action 10 has f = 0.', withstand(0)),
    ]:
        yield fails_at('malformed_payload', f'decision-{name}', about, Ledger(no_op()), draft)
    for rules, draft in [(2, decision(0)), (2, decision(11)), (0, change_agency(E)), (0, remove_agency(D)),
                         (0, change_policy(granularity=1)), (0, answer_lookups()), (1, withstand(1))]:
        action = draft.fields['action']
        yield fails_at('governance_not_supported', f'action-{action}-under-rules-{rules}',
                       f'Rules {rules} do not know action {action}.', Ledger(), draft.with_header(rules=rules))
    for reason, name, about, draft in [
        ('governance_not_supported', 'with-fields', 'Anything may follow action 11.', decision(11).patched(message=longer)),
        ('malformed_payload', 'unsorted', 'The signatures are read before an unknown action.', decision(11, by=[B, A])),
        ('malformed_payload', 'malformed', 'Action 7 is read before rules 0 are asked whether they know it.', remove_agency('')),
    ]:
        yield fails_at(reason, f'unknown-action-{name}', about, Ledger(rules=0), draft)


def signatures():
    ledger = Ledger()
    ledger.reject('wrong_network', 'The network is checked before the version.', add_node(4, network=ZEROS, version=1))
    ledger.reject('other_registry_version', 'The version does not exist yet.', add_node(4, version=1, by=[A]))
    ledger.reject('too_few_stewards', 'One steward has signed.', add_node(4, by=[A]))
    ledger.reject('too_few_stewards', 'The signatures are counted before they are checked.', add_node(4, by=[D]))
    ledger.reject('unknown_steward', 'An agency has no steward.', add_node(4, by=[A, D]))
    ledger.reject('unknown_steward', 'An agency has no second steward.', add_node(4, by=[A, (A, 2)]))
    ledger.reject('unknown_steward', 'Enough known stewards have signed too.', add_node(4, by=[A, B, 'any text']))
    ledger.reject('bad_steward_signature', 'Two good signatures would do.', add_node(4, by=[A, B, C]).forged(f'steward {C} 1'))
    ledger.reject('bad_steward_signature', 'It comes before an unknown steward.', add_node(4, by=[A, D]).forged())
    ledger.reject('bad_steward_signature', 'S is larger than the group order.', add_node(4).signed_with(keys.sign_with_large_s))
    ledger.accept(change_agency(E, by=[A, B, C]))
    ledger.reject('other_registry_version', 'Another decision was made for this version.', add_node(4, version=0))
    yield sound('steward-signatures', 'Decisions lack the right signatures.', ledger)
    ledger = Ledger(genesis=genesis(threshold=0, stewards=[]))
    ledger.reject('too_few_stewards', 'Nobody may decide.', change_policy())
    yield sound('no-stewards', 'A network without stewards never changes.', ledger)


def policies():
    ledger = Ledger()
    successors = stewards(C, D)
    ledger.reject('too_few_stewards', 'Only one current steward has signed.', change_policy(stewards=successors, by=[C, D]))
    ledger.reject('too_few_new_stewards', 'Only one future steward has signed.', change_policy(stewards=successors, by=[A, C]))
    ledger.reject('too_few_new_stewards', 'A steward has signed with the key that is replaced.',
                  change_policy(stewards=[steward(A), steward(B, key=keys.public('new'))]))
    ledger.reject('bad_steward_signature', 'A current steward has signed with the key that is to come.',
                  change_policy(stewards=[steward(A), steward(B, key=keys.public('forger'))]).forged(f'steward {B} 1'))
    ledger.reject('too_few_new_stewards', 'The threshold would be 0, and no future steward has signed.',
                  change_policy(stewards=successors, threshold=0))
    ledger.reject('too_few_new_stewards', 'No steward would be left.', change_policy(stewards=[], threshold=0))
    ledger.reject('too_few_new_stewards', 'The threshold is above the stewards.', change_policy(threshold=4, by=[A, B, C]))
    ledger.reject('nothing_to_change', 'The policy is that of the genesis.', change_policy())
    for about, fields in [
        ('The granularity is 0.', {'granularity': 0}),
        ('The granularity is 86,401.', {'granularity': 86401}),
        ('The threshold is 0.', {'threshold': 0}),
        ('The stewards descend.', {'stewards': stewards(B, A)}),
        ('A steward is listed twice.', {'stewards': stewards(A, B, C) + [steward(C, key=keys.public('new'))]}),
        ('A steward has the key id 0.', {'stewards': stewards(A, B) + [steward(C, 0)]}),
        ('A steward is of no registered agency.', {'stewards': stewards(A, B, E)}),
        ('A steward has the key of a node.', {'stewards': stewards(A, B) + [steward(D, key=keys.public('log 1'))]}),
    ]:
        ledger.reject(ILL_FORMED, about, change_policy(**fields))
    ledger.accept(change_policy(stewards=successors, granularity=86400, by=[A, C, D]))
    ledger.reject('unknown_steward', 'The former stewards sign.', add_node(4))
    yield sound('policies', 'Changes of the policy break each of their rules.', ledger.accept(add_node(4, by=[C, D])))


def keys_of_new_stewards():
    """Only here is a signature checked with a key that was never registered."""
    ledger = Ledger()
    torsion_key = keys.with_torsion(keys.public(f'steward {D} 1'))
    for verdict, about, key, sign in [
        ('bad_steward_signature', 'The key is the identity, and the equation holds.', keys.IDENTITY, keys.sign_for_identity),
        ('bad_steward_signature', 'The key is the identity in an encoding that is not canonical.',
         keys.little(keys.FIELD + 1), keys.sign_for_identity),
        ('bad_steward_signature', 'The key is not on the curve.', keys.little(2), keys.sign),
        ('bad_steward_signature', 'The key has a torsion component, and the equation holds only with the cofactor.',
         torsion_key, keys.sign_for_torsion_key(is_good=False)),
        (ILL_FORMED, 'The key has a torsion component, but its signature is good.',
         torsion_key, keys.sign_for_torsion_key(is_good=True)),
    ]:
        draft = change_policy(stewards=stewards(A, B) + [steward(D, key=key)], by=[A, B, D])
        ledger.reject(verdict, about, draft.signed_with(sign, f'steward {D} 1'))
    yield sound('ed25519-keys-of-signers', 'Future stewards sign with keys that break section 11.', ledger)


def agencies():
    ledger = Ledger()
    other_key = keys.public('new')
    ledger.reject('key_used', 'A key id gets another key.', change_agency(D, batch_keys=[batch_key(D, key=other_key)]))
    ledger.reject('nothing_to_change', 'Only the order of the record types differs.', change_agency(D, record_types=[2, 1]))
    for agency_id in 'EE-REG', 'EEEEEEEEE-REG', 'EEE-', 'EEE-' + 'R' * 17, 'eee-reg', 'EEEREG', 'EEE-R-G', 'EEE-REG\n':
        ledger.reject(ILL_FORMED, f'The agency id is {agency_id!r}.', change_agency(E, id=agency_id))
    for about, fields in [
        ('The display name is not UTF-8.', {'name': b'\xff'}),
        ('The display name has a surrogate.', {'name': b'\xed\xa0\x80'}),
        ('There is no record type 7.', {'record_types': [7]}),
        ('A record type is listed twice.', {'record_types': [1, 1]}),
        ('A batch key has the id 0.', {'batch_keys': [batch_key(E, 0)]}),
        ('A batch key has a torsion component.', {'batch_keys': [batch_key(E, key=keys.with_torsion(other_key))]}),
        ('A batch key is that of another agency.', {'batch_keys': [batch_key(A)]}),
        ('A client has the role 0.', {'clients': [client(E, 0)]}),
        ('A client has the role 5.', {'clients': [client(E, 5)]}),
        ('A client is listed twice.', {'clients': [client(E), client(E)]}),
        ('The key digest of a client is zero.', {'clients': [client(E, digest=ZEROS)]}),
        ('The key digest of a client is the key of a steward.', {'clients': [client(E, digest=steward(A)['key'])]}),
    ]:
        ledger.reject(ILL_FORMED, about, change_agency(E, **fields))
    ledger.accept(change_agency(E, id='E' * 8 + '-' + '9' * 16, name='\N{LATIN SMALL LETTER E WITH ACUTE}' * 128,
                                record_types=[], batch_keys=[], clients=[]))
    ledger.accept(change_agency(E, batch_keys=[batch_key(E, 2), batch_key(E, 1), batch_key(E, 2, key=other_key)]),
                  batch(issuer=E, key_id=2), renew_keys(D, 2))
    ledger.reject('nothing_to_change', 'The only difference is a key that has ended.', renew_keys(D, 1, 2))
    ledger.reject(ILL_FORMED, 'A key that has ended gets a new id.',
                  change_agency(D, batch_keys=[batch_key(D, 3, key=batch_key(D)['key'])]))
    yield sound('agencies', 'Changes of agencies break each of their rules. Of two new keys with one id, the first counts.',
                ledger)

    # Keys that other cases have too keep the archive small.
    many = [batch_key(D, key_id, key=keys.public(f'log {10 * key_id + 1}')) for key_id in range(2, 257)]
    ledger = Ledger().reject(ILL_FORMED, 'The key that ends would be the 256th.', change_agency(D, batch_keys=many))
    yield sound('most-batch-keys', 'An agency has at most 255 batch keys.', ledger.accept(change_agency(D, batch_keys=many[:-1])))

    ledger = Ledger(genesis=genesis(first_agency={'batch_keys': [batch_key(A), batch_key(A, 2, valid_from=99)]}))
    ledger.accept(renew_keys(A, 1)).reject('unknown_key', 'The key was deleted.', batch(key_id=2))
    yield sound('key-never-valid', 'A key that ends before it begins is deleted, so its id is free again.',
                ledger.accept(change_agency(A, batch_keys=[batch_key(A, 2, key=other_key)])))


def removed_agencies():
    ledger = Ledger(change_policy(stewards=stewards(A, D), by=[A, B, D]), answer_lookups(D, by=[D]))
    ledger.reject('unknown_agency', 'The agency is not registered.', remove_agency(E, by=[A, D]))
    ledger.reject('agency_has_nodes', 'The agency has a voter.', remove_agency(C, by=[A, D]))
    ledger.reject(ILL_FORMED, 'Fewer stewards than the threshold would be left.', remove_agency(D, by=[A, D]))
    ledger.accept(change_policy(stewards=stewards(A, B, D), by=[A, D]), remove_agency(D))
    ledger.reject('nothing_to_change', 'The agency is removed already.', remove_agency(D))
    ledger.reject('unknown_steward', 'The steward has left with the agency.', add_node(11, by=[A, D]))
    ledger.reject(ILL_FORMED, 'A former agency has no look-up rules.', answer_lookups(D))
    ledger.reject('nothing_to_change', 'The look-up rules were removed.', answer_lookups(D, keys=[], budgets=[]))
    yield sound('removed-agencies', 'An agency is removed, and the key digest of its client is free again.',
                ledger.accept(change_agency(E, clients=[client(D)])))
    yield sound('former-agency-stays-registered', 'A former agency is still in the registry, so it may get a node and a steward.',
                Ledger(remove_agency(D), add_node(4), change_policy(stewards=stewards(A, B, D))))


def renewals():
    ledger = Ledger()
    for about, draft in [
        ('The steward is of another agency.', renew_keys(A, 2, by=[B])),
        ('Two batch keys are new.', renew_keys(A, 2, 3, by=[A])),
        ('One new batch key is listed twice.', renew_keys(A, 2, 2, by=[A])),
        ('The standing changes.', change_agency(A, standing=2, by=[A])),
        ('The display name changes.', change_agency(A, name='Other', by=[A])),
        ('The CA certificate changes.', change_agency(A, certificate=b'Other', by=[A])),
        ('The record types change.', change_agency(A, record_types=[1], by=[A])),
        ('The record types are listed in another order.', renew_keys(A, 2, record_types=[2, 1], by=[A])),
    ]:
        ledger.reject('too_few_stewards', about, draft)
    ledger.reject('unknown_steward', 'One signature could be enough, so it is checked.', renew_keys(A, 2, by=[D]))
    ledger.accept(renew_keys(A, 2, by=[A]), renew_keys(A, 3, by=[B, C]))
    ledger.accept(*(answer_lookups(budgets=[budget(per_day=number)], by=[A]) for number in range(14)), renew_keys(B, 2, by=[B]))
    ledger.reject('too_few_stewards', 'The agency has renewed 16 times, once with other signers.', renew_keys(A, 4, by=[A]))
    ledger.accept(renew_keys(A, 4), renew_keys(A, 5, by=[A]), change_agency(C, standing=2))
    ledger.reject('too_few_stewards', 'The agency is suspended.', renew_keys(C, 2, standing=2, by=[C]))
    ledger.accept(change_policy(renew=0))
    ledger.reject('too_few_stewards', 'The policy allows no renewals.', answer_lookups(by=[A]))
    yield sound('renewals', 'One steward renews the keys of an agency, within the limits.', ledger)


def lookups():
    ledger = Ledger()
    ledger.reject('unknown_agency', 'The agency is not registered.', answer_lookups(E))
    ledger.reject('nothing_to_change', 'The rules are empty already.', answer_lookups(keys=[], budgets=[]))
    most_keys = [lookup_key(profile=profile) for profile in range(256)]
    most_budgets = [budget(profile=profile) for profile in range(501)]
    element = int.from_bytes(lookup_key()['key'], 'little')
    for about, rows in [
        ('There are 256 keys.', most_keys),
        ('The keys descend.', [lookup_key(2), lookup_key(1)]),
        ('Two keys have one epoch.', [lookup_key(), lookup_key(key=lookup_key(2)['key'])]),
        ('An epoch is 0.', [lookup_key(0)]),
        ('There are three epochs.', [lookup_key(1), lookup_key(2), lookup_key(3)]),
        ('Two rows have one public key.', [lookup_key(), lookup_key(profile=2, key=lookup_key()['key'])]),
        ('A key is for the record type 7.', [lookup_key(record_type=7)]),
        ('A key is all zeros.', [lookup_key(key=ZEROS)]),
        ('A key is a negative field element.', [lookup_key(key=keys.little(keys.FIELD - element))]),
        ('A key is not a canonical field element.', [lookup_key(key=keys.little(keys.FIELD + 3))]),
        ('A key is -1, which gives y = 0.', [lookup_key(key=keys.little(keys.FIELD - 1))]),
        *((f'The key {number} is no element.', [lookup_key(key=keys.little(number))]) for number in (2, 8, 10, 12, 14)),
    ]:
        ledger.reject(ILL_FORMED, about, answer_lookups(keys=rows))
    for about, rows in [
        ('There are 501 budgets.', most_budgets),
        ('The budgets descend.', [budget(asker=A), budget()]),
        ('A budget is listed twice.', [budget(), budget(per_day=200)]),
        ('An asker is no agency id.', [budget(asker='all')]),
        ('A purpose has a capital letter.', [budget(purpose='Border')]),
        ('A purpose ends in a line feed.', [budget(purpose='border\n')]),
        ('A budget is for the record type 0.', [budget(record_type=0)]),
    ]:
        ledger.reject(ILL_FORMED, about, answer_lookups(budgets=rows))
    ledger.accept(answer_lookups(keys=most_keys[:-1], budgets=most_budgets[:-1]), answer_lookups(B), renew_keys(B, 2))
    ledger.reject('nothing_to_change', 'Action 6 has left the rules as they were.', answer_lookups(B))
    unusual = [lookup_key(), lookup_key(2, key=keys.little(element + 2**255)), lookup_key(record_type=6, key=keys.little(2**255))]
    yield sound('lookup-rules', 'Look-up rules break each of their rules. The highest bit of a key may be set.',
                ledger.accept(answer_lookups(C, keys=unusual, budgets=[budget(asker='ZZZ-REG', per_day=0)])))


GROUPS = layouts, signatures, policies, keys_of_new_stewards, agencies, removed_agencies, renewals, lookups
