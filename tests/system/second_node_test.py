"""An agency's second node answers look-ups while the first is away or unwell, and the auditor reads both journals."""
import pathlib
import shutil
import sys
import unittest

from lookup_test import PASSPORT_MAPPING, permit, zone
from network import ROOT, THREE_NODES, Network, freeze, symbolon, wait_until

sys.path.append(str(ROOT / 'tests' / 'service'))
from served import Served  # noqa: E402

THA, PHL, UNHCR = 'THA-DOPA', 'PHL-PSA', 'UNHCR-REG'
FIRST, SECOND = 'THA-DOPA-1', 'THA-DOPA-2'
PLAN = THREE_NODES.replace('["birth"]', '["travel_document"]')


def lose_passport(net):
    """Thailand publishes a passport and revokes it. Returns the file with its zone."""
    permit(net, THA, '--budget', 'all:travel_document:all:border:1000000')
    lines = zone('LOST1', state='THA', days=2000)
    (net.folder / 'passports.toml').write_text(PASSPORT_MAPPING)
    (net.folder / 'passports.csv').write_text(f'zone,expiry\n{lines[:44]} {lines[45:]},{lines[66:72]}\n')
    assert net.publish(THA, net.folder / 'passports.csv', net.folder / 'passports.toml').code == 0
    net.must('records', 'revoke', 'LOST1', '--yes', '--profile', net.profile(THA, 'registrar'))
    (net.folder / 'lost').write_text(lines)
    return net.folder / 'lost'


class SecondNode(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        net = cls.net = cls.enterClassContext(Network(PLAN, up=False))
        for agency in PHL, UNHCR:  # Thus Thailand's node leads.
            with (net.path / agency / 'node' / 'node.toml').open('a') as config:
                config.write('\n[consensus]\nelection_delay_ticks = 20\n')
        net.must('network', 'up', net.path)
        cls.lost = lose_passport(net)
        made = net.must('network', 'add-node', net.path, '--agency', THA, '--learner',
                        '--seed', net.path / THA / 'registrar' / 'lookup.seed')
        cls.made = made
        net.must('network', 'up', net.path)
        for agency in THA, PHL:
            net.must('member', 'sign', made['proposal'], '--yes', '--steward', net.path / agency / 'steward' / 'steward.toml')
        net.must('member', 'submit', made['proposal'], '--profile', net.profile(THA, 'operator'))
        net.settle()
        size = net.status(THA)['head_size']
        wait_until(lambda: net.status(THA, SECOND).get('head_size', 0) >= size, 'the second node has caught up')

    def test_a_node_that_has_got_the_seed_draws_no_warning(self):
        self.assertEqual(self.made['warnings'], [])

    def setUp(self):
        self.post = self.net.profile(PHL, 'verifier')

    def assert_red(self, post=None):
        done = symbolon('verify', self.lost, '--profile', post or self.post)
        self.assertEqual((done.code, done.json.get('reason')), (1, 'revoked'), done.out)

    def start_first_node(self):
        self.net.start(THA)
        wait_until(lambda: self.net.status(THA, FIRST).get('failures_tolerable') == 1, 'the first node is back')

    def journal(self, *arguments):
        return self.net.must('journal', *arguments, '--profile', self.net.profile(THA, 'auditor'))

    def test_a_lost_passport_is_red_while_the_first_node_is_frozen_or_killed(self):
        self.assertEqual(self.net.status(THA, SECOND)['kind'], 'learner')
        served = Served(self.post)
        self.addCleanup(served.end)

        def assert_red_everywhere():
            self.assertEqual(served.call('verify', {'code': self.lost.read_text()})['reason'], 'revoked')
            self.assert_red()
        assert_red_everywhere()
        self.addCleanup(self.start_first_node)
        self.addCleanup(self.net.kill, THA)
        freeze(self.net.pids(THA)[:1])
        assert_red_everywhere()
        self.net.kill(THA)
        assert_red_everywhere()
        self.assert_red(self.net.profile(THA, 'verifier'))

    def test_a_post_turns_to_the_second_node_if_the_first_has_lost_lines_of_its_journal(self):
        net, journal, kept = self.net, self.net.path / THA / 'node/data/journal', pathlib.Path(f'{self.post}.journals')

        def put_journal_aside(name, in_its_place=None):
            net.kill(THA)
            journal.rename(net.folder / name)
            if in_its_place:
                (net.folder / in_its_place).rename(journal)
            self.start_first_node()

        def warnings():
            said = symbolon('doctor', '--profile', self.post).json['warnings'] + net.status(THA, FIRST)['warnings']
            return {one['reason'] for one in said} & {'journal_refused', 'journal_shortened'}

        self.assert_red()
        head = (kept / FIRST).read_bytes()
        put_journal_aside('whole')
        try:
            self.assert_red()
            self.assertEqual((kept / FIRST).read_bytes(), head)
            self.assertEqual(len(list((kept / 'refused').iterdir())), 1)
            self.assertEqual(warnings(), {'journal_refused', 'journal_shortened'})
        finally:
            put_journal_aside('shortened', in_its_place='whole')
        self.assert_red()
        self.assertEqual(warnings(), set())

    def test_a_refusal_for_the_quota_is_final(self):
        permit(self.net, THA, '--budget', f'{UNHCR}:travel_document:all:border:1')
        self.net.settle()
        post = self.net.profile(UNHCR, 'verifier')
        self.assert_red(post)
        self.assertEqual(symbolon('verify', self.lost, '--profile', post).json['reason'], 'office_not_asked')

    def test_the_auditor_reads_both_journals(self):
        def nodes_in(said):
            return [one['node'] for one in said['journals']], [one['node'] for one in said['unread']]

        def queries_in(said):
            return sum(row['asked'] for row in said['rows'])

        net, folder, file = self.net, self.net.folder / 'journals', self.net.folder / 'journals.txt'
        trust, kept = ('--trust', net.folder / 'trust.json'), ('--head', f'{self.post}.journals')
        net.must('member', 'trust', '--profile', self.post, '--out', trust[1])
        self.assert_red()
        self.journal('export', '--out', folder)
        self.assertEqual(nodes_in(net.must('journal', 'verify', folder, *trust)), ([FIRST, SECOND], []))
        net.kill(THA)
        self.assert_red()
        head_of_first = (folder / 'head').read_text()
        self.assertEqual(nodes_in(self.journal('export', '--out', folder)), ([SECOND], [FIRST]))
        self.assertEqual((folder / 'head').read_text(), head_of_first)
        self.start_first_node()

        both = self.journal('show')
        each = [queries_in(self.journal('show', '--node', node)) for node in (FIRST, SECOND)]
        self.assertTrue(all(each))
        self.assertEqual((both['node'], queries_in(both)), (FIRST, sum(each)))
        self.journal('export', '--one-file', '--out', file)
        for export in folder, file:
            shown = net.must('journal', 'show', export, *trust, *kept, '--head', file)
            self.assertEqual((nodes_in(shown), shown['rows']), (([FIRST, SECOND], []), both['rows']))
            self.assertEqual([one['heads'] >= 3 for one in shown['journals']], [True, True])

        day = max((folder / SECOND).glob('2*'))
        day.write_text(''.join(day.read_text().splitlines(keepends=True)[:-1]))
        shortened = symbolon('journal', 'verify', folder, *trust)
        self.assertEqual(shortened.code, 1)
        self.assertRegex(shortened.json['finding'], f'{SECOND}: line .* is missing')
        older = ('--trust', net.path / 'trust.json')  # It lacks the second node.
        self.assertIn('member trust', symbolon('journal', 'verify', folder, *older).json['error']['message'])
        shutil.rmtree(folder / SECOND)
        for bundle in trust, older:
            self.assertEqual(nodes_in(net.must('journal', 'verify', folder, *bundle, *kept)), ([FIRST], [SECOND]))


if __name__ == '__main__':
    unittest.main()
