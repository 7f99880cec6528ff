"""Starts of a node that go beyond the usual: after a restored snapshot, as root, and the very first."""
import os
import shutil
import subprocess
import unittest

from network import BIN, ONE_NODE, WAIT, Network, wait_for_text, wait_until, write_births

THA, PHL = 'THA-DOPA', 'PHL-PSA'
# The only voter stays the leader, and so remembers what the learner has acknowledged.
WITH_LEARNER = ONE_NODE + f'[[agency]]\nid = "{PHL}"\nissues = ["birth"]\nvotes = false\n'


class NodeStart(unittest.TestCase):
    def test_a_node_that_has_lost_data_stays_stopped_until_it_is_replaced(self):
        net = self.enterContext(Network(WITH_LEARNER, up=False))
        node = net.path / PHL / 'node'
        shutil.copytree(node / 'data', net.folder / 'snapshot')
        net.must('network', 'up', net.path)
        for first in 1, 2:  # By the second, the leader has the learner's answer to the first.
            self.assertEqual(net.publish(THA, *write_births(net.folder, 1, first)).code, 0)
            net.settle()
        net.kill(PHL)
        shutil.rmtree(node / 'data')
        (net.folder / 'snapshot').rename(node / 'data')

        def start(*more):
            return subprocess.run([BIN / 'symbolond', '--config', node / 'node.toml', *more], capture_output=True, text=True,
                                  timeout=WAIT, check=False)
        self.assertEqual(start().returncode, 1)
        self.assertIn('durable data was lost', (node / 'data' / 'DATA_LOST').read_text())
        for more in [], ['--moved'], ['--create'], ['--import', net.folder]:
            refused = start(*more)
            self.assertEqual(refused.returncode, 3, refused.stderr)
            self.assertRegex(refused.stderr, 'has lost durable data.*network replace-node')
        self.assertEqual(start('--check-config').returncode, 0, 'otherwise systemd would try again and again')

        exporter = ['--profile', net.profile(PHL, 'auditor')]
        self.assertEqual(net.must('export', *exporter, '--out', net.folder / 'before')['node'], 'THA-DOPA-1')
        replaced = net.replace_node(PHL)
        self.assertIsNone(replaced['status_lists'], 'its lists may be outdated')
        size = net.status(THA)['head_size']
        wait_until(lambda: net.status(PHL, replaced['name']).get('head_size', 0) >= size, 'the new learner has caught up')
        self.assertEqual(net.must('export', *exporter, '--out', net.folder / 'after')['node'], replaced['name'])

    @unittest.skipUnless(os.geteuid() == 0, 'needs root')
    def test_root_leaves_all_files_to_the_owner(self):
        net = self.enterContext(Network(ONE_NODE, up=False))
        node = net.path / THA / 'node'
        for file in [net.path, *net.path.rglob('*')]:
            shutil.chown(file, 'nobody')
        only_for_root = node / 'log.key', node / 'data' / 'MARK'
        for file in only_for_root:
            shutil.chown(file, 'root')
        net.must('network', 'up', net.path)
        net.kill(THA)
        self.assertCountEqual([file for file in node.rglob('*') if file.owner() != 'nobody'], only_for_root)

    def test_a_new_data_directory_draws_no_warning(self):
        net = self.enterContext(Network(ONE_NODE, up=False))
        node = net.path / THA / 'node'
        shutil.rmtree(node / 'data')
        net.start(THA, '--create')
        log = node / 'symbolond.log'
        wait_for_text(log.read_text, '"event":"started"')
        self.assertNotIn('"event":"storage"', log.read_text())


if __name__ == '__main__':
    unittest.main()
