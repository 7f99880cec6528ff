"""What users stored with a release opens whole, and they can go on with it: releases/*/answers.jsonl still holds."""
import unittest

from interface import RELEASES
from stored import Stored

from network import BIN


class StoredData(unittest.TestCase):
    def test_every_release_gets_its_own_answers(self):
        self.assertTrue(RELEASES)
        for release in RELEASES:
            differences = []
            with self.subTest(release.name), Stored(BIN, release) as stored:
                try:
                    differences.extend(stored.differences())
                except AssertionError as error:
                    differences.append(f'the later questions were not asked: {error}')
                if differences:
                    self.fail('\n' + '\n'.join(differences))


if __name__ == '__main__':
    unittest.main()
