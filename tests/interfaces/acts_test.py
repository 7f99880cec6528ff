"""One act has one effect, whichever front it comes from, and each front gives its released reply."""
import base64
import csv
import json
import subprocess
import typing
import unittest

import opencrvs_test
from desk_scans_test import Desk
from network import Result, symbolon, wait_until, write_births
from opencrvs_test import BIRTH, ISSUER, REVOKE
from postgres import Postgres
from served import Served
from service_test import CODE_ONLY

BORN, CORRECTED, FUTURE = '2023-08-05', '2023-08-06', '2062-01-01'
FRONTS = 'folder', 'command', 'desk', 'service', 'opencrvs'
# A search lists at most 50 records, so each front has a family. The key is the first letter of its records' numbers.
FAMILIES = {'C': 'Chowdhury', 'D': 'Das', 'S': 'Sarkar', 'F': 'Faruk', 'O': 'Rahman'}


class Row(typing.NamedTuple):
    before: str  # the state of the record; empty if it was never published
    act: str  # `respell` adds it with a space in its number
    born: str
    after: str
    # The replies. The desk gives that of the command. None means that the act is not tried at that front.
    command: str
    service: str
    folder: str | None = None
    opencrvs: str | None = None
    differs: dict = {}  # the interfaces after which the record is not as `after` says


VALID, SUSPENDED, REVOKED = (f'{status} {BORN}' for status in ('valid', 'suspended', 'revoked'))
IS_REVOKED, IN_FUTURE = 'FAILED_PRECONDITION revoked', 'INVALID_ARGUMENT in_future'
TABLE = [
    # The new child is born in another year: the double of a revoked record would wait for a clerk.
    Row('', 'add', '2019-03-17', 'valid 2019-03-17', 'done', 'done', 'attested', 'published'),
    Row('', 'add', FUTURE, '', 'in_future', IN_FUTURE, 'in_future', 'in_future'),
    Row('valid', 'respell', BORN, VALID, 'unchanged', 'unchanged', 'unchanged', 'different'),
    Row('suspended', 'respell', BORN, SUSPENDED, 'unchanged', 'unchanged', 'unchanged', 'ended_here'),
    Row('revoked', 'respell', BORN, REVOKED, 'revoked', 'ALREADY_EXISTS revoked', 'left out', 'ended_here'),
    Row('erased', 'respell', BORN, '', 'revoked', 'ALREADY_EXISTS revoked', 'needs_decision', 'ended_here'),

    # A watched folder only adds.
    Row('valid', 'correct', CORRECTED, f'valid {CORRECTED}', 'done', 'done', 'changed', 'corrected', {'folder': VALID}),
    Row('valid', 'correct', FUTURE, VALID, IN_FUTURE, IN_FUTURE, 'in_future', 'in_future'),
    Row('revoked', 'correct', CORRECTED, REVOKED, IS_REVOKED, IS_REVOKED, 'left out', 'ended_here'),
    Row('suspended', 'correct', CORRECTED, f'suspended {CORRECTED}', 'done', 'done', 'changed', 'corrected',
        {'folder': SUSPENDED}),

    # OpenCRVS can take a revocation back, so it only suspends.
    Row('valid', 'revoke', BORN, REVOKED, 'done', 'done', None, 'suspended', {'opencrvs': SUSPENDED}),
    Row('valid', 'suspend', BORN, SUSPENDED, 'done', 'done'),
    Row('suspended', 'reinstate', BORN, VALID, 'done', 'done'),
    Row('revoked', 'suspend', BORN, REVOKED, IS_REVOKED, IS_REVOKED),
    Row('revoked', 'reinstate', BORN, REVOKED, IS_REVOKED, IS_REVOKED),

    # The service calls every repeated act unchanged. The command and the desk refuse some, and call others done.
    Row('valid', 'add', BORN, VALID, 'unchanged', 'unchanged', 'unchanged', 'unchanged'),
    Row('valid', 'correct', BORN, VALID, 'FAILED_PRECONDITION same_values', 'unchanged', None, 'different'),
    Row('revoked', 'revoke', BORN, REVOKED, IS_REVOKED, 'unchanged', None, 'unchanged'),
    Row('suspended', 'suspend', BORN, SUSPENDED, 'done', 'unchanged'),
    Row('valid', 'reinstate', BORN, VALID, 'done', 'unchanged'),

    # Only the desk's page withholds a suspended record's certificate. Its route prints it, as the other interfaces do.
    Row('valid', 'print', BORN, VALID, 'clean sheet', 'clean sheet'),
    Row('suspended', 'print', BORN, SUSPENDED, 'marked sheet', 'marked sheet'),
    Row('revoked', 'print', BORN, REVOKED, 'NOT_FOUND', IS_REVOKED),
    Row('erased', 'print', BORN, '', 'NOT_FOUND', IS_REVOKED),
]
# The connectors give their reasons in sentences.
SENTENCES = {'in_future': 'is still to come', 'changed': 'is different now', 'needs_decision': 'waits for a clerk'}


def attributes(number, born):
    return {
        'registration_number': number,
        'registration_date': correction(born)['registration_date'],
        'family_name': FAMILIES[number[0]],
        'given_name': 'Ayesha',
        'sex': 'F',
        'birth_date': born,
        'birth_place': '',
        'personal_number': '',
    }


def correction(born):
    return {'registration_date': max(born, '2024-08-20'), 'birth_date': born}


def options_of(act, born):
    return {
        'add': {'type': ['birth'], 'keep-years': ['9']},
        'correct': {'set': [f'{name}={value}' for name, value in correction(born).items()]},
    }.get(act, {})


def refusal(error):
    return f'{error["code"]} {error.get("reason", "")}'.strip()


def sheet(pdf):
    text = subprocess.run(['pdftotext', '-', '-'], input=pdf, capture_output=True, check=True).stdout.decode().upper()
    assert 'AYESHA' in text, text
    return 'marked sheet' if 'SUSPENDED' in text else 'clean sheet'


def reply_of_command(said, read_pdf):
    if 'error' in said:
        return refusal(said['error'])
    if not said['ok']:
        return ' '.join(sorted({one['reason'] for one in said['refusals']}))
    if 'pages' in said:
        return sheet(read_pdf())
    return 'done' if said.get('is_new', True) else 'unchanged'


def reason_in(text):
    return ' '.join(reason for reason, words in SENTENCES.items() if words in text) or text


def counted(said, *names):
    return ' '.join(name for name in names for _ in range(said[name]))


class Acts(opencrvs_test.WithRegistry):
    maxDiff = None

    def command(self, act, number, born):
        file, pdf = self.net.folder / 'record.json', self.net.folder / f'{number}.pdf'
        file.write_text(json.dumps(attributes(number, born)))
        if act == 'print':
            done = self.net.records(ISSUER, 'certificate', number, '--out', pdf)
        else:
            options = [f'--{name}={value}' for name, values in options_of(act, born).items() for value in values]
            done = self.net.records(ISSUER, act, file if act == 'add' else number, *options, '--yes')
        self.assertEqual(done.code, 0 if done.json['ok'] else 2, done.out)
        return reply_of_command(done.json, pdf.read_bytes)

    def desk(self, act, number, born):
        page, pdf = self.page_of_desk, f'{number.lower()}.pdf'
        if act == 'print':
            said = page.call('records certificate', words=[number], out=pdf)
        elif act == 'add':
            file = page.post('file/json', json.dumps(attributes(number, born)))['file']
            said = page.call('records add', file=file, type='birth', keep_years=9, yes=True)
        else:
            said = page.call(f'records {act}', words=[number], yes=True, **options_of(act, born))
        return reply_of_command(said, lambda: page.fetch('read', json.dumps({'file': pdf})))

    def service(self, act, number, born):
        record = {'attestationNumber': self.attestations.get(number)}
        route, body = {
            'add': ('publish', {'record': {'type': 'birth', 'attributes': attributes(number, born)}, 'certificate': CODE_ONLY}),
            'correct': ('correct', {**record, 'attributes': correction(born), 'certificate': CODE_ONLY}),
            'print': ('certificate', record),
        }.get(act, (act, record))
        status, text = self.served.ask(f'/v1/{route}', body)
        said = json.loads(text)
        if status != 200:
            return refusal(said)
        return sheet(base64.b64decode(said['pdf'])) if act == 'print' else said['outcome'].removeprefix('OUTCOME_').lower()

    def folder(self, _, number, born):
        """A file must rest before it is taken. So this returns a function for the reply, and other interfaces act meanwhile."""
        self.write_table([number], born)[0].rename(self.inbox / f'{number}.csv')
        return lambda: self.reply_of_folder(f'{number}.csv')

    def reply_of_folder(self, name):
        def report():
            whole_lines = self.log.read_text().rpartition('\n')[0]
            return next((said for said in Result(0, whole_lines, '').objects if said.get('file') == name), None)
        said = wait_until(report, f'the report on {name}')
        if said['refused']:
            return reason_in(''.join(file.read_text() for file in self.inbox.glob(f'refused/*{name}')))
        self.assertTrue(said['ok'], said)
        return counted(said, 'attested', 'unchanged') or 'left out'

    def opencrvs(self, act, number, born):
        self.crvs.events.clear()
        day = correction(born)['registration_date']
        event = self.crvs.register(number, BIRTH | {'child.dob': born if act == 'add' else BORN}, at=f'{day}T05:00:00.000Z')
        if act == 'correct':
            self.crvs.correct(event, {'child.dob': born})
        if act == 'revoke':
            self.crvs.custom(event, REVOKE)
        said = symbolon('office', 'sync', '--yes', '--config', self.config, '--profile', self.registrar).json
        self.assertEqual(said['registered'], 1)
        changes = counted(said, 'published', 'corrected', 'revoked', 'suspended', 'reinstated', 'different', 'ended_here')
        return reason_in(' '.join(one['problem'] for one in said['problems'])) or changes or 'unchanged'

    def write_table(self, numbers, born=BORN):
        table, mapping = write_births(self.net.folder, 0)
        with table.open('a') as file:
            csv.writer(file, lineterminator='\n').writerows(attributes(number, born).values() for number in numbers)
        return table, mapping

    def records(self):
        return [one for family in FAMILIES.values() for one in self.net.records(ISSUER, 'find', family).json['records']]

    def prepare(self, states):
        """Brings the records with these numbers into these states, and starts the interfaces."""
        self.kill()
        self.crvs.office = None
        table, mapping = self.write_table(number for number, state in states.items() if state)
        self.net.publish(ISSUER, table, mapping)
        self.attestations = {one['number']: one['attestation_number'] for one in self.records()}
        for status in ('suspended', 'revoked'):
            named = [self.attestations[number] for number, state in states.items() if state == status]
            self.net.must('status', 'set', status, *named, '--profile', self.registrar)
        erased = [number for number, state in states.items() if state == 'erased']
        self.net.must('records', 'erase', '--yes', *erased, '--profile', self.registrar)

        self.page_of_desk, self.served = Desk(self.registrar), Served(self.registrar)
        self.addCleanup(self.page_of_desk.close)
        self.addCleanup(self.served.end)
        self.inbox = self.net.folder / 'inbox'
        self.inbox.mkdir()
        self.start('--watch', self.inbox, '--mapping', mapping.rename(self.net.folder / 'watched.toml'))

    def states(self, numbers):
        """Returns the status on the ledger and the date of birth, for each number that the vault has."""
        records, found = self.records(), dict.fromkeys(numbers, '')
        statuses = self.net.must(
            'status', *(one['attestation_number'] for one in records), '--linearizable', '--profile', self.registrar
        )['statuses']
        for one, said in zip(records, statuses):
            found[one['attributes']['registration_number']] += f'{said["status"]} {one["attributes"]["birth_date"]}'
        return found

    def test_each_front_replies_and_acts_as_the_table_says(self):
        cases = {f'{front.upper()}{i}': (front, row, reply) for front in FRONTS for i, row in enumerate(TABLE)
                 if (reply := getattr(row, 'command' if front == 'desk' else front))}
        self.prepare({number: row.before for number, (_, row, _) in cases.items()})
        replies = {}
        for number, (front, row, _) in cases.items():
            act, spelt = ('add', f'{number[:2]} {number[2:]}') if row.act == 'respell' else (row.act, number)
            if front == 'opencrvs':  # A sync also sends and counts what the folder has begun, so the folder must finish first.
                replies = {one: reply() if callable(reply) else reply for one, reply in replies.items()}
            replies[number] = getattr(self, front)(act, spelt, row.born)
        states = self.states(cases)
        for number, (front, row, reply) in cases.items():
            with self.subTest(front=front, before=row.before, act=row.act, born=row.born):
                self.assertEqual((replies[number], states[number]), (reply, row.differs.get(front, row.after)))


class ActsOnPostgres(Acts):
    def start_registry(self):
        self.net.must('records', 'migrate', '--to', Postgres(self).database(), '--yes', '--profile', self.registrar)
        super().start_registry()


if __name__ == '__main__':
    unittest.main()
