"""Types the commands of README.md and docs/guides/getting-started.md into a shell, as a new user would."""
import os
import pathlib
import re
import subprocess
import tempfile
import unittest

from network import BIN, ROOT, SAMPLES, WAIT, symbolon


def blocks(page, language):
    return re.findall(rf'```{language}\n(.*?)```', (ROOT / page).read_text(encoding='utf-8'), re.DOTALL)


class Readme(unittest.TestCase):
    def assert_page_runs(self, page, commands):
        """Every command succeeds in a fresh checkout, and prints the lines that the page shows."""
        checkout = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory(prefix='symbolon-test-')))
        self.addCleanup(symbolon, 'network', 'down', checkout / 'net')
        (checkout / 'build' / 'release').mkdir(parents=True)
        (checkout / 'build' / 'release' / 'bin').symlink_to(BIN.resolve())
        (checkout / 'samples').symlink_to(SAMPLES)
        # `bash -e` would ignore a failure on the left of &&.
        script = ''.join(commands).replace(' && ', '\n')
        with open(checkout / 'said', 'w+', encoding='utf-8') as said:  # no pipe: a node may go on
            done = subprocess.run(['bash', '-euxo', 'pipefail', '-c', script], cwd=checkout, stdin=subprocess.DEVNULL,
                                  stdout=said, stderr=said, timeout=5 * WAIT, check=False)
            said.seek(0)
            output = said.read()
        self.assertEqual(done.returncode, 0, output)
        shown = ''.join(blocks(page, 'text')).splitlines()
        self.assertTrue(shown)
        self.assertEqual([line for line in shown if line not in output.splitlines()], [], output)

    def test_the_readme(self):
        build, *example = blocks('README.md', 'sh')
        # These build and start the suite, so they cannot run inside it. demo_test.py runs the demo.
        for line in build.splitlines():
            self.assertTrue(os.access(ROOT / line.split()[0], os.X_OK), line)
        self.assert_page_runs('README.md', example)

    def test_getting_started(self):
        self.assert_page_runs('docs/guides/getting-started.md', blocks('docs/guides/getting-started.md', 'sh'))


if __name__ == '__main__':
    unittest.main()
