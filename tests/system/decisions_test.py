"""A clerk lifts a suspension, undoes a table, renumbers records and hands them over. tests/app has the rules behind these."""
import itertools
import pathlib
import sys
import unittest

from network import ONE_NODE, ROOT, Network, symbolon, write_births
from postgres import Postgres

sys.path.append(str(ROOT / 'tests/service'))
from served import Served  # noqa: E402

FIRST, SECOND = '980000000001', '980000000002'
OFFICES = itertools.count(1)


class Decisions(unittest.TestCase):
    """The cases share a network. Each has a vault with two births."""

    @classmethod
    def setUpClass(cls):
        cls.net = cls.enterClassContext(Network(ONE_NODE))

    def setUp(self):
        added = self.net.must('network', 'add-office', self.net.path, '--agency=THA-DOPA', f'--name=Office{next(OFFICES)}')
        self.profile = pathlib.Path(added['profile'])
        self.table, self.mapping = write_births(self.net.folder, 2)
        self.publish()

    def must(self, *arguments):
        return self.net.must(*arguments, '--profile', self.profile)

    def publish(self, *more):
        return self.must('publish', self.table, '--mapping', self.mapping, '--yes', *more)

    def show(self, number):
        return self.must('records', 'show', number)

    def file(self, name, text):
        (self.net.folder / name).write_text(text)
        return self.net.folder / name

    def add_offices(self):
        self.must('clerk', 'offices', self.file('offices.csv', 'code,name\nA,Hill\nB,River\n'))

    def test_the_command_and_the_service_lift_one_cause_at_a_time(self):
        self.table.write_text(self.table.read_text().replace('\n', ',held\n'))
        self.mapping.write_text(self.mapping.read_text() + '[status.held]\nheld = "suspended"\n')
        self.publish()
        self.must('records', 'suspend', FIRST, '--ground=lost', '--yes')
        self.assertEqual(self.must('records', 'reinstate', FIRST, '--cause=lost', '--yes')['causes'], ['table'])

        served = Served(self.profile)
        self.addCleanup(served.end)
        record = {'attestationNumber': self.show(FIRST)['attestation_number']}
        replies = [served.call(act, {**record, 'ground': 'court_order'}) for act in ('suspend', 'reinstate', 'reinstate')]
        self.assertEqual([one['outcome'] for one in replies], ['OUTCOME_DONE', 'OUTCOME_DONE', 'OUTCOME_UNCHANGED'])
        self.assertEqual([one['causes'] for one in replies], [['table', 'court_order'], ['table'], ['table']])
        served.call('suspend', record)
        served.call('reinstate', {**record, 'cause': 'table'})
        shown = self.show(FIRST)
        self.assertEqual((shown['status'], shown['causes']), ('suspended', ['no_ground']))

    def test_a_wrong_table_is_undone_with_the_earlier_one(self):
        right = self.table.read_text()
        self.table.write_text(right.replace('Somewhere', 'Elsewhere'))
        undo = 'records', 'undo', self.publish('--correct')['publication']
        missing = symbolon(*undo, '--yes', '--profile', self.profile)
        self.assertEqual((missing.code, missing.json['missing']), (2, 2))
        earlier = '--earlier', self.file('earlier.csv', ''.join(right.splitlines(keepends=True)[:2])), '--mapping', self.mapping
        for option, place in ('--check', 'Elsewhere'), ('--yes', 'Somewhere'):
            done = self.must(*undo, *earlier, '--skip-missing', option)
            self.assertEqual((done['restored'], done['missing'], self.show(FIRST)['attributes']['birth_place']), (1, 1, place))

    def test_records_get_new_numbers_and_another_office(self):
        self.table.write_text(self.table.read_text().replace('\n98', '\n2023-98'))
        for option in '--check', '--yes':
            self.assertEqual(self.must('records', 'renumber', self.table, '--mapping', self.mapping, option)['renumbered'], 2)
        self.add_offices()
        hand_over = 'records', 'hand-over', '--from=*', '--to=B'
        for empty in ['--list', ''], ['--type', ''], ['--attestation', ''], ['']:
            self.assertIn('it is empty', symbolon(*hand_over, '--yes', *empty, '--profile', self.profile).err)
        for command in ('records', 'erase'), ('notices', 'undo', '1'), ('notices', 'confirm', '1'):
            self.assertIn('it is empty', symbolon(*command, '--attestation', '', '--profile', self.profile).err)
        for option, office in ('--check', None), ('--yes', {'code': 'B', 'name': 'River'}):
            done = self.must(*hand_over, '--list', self.file('list', f'2023-{SECOND}\n'), option)
            self.assertEqual((done['handed_over'], self.show(SECOND)['office']), (1, office))

    def test_the_first_vault_becomes_an_office_on_postgresql(self):
        self.must('records', 'migrate', '--to', Postgres(self).database(), '--yes')
        self.add_offices()
        self.assertEqual(self.must('records', 'migrate', '--as-office=A', '--yes')['handed_over'], 2)


if __name__ == '__main__':
    unittest.main()
