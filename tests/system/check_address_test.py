"""A certificate leads to the check page that the office's profile names, and a verifier copes with its second code."""
import pathlib
import re
import subprocess
import unittest

from network import BIN, ONE_NODE, WAIT, Network, Result, symbolon, write_births

ADDRESS = 'https://check.example.org/births/'
WITH_CODE = f'check_at = "{ADDRESS}"\ncheck_at_code = true'
UNREADABLE = 5


def output(*command: str | pathlib.Path) -> str:
    return subprocess.run(command, capture_output=True, text=True, check=True).stdout


class CheckAddress(unittest.TestCase):
    net: Network

    @classmethod
    def setUpClass(cls) -> None:
        cls.net = cls.enterClassContext(Network(ONE_NODE))
        assert cls.net.publish('THA-DOPA', *write_births(cls.net.folder, 1)).code == 0

    def certificate(self, settings: str, file: str, *more: str | pathlib.Path) -> Result:
        registrar = self.net.profile('THA-DOPA', 'registrar')
        profile = registrar.with_name('printing.toml')
        profile.write_text(f'{settings}\n{registrar.read_text()}')
        done: Result = symbolon('records', 'certificate', '980000000001', '--out', self.net.folder / file,
                                '--profile', profile, *more)
        return done

    def text(self, settings: str, *more: str) -> str:
        self.assertEqual(self.certificate(settings, 'sheet.pdf', *more).code, 0)
        return output('pdftotext', self.net.folder / 'sheet.pdf', '-')

    def codes(self, settings: str, *more: str | pathlib.Path) -> list[str]:
        """The shortest first."""
        self.assertEqual(self.certificate(settings, 'sheet.png', *more).code, 0)
        found = output('zbarimg', '--quiet', '--nodbus', '--raw', '-Sdisable', '-Sqrcode.enable', self.net.folder / 'sheet.png')
        return sorted(found.splitlines(), key=len)

    def verify_command(self, *what: str) -> list[str]:
        return [f'{BIN}/symbolon', '--json', 'verify', *what, '--profile', str(self.net.profile('THA-DOPA', 'verifier'))]

    def test_the_sheet_has_the_address_of_the_profile_unless_the_flag_names_one(self) -> None:
        self.assertIn(ADDRESS, self.text(f'check_at = "{ADDRESS}"'))
        flagged = self.text(f'check_at = "{ADDRESS}"', '--check-at', 'other.example.org')
        self.assertIn('other.example.org', flagged)
        self.assertNotIn(ADDRESS, flagged)

    def test_an_address_alone_adds_no_second_code(self) -> None:
        self.assertEqual([code[:9] for code in self.codes(f'check_at = "{ADDRESS}"')], ['SYMBOLON:'])

    def test_the_longest_address_of_the_flag_is_read_from_the_small_code(self) -> None:
        longest = 'https://other.example.org/?a=1&b='.ljust(100, 'x')
        self.assertEqual(self.codes(WITH_CODE, '--check-at', longest, '--language', 'ar')[0], longest)
        self.assertIn('at most 100', self.certificate(WITH_CODE, 'no.pdf', '--check-at', longest + 'x').json['error']['message'])

    def test_verify_picks_the_main_code_in_either_order(self) -> None:
        address, main = self.codes(WITH_CODE)
        self.assertEqual(address, ADDRESS)
        file = self.net.folder / 'scanned'
        for lines, code, answer in (([address, main], 0, 'verified'), ([main, address], 0, 'verified'),
                                    ([address], UNREADABLE, 'unreadable')):
            file.write_text(''.join(f'{line}\r\n' for line in lines))
            for what in (['-'], [str(file)], [str(file), '--lines']):
                with self.subTest(order=[line[:8] for line in lines], what=what):
                    done = subprocess.run(self.verify_command(*what), input=file.read_bytes(), capture_output=True, check=False)
                    objects = Result(done.returncode, done.stdout.decode(), '').objects
                    self.assertEqual((done.returncode, [one['answer'] for one in objects]), (code, [answer]))

    def test_a_scanner_that_has_read_only_the_address_is_told_so_and_goes_on(self) -> None:
        address, main = self.codes(WITH_CODE)
        with subprocess.Popen(['timeout', str(WAIT), *self.verify_command('-')], stdin=subprocess.PIPE, stdout=subprocess.PIPE,
                              text=True) as desk:
            assert desk.stdin and desk.stdout
            for scan, said in ((f'{main}\n{address}', '"verified":true'), (main, '"verified":true'),
                               (address, 'scan the large code')):
                desk.stdin.write(scan + '\n')
                desk.stdin.flush()
                self.assertIn(said, desk.stdout.readline())
        self.assertEqual(desk.returncode, 0)

    def test_a_template_without_the_small_square_prints_and_the_office_is_told(self) -> None:
        folder = self.net.folder / 'templates'
        template = pathlib.Path(self.net.must('records', 'template', 'birth', '--templates', folder)['file'])
        template.write_text(re.sub(r'<rect id="check_at_code".*?/>', '', template.read_text()))
        done = self.certificate(WITH_CODE, 'own.pdf', '--templates', folder)
        self.assertEqual(done.code, 0)
        self.assertIn('lack the small QR code', done.err)
        self.assertIn(ADDRESS, output('pdftotext', self.net.folder / 'own.pdf', '-'))

    def test_a_wrong_setting_is_named(self) -> None:
        for settings, why in (('check_at = "check.example.org"', 'line 1, field check_at: must be a web address'),
                              ('check_at = "https:///births"', 'must be a web address'),
                              ('check_at = "https://example.org/a b"', 'visible ASCII'),
                              ('check_at = "https://me:secret@example.org"', 'password'),
                              (f'check_at = "{ADDRESS:x<257}"', 'at most 256'),
                              (f'check_at = "{ADDRESS:x<101}"\ncheck_at_code = true', 'at most 100'),
                              ('check_at_code = true', 'needs `check_at`'),
                              (f'check_at = "{ADDRESS}"\ncheck_at_code = "yes"', 'field check_at_code: must be true or false')):
            self.assertIn(why, self.certificate(settings, 'no.pdf').json['error']['message'])


if __name__ == '__main__':
    unittest.main()
