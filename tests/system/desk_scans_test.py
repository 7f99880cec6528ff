"""The desk keeps its connection between scans, and its verdicts stay current."""
import contextlib
import http.client
import json
import os
import re
import unittest
import urllib.parse

from leaks import tapping
from network import ONE_NODE, THREE_NODES, Network, decide, start, wait_until, write_births

AGENCY, RECORD = 'THA-DOPA', '910-2567-00002'
HTTP2_PREFACE = b'PRI * HTTP/2.0'  # A client begins each connection to a node with it.


class Desk:
    def __init__(self, profile, *more, env=None):
        self.process = start('desk', '--no-browser', '--profile', profile, *more, env=env)
        self.address = urllib.parse.urlsplit(json.loads(self.process.stdout.readline())['address'])
        self.session = ''

    def log_in(self, name, passphrase):
        self.session = '.' + self.post('login', json.dumps({'name': name, 'passphrase': passphrase}))['token']

    def close(self):
        self.process.terminate()
        self.process.communicate()

    def post(self, path, body):
        return json.loads(self.fetch(path, body))

    def fetch(self, path, body):
        connection = http.client.HTTPConnection(self.address.netloc)
        key = re.search('[0-9a-f]{32,}', self.address.fragment)[0]
        connection.request('POST', '/api/' + path, body, {'Authorization': 'Bearer ' + key + self.session})
        answer = connection.getresponse().read()
        connection.close()
        return answer

    def call(self, operation, **request):
        return self.finish('call', {'operation': operation, 'request': request})

    def finish(self, route, request):
        job = self.post(route, json.dumps(request))
        while not job['done']:
            job = self.post('job', json.dumps({'job': job['job'], 'seen': job['progress']}))
        return job['objects'][-1]

    def verdict(self, code):
        return self.call('verify', file=self.post('file/txt', code)['file'], or_offline=True)

    def scan(self, code):
        said = self.verdict(code)
        return said['reason'], said.get('offline', False)


class DeskScansTest(unittest.TestCase):
    def later_scans_open_no_connection(self, net, code):
        """Starts a desk, and counts the connections that it opens after its first scan, even if it closes them again."""
        profile, sent = net.profile(AGENCY, 'verifier'), net.folder / 'sent'
        lists_fetched = profile.parent / 'statuslists/asked'
        lists_fetched.unlink(missing_ok=True)
        with contextlib.closing(Desk(profile, env=tapping(sent))) as desk:
            # A new desk fetches the snapshot and then the status lists, each on a connection of its own.
            wait_until(lists_fetched.exists, 'the status lists')
            self.assertEqual(desk.scan(code), ('accepted', False))
            opened = sent.read_bytes().count(HTTP2_PREFACE)
            self.assertGreater(opened, 0, 'the tap sees no connection')
            for act, reason in ('suspend', 'suspended'), ('reinstate', 'accepted'):
                self.assertEqual(net.records(AGENCY, act, RECORD, '--yes').code, 0)
                self.assertEqual(desk.scan(code), (reason, False))
                os.utime(f'{profile}.trust.json')  # The next scan then renews its trust, as one does every ten seconds.
            return sent.read_bytes().count(HTTP2_PREFACE) == opened

    def test_one_connection_serves_many_scans(self):
        with Network(ONE_NODE) as net:
            self.assertEqual(net.publish_sample(AGENCY, 'births_tha').code, 0)
            code = net.present(AGENCY, RECORD, 'birth_date', '--offline').read_bytes()
            # A desk also connects when an answer is slow, and to sync each minute. So a busy machine may need another desk.
            self.assertTrue(any(self.later_scans_open_no_connection(net, code) for _ in range(3)),
                            'each of three desks has opened a further connection')

    def test_a_desk_remembers_a_refusal_while_its_node_is_down(self):
        with Network(ONE_NODE) as net:
            self.assertEqual(net.publish_sample(AGENCY, 'births_tha').code, 0)
            code = net.present(AGENCY, RECORD, 'birth_date', '--offline').read_bytes()
            desk = Desk(net.profile(AGENCY, 'verifier'))
            self.addCleanup(desk.close)
            wait_until(lambda: desk.post('about', '{}')['link']['snapshot_as_of'], 'the snapshot')
            self.assertEqual(net.records(AGENCY, 'suspend', RECORD, '--yes').code, 0)
            self.assertEqual(desk.scan(code), ('suspended', False))

            net.kill(AGENCY)
            self.assertEqual(desk.scan(code), ('suspended', True))
            net.must('network', 'up', net.path)
            wait_until(lambda: desk.scan(code) == ('suspended', False), 'the desk to ask the node again')

    def test_a_kept_checker_never_answers_from_stale_trust(self):
        with Network(THREE_NODES) as net:
            self.assertEqual(net.publish_sample(AGENCY, 'births_tha').code, 0)
            code = net.present(AGENCY, RECORD, 'birth_date', '--offline').read_text()
            net.settle()
            profile = net.profile('PHL-PSA', 'verifier')
            desk = Desk(profile)
            self.addCleanup(desk.close)
            wait_until(lambda: desk.post('about', '{}')['link']['snapshot_as_of'], 'the snapshot')

            self.assertEqual(desk.call('verify', text=code, offline=True)['reason'], 'accepted')
            self.assertEqual(net.records(AGENCY, 'suspend', RECORD, '--yes').code, 0)
            net.settle()
            net.must('sync', '--profile', profile)
            self.assertEqual(desk.call('verify', text=code, offline=True)['reason'], 'suspended')

            self.assertEqual(net.records(AGENCY, 'reinstate', RECORD, '--yes').code, 0)
            net.settle()
            by_snapshot = Desk(net.profile('UNHCR-REG', 'verifier'), '--by-snapshot')
            self.addCleanup(by_snapshot.close)
            wait_until(lambda: by_snapshot.post('about', '{}')['link']['snapshot_as_of'], 'the snapshot')
            self.assertEqual(by_snapshot.scan(code), ('accepted', False))
            self.assertEqual(desk.scan(code), ('accepted', False))
            decide(net.path, 'agency', AGENCY, '--suspend')
            net.must('status', 0, '--linearizable', '--profile', profile)
            self.assertEqual(desk.scan(code), ('issuer_suspended', False))
            net.settle()
            self.assertEqual(by_snapshot.scan(code), ('issuer_suspended', False))

    def test_a_doubtful_request_does_not_act(self):
        with Network(ONE_NODE, up=False) as net:
            desk = Desk(net.profile(AGENCY, 'registrar'))
            self.addCleanup(desk.close)
            for operation, request in (('records deduplicate', {'survivor': False}), ('records revoke', {'yes': [True]}),
                                       ('notices undo', {'attestation': False}), ('records add', {'check': 'true'}),
                                       ('records show', {'profile': 'other.toml'}), ('records export', {'out': '../file'})):
                refusal = desk.post('call', json.dumps({'operation': operation, 'request': request}))
                self.assertEqual(refusal.get('code'), 'INVALID_ARGUMENT', request)
            for request in ({'command': 'records backup'}, {'command': 'records show', 'words': ['1']},
                            {'command': 'present', 'options': {'out': '../file'}},
                            {'command': 'member list', 'options': {'profile': 'other.toml'}},
                            {'command': 'node status', 'words': ['request.json']}):
                self.assertEqual(desk.post('run', json.dumps(request)).get('code'), 'INVALID_ARGUMENT', request)

            table, mapping = (desk.post(f'file/{path.suffix[1:]}', path.read_bytes())['file']
                              for path in write_births(net.folder, 1))
            said = desk.call('publish', file=table, mapping=mapping, propose='new.toml')
            self.assertEqual(said['error']['message'], '--mapping excludes --propose')


if __name__ == '__main__':
    unittest.main(verbosity=2)
