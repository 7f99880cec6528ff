"""Each fault is planted, `doctor` names it, and its advice mends it."""
import contextlib
import os
import shutil
import sqlite3
import tempfile
import unittest

from network import ONE_NODE, RECOMMENDED, Clock, Network, symbolon, wait_until, write_births
from postgres import Postgres
from web_test import open_web_port

THA = 'THA-DOPA'


class Doctor(unittest.TestCase):
    @classmethod
    def found(cls, enter, plan, **more):
        """`enter` is enterContext for a network of one case, and enterClassContext for one that the cases share."""
        cls.clock = enter(Clock(enter(tempfile.NamedTemporaryFile()).name))
        cls.net = net = enter(Network(plan, **more))
        (net.folder / 'passphrase').write_text('nobody will guess this\n')
        cls.passphrase = ['--backup-passphrase-file', net.folder / 'passphrase']
        cls.registrar, cls.verifier = (['--profile', net.profile(THA, role)] for role in ('registrar', 'verifier'))
        cls.own = net.path / THA
        cls.steward = ['--steward', cls.own / 'steward' / 'steward.toml']
        cls.sync = ['sync', *cls.verifier, '--out', net.folder / 'post']
        cls.post = ['--trust', net.folder / 'post' / 'trust.json']
        return net

    @classmethod
    def back_up(cls, name):
        cls.backup = cls.net.folder / name
        cls.net.must('records', 'backup', '--out', cls.backup, *cls.passphrase, *cls.registrar)

    def faults(self, role, *more, agency=THA, **keywords):
        said = symbolon('doctor', '--profile', self.net.profile(agency, role), *more, **keywords)
        self.assertEqual((said.code, said.json['ok']), (1, False) if said.json['faults'] else (0, True), said.out)
        return {fault['reason']: fault for fault in said.json['faults']}

    def named(self, role, reason, topic, advice, *more, **keywords):
        fault = wait_until(lambda: self.faults(role, *more, **keywords).get(reason),
                           lambda: f'{reason} in {self.faults(role, *more, **keywords)}')
        self.assertEqual(fault['topic'], topic)
        self.assertIn(advice, fault['remedy'])
        return fault

    def well(self, role, *more, **keywords):
        wait_until(lambda: not self.faults(role, *more, **keywords), lambda: self.faults(role, *more, **keywords))


class Office(Doctor):
    """The cases share one office, and mend what they break. Each also runs alone.

    Time cannot go back, so the case that lets two years pass has the last name in the alphabet.
    """

    @classmethod
    def setUpClass(cls):
        net = cls.found(cls.enterClassContext, ONE_NODE, up=False)
        web = open_web_port(net)
        # The faults of a new office cannot be planted again, so they are checked while it is set up.
        cls().check_the_first_records_need_a_backup()
        cls().check_earlier_records_need_tags()
        cls.registrar[1].write_text(f'status_lists = "{web}/statuslists"\n' + cls.registrar[1].read_text())
        net.must('signer', 'new', *cls.registrar)
        net.must('signer', 'lists', *cls.registrar)

    def check_the_first_records_need_a_backup(self):
        self.well('registrar')
        self.net.publish(THA, *write_births(self.net.folder, 3))
        self.named('registrar', 'old_backup', 'backup', 'records backup')
        self.back_up('first')
        self.well('registrar')

    def check_earlier_records_need_tags(self):
        self.net.must('member', 'lookup-keys', '--budget', 'all:birth:strict:registration:20', *self.steward, *self.registrar)
        self.named('registrar', 'untagged', 'lookups', 'records tag')
        look_up = ['lookup', '--issuer', THA, '--type', 'birth', '--purpose', 'registration', *self.verifier, 'family_name=Other',
                   'given_name=Given', 'birth_date=2023-01-02', 'sex=F', 'birth_country=THA', 'birth_subdivision=TH-10']
        self.assertTrue(symbolon(*look_up).json['issuers'][0]['incomplete'])
        self.net.must('records', 'tag', *self.registrar)
        self.well('registrar')
        self.assertNotIn('incomplete', symbolon(*look_up).json['issuers'][0])

    def test_a_wrong_clock(self):
        wrong = Clock(self.net.folder / 'wrong', days=self.clock.days + 1)
        self.assertIn('ahead', self.named('registrar', 'wrong_clock', 'clock', 'set-ntp', env=wrong.env)['what'])
        status = symbolon('node', 'status', '--profile', self.net.profile(THA, 'operator'), env=wrong.env)
        self.assertEqual((status.code, [warning['reason'] for warning in status.json['warnings']]), (1, ['wrong_clock']))
        wrong.set(self.clock.days + 0.5)
        shown = self.net.present(THA, '980000000001')
        self.assertTrue(symbolon('verify', shown, *self.verifier, env=wrong.env).json['clock_may_be_wrong'])
        self.assertNotIn('clock_may_be_wrong', self.net.must('verify', shown, *self.verifier))
        wrong.set(self.clock.days)
        self.well('registrar', env=wrong.env)

    def test_a_node_that_is_down_and_returns_without_its_lookup_seed(self):
        net, config = self.net, self.own / 'node' / 'node.toml'
        whole = config.read_text()
        config.write_text(whole.replace('[lookup]\nseed = "lookup.seed"\n', ''))
        net.kill(THA)
        self.named('verifier', 'no_node', 'nodes', 'network up')
        net.must('network', 'up', net.path)
        for role in ('verifier', 'operator'):
            self.named(role, 'no_lookups', 'lookups', 'lookup.seed')
        config.write_text(whole)
        net.kill(THA)
        net.must('network', 'up', net.path)
        self.well('operator')

    def test_a_damaged_signer_certificate(self):
        os.truncate(self.own / 'registrar' / 'signer.crt', 50)
        self.named('registrar', 'signer_certificate', 'certificates', 'signer renew')
        self.net.must('signer', 'renew', '--country', 'TH', *self.registrar)
        self.well('registrar')

    def test_a_status_list_that_the_node_has_lost(self):
        (self.own / 'node' / 'data' / 'STATUS_LIST-0').unlink()
        self.named('registrar', 'list_missing', 'status_lists', 'signer lists')
        self.net.must('signer', 'lists', *self.registrar)
        self.well('registrar')

    def test_an_offline_post_with_missing_or_damaged_files(self):
        shutil.rmtree(self.net.folder / 'post', ignore_errors=True)
        self.named('verifier', 'no_trust', 'snapshot', 'symbolon sync', *self.post)
        self.net.must(*self.sync)
        self.well('verifier', *self.post)
        for name in ('status.snapshot', 'trust.json'):
            os.truncate(self.net.folder / 'post' / name, 50)
            self.named('verifier', 'snapshot_refused', 'snapshot', 'symbolon sync', *self.post)
            self.net.must(*self.sync)
            self.well('verifier', *self.post)
        self.assertTrue(symbolon('doctor', '--trust', 'nope.json').json['faults'][0]['remedy'].endswith('--out .'))

    def test_a_week_without_upkeep(self):
        self.net.must(*self.sync)
        self.clock.set(8)
        self.named('registrar', 'list_expires', 'status_lists', 'signer lists')
        self.named('registrar', 'old_backup', 'backup', 'records backup')
        self.named('verifier', 'old_snapshot', 'snapshot', 'symbolon sync', *self.post)
        self.assertEqual([fault['reason'] for fault in symbolon('doctor', *self.post).json['faults']], ['old_snapshot'])
        self.well('operator')  # the ledger has the new time
        self.net.must('signer', 'lists', *self.registrar)
        self.back_up('second')
        self.net.must(*self.sync)
        self.well('registrar')
        self.well('verifier', *self.post)

    def test_a_lost_batch_key(self):
        (self.own / 'registrar' / 'batch.key').unlink()
        self.named('registrar', 'batch_key', 'token', 'member renew-key')
        self.net.must('member', 'renew-key', *self.steward, *self.registrar)
        self.well('registrar')

    def test_a_damaged_vault(self):
        net, vault = self.net, self.own / 'registrar' / 'records.vault'
        self.back_up('before-damage')
        with contextlib.closing(sqlite3.connect(vault)) as database:
            page, size = database.execute("SELECT rootpage, page_size FROM sqlite_master, pragma_page_size "
                                          "WHERE name = 'records'").fetchone()
        with open(vault, 'r+b') as file:
            file.seek((page - 1) * size)
            file.write(b'\xff' * size)
        self.named('registrar', 'vault_damaged', 'database', 'move that one file away, and run: symbolon records restore')
        vault.rename(net.folder / 'damaged')
        self.named('registrar', 'no_vault', 'database', 'records restore', '--prometheus', net.folder / 'doctor.prom')
        self.assertIn('_fault{agency="THA-DOPA",role="registrar",topic="database",reason="no_vault",urgent="true"} 1',
                      (net.folder / 'doctor.prom').read_text())
        net.must('records', 'restore', self.backup, *self.passphrase, *self.registrar)
        self.well('registrar')

    def test_an_expired_client_certificate(self):
        wrong = Clock(self.net.folder / 'wrong', days=2000)
        self.assertEqual(list(self.faults('verifier', env=wrong.env)), ['client_certificate_expired'])
        self.assertNotIn('nodes', symbolon('doctor', *self.verifier, env=wrong.env).json['topics'])
        refused = symbolon(*self.sync, env=wrong.env)
        self.assertEqual((refused.json['error']['reason'], refused.err), ('certificate_expired', ''))

    def test_two_years_without_renewals(self):
        self.clock.set(780)
        self.named('verifier', 'client_certificate', 'certificates', 'network renew-all')
        self.named('verifier', 'node_certificate', 'certificates', 'network renew-all')
        self.named('operator', 'clients_wait', 'certificates', 'network renew-all')
        self.assertIn('expires in 4', symbolon(*self.sync).err)
        wait_until(lambda: symbolon('network', 'renew-all', self.net.path, '--agency', THA).code == 0, 'the renewal')
        self.well('verifier')
        self.well('operator')


class Servers(Doctor):
    def test_a_database_server(self):
        net, server = self.found(self.enterContext, ONE_NODE), Postgres(self)
        net.must('records', 'migrate', '--to', server.database(), '--yes', *self.registrar)
        standby = Postgres(self, primary=server)
        self.well('registrar')
        standby.do('kill')
        self.named('registrar', 'standby_away', 'database', '`patronictl list`. Start its standby')
        standby.do('again')
        self.well('registrar')
        server.do('kill')
        self.named('registrar', 'database_away', 'database', '`patronictl list`. Start the database')
        server.do('again')
        self.well('registrar')

    def test_two_votes_of_one_state_draw_a_warning_but_no_fault(self):
        net = self.found(self.enterContext, RECOMMENDED.replace('KEN-CRS', 'THA-IMM'))
        self.well('auditor')
        warning, = net.must('doctor', '--profile', net.profile(THA, 'auditor'))['warnings']
        self.assertEqual(warning['reason'], 'dominant_country')
        self.assertIn('THA holds 2 of the 4 votes', warning['what'])

    def test_nodes(self):
        net = self.found(self.enterContext, RECOMMENDED)
        self.assertEqual(net.status(THA)['liars_tolerable'], 1)
        self.well('auditor')
        data = net.path / 'KEN-CRS' / 'node' / 'data'
        net.kill('KEN-CRS')
        self.named('auditor', 'node_away', 'nodes', 'network up')
        self.named('operator', 'voters_away', 'nodes', 'KEN-CRS-1')
        shutil.copytree(data, net.folder / 'copy')
        net.kill('PHL-PSA')
        self.named('auditor', 'no_quorum', 'nodes', '#no-leader')
        self.assertNotIn('replace-node', self.named('auditor', 'node_away', 'nodes', 'lost-majority.md')['remedy'])
        net.must('network', 'up', net.path)
        self.well('auditor')

        for first in range(1, 4):
            net.publish('KEN-CRS', *write_births(net.folder, 1, first))
            net.kill('KEN-CRS')
            net.must('network', 'up', net.path)
        net.kill('KEN-CRS')
        shutil.rmtree(data)
        (net.folder / 'copy').rename(data)
        net.start('KEN-CRS', '--moved')
        self.named('operator', 'old_copy', 'nodes', 'network replace-node', agency='KEN-CRS')
        self.assertEqual([warning['reason'] for warning in net.status('KEN-CRS')['warnings']], ['old_copy'])
        self.named('auditor', 'node_old_copy', 'nodes', 'network replace-node')

        # Its audits say how little they have seen.
        auditor = ['--profile', net.profile('KEN-CRS', 'auditor')]
        online = net.must('audit', *auditor, '--report', net.folder / 'report.json')
        self.assertEqual((online['agrees'], online['attestations']), (True, 0))
        self.assertGreaterEqual(online['missing']['entries'], 3)
        self.assertIn('ONLY A PART', (net.folder / 'report.txt').read_text())
        net.must('export', *auditor, '--out', net.folder / 'export')
        net.must('member', 'trust', '--profile', net.profile(THA, 'auditor'), '--out', net.folder / 'trust.json')
        offline = net.must('audit', '--bundle', net.folder / 'export', '--trust', net.folder / 'trust.json')
        self.assertEqual(offline['missing']['proved_by'], 'the trust bundle')
        self.assertIsNone(net.audit().json['missing'])
        report = net.folder / 'report.json'
        net.must('audit', *auditor, '--since', report)
        report.write_text(report.read_text().replace(online['root'], '0' * 64))
        self.assertIn('was edited', symbolon('audit', *auditor, '--since', report).out)

        self.assertIsNone(net.replace_node('KEN-CRS')['status_lists'])
        self.well('auditor')
        self.well('operator', agency='KEN-CRS')


if __name__ == '__main__':
    unittest.main()
