"""Deaths and protection through a record's whole life (docs/guides/notices.md). All cases share a network, but no people."""
import contextlib
import csv
import hashlib
import json
import shutil
import sqlite3
import unittest

from check_digit import checked
from network import Network
from notices_test import PHL, PLAN, STATEMENT, THA, VNM, Offices
from postgres import Postgres

WIDE_PLAN = PLAN.replace('"marriage"', '"marriage", "travel_document"')
STATUS = {'status_kind': 'refugee', 'granting_country': 'THA', 'granted_date': '2020-01-01'}
PROTECTED = 'protected_person'


def person(family, given, born, **more):
    return {'family_name': family, 'given_name': given, 'birth_date': born, 'sex': 'F', **more}


def entry(number, who, **more):
    return {'registration_number': number, 'registration_date': '2024-08-20', **who, **more}


class Deaths(Offices):
    @classmethod
    def setUpClass(cls):
        cls.net = cls.enterClassContext(Network(WIDE_PLAN))
        cls().agree(THA, VNM, '--send=death', '--country=VNM')
        cls().agree(VNM, THA, '--receive=death')

    def setUp(self):
        pass

    def publish(self, agency, kind, rows, *more):
        table, mapping = self.net.folder / 'table.csv', self.net.folder / 'table.toml'
        with table.open('w') as file:
            csv.writer(file).writerows([rows[0], *(row.values() for row in rows)])
        fields = ''.join(f'{name} = {{ column = "{name}" }}\n' for name in rows[0] if name != 'state')
        states = '[status.state]\nok = "valid"\nvoid = "revoked"\ndraft = "leave_out"\n' if 'state' in rows[0] else ''
        mapping.write_text(f'version = 1\nrecord_type = "{kind}"\nkeep_years = 100\n[fields]\n{fields}{states}')
        return self.office(agency, 'publish', table, '--mapping', mapping, '--yes', *more)

    def give(self, agency, kind, attributes, *more):
        (self.net.folder / 'given.json').write_text(json.dumps(attributes))
        return self.office(agency, 'records', 'add', self.net.folder / 'given.json', '--type', kind, '--keep-years=100', '--yes',
                           *more)

    def stopped(self, number, who=None):
        """Registers the death if `who` is given, and returns why it cannot be released."""
        if who:
            self.add(THA, 'death', number, **who)
        return self.release(number, STATEMENT).json.get('error', {}).get('reason')

    def listed(self, number, *more, agency=VNM):
        notices = self.must(agency, 'notices', 'list', '--all', *more)['notices']
        return next(one for one in notices if (one['attributes'] or {}).get('registration_number') == number)

    def offered(self, *which):
        return {one['number'] for one in self.must(VNM, 'notices', 'show', *which)['records']}

    def confirm(self, notice, attestation, *more):
        self.must(VNM, 'notices', 'confirm', notice, '--attestation', attestation, '--yes', *more)

    def deliver(self, number, who=None):
        self.assertIsNone(self.stopped(number, who))
        self.carry(THA, VNM)
        self.carry(VNM, THA)
        return self.listed(number)['notice']

    def back_up(self, agency):
        """Returns a function that restores the backup."""
        (self.net.folder / 'passphrase').write_text('nobody will guess this')
        backup = (self.net.folder / f'{agency}.backup', '--backup-passphrase-file', self.net.folder / 'passphrase')
        self.must(agency, 'records', 'backup', '--out', *backup)

        def restore():
            for file in self.net.profile(agency, 'registrar').parent.glob('records.vault*'):
                if file.suffix != '.erasures':
                    file.unlink()
            return self.must(agency, 'records', 'restore', *backup)
        return restore

    def test_protection_outlasts_corrections_until_it_is_erased(self):
        who = person('Luong', 'Bich', '1985-04-17')
        self.add(THA, 'protection_status', 'R10', **who)
        self.must(THA, 'records', 'correct', 'R10', '--set=birth_date=1980-01-01', '--set=family_name=Quach', '--yes')
        child = person('Mac', 'Tuan', '2010-05-19', mother_family_name_latin='Luong', mother_given_name_latin='Bich')
        self.assertEqual([self.stopped('D10', who), self.stopped('D11', child)], [PROTECTED] * 2)
        self.add(THA, 'birth', 'B12', **person('Kieu', 'Be', '2012-06-21', mother_family_name='Luong', mother_given_name='Bich'))
        self.assertEqual(self.stopped('D12', person('Ton', 'Sang', '2012-06-22', birth_registration_number='B12')), PROTECTED)
        self.assertEqual(self.refusal(THA, 'notices', 'erase-protection', 'Quach', '--yes'), 'no_such_identity')
        self.must(THA, 'records', 'erase', 'R10', '--yes')
        self.assertEqual([self.stopped(number) for number in ('D10', 'D11', 'D12')], [None] * 3)

    def test_rows_without_a_record_protect(self):
        people = [person('Giang', name, f'19{40 + 5 * at}-03-15') for at, name in enumerate(['Phuc', 'Khoa', 'Loc', 'Vinh'])]
        rows = [{'individual_number': f'R2{at}', **who, **STATUS} for at, who in enumerate(people)]
        table = [rows[0] | {'state': 'void'}, rows[1] | {'state': 'draft'}, rows[2] | {'state': 'ok', 'granted_date': ''}]
        self.publish(THA, 'protection_status', table, '--check')
        self.give(THA, 'protection_status', rows[3] | {'colour': 'blue'}, '--check')
        self.assertEqual([self.stopped(f'D2{at}', who) for at, who in enumerate(people)], [None] * 4)
        restore = self.back_up(THA)
        self.assertEqual(self.publish(THA, 'protection_status', table, '--skip-bad').json['refused'], 1)
        self.assertEqual(self.give(THA, 'protection_status', rows[3] | {'colour': 'blue'}).code, 2)
        self.must(THA, 'notices', 'exchange')
        dispatches = {one['number']: (one['refusal'], one['may_have_left'])
                      for one in self.must(THA, 'notices', 'list')['dispatches']}
        self.assertEqual([dispatches[f'D2{at}'] for at in range(4)], [(PROTECTED, False)] * 4)

        self.assertEqual(self.refusal(THA, 'notices', 'erase-protection', 'Giang', '--yes'), 'several_identities')
        self.must(THA, 'notices', 'erase-protection', 'R22', '--yes')
        self.assertEqual([self.stopped('D21'), self.stopped('D22')], [PROTECTED, None])
        restore()
        self.assertEqual(self.stopped('D21'), 'statuses_lost')
        self.publish(THA, 'protection_status', table[:2])
        self.must(THA, 'notices', 'resume', '--yes')
        self.assertEqual([self.stopped('D21'), self.stopped('D22')], [PROTECTED, None])

    def test_protection_outlasts_retention(self):
        who = person('Ly', 'Quyen', '1958-05-30')
        attestation = self.add(THA, 'protection_status', 'R15', **who)
        with contextlib.closing(sqlite3.connect(self.folder(THA).parent / 'records.vault')) as vault, vault:
            vault.execute('UPDATE batches SET keep_until = 1 WHERE attestation = ?', [attestation])
        self.assertEqual((self.stopped('D15', who), self.office(THA, 'records', 'show', 'R15').code), (PROTECTED, 2))

    def test_protection_outlasts_the_birth_that_has_linked_to_it(self):
        mother = person('Ravel', 'Odile', '1951-02-17')
        adopted, expired = person('Ashby', 'Edwin', '1975-04-23'), person('Birch', 'Felix', '1981-09-26')
        self.add(THA, 'protection_status', 'R16', **mother)
        self.add(THA, 'birth', 'B16', **mother)
        for number, child in ('B17', adopted), ('B18', expired):
            attestation = self.add(THA, 'birth', number, **child, mother_family_name='Ravel', mother_given_name='Odile')
        with contextlib.closing(sqlite3.connect(self.folder(THA).parent / 'records.vault')) as vault, vault:
            vault.execute('UPDATE batches SET keep_until = 1 WHERE attestation = ?', [attestation])
        self.must(THA, 'records', 'correct', 'B16', '--set=family_name=Sorley', '--set=given_name=Wilma', '--yes')
        self.must(THA, 'records', 'correct', 'B17', '--set=mother_family_name=Ashby', '--set=mother_given_name=Greta', '--yes')
        people = {'D16': person('Sorley', 'Wilma', '1951-02-17'), 'D17': adopted, 'D18': expired}
        self.assertEqual([self.stopped(*one) for one in people.items()], [PROTECTED] * 3)
        self.must(THA, 'records', 'erase', 'B17', '--yes')
        self.must(THA, 'notices', 'erase-protection', 'B18', '--yes')
        self.assertEqual([self.stopped(number) for number in people], [PROTECTED, None, None])

    def test_a_refugees_travel_document_protects(self):
        number, born, expiry, optional = map(checked, ('T30000001', '700823', '400101', '<' * 14))
        zone = 'P<THADOAN<<NGHIA'.ljust(44, '<') + f'{number}XXB{born}M{expiry}{optional}'
        zone += checked(number + born + expiry + optional)[-1]
        given = self.give(THA, 'travel_document', person(
            'Doan', 'Nghia', '1970-08-23', mrz=zone, mrz_format='td3', personal_number='7008230030', nationality='XXB', sex='M',
            document_code='P', issuing_state='THA', document_number='T30000001', expiry_date='2040-01-01'))
        self.assertEqual(given.code, 0, given.out)
        self.assertEqual(self.stopped('D30', person('Ung', 'Tam', '1964-01-25', personal_number='7008230030')), PROTECTED)

    def test_withholding_takes_the_file_back(self):
        self.add(THA, 'death', 'D40', '--restricted', **person('Chu', 'Yen', '1931-07-14'))
        self.assertEqual([one['number'] for one in self.must(THA, 'notices', 'list')['dispatches'] if one['restricted']], ['D40'])
        for folder in (self.folder(THA), self.net.folder / 'stick'):
            self.assertIsNone(self.stopped('D40'))
            self.must(THA, 'notices', 'exchange', '--folder', folder)
            before = len(list(folder.rglob('*.notice')))
            self.must(THA, 'notices', 'withhold', 'D40', '--to', VNM)
            self.assertEqual(len(list(folder.rglob('*.notice'))), before - 1)

    def test_a_later_sign_of_flight_takes_the_file_back(self):
        who = person('Kemal', 'Derya', '1928-10-03')
        self.assertIsNone(self.stopped('D41', who))
        self.must(THA, 'notices', 'exchange')
        before = len(list(self.folder(THA).rglob('*.notice')))
        self.add(THA, 'protection_status', 'R41', **who)
        self.assertEqual(len(list(self.folder(THA).rglob('*.notice'))), before - 1)

    def test_ordinary_spellings_match_in_both_directions(self):
        pairs = [('Huanca/Ines', 'Huanca Choque/Ines'), ('Marchal/Aude', 'Marchal/Aude Claire Lucie'),
                 ('Villers/Maud', 'de Villers/Maud'), ('Dizon/Luz', 'Dizon-Santos/Luz'), ('Gungor/Ozge', 'Güngör/Özge'),
                 ('Alonto/Mohamed', 'Alonto/Muhammad'), ('Rodrigues/Efren', 'Rodriguez/Efren'), ('Lacson/Cora', 'Lacson/Cora')]
        for year, kinds in ((1921, ('birth', 'death')), (1927, ('death', 'birth'))):
            rows = {kind: [entry(f'{kind[0].upper()}{year}{at}', person(*pair[side].split('/'), f'{year}-02-09'), **more)
                           for at, pair in enumerate(pairs)]
                    for side, (kind, more) in enumerate([('birth', {}), ('death', {'death_date': '2024-08-19'})])}
            rows['death'][-1]['birth_date'] = f'{year}-09-02'
            for kind in kinds:
                self.assertEqual(self.publish(VNM, kind, rows[kind]).code, 0)
                waiting = {one['attributes']['registration_number'] for one in self.must(VNM, 'notices', 'list')['notices']
                           if one['attributes']}
            for at in range(len(pairs)):
                self.assertIn(f'D{year}{at}', waiting)
                self.assertEqual(self.offered('--death', f'D{year}{at}'), {f'B{year}{at}'})

    def test_a_clerk_can_search_from_any_death(self):
        birth = self.add(VNM, 'birth', 'B50', **person('Sombat', 'Lek', '1951-11-13'))
        self.add(VNM, 'death', 'D50', **person('Wongsa', 'Noi', '1951-11-13'))
        shown = self.must(VNM, 'notices', 'show', '--death=D50', '--search=Sombat')
        self.assertEqual((shown['waits'], [one['number'] for one in shown['records']]), (False, ['B50']))
        self.confirm(shown['notice'], birth, '--by-hand')
        self.assertFalse(self.listed('D50', '--again')['waits'])
        self.add(VNM, 'protection_status', 'R50', **person('Sombat', 'Lek', '1951-11-13'))
        self.assertEqual((self.listed('D50')['waits'], self.offered('--death=D50')), (True, {'B50', 'R50'}))

    def test_an_erased_death_leaves_neither_a_match_nor_its_hash(self):
        def stored():
            with contextlib.closing(sqlite3.connect(self.folder(VNM).parent / 'records.vault')) as vault:
                return vault.execute('SELECT head, (SELECT count(*) FROM notice_matches WHERE notice = id) FROM notices '
                                     'WHERE id = ?', [notice]).fetchone()

        for kind, number in ('birth', 'B55'), ('death', 'D55'):
            self.add(VNM, kind, number, **person('Banh', 'Tuyet', '1947-07-23'))
        notice = self.listed('D55')['notice']
        head, matches = stored()
        self.must(VNM, 'records', 'erase', 'D55', '--yes')
        self.assertEqual((matches, stored()[1]), (1, 0))
        self.assertNotEqual(stored()[0], head, 'the sealed head has the hash')

    def test_a_partners_notice_meets_later_records_once(self):
        notice = self.deliver('D60', person('Ninh', 'Diep', '1936-12-16'))
        self.must(VNM, 'notices', 'dismiss', notice)
        self.add(VNM, 'birth', 'B60', **person('Ninh', 'Diep', '1963-12-16'))
        self.assertFalse(self.listed('D60')['waits'])
        self.must(VNM, 'records', 'correct', 'B60', '--set=birth_date=1936-12-16', '--yes')
        self.assertEqual((self.listed('D60')['waits'], self.must(VNM, 'records', 'show', 'B60')['status']), (True, 'valid'))
        self.must(VNM, 'notices', 'dismiss', notice)
        self.must(VNM, 'records', 'correct', 'B60', '--set=birth_place=Hue', '--yes')
        self.assertFalse(self.listed('D60', '--again')['waits'])

    def test_a_marriage_links_a_death_to_a_birth(self):
        self.add(VNM, 'birth', 'B70', **person('Keller', 'Ruth', '1944-10-18'))
        self.add(VNM, 'death', 'D70', **person('Amsel', 'Ruth', '1944-10-18'))
        self.assertFalse(self.listed('D70')['waits'])
        parties = [person('Keller', 'Ruth', '1944-10-18', family_name_after='Amsel'), person('Amsel', 'Otto', '1941-01-26')]
        both = {f'party_{at}_{name}': value for at, party in enumerate(parties, 1) for name, value in party.items()}
        given = self.give(VNM, 'marriage', entry('M70', both, marriage_date='1970-05-05'))
        self.assertEqual(given.code, 0, given.out)
        self.assertEqual((self.listed('D70')['waits'], self.offered('--death=D70')), (True, {'B70'}))

    def test_swapped_twins_come_before_the_clerk(self):
        dead, living = (person('Thach', name, '2001-09-27') for name in ('Kim', 'Ngoc'))
        birth = self.add(VNM, 'birth', 'B80', **dead)
        self.add(VNM, 'birth', 'B81', **living)
        self.add(VNM, 'death', 'D80', **dead)
        notice = self.listed('D80')['notice']
        self.confirm(notice, birth)
        swapped = []
        for number, name in (('B80', 'Ngoc'), ('B81', 'Kim')):
            swapped.append(self.must(VNM, 'records', 'correct', number, f'--set=given_name={name}', '--yes',
                                     '--decide=valid')['attestation_number'])
            self.assertTrue(self.listed('D80')['waits'])
        self.must(VNM, 'notices', 'undo', notice, '--yes')
        self.assertTrue(self.listed('D80')['waits'])
        self.confirm(notice, swapped[1])
        self.assertEqual((self.listed('D80')['waits'], self.statuses(*swapped)), (False, ['valid', 'suspended']))

    def test_a_reissued_death_is_neither_revoked_nor_corrected(self):
        who = person('Lai', 'Xuan', '1933-06-28')
        birth = self.add(VNM, 'birth', 'B90', **who)
        notice = self.deliver('D90', who)
        self.must(THA, 'records', 'reissue', 'D90', '--yes')
        self.assertNotIn('D90', [one['number'] for one in self.must(THA, 'notices', 'list')['dispatches']])
        self.assertEqual(self.refusal(VNM, 'notices', 'confirm', notice, '--attestation', birth, '--yes'), 'death_replaced')
        self.assertIn((notice, 'replaced'), self.waiting())
        self.confirm(notice, birth, '--by-hand')
        self.deliver('D90')
        self.assertEqual([self.listed('D90')[field] for field in ('state', 'waits')], ['new', False])

    def test_a_waiting_notice_follows_to_a_successor_network(self):
        who = person('Trieu', 'Oanh', '1939-08-31')
        self.add(VNM, 'birth', 'B95', **who)
        notice = self.deliver('D95', who)
        ledger, agreement = self.net.folder / 'ledger', self.net.folder / 'agreement'
        self.net.must('export', '--profile', self.net.profile(THA, 'auditor'), '--out', ledger)
        shutil.copy(ledger / 'checkpoint', agreement)
        plan = f'agreement = "{hashlib.sha256(agreement.read_bytes()).hexdigest()}"\n' + WIDE_PLAN.replace('notices.', 'next.')
        old, self.net = self.net, self.enterContext(Network(plan))
        for agency in (THA, VNM):
            for file in old.profile(agency, 'registrar').parent.glob('records.vault*'):
                shutil.copy(file, self.folder(agency).parent)
            self.must(agency, 'records', 'reattest', '--predecessor', ledger, '--agreement', agreement, '--yes')
        self.assertNotIn('D95', [one['number'] for one in self.must(THA, 'notices', 'list')['dispatches']])
        shown = self.must(VNM, 'notices', 'show', notice)
        self.assertEqual((shown['state'], shown['waits']), ('replaced', True))
        self.confirm(notice, shown['records'][0]['attestation_number'], '--by-hand')

    def test_withdrawals_after_a_restore_reach_a_clerk(self):
        people = [person('Vuong', 'Hanh', '1975-02-24'), person('Cao', 'Thinh', '1995-03-29')]
        births = [self.add(VNM, 'birth', f'B10{at}', **who) for at, who in enumerate(people)]
        known = self.deliver('D100', people[0])
        restore = self.back_up(VNM)
        self.confirm(known, births[0])
        self.confirm(self.deliver('D101', people[1]), births[1])
        self.assertEqual([one['change'] for one in restore()['happened']], ['suspended'] * 2)
        for number in ('D100', 'D101'):
            self.must(THA, 'notices', 'withdraw', number, '--to', VNM)
        self.carry(THA, VNM)
        self.assertEqual([notice == known for notice, state in self.waiting() if state == 'withdrawn'], [True, False])
        self.assertEqual(self.offered(known), {'B100'})

    def test_other_offices_see_no_trace_of_a_restricted_match(self):
        people = [person('Abad', name, f'19{50 + 9 * at}-04-22') for at, name in enumerate(['Pilar', 'Remy', 'Cita', 'Dolores'])]
        self.agree(PHL, VNM, '--send=death', '--country=VNM')
        self.must(PHL, 'records', 'migrate', '--to', Postgres(self).database(), '--yes')
        (self.net.folder / 'offices.csv').write_text('code,name,parent\nN,North,\nS,South,\nH,Hill,\n')
        self.must(PHL, 'clerk', 'offices', self.net.folder / 'offices.csv')
        self.add(PHL, 'birth', 'B0', '--office=N', **people[0])
        self.add(PHL, 'birth', 'B1', '--office=N', '--restricted', **people[1])
        self.add(PHL, 'protection_status', 'R2', '--office=N', **people[2])
        for at, who in enumerate(people):
            self.add(PHL, 'death', f'D{at}', '--office=S', **who)
        seen = [self.listed(f'D{at}', '--office=S', agency=PHL) for at in range(4)]
        self.assertEqual([(one['notice'], one['waits'], one['matched'], one['waits_at']) for one in seen],
                         [(1, False, True, [{'code': 'N', 'name': 'North'}])] + [(at, False, False, []) for at in (2, 3, 4)])
        self.assertEqual(self.waiting(PHL, '--office=N'), [(1, 'new'), (2, 'new'), (3, 'new')])
        self.must(PHL, 'notices', 'dismiss', 1, '--office=N')
        self.add(PHL, 'protection_status', 'R0', '--office=N', **people[0])
        self.assertIn((1, 'new'), self.waiting(PHL, '--office=N'))
        self.assertEqual(self.listed('D0', '--office=S', agency=PHL)['waits_at'], [])
        release = ('notices', 'release', 'D2', '--to', VNM, STATEMENT, '--office=S')
        self.must(PHL, 'records', 'reissue', 'R2', '--yes')
        self.assertEqual(self.refusal(PHL, *release), PROTECTED)
        self.must(PHL, 'records', 'erase', 'R2', '--yes')
        self.must(PHL, *release)

        # A vault that is merged brings the identities that it protects.
        hill = self.net.must('network', 'add-office', self.net.path, '--agency', PHL, '--name', 'Hill')['profile']
        (self.net.folder / 'status.json').write_text(json.dumps({'individual_number': 'R3', **people[2], **STATUS}))
        for command in (['add', self.net.folder / 'status.json', '--type=protection_status', '--keep-years=9'],
                        ['correct', 'R3', '--set=birth_date=1999-09-19']):
            self.net.must('records', *command, '--yes', '--profile', hill)
        self.must(PHL, 'records', 'migrate', '--merge', f'H={hill}', '--yes')
        self.assertEqual(self.refusal(PHL, *release), PROTECTED)
        self.must(PHL, 'records', 'erase', 'R3', '--yes')
        self.must(PHL, *release)


if __name__ == '__main__':
    unittest.main()
