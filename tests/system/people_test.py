"""Records of one person find each other, and a new one waits for a clerk if it would undo a decision."""
import csv
import itertools
import json
import unittest

from network import Network, symbolon
from postgres import Postgres

LOCAL, NATIONAL = 'PHL-PSA', 'THA-DOPA'
PLAN = 'origin = "people.symbolon.example"\n' + ''.join(
    f'[[agency]]\nid = "{agency}"\nname = "{agency}"\nissues = ["birth", "death", "marriage", "identity_document"]\n'
    'clients = ["registrar", "verifier", "auditor", "operator"]\n' for agency in (LOCAL, NATIONAL, 'VNM-XNC'))
CARD, WAITS = 'identity_document', ['needs_decision']
NUMBERS = itertools.count(1000)


def record(kind, name, **more):
    family, given = name.split(', ')
    number = f'R{next(NUMBERS)}'
    own = {'registration_number': number, 'registration_date': '2024-03-01'}
    if kind == 'death':
        own['death_date'] = '2024-02-20'
    if kind == CARD:
        own = {'document_number': number, 'document_kind': 'national_id', 'issuing_country': 'PHL', 'issue_date': '2020-01-10',
               'expiry_date': '2040-01-10'}
    return {'family_name': family, 'given_name': given, 'birth_date': '1961-05-07', 'sex': 'F', **own, **more}


def strangers(kind):
    """So many that the rows after them are compared in the quick way."""
    return [record(kind, 'Stranger, Any', birth_date=f'{1900 + i}-01-01') for i in range(101)]


class People(unittest.TestCase):
    agency = LOCAL

    @classmethod
    def setUpClass(cls):
        cls.net = cls.enterClassContext(Network(PLAN))

    def office(self, *arguments):
        return symbolon(*arguments, '--profile', self.net.profile(self.agency, 'registrar'))

    def must(self, *arguments):
        return self.net.must(*arguments, '--profile', self.net.profile(self.agency, 'registrar'))

    def file(self, name, text):
        (self.net.folder / name).write_text(text)
        return self.net.folder / name

    def give(self, kind, values, *options):
        file = self.file('record.json', json.dumps(values))
        return self.office('records', 'add', file, '--type', kind, '--keep-years=100', '--yes', *options).json

    def add(self, kind, name, *options, **more):
        added = self.give(kind, record(kind, name, **more), *options)
        self.assertTrue(added['ok'], added)
        return added['attestation_number']

    def problems(self, kind, name, *options, **more):
        reply = self.give(kind, record(kind, name, **more), *options)
        return [one['reason'] for one in reply['refusals'] or reply['warnings']]

    def change(self, act, attestation, *options):
        return self.must('records', act, '--attestation', attestation, '--yes', *options)['attestation_number']

    def publish(self, kind, rows, *options):
        with (table := self.net.folder / 'table.csv').open('w') as out:
            csv.writer(out).writerows([rows[0].keys(), *(row.values() for row in rows)])
        mapping = f'version = 1\nrecord_type = "{kind}"\nkeep_years = 100\n[fields]\n'
        mapping += ''.join(f'{name} = {{ column = "{name}" }}\n' for name in rows[0] if name != 'state')
        if 'state' in rows[0]:
            mapping += '[status.state]\nok = "valid"\nvoid = "revoked"\nheld = "suspended"\n'
        return self.office('publish', table, '--mapping', self.file('table.toml', mapping), '--yes', *options).json

    def held_rows(self, kind, rows, *options):
        return [(one['reason'], one['rows']) for one in self.publish(kind, rows, *options)['sums']]

    def notices(self):
        return {one['attributes']['family_name']: one['notice'] for one in self.must('notices', 'list')['notices']}

    def test_a_death_finds_its_birth_in_ordinary_spellings(self):
        names = {'Condori, Elsa': 'Condori Apaza, Elsa', 'Marchal, Irene': 'Marchal, Irene Anne Lise',
                 'Lattre, Aude': 'de Lattre, Aude', 'Ilagan, Luz': 'Ilagan-Cruz, Luz', 'Gunduz, Oznur': 'Gündüz, Öznur',
                 'Haddad, Yousra': 'Haddad, Yusra', 'Peres, Celia': 'Perez, Celia'}
        dates = {'Abad, Nora': '1961-07-05', 'Bello, Rita': '1961-XX-XX', 'Cano, Pilar': ''}
        self.publish('birth', [record('birth', name) for name in [*names, *dates]])
        deaths = [record('death', name, birth_date=dates.get(name, '1961-05-07')) for name in [*names.values(), *dates]]
        before = self.notices()
        self.publish('death', [*deaths, record('death', 'Unrelated, Olga')])
        self.assertEqual(self.notices().keys() - before.keys(), {one['family_name'] for one in deaths})

    def test_registering_anew_after_an_error_waits_only_if_more_stands_against_it(self):
        births = {name: self.add('birth', f'{name}, Odile') for name in ('Plain', 'Suspected', 'Forger', 'Unexplained')}
        self.change('suspend', births['Suspected'], '--ground=fraud')
        self.change('revoke', self.add(CARD, 'Forger, Odile'), '--ground=fraud')
        self.change('revoke', self.add(CARD, 'Plain, Odile'), '--ground=lost')
        self.change('suspend', births['Unexplained'], '--ground=error')
        self.change('revoke', births['Unexplained'])
        for name in 'Plain', 'Suspected', 'Forger':
            self.change('revoke', births[name], '--ground=error')
        self.assertEqual({name: self.problems('birth', f'{name}, Odile', '--check') for name in births},
                         {**dict.fromkeys(births, WAITS), 'Plain': ['person_was_revoked']})
        old, anew = (record('birth', 'Retyped, Odile', state='ok') for _ in range(2))
        self.publish('birth', [old])
        self.assertEqual(self.held_rows('birth', [old | {'state': 'void'}, anew], '--ground=error'), [])

    def test_an_ended_birth_under_a_new_number_waits_until_a_clerk_decides(self):
        self.change('revoke', self.add('birth', 'Dizon, Marta'), '--ground=fraud')
        self.change('suspend', self.add('birth', 'Ebora, Lina'))
        renamed = self.change('correct', self.add('birth', 'Fajardo, Tess'), '--set=given_name=Victoria')
        self.change('revoke', renamed)
        rows = [record('birth', name) for name in ('Dizon Uy, Marta', 'Ebora, Lina', 'Fajardo, Tess', 'Dizon, Mirta')]
        self.assertEqual(self.held_rows('birth', strangers('birth') + rows, '--check'), [('needs_decision', 3)])
        self.assertEqual(self.publish('birth', rows, '--skip-bad')['attested'], 1)
        self.assertEqual(self.must('records', 'waiting')['refused'][0]['rows'], 3)
        for row, status in zip(rows, ('valid', 'suspended')):
            self.publish('birth', [row], '--decide', status)
            self.assertEqual(self.must('records', 'show', row['registration_number'])['status'], status)
        self.publish('birth', rows[2:], '--decide=revoked')
        again = self.publish('birth', rows)
        self.assertEqual((again['unchanged'], again['ended'], again['refused']), (3, 1, 0))

    def test_a_row_waits_for_an_ended_row_of_its_own_table(self):
        self.agency = 'VNM-XNC'  # It has no vault yet.
        states = {'Sison Go, Alma': 'ok', 'Sison, Alma': 'void', 'Tan, Bess': 'held', 'Tan Co, Bess': 'ok', 'Sison, Elma': 'ok'}
        rows = [record('birth', name, state=state) for name, state in states.items()]
        for options in ['--check'], ['--skip-bad']:
            self.assertEqual(self.held_rows('birth', rows, *options), [('needs_decision', 2)])
        self.assertEqual(self.publish('birth', rows, '--decide=valid', '--attest-revoked')['attested'], 2)
        self.assertEqual(self.held_rows('birth', rows), [])
        self.assertEqual(self.must('records', 'show', rows[0]['registration_number'])['status'], 'valid')
        ended, copy = (record(CARD, 'Uy, Cora', state=state) for state in ('void', 'ok'))
        self.assertEqual(self.held_rows(CARD, [copy, ended], '--check'), [('needs_decision', 1)])
        self.assertEqual(self.held_rows(CARD, [copy | {'issue_date': '2023-04-05'}, ended], '--check'), [])
        self.change('revoke', self.add(CARD, 'Uy, Cora', document_number=ended['document_number']), '--ground=lost')
        self.assertEqual(self.held_rows(CARD, [copy, ended]), [])

    def test_an_undone_record_holds_only_if_a_clerk_has_decided_on_it(self):
        wrong = [record('birth', name) for name in ('Vera, Dina', 'Yap, Edna')]
        publication = self.publish('birth', wrong)['publication']
        self.must('records', 'suspend', wrong[0]['registration_number'], '--yes')
        self.must('records', 'undo', publication, '--yes')
        rows = [*strangers('birth'), record('birth', 'Vera, Dina'), record('birth', 'Yap, Edna')]
        self.assertEqual(self.held_rows('birth', rows, '--check'), [('needs_decision', 1)])

    def test_a_correction_into_an_ended_identity_waits_but_not_that_of_a_survivor(self):
        self.change('revoke', self.add('birth', 'Galang, Sonia'))
        self.assertEqual(self.problems('birth', 'Galang, Sonya', '--check'), ['person_was_revoked'])
        other = self.add('birth', 'Galang, Bea')
        refused = self.office('records', 'correct', '--attestation', other, '--set=given_name=Sonia', '--yes')
        self.assertEqual(refused.json['error']['reason'], 'needs_decision')
        decided = self.change('correct', other, '--set=given_name=Sonia', '--decide=valid')
        self.change('correct', decided, '--set=birth_place=Cebu')
        survivor = self.add('birth', 'Hizon, Karla')
        self.change('revoke', self.add('birth', 'Hizon, Carla'), '--survivor', survivor)
        self.change('correct', survivor, '--set=given_name=Carla')
        self.assertEqual(self.problems('birth', 'Hizon, Carla', '--check'), WAITS)

    def test_a_document_waits_after_fraud_but_not_after_a_loss_or_its_expiry(self):
        for name, act, ground, expiry, expected in (
                ('Imperial, Dora', 'revoke', 'fraud', '2030-01-10', WAITS), ('Jalos, Eva', 'revoke', 'fraud', '2021-01-10', []),
                ('Katigbak, Fe', 'revoke', 'lost', '2030-01-10', []), ('Lim, Gina', 'suspend', 'lost', '2030-01-10', []),
                ('Manalo, Hilda', 'suspend', 'court_order', '2030-01-10', WAITS)):
            self.change(act, self.add(CARD, name, expiry_date=expiry), '--ground', ground)
            self.assertEqual(self.problems(CARD, name, '--check', issue_date='2024-09-01'), expected, name)

    def test_a_document_issued_after_a_confirmed_death_waits_also_under_the_married_name(self):
        birth = self.add('birth', 'Natividad, Ines')
        marriage = {'registration_number': 'M1', 'registration_date': '1990-06-01', 'marriage_date': '1990-06-01',
                    'party_1_family_name': 'Ocampo', 'party_1_given_name': 'Raul', 'party_1_sex': 'M',
                    'party_2_family_name': 'Natividad', 'party_2_given_name': 'Ines', 'party_2_sex': 'F',
                    'party_2_birth_date': '1961-05-07', 'party_2_family_name_after': 'Ocampo'}
        self.assertTrue(self.give('marriage', marriage)['ok'])
        self.add('death', 'Ocampo, Ines')
        self.must('notices', 'confirm', self.notices()['Ocampo'], '--attestation', birth, '--yes')
        self.assertEqual(self.problems(CARD, 'Ocampo, Ines', '--check'), [])
        late = record(CARD, 'Ocampo, Ines', issue_date='2024-09-01')
        self.assertEqual(self.held_rows(CARD, [*strangers(CARD), late], '--check'), [('needs_decision', 1)])
        self.assertFalse(self.give(CARD, late)['ok'])
        waiting = self.must('records', 'waiting')['refused'][0]
        self.assertEqual((waiting['name'], waiting['reason']), (CARD, 'needs_decision'))
        self.assertTrue(self.give(CARD, late, '--decide=valid')['is_new'])
        self.assertNotIn(waiting, self.must('records', 'waiting')['refused'])

    def test_a_confirmed_death_holds_after_the_birth_is_erased(self):
        birth = self.add('birth', 'Wenceslao, Pilar')
        self.add('death', 'Wenceslao, Pilar')
        self.must('notices', 'confirm', self.notices()['Wenceslao'], '--attestation', birth, '--yes')
        self.change('erase', birth)
        late = record(CARD, 'Wenceslao, Pilar', issue_date='2024-09-01')
        self.assertEqual(self.held_rows(CARD, [*strangers(CARD), late], '--check'), [('needs_decision', 1)])

    def test_an_undone_document_of_the_dead_waits_like_a_new_one(self):
        late = record(CARD, 'Xavier, Luz', issue_date='2024-09-01')
        wrong = self.publish(CARD, [late])['publication']
        card = self.must('records', 'show', late['document_number'])['attestation_number']
        self.add('death', 'Xavier, Luz')
        self.must('notices', 'confirm', self.notices()['Xavier'], '--attestation', card, '--yes')
        self.must('records', 'undo', wrong, '--yes')
        self.assertEqual(self.held_rows(CARD, [late], '--check'), [('needs_decision', 1)])

    def test_undoing_a_table_brings_no_held_record_back(self):
        rows = [record('birth', name) for name in ('Yulo, Carmen', 'Zamora, Belen', 'Zamora, Belen')]
        self.publish('birth', rows)
        wrong = self.publish('birth', [row | {'state': 'void'} for row in rows])['publication']
        self.change('revoke', self.add('birth', 'Yulo, Carmen', '--decide=valid'), '--ground=fraud')
        undone = self.office('records', 'undo', wrong, '--yes')
        self.assertCountEqual([one['act'] for one in undone.json['records']], ['held', 'restore', 'restore'])
        self.assertIn('--again --decide valid', undone.err)
        self.assertEqual(self.publish('birth', rows[:1], '--again', '--decide=valid')['attested'], 1)

    def test_a_restore_remembers_a_later_fraud(self):
        self.agency = 'VNM-XNC'
        people = {'revoke': ('Abad, Rosa', '5550001'), 'suspend': ('Bello, Nina', '5550002')}
        births = {act: self.add('birth', name, personal_number=number) for act, (name, number) in people.items()}
        cleared, duplicate, survivor = (self.add('birth', name) for name in ('Cano, Ida', 'Diaz, Eva', 'Diaz, Eva'))
        self.change('suspend', births['suspend'], '--ground=lost')
        backup = self.net.folder / 'backup', '--backup-passphrase-file', self.file('words', 'nobody will guess this')
        self.must('records', 'backup', '--out', *backup)
        births['revoke'] = self.change('correct', births['revoke'], '--set', 'birth_place=Hue')
        for act, birth in births.items():
            self.change(act, birth, '--ground=fraud')
        for act, ground in (('suspend', 'fraud'), ('reinstate', 'fraud'), ('suspend', 'lost')):
            self.change(act, cleared, '--ground', ground)
        self.change('revoke', duplicate, '--survivor', survivor)
        self.net.profile(self.agency, 'registrar').with_name('records.vault').unlink()
        self.must('records', 'restore', *backup)
        for hold in self.must('records', 'waiting', '--revoke-lost', '--yes')['held']:
            self.must('records', 'waiting', '--dismiss', hold['item'], '--yes')
        self.change('revoke', duplicate, '--survivor', survivor)
        for birth, is_forged in ((births['suspend'], True), (cleared, False)):
            self.assertEqual('fraud' in self.must('records', 'show', '--attestation', birth)['causes'], is_forged)
        for name, number in people.values():
            self.assertEqual(self.problems(CARD, name, '--check', personal_number=number), WAITS, name)

    def test_a_valid_record_in_another_spelling_is_listed_as_a_duplicate(self):
        self.add('birth', 'Pineda, Julia')
        self.assertEqual(self.problems('birth', 'Pineda Sy, Julia'), ['same_person'])
        pair = self.must('records', 'waiting')['duplicates'][0]['records']
        self.assertEqual([one['attributes']['family_name'] for one in pair], ['Pineda', 'Pineda Sy'])

    def test_only_its_owner_learns_of_a_match_with_a_restricted_record(self):
        self.agency = NATIONAL
        self.change('suspend', self.add('birth', 'Quirino, Lea'))
        self.must('records', 'migrate', '--to', Postgres(self).database(), '--yes')
        self.must('clerk', 'offices', self.file('offices.csv', 'code,name\nN,North\nS,South\n'))
        north, south = (('--clerk', code, '--clerk-passphrase-file', self.file(code, f'the words of {code}')) for code in 'NS')
        for _, code, _, words in (north, south):
            self.must('clerk', 'add', code, '--office', code, '--new-passphrase-file', words)
        rows = [*strangers('birth'), record('birth', 'de Quirino, Lea')]
        self.assertEqual(self.held_rows('birth', rows, '--check', *south), [('needs_decision', 1)])
        self.change('revoke', self.add('birth', 'Recto, Mila', '--restricted', *north), '--ground=fraud', *north)
        self.assertEqual(self.problems('birth', 'Recto, Mila', '--check', *north), WAITS)
        self.assertEqual(self.problems('birth', 'Recto, Mila', *south), [])
        self.assertEqual([len(self.must('records', 'waiting', *who)['duplicates']) for who in (south, north)], [0, 1])


if __name__ == '__main__':
    unittest.main()
