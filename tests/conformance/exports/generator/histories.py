"""Honest histories that several cases share."""
from .drafts import (SUSPENDED, VALID, add_node, answer_lookups, batch, change, change_address, change_agency, change_kind,
                     change_policy, configuration, new_tags, no_op, remove_agency, remove_node, renew_keys, status, tag,
                     withdraw, withstand)
from .ledger import Ledger
from .members import A, B, C, D, E, LEARNER, VOTER, budget, client, lookup_key, steward, stewards


def everything():
    """Each kind of entry and each action of a decision, under rules 0, 1 and 2. All are accepted by Ledger(rules=0)."""
    moved = {2: {'address': 'moved.example:7000'}}
    return [
        no_op(),
        batch(4, tags=[[tag(1, 1), tag(1, 2), tag(2, 1)], [tag()], [], [tag(3)]]),
        batch(issuer=B, record_type=2),
        status(change(0, successor=1), change(2, SUSPENDED)),
        add_node(4, VOTER),
        configuration(learners=[4]),
        configuration([1, 2, 3, 4]),
        change_address(2).with_header(term=2),
        configuration([1, 2, 3, 4], changed=moved),
        add_node(11),
        withdraw(),
        new_tags(1, 2).with_header(rules=1),
        change_agency(E, record_types=[3, 1], clients=[client(E, 2), client(E, 1)]),
        batch(issuer=E, record_type=3),
        renew_keys(A, 1, 2, by=[A]),
        batch(key_id=2),
        status(change(2, VALID), change(3, successor=8), key_id=2),
        answer_lookups(B, keys=[lookup_key(1), lookup_key(2), lookup_key(1, 2)], budgets=[budget(), budget(asker=A)], by=[B]),
        change_policy(granularity=30, stewards=stewards(A, B, C) + [steward(D)], threshold=3, by=[A, B, D]),
        change_agency(E, standing=2, by=[A, B, C]),
        status(change(6), issuer=E),
        change_policy(by=[A, B, C]),
        remove_agency(E),
        add_node(13),
        configuration([1, 2, 3, 4], [13], changed=moved),
        withstand(1),
        configuration([1, 2, 3, 4], [13], changed=moved, f=1),
        change_kind(13, VOTER),
        configuration([1, 2, 3, 4, 13], changed=moved, f=1),
        configuration([1, 2, 4, 13], [3], changed=moved, f=1),
        remove_node(3),
        configuration([1, 2, 4, 13], changed=moved, f=1),
        add_node(21, LEARNER),
        configuration([1, 2, 4, 13], [21], changed=moved, f=1),
        batch(300),
        status(change(9, SUSPENDED), change(256), change(309)),
    ]


def small():
    """Attestation 0 is revoked, and 1 is valid."""
    return Ledger(no_op(), batch(), status(change(0)))


def grown():
    """Node 4 is decided in entry 2, learns from entry 3 on, and votes from entry 4 on."""
    return Ledger(no_op(), add_node(4, VOTER), configuration(learners=[4]), configuration([1, 2, 3, 4]))


def no_ops(count):
    return Ledger(*[no_op()] * count)
