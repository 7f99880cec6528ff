"""Verdicts, joins and audits while one member is unwell. nemesis/verdicts.py does the like in real time."""
import concurrent.futures
import contextlib
import json
import re
import select
import shutil
import socket
import socketserver
import sys
import threading
import unittest

from lookup_test import permit, zone
from network import (ROOT, SAMPLES, THREE_NODES, Clock, Network, decide, freeze, symbolon, wait_for_text,
                     wait_until, write_births)
from web_test import free_port, open_web_port

sys.path.append(str(ROOT / 'tests' / 'service'))
from served import Served  # noqa: E402

THA, PHL, UNHCR = 'THA-DOPA', 'PHL-PSA', 'UNHCR-REG'
DAY = 86400
PLAN = THREE_NODES.replace('["birth"]', '["birth", "travel_document"]')


class Nat(socketserver.ThreadingTCPServer):
    """Takes the address of a node that has not started. Connections in `forgotten` stay open, and carry nothing."""
    allow_reuse_address = daemon_threads = True

    def __init__(self, config):
        listen = re.search(r'listen = ".*:(\d+)"', config.read_text())
        super().__init__(('127.0.0.1', int(listen[1])), None)
        self.port, self.connections, self.forgotten = free_port(), set(), set()
        config.write_text(listen.string.replace(listen[0], f'listen = "127.0.0.1:{self.port}"'))
        threading.Thread(target=self.serve_forever, daemon=True).start()

    def __exit__(self, *_):
        self.shutdown()
        self.server_close()

    def finish_request(self, caller, _):
        self.connections.add(caller)
        with contextlib.suppress(OSError), socket.create_connection(('127.0.0.1', self.port)) as node:
            other = {caller: node, node: caller}
            while (data := (end := select.select(other, [], [])[0][0]).recv(65536)) and caller not in self.forgotten:
                other[end].sendall(data)
        with contextlib.suppress(OSError):
            while caller in self.forgotten and caller.recv(65536):
                pass
        self.connections.remove(caller)


class Unwell(unittest.TestCase):
    def setUp(self):
        self.net = self.enterContext(Network(PLAN, up=False))

    def file(self, text, name='shown'):
        (self.net.folder / name).write_text(text)
        return self.net.folder / name

    def restart(self, agency, change=str):
        self.net.kill(agency)
        config = self.net.path / agency / 'node' / 'node.toml'
        config.write_text(change(config.read_text()))
        self.net.start(agency)

    def reasons(self, agency):
        return [warning['reason'] for warning in self.net.status(agency).get('warnings', [])]

    def serve(self, agency, role):
        served = Served(self.net.profile(agency, role))
        self.addCleanup(served.end)
        return served

    def issue(self, number):
        lines = zone(number, state='THA')
        return self.office.call('publish', {'certificate': {'withoutPdf': True}, 'record': {
            'type': 'travel_document', 'attributes': {
                'mrz': lines, 'mrz_format': 'td3', 'document_code': 'P', 'issuing_state': 'THA', 'document_number': number,
                'sex': 'F', 'family_name': 'Doe', 'expiry_date': f'20{lines[66:68]}-{lines[68:70]}-{lines[70:72]}'}}})['code']

    def open_office(self):
        """Starts the nodes. The office has status lists, and permits look-ups."""
        web, registrar = open_web_port(self.net), self.net.profile(THA, 'registrar')
        permit(self.net, THA, '--budget', 'all:all:all:border:1000')
        registrar.write_text(f'status_lists = "{web}/statuslists"\n' + registrar.read_text())
        self.net.must('signer', 'new', '--profile', registrar)
        self.office = self.serve(THA, 'registrar')

    def test_a_status_is_as_old_as_the_last_word_of_a_majority(self):
        net, clock = self.net, self.enterContext(Clock(self.net.folder / 'clock'))
        self.open_office()
        papers = [self.file(self.issue('GOOD1'), 'code'), net.credential(THA, 'GOOD1', '--as', 'sd-jwt'),
                  self.file(zone('GOOD1', state='THA'), 'passport')]
        self.office.end()  # It would sign the list anew.
        post, own_clock = net.profile(THA, 'verifier'), Clock(net.folder / 'clock of the post')

        def verify(*more, seconds_ahead):
            own_clock.set(clock.days + seconds_ahead / DAY)
            return [symbolon('verify', paper, '--profile', post, *more, env=own_clock.env).json for paper in papers]

        def assert_green(verdicts):
            self.assertEqual([one['reason'] for one in verdicts], ['accepted'] * 3, verdicts)
            return [one['status']['age_seconds'] for one in verdicts]
        net.publish(PHL, *write_births(net.folder, 1))
        clock.set(2)
        # This brings a head of the new day, and changes no list.
        self.assertEqual(net.records(PHL, 'revoke', '980000000001', '--yes').code, 0)
        net.settle()
        for seconds in 2 * DAY, 300, 0:
            with self.subTest('a majority answers', seconds_ahead=seconds):
                verdicts = verify(seconds_ahead=seconds)
                self.assertLessEqual(max(assert_green(verdicts)), 60)
                self.assertLess(verdicts[1]['status']['as_of'][:10], verdicts[0]['status']['as_of'][:10], verdicts)
        net.must('sync', '--profile', post)

        net.kill(PHL)
        net.kill(UNHCR)
        for seconds, age in (61, r'\d+ (s|min)'), (3 * DAY, '3 days'):
            for verdict in verify(seconds_ahead=seconds):
                self.assertEqual((verdict['answer'], verdict['reason']), ('status_unknown', 'too_old'), verdict)
                self.assertRegex(verdict['part'], f'its status is {age} old')
                self.assertGreaterEqual(verdict['status']['age_seconds'], seconds)
        ages = assert_green(verify('--max-age', '1h', seconds_ahead=61))
        self.assertGreater(min(ages), 60)
        assert_green(verify('--or-offline', f'{post}.trust.json', seconds_ahead=61))
        post.write_text('max_age_seconds = 3600\n' + post.read_text())
        assert_green(verify(seconds_ahead=61))
        self.assertEqual([one['reason'] for one in verify(seconds_ahead=3601)], ['too_old'] * 3)

    def test_a_service_whose_node_is_frozen_asks_the_other_voters(self):
        net, clock = self.net, self.enterContext(Clock(self.net.folder / 'clock'))
        self.open_office()
        good, revoked = map(self.issue, ('GOOD1', 'REVOKED1'))
        wallets = [net.credential(THA, number, '--as', 'sd-jwt').read_text() for number in ('GOOD1', 'REVOKED1')]
        net.settle()
        # Each service meets the frozen node in its first call, and so cannot learn of it from another call.
        folder = net.profile(PHL, 'verifier').parent
        calls = [({'code': revoked, 'linearizable': True}, 'revoked'), ({'code': good}, 'accepted'),
                 ({'code': wallets[0]}, 'accepted')]
        for number in range(len(calls)):
            shutil.copytree(folder, folder.with_name(f'post-{number}'))
        borders = [self.serve(PHL, f'post-{number}') for number in range(len(calls))]
        for border, (request, _) in zip(borders, calls):
            wait_until(lambda b=border: b.ask('/ready/verify')[0] == 200, 'the snapshot')
            self.assertEqual(border.call('verify', request)['reason'], 'accepted')
        freeze(net.pids(PHL))
        clock.set(90 / DAY)
        self.office.call('revoke', {'attestationNumber': 1})
        with concurrent.futures.ThreadPoolExecutor() as pool:
            verdicts = list(pool.map(lambda border, call: border.call('verify', call[0]), borders, calls))
        self.assertEqual([one['reason'] for one in verdicts], [reason for _, reason in calls], verdicts)
        self.assertEqual([borders[2].call('verify', {'code': text})['reason'] for text in (revoked, wallets[1])], ['revoked'] * 2)

    def test_a_post_whose_node_has_a_full_disk(self):
        net, clock = self.net, self.enterContext(Clock(self.net.folder / 'clock'))
        post = '--profile', net.profile(PHL, 'verifier')
        self.open_office()
        good, revoked, _ = map(self.issue, ('GOOD1', 'REVOKED1', 'MENDED1'))
        wallets = [net.credential(THA, number, '--as', 'sd-jwt').read_text() for number in ('GOOD1', 'REVOKED1')]
        net.settle()
        self.restart(PHL, lambda config: config + '\n[limits]\nmin_free_disk_mib = 1000000\n')
        wait_until(lambda: 'voter_unfit' in self.reasons(UNHCR) and net.status(PHL).get('head_size'), 'the disk is full')
        self.assertEqual([net.status(agency)['failures_tolerable'] for agency in (PHL, UNHCR)], [0, 0])
        border = self.serve(PHL, 'verifier')

        def verify(text, *more):
            return symbolon('verify', self.file(text), *post, *more).json

        def on_both_interfaces(text):
            return {border.call('verify', {'code': text})['reason'], verify(text)['reason']}
        papers = revoked, zone('REVOKED1', state='THA'), wallets[1]
        self.assertEqual(list(map(on_both_interfaces, papers)), [{'accepted'}] * 3)
        self.office.call('revoke', {'attestationNumber': 1})
        self.assertEqual(border.call('verify', {'code': revoked, 'linearizable': True})['reason'], 'revoked')
        self.office.call('correct', {'attestationNumber': 2, 'attributes': {'given_name': 'Jane'}})
        clock.set(46 / DAY)
        self.assertEqual(verify(revoked)['reason'], 'revoked', 'the post leaves its node before the minute is over')
        clock.set(90 / DAY)
        new = self.issue('NEW1')
        self.assertEqual(list(map(on_both_interfaces, papers)), [{'revoked'}] * 3)
        self.assertEqual(list(map(on_both_interfaces, (good, zone('GOOD1', state='THA'), wallets[0]))), [{'accepted'}] * 3)
        self.assertEqual(verify(revoked, '--by-snapshot')['reason'], 'revoked')

        rows = ''.join(f'Doe,{number},THA,{number}\n' for number in ('GOOD1', 'REVOKED1', 'MENDED1', 'NEW1'))
        crew = self.file('Family name,Given name,Issuing state,Passport number\n' + rows, 'crew.csv')
        report = symbolon('travellers', crew, '--yes', *post).json
        self.assertEqual({one['documents'][0]['number']: one['answer'] for one in report['people']},
                         {'GOOD1': 'number_matches', 'REVOKED1': 'not_valid', 'MENDED1': 'not_checked', 'NEW1': 'not_checked'})
        self.assertLess(report['status_age_seconds'], 90)
        found = [symbolon('lookup', '--issuer', THA, '--type', 'travel_document', '--by', 'document', '--purpose', 'border',
                          *post, 'issuing_state=THA', f'document_number={number}').json['found']
                 for number in ('REVOKED1', 'NEW1')]
        self.assertEqual(found, ['not_valid', 'not_answered'])

        border.end()
        border.start()
        wait_until(lambda: 'stalled' in border.call('state')['problem'], 'the service names the stall')
        self.assertEqual(json.loads(border.ask('/ready/verify')[1]),
                         {'status': 'READY', 'reason': '', 'faults': ['node_stalled']})
        border.end()

        net.kill(THA)
        net.kill(UNHCR)
        self.assertEqual(verify(revoked)['reason'], 'revoked', 'the post keeps what it has learned')
        for snapshot in post[1].parent.glob('*status.snapshot*'):
            shutil.rmtree(snapshot) if snapshot.is_dir() else snapshot.unlink()
        self.assertEqual(verify(revoked)['reason'], 'too_old', 'it knows of a newer head, and can get no status')
        post[1].with_name('client.toml.members').unlink()
        self.assertEqual(verify(good)['reason'], 'too_old')
        verdicts = [verify(text, '--max-age', '1h') for text in (good, new)]
        self.assertEqual([(said['reason'], said['offline']) for said in verdicts], [('accepted', True)] * 2)

    def test_passports_are_checked_after_a_nat_forgets_its_connections(self):
        net = self.net
        nats = [self.enterContext(Nat(net.path / agency / 'node' / 'node.toml')) for agency in (THA, PHL, UNHCR)]
        for agency in THA, PHL, UNHCR:
            net.start(agency)
        wait_until(lambda: net.status(THA).get('failures_tolerable') == 1, 'the network runs')
        permit(net, THA, '--budget', 'all:all:all:border:1000')
        self.office = self.serve(THA, 'registrar')
        for number in 'REVOKED1', 'GOOD1', 'GOOD2':
            self.issue(number)
        self.office.call('revoke', {'attestationNumber': 0})
        net.settle()
        of_others = set().union(*(nat.connections for nat in nats))
        border = self.serve(PHL, 'verifier')

        def check(number):
            return border.call('verify', {'code': zone(number, state='THA')})['reason']
        self.assertEqual(check('GOOD1'), 'accepted')
        for nat in nats:
            nat.forgotten = nat.connections - of_others
        self.assertTrue(nats[0].forgotten and nats[1].forgotten, 'the post keeps connections to the issuer and its own node')
        self.assertEqual([check('GOOD2'), check('REVOKED1')], ['accepted', 'revoked'])

    def test_documents_while_their_issuers_node_is_down(self):
        net, clock = self.net, self.enterContext(Clock(self.net.folder / 'clock'))
        net.must('network', 'up', net.path)
        registrar, post = net.profile(THA, 'registrar'), ('--profile', net.profile(PHL, 'verifier'))
        registrar.write_text(f'status_lists = "http://127.0.0.1:{free_port()}/statuslists"\n' + registrar.read_text())
        net.must('signer', 'new', '--country', 'TH', '--profile', registrar)
        net.publish(THA, *write_births(net.folder, 1))
        net.publish_sample(THA, 'visas_vnm')
        wallet = [net.credential(THA, '980000000001', '--as', 'sd-jwt').rename(net.folder / 'wallet')]
        visa = [net.credential(THA, 'EV2600001', '--as', 'vds-nc'), '--passport', SAMPLES / 'seals/passport-other.txt',
                '--on', '2030-01-01', '--visa-for', 'THA']

        def verify(paper, *more):
            return symbolon('verify', *paper, *(more or post)).json['reason']
        self.assertEqual(verify(wallet), 'accepted')
        net.kill(THA)
        net.publish(PHL, *write_births(net.folder, 1))
        clock.set(90 / DAY)
        self.assertEqual(net.records(PHL, 'revoke', '980000000001', '--yes').code, 0)
        self.assertEqual([verify(wallet), verify(visa)], ['accepted'] * 2, "another office's entries do not matter")
        for number in '980000000001', 'EV2600001':
            self.assertTrue(net.records(THA, 'revoke', number, '--yes').json['lists_due'])
        self.assertEqual(verify(visa, *post, '--linearizable'), 'revoked')
        net.must('sync', *post, '--out', net.folder / 'post')
        self.assertEqual(verify(visa, '--offline', '--trust', net.folder / 'post/trust.json'), 'revoked')
        net.must('network', 'up', net.path)
        net.settle()
        self.assertEqual(verify(wallet, *post, '--linearizable'), 'too_old')
        clock.set(155 / DAY)
        self.assertEqual(verify(wallet), 'too_old', 'the node still serves the old list')
        net.must('member', 'trust', *post, '--out', post[1].with_name('trust.json'))
        self.assertEqual(verify(wallet, '--offline', '--trust', post[1].with_name('trust.json')), 'too_old', 'the post remembers')
        self.serve(THA, 'registrar')
        wait_until(lambda: verify(wallet) == 'revoked', 'the service has signed the list')

    def test_a_node_joins_after_all_founders_have_moved(self):
        net = self.net
        net.must('network', 'up', net.path)
        for agency in THA, PHL:
            address = f'127.0.0.1:{free_port()}'
            net.kill(agency)
            decide(net.path, 'address', f'{agency}-1', address)
            self.restart(agency, lambda config, a=address: config.replace('listen = ', f'listen = "{a}"\n# '))
            wait_until(lambda a=agency: net.status(a).get('failures_tolerable') == 1, 'its operator finds the moved node')
        net.must('member', 'list', '--profile', net.profile(UNHCR, 'operator'))
        net.kill(UNHCR)
        self.assertTrue(net.replace_node(UNHCR)['done'])

    def copy_disks(self, *agencies):
        for agency in agencies:
            shutil.copytree(self.net.path / agency / 'node' / 'data', self.net.folder / agency)
            # After this start, every report of the node is newer than the copy.
            self.net.start(agency)
            wait_until(lambda a=agency: self.net.status(a).get('role'), 'the node has started')
            self.net.kill(agency)
        self.net.must('network', 'up', self.net.path)

    def kill_when_they_know_their_peers(self, *agencies):
        """The file PEERS has a checksum, and a line for each peer."""
        files = [self.net.path / agency / 'node' / 'data' / 'PEERS' for agency in agencies]
        wait_until(lambda: all(file.exists() and file.read_text().count('\n') == 3 for file in files), 'both peers are known')
        for agency in agencies:
            self.net.kill(agency)

    def restore_disks(self, *agencies):
        for agency in agencies:
            self.net.kill(agency)
        for agency in agencies:
            data = self.net.path / agency / 'node' / 'data'
            shutil.rmtree(data)
            (self.net.folder / agency).rename(data)
            self.net.start(agency)

    def test_peers_remember_an_old_image_across_restarts(self):
        net = self.net
        self.copy_disks(UNHCR)
        net.publish(THA, *write_births(net.folder, 1))
        self.kill_when_they_know_their_peers(THA, PHL)
        self.restore_disks(UNHCR)
        for agency in THA, PHL:
            net.start(agency)
        for agency in THA, PHL:
            node = net.path / agency / 'node'
            wait_for_text((node / 'symbolond.log').read_text, 'peer_old_copy')
            wait_for_text((node / 'data' / 'PEERS').read_text, ' 1\n')
        wait_until(lambda: self.reasons(UNHCR) == ['old_copy'], lambda: self.reasons(UNHCR))
        for agency in THA, PHL, UNHCR:
            self.restart(agency)
        for agency, reason in (THA, 'peer_old_copy'), (PHL, 'peer_old_copy'), (UNHCR, 'old_copy'):
            wait_until(lambda a=agency, r=reason: r in self.reasons(a) and net.status(a)['voters_reachable'] == 3, reason)
            self.assertLess(net.status(agency)['failures_tolerable'], 1)

    def test_an_audit_fails_on_either_side_of_a_fork(self):
        net = self.net
        self.copy_disks(THA, PHL)
        net.publish(THA, *write_births(net.folder, 1))
        net.settle()
        net.must('member', 'trust', '--profile', net.profile(UNHCR, 'auditor'), '--out', net.folder / 'trust.json')
        self.kill_when_they_know_their_peers(UNHCR)
        self.restore_disks(THA, PHL)
        wait_until(lambda: net.status(PHL).get('leader'), 'a leader')
        for first in range(2, 5):
            self.assertEqual(net.publish(PHL, *write_births(net.folder, 1, first)).code, 0)
        net.start(UNHCR)
        wait_until(lambda: net.status(UNHCR).get('head_size'), 'the first history is shown again')
        for agency in UNHCR, PHL:
            audit = symbolon('audit', '--profile', net.profile(agency, 'auditor'), '--report', net.folder / 'report.json')
            self.assertEqual(audit.code, 1, audit.out)
            fork = audit.json['fork']
            proved = net.must('evidence', 'verify', fork['evidence_file'], '--trust', net.folder / 'trust.json')
            self.assertEqual(fork['signed_both'], proved['liars'])
            report = (net.folder / 'report.txt').read_text()
            self.assertIn(proved['liars'][0], report)
            self.assertNotIn('may have altered', report)


if __name__ == '__main__':
    unittest.main()
