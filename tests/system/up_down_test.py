"""`network up` and `network down` mean the same nodes, by whatever path the folder is named."""
import fcntl
import os
import unittest

from network import ONE_NODE, Network, symbolon


class UpDown(unittest.TestCase):
    def test_every_path_to_the_folder_means_the_same_nodes(self):
        with Network(ONE_NODE) as net:
            beside = net.path / '..' / 'network'
            link = net.folder / 'link'
            link.symlink_to(net.path)
            first = net.pids('THA-DOPA')
            self.assertEqual(len(first), 1)
            for path in (beside, link, os.path.relpath(net.path)):
                net.must('network', 'up', path)
                self.assertEqual(net.pids('THA-DOPA'), first)
            net.must('network', 'down', link)
            self.assertEqual(net.pids('THA-DOPA'), [])

            net.must('network', 'up', os.path.relpath(net.path))
            net.must('network', 'down', net.path)
            self.assertEqual(net.pids('THA-DOPA'), [])

    def test_up_says_why_a_node_has_not_started_this_time(self):
        with Network(ONE_NODE, up=False) as net:
            config = net.path / 'THA-DOPA/node/node.toml'
            good = config.read_text()
            for misspelt in ('lisen', 'dta'):
                config.write_text(f'{misspelt} = 1\n{good}')
                self.assertRegex(symbolon('network', 'up', net.path).json['error']['message'],
                                 rf'log says: \S+, line 1, field {misspelt}: is not known here$')

    def test_down_does_not_say_that_a_node_has_ended_while_its_store_is_in_use(self):
        with Network(ONE_NODE) as net:
            net.must('network', 'down', net.path)
            with open(net.path / 'THA-DOPA' / 'node' / 'data' / 'log' / 'LOCK', 'r+b') as lock:
                fcntl.lockf(lock, fcntl.LOCK_EX)  # as a node does that runs in a container, say
                down = symbolon('network', 'down', net.path)
                self.assertEqual(down.code, 2, down.out)
                self.assertIn(f'process {os.getpid()}', down.out)


if __name__ == '__main__':
    unittest.main()
