"""Many offices in one agency: each with its own key and vault, and none touches another's records."""
import datetime
import json
import re
import shutil
import unittest
import urllib.request

from network import ONE_NODE, THREE_NODES, Network, Result, decide, long_test, start, symbolon, write_births
from web_test import open_web_port, part

AGENCY = 'THA-DOPA'


def born(number):
    """Each on another day, so that a look-up tells them apart."""
    return datetime.date(2023, 1, 1) + datetime.timedelta(days=int(number) % 1000)


class Offices(unittest.TestCase):
    def setUp(self):
        self.net = None
        self.births = 0

    def begin(self, plan, up=True):
        self.net = self.enterContext(Network(plan, up))
        self.first = self.net.profile(AGENCY, 'registrar')
        self.steward = ('--steward', self.net.path / AGENCY / 'steward' / 'steward.toml')

    def network(self, command, *more, folder=None, agency=AGENCY):
        return ('network', command, folder or self.net.path, *more, '--agency', agency)

    def add(self, name, *more):
        return self.net.must(*self.network('add-office', '--name', name, *more))

    def listed(self):
        return self.net.must(*self.network('list-offices'))

    def table(self, rows):
        """The arguments that publish people whom nobody has published, and the number of the first."""
        first, self.births = self.births + 1, self.births + rows
        folder = self.net.folder / f'table-{first}'
        folder.mkdir()
        csv, mapping = write_births(folder, rows, first)
        csv.write_text(re.sub(r'(?m)^(\d+)(.*,F,)[-\d]+', lambda row: f'{row[1]}{row[2]}{born(row[1])}', csv.read_text()))
        return ('publish', csv, '--mapping', mapping), f'98{first:010}'

    def publish(self, profile, rows=1):
        table, number = self.table(rows)
        self.net.must(*table, '--profile', profile)
        return number

    def attestation(self, profile, number):
        return self.net.must('records', 'show', number, '--profile', profile)['attestation_number']

    def statuses(self, numbers):
        said = self.net.must('status', *numbers, '--linearizable', '--profile', self.first)['statuses']
        return {row['attestation_number']: row['status'] for row in said}

    def refused(self, words, *arguments):
        done = symbolon(*arguments)
        self.assertGreater(done.code, 0, done.out)
        self.assertIn(words, done.json['error']['message'])

    @long_test
    def test_200_are_registered_20_publish_at_once_and_one_loses_its_vault(self):
        self.begin(THREE_NODES)
        names = self.net.folder / 'names'
        names.write_text(''.join(f'อำเภอ {i}\n' for i in range(200)), encoding='utf-8')
        self.publish(self.first, 2)
        added = self.net.must(*self.network('add-office', '--names', names))
        self.assertEqual(([office['office'] for office in added['offices']], added['warnings']), (list(range(1, 201)), []))
        self.assertEqual(self.net.must('member', 'list', '--profile', self.first)['registry_version'], 1, 'one decision')

        working = [(office['profile'], *self.table(3)) for office in added['offices'][::10]]
        running = [start(*table, '--profile', profile) for profile, table, _ in working]
        for process in running:
            out, err = process.communicate()
            done = Result(process.returncode, out.decode(), err.decode())
            self.assertEqual(done.code, 0, done.out + done.err)
        everything = range(2 + 20 * 3)
        self.assertEqual(set(self.statuses(everything).values()), {'valid'})

        unlucky, table, number = working[7]
        folder = self.net.path / AGENCY / 'office-อำเภอ-70'
        own = {self.attestation(unlucky, str(int(number) + i)) for i in range(3)}
        (folder / 'records.vault').unlink()
        self.refused('not in your vault: 3 attestations', *table, '--profile', unlucky)
        self.net.must(*table, '--profile', unlucky, '--revoke-lost', '--yes')
        self.assertEqual(self.statuses([self.attestation(unlucky, number)]).popitem()[1], 'valid')
        # Nor does the first office miss anything, or reach the others by their numbers.
        self.net.must(*self.table(1)[0], '--profile', self.first, '--revoke-lost', '--yes')
        foreign = self.attestation(working[0][0], working[0][2])
        self.refused('another office', 'status', 'set', 'revoked', 0, foreign, '--profile', self.first)
        without_vault = added['offices'][1]['profile']
        self.refused('another office', 'status', 'set', 'suspended', 0, '--profile', without_vault)
        self.assertEqual({n for n, status in self.statuses(everything).items() if status != 'valid'}, own)

        names.write_text(''.join(f'late {i}\n' for i in range(55)), encoding='utf-8')
        self.refused('at most 255 batch keys', *self.network('add-office', '--names', names))
        self.assertFalse(list((self.net.path / AGENCY).glob('office-late*')))

    def test_a_request_from_elsewhere(self):
        self.begin(THREE_NODES)
        away = self.net.folder / 'stewards'
        away.mkdir()
        for agency in ('PHL-PSA', 'UNHCR-REG'):
            (self.net.path / agency / 'steward').rename(away / agency)

        def request(name, machine, agency=AGENCY, genesis=self.net.path / 'genesis'):
            folder = self.net.folder / machine
            folder.mkdir()
            shutil.copy(genesis, folder)
            return self.net.must(*self.network('add-office', '--name', name, folder=folder, agency=agency))['request']

        north, south = request('North', 'north'), request('South/../"x"', 'south')
        with Network(ONE_NODE, up=False) as other:
            bad = [('another network', request('West', 'west', genesis=other.path / 'genesis'))]
        bad += [('not for THA-DOPA', request('East', 'east', 'PHL-PSA')), ('repeats', north),
                ('repeats', request('North', 'twin')), ('not a request', self.first)]
        with open(south, encoding='utf-8') as file:
            fields = json.load(file)
        with open(north, encoding='utf-8') as file:
            others = json.load(file)
        for field in ('name', 'pem', 'batch_key'):
            altered = self.net.folder / f'{field}.request'
            altered.write_text(json.dumps({**fields, field: others[field]}))
            bad.append(('altered', altered))
        before = self.listed(), sorted((self.net.path / AGENCY).iterdir())
        for words, file in bad:
            self.refused(words, *self.network('register-offices', north, file, '--yes'))
        self.assertEqual((self.listed(), sorted((self.net.path / AGENCY).iterdir())), before)

        register = self.network('register-offices', north, south, '--yes')
        answer = self.net.must(*register)
        certificates = [office['certificate'] for office in answer['offices']]
        finish = self.network('add-office', '--name', 'North', '--certificate', certificates[0], folder=self.net.folder / 'north')
        self.refused('not registered', *finish)
        self.net.must('member', 'sign', answer['proposal'], '--steward', away / 'PHL-PSA' / 'steward.toml', '--yes')
        self.assertEqual(self.net.must(*register)['offices'], answer['offices'], 'with the signature, it goes on')
        self.refused('another key', *[certificates[1] if word == certificates[0] else word for word in finish])
        profile = self.net.must(*finish)['profile']
        self.publish(profile)
        self.refused('registered before', *self.network('register-offices', north, '--replace', '--yes'))
        self.refused('--replace', *self.network('register-offices', bad[3][1], '--yes'))
        self.assertEqual([(o['name'], o['state']) for o in self.listed()['offices'][1:]],
                         [('North', 'active'), ('South/../"x"', 'active')])

        asked = self.net.must('signer', 'request', '--profile', profile)['request']
        self.net.must('signer', 'certify', asked, '--profile', self.first, '--out', asked.replace('.request', '.crt'))
        with open(profile, 'r+', encoding='utf-8') as file:
            text = file.read()
            file.seek(0)
            file.write('status_lists = "https://id.example/statuslists"\n' + text)
        self.assertEqual(self.net.must('signer', 'lists', '--profile', profile)['lists'], 1)
        stop = self.network('stop-office', '--name', 'North', '--yes')
        philippines = (away / 'PHL-PSA').rename(self.net.path / 'PHL-PSA' / 'steward')
        decide(self.net.path, 'policy', '--agencies-renew-keys', 'no')
        philippines.rename(away / 'PHL-PSA')
        undecided = symbolon(*stop)
        self.assertEqual((undecided.code, undecided.json.get('stopped')), (1, False), undecided.out)
        self.net.must('member', 'sign', undecided.json['proposal'], '--steward', away / 'PHL-PSA' / 'steward.toml', '--yes')
        self.net.must(*stop)
        self.refused('no active office', 'signer', 'certify', asked, '--profile', self.first, '--out', self.net.folder / 'crt')

    def test_an_office_is_renewed_replaced_stopped_and_taken_over(self):
        self.begin(ONE_NODE)
        a, b = self.add('A')['profile'], self.add('B')['profile']
        self.refused('exists already', *self.network('add-office', '--name', 'A'))
        of_a, of_b = self.publish(a, 2), self.publish(b, 2)
        for profile, old in ((a, 1001), (self.first, 1)):
            renewed = self.net.must('member', 'renew-key', '--profile', profile, *self.steward)
            self.assertEqual((renewed['old_keys'], renewed['new_key']), ([old], old + 1))

        (self.net.folder / 'passphrase').write_text('nobody will guess this\n')
        backup = (self.net.folder / 'backup', '--backup-passphrase-file', self.net.folder / 'passphrase')
        self.net.must('records', 'backup', '--out', *backup, '--profile', a)
        stolen = (self.net.path / AGENCY / 'office-A').rename(self.net.path / AGENCY / 'stolen') / 'client.toml'
        self.assertEqual(self.add('A', '--replace')['key_id'], 1003)
        self.assertEqual(symbolon('status', 0, '--profile', stolen).code, 3)
        self.assertEqual(self.net.must('records', 'restore', *backup, '--profile', a)['lost'], 0)
        self.net.must('records', 'revoke', of_a, '--yes', '--profile', a)

        self.net.must(*self.network('stop-office', '--name', 'B', '--yes'))
        self.assertEqual(symbolon('status', 0, '--profile', b).code, 3)
        self.assertEqual([office['state'] for office in self.listed()['offices']], ['active', 'active', 'stopped'])
        self.refused('is not the vault of B', *self.network('take-over-office', '--name', 'B', '--vault',
                                                            self.net.path / AGENCY / 'office-A/records.vault'))
        closed = self.net.must(*self.network('take-over-office', '--name', 'B'))['profile']
        self.net.must('records', 'correct', of_b, '--set', 'birth_date=2022-02-02', '--yes', '--profile', closed)

        mixed = self.net.path / AGENCY / 'office-A' / 'mixed.toml'
        mixed.write_text('vault = "../office-B/records.vault"\n' + mixed.with_name('client.toml').read_text())
        self.refused("not this office's vault", *self.table(1)[0], '--profile', mixed, '--revoke-lost', '--yes')
        self.assertEqual(list(self.statuses(range(5)).values()).count('revoked'), 2)
        self.assertEqual(self.net.audit().json['revoked_by_issuer'], {AGENCY: 2})

        certificate = self.net.path / AGENCY / 'offices/1003.crt'
        old = certificate.read_text()
        self.net.must('client', 'renew', self.net.path, '--agency', AGENCY)
        self.assertNotEqual(certificate.read_text(), old)
        certificate.replace(mixed.with_name('tls.crt'))
        self.net.must('status', 0, '--profile', a)

    def test_tags_and_status_lists_of_an_office(self):
        self.begin(ONE_NODE, up=False)
        lists = open_web_port(self.net) + '/statuslists'
        budget = ('member', 'lookup-keys', '--profile', self.first, *self.steward, '--budget')
        self.net.must(*budget, 'all:birth:no_place:registration:50')
        office = self.net.path / AGENCY / 'office-A' / 'client.toml'
        self.add('A')

        def look(number, purpose='registration'):
            return symbolon('lookup', 'family_name=Family', 'given_name=Given', 'sex=F', f'birth_date={born(number)}',
                            '--issuer', AGENCY, '--type', 'birth', '--by', 'no_place', '--purpose', purpose,
                            '--linearizable', '--profile', self.net.profile(AGENCY, 'verifier')).json['found']

        early = self.publish(office, 70)
        self.assertEqual([look(early), look(int(early) + 69), look(early, 'tagging')], ['one', 'one', 'not_answered'])
        self.assertFalse(list(office.parent.glob('*.seed')))
        self.net.must(*budget, f'{AGENCY}:birth:no_place:tagging:71')
        table, late = self.table(2)
        done = symbolon(*table, '--profile', office)
        self.assertEqual((done.code, look(late)), (0, 'nobody'), done.out)
        self.assertIn('symbolon records tag', done.err)
        self.net.must(*budget, f'{AGENCY}:birth:no_place:tagging:100')
        tagged = self.net.must('records', 'tag', '--profile', office)
        self.assertEqual((tagged['tagged'], tagged['before'], look(late)), (2, 70, 'one'))

        documents = []
        for profile, number in ((self.first, self.publish(self.first)), (office, early)):
            profile.write_text(f'status_lists = "{lists}"\n' + profile.read_text())
            self.net.must('signer', 'new', '--profile', profile, '--country', 'TH')
            for form in ('sd-jwt', 'vds-nc'):
                documents.append(profile.with_name(form))
                self.net.must('records', 'export', number, '--as', form, '--out', documents[-1], '--profile', profile)
        self.net.must('records', 'revoke', early, '--yes', '--profile', office)
        for profile in (office, self.first):
            self.net.must('signer', 'lists', '--profile', profile)
        for number in (0, 4096):
            with urllib.request.urlopen(f'{lists}/{number}') as answer:
                self.assertEqual(part(answer.read().decode(), 1)['sub'], f'{lists}/{number}')
        verifier = self.net.profile(AGENCY, 'verifier')
        verdicts = [symbolon('verify', file, '--profile', verifier).json['reason'] for file in documents]
        self.assertEqual(verdicts, ['accepted', 'accepted', 'revoked', 'revoked'])


if __name__ == '__main__':
    unittest.main()
