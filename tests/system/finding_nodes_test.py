"""A program finds a node that runs, even if it first calls before that node listens, or after the founders' nodes have left."""
import json
import os
import subprocess
import sys
import unittest
import unittest.mock

from desk_scans_test import Desk
from mirror_test import Mirror
from network import BIN, ONE_NODE, ROOT, THREE_NODES, WAIT, Network, decide, symbolon, wait_until, write_births
from web_test import open_web_port

sys.path.append(str(ROOT / 'tests' / 'service'))
from served import Served  # noqa: E402

THA, BIRTH, OTHER_BIRTH = 'THA-DOPA', '980000000001', '980000000002'


class BeforeTheNodeListens(unittest.TestCase):
    def setUp(self):
        # gRPC polls a forgotten socket every five seconds. Without that, a client that relies on it fails for ever.
        self.enterContext(unittest.mock.patch.dict(os.environ, GRPC_CLIENT_CHANNEL_BACKUP_POLL_INTERVAL_MS='0'))

    def verifiers(self, profile):
        """Starts the verifiers that outlast a failure, and returns for each a function that checks a paper."""
        desk = Desk(profile)
        self.addCleanup(desk.close)
        served = Served(profile)
        self.addCleanup(served.end)
        library = self.enterContext(
            subprocess.Popen([BIN / 'library-front', profile], stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True))

        def ask_library(paper):
            print(paper, file=library.stdin, flush=True)
            return json.loads(library.stdout.readline())
        return {'library': ask_library,
                'desk': lambda paper: desk.call('verify', file=desk.post('file/txt', paper)['file']),
                'service': lambda paper: json.loads(served.ask('/v1/verify', {'code': paper})[1])}

    def assert_refused_and_then_served(self, net, verifiers, paper):
        """Starts the node, which must be down."""
        def is_served(name):
            said = verifiers[name](paper)
            return said.get('reason') == 'accepted' and not said.get('offline')
        self.assertEqual(list(filter(is_served, verifiers)), [])
        net.must('network', 'up', net.path)
        for name in verifiers:
            wait_until(lambda n=name: is_served(n), f'the {name} to reach the node')

    def test_clients_and_a_mirror_are_refused_and_then_served(self):
        net = self.enterContext(Network(ONE_NODE, up=False))
        web = open_web_port(net)
        self.assertEqual(net.publish(THA, *write_births(net.folder, 2)).code, 0)
        paper = net.present(THA, BIRTH).read_text().strip()
        net.kill(THA)

        mirror = self.enterContext(Mirror(net, 'FIRST', web))
        revoke = [BIN / 'symbolon', 'records', 'revoke', OTHER_BIRTH, '--yes', '--profile', net.profile(THA, 'registrar')]
        revoking = self.enterContext(subprocess.Popen(revoke, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True))
        self.addCleanup(revoking.kill)
        verifiers = self.verifiers(net.profile(THA, 'verifier'))
        self.assertTrue(any('Connection refused' in line for line in revoking.stdout))
        wait_until(mirror.left, 'the mirror to be refused')
        self.assert_refused_and_then_served(net, verifiers, paper)
        self.assertEqual(revoking.wait(WAIT), 0)
        wait_until(lambda: mirror.get('ready'), 'the mirror to reach the node')

        # The same must hold for verifiers that have had a connection.
        net.kill(THA)
        self.assert_refused_and_then_served(net, verifiers, paper)

    def test_a_node_is_refused_by_the_others_and_then_reaches_them(self):
        net = self.enterContext(Network(THREE_NODES, up=False))
        net.start(THA)

        def peers():
            return net.status(THA).get('peers', [])
        wait_until(lambda: json.dumps(peers()).count('Connection refused') == 2, lambda: f'two refusals in {peers()}')
        net.must('network', 'up', net.path)
        wait_until(lambda: [peer['reachable'] for peer in peers()] == [True, True], 'the node to reach both others')


class AfterTheFoundersHaveLeft(unittest.TestCase):
    def test_clients_that_were_added_before_make_their_first_call(self):
        net = self.enterContext(Network(ONE_NODE))

        def sign_and_submit(proposal):
            net.must('member', 'sign', proposal, '--yes', '--steward', net.path / THA / 'steward/steward.toml')
            net.must('member', 'submit', proposal, '--profile', net.profile(THA, 'operator'))

        node = net.must('network', 'add-node', net.path, '--agency', THA)
        net.must('network', 'up', net.path)
        sign_and_submit(node['proposal'])
        auditor = net.must('network', 'add-key', net.path, '--agency', THA, '--role', 'auditor')['directory']
        decide(net.path, 'agency', THA, '--add-client', f'auditor={auditor}/tls.crt')
        agency = net.must('network', 'add-agency', net.path, '--id', 'NEW-REG', '--name', 'New', '--issues', 'birth')
        sign_and_submit(agency['proposal'])
        removal = net.folder / 'removal'
        net.must('member', 'propose', 'remove', f'{THA}-1', '--profile', net.profile(THA, 'operator'), '--out', removal)
        sign_and_submit(removal)
        net.kill(THA)

        with self.subTest('the registrar of a new agency'):
            published = net.publish('NEW-REG', *write_births(net.folder, 1))
            self.assertEqual(published.code, 0, published.out)
        with self.subTest('a new client of a member'):
            audited = symbolon('audit', '--profile', f'{auditor}/client.toml')
            self.assertEqual(audited.code, 0, audited.out)
        with self.subTest('a client that knows only the genesis is told what to do'):
            self.assertIn('put a fresh trust.json beside its genesis', net.audit().json['error']['message'])
            net.must('member', 'trust', '--profile', net.profile(THA, 'operator'), '--out', net.path / 'trust.json')
            self.assertEqual(net.audit().code, 0)


if __name__ == '__main__':
    unittest.main()
