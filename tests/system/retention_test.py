"""How long records are kept, and what an approval of a new record covers."""
import contextlib
import datetime
import json
import sqlite3
import tempfile
import unittest

from network import ONE_NODE, Clock, Network, symbolon, wait_until, write_births
from postgres import Postgres


class Office(unittest.TestCase):
    def setUp(self):
        self.clock = self.enterContext(Clock(self.enterContext(tempfile.NamedTemporaryFile()).name))
        self.net = self.enterContext(Network(ONE_NODE.replace('"birth"', '"birth", "death"')))
        self.profile = self.net.profile('THA-DOPA', 'registrar')

    def run_(self, *arguments):
        return symbolon(*arguments, '--profile', self.profile)

    def must(self, *arguments):
        return self.net.must(*arguments, '--profile', self.profile)

    def file(self, name, text):
        (self.net.folder / name).write_text(text)
        return self.net.folder / name

    def clerk(self, name, office):
        words = self.file(name, f'the words of {name}')
        self.must('clerk', 'add', name, '--office', office, '--new-passphrase-file', words)
        return '--clerk', name, '--clerk-passphrase-file', words

    def add(self, number, given, *more):
        birth = {'registration_number': number, 'registration_date': '2024-03-11', 'family_name': 'Okoro', 'given_name': given,
                 'sex': 'F', 'birth_date': '2024-03-02'}
        return self.run_('records', 'add', self.file('birth.json', json.dumps(birth)), '--type=birth', '--yes', *more)

    def publish(self, years, *more, corrected=(), rows=4):
        table, mapping = write_births(self.net.folder, rows)
        lines = [line.split(',') for line in table.read_text().splitlines()]
        for row in corrected:
            lines[row][-2] = 'Elsewhere'
        table.write_text(''.join(','.join(line) + '\n' for line in lines))
        mapping.write_text(mapping.read_text().replace('keep_years = 100', f'keep_years = {years}' if years else ''))
        done = self.must('publish', table, '--mapping', mapping, '--correct', '--yes', *more)
        return [one['reason'] for one in done['warnings']]

    def until(self, number):
        return self.must('records', 'show', f'9800{number:08}' if isinstance(number, int) else number)['keep_until']

    def years(self, *numbers):
        dates = (datetime.date.fromisoformat(self.until(one)[:10]) for one in numbers)
        return [round((date - datetime.date.today()).days / 365.25) for date in dates]

    def faults(self):
        return [one['reason'] for one in self.run_('doctor').json['faults']]

    def go_to(self, day):
        self.clock.set(day)
        wait_until(lambda: 'wrong_clock' not in self.faults(), 'a head with the new time')


class AfterARestoreOrAnUpgrade(Office):
    def check_that_overdue_records_get_90_days(self):
        self.publish(1, rows=1)
        self.assertIn('records_expire', self.faults())
        first = datetime.date.fromisoformat(self.must('records', 'waiting')['expiring']['first'][:10])
        self.assertAlmostEqual((first - datetime.date.today()).days, 490, delta=1)

    def test_a_lost_extension_can_be_repeated(self):
        self.publish(1)
        backup = self.net.folder / 'backup', '--backup-passphrase-file', self.file('secret', 'the words of the backup')
        self.must('records', 'backup', '--out', *backup)
        self.must('records', 'keep', '980000000001', '--years=60')
        self.go_to(400)
        for file in self.profile.parent.glob('records.vault*'):
            file.unlink()
        self.must('records', 'restore', *backup)
        self.check_that_overdue_records_get_90_days()
        self.must('records', 'keep', '980000000001', '--years=60')
        self.go_to(491)
        self.publish(1, rows=1)
        self.assertEqual([self.run_('records', 'show', f'98000000000{row}').code for row in (1, 2)], [0, 2])

    def test_an_upgrade_keeps_overdue_records_and_approvals(self):
        self.publish(1)
        self.must('clerk', 'offices', self.file('offices.csv', 'code,name\nN,North\n'))
        ana, ben = self.clerk('ana', 'N'), self.clerk('ben', 'N')
        self.must('clerk', 'rule', 'publish')
        self.go_to(400)
        table, mapping = write_births(self.net.folder, 1, first=9)
        without_period = self.file('old.toml', mapping.read_text().replace('keep_years = 100', ''))
        self.pretend_an_older_release()
        self.run_('publish', table, '--mapping', without_period, *ana)
        self.must('clerk', 'approve', self.must('clerk', 'requests')['requests'][0]['request'], '--yes', *ben)
        self.assertEqual(self.run_('publish', table, '--mapping', mapping, *ana).json['error']['reason'], 'approval_needed')
        self.pretend_an_older_release()
        self.assertEqual(self.must('publish', table, '--mapping', mapping, *ana)['attested'], 1)
        self.must('clerk', 'rule', 'publish', '--off')
        self.check_that_overdue_records_get_90_days()

    def pretend_an_older_release(self):
        with contextlib.closing(sqlite3.connect(self.profile.with_name('records.vault'))) as vault:
            vault.executescript("UPDATE settings SET name = 'upgrade due' WHERE CAST(name AS TEXT) = 'first upgrade'")


class InFile(Office):
    def move(self):
        """Changes the database, if the class has another."""

    def test_a_date_stays_with_its_record_until_it_is_extended(self):
        self.must('clerk', 'offices', self.file('offices.csv', 'code,name,parent\nN,North,\nN1,Hill,N\nS,South,\n'))
        self.publish(1, '--office=N1')
        first = self.until(2)
        self.assertEqual(self.must('records', 'keep', '980000000001', '--years=60')['extended'], 1)
        self.assertEqual(self.must('records', 'keep', '980000000001', '--years=2')['extended'], 0)
        self.move()
        self.assertEqual(len(self.must('records', 'retention')['too_short']), 3)
        self.clock.set(270)
        self.assertEqual({'short_retention', 'records_expire'} & set(self.faults()), {'short_retention'})

        self.go_to(280)
        self.publish(1, corrected=[1, 2])
        self.must('records', 'reissue', '980000000002', '--yes')
        self.assertEqual((self.years(1), self.until(2)), ([60], first))
        self.assertIn('retention_not_extended', self.publish(110, corrected=[1, 2, 3]))
        self.assertEqual(self.years(1, 2, 3, 4), [60, 1, 110, 1])
        self.assertIn('records_expire', self.faults())
        self.must('records', 'restrict', '980000000004')
        self.assertEqual(self.must('records', 'waiting', '--office=N1')['expiring']['count'], 2)
        self.assertEqual(self.must('records', 'waiting', '--office=N1', *self.clerk('pia', 'N'))['expiring']['count'], 1)
        self.assertIsNone(self.must('records', 'waiting', '--office=S')['expiring'])
        keep_all = 'records', 'keep', '--all', '--type=birth', '--years=110', '--yes'
        self.assertEqual(self.must(*keep_all, '--office=S')['extended'], 0)
        self.must('records', 'keep', '980000000004', '--years=2')

        self.go_to(370)
        self.publish(1, corrected=[1], rows=1)
        self.assertEqual(self.run_('records', 'show', '980000000002').json['error']['code'], 'NOT_FOUND')
        self.assertEqual(self.years(1, 3, 4), [60, 110, 2])
        self.assertEqual(self.must(*keep_all)['extended'], 2)
        self.assertEqual(self.years(1, 3, 4), [110] * 3)
        self.assertFalse({'short_retention', 'records_expire'} & set(self.faults()))

        self.check_defaults()
        self.check_approvals()

    def check_defaults(self):
        self.profile.with_name(self.profile.name + '.keep-years').write_text('{"birth": 1}')
        self.add('B-1', 'Ada', '--office=S', '--keep-years=2')
        self.assertIn('add --keep-years', self.add('B-2', 'Nneka', '--office=N1').out)
        self.assertEqual(self.add('B-2', 'Nneka', '--office=S', '--check').json['keep_years'], 2)
        proposed = self.must('publish', self.net.folder / 'births.csv', '--propose', self.net.folder / 'new.toml', '--office=N1')
        self.assertEqual(proposed['keep_years']['value'], 100)
        self.must('records', 'retention', '--type=birth', '--years=120')
        self.assertEqual(self.add('B-2', 'Nneka', '--office=S').json['keep_years'], 120)
        self.assertIn('short_retention', self.add('B-3', 'Ifeoma', '--keep-years=3').out)
        self.assertNotIn('no_keep_years', self.publish(None, corrected=[1, 3], rows=5))
        self.assertEqual(self.years('B-1', 'B-2', 'B-3', 5), [3, 121, 4, 121], 'a year has passed')

    def check_approvals(self):
        ana, ben = self.clerk('ana', 'N1'), self.clerk('ben', 'N1')
        for act in ('publish', 'unrestrict'):
            self.must('clerk', 'rule', act)
        hidden = 'B-4', 'Chioma', *ana, '--restricted'
        self.add(*hidden, '--keep-years=130')
        waits, = (one for one in self.must('records', 'waiting')['refused'] if one['kind'] == 'record')
        self.assertEqual((waits['restricted'], waits['keep_years']), (True, 130))
        asked, = self.must('clerk', 'requests')['requests']
        self.assertEqual(asked['shown'][1:], ['keep_years=130', 'restricted'])
        self.must('clerk', 'approve', asked['request'], '--yes', *ben)
        self.assertEqual(self.add(*hidden, '--keep-years=2').json['error']['reason'], 'approval_needed')
        self.assertEqual(self.add(*hidden, '--keep-years=130').code, 0)

        self.assertEqual(self.run_('records', 'unrestrict', 'B-4', *ana).json['error']['reason'], 'approval_needed')
        self.assertTrue(self.must('records', 'show', 'B-4')['restricted'])
        self.must('clerk', 'approve', self.must('clerk', 'requests')['requests'][-1]['request'], '--yes', *ben)
        self.assertFalse(self.must('records', 'unrestrict', 'B-4', *ana)['restricted'])


class OnServer(InFile):
    def setUp(self):
        self.url = Postgres(self).database()
        super().setUp()

    def move(self):
        self.must('records', 'migrate', '--to', self.url, '--yes')


if __name__ == '__main__':
    unittest.main()
