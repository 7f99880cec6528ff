"""What a release is asked about the eVisas that tour_visas.py has left."""
import json
import shlex

from tour_national import BORDER, STATE
from tour_visas import ASK_ISSUER, CATEGORY, CONSULATE, ISSUED, PASSPORT, case_about, day, number, publish, verify

ONLINE, OFFLINE = f'--linearizable {BORDER}', '--offline --trust visas/post/trust.json'


def verdict(ask, question, reason):
    """Leaves out where the status comes from."""
    said = ask(question, (0, 1), only=['verified', 'answer', 'reason', 'record_type', 'attributes', 'issuer', 'seal'],
               also=['entries'])
    assert said['reason'] == reason, said
    return said


def seals(ask):
    for post in (OFFLINE, ONLINE):
        for name in ISSUED:
            verdict(ask, f'{verify(name)} {post}', 'accepted' if name == 'valid' else name)
    printed = verdict(ask, f'{verify("valid", "visas/valid.pdf")} {ONLINE}', 'accepted')
    assert printed['seal']['terms']['category'] == CATEGORY, printed
    verdict(ask, f'verify visas/valid.seal --passport visas/other-passport.txt --on {day("valid")} {ONLINE}', 'other_document')


def records(ask):
    # For a suspended or revoked visa, release 0.6.0 gives the reason of another visa of the passport.
    for name in ISSUED:
        ask(f'{ASK_ISSUER} --on {day(name)} {STATE}', (0,) if name == 'valid' else (4,), without=['reason'])
    assert ask(publish('issued'), only=['attested', 'corrected', 'refused'])['attested'] == 0


def service(ask):
    def post(right, route, body):
        return ask(f'post /v1/{route} {shlex.quote(json.dumps(body))} state/tokens/may-{right}', (200,),
                   without=['evidence', 'origin', 'callWarnings', 'status', 'statusCode'])

    def answer(name):
        return post('visas', 'check-visas', {'passports': [PASSPORT], 'on': day(name)})['visas'][0]['answer']

    assert [answer(name) for name in ('valid', 'revoked', 'held')] == ['valid', 'ask_the_state', 'ask_the_state']
    post('cases', 'decide-case', {'id': case_about('held', post('cases', 'list-cases', {}))['id'], 'answer': 'accept'})
    assert answer('held') == 'valid'


def changes(ask):
    """The release's seals follow what a later program does to their records."""
    ask(f'records reinstate {number("suspended")} --yes {CONSULATE}')
    ask(f'records correct {number("valid")} --set stay_days=30 --yes {CONSULATE}')
    ask(f'records export {number("valid")} --as vds-nc --out new/visa.seal {CONSULATE}', only=[])
    ask(f'signer lists {STATE}', only=[])
    verdict(ask, f'{verify("suspended")} {ONLINE}', 'accepted')
    verdict(ask, f'{verify("valid")} {ONLINE}', 'revoked')
    verdict(ask, f'{verify("valid", "new/visa.seal")} {ONLINE}', 'accepted')


def ask_all(ask):
    """The state's service must be running."""
    for step in (seals, records, service, changes):
        step(ask)
