"""A state's passports, cards and visas have numbers of their own, and some cards never expire."""
import subprocess
import unittest

from check_digit import checked
from lookup_test import permit
from network import ONE_NODE, Network, symbolon

MAPPING = """version = 1
record_type = "travel_document"
[fields]
mrz = { column = "zone" }
family_name = { const = "Doe" }
sex = { const = "F" }
expiry_date = { column = "expiry" }
""" + ''.join(f'{name} = {{ from = "mrz" }}\n' for name in ('mrz_format', 'document_code', 'issuing_state', 'document_number'))


def document(code, number, expiry='2060-01-01'):
    """Returns the zone and the expiry date of a passport (P), a card (I) or a visa (V)."""
    number, born, end = checked(number.ljust(9, '<')), checked('500102'), checked(expiry.replace('-', '')[2:] or '<' * 6)
    width = 36 if code == 'I' else 44
    rest = end.ljust(width - 22, '<')
    last = '<' if code == 'V' else checked(number + born + rest)[-1]
    return f'{code}<THADOE'.ljust(width, '<') + f' {number}THA{born}F{rest}{last}', expiry


class DocumentKinds(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.net = cls.enterClassContext(Network(ONE_NODE.replace('birth', 'travel_document')))
        permit(cls.net, 'THA-DOPA', '--budget', 'all:travel_document:all:border:100')
        cls.verifier = ('--profile', cls.net.profile('THA-DOPA', 'verifier'))

    def write(self, name, text):
        (self.net.folder / name).write_text(text)
        return self.net.folder / name

    def publish(self, *documents):
        table = self.write('documents.csv', 'zone,expiry\n' + ''.join(f'{zone},{expiry}\n' for zone, expiry in documents))
        done = self.net.publish('THA-DOPA', table, self.write('documents.toml', MAPPING), '--yes')
        self.assertEqual(done.code, 0, done.out)

    def scan(self, *documents):
        zones = self.write('zones.txt', ''.join(zone.replace(' ', '\n') + '\n' for zone, _ in documents))
        return [said['passport']['outcome'] for said in symbolon('verify', zones, '--lines', *self.verifier).objects]

    def test_a_number_answers_only_for_its_own_kind(self):
        self.publish(document('P', 'K1'), document('I', 'K2'), document('V', 'K3'), document('V', 'K4'))
        for number in ('K1', 'K2', 'K3'):
            self.assertEqual(self.net.records('THA-DOPA', 'revoke', number, '--yes').code, 0)
        self.assertEqual(self.scan(document('I', 'K1'), document('P', 'K2'), document('P', 'K3')), ['not_registered'] * 3)
        altered_card = document('I', 'K2', '2061-01-01')
        self.assertEqual(self.scan(altered_card, document('V', 'K3'), document('V', 'K4')), ['revoked', 'revoked', 'valid'])
        crew = self.write('crew.csv', 'Name,Passport number,Issuing state\n' + ''.join(f'Doe,K{i},THA\n' for i in (1, 2, 3, 4)))
        answers = symbolon('travellers', crew, '--yes', *self.verifier).json['answers']
        self.assertEqual((answers['not_valid'], answers['not_found']), (1, 3))
        crew.write_text(crew.read_text().replace('Passport number', 'Document number'))
        people = symbolon('travellers', crew, '--yes', *self.verifier).json['people']
        self.assertEqual([(one['answer'], one['documents'][0]['doubt']) for one in people],
                         [('not_valid', ''), ('not_valid', 'card'), ('not_valid', 'visa'), ('number_matches', 'visa')])
        doctor = symbolon('doctor', '--profile', self.net.profile('THA-DOPA', 'registrar'))
        self.assertNotIn('cards_answer_as_passports', doctor.out)

    def test_the_border_reads_the_century_that_the_office_meant(self):
        lifelong = [document('I', 'L1', '2099-12-31'), document('I', 'L2', '')]
        expired = [document('P', 'L4', '1999-12-31'), document('I', 'L5', '1999-12-31')]
        self.publish(*lifelong, *expired)
        self.assertEqual(self.scan(*lifelong, *expired), ['valid'] * 2 + ['expired'] * 2)

    def test_the_border_learns_the_end_of_a_card_whose_zone_has_none(self):
        zone, _ = document('I', 'L6', '')
        self.publish((zone, '2070-02-14'))
        verdict = symbolon('verify', self.write('zone.txt', zone.replace(' ', '\n')), *self.verifier)
        self.assertEqual((verdict.code, verdict.json['passport']['zone']['expiry_date']), (0, '2070-02-14'))

    def test_both_zones_of_a_visa_that_is_corrected_and_cancelled_at_once_are_red(self):
        zone, expiry = document('V', 'M2')
        first, second = ((zone[:-16] + data.ljust(16, '<'), expiry) for data in ('M90', 'S30'))
        self.publish(first)
        table = self.write('void.csv', f'zone,expiry,state\n{second[0]},{expiry},void\n')
        mapping = self.write('void.toml', MAPPING + '[status.state]\nvoid = "revoked"\n')
        self.assertEqual(self.net.publish('THA-DOPA', table, mapping, '--yes', '--attest-revoked').code, 0)
        self.assertEqual(self.scan(first, second), ['revoked', 'revoked'])

    def test_the_certificate_of_a_visa_says_that_it_is_one(self):
        self.publish(document('V', 'M1'))
        paper = self.net.folder / 'visa.pdf'
        self.assertEqual(self.net.records('THA-DOPA', 'certificate', 'M1', '--language', 'en', '--out', paper).code, 0)
        self.assertIn('Visa', subprocess.check_output(['pdftotext', paper, '-'], text=True))
        self.assertEqual(symbolon('verify', paper, *self.verifier).json['attributes']['document_code'], 'V')


if __name__ == '__main__':
    unittest.main()
