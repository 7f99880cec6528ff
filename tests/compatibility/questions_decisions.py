"""What a release is asked about the decisions and the audit's state that tour_decisions.py has left."""
import json

from tour_decisions import AUDIT_STATE, CONTINUED_AUDIT, DRAFT, EAST, EAST_CLERK, HILL_TOWN, NUMBER, publish
from tour_national import STATE, clerk
from workplace import read

LIST_SUSPENSIONS = f'ledger list --kind suspension {AUDIT_STATE}'


def causes(ask, office, expected):
    record = f'{NUMBER["suspended"]} {office}'
    assert ask(f'records show {record}')['causes'] == expected
    assert ask(f'records reinstate {record} --yes', (2,))['error']['reason'] == 'several_causes'
    for cause in expected:
        status = ask(f'records reinstate {record} --cause {cause} --yes')['status']
        assert status == ('valid' if cause == expected[-1] else 'suspended')


def held_row(ask, office, name):
    (refusal,) = ask(f'{publish(name)} {office}', (2,))['refusals']
    assert refusal['reason'] == 'needs_decision', refusal
    assert ask(f'{publish(name)} --decide valid {office}')['attested'] == 1


def lost_batch(ask):
    """It is dismissed at the end, because it would hold the row of the next question, too."""
    (batch,) = ask(f'records waiting {EAST}')['held']
    held_row(ask, EAST, 'lost')
    assert not ask(f'records waiting --dismiss {batch["item"]} --yes {EAST}')['held']


def publications(ask, office):
    # The newest ones are by the user who runs the test.
    listed = {one['name']: one for one in ask(f'records publications {office}', without=['by'])['publications']}
    assert listed['undone.csv']['state'] == 'undone', listed
    assert ask(f'records show {NUMBER["undone"]} {office}')['status'] == 'revoked'
    assert ask(f'records undo {listed["to-undo.csv"]["publication"]} --yes {office}')['revoked'] == 1
    # A row of an undone table may come again. One that a clerk has revoked may not.
    assert ask(f'{publish("undone")} {office}')['attested'] == 1
    assert ask(f'{publish("forged")} {office}')['attested'] == 0


def drafts(ask):
    for who, is_author in ((EAST_CLERK, True), (clerk('ana'), True), (clerk('ben'), False)):
        assert (DRAFT in [one['text'] for one in ask(f'records drafts {who}')['drafts']]) == is_author


def audit(ask):
    """An audit that cannot read its state gives the same result, but replays from the first entry."""
    said = ask(f'{CONTINUED_AUDIT} --number 0', also=['replayed', 'last_full_replay'])
    assert said['replayed']['first_entry'] == json.loads(read('decisions/report.json'))['entries'] + 1, said['replayed']


def audit_index(ask):
    """Only the stored index can answer these, because they name no node. Returns the list of suspensions."""
    listed = ask(LIST_SUSPENSIONS, only=['matches', 'entries'], also=['entries'])
    ask(f'ledger show {listed["entries"][0]["entry"]} {AUDIT_STATE}', without=['audited'])
    return listed


def continued_audit_index(ask, earlier):
    """The continued audit has added the later entries, and still knows the earlier ones."""
    assert ask(LIST_SUSPENSIONS, only=['matches'])['matches'] > earlier['matches']
    suspension = earlier['entries'][0]
    question = f'--number {suspension["changes"][0]["attestation"]} --at 2020-01-01'
    (status,) = ask(f'{CONTINUED_AUDIT} {question}', only=['statuses'], without=['known_until'])['statuses']
    assert suspension['entry'] in [one['entry'] for one in status['history']], status


def ask_all(ask):
    suspensions = audit_index(ask)
    audit(ask)
    continued_audit_index(ask, suspensions)
    drafts(ask)
    lost_batch(ask)
    causes(ask, EAST, ['restore', 'lost', 'court_order'])
    causes(ask, HILL_TOWN, ['lost', 'court_order'])
    ask(f'clerk rule revoke --off {STATE}')
    for office in (EAST, HILL_TOWN):
        assert 'repeated.csv' in [one['name'] for one in ask(f'records waiting {office}')['refused']]
        held_row(ask, office, 'repeated')
        publications(ask, office)
