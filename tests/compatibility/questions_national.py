"""What a release is asked about its shared vault, its notices, its named tokens and its wallet credential."""
import json
import os
import shlex

import questions_cases
import questions_decisions
import questions_lists
import questions_mappings
import questions_visas
from tour_national import ASK_WALLET, BORDER, PARTNER, SERVE_STATE, STATE, clerk, notice_about
from workplace import NATIONAL, PHL, THA, profile

REFUSED = range(1, 4)


def offices(ask):
    # This comes first, because later versions may log more reads.
    ask(f'log show --lines 1000 {STATE}')
    ask(f'clerk offices {STATE}')
    ask(f'clerk list {STATE}')
    ask(f'clerk overview {clerk("chief")}')
    for office in ('N1', 'N', 'S'):
        numbers = [one['number'] for one in ask(f'records find Rakthai --type birth --office {office} {STATE}')['records']]
        assert ('B1-HIDDEN' in map(str.upper, numbers)) == (office == 'N1'), numbers
    assert ask(f'records show B1-Hidden {clerk("ana")}')['restricted']
    ask(f'records show B1-Hidden {clerk("sam")}', REFUSED)
    ask(f'records suspend B1-Plain --yes --office S {STATE}', REFUSED)
    ask(f'records certificate B1-Plain --out new/refused.pdf --office S {STATE}', REFUSED)
    ask(f'records correct B1-Merged --set birth_place=Elsewhere --yes --office W {STATE}')
    ask(f'records waiting --office N1 {STATE}')


def notices(ask):
    ask(f'notices partners {STATE}')
    listed = ask(f'notices list --all {STATE}')
    for name in ('Dead', 'Abroad'):
        assert ask(f'records show B1-{name} {STATE}')['deceased']
        ask(f'notices show {notice_about(name, listed)} {STATE}')
    ask(f'notices undo {notice_about("Dead", listed)} --yes --office N1 {STATE}')
    assert ask(f'records show B1-Dead {STATE}')['status'] == 'valid'
    undecided = notice_about('Undecided', listed)
    (match,) = ask(f'notices show {undecided} --office N1 {STATE}')['records']
    ask(f'notices confirm {undecided} --attestation {match["attestation_number"]} --yes --office N1 {STATE}')
    # The partner opens the files that the release has written for it.
    ask(f'move {NATIONAL}/{THA}/registrar/notices/outbox/{PHL} {NATIONAL}/{PHL}/registrar/notices/inbox')
    taken = ask(f'notices exchange {PARTNER} --passphrase-file state/passphrase')['in']
    assert 'received' in [one['outcome'] for one in taken], taken


def wallet(ask):
    assert ask(f'wallet state/wallet {ASK_WALLET} {BORDER}')['holder_signed']
    ask(f'records reissue B1-Holder --yes {STATE}')
    # This verifier has fetched no status list yet.
    ask(f'wallet state/wallet {ASK_WALLET} {profile(THA, "verifier", NATIONAL)}', (1,))


def tokens(ask):
    def post(token, route, body, codes):
        return ask(f'post /v1/{route} {shlex.quote(json.dumps(body))} state/tokens/{token}', codes)

    (waiting,) = [one for one in ask(f'clerk requests {STATE}', without=['shown'])['requests'] if one['act'] == 'revoke']
    ask(f'clerk approve {waiting["request"]} --yes {clerk("ben")}')
    ask(f'start {SERVE_STATE}')
    for token in sorted(os.listdir('state/tokens')):
        assert bool(ask(f'rights state/tokens/{token}')['routes']) == (token != 'removed'), token
    hidden = {'recordType': 'birth', 'number': 'B1-Hidden'}
    post('south', 'find', hidden, (404,))
    record = {'attestationNumber': post('may-find', 'find', hidden, (200,))['attestationNumber']}
    assert post('may-revoke', 'revoke', record, (400,))['reason'] == 'approval_needed'
    late = post('south', 'find', {'recordType': 'birth', 'number': 'B1-Late'}, (200,))
    record = {'attestationNumber': late['attestationNumber']}
    assert post('south', 'suspend', record, (400,))['reason'] == 'other_office'
    post('exempt', 'revoke', record, (200,))


def ask_all(ask):
    ask(f'network up {NATIONAL}')
    for step in (offices, notices, wallet, tokens, questions_cases.finish_requests, questions_decisions.ask_all,
                 questions_visas.ask_all, questions_cases.ask_all, questions_lists.ask_all, questions_mappings.ask_all):
        step(ask)
    ask(f'log export --out new/state.jsonl {STATE}', without=['lines'])
    ask('log check new/state.jsonl --since state/log.jsonl', without=['lines'])
    ask(f'kill {NATIONAL}')
