"""After a fault of one of its files, a node heals, or stops and says why. It never looks well while it cannot answer.

The sweep fails a task's first file operation at the node, then its second, and so on to the last: once, and from that point
on. RocksDB's files have their own tests in tests/storage. The files that need peers are in tests/node/other_history_test.cc
and peer_memory_test.cc. CI draws a few of these points, and scripts/long-tests runs them all.
"""
import base64
import itertools
import json
import os
import random
import shutil
import subprocess
import unittest

import by_hand
from disputes_test import fetch
from io_faults import DISK_ERROR, FOR_EVER, FULL_DISK, IoFaults
from network import BIN, LONG, ONE_NODE, Clock, Network, start, symbolon, wait_until, write_births
from second_node_test import lose_passport
from web_test import free_port

THA = 'THA-DOPA'
FAULTS = (DISK_ERROR | FULL_DISK, False), (DISK_ERROR | FULL_DISK, True), (FULL_DISK, True)
DATABASES = '/log?(/*)|/ledger?(/*)'


def b64(data):
    return base64.b64encode(data).decode()


class FaultyNode(unittest.TestCase):
    """A network's only node. So nobody else can supply what it loses."""

    @classmethod
    def setUpClass(cls):
        net = cls.net = cls.enterClassContext(Network(ONE_NODE.replace('["birth"]', '["birth", "travel_document"]'), up=False))
        cls.clock = cls.enterClassContext(Clock(net.folder / 'clock'))
        cls.config, cls.log = net.path / THA / 'node' / 'node.toml', net.folder / 'node.log'
        cls.data, cls.web = cls.config.with_name('data'), f'http://127.0.0.1:{free_port()}'
        cls.faults = IoFaults(net.folder / 'faults', cls.data, 0)
        key = by_hand.new_key(net.folder / 'log.key')
        typed = b'\x01' + by_hand.public_key(key)
        key_id, text = by_hand.sha256(b'log.example\n', typed)[:4], f'log.example\n1\n{b64(bytes(32))}\n'
        cls.checkpoint = f'{text}\n\u2014 log.example {b64(key_id + by_hand.sign(key, text.encode()))}\n'
        with cls.config.open('a') as config:
            config.write(f'\n[consensus]\ntick_ms = 10\n[http]\nlisten = "{cls.web.removeprefix("http://")}"\n'
                         f'[[witnessed_log]]\nkeys = ["log.example+{key_id.hex()}+{b64(typed)}"]\n')
        cls.start()
        cls.addClassCleanup(cls.kill)

    @classmethod
    def start(cls):
        """Returns when the node serves, or has ended."""
        with cls.log.open('w') as log:
            cls.node = subprocess.Popen([BIN / 'symbolond', '--config', cls.config], stderr=log,
                                        env={**os.environ, **cls.faults.env})
        wait_until(lambda: cls.node.poll() is not None or '"serving"' in cls.log.read_text(), cls.log.read_text)

    @classmethod
    def kill(cls):
        cls.node.kill()
        cls.node.wait()

    def warnings(self):
        """Returns None if the node does not answer."""
        status = self.net.status(THA)
        return [warning['reason'] for warning in status['warnings']] if 'warnings' in status else None

    def assert_says_why_it_ended(self):
        last = json.loads(self.log.read_text().splitlines()[-1])
        self.assertEqual(self.node.returncode, 1, last)
        self.assertIn(last['event'], ('fatal', 'start_failed'))
        self.assertRegex(last['reason'], 'Input/output error|No space left')

    def sweep(self, task, *, before=lambda: None, works=None, spared='/MARK|/PEERS*|/LAST_DAY*'):
        """`task` and `works` return whether the node has done what they asked. By default, timers' files are spared."""
        works = works or task
        self.faults.spare(f'@({DATABASES}|{spared})')
        for kinds, is_lasting in FAULTS if LONG else random.sample(FAULTS, 1):
            before()
            with self.faults.failing(kinds, first=FOR_EVER):
                self.assertTrue(task())
                points = range(1, self.faults.count + 1)
            self.assertTrue(points)
            for first in points if LONG else random.sample(points, 1):
                with self.subTest(kinds=kinds, first=first, is_lasting=is_lasting):
                    before()
                    with self.faults.failing(kinds, first, FOR_EVER if is_lasting else first):
                        task()
                        if self.node.poll() is None and not works() and self.warnings() in ([], ['last_error']):
                            self.assertTrue(works(), 'it looks well, but cannot answer')  # It may have healed just now.
                    self.assert_recovers(works)
            print(f'{self.id()}: {len(points)} points', flush=True)

    def assert_recovers(self, works):
        wait_until(lambda: self.node.poll() is not None or self.warnings() == [], lambda: f'no warning but {self.warnings()}')
        if self.node.poll() is not None:
            self.assert_says_why_it_ended()
            self.start()
        self.assertTrue(works(), self.log.read_text())

    def succeeds(self, *arguments):
        return symbolon(*arguments).code == 0

    def add_client(self, name):
        """Returns the new post's folder."""
        post = self.net.folder / name
        request = self.net.must('client', 'request', '--agency', THA, '--role', 'verifier', '--name', name,
                                '--genesis', self.net.path / 'genesis', '--out', post)['request']
        self.net.must('client', 'add', self.net.path, request, '--agency', THA, '--role', 'verifier')
        shutil.copy(self.net.path / THA / 'clients' / 'certificates' / f'{name}.crt', post / 'tls.crt')
        return post

    def restart(self):
        self.kill()
        self.start()
        return self.node.poll() is None


class Files(FaultyNode):
    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        net, registrar = cls.net, cls.net.profile(THA, 'registrar')
        cls.office, cls.post = ('--profile', registrar), ('--profile', net.profile(THA, 'verifier'))
        registrar.write_text(f'status_lists = "{cls.web}/statuslists"\n' + registrar.read_text())
        net.must('signer', 'new', '--country', 'TH', *cls.office)
        cls.lost = lose_passport(net)
        cls.client = cls().add_client('mae-sot')

    def passport_is_red(self):
        return symbolon('verify', self.lost, *self.post).json.get('reason') == 'revoked'

    def serves_list(self):
        return fetch(f'{self.web}/statuslists/0')[0] == 200

    def admits_client(self):
        return self.succeeds('member', 'list', '--profile', self.client / 'client.toml')

    def cosigns(self):
        old = len(list(self.data.glob('WITNESSED-' + '?' * 16)))
        return fetch(f'{self.web}/add-checkpoint', f'old {old}\n\n{self.checkpoint}'.encode())[0] == 200

    def test_a_start(self):
        """It reads all files, and writes PLACE, MARK and the journal."""
        def works():
            return self.passport_is_red() and self.serves_list() and self.admits_client()
        self.assertTrue(works())
        self.sweep(self.restart, works=works, spared='')

    def test_the_first_look_ups(self):
        def empty_journal():
            self.kill()
            shutil.rmtree(self.data / 'journal')
            shutil.rmtree(f'{self.post[1]}.journals', ignore_errors=True)
            self.start()
        self.sweep(self.passport_is_red, before=empty_journal)

    def test_doctor_names_a_journal_on_a_full_disk(self):
        self.faults.spare('!(/journal*)')
        for cause in self.passport_is_red, self.restart:
            with self.subTest(cause.__name__):
                self.assertTrue(self.passport_is_red())
                with self.faults.failing(FULL_DISK):
                    cause()
                    for role in 'operator', 'verifier':
                        faults = symbolon('doctor', '--profile', self.net.profile(THA, role)).json['faults']
                        self.assertIn(('lookups', 'no_lookups'), [(fault['topic'], fault['reason']) for fault in faults])
                    (warning,) = (one for one in self.net.status(THA)['warnings'] if one['reason'] == 'no_lookups')
                    self.assertTrue(warning['urgent'])
                    self.assertIn('No space left', warning['what'])
                self.assert_recovers(self.passport_is_red)

    def test_a_status_list(self):
        """The office does not send it again."""
        self.sweep(lambda: self.succeeds('signer', 'lists', *self.office) and self.serves_list(), works=self.serves_list)

    def test_a_revoked_signer(self):
        stolen = shutil.copy(self.office[1].with_name('signer.crt'), self.net.folder / 'stolen.crt')
        for name in 'signer.key', 'signer.crt':
            self.office[1].with_name(name).unlink()
        self.net.must('signer', 'new', '--country', 'TH', *self.office)

        def forget():
            for file in self.data.glob('STATUS_LIST-' + '[0-9]' * 19):
                file.unlink()
        self.sweep(lambda: self.succeeds('signer', 'revoke', stolen, '--yes', *self.office), before=forget)

    def test_a_client_list(self):
        def forget():
            self.kill()
            shutil.rmtree(self.data / 'clients')
            self.start()
        self.sweep(lambda: self.succeeds('client', 'sign', self.net.path, '--agency', THA) and self.admits_client(),
                   before=forget)

    def test_a_witnessed_checkpoint(self):
        self.assertTrue(self.cosigns())
        self.sweep(self.cosigns)

    def test_the_mark(self):
        numbers = itertools.count(1)

        def publishes():
            table, mapping = write_births(self.net.folder, 1, first=next(numbers))
            with start('publish', table, '--mapping', mapping, *self.office) as job:
                wait_until(lambda: job.poll() is not None or self.node.poll() is not None, 'the job or the node ends')
                job.kill()
            return job.returncode == 0
        self.sweep(publishes, spared='!(/MARK)')


class Renewals(FaultyNode):
    def test_the_certificates_of_a_post_and_of_the_node(self):
        net, post = self.net, self.add_client('mae-sot')
        authority, contact = net.folder / 'authority-machine', ('member', 'list', '--profile', post / 'client.toml')
        due = {folder: shutil.copytree(source, net.folder / f'{folder.name}.due', ignore=shutil.ignore_patterns('node'))
               for folder, source in ((post, post), (authority, net.path))}
        self.clock.set(700)
        net.must('network', 'renew', net.path / THA / 'operator' / 'tls.crt')

        def make_due():
            self.kill()
            (self.data / 'tls.crt').unlink(missing_ok=True)
            for folder in *due, self.data / 'renewals':
                shutil.rmtree(folder, ignore_errors=True)
            for folder, copy in due.items():
                shutil.copytree(copy, folder)
            self.start()

        def renews():
            shutil.rmtree(post)
            shutil.copytree(due[post], post)
            symbolon(*contact)
            symbolon('network', 'renew-all', authority, '--agency', THA)
            symbolon(*contact)
            is_renewed = (post / 'tls.crt').read_text() != (due[post] / 'tls.crt').read_text()
            return is_renewed and (self.data / 'tls.crt').exists()
        self.sweep(renews, before=make_due)


if __name__ == '__main__':
    unittest.main()
