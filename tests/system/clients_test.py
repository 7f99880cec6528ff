"""An agency adds, lists and revokes its clients by name, and needs nobody else for it."""
import contextlib
import json
import pathlib
import shutil
import subprocess
import unittest

from mirror_test import Mirror
from network import BIN, LONG, THREE_NODES, WAIT, Network, contents, long_test, symbolon, wait_until
from web_test import open_web_port

THA, PHL, UNHCR = 'THA-DOPA', 'PHL-PSA', 'UNHCR-REG'
PROBE = BIN / 'symbolon-client-probe'  # client_probe.cc
REVOKED = 'has revoked this client'


class NamedClients(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.net = net = cls.enterClassContext(Network(THREE_NODES, up=False))
        cls.mirror = cls.enterClassContext(Mirror(net, 'MIRROR', open_web_port(net)))
        cls.servers = {node['name'].removesuffix('-1'): (node['name'], node['address'])
                       for node in net.must('member', 'list', '--profile', net.profile(THA, 'operator'))['nodes']}
        cls.servers['mirror'] = ('MIRROR', cls.mirror.address)

    def client(self, command, *more, agency=THA):
        return symbolon('client', command, self.net.path, *more, '--agency', agency)

    def must(self, command, *more, agency=THA):
        result = self.client(command, *more, agency=agency)
        self.assertEqual(result.code, 0, result.out + result.err)
        return result.json

    def add(self, name, role='operator', *more, agency=THA):
        """The folder of a new client that works at once."""
        return pathlib.Path(self.must('add', '--name', name, '--role', role, *more, agency=agency)['profile']).parent

    def request(self, name, role='verifier', agency=THA, genesis=None):
        return pathlib.Path(self.net.must('client', 'request', '--agency', agency, '--role', role, '--name', name, '--genesis',
                                          genesis or self.net.path / 'genesis', '--out', self.net.folder / name)['request'])

    def probe(self, what, client, server, *more):
        authority = self.net.path / (THA if server == 'mirror' else server) / 'authority' / 'ca.crt'
        return [PROBE, what, client, authority, *self.servers[server], *more]

    def says(self, *probe):
        return subprocess.run(self.probe(*probe), capture_output=True, text=True, timeout=WAIT, check=True).stdout

    def wait_for(self, words, client, *servers):
        for server in servers or self.servers:
            wait_until(lambda s=server: words in self.says('ask', client, s),
                       lambda s=server: f'{s}: {self.says("ask", client, s)}')

    def put(self, signed, server=THA):
        file = self.net.folder / 'list'
        file.write_bytes(signed)
        return self.says('put', self.net.path / PHL / 'verifier', server, file)

    def lists(self):
        held = contents(self.net.path / THA / 'node' / 'data' / 'clients')
        return [signed for signed in held.values() if THA.encode() in signed[:64]]

    def propose(self, *what):
        file = self.net.folder / 'proposal'
        file.unlink(missing_ok=True)
        self.net.must('member', 'propose', *what, '--out', file, '--profile', self.net.profile(PHL, 'operator'))
        for agency in (THA, PHL, UNHCR):
            self.net.must('member', 'sign', file, '--yes', '--steward', self.net.path / agency / 'steward' / 'steward.toml')
        return file

    def submit(self, proposal):
        self.net.must('member', 'submit', proposal, '--profile', self.net.profile(PHL, 'operator'))
        self.net.settle()

    def bundle(self):
        """Without its date."""
        file = self.net.folder / 'bundle.json'
        self.net.must('member', 'trust', '--out', file, '--profile', self.net.profile(THA, 'operator'))
        return {name: value for name, value in json.loads(file.read_text()).items() if name != 'head'}

    def test_one_of_many_is_revoked_everywhere_and_the_ledger_knows_nothing_of_it(self):
        net = self.net
        pending, bundle = self.propose('agency', PHL, '--name', 'PSA'), self.bundle()
        issued = net.folder / 'issued'
        issued.mkdir()
        many = 5000 if LONG else 50
        subprocess.run([PROBE, 'issue', net.path / THA / 'authority', issued, str(many - 2)], check=True, timeout=WAIT)
        before = self.must('list')['admitted']
        self.must('add', issued, '--role', 'verifier')
        stolen, neighbour = self.add('Mae Sot laptop'), self.add('Mae Sot desk')
        listed = self.must('list')
        self.assertEqual(listed['admitted'] - before, many)
        self.assertEqual([node['has_list'] for node in listed['nodes']], [True] * 3)
        self.wait_for('OK', stolen)
        self.wait_for('OK', neighbour)
        old_lists = self.lists()

        with contextlib.ExitStack() as running:
            streams = []
            for server in self.servers:
                stream = subprocess.Popen(self.probe('stream', stolen, server), stdout=subprocess.PIPE, text=True)
                streams.append(running.enter_context(stream))
                running.callback(streams[-1].kill)
                self.assertEqual(streams[-1].stdout.readline(), 'OK \n')
            self.must('revoke', 'Mae Sot laptop')
            for stream in streams:
                # How the stream ended, and the next call on its connection.
                said = stream.communicate(timeout=60)[0].splitlines()
                self.assertEqual([line.startswith('PERMISSION_DENIED') and REVOKED in line for line in said], [True, True], said)

        for server in self.servers:
            for signed in old_lists:
                self.assertIn('OK', self.put(signed, server))
            self.assertIn(REVOKED, self.says('ask', stolen, server))
            self.assertIn('OK', self.says('ask', neighbour, server))
        self.assertEqual(self.bundle(), bundle)
        self.submit(pending)
        seen_by_nodes = [*self.lists(), self.mirror.get('metrics'), self.mirror.log_file.read_bytes(),
                         *((net.path / agency / 'node' / 'symbolond.log').read_bytes() for agency in (THA, PHL, UNHCR))]
        self.assertEqual([text for text in seen_by_nodes if b'Mae Sot' in text or b'post-4998' in text], [])
        subject = subprocess.run(['openssl', 'x509', '-in', neighbour / 'tls.crt', '-noout', '-subject'],
                                 capture_output=True, check=True)
        self.assertNotIn(b'Mae Sot', subject.stdout)

    @long_test
    def test_a_node_and_a_mirror_that_were_down_never_admit_whom_the_others_have_revoked(self):
        net, lost = self.net, self.add('lost')
        self.wait_for('OK', lost)
        net.kill(UNHCR)
        self.mirror.end(9)
        try:
            revoked = self.must('revoke', 'lost')
            self.assertEqual({node['node']: node['has_list'] for node in revoked['nodes']},
                             {f'{THA}-1': True, f'{PHL}-1': True, f'{UNHCR}-1': False})
            net.kill(THA)
            net.kill(PHL)
            self.mirror.start()
            self.wait_for('when it has compared its lists', lost, 'mirror')
            config = net.path / UNHCR / 'node' / 'node.toml'
            with subprocess.Popen([BIN / 'symbolond', '--config', config], stderr=subprocess.DEVNULL) as alone:
                try:
                    self.wait_for('when it has compared its lists', lost, UNHCR)
                finally:
                    alone.kill()
        finally:
            net.must('network', 'up', net.path)
        self.wait_for(REVOKED, lost)
        self.wait_for('OK', self.add('lost'))  # the name is free again

    def test_a_post_keeps_its_key_and_gets_new_certificates_for_it(self):
        request = self.request('ด่านแม่สาย')
        plain = self.net.folder / 'plain.csr'
        subprocess.run(['openssl', 'req', '-new', '-newkey', 'ec', '-pkeyopt', 'ec_paramgen_curve:P-256', '-nodes',
                        '-subj', '/CN=by OpenSSL', '-keyout', plain.with_suffix('.key'), '-out', plain],
                       capture_output=True, check=True)
        added = self.must('add', request, plain, '--role', 'verifier', '--days', '10')
        self.assertEqual([client['name'] for client in added['clients']], ['ด่านแม่สาย', 'by OpenSSL'])
        lists = self.lists()
        renewed = self.must('renew', 'ด่านแม่สาย')
        self.assertGreater(renewed['clients'][0]['expires'], added['clients'][0]['expires'])
        self.assertEqual(self.lists(), lists)
        shutil.copy(pathlib.Path(renewed['certificates']) / 'ด่านแม่สาย.crt', request.parent / 'tls.crt')
        self.wait_for(f'as verifier of {THA}', request.parent)
        self.net.must('member', 'list', '--profile', request.parent / 'client.toml')

    def test_a_bad_request_or_list_gets_a_clear_error_and_changes_nothing(self):
        net, good, known, gone = self.net, self.request('good'), self.request('known'), self.request('gone')
        self.must('add', known, gone, '--role', 'verifier')
        self.must('revoke', 'gone')

        def file(name, text):
            (net.folder / name).write_text(text)
            return net.folder / name
        lines = self.request('altered').read_text().splitlines(keepends=True)
        lines[-3] = lines[-3][:-9] + ('B' if lines[-3][-9] == 'A' else 'A') + lines[-3][-8:]
        with Network(up=False) as other:
            elsewhere = self.request('elsewhere', genesis=other.path / 'genesis')
        namesake = self.request('namesake')
        folder, lists = contents(net.path / THA / 'clients'), self.lists()
        for words, *arguments in [
                ('neither a signing request nor a certificate', good, file('empty.csr', '')),
                ('altered.csr', good, file('altered.csr', ''.join(lines))),
                ('cut.csr', file('cut.csr', good.read_text()[:-90])),
                ('more than one request', file('two.csr', good.read_text() + namesake.read_text())),
                ('private key', good.parent / 'tls.key'),
                ('added before', good, known),
                ('added before', good, good),
                ('revoked for good', good, gone),
                ('another key has the name known', namesake, '--name', 'known'),
                ('without slashes', good, '--name', '../good'),
                (f'for the agency {PHL}', good, self.request('foreign', agency=PHL)),
                ('for the network', good, elsewhere),
                ('for the role operator', self.request('ambitious', role='operator')),
                ('has not issued this certificate', net.path / PHL / 'verifier' / 'tls.crt'),
                ('registered in the ledger', net.path / THA / 'verifier' / 'tls.crt'),
                ('of an authority', net.path / THA / 'authority' / 'ca.crt'),
                ('would refuse', good, '--authority', net.path / PHL / 'authority'),
                (f'no steward of {THA}', good, '--steward', net.path / PHL / 'steward' / 'steward.toml')]:
            with self.subTest(words):
                refused = self.client('add', *arguments, '--role', 'verifier')
                self.assertEqual(refused.code, 2, refused.out)
                self.assertIn(words, refused.json['error']['message'])
        self.assertIn('no client named unknown', self.client('revoke', 'known', 'unknown').out)
        self.assertIn('altered', self.put(lists[0][:-65] + bytes([lists[0][-65] ^ 1]) + lists[0][-64:]))
        self.assertEqual((contents(net.path / THA / 'clients'), self.lists()), (folder, lists))

    def test_another_agency_cannot_take_over_shut_out_or_keep_alive_a_client(self):
        def claim(name):
            folder = self.add(name, 'verifier')
            request = self.net.folder / f'{name}.csr'
            request.write_text('-----BEGIN' + (folder / 'request.csr').read_text().split('-----BEGIN')[1])
            self.must('add', request, '--name', name, '--role', 'operator', agency=PHL)
            return folder
        wanted, hated = claim('wanted'), claim('hated')
        self.must('revoke', 'hated', agency=PHL)
        for client in (wanted, hated):
            self.wait_for(f'as verifier of {THA}', client, PHL)
        self.must('revoke', 'wanted')
        self.assertIn(f'{THA} {REVOKED}', self.says('ask', wanted, PHL))

    @long_test
    def test_no_old_folder_or_change_of_stewards_brings_a_key_back(self):
        net, book = self.net, self.net.path / UNHCR / 'clients' / 'clients.json'
        early, late = self.add('early', agency=UNHCR), self.add('late', agency=UNHCR)
        backup = book.read_bytes()
        self.must('revoke', 'early', agency=UNHCR)
        newer = self.add('newer', agency=UNHCR)
        book.write_bytes(backup)
        self.must('sign', agency=UNHCR)
        self.assertIn(REVOKED, self.says('ask', early, PHL))
        self.wait_for('OK', newer, PHL)

        net.must('network', 'add-key', net.path, '--agency', UNHCR, '--role', 'steward')
        second = net.path / UNHCR / 'steward-2'
        self.submit(self.propose('policy', '--add-steward', second / 'steward.json'))
        backup = book.read_bytes()
        self.must('revoke', 'late', '--steward', second / 'steward.toml', agency=UNHCR)
        only_his = self.add('only his', 'operator', '--steward', second / 'steward.toml', agency=UNHCR)
        self.wait_for('OK', only_his, PHL)
        his_lists = [signed for signed in contents(net.path / PHL / 'node' / 'data' / 'clients').values()
                     if bytes.fromhex(json.loads((second / 'steward.json').read_text())['key']) in signed]
        self.submit(self.propose('policy', '--remove-steward', f'{UNHCR}/2'))
        self.assertIn('symbolon client sign', self.says('ask', only_his, PHL))
        self.assertIn(REVOKED, self.says('ask', late, PHL))
        book.write_bytes(backup)
        self.must('sign', agency=UNHCR)
        self.assertIn(f'no steward of {UNHCR}', self.put(his_lists[0], PHL))
        self.assertIn(REVOKED, self.says('ask', late, PHL))
        self.assertIn('OK', self.says('ask', newer, PHL))
        self.assertIn('no named client', self.says('ask', only_his, PHL))


if __name__ == '__main__':
    unittest.main()
