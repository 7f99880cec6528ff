"""What programs for x86-64 have written means the same to those for arm64, and the other way round. on_arm64 runs this."""
import os
import pathlib
import unittest

from network import BIN, SAMPLES, THREE_NODES, Network, Result, symbolon

ARM64 = pathlib.Path(os.environ['SYMBOLON_ARM64_BIN'])
AGENCY, GOOD, REVOKED = 'THA-DOPA', '910-2567-00002', '910-2567-00003'


def on_arm64(*arguments: object) -> Result:
    return symbolon(*arguments, programs=ARM64)


class BothProcessors(unittest.TestCase):
    """The programs for x86-64 have published Thai births, printed two, revoked one of those, and stopped."""

    net: Network
    registrar: tuple[str, pathlib.Path]

    @classmethod
    def setUpClass(cls) -> None:
        net = cls.net = cls.enterClassContext(Network(THREE_NODES))
        cls.registrar = ('--profile', net.profile(AGENCY, 'registrar'))
        published = net.publish_sample(AGENCY, 'births_tha')
        assert published.code == 0, published.out + published.err
        for record in GOOD, REVOKED:
            net.must('records', 'certificate', record, '--language', 'th', '--out', net.folder / f'{record}.pdf', *cls.registrar)
        net.must('records', 'revoke', REVOKED, '--yes', *cls.registrar)
        net.must('sync', '--out', net.folder / 'post', *cls.registrar)
        net.must('export', '--profile', net.profile(AGENCY, 'auditor'), '--out', net.folder / 'export')
        net.must('network', 'down', net.path)

    def test_an_export_has_the_same_audit(self) -> None:
        audit = ('audit', '--bundle', self.net.folder / 'export', '--trust', self.net.path / 'trust.json')
        expected, found = self.net.must(*audit), on_arm64(*audit)
        self.assertEqual(found.code, 0, found.out + found.err)
        self.assertGreater(expected['attestations'], 0)
        self.assertEqual(found.json, expected)

    def test_printed_codes_have_the_same_verdicts(self) -> None:
        folder = self.net.folder
        for record, verdict in (GOOD, (0, 'accepted')), (REVOKED, (1, 'revoked')):
            with self.subTest(record):
                verify = ('verify', folder / f'{record}.pdf', '--offline', '--trust', folder / 'post/trust.json')
                expected, found = symbolon(*verify), on_arm64(*verify)
                self.assertEqual((found.code, found.json['reason']), verdict, found.out + found.err)
                self.assertEqual(found.json['attributes'], expected.json['attributes'])

    def test_nodes_and_an_office_move_to_arm64(self) -> None:
        net = self.net
        net.must('network', 'up', net.path, programs=ARM64)
        self.addCleanup(net.must, 'network', 'down', net.path)
        again = net.must('publish', SAMPLES / 'births_tha.csv', '--mapping', SAMPLES / 'births_tha.mapping.toml', *self.registrar,
                         programs=ARM64)
        self.assertEqual(again['attested'], 0)
        paper = net.folder / 'from_arm64.pdf'
        net.must('records', 'certificate', GOOD, '--language', 'th', '--out', paper, *self.registrar, programs=ARM64)
        for programs in BIN, ARM64:
            verdict = net.must('verify', paper, '--profile', net.profile('PHL-PSA', 'verifier'), programs=programs)
            self.assertEqual(verdict['reason'], 'accepted')


if __name__ == '__main__':
    unittest.main(verbosity=2)
