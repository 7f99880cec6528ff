"""`symbolon verify` reads the files that Symbolon prints. tests/office/pictures_test.cc has the formats and limits."""
import pathlib
import shutil
import subprocess
import unittest

from network import BIN, ONE_NODE, SAMPLES, Network, Result, symbolon, write_births

THA = 'THA-DOPA'


class VerifyFiles(unittest.TestCase):
    net: Network

    @classmethod
    def setUpClass(cls) -> None:
        net = cls.net = cls.enterClassContext(Network(ONE_NODE))
        registrar = ('--profile', net.profile(THA, 'registrar'))
        assert net.publish(THA, *write_births(net.folder, 2)).code == 0
        for number, file in ((980000000001, 'valid.pdf'), (980000000001, 'valid.png'), (980000000002, 'revoked.pdf')):
            net.must('records', 'certificate', number, '--out', net.folder / file, *registrar)
        net.must('records', 'revoke', 980000000002, '--yes', *registrar)
        subprocess.run(['rsvg-convert', '-f', 'pdf', '-o', net.folder / 'blank.pdf'], check=True,
                       input=b'<svg xmlns="http://www.w3.org/2000/svg" width="500" height="50"/>')

    def verify(self, file: str, *more: str, env: dict[str, str] | None = None) -> Result:
        done: Result = symbolon('verify', self.net.folder / file, '--linearizable', *more,
                                '--profile', self.net.profile(THA, 'verifier'), env=env)
        return done

    def test_each_page_gets_a_verdict_and_the_worst_decides(self) -> None:
        answers = {'valid': 'verified', 'revoked': 'not_verified', 'blank': 'unreadable'}
        for pages, code in ((['valid', 'valid'], 0), (['blank', 'valid'], 5), (['blank', 'revoked', 'blank'], 1)):
            with self.subTest(pages):
                subprocess.run(['pdfunite', *(f'{page}.pdf' for page in pages), 'all.pdf'], cwd=self.net.folder, check=True)
                done = self.verify('all.pdf')
                self.assertEqual([(one['page'], one['answer']) for one in done.objects],
                                 list(enumerate(map(answers.get, pages), 1)))
                self.assertEqual(done.code, code)

    def test_a_certificate_does_not_hide_the_seal_beside_it(self) -> None:
        shutil.copy(SAMPLES / 'seals/visa.png', self.net.folder)
        (self.net.folder / 'both.svg').write_text(
            '<svg xmlns="http://www.w3.org/2000/svg" width="2300" height="2340">'
            '<image href="valid.png" width="1654" height="2339"/>'
            '<image href="visa.png" x="1800" y="900" width="300" height="300"/></svg>')
        subprocess.run(['rsvg-convert', '-b', 'white', '-o', 'both.png', 'both.svg'], cwd=self.net.folder, check=True)
        self.assertEqual([one['verified'] for one in self.verify('both.png').objects], [True, False])

    def test_green_says_how_many_certificates_it_covers(self) -> None:
        said = subprocess.check_output([BIN / 'symbolon', 'verify', self.net.folder / 'valid.png',
                                        '--profile', self.net.profile(THA, 'verifier')], text=True)
        self.assertIn('Found one certificate. Any other paper in this file was not checked.', said)

    def test_only_a_pdf_file_needs_poppler(self) -> None:
        no_programs = {'PATH': str(self.net.folder)}
        self.assertEqual(self.verify('valid.png', env=no_programs).code, 0)
        self.assertIn('install the package poppler-utils', self.verify('valid.pdf', env=no_programs).json['error']['message'])

    def test_a_damaged_file_is_unreadable_and_not_forged(self) -> None:
        pathlib.Path(self.net.folder, 'cut.pdf').write_text('%PDF-1.4')
        done = self.verify('cut.pdf')
        self.assertEqual((done.code, done.json['answer']), (5, 'unreadable'))
        self.assertEqual(self.verify('cut.pdf', '--require-status').code, 1)
        pathlib.Path(self.net.folder, 'empty.pdf').touch()
        done = self.verify('empty.pdf')
        self.assertEqual(done.code, 5)
        self.assertIn('the file is empty', done.out)

    def test_the_program_starts_without_the_decoders(self) -> None:
        self.assertNotRegex(subprocess.check_output(['ldd', BIN / 'symbolon'], text=True), 'zbar|png|jpeg|poppler')


if __name__ == '__main__':
    unittest.main()
