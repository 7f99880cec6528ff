"""The upgrade of a release's vault gives the same result if it is killed at any commit, on both databases."""
import contextlib
import itertools
import os
import pathlib
import re
import signal
import sqlite3
import subprocess
import unittest

from interface import RELEASES
from stored import Stored
from tour_records import REGISTRAR
from workplace import DUMP, SHARED_PROFILE, THA, read

from network import BIN, WAIT

UNKNOWN, NO_GROUND, DEATH = '0', '4', '12'  # Cause::Kind
# A search is logged, so these grow with each attempt.
LOG_TABLES = {'log', 'mentions', 'activity'}


class FileVault:
    SEARCH = f'records find Jaidee {REGISTRAR}'
    TABLES = "SELECT name FROM sqlite_master WHERE type = 'table'"

    def __init__(self):
        self.file = pathlib.Path(f'network/{THA}/registrar/records.vault')
        self.released = {file: file.read_bytes() for file in self.files()}

    def files(self):
        return [self.file, *self.file.parent.glob('records.vault-*')]

    def reset(self):
        for file in self.files():
            file.unlink()
        for file, content in self.released.items():
            file.touch(0o600)
            file.write_bytes(content)

    def rows(self, query):
        with contextlib.closing(sqlite3.connect(self.file)) as vault:
            return sorted([str(value) for value in row] for row in vault.execute(query))


class ServerVault:
    SEARCH = f'records find Rakthai --profile {SHARED_PROFILE}'
    TABLES = "SELECT tablename FROM pg_tables WHERE schemaname = 'public'"

    def __init__(self):
        self.url = re.search(r'postgresql://[^"\']+', read(SHARED_PROFILE))[0]

    def psql(self, *arguments):
        return subprocess.run(['psql', '-XqAt', '-v', 'ON_ERROR_STOP=1', *arguments, self.url], capture_output=True, text=True,
                              check=True).stdout

    def reset(self):
        self.psql('-c', 'DROP SCHEMA public CASCADE; CREATE SCHEMA public', '-f', DUMP)

    def rows(self, query):
        return sorted(line.split('|') for line in self.psql('-c', query).splitlines())


class KilledUpgrade(unittest.TestCase):
    def test_every_release(self):
        self.assertTrue(RELEASES)
        for release in RELEASES:
            with self.subTest(release.name), Stored(BIN, release) as stored:
                vault = FileVault()
                # Releases from 0.4.0 on store causes, and the upgrade must keep those.
                is_converted = ['causes'] not in vault.rows(vault.TABLES)
                vault.reset()
                self.check_every_commit(stored, vault, UNKNOWN if is_converted else NO_GROUND)
                if pathlib.Path(DUMP).exists():
                    self.check_every_commit(stored, ServerVault(), DEATH)

    def upgraded(self, stored, vault):
        found = stored.ask(vault.SEARCH)
        self.assertEqual(found.code, 0, found.out)
        counts = (f"SELECT '{table}', count(*) FROM {table}" for (table,) in vault.rows(vault.TABLES) if table not in LOG_TABLES)
        return {'found': found.json, 'causes': vault.rows('SELECT kind, record, notice FROM causes'),
                'counts': vault.rows(' UNION ALL '.join(counts))}

    def check_every_commit(self, stored, vault, cause):
        expected = self.upgraded(stored, vault)
        self.assertIn(cause, [kind for kind, *_ in expected['causes']])
        libraries = f'{stored.env["LD_PRELOAD"]} {os.environ["SYMBOLON_KILL_LIBRARY"]}'
        unfinished = 0
        for commit in itertools.count(1):
            vault.reset()
            env = {**os.environ, **stored.env, 'LD_PRELOAD': libraries, 'SYMBOLON_TEST_KILL_AT': str(commit)}
            done = subprocess.run([BIN / 'symbolon', *vault.SEARCH.split()], env=env, capture_output=True, timeout=WAIT,
                                  check=False)
            if done.returncode == 0:
                break
            self.assertEqual(done.returncode, -signal.SIGKILL, done.stderr)
            unfinished += len(vault.rows("SELECT 1 FROM settings WHERE name = 'upgrade due'"))
            self.assertEqual(self.upgraded(stored, vault), expected, f'killed at commit {commit}')
        self.assertGreater(unfinished, 0, 'no kill came in the middle of the upgrade')


if __name__ == '__main__':
    unittest.main()
