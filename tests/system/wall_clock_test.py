"""When the wall clocks are put back, nodes must still notice broken connections and restore them (LV-17): waits go by the
monotonic clock, also those of gRPC (api/process/monotonic_waits.cc). One slow clock must not hold up the others."""
import pathlib
import sys
import tempfile
import time
import unittest

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parent / 'nemesis'))

import bed as beds  # noqa: E402
from network import long_test, wait_for_text, wait_until  # noqa: E402
from watcher import Watcher  # noqa: E402

DAY = 86_400


class WallClock(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory(prefix='symbolon-test-')
        self.addCleanup(folder.cleanup)
        self.bed = self.enterContext(beds.Bed(folder.name, 5, isolated=False, own_clocks=True))
        for node in self.bed.nodes:
            node.set_clock(DAY)
            node.start()
        self.watcher = self.enterContext(Watcher(self.bed))
        self.await_all_agree()

    def await_all_agree(self):
        def agree():
            leaders = [s['leader'] for s in self.watcher.states().values()]
            return len(leaders) == len(self.bed.nodes) and len(set(leaders)) == 1 and leaders[0]
        wait_until(agree, 'all nodes to know one leader')

    def test_a_node_comes_back_after_all_clocks_were_put_back_by_a_day(self):
        for node in self.bed.nodes:
            node.set_clock(0)
        time.sleep(1)  # timers that were set before are due by now
        leader = wait_until(self.watcher.leader, 'a leader')
        follower = next(n for n in self.bed.nodes if n.agency != leader)
        follower.kill()
        wait_until(lambda: follower.agency not in self.watcher.states(), 'the node to be gone')
        follower.start()
        self.await_all_agree()

    @long_test
    def test_a_leader_whose_slow_clock_makes_proofs_look_old_hands_over(self):
        leader = self.bed.node(wait_until(self.watcher.leader, 'a leader'))
        for node in [n for n in self.bed.nodes if n is not leader][:2]:
            node.kill()
        leader.set_clock(DAY - 600)
        for event in ('leadership_transfer', 'clock_differs'):
            wait_for_text(leader.log.read_text, event)
        self.assertEqual([n for n in self.bed.nodes if 'clock_differs' in n.log.read_text()], [leader])


if __name__ == '__main__':
    unittest.main(verbosity=2)
