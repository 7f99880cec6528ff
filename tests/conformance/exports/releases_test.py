"""Both auditors find the exports of all releases sound, and name the same rejected entries."""
import base64
import json
import pathlib
import subprocess
import tempfile
import unittest

import auditors

STORED = auditors.ROOT / 'tests/compatibility'


class ExportsOfReleases(unittest.TestCase):
    def unpack(self, archive, *members):
        folder = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        subprocess.run(['tar', '--extract', '--file', archive, '--directory', folder, *members], check=True)
        return folder

    def assert_sound(self, export, trust):
        first, second = auditors.first(export, trust), auditors.second(export, trust)
        self.assertEqual((first.answer, second.answer), ('sound', 'sound'), f'{first.said}\n{second.said}')
        self.assertEqual(first.rejected, second.rejected)

    def test_the_export_of_each_release(self):
        releases = [line.split()[-1] for line in (STORED / 'releases.txt').read_text(encoding='utf-8').splitlines()]
        self.assertTrue(releases)
        for release in releases:
            with self.subTest(release):
                folder = self.unpack(STORED / 'releases' / release / 'data.tar.xz', './export', './trust.json')
                self.assert_sound(folder / 'export', folder / 'trust.json')

    def test_a_ledger_from_before_vaults(self):
        folder = self.unpack(STORED / 'before_vaults.tar.xz')
        done = auditors.symbolon('export', '--node', folder / 'THA-DOPA/node/node.toml', '--out', folder / 'export')
        self.assertEqual(done.returncode, 0, done.stderr)
        self.assert_sound(folder / 'export', folder / 'trust.json')

    def test_an_export_with_entries_that_are_dated_ahead(self):
        export = self.unpack(STORED / 'fast_clock_export.tar.xz') / 'fast_clock_export'
        trust = export.with_name('trust.json')
        genesis = base64.b64encode((export / 'genesis').read_bytes()).decode()
        trust.write_text(json.dumps({'format': 'symbolon-trust/v1', 'genesis': genesis}), encoding='utf-8')
        self.assert_sound(export, trust)

    def test_a_status_is_unknown_if_its_revocation_is_dated_ahead(self):
        # The leader's clock was 8 hours fast for one batch, and was then set right. Attestation 1 was revoked seconds later,
        # four hours before the asked time. The head is of the next day.
        export = self.unpack(STORED / 'fast_clock_export.tar.xz') / 'fast_clock_export'
        done = auditors.symbolon('audit', '--bundle', export, '--number', '1', '--at', '2027-01-04T07:19', '--json')
        (status,) = json.loads(done.stdout)['statuses']
        self.assertEqual((done.returncode, status['status_then']), (4, 'unknown'))


if __name__ == '__main__':
    unittest.main()
