"""Replacing a vault's key (docs/guides/stolen-computer.md). The cases share a network, but no vault."""
import contextlib
import ctypes
import ctypes.util
import json
import pathlib
import re
import shutil
import sqlite3
import subprocess
import sys
import unittest

from network import ONE_NODE, ROOT, Network, symbolon, write_births
from postgres import Postgres

sys.path.append(str(ROOT / 'tests/service'))
from served import Served  # noqa: E402

AGENCY = 'THA-DOPA'
SODIUM = ctypes.CDLL(ctypes.util.find_library('sodium'))


def number(row):
    return f'98{row:010}'


def unseal(key, about, sealed):
    plain, size = ctypes.create_string_buffer(len(sealed) - 40), ctypes.c_uint64
    failed = SODIUM.crypto_aead_xchacha20poly1305_ietf_decrypt(
        plain, None, None, sealed[24:], size(len(sealed) - 24), about, size(len(about)), sealed[:24], key)
    return None if failed else plain.raw


def blobs(dump):
    return {bytes.fromhex(digits) for digits in re.findall(r"(?:X'|\\x)([0-9a-fA-F]{80,})", dump)}


def keys_in(dump, key_file):
    return [key for blob in blobs(dump) if len(blob) > 40 and (key := unseal(key_file, b'', blob[1:]))]


def count_opened(dump, vault_key):
    """Tries each value as a record, as a line of the log, and as a setting of any kind."""
    key = ctypes.create_string_buffer(32)
    SODIUM.crypto_kdf_derive_from_key(key, ctypes.c_size_t(32), ctypes.c_uint64(1), b'symbolon', vault_key)
    abouts = [kind + n.to_bytes(8, 'big') for kind in (b'', b'\1') for n in range(30)]
    abouts += [bytes([kind]) + bytes(8) for kind in range(100)]
    return sum(unseal(key, about, blob) is not None for blob in blobs(dump) for about in abouts)


def hashes(dump):
    """Times have 13 digits. The ids of the vault and of its sources are no hashes of anything about a person."""
    return set(re.findall(r'\b\d{14,19}\b', re.sub(r'.*(vault id|rows of).*', '', dump))) - {str(2**63 - 1)}


class Rekeying(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.net = cls.enterClassContext(Network(ONE_NODE))

    def use(self, office):
        added = self.net.must('network', 'add-office', self.net.path, '--agency', AGENCY, f'--name={office}')
        self.profile = pathlib.Path(added['profile'])
        self.vault, self.key = self.path('records.vault'), self.path('records.vault.key')

    def path(self, name, text=None):
        if text:
            self.profile.with_name(name).write_text(text)
        return self.profile.with_name(name)

    def call(self, *arguments):
        return symbolon(*arguments, '--profile', self.profile)

    def must(self, *arguments):
        return self.net.must(*arguments, '--profile', self.profile)

    def publish(self, rows, first, *more):
        table, mapping = write_births(self.profile.parent, rows, first)
        return self.must('publish', table, '--mapping', mapping, '--yes', *more)['attested']

    def fill(self, first):
        self.assertEqual(self.publish(5, first), 5)
        for row, act in enumerate(['erase', 'revoke', 'suspend', 'correct --set=given_name=Noor'], first):
            self.must('records', *act.split(), '--reason=case 12', '--yes', number(row))

    def shown(self, first):
        return [self.must('records', 'show', number(first + row)) for row in range(1, 5)]

    def dump(self):
        with contextlib.closing(sqlite3.connect(self.vault)) as database:
            return '\n'.join(database.iterdump())

    def export(self, name, *more):
        self.must('log', 'export', '--out', self.path(name), *more)
        return self.path(name)

    def assert_closed(self, stolen, before, after):
        key, = keys_in(before, stolen)
        self.assertGreater(count_opened(before, key), 10)
        self.assertGreater(len(hashes(before)), 10)
        self.assertEqual((keys_in(after, stolen), count_opened(after, key), hashes(before) & hashes(after)), ([], 0, set()))

    def test_a_file_its_log_and_an_earlier_backup(self):
        self.use('file')
        self.fill(1)
        secret = '--backup-passphrase-file', self.path('secret', 'words for the backup')
        self.must('records', 'backup', '--out', self.path('backup'), *secret)
        self.path('bad.json', json.dumps({'registration_number': 'R-1', 'birth_date': 'soon'}))
        self.call('records', 'add', self.path('bad.json'), '--type=birth', '--yes')
        earlier, shown, waiting = self.export('earlier'), self.shown(1), self.must('records', 'waiting')
        stolen, before = self.key.read_text(), self.dump()
        self.assertIn('--yes', self.call('records', 'rekey').out)
        done = self.must('records', 'rekey', '--yes')
        self.assertEqual([pathlib.Path(file).read_text() for file in done['former_key_files']], [stolen])
        self.assert_closed(bytes.fromhex(stolen), before, self.dump())
        self.assertEqual((done['damaged'], self.shown(1), self.must('records', 'waiting')), (0, shown, waiting))
        self.assertEqual(self.publish(6, 1), 1)
        # Like a running program of an earlier release, this connection checks no key.
        with contextlib.closing(sqlite3.connect(self.vault)) as old, self.assertRaisesRegex(sqlite3.Error, 'check_vault_key'):
            old.execute("INSERT INTO events VALUES (1, x'', 0, 0, 0, x'')")

        later = self.export('later')
        checked = symbolon('log', 'check', later, '--since', earlier)
        self.assertEqual((checked.code, checked.json['key']), (0, done['log_key']))
        self.assertIn(done['log_key'], checked.err, 'the warning names the key that the auditor must compare')
        rest = self.export('rest', '--head', self.net.must('log', 'check', earlier)['head'])
        self.net.must('log', 'check', rest, '--since', earlier)
        self.assertIn('name that one with --since', symbolon('log', 'check', rest).out)
        self.assertNotEqual(self.net.must('log', 'check', earlier)['key'], done['log_key'])
        later.write_text(re.sub(r'"signature":"\w{8}', '"signature":"00000000', later.read_text(), count=1))
        self.assertIn('has not signed its successor', symbolon('log', 'check', later).out)

        for row in 5, 6:
            self.must('records', 'erase', number(row), '--yes')
        self.vault.unlink()
        restored = self.call('records', 'restore', self.path('backup'), *secret)
        self.assertEqual(restored.json['erased'], 1)
        self.assertIn('records rekey', restored.err)
        self.assertIn('replaced_vault_key', self.call('doctor').out)
        self.must('records', 'rekey', '--yes')
        self.assertNotIn('replaced_vault_key', self.call('doctor').out)
        self.assertEqual(self.publish(6, 1, '--revoke-lost', '--decide=valid'), 0)

    def test_neither_an_old_passphrase_nor_an_old_file_returns(self):
        self.use('passphrase')
        self.publish(1, 101)
        old, new = self.path('old', 'the stolen passphrase'), self.path('new', 'quite another passphrase')
        kept, = self.must('records', 'passphrase', '--new-passphrase-file', old)['former_key_files']
        rekey = 'records', 'rekey', '--yes', '--passphrase-file', old, '--new-passphrase-file'
        self.assertIn('choose another', self.call(*rekey, old).out)
        self.assertEqual((self.must(*rekey, new)['key_file'], self.key.exists()), ('', False))
        self.assertIn('not the passphrase', self.call('records', 'show', number(101), '--passphrase-file', old).out)
        shutil.copy(kept, self.key)
        self.must('records', 'passphrase', '--remove', '--passphrase-file', new)
        self.assertNotEqual(self.key.read_text(), pathlib.Path(kept).read_text())
        self.must('records', 'show', number(101))

    def test_a_database_with_a_merged_vault_and_a_running_service(self):
        self.use('hill')
        self.fill(201)
        self.must('records', 'rekey', '--yes')
        hill, earlier, database = self.profile, self.export('earlier'), Postgres(self)
        self.use('capital')
        self.fill(301)
        self.must('clerk', 'offices', self.path('offices.csv', 'code,name\nA,Hill\n'))
        self.must('records', 'migrate', '--to', database.database(), f'--merge=A={hill}', '--yes')
        second = shutil.copytree(self.profile.parent, self.profile.parent.with_name('second'))
        served = Served(second / self.profile.name)
        self.addCleanup(served.end)

        def register(name):
            birth = {'registration_number': name, 'registration_date': '2024-08-20', 'family_name': name, 'given_name': 'Ada',
                     'sex': 'F', 'birth_date': '2023-08-05'}
            body = {'record': {'type': 'birth', 'attributes': birth}, 'certificate': {'withoutPdf': True}}
            status, text = served.ask('/v1/publish', body, Idempotency_Key=name)
            return status, json.loads(text).get('reason')

        def state():
            return self.shown(201), self.shown(301), self.must('records', 'publications')

        def change(act, key):
            body = {'attestation_number': self.must('records', 'show', 'Before')['attestation_number']}
            return json.loads(served.ask(f'/v1/{act}', body, Idempotency_Key=key)[1])

        self.assertEqual(register('Before'), (200, None))
        for act, key in ('suspend', 'lost'), ('reinstate', 'found'), ('suspend', 'stolen'):
            change(act, key)
        self.must('clerk', 'add', 'ida', '--new-passphrase-file', words := self.path('ida', 'the words of ida'))
        as_clerk = '--clerk=ida', '--clerk-passphrase-file'
        self.assertGreater(self.call('records', 'rekey', '--yes', *as_clerk, self.path('wrong', 'not her words')).code, 0)
        shown, stolen, before = state(), self.key.read_text(), database.run('pg_dump')
        # Every second commit breaks the connection, beginning with the first.
        database.sql("""CREATE SEQUENCE commits; GRANT USAGE ON commits TO PUBLIC;
            CREATE FUNCTION cut() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
            IF nextval('commits') % 2 = 1 THEN PERFORM pg_terminate_backend(pg_backend_pid()), pg_sleep(1); END IF;
            RETURN NULL; END $$; CREATE CONSTRAINT TRIGGER cut AFTER INSERT OR UPDATE ON settings INITIALLY DEFERRED
            FOR EACH ROW WHEN (new.name = 'rekeying') EXECUTE FUNCTION cut()""")
        for attempt in range(60):
            if (done := self.call('records', 'rekey', '--yes', *as_clerk, words)).code == 0:
                break
            if attempt < 2:
                self.assertEqual(register('During'), [(200, None), (503, 'rekeying')][attempt], done.out)
        self.assertEqual((done.json.get('damaged'), attempt > 30), (0, True), done.out)
        self.assert_closed(bytes.fromhex(stolen), before, database.run('pg_dump'))
        self.assertEqual((state(), self.publish(5, 201, '--office=A'), self.publish(5, 301)), (shown, 0, 0))
        self.net.must('log', 'check', self.export('later', '--merged=A'), '--since', earlier)
        with self.assertRaises(subprocess.CalledProcessError):
            database.sql('DELETE FROM events')

        self.assertEqual(register('After'), (503, 'rekeying'))
        shutil.copy(self.key, second)
        self.assertEqual([register('After'), register('Before')], [(200, None)] * 2)
        self.assertEqual(len(self.must('records', 'find', 'Ada')['records']), 3)
        late = change('reinstate', 'found')
        self.assertEqual((late.get('repeated'), self.must('records', 'show', 'Before')['status']), (True, 'suspended'))
        self.assertEqual(change('revoke', 'found')['reason'], 'key_reused')


if __name__ == '__main__':
    unittest.main()
