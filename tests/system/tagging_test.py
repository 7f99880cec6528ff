"""A register is published first and tagged afterwards, and its old papers can be checked."""
import contextlib
import http.client
import json
import os
import pty
import re
import shutil
import subprocess
import sys
import unittest

from network import BIN, ONE_NODE, ROOT, Network, start, symbolon, wait_until, write_births
from postgres import Postgres
from records_test import at_terminal

sys.path.append(str(ROOT / 'tests/service'))
from served import Served  # noqa: E402

THA = 'THA-DOPA'


def lines(row):
    return {'registration_number': f'98{row:010}', 'family_name': 'family', 'given_name': 'GIVEN',
            'birth_date': f'2023-01-{1 + row % 28:02}'}


class Tagging(unittest.TestCase):
    def setUp(self):
        self.net = net = self.enterContext(Network(ONE_NODE))
        self.profile = net.profile(THA, 'registrar')
        self.permit = ['member', 'lookup-keys', '--profile', self.profile, '--steward',
                       net.path / THA / 'steward' / 'steward.toml']
        rules = net.must(*self.permit, '--budget', 'all:all:all:registration:1000')
        self.assertNotIn('birth:certificate', rules['lookups'])
        net.must(*self.permit, '--remove', 'birth:all', '--add', 'birth:certificate', '--budget',
                 'all:birth:certificate:registration:1000')
        self.look_up = ['lookup', '--issuer', THA, '--type=birth', '--by=certificate', '--purpose=registration', '--linearizable',
                        '--profile', net.profile(THA, 'verifier')]

    def check(self, row):
        said = symbolon(*self.look_up, *(f'{name}={value}' for name, value in lines(row).items())).json
        return 'so far nobody' if said['issuers'][0].get('incomplete') else said['found']

    def test_the_newest_come_first_and_a_kill_loses_nothing(self):
        net = self.net
        net.publish(THA, *write_births(net.folder, 3000), '--tag-later', '--batch-size', 20)
        net.must('verify', net.present(THA, '980000000001'), '--profile', net.profile(THA, 'verifier'))
        table = ['--table', net.folder / 'papers.csv', '--answers', net.folder / 'answers.csv']
        table[1].write_text('\n'.join(','.join(row) for row in (lines(1), lines(1).values(), lines(4000).values())))
        self.assertEqual(net.must(*self.look_up, *table)['not_searchable'], 2)
        with start('records', 'tag', '--profile', self.profile) as tagging:
            wait_until(lambda: self.check(3000) == 'one', 'the newest')
            tagging.kill()
        if (again := net.records(THA, 'tag').json)['tagged'] > 0:  # else the first was faster than this test
            self.assertEqual((again['tagged'] % 20, again['tagged'] + again['before']), (0, 3000))
        self.assertLess(again['tagged'], 3000)
        self.assertEqual([self.check(1), self.check(4000)], ['one', 'nobody'])
        net.must(*self.look_up, *table)
        self.assertEqual([line.split(',')[1] for line in table[3].read_text().splitlines()[1:]], ['one', 'nobody'])

    def test_a_service_tags_in_the_background(self):
        self.profile.write_text('tag_later = true\n' + self.profile.read_text())
        self.net.publish(THA, *write_births(self.net.folder, 10))
        self.assertEqual(self.check(1), 'so far nobody')
        served = Served(self.profile)
        self.addCleanup(served.end)
        self.net.publish(THA, *write_births(self.net.folder, 10, first=11))
        wait_until(lambda: [self.check(1), self.check(11), self.check(21)] == ['one', 'one', 'nobody'], 'the tags')
        self.net.records(THA, 'revoke', '980000000001', '--yes')
        asked = {'issuers': [THA], 'recordType': 'birth', 'by': ['certificate'], 'purpose': 'registration',
                 'attributes': lines(1)}
        reply = served.call('look-up', asked)
        self.assertEqual((reply['found'], reply['issuers'][0]['confirmed']), ('not_valid', list(lines(1))))

    def test_a_passphrase_typed_for_the_tagging_does_not_unlock_the_pages(self):
        self.profile.write_text('tag_later = true\n' + self.profile.read_text())
        self.net.publish(THA, *write_births(self.net.folder, 10))
        (words := self.net.folder / 'words').write_text('the words of the vault\n')
        self.net.must('records', 'passphrase', '--new-passphrase-file', words, '--profile', self.profile)
        person, terminal = pty.openpty()
        self.addCleanup(os.close, person)
        desk = self.enterContext(subprocess.Popen([BIN / 'symbolon', 'desk', '--no-browser', '--profile', self.profile],
                                                  stdin=terminal, stdout=terminal, stderr=terminal, start_new_session=True))
        self.addCleanup(desk.kill)
        os.close(terminal)

        def read_until(pattern, said=b''):
            return re.search(pattern, said.decode(errors='ignore')) or read_until(pattern, said + os.read(person, 4096))

        def post(path, **body):
            with contextlib.closing(http.client.HTTPConnection(host)) as connection:
                connection.request('POST', '/api/' + path, json.dumps(body), {'Authorization': f'Bearer {key}'})
                return json.load(connection.getresponse())

        read_until('Passphrase of the vault')
        os.write(person, words.read_bytes())
        host, key = read_until(r'http://([^/]+)/#(\w+)\W').groups()
        wait_until(lambda: self.check(1) == 'one', 'the tags')
        job = post('call', operation='records find', request={'words': ['980000000001']})
        while not job['done']:
            job = post('job', job=job['job'])
        self.assertEqual(job['objects'][0]['error']['reason'], 'passphrase_needed')

    def test_servers_share_the_work(self):
        net = self.net
        net.publish(THA, *write_births(net.folder, 4000), '--tag-later', '--batch-size', 40)
        net.must('records', 'migrate', '--to', Postgres(self).database(), '--yes', '--profile', self.profile)
        second = shutil.copytree(self.profile.parent, self.profile.parent.with_name('second')) / self.profile.name
        with start('records', 'tag', '--profile', second) as other:
            own = net.must('records', 'tag', '--profile', self.profile)['tagged']
            self.assertIn(f'"tagged":{4000 - own},'.encode(), other.communicate()[0])
        self.assertTrue(0 < own < 4000, own)
        self.assertEqual([self.check(1), self.check(4000), self.check(4001)], ['one', 'one', 'nobody'])


class OpenQuotas(unittest.TestCase):
    def test_a_person_is_asked_and_a_job_is_warned_before_deaths_are_open_to_all(self):
        with Network(ONE_NODE.replace('["birth"]', '["birth", "death"]')) as net:
            registrar = '--profile', net.profile('THA-DOPA', 'registrar')
            permit = 'member', 'lookup-keys', '--steward', net.path / 'THA-DOPA/steward/steward.toml', *registrar, '--budget'

            def doctor():
                done = symbolon('doctor', *registrar)
                return done.code, 'open_quota' in [one['reason'] for one in done.json['warnings']]

            def asked(answer, *arguments):
                code, seen = at_terminal(answer, *permit, *arguments)
                return code, 'warning: A quota lets every agency' in seen, 'Type yes' in seen

            self.assertEqual(asked('no', 'all:all:all:border:500'), (2, True, True))
            well, is_open = doctor()
            self.assertFalse(is_open)
            self.assertEqual(asked('yes', 'all:all:all:border:500'), (0, True, True))
            self.assertEqual(doctor(), (well, True))
            self.assertEqual(asked('no', 'all:all:all:border:600'), (0, True, False))
            self.assertEqual(asked('no', 'all:all:all:border:0', '--budget', 'all:birth:all:border:9'), (0, False, False))
            self.assertEqual(asked('no', 'all:death:all:visa:5', '--yes'), (0, True, False))
            self.assertEqual([one['reason'] for one in net.must(*permit, 'all:death:all:school:5')['warnings']], ['open_quota'])


if __name__ == '__main__':
    unittest.main()
