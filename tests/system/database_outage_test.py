"""Servers whose database is away, frozen, doubled or pooled, and servers that freeze (docs/operating/national.md)."""
import concurrent.futures
import contextlib
import json
import os
import pathlib
import signal
import subprocess
import time
import unittest
import urllib.error
import urllib.request

from national_test import AGENCY, State, birth, registration
from network import WAIT, freeze, long_test, start, wait_until
from postgres import Postgres

TURN, WRITING = 0x73796d62_00000002, 0x73796d62_00000001
FIRST = {'recordType': 'birth', 'number': 'B-1'}


@contextlib.contextmanager
def frozen(pid):
    """Stops a process and its children."""
    freeze([pid])
    children = subprocess.run(['pgrep', '-P', str(pid)], stdout=subprocess.PIPE).stdout.split()

    def signal_children(number):
        for child in children:
            with contextlib.suppress(ProcessLookupError):  # It has ended since the listing.
                os.kill(int(child), number)
    try:
        signal_children(signal.SIGSTOP)
        yield
    finally:
        signal_children(signal.SIGCONT)
        os.kill(pid, signal.SIGCONT)


class Outage(State):
    @contextlib.contextmanager
    def holding(self, lock, then=''):
        command = ['psql', '-XqAt', self.url]
        with subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True) as session:
            print(f'SELECT pg_advisory_lock({lock}); {then}', file=session.stdin, flush=True)
            session.stdout.readline()
            yield

    def wait_for_waiters(self, count):
        wait_until(lambda: int(self.server.sql('SELECT count(*) FROM pg_locks WHERE NOT granted')) >= count, 'waiters')

    def assert_resumes(self, served, number):
        begun = time.monotonic()
        wait_until(lambda: served.ask('/v1/publish', registration(number, given=number))[0] == 200, 'acts to resume')
        self.assertLess(time.monotonic() - begun, 30)

    def remedies(self):
        return {fault['reason']: fault['remedy'] for fault in self.run_('doctor').json['faults']}

    def with_standby(self):
        standby = Postgres(self, self.server)
        self.url = self.url.replace(self.server.folder, f'{self.server.folder},{standby.folder}')
        self.migrate()
        return standby

    def shared_desk(self):
        """A function that gives the reason with which the desk refuses a stranger."""
        desk = start('desk', '--shared', '--listen=127.0.0.1:0', '--no-browser', '--profile', self.profile)
        self.addCleanup(desk.communicate)
        self.addCleanup(desk.terminate)
        address = json.loads(desk.stdout.readline())['stable_address']

        def refusal():
            request = urllib.request.Request(address + 'api/jobs', b'{}', {'Authorization': 'Bearer ' + '0' * 32})
            with self.assertRaises(urllib.error.HTTPError) as refused:
                urllib.request.build_opener(urllib.request.ProxyHandler({})).open(request, timeout=WAIT)
            return json.load(refused.exception)['reason']
        return refusal

    def test_servers_start_without_the_database_and_keep_to_the_newer_primary(self):
        standby = self.with_standby()
        token = self.must('clerk', 'token', 'border', '--may=verify,find')['token']
        served = self.another_server('first')
        code = served.call('publish', registration('B-1'))['code']
        with self.holding(TURN):
            self.assertEqual(served.call('find', FIRST)['status'], 'STATUS_VALID')

        served.end()
        self.server.do('kill')
        served.start()
        desk_refusal = self.shared_desk()
        self.assertEqual(desk_refusal(), 'database_unavailable')
        self.assertTrue(served.call('verify', {'code': code}, token=token)['verified'])
        self.assertEqual(served.error('find', FIRST, token=token)[:2], (503, 'database_unavailable'))
        self.assertEqual(served.error('verify', {'code': code}, token='unknown')[0], 503)
        standby.do('promote')
        self.assert_resumes(served, 'B-2')
        self.assertEqual(served.call('find', FIRST, token=token)['status'], 'STATUS_VALID')
        self.assertNotEqual(desk_refusal(), 'database_unavailable')

        self.server.do('again')
        self.assertEqual(self.add(birth('B-3', 'Nadia')).code, 0)
        self.assertEqual([one.sql('SELECT count(*) FROM records') for one in (self.server, standby)], ['1', '3'])
        self.assertIn('Stop the old primary', self.remedies()['two_primaries'])
        standby.do('kill')
        self.assertEqual(served.error('find', FIRST)[:2], (503, 'two_primaries'))

    def test_a_warning_at_a_commit_stops_the_act_and_is_quoted(self):
        self.migrate()
        self.server.sql('''CREATE FUNCTION warn() RETURNS trigger LANGUAGE plpgsql AS
            $$ BEGIN RAISE WARNING 'the archive is late' USING DETAIL = 'some value'; RETURN NULL; END $$;
            CREATE CONSTRAINT TRIGGER warn AFTER INSERT ON batches INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION warn()''')
        error = self.add(birth('B-1')).json['error']
        self.assertEqual(error['reason'], 'database_unavailable')
        self.assertIn('"the archive is late"', error['message'])
        self.assertNotRegex(error['message'], 'standby|some value')
        self.assertEqual(self.net.audit().json['attestations'], 0)

    @long_test
    def test_acts_leave_a_frozen_primary(self):
        standby = self.with_standby()
        token = self.must('clerk', 'token', 'border', '--may=verify')['token']
        served = self.another_server('first')
        served.call('publish', registration('B-1'))
        with frozen(int(pathlib.Path(self.server.folder, 'data/postmaster.pid').read_text().split()[0])):
            self.assertEqual(served.error('find', FIRST)[:2], (503, 'database_unavailable'))
            standby.do('promote')
            self.assert_resumes(served, 'B-2')
            self.must('clerk', 'remove', 'border')
            wait_until(lambda: served.ask('/v1/state', token=token)[0] == 401, 'the token to end')

    @long_test
    def test_a_frozen_server_loses_its_locks(self):
        self.share()
        first, second = self.another_server('first'), self.another_server('second')
        first.call('publish', registration('B-1'))
        with concurrent.futures.ThreadPoolExecutor(6) as pool, contextlib.ExitStack() as freezer:
            with self.holding(WRITING):
                late = pool.submit(first.error, 'publish', registration('B-9', given='Late'))
                for _ in range(5):  # each waits to write its line of the log
                    pool.submit(first.ask, '/v1/find', FIRST)
                self.wait_for_waiters(6)
                freezer.enter_context(frozen(first.process.pid))
            self.assert_resumes(second, 'B-2')
        self.assertEqual(late.result()[0], 503)
        self.assertEqual(self.net.audit().json['attestations'], 2)
        with self.holding(WRITING, "SET symbolon.checks_key = 'on'; COPY format FROM STDIN;"):
            self.assert_resumes(first, 'B-3')

    @long_test
    def test_a_live_program_keeps_its_turn_beyond_a_lease(self):
        self.migrate()
        self.add(birth('B-1'))
        holder = "SELECT pid FROM pg_locks WHERE locktype = 'advisory' AND objid = 2"
        with concurrent.futures.ThreadPoolExecutor(1) as pool, frozen(*self.net.pids(AGENCY)):
            revoked = pool.submit(self.run_, 'records', 'revoke', 'B-1', '--yes')
            session = wait_until(lambda: self.server.sql(holder), 'the turn')
            time.sleep(12)
            self.assertEqual(self.server.sql(holder), session, revoked.done() and revoked.result().out)
        self.assertEqual(revoked.result().code, 0)

    @long_test
    def test_a_pooler_must_be_in_session_mode(self):
        folder = pathlib.Path(self.server.folder)
        (folder / 'users').write_text('"symbolon" ""\n')
        pools = ''.join(f'{mode} = host={folder} dbname=vault pool_mode={mode}\n' for mode in ('session', 'transaction'))
        (folder / 'pooler.ini').write_text(f'[databases]\n{pools}[pgbouncer]\nunix_socket_dir = {folder}\n'
                                           f'auth_type = trust\nauth_file = {folder}/users\n')
        user = ['-u', 'postgres'] if os.getuid() == 0 else []
        pooler = self.enterContext(subprocess.Popen(['/usr/sbin/pgbouncer', '-q', *user, folder / 'pooler.ini']))
        self.addCleanup(pooler.kill)
        wait_until((folder / '.s.PGSQL.6432').exists, 'the pooler')
        self.url = f'postgresql://symbolon@/session?host={folder}&port=6432'
        self.migrate()
        self.assertEqual(self.add(birth('B-1')).code, 0)
        self.profile.write_text(self.profile.read_text().replace('@/session', '@/transaction'))
        self.assertEqual(self.run_('records', 'show', 'B-1').json['error']['reason'], 'transaction_pooler')
        self.assertEqual(self.remedies(), {'transaction_pooler': 'Connect directly, or set the pooler to session mode'})


if __name__ == '__main__':
    unittest.main()
