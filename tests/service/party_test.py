"""The command and the service judge all papers of a traveller or a family together, and check every passport."""
import base64
import json
import subprocess
import unittest

from chip_test import ChipMaker, data_group_1
from lookup_test import permit, zone
from network import BIN, ONE_NODE, SAMPLES, Network, symbolon, wait_until
from served import Served
from verdict_parts_test import MAPPING

VNM = 'VNM-XNC'
# Each name is that of a traveller, and the number of their passport and their visa.
GOOD, SPOUSE, LOST, BANNED = TRAVELLERS = 'ADAMS', 'BROWN', 'CLARK', 'DAVIS'
FOREIGNER = 'EVANS'


class Party(ChipMaker, unittest.TestCase):
    def setUp(self):
        net = self.net = self.enterContext(Network(ONE_NODE.replace('THA-DOPA', VNM).replace('birth', 'travel_document')))
        self.folder, self.office, self.post = net.folder, net.profile(VNM, 'registrar'), net.profile(VNM, 'verifier')
        self.office.write_text('status_lists = "http://127.0.0.1:9/statuslists"\n' + self.office.read_text())
        net.must('signer', 'new', '--country', 'VN', '--profile', self.office)
        permit(net, VNM, '--budget', 'all:travel_document:all:border:100')
        self.csca = self.certify('csca')
        self.certify('signer', '-CA', self.csca, '-CAkey', self.folder / 'csca.key')
        passports, visas = ['number,zone,expiry,chip'], (SAMPLES / 'visas_vnm.csv').read_text().splitlines()[:1]
        for name in *TRAVELLERS, FOREIGNER:
            state = 'FRA' if name == FOREIGNER else 'VNM'
            lines = zone(name, name, state)
            self.file(f'{name}.zone', lines.encode())
            if name != FOREIGNER:
                passports.append(f'{name},{lines[:44]} {lines[45:]},{lines[66:72]},{self.chip(name, lines).hex()}')
            visas.append(f'V{name},{name},,1980-01-02,F,{state},{state},{name},2025-01-15,2061-01-14,single,9')
        for rows, text in (passports, MAPPING), (visas, (SAMPLES / 'visas_vnm.mapping.toml').read_text()):
            mapping = self.file('m.toml', f'{text}\n[doubts]\nempty_column = "real"\n'.encode())  # Nobody has a given name.
            published = net.publish(VNM, self.file('rows.csv', '\n'.join([*rows, '']).encode()), mapping, '--yes')
            self.assertEqual(published.code, 0, published.out)
        for name in *TRAVELLERS, FOREIGNER:
            net.credential(VNM, f'V{name}', '--as', 'vds-nc').rename(self.folder / f'{name}.visa')
        for number in LOST, f'V{BANNED}':
            net.must('records', 'revoke', number, '--yes', '--profile', self.office)

    def chip(self, name, lines):
        """Saves the chip's files in the folder NAME.chip, and returns its security object."""
        (self.folder / f'{name}.chip').mkdir()
        dg1 = data_group_1({'mrz_line1': lines[:44], 'mrz_line2': lines[45:]})
        self.file(f'{name}.chip/dg1', dg1)
        return self.file(f'{name}.chip/sod', self.sign(dg1)).read_bytes()

    def verify(self, *arguments):
        arguments = [self.folder / one if '.' in str(one) else one for one in arguments]
        return symbolon('verify', *arguments, *([] if '--offline' in arguments else ['--profile', self.post]))

    def said(self, *arguments):
        """Returns the exit code, the reason, and the file at fault if there are several."""
        done = self.verify(*arguments)
        party = done.json.get('party', {'at_fault': None})
        at_fault = [] if party['at_fault'] is None else [party['papers'][party['at_fault']]['file'].rpartition('/')[2]]
        error = done.json.get('error')
        return done.code, error.get('reason', error['code'].lower()) if error else done.json['reason'], *at_fault

    def test_the_command_pairs_the_papers_and_names_the_one_at_fault(self):
        self.chip('FORGED', zone(GOOD, 'FORGED'))
        family = [f'{GOOD}.visa', f'{SPOUSE}.visa', f'{SPOUSE}.zone', f'{GOOD}.zone']
        csca = ['--csca', self.csca]
        for arguments, expected in [
            (family, (0, 'accepted')),
            (family[:3], (4, 'passport_needed', f'{GOOD}.visa')),
            ([*family, f'{BANNED}.zone', f'{BANNED}.visa'], (1, 'revoked', f'{BANNED}.visa')),
            ([*family, f'{LOST}.visa', f'{LOST}.zone'], (1, 'revoked', f'{LOST}.zone')),
            ([*family[:3], '--passport', f'{GOOD}.zone'], (0, 'accepted')),
            ([f'{GOOD}.chip', *family[:3], *csca], (0, 'accepted')),
            ([f'{GOOD}.chip', *family], (3, 'chip_not_checked', f'{GOOD}.chip')),
            ([*family, 'FORGED.chip', *csca], (1, 'dg1_mismatch', f'{GOOD}.zone')),
            ([*family[:3], '--passport', f'{GOOD}.zone', '--chip', f'{SPOUSE}.chip', *csca], (1, 'dg1_mismatch')),
            ([family[0], family[3], '--chip', f'{SPOUSE}.chip', *csca], (1, 'dg1_mismatch', f'{GOOD}.zone')),
            ([family[0], family[3], '--visa-for', 'THA'], (4, 'other_destination', f'{GOOD}.visa')),
            ([*family[2:], *csca], (2, 'invalid_argument')),
            ([*family[2:], '--visa-for', 'VNM'], (2, 'no_visa')),
        ]:
            with self.subTest(arguments):
                self.assertEqual(self.said(*arguments), expected)
        printed = subprocess.run([BIN / 'symbolon', 'verify', f'{LOST}.zone', f'{LOST}.visa', *family, '--profile', self.post],
                                 cwd=self.folder, capture_output=True, text=True, check=False).stdout
        self.assertIn(f'NOT VERIFIED: {LOST}.zone (revoked)', printed.splitlines()[-1])

    def test_the_passport_beside_a_visa_is_checked_wherever_that_is_permitted(self):
        self.net.records(VNM, 'certificate', GOOD, '--out', self.folder / f'{GOOD}.pdf')
        self.net.settle()
        self.net.must('sync', '--profile', self.post, '--out', self.folder)
        offline = ['--offline', '--trust', 'trust.json']
        self.file('cut.visa', (self.folder / f'{LOST}.visa').read_bytes()[:200])

        def pair(name):
            return [f'{name}.visa', '--passport', f'{name}.zone']
        for arguments, expected in [
            (pair(LOST), (1, 'revoked')),
            (['cut.visa', '--passport', f'{LOST}.zone'], (1, 'revoked')),
            ([*pair(LOST), '--skip-passport'], (0, 'accepted')),
            (pair(FOREIGNER), (0, 'accepted')),
            ([*pair(LOST), '--purpose', 'boarder'], (3, 'office_not_asked')),
            ([*pair(GOOD), *offline, '--visa-for', 'VNM'], (3, 'office_not_asked')),
            ([*pair(FOREIGNER), *offline], (4, 'other_destination')),
            ([*pair(FOREIGNER), *offline, '--visa-for', 'VNM'], (0, 'accepted')),
            ([*pair(FOREIGNER), *offline, '--own-state', 'VN'], (0, 'accepted')),
            ([*pair(FOREIGNER), *offline, '--own-state', 'THA'], (4, 'other_destination')),
            ([f'{GOOD}.pdf', *offline, '--own-state', 'THA'], (0, 'accepted')),
        ]:
            with self.subTest(arguments):
                self.assertEqual(self.said(*arguments), expected)
        scans = '\n'.join((self.folder / f'{BANNED}.{kind}').read_text().strip() for kind in ('visa', 'zone', 'zone'))
        piped = subprocess.run([BIN / 'symbolon', '--json', 'verify', '-', '--passport-follows', '--profile', self.post],
                               input=scans, capture_output=True, text=True, check=False)
        self.assertEqual([json.loads(line)['reason'] for line in piped.stdout.splitlines()], ['revoked', 'revoked'])

        permit(self.net, VNM, '--budget', 'all:travel_document:all:border:0')
        self.assertEqual(self.said(*pair(GOOD)), (0, 'accepted'))
        self.assertEqual(self.said(*pair(GOOD), '--check-passport'), (3, 'office_not_asked'))

    def test_the_service_asks_once_for_a_repeated_passport_and_still_sees_its_loss(self):
        self.net.records(VNM, 'certificate', f'V{GOOD}', '--out', self.folder / 'visa.pdf')
        served = Served(self.post, '--accept-files')
        self.addCleanup(served.end)
        visa = {'id': 'visa', 'file': base64.b64encode((self.folder / 'visa.pdf').read_bytes()).decode()}
        passport = {'id': 'passport', 'code': (self.folder / f'{GOOD}.zone').read_text()}

        def check(*papers, name='first'):
            return served.call('verify-party', {'papers': papers, 'checkId': name, 'linearizable': True})
        left = check(passport)['passport']['left_today']
        both = check(passport, visa, passport)
        self.assertEqual((both['verified'], [one['id'] for one in both['papers']]), (True, ['passport', 'visa', 'passport']))
        self.assertEqual(check(passport, visa, passport, name='second')['pair']['passport']['left_today'], left - 1)
        self.net.must('records', 'revoke', GOOD, '--yes', '--profile', self.office)
        lost = check(visa, passport)
        self.assertEqual((lost['verified'], lost['reason'], lost['id']), (False, 'revoked', 'passport'))
        for papers, words in ([], 'papers is missing'), ([{}], 'a paper is empty'), ([passport] * 101, 'at most 100'):
            self.assertIn(words, served.error('verify-party', {'papers': papers})[2])

    def test_a_stored_green_is_repeated_only_as_long_as_the_post_accepts_its_status(self):
        served = Served(self.post)
        self.addCleanup(served.end)
        request = {'code': (self.folder / f'{GOOD}.zone').read_text(), 'idempotencyKey': 'a-key-for-this-passport'}
        self.assertEqual([served.call('verify', request)['verified'] for _ in range(2)], [True, True])
        served.end()
        served.more = '--max-age', '0s'
        served.start()
        wait_until(lambda: not served.call('verify', request)['verified'], 'the stored status is a second old')
        again = served.call('verify', request)
        self.assertEqual((again['repeated'], again['reason']), (True, 'too_old'))


if __name__ == '__main__':
    unittest.main()
