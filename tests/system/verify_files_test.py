"""`symbolon verify` reads the files that Symbolon prints. tests/office/pictures_test.cc has the formats and limits."""
import os
import pathlib
import shutil
import subprocess
import unittest

from network import BIN, ONE_NODE, SAMPLES, Network, Result, long_test, symbolon, write_births

THA = 'THA-DOPA'
# These are the modules of a QR code with the text "FILE 17".
FILE_NUMBER = '''
111111101011101111111 100000100011001000001 101110101101001011101 101110101100101011101 101110101001001011101
100000100111101000001 111111101010101111111 000000000001100000000 111100101111110011101 101110010111111001110
001001111001000000111 101100011111001111001 111110110110100101001 000000001101001000100 111111100101100101111
100000100110000110011 101110100010111110001 101110101001001011010 101110101110101101100 100000101100010110000
111111101000010110010'''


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

    def test_a_file_number_beside_a_seal_needs_no_profile(self) -> None:
        altered = subprocess.check_output(['dmtxwrite', '-e', '8', SAMPLES / 'seals/visa-altered.bin'])
        (self.net.folder / 'altered.png').write_bytes(altered)
        (self.net.folder / 'number.pbm').write_text(f'P1 21 21 {FILE_NUMBER} ')
        subprocess.run('pnmpad -white -left 4 -right 4 number.pbm | pamenlarge 5 > large.pbm; '
                       'pngtopam altered.png | pnmcat -white -lr large.pbm - | pnmtopng > sticker.png',
                       shell=True, cwd=self.net.folder, check=True)
        done = symbolon('verify', self.net.folder / 'sticker.png', '--csca', SAMPLES / 'seals/trust')
        self.assertEqual((done.code, [one['answer'] for one in done.objects]), (1, ['not_verified', 'unreadable']))

    def test_a_job_needs_no_path_and_may_redirect_its_file(self) -> None:
        with open(self.net.folder / 'valid.pdf', 'rb') as pdf:
            subprocess.run([BIN / 'symbolon', 'verify', '/dev/stdin', '--profile', self.net.profile(THA, 'verifier')],
                           stdin=pdf, stdout=subprocess.DEVNULL, env={**os.environ, 'PATH': ''}, check=True)

    def test_a_reader_that_crashes_says_nothing_about_the_paper(self) -> None:
        reader = self.net.folder / 'node'
        reader.write_text('#!/bin/sh\nkill -ABRT $$\n')
        reader.chmod(0o755)
        done = self.verify('valid.png', env={'PATH': str(self.net.folder)})
        self.assertEqual((done.code, done.json['answer']), (3, 'not_checked'))
        self.assertIn('the program node has crashed', done.out)

    def test_a_low_limit_of_the_job_says_nothing_about_the_paper(self) -> None:
        for file in 'valid.png', 'valid.pdf':
            done = subprocess.run(['prlimit', '--fsize=1000000', BIN / 'symbolon', '--json', 'verify', self.net.folder / file,
                                   '--profile', self.net.profile(THA, 'verifier')], capture_output=True, text=True)
            self.assertEqual(done.returncode, 3, done.stdout)
            self.assertRegex(done.stdout, 'reader_failed.*ulimit -f|ulimit -f.*reader_failed')

    @long_test
    def test_a_page_full_of_finder_patterns_ends_as_unreadable(self) -> None:
        pattern = b'P1 8 8 11111110 10000010 10111010 10111010 10111010 10000010 11111110 00000000 '
        subprocess.run('pamenlarge 4 | pnmtile 4960 7016 | pnmtopng > tiled.png',
                       input=pattern, shell=True, cwd=self.net.folder, check=True)
        self.assertEqual(self.verify('tiled.png').code, 5)

    @long_test
    def test_the_largest_picture_is_read_within_the_limits(self) -> None:
        subprocess.run('pngtopam valid.png | pamenlarge 2 | pnmpad -white -width 8000 -height 10000 | pamtopng > large.png',
                       shell=True, cwd=self.net.folder, check=True)
        self.assertEqual(self.verify('large.png').code, 0)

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
        self.assertNotRegex(subprocess.check_output(['ldd', BIN / 'symbolon'], text=True), 'png|jpeg|poppler')


if __name__ == '__main__':
    unittest.main()
