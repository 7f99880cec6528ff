"""Every `records` command works on every record type that it applies to, in one vault that holds them all."""
import csv
import hashlib
import json
import re
import shutil
import subprocess
import unittest

import forking
from check_digit import checked
from network import BIN, ONE_NODE, SAMPLES, Network, start
from postgres import Postgres

THA = 'THA-DOPA'
CATALOGUE = json.loads((SAMPLES / 'catalogue.json').read_text())
LEDGER_TYPES = list(CATALOGUE['record_types'])
TYPES = LEDGER_TYPES + list(CATALOGUE['office_types'])
PLAN = ONE_NODE.replace('["birth"]', json.dumps(LEDGER_TYPES))
# It reads the files of format 0, which only that format's programs can write. format0_test.py runs it.
TESTED_ELSEWHERE = {'import'}


class Record:
    """The record of a person who has no other one."""

    def __init__(self, kind, serial=1):
        index = TYPES.index(kind)
        self.kind, self.number = kind, f'X90{index}0000{serial}'
        name, born = ('Okafor', 'Lindqvist')[serial - 1], f'19{4 + serial}{index}-0{index + 1}-1{index}'
        person = {'family_name': name, 'given_name': 'Ada', 'sex': 'F', 'birth_date': born, 'nationality': 'THA'}
        registered = {'registration_number': self.number, 'registration_date': '2024-05-06'}
        spouses = {f'party_{n}_{attribute}': value for n in (1, 2) for attribute, value in person.items()}
        fields = [checked(field) for field in (self.number, born[2:].replace('-', ''), '450506', '<' * 14)]
        zone = f'P<THA{name.upper()}<<ADA'.ljust(44, '<') + '\n{}THA{}F{}{}'.format(*fields) + checked(''.join(fields))[-1]
        self.values = {
            'birth': person | registered,
            'death': person | registered | {'death_date': '2024-05-01'},
            'marriage': spouses | registered | {'party_2_given_name': 'Ben', 'marriage_date': '2024-05-01'},
            'identity_document': person | {'document_kind': 'national_id', 'document_number': self.number,
                                           'issuing_country': 'THA', 'issue_date': '2024-05-06'},
            'travel_document': person | {'document_code': 'P', 'issuing_state': 'THA', 'document_number': self.number,
                                         'issue_date': '2024-05-06', 'expiry_date': '2045-05-06',
                                         'mrz': zone, 'mrz_format': 'td3'},
            'protection_status': person | {'status_kind': 'refugee', 'individual_number': self.number,
                                           'granting_country': 'THA', 'granted_date': '2024-05-06'},
            'visa': person | {'visa_number': self.number, 'passport_state': 'PHL', 'passport_number': f'P123456{serial}',
                              'valid_from': '2024-05-06', 'expiry_date': '2045-05-06', 'entries': 'single', 'stay_days': '30'},
        }[kind]
        # The attribute that the test corrects.
        self.day_of_issue = next(attribute for attribute, value in self.values.items() if value == '2024-05-06')

    def table(self, folder):
        """The arguments for a table with this one row."""
        table, mapping = folder / f'{self.number}.csv', folder / f'{self.kind}.toml'
        with table.open('w', newline='') as file:
            csv.writer(file).writerows([self.values, self.values.values()])
        lines = ['version = 1', f'record_type = "{self.kind}"', 'keep_years = 50', '[fields]']
        for name in self.values:
            date_format = ', format = "YYYY-MM-DD"' if name.endswith(('_date', '_from')) else ''
            lines.append(f'{name} = {{ column = "{name}"{date_format} }}')
        mapping.write_text('\n'.join(lines) + '\n')
        return table, '--mapping', mapping


class RecordTypes(unittest.TestCase):
    def setUp(self):
        self.commands = set()
        self.net = self.enterContext(Network(PLAN))
        self.folder, self.profile = self.net.folder, self.net.profile(THA, 'registrar')
        token = self.folder / 'wallet.token'
        front = self.enterContext(start('wallet-front', '--listen', '127.0.0.1:0', '--token-file', token))
        self.addCleanup(front.terminate)
        url = json.loads(front.stdout.readline())['url']
        self.profile.write_text(f'status_lists = "{url}/statuslists"\n{self.profile.read_text()}\n'
                                f'[wallets]\nfront = "{url}"\ntoken_file = "{token}"\n')
        self.office('signer', 'new', '--country', 'TH')

    def office(self, *arguments, code=0):
        """Returns what a person reads. The commands make that text from their JSON result, so it runs more of their code."""
        profile = [] if arguments[1] in ('template', 'mend') else ['--profile', self.profile]
        done = forking.run([BIN / 'symbolon', *map(str, arguments), *profile])
        said = (done.stdout + done.stderr).decode()
        self.assertEqual(done.returncode, code, f'{arguments}\n{said}')
        return said

    def records(self, command, *arguments, code=0):
        self.commands.add(command)
        return self.office('records', command, *arguments, code=code)

    def result(self, command, *arguments):
        return self.net.must('records', command, *arguments, '--profile', self.profile)

    def assert_status(self, record, status):
        self.assertEqual(self.result('show', record.number)['status'], status)

    def register_and_read(self, record):
        form = self.folder / 'form.json'
        form.write_text(json.dumps(record.values))
        self.records('retention', '--type', record.kind, '--years', 50)
        self.records('add', form, '--type', record.kind, '--yes')
        self.assertIn(record.number, self.records('find', 'Okafor', '--type', record.kind))
        self.assertIn(record.number, self.records('list', '--type', record.kind))
        self.assertIn('Okafor', self.records('show', record.number, '--history'))
        attestation = self.result('show', record.number)['attestation_number']
        self.records('save-draft', record.kind, '--text', 'unfinished', '--attestation', attestation)
        self.assertIn(record.kind, self.records('drafts'))

    def make_papers(self, record):
        certificate, is_visa = self.folder / f'{record.kind}.pdf', record.kind == 'visa'
        self.records('template', record.kind, '--templates', self.folder / 'templates')
        self.records('certificate', record.number, '--out', certificate)
        self.assertIn(record.number, subprocess.check_output(['pdftotext', certificate, '-'], text=True))
        # An eVisa has a seal, but no credential file and no wallet form. An offer exits with 3 until its wallet has come.
        for form in 'credential', 'sd-jwt':
            self.records('export', record.number, '--as', form, '--out', self.folder / form, code=2 if is_visa else 0)
        self.records('export', record.number, '--as', 'vds-nc', '--out', self.folder / 'seal')
        if not is_visa:
            self.assert_green(record, certificate)
        self.records('offer', record.number, '--no-wait', code=2 if is_visa else 3)

    def assert_green(self, record, certificate):
        verifier, part = ('--profile', self.net.profile(THA, 'verifier')), self.folder / 'part'
        self.net.must('present', self.folder / 'credential', '--disclose', record.day_of_issue, '--offline', '--out', part)
        # The front serves no status lists, so the post fetches them from the node.
        self.net.must('sync', '--out', post := self.folder / 'post', *verifier)
        for paper in certificate, part, self.folder / 'sd-jwt', self.folder / 'seal':
            self.assertNotIn('validity', self.net.must('verify', paper, '--offline', '--trust', post / 'trust.json'))
        self.assertNotIn('validity', self.net.must('holder', 'report', self.folder / 'credential', *verifier))

    def change(self, record):
        self.records('correct', record.number, '--set', f'{record.day_of_issue}=2024-05-07', '--yes')
        self.assertRegex(self.records('show', record.number), f'{record.day_of_issue} +2024-05-07')
        self.records('reissue', record.number, '--yes')
        self.records('keep', record.number, '--years', 60)
        for command, status in ('suspend', 'suspended'), ('reinstate', 'valid'):
            self.records(command, record.number, '--yes')
            self.assert_status(record, status)

    def publish_and_undo(self, record):
        other = Record(record.kind, 2)
        table, cells, mended = other.table(self.folder), self.folder / 'cells.json', self.folder / f'{record.kind}-mended.csv'
        cells.write_text('{"2": {"1": "Eva"}}')
        self.records('mend', *table, '--cells', cells, '--out', mended)
        self.assertIn(',Eva,', mended.read_text())
        self.office('publish', *table)
        self.records('renumber', *table, '--check')
        self.records('publications')
        self.records('undo', self.result('publications')['publications'][0]['publication'], '--yes')
        self.assert_status(other, 'revoked')

    def decide_a_case(self, record):
        """A table contradicts a clerk's correction."""
        record.values[record.day_of_issue] = '2024-05-08'
        self.office('publish', *record.table(self.folder), '--correct', '--yes', code=2)
        (case,) = self.result('cases')['cases']
        self.assertRegex(self.records('cases'), f'(?s){record.number}.*decide {case["id"]} take-row.*keep-record')
        self.assertIn('take-row or keep-record', self.records('decide', case['id'], 'publish', code=2))
        self.records('decide', case['id'], 'take-row')
        self.assertRegex(self.records('show', record.number), f'{record.day_of_issue} +2024-05-08')

    def move_between_offices(self, record):
        self.records('hand-over', record.number, '--from', '*', '--to', 1001, '--type', record.kind, '--yes')
        self.records('restrict', record.number)
        self.records('show', record.number, '--office', 5001, code=2)
        code = 2 if record.kind == 'protection_status' else 0  # That type is always restricted.
        self.records('unrestrict', record.number, '--yes', code=code)
        self.records('show', record.number, '--office', 5001, code=code)

    def revoke_and_erase(self, record):
        self.records('revoke', record.number, '--yes')
        self.assert_status(record, 'revoked')
        self.records('erase', record.number, '--yes')
        self.records('show', record.number, code=2)

    def maintain_the_vault(self):
        for command in 'waiting', 'check', 'revived', 'retention', 'letterhead', 'tag':
            self.records(command)
        passphrase, backup = self.folder / 'passphrase', self.folder / 'backup'
        passphrase.write_text('seven words that protect nothing at all\n')
        passphrase.chmod(0o600)
        self.records('backup', '--out', backup, '--backup-passphrase-file', passphrase)
        for file in self.profile.parent.glob('records.vault*'):
            file.unlink()
        self.records('restore', backup, '--backup-passphrase-file', passphrase)
        self.records('rekey', '--yes')
        self.records('passphrase', '--new-passphrase-file', passphrase)
        self.records('passphrase', '--remove', '--passphrase-file', passphrase)

    def move_to_a_successor_and_share(self):
        export, former = self.folder / 'export', self.profile.parent
        self.net.must('export', '--out', export, '--profile', self.net.profile(THA, 'auditor'))
        self.net.kill(THA)
        agreement = hashlib.sha256((export / 'checkpoint').read_bytes()).hexdigest()
        self.net = self.enterContext(Network(f'agreement = "{agreement}"' + PLAN.replace('one.', 'next.')))
        self.profile = self.net.profile(THA, 'registrar')
        for file in former.glob('records.vault*'):
            shutil.copy(file, self.profile.parent)
        self.records('reattest', '--predecessor', export, '--agreement', export / 'checkpoint', '--yes')
        self.records('migrate', '--to', Postgres(self).database(), '--yes')
        self.office('clerk', 'offices', SAMPLES / 'national/offices.csv')
        self.records('mappings')

    def for_each_type(self, *steps):
        for kind in TYPES:
            for step in steps:
                with self.subTest(f'{step.__name__}: {kind}'):
                    step(Record(kind))

    def test_every_command_on_every_type(self):
        self.for_each_type(self.register_and_read, self.make_papers, self.change, self.decide_a_case, self.publish_and_undo)
        self.maintain_the_vault()
        self.move_to_a_successor_and_share()
        self.for_each_type(lambda record: self.assert_status(record, 'valid'))
        self.for_each_type(self.move_between_offices, self.revoke_and_erase)
        help_text = subprocess.check_output([BIN / 'symbolon', 'help', 'records', '--all'], text=True)
        listed = re.findall(r'^  ([a-z][a-z-]+)  ', help_text, re.M)
        self.assertEqual(self.commands | TESTED_ELSEWHERE, set(listed))


if __name__ == '__main__':
    unittest.main()
