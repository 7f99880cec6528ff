"""What the frozen cases cannot show of the second auditor: special files, later entries, and bundles that fill the memory."""
import contextlib
import io
import json
import os
import pathlib
import tarfile
import tempfile
import unittest
from unittest import mock

import auditors

with tarfile.open(pathlib.Path(__file__).with_name('cases.tar.xz')) as archive:
    FILES = {member.name: archive.extractfile(member).read() for member in archive}


class SecondAuditor(unittest.TestCase):
    def unpack(self, case, trust):
        folder = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        export, bundle = f'exports/{case}/', f'trust/{trust}.json'
        auditors.write_files(folder, {name: data for name, data in FILES.items() if name.startswith((export, bundle))})
        return folder / export, folder / bundle

    def printed(self, export, trust, *options):
        with contextlib.redirect_stdout(io.StringIO()) as output:
            self.assertEqual(auditors.audit.main([str(export), '--trust', str(trust), *options]), 0)
        return output.getvalue()

    def test_a_folder_or_pipe_in_the_place_of_a_file_is_not_sound(self):
        """This export needs neither `membership` nor `body/001`."""
        for name in ('membership', 'body/001', 'head', 'tile/0/000.p/1'):
            for make in (os.mkdir, os.mkfifo):
                with self.subTest(name=name, make=make.__name__):
                    export, trust = self.unpack('trust-is-newer', 'usual')
                    self.assertEqual(auditors.second(export, trust).answer, 'sound')
                    (export / name).parent.mkdir(exist_ok=True)
                    (export / name).unlink(missing_ok=True)
                    make(export / name)
                    got = auditors.second(export, trust)
                    self.assertEqual(got.answer, 'unsound')
                    self.assertIn(f'{name} is not a regular file', got.said)

    def test_later_entries_are_counted(self):
        export, trust = self.unpack('trust-is-newer', 'trust-is-newer')
        self.assertEqual(json.loads(self.printed(export, trust, '--json'))['later_entries'], 3)
        self.assertIn('The trust bundle proves 3 later entries, which were not audited.', self.printed(export, trust))

    def test_member_headers_alone_prove_later_entries(self):
        export, trust = self.unpack('trust-is-newer', 'trust-is-newer')
        bundle = json.loads(trust.read_bytes())
        trust.write_text(json.dumps({'format': bundle['format'], 'genesis': bundle['genesis'],
                                     'membership': bundle['membership'][:1]}))
        self.assertIn('The trust bundle proves 1 later entry, which was not audited.', self.printed(export, trust))

    def test_an_older_bundle_proves_no_later_entries(self):
        export, trust = self.unpack('trust-is-older', 'trust-is-older')
        self.assertEqual(json.loads(self.printed(export, trust, '--json'))['later_entries'], 0)
        self.assertNotIn('later', self.printed(export, trust))

    def test_nested_lists_are_refused_before_they_are_parsed(self):
        export, trust = self.unpack('everything', 'usual')
        trust.write_text('[[],[],[]]')
        got = auditors.second(export, trust)
        self.assertEqual(got.answer, 'no_finding')
        self.assertIn('it has more brackets', got.said)

    def test_a_bundle_that_fills_the_memory_is_refused(self):
        with mock.patch('trust_bundle.read_fields', side_effect=MemoryError):
            got = auditors.second(*self.unpack('everything', 'usual'))
        self.assertEqual(got.answer, 'no_finding')
        self.assertIn('it does not fit into the memory', got.said)


if __name__ == '__main__':
    unittest.main()
