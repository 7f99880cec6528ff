"""What was revoked, suspended or erased is not valid again after a recovery (docs/guides/recovery.md)."""
import json
import shutil
import struct
import subprocess
import unittest

from mirror_test import WALL_CLOCK
from network import BIN, ONE_NODE, Network, preloading, start, symbolon, wait_until, write_births
from web_test import free_port

THA = 'THA-DOPA'


def number(row):
    return f'98{row:010}'


class Recovery(unittest.TestCase):
    def setUp(self):
        self.net = self.enterContext(Network(ONE_NODE))
        self.profile = self.net.profile(THA, 'registrar')
        (self.net.folder / 'passphrase').write_text('nobody will guess this\n')
        self.passphrase = ('--backup-passphrase-file', self.net.folder / 'passphrase')
        self.assertEqual(self.publish(10).code, 0)

    def publish(self, rows, *more, first=1, **keywords):
        table, mapping = write_births(self.net.folder, rows, first)
        return symbolon('publish', table, '--mapping', mapping, '--yes', *more, '--profile', self.profile, **keywords)

    def records(self, *command, profile=None):
        return self.net.must('records', *command, '--profile', profile or self.profile)

    def change(self, changes, profile=None):
        for act, row, *more in map(str.split, changes.split(', ')):
            self.records(act, number(int(row)), *more, '--yes', profile=profile)

    def restore(self, backup):
        for file in self.profile.parent.glob('records.vault*'):
            file.unlink()
        return self.records('restore', backup, *self.passphrase)

    def statuses(self, *rows):
        shown = (self.net.records(THA, 'show', number(row)).json for row in rows)
        return [one.get('status') or one['error'].get('reason', 'none') for one in shown]

    def test_what_happened_after_the_backup_waits_for_a_decision(self):
        backups = self.net.folder / 'other disk'

        def run_desk(until):
            desk = start('desk', '--no-browser', '--profile', self.profile, '--backup-to', backups, *self.passphrase)
            try:
                return wait_until(until, 'the scheduled backup')
            finally:
                desk.terminate()
                desk.communicate()

        self.assertIn('is no directory', run_desk(lambda: self.records('waiting')['backup_failure']))
        backups.mkdir()
        run_desk(lambda: not self.records('waiting')['backup_failure'])
        self.publish(16)
        self.change('revoke 11, suspend 12, erase 13, reissue 6, revoke 6, correct 3 --set sex=M, erase 2')
        run_desk((backups / 'erasures').exists)

        (backup,) = backups.glob('*.backup')
        restored = self.restore(backup)
        self.assertEqual(
            [one['change'] for one in restored['happened']],
            'published revoked suspended revoked published replaced revoked published replaced revoked'.split(),
        )
        self.assertEqual(
            {one['number']: one['change'] for one in restored['undecided']},
            {number(3): 'replaced', number(6): 'replaced, then revoked'},
        )
        self.assertEqual(self.statuses(1, 2, 3, 6), ['valid', 'none', 'needs_decision', 'needs_decision'])
        again = self.publish(16, '--revoke-lost')
        self.assertEqual(
            {one['line'] - 1: one['reason'] for one in again.json['refusals']},
            dict.fromkeys([3, 11, 12, 14, 15, 16], 'needs_decision'),
        )
        self.assertIn('waits for your decisions', again.err)

        self.change('revoke 6, correct 3 --set sex=M')
        for row, status in (11, 'revoked'), (12, 'suspended'):
            self.publish(1, '--decide', status, first=row)
        entered = self.net.folder / 'entered.json'
        entered.write_text('{"registration_number": "5", "registration_date": "2024-05-06", "family_name": "Doe", "sex": "F"}')
        add = ('add', entered, '--type=birth', '--keep-years=9', '--yes')
        self.assertEqual([self.net.records(THA, *add, *more).code for more in ([], ['--decide=valid'])], [2, 0])
        for held in self.records('waiting')['held']:
            self.records('waiting', '--dismiss', held['item'], '--yes')
        last = self.publish(16)
        self.assertEqual((last.json['attested'], last.json['ended'], last.err), (3, 4, ''))
        self.assertEqual(self.statuses(3, 6, 11, 12, 13, 14), ['valid', 'revoked', 'none', 'suspended', 'none', 'valid'])
        self.assertEqual(self.records('revived')['records'], [])
        self.assertEqual({one['change'] for one in self.restore(backup)['undecided']}, {'replaced, then revoked'})

    def test_a_table_suspends_a_record_that_waits_for_a_decision(self):
        self.records('backup', '--out', self.net.folder / 'backup', *self.passphrase)
        self.change('revoke 1')
        self.restore(self.net.folder / 'backup')
        table, mapping = write_births(self.net.folder, 1)
        header, row = table.read_text().splitlines()
        table.write_text(f'{header},state\n{row},held\n')
        mapping.write_text(mapping.read_text() + '\n[status.state]\nheld = "suspended"\n')
        self.net.must('publish', table, '--mapping', mapping, '--correct', '--yes', '--profile', self.profile)
        self.change('reissue 1')
        self.assertEqual(self.statuses(1), ['suspended'])

    def test_an_ended_duplicate_is_not_called_lost(self):
        self.change('correct 2 --set family_name=Banda --set given_name=Joy')
        entered = self.net.folder / 'entered.json'
        shown = self.records('show', number(1))['attributes']
        attributes = {k: v for k, v in shown.items() if k.endswith(('_name', '_date', 'sex'))}
        entered.write_text(json.dumps(attributes | {'registration_number': '5'}))
        survivor = self.records('add', entered, '--type=birth', '--keep-years=9', '--yes')['attestation_number']
        self.records('backup', '--out', self.net.folder / 'backup', *self.passphrase)
        for row, named, reason in (2, survivor, 'survivor_is_other_person'), (1, 99, 'rejected.unknown_successor'):
            refused = self.net.records(THA, 'revoke', number(row), '--survivor', named, '--yes')
            self.assertEqual(refused.json['error']['reason'], reason)
        self.change(f'revoke 1 --survivor={survivor}')
        self.assertEqual(
            [f"{line['act']} {line['detail']}" for line in self.records('show', number(1), '--history')['history'][1:]],
            ['submit revoke 1; successor 99', 'withdraw ', f'submit revoke 1; successor {survivor}', 'revoke '],
        )
        undecided = self.restore(self.net.folder / 'backup')['undecided']
        self.assertEqual([one['change'] for one in undecided], ['ended as a duplicate'])

    def test_status_lists_follow_while_records_are_lost(self):
        web = f'127.0.0.1:{free_port()}'
        self.net.kill(THA)
        with open(self.net.path / THA / 'node/node.toml', 'a', encoding='utf-8') as config:
            config.write(f'\n[http]\nlisten = "{web}"\n')
        self.profile.write_text(f'status_lists = "http://{web}/statuslists"\n' + self.profile.read_text())
        self.net.must('network', 'up', self.net.path)
        self.net.must('signer', 'new', '--profile', self.profile, '--country', 'TH')
        self.records('backup', '--out', self.net.folder / 'backup', *self.passphrase)
        self.publish(11)
        for row in 1, 2, 11:
            self.records('export', number(row), '--as', 'sd-jwt', '--out', self.net.folder / str(row))
        self.change('revoke 11')
        self.restore(self.net.folder / 'backup')
        self.change('suspend 1')
        verify = ('--linearizable', '--profile', self.net.profile(THA, 'verifier'))
        self.assertEqual([symbolon('verify', self.net.folder / str(row), *verify).code for row in (1, 2, 11)], [1, 0, 1])

    def test_a_backup_that_is_cut_off_is_named(self):
        backup = self.net.folder / 'backup'
        self.records('backup', '--out', backup, *self.passphrase)
        backup.write_bytes(backup.read_bytes()[:-5000])
        with self.assertRaisesRegex(AssertionError, 'backup is cut off or damaged'):
            self.restore(backup)

    def test_a_revocation_says_that_it_waits_for_the_network(self):
        self.net.kill(THA)
        waiting = subprocess.Popen(
            [BIN / 'symbolon', 'records', 'revoke', number(1), '--yes', '--profile', self.profile],
            stderr=subprocess.PIPE, text=True
        )
        with waiting:
            self.assertTrue(any('trying again' in line for line in waiting.stderr))
            waiting.kill()

    def test_the_changes_of_a_thief_are_not_adopted(self):
        self.change('suspend 3')
        self.records('backup', '--out', self.net.folder / 'backup', *self.passphrase)
        stolen = shutil.copytree(self.profile.parent, self.profile.parent.with_name('stolen'))
        self.change('erase 1, reinstate 3, suspend 4', stolen / 'client.toml')
        self.assertEqual(
            [one['change'] for one in self.restore(self.net.folder / 'backup')['happened']],
            ['revoked', 'reinstated', 'suspended'],
        )
        self.assertEqual(
            self.net.records(THA, 'certificate', number(3), '--out', self.net.folder / 'a.pdf').json['error']['reason'],
            'needs_decision',
        )
        self.change('reissue 1, suspend 3, reinstate 4')
        self.assertEqual(self.statuses(1, 3, 4), ['valid', 'suspended', 'valid'])
        self.assertEqual(self.records('waiting')['undecided'], [])

    def test_the_backup_of_another_network_changes_nothing(self):
        self.records('backup', '--out', self.net.folder / 'backup', *self.passphrase)
        with Network(ONE_NODE) as other:
            for command in ('restore', self.net.folder / 'backup', *self.passphrase), ('revoke', number(1), '--yes'):
                self.assertIn('belongs to another network', other.records(THA, *command).out)

    def test_a_fast_clock_does_not_block_the_office(self):
        clock = self.net.folder / 'clock'
        for hours, reason in (14, None), (24, 'wrong_clock'):
            clock.write_bytes(struct.pack('=q', hours * 3600 * 10**9))
            done = self.publish(11, env={**preloading(WALL_CLOCK), 'SYMBOLON_TEST_WALL_CLOCK': str(clock)})
            self.assertEqual((done.json['ok'], done.json.get('error', {}).get('reason')), (reason is None, reason))
        self.change('revoke 11')
        self.assertEqual(self.statuses(1, 11), ['valid', 'revoked'])


if __name__ == '__main__':
    unittest.main()
