"""Types the commands of README.md and docs/guides/getting-started.md into a shell. guides_test.py has the other guides."""
import os
import unittest

from network import ROOT
from pages import Checkout, fenced, steps


def blocks(page, language):
    return [text for kind, text in fenced(page) if kind == language]


class Readme(unittest.TestCase):
    def assert_runs(self, page_steps):
        self.assertTrue(any(shown for _, shown in page_steps))
        self.enterContext(Checkout()).follow(page_steps)

    def test_the_readme(self):
        (build, _), *example = steps('README.md')
        # These build and start the suite, so they cannot run inside it. demo_test.py runs the demo.
        for line in build.splitlines():
            self.assertTrue(os.access(ROOT / line.split()[0], os.X_OK), line)
        self.assert_runs(example)

    def test_getting_started(self):
        self.assert_runs(steps('docs/guides/getting-started.md'))


if __name__ == '__main__':
    unittest.main()
