"""Stories about people who have no documents with them, with five agencies and nothing but the command line."""
import csv
import datetime
import json
import os
import shutil
import signal
import subprocess
import unittest

from network import BIN, ONE_NODE, SAMPLES, Network, Result, start, symbolon, wait_until, write_births

SAMPLE_OF = {'THA-DOPA': 'births_tha', 'BGD-ORG': 'births_bgd', 'PHL-PSA': 'identity_documents_phl', 'VNM-XNC': 'travel_documents_vnm',
        'UNHCR-REG': 'protection_status_unhcr'}
MALI = ('given_name=Mali', 'birth_date=1987', 'sex=F', 'birth_country=THA')


def permit(net, agency, *more):
    """Who may ask is for the agency to say."""
    net.must('member', 'lookup-keys', '--profile', net.profile(agency, 'registrar'), '--steward',
             net.path / agency / 'steward' / 'steward.toml', *more)
    net.settle()


def look(net, who, issuer, kind, by, *said):
    return symbolon('lookup', *said, '--issuer', issuer, '--type', kind, '--by', by, '--purpose', 'registration', '--linearizable',
                    '--profile', net.profile(who, 'verifier'))


def records_of(found):
    """{attestation number: status} of all that was found."""
    return {r['attestation_number']: r['status']['value'] for issuer in found.json['issuers'] for r in issuer['records']}


def zone(number, name='DOE<<JANE', state='VNM', days=400):
    """The two lines of a passport that expires in so many days."""
    def checked(field):
        return field + str(sum(int(c.replace('<', '0'), 36) * (7, 3, 1)[i % 3] for i, c in enumerate(field)) % 10)
    expiry = datetime.datetime.now(datetime.timezone.utc) + datetime.timedelta(days)
    number, born, rest = checked(number.ljust(9, '<')), checked('800102'), checked(f'{expiry:%y%m%d}') + checked('<' * 14)
    return f'P<{state}{name}'.ljust(44, '<') + f'\n{number}{state}{born}F{rest}{checked(number + born + rest)[-1]}'


PASSPORT_MAPPING = """version = 1
record_type = "travel_document"
record_version = 1
[fields]
mrz = { column = "zone" }
family_name = { const = "Doe" }
family_name_latin = { const = "Doe" }
sex = { const = "F" }
expiry_date = { column = "expiry", format = "MRZ" }
""" + ''.join(f'{name} = {{ from = "mrz" }}\n' for name in ('mrz_format', 'document_code', 'issuing_state', 'document_number'))


class Lookup(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.net = Network()
        cls.net.__enter__()
        cls.addClassCleanup(cls.net.__exit__)
        for agency, sample in SAMPLE_OF.items():
            permit(cls.net, agency, '--budget', 'all:all:all:registration:200')
            done = cls.net.publish_sample(agency, sample)
            assert done.code == 0, done.out + done.err
        cls.net.settle()
        for agency in SAMPLE_OF:
            asked = symbolon('journal', 'show', '--profile', cls.net.profile(agency, 'auditor'))
            assert asked.json['rows'] == [], 'a host that gives a refugee a paper asks nobody: ' + asked.out

    def journal(self, agency, *more, command='show'):
        return symbolon('journal', command, *more, '--profile', self.net.profile(agency, 'auditor'))

    def test_a_child_without_papers(self):
        asked = ['--issuer', 'BGD-ORG', '--type', 'birth', '--purpose', 'registration', '--profile',
                 self.net.profile('UNHCR-REG', 'verifier')]
        # Typed, and so nobody else on the machine can see it.
        typed = 'given_name=Mohammed Alam\nbirth_date=2018-02-09\nsex=M\nbirth_subdivision=BD-11\n'
        found = subprocess.run([BIN / 'symbolon', '--json', 'lookup', *asked], input=typed.encode(), capture_output=True, check=False)
        self.assertEqual(found.returncode, 0, found.stdout + found.stderr)
        self.assertIn(b'"found":"one"', found.stdout)
        self.assertIn(b'"left_today":199', found.stdout)
        self.assertNotIn(b'MOHAMMED', found.stdout.upper())
        wrong = symbolon('lookup', *typed.replace('Alam', 'Alan').splitlines(), '--exact', *asked)
        self.assertEqual((wrong.code, wrong.json['found']), (1, 'nobody'), wrong.out)
        heard = symbolon('lookup', *typed.replace('Mohammed', 'Muhamad').splitlines(), '--by', 'strict,heard', *asked)
        self.assertEqual(heard.code, 0, heard.out)
        self.assertTrue(heard.json['issuers'][0]['sibling_may_match'])
        row = next(r for r in self.journal('BGD-ORG').json['rows'] if (r['agency'], r['look_up']) == ('UNHCR-REG', 'birth:strict'))
        self.assertEqual((row['purpose'], row['look_up'], row['asked']), ('registration', 'birth:strict', 3))
        # What the issuer has not permitted is refused, and the desk is not told that there is nobody.
        other = symbolon('lookup', *typed.splitlines(), *[a if a != 'registration' else 'curiosity' for a in asked])
        self.assertEqual((other.code, other.json['found']), (3, 'not_answered'), other.out)

        # The issuer knows whose tags they are, and others could tell it. So only the own agency's node is asked who has them.
        own = self.net.profile('UNHCR-REG', 'verifier')
        foreign = own.with_name('foreign.toml')
        for node in ('BGD-ORG-1', 'PHL-PSA-1'):
            foreign.write_text(f'node = "{node}"\n' + own.read_text())
            told = symbolon('lookup', *typed.splitlines(), *asked[:-1], foreign)
            self.assertEqual(told.code, 2, told.out)
            self.assertIn('could learn for whom', told.out)

    def test_a_child_who_knows_no_family_name_is_found_by_its_parents(self):
        permit(self.net, 'PHL-PSA', '--add', 'birth:parents', '--budget', 'UNHCR-REG:birth:parents:registration:20')
        child = {'given_name': 'Mercy', 'birth_date': '2020', 'mother_family_name': 'Akinyi', 'mother_given_name': 'Grace',
                 'father_family_name': 'Otieno', 'father_given_name': 'Paul'}
        file = self.net.folder / 'child.json'
        file.write_text(json.dumps({**child, 'birth_date': '2020-03-04', 'family_name': 'Otieno', 'sex': 'F',
                                    'registration_number': 'P-1', 'registration_date': '2020-03-10'}))
        self.net.must('records', 'add', file, '--type', 'birth', '--keep-years', '100', '--yes',
                      '--profile', self.net.profile('PHL-PSA', 'registrar'))
        found = look(self.net, 'UNHCR-REG', 'PHL-PSA', 'birth', 'parents', *(f'{name}={value}' for name, value in child.items()))
        self.assertEqual(found.json['found'], 'one', found.out)

    def test_a_stateless_person_whose_birthday_is_unknown(self):
        too_little = look(self.net, 'PHL-PSA', 'THA-DOPA', 'birth', 'strict', *MALI)
        self.assertEqual(too_little.code, 2, too_little.out)
        guess = look(self.net, 'PHL-PSA', 'THA-DOPA', 'birth', 'no_place', *MALI, 'birth_date=1987-05-12')
        self.assertEqual(guess.json['found'], 'nobody', guess.out)
        self.assertEqual(look(self.net, 'PHL-PSA', 'THA-DOPA', 'birth', 'birth_year_only', *MALI).code, 3, 'it is off')
        for agency, kind in (('THA-DOPA', 'birth'), ('UNHCR-REG', 'protection_status')):
            permit(self.net, agency, '--add', f'{kind}:birth_year_only', '--budget', f'PHL-PSA:{kind}:birth_year_only:registration:5')
            tagged = self.net.records(agency, 'tag')
            self.assertGreater(tagged.json['tagged'], 0, tagged.out)
            found = look(self.net, 'PHL-PSA', agency, kind, 'birth_year_only', *MALI)
            self.assertEqual((found.code, len(records_of(found))), (0, 1), found.out)
            self.assertEqual(self.net.records(agency, 'tag').json['tagged'], 0)

    def test_ten_thousand_visas_in_one_night(self):
        permit(self.net, 'VNM-XNC', '--budget', 'PHL-PSA:travel_document:document:visa:30')
        table, answers = self.net.folder / 'applications.csv', self.net.folder / 'answers.csv'
        with (SAMPLES / 'travel_documents_vnm.csv').open(encoding='utf-8-sig', newline='') as source:
            numbers = [row['so_ho_chieu'] for row in csv.DictReader(source)][2:]
        rows = [f'VNM,{number}' for number in numbers + [f'X8{i:06}' for i in range(72)]]
        table.write_text('\n'.join(['issuing_state,document_number', *rows, 'VNM,', 'Atlantis,X9007001']) + '\n')
        command = ('lookup', '--table', table, '--answers', answers, '--issuer', 'VNM-XNC', '--type', 'travel_document', '--by',
                   'document', '--purpose', 'visa', '--profile', self.net.profile('PHL-PSA', 'verifier'))
        reissued = self.net.records('VNM-XNC', 'reissue', numbers[3], '--yes').json['attestation_number']
        self.net.settle()
        asking = start(*command)
        wait_until(lambda: asking.poll() is not None or answers.exists(), 'the first answers are there')
        asking.send_signal(signal.SIGKILL)
        asking.communicate()
        again = symbolon(*command)  # the budget ends before the table does
        self.assertEqual(again.code, 3, again.out)
        done = again.json['before'] + again.json['one'] + again.json['other'] + again.json['bad']
        self.assertEqual(done + again.json['not_answered'], 82)
        asked = sum(r['asked'] for r in self.journal('VNM-XNC').json['rows'] if r['purpose'] == 'visa')
        self.assertLessEqual(asked, 30)
        permit(self.net, 'VNM-XNC', '--budget', 'PHL-PSA:travel_document:document:visa:5000')
        self.assertEqual(symbolon(*command).code, 0)
        with answers.open(newline='') as file:
            of = {int(row['line']): row['answer'] for row in csv.DictReader(file)}
        self.assertEqual([of[i] for i in range(2, 10)], ['one'] * 8)
        self.assertIn(f'\n5,one,{reissued}\n', answers.read_text())
        self.assertEqual([of[10], of[81], of[82], of[83]], ['nobody', 'nobody', 'bad_line', 'bad_line'])
        total = sum(r['asked'] for r in self.journal('VNM-XNC').json['rows'] if r['purpose'] == 'visa')
        self.assertLessEqual(total, 80 + 64, 'what had an answer was not asked again')
        # The next night's table has other people in the same lines.
        before = answers.read_bytes()
        table.write_text('\n'.join([rows[0], *reversed(rows)]) + '\n')
        other = symbolon(*command)
        self.assertEqual((other.code, answers.read_bytes()), (2, before), other.out)
        # Others have sent a code. These are checked in the same night.
        codes = self.net.folder / 'codes.txt'
        codes.write_text(''.join(self.net.present('VNM-XNC', number, 'document_number').read_text() for number in numbers[:3]))
        checked = symbolon('verify', codes, '--lines', '--profile', self.net.profile('PHL-PSA', 'verifier'))
        self.assertEqual([o['answer'] for o in checked.objects], ['verified'] * 3, checked.out)

    def test_a_stolen_passport(self):
        passport = ('issuing_state=VNM', 'document_number=X9014002')
        shown = self.net.present('VNM-XNC', 'X9014002', 'document_number', '--offline')
        trust = self.net.folder / 'trust.json'
        self.net.must('member', 'trust', '--profile', self.net.profile('PHL-PSA', 'verifier'), '--out', trust)
        valid = look(self.net, 'PHL-PSA', 'VNM-XNC', 'travel_document', 'document', *passport)
        self.assertEqual(valid.code, 0, valid.out)
        for command, code, status in (('suspend', 1, 'suspended'), ('reinstate', 0, 'valid'), ('revoke', 1, 'revoked')):
            done = self.net.records('VNM-XNC', command, 'X9014002', '--yes')
            self.assertEqual(done.code, 0, done.out)
            now = look(self.net, 'THA-DOPA', 'VNM-XNC', 'travel_document', 'document', *passport)
            self.assertEqual((now.code, list(records_of(now).values())), (code, [status]), now.out)
        # A post without a network cannot know, and says how old its knowledge is.
        offline = symbolon('verify', shown, '--offline', '--trust', trust)
        self.assertEqual((offline.json['answer'], offline.json['status']['value']), ('verified', 'valid'), offline.out)
        self.assertEqual(symbolon('verify', shown, '--offline', '--trust', trust, '--max-age', 0).json['reason'], 'too_old')

    def test_passports_at_a_border(self):
        net, verifier = self.net, self.net.profile('THA-DOPA', 'verifier')
        table, mapping, shown = (net.folder / name for name in ('zones.csv', 'zones.toml', 'zones.txt'))
        mapping.write_text(PASSPORT_MAPPING)

        def publish(*zones):
            table.write_text('zone,expiry\n' + ''.join(f'{z.replace(chr(10), " ")},{z[66:72]}\n' for z in zones))
            done = net.publish('VNM-XNC', table, mapping, '--correct', '--yes')
            self.assertEqual(done.code, 0, done.out)

        def check(text, *more):
            shown.write_text(text)
            said = symbolon('verify', shown, '--linearizable', '--profile', verifier, *more)
            return said.code, said.json['passport']['outcome'], said.json['passport']['why']

        # The office has published before there was a key for zones.
        permit(net, 'VNM-XNC', '--remove', 'travel_document:zone')
        good, stolen, expired, mistyped, thai = zone('B1'), zone('B2'), zone('B3', days=-2), zone('B4', 'DOE<<JANA'), zone('B5', state='THA')
        publish(good, stolen, expired, mistyped, thai)
        self.assertEqual(check(good), (3, 'not_asked', 'not_permitted'))
        self.assertEqual(check(good, '--purpose', 'registration'), (3, 'number_only', 'no_key'))
        permit(net, 'VNM-XNC', '--add', 'travel_document:zone', '--budget', 'all:travel_document:all:border:11')
        self.assertEqual(check(good), (3, 'number_only', 'not_searchable'))
        net.records('VNM-XNC', 'tag')
        self.assertEqual(check(good), (0, 'valid', ''))
        self.assertEqual(check(expired), (4, 'expired', ''))
        publish(zone('B4'))
        net.records('VNM-XNC', 'reissue', 'B1', '--yes')
        net.records('VNM-XNC', 'revoke', 'B2', '--yes')
        self.assertEqual(check(stolen), (1, 'revoked', ''))
        self.assertEqual(check(mistyped), (3, 'number_only', 'zone_revoked'))
        self.assertEqual(check(thai), (3, 'not_asked', 'no_office'), 'Viet Nam does not speak for Thailand')

        # A reader types line after line, and loses one.
        typed = '\n'.join([good, good[:44], zone('B4'), zone('B9'), zone('C01X00T47', state='D<<'), ''])
        reasons = ['accepted', 'bad_zone', 'accepted', 'not_registered', 'state_no_member']
        read = subprocess.run([BIN / 'symbolon', '--json', 'verify', '-', '--profile', verifier], input=typed.replace('\n', '\r').encode(),
                              capture_output=True, check=False)
        self.assertEqual([o['reason'] for o in Result(read.returncode, read.stdout.decode(), '').objects], reasons)
        shown.write_text(typed)
        self.assertEqual([o['reason'] for o in symbolon('verify', shown, '--lines', '--profile', verifier).objects], reasons)
        self.assertEqual(check(good), (3, 'number_only', 'budget_used_up'))
        asked = {r['look_up']: r['asked'] for r in self.journal('VNM-XNC').json['rows'] if r['purpose'] == 'border'}
        self.assertEqual(asked, {'travel_document:zone': 11, 'travel_document:document': 6})

        foreign = verifier.with_name('foreign.toml')
        foreign.write_text('node = "VNM-XNC-1"\n' + verifier.read_text())
        self.assertEqual(symbolon('verify', shown, '--profile', foreign).json['passport']['why'], 'no_own_node')
        offline = symbolon('verify', shown, '--offline', '--trust', net.path / 'trust.json')
        self.assertEqual((offline.code, offline.json['passport']['why']), (3, 'offline'), offline.out)

    def test_one_of_two_family_names_is_enough_and_publishing_warns_of_a_missing_province(self):
        table, mapping = write_births(self.net.folder, 2, first=7000)
        rows = table.read_text().replace('Family,Given', 'Peña de la Cruz,Lucía', 1).replace('Family,Given', 'Soto,Ana', 1)
        table.write_text(rows)
        born = [row.split(',')[5] for row in rows.splitlines()[1:]]
        done = self.net.publish('THA-DOPA', table, mapping)
        self.assertEqual({way['by']: way['missing'] for way in done.json['unsearchable'] if way['by'] != 'birth_year_only'},
                         {'strict': ['birth_subdivision'], 'heard': ['birth_subdivision'], 'short_name': ['birth_country']}, done.out)
        for family, given, day, found in (('Peña', 'Lucía', born[0], 'one'), ('de la Cruz', 'Lucía', born[0], 'one'),
                                          ('Peña López', 'Lucía', born[0], 'nobody'), ('Ruiz Soto', 'Ana', born[1], 'one')):
            said = look(self.net, 'BGD-ORG', 'THA-DOPA', 'birth', 'no_place,one_family_name', f'family_name={family}',
                        f'given_name={given}', f'birth_date={day}', 'sex=F')
            self.assertEqual(said.json['found'], found, said.out)
            self.assertEqual(said.json['issuers'][0].get('by'), 'one_family_name' if found == 'one' else None)

    def test_further_spellings_are_counted_and_come_after_all_rows_within_a_quarter_of_the_quota(self):
        register, mapping = write_births(self.net.folder, 1, first=7100)
        register.write_text(register.read_text().replace('Family,Given', 'Böll,Irene'))
        born = register.read_text().splitlines()[1].split(',')[5]
        self.assertEqual(self.net.publish('THA-DOPA', register, mapping).code, 0)
        permit(self.net, 'THA-DOPA', '--budget', 'BGD-ORG:birth:no_place:school:292')
        table = self.net.folder / 'pupils.csv'
        names = ['سالم,نور', 'Bull,Irene'] + ['Boll,Irene'] * 3 + ['Böll,Irene'] * 65
        table.write_text('family_name,given_name,birth_date,sex\n' + ''.join(f'{name},{born},F\n' for name in names))
        done = symbolon('lookup', '--table', table, '--answers', table.with_suffix('.answers'), '--issuer=THA-DOPA', '--type=birth',
                        '--by=no_place', '--purpose=school', '--linearizable', '--profile', self.net.profile('BGD-ORG', 'verifier'))
        expected = {'totals': {'nobody': 3, 'one': 67}, 'one': 67, 'other': 3, 'not_answered': 0, 'queries': 73,
                    'further_queries': 3, 'respelled': [4, 5], 'spellings_left_out': [6],
                    'transliterated': [{'line': 2, 'asked_as': 'SALM, NWR'}], 'sibling_may_match': True}
        self.assertEqual({key: done.json.get(key) for key in expected}, expected, done.out)
        self.assertEqual([r['asked'] for r in self.journal('THA-DOPA').json['rows'] if r['purpose'] == 'school'], [73])
        single = symbolon('lookup', 'family_name=Boll', 'given_name=Irene', f'birth_date={born}', 'sex=F', '--issuer=THA-DOPA',
                          '--type=birth', '--by=no_place', '--purpose=school', '--profile', self.net.profile('BGD-ORG', 'verifier'))
        self.assertIn('Other spellings were not tried', single.json['warnings'][0])

    def test_old_and_new_certificates_are_found_by_the_same_words(self):
        rahman = ('family_name=Rahman', 'birth_date=2023-08-05', 'sex=F')
        before = records_of(look(self.net, 'PHL-PSA', 'BGD-ORG', 'birth', 'no_place', *rahman, 'given_name=Ayesha Siddika'))
        self.net.records('BGD-ORG', 'correct', '20239913999000001', '--set', 'given_name_latin=TANVIR', '--yes')
        old = look(self.net, 'PHL-PSA', 'BGD-ORG', 'birth', 'no_place', *rahman, 'given_name=Ayesha Siddika')
        self.assertEqual((old.code, records_of(old)), (1, dict.fromkeys(before, 'revoked')), old.out)
        self.assertEqual(old.json['issuers'][0]['records'][0]['reason'], 'replaced')
        new = look(self.net, 'PHL-PSA', 'BGD-ORG', 'birth', 'no_place', *rahman, 'given_name=Tanvir')
        self.assertEqual((new.code, list(records_of(new).values())), (0, ['valid']), new.out)

        maria = ('family_name=Dela Cruz', 'given_name=Maria Niña', 'birth_date=1994-09-17', 'sex=F')
        self.net.records('PHL-PSA', 'reissue', '9999-0001-2258-0037', '--yes')
        both = look(self.net, 'THA-DOPA', 'PHL-PSA', 'identity_document', 'no_place', *maria)
        self.assertEqual((both.code, sorted(records_of(both).values())), (0, ['revoked', 'valid']), both.out)

    def test_a_child_who_was_registered_twice(self):
        lines = (SAMPLES / 'births_tha.csv').read_text(encoding='utf-8-sig').splitlines()
        mapping = SAMPLES / 'births_tha.mapping.toml'

        def publish(day, *rows):
            file = self.net.folder / f'{day}.csv'
            file.write_text('\n'.join([lines[0], *(lines[row] for row in rows)]) + '\n', encoding='utf-8-sig')
            done = self.net.publish('PHL-PSA', file, mapping)
            self.assertEqual(done.code, 0, done.out)
            return [row['line'] for row in done.json['twice']]

        self.assertEqual(publish('monday', 2, 13), [])
        self.assertEqual(publish('tuesday', 3, 14), [3], 'twins have other names')
        child = ('family_name=Panyadee', 'given_name=Natdanai', 'birth_date=2024-06-21', 'sex=M')
        found = look(self.net, 'THA-DOPA', 'PHL-PSA', 'birth', 'no_place', *child)
        self.assertEqual((found.code, list(records_of(found).values())), (4, ['valid', 'valid']), 'nothing was revoked by itself')
        self.net.records('PHL-PSA', 'revoke', '957-2567-00014', '--yes')
        self.assertEqual(look(self.net, 'THA-DOPA', 'PHL-PSA', 'birth', 'no_place', *child).code, 0)
        # Several issuers at once: both have registered him.
        self.assertEqual(look(self.net, 'THA-DOPA', 'PHL-PSA,THA-DOPA', 'birth', 'no_place', *child).code, 4)

    def test_who_has_asked_so_much(self):
        permit(self.net, 'BGD-ORG', '--add', 'birth:birth_year_only', '--budget', 'VNM-XNC:birth:birth_year_only:visa:1000')
        table = self.net.folder / 'curious.csv'
        people = [f'Khatun,{name},{year},F,BGD' for name in ('Ayesha', 'Nusrat', 'Fatema') for year in range(1930, 2020)]
        table.write_text('\n'.join(['family_name,given_name,birth_date,sex,birth_country', *people]) + '\n')
        self.net.must('lookup', '--table', table, '--answers', self.net.folder / 'curious-answers.csv', '--issuer', 'BGD-ORG', '--type',
                      'birth', '--by', 'birth_year_only', '--purpose', 'visa', '--linearizable', '--exact',
                      '--profile', self.net.profile('VNM-XNC', 'verifier'))
        rows = self.journal('BGD-ORG').json['rows']
        self.assertEqual((rows[0]['agency'], rows[0]['look_up'], rows[0]['asked']), ('VNM-XNC', 'birth:birth_year_only', len(people)))
        self.assertEqual(symbolon('journal', 'show', '--profile', self.net.profile('THA-DOPA', 'auditor'), '--node', 'BGD-ORG-1').code, 3,
                         'it is for auditors of the agency')

        folder, trust = self.net.folder / 'journal', self.net.folder / 'trust.json'
        self.assertEqual(self.journal('BGD-ORG', '--out', folder, command='export').code, 0)
        self.net.must('member', 'trust', '--profile', self.net.profile('PHL-PSA', 'verifier'), '--out', trust)
        kept = self.net.path / 'VNM-XNC' / 'verifier' / 'client.toml.journals' / 'BGD-ORG-1'
        check = ('journal', 'verify', folder, '--trust', trust, '--head', kept)
        self.assertEqual(symbolon(*check).code, 0, symbolon(*check).out)
        day = next(file for file in folder.iterdir() if file.name != 'head')
        lines = day.read_bytes().splitlines(keepends=True)
        day.write_bytes(b''.join(lines[:2] + lines[3:]))
        removed = symbolon(*check)
        self.assertEqual((removed.code, removed.json['finding']), (1, 'line 2 of the journal is missing'), removed.out)
        day.write_bytes(b''.join(lines[:-1]))
        self.assertEqual(symbolon(*check).code, 1)


class Certificates(unittest.TestCase):
    def test_the_answers_say_no_more_than_was_checked(self):
        net = self.enterContext(Network(ONE_NODE))
        permit(net, 'THA-DOPA', '--add', 'birth:certificate', '--budget', 'all:birth:certificate:registration:100')
        register, mapping = write_births(net.folder, 2)
        self.assertEqual(net.publish('THA-DOPA', register, mapping).code, 0)
        first, second = ((row[0], row[5]) for row in csv.reader(register.read_text().splitlines()[1:]))
        net.records('THA-DOPA', 'revoke', second[0], '--yes')

        def said(*more):
            return subprocess.run([BIN / 'symbolon', 'lookup', *more, '--issuer=THA-DOPA', '--type=birth', '--by=certificate',
                                   '--purpose=registration', '--linearizable', '--profile', net.profile('THA-DOPA', 'verifier')],
                                  stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, check=False).stdout

        one = said(f'registration_number={first[0][:3]}/{first[0][3:]}', 'family_name=Family', 'given_name=Given',
                   f'birth_date={first[1]}', 'sex=M')
        self.assertRegex(one, r'(?s)CONFIRMED.*apart from separators and leading zeros.*NOT CHECKED: sex,')
        table = net.folder / 'papers.csv'
        table.write_text('registration_number,birth_date,family_name,given_name\n' + ''.join(
            f'{number},{born},Family,Given\n' for number, born in (first, second, ('7', '2026-02-30'), ('8', first[1]))))
        for _ in range(2):
            self.assertRegex(said('--table', table, '--answers', net.folder / 'answers.csv'),
                             r'1 of 4 people have one valid.*\n✗ found, but not valid.*: 1\n. not found: 1\n'
                             r'.*\n +line 4: birth_date: There is no such day')


class NewKeys(unittest.TestCase):
    def test_the_seed_of_an_agency_is_replaced_while_look_ups_go_on(self):
        with Network(ONE_NODE) as net:
            agency = net.path / 'THA-DOPA'
            permit(net, 'THA-DOPA', '--budget', 'all:all:all:registration:100')
            table, mapping = write_births(net.folder, 3)
            self.assertEqual(net.publish('THA-DOPA', table, mapping).code, 0)
            # Three people with the same names were born on three days.
            person = ('family_name=Family', 'given_name=Given', 'sex=F', 'birth_date=2023-01-02')

            def found():
                return look(net, 'THA-DOPA', 'THA-DOPA', 'birth', 'no_place', *person).code

            self.assertEqual(found(), 0)
            old = (agency / 'registrar' / 'lookup.seed').read_bytes()
            rotate = ('member', 'lookup-keys', '--next-epoch', '--profile', net.profile('THA-DOPA', 'registrar'))
            price = symbolon(*rotate, '--check').json['rotation']
            self.assertEqual([price[name] for name in ('records', 'batches', 'tags')], [3, 1, 24])
            self.assertEqual((agency / 'registrar' / 'lookup.seed').read_bytes(), old)
            rotated = symbolon(*rotate, '--steward', agency / 'steward' / 'steward.toml')
            self.assertEqual((rotated.code, rotated.json['rotation']['disk_bytes']), (0, price['disk_bytes']))
            net.settle()
            self.assertEqual(found(), 0, 'the node has only the old seed, and that is enough')
            net.must('network', 'down', net.path)
            shutil.copy(agency / 'registrar' / 'lookup.seed', agency / 'node' / 'lookup.seed')
            net.must('network', 'up', net.path)
            registrar = agency / 'registrar' / 'client.toml'
            of_another_clerk = registrar.read_text()
            net.must('member', 'renew-key', '--profile', registrar, '--steward', agency / 'steward' / 'steward.toml')
            registrar.write_text(of_another_clerk)
            tagged = net.records('THA-DOPA', 'tag')
            self.assertEqual(tagged.json.get('tagged'), 3, tagged.out)
            permit(net, 'THA-DOPA', '--end-old')
            self.assertNotIn(old, (agency / 'registrar' / 'lookup.seed').read_bytes())
            self.assertEqual(found(), 0)
            self.assertEqual(os.stat(agency / 'registrar' / 'lookup.seed').st_mode & 0o777, 0o600)
            # A hundred namesakes of one day, more than a node shows.
            table, mapping = write_births(net.folder, 2800, first=10)
            table.write_text(''.join(table.read_text().splitlines(keepends=True)[::28]))
            self.assertEqual(net.publish('THA-DOPA', table, mapping).code, 0)
            self.assertEqual(net.records('THA-DOPA', 'tag').json['tagged'], 0)


if __name__ == '__main__':
    unittest.main()
