"""No single call stops the service, a stuck turn shows, and a stop answers every call that was accepted."""
import concurrent.futures
import fcntl
import json
import pathlib
import re
import signal
import socket
import subprocess
import unittest

from network import BIN, ONE_NODE, WAIT, Network, long_test, wait_until
from served import Served

AGENCY = 'THA-DOPA'


def birth(number, name='Aya'):
    attributes = {'registration_number': f'B{number}', 'registration_date': '2024-05-06', 'family_name': 'Kouassi',
                  'given_name': name, 'sex': 'F', 'birth_date': f'{1950 + number}-01-02'}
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

    def test_a_stop_answers_the_checks_of_files_that_wait(self):
        paper = self.service.call('certificate', {'attestationNumber': self.attestation})['pdf']
        border = Served(self.net.profile(AGENCY, 'verifier'), '--accept-files')
        with concurrent.futures.ThreadPoolExecutor(6) as callers:
            checks = [callers.submit(border.call, 'verify', {'file': paper}) for _ in range(6)]
            next(concurrent.futures.as_completed(checks))
            self.assertEqual(border.end(signal.SIGTERM), 0)
        self.assertEqual([check.result()['verified'] for check in checks], [True] * 6)

    def test_a_full_disk_is_named_and_is_no_reason_to_repeat_at_once(self):
        own_mounts, service = ['unshare', '--mount', '--map-root-user'], self.service
        if subprocess.run([*own_mounts, 'true'], check=False).returncode != 0:
            self.skipTest('this user can mount nothing')
        service.end()
        # The shell stays in the folder that the small disk hides.
        on_small_disk = 'cd "$0" && mount -t tmpfs -o size=8m tmpfs "$0" && cp -r . "$0" && exec "$@"'
        service.start(*own_mounts, 'sh', '-c', on_small_disk, service.profile.parent)
        beside_service = ['nsenter', '--user', '--mount', '--preserve-credentials', f'--target={service.process.pid}']
        subprocess.run([*beside_service, 'cp', '/dev/zero', service.profile.parent], stderr=subprocess.DEVNULL, check=False)
        status, reason, message = service.error('publish', birth(1))
        self.assertEqual((status, reason), (503, 'disk_full'))
        self.assertNotIn(str(self.net.folder), message)
        doctor = subprocess.run([*beside_service, BIN / 'symbolon', '--json', 'doctor', '--profile', service.profile],
                                capture_output=True, check=False)
        self.assertIn('disk_full', {fault['reason'] for fault in json.loads(doctor.stdout)['faults']})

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
