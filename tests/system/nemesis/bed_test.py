"""The test bed accepts a node's planned stop, and no crash in its place. A shell stands in for the node."""
import pathlib
import subprocess
import tempfile
import types
import unittest

import bed

PLANNED = 'exit 1'
UNPLANNED = {'ulimit -c 0; kill -SEGV $$': -11, 'ulimit -c 0; kill -ABRT $$': -6, 'exit 2': 2, 'exit 3': 3}


def damage(node):
    node.unreported_harms += 1
    (node.data / 'DAMAGE').touch()


def stop(node):
    node.ask_to_stop()
    node.await_stop()


class Stops(unittest.TestCase):
    def node(self):
        folder = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        node = bed.Node(types.SimpleNamespace(folder=folder, network=folder), 1, 'THA-DOPA')
        node.data.mkdir(parents=True)
        return node

    def end(self, node, command):
        node.process = subprocess.Popen(['sh', '-c', command])
        node.process.wait()
        node.wanted, node.ended = True, None
        return node

    def test_a_harm_allows_exit_code_1_and_no_other_failure(self):
        for harm in damage, bed.Node.disk_is_full:
            for notice in bed.Node.tend, bed.Node.kill, stop:
                with self.subTest(harm=harm.__name__, notice=notice.__name__):
                    node = self.node()
                    harm(node)
                    for command, code in UNPLANNED.items():
                        with self.assertRaisesRegex(RuntimeError, f'ended .*with {code}'):
                            notice(self.end(node, command))
                    notice(self.end(node, PLANNED))

    def test_damage_allows_one_stop(self):
        node = self.node()
        damage(node)
        self.assertIn('ended by itself with 1', self.end(node, PLANNED).tend())
        stop(node)  # The same end is not judged twice.
        self.assertRaises(RuntimeError, self.end(node, PLANNED).tend)

    def test_a_well_node_may_not_stop(self):
        self.assertRaises(RuntimeError, self.end(self.node(), PLANNED).tend)


if __name__ == '__main__':
    unittest.main()
