"""Decisions on nodes, and the configurations that carry them out (formats.md sections 4.1 and 7.2)."""
from . import histories, keys
from .case import fails_at, sound
from .drafts import (add_node, change_address, change_agency, change_kind, configuration, flip, longer, no_op, remove_agency,
                     remove_node, shorter, withdraw, withstand)
from .layouts import ZEROS
from .ledger import Ledger
from .members import A, C, E, LEARNER, REMOVED, VOTER, batch_key, client, genesis, member, node, steward, stewards

BAD_ADDRESSES = 'host', ':70', 'host:', 'host:0', 'host:070', 'host:65536', 'host:+70', 'host:70\n', 'a host:70', 'hôte:70'


def new_nodes():
    ledger = Ledger(add_node(11), withdraw())
    ledger.reject('unknown_agency', 'The agency is not registered.', add_node(5))
    for about, fields in [
        ('The number is 0.', {'number': 0}),
        ('The kind is 0.', {'kind': 0}),
        ('The kind is 4.', {'kind': 4}),
        ('The name is in lower case.', {'name': 'node'}),
        ('The name ends in a line feed.', {'name': 'NODE\n'}),
        ('The address has no port.', {'address': 'host'}),
        ('The digest of the TLS key is zero.', {'tls_key': ZEROS}),
        ('The cosigning key is the identity.', {'cosigning_key': keys.IDENTITY}),
        *((f'The log key {words}.', {'log_key': key}) for words, key in keys.UNUSABLE_KEYS.items()),
    ]:
        ledger.reject('node_not_well_formed', about, add_node(4, node=fields))
    for verdict, about, fields in [
        ('node_number_used', 'The number and the name are in use.', {'number': 1, 'name': 'NODE-1'}),
        ('node_number_used', 'The number is that of a removed node.', {'number': 11}),
        ('node_name_used', 'The name is that of a removed node.', {'name': 'NODE-11'}),
        ('key_used', 'The log key is that of a removed node.', {'log_key': node(11)['log_key']}),
        ('key_used', 'The log key is that of a steward.', {'log_key': steward(A)['key']}),
        ('key_used', 'The cosigning key is a batch key.', {'cosigning_key': batch_key(A)['key']}),
        ('key_used', 'The TLS key is that of a client.', {'tls_key': client(A)['digest']}),
        ('key_used', 'The log key is also the cosigning key.', {'cosigning_key': node(4)['log_key']}),
    ]:
        ledger.reject(verdict, about, add_node(4, node=fields))
    yield sound('new-nodes', 'New nodes break each of their rules.', ledger.accept(add_node(4, node={'name': '-' * 64})))


def most_nodes():
    learners = range(11, 1261, 10)
    full = genesis(learners=learners, threshold=1, stewards=stewards(A))
    room_for_one = remove_node(3, by=[A]), configuration([1, 2], learners)
    ledger = Ledger(genesis=full).reject('too_many_nodes', 'The network has 128 nodes.', add_node(4, by=[A]))
    yield sound('most-nodes', 'A network has at most 128 nodes, without the removed ones.',
                ledger.accept(*room_for_one, add_node(4, by=[A])))
    ledger = Ledger(*room_for_one, genesis=full)
    for number in range(1261, 2551, 10):
        ledger.accept(add_node(number, by=[A]), withdraw(by=[A]))
    ledger.reject('too_many_nodes', 'The agency has 255 nodes, of which 129 are removed.', add_node(2551, by=[A]))
    yield sound('most-nodes-of-agency', 'An agency has at most 255 nodes, with the removed ones.', ledger)


def changed_nodes():
    ledger = Ledger(add_node(11), withdraw())
    for action, make in [(2, lambda number: change_kind(number, VOTER)), (3, remove_node), (5, change_address)]:
        ledger.reject('unknown_node', f'Action {action} names no node.', make(9))
        ledger.reject('node_is_removed', f'Action {action} names a removed node.', make(11))
    ledger.reject('nothing_to_change', 'The node votes already.', change_kind(1, VOTER))
    ledger.reject('nothing_to_change', 'The node has this address.', change_address(1, node(1)['address']))
    for address in BAD_ADDRESSES:
        ledger.reject('node_not_well_formed', f'The address is {address!a}.', change_address(1, address))
    ledger.accept(change_address(1, '[::1]:65535'), withdraw())
    ledger.reject('nothing_to_change', 'The withdrawal has restored the address.', change_address(1, node(1)['address']))
    ledger.accept(remove_node(3), withdraw(), change_kind(3, LEARNER), configuration([1, 2], [3]))
    ledger.reject('agency_has_nodes', 'The agency has a learner.', remove_agency(C))
    ledger.accept(remove_node(3), remove_agency(C), configuration([1, 2]), remove_node(2), configuration([1]))
    ledger.reject('last_voter', 'The last voter would become a learner.', change_kind(1, LEARNER))
    ledger.reject('last_voter', 'The last voter would be removed.', remove_node(1))
    yield sound('changed-nodes', 'Changes of nodes break each of their rules, and the network shrinks to one voter.', ledger)
    ledger = Ledger(remove_node(3), remove_agency(C), withdraw())
    yield sound('voter-of-former-agency', 'A withdrawal restores the voter of an agency that was removed meanwhile.',
                ledger.reject('nothing_to_change', 'The node votes again.', change_kind(3, VOTER)))


def changes_under_way():
    ledger = Ledger(rules=2).reject('no_change_under_way', 'Nothing was decided.', withdraw())
    ledger.accept(add_node(11, VOTER))
    for draft in add_node(4), change_kind(9, VOTER), remove_node(2), change_address(2), withstand(1):
        ledger.reject('change_under_way', f'Action {draft.fields["action"]} must wait.', draft)
    ledger.accept(change_agency(E), configuration(learners=[11]), configuration([1, 2, 3, 11]))
    ledger.reject('too_late_to_withdraw', 'Both nodes of the agency vote.', withdraw())
    ledger.accept(configuration([2, 3, 11], [1]))
    ledger.reject('no_change_under_way', 'The old voter has become a learner, as decided.', withdraw())
    ledger.accept(change_kind(1, VOTER), configuration([2, 3], [1, 11]), withdraw())
    ledger.reject('nothing_to_change', 'The withdrawal has left the agency without a vote.', change_kind(1, LEARNER))
    yield sound('changes-under-way', 'A vote passes between the nodes of an agency, and other changes wait.', ledger)


def liars():
    ledger = Ledger().reject('too_few_voters', 'Three voters withstand no liar.', withstand(1))
    ledger.accept(add_node(4, VOTER), configuration(learners=[4]), configuration([1, 2, 3, 4]), withstand(1))
    ledger.reject('change_under_way', 'The new f is not in force yet.', add_node(11))
    ledger.accept(withdraw(), withstand(1), configuration([1, 2, 3, 4], f=1))
    ledger.reject('nothing_to_change', 'f is 1 already.', withstand(1))
    ledger.reject('too_few_voters', 'Four voters do not withstand two liars.', withstand(2))
    ledger.reject('too_few_voters', 'One of four voters would become a learner.', change_kind(4, LEARNER))
    ledger.reject('too_few_voters', 'One of four voters would be removed.', remove_node(4))
    yield sound('liars', 'There must always be more than 3f voters.',
                ledger.accept(add_node(11), configuration([1, 2, 3, 4], [11], f=1), remove_node(11)))
    seven = range(1, 8)
    yield sound('f-rises-and-falls', 'f goes from 0 to 2 and back to 1, one step at a time.',
                Ledger(withstand(2), configuration(seven, f=1), configuration(seven, f=2),
                       withstand(1), configuration(seven, f=1), genesis=genesis(7)))
    yield fails_at('configuration_no_step', 'f-jumps', 'f goes from 0 to 2 at once.', Ledger(withstand(2), genesis=genesis(7)),
                   configuration(seven, f=2))


def layouts():
    voters = [member(number, VOTER) for number in (1, 2, 3)]
    for name, about, draft in [
        ('label', 'The label of a configuration is wrong.', configuration().patched(message=flip(0))),
        ('short', 'A configuration lacks a byte.', configuration().patched(message=shorter)),
        ('long', 'A byte follows f.', configuration([1, 2, 3, 4], f=1).patched(message=longer)),
        ('empty', 'A configuration has no member.', configuration([])),
        ('129-members', 'A configuration has 129 members.', configuration(learners=range(11, 1271, 10))),
        ('no-voter', 'A configuration has only learners.', configuration([], [1, 2, 3])),
        ('unsorted', 'The members descend.', configuration(members=voters[::-1])),
        ('repeated', 'A member is listed twice.', configuration(members=voters + voters[-1:])),
        ('number-0', 'A member has the number 0.', configuration(changed={1: {'number': 0}})),
        ('kind-3', 'A member is of kind 3.', configuration(changed={1: {'kind': REMOVED}})),
        ('agency-empty', 'A member has an empty agency id.', configuration(changed={1: {'agency': ''}})),
        ('name-empty', 'A member has an empty name.', configuration(changed={1: {'name': ''}})),
        ('name-long', 'The name of a member has 65 characters.', configuration(changed={1: {'name': 'N' * 65}})),
        ('address-empty', 'A member has an empty address.', configuration(changed={1: {'address': ''}})),
        ('f-0', 'A configuration states that f is 0.', configuration().patched(message=longer)),
        ('f-a-third', 'f is a third of the voters.', configuration(f=1)),
    ]:
        yield fails_at('malformed_configuration', f'configuration-{name}', about, Ledger(rules=2), draft)
    yield fails_at('malformed_configuration', 'configuration-f-under-rules-1', 'Rules 1 know no configuration with f.',
                   histories.grown(), configuration([1, 2, 3, 4], f=1))


def steps():
    yield sound('configurations-without-change', 'Configurations repeat what is in force, under the old and the new decision.',
                Ledger(configuration(), add_node(4), configuration(decision=0), configuration(), configuration(decision=0),
                       configuration(learners=[4]), change_agency(E), configuration(learners=[4], decision=2)))
    for name, about, before, draft in [
        ('other-network', 'A configuration is of another network.', [], configuration(network=ZEROS)),
        ('no-decision', 'A configuration names an entry that is no decision.', [no_op()], configuration(decision=1)),
        ('earlier-decision', 'A step names the decision before the last one.', [add_node(4), change_agency(E)],
         configuration(learners=[4], decision=1)),
        ('step-under-genesis', 'A step names the genesis.', [add_node(4)], configuration(learners=[4], decision=0)),
    ]:
        yield fails_at('configuration_not_decided', f'configuration-{name}', about, Ledger(*before), draft)
    passing = [add_node(11, VOTER), configuration(learners=[11])]
    four = [add_node(4, VOTER), configuration(learners=[4]), configuration([1, 2, 3, 4])]
    for name, about, before, draft in [
        ('unknown-learner', 'A learner was never decided.', [], configuration(learners=[4])),
        ('voter-dropped', 'A voter is dropped without a decision.', [], configuration([1, 2])),
        ('voter-demoted', 'A voter that is to stay becomes a learner.', [], configuration([1, 2], [3])),
        ('learner-promoted', 'A decided learner gets a vote.', [add_node(4), configuration(learners=[4])],
         configuration([1, 2, 3, 4])),
        ('other-address', 'A node gets another address than the decided one.', [change_address(2)],
         configuration(changed={2: {'address': 'other.example:7000'}})),
        ('other-tls-key', 'A future voter learns with another TLS key.', passing[:1],
         configuration(learners=[11], changed={11: {'tls_key': b'\1' * 32}})),
        ('votes-at-once', 'A new node votes without having been a learner.', passing[:1], configuration([1, 2, 3, 11])),
        ('two-votes', 'One node gets a vote, and another loses it.', passing, configuration([2, 3, 11], [1])),
        ('withdrawn', 'A withdrawn decision is carried out.', [add_node(4), withdraw()], configuration(learners=[4])),
        ('f-not-decided', 'f rises without a decision.', four, configuration([1, 2, 3, 4], f=1)),
        ('f-dropped', 'f falls without a decision.', four + [withstand(1), configuration([1, 2, 3, 4], f=1)],
         configuration([1, 2, 3, 4])),
        ('f-and-members', 'f and the members change together.', four + [withstand(1)], configuration([1, 2, 3, 4], [11], f=1)),
    ]:
        yield fails_at('configuration_no_step', f'step-{name}', about, Ledger(*before), draft.with_header(rules=2))


GROUPS = new_nodes, most_nodes, changed_nodes, changes_under_way, liars, layouts, steps
