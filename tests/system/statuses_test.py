"""A register's export says which records are valid, and may write its numbers in any script (docs/guides/mapping.md)."""
import hashlib
import subprocess
import unittest

from network import ONE_NODE, Network, start, symbolon, wait_until

THA = 'THA-DOPA'
NAMES = ['Orlova', 'Belov', 'Sidorov', 'Popova']
ANSWERS = ['unused=status:Tila', 'status:Tila:a=valid', 'status:Tila:s=suspended', 'status:Tila:r=revoked',
           'status:Tila:x=leave_out']
# An empty section `status` is the older way to answer that no column holds one.
WITHOUT_STATUS = '''version = 1
record_type = "birth"
keep_years = 110
[fields]
registration_number = { column = "Number" }
registration_date = { column = "Registered on" }
family_name = { column = "Surname" }
given_name = { column = "Given names" }
sex = { column = "Sex" }
birth_date = { column = "Date of birth" }
[status]
'''


def number(row):
    return f'II-ЮД № 70{row}'


class Statuses(unittest.TestCase):
    def setUp(self):
        self.net = self.enterContext(Network(ONE_NODE))
        self.profile = self.net.profile(THA, 'registrar')
        self.table, self.mapping = self.net.folder / 'births.csv', self.net.folder / 'births.toml'
        self.write('asrx')

    def write(self, statuses, table=None):
        rows = [f'{number(i)},2025-06-20,{NAMES[i]},Sasha,F,2025-06-1{i},{status}\n' for i, status in enumerate(statuses)]
        (table or self.table).write_text('Number,Registered on,Surname,Given names,Sex,Date of birth,Tila\n' + ''.join(rows))

    def propose(self, *answers):
        self.mapping.unlink(missing_ok=True)
        return self.net.must('publish', self.table, '--propose', self.mapping, *(f'--answer={one}' for one in answers))

    def publish(self, statuses, *more):
        self.write(statuses)
        return self.net.publish(THA, self.table, self.mapping, *more)

    def statuses(self):
        return ''.join(self.net.records(THA, 'show', number(i)).json.get('status', '-')[0] for i in range(4))

    def test_no_source_publishes_before_the_questions_are_answered(self):
        self.assertEqual([one['family_name'] for one in self.propose()['examples']], NAMES[:3])
        self.assertEqual(self.publish('asrx', '--yes').json['error']['reason'], 'open_questions')
        watch = symbolon('office', '--watch', self.net.folder / 'inbox', '--mapping', self.mapping, '--profile', self.profile)
        self.assertEqual(watch.json['error']['reason'], 'open_questions')
        self.assertEqual(self.publish('asrx', '--check').code, 0)

    def test_later_exports_change_statuses(self):
        self.propose(*ANSWERS)
        first = self.publish('asrx').json
        self.assertEqual((first['attested'], first['left_out'], self.statuses()), (2, 2, 'vs--'))
        self.assertIn('1 record will be suspended (lines 2); 1 record will be valid again', self.publish('saaa').out)
        self.assertEqual(self.publish('saaa', '--check').json['statuses'], {'revoked': 0, 'suspended': 1, 'reinstated': 1})
        self.assertEqual((self.publish('saaa', '--yes').json['ended'], self.statuses()), (1, 'sv-v'))
        self.net.records(THA, 'suspend', number(0), '--yes')
        self.assertEqual(self.publish('axaa').json['warnings'][0]['reason'], 'left_out_but_valid')
        self.assertEqual(self.statuses(), 'sv-v')

        inbox = self.net.folder / 'inbox'
        inbox.mkdir()
        self.write(['a,', 'r,', 'a,void', 'r,'])
        (inbox / 'later.csv').write_text(self.table.read_text().replace('Tila', 'Tila,Huomautus'))
        self.watch(inbox, 'later.csv')
        self.assertEqual(self.statuses(), 'ss-s')
        self.assertIn('Huomautus', (inbox / 'done/warnings-later.txt').read_text())
        self.assertEqual(len(self.questions()), 1)
        self.net.must('records', 'decide', self.held_rows(), 'apply', '--profile', self.profile)
        self.assertEqual((self.publish('aaaa', '--yes').code, self.statuses()), (0, 'sr-r'))

        # Only a person lifts the table's cause, also beside a clerk's.
        self.publish('s')
        self.write('a', inbox / 'lift.csv')
        self.watch(inbox, 'lift.csv')
        self.assertIn('table', self.net.records(THA, 'show', number(0)).json['causes'])
        self.assertIn('symbolon records cases', (inbox / 'done/warnings-lift.txt').read_text())

    def watch(self, inbox, name):
        with start('office', '--watch', inbox, '--mapping', self.mapping, '--profile', self.profile) as office:
            try:
                wait_until(lambda: any((inbox / folder / name).exists() for folder in ('done', 'refused')), 'the watched folder')
            finally:
                office.kill()

    def held_rows(self):
        (case,) = (one['id'] for one in self.net.records(THA, 'cases').json['cases'] if one['reason'] == 'past_limit')
        return case

    def questions(self):
        items = [one['item'] for one in self.net.records(THA, 'waiting').json['columns']]
        faults = [one['reason'] for one in symbolon('doctor', '--profile', self.profile).json['faults']]
        self.assertEqual('status_not_read' in faults, bool(items))
        return items

    def leave_answered_mapping(self):
        """Puts a mapping into the folder in which a server has remembered them outside its vault."""
        self.write('abab')
        self.mapping.write_text(WITHOUT_STATUS)
        headings = self.table.read_text().splitlines()[0].upper().split(',')
        name = hashlib.sha256(''.join(sorted(f'{one}\n' for one in headings)).encode()).hexdigest()[:16]
        self.profile.with_name('mappings').mkdir()
        (self.profile.with_name('mappings') / f'{name}.answered.toml').write_text(WITHOUT_STATUS)

    def required_questions_and_years(self, *more):
        proposed = self.net.folder / 'proposed.toml'
        proposed.unlink(missing_ok=True)
        said = self.net.must('publish', self.table, '--propose', proposed, '--profile', self.profile, *more)
        return [one['id'] for one in said['questions'] if one['open'] and one['required']], said['keep_years']['value']

    def test_a_stored_answer_that_no_column_holds_a_status_lasts_until_a_cancellation(self):
        self.leave_answered_mapping()
        self.assertEqual((self.publish('abab').json['warnings'], self.questions()), ([], []))
        self.assertEqual(self.required_questions_and_years(), ([], 110))
        self.publish(['a', 'void'])
        self.assertEqual(len(self.questions()), 1)

    def test_a_proposal_uses_a_stored_mapping_also_beside_offices_or_a_passphrase(self):
        self.leave_answered_mapping()
        offices, passphrase = self.net.folder / 'offices.csv', self.net.folder / 'passphrase'
        offices.write_text('code,name\nN,North\n')
        passphrase.write_text('a long enough passphrase')
        self.publish('abab')
        self.net.must('clerk', 'offices', offices, '--profile', self.profile)
        self.assertEqual(self.required_questions_and_years(), ([], 110))
        self.net.must('records', 'passphrase', '--new-passphrase-file', passphrase, '--profile', self.profile)
        self.assertEqual(self.required_questions_and_years('--passphrase-file', passphrase), ([], 110))
        # Without its vault, a proposal cannot tell which source it continues.
        locked = symbolon('publish', self.table, '--propose', self.net.folder / 'locked.toml', '--profile', self.profile)
        self.assertEqual(locked.json['error']['reason'], 'passphrase_needed')

    def test_a_number_is_found_and_printed_as_registered(self):
        self.propose(*ANSWERS)
        self.publish('a')
        for typed in number(0), 'ii юд no700', '700':
            self.assertEqual(self.net.records(THA, 'show', typed).json['number_as_registered'], number(0))
        sheet = self.net.folder / 'sheet.pdf'
        self.net.records(THA, 'certificate', number(0), '--out', sheet)
        self.assertIn(number(0), subprocess.check_output(['pdftotext', sheet, '-'], text=True))
        shown = self.net.present(THA, number(0), 'registration_number')
        verified = self.net.must('verify', shown, '--profile', self.net.profile(THA, 'verifier'))
        self.assertEqual(verified['attributes']['registration_number'], 'IIIUDNO700')


if __name__ == '__main__':
    unittest.main()
