"""`symbolon serve`: a registry publishes and a border system verifies, each from its own software."""
import base64
import concurrent.futures
import contextlib
import json
import os
import pathlib
import random
import signal
import socket
import sqlite3
import subprocess
import time
import unittest

import buf
from lookup_test import permit, zone
from network import SAMPLES, THREE_NODES, WAIT, Network, contents, freeze, long_test, symbolon, wait_until, write_births
from readme_test import blocks
from served import AUTH, OTHER_TOKEN, TOKEN, WITH_TOKEN, Served, read_until

HERE = pathlib.Path(__file__).resolve().parent
PLAN = THREE_NODES.replace('issues = ["birth"]', 'issues = ["birth", "travel_document"]')
VERIFY = 'symbolon.service.v1.Verifier/Verify'
CODE_ONLY = {'withoutPdf': True}


def birth(number, **changes):
    return {'type': 'birth', 'attributes': {
        'registration_number': f'77-{number}', 'registration_date': '2024-05-06', 'family_name': 'Wongsawat',
        'given_name': 'Dara', 'sex': 'F', 'birth_date': f'2023-01-{1 + number % 28:02}', 'birth_subdivision': 'TH-10', **changes}}


def passport(number, days=400, family='Doe', given='Jane'):
    lines = zone(number, f'{family}<<{given}'.upper(), state='THA', days=days)
    return {'type': 'travel_document', 'attributes': {
        'mrz': lines, 'mrz_format': 'td3', 'document_code': 'P', 'issuing_state': 'THA', 'document_number': number, 'sex': 'F',
        'family_name': family, 'expiry_date': f'20{lines[66:68]}-{lines[68:70]}-{lines[70:72]}'}}


def frame(message):
    return b'\0' + len(message).to_bytes(4, 'big') + message


class Service(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.net = cls.enterClassContext(Network(PLAN))
        permit(cls.net, 'THA-DOPA', '--budget', 'all:all:all:border:100')
        cls.office = Served(cls.net.profile('THA-DOPA', 'registrar'))
        cls.addClassCleanup(lambda: cls.office.end())
        cls.border = Served(cls.net.profile('PHL-PSA', 'verifier'), '--accept-files')
        cls.addClassCleanup(lambda: cls.border.end())
        cls.code = cls.publish(birth(1))['code']

    @classmethod
    def publish(cls, record, **more):
        return cls.office.call('publish', {'record': record, 'certificate': CODE_ONLY, **more})

    def reason(self, code):
        return self.border.call('verify', {'code': code, 'linearizable': True})['reason']

    def attested(self):
        self.net.settle()
        return self.net.audit().json['attestations']

    def test_the_lines_of_the_manual(self):
        folder = self.net.folder / 'manual'
        folder.mkdir()
        for name, target in (('net', self.net.path), ('samples', SAMPLES), ('node_modules', HERE / 'node_modules')):
            (folder / name).symlink_to(target)
        pages = ('docs/reference/service.md', 'samples/examples/service.md')
        # holder_test.py runs the example with a passport.
        lines = ''.join(block for page in pages for block in blocks(page, 'sh') if 'P<VNM' not in block)
        self.assertLessEqual(len(lines.splitlines()), 20)
        done = subprocess.run(['bash', '-euo', 'pipefail', '-c', f"trap 'kill $(jobs -p)' EXIT\n{lines}"], cwd=folder, text=True,
                              env={**os.environ, 'PATH': buf.PATH}, capture_output=True, timeout=WAIT, check=False)
        self.assertEqual(done.returncode, 0, done.stdout + done.stderr)
        self.assertEqual([line for line in done.stdout.splitlines() if ' at ' not in line],
                         [line for page in pages for line in blocks(page, 'text')[0].splitlines()])
        for name in ('born.pdf', 'born2.pdf', 'born3.pdf'):
            self.assertIn('JAIDEE', subprocess.check_output(['pdftotext', folder / name, '-'], text=True).upper())
        self.assertEqual(subprocess.check_output(['node', HERE / 'lint_openapi.mjs', folder / 'openapi.json'], text=True), '')
        paths = json.loads((folder / 'openapi.json').read_text())['paths']
        self.assertEqual([(one['in'], one['name']) for one in paths['/v1/revoke']['post']['parameters']],
                         [('header', 'Idempotency-Key')])
        schemas = json.loads((folder / 'openapi.json').read_text())['components']['schemas']
        self.assertEqual(schemas['ChangeRequest']['required'], ['attestationNumber'])
        self.assertNotIn('required', schemas['VerifyRequest'])
        self.assertIn('fraud', schemas['ChangeRequest']['properties']['ground']['enum'])
        self.assertIn('birth_date', schemas['Record']['properties']['attributes']['properties'])

        (folder / 'codes').write_text(f'{self.code}\n\n{json.loads((folder / "born.json").read_text())["code"]}\n')
        recheck = [SAMPLES / 'examples' / 'recheck', self.net.profile('PHL-PSA', 'verifier'), 'kept', 'codes']
        done = subprocess.run(recheck, cwd=folder, text=True, env={**os.environ, 'PATH': buf.PATH}, stdout=subprocess.PIPE,
                              check=False)
        self.assertEqual((done.returncode, done.stdout), (1, 'line 3: revoked\n'))

    def test_the_samples_with_stock_grpc_libraries(self):
        sources, generated = SAMPLES / 'examples' / 'grpc', self.net.folder
        subprocess.check_call(['protoc', '-I', SAMPLES.parent / 'proto/service', f'--python_out={generated}', 'service.proto'])
        subprocess.check_call([sources / 'node_modules/.bin/tsc', '--project', sources])
        # Debian installs grpcio only for its own Python.
        programs = {'Python': ['/usr/bin/python3', sources / 'client.py'], 'TypeScript': ['node', sources / 'client.ts']}
        environment = {**os.environ, 'AUTH': f'Bearer {TOKEN}', 'PYTHONPATH': str(generated)}
        for number, (language, program) in enumerate(programs.items(), 20):
            request = json.dumps({'record': birth(number)})
            printed = subprocess.check_output([*program, self.office.grpc, self.border.grpc], input=request, text=True,
                                              env=environment, timeout=WAIT)
            self.assertEqual(printed, f'{language}: ANSWER_VERIFIED accepted\n{language}: ANSWER_NOT_VERIFIED revoked\n')

    def test_a_verdict_says_what_was_proved(self):
        good = self.border.call('verify', {'code': self.code, 'linearizable': True})
        self.assertEqual((good['verified'], good['issuer'], good['status'], good['attributes']['birth_date']),
                         (True, 'THA-DOPA', 'STATUS_VALID', '2023-01-02'))
        self.assertLess(good['statusAgeSeconds'], WAIT)
        altered = self.code[:60] + ('A' if self.code[60] != 'A' else 'B') + self.code[61:]
        both_codes = f'https://check.example/\n{self.code}\n'
        papers = [{'code': code, 'id': str(i)} for i, code in enumerate([both_codes, altered, 'hello', ''] * 100)]
        expected = list(enumerate(['ANSWER_VERIFIED', 'ANSWER_NOT_VERIFIED', 'ANSWER_UNREADABLE', 'ANSWER_UNREADABLE'] * 100))
        many = self.border.call('verify-many', {'papers': papers})['verdicts']
        streamed, wrong = self.border.call_grpc(VERIFY + 'Stream', *papers)
        self.assertEqual(wrong, '')
        for verdicts in (many, streamed):
            self.assertEqual([(int(one['id']), one['answer']) for one in verdicts], expected)
        self.assertEqual((many[1]['verified'], many[1]['attributes'], many[1]['status']), (False, {}, 'STATUS_UNSPECIFIED'))

    def test_the_life_of_a_record(self):
        first = self.publish(birth(2))
        name = {'attestationNumber': first['attestationNumber']}
        self.assertEqual((first['outcome'], first['status']), ('OUTCOME_DONE', 'STATUS_VALID'))
        self.assertEqual(self.publish(birth(2))['outcome'], 'OUTCOME_UNCHANGED')
        self.assertEqual(self.office.error('publish', {'record': birth(2, given_name='Darra')})[:2], (409, 'differs'))
        self.assertEqual(self.office.error('revoke', {})[2], 'attestation_number is missing')
        self.office.call('suspend', name, Idempotency_Key='suspension')
        self.assertEqual(self.reason(first['code']), 'suspended')
        self.office.call('reinstate', name)
        late = self.office.call('suspend', {**name, 'idempotencyKey': 'suspension'})
        self.assertEqual((late['repeated'], late['status'], self.reason(first['code'])), (True, 'STATUS_VALID', 'accepted'))
        self.assertEqual(self.office.error('revoke', name, Idempotency_Key='suspension')[1], 'key_reused')

        correction = {**name, 'attributes': {'given_name': 'Darra'}, 'ground': 'error', 'certificate': CODE_ONLY}
        second, again = (self.office.call('correct', correction) for _ in range(2))
        self.assertEqual((again['outcome'], again['attestationNumber']), ('OUTCOME_UNCHANGED', second['attestationNumber']))
        taken = {'attestationNumber': second['attestationNumber'], 'attributes': {'registration_number': '77-1'}}
        self.assertEqual(self.office.error('correct', taken)[1], 'number_taken')
        self.assertEqual(self.publish(birth(2))['warnings'][0]['reason'], 'corrected_since')
        self.assertEqual((self.reason(first['code']), self.reason(second['code'])), ('replaced', 'accepted'))
        for route in ('revoke', 'certificate'):
            self.assertEqual(self.office.error(route, name)[1], 'replaced')
        found = self.office.call('find', {'recordType': 'birth', 'number': '77-2'})
        self.assertEqual(found['attestationNumber'], second['attestationNumber'])
        name = {'attestationNumber': found['attestationNumber']}
        self.assertEqual([self.office.call('revoke', name)['outcome'] for _ in range(2)], ['OUTCOME_DONE', 'OUTCOME_UNCHANGED'])
        self.assertEqual(self.office.error('publish', {'record': birth(2)})[:2], (409, 'revoked'))
        self.assertEqual(self.border.error('revoke', name)[0], 403)
        log = symbolon('log', 'show', '--profile', self.office.profile).out
        self.assertIn('"actor":"serve"', log)

    def test_many_records_beside_the_command(self):
        self.assertEqual(self.net.publish('THA-DOPA', *write_births(self.net.folder, 1)).code, 0)
        row = {'registration_number': '980000000001', 'registration_date': '2024-05-06', 'family_name': 'Family',
               'given_name': 'Given', 'sex': 'F', 'birth_date': '2023-01-02', 'birth_place': 'Somewhere',
               'personal_number': '7000000000001'}
        records = [birth(3), {'type': 'birth', 'attributes': row}, birth(3), birth(4, birth_date='31/02/2023'),
                   birth(5, colour='red'),
                   birth(6, registration_date=f'{time.gmtime().tm_year + 2}-01-01'), {'type': 'dog'}, passport('A1')]
        said = self.office.call('publish-many', {'records': records})['records']
        self.assertEqual([one['refusals'][0]['reason'] if one['refusals'] else one['outcome'] for one in said],
                         ['OUTCOME_DONE', 'OUTCOME_UNCHANGED', 'duplicate_key', 'bad_date', 'unknown_attribute', 'in_future',
                          'unknown_record_type', 'OUTCOME_DONE'])
        for one in (said[0], said[1], said[-1]):
            self.assertEqual((self.reason(one['code']), base64.b64decode(one['pdf'])[:4]), ('accepted', b'%PDF'))
            self.assertTrue(one['receipt'])
        foreign = Served(self.net.profile('PHL-PSA', 'registrar'))
        self.addCleanup(foreign.end)
        said = foreign.call('publish-many', {'records': [birth(3), passport('A2')], 'certificate': CODE_ONLY})['records']
        self.assertEqual((said[0]['outcome'], said[1]['refusals'][0]['reason']), ('OUTCOME_DONE', 'record_type_not_allowed'))
        self.assertEqual(self.net.records('THA-DOPA', 'revoke', '77-3', '--yes').code, 0)
        self.assertEqual(self.office.call('find', {'recordType': 'birth', 'number': '77-3'})['status'], 'STATUS_REVOKED')

    @long_test
    def test_nothing_is_published_twice_whenever_it_is_killed(self):
        before, rounds, chance = self.attested(), 8, random.Random(39)
        start = time.monotonic()
        self.publish(birth(99))
        usual = time.monotonic() - start
        with concurrent.futures.ThreadPoolExecutor(4) as pool:
            for i in range(100, 100 + rounds):
                cut_off = pool.submit(self.publish, birth(i), idempotencyKey=f'birth {i}')
                time.sleep(chance.uniform(0, 1.5 * usual))
                self.office.end()
                concurrent.futures.wait([cut_off])
                self.office.start()
                replies = list(pool.map(lambda _, n=i: self.publish(birth(n), idempotencyKey=f'birth {n}'), range(3)))
                replies += [] if cut_off.exception() else [cut_off.result()]
                self.assertEqual(len({one['attestationNumber'] for one in replies}), 1)
                self.assertEqual(self.reason(replies[0]['code']), 'accepted')
        self.assertEqual(self.attested(), before + 1 + rounds)

    def test_no_budget_is_used_twice(self):
        # The names are long, because short ones also occur by chance in base64.
        registered = passport('B1', family='Featherstone', given='Wilhelmina')
        self.publish(registered)
        self.net.settle()
        table = ('surname,given names,passport number,issuing state\n'
                 'Featherstone,Wilhelmina,B1,THA\nRutherford,Bartholomew,B7,THA\n')
        person = {'family_name_latin': 'Wongsawat', 'given_name_latin': 'Dara', 'birth_date': '2023-01-02', 'sex': 'F',
                  'birth_subdivision': 'TH-10'}
        requests = {'verify': {'code': registered['attributes']['mrz']},
                    'check-list': {'files': [{'name': 'crew.csv', 'content': base64.b64encode(table.encode()).decode()}]},
                    'look-up': {'issuers': ['THA-DOPA'] * 2, 'recordType': 'birth', 'purpose': 'border', 'attributes': person}}

        def ask_all():
            return [self.border.call(route, request, Idempotency_Key=route) for route, request in requests.items()]

        def asked():
            journal = symbolon('journal', 'show', '--profile', self.net.profile('THA-DOPA', 'auditor'))
            return sum(row['asked'] for row in journal.json['rows'])
        first = ask_all()
        self.assertEqual((first[0]['verified'], first[0]['passport']['outcome']), (True, 'valid'))
        self.assertEqual([(one['name'], one['answer']) for one in first[1]['people']],
                         [('Rutherford Bartholomew', 'not_found'), ('Featherstone Wilhelmina', 'number_matches')])
        self.assertEqual(first[2]['found'], 'one')
        self.assertEqual(first[2]['issuers'][0]['queries'], 1)
        many = {'papers': [requests['verify']], 'idempotencyKey': 'many'}
        self.border.call('verify-many', many)
        used = asked()
        self.assertGreater(used, 0)
        self.border.end()
        self.border.start()
        self.assertEqual(ask_all(), [{**one, 'repeated': True} for one in first])
        self.assertTrue(self.border.call('verify-many', many)['verdicts'][0]['repeated'])
        self.assertEqual(asked(), used)
        kept = b''.join(contents(self.border.profile.parent).values())
        kept += self.office.log.read_bytes() + (self.border.ask('/metrics')[1] + self.office.ask('/metrics')[1]).encode()
        self.assertIn(b'symbolon_serve_verdicts_total{answer="verified"} 2', kept)
        self.assertNotRegex(kept, b'(?i)Wongsawat|Featherstone|Wilhelmina|Rutherford|Bartholomew')

    def test_find_does_not_take_a_wish_for_a_fact(self):
        record = self.publish(birth(9))
        with contextlib.closing(sqlite3.connect(self.office.profile.with_name('records.vault'))) as vault, vault:
            # A revocation that was cut off.
            vault.execute('UPDATE records SET standing = 1 WHERE id = (SELECT max(id) FROM records)')
        self.assertEqual(self.office.error('certificate', {'attestationNumber': record['attestationNumber']})[0], 503)
        self.assertEqual(self.office.call('find', {'recordType': 'birth', 'number': '77-9'})['status'], 'STATUS_REVOKED')
        self.assertEqual(self.reason(record['code']), 'revoked')

    @long_test
    def test_it_goes_on_when_the_nodes_are_silent(self):
        gone = self.publish(birth(7))
        self.office.call('revoke', {'attestationNumber': gone['attestationNumber']})
        self.assertEqual(self.reason(gone['code']), 'revoked')
        wait_until(lambda: 'snapshotAsOf' in self.border.call('state'), 'the snapshot')
        nodes = [pid for agency in ('THA-DOPA', 'PHL-PSA', 'UNHCR-REG') for pid in self.net.pids(agency)]
        try:
            freeze(nodes)
            verdicts = self.border.call('verify-many', {'papers': [{'code': self.code}, {'code': gone['code']}]})['verdicts']
            self.assertEqual([(one['reason'], one['offline']) for one in verdicts], [('accepted', True), ('revoked', True)])
            self.assertEqual(self.border.ask('/health')[0], 200)
            never_synced = Served(self.net.profile('UNHCR-REG', 'auditor'))
            self.addCleanup(never_synced.end)
            self.assertEqual(never_synced.ask('/health')[0], 503)
        finally:
            for pid in nodes:
                os.kill(pid, signal.SIGCONT)
        wait_until(lambda: not self.border.call('verify', {'code': self.code})['offline'], 'the nodes')
        self.assertEqual(self.publish(birth(8))['outcome'], 'OUTCOME_DONE')

    def test_bad_requests_are_refused_while_others_are_served(self):
        border, head = self.border, f'POST /v1/verify HTTP/1.1\r\n{AUTH}\r\nContent-Length: 99\r\n\r\n{{'.encode()
        slow = [self.enterContext(socket.create_connection(('127.0.0.1', border.port), WAIT)) for _ in range(100)]
        for i, connection in enumerate(slow):
            connection.sendall(head if i % 2 else head[:30])
        unended = [self.enterContext(border.raw_grpc(frame(b'whole')[:-1])) for _ in range(100)]

        for route in ('verify', 'state', 'openapi.json', '../metrics'):
            for token in (None, 'not-a-token-of-this-service'):
                self.assertEqual(border.error(route, token=token)[:2], (401, 'UNAUTHENTICATED'))
        for body, status, words in (({'code': 'A' * (17 << 20)}, 413, '16777216'), (b'[' * 3_000_000, 400, 'no JSON'),
                                    (b'[' * 1_500_000 + b']' * 1_500_000, 400, 'nested'),
                                    (b'{"code": "a', 400, 'no JSON'), ({'kode': 'a'}, 400, 'kode'), ({}, 400, 'code is missing')):
            said = border.error('verify', body)
            self.assertEqual(said[0], status)
            self.assertIn(words, said[2])
        self.assertEqual(border.error('verify', {}, X_Long='a' * 9000)[0], 431)
        self.assertEqual(border.error('verify-many', {'papers': [{}] * 1001})[1], 'too_many')
        self.assertEqual(border.error('verify')[0], 405)

        for method in (VERIFY, 'grpc.health.v1.Health/Check'):
            self.assertIn('"code": "unauthenticated"', border.call_grpc(method, {}, options=['--reflect-header', AUTH])[1])
        self.assertIn('resource_exhausted', border.call_grpc(VERIFY, {'code': 'A' * (17 << 20)})[1])
        read_until(self.enterContext(border.raw_grpc(frame(b'\x7b' * 5000 + b'\x7c' * 5000))), b'nested too deeply')
        self.assertEqual(border.call_grpc('grpc.health.v1.Health/Check', {})[0], [{'status': 'SERVING'}])
        self.assertTrue(border.call_grpc(VERIFY, {'code': self.code})[0][0]['verified'])
        self.assertEqual(self.reason(self.code), 'accepted')

        for connection in slow:
            self.assertTrue(read_until(connection, b'too slow').startswith(b'HTTP/1.1 408'))
        for connection in unended:
            read_until(connection, b'no whole request came')

    def test_tls_client_certificates_and_the_rate(self):
        folder, profile = self.net.folder, self.net.profile('UNHCR-REG', 'verifier')
        for name in ('server', 'caller', 'stranger'):
            subprocess.run(['openssl', 'req', '-x509', '-newkey', 'ec', '-pkeyopt', 'ec_paramgen_curve:P-256', '-nodes',
                            '-subj', f'/CN={name}', '-addext', 'subjectAltName=IP:127.0.0.1',
                            '-keyout', folder / f'{name}.key', '-out', folder / f'{name}.crt'],
                           check=True, capture_output=True)
        for refused in (['--http', '127.0.0.1:0'], ['--http', '0.0.0.0:0', '--token-file', folder / 'new'],
                        ['--grpc', '0.0.0.0:0', '--token-file', folder / 'new']):
            self.assertEqual(symbolon('serve', '--profile', profile, *refused, timeout=WAIT).code, 2)
        served = Served(profile, '--certificate', folder / 'server.crt', '--private-key', folder / 'server.key',
                        '--client-ca', folder / 'caller.crt', '--rate', '5')
        self.addCleanup(served.end)

        def statuses(*more, times=1):
            return subprocess.run(['curl', '-s', '--cacert', folder / 'server.crt', '-w', '%{stderr}%{http_code} ', *more,
                                   *[served.url + '/v1/state'] * times],
                                  capture_output=True, text=True, check=False).stderr.split()

        def state(*more):
            return served.call_grpc('symbolon.service.v1.Verifier/GetState', {},
                                    options=['--cacert', folder / 'server.crt', *more])[0]
        for name, status, replies in (('caller', '200', 1), ('stranger', '000', 0)):
            certificate, key = folder / f'{name}.crt', folder / f'{name}.key'
            self.assertEqual(statuses('--cert', certificate, '--key', key), [status])
            self.assertEqual(len(state('--cert', certificate, '--key', key)), replies)
        self.assertEqual((statuses(), state()), (['401'], []))
        self.assertEqual(state(*WITH_TOKEN)[0]['agency'], 'UNHCR-REG')
        self.assertEqual(set(statuses('--oauth2-bearer', TOKEN, times=200)), {'200', '429'})
        self.assertEqual(statuses('--oauth2-bearer', OTHER_TOKEN), ['200'])
        self.assertEqual(served.end(signal.SIGTERM), 0)


if __name__ == '__main__':
    unittest.main(verbosity=2)
