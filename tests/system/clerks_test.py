"""Clerks who share a vault: the log of what they do, a second clerk's approval, and what the desk lets each of them see."""
import contextlib
import http.client
import json
import pathlib
import sqlite3
import unittest
import urllib.parse

from network import ONE_NODE, Network, start, symbolon, write_births

ISSUER = 'THA-DOPA'


def number(row):
    return f'98{row:010}'


class Clerks(unittest.TestCase):
    def setUp(self):
        self.net = Network(ONE_NODE)
        self.net.__enter__()
        self.addCleanup(self.net.__exit__)
        self.profile = self.net.profile(ISSUER, 'registrar')
        for name, role in ('ana', 'clerk'), ('ben', 'clerk'), ('eva', 'auditor'):
            (self.net.folder / name).write_text(f'the words of {name}\n')
            self.do(None, 'clerk', 'add', name, '--role', role, '--new-passphrase-file', self.net.folder / name)
        self.csv, self.mapping = write_births(self.net.folder, 6)
        self.do('ana', 'publish', self.csv, '--mapping', self.mapping)

    def run_as(self, clerk, *arguments):
        login = ['--clerk', clerk, '--clerk-passphrase-file', self.net.folder / clerk] if clerk else []
        return symbolon(*arguments, '--profile', self.profile, *login)

    def do(self, clerk, *arguments):
        done = self.run_as(clerk, *arguments)
        self.assertEqual(done.code, 0, done.out + done.err)
        return done.json

    def refusal(self, clerk, *arguments):
        return self.run_as(clerk, *arguments).json.get('error', {}).get('reason')

    def show(self, row):
        return self.do(None, 'records', 'show', number(row))

    def lines(self, *fields, act):
        return [tuple(line[field] for field in fields) for line in self.do(None, 'log', 'show', '--act', act)['lines']]

    def requests(self):
        return self.do(None, 'clerk', 'requests')['requests']

    def test_undoing_a_table_needs_the_approval_of_its_acts(self):
        self.do(None, 'clerk', 'rule', 'revoke', '--above', 5)
        self.assertEqual(self.refusal('ana', 'records', 'undo', 1, '--yes'), 'approval_needed')
        self.assertEqual(self.show(1)['status'], 'valid')
        self.do('ben', 'clerk', 'approve', self.requests()[0]['request'], '--yes')
        self.assertEqual(self.do('ana', 'records', 'undo', 1, '--yes')['revoked'], 6)
        self.assertEqual(self.lines('actor', 'approver', act='undo'), [('ana', 'ben')])

    def test_no_command_gets_past_a_rule_or_the_log(self):
        self.do(None, 'clerk', 'rule', 'revoke', '--above', 1)
        for act in 'publish', 'print', 'export', 'correct':
            self.do(None, 'clerk', 'rule', act)
        revoke = 'records', 'revoke', number(1), number(2), '--yes', '--reason', 'twins, by mistake', '--ground', 'error'
        self.assertEqual(self.refusal('ana', *revoke), 'approval_needed')
        self.assertEqual(self.show(1)['status'], 'valid')
        (asked,) = self.requests()
        self.assertEqual({record['number'] for record in asked['records']}, {number(1), number(2)})
        self.assertEqual(self.refusal('ana', 'clerk', 'approve', asked['request'], '--yes'), 'own_request')
        self.assertEqual(self.refusal('eva', 'clerk', 'approve', asked['request'], '--yes'), 'auditor_only_reads')
        self.do('ben', 'clerk', 'approve', asked['request'], '--yes')
        self.assertEqual([self.show(row)['status'] for row in (1, 2, 3)], ['revoked', 'revoked', 'valid'])
        self.do(None, 'status', 'set', 'revoked', self.show(3)['attestation_number'])
        self.assertEqual(self.lines('actor_kind', 'count', 'reason', 'approver', act='revoke'),
                         [('clerk', 2, 'twins, by mistake', 'ben'), ('system_user', 1, '', '')])

        out = self.net.folder / 'out.pdf'
        longer, _ = write_births(self.net.folder, 8)
        publish = 'publish', longer, '--mapping', self.mapping
        for command in (('status', 'set', 'revoked', self.show(4)['attestation_number']),
                        ('records', 'erase', number(4), '--yes'),
                        ('records', 'certificate', number(4), '--out', out),
                        ('records', 'export', number(4), '--out', f'{out}.json'),
                        ('records', 'correct', number(4), '--set', 'birth_place=Trat', '--yes'), publish):
            self.assertEqual(self.refusal(None, *command), 'login_needed', command)
        self.assertEqual(list(self.net.folder.glob('out.*')), [])

        self.assertEqual(self.refusal('ana', *publish), 'approval_needed')
        self.do('ben', 'clerk', 'approve', self.requests()[0]['request'], '--yes')
        write_births(self.net.folder, 9)
        self.assertEqual(self.refusal('ana', *publish), 'approval_needed')
        write_births(self.net.folder, 8)
        self.assertEqual(self.do('ana', *publish)['attested'], 2)
        self.assertEqual(self.lines('actor', 'records', 'approver', act='publish'), [('ana', '1-6', ''), ('ana', '7-8', 'ben')])

        before, after = self.net.folder / 'before.jsonl', self.net.folder / 'after.jsonl'
        self.do('eva', 'log', 'export', '--out', before)
        self.assertIn('twins', before.read_text())
        self.assertNotIn(number(1), before.read_text())
        self.do('ben', 'records', 'erase', number(1), '--yes')
        self.do('eva', 'log', 'export', '--out', after)
        self.assertNotIn('twins', after.read_text())
        self.assertEqual(symbolon('log', 'check', after, '--since', before).code, 0)
        self.assertEqual(symbolon('log', 'check', before, '--since', after).code, 1)

        write_births(self.net.folder, 111)
        self.assertEqual(self.refusal('ana', *publish), 'approval_needed')
        self.assertEqual(self.requests()[-1]['more_records'], 3)

    def test_a_vault_with_a_reason_is_closed_to_a_release_without_the_log(self):
        def vault_format():
            with contextlib.closing(sqlite3.connect(self.profile.with_name('records.vault'))) as vault:
                return vault.execute('PRAGMA user_version').fetchone()[0]
        self.do(None, 'log', 'export', '--out', first := self.net.folder / 'first.jsonl')
        office = self.net.must('network', 'add-office', self.net.path, '--agency', ISSUER, '--name', 'B')
        self.profile = pathlib.Path(office['profile'])
        self.do(None, 'publish', self.csv, '--mapping', self.mapping)
        self.assertEqual(vault_format(), 1)
        self.do(None, 'records', 'suspend', number(1), '--reason', 'twins', '--yes')
        self.assertEqual(vault_format(), 2)

        self.do(None, 'log', 'export', '--out', second := self.net.folder / 'second.jsonl')
        self.assertIn('two different vaults', symbolon('log', 'check', second, '--since', first).out)

    def test_a_suspended_record_stays_suspended_in_each_new_version(self):
        self.do(None, 'records', 'suspend', number(1), '--yes')
        self.assertEqual(self.do(None, 'records', 'reissue', number(1), '--yes')['status'], 'suspended')
        self.assertEqual(self.show(1)['status'], 'suspended')
        self.csv.write_text(self.csv.read_text().replace('2023-01-02', '2023-01-22').replace('2023-01-03', '2023-01-23'))
        done = self.do(None, 'publish', self.csv, '--mapping', self.mapping, '--correct', '--yes')
        self.assertEqual((done['corrected'], done['still_suspended']), (2, 1))
        self.assertEqual([self.show(row)['status'] for row in (1, 2)], ['suspended', 'valid'])
        self.do(None, 'records', 'correct', number(1), '--set', 'birth_place=Trat', '--yes')
        self.assertEqual(self.show(1)['status'], 'suspended')
        self.do(None, 'records', 'reinstate', number(1), '--yes')
        self.assertEqual(self.show(1)['status'], 'valid')

    def test_the_desk_knows_who_asks(self):
        desk = start('desk', '--no-browser', '--profile', self.profile)
        self.addCleanup(desk.communicate)
        self.addCleanup(desk.terminate)
        address = urllib.parse.urlsplit(json.loads(desk.stdout.readline())['address'])

        def post(token, path, **body):
            connection = http.client.HTTPConnection(address.netloc)
            connection.request('POST', '/api/' + path, json.dumps(body), {'Authorization': f'Bearer {address.fragment}.{token}'})
            answer = connection.getresponse()
            said = answer.status, json.load(answer)
            connection.close()
            return said

        ana, ben, eva = (post('', 'login', name=name, passphrase=f'the words of {name}')[1]['token']
                         for name in ('ana', 'ben', 'eva'))
        request = {'words': [number(1)], 'out': 'mine.json'}
        export = {'operation': 'records export', 'request': request}
        self.assertEqual([post(token, 'call', **export)[0] for token in ('', 'f' * 64, eva)], [403, 403, 403])
        self.assertEqual(post(ana, 'call', **export | {'request': request | {'clerk': 'ben'}})[0], 400)
        self.assertEqual(post(ana, 'call', operation='log show')[0], 403)
        job = post(ana, 'call', **export)[1]
        while not job['done']:
            job = post(ana, 'job', job=job['job'])[1]
        self.assertEqual(self.lines('actor', act='export'), [('ana',)])
        self.assertEqual([post(token, 'read', file='mine.json')[0] for token in (ana, ben)], [200, 404])
        self.assertEqual((post(ben, 'job', job=job['job'])[0], post(ben, 'jobs')[1]), (404, []))
        self.do(None, 'clerk', 'remove', 'ana')
        post(ben, 'logout')
        self.assertEqual([post(token, 'jobs')[0] for token in (ana, ben, eva)], [403, 403, 200])


if __name__ == '__main__':
    unittest.main()
