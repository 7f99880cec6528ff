"""What a release is asked about its own stored data when it is added. Later versions get the same questions."""
import glob
import json
import re
import shlex

import questions_national
import questions_upgraded
from tour_federation import FEDERATION, LARGE, LARGE_ROWS, LARGE_TABLE, STATES
from tour_members import OPERATOR
from tour_offices import AGENCY, BRANCH, BRANCH_BIRTHS, BRANCH_TABLE, clerk
from tour_records import AUDITOR, BIRTHS, KAN, LOOK_UP, NAMESAKE, REGISTRAR, TABLES, UTF_16_PASSPHRASE, VERIFIER, table
from tour_servers import MIRROR, OFFICE
from tour_service import SERVE
from workplace import PHL, THA, UNHCR, UNTIDY_PASSPHRASE, VOTERS, profile, read, steward

# Wording and advice are not promised. Nor is how old something is at the moment, or the version of the program.
NOT_KEPT = {'sentence', 'part', 'message', 'says', 'details', 'detail', 'decision', 'who_must_sign', 'warnings', 'odd',
            'age_seconds', 'version', 'received_bytes', 'unsearchable', 'follows', 'not_confirmed'}
# Elections add entries and make clients send again, so these differ from run to run once the nodes have started.
MOVING = {'replayed', 'last_full_replay',
          'entries', 'accepted_entries', 'newest_entries', 'root', 'head', 'head_size', 'signed_by', 'entry_index', 'as_of_index',
          'decided_at', 'in_force_at', 'bytes', 'heads', 'existing'}
TIME = re.compile(r'\d{4}-\d\d-\d\d \d\d:\d\d:\d\d UTC')


class Interview:
    def __init__(self, stored):
        self.stored, self.lines, self.left_out = stored, [], NOT_KEPT

    def stable(self, value, left_out):
        if isinstance(value, list):
            return [self.stable(inner, left_out) for inner in value]
        if not isinstance(value, dict):
            return value
        return {key: self.stable(inner, left_out) for key, inner in value.items()
                if key not in left_out and not (TIME.fullmatch(str(inner)) and inner >= self.stored.began)}

    def ask(self, question, codes=(0,), without=(), also=(), only=None):
        """Keeps the answer `without` some fields, `also` with some that are usually left out, or `only` some of the top level."""
        result = self.stored.ask(question)
        assert result.code in codes, f'{question}: exit {result.code}\n{result.out}{result.err}'
        said = self.stable(result.objects, self.left_out.union(without).difference(also))
        if only is not None:
            said = [{key: one[key] for key in only if key in one} for one in said]
        self.lines.append(json.dumps({'ask': question, 'exit': result.code, 'said': said},
                                     ensure_ascii=False, separators=(',', ':')))
        return result.json if result.objects else None


def registrar(agency):
    return profile(agency, 'registrar') + f' --passphrase-file {UNTIDY_PASSPHRASE}' * (agency == UNHCR)


def papers():
    return [file for file in sorted(glob.glob('papers/*')) if not file.endswith('.credential')]


def without_nodes(ask):
    """Returns the question for every status."""
    audit = ask('audit --bundle export --trust trust.json --number 0 --number 1')
    ask('audit --bundle export --trust trust.json --resume interrupted')
    for node in sorted(glob.glob('network/*/node*/node.toml')):
        folder = 'new/' + '-'.join(node.split('/')[1:3])
        ask(f'export --node {node} --out {folder}')
        ask(f'files {folder}/tile')
        ask(f'audit --bundle {folder} --trust trust.json')
    of_further_offices = min(record['attestation_number'] for record in ask(f'records find Family {BRANCH}')['records'])
    for entry in reversed(audit['newest_entries']):
        if 'record_type' in entry and entry['agency'] in (THA, PHL):
            for number in range(entry['first_attestation'], entry['first_attestation'] + entry['count']):
                if number < of_further_offices:
                    ask(f'records find --attestation {number} {registrar(entry["agency"])}', (0, 2))
    for paper in papers():
        ask(f'verify {paper} --offline --trust network/{PHL}/verifier/trust.json', range(5))
    for credential in sorted(glob.glob('papers/*.credential')):
        ask(f'present {credential}')
    ask('verify papers/offline --offline --trust network/trust.json', range(5))
    ask('evidence verify evidence/evidence --trust evidence/trust.json')
    ask(f'journal show journal --trust trust.json --head network/{PHL}/verifier/client.toml.journals')
    ask('journal show journal.file --trust trust.json')
    ask('node restore backups/node --to new/node --passphrase-file passphrase')
    ask('files new/node')
    ask(f'node restore backups/authority --to new/authority --passphrase-file {UTF_16_PASSPHRASE}')
    ask('files new/authority')
    ask(f'audit --bundle witnessed/export --witness {read("witnessed/key")}', only=['agrees', 'entries', 'witnesses'])
    ask('publish tables/births_tha.csv --mapping tables/proposed.toml --check', (0, 2))
    ask(f'publish {table("chips")} --check')

    statuses = 'status ' + ' '.join(map(str, range(audit['attestations'])))
    ask(f'start symbolond --config {MIRROR}')
    ask(f'await status 0 --profile network/{THA}/verifier/mirror.toml')
    ask(f'{statuses} --profile network/{THA}/verifier/mirror.toml')
    return statuses


def snapshot(ask):
    """Each paper was valid when its code was made."""
    for paper in ('valid', 'suspended', 'revoked', 'of-second-office'):
        ask(f'verify papers/{paper} --offline --trust snapshot/trust.json', (0, 1))
    ask('sync --from snapshot --out new/snapshot')


def vault_with_clerks(ask):
    """Returns the request that waits for an approval."""
    for command in ('clerk list', 'log show', 'records letterhead', 'records find Rakthai'):
        ask(f'{command} {BRANCH}')
    ask('log check branch/log.jsonl')
    ask(f'records find 401 --profile network/{THA}/closed-south/client.toml')
    (waiting,) = ask(f'clerk requests {BRANCH}')['requests']
    return waiting['request']


def federation_without_nodes(ask):
    for agency in STATES:
        ask(f'export --node {FEDERATION}/{agency}/node/node.toml --out new/{agency}')
    ask(f'audit --bundle new/{STATES[-1]} --trust large/snapshot/trust.json')
    for paper in ('before-tolerance', 'valid', 'revoked'):
        ask(f'verify large/{paper} --offline --trust large/snapshot/trust.json', (0, 1))
    # By number, personal number and names.
    for words in (1, LARGE_ROWS, 705000, 'Kilo Muna', 'Corrected', 'Jaidee'):
        ask(f'records find {words} {LARGE}')
    ask(f'records find 7000 {LARGE}', (2,))


def with_nodes(ask, statuses):
    for agency in VOTERS:
        ask(f'{statuses} --linearizable {profile(agency, "verifier")}')
    ask(f'member list {OPERATOR}')
    ask(f'audit {AUDITOR} --since report.json')
    ask(f'audit {AUDITOR} --since export/head')
    ask(f'journal show {AUDITOR} --head journal.file')
    for paper in papers():
        ask(f'verify {paper} --linearizable {VERIFIER}', (0, 1))
    ask(f'holder report papers/corrected.credential {VERIFIER}', (1,))
    # No row may seem to have changed: records keep their canonical form.
    for name, agency in TABLES.items():
        ask(f'publish {table(name)} {registrar(agency)}')

    restored = f'--profile network/{THA}/registrar/to-restore.toml'
    ask(f'records restore backups/vault --backup-passphrase-file passphrase {restored}')
    ask(f'publish {table("births_tha")} --check --correct {restored}')
    for name, number in BIRTHS.items():
        ask(f'records show {number} {restored}', (2,) if name == 'erased' else (0,))
    ask(f'records export {BIRTHS["valid"]} --out new/restored.credential {restored}')
    ask(f'holder report new/restored.credential {VERIFIER}')


def backup_of_a_locked_vault(ask):
    """The answers do not tell whether the restored vault needs its passphrase."""
    restored = f'--profile network/{UNHCR}/registrar/to-restore.toml --passphrase-file {UNTIDY_PASSPHRASE}'
    ask(f'records restore backups/locked-vault --backup-passphrase-file {UTF_16_PASSPHRASE} {restored}', only=['lost'])
    said = ask(f'publish {table("protection_status_unhcr")} --check --correct {restored}', only=['rows', 'unchanged'])
    assert said['unchanged'] == said['rows'], said


def going_on(ask):
    ask(f'{LOOK_UP} registration {KAN}')
    ask(f'{LOOK_UP} registration {NAMESAKE} birth_date=2023-01-06', (4,))
    ask(f'{LOOK_UP} registration --table tables/people.csv --answers tables/answers.csv')
    ask(f'lookup issuing_state=VNM document_number=X9014002 --issuer {PHL} --type travel_document --by document '
        f'--purpose registration --linearizable {profile(THA, "verifier")}')
    ask(f'publish tables/later/births.csv --mapping tables/later/births.mapping.toml {REGISTRAR}')
    ask(f'{LOOK_UP} registration {NAMESAKE} birth_date=2023-01-22')
    ask(f'journal show {AUDITOR} --head journal.file')
    ask(f'records reinstate {BIRTHS["suspended"]} --yes {REGISTRAR}')
    ask(f'verify papers/suspended --linearizable {VERIFIER}')
    ask(f'present papers/valid.credential --disclose given_name --full --out new/full {VERIFIER}')
    ask('verify new/full --offline --trust trust.json')
    ask(f'records export {BIRTHS["reinstated"]} --as sd-jwt --out new/sd-jwt {REGISTRAR}')
    ask(f'signer lists {REGISTRAR}')
    ask(f'verify new/sd-jwt {profile(THA, "verifier")}')
    ask(f'records certificate {BIRTHS["valid"]} --language th --templates templates --out new/certificate.pdf {REGISTRAR}')
    ask(f'records correct {BIRTHS["valid"]} --set birth_place=Elsewhere --yes {REGISTRAR}')
    ask(f'verify papers/printed --linearizable {VERIFIER}', (1,))

    ask(f'member sign proposals/remove --yes {steward(PHL)}')
    ask(f'member submit proposals/remove {OPERATOR}')
    ask('start ' + ' '.join(OFFICE))
    ask(f'await records export BGD99R0000002 --out new/queued.credential {REGISTRAR}')
    ask(f'records show BGD99R0000002 {REGISTRAR}')
    ask(f'audit {AUDITOR} --since report.json')


def second_office(ask, request):
    ask(f'network list-offices {AGENCY}')
    ask(f'client list {AGENCY}', without=['nodes'])
    ask('await status 0 --profile post/client.toml')
    ask(f'status 0 --profile network/{THA}/clients/profiles/lost/client.toml', (3,))
    ask(f'await status 0 --linearizable {BRANCH}')
    (refused, *_) = ask(f'records waiting {BRANCH}')['refused']
    ask(f'records waiting --refused {refused["id"]} --out new/refused {BRANCH}')
    ask(f'publish {BRANCH_TABLE} {BRANCH}')
    ask(f'{LOOK_UP} registration {NAMESAKE} birth_date=2023-01-15')
    ask(f'clerk approve {request} --yes {clerk("ben")}')
    ask(f'records show {BRANCH_BIRTHS["to revoke"]} {BRANCH}')
    ask(f'records revoke {BRANCH_BIRTHS["valid"]} --yes {clerk("ana")}', range(1, 4))
    ask(f'log export --out new/log.jsonl {BRANCH}')
    ask('log check new/log.jsonl --since branch/log.jsonl')
    ask(f'sync {VERIFIER} --out snapshot')


def stored_replies(ask):
    ask(f'start {SERVE}')
    for route, body in json.loads(read('branch/requests.json')):
        # A certificate's code is signed anew.
        said = ask(f'post /v1/{route} {shlex.quote(json.dumps(body))}', (200,), without=['code', 'statusAgeSeconds'])
        assert said['repeated'], said
    assert ask('post /v1/find \'{"recordType": "birth", "number": "601"}\'', (200,))['status'] == 'STATUS_VALID'


def federation(ask):
    ask(f'network up {FEDERATION}')
    assert ask(f'member list {profile(THA, "operator", FEDERATION)}')['liars_tolerable'] == 1
    ask(f'member show {FEDERATION}/admission {profile(THA, "operator", FEDERATION)}', (0, 1))
    # Every row is found in the large vault, and is unchanged.
    assert ask(f'publish {LARGE_TABLE} {LARGE}')['attested'] == 0
    ask(f'publish tables/later/births.csv --mapping tables/later/births.mapping.toml {LARGE}')
    ask(f'records find 980000000021 {LARGE}')
    ask(f'records suspend {LARGE_ROWS} --yes {LARGE}')
    for agency, paper in zip(STATES[1:], ('before-tolerance', 'valid', 'revoked')):
        ask(f'verify large/{paper} --linearizable {profile(agency, "verifier", FEDERATION)}', (0, 1))
    ask(f'audit {profile(THA, "auditor", FEDERATION)} --since large/report.json')
    ask(f'kill {FEDERATION}')


def answers(stored):
    interview = Interview(stored)
    statuses = without_nodes(interview.ask)
    snapshot(interview.ask)
    request = vault_with_clerks(interview.ask)
    federation_without_nodes(interview.ask)
    interview.left_out = NOT_KEPT | MOVING
    federation(interview.ask)
    interview.ask('network up network')
    with_nodes(interview.ask, statuses)
    backup_of_a_locked_vault(interview.ask)
    second_office(interview.ask, request)
    stored_replies(interview.ask)
    going_on(interview.ask)
    questions_national.ask_all(interview.ask)
    questions_upgraded.ask_all(interview.ask)
    return interview.lines
