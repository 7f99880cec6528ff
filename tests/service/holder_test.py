"""The service and the command compare a certificate with its holder's passport."""
import base64
import json
import os
import subprocess
import unittest
from typing import Any

from chip_test import ChipMaker, data_group_1
from lookup_test import permit, zone
from network import BIN, ONE_NODE, WAIT, Network, symbolon
from readme_test import blocks
from served import TOKEN, Served

VNM = 'VNM-XNC'
PLAN = ONE_NODE.replace('THA-DOPA', VNM).replace('"birth"', '"birth", "marriage", "travel_document"')
ENTRY = {'registration_date': '2010-01-01'}
JANE = {'family_name': 'Doe', 'given_name': 'Jane', 'birth_date': '1980-01-02', 'sex': 'F'}
VALID, LOST, UNKNOWN, STRANGER = zone('P1'), zone('P2'), zone('P3'), zone('P4', 'ROE<<JOAN')


class Holder(ChipMaker, unittest.TestCase):
    def setUp(self) -> None:
        self.net = self.enterContext(Network(PLAN))
        self.folder, self.office = self.net.folder, self.net.profile(VNM, 'registrar')
        self.office.write_text('status_lists = "http://127.0.0.1:9/statuslists"\n' + self.office.read_text())
        self.net.must('signer', 'new', '--country', 'VN', '--profile', self.office)
        permit(self.net, VNM, '--budget', 'all:travel_document:all:border:100')
        self.csca = self.certify('csca')
        self.certify('signer', '-CA', self.csca, '-CAkey', self.folder / 'csca.key')
        self.served = Served(self.office, '--keep-years', '10', '--csca', self.csca)
        self.addCleanup(self.served.end)
        self.birth = self.publish('birth', registration_number='B1', **ENTRY, **JANE)

    def publish(self, kind: str, **attributes: str) -> str:
        record = {'type': kind, 'attributes': attributes}
        return self.served.call('publish', {'record': record, 'certificate': {'withoutPdf': True}})['code']

    def publish_passport(self, lines: str) -> str:
        return self.publish('travel_document', mrz=lines, mrz_format='td3', document_code='P', issuing_state='VNM', **JANE,
                            document_number=lines[45:47], expiry_date=f'20{lines[66:68]}-{lines[68:70]}-{lines[70:72]}')

    def compare(self, code: str, passport: str = '', **more: Any) -> str:
        verdict = self.served.call('verify', {'code': code, 'passport': passport, 'compareHolder': True, **more})
        return f'{verdict["reason"]} {verdict["part"]}'.strip()

    def chip(self, lines: str) -> dict[str, str]:
        dg1 = data_group_1({'mrz_line1': lines[:44], 'mrz_line2': lines[45:]})
        return {'dg1': base64.b64encode(dg1).decode(), 'sod': base64.b64encode(self.sign(dg1)).decode()}

    def test_the_service_gives_the_worst_of_certificate_comparison_passport_and_chip(self) -> None:
        of_passport = self.publish_passport(VALID)
        self.publish_passport(LOST)
        self.net.must('records', 'revoke', 'P2', '--yes', '--profile', self.office)
        asks = {'checkPassport': True, 'linearizable': True}
        for passport, more, said in [
            (LOST, {'skipPassport': True}, 'accepted'),
            (STRANGER, {}, 'passport_differs name'),
            (zone('P1', state='FRA'), {}, 'accepted'),
            (zone('P1', state='FRA', days=-2), {}, 'passport_expired the passport'),
            (VALID, asks, 'accepted'),
            (LOST, {'linearizable': True}, 'revoked the passport'),
            (UNKNOWN, {}, 'not_registered the passport'),
            (zone('P1', state='FRA'), asks, 'state_no_member the passport'),
            (VALID, {**asks, 'purpose': 'registration'}, 'office_not_asked the passport'),
            ('\n', {}, 'bad_zone'),
            (f'{VALID}\n{STRANGER}', {}, 'bad_zone'),
            ('', {'chip': self.chip(VALID)}, 'accepted'),
            ('', {'chip': self.chip(STRANGER)}, 'passport_differs name'),
            ('', {'chip': self.chip(LOST)}, 'revoked the passport'),
            ('', {'chip': {'dg1': self.chip(VALID)['dg1']}}, 'chip_not_checked'),
            (VALID, {'chip': self.chip(STRANGER)}, 'dg1_mismatch'),
        ]:
            with self.subTest(said):
                self.assertRegex(self.compare(self.birth, passport, **more), f'^{said}')
        self.assertEqual(self.compare(of_passport, VALID, chip=self.chip(VALID)), 'accepted')
        # A passport beside it does not excuse a chip from the record's own hashes.
        pinned = self.net.present(VNM, 'P1', 'mrz,family_name_latin,given_name_latin,birth_date,sex').read_text()
        self.assertRegex(self.compare(pinned, UNKNOWN, chip=self.chip(UNKNOWN)), '^dg1_mismatch')

        # A released caller expects a visa beside a passport, and a travel document's record beside a chip.
        self.assertEqual(self.served.error('verify', {'code': self.birth, 'passport': VALID})[:2], (400, 'no_visa'))
        self.assertIn('cannot be compared', self.served.error('verify', {'code': self.birth, 'chip': self.chip(VALID)})[2])
        papers = [{'code': self.birth, 'passport': VALID}, {'code': self.birth}, {'chip': self.chip(VALID)}, {'code': VALID}]
        verdicts = self.served.call('verify-many', {'papers': [{**one, 'compareHolder': True} for one in papers]})['verdicts']
        self.assertEqual([one['reason'] for one in verdicts], ['accepted', 'error', 'error', 'error'])
        self.assertTrue(verdicts[0]['holder']['matches'] and verdicts[0]['holder']['namesakes_pass'])
        self.net.must('records', 'revoke', 'B1', '--yes', '--profile', self.office)
        self.assertEqual(self.compare(self.birth, STRANGER, linearizable=True), 'revoked')

    def test_the_manual_checks_a_passport_and_only_a_confirmed_zone_gives_names(self) -> None:
        self.assertEqual(self.net.publish_sample(VNM, 'travel_documents_vnm').code, 0)
        page = 'docs/reference/service.md'
        post, = (line for block in blocks(page, 'sh') for line in block.splitlines() if line.startswith('post()'))
        example, = (block.replace('8080', str(self.served.port)) for block in blocks(page, 'sh') if 'P<VNM' in block)
        printed = subprocess.check_output(['bash', '-euo', 'pipefail', '-c', f'{post}\n{example}'], text=True, timeout=WAIT,
                                          env={**os.environ, 'AUTH': f'Bearer {TOKEN}'})
        self.assertEqual(printed, blocks(page, 'text')[1])
        for lines, reason in (UNKNOWN, 'not_registered'), (zone('X9014002'), 'number_only'):
            verdict = self.served.call('verify', {'code': lines})
            self.assertEqual((verdict['reason'], verdict['displayNames']), (reason, {}))

    def test_each_form_discloses_enough_and_the_command_judges_each_paper(self) -> None:
        spouses = {f'party_2_{name}': value for name, value in JANE.items()} | {'party_1_family_name': 'Roe', 'party_1_sex': 'M'}
        wedding = self.publish('marriage', registration_number='M1', marriage_date='2010-01-01', **ENTRY, **spouses)
        self.assertEqual(self.compare(wedding, VALID, skipPassport=True), 'accepted')
        papers = [{'code': wedding, 'compareHolder': True}, {'code': VALID}, {'code': STRANGER}]
        self.assertEqual(self.served.call('verify-party', {'papers': papers, 'skipPassport': True})['reason'], 'passport_differs')
        unnamed = {'birth_date': JANE['birth_date'], 'sex': 'F', **ENTRY}
        for number, (names, passport) in enumerate([({'family_name': 'Müller', 'given_name': 'Eva'}, 'MULLER<<EVA'),
                                                    ({'family_name': 'Sari'}, 'SARI'), ({'given_name': 'Dewi'}, 'DEWI')], 2):
            code = self.publish('birth', registration_number=f'B{number}', **names, **unnamed)
            self.assertEqual(self.compare(code, zone('P5', passport), skipPassport=True), 'accepted', passport)

        self.publish_passport(VALID)
        for form in 'sd-jwt', 'vds-nc':
            document = self.net.credential(VNM, 'B1', '--as', form).read_text()
            self.assertEqual([self.compare(document, one) for one in (VALID, STRANGER)], ['accepted', 'passport_differs name'])

        self.net.records(VNM, 'certificate', '--attestation', '0-2', '--out', self.folder / 'three.pdf')
        options = ['--compare-holder', '--passport', self.file('zone.txt', VALID.encode()), '--profile', self.office]
        done = symbolon('verify', self.folder / 'three.pdf', *options)
        self.assertEqual((done.code, [json.loads(line)['reason'] for line in done.out.splitlines()]),
                         (4, ['accepted', 'accepted', 'passport_needed']))
        birth = self.file('birth.txt', self.birth.encode())
        said = subprocess.run([BIN / 'symbolon', 'verify', birth, *options], capture_output=True, text=True, check=True).stdout
        self.assertRegex(said, '(?s)VERIFIED, with the same name and date of birth as this passport.*namesake')
        self.assertIn('no visa', symbolon('verify', birth, *options, '--visa-for', 'VNM').out)
        as_visa = symbolon('verify', birth, *options[1:])
        self.assertEqual((as_visa.code, as_visa.json['error']['reason']), (2, 'no_visa'))
        self.assertIn('--compare-holder', as_visa.out)


if __name__ == '__main__':
    unittest.main()
