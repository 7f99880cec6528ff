"""Marked records of every type pass through every front. No marker may then be in anything that others can read."""
import concurrent.futures
import json
import os
import pathlib
import shutil
import subprocess
import unittest
import unittest.mock
import uuid
from typing import Any

from desk_scans_test import Desk
from leaks import assert_no_leaks, leaks, tapping
from lookup_test import permit
from markers import MarkedRecord, Markers
from mirror_test import Mirror, liar
from network import BIN, ROOT, WAIT, Network, contents, copy_in_use, symbolon, wait_for_text, wait_until
from notices_test import PHL, STATEMENT, THA, VNM, Offices
from opencrvs import ADDS_SEAL, CLIENT, REINSTATE, REVOKE, SECRET, OpenCrvs, post
from postgres import Postgres
from record_types_test import LEDGER_TYPES, TYPES
from served import Served
from web_test import free_port, open_web_port

PLAN = 'origin = "leaks.symbolon.example"\n' + ''.join(
    f'[[agency]]\nid = "{agency}"\nname = "{agency}"\nissues = {json.dumps(LEDGER_TYPES)}\n'
    'clients = ["registrar", "verifier", "auditor", "operator"]\n' for agency in (THA, VNM, PHL))
NOTIFIED = 'birth', 'death', 'marriage'
DAY_OF_ARRIVAL = '2030-01-01'
# All of the test's folder is searched. These lists prove that the search is not blind, and that no place is missing from it.
REACHED_BY_THE_PLANTED_LEAK = [
    *(f'network/{node}/data/log' for node in (f'{THA}/node', f'{VNM}/node', f'{PHL}/node', f'{THA}/MIRROR')),
    *(f'public/{name}' for name in ('sent by clients', 'sent by nodes', 'sent over HTTP', 'export', 'site', 'snapshot', 'audit/',
                                    'journal', 'entries.csv'))]
OTHER_PLACES = [
    f'network/{THA}/node/symbolond.log', 'MIRROR.log', f'before the erasures/{THA}/registrar/records.vault',
    *(f'public/{name}' for name in (f'metrics of {THA}', 'metrics of mirror', 'metrics of the service', 'page of the office',
                                    'office.log', 'wallet-front.log', 'report', 'audit.prom', 'notices',
                                    f'backups/{THA}', f'backups/{VNM}'))]


class InFiles(Offices):
    """THA issues, and VNM verifies and receives notices.

    The folder `own` has the input and what people have asked for, such as certificates. No other file may have a marker.
    """

    def setUp(self) -> None:
        self.net = self.enterContext(Network(PLAN, up=False))
        self.own, self.public = self.net.folder / 'own', self.net.folder / 'public'
        for folder in self.own, self.public / 'temporary', self.public / 'backups':
            folder.mkdir(parents=True)
        self.markers = Markers()
        self.reasons = Markers(seed=2)  # An export of the office's log may show these.
        self.registrar, self.post = self.net.profile(THA, 'registrar'), self.net.profile(VNM, 'verifier')
        self.servers: list[subprocess.Popen[bytes]] = []
        self.enterContext(unittest.mock.patch.dict(os.environ, TMPDIR=str(self.public / 'temporary')))
        with unittest.mock.patch.dict(os.environ, tapping(self.public / 'sent by nodes')):
            self.webs = {agency: open_web_port(self.net, agency) for agency in (THA, VNM, PHL)}
        self.enterContext(unittest.mock.patch.dict(os.environ, tapping(self.public / 'sent by clients')))
        self.web = self.enterContext(liar(self.webs[THA], self.note_download))
        self.mirror = self.enterContext(Mirror(self.net, 'MIRROR', self.web))
        self.servers.append(self.mirror.process)
        self.set_up_offices()

    def note_download(self, path: str, body: bytes) -> bytes:
        with (self.public / 'sent over HTTP').open('ab') as file:
            file.write(path.encode() + b'\n' + body)
        return body

    def set_up_offices(self) -> None:
        front, token = f'127.0.0.1:{free_port()}', self.own / 'wallet.token'
        wait_for_text(self.start_server('wallet-front', '--listen', front, '--token-file', token).read_text, front)
        for profile in self.registrar, self.post:
            profile.write_text(f'{profile.read_text()}\n[wallets]\nfront = "http://{front}"\ntoken_file = "{token}"\n')
        self.registrar.write_text(f'status_lists = "{self.web}/statuslists"\n{self.registrar.read_text()}')
        for agency in THA, VNM:
            for kind in TYPES:
                self.must(agency, 'records', 'retention', '--type', kind, '--years', 100)
        self.must(THA, 'signer', 'new', '--country', 'TH')
        self.must(THA, 'notices', 'address', '--out', self.net.folder / f'{THA}.card')
        self.agree(THA, VNM, '--country=THA', *(f'--send={kind}' for kind in NOTIFIED))
        self.agree(VNM, THA, *(f'--receive={kind}' for kind in NOTIFIED))
        permit(self.net, THA, *(f'--budget={VNM}:{kind}:all:border:999' for kind in LEDGER_TYPES))

    def start_server(self, command: str, *arguments: Any) -> pathlib.Path:
        """Returns the file of its output."""
        log = self.public / f'{command}.log'
        with log.open('ab') as file:
            server = self.enterContext(subprocess.Popen([BIN / 'symbolon', command, *arguments], stdout=file, stderr=file))
        self.addCleanup(server.kill)
        self.servers.append(server)
        return log

    def serve(self, profile: pathlib.Path) -> Served:
        served = Served(profile, '--keep-years', '100')
        self.addCleanup(served.end)
        self.servers.append(served.process)
        return served

    def file(self, name: str, text: str) -> pathlib.Path:
        (self.own / name).write_text(text)
        (self.own / name).chmod(0o600)
        return self.own / name

    def records(self, command: str, *arguments: Any) -> Any:
        return self.must(THA, 'records', command, *arguments)

    def at_post(self, *arguments: Any) -> Any:
        return self.net.must(*arguments, '--profile', self.post)

    def fetch(self, name: str, url: str) -> None:
        """Also an answer that reports a fault."""
        subprocess.run(['curl', '--silent', '--output', self.public / name, url], check=True, timeout=WAIT)

    def wallet(self, command: str, *arguments: str) -> None:
        subprocess.check_output(['node', ROOT / 'tests/desk/wallet.mjs', command, self.own / 'wallet', *arguments], timeout=WAIT)

    def publish(self, record: MarkedRecord) -> None:
        self.assertEqual(self.must(THA, 'publish', *record.table(self.own), '--reason', self.reasons.word())['attested'], 1)
        shown = json.dumps(self.records('show', record.number, '--history')).encode()
        marked = self.markers.drawn.intersection(record.values.values())
        self.assertEqual({value for value, _ in leaks(marked, {'': shown})}, marked, 'the vault has not taken every marker')
        self.assertEqual(len(self.records('find', record.person['family_name_latin'])['records']), 1)
        refused = MarkedRecord(record.kind, self.markers)
        refused.values[refused.day_of_issue] = self.markers.word()
        self.assertEqual(self.office(THA, 'publish', *refused.table(self.own), '--skip-bad').json['refused'], 1)

    def print_and_verify(self, record: MarkedRecord) -> None:
        pdf, *texts = (self.own / f'{record.number}.{suffix}' for suffix in ('pdf', 'seal', 'sd-jwt', 'presentation'))
        self.records('certificate', record.number, '--out', pdf)
        self.records('export', record.number, '--as', 'vds-nc', '--out', texts[0])
        beside: list[Any] = []
        if record.kind == 'visa':  # It has only a seal, which needs the passport.
            del texts[1:]
            beside = ['--passport', self.file('zone', record.zone), '--on', DAY_OF_ARRIVAL]
        else:
            self.records('export', record.number, '--as', 'sd-jwt', '--out', texts[1])
            credential = self.own / f'{record.number}.credential'
            self.records('export', record.number, '--out', credential)
            self.at_post('holder', 'report', credential)
            self.at_post('present', credential, '--disclose', ','.join(record.values), '--offline', '--out', texts[2])
        found = leaks([record.person['family_name_latin']], {text: text.read_bytes() for text in texts})
        self.assertEqual(len(found), len(texts), "the search cannot read the product's own encodings")

        self.net.settle()
        self.at_post('sync')
        for paper in pdf, *texts:
            self.at_post('verify', paper, *beside)
        self.at_post('verify', pdf, *beside, '--by-snapshot')
        self.net.must('verify', pdf, *beside, '--profile', self.mirror.profile('verifier'))
        self.assertEqual(self.desk.verdict(texts[0].read_bytes())['reason'], 'passport_needed' if beside else 'accepted')

    def look_up(self, record: MarkedRecord) -> None:
        if record.kind == 'visa':
            passport = [record.values[name] for name in ('passport_state', 'passport_number', 'birth_date')]
            (visa,) = self.at_post('visa', *passport, '--visa-for', 'THA', '--on', DAY_OF_ARRIVAL)['visas']
            self.assertEqual(visa['answer'], 'valid')
            return
        question = 'lookup', '--issuer', THA, '--type', record.kind, '--by', 'name_set', '--purpose', 'border', '--linearizable'
        person = [f'{name}={value}' for name, value in record.person.items()]
        self.assertEqual(self.at_post(*question, *person)['found'], 'one')
        missed = symbolon(*question, *person[1:], f'family_name_latin={self.markers.word()}', '--profile', self.post)
        self.assertEqual(missed.json['found'], 'nobody')
        if record.kind == 'travel_document':
            self.at_post('verify', self.file('zone', record.zone))
            row = '{family_name_latin},{birth_date},{document_number},THA,{expiry_date}'.format(**record.values)
            crew = self.file('crew.csv', f'Family name,Date of birth,Passport number,Issuing state,Date of expiry\n{row}\n')
            self.at_post('travellers', crew, '--yes', '--report', self.own / 'crew report.csv')

    def use_a_wallet(self, record: MarkedRecord) -> None:
        if record.kind == 'visa':  # It has no form for wallets.
            return
        offer = self.office(THA, 'records', 'offer', record.number, '--no-wait').json
        with concurrent.futures.ThreadPoolExecutor() as phone:
            received = phone.submit(self.wallet, 'receive', offer['url'], offer['tx_code'])
            self.records('offer', '--ticket', offer['ticket'])
            received.result()
        question = 'verify', '--wallet', '--profile', self.post
        request = symbolon(*question, '--type', record.kind, '--ask', record.name_attribute, '--no-wait').json
        self.wallet('show', request['url'])
        self.net.must(*question, '--ticket', request['ticket'])

    def notify(self, record: MarkedRecord) -> None:
        if record.kind not in NOTIFIED:
            return
        more = ['--passport', self.markers.number()] if record.kind == 'death' else ['--requested']
        self.must(THA, 'notices', 'release', record.number, '--to', VNM, STATEMENT, '--reason', self.reasons.word(), *more)
        if record.kind == 'death':
            at_home = MarkedRecord('birth', self.markers).values
            at_home |= {name: value for name, value in record.values.items() if name in at_home and 'registration' not in name}
            form = self.file('birth.json', json.dumps(at_home))
            birth = self.must(VNM, 'records', 'add', form, '--type=birth', '--yes')['attestation_number']
        for sender, receiver in (THA, VNM), (VNM, THA):
            self.must(sender, 'notices', 'exchange')
            shutil.copytree(self.folder(sender, 'outbox', receiver), self.public / 'notices', dirs_exist_ok=True)
            self.assertEqual(len(self.carry(sender, receiver)), 1)
        if record.kind == 'death':
            self.must(VNM, 'notices', 'confirm', self.waiting()[-1][0], '--attestation', birth, '--yes')

    def change(self, record: MarkedRecord) -> None:
        record.values[record.free_text] = self.markers.word()
        self.must(THA, 'publish', *record.table(self.own), '--correct', '--yes')
        for command, *more in [('correct', '--set', f'{record.free_text}={self.markers.word()}'),
                               ('correct', '--set', f'{record.free_text}={self.markers.word()}', '--unlinked'),
                               ('correct', '--set', f'{record.free_text}={self.markers.word()}', '--adoption'),
                               ('reissue',), ('suspend', '--reference', self.reasons.word()), ('reinstate',)]:
            self.records(command, record.number, *more, '--reason', self.reasons.word(), '--yes')

    def use_the_service(self, kind: str) -> None:
        record = MarkedRecord(kind, self.markers)
        request = {'record': {'type': kind, 'attributes': record.values}, 'idempotencyKey': str(uuid.uuid4())}
        published = self.service.call('publish', request)
        self.assertTrue(self.service.call('publish', request)['repeated'])
        refused = {'type': kind, 'attributes': record.values | {'sex': self.markers.word()}}
        self.assertEqual(self.service.error('publish', {'record': refused})[0], 400)
        self.assertEqual(self.service.ask(f'/v1/{self.markers.word()}?name={self.markers.word()}')[0], 404)
        self.service.call('find', {'recordType': kind, 'number': record.number})
        self.net.settle()
        verdicts, trouble = self.border.call_grpc('symbolon.service.v1.Verifier/Verify', {'code': published['code']})
        self.assertEqual((verdicts[0]['recordType'], trouble), (kind, ''))
        if kind != 'visa':
            question = {'issuers': [THA], 'recordType': kind, 'attributes': record.person, 'by': ['name_set'],
                        'purpose': 'border', 'idempotencyKey': str(uuid.uuid4())}
            self.assertEqual(self.border.call('look-up', question)['found'], 'one')
        correction = {'attributes': {record.free_text: self.markers.word()}, 'reason': self.reasons.word()}
        changed = self.service.call('correct', {'attestationNumber': published['attestationNumber'], **correction})
        for route in 'suspend', 'reinstate', 'revoke':
            self.service.call(route, {'attestationNumber': changed['attestationNumber'], 'reason': self.reasons.word()})

    def start_services(self) -> None:
        carrier = self.file('visa.token', self.must(THA, 'clerk', 'token', 'Airline', '--may', 'visas', '--quota', 99)['token'])
        self.service = self.serve(self.registrar)
        self.post.write_text(f'{self.post.read_text()}\n[visas.THA]\nurl = "{self.service.url}"\ntoken_file = "{carrier}"\n')
        self.border = self.serve(self.post)
        self.desk = Desk(self.post)
        self.servers.append(self.enterContext(self.desk.process))
        self.addCleanup(self.desk.process.kill)

    def start_connectors(self, mapping: pathlib.Path) -> OpenCrvs:
        address = f'127.0.0.1:{free_port()}'
        crvs = OpenCrvs(self.own, f'http://{address}')
        self.addCleanup(crvs.close)
        self.file('secret', SECRET)
        config = self.file('office.toml', f"""
listen = "{address}"
[watch]
folder = "inbox"
mapping = "{mapping}"
[opencrvs]
auth = "{crvs.url}/auth"
events = "{crvs.url}/api/events"
client_id = "{CLIENT}"
client_secret_file = "secret"
keep_years = 100
time_zone = "Asia/Bangkok"
""")
        self.start_server('office', '--config', config, '--profile', self.registrar)
        return crvs

    def wait_for(self, number: str, **expected: Any) -> None:
        wait_until(lambda: expected.items() <= self.office(THA, 'records', 'show', number).json.items(),
                   f'{number} to have {expected}')

    def register_in_opencrvs(self, crvs: OpenCrvs, kind: str) -> None:
        def name() -> dict[str, str]:
            return {'firstname': self.markers.word(), 'surname': self.markers.word()}

        who, number, born = 'child' if kind == 'birth' else 'deceased', self.markers.number(), self.markers.date('birth')
        own_name = name()
        declaration = {f'{who}.name': own_name, f'{who}.gender': 'female', f'{who}.dob': born, 'mother.name': name(),
                       f'{who}.nid': self.markers.number(), 'eventDetails.date': self.markers.date('death'),
                       'informant.phoneNo': self.markers.number()}
        crvs.register(self.markers.number(), declaration | {f'{who}.dob': self.markers.word()}, kind)  # It is refused.
        event = crvs.register(number, declaration, kind)
        self.wait_for(number, status='valid')
        if kind == 'birth':
            for given_name, status in (self.markers.word(), 503), (own_name['firstname'], 200):
                subject = {'rn': number, 'gn': given_name, 'fn': own_name['surname'], 'dob': born}
                request = {'credentialData': {'credentialSubject': subject}}
                self.assertEqual(post(crvs.office + '/credentials/paper', crvs.token(), request)[0], status)
        crvs.correct(event, {f'{who}.name': name()})
        crvs.custom(event, REVOKE)
        self.wait_for(number, status='suspended')
        crvs.custom(event, REINSTATE)
        crvs.custom(event, ADDS_SEAL)
        self.wait_for(number, status='valid', restricted=True)

    def use_the_connectors(self) -> None:
        watched = MarkedRecord('birth', self.markers)
        table, _, mapping = watched.table(self.own)
        (self.own / 'inbox').mkdir()
        shutil.copy(table, self.own / 'inbox/good.csv')
        self.file('inbox/bad.csv', table.read_text().replace(watched.values['birth_date'], self.markers.word()))
        crvs = self.start_connectors(mapping)
        for kind in 'birth', 'death':
            self.register_in_opencrvs(crvs, kind)
        self.wait_for(watched.number, status='valid')
        wait_until((self.own / 'inbox/refused/bad.csv').exists, 'the bad table to be refused')
        self.fetch('page of the office', crvs.office)

    def back_up(self, passphrase: pathlib.Path) -> None:
        for agency in THA, VNM:
            self.must(agency, 'records', 'backup', '--out', self.public / 'backups' / agency,
                      '--backup-passphrase-file', passphrase)

    def plant_a_leak(self, record: MarkedRecord) -> str:
        """The purpose of a look-up is public. So the product itself spreads a name that is given as one."""
        name = Markers(seed=3).word().lower()
        permit(self.net, THA, f'--budget={VNM}:birth:name_set:{name}:9')
        symbolon('lookup', '--issuer', THA, '--type', 'birth', '--by', 'name_set', '--purpose', name, '--profile', self.post,
                 *(f'{attribute}={value}' for attribute, value in record.person.items()))
        return name

    def write_what_others_get(self, folder: pathlib.Path) -> None:
        self.net.settle()
        wait_until(lambda: self.mirror.size() >= self.net.status(THA)['head_size'], 'the mirror to catch up')
        for *command, name in [('export', '--out', 'export'), ('site', '--out', 'site'), ('sync', '--out', 'snapshot'),
                               ('journal', 'export', '--out', 'journal'), ('ledger', 'list', '--out', 'entries.csv'),
                               ('audit', f'--report={folder}/report', f'--prometheus={folder}/audit.prom', '--state', 'audit')]:
            self.net.must(*command, folder / name, '--profile', self.net.profile(THA, 'auditor'))

    def collect(self) -> dict[str, bytes]:
        """All that must have no marker, by its path below the test's folder."""
        for name, url in (self.webs | {'mirror': self.mirror.web}).items():
            self.fetch(f'metrics of {name}', url + '/metrics')
            self.fetch(f'page of {name}', url + '/')
        for name, served in ('office', self.service), ('post', self.border):
            status, metrics = served.ask('/metrics')
            self.assertEqual(status, 200)
            (self.public / f'metrics of the service of the {name}').write_text(metrics)
        for number, server in enumerate(self.servers):
            server.terminate()
            (self.public / f'output of server {number}').write_bytes(b''.join(filter(None, server.communicate(timeout=WAIT))))
        self.net.must('network', 'down', self.net.path)
        files = contents(self.net.folder)
        return {str(file.relative_to(self.net.folder)): data for file, data in files.items() if self.own not in file.parents}

    def test_no_marker_leaks_but_the_planted_one(self) -> None:
        self.start_services()
        records = [MarkedRecord(kind, self.markers) for kind in TYPES]
        for record in records:
            for step in self.publish, self.print_and_verify, self.look_up, self.use_a_wallet, self.notify, self.change:
                step(record)
            self.use_the_service(record.kind)
        self.use_the_connectors()
        self.back_up(self.file('passphrase', 'seven words that protect nothing at all\n'))
        self.must(THA, 'log', 'export', '--out', self.own / 'office log')
        copy_in_use(self.net.path, self.net.folder / 'before the erasures')
        for record in records:
            self.records('erase', record.number, '--reason', self.reasons.word(), '--yes')

        planted = self.plant_a_leak(records[0])
        self.write_what_others_get(self.public)
        places = self.collect()

        assert_no_leaks(self.markers.drawn | self.reasons.drawn, places)
        assert_no_leaks(self.markers.drawn, {"the office's log": (self.own / 'office log').read_bytes()})
        with self.assertRaises(AssertionError) as failure:
            assert_no_leaks([planted], places)
        for place in REACHED_BY_THE_PLANTED_LEAK:
            self.assertIn(f'{planted} is in {place}', str(failure.exception))
        for place in OTHER_PLACES:
            self.assertTrue(any(data for name, data in places.items() if name.startswith(place)), f'there is nothing in {place}')


class InPostgres(InFiles):
    """Also searches the database's files, and its log of all statements with their values."""

    def setUp(self) -> None:
        self.database = Postgres(self)
        self.database.run('psql', '-c', "ALTER ROLE symbolon SET log_statement = 'all'", database='postgres')
        super().setUp()
        for agency in THA, VNM:
            self.must(agency, 'records', 'migrate', '--to', self.database.database(agency), '--yes')

    def back_up(self, passphrase: pathlib.Path) -> None:
        for agency in THA, VNM:
            (self.public / 'backups' / agency).write_text(self.database.run('pg_dump', database=agency))

    def collect(self) -> dict[str, bytes]:
        places = super().collect()
        self.assertIn(b'parameters: $1', pathlib.Path(self.database.folder, 'log').read_bytes().lower())
        return places | {str(file): data for file, data in contents(self.database.folder).items()}


if __name__ == '__main__':
    unittest.main()
