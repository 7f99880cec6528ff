"""One vault for a whole state, on PostgreSQL (docs/operating/national.md)."""
import concurrent.futures
import http.client
import itertools
import json
import pathlib
import shutil
import signal
import sqlite3
import sys
import threading
import time
import unittest

from lookup_test import PASSPORT_MAPPING, zone
from network import LONG, ONE_NODE, ROOT, Network, copy_in_use, long_test, start, symbolon, wait_until, write_births
from postgres import CountingProxy, Postgres
from readiness_test import Desk
from web_test import open_web_port

sys.path.append(str(ROOT / 'tests/service'))
from served import Served  # noqa: E402

AGENCY = 'THA-DOPA'
OFFICES = 'code,name,parent\nN,North,\nN1,Hill town,N\nN2,River town,N\nS1,Harbour,\n'


def birth(number, given='Ayesha', **more):
    return {'registration_number': number, 'registration_date': '2024-08-20', 'family_name': 'Rahman', 'given_name': given,
            'sex': 'F', 'birth_date': '2023-08-05', **more}


def registration(number, **more):
    """Tests tell their children apart by numbers in the names."""
    record = {'type': 'birth', 'attributes': birth(number, **more), 'acceptDoubts': ['digit_in_name']}
    return {'record': record, 'certificate': {'withoutPdf': True}}


class State(unittest.TestCase):
    maxDiff = None

    def setUp(self):
        self.net = self.enterContext(Network(ONE_NODE.replace('["birth"]', '["birth", "travel_document"]')))
        self.profile = self.net.profile(AGENCY, 'registrar')
        self.server = Postgres(self)
        self.url = self.server.database()

    def run_(self, *arguments, profile=None):
        return symbolon(*arguments, '--profile', profile or self.profile)

    def must(self, *arguments, profile=None):
        return self.net.must(*arguments, '--profile', profile or self.profile)

    def refusal(self, *arguments, **keywords):
        done = self.run_(*arguments, **keywords)
        self.assertGreater(done.code, 0, done.out)
        return done.out + done.err

    def file(self, name, text):
        (self.net.folder / name).write_text(text)
        return self.net.folder / name

    def migrate(self, *more):
        return self.must('records', 'migrate', '--to', self.url, '--yes', *more)

    def share(self, *more):
        self.migrate()
        self.must('clerk', 'offices', self.file('offices.csv', OFFICES), *more)

    def add(self, attributes, *more, profile=None):
        file = self.file('record.json', json.dumps(attributes))
        return self.run_('records', 'add', file, '--type=birth', '--keep-years=9', '--yes', *more, profile=profile)

    def status(self, number, *more):
        return self.must('records', 'show', number, *more)['status']

    def found(self, words, *more):
        return sorted(one['number'] for one in self.run_('records', 'find', words, *more).json.get('records', []))

    def verdict(self, paper):
        return symbolon('verify', paper, '--linearizable', '--profile', self.net.profile(AGENCY, 'verifier')).json['reason']

    def another_server(self, name, *more):
        folder = self.profile.parent.with_name(name)
        copy_in_use(self.profile.parent, folder, '*.vault', '*.vault-*')
        served = Served(folder / self.profile.name, *more)
        self.addCleanup(served.end)
        return served


class Moving(State):
    def add_office(self):
        return pathlib.Path(self.net.must('network', 'add-office', self.net.path, '--agency', AGENCY, '--name=hill')['profile'])

    def test_a_killed_migration_leaves_the_file_whole_and_is_resumed(self):
        self.net.publish(AGENCY, *write_births(self.net.folder, 20_000))
        paper = self.net.present(AGENCY, '980000000007')
        moving = start('records', 'migrate', '--to', self.url, '--yes', '--profile', self.profile)
        while not (self.server.sql("SELECT to_regclass('records')") and self.server.sql('SELECT max(id) FROM records')):
            self.assertIsNone(moving.poll())
            moving.send_signal(signal.SIGCONT)  # in short steps, so that it cannot get to its end
            time.sleep(0.02)
            moving.send_signal(signal.SIGSTOP)
        moving.kill()
        moving.communicate()
        self.assertNotIn('postgresql://', self.profile.read_text())
        self.must('records', 'revoke', '980000000007', '--yes')
        self.must('records', 'erase', '980000000008', '--yes')
        old_profile = self.profile.with_name('old.toml')
        shutil.copy(self.profile, old_profile)

        self.assertEqual(self.migrate()['copied'], 20_000)
        self.assertEqual(self.server.sql('SELECT count(sealed) FROM records'), '19999')
        self.assertEqual([self.status('980000000007'), self.status('980000020000')], ['revoked', 'valid'])
        self.assertEqual(self.verdict(paper), 'revoked')
        self.assertEqual(self.verdict(self.net.present(AGENCY, '980000019999')), 'accepted')
        again = self.net.publish(AGENCY, *write_births(self.net.folder, 100, first=19_951)).json
        self.assertEqual((again['attested'], again['unchanged']), (50, 50))
        self.must('log', 'export', '--out', self.net.folder / 'log')
        self.net.must('log', 'check', self.net.folder / 'log')
        self.assertIn('has moved', self.refusal('records', 'revoke', '980000000009', '--yes', profile=old_profile))

    def test_the_database_learns_no_name_date_number_or_password(self):
        for address in 'it:sesame@/vault?', 'it%3Asesame@/vault?', 'it@/vault&password=sesame?', 'it@/vault?password=sesame&':
            refused = self.refusal('records', 'migrate', '--to', f'postgresql://{address}host={self.server.folder}', '--yes')
            self.assertIn('.pgpass', refused)
            self.assertNotIn('sesame', refused)
        self.server.sql("ALTER DATABASE vault SET log_statement = 'all'")
        self.add(birth('B-770011'))
        self.share()
        name = "O'Neilsson\"); DROP TABLE records; --"
        odd = birth('B-880022', name, birth_date='2021-03-17')
        self.assertEqual(self.add(odd, '--office=N1', '--accept-doubt=sign_in_name').code, 0)
        self.must('clerk', 'import', self.file('clerks.csv', 'name,office\nsomchai,N1\n'), '--out', self.net.folder / 'handout')
        self.must('records', 'suspend', 'B-880022', '--reason', 'told by Farida', '--yes')
        self.assertEqual(self.must('records', 'show', 'B-880022')['attributes']['given_name'], name)
        self.assertEqual(self.found(name, '--office=S1'), ['B-880022'])

        with open(self.server.folder + '/log') as log:
            seen = (self.server.run('pg_dump') + log.read()).lower()
        self.assertIn(b'Hill town'.hex(), seen)
        for word in ('Rahman', 'Ayesha', 'Neilsson', '2021-03-17', '20210317', 'B-770011', 'B770011', 'B880022', 'Farida',
                     'somchai'):
            for text in word, word.upper(), word.lower():
                self.assertNotIn(text.lower(), seen)
                self.assertNotIn(text.encode().hex(), seen)

    def test_merged_offices_keep_their_papers_and_logs(self):
        hill = self.add_office()
        self.add(birth('1/2024', personal_number='7001'))
        self.add(birth('2/2024', 'Nadia'))
        omar = birth('2/2024', 'Omar', birth_date='2022-01-01')
        for attributes in birth('H-1', personal_number='7001'), omar, birth('H-3', 'Lina'):
            self.assertEqual(self.add(attributes, profile=hill).code, 0)
        self.must('records', 'export', 'H-3', '--out', self.net.folder / 'h3', profile=hill)
        self.net.must('present', self.net.folder / 'h3', '--disclose', 'given_name', '--out', paper := self.net.folder / 'paper')
        self.must('records', 'suspend', 'H-3', '--yes', profile=hill)
        self.must('log', 'export', '--out', earlier := self.net.folder / 'earlier', profile=hill)

        self.share()
        self.assertIn('no office has the code', self.refusal('records', 'migrate', '--merge', f'n1={hill}', '--yes'))
        said = self.migrate('--merge', f'N1={hill}')
        self.assertIn('as the office N1', self.refusal('records', 'migrate', '--merge', f'N2={hill}', '--yes'))
        conflicts = {one['kind']: sorted(record['number'] for record in one['records']) for one in said['merged'][0]['conflicts']}
        self.assertEqual(conflicts, {'duplicate': ['1/2024', 'H-1'], 'same_number': ['2/2024', '2/2024']})
        self.assertEqual([key['office'] for key in said['keys_to_stop']], ['N1'])
        self.assertFalse(self.migrate('--merge', f'N1={hill}')['merged'][0]['is_new'])
        self.must('records', 'restrict', 'H-1', '--office=N1')
        self.must('clerk', 'add', 'ida', '--new-passphrase-file', words := self.file('ida', 'the words of ida'))
        again, = self.migrate('--merge', f'N1={hill}', '--clerk=ida', '--clerk-passphrase-file', words)['merged']
        self.assertEqual([one['kind'] for one in again['conflicts']], ['same_number'], 'the duplicate is restricted')
        self.assertEqual(self.must('log', 'show', '--act=list', '--actor=ida')['lines'][0]['numbers'].count('2/2024'), 2)
        self.assertIn('has moved', self.refusal('records', 'reinstate', 'H-3', '--yes', profile=hill))
        self.net.must('network', 'stop-office', self.net.path, '--agency', AGENCY, '--name', 'hill', '--yes')
        self.assertEqual(self.migrate()['keys_to_stop'], [])

        self.assertEqual(self.verdict(paper), 'suspended')
        self.must('records', 'reinstate', 'H-3', '--yes', '--office=N1')
        self.assertEqual(self.verdict(paper), 'accepted')
        self.assertEqual(self.verdict(self.net.present(AGENCY, 'H-1')), 'accepted')
        self.must('records', 'correct', 'H-3', '--set=given_name=Lena', '--yes', '--office=N1')
        self.assertEqual(self.verdict(paper), 'replaced')
        self.assertEqual(self.must('records', 'show', 'N1:2/2024')['attributes']['given_name'], 'Omar')
        self.must('log', 'export', '--merged', 'N1', '--out', later := self.net.folder / 'later')
        self.net.must('log', 'check', later, '--since', earlier)
        self.assertEqual(self.net.audit().code, 0)

    def test_a_restore_from_before_a_merge_makes_no_document_valid(self):
        hill = self.add_office()
        self.profile.write_text(f'status_lists = "{open_web_port(self.net)}/statuslists"\n' + self.profile.read_text())
        self.must('signer', 'new', '--country=TH')
        for name in 'Ana', 'Bea', 'Cat':
            self.add(birth(f'H-{name}1', name), profile=hill)
        self.add(birth('B-1'))
        self.share()
        self.server.run('pg_dump', '-Fc', '-f', dump := self.net.folder / 'dump')
        self.migrate('--merge', f'N1={hill}')
        self.add(birth('B-2', 'Lost'), '--office=S1')
        for number in 'H-Ana1', 'H-Bea1', 'H-Cat1', 'B-1', 'B-2':
            self.must('records', 'export', number, '--as=sd-jwt', '--out', self.net.folder / number)
        for act, number in ('revoke', 'H-Ana1'), ('erase', 'H-Bea1'), ('revoke', 'B-2'):
            self.must('records', act, number, '--yes')
        self.must('records', 'restrict', 'B-1')

        self.server.run('pg_restore', '--clean', dump)
        self.must('records', 'restore', '--database')
        self.assertEqual(self.found('B-1', '--office=S1'), [])
        table, mapping = write_births(self.net.folder, 9)
        self.must('publish', table, '--mapping', mapping, '--office=S1', '--revoke-lost', '--decide=valid', '--yes')
        for merges_again in False, True:
            if merges_again:
                self.migrate('--merge', f'N1={hill}')
            self.must('signer', 'lists')
            shutil.rmtree(self.net.profile(AGENCY, 'verifier').with_name('statuslists'), ignore_errors=True)
            self.assertEqual([self.verdict(self.net.folder / number) for number in ('H-Ana1', 'H-Bea1', 'H-Cat1', 'B-1', 'B-2')],
                             ['revoked', 'revoked', 'accepted', 'accepted', 'revoked'])
        self.assertEqual(self.found('Bea'), [])
        self.assertEqual(len(self.must('records', 'waiting')['undecided']), 1)

    def test_a_merge_suspends_copies_of_ended_records_and_doubts_causes_when_repeated(self):
        hill = self.add_office()
        for name, ground, profile in ('Ana', 'fraud', hill), ('Bea', 'fraud', None), ('Cat', 'duplicate', hill):
            self.add(birth(f'{name}-1', name), profile=profile)
            self.add(birth(f'{name}-2', name), profile=None if profile else hill)
            self.must('records', 'revoke', f'{name}-1', '--ground', ground, '--yes', profile=profile)
        self.add(birth('H-1'), profile=hill)
        self.must('records', 'suspend', 'H-1', '--ground=lost', '--yes', profile=hill)
        paper = self.net.present(AGENCY, 'Ana-2')
        self.share()
        self.server.run('pg_dump', '-Fc', '-f', dump := self.net.folder / 'dump')
        self.migrate('--merge', f'N1={hill}')
        self.assertEqual([self.verdict(paper), self.status('Bea-2'), self.status('Cat-2')], ['suspended', 'suspended', 'valid'])
        self.must('records', 'reinstate', 'Ana-2', '--yes')
        self.migrate('--merge', f'N1={hill}')
        self.assertEqual(self.verdict(paper), 'accepted')

        self.must('records', 'suspend', 'H-1', '--ground=court_order', '--yes')
        self.server.run('pg_restore', '--clean', dump)
        self.must('records', 'restore', '--database')
        self.migrate('--merge', f'N1={hill}')
        self.must('records', 'reinstate', 'H-1', '--ground=lost', '--yes')
        self.assertEqual(self.status('H-1'), 'suspended')

    def test_a_passport_that_returns_after_a_merge_gets_a_warning(self):
        hill, lines = self.add_office(), zone('AA1', state='THA').replace('\n', ' ')
        table = [self.file('zones.csv', f'zone,expiry\n{lines},{lines[66:72]}\n'), '--yes',
                 '--mapping', self.file('zones.toml', PASSPORT_MAPPING)]
        self.must('publish', *table, profile=hill)
        self.must('records', 'revoke', 'AA1', '--yes', profile=hill)
        self.add(birth('B-1'))
        self.share()
        self.migrate('--merge', f'N1={hill}')
        self.assertIn('two offices disagree', self.run_('publish', *table, '--office=N1', '--again').err)
        self.assertEqual(self.status('AA1'), 'valid')

    def test_no_merge_takes_effect_without_its_suspensions(self):
        hill = self.add_office()
        self.add(birth('A-1'))
        self.add(birth('A-2'), profile=hill)
        self.must('records', 'revoke', 'A-2', '--ground=fraud', '--yes', profile=hill)
        self.share()
        table = self.server.sql("SELECT oid::regclass FROM pg_class WHERE relname = 'due_suspensions'")
        self.server.sql(f'ALTER TABLE {table} ADD CONSTRAINT interrupts CHECK (false)')
        self.refusal('records', 'migrate', '--yes', '--merge', f'N1={hill}')
        self.server.sql(f'ALTER TABLE {table} DROP CONSTRAINT interrupts')
        self.assertEqual(self.found('A-2'), [])
        self.migrate('--merge', f'N1={hill}')
        self.assertEqual(self.status('A-1'), 'suspended')

    def test_a_copy_that_goes_on_publishing_is_reported(self):
        hill = self.add_office()
        lists = open_web_port(self.net)
        for profile in self.profile, hill:
            profile.write_text(f'status_lists = "{lists}/statuslists"\n' + profile.read_text())
            self.must('signer', 'new', '--country=TH', profile=profile)
        self.add(birth('H-1'), profile=hill)
        copy = shutil.copytree(hill.parent, hill.parent.with_name('copy')) / hill.name
        self.share()
        self.migrate('--merge', f'N1={copy}')
        late = self.add(birth('H-2', 'Late'), profile=hill).json['attestation_number']
        self.must('records', 'export', 'H-2', '--as=sd-jwt', '--out', paper := self.net.folder / 'late', profile=hill)
        said = self.run_('records', 'migrate')
        self.assertEqual((said.code, said.json['used_since'], said.json['files_to_delete']), (1, ['N1'], []))
        self.assertIn('another copy', self.refusal('records', 'migrate', '--merge', f'N1={hill}', '--yes'))
        self.must('status', 'set', 'revoked', late)
        self.must('signer', 'lists')
        self.assertEqual(self.verdict(paper), 'suspended')


class Offices(State):
    def test_who_may_change_print_and_see(self):
        self.share()
        self.add(birth('B-1'), '--office=N1')
        self.add(birth('B-2', 'Hidden', personal_number='7002'), '--office=N1', '--restricted')
        printing = 'records', 'certificate', 'B-1', '--out', self.net.folder / 'b.pdf'
        self.must(*printing, '--office=S1')
        for act, *more in ['revoke'], ['erase'], ['suspend'], ['reissue'], ['correct', '--set=given_name=Eve']:
            self.assertIn('another office', self.refusal('records', act, 'B-1', *more, '--yes', '--office=N2'))
        self.assertIn('another office', self.refusal('status', 'set', 'revoked', '0', '--office=N2'))
        self.assertGreater(self.add(birth('B-1', 'Eve'), '--office=S1').code, 0)
        self.must('records', 'suspend', 'B-1', '--yes', '--office=N')
        self.must('records', 'reinstate', 'B-1', '--yes', '--office=N1')
        self.must('clerk', 'offices', '--print=jurisdiction')
        self.assertIn('another office', self.refusal(*printing, '--office=S1'))

        self.assertEqual([self.found('Hidden', f'--office={code}') for code in ('N1', 'N', 'S1')], [['B-2'], [], []])
        self.assertNotIn('B-2', self.add(birth('B-3', 'Hidden', personal_number='7002'), '--office=S1').out)
        self.assertIn('B-1', self.add(birth('B-4'), '--office=S1').out, 'a duplicate in another office')

    def test_undoing_leaves_a_hidden_row_to_its_office_without_a_trace(self):
        def listed(office):
            return [(one['added'], one['state']) for one in self.must('records', 'publications', office)['publications']]
        self.share()
        for rows, first in (3, 1), (1, 4):
            self.net.publish(AGENCY, *write_births(self.net.folder, rows, first), '--office=N1')
            self.must('records', 'restrict', f'98000000000{first}', '--office=N1')
        self.assertEqual(listed('--office=N'), [(2, 'published')])
        undone = self.must('records', 'undo', 1, '--yes', '--office=N')
        self.assertEqual((undone['revoked'], undone['unchanged'], listed('--office=N')), (2, 0, [(2, 'undone')]))
        self.assertEqual(listed('--office=N1'), [(1, 'published'), (3, 'undoing')])
        self.assertIn('unfinished_undo', self.run_('doctor').out)
        self.assertEqual(self.must('records', 'undo', 1, '--yes', '--office=N1')['revoked'], 1)
        self.assertNotIn('unfinished_undo', self.run_('doctor').out)

    def test_an_office_undoes_the_hidden_row_that_was_handed_over_to_it(self):
        self.share()
        self.net.publish(AGENCY, *write_births(self.net.folder, 3), '--office=N1')
        self.must('records', 'restrict', '980000000001', '--office=N1')
        self.must('records', 'hand-over', '980000000001', '--from=N1', '--to=S1', '--yes')
        self.assertEqual(self.must('records', 'publications', '--office=S1')['publications'], [])
        self.assertEqual(self.must('records', 'undo', 1, '--yes', '--office=N1')['revoked'], 2)
        self.assertEqual(self.must('records', 'undo', 1, '--yes', '--office=S1')['revoked'], 1)
        self.assertEqual(self.must('records', 'publications', '--office=S1')['publications'][0]['state'], 'undone')

    def clerk(self, name, code):
        self.must('clerk', 'add', name, f'--office={code}', '--new-passphrase-file', self.file(name, f'the words of {name}'))
        return '--clerk', name, '--clerk-passphrase-file', self.net.folder / name

    def test_a_desk_makes_few_round_trips(self):
        proxy = CountingProxy(self, self.server)
        self.url = proxy.url
        self.share()
        table, mapping = write_births(self.net.folder, 120)
        self.must('publish', table, '--mapping', mapping, '--office=N1', '--yes')
        self.clerk('ana', 'N')
        desk = Desk(self, self.profile)
        desk.session = desk.api('login', {'name': 'ana', 'passphrase': 'the words of ana'})[1]['token']

        def trips(work):
            """The least of some turns, because periodic tasks use the database, too."""
            return min(len(proxy.during(lambda: work(turn % 4))) for turn in range(8))

        def find(count, **request):
            reply = desk.call('records find', **request)[1]
            self.assertEqual((len(reply['records']), reply['more']), (count, count == 50))
            return reply.get('next')

        self.assertLessEqual(trips(lambda _: self.assertEqual(desk.api('about', {})[1]['user']['office']['code'], 'N')), 2)
        # Prolonging the session takes two more, at most every ten seconds.
        self.assertLessEqual(trips(lambda turn: find(1, words=[f'98{turn + 1:010}'])), 11)
        self.assertLessEqual(trips(lambda turn: find(50, words=['Family'], after=120 - 20 * turn)), 11)
        self.assertLessEqual(trips(lambda turn: find(5, words=['Famili Givven'], born=f'2023-01-0{turn + 2}')), 13)
        self.assertEqual(find(20, born='2023', in_office='N1', after=find(50, in_office='N1', after=71)), None)
        self.assertEqual(self.found('Family', '--in-office=N2'), [])
        self.assertEqual(self.found('Given', '--born=2023-01-02', '--parent=Nobody'), [])
        self.assertIn('YYYY-MM-DD', self.refusal('records', 'find', 'Given', '--born=2023-02-30'))
        self.assertEqual(self.must('records', 'waiting', '--office=N1')['to_print']['count'], 120)

    def test_reasons_requests_and_warnings_stay_in_their_offices(self):
        self.share()
        ana, pia, sam = self.clerk('ana', 'N1'), self.clerk('pia', 'N'), self.clerk('sam', 'S1')
        self.add(birth('B-1'), *ana)
        self.add(birth('B-2'), *sam)
        self.must('records', 'waiting', '--dismiss=duplicate-1', *sam)
        self.assertEqual([len(self.must('records', 'waiting', *who)['duplicates']) for who in (ana, sam)], [1, 0])
        self.must('records', 'suspend', 'B-1', '--reason=adoption', '--yes', *ana)
        for who, reads_why in (pia, True), (sam, False):
            self.assertEqual('adoption' in json.dumps(self.must('records', 'show', 'B-1', '--history', *who)), reads_why)
        self.assertIn('only an auditor', self.refusal('log', 'show', *sam))
        wanted = '--by-office=N1', '--act=publish', '--from=2020-01-01'
        lines = self.must('log', 'show', *wanted)['lines']
        self.assertEqual({(line['office'], line['act']) for line in lines}, {('N1', 'publish')})
        table = self.must('log', 'export', '--out', self.net.folder / 'hill.csv', *wanted, '--to', lines[-1]['time'][:10])
        self.assertEqual(table['lines'], len(lines))
        self.assertEqual(self.must('log', 'show', '--to=2020-01-01')['lines'], [])
        self.assertIn('YYYY-MM-DD', self.refusal('log', 'show', '--from=May'))

        self.must('clerk', 'rule', 'correct')
        self.refusal('records', 'correct', 'B-1', '--set=given_name=Witness', '--yes', *ana)
        self.assertEqual(len(self.must('clerk', 'requests', *pia)['requests']), 1)
        self.must('records', 'restrict', 'B-1', *ana)
        self.refusal('records', 'correct', 'B-1', '--set=given_name=Witness', '--yes', *ana)
        for visit in (), ('--office=N1',):
            self.assertEqual(self.must('clerk', 'requests', *pia, *visit)['requests'], [])
            self.assertEqual(self.found('B-1', *pia, *visit), [])
        self.add(birth('B-2'), *sam, '--restricted')
        self.assertEqual(self.found('B-2', *ana), [])

    def listed_by(self, name):
        return [line['numbers'] for line in self.must('log', 'show', '--act=list', '--actor', name)['lines']]

    def test_the_records_that_requests_show_are_logged_in_one_line(self):
        self.share()
        ana, pia, sam = self.clerk('ana', 'N1'), self.clerk('pia', 'N'), self.clerk('sam', 'S1')
        self.must('clerk', 'rule', 'revoke')
        for number, name in ('B-1', 'Amina'), ('B-2', 'Bina'):
            self.add(birth(number, name), *ana)
            self.refusal('records', 'revoke', number, '--yes', *ana)
        self.assertEqual([len(self.must('clerk', 'requests', *who)['requests']) for who in (pia, sam)], [2, 0])
        self.assertEqual([self.listed_by('pia'), self.listed_by('sam')], [[['B-1', 'B-2']], []])

    def test_the_log_says_which_tokens_may_approve(self):
        for name, may in ('court', 'revoke'), ('chief', 'revoke,approve'):
            self.must('clerk', 'token', name, '--may', may)
        self.assertEqual([line['detail'] for line in self.must('log', 'show', '--act=add_clerk')['lines']],
                         ['court (service)', 'chief (service), may approve'])

    def test_a_damaged_table_changes_no_office(self):
        self.share()
        self.must('clerk', 'offices', self.file('more.csv', 'code,name\n050,Lake\nN1,Hill city\n'))
        for table, cause in (('code,name\n50,Lake\n', 'the vault has 050'), ('code,name\n1.1E+11,Big\n', 'changed_number'),
                             ('id,code,name,parent_id\n1,2,A,\n2,1,B,1\n', 'ids and codes'),
                             ('code,name,parent\nN,North,N1\n', 'circle')):
            self.assertIn(cause, self.refusal('clerk', 'offices', self.file('bad.csv', table)))
        self.assertEqual({one['code']: one['parent'] for one in self.must('clerk', 'offices')['offices']},
                         {'050': None, 'N': None, 'N1': 'N', 'N2': 'N', 'S1': None})

    def test_numbers_may_repeat_between_offices(self):
        self.share('--local-numbers=birth')
        for code, name in ('N1', 'Amina'), ('N2', 'Bina'):
            self.assertEqual(self.add(birth('1/2024', name), f'--office={code}').code, 0)
        for name, *words in ('Amina', '1/2024', '--office=N1'), ('Bina', '1/2024', '--office=N2'), ('Bina', 'N2:1/2024'):
            self.assertEqual(self.must('records', 'show', *words)['attributes']['given_name'], name)
        self.assertIn('OFFICE:NUMBER', self.refusal('records', 'revoke', '1/2024', '--yes'))
        self.must('records', 'revoke', '1/2024', '--yes', '--office=N1')
        self.assertEqual([self.status('N1:1/2024'), self.status('N2:1/2024')], ['revoked', 'valid'])

    def test_registrations_take_few_round_trips_and_share_those_under_the_turn(self):
        proxy = CountingProxy(self, self.server)
        self.url = proxy.url
        self.share('--local-numbers=birth')
        token = self.must('clerk', 'token', 'hospital', '--may=publish,print', '--office=N1')['token']
        served = self.another_server('first')

        def register(year):
            request = {**registration(f'B-{year}', birth_date=f'{year}-08-05'), 'idempotencyKey': str(year)}
            self.assertTrue(served.call('publish', request, token=token)['code'])
        # The first calls open connections, and the proxy also counts the service's periodic tasks.
        for year in range(1920, 1960):
            if len(alone := proxy.during(lambda: register(year))) <= 22:
                break
        self.assertLessEqual(len(alone), 22, alone)

        proxy.delay = 0.005
        with concurrent.futures.ThreadPoolExecutor(32) as pool:
            trips = proxy.during(lambda: list(pool.map(register, range(1960, 1992))))
        turns = [trip[0] for trip in trips if 'pg_advisory_unlock_all' in str(trip)]
        self.assertLessEqual(len(turns), 16)
        self.assertLessEqual(sum(trip[0] in turns for trip in trips), 18 * len(turns))

    def test_named_tokens_have_rights_offices_and_approvals(self):
        self.share()
        hospital, court = (self.must('clerk', 'token', name, '--may', may, f'--office={code}')['token']
                           for name, may, code in (('hospital', 'publish,print', 'N1'), ('court', 'revoke', 'N')))
        self.clerk('ana', 'N')
        ben = self.clerk('ben', 'N')
        self.must('clerk', 'rule', 'revoke')
        served = self.another_server('first')
        own, other = (served.call('publish', registration(number), **token)['attestationNumber']
                      for number, token in (('B-1', {'token': hospital}), ('B-2', {})))
        self.assertEqual(served.error('revoke', {'attestationNumber': own}, token=hospital)[:2], (403, 'no_right'))
        self.assertEqual(served.error('revoke', {'attestationNumber': other}, token=court)[1], 'other_office')
        self.assertEqual(served.error('revoke', {'attestationNumber': own}, token=court)[1], 'approval_needed')
        request, = self.must('clerk', 'requests')['requests']
        self.must('clerk', 'approve', request['request'], '--yes', *ben)
        self.assertEqual(served.error('revoke', {'attestationNumber': other})[1], 'named_token_needed')
        self.assertEqual([self.status('B-1'), self.status('B-2')], ['revoked', 'valid'])
        self.must('clerk', 'remove', 'hospital')
        wait_until(lambda: served.ask('/v1/publish', registration('B-1'), token=hospital)[0] == 401, 'the token to end')


class Servers(State):
    def setUp(self):
        super().setUp()
        self.standby = Postgres(self, self.server)
        self.url = self.url.replace(self.server.folder, f'{self.server.folder},{self.standby.folder}')
        self.migrate()
        self.servers = [self.another_server(name) for name in ('first', 'second')]

    def attestations(self):
        return self.net.audit().json['attestations']

    def test_nothing_is_lost_or_attested_twice_when_a_server_and_the_primary_die(self):
        numbers, done, ends = itertools.count(), {}, threading.Event()

        def register():
            while not ends.is_set():
                number = f'B-{next(numbers)}'
                for served in itertools.cycle(self.servers[::1 if len(done) % 2 else -1]):
                    try:
                        status, text = served.ask('/v1/publish', registration(number, given=number), Idempotency_Key=number)
                    except (OSError, http.client.HTTPException):
                        continue
                    if status == 200:
                        done[number] = json.loads(text)
                        break
                    self.assertIn(status, (409, 503), text)
                    ends.wait(0.1)

        with concurrent.futures.ThreadPoolExecutor(8) as pool:
            callers = [pool.submit(register) for _ in range(8)]

            def go_on():
                goal = len(done) + (2000 if LONG else 50)
                wait_until(lambda: len(done) > goal or any(caller.done() for caller in callers), 'more registrations')
            try:
                go_on()
                self.servers[0].end()
                go_on()
                self.servers[0].start()
                go_on()
                self.server.do('kill')
                status, reason, words = self.servers[1].error('publish', registration('late'))
                self.assertEqual((status, reason), (503, 'database_unavailable'), words)
                self.assertIn("the vault's database", self.refusal('records', 'show', 'B-0'))
                self.assertTrue(self.servers[1].call('verify', {'code': done['B-0']['code']})['verified'])
                self.standby.do('promote')
                go_on()
            finally:
                ends.set()
            for caller in callers:
                caller.result()
        self.assertEqual(sorted(int(one['attestationNumber']) for one in done.values()), list(range(self.attestations())))
        for number, one in done.items():
            found = self.servers[0].call('find', {'recordType': 'birth', 'number': number})
            self.assertEqual((found['attestationNumber'], found['status']), (one['attestationNumber'], 'STATUS_VALID'))
        for served in self.servers:
            self.assertTrue(served.call('publish', registration('B-0', given='B-0'), Idempotency_Key='B-0')['repeated'])

    def test_a_batch_that_the_standby_lacks_is_never_sent(self):
        self.servers[0].call('publish', registration('B-1'))
        # The commit of the next batch waits at this gate.
        self.server.sql('''CREATE TABLE gate (); GRANT SELECT ON gate TO symbolon;
            CREATE FUNCTION hold() RETURNS trigger LANGUAGE plpgsql AS
            $$ BEGIN WHILE NOT EXISTS (TABLE gate) LOOP PERFORM pg_sleep(0.05); END LOOP; RETURN NULL; END $$;
            CREATE TRIGGER hold AFTER INSERT ON batches EXECUTE FUNCTION hold()''')
        cancel = "SELECT pg_cancel_backend(pid) FROM pg_stat_activity WHERE wait_event = 'SyncRep'"
        with concurrent.futures.ThreadPoolExecutor(1) as pool:
            for served in self.servers:  # the second one finds the batch, which the primary shows
                call = pool.submit(served.error, 'publish', registration('B-2', given='Nadia'))
                if served is self.servers[0]:
                    wait_until(lambda: self.server.sql("SELECT 1 FROM pg_stat_activity WHERE wait_event = 'PgSleep'"), 'a batch')
                    self.standby.do('kill')
                    self.server.sql('SET synchronous_commit = local; INSERT INTO gate DEFAULT VALUES')
                wait_until(lambda: self.server.sql(cancel) is None or call.done(), 'the refusal')
                self.assertEqual(call.result()[:2], (503, 'database_unavailable'))
        self.assertEqual(self.server.sql('SELECT count(*) FROM records'), '2')
        self.assertEqual(self.attestations(), 1)
        self.server.do('kill')
        self.standby.do('again')
        self.standby.do('promote')
        self.standby.sql('DROP TRIGGER hold ON batches')
        self.assertEqual(self.servers[1].call('publish', registration('B-2', given='Nadia'))['attestationNumber'], '1')
        self.assertEqual(self.attestations(), 2)


class BulkLoad(State):
    def revoke_during_a_load(self, count_rows):
        self.add(birth('B-1'))
        table, mapping = write_births(self.net.folder, 100_000)
        load = start('publish', table, '--mapping', mapping, '--batch-size=100', '--profile', self.profile)
        self.addCleanup(load.communicate)
        self.addCleanup(load.kill)
        wait_until(lambda: count_rows() > 500, 'the load to begin')
        self.must('records', 'revoke', 'B-1', '--yes')
        so_far = count_rows()
        self.assertLess(so_far, 90_000)
        wait_until(lambda: count_rows() > so_far + 500, 'the load to go on')

    def test_a_revocation_does_not_wait_for_its_end_on_postgres(self):
        self.migrate()
        self.revoke_during_a_load(lambda: int(self.server.sql('SELECT count(*) FROM records')))

    @long_test
    def test_a_name_that_very_many_have_finds_the_newest(self):
        self.migrate()
        self.net.publish(AGENCY, *write_births(self.net.folder, 60_000))
        self.assertEqual(self.must('records', 'find', 'Family')['records'][0]['id'], 60_000)

    @long_test
    def test_each_of_25000_namesakes_can_be_reached(self):
        self.migrate()
        self.net.publish(AGENCY, *write_births(self.net.folder, 25_000))
        reached, after = [], []
        while after is not None:
            page = self.must('records', 'find', 'Family', *after)
            reached += [one['id'] for one in page['records']]
            after = ['--after', page['next']] if page['more'] else None
        self.assertEqual(reached, list(range(25_000, 0, -1)))

    def test_a_revocation_does_not_wait_for_its_end_on_sqlite(self):
        def count_rows():
            file, = self.profile.parent.glob('*.vault')
            return sqlite3.connect(file).execute('SELECT count(*) FROM records').fetchone()[0]
        self.revoke_during_a_load(count_rows)


if __name__ == '__main__':
    unittest.main()
