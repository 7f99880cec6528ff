"""What the office knows as revoked is red, good papers are not, and look-ups respect restrictions."""
import contextlib
import hashlib
import json
import shutil
import sqlite3
import unittest

from network import MAPPING, ONE_NODE, SAMPLES, Clock, Network, symbolon
from postgres import Postgres
from web_test import open_web_port

AGENCY = 'VNM-XNC'
PLAN = ONE_NODE.replace('THA-DOPA', AGENCY).replace('["birth"]', '["birth", "marriage", "travel_document"]')
STATUSES = '\n[status.state]\ngood = "valid"\nstolen = "revoked"\n'
HEADER, *PASSPORTS = (SAMPLES / 'travel_documents_vnm.csv').read_text().splitlines()
WAYS = ('birth:certificate', 'birth:no_place', 'marriage:certificate', 'travel_document:zone', 'travel_document:document')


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
        self.keys(*(f'--remove={kind}:all' for kind in ('birth', 'marriage', 'travel_document')),
                  *(word for way in WAYS for word in ('--add', way, '--budget', f'all:{way}:border:1000')))

    def births(self, states, *more, statuses=STATUSES):
        rows = [f'{name}-1,2020-03-04,Pham,{name},F,2020-02-03,Hue,,{state}' for name, state in states.items()]
        table = self.file('births.csv', '\n'.join(['number,registered,family,given,sex,born,place,person,state', *rows]))
        return self.net.publish(AGENCY, table, self.file('births.toml', MAPPING + statuses), '--yes', *more)

    def passports(self, rows, *more):
        mapping = self.file('passports.toml', (SAMPLES / 'travel_documents_vnm.mapping.toml').read_text() + STATUSES)
        table = self.file('passports.csv', '\n'.join([HEADER + ',state', *rows]))
        return self.must('publish', table, '--mapping', mapping, '--yes', *more)

    def add(self, kind, attributes, *more):
        file = self.file('record.json', json.dumps({'registration_date': '2020-03-04', **attributes}))
        return self.must('records', 'add', file, '--type', kind, '--keep-years=90', '--yes', *more)

    def look_up(self, kind, by, lines, asker=None):
        return symbolon('lookup', '--issuer', AGENCY, '--type', kind, '--by', by, '--purpose=border', '--linearizable',
                        *(f'{name}={value}' for name, value in lines.items()), *(asker or self.verifier))

    def found(self, name, asker=None):
        """Returns the answers by the certificate's lines, and by the name alone."""
        said = [self.look_up('birth', by, {**birth(name), 'sex': 'F'}, asker).json for by in ('certificate', 'no_place')]
        return ['not yet' if one['issuers'][0].get('incomplete') else one['found'] for one in said]

    def zone(self, row):
        file = self.file('zone', '\n'.join(PASSPORTS[row].split(',')[:2]))
        return symbolon('verify', file, '--linearizable', *self.verifier).json['passport']['outcome']

    def sql(self, statement):
        with contextlib.closing(sqlite3.connect(self.profile.with_name('records.vault'))) as vault:
            vault.executescript(statement)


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

    def test_a_revoked_row_is_found_only_by_its_number_and_an_erased_one_is_not_attested(self):
        office = self.office
        office.births({'Erin': 'good'})
        office.must('records', 'erase', 'Erin-1', '--yes')
        self.assertEqual(office.births({'Erin': 'stolen', 'Fay': 'stolen'}, '--attest-revoked').json['revoked_attested'], 1)
        self.assertEqual(office.found('Fay'), ['not_valid', 'nobody'])
        office.must('records', 'erase', 'Fay-1', '--yes')
        self.assertEqual(office.births({'Erin': 'stolen', 'Fay': 'stolen'}).json['revoked_attested'], 0)
        other = office.births({'Gwen': 'good'}, statuses=STATUSES.replace('"valid"', '"revoked"'))
        self.assertEqual((other.json['revoked_attested'], other.json['revoked_unconfirmed']), (0, 1))

    def test_an_erasure_that_a_restored_backup_lacks_is_not_taken_for_a_left_out_row(self):
        office = self.office
        backup = [office.net.folder / 'backup', '--backup-passphrase-file', office.file('secret', 'the words of the backup')]
        office.births({'An': 'good'})
        office.must('records', 'backup', '--out', *backup)
        lost = office.births({'Yen': 'good'}).json['batches'][0]['entry_index']
        office.must('records', 'erase', 'Yen-1', '--yes')
        for file in office.profile.parent.glob('records.vault*'):
            if file.suffix != '.erasures':
                file.unlink()
        office.must('records', 'restore', *backup)
        office.births({'An': 'good'}, '--revoke-lost')
        office.must('records', 'waiting', '--dismiss', f'lost-{lost}', '--yes')
        self.assertEqual(office.births({'Yen': 'stolen', 'Zara': 'stolen'}, '--attest-revoked').json['revoked_attested'], 1)

    def test_an_interruption_before_the_revocation_shows_nothing_green(self):
        office = self.office
        office.births({'Hoa': 'good'})
        office.sql("CREATE TRIGGER fault BEFORE UPDATE OF receipt ON batches BEGIN SELECT RAISE(ABORT, 'full'); END")
        self.assertGreater(office.births({'Ida': 'stolen'}, '--attest-revoked').code, 0)
        office.sql('DROP TRIGGER fault')
        self.assertEqual(office.found('Ida'), ['not yet', 'not yet'])
        self.assertEqual(office.births({'Ida': 'stolen'}).code, 0)
        self.assertEqual(office.found('Ida'), ['not_valid', 'nobody'])

    def test_an_undone_table_decides_nothing_about_the_right_one(self):
        office = self.office
        wrong = office.births({'Binh': 'stolen', 'Chau': 'good', 'Diep': 'good'}, '--attest-revoked').json['publication']
        office.must('records', 'undo', wrong, '--yes')
        self.assertEqual(office.found('Binh'), ['not_valid', 'nobody'])
        for states in {'Binh': 'good', 'Chau': 'stolen', 'Diep': 'good'}, {'Chau': 'good'}:
            self.assertEqual(office.births(states, '--tag-later').code, 0)
            self.assertEqual([office.found(name)[0] for name in ('Binh', 'Chau', 'Diep')], ['one', 'not_valid', 'one'])
        self.assertEqual(office.births({'Chau': 'stolen'}).json['revoked_attested'], 0)

    def test_missing_tags_make_no_good_paper_red(self):
        office, rows = self.office, [row + ',good' for row in PASSPORTS[3:5]]
        office.passports(rows)
        moved = [','.join([*row.split(',')[:8], 'Elsewhere', *row.split(',')[9:]]) for row in rows]
        self.assertEqual(office.passports(moved, '--correct', '--tag-later')['corrected'], 2)
        self.assertEqual(office.zone(3), 'valid')

        office.births({'Duc': 'good', 'Kim': 'good'})
        office.must('records', 'correct', 'Duc-1', '--set=given_name=Dung', '--set=given_name_latin=Dung', '--yes')
        office.must('records', 'reissue', 'Kim-1', '--yes')
        office.must('records', 'revoke', 'Kim-1', '--yes')
        office.births({'Lan': 'good', 'Mai': 'good'}, '--tag-later')
        self.assertEqual([office.look_up('birth', 'certificate', birth(name)).code for name in ('Duc', 'Kim')], [3, 1])
        survivor = office.passports([row + ',good' for row in PASSPORTS[5:7]], '--tag-later')['batches'][0]['first_attestation']
        duplicate = office.must('records', 'show', PASSPORTS[4].split(',')[10])['attestation_number']
        office.must('status', 'set', 'revoked', duplicate, '--successor', survivor)
        self.assertEqual(office.zone(4), 'not_asked')
        office.must('records', 'tag')
        self.assertEqual((office.found('Duc')[0], office.zone(4)), ('not_valid', 'revoked'))

    def test_no_record_returns_without_its_tags(self):
        office = Office(self.enterContext(Network(PLAN)))  # A second vault would miss the other cases' new keys.
        office.offer_lookups()
        branch = office.net.must('network', 'add-office', office.net.path, '--agency', AGENCY, '--name=Branch')['profile']
        office.births({'Nga': 'good'}, '--check')
        publish = 'publish', office.net.folder / 'births.csv', '--mapping', office.net.folder / 'births.toml', '--profile', branch
        office.net.must(*publish)
        office.net.must('records', 'revoke', 'Nga-1', '--yes', '--profile', branch)
        office.keys('--budget', f'{AGENCY}:birth:certificate:tagging:1')
        self.assertIn('cannot return without tags', symbolon(*publish, '--again', '--yes').out)
        office.keys('--budget', f'{AGENCY}:birth:certificate:tagging:100')
        self.assertEqual(office.net.must(*publish, '--again', '--yes')['attested'], 1)
        self.assertEqual(office.found('Nga'), ['one'] * 2)

    def test_look_ups_say_what_they_cannot_know(self):
        office = self.office
        lines = {'registration_number': 'M-1', 'marriage_date': '2019-01-02', 'party_1_family_name': 'Vo',
                 'party_1_given_name': 'Nam', 'party_2_family_name': 'Do', 'party_2_given_name': 'Oanh'}
        office.add('marriage', {**lines, 'party_1_sex': 'M', 'party_2_sex': 'F'})
        office.must('records', 'correct', 'M-1', '--set=dissolution_date=2021-05-05', '--set=dissolution_kind=divorce', '--yes')
        self.assertEqual(office.look_up('marriage', 'certificate', lines).json['validity'], 'end_not_disclosed')
        table = office.file('papers.csv', ','.join(lines) + '\n' + ','.join(lines.values()))
        said = office.look_up('marriage', 'certificate', {'--table': table, '--answers': table.with_name('answers.csv')}).json
        self.assertEqual((said['one'], said['validity']), (1, 'end_not_disclosed'))
        office.passports([PASSPORTS[7] + ',good'])
        number = {'issuing_state': 'VNM', 'document_number': PASSPORTS[7].split(',')[10]}
        for expiry, wanted in ('2099-01-01', (0, 'expiry_not_disclosed')), ('2020-01-01', (4, 'expired')):
            said = office.look_up('travel_document', 'document', {**number, 'expiry_date': expiry})
            self.assertEqual((said.code, said.json['validity']), wanted)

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
