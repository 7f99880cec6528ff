"""What OpenCRVS registers, corrects, revokes and reinstates arrives on the ledger, whatever happens in between."""
import concurrent.futures
import contextlib
import datetime
import json
import os
import random
import shutil
import sqlite3
import struct
import subprocess
import time
import unittest
import uuid

from leaks import assert_no_leaks, tapping
from mirror_test import WALL_CLOCK
from network import (BIN, ONE_NODE, SAMPLES, Clock, Network, contents, long_test, preloading, symbolon, wait_for_text, wait_until,
                     write_births)
from opencrvs import (ADDS_SEAL, CLIENT, CORE_REINSTATE, CORE_REVOKE, FOUNDLING, REINSTATE, REMOVES_SEAL, REVOKE, SCOPES, SECRET,
                      WITHOUT_SEALED, Conflict, OpenCrvs, post)
from web_test import free_port, open_web_port

ISSUER = 'THA-DOPA'
NUMBER = 'BGD99R00000{:02}'.format
EVENTS = json.loads((SAMPLES / 'opencrvs_birth_events.json').read_text())
BIRTH = EVENTS[0]['actions'][1]['declaration']
DEATH = {'deceased.name': {'firstname': 'Ana', 'surname': 'Reyes'}, 'deceased.gender': 'female', 'deceased.dob': '1935-01-01',
         'eventDetails.date': '2024-08-19'}
PLACES = (SAMPLES / 'office.toml').read_text().partition('[places]')[2]
PERSONAL = ['Ayesha Siddika', 'AYESHA<SIDDIKA', 'Tanveer', 'TANVEER', 'Marie-Thérèse', "D'Rozario", 'Sumaiya', 'SUMAIYA', NUMBER(1), NUMBER(10)]


class Office(unittest.TestCase):
    def setUp(self):
        self.net = Network(ONE_NODE.replace('["birth"]', '["birth", "death"]'))
        self.net.__enter__()
        self.addCleanup(self.net.__exit__)
        self.registrar = self.net.profile(ISSUER, 'registrar')
        self.log = self.net.folder / 'office.log'
        self.process = None
        self.addCleanup(self.kill)

    def start(self, *arguments, env=None):
        with self.log.open('ab') as log:
            self.process = subprocess.Popen([BIN / 'symbolon', '--json', 'office', '--profile', self.registrar, *arguments],
                                            stdout=log, stderr=log, env={**os.environ, **(env or {})})

    def kill(self):
        if self.process:
            self.process.kill()
            self.process.wait()

    def reason(self, presentation):
        return symbolon('verify', presentation, '--linearizable', '--profile', self.net.profile(ISSUER, 'verifier')).json['reason']

    def standing(self, number):
        """Of each version in the vault, the newest first."""
        found = self.net.records(ISSUER, 'find', number)
        return [record['standing'] for record in found.json.get('records', [])]

    def published(self, *numbers):
        wait_until(lambda: all(self.standing(n)[:1] == ['published'] for n in numbers), f'{numbers} on the ledger')


class WithRegistry(Office):
    def setUp(self):
        super().setUp()
        self.port = free_port()
        self.url = f'http://127.0.0.1:{self.port}'
        self.crvs = OpenCrvs(self.net.folder, self.url)
        self.addCleanup(self.crvs.close)
        self.net.must('signer', 'new', '--profile', self.registrar)
        secret = self.net.folder / 'opencrvs.secret'
        secret.write_text(SECRET + '\n')
        secret.chmod(0o600)
        profile = self.registrar.read_text()
        self.registrar.write_text('status_lists = "https://registry.example/status"\n' + profile)
        self.config = self.net.folder / 'office.toml'
        self.config.write_text(f'''
listen = "127.0.0.1:{self.port}"
[opencrvs]
auth = "{self.crvs.url}/auth"
events = "{self.crvs.url}/api/events"
client_id = "{CLIENT}"
client_secret_file = "opencrvs.secret"
keep_years = 100
time_zone = "Asia/Dhaka"
[places]{PLACES}''')
        self.settings = self.config.read_text()
        self.captured = self.net.folder / 'captured'
        self.start_registry()

    def start_registry(self):
        self.start('--config', self.config, env=tapping(self.captured))

    def restart_with(self, more_settings):
        self.kill()
        self.config.write_text(self.settings + more_settings)
        self.start_registry()

    def configure(self, lines):
        """Gives [opencrvs] these further settings, in place of earlier ones."""
        self.config.write_text(self.settings.replace('[opencrvs]\n', f'[opencrvs]\n{lines}\n'))

    def page(self):
        return subprocess.run(['curl', '-s', self.url + '/'], capture_output=True, check=False).stdout.decode()

    def settle(self):
        wait_until(lambda: 'that wait: 0\n' in self.page(), 'an empty queue')

    def status(self, number):
        return self.net.records(ISSUER, 'show', number).json['status']

    def sync(self, *more, code=0):
        done = symbolon('office', 'sync', '--config', self.config, '--profile', self.registrar, *more)
        self.assertEqual(done.code, code, done.out + done.err)
        return {key: value for key, value in done.json.items() if value and key not in ('ok', 'checked_only')}

    def act(self, number, *kinds):
        """Actions of a sample event, by their types."""
        event = EVENTS[number - 1]
        for action in event['actions']:
            if action['type'] in kinds:
                self.crvs.act(event, action)

    def register(self, *numbers):
        for number in numbers:
            self.act(number, 'CREATE', 'NOTIFY', 'DECLARE', 'REGISTER')

    def paper(self, header: str = '', **subject):
        request = {'issuerDid': 'did:web:x', 'credentialData': {'type': ['VerifiableCredential'], 'credentialSubject': subject}}
        return post(self.url + '/credentials/paper', self.crvs.token(), request, header)

    def printed(self, code):
        verifier = self.net.profile(ISSUER, 'verifier')
        shutil.rmtree(verifier.with_name('statuslists'), ignore_errors=True)
        return symbolon('verify', code, '--profile', verifier).json['reason']


class Registry(WithRegistry):
    def test_every_event_ends_as_it_should(self):
        self.register(1, 2, 3)
        self.published(NUMBER(1), NUMBER(2), NUMBER(3))
        certificate = self.net.present(ISSUER, NUMBER(3), 'given_name')
        self.assertEqual(self.reason(certificate), 'accepted')

        # The program is killed when it has just answered, and then again and again while it works.
        self.act(3, 'REQUEST_CORRECTION', 'APPROVE_CORRECTION')
        self.register(4, 8, 9, 10)
        self.kill()
        self.crvs.log_clients_out()
        for moment in (0.1, 0.4, 0.15, 0.3, 0.2):
            self.start_registry()
            time.sleep(moment)
            self.kill()
        self.start_registry()
        self.published(NUMBER(4), NUMBER(10))
        wait_until(lambda: self.reason(certificate) == 'replaced', 'the correction')
        revoked = self.net.present(ISSUER, NUMBER(10), 'given_name')

        # Our network is away, and no registrar waits for it.
        self.net.must('network', 'down', self.net.path)
        self.register(5, 6, 7)
        for kind in ('MARK_AS_DUPLICATE', 'ARCHIVE'):
            self.assertRaises(Conflict, self.crvs.act, EVENTS[9], {'type': kind})
        self.act(10, 'PRINT_CERTIFICATE', 'CUSTOM')
        wait_until(lambda: self.paper(rn=NUMBER(10), gn='Sumaiya', fn='Islam', dob='2024-04-22')[0] == 409, 'the end of its codes')
        wait_until(lambda: post(self.url + '/', self.crvs.token(), {})[0] == 404 and '"ok":false' in self.log.read_text(), 'a remark')
        self.net.must('network', 'up', self.net.path)
        self.published(*map(NUMBER, (5, 6, 7)))
        wait_until(lambda: self.reason(revoked) == 'suspended', 'the revocation')

        # All triggers come once more, in another order.
        again = [(event, action['type']) for event in self.crvs.events.values() for action in event['actions'] if 'originalActionId' in action]
        random.Random(1).shuffle(again)
        for event, action in again:
            self.crvs.trigger(event, action)
        self.act(1, 'PRINT_CERTIFICATE')
        wait_until(lambda: 'that wait: 1\n' in self.page(), 'only the event that nobody has decided')

        # Eight registrations and one correction. Events 8 and 9 were never registered.
        self.assertEqual(self.net.audit(ISSUER).json['attestations'], 9)
        self.assertEqual([self.standing(NUMBER(n)) for n in (8, 9)], [[], []])
        self.assertEqual(self.reason(revoked), 'suspended')
        self.check_paper()
        self.check_leaks()

    def check_paper(self):
        status, credential = self.paper(rn=NUMBER(3), gn='Tanvir', fn='Hossain', dob='2024-02-01')
        self.assertEqual(status, 200, credential)
        self.assertEqual(len(credential.split('.')), 3)
        self.assertEqual(credential.count('~'), 5)  # four disclosures
        # The old name, a revoked record, and one that nobody has registered.
        self.assertEqual(self.paper(rn=NUMBER(3), gn='Tanveer')[0], 503)
        self.assertEqual(self.paper(rn=NUMBER(10), gn='Sumaiya', fn='Islam', dob='2024-04-22')[0], 409)
        self.assertEqual(self.paper(rn='1')[0], 503)
        # The day of ten wrong requests began with this test.
        status, seconds = [self.paper('Retry-After', rn=NUMBER(3), gn='Tanveer') for _ in range(10)][-1]
        self.assertEqual(status, 429)
        self.assertIn(int(seconds), range(80_000, 86_401))

    def check_leaks(self):
        self.net.must('network', 'down', self.net.path)
        sent = self.captured.read_bytes()
        self.assertIn(b'symbolon.v1.Publishing', sent, 'the tap does not see requests')
        looked_at = {'what was sent to the node': sent, 'the log': self.log.read_bytes(), **contents(self.net.path)}
        assert_no_leaks(PERSONAL, looked_at)

    def test_a_stop_answers_the_trigger_that_waits(self):
        self.settle()
        with contextlib.closing(sqlite3.connect(self.registrar.with_name('records.vault'), isolation_level=None)) as other, \
                concurrent.futures.ThreadPoolExecutor() as callers:
            other.execute('BEGIN IMMEDIATE')
            token = self.crvs.token(userType='user', eventId=EVENTS[0]['id'], actionId='a')
            answer = callers.submit(post, self.url + '/trigger/events/birth/actions/REGISTER', token, {})
            time.sleep(1)
            self.process.terminate()
            wait_until(lambda: not self.page(), 'the port to close')
            other.execute('COMMIT')
            self.assertEqual((answer.result()[0], self.process.wait()), (200, 0))

    def test_a_revocation_suspends_until_it_is_undone(self):
        self.registrar.write_text(self.registrar.read_text().replace('https://registry.example/status', open_web_port(self.net) + '/statuslists'))
        self.kill()
        self.configure('ignore_actions = ["ISSUE_CERTIFIED_COPY"]')
        self.start_registry()
        numbers = plain, by_hand, rejected, late, unseen = 'QWKZHTRMBXPA', 'A1', 'A2', 'A3', 'A4'
        events = {number: self.crvs.register(number, BIRTH) for number in numbers[:4]}
        self.settle()
        paper = lambda number: self.paper(rn=number, gn='Ayesha', fn='Rahman', dob='2023-08-05')
        code = self.net.folder / 'code'
        code.write_text(paper(plain)[1])

        self.net.records(ISSUER, 'suspend', by_hand, '--yes')
        self.assertEqual(paper(by_hand)[0], 409)

        self.crvs.office = None
        events[unseen] = self.crvs.register(unseen, {**BIRTH, 'child.dob': '2021-02-17'})  # a suspended child's double would wait
        self.crvs.office = self.url
        self.crvs.custom(events[late], REVOKE, 'Requested')
        self.crvs.custom(events[rejected], REVOKE, 'Rejected')
        self.crvs.custom(events[rejected], 'ISSUE_CERTIFIED_COPY')
        for number in (plain, by_hand, unseen):
            self.crvs.custom(events[number], REVOKE)
        wait_until(lambda: 'that wait: 1\n' in self.page(), 'all but the request')
        self.assertEqual([self.status(number) for number in numbers[:4]], ['suspended', 'suspended', 'valid', 'valid'])
        self.assertEqual(self.standing(unseen), [])
        self.assertEqual([paper(number)[0] for number in numbers], [409, 409, 200, 200, 409])
        wait_until(lambda: self.printed(code) == 'suspended', 'new status lists')
        self.crvs.decide(events[late], {'type': 'CUSTOM', 'customActionType': REVOKE})

        # Neither a new certificate nor an export of the register gets round it.
        self.assertIn('OpenCRVS has revoked', self.net.records(ISSUER, 'reissue', plain, '--yes').out)
        csv, mapping = write_births(self.net.folder, 0)
        csv.write_text(csv.read_text() + ''.join(f'{n},2024-08-20,Rahman,Ayesha,F,2023-08-05,Dhaka,\n' for n in (plain, unseen)))
        done = self.net.publish(ISSUER, csv, mapping, '--correct', '--yes').json
        self.assertEqual((done['attested'], done['ended']), (0, 2))
        done = self.net.publish(ISSUER, csv, mapping, '--again', '--yes').json
        self.assertEqual((done['attested'], done['ended']), (0, 2))
        self.assertIn('OpenCRVS has revoked', self.net.records(ISSUER, 'reinstate', plain, '--yes').out)
        self.assertEqual(self.status(plain), 'suspended')

        # The office lifts its own suspension only.
        self.net.records(ISSUER, 'suspend', plain, '--yes')
        self.assertEqual(self.net.records(ISSUER, 'reinstate', plain, '--yes').json['status'], 'suspended')
        self.assertEqual((self.status(plain), paper(plain)[0]), ('suspended', 409))

        for number in (plain, by_hand, unseen):
            self.crvs.custom(events[number], REINSTATE)
        self.settle()
        self.assertEqual([self.status(number) for number in numbers], ['valid', 'suspended', 'valid', 'suspended', 'valid'])
        self.assertEqual(paper(plain)[0], 200)
        wait_until(lambda: self.printed(code) == 'accepted', 'new status lists')

    @long_test
    def test_what_a_kill_or_a_failure_left_undone_is_made_up_for(self):
        self.registrar.write_text(self.registrar.read_text().replace('https://registry.example/status', open_web_port(self.net) + '/statuslists'))
        self.restart_with('')
        event = self.crvs.register('012', BIRTH)
        self.settle()
        code = self.net.folder / 'code'
        code.write_text(self.paper(rn='012', gn='Ayesha', fn='Rahman', dob='2023-08-05')[1])

        # The ledger has a suspension that the lists lack, and the service starts.
        self.kill()
        self.net.records(ISSUER, 'suspend', '012', '--yes')
        self.start_registry()
        wait_until(lambda: 'status lists: works' in self.page(), 'the lists')
        self.assertEqual(self.printed(code), 'suspended')
        self.net.records(ISSUER, 'reinstate', '012', '--yes')
        self.assertEqual(self.sync('--yes'), {'registered': 1})
        self.assertEqual(self.printed(code), 'accepted')

        key = self.registrar.with_name('signer.key')
        away = key.rename(key.with_name('away'))
        self.crvs.custom(event, REVOKE)
        wait_until(lambda: 'status lists: printed codes keep their old status' in self.page(), 'the failure on the page')
        self.assertIn('signer.key', self.sync('--yes', code=1)['status_lists_problem'])
        away.rename(key)
        wait_until(lambda: 'all is well' in self.page(), 'another try')
        self.assertEqual(self.printed(code), 'suspended')

        # A spreadsheet's loss of zeros does not bring it back.
        csv, mapping = write_births(self.net.folder, 0)
        csv.write_text(csv.read_text() + '12,2024-08-20,Rahman,Ayesha,F,2023-08-05,Dhaka,\n')
        done = self.net.publish(ISSUER, csv, mapping, '--correct', '--again', '--yes').json
        self.assertEqual((done['attested'], done['ended']), (0, 1))

        # The vault has noted a suspension that never reached the ledger.
        self.crvs.custom(event, REINSTATE)
        self.settle()
        self.kill()
        self.crvs.office = None
        self.crvs.custom(event, REVOKE)
        attestation = self.net.records(ISSUER, 'show', '012').json['attestation_number']
        with contextlib.closing(sqlite3.connect(self.registrar.with_name('records.vault'), isolation_level=None)) as vault:
            vault.execute("INSERT INTO settings VALUES (?, x'')", (f'suspended {attestation}',))
        for flag, exit_code, status in (('--check', 1, 'valid'), ('--yes', 0, 'suspended')):
            self.assertEqual(self.sync(flag, code=exit_code), {'registered': 1, 'suspended': 1})
            self.assertEqual(self.status('012'), status)

    def test_a_revoked_child_with_a_new_number_waits_for_a_clerk(self):
        self.crvs.register('H1', BIRTH)
        self.settle()
        self.net.records(ISSUER, 'revoke', 'H1', '--ground=fraud', '--yes')
        self.crvs.register('H2', BIRTH)
        held, = wait_until(lambda: self.net.records(ISSUER, 'waiting').json['refused'], 'a task')
        self.assertEqual((held['reason'], self.standing('H2')), ('needs_decision', []))
        file = self.net.folder / 'held.json'
        self.net.records(ISSUER, 'waiting', '--refused', held['item'].split('-')[1], '--out', file)
        added = self.net.records(ISSUER, 'add', file, '--type=birth', '--keep-years=100', '--decide=valid', '--yes')
        self.assertEqual(added.code, 0, added.out)
        first = self.net.records(ISSUER, 'show', 'H1').json['attributes']
        self.assertEqual(added.json['attributes'], {**first, 'registration_number': 'H2'})
        self.assertEqual(self.sync('--yes'), {'registered': 2})

    def without_triggers(self):
        self.settle()  # The service makes the vault.
        self.kill()
        self.crvs.office = None

    def must(self, *arguments):
        return self.net.must(*arguments, '--profile', self.registrar)

    def allow_look_ups(self):
        self.must('member', 'lookup-keys', '--steward', self.registrar.parents[1] / 'steward/steward.toml',
                  '--budget', f'{ISSUER}:birth:no_place:registration:100')

    def birth(self, day):
        return self.crvs.register(f'S{day}', {**BIRTH, 'child.dob': f'2023-0{day}-0{day}', 'child.nid': None})

    def cases(self):
        return [(one['reason'], one['record']['number'], one['record']['restricted']) for one in self.must('records', 'cases')['cases']]

    def is_tagged(self, number):
        """This restricts the record."""
        return bool(self.must('records', 'restrict', number)['found_by'])

    def ignore_flagging_actions(self):
        """Has a clerk say that the actions which add and remove the flag `sealed` revoke nothing."""
        self.settle()
        self.crvs.office = None
        event = self.birth(9)
        for action in ADDS_SEAL, REMOVES_SEAL:
            self.crvs.custom(event, action)
        self.sync('--yes', code=1)
        self.assertEqual(self.standing('S9'), [])
        del self.crvs.events[event['id']]
        self.must('office', 'forget', event['id'])
        for action in ADDS_SEAL, REMOVES_SEAL:
            self.must('records', 'decide', self.questions()[action], 'ignore-action')
        self.crvs.office = self.url

    def follow_seals(self, seal, unseal):
        self.without_triggers()
        self.allow_look_ups()
        early, by_clerk = self.birth(1), self.birth(3)
        self.sync('--yes')
        self.assertTrue(self.is_tagged('S3'))
        self.crvs.act(by_clerk, {'type': 'PRINT_CERTIFICATE'})
        late = self.birth(2)
        for event in (early, late):
            self.crvs.custom(event, seal)
        done = self.sync('--yes', '--since', '2024-08-20')
        self.assertEqual((done['published'], done['restricted']), (1, 2))
        self.assertFalse(self.is_tagged('S2'))
        self.crvs.custom(late, unseal)
        self.sync('--yes')
        self.assertEqual(self.cases(), [('sealed_but_found', 'S1', True), ('unsealed', 'S2', True)])

    def test_a_seal_restricts_and_a_clerk_hears_if_look_ups_still_find_the_record(self):
        self.ignore_flagging_actions()
        self.follow_seals(ADDS_SEAL, REMOVES_SEAL)

    def test_the_actions_in_the_settings_seal_without_the_flag(self):
        self.follow_seals('SEAL', 'UNSEAL')

    def test_the_removal_of_the_flag_ends_only_earlier_actions_in_the_settings(self):
        self.ignore_flagging_actions()
        self.without_triggers()
        event = self.birth(1)
        for action in 'SEAL', ADDS_SEAL:
            self.crvs.custom(event, action)
        self.sync('--yes')
        self.must('records', 'rekey', '--yes')
        self.crvs.custom(event, REMOVES_SEAL)
        self.sync('--yes')
        self.assertEqual(self.cases(), [('unsealed', 'S1', True)])
        self.must('records', 'unrestrict', 'S1')
        self.assertNotIn('restricted', self.sync('--yes'))
        self.crvs.custom(event, 'SEAL')
        self.assertEqual(self.sync('--yes')['restricted'], 1)

    def test_a_trigger_waits_for_the_flag(self):
        self.ignore_flagging_actions()
        self.allow_look_ups()
        early = self.birth(1)
        self.settle()
        self.crvs.trouble = {'/api/events/events/search': 500}
        for event in early, self.birth(2):
            self.crvs.custom(event, ADDS_SEAL)
        wait_until(lambda: self.page().count('HTTP 500') >= 2, 'both events on the page')
        self.assertEqual(self.standing('S2'), [])
        self.crvs.trouble = {}
        self.settle()
        self.assertEqual(self.cases(), [('sealed_but_found', 'S1', True)])
        self.assertFalse(self.is_tagged('S2'))

    def declare(self, day, more=None):
        """Returns a function that registers the birth."""
        event = {'id': str(uuid.uuid4()), 'type': 'birth'}
        self.crvs.act(event, {'type': 'CREATE', 'createdAt': '2024-08-20T05:00:00.000Z'})
        child = {**BIRTH, 'child.dob': f'2023-0{day}-0{day}', 'child.nid': None, **(more or {})}
        self.crvs.act(event, {'type': 'DECLARE', 'declaration': child})
        return lambda: self.crvs.act(event, {'type': 'REGISTER', 'registrationNumber': f'S{day}'})

    def found(self, *days):
        """Returns the days of those births that a look-up finds."""
        return [day for day in days if symbolon(
            'lookup', '--issuer', ISSUER, '--type=birth', '--by=no_place', '--purpose=registration', '--linearizable', 'family_name=Rahman',
            'given_name=Ayesha Siddika', 'sex=F', f'birth_date=2023-0{day}-0{day}', '--profile', self.registrar).json['found'] != 'nobody']

    def test_tags_wait_while_the_search_lags_or_fails(self):
        self.allow_look_ups()
        outdated = self.declare(1), self.declare(2, FOUNDLING)
        self.settle()
        self.crvs.freeze_index()
        for register in *outdated, self.declare(3), self.declare(4, FOUNDLING):
            register()
        self.published('S1', 'S2', 'S3', 'S4')
        self.crvs.fails_to_find_one = True
        for register in self.declare(5), self.declare(6, FOUNDLING), self.declare(7):
            register()
        self.published('S5', 'S6', 'S7')
        for act in ('restrict', 'S2'), ('unrestrict', 'S2'), ('restrict', 'S7'), ('tag',):
            self.must('records', *act)
        self.assertEqual(self.found(*range(1, 8)), [])

        self.crvs.indexed, self.crvs.fails_to_find_one = None, False
        self.settle()
        self.assertEqual(self.found(*range(1, 8)), [1, 3, 5])
        self.assertEqual([day for day in range(1, 8) if self.must('records', 'show', f'S{day}')['restricted']], [2, 4, 6, 7])
        self.assertEqual(self.cases(), [])

    def test_neither_a_refused_search_nor_a_new_number_ends_the_wait(self):
        self.without_triggers()
        self.allow_look_ups()
        for day in 1, 2:
            self.declare(day, FOUNDLING)()
        self.crvs.fails_to_find_one = True
        self.sync('--yes')
        for act in ('correct', 'S2', '--set=registration_number=S22', '--yes'), ('restrict', 'S22'), ('unrestrict', 'S22'), ('tag',):
            self.must('records', *act)
        self.crvs.fails_to_find_one, search = False, self.crvs.search
        self.crvs.search = lambda body, *rest: (403, {}) if '"id"' in json.dumps(body['query']) else search(body, *rest)
        symbolon('office', 'sync', '--config', self.config, '--profile', self.registrar, '--yes')
        self.assertEqual(self.found(1, 2), [])

    def test_a_seal_that_the_search_shows_late_still_restricts(self):
        self.ignore_flagging_actions()
        event = self.birth(1)
        self.settle()
        self.crvs.freeze_index()
        self.crvs.custom(event, ADDS_SEAL)
        actions = self.crvs.events[event['id']]['actions']
        wait_until(lambda: [action['type'] for action in actions[-2:]] == ['READ', 'READ'], 'a second reading')
        self.crvs.indexed = None
        self.settle()
        self.assertTrue(self.must('records', 'show', 'S1')['restricted'])

    def test_a_later_sync_gives_the_tags_that_have_waited(self):
        self.without_triggers()
        self.allow_look_ups()
        self.birth(1)
        corrected = self.birth(2)
        self.crvs.custom(self.birth(3), REVOKE)
        self.crvs.fails_to_find_one = True
        done = symbolon('office', 'sync', '--config', self.config, '--profile', self.registrar, '--yes', '--attest-revoked')
        self.assertRegex(done.out + done.err, 'no look-up tags yet.*: 2')
        self.assertEqual((done.json['published'], self.standing('S3')), (2, []))
        self.crvs.correct(corrected, {'child.dob': '2023-04-04'})
        self.assertEqual(self.sync('--yes', code=1)['corrected'], 1)
        self.must('records', 'rekey', '--yes')
        self.assertEqual(self.found(1, 2, 4), [])
        self.crvs.fails_to_find_one = False
        self.sync('--yes')
        self.assertEqual((self.found(1, 2, 3, 4), self.status('S3')), ([1, 4], 'suspended'))

    def test_a_sealed_death_gets_no_tags(self):
        self.ignore_flagging_actions()
        self.without_triggers()
        self.must('member', 'lookup-keys', '--steward', self.registrar.parents[1] / 'steward/steward.toml',
                  '--budget', f'{ISSUER}:death:no_place:registration:100')
        self.crvs.register('D1', DEATH, 'death')
        self.crvs.custom(self.crvs.register('D2', {**DEATH, 'deceased.dob': '1940-02-02'}, 'death'), ADDS_SEAL)
        self.sync('--yes')
        self.assertEqual([self.is_tagged('D1'), self.is_tagged('D2')], [True, False])

    def test_a_client_that_gets_no_flags_still_publishes_but_gives_no_tags_in_doubt(self):
        self.ignore_flagging_actions()
        self.allow_look_ups()
        for day, scopes in (1, SCOPES[:1]), (3, (SCOPES[0], SCOPES[1] + WITHOUT_SEALED)):
            self.crvs.scopes, self.crvs.office = scopes, None
            self.crvs.log_clients_out()
            sealed = self.birth(day + 1)
            self.crvs.custom(sealed, ADDS_SEAL)
            self.crvs.office = self.url
            self.crvs.trigger(self.crvs.events[sealed['id']], 'CUSTOM')
            self.birth(day)
            self.settle()
            self.assertEqual([self.is_tagged(f'S{day}'), self.is_tagged(f'S{day + 1}')], [True, False])
        self.assertEqual(self.log.read_text().count('whether an event is sealed'), 1)

    def test_sync_says_that_a_scope_hides_sealed_records(self):
        self.ignore_flagging_actions()
        self.without_triggers()
        event = self.birth(1)
        self.sync('--yes')
        self.crvs.custom(event, ADDS_SEAL)
        self.crvs.scopes = [scope + WITHOUT_SEALED for scope in SCOPES]
        for more in (), ('--since', '2024-08-20'):
            done = symbolon('office', 'sync', '--config', self.config, '--profile', self.registrar, '--yes', *more)
            self.assertEqual((done.code, done.json['not_listed']), (0, 0 if more else 1))
            self.assertIn('leaves out sealed records', done.out + done.err)
        self.crvs.scopes = SCOPES[0] + WITHOUT_SEALED, SCOPES[1]
        self.assertIn('sealed records', self.sync('--yes', code=1)['problems'][0]['problem'])

    def test_an_action_lifts_only_its_counterpart(self):
        self.without_triggers()
        self.configure(f'suspend_actions = ["{REVOKE}", "HOLD"]\nreinstate_actions = ["RELEASE", "{REINSTATE}"]')
        event = self.crvs.register('P1', BIRTH)
        self.sync('--yes')
        for actions, status in (((REVOKE, 'HOLD', 'RELEASE'), 'suspended'), ((REINSTATE,), 'valid')):
            for action in actions:
                self.crvs.custom(event, action)
            self.sync('--yes')
            self.assertEqual(self.status('P1'), status)

    def share_trigger_secret(self, secret=uuid.uuid4().hex, mode=0o600):
        self.kill()
        file = self.net.folder / 'trigger.secret'
        file.write_text(secret + '\n')
        file.chmod(mode)
        self.configure('trigger_secret_file = "trigger.secret"')
        self.crvs.trigger_secret = secret
        self.start_registry()

    def test_the_tokens_of_2_0_and_2_1_still_count_beside_the_secret(self):
        self.share_trigger_secret()
        self.crvs.trigger_secret = None
        for day, self.crvs.version in (1, (2, 0)), (2, (2, 1)):
            event = self.birth(day)
            self.published(f'S{day}')
            self.crvs.custom(event, REVOKE)
            self.settle()
            self.assertEqual(self.status(f'S{day}'), 'suspended')

    def test_2_2_revokes_and_reinstates_by_its_own_actions(self):
        self.crvs.version = 2, 2
        self.share_trigger_secret()
        self.allow_look_ups()
        event, by_custom_action = self.birth(1), self.birth(2)
        self.settle()
        certificate = self.net.present(ISSUER, 'S1', 'given_name')
        self.crvs.act(event, {'type': CORE_REVOKE})
        self.crvs.custom(by_custom_action, REVOKE)
        self.settle()
        self.assertEqual((self.reason(certificate), self.status('S2')), ('suspended', 'suspended'))
        self.crvs.act(event, {'type': CORE_REINSTATE})
        self.crvs.custom(by_custom_action, REINSTATE)
        self.settle()
        self.assertEqual((self.reason(certificate), self.status('S2')), ('accepted', 'valid'))
        self.assertIn('all is well', self.page())

        self.without_triggers()
        for one in event, self.birth(3):
            self.crvs.act(one, {'type': CORE_REVOKE})
        unarchived = self.declare(4)
        declared = list(self.crvs.events.values())[-1]
        for kind in 'ARCHIVE', 'UNARCHIVE':
            self.crvs.act(declared, {'type': kind})
        unarchived()
        self.assertEqual(self.sync('--yes'), {'registered': 4, 'published': 1, 'suspended': 1, 'revoked_unconfirmed': 1})
        self.assertEqual((self.standing('S3'), self.found(4)), ([], [4]))
        self.sync('--yes', '--attest-revoked')
        self.assertEqual((self.status('S3'), self.cases()), ('suspended', []))

    def test_a_trigger_of_2_2_needs_the_secret_and_its_refusal_says_so(self):
        self.crvs.version = 2, 2
        self.birth(1)
        self.assertRegex(self.page(), 'some were refused.*2.2: set trigger_secret_file')
        for secret, mode, advice in ('short', 0o600, 'openssl rand'), ('x' * 32, 0o644, 'chmod 600'):
            self.share_trigger_secret(secret, mode)
            self.assertNotEqual(self.process.wait(60), 0)
            self.assertIn(advice, self.log.read_text())
        self.share_trigger_secret()
        self.birth(2)
        secret = self.crvs.trigger_secret
        for wrong in None, '', secret[:-1], secret + 'x':
            status, text = post(self.url + '/trigger/events/birth/actions/REGISTER', wrong, {'id': 'x'})
            self.assertEqual((status, 'lacks the secret' in text), (401, True), wrong)
        self.assertEqual(post(self.url + '/credentials/paper', secret, {})[0], 401)

    def questions(self):
        """Returns the ids of the open cases, by their types of action."""
        cases = self.must('records', 'cases')['cases']
        self.assertEqual([one['reason'] for one in cases], ['unknown_action'] * len({one['evidence'] for one in cases}))
        return {one['evidence']: str(one['id']) for one in cases}

    def test_an_unknown_action_holds_its_events_until_one_answer_for_its_type(self):
        annulled, corrected, revoked = self.birth(1), self.birth(2), self.birth(3)
        self.settle()
        self.crvs.act_as_later_version(annulled, 'ANNUL')
        wait_for_text(self.page, 'does not know: ANNUL')
        self.crvs.office = None
        new = self.birth(4), self.birth(5), self.birth(6)
        self.crvs.office = self.url
        for event, kind in (new[0], 'ANNUL'), (new[1], 'ANNOTATE'), (corrected, 'ANNOTATE'), (revoked, 'ANNOTATE'):
            self.crvs.act_as_later_version(event, kind)
        self.crvs.correct(corrected, {'child.dob': '2023-08-06'})
        self.crvs.custom(revoked, REVOKE)
        self.crvs.act(new[2], {'type': 'PRINT_CERTIFICATE'})
        self.published('S6')
        wait_until(lambda: self.page().count('does not know') == 5, 'the held events')
        self.assertEqual([self.status('S1'), self.status('S3')], ['valid', 'suspended'])
        self.assertEqual(self.must('records', 'show', 'S2')['attributes']['birth_date'], '2023-02-02')
        self.assertEqual(self.standing('S4') + self.standing('S5'), [])

        questions = self.questions()
        self.must('records', 'decide', questions.pop('ANNUL'), 'suspend-records')
        self.must('records', 'decide', questions.pop('ANNOTATE'), 'ignore-action')
        self.settle()
        self.assertEqual([self.status(f'S{day}') for day in (1, 2, 3, 5)], ['suspended', 'valid', 'suspended', 'valid'])
        self.assertEqual(self.must('records', 'show', 'S2')['attributes']['birth_date'], '2023-08-06')
        self.assertEqual(self.standing('S4'), [])

        # The answers also cover later events.
        self.without_triggers()
        self.must('records', 'rekey', '--yes')
        self.crvs.act_as_later_version(self.birth(7), 'ANNOTATE')
        self.crvs.act_as_later_version(new[2], 'ANNUL')
        self.assertEqual(self.sync('--yes'), {'registered': 7, 'published': 1, 'suspended': 1, 'revoked_unconfirmed': 1})
        self.assertEqual((questions, self.questions()), ({}, {}))

    def test_the_settings_decide_about_an_unknown_action_in_place_of_a_clerk(self):
        self.without_triggers()
        event = self.birth(1)
        self.sync('--yes')
        self.crvs.act_as_later_version(event, 'ANNUL')
        self.assertIn('ANNUL', self.sync('--check', code=1)['problems'][0]['problem'])
        self.assertEqual(self.questions(), {})
        self.sync('--yes', code=1)
        self.must('records', 'decide', self.questions()['ANNUL'], 'suspend-records')
        self.assertEqual(self.sync('--yes')['suspended'], 1)
        self.configure('ignore_actions = ["ANNUL"]')
        self.assertEqual(self.sync('--yes')['reinstated'], 1)

        self.configure('suspend_actions = ["ANNUL"]')
        self.sync('--yes')
        self.crvs.custom(event, 'RESTORE')
        self.assertEqual(self.sync('--yes', code=1)['other_actions'], {'RESTORE': 1})
        self.assertEqual((self.status('S1'), list(self.questions())), ('suspended', ['RESTORE']))
        self.configure('suspend_actions = ["ANNUL"]\nreinstate_actions = ["RESTORE"]')
        self.sync('--yes')
        self.assertEqual((self.status('S1'), self.questions()), ('valid', {}))

    def test_an_unknown_status_suspends_until_the_search_shows_a_known_one(self):
        event, revoked = self.birth(1), self.birth(2)
        self.settle()
        self.crvs.act_as_later_version(event, 'ANNUL', 'ANNULLED')
        wait_for_text(self.page, 'its status ANNULLED')
        self.assertEqual(self.status('S1'), 'suspended')

        self.kill()
        self.crvs.office = None
        self.configure('ignore_actions = ["ANNUL", "RESTORE"]')
        self.crvs.act_as_later_version(self.birth(3), 'ANNUL', 'ANNULLED')
        self.crvs.act_as_later_version(revoked, 'ANNUL', 'REVOKED')
        self.assertEqual(len(self.sync('--yes', '--attest-revoked', code=1)['problems']), 3)
        self.assertEqual((self.status('S2'), self.standing('S3')), ('suspended', []))
        self.must('records', 'rekey', '--yes')
        self.crvs.act_as_later_version(event, 'RESTORE', 'REGISTERED')
        for self.crvs.fails_to_find_one, status in (True, 'suspended'), (False, 'valid'):
            self.sync('--yes', code=1)
            self.assertEqual(self.status('S1'), status)

    def test_the_first_sync_after_an_upgrade_reads_earlier_seals(self):
        self.ignore_flagging_actions()
        self.without_triggers()
        events = self.birth(1), self.birth(2)
        self.sync('--yes')
        as_0_4_0, as_0_5_0 = 'DELETE FROM settings', "UPDATE settings SET value = x''"
        for event, action, earlier in zip(events, ('SEAL', ADDS_SEAL), (as_0_4_0, as_0_5_0)):
            self.crvs.custom(event, action)
            self.assertEqual(self.sync('--yes', '--since', '2099-01-01'), {})
            with sqlite3.connect(self.registrar.with_name('records.vault')) as vault:
                vault.execute(earlier + " WHERE name LIKE 'seals read %'")
            self.assertEqual(self.sync('--yes', '--since', '2099-01-01'), {'restricted': 1})

    def test_a_sync_leaves_a_second_correction_by_hand_and_holds_a_conflict(self):
        self.without_triggers()
        event = self.crvs.register('C1', BIRTH)
        self.sync('--yes')
        self.must('records', 'correct', 'C1', '--set', 'birth_date=2023-01-01', '--yes')
        self.crvs.correct(event, {'child.dob': '2023-01-01'})
        self.sync('--yes')
        self.must('records', 'correct', 'C1', '--set', 'birth_date=2023-02-02', '--yes')
        self.assertEqual(self.sync('--yes'), {'registered': 1})
        self.crvs.correct(event, {'child.dob': '2023-03-03'})
        self.assertIn('birth_date', self.sync('--yes', code=1)['problems'][0]['problem'])
        self.must('records', 'decide', '1', 'dismiss')
        self.assertEqual(self.sync('--yes'), {'registered': 1})

    def test_what_arrives_revoked_is_attested_once_that_is_confirmed(self):
        self.without_triggers()
        event = self.crvs.register('R1', BIRTH)
        self.crvs.custom(event, REVOKE)
        done = symbolon('office', 'sync', '--config', self.config, '--profile', self.registrar, '--yes')
        self.assertIn('--attest-revoked', done.out + done.err)
        attested = {'published': 1, 'suspended': 1}
        self.assertEqual(self.sync('--check', '--attest-revoked', code=1), {'registered': 1, **attested})
        self.assertEqual((self.sync('--yes')['revoked_unconfirmed'], self.standing('R1')), (1, []))

        again = self.crvs.register('R2', BIRTH)
        problem, = self.sync('--yes', '--attest-revoked', code=1)['problems']
        self.assertEqual((problem['event'], self.status('R1'), self.standing('R2')), (again['id'], 'suspended', []))
        self.crvs.custom(event, REINSTATE)
        self.crvs.custom(again, REVOKE)
        self.assertEqual(self.sync('--yes'), {'registered': 2, 'reinstated': 1, **attested})
        self.assertEqual([self.status('R1'), self.status('R2')], ['valid', 'suspended'])
        self.must('records', 'erase', 'R2', '--yes')
        self.assertEqual(self.sync('--yes'), {'registered': 2})

    def publish_statuses(self, rows, *more):
        table, mapping = self.net.folder / 'void.csv', self.net.folder / 'void.toml'
        table.write_text('Number,Registered on,Surname,Given names,Sex,Date of birth,Tila\n' + ''.join(
            f'{number},2024-08-20,Rahman,Ayesha,F,2023-08-05,{status}\n' for number, status in rows.items()))
        if not mapping.exists():
            self.net.must('publish', table, '--propose', mapping, '--answer=unused=status:Tila', '--answer=status:Tila:r=revoked',
                          '--answer=status:Tila:s=suspended')
        return self.must('publish', table, '--mapping', mapping, '--yes', *more)

    def test_a_reinstatement_does_not_publish_what_a_table_has_revoked_or_suspended(self):
        self.without_triggers()
        events = self.crvs.register('R1', BIRTH), self.crvs.register('R2', BIRTH)
        for event in events:
            self.crvs.custom(event, REVOKE)
        self.sync('--yes')
        self.publish_statuses({'R1': 'r', 'R2': 's'})
        for event in events:
            self.crvs.custom(event, REINSTATE)
        self.assertEqual(self.sync('--yes'), {'registered': 2, 'ended_here': 2})
        self.assertEqual((self.standing('R1'), self.status('R2')), ([], 'suspended'))

        # The row of an erased record changes nothing, so it needs no approval, which could never be given.
        self.crvs.custom(events[1], REVOKE)
        self.sync('--yes')
        self.must('records', 'erase', 'R2', '--yes')
        words = self.net.folder / 'words'
        words.write_text('the words of a clerk')
        for name in 'ana', 'ben':
            self.must('clerk', 'add', name, '--new-passphrase-file', words)
        self.must('clerk', 'rule', 'suspend')
        self.publish_statuses({'R2': 's'}, '--clerk=ana', '--clerk-passphrase-file', words)

    def test_what_arrives_revoked_is_found_only_by_its_number_until_it_is_reinstated(self):
        def found():
            lines = 'registration_number=R1', 'family_name=Rahman', 'given_name=Ayesha Siddika', 'sex=F', 'birth_date=2023-08-05'
            return [symbolon('lookup', '--issuer', ISSUER, '--type=birth', '--by', by, '--purpose=border', '--linearizable', *lines,
                             '--profile', self.net.profile(ISSUER, 'verifier')).json['found'] for by in ways]

        self.without_triggers()
        ways = 'certificate', 'no_place'
        self.must('member', 'lookup-keys', '--steward', self.net.path / ISSUER / 'steward' / 'steward.toml',
                  *(word for by in ways for word in (f'--add=birth:{by}', f'--budget=all:birth:{by}:border:100')))
        event = self.crvs.register('R1', BIRTH)
        self.crvs.custom(event, REVOKE)
        self.sync('--yes', '--attest-revoked')
        self.assertEqual(found(), ['not_valid', 'nobody'])
        self.crvs.custom(event, REINSTATE)
        self.sync('--yes')
        self.assertEqual(found(), ['one', 'one'])

    def follow_a_hand_over(self, *numbering):
        self.without_triggers()
        offices = self.net.folder / 'offices.csv'
        offices.write_text('code,name,parent\nN,North,\nS,South,\nW,West,\n')
        self.must('clerk', 'offices', offices, *numbering)
        event = self.crvs.register('M1', BIRTH)
        self.sync('--yes', '--office=N')
        self.must('records', 'hand-over', 'M1', '--from=N', '--to=S', '--yes')
        self.must('records', 'restrict', 'S:M1')
        self.crvs.correct(event, {'child.dob': '2023-08-06'})
        self.assertEqual(self.sync('--yes', '--office=N')['corrected'], 1)
        for action, before, after in (REVOKE, 'valid', 'suspended'), (REINSTATE, 'suspended', 'valid'):
            self.crvs.custom(event, action)
            self.sync('--yes', '--no-new', '--office=W', code=0 if numbering else 1)
            self.assertEqual(self.status('S:M1'), before)
            self.sync('--yes', '--no-new', '--office=N')
            self.assertEqual(self.status('S:M1'), after)

    def test_a_record_that_was_handed_over_still_follows(self):
        self.follow_a_hand_over()

    def test_a_record_with_a_local_number_that_was_handed_over_still_follows(self):
        self.follow_a_hand_over('--local-numbers=birth')

    def test_a_revoked_row_is_attested_although_opencrvs_revoked_it_before_a_hand_over(self):
        self.without_triggers()
        self.crvs.custom(self.crvs.register('R1', BIRTH), REVOKE)
        self.sync('--yes')
        offices = self.net.folder / 'offices.csv'
        offices.write_text('code,name\nN,North\n')
        self.must('clerk', 'offices', offices, '--local-numbers=birth')
        self.must('records', 'hand-over', '--from=*', '--to=N', '--yes')
        self.publish_statuses({'R1': 'r', 'R2': 's'}, '--office=N', '--attest-revoked')
        self.assertEqual(self.status('N:R1'), 'revoked')

    def test_a_correction_keeps_the_causes(self):
        event = self.crvs.register('D1', BIRTH)
        self.settle()
        self.must('records', 'suspend', 'D1', '--ground=death', '--yes')
        self.crvs.correct(event, {'child.dob': '2023-08-06'})
        self.settle()
        shown = self.must('records', 'show', 'D1')
        self.assertEqual((shown['attributes']['birth_date'], shown['status'], shown['causes']), ('2023-08-06', 'suspended', ['death']))

    def test_a_correction_leaves_a_value_that_opencrvs_never_had(self):
        self.without_triggers()
        event = self.crvs.register('P1', {**BIRTH, 'child.nid': None})
        self.sync('--yes')
        self.must('records', 'correct', 'P1', '--set', 'personal_number=71', '--yes')
        self.crvs.correct(event, {'child.dob': '2023-08-06'})
        self.sync('--yes')
        attributes = self.must('records', 'show', 'P1')['attributes']
        self.assertEqual((attributes['birth_date'], attributes['personal_number']), ('2023-08-06', '71'))

    def test_new_settings_replace_no_record(self):
        self.restart_with('[opencrvs.birth.fields]\npersonal_number = ""\n')
        renamed, numbered, odd = (self.crvs.register(number, {**BIRTH, 'child.nid': nid}) for number, nid in (('A1', '71'), ('A2', None), ('A3', 'none')))
        self.crvs.correct(renamed, {'child.name': {'firstname': 'Aisha'}})
        self.crvs.correct(numbered, {'child.nid': '72'})
        self.settle()
        before = self.net.audit(ISSUER).json['attestations']

        self.restart_with('')
        for event in (renamed, numbered, odd):
            self.crvs.act(event, {'type': 'PRINT_CERTIFICATE'})
        later = self.crvs.register('A4', BIRTH)
        self.settle()
        self.assertEqual(self.sync('--yes'), {'registered': 4, 'different': 2})
        self.assertEqual(self.net.audit(ISSUER).json['attestations'], before + 1)

        # A correction brings the new attribute along. For a record that was published since, it is one like any other.
        self.crvs.correct(renamed, {'child.dob': '2023-08-06'})
        self.crvs.correct(later, {'child.nid': '74'})
        self.settle()
        shown = [self.net.records(ISSUER, 'show', number).json['attributes'] for number in ('A1', 'A2', 'A4')]
        self.assertEqual([attributes.get('personal_number') for attributes in shown], ['71', None, '74'])

    def test_what_cannot_be_read_waits_and_the_page_says_why(self):
        def shows(*words):
            self.crvs.trigger(self.crvs.events[hidden['id']], 'REGISTER')
            wait_until(lambda: all(word in self.page() for word in words), f'{words} on the page')

        self.crvs.scopes = ['type=record.read&event=birth']
        self.crvs.register('M1', {}, 'marriage')
        hidden = self.crvs.register('D1', DEATH, 'death')
        shows('that wait: 1\n', hidden['id'], '404', SCOPES[0], 'record.read[event=birth|death]', self.crvs.url + '/api/events')
        wait_until(lambda: hidden['id'] in self.log.read_text(), 'a line in the log')
        for path, status, words in (('/api', 500, 'out of order (HTTP 500'), ('/auth/token', 429, 'slow down (HTTP 429')):
            self.crvs.trouble = {path: status}
            self.crvs.log_clients_out()
            shows(words)
            self.assertNotIn('secret', self.page())
        self.assertEqual(symbolon('office', 'forget', hidden['id'], '--profile', self.registrar).code, 0)
        self.settle()

        self.crvs.trouble, self.crvs.scopes = {}, ['type=record.read&event=death']
        self.crvs.register('B1', {**BIRTH, 'mother.nationality': 'FAR'})
        wait_until(lambda: '404' in self.page(), 'a birth that is hidden')
        self.crvs.scopes = SCOPES
        self.crvs.log_clients_out()
        wait_until(lambda: '[countries]' in self.page(), 'advice about FAR')
        self.restart_with('[countries]\nFAR = ""\n')
        self.published('B1')

    def test_sync_makes_up_for_lost_triggers(self):
        revoked, corrected, untouched = (self.crvs.register(number, BIRTH) for number in ('A1', 'A2', 'A3'))
        self.settle()
        self.net.publish(ISSUER, *write_births(self.net.folder, 1))
        self.crvs.office = None
        self.crvs.custom(revoked, REVOKE)
        self.crvs.correct(corrected, {'child.dob': '2023-08-06'})
        # More than one search gives, and many of one millisecond.
        self.crvs.most_results = 300
        for i in range(330):
            child = {**BIRTH, 'child.dob': f'2022-{1 + i // 28:02}-{1 + i % 28:02}', 'child.nid': None}
            self.crvs.register(f'B{i}', child, at=f'2024-09-0{1 + i % 4}T05:00:00.000Z')
        bad = self.crvs.register('C1', {**BIRTH, 'child.dob': '2023-02-30'})

        self.crvs.scopes = SCOPES[:1]
        self.assertIn('type=record.search&event=birth,death', self.sync('--check', code=3)['error']['message'])
        self.crvs.scopes = SCOPES
        self.assertIn('--yes', self.sync(code=2)['error']['message'])
        always = {'registered': 334, 'not_listed': 1}
        for flag, code, status in (('--check', 1, 'valid'), ('--yes', 0, 'suspended')):
            self.assertEqual(self.sync(flag, '--no-new', code=code), {**always, 'suspended': 1, 'corrected': 1, 'left_out': 331})
            self.assertEqual(self.status('A1'), status)
        self.assertEqual(self.sync('--yes', '--since', '2024-09-04'), {'registered': 82, 'published': 82})
        done = self.sync('--yes', code=1)
        self.assertEqual([problem['event'] for problem in done.pop('problems')], [bad['id']])
        self.assertEqual(done, {**always, 'published': 248})
        wait_until(lambda: 'child.dob: bad_date' in self.page(), 'the service to show the problem')

        self.kill()  # it would try that event again by itself
        self.crvs.custom(revoked, REINSTATE)
        self.crvs.correct(bad, {'child.dob': '2023-02-28'})
        self.assertEqual(self.sync('--yes'), {**always, 'reinstated': 1, 'published': 1})
        self.assertEqual(self.sync('--check'), always)
        self.assertEqual(self.net.audit(ISSUER).json['attestations'], 336)
        # OpenCRVS notes every reading in the record.
        self.assertEqual([action['type'] for action in self.crvs.events[untouched['id']]['actions']].count('READ'), 1)

    def test_a_refused_trigger_shows_until_a_comparison_has_made_up_for_it(self):
        event = self.crvs.register('A1', BIRTH, at=datetime.datetime.now(datetime.timezone.utc).isoformat())
        self.published('A1')
        self.kill()
        clock = self.net.folder / 'clock'
        clock.write_bytes(struct.pack('=q', 0))
        self.start('--config', self.config, env={**preloading(WALL_CLOCK), 'SYMBOLON_TEST_WALL_CLOCK': str(clock)})
        wait_for_text(self.page, 'comparison with OpenCRVS: works')
        self.crvs.office = None
        self.crvs.custom(event, REVOKE)
        wait_until(lambda: post(self.url + '/trigger/events/birth/actions/CUSTOM', self.crvs.token(), {})[0] == 400, 'the refusal')
        self.assertRegex(self.page(), '(?s)^please look after this.*triggers of OpenCRVS: some were refused.*payload.id')
        wait_for_text(self.log.read_text, 'refused_triggers')
        self.assertEqual(self.status('A1'), 'valid')
        with clock.open('r+b') as file:
            file.write(struct.pack('=q', 2 * 3600 * 10**9))
        wait_for_text(self.page, 'all is well')
        self.assertEqual(self.status('A1'), 'suspended')

    def test_a_revocation_does_not_wait_for_the_time_of_a_clock_that_was_ahead(self):
        event = self.crvs.register('A1', BIRTH)
        self.published('A1')
        self.kill()
        clock = Clock(self.net.folder / 'clock')
        self.start('--config', self.config, env=clock.env)
        wait_for_text(self.page, 'comparison with OpenCRVS: works')
        self.crvs.custom(event, REVOKE, 'Requested')
        wait_for_text(self.page, 'events of OpenCRVS that wait: 1')

        def due_ms():
            with contextlib.closing(sqlite3.connect(self.registrar.parent / 'records.vault')) as vault:
                return vault.execute('SELECT due FROM events').fetchone()[0]
        clock.set(1 / 24)
        wait_until(lambda: due_ms() > (time.time() + 3000) * 1000, 'a postponement by the fast clock')
        self.crvs.decide(event, {'type': 'CUSTOM', 'customActionType': REVOKE})
        clock.set(0)
        wait_until(lambda: self.status('A1') == 'suspended', 'the suspension')

    def test_only_opencrvs_is_heard(self):
        event = {'id': 'x', 'type': 'birth', 'actions': []}
        other = OpenCrvs(self.net.path, self.url, country='another')
        self.addCleanup(other.close)
        path = self.url + '/trigger/events/birth/actions/REGISTER'
        wait_until(lambda: post(path, self.crvs.token(eventId='x'), event)[0] == 200, 'the program')
        for token in (other.token(eventId='x'), self.crvs.token(eventId='x', aud='opencrvs:search-user'),
                      self.crvs.token(eventId='x', exp=1), 'x.y.z', ''):
            self.assertEqual(post(path, token, event)[0], 401, token)


class Folder(Office):
    def test_a_file_that_is_put_there_is_published(self):
        inbox = self.net.folder / 'inbox'
        inbox.mkdir()
        csv, mapping = write_births(self.net.folder, 5)
        good = csv.read_text()
        self.net.must('network', 'down', self.net.path)
        self.start('--watch', inbox, '--mapping', mapping)
        with (inbox / 'births.csv').open('w') as growing:
            growing.write(good[:100])
            growing.flush()
            wait_until((inbox / 'done').exists, 'the program')
            growing.write(good[100:])
        wait_until(lambda: '"ok":false' in self.log.read_text(), 'a remark that the network is away')
        self.net.must('network', 'up', self.net.path)
        wait_until((inbox / 'done' / 'births.csv').exists, 'the file')
        self.published('980000000005')
        (inbox / 'births.csv').write_text(good + '99,2024-05-06,Family,Given,F,2023-02-30,Somewhere,7\n98,2024-05-06,A,B,F,2023-02-03,C,8\n')
        wait_until((inbox / 'refused' / 'births.csv').exists, 'the file with a bad row')
        bad = (inbox / 'refused' / 'refused-births.csv').read_text()
        self.assertIn('There is no such day', bad)
        self.assertEqual(bad.count('\n'), 2)  # the header and one row
        self.published('98')
        self.assertEqual(self.net.audit(ISSUER).json['attestations'], 6)
        log = self.net.must('log', 'show', '--act', 'publish', '--profile', self.net.profile(ISSUER, 'registrar'))['lines']
        self.assertEqual({(line['actor_kind'], line['actor']) for line in log}, {('connector', 'watched folder')})
        # Somebody is registered twice, and the office is told once: with numbers, but not in the log.
        again = good + '97,2024-05-07,Family,Given,F,2023-01-04,Elsewhere,9\n'
        for _ in range(2):
            (inbox / 'births.csv').write_text(again)
            before = len(list((inbox / 'done').glob('births*')))
            wait_until(lambda: len(list((inbox / 'done').glob('births*'))) > before, 'the file')
            told = [file.read_text().splitlines()[1:] for file in (inbox / 'done').glob('twice-*')]
            self.assertEqual(told, [['line 7: 97, and published before as 980000000003']])
        wait_for_text(self.log.read_text, 'done/twice-births.txt')
        self.assertNotIn('980000000003', self.log.read_text())
        (inbox / 'births.csv').write_text('nothing that the mapping knows\n')
        wait_until((inbox / 'refused' / 'births.txt').exists, 'the reason')
        self.assertIn('No line at the top has the expected names', (inbox / 'refused' / 'births.txt').read_text())

    def test_finished_tables_are_deleted_after_their_days(self):
        inbox = self.net.folder / 'inbox'
        files = [inbox / 'done/births.csv', inbox / 'refused/refused-births.csv', inbox / 'notes.txt']
        for file in files:
            file.parent.mkdir(parents=True, exist_ok=True)
            file.write_text('personal')
            os.utime(file, (0, 0))  # An export may be much older than its publication.
        csv, mapping = write_births(self.net.folder, 1)
        config = self.net.folder / 'office.toml'
        config.write_text(f'[watch]\nfolder = "inbox"\nmapping = "{mapping}"\nkeep_days = 2\n')
        self.start('--config', config)
        shutil.copy(csv, inbox / 'new.csv')
        wait_until((inbox / 'done/new.csv').exists, 'the file')
        self.assertTrue(all(file.exists() for file in files))
        self.kill()
        later = Clock(self.net.folder / 'clock', days=49 / 24)
        self.start('--config', config, env=later.env)
        shutil.copy(csv, inbox / 'next.csv')
        wait_for_text(self.log.read_text, 'wrong_clock')
        self.assertTrue(all(file.exists() for file in files), 'one fast clock must delete nothing')
        self.kill()
        (inbox / 'publishing/next.csv').unlink()
        self.net.must('network', 'down', self.net.path)
        self.net.must('network', 'up', self.net.path, env=later.env)
        self.start('--watch', inbox, '--mapping', mapping, '--keep-days=2', env=later.env)
        wait_until(lambda: [file.name for file in inbox.rglob('*.*')] == ['notes.txt'], 'the deletion')


if __name__ == '__main__':
    unittest.main(verbosity=2)
