"""Data that are older than the first release still open."""
import pathlib
import subprocess
import unittest

from stored import check_the_nodes_have_read_their_state
from workplace import THA

from network import Network, write_births

# A network of one node, made by commit af9c2810, with keys that protect nothing else and certificates for ten years. It has two
# batches of five records, a revocation and a changed address. Its office has no vault.
BEFORE_VAULTS = pathlib.Path(__file__).resolve().with_name('before_vaults.tar.xz')


class BeforeVaults(unittest.TestCase):
    def test_a_network_from_before_vaults_is_read_and_continued(self):
        net = Network()
        self.addCleanup(net.__exit__)
        net.path.mkdir()
        subprocess.run(['tar', '--no-same-owner', '-C', net.path, '-xJf', BEFORE_VAULTS], check=True)
        net.must('network', 'up', net.path)
        known = net.must('status', *range(10), '--profile', net.profile(THA, 'verifier'))['statuses']
        self.assertEqual(sorted(said['status'] for said in known), ['revoked'] + ['valid'] * 9)
        # The office begins with an empty vault, and is told so.
        published = net.publish(THA, *write_births(net.folder, 5, first=11), '--revoke-lost', '--decide', 'valid', '--yes')
        self.assertEqual(published.code, 0, published.out)
        self.assertEqual(net.audit().json['attestations'], 15)
        check_the_nodes_have_read_their_state(net.folder)


if __name__ == '__main__':
    unittest.main()
