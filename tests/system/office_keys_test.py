"""An office replaces its notice key and its signing key, and its servers keep no mappings of their own."""
import contextlib
import hashlib
import shutil
import sqlite3
import unittest

from network import Network, symbolon, write_births
from notices_test import PHL, PLAN, STATEMENT, THA, VNM, Offices, Served
from postgres import Postgres

HEADINGS = 'Entry No.,Registered on,Surname,Given names,Sex,Date of birth'


class OfficeKeys(Offices):
    @classmethod
    def setUpClass(cls):
        cls.net = cls.enterClassContext(Network(PLAN))

    def setUp(self):
        pass

    def faults(self, profile):
        return {fault['reason']: str(fault) for fault in symbolon('doctor', '--profile', profile).json['faults']}

    def report(self, number):
        self.add(THA, 'death', number, given_name=number)
        self.must(THA, 'notices', 'release', number, '--to', VNM, STATEMENT)

    def renew(self, agency, *more):
        self.must(agency, 'notices', 'renew-key', '--out', self.card(agency), '--yes', *more)

    def test_a_notice_key_is_replaced_and_no_notice_is_lost(self):
        def agree():
            self.agree(THA, VNM, '--send', 'death', '--country', 'VNM')
            self.agree(VNM, THA, '--receive', 'death')
        profile = self.net.profile(VNM, 'registrar')
        self.add(VNM, 'birth', 'B1')
        with contextlib.closing(sqlite3.connect(profile.with_name('records.vault'))) as vault, vault:
            self.assertEqual(vault.execute("DELETE FROM settings WHERE name = 'notice keys'").rowcount, 1)  # as in 0.3.0
        agree()
        old_copy = shutil.copytree(profile.parent, profile.parent.with_name('old'))

        # Both have new keys, and neither has the other's new card yet.
        self.renew(VNM)
        self.renew(THA)
        self.report('Lan')
        self.assertCountEqual(self.carry(THA, VNM), ['received', 'unknown_partner'])
        self.assertEqual(self.carry(VNM, THA), ['answered'])
        agree()
        self.report('Hoa')
        self.must(THA, 'notices', 'exchange')
        shutil.copytree(self.folder(THA, 'outbox', VNM), old_copy / 'notices/inbox')
        read = symbolon('notices', 'exchange', '--profile', old_copy / 'client.toml').json['in']
        self.assertEqual({one['outcome'] for one in read}, {'misaddressed'})
        self.assertEqual(self.carry(THA, VNM), ['received', 'repeated'])
        self.assertEqual(self.carry(VNM, THA), ['answered'])
        self.assertNotIn('misaddressed', self.faults(profile))

        self.renew(VNM, '--overlap-days', 0)
        self.report('Mai')
        self.assertEqual(self.carry(THA, VNM), ['misaddressed'])
        self.assertIn('notices address', self.faults(profile)['misaddressed'])
        agree()
        self.must(THA, 'notices', 'exchange', '--now')
        self.assertEqual(self.carry(THA, VNM), ['received'])

    def test_servers_share_mappings_by_office_and_follow_a_rotation(self):
        first = self.net.profile(PHL, 'registrar')
        self.must(PHL, 'records', 'migrate', '--to', Postgres(self).database(), '--yes')
        second = shutil.copytree(first.parent, first.parent.with_name('second')) / 'client.toml'
        self.rotate(first, second)
        self.remember(first, second)

    def rotate(self, first, second):
        table, mapping = write_births(self.net.folder, 4)
        self.must(PHL, 'publish', table, '--mapping', mapping)
        numbers = [self.must(PHL, 'records', 'show', f'98{i:010}')['attestation_number'] for i in (1, 2, 3, 4)]
        served = Served(second)
        self.addCleanup(served.end)
        renew = 'member', 'renew-key', '--steward', self.net.path / PHL / 'steward/steward.toml'
        shutil.copy(self.must(PHL, *renew, '--prepare')['file'], second.parent)
        served.call('revoke', {'attestation_number': numbers[0]})
        self.assertEqual([self.must(PHL, *renew, '--activate', 2)['old_keys'] for _ in range(2)], [[1], []])
        self.net.must('status', 'set', 'suspended', numbers[1], '--profile', second)
        served.call('revoke', {'attestation_number': numbers[1]})

        self.assertIn('every other server', self.said(PHL, *renew))
        for ended_or_unknown in 2, 9:
            self.assertIn('no prepared key', self.said(PHL, *renew, '--activate', ended_or_unknown))
        self.assertEqual(served.error('revoke', {'attestation_number': numbers[2]})[:2], (503, 'signing_key_replaced'))
        self.assertRegex(self.faults(second)['signing_key_replaced'], 'copy it to .*batch-3.key')
        shutil.copy(first.with_name('batch-3.key'), second.parent)
        served.call('revoke', {'attestation_number': numbers[3]})
        self.assertEqual(self.must(PHL, 'records', 'show', f'98{3:010}')['status'], 'revoked')

    def remember(self, first, second):
        table, mapping, offices = (self.net.folder / name for name in ('table.csv', 'table.toml', 'offices.csv'))
        table.write_text(f'{HEADINGS}\n7,2024-08-20,Reyes,Luz,1,2024-07-22\n8,2024-08-20,Cruz,Jo,2,2024-07-23\n')

        def one_means(profile, *more):
            mapping.unlink(missing_ok=True)
            reply = self.net.must('publish', table, '--propose', mapping, '--type', 'birth', '--profile', profile, *more)
            is_asked = any(one['open'] and one['id'] == 'sex:1' for one in reply['questions'])
            return 'asked' if is_asked else reply['columns'][4]['values']['1']

        def leave_file(profile, one, two):
            """As release 0.3.0 did after publishing."""
            one_means(first, f'--answer=sex:1={one}', f'--answer=sex:2={two}')
            name = hashlib.sha256(''.join(sorted(f'{column}\n' for column in HEADINGS.upper().split(','))).encode()).hexdigest()
            profile.with_name('mappings').mkdir(exist_ok=True)
            return shutil.copy(mapping, profile.with_name('mappings') / f'{name[:16]}.answered.toml')

        def unassigned(*more):
            return [one['id'] for one in self.must(PHL, 'records', 'mappings', *more)['unassigned']]

        leave_file(first, 'F', 'M')
        file = leave_file(second, 'M', 'F')
        self.assertEqual(one_means(second), 'F')
        self.assertIn('unassigned_mappings', self.faults(first))
        self.assertEqual(unassigned('--discard', *unassigned()), [])
        self.assertNotIn('unassigned_mappings', self.faults(second))

        offices.write_text('code,name\nN,North\nS,South\nW,West\n')
        self.must(PHL, 'clerk', 'offices', offices)
        file.write_text(file.read_text() + '# Any office may have published with this.\n')
        self.assertEqual(one_means(second, '--office=N'), 'asked')
        self.assertEqual(unassigned('--assign', *unassigned(), '--to', 'N'), [])
        one_means(first, '--office=S', '--answer=sex:1=F', '--answer=sex:2=M')
        self.must(PHL, 'publish', table, '--mapping', mapping, '--office=S', '--yes')
        self.assertEqual([one_means(second, '--office', code) for code in 'NSW'], ['M', 'F', 'asked'])
        self.must(PHL, 'records', 'hand-over', '--from=S', '--to=W', '--yes')
        self.assertEqual((one_means(second, '--office=W'), unassigned()), ('F', []))
        self.must(PHL, 'records', 'hand-over', '--from=W', '--to=N', '--yes')
        self.assertEqual((one_means(second, '--office=N'), len(unassigned())), ('M', 1))


if __name__ == '__main__':
    unittest.main()
