"""All nodes must judge every key and signature alike."""
import os
import subprocess
import unittest

from network import BIN, ONE_NODE, WAIT, Network


class Libsodium(unittest.TestCase):
    def test_a_node_whose_libsodium_accepts_too_much_refuses_to_start_and_says_why(self):
        net = self.enterContext(Network(ONE_NODE, up=False))
        for function, why in [('crypto_core_ed25519_is_valid_point', 'CVE-2025-69277'),
                              ('crypto_sign_verify_detached', 'cofactor')]:
            lenient = {**os.environ, 'LD_PRELOAD': BIN.parent / 'lib/liblenient_libsodium.so', 'SYMBOLON_LENIENT': function}
            for arguments, code in [([], 1), (['--check-config'], 2)]:
                done = subprocess.run([BIN / 'symbolond', '--config', net.path / 'THA-DOPA/node/node.toml', *arguments],
                                      env=lenient, capture_output=True, text=True, timeout=WAIT, check=False)
                self.assertEqual(done.returncode, code, done.stderr)
                self.assertRegex(done.stderr, f'libsodium .*{why}')


if __name__ == '__main__':
    unittest.main(verbosity=2)
