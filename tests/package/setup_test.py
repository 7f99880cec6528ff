"""scripts/setup on a system that is not Debian."""
import os
import pathlib
import subprocess
import tempfile
import unittest

SETUP = pathlib.Path(__file__).resolve().parents[2] / 'scripts' / 'setup'


def listed(level):
    with tempfile.NamedTemporaryFile('w', buffering=1) as release:
        release.write('ID=fedora\nVERSION_ID=43\n')
        return subprocess.run([SETUP, level], env={**os.environ, 'SYMBOLON_OS_RELEASE': release.name},
                              check=True, capture_output=True, text=True).stderr


class Setup(unittest.TestCase):
    def test_it_lists_the_libraries_and_the_demo_needs_no_tool_of_the_tests(self):
        for_demo, for_all = listed('programs'), listed('all')
        for library in ('gRPC', 'RocksDB', 'libsodium'):
            self.assertIn(library, for_demo)
        for tool in ('chromium', 'libreoffice', 'etcd', 'clang'):
            self.assertIn(tool, for_all)
            self.assertNotIn(tool, for_demo)


if __name__ == '__main__':
    unittest.main()
