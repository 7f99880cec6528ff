"""No request costs a server more than its size justifies. The routes and their fields come from the schemas and the sources."""
import datetime
import http.client
import itertools
import json
import os
import re
import subprocess
import unittest
import urllib.parse

import grpc

import cost
import schemas
import worst_cases
from network import BIN, ONE_NODE, ROOT, WAIT, Network
from opencrvs import CLIENT, SECRET, OpenCrvs
from served import TOKEN, Served

AGENCY = 'THA-DOPA'
BIRTH = {'registration_date': '2024-05-06', 'family_name': 'Kouassi', 'given_name': 'Aya', 'family_name_latin': 'Kouassi',
         'sex': 'F', 'birth_date': '2024-01-02', 'birth_place': 'Nan', 'birth_country': 'THA', 'personal_number': '123456789'}
WEB = '127.0.0.1:4180'  # The test has a loopback interface of its own.


def source(file):
    return (ROOT / file).read_text(encoding='utf-8')


def fetch(address, path, body, token):
    connection = http.client.HTTPConnection(address, timeout=WAIT)
    try:
        connection.request('GET' if body is None else 'POST', path, body, {'Authorization': f'Bearer {token}'})
        answer = connection.getresponse()
        return answer.status, answer.read().decode(errors='replace')
    finally:
        connection.close()


def outcome_of(status, text):
    return status >= 400, text, status == 500


def cases_at(path, request):
    """The cases of one field, and of its items."""
    for name, make in worst_cases.in_tree(request):
        if re.match(re.escape(path) + r'(\[0\])? |' + re.escape(path) + r'\.', name):
            yield name, make


def cases_of_message(message, usual):
    seen = set()
    for path, request in schemas.requests_of(message, usual):
        for name, make in cases_at(path, request):
            if name not in seen:
                seen.add(name)
                yield name, make


def in_paths(prefix):
    for name, unit in worst_cases.UNITS.items():
        yield f'path of {name}', lambda size, unit=unit: prefix + urllib.parse.quote(worst_cases.text_of(unit, size // 20))


class Calls(cost.CostTest):
    @classmethod
    def setUpClass(cls):
        cls.net = net = cls.enterClassContext(Network(ONE_NODE, up=False))
        with (net.path / AGENCY / 'node/node.toml').open('a') as config:
            config.write(f'\n[http]\nlisten = "{WEB}"\n')
        net.must('network', 'up', net.path)
        cls.profile = net.profile(AGENCY, 'registrar')
        cls.service = Served(cls.profile, '--accept-files')
        cls.addClassCleanup(cls.service.end)
        cls.numbers = itertools.count(1)

    def usual(self):
        """Values that lead past a call's first checks. Each call gets its own record, because some end theirs."""
        number = next(self.numbers)
        born = datetime.date(2024, 1, 2) - datetime.timedelta(number)
        birth = BIRTH | {'registration_number': f'B{number}', 'birth_date': str(born), 'personal_number': f'9876{number}'}
        record = {'type': 'birth', 'attributes': birth}
        made = self.service.call('publish', {'record': record, 'certificate': {'withoutPdf': True}})
        attestation = int(made['attestationNumber'])
        return {'attestation_number': attestation, 'attestation': attestation, 'code': made['code'], 'attributes': birth,
                'type': 'birth', 'record_type': 'birth', 'record': None, 'papers': None, 'language': 'en', 'issuers': AGENCY,
                'purpose': 'registration', 'notice': 1, 'request': 1, 'case_id': 1, 'id': 1}

    def start(self, *arguments):
        process = self.enterContext(subprocess.Popen([BIN / 'symbolon', '--json', *arguments], stdout=subprocess.PIPE,
                                                     stderr=subprocess.DEVNULL))
        self.addCleanup(process.kill)
        said = json.loads(process.stdout.readline())
        self.assertNotIn('error', said)
        return process.pid, said

    def judge_route(self, pid, address, path, cases, token=TOKEN):
        self.judge(path, cases, lambda body: cost.of_call(pid, lambda: outcome_of(*fetch(address, path, body, token))))

    def judge_paths(self, pid, address, prefix):
        self.judge(prefix, in_paths(prefix),
                   lambda path: cost.of_call(pid, lambda: outcome_of(*fetch(address, path, None, TOKEN))))

    def judge_rpc(self, pid, channel, method, usual, metadata=()):
        send = channel.stream_stream(f'/{method.containing_service.full_name}/{method.name}')

        def call(request):
            try:
                return False, f'{len(list(send(iter([request]), metadata=metadata, timeout=WAIT)))} replies', False
            except grpc.RpcError as error:
                return True, error.details(), error.code() in (grpc.StatusCode.INTERNAL, grpc.StatusCode.UNKNOWN)
        cases = [*cases_of_message(method.input_type, usual),
                 ('unknown fields', lambda size: {f'n{i}': '' for i in range(size // 10)})]
        self.judge(method.full_name, worst_cases.written_by(lambda request: schemas.encoded(method.input_type, request), cases),
                   lambda request: cost.of_call(pid, lambda: call(request)))

    def service_methods(self):
        services = schemas.services(self.net.folder, ROOT / 'proto/service/service.proto')
        return [method for service in services for method in service.methods]

    def test_the_service_over_http(self):
        routes = dict(re.findall(r'rpc (\w+)\([^{;]*\{\s*option \(post\) = "([^"]+)"', source('proto/service/service.proto')))
        described = json.loads(self.service.ask('/v1/openapi.json')[1])['paths']
        self.assertEqual(set(routes.values()), {path for path, methods in described.items() if 'post' in methods})
        pid, address = self.service.process.pid, self.service.url.removeprefix('http://')
        for method in (one for one in self.service_methods() if one.name in routes):
            message = method.input_type
            cases = worst_cases.written_by(lambda request, of=message: worst_cases.json_bytes(schemas.for_json(of, request)),
                                           cases_of_message(message, self.usual()))
            self.judge_route(pid, address, routes[method.name], [*cases, *worst_cases.json_shapes()])
        self.judge_paths(pid, address, '/v1/')

    def test_the_service_over_grpc(self):
        channel = self.enterContext(grpc.insecure_channel(self.service.grpc, [('grpc.max_receive_message_length', -1)]))
        for method in self.service_methods():
            self.judge_rpc(self.service.process.pid, channel, method, self.usual(), [('authorization', f'Bearer {TOKEN}')])

    def test_the_node(self):
        address = self.net.must('member', 'list', '--profile', self.profile)['nodes'][0]['address']
        pid, = self.net.pids(AGENCY)
        channels = []
        for role in ('registrar', 'auditor', 'operator', 'node'):
            files = ('authority/ca.crt', f'{role}/tls.key', f'{role}/tls.crt')
            tls = grpc.ssl_channel_credentials(*((self.net.path / AGENCY / file).read_bytes() for file in files))
            options = [('grpc.ssl_target_name_override', 'tha-dopa-1.node.symbolon')]
            channels.append(self.enterContext(grpc.secure_channel(address, tls, options)))

        def admits(channel, method):
            try:
                list(channel.stream_stream(f'/{method.containing_service.full_name}/{method.name}')(iter([b'']), timeout=WAIT))
            except grpc.RpcError as error:
                return 'needs the role' not in error.details()
            return True
        for service in schemas.services(self.net.folder, *(ROOT / 'proto').glob('*.proto')):
            for method in service.methods:
                self.judge_rpc(pid, next(one for one in channels if admits(one, method)), method, {})
        for prefix in ('/', '/tile/', '/tile/entries/', '/status/segment/', '/status/update/', '/statuslists/', '/clients/'):
            self.judge_paths(pid, WEB, prefix)
        checkpoint = fetch(WEB, '/checkpoint', None, '')[1].encode()
        self.judge_route(pid, WEB, '/add-checkpoint', worst_cases.in_text(b'old 0\n\n' + checkpoint))

    def test_the_desk(self):
        pid, said = self.start('desk', '--profile', self.profile, '--listen=127.0.0.1:0', '--no-browser')
        address = urllib.parse.urlsplit(said['address'])

        def finish(route, body):
            status, text = fetch(address.netloc, route, body, address.fragment)
            while status == 200 and isinstance(job := json.loads(text), dict) and job.get('done') is False:
                status, text = fetch(address.netloc, '/api/job', json.dumps({'job': job['job']}), address.fragment)
            return status >= 400 or '"error"' in text, text, status == 500

        def judge(where, route, cases):
            self.judge(where, cases, lambda body: cost.of_call(pid, lambda: finish(route, body)))
        for name, full in schemas.operations().items():
            usual = {key: [value] if isinstance(full[key], list) else value for key, value in self.usual().items()
                     if key in full and isinstance(value, type(full[key][0] if isinstance(full[key], list) else full[key]))}
            cases = [case for key, value in full.items() for case in cases_at(f'.{key}', usual | {key: usual.get(key, value)})]
            judge(name, '/api/call', worst_cases.written_by(
                lambda request, name=name: worst_cases.json_bytes({'operation': name, 'request': request}), cases))
        code = source('agency/desk/desk.cc') + source('agency/desk/requests.cc')
        fields = dict.fromkeys(re.findall(r'asked\.value\("([\w-]+)", ""', code), 'a')
        fields |= {'language': 'en', 'record_type': 'birth', 'country': 'TH', 'attributes': BIRTH, 'about': {'a': ['a']},
                   'command': 'ledger list', 'options': {'agency': ['a']}, 'words': ['a'],
                   'operation': 'records list', 'request': {}}
        for route in sorted(set(re.findall(r'"(/api/\w+)"', code))):
            judge(route, route, worst_cases.in_json(json.dumps(fields)))
        self.judge_paths(pid, address.netloc, '/hello/')

    def test_the_wallet_front(self):
        pid, said = self.start('wallet-front', '--listen=127.0.0.1:0', '--token-file', self.service.tokens)
        address, code = said['url'].removeprefix('http://'), source('agency/front/front.cc')
        fields = dict.fromkeys(re.findall(r'TextIn\(asked, "(\w+)"', code), 'a') | {'front': said['url'], 'id': 'a' * 22}
        for route in ['/credential', '/nonce', *(f'/counter/{call}' for call in re.findall(r'call [!=]= "(\w+)"', code))]:
            self.judge_route(pid, address, route, worst_cases.in_json(json.dumps(fields)))
        form = dict.fromkeys(re.findall(r'form\)?(?:\[|->contains\()"([\w-]+)"', code), 'a')
        for route in ('/token', '/response/' + 'a' * 22):
            self.judge_route(pid, address, route, worst_cases.written_by(urllib.parse.urlencode, worst_cases.in_tree(form)))
        self.judge_paths(pid, address, '/request/')

    def test_the_connector(self):
        folder = self.net.folder
        crvs = OpenCrvs(folder, None)
        self.addCleanup(crvs.close)
        secret = 'the-secret-of-this-test-for-its-triggers'
        for name, text in (('opencrvs.secret', SECRET), ('trigger.secret', secret), ('opencrvs.pem', crvs.public_key.decode())):
            (folder / name).write_text(text + '\n')
            os.chmod(folder / name, 0o600)
        settings = {'auth': f'{crvs.url}/auth', 'events': f'{crvs.url}/api/events', 'client_id': CLIENT, 'keep_years': 100,
                    'time_zone': 'Asia/Bangkok', 'client_secret_file': 'opencrvs.secret',
                    'public_key': 'opencrvs.pem', 'trigger_secret_file': 'trigger.secret'}
        (folder / 'office.toml').write_bytes(worst_cases.toml_bytes({'listen': '127.0.0.1:0', 'opencrvs': settings}))
        pid, said = self.start('office', '--profile', self.profile, '--config', folder / 'office.toml')
        event = json.dumps({'id': 'a', 'eventId': 'a', 'actions': [{'type': 'a', 'declaration': {'a': 'a'}}]})
        for route in ('/trigger/events/birth/actions/REGISTER', '/credentials/paper'):
            self.judge_route(pid, f'127.0.0.1:{said["port"]}', route, worst_cases.in_json(event), secret)
        self.judge_paths(pid, f'127.0.0.1:{said["port"]}', '/')


if __name__ == '__main__':
    unittest.main()
