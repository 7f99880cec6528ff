"""No single call stops the service, a stuck turn shows, and a stop answers every call that was accepted."""
import concurrent.futures
import fcntl
import json
import pathlib
import re
import signal
import socket
import unittest

from network import ONE_NODE, WAIT, Network, long_test, wait_until
from served import Served

AGENCY = 'THA-DOPA'


def birth(number, name='Aya'):
    attributes = {'registration_number': f'B{number}', 'registration_date': '2024-05-06', 'family_name': 'Kouassi', 'given_name': name,
                  'sex': 'F', 'birth_date': f'{1950 + number}-01-02'}
    return {'record': {'type': 'birth', 'attributes': attributes}, 'certificate': {'withoutPdf': True}}


class Stalls(unittest.TestCase):
    def setUp(self):
        self.net = self.enterContext(Network(ONE_NODE))
        self.service = Served(self.net.profile(AGENCY, 'registrar'))
        self.addCleanup(lambda: self.service.process.poll() is None and self.service.end())
        self.attestation = self.service.call('publish', birth(0))['attestationNumber']
        self.callers = self.enterContext(concurrent.futures.ThreadPoolExecutor(4))

    def test_oversized_names_and_lists_are_refused(self):
        self.assertEqual(self.service.error('publish', birth(1, 'A' + '\u0301\u0316' * 250_000))[:2], (400, 'too_long'))
        _, reason, message = self.service.error('verify-many', {'papers': [{}] * 1_000_000})
        self.assertEqual((reason, message), ('too_many', 'the body: has more than 100000 values'))

    def test_a_stuck_turn_fails_readiness_and_a_stop_answers_the_calls_that_wait(self):
        service = self.service
        with self.net.profile(AGENCY, 'registrar').with_name('batch.key').open() as key:
            fcntl.flock(key, fcntl.LOCK_EX)
            over_http = self.callers.submit(service.call, 'publish', birth(1))
            over_grpc = self.callers.submit(service.call_grpc, 'symbolon.service.v1.Registrar/Publish', birth(2))
            wait_until(lambda: json.loads(service.ask('/ready')[1])['reason'] == 'turn_held', 'the service to be unready')
            service.process.send_signal(signal.SIGTERM)

            def has_stopped_listening():
                with socket.socket() as probe:
                    return probe.connect_ex(('127.0.0.1', service.port)) != 0
            wait_until(has_stopped_listening, 'the port to close')
        self.assertEqual([over_http.result()['outcome'], over_grpc.result()[0][0]['outcome']], ['OUTCOME_DONE'] * 2)
        self.assertEqual(service.process.wait(WAIT), 0)
        service.process.stdout.close()

    @long_test
    def test_memory_stays_level_while_it_prints(self):
        def print_one(_):
            self.assertTrue(self.service.call('certificate', {'attestationNumber': self.attestation})['pdf'])
        list(self.callers.map(print_one, range(10_000)))
        status = pathlib.Path('/proc', str(self.service.process.pid), 'status').read_text()
        peak_mib = int(re.search(r'VmHWM:\s*(\d+)', status)[1]) // 1024
        print(f'the peak is {peak_mib} MiB')
        self.assertLess(peak_mib, 300)


if __name__ == '__main__':
    unittest.main()
