"""Operators' slips stop no node and no office, and destroy no evidence."""
import contextlib
import fcntl
import json
import os
import signal
import sqlite3
import subprocess
import time
import unittest

from network import BIN, FOUR_NODES, ONE_NODE, THREE_NODES, WAIT, Network, decide, symbolon, wait_until, write_births
from postgres import Postgres

THA, PHL, UNHCR = 'THA-DOPA', 'PHL-PSA', 'UNHCR-REG'


def publish(net, number):
    done = net.publish(THA, *write_births(net.folder, 1, number))
    assert done.code == 0, done.out + done.err


def faults(net, role):
    return {fault['reason'] for fault in symbolon('doctor', '--profile', net.profile(THA, role)).json['faults']}


class OneNode(unittest.TestCase):
    def setUp(self):
        self.net = self.enterContext(Network(ONE_NODE))
        publish(self.net, 1)

    def test_a_failed_audit_keeps_the_earlier_head_and_fails_again(self):
        net, report = self.net, self.net.folder / 'last.json'
        net.must('export', '--profile', net.profile(THA, 'auditor'), '--out', net.folder / 'short')
        publish(net, 2)
        net.must('audit', '--profile', net.profile(THA, 'auditor'), '--report', report)
        sound = report.read_bytes()
        job = 'audit', '--bundle', net.folder / 'short', '--trust', net.path / 'trust.json', '--report', report
        self.assertEqual(symbolon(*job, '--since', report).code, 1)
        failed = report.read_bytes()
        self.assertEqual(symbolon(*job, '--since', report).json['error']['reason'], 'failed_audit')
        net.must(*job)
        self.assertEqual({file.read_bytes() for file in net.folder.glob('last.kept-*.json')}, {sound, failed})
        self.assertIn('would be overwritten', symbolon(*job, '--since', report, '--prometheus', f'{net.folder}/./last.json').out)

    def test_no_look_up_is_answered_without_the_journal_on_the_disk(self):
        net = self.net
        net.must('member', 'lookup-keys', '--profile', net.profile(THA, 'registrar'),
                 '--steward', net.path / THA / 'steward/steward.toml',
                 '--add', 'birth:no_place', '--budget', f'{THA}:birth:no_place:registration:100')

        def ask():
            return symbolon('lookup', '--profile', net.profile(THA, 'verifier'), '--issuer', THA, '--type', 'birth',
                            '--by', 'no_place', '--purpose', 'registration',
                            'family_name=Nobody', 'given_name=Known', 'birth_date=2023-01-02', 'sex=F').code
        self.assertEqual(ask(), 1)
        journal, = (net.path / THA / 'node/data/journal').iterdir()
        journal.rename(net.folder / 'rotated')
        self.assertEqual(ask(), 3)
        self.assertIn('no_lookups', faults(net, 'operator'))

    def test_a_node_goes_on_while_nobody_reads_its_log_and_after_a_sighup(self):
        net = self.net
        net.kill(THA)
        unread, log = os.pipe()
        os.write(log, b'\n' * fcntl.fcntl(log, fcntl.F_GETPIPE_SZ))
        node = self.enterContext(subprocess.Popen([BIN / 'symbolond', '--config', net.path / THA / 'node/node.toml'], stderr=log))
        self.addCleanup(node.kill)
        os.close(log)
        publish(net, 2)
        node.send_signal(signal.SIGHUP)
        publish(net, 3)
        with open(unread, encoding='utf-8') as lines:
            self.assertIn('started', (json.loads(line)['event'] for line in lines if line.strip()))
        node.terminate()
        self.assertEqual(node.wait(WAIT), 0)

    def test_an_erasure_waits_for_no_long_read_and_the_next_backup_purges_the_log(self):
        net = self.net
        vault = net.profile(THA, 'registrar').with_name('records.vault')
        with contextlib.closing(sqlite3.connect(vault, isolation_level=None)) as reader:
            reader.execute('BEGIN').execute('SELECT count(*) FROM records')
            self.assertEqual(net.records(THA, 'erase', '--attestation', 0, '--yes', timeout=50).code, 0)
            log = vault.with_name('records.vault-wal')
            first_frame = log.read_bytes()[32:4096]
            reader.execute('COMMIT')
            (net.folder / 'passphrase').write_text('these words protect nothing')
            before = log.stat().st_size
            backup = net.records(THA, 'backup', '--out', net.folder / 'backup',
                                 '--backup-passphrase-file', net.folder / 'passphrase')
            self.assertEqual(backup.code, 0, backup.err)
            self.assertNotIn(first_frame, log.read_bytes())
            self.assertLess(log.stat().st_size, before)

    def test_doctor_names_a_database_that_a_power_cut_would_corrupt(self):
        server = Postgres(self)
        self.assertEqual(self.net.records(THA, 'migrate', '--to', server.database(), '--yes').code, 0)
        self.assertNotIn('not_durable', faults(self.net, 'registrar'))
        server.sql('ALTER SYSTEM SET full_page_writes = off')
        server.sql('SELECT pg_reload_conf()')
        wait_until(lambda: 'not_durable' in faults(self.net, 'registrar'), 'doctor names the setting')


class SeveralNodes(unittest.TestCase):
    def test_four_voters_tolerate_a_byzantine_one_however_they_are_started(self):
        net = self.enterContext(Network(FOUR_NODES, up=False, tolerance=None))
        for agency in (THA, PHL, UNHCR, 'KEN-CRS'):
            net.start(agency)
        wait_until(lambda: net.status(THA).get('liars_tolerable') == 1, 'the first decision')
        wait_until(lambda: not list(net.path.glob('*/node/data/FIRST_DECISION')), 'the nodes to delete their copies')
        net.must('network', 'up', net.path)

    def test_no_new_address_takes_the_quorum_away(self):
        net = self.enterContext(Network(THREE_NODES))
        operator, proposal = ('--profile', net.profile(THA, 'operator')), net.folder / 'move.proposal'
        nodes = {node['agency']: node for node in net.must('member', 'list', *operator)['nodes']}

        def propose(address):
            return symbolon('member', 'propose', 'address', f'{PHL}-1', address, '--out', proposal, *operator)
        for host in ('127.0.0.1', 'localhost', '[::ffff:127.0.0.1]'):
            taken = nodes[THA]['address'].replace('127.0.0.1', host)
            self.assertIn(f'{THA}-1 already has', propose(taken).json['error']['message'])
        self.assertEqual(propose('127.0.0.1:4101').code, 0)
        for steward in net.path.glob('*/steward/steward.toml'):
            net.must('member', 'sign', proposal, '--yes', '--steward', steward)
        os.kill(*net.pids(UNHCR), signal.SIGSTOP)
        self.assertEqual(symbolon('member', 'submit', proposal, *operator).json['error']['reason'], 'no_quorum')
        net.kill(UNHCR)
        self.assertIn(f'Bring back {UNHCR}-1', propose('127.0.0.1:4102').json['error']['message'])
        publish(net, 1)

    def test_network_up_finds_a_node_that_has_moved(self):
        net = self.enterContext(Network(THREE_NODES))
        config, old = net.path / PHL / 'node/node.toml', net.status(THA)['peers']
        decide(net.path, 'address', f'{PHL}-1', '127.0.0.1:4101')
        net.kill(PHL)
        address = next(peer['address'] for peer in old if peer['agency'] == PHL)
        config.write_text(config.read_text().replace(address, '127.0.0.1:4101'))
        net.must('network', 'up', net.path)

    def test_the_status_counts_a_voter_whose_removal_waits(self):
        net = self.enterContext(Network(THREE_NODES))
        operator, proposal = ('--profile', net.profile(THA, 'operator')), net.folder / 'removal.proposal'
        net.kill(UNHCR)
        publish(net, 1)
        time.sleep(5)  # A leader counts on a voter for an election timeout after it has last heard from it.
        net.must('member', 'propose', 'remove', f'{PHL}-1', '--out', proposal, *operator)
        for steward in net.path.glob('*/steward/steward.toml'):
            net.must('member', 'sign', proposal, '--yes', '--steward', steward)
        wait_until(lambda: symbolon('member', 'submit', proposal, '--timeout', 1, *operator)
                   and net.status(THA)['change_under_way'], 'the decision')
        status = net.status(THA)
        self.assertEqual((status['voters'], status['voters_reachable'], status['failures_tolerable']), (3, 2, 0))


if __name__ == '__main__':
    unittest.main()
