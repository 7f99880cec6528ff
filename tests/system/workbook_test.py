"""Workbooks that LibreOffice saves, published by hand and through the watched folder."""
import csv
import datetime
import random
import subprocess
import unittest

from network import Network, start, wait_until

ISSUER, VERIFIER = 'THA-DOPA', 'PHL-PSA'
HEADER = ['Entry No.', 'Date of registration', 'Surname', 'First names', 'Sex', 'Date of birth', 'Place of birth']


def births(count):
    chance = random.Random(1)
    for i in range(count):
        born = datetime.date(2024, 1, 1) - datetime.timedelta(days=i)
        registered = born + datetime.timedelta(days=chance.randrange(30))
        yield [700000 + i, f'{registered:%d/%m/%Y}', chance.choice(['Dvořák', "O'Hara", 'Nguyễn', 'Muñoz']),
               chance.choice(['Jiří', 'Zoë', 'Anna Marie']), chance.choice('FM'), f'{born:%d/%m/%Y}', 'Udon Thani, "Mueang"']


def write_csv(file, rows):
    with file.open('w', encoding='utf-8', newline='') as out:
        csv.writer(out).writerows(rows)
    return file


class Workbooks(unittest.TestCase):
    def test_from_a_workbook_to_a_verified_certificate(self):
        with Network() as net:
            table = write_csv(net.folder / 'births.csv', [HEADER, *births(10_000)])
            more = write_csv(net.folder / 'more.csv', [HEADER, [1, '14/02/2024', 'Tr?n', 'An', 'F', '13/02/2024', 'Trat'],
                                                       [2, '14/02/2024', '@Moyo', 'Eva', 'Q', '13/02/2024', 'Trat']])
            # As a clerk in Britain opens them: dates and numbers become cells of their type.
            subprocess.run(['soffice', f'-env:UserInstallation={(net.folder / "office").as_uri()}', '--headless',
                            '--infilter=CSV:44,34,76,1,,2057,false,true', '--convert-to', 'xlsx', '--outdir', net.folder,
                            table, more], check=True, capture_output=True, timeout=600)
            workbook, mapping = table.with_suffix('.xlsx'), net.folder / 'births.toml'

            proposal = net.must('publish', workbook, '--propose', mapping)
            self.assertEqual(proposal['questions'], [])
            self.assertEqual(proposal['columns'][5]['samples'][0], '2024-01-01')
            self.assertEqual(net.publish(ISSUER, workbook, mapping).json['attested'], 10_000)
            again = net.publish(ISSUER, table, mapping).json
            self.assertEqual((again['attested'], again['unchanged']), (0, 10_000))

            picture, code = net.folder / 'certificate.png', net.folder / 'code'
            self.assertEqual(net.records(ISSUER, 'certificate', '700000', '--out', picture).code, 0)
            code.write_bytes(subprocess.run(['zbarimg', '--quiet', '--nodbus', '--raw', '-Sdisable', '-Sqrcode.enable', picture],
                                            check=True, capture_output=True).stdout)
            verified = net.must('verify', code, '--linearizable', '--profile', net.profile(VERIFIER, 'verifier'))
            self.assertEqual((verified['issuer'], verified['attributes']['birth_date']), (ISSUER, '2024-01-01'))

            inbox = net.folder / 'inbox'
            inbox.mkdir()
            more.with_suffix('.xlsx').rename(inbox / 'more.xlsx')
            with start('office', '--watch', inbox, '--mapping', mapping, '--profile', net.profile(ISSUER, 'registrar')) as office:
                try:
                    wait_until((inbox / 'refused' / 'more.xlsx').exists, 'the workbook')
                finally:
                    office.kill()
            refused = inbox / 'refused'
            self.assertIn(",2,2024-02-14,'@Moyo,Eva,Q,", (refused / 'refused-more.xlsx.csv').read_text(encoding='utf-8'))
            self.assertIn('Surname, lines 2 ', (refused / 'warnings-more.txt').read_text(encoding='utf-8'))


if __name__ == '__main__':
    unittest.main()
