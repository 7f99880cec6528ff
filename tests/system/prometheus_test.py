"""A real Prometheus with the packaged rules watches a healthy network of four, a service, an audit and `doctor`."""
import concurrent.futures
import contextlib
import functools
import http.server
import json
import re
import subprocess
import sys
import threading
import unittest
import urllib.parse
import urllib.request

from network import RECOMMENDED, ROOT, Network, symbolon, wait_until, write_births
from web_test import free_port

sys.path.append(str(ROOT / 'tests/service'))
from served import TOKEN, Served  # noqa: E402

RULES = ROOT / 'docker/prometheus/alerts.yaml'
AGENCIES = ('THA-DOPA', 'PHL-PSA', 'KEN-CRS', 'UNHCR-REG')
ISSUERS = AGENCIES[:3]
# Of each phase, one in five seconds. Together they fill the five minutes over which the rules take a rate.
SCRAPES = 30
ROWS = 50
# These have no value while all is well.
ONLY_WITH_A_FAULT = {'symbolon_warning', 'symbolon_doctor_fault', 'symbolon_office_fault', 'symbolon_audit_error'}


class Prometheus:
    def __init__(self, test, folder, jobs):
        self.address = f'127.0.0.1:{free_port()}'
        config = folder / 'prometheus.yaml'
        config.write_text(json.dumps({'global': {'scrape_interval': '5s', 'evaluation_interval': '1s'},
                                      'rule_files': [str(RULES)], 'scrape_configs': jobs}))
        log = test.enterContext((folder / 'prometheus.log').open('w'))
        process = test.enterContext(subprocess.Popen(
            ['prometheus', f'--config.file={config}', f'--storage.tsdb.path={folder}/series',
             f'--web.listen-address={self.address}'], stdout=log, stderr=log))
        test.addCleanup(process.kill)
        wait_until(self.is_ready, (folder / 'prometheus.log').read_text)

    def is_ready(self):
        with contextlib.suppress(OSError):
            return self.get('rules')['groups']
        return False

    def get(self, route, **query):
        with urllib.request.urlopen(f'http://{self.address}/api/v1/{route}?{urllib.parse.urlencode(query)}') as answer:
            return json.load(answer)['data']

    def ask(self, expression):
        """The labels and the value of each result."""
        return [(one['metric'], float(one['value'][1])) for one in self.get('query', query=expression)['result']]

    def scrapes(self):
        """Of the node that was scraped least often."""
        return sum(count for _, count in self.ask('min(count_over_time(up{job="symbolon"}[1h]))'))

    def alerts(self):
        """All that have been pending or firing so far."""
        return [labels for labels, _ in self.ask('count_over_time(ALERTS[1h])')]


class QuietFiles(http.server.SimpleHTTPRequestHandler):
    """Stands in for the node exporter, which passes on the files of the audit and of `doctor`."""

    def log_message(self, *_):
        pass


def job(name, *ports, **more):
    return {'job_name': name, 'static_configs': [{'targets': [f'127.0.0.1:{port}' for port in ports]}], **more}


class HealthyNetwork(unittest.TestCase):
    def setUp(self):
        self.net = net = self.enterContext(Network(RECOMMENDED, up=False))
        ports = [free_port() for _ in AGENCIES]
        for agency, port in zip(AGENCIES, ports):
            (net.folder / agency).mkdir()
            with (net.path / agency / 'node' / 'node.toml').open('a') as config:
                config.write(f'\n[http]\nlisten = "127.0.0.1:{port}"\n')
        net.must('network', 'up', net.path)
        self.rounds = 0
        self.publish(ISSUERS[0])
        self.code = net.present(ISSUERS[0], '980000000001').read_text()
        for agency in AGENCIES:
            wait_until(lambda a=agency: net.status(a)['failures_tolerable'] == 1, f'{agency} to reach all voters')
        self.assertEqual(net.status(AGENCIES[0])['liars_tolerable'], 1)

        self.service = Served(net.profile(ISSUERS[0], 'registrar'))
        self.addCleanup(self.service.end)
        self.check_up()
        files = self.enterContext(http.server.HTTPServer(('127.0.0.1', 0), functools.partial(QuietFiles, directory=net.folder)))
        threading.Thread(target=files.serve_forever).start()
        self.addCleanup(files.shutdown)
        self.prometheus = Prometheus(self, net.folder, [
            job('symbolon', *ports), job('symbolon-office', self.service.port, authorization={'credentials': TOKEN}),
            *(job(name, files.server_port, metrics_path=f'/{name}.prom') for name in ('audit', 'doctor'))])

    def publish(self, agency):
        done = self.net.publish(agency, *write_births(self.net.folder / agency, ROWS, 1 + self.rounds * ROWS))
        self.assertEqual(done.code, 0, done.out + done.err)

    def check_up(self):
        net = self.net
        net.must('audit', '--profile', net.profile('UNHCR-REG', 'auditor'), '--state', net.folder / 'audit',
                 '--prometheus', net.folder / 'audit.prom')
        symbolon('doctor', '--profile', net.profile('PHL-PSA', 'verifier'), '--prometheus', net.folder / 'doctor.prom')

    def verify(self):
        for linearizable in (False, True) * 5:
            answer = self.service.call('verify', {'code': self.code, 'linearizable': linearizable})
            self.assertEqual(answer['answer'], 'ANSWER_VERIFIED')

    def work(self):
        self.rounds += 1
        with concurrent.futures.ThreadPoolExecutor() as pool:
            for done in [pool.submit(self.verify), *(pool.submit(self.publish, agency) for agency in ISSUERS)]:
                done.result()

    def rest(self):
        before = self.prometheus.scrapes()
        wait_until(lambda: self.prometheus.scrapes() > before, 'the next scrape')

    def watch(self, activity):
        end = self.prometheus.scrapes() + SCRAPES
        while self.prometheus.scrapes() < end:
            activity()
            self.assertEqual(self.prometheus.alerts(), [])

    def test_no_alert_is_pending_whether_it_is_idle_or_busy(self):
        prometheus = self.prometheus
        self.watch(self.rest)
        self.assertEqual(prometheus.ask('increase(symbolon_refusals_total[2m]) > 0'), [])
        self.watch(self.work)
        self.check_up()
        self.rest()
        self.assertEqual(prometheus.alerts(), [])
        print(f'{self.rounds} rounds; refusals:', prometheus.ask('increase(symbolon_refusals_total[5m]) > 0'))

        # The silence means something only if every rule has run, and has had its metrics.
        self.assertEqual([value for _, value in prometheus.ask('min_over_time(up[1h])')], [1] * (len(AGENCIES) + 3))
        self.assertEqual({rule['health'] for group in prometheus.get('rules')['groups'] for rule in group['rules']}, {'ok'})
        asked = set(re.findall(r'\bsymbolon_\w+', RULES.read_text()))
        self.assertLessEqual(asked - ONLY_WITH_A_FAULT, set(prometheus.get('label/__name__/values')))
        self.net.kill(AGENCIES[-1])
        wait_until(lambda: 'SymbolonNodeDown' in [labels['alertname'] for labels in prometheus.alerts()], 'an alert')


if __name__ == '__main__':
    unittest.main()
