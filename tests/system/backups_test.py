"""What backups and restores need real processes for: a terminal, a pipe, and limits of memory."""
import os
import pty
import resource
import subprocess
import unittest

from network import BIN, ONE_NODE, Network, symbolon, write_births

THA = 'THA-DOPA'
MIB = 1 << 20


def limited(mib):
    return lambda: resource.setrlimit(resource.RLIMIT_AS, (mib * MIB, mib * MIB))


class Backups(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.net = cls.enterClassContext(Network(ONE_NODE))
        cls.folder = cls.net.folder
        cls.words = cls.folder / 'words'
        cls.words.write_text('kettle drum seven olive \r\n', encoding='utf-16')

    def peak_mib(self, *arguments):
        process = subprocess.Popen([BIN / 'symbolon', *arguments, '--passphrase-file', self.words], stdout=subprocess.DEVNULL,
                                   cwd=self.folder)
        _, status, usage = os.wait4(process.pid, 0)
        process.returncode = status
        self.assertEqual(status, 0)
        return usage.ru_maxrss // 1024

    def test_a_backup_of_keys_needs_no_memory_for_its_size(self):
        peaks = []
        for name, size in ('small', 1), ('large', 128 * MIB):
            with open(self.folder / name, 'wb') as file:
                file.truncate(size)
            peaks.append(max(self.peak_mib('node', 'backup', name, '--out', f'{name}.backup'),
                             self.peak_mib('node', 'restore', f'{name}.backup', '--to', 'back')))
            self.assertEqual((self.folder / 'back' / name).stat().st_size, size)
        self.assertLess(peaks[1], peaks[0] + 32)

    def test_an_old_backup_of_keys_names_its_lack_of_memory(self):
        with open(self.folder / 'old.backup', 'wb') as file:
            file.write(b'symbolon/backup/v1\0')
            file.truncate(1024 * MIB)
        done = subprocess.run([BIN / 'symbolon', 'node', 'restore', 'old.backup', '--to', 'old', '--passphrase-file', self.words],
                              cwd=self.folder, text=True, capture_output=True, preexec_fn=limited(1024), check=False)
        self.assertIn('too little memory', done.stderr)
        self.assertEqual((done.returncode, (self.folder / 'old').exists()), (3, False))

    def test_a_backup_of_keys_names_what_it_lacks_and_passes_through_pipes(self):
        (self.folder / 'keys').mkdir()
        (self.folder / 'keys/disk').symlink_to('nowhere')
        (self.folder / 'keys/a.key').write_text('secret')
        backup = self.folder / 'keys.backup'
        done = symbolon('node', 'backup', self.folder / 'keys', '--out', backup, '--passphrase-file', self.words)
        self.assertEqual((done.code, done.json['left_out']), (0, [{'path': f'{self.folder}/keys/disk', 'reason': 'broken_link'}]))
        self.assertIn('leads nowhere', done.err)
        subprocess.run([BIN / 'symbolon', 'node', 'restore', '/dev/stdin', '--to', self.folder / 'piped', '--passphrase-file',
                        self.words], input=backup.read_bytes(), stdout=subprocess.DEVNULL, check=True)
        self.assertEqual([file.read_text() for file in (self.folder / 'piped').rglob('*.key')], ['secret'])

    def test_a_restore_asks_twice_and_drops_no_passphrase_unasked(self):
        profile, backup = self.net.profile(THA, 'registrar'), self.folder / 'vault.backup'
        office, locked = ('--profile', profile), ('--passphrase-file', self.words)
        table, mapping = write_births(self.folder, 1)
        self.net.must('publish', table, '--mapping', mapping, '--yes', *office)
        self.net.must('records', 'passphrase', '--new-passphrase-file', self.words, *office)
        self.net.must('records', 'backup', '--out', backup, '--backup-passphrase-file', self.words, *locked, *office)

        def lose_vault():
            for file in profile.parent.glob('records.vault*'):
                file.unlink()

        def type_at_restore(*lines):
            person, terminal = pty.openpty()
            os.write(person, '\n'.join(lines).encode() + b'\n\x04')  # A further question finds the end of the input.
            done = subprocess.run([BIN / 'symbolon', 'records', 'restore', backup, *office], stdin=terminal, stderr=terminal,
                                  stdout=subprocess.DEVNULL, start_new_session=True, check=False)
            os.close(person)
            os.close(terminal)
            return done.returncode, (profile.parent / 'records.vault').exists()

        def is_locked():
            return symbolon('records', 'list', *office).json.get('error', {}).get('reason') == 'passphrase_needed'

        words = 'kettle drum seven olive'
        lose_vault()
        self.assertEqual(type_at_restore(words, words, 'some other words'), (2, False))
        self.assertEqual(type_at_restore(words, words, words + ' '), (0, True))
        self.assertTrue(is_locked())
        self.net.must('records', 'list', *locked, *office)
        missing = ('--passphrase-file', self.folder / 'missing')
        for given, code in (locked, 0), ((), 2), (missing, 2), (('--remove-passphrase',), 0):
            lose_vault()
            done = symbolon('records', 'restore', backup, '--backup-passphrase-file', self.words, *given, *office)
            self.assertEqual((done.code, (profile.parent / 'records.vault').exists()), (code, code == 0), done.out)
            self.assertEqual(is_locked(), given == locked)

    def test_a_restore_of_keys_names_the_next_step(self):
        for role, advice in ('node', [True, False]), ('registrar', [False, True]):
            backup, locked = self.folder / f'{role}.keys', ('--passphrase-file', self.words)
            self.net.must('node', 'backup', self.net.path / THA / role, '--out', backup, *locked)
            said = subprocess.check_output([BIN / 'symbolon', 'node', 'restore', backup, '--to', self.folder / 'next', *locked],
                                           text=True)
            self.assertEqual([command in said for command in ('replace-node', 'records restore')], advice)

    def test_the_service_runs_or_names_its_lack_of_memory(self):
        def serve(mib):
            with subprocess.Popen([BIN / 'symbolon', 'serve', '--token-file', self.folder / 'token', '--http', '127.0.0.1:0',
                                   '--grpc', '127.0.0.1:0', '--profile', self.net.profile(THA, 'verifier')], text=True,
                                  stdout=subprocess.PIPE, stderr=subprocess.PIPE, preexec_fn=limited(mib)) as service:
                first = service.stdout.readline()
                if first:
                    service.terminate()
                return first, service.stderr.read(), service.wait()

        # Of the 2 GiB that the manual names, some must remain for its calls. Each core adds threads, and their stacks.
        self.assertIn('HTTP at', serve(1536 + 32 * os.cpu_count())[0])
        _, said, code = serve(400)
        self.assertIn('out of memory', said)
        self.assertEqual(code, 3)


if __name__ == '__main__':
    unittest.main()
