"""Publishing on a virtual machine whose processor has AVX, but whose system has not enabled it."""
import platform
import subprocess
import unittest

from network import BIN, ONE_NODE, WAIT, Network, write_births


@unittest.skipUnless(platform.machine() == 'x86_64', 'only x86 has AVX')
class Processors(unittest.TestCase):
    def test_its_papers_verify_elsewhere(self):
        net = self.enterContext(Network(ONE_NODE))
        table, mapping = write_births(net.folder, 3)
        subprocess.run(['qemu-x86_64', '-cpu', 'Haswell,-xsave', BIN / 'symbolon', 'publish', table, '--mapping', mapping,
                        '--profile', net.profile('THA-DOPA', 'registrar')], check=True, timeout=WAIT)
        net.must('verify', net.present('THA-DOPA', '980000000002'), '--profile', net.profile('THA-DOPA', 'verifier'))


if __name__ == '__main__':
    unittest.main()
