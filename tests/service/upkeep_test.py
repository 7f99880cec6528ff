"""A desk or a service goes on running while its vault is busy, lost or restored."""
import fcntl
import json
import os
import unittest
from concurrent.futures import ThreadPoolExecutor

from desk_scans_test import Desk
from network import ONE_NODE, Network, write_births
from served import Served

AGENCY, FIRST, PASSPHRASE = 'THA-DOPA', '980000000001', 'a long passphrase for the tests'


class Upkeep(unittest.TestCase):
    def setUp(self):
        self.net = self.enterContext(Network(ONE_NODE))
        self.profile = self.net.profile(AGENCY, 'registrar')
        self.vault, self.secret = self.profile.with_name('records.vault'), self.net.folder / 'passphrase'
        self.secret.write_text(PASSPHRASE)
        self.assertEqual(self.net.publish(AGENCY, *write_births(self.net.folder, 1)).code, 0)

    def must(self, *words):
        return self.net.must(*words, '--profile', self.profile)

    def desk(self, *more):
        desk = Desk(self.profile, *more)
        self.addCleanup(desk.close)
        return desk

    def test_changes_that_wait_for_the_turn_stop_no_login_search_or_scan(self):
        code = self.net.present(AGENCY, FIRST).read_bytes()
        self.must('clerk', 'add', 'ana', '--new-passphrase-file', self.secret)
        desk = self.desk()
        desk.log_in('ana', PASSPHRASE)
        turn = os.open(self.profile.parent, os.O_RDONLY)
        self.addCleanup(os.close, turn)
        fcntl.flock(turn, fcntl.LOCK_EX)
        send = json.dumps({'operation': 'records waiting', 'request': {'send': True}})
        with ThreadPoolExecutor(12) as pages:
            jobs = list(pages.map(lambda _: desk.post('call', send), range(36)))
        self.assertEqual([job.get('done', job) for job in jobs], [False] * 36)
        desk.log_in('ana', PASSPHRASE)
        self.assertEqual(len(desk.call('records find', words=[FIRST])['records']), 1)
        self.assertEqual(desk.scan(code)[0], 'accepted')

    def test_a_service_follows_a_restore(self):
        backup = self.net.folder / 'backup', '--backup-passphrase-file', self.secret
        self.must('records', 'backup', '--out', *backup)
        served = Served(self.profile)
        self.addCleanup(served.end)
        record = {'attestationNumber': 0}
        served.call('reinstate', record)
        self.vault.rename(self.net.folder / 'damaged')
        self.must('records', 'restore', *backup)
        served.call('suspend', record)
        self.assertEqual(len(self.must('log', 'show', '--act', 'suspend')['lines']), 1)
        self.must('records', 'erase', FIRST, '--yes')
        self.assertEqual(served.error('certificate', {**record, 'certificate': {'withoutPdf': True}})[1], 'revoked')

    def test_an_unlocked_desk_makes_no_vault_in_place_of_a_lost_one(self):
        desk = self.desk('--passphrase-file', self.secret)
        self.vault.rename(self.net.folder / 'damaged')
        files = write_births(self.net.folder, 1)
        table, mapping = (desk.post(f'file/{file.suffix[1:]}', file.read_bytes())['file'] for file in files)
        self.assertIn('there is no vault', desk.call('publish', file=table, mapping=mapping, yes=True)['error']['message'])
        self.assertFalse(self.vault.exists())


if __name__ == '__main__':
    unittest.main()
