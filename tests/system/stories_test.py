"""User stories, as the people in them would do it: five agencies, and nothing but the command line."""
import subprocess
import unittest

from network import Network, symbolon

TRAVELLER = '910-2567-00002'  # Kan Jaidee, in the Thai sample


def run(*command):
    return subprocess.run([str(part) for part in command], capture_output=True, check=True).stdout


def photographed(pdf):
    """A picture of the printed sheet, held a little askew."""
    picture = pdf.with_suffix('')
    run('pdftoppm', '-r', '200', '-jpeg', '-singlefile', pdf, picture)
    svg = pdf.with_suffix('.svg')
    svg.write_text(f'<svg xmlns="http://www.w3.org/2000/svg" xmlns:xlink="http://www.w3.org/1999/xlink" width="1700" height="2400">'
                   f'<rect width="100%" height="100%" fill="#ddd"/>'
                   f'<image xlink:href="{picture.name}.jpg" width="1654" height="2339" transform="rotate(1.5 800 1200)"/></svg>')
    run('rsvg-convert', svg, '-o', picture.with_suffix('.turned.png'))
    return picture.with_suffix('.turned.png')


def scanned(picture):
    """What an independent program reads from it."""
    return run('zbarimg', '--quiet', '--nodbus', '--raw', '-Sdisable', '-Sqrcode.enable', picture).decode()


class Stories(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.net = Network()
        cls.net.__enter__()
        cls.addClassCleanup(cls.net.__exit__)
        for agency, sample in (('THA-DOPA', 'births_tha'), ('BGD-ORG', 'births_bgd'), ('PHL-PSA', 'identity_documents_phl')):
            done = cls.net.publish_sample(agency, sample)
            assert done.code == 0, done.out + done.err

    def do(self, agency, command, *record):
        done = self.net.records(agency, command, *record)
        self.assertEqual(done.code, 0, done.out + done.err)
        return done.json

    def at_desk(self, shown, *more, agency='PHL-PSA'):
        return symbolon('verify', shown, '--profile', self.net.profile(agency, 'verifier'), '--linearizable', *more)

    def offline(self, shown, trust, *more):
        return symbolon('verify', shown, '--offline', '--trust', trust, *more)

    def trust(self):
        file = self.net.folder / 'trust.json'
        self.net.must('member', 'trust', '--profile', self.net.profile('PHL-PSA', 'verifier'), '--out', file)
        return file

    def test_a_court_corrects_a_name(self):
        old = self.net.present('BGD-ORG', '20239913999000001', 'given_name_latin')
        self.do('BGD-ORG', 'correct', '20239913999000001', '--set', 'given_name_latin=TANVIR', '--yes')
        refused = self.at_desk(old)
        self.assertEqual((refused.code, refused.json['reason']), (1, 'replaced'), refused.out)
        new = self.at_desk(self.net.present('BGD-ORG', '20239913999000001', 'given_name_latin'))
        self.assertEqual((new.code, new.json['attributes']), (0, {'given_name_latin': 'TANVIR'}))

    def test_a_printed_certificate_at_a_border_without_a_network(self):
        pdf = self.net.folder / 'certificate.pdf'
        self.do('THA-DOPA', 'certificate', TRAVELLER, '--language', 'th', '--out', pdf)
        code = self.net.folder / 'code.txt'
        code.write_text(scanned(photographed(pdf)))
        trust = self.trust()
        good = self.offline(code, trust)
        self.assertEqual(good.code, 0, good.out)
        self.assertEqual([good.json['attributes'][a] for a in ('family_name_latin', 'given_name_latin', 'birth_date')],
                         ['JAIDEE', 'KAN', '2024-01-12'])
        # Old knowledge is said to be old, and a damaged or foreign code is not taken for a forged one.
        self.assertEqual(self.offline(code, trust, '--max-age', 0).code, 4)
        damaged = self.net.folder / 'damaged.txt'
        damaged.write_text(code.read_text()[:-20])
        self.assertEqual(self.offline(damaged, trust).code, 5)
        other = self.net.folder / 'other'
        self.net.must('network', 'init', '--out', other)
        self.assertEqual(self.offline(code, other / 'trust.json').code, 1)

        self.do('THA-DOPA', 'revoke', TRAVELLER, '--yes')
        self.assertEqual(self.at_desk(code).json['reason'], 'revoked')
        self.assertEqual(self.net.records('THA-DOPA', 'certificate', TRAVELLER, '--out', pdf).code, 2)

    def test_a_lost_certificate_is_issued_again(self):
        number = '910-2567-00003'
        old = self.net.present('THA-DOPA', number, 'birth_date')
        self.do('THA-DOPA', 'reissue', number, '--yes')
        self.assertEqual(self.at_desk(old).json['reason'], 'replaced')
        new = self.at_desk(self.net.present('THA-DOPA', number, 'birth_date'))
        self.assertEqual((new.code, new.json['answer'], new.json['reason']), (0, 'verified', 'accepted'))
        # The holder may know everything that is kept, and when it changed.
        own = self.net.credential('THA-DOPA', number)
        report = ('holder', 'report', own, '--profile', self.net.profile('THA-DOPA', 'verifier'))
        self.assertEqual(symbolon(*report).json['attributes']['mother_given_name_latin'], 'SOMYING')
        self.do('THA-DOPA', 'revoke', number, '--yes')
        self.assertEqual((symbolon(*report).code, 'revoked_at' in symbolon(*report).json), (1, True))

    def test_an_auditor_and_a_small_state(self):
        auditor = ('--profile', self.net.profile('UNHCR-REG', 'auditor'))
        for _ in range(3):  # the power goes every noon
            self.net.kill('BGD-ORG')
            self.assertEqual(self.net.publish_sample('UNHCR-REG', 'protection_status_unhcr', '--again').code, 0)
            self.net.must('network', 'up', self.net.path)
        self.net.settle()  # the node in Dhaka catches up
        export = self.net.folder / 'export'
        self.net.must('export', *auditor, '--out', export)
        self.assertEqual(symbolon('audit', '--bundle', export, '--trust', self.trust()).code, 0)
        body = next(p for p in sorted((export / 'body').rglob('*')) if p.is_file())
        altered = bytearray(body.read_bytes())
        altered[5] ^= 1
        body.write_bytes(altered)
        found = symbolon('audit', '--bundle', export, '--trust', self.trust())
        self.assertEqual(found.code, 1, found.out)
        self.assertGreater(found.json['finding']['entry_index'], 0)


if __name__ == '__main__':
    unittest.main()
