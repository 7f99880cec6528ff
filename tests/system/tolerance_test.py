"""The stewards of four voters decide that one may lie. The network then lives on as before."""
import unittest

from mirror_test import Mirror
from network import FOUR_NODES, Network, decide, symbolon, wait_until, write_births
from web_test import open_web_port

AGENCIES = ('THA-DOPA', 'PHL-PSA', 'UNHCR-REG', 'KEN-CRS')


class Tolerance(unittest.TestCase):
    def publish(self):
        """One more record; returns a presentation of it."""
        self.published += 1
        done = self.net.publish('THA-DOPA', *write_births(self.net.folder, 1, self.published))
        self.assertEqual(done.code, 0, done.out + done.err)
        return self.net.present('THA-DOPA', f'98{self.published:010}')

    def submit_with_a_voter_down(self):
        net, proposal = self.net, self.net.folder / 'early'
        operator = ('--profile', net.profile('THA-DOPA', 'operator'))
        net.must('member', 'propose', 'tolerance', 1, '--out', proposal, *operator)
        for agency in AGENCIES:
            net.must('member', 'sign', proposal, '--yes', '--steward', net.path / agency / 'steward' / 'steward.toml')
        net.kill('KEN-CRS')
        wait_until(lambda: net.status('THA-DOPA')['voters_reachable'] == 3, 'the voter is missed')
        refused = symbolon('member', 'submit', proposal, '--timeout', 1, *operator)
        self.assertIn('nothing was decided: this decision needs every voter, also KEN-CRS-1', refused.out + refused.err)
        net.must('network', 'up', net.path)

    def test_from_the_decision_to_a_new_node(self):
        self.net = net = self.enterContext(Network(FOUR_NODES, up=False))
        mirror = self.enterContext(Mirror(net, 'FIRST', open_web_port(net)))
        self.published = 0
        papers = [self.publish()]
        operator = ('--profile', net.profile('THA-DOPA', 'operator'), '--out', net.folder / 'refused')
        too_few = 'more than three voters for each one that may lie'
        refused = symbolon('member', 'propose', 'tolerance', 2, *operator)
        self.assertIn(f'{too_few}. It would have 4 of 7', refused.out + refused.err)
        warnings = net.must('member', 'propose', 'remove', 'KEN-CRS-1', *operator[:3], net.folder / 'three')['warnings']
        self.assertIn('Three voters remain', ' '.join(warnings))
        # Rules 1 begin with the first entry that is written after the leader has heard from every voter.
        wait_until(lambda: self.publish() and net.status('THA-DOPA')['rules'] == 1, 'the first rules')
        self.assertEqual(net.status('THA-DOPA')['liars_tolerable'], 0)

        self.submit_with_a_voter_down()
        warnings = ' '.join(decide(net.path, 'tolerance', 1)['warnings'])
        for cost in ('1 of the 4 voters may be down', 'cannot be undone'):
            self.assertIn(cost, warnings)
        papers.append(self.publish())
        net.settle()
        for agency in AGENCIES:
            status = net.status(agency)
            self.assertEqual([status['rules'], status['liars_tolerable']], [2, 1])
            wait_until(lambda a=agency: net.status(a)['failures_tolerable'] == 1, f'{agency} to reach the restarted voter')
        self.assertEqual(net.must('member', 'list', *operator[:2])['liars_tolerable'], 1)
        refused = symbolon('member', 'propose', 'remove', 'KEN-CRS-1', *operator)
        self.assertIn(too_few, refused.out + refused.err)

        net.kill(net.status('THA-DOPA')['leader'].removesuffix('-1'))
        papers.append(self.publish())
        for agency in AGENCIES:
            net.kill(agency)
        net.must('network', 'up', net.path)
        papers.append(self.publish())

        made = net.must('network', 'add-node', net.path, '--agency', 'KEN-CRS')
        self.assertIn('needs_proofs = true', (net.path / made['directory'] / 'node.toml').read_text())
        net.must('network', 'up', net.path)
        decide(net.path, 'add-node', '--request', made['request'])
        decide(net.path, 'remove', 'KEN-CRS-1')
        net.kill('KEN-CRS')
        net.kill('UNHCR-REG')  # so the new node is needed
        papers.append(self.publish())

        verifier = ('--linearizable', '--profile', net.profile('PHL-PSA', 'verifier'))
        for paper in papers:
            wait_until(lambda paper=paper: symbolon('verify', paper, *verifier).code == 0, 'a verification')
        self.assertEqual(net.audit().json['attestations'], self.published)

        size = net.status('THA-DOPA')['head_size']
        wait_until(lambda: mirror.get('ready') and mirror.size() >= size, 'the mirror has everything')
        net.must('network', 'down', net.path)
        for paper in papers:
            self.assertEqual(net.must('verify', paper, '--profile', mirror.profile('verifier'))['reason'], 'accepted')


if __name__ == '__main__':
    unittest.main()
