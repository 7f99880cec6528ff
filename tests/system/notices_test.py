"""Deaths at home, and notices between states (docs/guides/notices.md)."""
import json
import random
import re
import shutil
import subprocess
import sys
import time
import unittest

from network import BIN, LONG, ROOT, Network, contents, start, symbolon, wait_until, write_births
from postgres import Postgres

sys.path.append(str(ROOT / 'tests/service'))
from served import Served  # noqa: E402

THA, VNM, PHL = 'THA-DOPA', 'VNM-XNC', 'PHL-PSA'
PLAN = 'origin = "notices.symbolon.example"\n' + ''.join(
    f'[[agency]]\nid = "{agency}"\nname = "{agency}"\nissues = ["birth", "death", "marriage", "protection_status"]\n'
    'clients = ["registrar", "verifier", "auditor", "operator"]\n' for agency in (THA, VNM, PHL))
ANH = {'family_name': 'Trần', 'given_name': 'Minh Anh', 'birth_date': '1992-10-02', 'sex': 'F', 'nationality': 'VNM'}
STATEMENT = '--nobody-has-fled'


class Offices(unittest.TestCase):
    def setUp(self):
        self.net = self.enterContext(Network(PLAN))

    def office(self, agency, *arguments):
        return symbolon(*arguments, '--profile', self.net.profile(agency, 'registrar'))

    def must(self, agency, *arguments):
        return self.net.must(*arguments, '--profile', self.net.profile(agency, 'registrar'))

    def said(self, agency, *arguments):
        """What a person reads."""
        command = [BIN / 'symbolon', *map(str, arguments), '--profile', self.net.profile(agency, 'registrar')]
        return subprocess.run(command, stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True,
                              check=False).stdout

    def refusal(self, agency, *arguments):
        return self.office(agency, *arguments).json['error'].get('reason')

    def add(self, agency, kind, number, *more, **attributes):
        own = {'individual_number': number, 'status_kind': 'refugee', 'granting_country': 'THA', 'granted_date': '2020-01-01'}
        if kind != 'protection_status':
            own = {'registration_number': number, 'registration_date': '2024-08-20'}
        if kind == 'death':
            own['death_date'] = '2024-08-19'
        file = self.net.folder / 'record.json'
        file.write_text(json.dumps({name: value for name, value in {**ANH, **own, **attributes}.items() if value}))
        return self.must(agency, 'records', 'add', file, '--type', kind, '--keep-years=100', '--yes', *more)['attestation_number']

    def statuses(self, *attestations):
        return [self.must(VNM, 'records', 'show', '--attestation', one)['status'] for one in attestations]

    def waiting(self, agency=VNM, *more):
        return [(one['notice'], one['state']) for one in self.must(agency, 'notices', 'list', *more)['notices']]

    def outgoing(self):
        return [(one['state'], one['kind']) for one in self.must(THA, 'notices', 'list')['dispatches']]

    def card(self, agency):
        card = self.net.folder / f'{agency}.card'
        if not card.exists():
            self.must(agency, 'signer', 'new')
            self.must(agency, 'notices', 'address', '--out', card)
        return card

    def agree(self, agency, partner, *terms):
        self.card(agency)
        self.must(agency, 'notices', 'add-partner', self.card(partner), '--agreement', 'Treaty of 2026', '--yes', *terms)

    def folder(self, agency, *name):
        folder = self.net.profile(agency, 'registrar').parent.joinpath('notices', *name)
        folder.mkdir(parents=True, exist_ok=True)
        return folder

    def move(self, sender, receiver):
        for file in self.folder(sender, 'outbox', receiver).iterdir():
            shutil.move(file, self.folder(receiver, 'inbox') / file.name)

    def carry(self, sender, receiver):
        """Returns what has become of each file."""
        self.must(sender, 'notices', 'exchange')
        self.move(sender, receiver)
        return [one['outcome'] for one in self.office(receiver, 'notices', 'exchange').json['in']]

    def release(self, number, *more):
        return self.office(THA, 'notices', 'release', number, '--to', VNM, *more)


class AtHome(Offices):
    def test_a_death_suspends_what_a_clerk_confirms_and_nothing_else(self):
        birth = self.add(VNM, 'birth', 'B1', mother_family_name='Le')
        twin = self.add(VNM, 'birth', 'B2', given_name='Minh Chau')
        namesake = self.add(VNM, 'birth', 'B3', birth_date='1975-01-02')
        same_day = self.add(VNM, 'birth', 'B4', mother_family_name='Pham')
        self.add(VNM, 'death', 'D1', given_name='Minhanh', mother_family_name_latin='Le')
        self.add(VNM, 'death', 'D2', given_name='Nobody')
        self.assertEqual(self.must(VNM, 'records', 'waiting')['notices']['to_decide'], 1)
        self.assertEqual({one['attestation_number'] for one in self.must(VNM, 'notices', 'show', 1)['records']},
                         {birth, same_day})
        self.assertEqual(self.refusal(VNM, 'notices', 'confirm', 1, '--attestation', twin, '--yes'), 'no_match')
        self.assertEqual(self.statuses(birth, twin), ['valid', 'valid'])

        self.must(VNM, 'notices', 'confirm', 1, '--attestation', birth, '--yes')
        self.assertEqual(self.statuses(birth, twin, namesake, same_day), ['suspended', 'valid', 'valid', 'valid'])
        self.assertEqual(self.waiting(), [(1, 'new')], 'the other sure match is undecided')
        self.must(VNM, 'notices', 'dismiss', 1)
        self.assertEqual(self.waiting(), [])
        history = self.must(VNM, 'records', 'show', 'B1', '--history')['history']
        self.assertIn(('suspend', 'death'), [(line['act'], line['ground']) for line in history])
        self.must(VNM, 'records', 'certificate', 'B1', '--out', self.net.folder / 'heirs.pdf')
        printed = subprocess.check_output(['pdftotext', self.net.folder / 'heirs.pdf', '-'], text=True)
        self.assertIn('DECEASED', printed)
        self.assertIn('For heirs, the death certificate is the proof.', printed)

        self.must(VNM, 'records', 'revoke', 'D1', '--yes')
        self.assertEqual((self.waiting(), self.statuses(birth)), ([(1, 'revoked')], ['suspended']))
        self.assertIn(f'valid again: attestation {birth}\n', self.said(VNM, 'notices', 'undo', 1, '--yes'))
        self.assertEqual((self.waiting(), self.statuses(birth)), ([], ['valid']))

        # An old register is published after the death.
        late = self.add(VNM, 'birth', 'B5', given_name='Nobody')
        self.assertEqual(self.waiting(VNM, '--again'), [(2, 'new')])
        self.must(VNM, 'records', 'suspend', 'B5', '--ground', 'fraud', '--yes')
        self.must(VNM, 'notices', 'confirm', 2, '--attestation', late, '--yes')
        self.assertEqual(self.must(VNM, 'notices', 'undo', 2, '--yes')['still_suspended'], [late])

        for notice, (name, more, words) in enumerate([('Thu', {'birth_date': ''}, r'by name only\n(.*\n)*.*! birth_date +\(none'),
                                                      ('Ha', {'sex': 'M'}, 'the sex differs')], 3):
            weak = self.add(VNM, 'birth', f'B{notice}0', given_name=name)
            self.add(VNM, 'death', f'D{notice}', given_name=name, **more)
            self.assertEqual(self.waiting(), [(notice, 'new')])
            self.assertRegex(self.said(VNM, 'notices', 'show', notice), words)
            self.assertEqual(self.refusal(VNM, 'notices', 'confirm', notice, '--attestation', weak, '--yes'), 'weak_match')
            self.must(VNM, 'notices', 'confirm', notice, '--attestation', weak, '--yes', '--by-hand')

    def test_certificates_of_a_period_with_and_without_the_suspended(self):
        def pages(*choice):
            return self.office(VNM, 'records', 'certificate', *choice, '--out', self.net.folder / 'all.pdf').json.get('pages')

        deceased = self.add(VNM, 'birth', 'B1')
        self.add(VNM, 'birth', 'B2', given_name='Chau')
        self.add(VNM, 'death', 'D1')
        self.assertEqual(self.waiting(), [(1, 'new')])
        self.must(VNM, 'notices', 'confirm', 1, '--attestation', deceased, '--yes')
        self.must(VNM, 'records', 'suspend', 'B2', '--yes')
        self.assertEqual(pages('B2'), 1)
        printing = ('records', 'certificate', '--out', self.net.folder / 'all.pdf', 'B1', 'B2', 'D1')
        self.assertIn('2 certificates are marked as suspended or deceased', self.said(VNM, *printing))
        self.assertIn('were left out: 1', self.said(VNM, *printing, '--withhold-suspended'))
        self.assertIn('the number at position 4', self.said(VNM, *printing, 'B9'))
        self.assertEqual([pages(number, '--withhold-suspended') for number in ('B1', 'B2', 'D1')], [1, None, 1])

        times = [self.must(VNM, 'records', 'show', number)['published'] for number in ('B1', 'B2', 'D1')]
        periods = [times[0][:length] for length in (4, 7, 10, 13, 23)] + ['1969', '2001-02-30', '9999-12', '9' * 18, 'today']
        for period in periods:
            self.assertEqual(pages('--published', period), sum(one.startswith(period) for one in times) or None, period)

    def test_a_list_is_logged_and_hides_a_restricted_death(self):
        def listed_by(*command):
            before = self.must(VNM, 'log', 'show', '--act=list')['lines']
            self.must(VNM, *command)
            return [line['records'] for line in self.must(VNM, 'log', 'show', '--act=list')['lines'] if line not in before]

        self.agree(VNM, THA, '--send=death', '--country=VNM')
        self.must(VNM, 'records', 'migrate', '--to', Postgres(self).database(), '--yes')
        (self.net.folder / 'offices.csv').write_text('code,name,parent\nN,North,\nS,South,\nW,West,\n')
        self.must(VNM, 'clerk', 'offices', self.net.folder / 'offices.csv')
        birth = self.add(VNM, 'birth', 'N1', '--office=N')
        self.add(VNM, 'death', 'W1', '--office=W')
        death = str(self.must(VNM, 'records', 'show', 'W1')['id'])
        # North is to decide about the death, and West is to release it.
        self.assertEqual([listed_by('notices', 'list', '--office', office) for office in 'NWS'], [[death], [death], []])

        self.must(VNM, 'notices', 'confirm', 1, '--attestation', birth, '--yes', '--office=N')
        self.assertEqual(self.waiting(VNM, '--all', '--office=S'), [(1, 'new')])
        self.must(VNM, 'records', 'restrict', 'W1', '--office=W')
        self.assertEqual(self.waiting(VNM, '--all', '--office=S'), [])
        self.assertEqual(self.office(VNM, 'notices', 'show', 1, '--office=S').json['error']['code'], 'NOT_FOUND')
        self.assertIsNone(self.must(VNM, 'notices', 'show', 1, '--office=N')['attributes'])
        self.assertEqual(self.must(VNM, 'notices', 'undo', 1, '--yes', '--office=N')['reinstated'], [birth])

    def test_each_office_of_a_state_decides_about_its_own_records(self):
        self.agree(THA, VNM, '--send=death', '--country=VNM')
        self.agree(VNM, THA, '--receive=death')
        self.add(VNM, 'birth', 'B0', given_name='Before')
        self.must(VNM, 'records', 'migrate', '--to', Postgres(self).database(), '--yes')
        (self.net.folder / 'offices.csv').write_text('code,name,parent\nN,North,\nS,South,\nW,West,\n')
        self.must(VNM, 'clerk', 'offices', self.net.folder / 'offices.csv')
        north, south = (self.add(VNM, 'birth', f'{office}1', '--office', office) for office in 'NS')
        self.add(VNM, 'death', 'W1', '--office', 'W')
        self.assertEqual([len(self.waiting(VNM, '--office', office)) for office in 'NSW'], [1, 1, 0])
        self.assertEqual(self.refusal(VNM, 'notices', 'confirm', 1, '--attestation', south, '--yes', '--office', 'N'),
                         'other_office')
        self.must(VNM, 'notices', 'confirm', 1, '--attestation', north, '--yes', '--office', 'N')
        self.assertEqual([len(self.waiting(VNM, '--office', office)) for office in 'NS'], [0, 1])
        self.must(VNM, 'records', 'correct', 'W1', '--set', 'death_date=2024-08-18', '--yes')
        self.assertEqual(self.waiting(VNM, '--office', 'N'), [(1, 'corrected')])

        self.add(THA, 'death', 'D1')
        self.release('D1', STATEMENT)
        self.assertEqual(self.carry(THA, VNM), ['received'])
        self.assertEqual(self.refusal(VNM, 'notices', 'show', 2, '--office', 'W'), 'no_such_notice')
        self.must(VNM, 'notices', 'confirm', 2, '--attestation', south, '--yes', '--office', 'S')
        self.must(VNM, 'records', 'erase', 'S1', '--yes')
        self.assertIsNone(self.must(VNM, 'notices', 'show', 2)['attributes'])


class Abroad(Offices):
    def setUp(self):
        super().setUp()
        self.agree(THA, VNM, '--send=death,birth', '--country=VNM')
        self.agree(VNM, THA, '--receive=death')

    def test_a_notice_its_correction_and_its_withdrawal(self):
        birth = self.add(VNM, 'birth', 'B1')
        self.add(THA, 'death', 'D1', death_place='Udon Thani Hospital', spouse_family_name_latin='Nguyen')
        self.add(THA, 'death', 'D2', nationality='LAO')
        self.assertEqual((self.outgoing(), self.carry(THA, VNM)), ([('waits', 'new')], []))
        self.assertEqual([self.release(*said).json['error']['reason'] for said in (['D1'], ['D2', STATEMENT])],
                         ['statement_needed', 'not_agreed'])
        self.assertEqual(self.release('D1', STATEMENT, '--passport', 'x 901').code, 0)
        self.assertIn('no named person has sought protection',
                      json.dumps(self.must(THA, 'records', 'show', 'D1', '--history')['history']))
        self.must(THA, 'notices', 'exchange')
        good = next(self.folder(THA, 'outbox', VNM).iterdir()).read_text()
        self.assertEqual(self.carry(THA, VNM), ['received'])
        shown = self.must(VNM, 'notices', 'show', 1)
        self.assertEqual((shown['attributes']['family_name'], shown['passport']), ('Trần', 'X901'))
        self.assertFalse({'death_place', 'spouse_family_name_latin'} & set(shown['attributes']))
        self.assertEqual(self.statuses(birth), ['valid'])
        self.must(VNM, 'notices', 'confirm', 1, '--attestation', birth, '--yes')

        # A stranger's notice is made for Viet Nam, and Thailand's for the Philippines.
        self.agree(PHL, VNM, '--send=death', '--country=VNM')
        self.add(PHL, 'death', 'D9')
        self.must(PHL, 'notices', 'release', 'D9', '--to', VNM, STATEMENT)
        self.assertEqual(self.carry(PHL, VNM), ['unknown_partner'])
        (self.folder(PHL, 'inbox') / 'stray').write_text(good)
        self.assertEqual(self.office(PHL, 'notices', 'exchange').json['in'][0]['outcome'], 'misaddressed')
        before = self.must(VNM, 'notices', 'list', '--all')
        head, body = good.split('\n', 1)
        files = {'altered': f'{head}\n{body[:500]}{"B" if body[500] == "A" else "A"}{body[501:]}',
                 'bad_notice': 'Dear colleagues',
                 'repeated': good.replace('\n', '\r\n'), 'too_large': good * 7}
        for name, text in files.items():
            (self.folder(VNM, 'inbox') / name).write_text(text)
        taken = self.office(VNM, 'notices', 'exchange')
        self.assertEqual((taken.code, {one['file']: one['outcome'] for one in taken.json['in']}),
                         (2, {name: name for name in files}))
        self.assertEqual(self.must(VNM, 'notices', 'list', '--all'), before)
        self.assertEqual((self.outgoing(), self.carry(VNM, THA), self.outgoing()), ([('on_its_way', 'new')], ['answered'], []))

        self.must(THA, 'records', 'correct', 'D1', '--set', 'death_date=2024-08-18', '--yes')
        self.assertEqual((self.outgoing(), self.carry(THA, VNM)), ([('waits', 'corrected')], []))
        self.assertEqual(self.must(VNM, 'notices', 'show', 1)['state'], 'replaced')
        self.assertEqual(self.waiting(), [(1, 'replaced')])
        self.release('D1', STATEMENT)
        self.assertEqual((self.carry(THA, VNM), self.waiting()), (['received'], [(1, 'corrected')]))
        self.must(VNM, 'notices', 'dismiss', 1)
        self.must(THA, 'records', 'erase', 'D1', '--yes')
        withdrawal, = self.must(THA, 'notices', 'list')['dispatches']
        self.assertEqual(withdrawal['kind'], 'withdrawn')
        self.must(THA, 'notices', 'withdraw', '--id', withdrawal['id'], '--to', VNM)
        self.assertEqual((self.carry(THA, VNM), self.waiting(), self.statuses(birth)),
                         (['received'], [(1, 'withdrawn')], ['suspended']))
        self.must(VNM, 'notices', 'undo', 1, '--yes')
        self.assertEqual(self.statuses(birth), ['valid'])

        self.add(THA, 'birth', 'B7')
        self.assertEqual(self.release('B7', STATEMENT).json['error']['reason'], 'request_needed')
        self.release('B7', STATEMENT, '--requested')
        self.assertEqual(self.carry(THA, VNM), ['not_agreed'])
        self.carry(VNM, THA)
        self.assertEqual([one['refusal'] for one in self.must(THA, 'notices', 'list')['dispatches']], ['not_agreed'])
        self.agree(VNM, THA, '--receive=death,birth')
        self.release('B7', STATEMENT, '--requested')
        self.assertEqual(self.carry(THA, VNM), ['received'])
        self.must(VNM, 'notices', 'show', 2, '--out', self.net.folder / 'birth')
        self.net.must('verify', self.net.folder / 'birth', '--profile', self.net.profile(VNM, 'verifier'))
        kept = {file: data for node in self.net.path.glob('*/node') for file, data in contents(node).items()}
        self.assertTrue(kept)
        self.assertEqual([file for file, data in kept.items() if re.search(rb'symbolon-notice|MINH<ANH', data)], [])

    def test_nothing_leaves_about_people_who_have_fled(self):
        self.add(THA, 'protection_status', 'R1', given_name='Minhanh', birth_date='1993-01-01')
        self.must(THA, 'records', 'revoke', 'R1', '--yes')
        others = {'given_name': 'Van Hung', 'birth_date': '1960-01-01'}
        deaths = [{}, {**others, 'mother_family_name_latin': 'Tran', 'mother_given_name_latin': 'Minh Anh'},
                  {**others, 'spouse_family_name_latin': 'Minh Anh', 'spouse_given_name_latin': 'Tran'}]
        deaths += [{**others, 'nationality': code} for code in ('XXA', 'XXB', 'XXC', 'XXX', '')]
        for number, attributes in enumerate(deaths):
            self.add(THA, 'death', f'D{number}', **attributes)
        for number in ['R1', *(f'D{number}' for number in range(len(deaths)))]:
            self.assertIn(self.release(number, STATEMENT, '--requested').json['error']['reason'],
                          ['record_not_valid' if number == 'R1' else 'protected_person'], number)
        self.assertEqual(self.outgoing(), [])

        # The deaths above have shown this person with a refugee's nationality.
        self.add(THA, 'death', 'D19', **others)
        self.assertEqual(self.release('D19', STATEMENT).json['error']['reason'], 'protected_person')
        others = {'given_name': 'Van Hung', 'birth_date': '1970-03-04'}
        self.add(THA, 'death', 'D20', **others)
        self.must(THA, 'notices', 'withhold', 'D20', '--to', VNM)
        self.must(THA, 'records', 'correct', 'D20', '--set', 'death_date=2024-08-18', '--yes')
        self.assertEqual(self.outgoing(), [])
        # The status is registered while the file waits for its carrier.
        self.release('D20', STATEMENT)
        self.assertEqual(self.must(THA, 'notices', 'exchange')['sent'], 1)
        self.add(THA, 'protection_status', 'R2', **others)
        self.assertEqual((self.carry(THA, VNM), self.outgoing()), ([], [('waits', 'new')]))
        self.assertRegex(self.said(THA, 'notices', 'list'), r'death D20, new\n +stopped: .* may have left')

        # Names in two scripts cannot be compared, so the date of birth decides.
        thai = {**others, 'family_name': 'ตรัน', 'given_name': 'วันหุ่ง'}
        for number, more in enumerate([{}, {'sex': 'M'}, {'birth_date': '1970-01-02'}], 30):
            self.add(THA, 'death', f'D{number}', **{**thai, **more})
            self.assertEqual(self.release(f'D{number}', STATEMENT).json.get('error', {}).get('reason'),
                             None if more else 'protected_person')

    def test_a_release_that_has_not_left_is_dropped(self):
        for number in range(4):
            self.add(THA, 'death', f'D{number}', birth_date=f'19{5 + number}0-01-02')
            self.release(f'D{number}', STATEMENT)
        self.must(THA, 'records', 'correct', 'D0', '--set', 'nationality=XXB', '--yes')
        self.must(THA, 'records', 'revoke', 'D1', '--yes')
        self.assertEqual(self.must(THA, 'notices', 'withdraw', 'D2', '--to', VNM)['withdrawal'], 'not_needed')
        self.must(THA, 'records', 'correct', 'D3', '--set', 'death_date=2024-08-18', '--yes')
        self.assertEqual((self.carry(THA, VNM), self.outgoing()), ([], [('waits', 'new')]))
        self.assertEqual(self.refusal(THA, 'notices', 'withdraw', 'D0', '--to', VNM), 'never_sent')

        self.release('D3', STATEMENT)
        self.must(THA, 'notices', 'exchange')
        shutil.copytree(self.folder(THA, 'outbox', VNM), self.folder(VNM, 'inbox') / VNM)
        self.assertEqual([one['outcome'] for one in self.must(VNM, 'notices', 'exchange')['in']], ['received'])

    def test_a_restored_vault_does_not_claim_to_know(self):
        self.add(THA, 'death', 'D1')
        self.add(THA, 'death', 'D2', given_name='Van Hung', birth_date='1960-01-01')
        self.release('D1', STATEMENT)
        (self.net.folder / 'passphrase').write_text('nobody will guess this')
        backup = (self.net.folder / 'backup', '--backup-passphrase-file', self.net.folder / 'passphrase')
        self.assertIn('add --backup-passphrase-file', self.said(THA, 'records', 'backup', '--out', backup[0]))
        self.must(THA, 'records', 'backup', '--out', *backup)
        office = self.net.profile(THA, 'registrar').parent
        shutil.copytree(office, self.net.folder / 'copy')
        self.add(THA, 'protection_status', 'R1')
        self.release('D2', STATEMENT)
        self.assertEqual(self.carry(THA, VNM), ['received'])

        def lose_vault():
            for file in office.glob('records.vault*'):
                file.unlink()

        # An old copy is put in the vault's place, and has D1 on its way.
        lose_vault()
        shutil.copytree(self.net.folder / 'copy', office, dirs_exist_ok=True)
        stopped = self.office(THA, 'notices', 'exchange')
        self.assertEqual((stopped.code, stopped.json['sent']), (3, 0))
        self.assertIn('protection statuses that its vault lacks', stopped.json['problems'][0])

        lose_vault()
        self.assertIn('Decisions on notices since the backup are lost', self.said(THA, 'records', 'restore', *backup))
        self.assertRegex(self.said(THA, 'notices', 'list'), r'death D1, new\n +released before a restore')
        self.assertEqual(self.release('D1', STATEMENT).json['error']['reason'], 'statuses_lost')
        self.assertEqual(self.refusal(THA, 'notices', 'resume', '--yes'), 'statuses_lost')
        self.must(THA, 'records', 'revoke', 'D2', '--yes')
        self.assertEqual(self.must(THA, 'notices', 'withdraw', 'D2', '--to', VNM)['withdrawal'], 'due_after_restore')
        self.assertEqual((self.carry(THA, VNM), self.must(VNM, 'notices', 'show', 1)['state']), (['received'], 'withdrawn'))

        table, mapping = write_births(self.net.folder, 1)
        self.must(THA, 'publish', table, '--mapping', mapping, '--revoke-lost', '--yes')
        self.assertEqual(self.release('D1', STATEMENT).json['error']['reason'], 'statuses_lost')
        self.add(THA, 'protection_status', 'R1')
        self.must(THA, 'notices', 'resume', '--yes')
        self.assertEqual(self.release('D1', STATEMENT).json['error']['reason'], 'protected_person')
        self.add(THA, 'death', 'D3', given_name='Thu', birth_date='1950-01-02')
        self.assertEqual(self.release('D3', STATEMENT).code, 0)

    def test_a_kill_at_either_end_loses_none(self):
        count = 40 if LONG else 6
        for number in range(count):
            self.add(THA, 'death', f'D{number}', birth_date=f'{1950 + number}-01-02')
            self.release(f'D{number}', STATEMENT)
        began = time.monotonic()
        self.must(THA, 'notices', 'exchange')
        usual, chance = time.monotonic() - began, random.Random(1)
        for _ in range(count * 2):
            for sender, receiver in ((THA, VNM), (VNM, THA)):
                with start('notices', 'exchange', '--now', '--profile', self.net.profile(sender, 'registrar')) as exchange:
                    time.sleep(chance.uniform(0.3, 1.2) * usual)
                    exchange.kill()
                self.move(sender, receiver)
        self.office(THA, 'notices', 'exchange', '--now')
        self.move(THA, VNM)
        self.office(VNM, 'notices', 'exchange')
        self.carry(VNM, THA)
        self.assertEqual((len(self.waiting()), self.outgoing()), (count, []))

    def test_services_repeat_a_notice_until_it_is_answered(self):
        (self.net.folder / 'token').write_text(self.must(VNM, 'clerk', 'token', 'thailand', '--may', 'notice')['token'])
        terms = ['--send=death', '--country=VNM', '--token-file', self.net.folder / 'token']
        home = Served(self.net.profile(VNM, 'registrar'))
        self.agree(THA, VNM, *terms, '--url', home.url)
        home.end()
        self.add(THA, 'death', 'D1')
        self.release('D1', STATEMENT)
        self.assertEqual((self.office(THA, 'notices', 'exchange').code, self.outgoing()), (3, [('on_its_way', 'new')]))

        home = Served(self.net.profile(VNM, 'registrar'))
        self.addCleanup(home.end)
        self.agree(THA, VNM, *terms, '--url', home.url)
        self.assertEqual(self.must(THA, 'notices', 'exchange', '--now')['in'][0]['outcome'], 'answered')
        self.add(THA, 'death', 'D2', birth_date='1950-01-02')
        self.release('D2', STATEMENT)
        self.addCleanup(Served(self.net.profile(THA, 'registrar')).end)
        wait_until(lambda: not self.outgoing(), 'the answer')
        self.assertEqual(self.waiting(), [(1, 'new'), (2, 'new')])


if __name__ == '__main__':
    unittest.main()
