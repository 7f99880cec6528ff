"""While a post's own node is away, no issuer hears which of its papers is checked. A silent node delays nobody."""
import json
import os
import re
import signal
import sys
import time
import unittest
import urllib.request

from lookup_test import PASSPORT_MAPPING, permit, zone
from network import ROOT, THREE_NODES, Network, freeze, symbolon, wait_until, write_births
from unwell_test import Nat
from web_test import free_port

sys.path.append(str(ROOT / 'tests' / 'service'))
from served import Served  # noqa: E402

THA, PHL, UNHCR = 'THA-DOPA', 'PHL-PSA', 'UNHCR-REG'
GOOD, REVOKED = '980000000001', '980000000002'


class CountingNat(Nat):
    accepted = 0

    def finish_request(self, *connection):
        self.accepted += 1
        super().finish_request(*connection)


class Issuer(unittest.TestCase):
    """PHL-PSA is the first voter that a post of THA-DOPA asks."""

    def setUp(self):
        net = self.net = self.enterContext(Network(THREE_NODES, up=False))
        self.door = self.enterContext(CountingNat(net.path / PHL / 'node' / 'node.toml'))
        self.web = f'http://127.0.0.1:{free_port()}'
        with (net.path / PHL / 'node' / 'node.toml').open('a') as config:
            config.write(f'\n[http]\nlisten = "{self.web.removeprefix("http://")}"\n')
        for agency in THA, PHL, UNHCR:
            net.start(agency)
        wait_until(lambda: net.status(THA).get('failures_tolerable') == 1, 'the network runs')
        net.publish(PHL, *write_births(net.folder, 2))
        self.post, office = ('--profile', net.profile(THA, 'verifier')), ('--profile', net.profile(PHL, 'registrar'))
        self.short = net.present(PHL, GOOD).rename(net.folder / 'short')
        self.codes = [net.present(PHL, number, 'birth_date', '--offline', *office) for number in (GOOD, REVOKED)]
        net.must('records', 'revoke', REVOKED, '--yes', *office)
        net.settle()

    def heard(self):
        """The number of calls that have named an attestation at the issuer's node."""
        with urllib.request.urlopen(f'{self.web}/metrics') as page:
            return sum(map(float, re.findall(r'(?m)^symbolon_verifications_total\S* (\S+)', page.read().decode())))

    def test_another_states_node_answers(self):
        before = self.heard()
        connections = self.door.accepted
        self.net.must('present', self.short, '--disclose', 'birth_date', '--offline', '--out', self.net.folder / 'new',
                      *self.post)
        self.assertEqual(self.door.accepted, connections, 'the other two voters suffice')
        self.net.kill(THA)
        lines = self.net.folder / 'lines'
        lines.write_text(''.join(file.read_text() for file in (self.short, *self.codes)))
        self.assertEqual(symbolon('verify', self.short, *self.post).json['reason'], 'accepted')
        self.assertEqual([one['reason'] for one in symbolon('verify', '--lines', lines, *self.post).objects],
                         ['accepted', 'accepted', 'revoked'])
        self.assertEqual(self.heard(), before)
        self.net.must('verify', self.short, '--profile', self.net.profile(PHL, 'verifier'))
        self.assertGreater(self.heard(), before, 'the count shows a check')

    def test_the_snapshot_answers_or_else_the_post_warns(self):
        self.net.kill(UNHCR)
        self.net.kill(THA)
        before = self.heard()
        verdicts = [symbolon('verify', code, *self.post).json for code in self.codes]
        self.assertEqual([(one['reason'], one['by_snapshot']) for one in verdicts], [('accepted', True), ('revoked', True)])
        self.assertEqual(self.heard(), before)
        # A short code needs a node. With two other agencies, a proof needs no second opinion.
        done = symbolon('verify', self.short, *self.post)
        self.assertEqual(done.json['reason'], 'accepted')
        self.assertIn('PHL-PSA can learn which of its papers is checked here', done.err)


class Silence(unittest.TestCase):
    def test_a_service_remembers_a_frozen_node(self):
        net = self.enterContext(Network(THREE_NODES.replace('["birth"]', '["birth", "travel_document"]')))
        permit(net, THA, '--budget', 'all:all:all:border:1000')
        passport = zone('GOOD1', state='THA')
        (net.folder / 'passports.toml').write_text(PASSPORT_MAPPING)
        (net.folder / 'passports.csv').write_text(f'zone,expiry\n{passport[:44]} {passport[45:]},{passport[66:72]}\n')
        net.publish(THA, net.folder / 'passports.csv', net.folder / 'passports.toml')
        net.publish(PHL, *write_births(net.folder, 1))
        code = net.present(PHL, GOOD).read_text()
        net.settle()
        abroad, at_home = (Served(net.profile(agency, 'verifier')) for agency in (UNHCR, THA))
        for served in abroad, at_home:
            self.addCleanup(served.end)

        def verify(served, text):
            return json.loads(served.ask('/v1/verify', {'code': text})[1])
        self.assertEqual([verify(abroad, passport)['reason'], verify(at_home, code)['reason']], ['accepted'] * 2)
        frozen, = net.pids(THA)
        freeze([frozen])
        wait_until(lambda: verify(at_home, code)['reason'] == 'accepted', 'the other nodes answer about a short code')
        wait_until(lambda: 'has stopped answering' in verify(abroad, passport)['part'], 'the silence is known')
        # A service refreshes every ten seconds, and must not turn to the silent node again.
        for _ in range(11):
            verdict = verify(at_home, code)
            self.assertEqual((verdict['reason'], verdict.get('offline', False)), ('accepted', False))
            time.sleep(1)
        os.kill(frozen, signal.SIGCONT)
        wait_until(lambda: verify(abroad, passport)['reason'] == 'accepted', 'the probe has found the node again')


if __name__ == '__main__':
    unittest.main()
