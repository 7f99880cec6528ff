"""Ordinary work holds no table (docs/guides/nightly.md). Each history has its own vault, and the default limit."""
import collections
import csv
import itertools
import unittest

from network import ONE_NODE, Clock, Network
from changing_registers import (REVOKED, SUSPENDED, VALID, Cards, Deaths, Marriages, Passports, PassportsWithoutCancellations,
                                PoliceList, Register)

THA = 'THA-DOPA'
PLAN = ONE_NODE.replace('"birth"', '"birth", "death", "marriage", "identity_document", "travel_document", "protection_status"')
TOWN, VILLAGE = 3_000, 300  # entries of a register
WEEK, MONTH = 7, 30
MEANINGS = {VALID: 'valid', SUSPENDED: 'suspended', REVOKED: 'revoked'}


def is_working_day(day):
    return day % WEEK not in (6, 0)


class Job:
    """Publishes a source's tables as the manual's jobs do, and fails if one is held or refused."""

    def __init__(self, test, register):
        self.test, self.register, self.is_list = test, register, isinstance(register, PoliceList)
        self.source = 'Police' if self.is_list else 'Register'
        self.table, self.mapping = (test.net.folder / f'{self.source}.{ending}' for ending in ('csv', 'toml'))
        self.options = ['--ground', 'lost'] if self.is_list else ['--correct', '--attest-revoked']
        self.changes = collections.Counter()  # of published records

    def write_mapping(self, columns):
        self.mapping.write_text('\n'.join([
            'version = 4', f'source = "{self.source}"', f'record_type = "{self.register.TYPE}"',
            'only_statuses = true' if self.is_list else 'keep_years = 110',
            '[fields]', *(f'{name} = {{ column = "{name}" }}' for name in columns if name != 'Status'),
            '[status.Status]', *(f'{word} = "{status}"' for word, status in MEANINGS.items())]))

    def run(self, rows, *more):
        with self.table.open('w', newline='') as file:
            table = csv.DictWriter(file, list(rows[0]))
            table.writeheader()
            table.writerows(rows)
        self.write_mapping(rows[0])
        done = self.test.net.publish(THA, self.table, self.mapping, *self.options, '--skip-bad', '--yes', *more)
        self.test.assertEqual((done.json.get('held'), done.json.get('past_limit_case')), (False, 0),
                              f'day {self.test.clock.days}: {done.out[:3000]}')
        return done.json

    def send(self, rows, bad_rows=0):
        """The duplicate of a cancelled entry waits for a clerk, beside the bad rows."""
        if rows:
            said = self.run(rows)
            self.test.assertTrue(said['ok'], said['sums'])
            waiting = sum(one['rows'] for one in said['sums'] if one['reason'] == 'needs_decision')
            self.test.assertEqual(said['refused'], bad_rows + waiting, said['sums'])
            self.changes.update(said['statuses'], corrected=said['corrected'])

    def check_that_all_is_applied(self):
        self.test.assertGreater(self.changes.total(), 0, 'the history has changed no record')
        said = self.run(self.register.whole(), '--check')
        self.test.assertEqual((said['corrections'], sum(said['statuses'].values())), ([], 0))
        self.test.assertEqual(said['unchanged'] + said['ended'], said['rows'])


class ProposingJob(Job):
    def write_mapping(self, columns):
        self.mapping.unlink(missing_ok=True)
        self.test.net.must('publish', self.table, '--propose', self.mapping, '--source', self.source, '--keep-years', 110,
                           '--type', self.register.TYPE,
                           *(f'--answer=status:Status:{word}={status}' for word, status in MEANINGS.items()),
                           '--profile', self.test.net.profile(THA, 'registrar'))


class OrdinaryHistories(unittest.TestCase):
    def setUp(self):
        self.net = Network(PLAN)
        self.clock = self.enterContext(Clock(self.net.folder / 'clock'))
        self.enterContext(self.net)
        self.jobs = []
        self.assertEqual(self.net.publish_sample(THA, 'protection_status_unhcr').code, 0)
        self.statuses_of_bystander = itertools.cycle(['suspended', 'valid'])

    def tearDown(self):
        for job in self.jobs:
            job.check_that_all_is_applied()

    def go_to(self, day):
        """Jobs go by the newest head. An idle ledger gets one every ten seconds, so this makes an entry about another type."""
        self.clock.set(day)
        self.net.must('status', 'set', next(self.statuses_of_bystander), 0, '--profile', self.net.profile(THA, 'registrar'))

    def begin(self, kind=Register, size=TOWN, job=Job):
        """Publishes a register's first table. The history's name is its seed."""
        register = kind(size, self._testMethodName)
        self.jobs.append(job(self, register))
        self.jobs[-1].send(register.whole())
        return register, self.jobs[-1]

    def begin_police_list(self):
        passports = Passports(TOWN, self._testMethodName)
        Job(self, passports).send(passports.whole())
        self.jobs.append(Job(self, PoliceList(passports, self._testMethodName)))
        return self.jobs[-1].register, self.jobs[-1]

    def nights(self, register, last, every=1):
        """Lets the register work from Monday to Friday, and yields each night of an export."""
        for day in range(1, last + 1):
            if is_working_day(day):
                register.work()
            if day % every == 0:
                self.go_to(day)
                yield day

    def send_whole(self, kind, last, every=1, **keywords):
        register, job = self.begin(kind, **keywords)
        for _ in self.nights(register, last, every):
            job.send(register.whole())

    def test_nightly_exports(self):
        self.send_whole(Register, WEEK)

    def test_weekly_exports(self):
        self.send_whole(Deaths, 6 * WEEK, WEEK)

    def test_monthly_exports(self):
        self.send_whole(Register, 6 * MONTH, MONTH)

    def test_monthly_exports_of_a_village(self):
        self.send_whole(Register, 12 * MONTH, MONTH, size=VILLAGE)

    def test_quarterly_exports(self):
        self.send_whole(Register, 12 * MONTH, 3 * MONTH)

    def test_marriages_that_end(self):
        self.send_whole(Marriages, 6 * WEEK, WEEK)

    def test_a_job_that_proposes_its_mapping_every_night(self):
        self.send_whole(Register, 5, job=ProposingJob)

    def test_an_export_that_fails_for_two_weeks(self):
        register, job = self.begin()
        for day in self.nights(register, 19):
            if day not in range(3, 17):
                job.send(register.whole())

    def test_a_job_that_is_run_again(self):
        register, job = self.begin(Passports)
        for _ in self.nights(register, 3):
            for _ in range(2):
                job.send(register.whole())

    def test_daily_differences(self):
        register, job = self.begin()
        for _ in self.nights(register, 2 * WEEK):
            job.send(register.differences())

    def test_daily_differences_and_a_weekly_export(self):
        register, job = self.begin()
        for day in self.nights(register, 2 * WEEK):
            job.send(register.differences())
            if day % WEEK == 0:
                job.send(register.whole())

    def test_hourly_differences(self):
        register, job = self.begin(Passports)
        for day in range(1, 4):
            for hour in range(9, 17):
                register.work(1 / 8)
                self.go_to(day + hour / 24)
                job.send(register.differences())

    def test_a_register_in_one_file_for_each_branch(self):
        register = Register(TOWN, self._testMethodName)
        self.jobs.append(job := Job(self, register))
        for part in register.parts(3):
            job.send(part)
        for _ in self.nights(register, 3):
            for part in register.parts(3):
                job.send(part)

    def test_a_first_table_with_the_cancellations_and_duplicates_of_many_years(self):
        register = Register(TOWN, self._testMethodName)
        for _ in range(5):
            register.work(share_of_day=250)
        self.jobs.append(job := Job(self, register))
        job.send(register.whole())
        for _ in self.nights(register, 3):
            job.send(register.whole())

    def test_the_same_bad_rows_every_night(self):
        register, job = self.begin()
        impossible = [register.new_row() | {'birth_date': '1990-02-31'} for _ in range(TOWN // 100)]
        for _ in self.nights(register, WEEK):
            job.send(register.whole() + impossible, bad_rows=len(impossible))

    def test_numbers_that_were_given_twice_and_are_never_mended(self):
        """A branch overwrites one entry each day with another child's. Together they soon pass one night's allowance."""
        register, job = self.begin()
        overwritten = {}
        for _ in self.nights(register, 10):
            number = next(number for number, row in register.rows.items() if number not in overwritten and row['Status'] == VALID)
            overwritten[number] = register.rows[number] | register.person()
            job.send(list((register.rows | overwritten).values()), bad_rows=len(overwritten))

    def test_corrections_that_a_clerk_has_made_before_the_register(self):
        register, job = self.begin()
        for day in self.nights(register, 5):
            job.send(register.whole())
            row = register.whole()[day]
            self.assertEqual(self.net.records(THA, 'correct', row[register.KEY], '--set', 'birth_place=Yala', '--yes').code, 0)
            register.put(row | {'birth_place': 'Yala'})

    def test_renewed_passports_every_night(self):
        self.send_whole(Passports, WEEK)

    def test_renewed_passports_every_month(self):
        self.send_whole(Passports, 3 * MONTH, MONTH)

    def test_renewed_passports_whose_predecessors_stay_valid(self):
        self.send_whole(PassportsWithoutCancellations, 4 * WEEK, WEEK)

    def test_renewed_cards_that_keep_their_numbers(self):
        self.send_whole(Cards, 4 * WEEK, WEEK)

    def test_a_police_list(self):
        police, job = self.begin_police_list()
        for _ in self.nights(police, 2 * WEEK):
            job.send(police.whole())

    def test_a_police_list_in_one_file_for_each_province(self):
        police, job = self.begin_police_list()
        for _ in self.nights(police, 2 * WEEK):
            for part in police.parts(3):
                job.send(part)

    def test_daily_differences_of_a_police_list(self):
        police, job = self.begin_police_list()
        for _ in self.nights(police, 3 * WEEK):
            job.send(police.differences())


if __name__ == '__main__':
    unittest.main()
