"""Two services and a desk work on Patroni while machines die and freeze (docs/operating/database.md)."""
import concurrent.futures
import contextlib
import http.client
import itertools
import json
import os
import pathlib
import re
import shutil
import signal
import subprocess
import threading
import time
import unittest
import unittest.mock

from desk_scans_test import Desk
from national_test import AGENCY, State, birth, registration
from network import ONE_NODE, ROOT, WAIT, Network, wait_until

RESUMES_WITHIN = 30  # seconds
PAUSE = 0.2  # between the acts of one caller
TURN_HOLDER = """SELECT application_name FROM pg_locks JOIN pg_stat_activity USING (pid)
                 WHERE locktype = 'advisory' AND objid = 2 AND granted"""


class Patroni:
    def __init__(self, test):
        self.folder = subprocess.check_output([ROOT / 'scripts/patroni', 'start'], text=True).strip()
        test.addCleanup(self.do, 'stop')
        test.enterContext(unittest.mock.patch.dict(os.environ, PGPASSFILE=f'{self.folder}/pgpass'))

    def do(self, what, *arguments, **options):
        return subprocess.check_output([ROOT / 'scripts/patroni', what, self.folder, *arguments], text=True, timeout=2 * WAIT,
                                       **options).strip()

    def roles(self):
        return self.do('roles').split()

    def log(self, machine):
        return pathlib.Path(self.folder, machine, 'patroni.log').read_text()[-4000:]

    def commits(self, machine):
        """On a primary, this waits until a standby confirms."""
        with contextlib.suppress(subprocess.CalledProcessError):
            return self.do('sql', machine, "SELECT pg_logical_emit_message(true, '', '')", stderr=subprocess.DEVNULL)


class Caller:
    """Registers births at one server, and revokes every third. It repeats each act until that is acknowledged."""

    def __init__(self, name, server):
        self.name, self.server = name, server
        self.registered, self.revoked = {}, set()
        self.number = self.last_answer = None
        self.ends, self.gives_up = threading.Event(), threading.Event()

    def work(self):
        for count in itertools.count():
            if self.ends.is_set():
                return
            self.number = f'{self.name}-{count}'
            self.registered[self.number] = int(self.insist(self.register))
            if count % 3 == 2:
                self.insist(self.revoke)
                self.revoked.add(self.number)

    def insist(self, act):
        while not self.gives_up.wait(PAUSE):
            if (answer := act(self.number)) is not None:
                return answer
        raise AssertionError(f'{self.number} was never acknowledged: {self.last_answer}')


class Hospital(Caller):
    def ask(self, route, number, body):
        try:
            status, text = self.last_answer = self.server.ask(f'/v1/{route}', body, Idempotency_Key=f'{route}-{number}')
        except (OSError, http.client.HTTPException):
            return None
        assert status in (200, 409, 503), f'{route} {number}: {status} {text}'
        return json.loads(text) if status == 200 else None

    def register(self, number):
        answer = self.ask('publish', number, registration(number, given=number))
        return answer and answer['attestationNumber']

    def revoke(self, number):
        return self.ask('revoke', number, {'attestationNumber': self.registered[number]})


class Clerk(Caller):
    """Logs in only once."""

    def post(self, path, body):
        said = self.last_answer = self.server.post(path, json.dumps(body))
        assert 'error' not in said or said['code'] == 'UNAVAILABLE', said
        return None if 'error' in said else said

    def act(self, operation, **request):
        job = self.post('call', {'operation': operation, 'request': {'yes': True, **request}})
        while job and not job['done']:
            job = self.post('job', {'job': job['job'], 'seen': job['progress']})
        if not job:
            return None
        said = job['objects'][-1]
        if operation == 'records revoke' and said.get('error', {}).get('reason') == 'revoked':
            return said  # The attempt whose answer was lost has done it.
        assert said['ok'] or said.get('error', {}).get('code') == 'UNAVAILABLE', said
        return said if said['ok'] else None

    def register(self, number):
        upload = self.post('file/json', birth(number, number))
        answer = upload and self.act('records add', file=upload['file'], type='birth', keep_years=100)
        return answer and answer['attestation_number']

    def revoke(self, number):
        return self.act('records revoke', words=[number])


class Failover(State):
    def setUp(self):
        self.cluster = Patroni(self)
        self.url = self.cluster.do('database')
        self.net = self.enterContext(Network(ONE_NODE))
        self.profile = self.net.profile(AGENCY, 'registrar')
        self.migrate()
        self.must('clerk', 'add', 'ana', '--new-passphrase-file', self.file('ana', 'the words of ana'))
        self.hospitals = [Hospital(name, self.another_server(name)) for name in ('A', 'B')]
        folder = shutil.copytree(self.profile.parent, self.profile.parent.with_name('desk'))
        desk = Desk(folder / self.profile.name, '--shared', '--listen', '127.0.0.1:0')
        self.addCleanup(desk.process.communicate)
        self.addCleanup(desk.process.kill)
        desk.log_in('ana', 'the words of ana')
        self.callers = [*self.hospitals, Clerk('C', desk)]
        self.repeated = {}
        pool = concurrent.futures.ThreadPoolExecutor(len(self.callers))
        self.addCleanup(pool.shutdown, wait=False)
        self.work = [pool.submit(caller.work) for caller in self.callers]
        for caller in self.callers:
            self.addCleanup(caller.gives_up.set)
        self.assert_acts_resume('the start')

    def assert_acts_resume(self, after, without=None):
        """Each caller finishes the registration that was under way, and a new one."""
        began = time.monotonic()
        goals = {caller: len(caller.registered) + 2 for caller in self.callers if caller is not without}

        def waiting():
            for work in filter(concurrent.futures.Future.done, self.work):
                work.result()
            return {caller.name: caller.last_answer for caller, goal in goals.items() if len(caller.registered) < goal}

        wait_until(lambda: not waiting(), lambda: f'acts after {after}: {waiting()}')
        took = time.monotonic() - began
        print(f'{took:4.1f} s until acts resume after {after}', flush=True)
        self.assertLess(took, RESUMES_WITHIN, after)

    def lose_database(self, how, role, *only):
        primary, standby, _ = self.cluster.roles()
        victim, survivor = (primary, standby) if role == 'primary' else (standby, primary)
        fault, began = ' '.join([how, role, *only]), time.monotonic()
        self.cluster.do(how, victim, *only)
        # Patroni starts a crashed PostgreSQL again.
        candidates = [survivor, victim] if how == 'kill' and only else [survivor]
        wait_until(lambda: any(map(self.cluster.commits, candidates)),
                   lambda: f'a primary after {fault}: {self.cluster.log(survivor)}')
        self.assert_acts_resume(f'{fault}, writable in {time.monotonic() - began:.0f} s')
        self.cluster.do('again', victim)
        self.assert_acts_resume('its return')
        self.assertIn(self.cluster.roles()[0], candidates)

    def lose_both_standbys(self):
        primary, *standbys = self.cluster.roles()
        for standby in standbys:
            self.cluster.do('kill', standby, 'patroni', 'postgres')
        wait_until(lambda: self.cluster.do('sql', primary, 'SHOW synchronous_standby_names') not in standbys, 'Patroni to notice')
        alone = Hospital('D', self.hospitals[0].server)
        self.assertIsNone(alone.register('D-1'), 'the primary has confirmed alone')
        for standby in standbys:
            self.cluster.do('again', standby)
        wait_until(lambda: self.cluster.commits(primary), 'a standby')
        self.assert_acts_resume('the return of both standbys')
        self.repeat('D-1', alone.server)

    def repeat(self, number, server):
        self.repeated[number] = int(wait_until(lambda: Hospital('', server).register(number), f'the repetition of {number}'))

    def freeze_in_its_turn(self, process):
        primary = self.cluster.roles()[0]

        def is_caught():
            process.send_signal(signal.SIGSTOP)
            if re.search(rf'process {process.pid}\b', self.cluster.do('sql', primary, TURN_HOLDER)):
                return True
            process.send_signal(signal.SIGCONT)
            return False

        deadline = time.monotonic() + WAIT
        while not is_caught():
            self.assertLess(time.monotonic(), deadline, 'the server never had the turn')
            time.sleep(0.01)

    def lose_service(self, how, victim, other):
        self.freeze_in_its_turn(victim.server.process)
        if how == 'kill':
            victim.server.end()
        self.assert_acts_resume(f'{how} the service that has the turn', without=victim)
        self.repeat(victim.number, other.server)  # as a load balancer would
        if how == 'kill':
            victim.server.start()
        else:
            victim.server.process.send_signal(signal.SIGCONT)
        self.assert_acts_resume('its return')

    def assert_nothing_is_lost_or_attested_twice(self):
        for caller in self.callers:
            caller.ends.set()
        for work in self.work:
            work.result(WAIT)
        acknowledged = set(self.repeated.items()).union(*(caller.registered.items() for caller in self.callers))
        revoked = set().union(*(caller.revoked for caller in self.callers))
        audit = self.net.audit()
        self.assertEqual(audit.code, 0, audit.out)
        self.assertEqual(sorted(attestation for _, attestation in acknowledged), list(range(audit.json['attestations'])))
        for (number, attestation), hospital in zip(acknowledged, itertools.cycle(self.hospitals)):
            found = hospital.server.call('find', {'recordType': 'birth', 'number': number})
            self.assertEqual((int(found['attestationNumber']), found['status']),
                             (attestation, 'STATUS_REVOKED' if number in revoked else 'STATUS_VALID'), number)
        self.must('log', 'export', '--out', self.net.folder / 'log')
        self.net.must('log', 'check', self.net.folder / 'log')
        self.must('doctor')
        wait_until(lambda: all(hospital.server.ask('/ready')[0] == 200 for hospital in self.hospitals), 'readiness')
        print(f'{len(acknowledged)} registrations and {len(revoked)} revocations are kept')

    def test_the_primary_dies_and_freezes(self):
        for only, how in itertools.product(([], ['postgres']), ('kill', 'freeze')):
            self.lose_database(how, 'primary', *only)
        self.assert_nothing_is_lost_or_attested_twice()

    def test_standbys_die_and_freeze(self):
        for how in 'kill', 'freeze':
            self.lose_database(how, 'standby')
        self.lose_both_standbys()
        self.assert_nothing_is_lost_or_attested_twice()

    def test_the_server_that_has_the_turn_dies_and_freezes(self):
        for how, hospitals in itertools.product(('kill', 'freeze'), itertools.permutations(self.hospitals)):
            self.lose_service(how, *hospitals)
        self.assert_nothing_is_lost_or_attested_twice()


if __name__ == '__main__':
    unittest.main()
