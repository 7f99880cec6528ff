"""The nemesis with every fault once, and then with mixes of faults. scripts/nemesis --minutes 60 goes on longer."""
import pathlib
import subprocess
import sys
import unittest

from network import BIN

NEMESIS = pathlib.Path(__file__).resolve().parent / 'nemesis' / 'nemesis.py'
SEED = 5
LENGTH = ('--minutes', '2', '--longest', '2.5')
SKIPPED = 77  # as ctest is told


class Nemesis(unittest.TestCase):
    def test_nothing_is_wrong_after_every_fault(self):
        clock = BIN.parent / 'lib/libwall_clock.so'
        self.assertTrue(clock.exists(), f'without {clock}, the nemesis leaves out the faults of clocks')
        done = subprocess.run([sys.executable, NEMESIS, *LENGTH, '--seed', str(SEED), '--plain-if-needed'],
                              stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, check=False)
        print(done.stdout)
        self.assertEqual(done.returncode, 0)
        if 'going on with plain loopback' in done.stdout:
            self.skipTest('without network namespaces: nothing was wrong, but no link and no disk was harmed')


if __name__ == '__main__':
    program = unittest.main(exit=False)
    if not program.result.wasSuccessful():
        sys.exit(1)
    sys.exit(SKIPPED if program.result.skipped else 0)
