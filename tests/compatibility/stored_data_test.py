"""What users stored with a release opens whole, and they can go on with it: releases/*/answers.jsonl still holds."""
import contextlib
import pathlib
import sqlite3
import unittest

from interface import RELEASES
from stored import Stored
from tour_records import BIRTHS, REGISTRAR, table

from network import BIN, write_births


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
                self.check_the_vault_stays_whole_when_it_gets_large(stored)

    def check_the_vault_stays_whole_when_it_gets_large(self, stored):
        questions = [f'records find {words} {REGISTRAR}' for words in ['Jaidee', 'ใจดี', *BIRTHS.values()]]
        questions.append(f'publish {table("births_tha")} --check --correct {REGISTRAR}')
        before = [stored.ask(question).objects for question in questions]
        self.assertTrue(before[0][0]['records'])
        rows, mapping = write_births(pathlib.Path('new'), 10_000, first=1_000_000)
        published = stored.ask(f'publish {rows} --mapping {mapping} {REGISTRAR}')
        self.assertEqual(published.code, 0, published.out)
        with contextlib.closing(sqlite3.connect('network/THA-DOPA/registrar/records.vault')) as vault:
            self.assertEqual(vault.execute('PRAGMA user_version').fetchone(), (3,))
        self.assertEqual([stored.ask(question).objects for question in questions], before)


if __name__ == '__main__':
    unittest.main()
