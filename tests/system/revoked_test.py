"""What the office knows as revoked is red, good papers are not, and look-ups respect restrictions."""
import hashlib
import json
import shutil
import unittest

from network import MAPPING, ONE_NODE, SAMPLES, Clock, Network, symbolon
from postgres import Postgres
from web_test import open_web_port

AGENCY = 'VNM-XNC'
PLAN = ONE_NODE.replace('THA-DOPA', AGENCY).replace('["birth"]', '["birth", "travel_document"]')
STATUSES = '\n[status.state]\ngood = "valid"\nstolen = "revoked"\n'
HEADER, *PASSPORTS = (SAMPLES / 'travel_documents_vnm.csv').read_text().splitlines()
WAYS = ('birth:certificate', 'birth:no_place', 'travel_document:zone', 'travel_document:document')


def birth(name):
    return {'registration_number': f'{name}-1', 'family_name': 'Pham', 'given_name': name, 'birth_date': '2020-02-03'}


class Office:
    """One agency with its own network, which offers the look-ups in WAYS."""

    def __init__(self, net):
        self.net, self.profile = net, net.profile(AGENCY, 'registrar')
        self.verifier = ['--profile', net.profile(AGENCY, 'verifier')]

    def must(self, *arguments):
        return self.net.must(*arguments, '--profile', self.profile)

    def file(self, name, text):
        (self.net.folder / name).write_text(text)
        return self.net.folder / name

    def keys(self, *more):
        self.must('member', 'lookup-keys', '--steward', self.net.path / AGENCY / 'steward' / 'steward.toml', *more)

    def offer_lookups(self):
        self.keys('--budget', 'all:all:all:border:1000')
        self.keys(*(f'--remove={kind}:all' for kind in ('birth', 'travel_document')),
                  *(word for way in WAYS for word in ('--add', way, '--budget', f'all:{way}:border:1000')))

    def births(self, states, *more):
        rows = [f'{name}-1,2020-03-04,Pham,{name},F,2020-02-03,Hue,,{state}' for name, state in states.items()]
        table = self.file('births.csv', '\n'.join(['number,registered,family,given,sex,born,place,person,state', *rows]))
        return self.net.publish(AGENCY, table, self.file('births.toml', MAPPING + STATUSES), '--yes', *more)

    def passports(self, rows, *more):
        mapping = self.file('passports.toml', (SAMPLES / 'travel_documents_vnm.mapping.toml').read_text() + STATUSES)
        table = self.file('passports.csv', '\n'.join([HEADER + ',state', *rows]))
        return self.must('publish', table, '--mapping', mapping, '--yes', *more)

    def add(self, kind, attributes, *more):
        file = self.file('record.json', json.dumps({'registration_date': '2020-03-04', **attributes}))
        return self.must('records', 'add', file, '--type', kind, '--keep-years=90', '--yes', *more)

    def look_up(self, by, lines, asker):
        return symbolon('lookup', '--issuer', AGENCY, '--type=birth', '--by', by, '--purpose=border', '--linearizable',
                        *(f'{name}={value}' for name, value in lines.items()), *(asker or self.verifier))

    def found(self, name, asker=None):
        """Returns the answers by the certificate's lines, and by the name alone."""
        said = [self.look_up(by, {**birth(name), 'sex': 'F'}, asker).json for by in ('certificate', 'no_place')]
        return ['not yet' if one['issuers'][0].get('incomplete') else one['found'] for one in said]

    def zone(self, row):
        file = self.file('zone', '\n'.join(PASSPORTS[row].split(',')[:2]))
        return symbolon('verify', file, '--linearizable', *self.verifier).json['passport']['outcome']


class Revoked(unittest.TestCase):
    """The cases share one vault, and the last two move it."""

    @classmethod
    def setUpClass(cls):
        cls.office = office = Office(cls.enterClassContext(Network(PLAN, up=False)))
        lists = open_web_port(office.net, AGENCY) + '/statuslists'
        office.profile.write_text(f'status_lists = "{lists}"\n' + office.profile.read_text())
        office.offer_lookups()

    def test_a_stolen_passport_is_red_after_one_confirmation(self):
        office, rows = self.office, [PASSPORTS[0] + ',good', PASSPORTS[1] + ',stolen']
        said = office.passports(rows)
        self.assertEqual((said['revoked_unconfirmed'], office.zone(1)), (1, 'not_registered'))
        self.assertIn('revoked_not_attested', [one['reason'] for one in said['warnings']])
        self.assertEqual(office.passports(rows, '--attest-revoked', '--check')['revoked_attested'], 1)
        self.assertEqual(office.passports(rows)['revoked_unconfirmed'], 1, 'a dry run confirms nothing')
        self.assertEqual(office.passports(rows, '--attest-revoked')['revoked_attested'], 1)
        self.assertEqual(office.passports([*rows, PASSPORTS[2] + ',stolen'])['revoked_attested'], 1)
        office.passports([PASSPORTS[2] + ',good'])
        self.assertEqual([office.zone(row) for row in range(3)], ['valid', 'revoked', 'revoked'])

    def test_on_a_successor_revoked_papers_stay_red(self):
        old, folder = self.office, self.office.net.folder
        old.births({'Phuc': 'good', 'Quy': 'good', 'Rose': 'good', 'Suong': 'stolen'}, '--attest-revoked')
        old.passports([PASSPORTS[8] + ',good', PASSPORTS[9] + ',stolen'], '--attest-revoked')
        old.must('signer', 'new', '--country', 'VN')
        papers = [folder / f'{name}-1.{form}' for name in ('Phuc', 'Quy') for form in ('sd-jwt', 'vds-nc')]
        for paper in papers:
            old.must('records', 'export', paper.stem, '--as', paper.suffix[1:], '--out', paper)
        old.must('records', 'revoke', 'Quy-1', '--yes')
        old.must('records', 'erase', 'Rose-1', '--yes')
        old.net.must('export', '--profile', old.net.profile(AGENCY, 'auditor'), '--out', folder / 'ledger')
        agreement = old.file('agreement', (folder / 'ledger' / 'checkpoint').read_text())
        plan = f'agreement = "{hashlib.sha256(agreement.read_bytes()).hexdigest()}"' + PLAN.replace('"one.', '"two.')
        new, end = Office(self.enterContext(Network(plan))), ['--predecessor', folder / 'ledger', '--agreement', agreement]
        for file in old.profile.parent.glob('records.vault*'):
            shutil.copy(file, new.profile.parent)
        new.must('records', 'reattest', *end, '--yes')
        new.offer_lookups()
        new.must('records', 'tag')
        self.assertEqual([new.found(name) for name in ('Phuc', 'Quy', 'Rose', 'Suong')],
                         [['one'] * 2, ['not_valid'] * 2, ['nobody'] * 2, ['not_valid', 'nobody']])
        self.assertEqual([new.zone(8), new.zone(9)], ['valid', 'revoked'])
        with Clock(folder / 'clock', days=10):  # The lists have expired, and nobody signs new ones.
            new.net.must('sync', *end, *new.verifier)
            self.assertEqual([symbolon('verify', paper, *new.verifier).json['reason'] for paper in papers],
                             ['former_network'] * 2 + ['revoked'] * 2)

    def test_restricted_births_on_postgresql(self):
        office = self.office
        office.births({'Thu': 'stolen'}, '--attest-revoked')
        office.must('records', 'migrate', '--to', Postgres(self).database(), '--yes')
        office.must('clerk', 'offices', office.file('offices.csv', 'code,name,parent\nN,North,\nS,South,\n'),
                    '--local-numbers=birth')
        words, clerks = office.file('words', 'the words of a clerk'), {}
        for code in 'NS':
            office.must('clerk', 'add', f'at-{code.lower()}', '--office', code, '--new-passphrase-file', words)
            clerks[code] = ['--clerk', f'at-{code.lower()}', '--clerk-passphrase-file', words, '--profile', office.profile]
        self.assertEqual(office.births({'Uyen': 'good', 'Xuan': 'stolen'}, '--office=N').json['revoked_attested'], 1)
        self.assertEqual(office.found('Uyen', clerks['S']), ['one'] * 2)
        self.assertIn('certificate', office.must('records', 'restrict', 'N:Uyen-1')['found_by'])
        office.add('birth', {**birth('Van'), 'sex': 'F'}, '--restricted', '--office=N')
        self.assertEqual(office.must('records', 'restrict', 'N:Van-1')['found_by'], [])
        for number in 'N:Uyen-1', 'N:Van-1':
            office.must('records', 'correct', number, '--set=birth_place=Vinh', '--yes')
        self.assertEqual([office.found('Uyen', clerks[code]) for code in 'NS'], [['one'] * 2, ['nobody'] * 2])
        office.keys('--next-epoch', '--end-old')
        office.net.kill(AGENCY)
        shutil.copy(office.profile.with_name('lookup.seed'), office.net.path / AGENCY / 'node')
        office.net.must('network', 'up', office.net.path)
        office.must('records', 'tag')
        self.assertEqual([office.found('Van'), office.found('Xuan')], [['nobody'] * 2, ['not_valid', 'nobody']])
        office.must('records', 'unrestrict', 'N:Van-1')
        self.assertEqual(office.found('Van', clerks['S']), ['one'] * 2)

        # The same lines are revoked in another office.
        office.add('birth', {**birth('Xuan'), 'sex': 'F'}, '--restricted', '--office=S', '--decide=valid')
        office.must('records', 'reissue', 'S:Xuan-1', '--yes')
        self.assertEqual([office.found('Xuan'), office.found('Xuan', clerks['N'])], [['one', 'nobody'], ['nobody'] * 2])
        office.must('records', 'unrestrict', 'S:Xuan-1')
        self.assertEqual(office.found('Xuan'), ['one'] * 2)


if __name__ == '__main__':
    unittest.main()
