"""The desk and the command say so if the task list cannot keep the bad rows of a table."""
import contextlib
import json
import sqlite3
import unittest

from desk_scans_test import Desk
from national_test import AGENCY, OFFICES, State
from network import ONE_NODE, Network, write_births


class SharedFile(State):
    def setUp(self):
        self.net = self.enterContext(Network(ONE_NODE))
        self.profile = self.net.profile(AGENCY, 'registrar')
        self.must('clerk', 'offices', self.file('offices.csv', OFFICES))

    def desk(self):
        self.must('clerk', 'add', 'sam', '--office=S1', '--new-passphrase-file', self.file('sam', 'the words of sam'))
        desk = self.enterContext(contextlib.closing(Desk(self.profile)))
        desk.log_in('sam', 'the words of sam')
        return desk

    def test_each_front_warns_if_bad_rows_were_not_kept(self):
        table, mapping = write_births(self.net.folder, 2)
        table.write_text(table.read_text().replace('2023-01-02', '2023-02-30'))
        [vault] = self.profile.parent.glob('*.vault')
        with contextlib.closing(sqlite3.connect(vault)) as database:
            database.execute("CREATE TRIGGER no_room BEFORE INSERT ON refusals BEGIN SELECT RAISE(FAIL, 'no room'); END")
        desk = self.desk()
        table_name, mapping_name = (desk.post('file/' + file.suffix[1:], file.read_bytes())['file'] for file in (table, mapping))
        request = {'file': table_name, 'mapping': mapping_name, 'skip_bad': True, 'decide': 'valid'}
        job = desk.post('call', json.dumps({'operation': 'publish', 'request': request}))
        while not job['done']:
            job = desk.post('job', json.dumps({'job': job['job'], 'seen': job['progress']}))
        self.assertEqual([(one['attested'], one['refused']) for one in job['objects']], [(1, 1)])
        self.assertIn('will not list the bad rows', job['warnings'][0])
        self.assertIn('will not list the bad rows', self.run_('publish', table, '--mapping', mapping, '--skip-bad').err)
        refusal = desk.call('publish', file=table_name, mapping=mapping_name, decide='maybe')
        self.assertIn('--decide', refusal['error']['message'])


if __name__ == '__main__':
    unittest.main()
