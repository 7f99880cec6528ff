"""A shared vault whose database falls back while its servers run (docs/specification/office.md)."""
import time
import unittest

import national_test
from national_test import birth, registration
from network import wait_until
from readiness_test import Desk

BEHIND = 503, 'vault_behind'
RECOVER = 'records', 'restore', '--database', '--revoke-lost', '--yes'


class Fallback(national_test.State):
    def for_each_table(self, statement):
        self.server.sql("DO $$ DECLARE t name; BEGIN SET LOCAL session_replication_role = replica; "
                        "FOR t IN SELECT tablename FROM pg_tables WHERE schemaname = 'public' "
                        f"LOOP EXECUTE format('{statement}', t); END LOOP; END $$")

    def back_up(self):
        self.server.sql('SET client_min_messages = error; DROP SCHEMA IF EXISTS backup CASCADE; CREATE SCHEMA backup')
        self.for_each_table('CREATE TABLE backup.%1$I AS TABLE %1$I')

    def fall_back(self):
        self.for_each_table('DELETE FROM %1$I; INSERT INTO %1$I TABLE backup.%1$I')

    def forget_position(self):
        self.profile.with_name('records.vault.seen').unlink()

    def assert_is_behind(self, **where):
        self.assertEqual(self.run_('records', 'show', 'B-1', **where).json['error']['reason'], 'vault_behind')

    def test_servers_notice_a_loss_and_recover(self):
        self.share()
        self.tokens = {name: self.must('clerk', 'token', name, '--may=revoke,restrict', '--office=N1')['token']
                       for name in ('court', 'clinic')}
        self.running, off = self.another_server('running'), self.another_server('off')
        off.end()
        self.off = off.profile
        for number, name in enumerate(('Ana', 'Bea', 'Cat', 'Dua'), 1):
            self.running.call('publish', {**registration(f'B-{number}', given=name), 'office': 'N1'})
        self.one_recovery_serves_all_servers()
        self.a_log_that_has_grown_again_is_noticed()
        self.a_replaced_passphrase_ends_and_a_missing_trace_holds_rows()
        self.only_a_loss_on_the_ledger_raises_the_alarm()

    def test_a_recovery_is_finished_under_a_rule_for_revocations(self):
        self.share()
        passphrase = self.file('passphrase', 'nobody will guess this')
        for name, more in ('ana', '--office=N1'), ('chief', '--role=supervisor'):
            self.must('clerk', 'add', name, more, '--new-passphrase-file', passphrase)
        self.must('clerk', 'rule', 'revoke')
        self.back_up()
        lost = self.add(birth('L-1'), '--office=N1').json['attestation_number']
        self.fall_back()
        desk, service = Desk(self, self.profile), self.another_server('service')

        def readiness():
            status, text = desk.ask('/ready')
            return status, 'vault_behind' in text

        wait_until(lambda: readiness() == (503, True), 'the desk notices')
        self.must(*RECOVER[:3])
        wait_until(lambda: readiness() == (200, True), 'the load balancer lets the supervisor in')
        wait_until(lambda: 'vault_behind' in str(service.ask('/ready')), 'the service notices')
        self.assertEqual(service.ask('/ready')[0], 503)

        def as_clerk(name):
            return f'--clerk={name}', '--clerk-passphrase-file', passphrase

        for name in 'ana', 'chief':
            self.assertIn('without --clerk', self.refusal(*RECOVER, *as_clerk(name)))
        for who in (), as_clerk('ana'), as_clerk('chief'):
            self.assertIn(' '.join(RECOVER[:4]), self.refusal('records', 'waiting', '--revoke-lost', '--yes', *who))
        self.assertEqual(len(self.must('clerk', 'requests')['requests']), 1)
        self.assertTrue(self.must(*RECOVER)['lost_revoked'])
        self.assertEqual(self.run_('status', lost).json['statuses'][0]['status'], 'revoked')
        self.assertEqual(self.must('clerk', 'requests')['requests'], [])
        self.assertEqual(self.add(birth('B-2', 'Bea'), '--office=N1').code, 0)
        self.assertIn('login_needed', self.refusal('records', 'revoke', 'B-2', '--yes'))

    def test_a_lost_server_and_a_hold_for_all_offices(self):
        self.share()
        self.assertEqual(self.add(birth('B-1'), '--office=N1').code, 0)
        self.back_up()
        self.must('records', 'restrict', 'B-1')
        self.assertEqual(self.add(birth('L-1', 'Lea'), '--office=N1').code, 0)
        self.must('records', 'revoke', 'L-1', '--yes')
        self.fall_back()
        own = self.profile.with_name('records.vault.erasures')
        copy = own.rename(self.net.folder / 'copy')
        notes = len(copy.read_text().splitlines())

        table = self.file('table.csv', 'number,name\nB-1,Ayesha\n')
        refused = self.run_(*RECOVER, '--erasures', copy, '--erasures', table)
        self.assertEqual((refused.code, refused.json['error']['reason'], own.exists()), (2, 'no_erasures_file', False))
        self.assert_is_behind()
        foreign = self.file('foreign', 'protected 66db22218b88d42f 3934974654\n')
        done = self.run_(*RECOVER, '--erasures', copy, '--erasures', foreign, '--erasures', copy)
        self.assertEqual([(one['notes'], one['new_notes']) for one in done.json['erasures']],
                         [(notes, notes), (1, 1), (notes, 0)])
        self.assertEqual([f'{file} belongs to another vault' in done.err for file in (copy, foreign)], [False, True])
        self.assertEqual([self.found('B-1', f'--office={code}') for code in ('N1', 'S1')], [['B-1'], []])

        [hold] = self.must('records', 'waiting', '--office=S1')['held']
        dismiss = 'records', 'waiting', '--dismiss', hold['item'], '--yes'
        self.assertIn('without --office', self.refusal(*dismiss, '--office=N1'))
        self.assertEqual(self.must(*dismiss)['held'], [])

    def test_an_emptied_database_is_no_missing_record(self):
        self.share()
        token = self.must('clerk', 'token', 'court', '--may=read,find,print,revoke,publish')['token']
        service = self.another_server('service')
        first = {'attestationNumber': service.call('publish', registration('B-1'))['attestationNumber']}
        calls = [('show', first), ('certificate', first), ('revoke', first), ('publish', registration('B-2', given='Bea'))]
        for route, request in calls[:2]:
            service.call(route, request, token=token)
        self.server.sql('SET client_min_messages = error; DROP SCHEMA public CASCADE; CREATE SCHEMA public')
        for route, request in calls:
            for how in {}, {'token': token}:
                if route != 'show' or how:
                    refusal = service.error(route, request, **how)
                    self.assertEqual(refusal[:2], (503, 'no_vault'), (route, refusal))
                    self.assertNotIn('postgres', str(refusal))
        self.assertEqual(self.run_('records', 'show', 'B-1').code, 2)

    def one_recovery_serves_all_servers(self):
        replayed = {'attestationNumber': 2, 'idempotencyKey': 'before the loss'}
        for is_repeated in False, True:
            self.assertEqual(self.running.call('restrict', replayed, token=self.tokens['court'])['repeated'], is_repeated)
        self.back_up()
        self.must('records', 'revoke', 'B-2', '--yes')
        self.must('clerk', 'remove', 'court')
        self.running.call('publish', registration('L-1', given='Lost'))
        self.must('records', 'correct', 'L-1', '--set=given_name=Lotte', '--yes')
        for act in (('records', 'erase', 'B-3', '--office=N1', '--yes'), ('records', 'restrict', 'B-4'),
                    ('clerk', 'remove', 'clinic')):
            self.must(*act, profile=self.off)
        self.fall_back()

        first = {'attestationNumber': 0}
        wait_until(lambda: self.running.ask('/v1/certificate', first)[0] == 503, 'the service notices')
        self.running.end()
        self.running.start()
        self.assertEqual(self.running.error('certificate', first)[:2], BEHIND)
        self.assertEqual(self.running.error('restrict', replayed, token=self.tokens['court'])[:2], BEHIND)
        self.assertEqual(self.running.error('revoke', first, token=self.tokens['court'])[:2], BEHIND)
        self.assertEqual(self.running.error('publish', registration('B-5', given='Eva'))[:2], BEHIND)
        self.assert_is_behind()

        self.assertIn('--yes', self.refusal(*RECOVER[:-1]))
        self.assertEqual(self.running.error('publish', registration('B-5', given='Eva'))[:2], BEHIND)
        self.assertEqual([one['change'] for one in self.must(*RECOVER)['happened']],
                         ['revoked', 'published', 'published', 'replaced', 'revoked'])
        self.assertEqual(self.running.error('revoke', first, token=self.tokens['court'])[0], 401)
        self.running.call('publish', registration('B-5', given='Eva'))
        for number, name in ('L-1', 'Lotte'), ('L-9', 'Lost'):
            self.assertIn('needs_decision', self.add(birth(number, name)).out)

        # No running server knows of the erasure yet.
        revived = self.must('records', 'reissue', 'B-3', '--office=N1', '--yes')['attestation_number']
        self.assertEqual(self.must('clerk', 'list', profile=self.off)['clerks'], [])
        self.assertEqual(self.run_('status', revived).json['statuses'][0]['status'], 'revoked')
        self.assertEqual([self.found('B-4', f'--office={code}') for code in ('N1', 'S1')], [['B-4'], []])
        self.assertEqual(self.server.sql('SELECT coalesce(replaces, id) FROM records WHERE sealed IS NULL').split(), ['3', '3'])
        waiting = self.must('records', 'waiting', '--office=N1')
        self.assertEqual([one['number'] for one in waiting['undecided']], ['B-2'])
        [again] = waiting['enter_again']
        self.assertEqual(self.must('records', 'waiting', '--office=N1', '--dismiss', again['item'])['enter_again'], [])
        self.assertEqual(self.must('records', 'waiting', '--office=S1')['enter_again'], [again])
        self.running.end()

    def a_log_that_has_grown_again_is_noticed(self):
        self.back_up()
        self.must('clerk', 'token', 'ward', '--may=find', profile=self.off)
        self.must('clerk', 'remove', 'ward', profile=self.off)
        self.fall_back()
        for _ in range(3):
            self.assertEqual(self.status('B-1'), 'valid')
        self.assert_is_behind(profile=self.off)
        self.assert_is_behind()
        self.must(*RECOVER)
        self.must('clerk', 'token', 'ward', '--may=find')
        self.assertEqual([one['name'] for one in self.must('clerk', 'list', profile=self.off)['clerks']], ['ward'])

    def a_replaced_passphrase_ends_and_a_missing_trace_holds_rows(self):
        old, new = self.file('old', 'a thief knows this one'), self.file('new', 'nobody will guess this')
        as_ines = 'records', 'waiting', '--clerk=ines', '--clerk-passphrase-file'
        today = dict.fromkeys(('birth_date', 'registration_date'), time.strftime('%F'))
        self.must('clerk', 'add', 'ines', '--office=N1', '--new-passphrase-file', old)
        self.back_up()
        self.must('clerk', 'passphrase', 'ines', '--new-passphrase-file', new)
        for number, name, profile in ('L-2', 'Gita', self.profile), ('L-3', 'Hana', self.off):
            self.assertEqual(self.add(birth(number, name, **today)).code, 0)
            self.must('records', 'revoke', number, '--yes', profile=profile)
        self.off.with_name('records.vault.traces').unlink()
        self.fall_back()
        self.must(*RECOVER)

        for held in birth('L-4', 'Gita', **today), birth('L-3', 'Hana', **today):
            self.assertIn('needs_decision', self.add(held).out)
        self.assertIn('wrong_login', self.refusal(*as_ines, old))
        self.must('clerk', 'passphrase', 'ines', '--new-passphrase-file', new)
        self.must('clerk', 'list', profile=self.off)  # This server rejoins late, and knows of the lost change too.
        self.must(*as_ines, new)
        self.must('clerk', 'remove', 'ines')

    def only_a_loss_on_the_ledger_raises_the_alarm(self):
        self.back_up()
        self.must('records', 'suspend', 'B-1', '--yes')
        self.server.sql("UPDATE settings SET value = (SELECT value FROM backup.settings WHERE name = 'sequence') "
                        "WHERE name = 'sequence'")
        self.assertEqual(self.status('B-1'), 'suspended', 'a kill has left the transaction uncounted')
        self.fall_back()
        self.forget_position()
        self.assert_is_behind()
        self.must(*RECOVER)
        self.net.must('network', 'down', self.net.path)
        self.assertEqual([one['name'] for one in self.must('clerk', 'list', profile=self.off)['clerks']], ['ward'])


if __name__ == '__main__':
    unittest.main()
