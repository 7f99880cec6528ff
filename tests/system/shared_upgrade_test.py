"""Upgrading a vault beside older programs, slow statements, dumps and hosted databases (docs/upgrading.md)."""
import contextlib
import pathlib
import socket
import sqlite3
import subprocess
import unittest

from database_outage_test import frozen
from national_test import AGENCY, State, birth
from network import WAIT, long_test, start, wait_until, write_births


class SharedUpgrade(State):
    def begin_slow_upgrade(self, seconds, **env):
        """The vault lacks an index, as one of 0.3.0 does, and making it takes so long."""
        self.add(birth('B-1'))
        self.migrate()
        self.server.sql(f"""DROP INDEX revoked_records; DELETE FROM settings WHERE name = 'schema';
            CREATE FUNCTION slow() RETURNS event_trigger LANGUAGE plpgsql AS $$ BEGIN PERFORM pg_sleep({seconds})
            FROM pg_event_trigger_ddl_commands() WHERE object_identity = 'public.revoked_records'; END $$;
            CREATE EVENT TRIGGER slow ON ddl_command_end EXECUTE FUNCTION slow();
            ALTER ROLE symbolon SET statement_timeout = '3s';
            DO $$ BEGIN IF current_setting('transaction_timeout', true) IS NOT NULL THEN -- from PostgreSQL 17 on
              ALTER ROLE symbolon SET transaction_timeout = '3s'; END IF; END $$""")
        return self.enterContext(start('records', 'show', 'B-1', '--profile', self.profile, env=env))

    def assert_completes(self, seconds):
        with socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM) as systemd:
            systemd.bind(str(self.net.folder / 'notify'))
            systemd.settimeout(WAIT)
            command = self.begin_slow_upgrade(seconds, NOTIFY_SOCKET=systemd.getsockname())
            for _ in range(1 + seconds // 11):
                self.assertRegex(systemd.recv(100), b'^EXTEND_TIMEOUT_USEC=')
        out, err = command.communicate(timeout=WAIT)
        self.assertEqual(command.returncode, 0, out)
        self.assertIn(b'upgrading the vault: adding tables and indexes\n', err)

    def test_a_statement_outlasts_the_databases_limit_and_shows_progress(self):
        self.assert_completes(4)

    @long_test
    def test_a_statement_outlasts_the_usual_deadline_of_90_seconds(self):
        self.assert_completes(100)

    def test_a_frozen_server_ends_the_upgrade(self):
        command = self.begin_slow_upgrade(1000)
        self.addCleanup(command.kill)
        wait_until(lambda: self.server.sql("SELECT 1 FROM pg_stat_activity WHERE wait_event = 'PgSleep'"), 'the statement')
        with frozen(int(pathlib.Path(self.server.folder, 'data/postmaster.pid').read_text().split()[0])):
            self.assertIn(b'database_unavailable', command.communicate(timeout=WAIT)[0])

    def test_a_connection_of_an_older_release_cannot_act(self):
        self.add(birth('B-1'))
        act = 'INSERT INTO due_suspensions VALUES (0)'
        with contextlib.closing(sqlite3.connect(self.profile.with_name('records.vault'))) as older:
            older.execute(act)
            older.rollback()
            for ground in 'lost', 'fraud':
                self.must('records', 'suspend', 'B-1', '--ground', ground, '--yes')
            self.assertRaisesRegex(sqlite3.Error, 'check_vault_key', older.execute, act)
        self.migrate()
        self.server.sql('DROP FUNCTION check_vault_key CASCADE')  # as 0.4.0 leaves it
        self.assertEqual(self.status('B-1'), 'suspended')
        self.assertIn(b'upgrade this program', subprocess.run(['psql', '-Xc', act, self.url], capture_output=True).stderr)

    def test_a_hosted_database_without_a_standby(self):
        self.server.sql('REVOKE EXECUTE ON FUNCTION pg_current_wal_lsn, pg_control_system FROM PUBLIC')
        self.migrate()
        self.assertEqual([fault['reason'] for fault in self.run_('doctor').json['faults']], ['no_synchronous_standby'])
        self.profile.write_text('single_database = true\n' + self.profile.read_text())
        self.must('doctor')

    def test_rekeying_gives_way_to_a_dump_and_names_it(self):
        self.net.publish(AGENCY, *write_births(self.net.folder, 500))
        self.migrate()
        with subprocess.Popen(['pg_dump', self.url], stdout=subprocess.PIPE) as dump:
            dump.stdout.readline()  # It has its locks now, and soon waits for the pipe.
            self.assertRegex(self.refusal('records', 'rekey', '--yes'), r'pg_dump.* \(database session \d+\)')
            self.assertEqual(self.status('980000000001'), 'valid')
            dump.communicate()
        self.must('records', 'rekey', '--yes')


if __name__ == '__main__':
    unittest.main()
