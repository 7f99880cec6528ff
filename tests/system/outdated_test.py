"""Papers that outlast their records, and requests and status lists that outlast the state for which they were made."""
import json
import shutil
import sys
import unittest

from network import ROOT, write_births
from postgres import Postgres
from retention_test import Office
from web_test import open_web_port

sys.path.append(str(ROOT / 'tests/service'))
from served import Served  # noqa: E402

SECOND = 1 / 86400  # A test's clock counts in days.


class Outdated(Office):
    def rows(self, statuses, *more, registered='2024-05-06'):
        table, mapping = write_births(self.net.folder, len(statuses))
        lines = table.read_text().replace('2024-05-06', registered).splitlines()
        table.write_text(''.join(f'{line},{status}\n' for line, status in zip(lines, ['state', *statuses])))
        mapping.write_text(mapping.read_text() + '[status.state]\nv = "valid"\ns = "suspended"\nr = "revoked"\n')
        return self.run_('publish', table, '--mapping', mapping, '--yes', *more)

    def statuses(self, numbers):
        return ''.join(one['status'][0] for one in self.run_('status', *numbers).json['statuses'])

    def ask(self, *command):
        self.assertEqual(self.run_(*command).json['error']['reason'], 'approval_needed')
        return self.must('clerk', 'requests')['requests'][-1]['request']

    def clerks(self, *acts):
        self.must('clerk', 'offices', self.file('offices.csv', 'code,name\nN,North\n'))
        both = self.clerk('ana', 'N'), self.clerk('ben', 'N')
        for act in acts:
            self.must('clerk', 'rule', act)
        return both

    def test_an_expired_record_can_still_be_ended(self):
        ana, ben = self.clerks()
        self.publish(1, '--office=N', rows=8)
        numbers = [self.must('records', 'show', f'98000000000{row}')['attestation_number'] for row in range(1, 9)]
        later = self.until(1)[:10]
        self.go_to(400)
        doubted = self.rows('r', registered=later).out
        self.assertIn('needs_decision', doubted)
        self.assertIn(f'records revoke --attestation {numbers[0]}', doubted)
        self.rows('vrs')
        self.assertEqual(self.statuses(numbers[:4]), 'vrsv')
        self.assertIn('needs_decision', self.rows('vvv').out)
        self.assertIn('needs_decision', self.rows('vrv').out)  # another person may have the suspended number
        self.rows('vrv', '--decide=valid')
        self.must('records', 'suspend', '980000000004', '--yes')
        self.must('records', 'erase', '--attestation', numbers[4], '--yes')
        served = Served(self.profile)
        self.addCleanup(served.end)
        served.call('suspend', {'attestationNumber': numbers[5]})
        served.call('revoke', {'attestationNumber': numbers[6]})
        self.rows('v', '--again')
        self.assertNotIn('expired_record', self.rows('r').out)
        self.must('clerk', 'rule', 'revoke')
        self.must('clerk', 'approve', self.ask('records', 'revoke', '980000000008', '--yes', *ana), '--yes', *ben)
        self.assertEqual(self.statuses([*numbers, 8]), 'rrvsrsrrr')

    def test_a_found_paper_does_not_lift_a_suspension_that_a_restore_has_lost(self):
        self.publish(100)
        backup = self.net.folder / 'backup', '--backup-passphrase-file', self.file('words', 'the words of a backup')
        self.must('records', 'backup', '--out', *backup)
        self.must('records', 'suspend', '980000000001', '--ground=court_order', '--yes')
        self.publish(100, rows=5)
        self.profile.with_name('records.vault').unlink()
        self.must('records', 'restore', *backup)
        self.publish(100, '--revoke-lost')
        self.run_('records', 'reinstate', '980000000001', '--ground=lost', '--yes')
        self.assertEqual(self.statuses(self.attestations(1)), 's')

    def attestations(self, count):
        return [self.must('records', 'show', f'98000000000{row + 1}')['attestation_number'] for row in range(count)]

    def test_an_undo_reaches_expired_records(self):
        ana, ben = self.clerks()
        self.publish(1, '--office=N', rows=4)
        self.publish(1, corrected=[3, 4])
        self.must('records', 'reissue', '980000000004', '--yes')
        papers = self.attestations(4)
        self.rows('vs')
        self.go_to(400)
        for publication, statuses in (3, 'vvvv'), (2, 'vvrs'):
            self.must('records', 'undo', publication, '--yes')
            self.assertEqual(self.statuses(papers), statuses)
        self.must('clerk', 'rule', 'revoke')
        self.must('clerk', 'approve', self.ask('records', 'undo', 1, '--yes', *ana), '--yes', *ben)
        self.assertEqual(self.must('records', 'undo', 1, '--yes', *ana)['revoked'], 3)
        self.assertEqual(self.statuses(papers), 'rrrr')

    def test_a_death_reaches_the_expired_birth_whose_number_it_states(self):
        ana, _ = self.clerks()
        paper = self.add('B-1', 'Ada', '--keep-years=1', *ana).json['attestation_number']
        self.go_to(400)
        death = {'registration_number': 'D-1', 'registration_date': '2025-01-03', 'death_date': '2025-01-02', 'sex': 'F',
                 'family_name': 'Okoro', 'given_name': 'Ada', 'birth_date': '2024-03-02', 'birth_registration_number': 'B-1'}
        self.must('records', 'add', self.file('death.json', json.dumps(death)), '--type=death', '--keep-years=100', '--yes')
        notice, = (one['notice'] for one in self.must('notices', 'list', *ana)['notices'] if one['waits'])
        self.assertEqual([(one['number'], one['expired']) for one in self.must('notices', 'show', notice, *ana)['records']],
                         [('B-1', True)])
        confirm = 'notices', 'confirm', notice, '--attestation', paper, '--yes', *ana
        self.assertEqual(self.run_(*confirm).json['error']['reason'], 'no_match')
        self.must(*confirm, '--by-hand')
        self.assertEqual((self.statuses([paper]), self.must('notices', 'list', *ana)['notices']), ('s', []))
        self.must('notices', 'undo', notice, '--yes', *ana)
        self.assertEqual(self.statuses([paper]), 'v')

    def test_a_returning_row_supersedes_its_expired_record(self):
        self.publish(1, rows=2)
        old = self.attestations(2)
        self.must('records', 'suspend', '980000000002', '--ground=lost', '--yes')
        self.go_to(400)
        table, mapping = write_births(self.net.folder, 2)
        question = self.run_('publish', table, '--mapping', mapping, '--again').out
        self.assertIn('old certificates will be refused', question)
        self.assertNotIn('revoked or erased', question)
        self.publish(1, '--again', rows=2)
        self.publish(1, rows=2)
        self.assertEqual(self.years(1, 2), [2, 2])
        new = self.attestations(2)
        self.assertEqual(self.statuses(old + new), 'rrvs')
        self.must('records', 'undo', 2, '--yes')
        self.assertEqual(self.statuses(old + new), 'rrrr')

    def test_a_second_request_does_not_outlast_the_first(self):
        ana, ben = self.clerks('suspend', 'reinstate', 'unrestrict', 'revoke')
        self.publish(100, '--office=N', rows=1)
        record = '980000000001', '--ground=lost', '--yes'
        self.ask('records', 'revoke', *record, *ana)  # It lapses with the first change of its record.
        for act in 'suspend', 'reinstate':
            first, second = (self.ask('records', act, *record, *clerk) for clerk in (ana, ben))
            self.must('clerk', 'approve', first, '--yes', *ben)
            self.assertEqual(self.run_('clerk', 'approve', second, '--yes', *ana).json['error']['reason'], 'no_such_request')
        self.assertEqual(self.must('clerk', 'requests')['requests'], [])

        self.must('records', 'restrict', record[0])
        for asker, approver in (ana, ben), (ben, ana):
            self.must('clerk', 'approve', self.ask('records', 'unrestrict', record[0], *asker), '--yes', *approver)
        self.must('records', 'unrestrict', record[0], *ana)
        self.must('records', 'restrict', record[0])
        self.ask('records', 'unrestrict', record[0], *ben)

    def test_an_approved_return_does_not_outlast_the_next_revocation(self):
        ana, ben = self.clerks('reinstate')
        self.rows('v', '--office=N')
        self.rows('r')
        for asker, approver in (ana, ben), (ben, ana):
            self.rows('v', '--again', *asker)
            self.must('clerk', 'approve', self.must('clerk', 'requests')['requests'][-1]['request'], '--yes', *approver)
        self.assertEqual(self.rows('v', '--again', *ana).json['attested'], 1)
        self.assertEqual(self.rows('rr').json['statuses']['revoked'], 1)  # The earlier table would be held.
        self.assertEqual(self.rows('v', '--again', *ben).json['error']['reason'], 'approval_needed')

    def test_doctor_reports_a_status_list_that_lacks_a_change(self):
        lists = open_web_port(self.net) + '/statuslists'
        self.publish(100, rows=1)
        # A copy of the office has no status lists, so it signs none when it revokes.
        copy = shutil.copytree(self.profile.parent, self.profile.parent.with_name('copy')) / self.profile.name
        self.profile.write_text(f'status_lists = "{lists}"\n' + self.profile.read_text())
        self.must('signer', 'new', '--country', 'TH')
        self.must('signer', 'lists')

        self.go_to(61 * SECOND)
        self.assertNotIn('list_outdated', self.faults())

        self.net.must('records', 'revoke', '980000000001', '--yes', '--profile', copy)
        self.clock.set(self.clock.days + 61 * SECOND)
        self.assertIn('list_outdated', self.faults())
        self.assertLessEqual({'lists_due', 'lost_attestations'}, set(self.faults()))  # The first check has found the change.

        self.must('records', 'waiting', '--revoke-lost', '--yes')  # The vault must first learn of the change.
        self.must('signer', 'lists')
        self.assertNotIn('list_outdated', self.faults())
        self.assertNotIn('list_outdated', self.faults())

    def test_the_longer_period_counts_on_a_server(self):
        self.publish(1, rows=2)
        self.must('records', 'migrate', '--to', Postgres(self).database(), '--yes')
        self.rows('sr')
        self.assertNotIn('retention_not_extended', self.publish(100, corrected=[1], rows=1))
        survivor = self.add('B-1', 'Ada', '--keep-years=1').json['attestation_number']
        self.add('B-2', 'Ada', '--keep-years=100')
        self.must('records', 'revoke', 'B-2', '--survivor', survivor, '--yes')
        self.assertEqual(self.until('B-1'), self.until('B-2'))


if __name__ == '__main__':
    unittest.main()
