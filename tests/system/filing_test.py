"""Decisions stay with a record when its number or its office changes. The cases share a network, but no vault."""
import json
import pathlib
import sqlite3
import unittest

from network import ONE_NODE, Network, symbolon
from postgres import Postgres

AGENCY = 'THA-DOPA'
NAMES = ['Okoro', 'Lindqvist', 'Tanaka', 'Moreau', 'Castillo', 'Novak', 'Haddad', 'Fischer', 'Wanjiru', 'Petrov']
MAPPING = """version = 1
record_type = "birth"
keep_years = 100
[fields]
registration_number = { columns = %s }
registration_date = { column = "Day" }
birth_date = { column = "Day" }
family_name = { column = "Name" }
given_name = { column = "Given" }
sex = { const = "F" }
"""
YEARLY = ('Year', 'Number')


def births(year, places=range(5)):
    """The same five numbers in each year, for other children."""
    return [{'Year': year, 'Number': 501 + i, 'Serial': f'S{year % 100}7{i}', 'Day': f'{year}-03-1{i}',
             'Name': NAMES[year % 2 * 5 + i], 'Given': 'Mira'} for i in places]


def reasons(report):
    return {one['line']: one['reason'] for one in report['refusals']}


class Filing(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.net = cls.enterClassContext(Network(ONE_NODE.replace('"birth"', '"birth", "death"')))
        cls.vaults = 0

    def setUp(self):
        Filing.vaults += 1
        added = self.net.must('network', 'add-office', self.net.path, '--agency', AGENCY, f'--name=vault{self.vaults}')
        self.profile = pathlib.Path(added['profile'])

    def call(self, *arguments):
        return symbolon(*arguments, '--profile', self.profile).json

    def must(self, *arguments):
        return self.net.must(*arguments, '--profile', self.profile)

    def file(self, name, text):
        (self.net.folder / name).write_text(text)
        return self.net.folder / name

    def table(self, rows, by):
        text = ''.join(','.join(map(str, cells)) + '\n' for cells in [rows[0], *(row.values() for row in rows)])
        return self.file('births.csv', text), '--mapping', self.file('births.toml', MAPPING % json.dumps(by)), '--yes'

    def publish(self, rows, *more, by=('Number',)):
        return self.call('publish', *self.table(rows, by), *more)

    def renumber(self, rows, *more, by=YEARLY):
        return self.must('records', 'renumber', *self.table(rows, by), *more)

    def show(self, *words):
        return self.must('records', 'show', *words)

    def waiting(self, *more):
        return [(one['reason'], one['rows']) for one in self.must('records', 'waiting', *more)['refused']]

    def logged(self, act):
        return len(self.must('log', 'show', f'--act={act}')['lines'])

    def offices(self, *more):
        self.must('clerk', 'offices', self.file('offices.csv', 'code,name\nA,Hill\nB,River\nC,Harbour\n'), *more)

    def decide_about_five(self, *more):
        self.assertEqual(self.publish(births(2023), *more)['attested'], 5)
        for act in 'revoke 501 --ground=fraud', 'erase 502', 'suspend 503', 'correct 504 --set=given_name=Noor':
            self.must('records', *act.split(), '--yes', *more)

    def assert_nothing_returns(self, refusals, *more, by=('Number',)):
        report = self.publish(births(2023), '--correct', '--skip-bad', *more, by=by)
        self.assertEqual((report['attested'], report['unchanged'], reasons(report)), (0, 3, refusals))

    def test_an_undone_record_returns_under_its_printed_number(self):
        rows = births(2023, [0])
        publication = self.publish(rows)['publication']
        self.renumber(rows)
        self.must('records', 'suspend', '501', '--yes')
        self.must('records', 'undo', publication, '--yes')
        self.assertEqual((self.publish(rows)['attested'], self.show('501')['status']), (1, 'suspended'))

    def test_an_undone_record_returns_singly_after_a_renumbering(self):
        rows = births(2023, [0])
        publication = self.publish(rows)['publication']
        self.renumber(rows)
        self.must('records', 'undo', publication, '--yes')
        birth = {'registration_number': '501', 'registration_date': rows[0]['Day'], 'birth_date': rows[0]['Day'],
                 'family_name': rows[0]['Name'], 'given_name': 'Mira', 'sex': 'F'}
        file = self.file('birth.json', json.dumps(birth))
        added = self.must('records', 'add', file, '--type=birth', '--keep-years=100', '--yes')
        self.assertEqual(self.show('--attestation', added['attestation_number'])['status'], 'valid')

    def test_yearly_numbers_keep_each_history(self):
        self.decide_about_five()
        paper = self.show('505')['attestation_number']
        both = births(2023) + births(2024)
        preview = self.renumber(both, '--check')
        self.assertEqual((preview['renumbered'], preview['waiting'], preview['changes'][0]),
                         (4, 2, {'line': 2, 'before': '501', 'after': '2023-501'}))
        stopped = self.publish(both, '--skip-bad', '--decide=valid', by=YEARLY)
        self.assertEqual((stopped['ok'], stopped['attested'], reasons(stopped)), (False, 0, {2: 'new_numbering'}))
        self.assertIn('records renumber', stopped['sums'][0]['sentence'])

        self.assertEqual([self.renumber(rows)['renumbered'] for rows in (both[:1], both, both)], [1, 3, 0])
        self.assertEqual(self.logged('renumber'), 2)
        self.assert_nothing_returns({3: 'needs_decision'}, by=YEARLY)
        self.assertEqual(self.publish(births(2024), '--skip-bad', by=YEARLY)['attested'], 4)
        self.assertEqual(self.waiting(), [('', 1), ('', 1)])
        self.assertEqual(self.publish(births(2024, [1]), '--decide=valid', by=YEARLY)['attested'], 1)
        self.assert_nothing_returns({}, '--decide=revoked', by=YEARLY)
        self.assertEqual((self.publish(both, by=YEARLY)['unchanged'], self.waiting()), (8, []))
        self.assert_nothing_returns({})
        self.assertEqual([self.show(number)['attestation_number'] for number in ('505', '2023/505')], [paper, paper])
        self.assertIn('renumber', [line['act'] for line in self.show('505', '--history')['history']])

        self.must('records', 'reissue', '2023/505', '--yes')
        self.assert_nothing_returns({}, by=YEARLY)
        both[2]['Given'] = 'Myra'
        self.assertEqual(self.publish(both, '--correct', by=YEARLY)['still_suspended'], 1)
        self.must('records', 'erase', '2023/505', '--yes')
        self.assertEqual([self.publish(both[4:5], by=by)['attested'] for by in (YEARLY, ['Number'])], [0, 0])
        vault = sqlite3.connect(self.profile.with_name('records.vault'))
        self.addCleanup(vault.close)
        self.assertEqual(vault.execute('SELECT count(DISTINCT record) FROM filings').fetchall(), [(3,)])

    def test_numbers_from_another_column(self):
        self.decide_about_five()
        self.assertEqual(reasons(self.publish(births(2023), by=['Serial'])), {2: 'new_numbering'})
        rows = births(2023) + births(2024, [4])
        without_old = [row | {'Number': ''} for row in rows]
        self.assertEqual(self.renumber(without_old, '--check', by=['Serial'])['waiting'], 2)
        self.assertEqual(self.renumber(rows, by=['Serial'])['waiting'], 1)
        self.assert_nothing_returns({3: 'needs_decision'}, by=['Serial'])
        table = self.table(births(2023, [1]) + births(2024, [4]), ['Serial'])
        table[2].write_text(table[2].read_text() + '[status.Year]\n2023 = "revoked"\n2024 = "revoked"\n')
        self.assertEqual(self.must('publish', *table, '--attest-revoked')['revoked_attested'], 1)

    def test_new_numbers_may_overlap_the_old_ones(self):
        twins = [births(2023)[0] | {'Number': 501 + i, 'Given': name} for i, name in enumerate(['Mira', 'Noor'])]
        self.publish(twins)
        self.must('records', 'suspend', '501', '--yes')
        shifted = [row | {'Number': row['Number'] + 1} for row in twins]
        refused = self.call('records', 'renumber', *self.table(shifted[:1], ['Number']))
        self.assertEqual(refused['error']['reason'], 'number_taken')
        self.assertEqual(self.renumber(shifted, by=['Number'])['renumbered'], 2)
        self.assertEqual([self.publish(rows, '--correct')['unchanged'] for rows in (shifted, twins)], [2, 2])
        for act in 'revoke', 'erase':
            self.must('records', act, 'Mira', '--yes')
            self.assertEqual(self.call('records', act, '502', '--yes')['error']['reason'], 'ambiguous_number')
        self.assertEqual(self.show('503')['status'], 'valid')

    def test_a_repeated_command_reaches_nobody_else_after_a_hand_over(self):
        self.offices('--local-numbers=birth')
        self.publish(births(2023), '--office=A')
        self.publish(births(2024), '--office=B')
        acts = ('revoke', '501'), ('erase', '502')
        for act, number in acts:
            self.must('records', act, f'B:{number}', '--yes')
        for empty in ['--list', ''], ['--type', ''], ['--attestation', ''], ['']:
            refused = symbolon('records', 'hand-over', '--from=A', '--to=B', '--yes', *empty, '--profile', self.profile)
            self.assertIn('it is empty', refused.err)
        for command in ('records', 'erase'), ('notices', 'undo', '1'), ('notices', 'confirm', '1'):
            self.assertIn('it is empty', symbolon(*command, '--attestation', '', '--profile', self.profile).err)
        self.must('records', 'hand-over', '--from=A', '--to=B', '--yes')
        for act, number in acts:
            self.call('records', act, f'B:{number}', '--yes')
            self.assertEqual(self.call('records', act, number, '--yes', '--office=B')['error']['reason'], 'ambiguous_number')
        self.must('records', 'suspend', 'B:503', '--yes')
        self.assertEqual([self.show(number)['status'] for number in ('A:501', 'A:502', 'B:A-503', 'B:501', 'B:503')],
                         ['valid'] * 3 + ['revoked', 'suspended'])
        listed = self.call('records', 'hand-over', '--from=B', '--to=C', '--yes', '--list', self.file('list', '502\n'))
        self.assertIn('no record has the number', listed['error']['message'])

    def test_a_cut_table_renumbers_nothing(self):
        self.publish(births(2023))
        table = self.table([row | {'New': row['Number'] + 7000} for row in births(2023)], ['New'])
        table[0].write_text(table[0].read_text()[:-2])
        self.assertEqual(self.call('records', 'renumber', *table)['error']['reason'], 'cut_line')
        self.assertNotIn('filed_as', self.show('505'))

    def test_namesakes_whose_numbers_differ_by_the_year(self):
        for i, (born, more, expected) in enumerate([('1988-07-09', [], (True, 2, 0, {})),
                                                   ('2000-01-02', [], (False, 1, 1, {3: 'needs_decision'})),
                                                   ('2000-01-02', ['--skip-bad'], (True, 1, 1, {3: 'needs_decision'}))], 1):
            first = births(2000)[i] | {'Number': i, 'Born': '2000-01-01'}
            table = self.table([first, first | {'Number': f'{i}2000', 'Born': born}], ['Number'])
            table[2].write_text(table[2].read_text().replace('birth_date = { column = "Day"', 'birth_date = { column = "Born"'))
            report = self.call('publish', *table, '--batch-size=1', *more)
            self.assertEqual((report['ok'], report['attested'], report['refused'], reasons(report)), expected)
        self.assertEqual(self.waiting(), [('', 1)])

    def test_an_erased_number_waits_for_a_clerk(self):
        self.publish(births(2023))
        for number in '501', '502':
            self.must('records', 'erase', number, '--yes')
        self.assertEqual(reasons(self.publish(births(2024, [1]), '--skip-bad')), {2: 'needs_decision'})
        self.assertEqual(self.waiting(), [('', 1)])
        self.assertEqual(self.publish(births(2024, [1]), '--decide=valid')['attested'], 1)
        export = births(2023, [0, 2, 3])
        for decision, left in (['--decide=valid'], [('erased_number', 1)]), (['--decide=revoked'], []), ([], []):
            report = self.publish(export, *decision)
            self.assertEqual((report['ok'], report['attested'], report['ended'], self.waiting()), (True, 0, 1, left))

    def test_an_erased_number_waits_without_its_year(self):
        self.publish(births(2023, [0]), by=YEARLY)
        self.must('records', 'erase', '2023-501', '--yes')
        report = self.publish(births(2023, [0, 1]), '--skip-bad')
        self.assertEqual((report['attested'], reasons(report)), (1, {2: 'needs_decision'}))

    def test_offices_merge_and_split(self):
        self.offices('--local-numbers=birth')
        self.decide_about_five('--office=A')
        self.must('records', 'restrict', '505', '--office=A')
        self.publish([births(2024)[3] | {'Number': 600, 'Day': 'never'}, *births(2023, [4])], '--skip-bad', '--office=A')
        self.publish(births(2024, [0, 2]), '--office=B')
        for more in '--check', '--yes':
            done = self.must('records', 'hand-over', '--from=A', '--to=B', more)
            self.assertEqual((done['handed_over'], done['renumbered'], done['closed']), (5, 2, True))
        self.assertEqual(self.logged('hand_over'), 1)
        self.assertEqual([self.waiting('--office=A'), self.waiting('--office=B')], [[], [('', 1)]])
        self.assertEqual(self.publish(births(2024), '--office=A')['error']['reason'], 'office_closed')
        self.assert_nothing_returns({3: 'needs_decision'}, '--office=B')
        self.assertEqual(self.publish(births(2024, [0, 2]), '--office=B')['unchanged'], 2)
        self.assertEqual([code for code in 'ABC' if self.call('records', 'show', 'Petrov', f'--office={code}')['ok']], ['B'])
        self.assertIn('several records', self.call('records', 'revoke', '503', '--yes', '--office=B')['error']['message'])
        self.assertEqual([self.show(number, '--office=B')['status'] for number in ('A:503', 'A-503')], ['suspended'] * 2)

        numbers = self.file('list', 'A-501\r\nA-503\n504\n505\n')
        self.must('records', 'hand-over', '--from=B', '--to=C', '--yes', '--list', numbers)
        self.assert_nothing_returns({3: 'needs_decision'}, '--office=C')
        self.assertEqual(self.publish(births(2023), '--skip-bad', '--office=B')['attested'], 0)

    def test_a_death_that_waits_goes_with_its_record(self):
        self.offices()
        self.publish(births(2023), '--office=A')
        death = {'registration_number': 'D-1', 'registration_date': '2024-01-05', 'death_date': '2024-01-04', 'sex': 'F',
                 'family_name': 'Novak', 'given_name': 'Mira', 'birth_date': '2023-03-10'}
        self.must('records', 'add', self.file('death.json', json.dumps(death)), '--type=death', '--keep-years=9',
                  '--yes', '--office=C')
        for number, tasks in ('502', [1, 0]), ('501', [0, 1]):
            self.must('records', 'hand-over', number, '--to=B', '--yes')
            self.assertEqual([len(self.must('notices', 'list', f'--office={code}')['notices']) for code in 'AB'], tasks)

    def test_the_first_vault_gets_an_office(self):
        self.decide_about_five()
        self.must('records', 'migrate', '--to', Postgres(self).database(), '--yes')
        self.offices('--local-numbers=birth')
        self.assertEqual(list(reasons(self.publish(births(2023), '--office=A')).values()),
                         ['needs_decision'] * 2 + ['other_office'] * 3)
        self.assertEqual(self.must('records', 'migrate', '--as-office=A', '--yes')['handed_over'], 5)
        self.assert_nothing_returns({3: 'needs_decision'}, '--office=A')
        self.assertEqual(self.publish(births(2023))['attested'], 0)
        self.assertEqual(self.publish(births(2024), '--office=B')['attested'], 5)

    def test_a_merged_vault_keeps_both_numbers(self):
        self.decide_about_five()
        self.renumber(births(2023))
        self.must('records', 'erase', '501', '--yes')
        other, self.profile = self.profile, self.net.profile(AGENCY, 'registrar')
        self.offices('--local-numbers=birth')
        self.must('records', 'migrate', '--to', Postgres(self).database(), f'--merge=A={other}', '--yes')
        self.assert_nothing_returns({3: 'needs_decision'}, '--office=A', by=YEARLY)
        self.assert_nothing_returns({}, '--office=A')
        self.must('records', 'hand-over', '--from=A', '--to=B', '--yes')
        self.assert_nothing_returns({2: 'needs_decision', 3: 'needs_decision'}, '--office=B', by=YEARLY)


if __name__ == '__main__':
    unittest.main()
