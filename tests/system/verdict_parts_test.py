"""A verdict of several parts is green only if every part is."""
import subprocess
import unittest

from chip_test import ChipMaker, data_group_1
from lookup_test import zone
from network import ONE_NODE, SAMPLES, Network, symbolon

VNM = 'VNM-XNC'
COLOURS = {0: 'green', 1: 'red', 3: 'amber', 4: 'amber', 5: 'amber'}
MAPPING = """version = 1
record_type = "travel_document"
record_version = 1
ef_sod = "chip"
[fields]
mrz = { column = "zone" }
mrz_format = { const = "td3" }
document_code = { const = "P" }
issuing_state = { const = "VNM" }
document_number = { column = "number" }
family_name = { column = "number" }
sex = { const = "F" }
expiry_date = { column = "expiry", format = "MRZ" }
"""
# Each name is that of a traveller, and the number of their passport and their visa.
GOOD, LOST, UNKNOWN, BANNED, EARLY = TRAVELLERS = 'ADAMS', 'BROWN', 'CLARK', 'DAVIS', 'EVANS'


class VerdictParts(ChipMaker, unittest.TestCase):
    def setUp(self):
        net = self.net = self.enterContext(Network(ONE_NODE.replace('THA-DOPA', VNM).replace('birth', 'travel_document')))
        self.folder, office = net.folder, net.profile(VNM, 'registrar')
        office.write_text('status_lists = "http://127.0.0.1:9/statuslists"\n' + office.read_text())
        net.must('signer', 'new', '--country', 'VN', '--profile', office)
        net.must('member', 'lookup-keys', '--profile', office, '--steward', net.path / VNM / 'steward/steward.toml',
                 '--budget', 'all:travel_document:all:border:100')
        (self.folder / 'empty').mkdir()
        net.must('member', 'trust', '--profile', office, '--out', self.folder / 'empty/trust.json')
        self.csca = self.certify('csca')
        self.crl('signer.crl', self.certify('signer', '-CA', self.csca, '-CAkey', self.folder / 'csca.key'))
        passports, visas = ['number,zone,expiry,chip'], (SAMPLES / 'visas_vnm.csv').read_text().splitlines()[:1]
        for name in TRAVELLERS:
            lines = zone(name, name)
            self.file(f'{name}.zone', lines.encode())
            dg1 = self.file(f'{name}.dg1', data_group_1({'mrz_line1': lines[:44], 'mrz_line2': lines[45:]})).read_bytes()
            sod = self.file(f'{name}.sod', self.sign(dg1)).read_bytes()
            if name != UNKNOWN:
                passports.append(f'{name},{lines[:44]} {lines[45:]},{lines[66:72]},{sod.hex()}')
            first_year = 2060 if name == EARLY else 2025
            visas.append(f'V{name},{name},,1980-01-02,F,VNM,VNM,{name},{first_year}-01-15,2061-01-14,single,9')
        for rows, text in (passports, MAPPING), (visas, (SAMPLES / 'visas_vnm.mapping.toml').read_text()):
            mapping = self.file('m.toml', f'{text}\n[doubts]\nempty_column = "real"\n'.encode())  # Nobody has a given name.
            published = net.publish(VNM, self.file('rows.csv', '\n'.join([*rows, '']).encode()), mapping, '--yes')
            self.assertEqual(published.code, 0, published.out)
        for name in TRAVELLERS:
            net.credential(VNM, f'V{name}', '--as', 'vds-nc').rename(self.folder / f'{name}.visa')
        net.present(VNM, GOOD, 'hash_algorithm')
        (self.folder / f'{GOOD}.presentation').rename(self.folder / 'without-hashes.presentation')
        for name in GOOD, LOST:
            net.present(VNM, name, 'dg1_hash,hash_algorithm,sod_hash')
        for name in GOOD, LOST, f'V{GOOD}':
            net.records(VNM, 'certificate', name, '--out', self.folder / f'{name}.pdf')
        subprocess.run(['rsvg-convert', '-f', 'pdf', '-o', self.folder / 'blank.pdf'], check=True,
                       input=b'<svg xmlns="http://www.w3.org/2000/svg" width="99" height="99"/>')
        for number in LOST, f'V{BANNED}':
            net.must('records', 'revoke', number, '--yes', '--profile', office)

    def test_each_part_is_red_amber_and_missing_in_turn(self):
        at = self.folder.joinpath
        online = ['--profile', self.net.profile(VNM, 'verifier')]
        without_statuses, unanswered = ['--offline', '--trust', at('empty/trust.json')], ['--purpose', 'registration']

        def visa(name, *more):
            return [at(f'{name}.visa'), '--passport', at(f'{name}.zone'), *more]

        def chip(name, trust=('--csca', self.csca)):
            return ['--chip', at(f'{name}.dg1'), '--sod', at(f'{name}.sod'), *trust]

        def pages(second):
            subprocess.run(['pdfunite', f'{GOOD}.pdf', f'{second}.pdf', f'with-{second}.pdf'], cwd=self.folder, check=True)
            return [at(f'with-{second}.pdf')]
        red_chip, amber_chip = [*chip(GOOD), '--crl', at('signer.crl')], chip(GOOD, ['--csca', self.certify('stranger')])
        asks, code = '--check-passport', at(f'{GOOD}.presentation')
        # The arguments with which the part is green, red, amber and missing, while the other parts are green.
        table = {
            'visa beside its passport': [visa(GOOD), visa(BANNED), visa(EARLY), visa(GOOD, *without_statuses)],
            'passport beside its visa': [visa(GOOD), visa(LOST), visa(UNKNOWN), visa(GOOD, asks, *unanswered)],
            'chip beside a visa': [visa(GOOD, *one) for one in (chip(GOOD), red_chip, amber_chip, chip(GOOD, []))],
            'chip beside its status': [chip(GOOD), red_chip, amber_chip, chip(GOOD, [])],
            'status beside its chip': [chip(EARLY), chip(LOST), chip(UNKNOWN), chip(GOOD) + unanswered],
            'chip beside a code': [[code, *one] for one in (chip(GOOD), red_chip, amber_chip)],
            'code beside its chip': [[code, *chip(GOOD)], [at(f'{LOST}.presentation'), *chip(LOST)],
                                     [code, *chip(GOOD), '--max-age', '0s'],
                                     [code, *chip(GOOD), *without_statuses, '--max-age', '0s']],
            'second page': [pages(one) for one in (GOOD, LOST, f'V{GOOD}', 'blank')]}
        for part, cases in table.items():
            for arguments, state in zip(cases, ('green', 'red', 'amber', 'missing')):
                with self.subTest(part=part, state=state):
                    done = symbolon('verify', *arguments, *([] if '--offline' in arguments else online))
                    self.assertEqual(COLOURS.get(done.code), state.replace('missing', 'amber'), done.out)
        # A chip that cannot be compared with its code gives no verdict, and the officer is told what to ask for.
        with self.subTest(part='chip beside a code', state='missing'):
            done = symbolon('verify', at('without-hashes.presentation'), *chip(GOOD), *online)
            self.assertEqual(done.code, 2, done.out)
            self.assertIn('does not show dg1_hash', done.out)


if __name__ == '__main__':
    unittest.main()
