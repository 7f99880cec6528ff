"""Each fault of a shared vault is planted. `doctor` names it, desk and service report it, and a shipped alert fires."""
import concurrent.futures
import http.client
import json
import os
import pathlib
import re
import shutil
import signal
import subprocess
import sys
import time
import unittest
import urllib.parse

from network import (BIN, ONE_NODE, ROOT, WAIT, Network, freeze, long_test, start, symbolon, wait_for_text, wait_until,
                     write_births)
from postgres import Postgres

sys.path.append(str(ROOT / 'tests/service'))
from served import TOKEN, Served  # noqa: E402

AGENCY = 'THA-DOPA'
NUMBER, OTHER_NUMBER = '980000000001', '980000000002'
CLERK = {'name': 'ana', 'passphrase': 'nobody will guess this'}


class Desk:
    def __init__(self, test, profile):
        self.log, self.session = profile.with_name('desk.log'), ''
        with self.log.open('w') as log:
            process = test.enterContext(subprocess.Popen(
                [BIN / 'symbolon', '--json', 'desk', '--profile', profile, '--shared', '--listen=127.0.0.1:0', '--no-browser'],
                stdout=subprocess.PIPE, stderr=log))
        test.addCleanup(process.terminate)
        self.address = urllib.parse.urlsplit(json.loads(process.stdout.readline())['address'])

    def ask(self, path, body=None, token=None):
        connection = http.client.HTTPConnection(self.address.netloc, timeout=WAIT)
        try:
            connection.request('POST' if body else 'GET', path, body, {'Authorization': f'Bearer {token}'} if token else {})
            answer = connection.getresponse()
            return answer.status, answer.read().decode()
        finally:
            connection.close()

    def api(self, route, body):
        status, text = self.ask(f'/api/{route}', json.dumps(body), f'{self.address.fragment}.{self.session}')
        return status, json.loads(text)

    def call(self, operation, **request):
        """The status, and the reply or the refusal."""
        status, job = self.api('call', {'operation': operation, 'request': request})
        while status == 200 and not job['done']:
            status, job = self.api('job', {'job': job['job']})
        return status, job['objects'][-1] if status == 200 else job


class Faults(unittest.TestCase):
    def setUp(self):
        self.net = net = self.enterContext(Network(ONE_NODE))
        self.first = ['--profile', net.profile(AGENCY, 'registrar')]
        net.publish(AGENCY, *write_births(net.folder, 2))
        self.code = net.present(AGENCY, NUMBER).read_text()
        self.primary = Postgres(self)
        url = self.primary.database()
        self.standby = Postgres(self, primary=self.primary)
        url = url.replace(self.primary.folder, f'{self.primary.folder},{self.standby.folder}')
        net.must('records', 'migrate', '--to', url, '--yes', *self.first)
        (net.folder / 'ana').write_text(CLERK['passphrase'])
        net.must('clerk', 'add', 'ana', '--new-passphrase-file', net.folder / 'ana', *self.first)
        self.profile = shutil.copytree(self.first[1].parent, net.path / AGENCY / 'server') / 'client.toml'
        # The servers thus stay ready to verify while no node answers.
        self.profile.write_text('max_age_seconds = 3600\n' + self.profile.read_text())
        self.service, self.desk = Served(self.profile), Desk(self, self.profile)
        self.addCleanup(self.service.end)
        self.servers = self.service, self.desk
        self.desk.session = self.desk.api('login', CLERK)[1]['token']
        self.assertEqual(self.desk.call('records find', words=[NUMBER])[0], 200)
        self.well()

    def doctor(self):
        return {fault['reason']: fault for fault in symbolon('doctor', '--profile', self.profile).json['faults']}

    def await_faults(self, condition):
        for server in self.servers:
            wait_until(lambda s=server: condition(json.loads(s.ask('/ready', token=None)[1])['faults']), server.log.read_text)

    def well(self):
        self.await_faults(lambda faults: not faults)
        self.assertEqual([server.ask('/ready', token=None)[0] for server in self.servers], [200, 200])
        self.assertEqual(self.doctor(), {})

    def metrics(self):
        return {f'{name}{{instance="{i}",{labels}}}': value for i, server in enumerate(self.servers) for name, labels, value
                in re.findall(r'^(symbolon_office_\w+)(?:\{(.*)\})? (\d+)$', server.ask('/metrics', token=TOKEN)[1], re.M)}

    def alerted(self, labels, count=2):
        """Evaluates the shipped rules as if the present metrics had lasted for ten minutes."""
        file = self.net.folder / 'alerts.json'
        file.write_text(json.dumps({'rule_files': [str(ROOT / 'docker/prometheus/alerts.yaml')], 'tests': [{
            'interval': '1m',
            'input_series': [{'series': series, 'values': f'0 {value}x10'} for series, value in self.metrics().items()],
            'promql_expr_test': [{'expr': f'count(ALERTS{{alertstate="firing",{labels}}}) or vector(0)', 'eval_time': '10m',
                                  'exp_samples': [{'labels': '{}', 'value': count}]}]}]}))
        done = subprocess.run(['promtool', 'test', 'rules', file], capture_output=True, text=True, check=False)
        self.assertEqual(done.returncode, 0, done.stdout + done.stderr)

    def reported(self, reason, advice, in_doctor=None, stops_acts=True):
        self.await_faults(lambda faults: reason in faults)
        with concurrent.futures.ThreadPoolExecutor() as pool:
            doctor = pool.submit(self.doctor)
            for server in self.servers:
                status, text = server.ask('/ready', token=None)
                self.assertEqual(status, 503 if stops_acts else 200, text)
                self.assertNotIn(self.primary.folder, text + server.ask('/metrics')[1])
                self.assertEqual(server.ask('/ready/verify', token=None)[0], 200)
                self.assertEqual(server.ask('/health'), (200, '{"status":"SERVING"}\n'))
                wait_for_text(server.log.read_text, f'fault {reason}: ')
            self.alerted(f'reason="{reason}",severity="{"critical" if stops_acts else "warning"}"')
        self.assertIn(in_doctor or reason, doctor.result())
        fault = doctor.result()[in_doctor or reason]
        self.assertEqual(fault['urgent'], stops_acts)
        self.assertRegex(fault['what'] + fault['remedy'], advice)

    def verifies(self):
        self.assertEqual(self.service.call('verify', {'code': self.code})['answer'], 'ANSWER_VERIFIED')
        status, verdict = self.desk.call('verify', text=self.code)
        self.assertEqual((status, verdict['reason']), (200, 'accepted'))

    def name_standby(self, name):
        self.primary.sql(f"ALTER SYSTEM SET synchronous_standby_names = '{name}'")
        self.primary.sql('SELECT pg_reload_conf()')

    def freeze(self, *pids):
        freeze(pids)
        for pid in pids:
            self.addCleanup(os.kill, pid, signal.SIGCONT)

    def test_a_failover_to_a_standby_that_lags(self):
        self.alerted('', count=0)
        self.assertEqual([self.service.ask(path, token=None)[0] for path in ('/health', '/metrics')], [401, 401])
        key = self.profile.with_name('records.vault.key')
        shutil.copy(self.profile.with_name('batch.key'), key)
        self.assertIn('Copy records.vault.key', self.doctor()['no_vault']['remedy'])
        shutil.copy(self.first[1].with_name(key.name), key)

        self.name_standby('')
        self.reported('no_synchronous_standby', 'synchronous', stops_acts=False)

        self.standby.do('kill')
        self.net.must('records', 'revoke', OTHER_NUMBER, '--yes', *self.first)
        self.primary.do('kill')
        self.reported('database_away', 'Start the database')
        self.verifies()
        self.assertEqual(self.desk.api('about', {})[1]['user']['name'], 'ana')
        for status, said in (self.desk.api('login', CLERK), self.desk.call('records find', words=[NUMBER]),
                             self.desk.api('run', {'command': 'member lookup-keys'})):
            self.assertEqual((status, said['reason']), (503, 'database_unavailable'))
        self.desk.api('logout', {})
        self.assertEqual(self.desk.call('verify', text=self.code)[0], 503)

        self.standby.do('again')
        self.standby.do('promote')
        self.reported('vault_behind', 'records restore --database')
        self.alerted('alertname="SymbolonDatabaseFailover"')
        for server in self.servers:
            for line in 'fault database_away: ', 'fault database_away has ended', 'failover: ':
                self.assertEqual(server.log.read_text().count(line), 1, server.log.read_text())

    @long_test
    def test_an_absent_standby_a_rotated_key_and_no_node(self):
        self.name_standby('absent')
        self.reported('standby_away', 'Start its standby')
        self.verifies()
        self.name_standby('*')
        self.well()

        self.net.must('member', 'renew-key', '--steward', self.net.path / AGENCY / 'steward/steward.toml', *self.first)
        self.reported('signing_key_replaced', 'Copy that file')
        for key in self.first[1].parent.glob('batch*'):
            shutil.copy(key, self.profile.parent)
        self.well()

        self.net.kill(AGENCY)
        self.reported('ledger_away', 'start the nodes', in_doctor='no_node')

    @long_test
    def test_a_frozen_program_that_has_the_turn(self):
        table, mapping = write_births(self.net.folder, 20_000, first=3)
        holder = self.enterContext(start('publish', table, '--mapping', mapping, *self.first))
        self.addCleanup(holder.kill)
        turns = "SELECT pid FROM pg_locks WHERE locktype = 'advisory' AND objid = 2 AND granted"
        while not self.primary.sql(turns):
            self.assertIsNone(holder.poll())
            holder.send_signal(signal.SIGCONT)  # in short steps, so that it cannot get to its end
            time.sleep(0.05)
            holder.send_signal(signal.SIGSTOP)
        self.reported('turn_held', f'process {holder.pid}')
        self.well()
        self.alerted('alertname="SymbolonOfficeTurnHeld"')

    @long_test
    def test_a_frozen_primary(self):
        postmaster = pathlib.Path(self.primary.folder, 'data/postmaster.pid').read_text().split()[0]
        self.freeze(int(postmaster))
        self.freeze(*map(int, subprocess.check_output(['pgrep', '--parent', postmaster]).split()))
        self.reported('database_away', 'Start the database')
        self.verifies()


if __name__ == '__main__':
    unittest.main()
