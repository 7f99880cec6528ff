"""What the programs of commit 305b418 have left (CHANGELOG.md, "Format 0").

tests/format0/folder.tar.xz has a network of one node, with keys that protect nothing else. Those programs have published
births.csv, suspended the attestations 2 and 3, revoked 1, and saved all statuses in statuses.json.
"""
import contextlib
import json
import pathlib
import shutil
import sqlite3
import subprocess
import tarfile
import tempfile
import unittest

from network import BIN, ONE_NODE, ROOT, Network, symbolon

KEPT = ROOT / 'tests' / 'format0'
TABLE, MAPPING = KEPT / 'births.csv', KEPT / 'births.mapping.toml'
AGENCY = 'THA-DOPA'
ROWS = 6
REVOKED, SUSPENDED = [1], [2, 3]  # attestation numbers


def contents(folder):
    return {path: path.is_file() and path.read_bytes() for path in folder.rglob('*')}


def vault_of(net):
    return contextlib.closing(sqlite3.connect(net.path / AGENCY / 'registrar' / 'records.vault'))


class WithOldFolder(unittest.TestCase):
    """Every test also asserts that the old folder is as it was."""

    def setUp(self):
        self.old = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory(prefix='symbolon-test-')))
        with tarfile.open(KEPT / 'folder.tar.xz') as archive:
            archive.extractall(self.old)
        before = contents(self.old)
        self.addCleanup(lambda: self.assertEqual([path for path, _ in before.items() ^ contents(self.old).items()], []))


class OldFiles(WithOldFolder):
    def assert_named(self, what, text):
        self.assertRegex(text, f'this is {what} of format 0 .*upgrading.md#format-0')

    def test_each_is_named(self):
        old, network = self.old, self.old / 'network'
        out = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory(prefix='symbolon-test-')))
        verify = ('verify', old / 'offline.presentation', '--offline', '--trust')
        for what, code, arguments in [
                ('a data folder', 2, ('network', 'up', network)),
                ('a data folder', 2, ('export', '--node', network / AGENCY / 'node' / 'node.toml', '--out', out / 'export')),
                ('an export', 2, ('audit', '--bundle', old / 'export')),
                ('a presentation', 5, (*verify, network / 'trust.json')),
                ('a trust bundle', 2, (*verify, old / 'trust.json')),
                ('a client profile', 2, ('status', 0, '--profile', network / AGENCY / 'verifier' / 'client.toml')),
                ('a credential', 2, ('present', old / 'credentials' / 'birth-941256400001.json'))]:
            with self.subTest(arguments[0]):
                result = symbolon(*arguments)
                self.assert_named(what, result.out)
                self.assertEqual(result.code, code)

    def test_a_node_does_not_start(self):
        for more, code in [([], 1), (['--create'], 1), (['--moved'], 1), (['--check-config'], 2)]:
            result = subprocess.run([BIN / 'symbolond', '--config', self.old / 'network' / AGENCY / 'node' / 'node.toml', *more],
                                    capture_output=True, text=True, timeout=120, check=False)
            self.assert_named('a data folder', result.stderr)
            self.assertEqual(result.returncode, code)


class Import(WithOldFolder):
    def setUp(self):
        super().setUp()
        self.net = self.enterContext(Network(ONE_NODE))

    def take(self, folder=None, statuses=None, more=()):
        return self.net.records(AGENCY, 'import', folder or self.old / 'credentials', '--statuses',
                                statuses or self.old / 'statuses.json', *more)

    def counts(self, result, *names):
        self.assertEqual(result.code, 0, result.out)
        return tuple(result.json[name] for name in names)

    def statuses(self):
        """Of all attestations of the new ledger."""
        said = self.net.must('status', *range(2 * ROWS), '--linearizable', '--profile', self.net.profile(AGENCY, 'verifier'))
        return [item['status'] for item in said['statuses'] if item['status'] != 'unknown']

    def old_records(self):
        """The attributes of each old file, by the attestation number that it had."""
        files = (json.loads(file.read_text()) for file in (self.old / 'credentials').glob('*.json'))
        return {file['position']: file['attributes'] for file in files}

    def test_records_are_attested_anew_with_their_old_status(self):
        self.assertEqual(self.counts(self.take(), 'attested', 'suspended', 'revoked'), (5, 2, 1))
        for number, attributes in self.old_records().items():
            shown = self.net.records(AGENCY, 'show', attributes['registration_number'])
            if number in REVOKED:
                self.assertEqual(shown.json['error']['code'], 'NOT_FOUND')
            else:
                self.assertEqual((shown.json['attributes'], shown.json['status']),
                                 (attributes, 'suspended' if number in SUSPENDED else 'valid'))
        # The table has the numbers with their parts, and the revoked record.
        self.assertEqual(self.counts(self.net.publish(AGENCY, TABLE, MAPPING), 'attested', 'unchanged', 'ended'), (0, 5, 1))
        # What the office decides afterwards stands.
        for command, number in [('reinstate', 0), ('erase', 2)]:
            self.assertEqual(self.net.records(AGENCY, command, '--attestation', number, '--yes').code, 0)
        self.assertEqual(self.counts(self.take(), 'attested', 'before'), (0, 5))
        self.assertEqual(self.statuses(), ['valid', 'suspended', 'revoked', 'valid', 'valid'])

    def test_revoked_records_are_attested_once_that_is_confirmed(self):
        names = 'revoked_attested', 'revoked_unconfirmed'
        self.assertEqual(self.counts(self.take(), *names), (0, 1))
        self.assertEqual(self.counts(self.take(more=['--attest-revoked']), *names), (1, 0))
        self.assertEqual(self.statuses()[5:], ['revoked'])
        self.assertEqual(self.counts(self.take(), *names), (0, 0))
        self.assertEqual(self.counts(self.net.publish(AGENCY, TABLE, MAPPING), 'attested', 'ended'), (0, 1))
        self.assertEqual(self.net.records(AGENCY, 'erase', '--attestation', 5, '--yes').code, 0)
        self.assertEqual(self.counts(self.take(), *names), (0, 0))

    def test_out_hands_out_new_credentials_and_keeps_them_current(self):
        self.take()
        out = self.net.folder / 'out'
        self.net.publish(AGENCY, TABLE, MAPPING, '--out', out)
        files = sorted(out.iterdir())
        self.assertEqual([file.stat().st_mode & 0o777 for file in files], [0o600] * 5)
        self.assertEqual(self.net.records(AGENCY, 'reissue', '--attestation', 2, '--yes').code, 0)
        (out / 'birth-941256400001.json').write_text('{')  # as after a kill
        self.assertEqual(self.counts(self.net.publish(AGENCY, TABLE, MAPPING, '--out', out), 'attested'), (0,))
        self.assertEqual(sorted(out.iterdir()), files)
        verifier = self.net.profile(AGENCY, 'verifier')
        reasons = [symbolon('holder', 'report', file, '--profile', verifier).json['reason'] for file in files]
        self.assertEqual(sorted(reasons), ['accepted'] * 3 + ['suspended'] * 2)

    def test_bad_input_is_refused_before_anything_is_attested(self):
        statuses, folder = self.net.folder / 'statuses.json', self.net.folder / 'credentials'
        said = (self.old / 'statuses.json').read_text()
        for text, why in [('', 'status of attestation 0 is missing'), (said.replace('revoked', 'unknown'), '1 is missing'),
                          (said + said.replace('revoked', 'valid'), 'line 2: gives attestation 1 a second status'),
                          ('{"ok":false}', 'is no answer')]:
            statuses.write_text(text)
            self.assertIn(why, self.take(statuses=statuses).json['error']['message'])
        self.assertIn('is missing', self.net.records(AGENCY, 'import', self.old / 'credentials').json['error']['message'])
        shutil.copytree(self.old / 'credentials', folder)
        file = folder / 'birth-941256400001.json'
        file.write_text(file.read_text().replace('NGUYEN', 'NGUYEM'))
        altered = self.take(folder)
        self.assertEqual(altered.code, 2)
        self.assertRegex(altered.json['error']['message'], 'birth-941256400001.json.*altered')
        self.assertIn('of format 0', self.net.publish(AGENCY, TABLE, MAPPING, '--out', self.old / 'credentials').out)
        self.assertEqual(self.statuses(), [])

    def test_an_interrupted_run_leaves_no_suspended_record_valid(self):
        """A trigger ends the run at a write, and leaves on the disk what a kill at that moment would."""
        empty = self.net.folder / 'empty.csv'
        empty.write_bytes(TABLE.read_bytes().splitlines(keepends=True)[0])
        self.net.publish(AGENCY, empty, MAPPING)  # makes the vault
        for moment in ['UPDATE ON batches', "INSERT ON settings WHEN NEW.name GLOB 'suspended *'"]:
            with vault_of(self.net) as vault:
                vault.executescript(f"CREATE TRIGGER cut BEFORE {moment} BEGIN SELECT RAISE(ABORT, 'cut'); END")
                self.assertGreater(self.take().code, 0)
                vault.executescript('DROP TRIGGER cut')
            self.assertEqual(self.statuses(), ['valid', 'valid'])
        # A batch is confirmed together with its suspensions, so the next run finishes it.
        self.assertEqual(self.counts(self.net.publish(AGENCY, empty, MAPPING), 'attested'), (2,))
        self.assertEqual(self.statuses(), ['suspended', 'suspended'])
        self.assertEqual(self.counts(self.take(), 'attested', 'before', 'revoked'), (3, 2, 1))
        self.assertEqual(self.statuses(), ['suspended', 'suspended', 'valid', 'valid', 'valid'])

    def test_a_table_that_was_published_first_gets_the_old_statuses(self):
        self.assertEqual(self.counts(self.net.publish(AGENCY, TABLE, MAPPING), 'attested'), (ROWS,))
        attested, suspended, to_revoke = self.counts(self.take(), 'attested', 'suspended', 'to_revoke')
        self.assertEqual((attested, suspended, len(to_revoke)), (0, 2, 1))
        self.assertEqual(self.take().json['to_revoke'], to_revoke, 'it is listed until it is revoked')
        for number, attributes in self.old_records().items():
            self.assertEqual(self.net.records(AGENCY, 'show', attributes['registration_number']).json['status'],
                             'suspended' if number in SUSPENDED + REVOKED else 'valid')


if __name__ == '__main__':
    unittest.main()
