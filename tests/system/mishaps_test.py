"""Small mishaps of an operator's shell, and of what they type."""
import os
import subprocess
import unittest

from network import BIN, ONE_NODE, WAIT, Network, symbolon

THA = 'THA-DOPA'


def run(program, *arguments, **keywords):
    return subprocess.run([BIN / program, *arguments], stderr=subprocess.PIPE, text=True, timeout=WAIT, check=False, **keywords)


class Mishaps(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.net = cls.enterClassContext(Network(ONE_NODE))
        cls.verifier, cls.operator = (('--profile', cls.net.profile(THA, role)) for role in ('verifier', 'operator'))

    def test_a_closed_input_is_an_empty_one(self):
        done = run('symbolon', 'verify', '-', *self.verifier, stdout=subprocess.DEVNULL, preexec_fn=lambda: os.close(0))
        self.assertEqual(done.returncode, 5, done.stderr)

    def test_output_that_cannot_be_written_is_an_error(self):
        for command, code in ((['symbolon', 'member', 'list', *self.operator], 3), (['symbolon', '--help'], 3),
                              (['symbolond', '--version'], 1)):
            with open('/dev/full', 'w') as full:
                done = run(*command, stdout=full)
            self.assertEqual(done.returncode, code, command)
            self.assertIn('standard output could not be written', done.stderr)

    def test_a_reader_may_leave_early(self):
        reader, writer = os.pipe()
        os.close(reader)
        self.addCleanup(os.close, writer)
        done = run('symbolon', '--help', stdout=writer, restore_signals=False)  # SIGPIPE is ignored, as under systemd
        self.assertEqual((done.returncode, done.stderr), (0, ''))

    def test_an_address_that_others_cannot_reach_is_refused(self):
        propose = 'member', 'propose', 'address', '--out', self.net.folder / 'proposal', *self.operator, '1'
        for command in propose, ('network', 'add-node', self.net.path, '--agency', THA, '--address'):
            refused = symbolon(*command, '0.0.0.0:4100')
            self.assertIn('at which the others reach the node', refused.json['error']['message'])

    def test_an_agency_in_place_of_its_node_draws_the_nodes_name(self):
        refused = symbolon('member', 'propose', 'promote', THA, '--out', self.net.folder / 'proposal', *self.operator)
        self.assertIn('name its node: THA-DOPA-1', refused.json['error']['message'])


if __name__ == '__main__':
    unittest.main()
