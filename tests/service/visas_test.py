"""The service issues and checks eVisas, and tells carriers about them without their papers."""
import base64
import contextlib
import datetime
import json
import sqlite3
import subprocess
import time
import unittest
import urllib.error
import urllib.request

from network import BIN, ONE_NODE, SAMPLES, Network, symbolon
from served import Served

THA, DAY, SEALS = 'THA-DOPA', '2030-01-01', SAMPLES / 'seals'
BEN = {'state': 'PHL', 'number': 'X9014002', 'birthDate': '1980-03-04'}
JOERG = {'state': 'D', 'number': 'c01x 00t47', 'birthDate': '1975-11-23'}


class Visas(unittest.TestCase):
    def setUp(self):
        self.net = self.enterContext(Network(ONE_NODE.replace('"birth"', '"travel_document"')))
        self.office, self.post = self.net.profile(THA, 'registrar'), self.net.profile(THA, 'verifier')
        self.office.write_text('status_lists = "http://127.0.0.1:9/statuslists"\n' + self.office.read_text())
        self.must('signer', 'new', '--country', 'TH')
        self.net.publish_sample(THA, 'visas_vnm')
        self.token = self.must('clerk', 'token', 'Airline', '--may', 'visas', '--quota', 5)['token']
        self.token_of_post = self.must('clerk', 'token', 'Post', '--may', 'visas', '--quota', 20)['token']
        self.served = Served(self.office, '--keep-years', '10', '--csca', SEALS / 'trust')
        self.addCleanup(self.served.end)

    def must(self, *arguments):
        return self.net.must(*arguments, '--profile', self.office)

    def vault_format(self) -> int:
        with contextlib.closing(sqlite3.connect(self.office.with_name('records.vault'))) as vault:
            return vault.execute('PRAGMA user_version').fetchone()[0]

    def ask(self, *passports):
        return self.served.call('check-visas', {'passports': passports, 'on': DAY}, token=self.token)['visas']

    def test_a_carrier_learns_three_answers_within_its_quota_and_the_log_no_passport(self):
        self.must('records', 'revoke', 'EV2600001', '--yes')
        self.assertEqual(self.ask(JOERG, BEN, {**JOERG, 'state': 'FRA'}),
                         [{'answer': 'valid'}, {'answer': 'ask_the_state'}, {'answer': 'ask_the_state'}])
        (line,) = self.must('log', 'show', '--act', 'look_up')['lines']
        self.assertRegex(json.dumps(line), 'Airline.*visa 3')
        self.assertNotIn(BEN['number'], json.dumps(line) + self.served.log.read_text())
        self.assertEqual(self.served.error('check-visas', {'passports': [BEN] * 3}, token=self.token)[:2], (429, 'quota_used_up'))
        self.assertEqual(self.served.error('find', {'number': 'EV2600002'}, token=self.token)[0], 403)
        self.assertEqual(self.served.error('check-visas', {'passports': [BEN]})[0], 403)
        self.net.kill(THA)
        unanswered, unreadable = self.ask(JOERG, {**BEN, 'birthDate': '800304'})
        self.assertEqual(unanswered, {'answer': 'not_checked'})
        self.assertEqual((unreadable['answer'], unreadable['unreadable']), ('not_checked', 'birth_date'))

    def test_an_exhausted_quota_says_to_wait_until_midnight(self):
        request = urllib.request.Request(f'{self.served.url}/v1/check-visas', json.dumps({'passports': [BEN] * 6}).encode(),
                                         {'Authorization': f'Bearer {self.token}'})
        before = time.time()
        with self.assertRaises(urllib.error.HTTPError) as refused:
            urllib.request.build_opener(urllib.request.ProxyHandler({})).open(request)
        after = time.time()
        with refused.exception as answer:
            past_midnight = (after + int(answer.headers['Retry-After'])) % 86400
        self.assertLessEqual(past_midnight, after - before + 1.01)

    def test_a_list_asks_the_service_only_with_a_destination(self):
        self.post.with_name('visa.token').write_text(self.token_of_post)
        self.post.write_text(f'{self.post.read_text()}\n[visas.THA]\nurl = "{self.served.url}"\ntoken_file = "visa.token"\n')
        table = self.net.folder / 'flight.csv'
        table.write_text('Date of arrival,2040-01-01\nFamily name,Date of birth,Passport number,Issuing state\n'
                         'Mueller,23/11/1975,C01X00T47,DEU\nMartin,01/02/1990,12AB34567,FRA\nSuk,01/02/1990,AA1234567,THA\n')

        def visas(*more):
            people = symbolon('travellers', table, '--yes', '--profile', self.post, *more).json['people']
            return {one['name']: one['visa']['answer'] for one in people if 'visa' in one}
        self.assertEqual(visas(), {})
        self.assertEqual(visas('--visa-for', 'THA', '--on', DAY), {'Mueller': 'valid', 'Martin': 'ask_the_state'})
        without_child = table.read_text()
        table.write_text(without_child + 'Kind,14/03/2021,C01X00T47,DEU\n')
        self.assertEqual(visas('--visa-for', 'THA', '--on', DAY),
                         {'Mueller': 'valid', 'Martin': 'ask_the_state', 'Kind': 'ask_the_state'})
        table.write_text(without_child)
        at_post = Served(self.post)
        self.addCleanup(at_post.end)
        files = [{'content': base64.b64encode(table.read_bytes()).decode()}]
        listed = at_post.call('check-list', {'files': files, 'visaFor': 'THA'})
        self.assertEqual((listed['on'], listed['visas']['valid']), ('2040-01-01', 0))
        by_command = symbolon('travellers', table, '--yes', '--profile', self.post, '--visa-for', 'THA').json
        for report in listed, by_command:
            self.assertEqual([one['result'] for one in report['people']], ['no_evisa', 'no_evisa', 'not_checked'])
            self.assertEqual((report['outcome'], report['results']['no_evisa']), ('incomplete', 2))
        # At any time, one of these two places has another date than UTC.
        for zone, hours in ('EAST-14', 14), ('WEST+12', -12):
            local = datetime.timezone(datetime.timedelta(hours=hours))
            before = datetime.datetime.now(local)
            day = symbolon('visa', *BEN.values(), '--profile', self.post, env={'TZ': zone}).json['on']
            self.assertIn(day, [f'{moment:%F}' for moment in (before, datetime.datetime.now(local))])
        self.served.end()
        self.assertEqual(set(visas('--visa-for', 'THA').values()), {'not_checked'})

    def test_it_issues_a_visa_and_checks_seals_with_their_passport(self):
        attributes = {'visa_number': 'EV7', 'family_name': 'Trần', 'given_name': 'Lê Minh Anh', 'sex': 'F',
                      'birth_date': '1992-10-02', 'passport_state': 'VNM', 'passport_number': 'X9014002',
                      'valid_from': DAY, 'expiry_date': DAY, 'entries': 'single', 'stay_days': '1', 'category': 'Quá cảnh'}
        self.assertLess(self.vault_format(), 300)
        issued = self.served.call('publish', {'record': {'type': 'visa', 'attributes': attributes}})
        self.assertGreater(self.vault_format(), 300, '0.5.0 would open the vault, and seal this visa without its category')
        with_passport = {'passport': (SEALS / 'passport.txt').read_text(), 'on': DAY}

        def reason(**request):
            return self.served.call('verify', request)['reason']
        self.assertEqual(reason(code=issued['code'], on=DAY), 'passport_needed')
        self.assertEqual(reason(code=issued['code'], **with_passport), 'accepted')
        self.assertEqual(reason(code=issued['code'], visaFor='PHL', **with_passport), 'other_destination')
        # A Thai post's own visa needs no remark, until another destination is named.
        self.assertEqual([self.served.call('verify', {'code': issued['code'], 'visaFor': state})['seal'].get('not_for')
                          for state in ('', 'PHL')], [None, 'PHL'])
        terms = self.served.call('verify', {'code': issued['code'], **with_passport})['seal']['terms']
        self.assertEqual(terms['category'], 'Quá cảnh')
        self.assertEqual(self.ask({'state': 'VNM', 'number': 'X9014002', 'birthDate': '1992-10-02'}),
                         [{'answer': 'valid', 'category': 'Quá cảnh'}])
        sticker = base64.b64encode((SEALS / 'visa.bin').read_bytes()).decode()
        self.assertEqual(reason(seal=sticker, **with_passport), 'status_unknown')
        pictured = symbolon('verify', SEALS / 'visa.png', '--csca', SEALS / 'trust', '--passport', SEALS / 'passport-other.txt')
        self.assertEqual((pictured.code, pictured.json['reason']), (1, 'other_document'))

        def piped(*more):
            scans = [issued['code'], with_passport['passport'], issued['code'], 'no paper', issued['code']]
            done = subprocess.run([BIN / 'symbolon', '--json', 'verify', '-', '--profile', self.post, *more],
                                  input='\n'.join(scans), capture_output=True, text=True, check=False)
            return [json.loads(line)['reason'] for line in done.stdout.splitlines()]
        alone = ['passport_needed', 'malformed_presentation', 'passport_needed']
        self.assertEqual(piped('--on', DAY), ['passport_needed', 'state_no_member', *alone])
        self.assertEqual(piped('--on', DAY, '--passport-follows'), ['accepted', *alone])


if __name__ == '__main__':
    unittest.main()
