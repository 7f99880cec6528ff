"""A shared vault logs each look-up, whichever front asks. Checking papers still works without the vault."""
import json
import unittest

import national_test
from desk_scans_test import Desk
from lookup_test import permit, zone
from national_test import AGENCY, birth
from network import ONE_NODE, Network
from postgres import Postgres
from served import Served

# The names are long, because short ones also occur by chance in base64.
PERSON = {'family_name_latin': 'Chowdhury', 'given_name_latin': 'Shahanara', 'birth_date': '2023-08-05', 'sex': 'F',
          'birth_subdivision': 'TH-10'}
WORDS = [f'{name}={value}' for name, value in PERSON.items()]
ASK = ('--issuer', AGENCY, '--type', 'birth', '--purpose', 'border')
REQUEST = {'issuers': [AGENCY], 'recordType': 'birth', 'purpose': 'border', 'attributes': PERSON}
ZONE = zone('AB1234567', 'FEATHERSTONE<<WILHELMINA', state='THA')
SECRET = 'a passphrase that is long enough'


class LookUpLog(national_test.State):
    def setUp(self):
        self.net = self.enterContext(Network(ONE_NODE.replace('"birth"', '"birth", "travel_document"')))
        self.profile = self.net.profile(AGENCY, 'registrar')
        permit(self.net, AGENCY, '--budget', 'all:all:all:border:100')
        self.assertEqual(self.add(birth('B-1', 'Shahanara', family_name='Chowdhury', birth_subdivision='TH-10')).code, 0)

    def lines(self, *more):
        return self.must('log', 'show', '--act', 'look_up', *more)['lines']

    def serve(self):
        served = Served(self.profile)
        self.addCleanup(served.end)
        return served

    def test_each_way_of_asking_is_logged_without_the_person(self):
        self.must('lookup', *WORDS, *ASK)
        self.assertEqual(self.lines(), [], 'the vault is not shared yet')
        self.must('clerk', 'offices', self.file('offices.csv', national_test.OFFICES))
        self.must('clerk', 'add', 'Ann', '--new-passphrase-file', self.file('secret', SECRET))
        desk = Desk(self.profile)
        self.addCleanup(desk.close)
        desk.log_in('Ann', SECRET)
        self.assertEqual(desk.call('lookup', words=WORDS, issuer=[AGENCY], type='birth', purpose='border')['found'], 'one')
        self.assertEqual(desk.call('verify', text=ZONE)['reason'], 'not_registered')
        table = self.file('people.csv', ','.join(PERSON) + f'\n{",".join(PERSON.values())}' * 3)
        self.must('lookup', '--table', table, '--answers', self.net.folder / 'answers.csv', *ASK)
        crew = self.file('crew.csv', 'Name,Passport number,Issuing state\n'
                         'Wilhelmina Featherstone,AB1234567,THA\nBartholomew Featherstone,AB7654321,THA\n')
        self.must('travellers', crew, '--count')
        self.run_('travellers', crew, '--yes')
        self.run_('verify', self.file('zone', ZONE), '--lines')
        self.run_('lookup', *WORDS, *ASK[:-1], 'chowdhury')
        token = self.must('clerk', 'token', 'Airport', '--may', 'verify')['token']
        self.serve().call('look-up', REQUEST, token=token)
        lines = self.lines()
        self.assertEqual([line['detail'].removeprefix(AGENCY + ' ') for line in lines],
                         ['border 1', 'border 1', 'border 3', 'border 2', 'border 1', '? 1', 'border 1'])
        self.assertEqual([lines[place]['actor'] for place in (0, 1, -1)], ['Ann', 'Ann', 'Airport'])
        self.assertNotRegex(json.dumps(lines), '(?i)Chowdhury|Shahanara|Featherstone|Wilhelmina|Bartholomew|AB1234567')

    def test_a_command_asks_for_no_passphrase(self):
        self.must('clerk', 'offices', self.file('offices.csv', national_test.OFFICES))
        secret = self.file('secret', SECRET)
        self.must('clerk', 'add', 'Ann', '--new-passphrase-file', secret)
        self.must('records', 'passphrase', '--new-passphrase-file', secret)
        locked = self.run_('lookup', *WORDS, *ASK)
        self.assertEqual(locked.json['found'], 'one')
        self.assertIn("not in the office's log: the vault is locked", locked.err)
        self.must('lookup', *WORDS, *ASK, '--passphrase-file', secret, '--clerk', 'Ann', '--clerk-passphrase-file', secret)
        self.assertEqual([line['actor'] for line in self.lines('--passphrase-file', secret)], ['Ann'])

    def test_without_the_database_checks_go_on_with_a_warning(self):
        server = Postgres(self)
        self.url = server.database()
        self.migrate()
        served = self.serve()
        self.assertEqual(served.call('verify', {'code': ZONE})['callWarnings'], [])
        left = served.call('look-up', REQUEST)['issuers'][0]['leftToday']
        server.do('kill')
        verdict = served.call('verify', {'code': ZONE})
        self.assertEqual(verdict['reason'], 'not_registered')
        self.assertIn("not in the office's log", verdict['callWarnings'][0])
        self.assertIn("not in the office's log", served.call('look-up', REQUEST)['callWarnings'][0])
        self.assertEqual(self.must('lookup', *WORDS, *ASK)['issuers'][0]['left_today'], left - 2)


if __name__ == '__main__':
    unittest.main(verbosity=2)
