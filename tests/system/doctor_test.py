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
    def setUp(self):
        self.clock = self.enterContext(Clock(self.enterContext(tempfile.NamedTemporaryFile()).name))

    def found(self, plan, **more):
        self.net = net = self.enterContext(Network(plan, **more))
        (net.folder / 'passphrase').write_text('nobody will guess this\n')
        self.registrar = ['--profile', net.profile(THA, 'registrar')]
        return net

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

    def back_up(self, name):
        self.net.must('records', 'backup', '--out', self.net.folder / name, '--backup-passphrase-file',
                      self.net.folder / 'passphrase',
                      *self.registrar)

    def test_an_office(self):
        net = self.found(ONE_NODE, up=False)
        web = open_web_port(net)
        own = net.path / THA
        self.well('registrar')
        net.publish(THA, *write_births(net.folder, 3))
        self.named('registrar', 'old_backup', 'backup', 'records backup')
        self.back_up('first')
        self.well('registrar')

        wrong = Clock(net.folder / 'wrong', days=1)
        self.assertIn('ahead', self.named('registrar', 'wrong_clock', 'clock', 'set-ntp', env=wrong.env)['what'])
        status = symbolon('node', 'status', '--profile', net.profile(THA, 'operator'), env=wrong.env)
        self.assertEqual((status.code, [warning['reason'] for warning in status.json['warnings']]), (1, ['wrong_clock']))
        wrong.set(0.5)
        shown = net.present(THA, '980000000001')
        self.assertTrue(symbolon('verify', shown, '--profile', net.profile(THA, 'verifier'),
                                 env=wrong.env).json['clock_may_be_wrong'])
        self.assertNotIn('clock_may_be_wrong', net.must('verify', shown, '--profile', net.profile(THA, 'verifier')))
        wrong.set(0)
        self.well('registrar', env=wrong.env)

        steward = ['--steward', own / 'steward' / 'steward.toml']
        net.must('member', 'lookup-keys', '--budget', 'all:birth:strict:registration:20', *steward, *self.registrar)
        self.named('registrar', 'untagged', 'lookups', 'records tag')
        look_up = ['lookup', '--issuer', THA, '--type', 'birth', '--purpose', 'registration', '--profile',
                   net.profile(THA, 'verifier'),
                   'family_name=Other', 'given_name=Given', 'birth_date=2023-01-02', 'sex=F', 'birth_country=THA',
                   'birth_subdivision=TH-10']
        self.assertTrue(symbolon(*look_up).json['issuers'][0]['incomplete'])
        net.must('records', 'tag', *self.registrar)
        self.well('registrar')
        self.assertNotIn('incomplete', symbolon(*look_up).json['issuers'][0])

        config = own / 'node' / 'node.toml'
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

        self.registrar[1].write_text(f'status_lists = "{web}/statuslists"\n' + self.registrar[1].read_text())
        net.must('signer', 'new', *self.registrar)
        net.must('signer', 'lists', *self.registrar)
        self.well('registrar')
        os.truncate(own / 'registrar' / 'signer.crt', 50)
        self.named('registrar', 'signer_certificate', 'certificates', 'signer renew')
        net.must('signer', 'renew', '--country', 'TH', *self.registrar)
        self.well('registrar')
        (own / 'node' / 'data' / 'STATUS_LIST-0').unlink()
        self.named('registrar', 'list_missing', 'status_lists', 'signer lists')
        net.must('signer', 'lists', *self.registrar)
        post = ['--trust', net.folder / 'post' / 'trust.json']
        self.named('verifier', 'no_trust', 'snapshot', 'symbolon sync', *post)
        sync = ['sync', '--profile', net.profile(THA, 'verifier'), '--out', net.folder / 'post']
        net.must(*sync)
        self.well('verifier', *post)
        for name in ('status.snapshot', 'trust.json'):
            os.truncate(net.folder / 'post' / name, 50)
            self.named('verifier', 'snapshot_refused', 'snapshot', 'symbolon sync', *post)
            net.must(*sync)
            self.well('verifier', *post)
        self.assertTrue(symbolon('doctor', '--trust', 'nope.json').json['faults'][0]['remedy'].endswith('--out .'))

        self.clock.set(8)
        self.named('registrar', 'list_expires', 'status_lists', 'signer lists')
        self.named('registrar', 'old_backup', 'backup', 'records backup')
        self.named('verifier', 'old_snapshot', 'snapshot', 'symbolon sync', *post)
        self.assertEqual([fault['reason'] for fault in symbolon('doctor', *post).json['faults']], ['old_snapshot'])
        self.well('operator')  # the ledger has the new time
        net.must('signer', 'lists', *self.registrar)
        self.back_up('second')
        net.must(*sync)
        self.well('registrar')
        self.well('verifier', *post)

        (own / 'registrar' / 'batch.key').unlink()
        self.named('registrar', 'batch_key', 'token', 'member renew-key')
        net.must('member', 'renew-key', *steward, *self.registrar)
        vault = own / 'registrar' / 'records.vault'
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
        net.must('records', 'restore', net.folder / 'second', '--backup-passphrase-file', net.folder / 'passphrase',
                 *self.registrar)
        self.well('registrar')

        self.clock.set(780)
        self.named('verifier', 'client_certificate', 'certificates', 'network renew-all')
        self.named('verifier', 'node_certificate', 'certificates', 'network renew-all')
        self.named('operator', 'clients_wait', 'certificates', 'network renew-all')
        self.assertIn('expires in 4', symbolon(*sync).err)
        wait_until(lambda: symbolon('network', 'renew-all', net.path, '--agency', THA).code == 0, 'the renewal')
        self.well('verifier')
        self.well('operator')

        wrong.set(2000)
        self.assertEqual(list(self.faults('verifier', env=wrong.env)), ['client_certificate_expired'])
        refused = symbolon(*sync, env=wrong.env)
        self.assertEqual((refused.json['error']['reason'], refused.err), ('certificate_expired', ''))

    def test_a_database_server(self):
        net, server = self.found(ONE_NODE), Postgres(self)
        net.must('records', 'migrate', '--to', server.database(), '--yes', *self.registrar)
        standby = Postgres(self, primary=server)
        self.well('registrar')
        standby.do('kill')
        self.named('registrar', 'no_writes', 'database', 'Start its standby')
        standby.do('again')
        self.well('registrar')
        server.do('kill')
        self.named('registrar', 'no_vault', 'database', 'Start the database')
        server.do('again')
        self.well('registrar')

    def test_nodes(self):
        net = self.found(RECOMMENDED)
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

        self.assertIsNone(net.replace_node('KEN-CRS')['status_lists'])
        self.well('auditor')
        self.well('operator', agency='KEN-CRS')


if __name__ == '__main__':
    unittest.main()
