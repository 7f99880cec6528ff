"""Twelve years of a founded network, by the commands of the manual. All clocks move on in steps of 60 days."""
import pathlib
import shutil
import tempfile
import unittest

from network import Clock, kill, long_test, running_nodes, symbolon, wait_until, write_births
from web_test import free_port

STEP, YEAR = 60, 365


@long_test
class TwelveYears(unittest.TestCase):
    def must(self, *arguments, **keywords):
        done = symbolon(*arguments, **keywords)
        self.assertEqual(done.code, 0, f'day {self.clock.days}: {arguments}\n{done.out}{done.err}')
        return done.json

    def net(self, state):
        return self.folder / state

    def profile(self, state, role):
        return ['--profile', self.net(state) / state / role / 'client.toml']

    def prepare(self, state):
        self.must('network', 'prepare', '--agency', state, '--name', state, '--issues', 'birth', '--address',
                  f'127.0.0.1:{free_port()}',
                  '--out', self.net(state))
        return self.net(state) / f'{state}.founder'

    def signed(self, proposal, states):
        copies = [shutil.copy(proposal, self.net(state) / 'received.proposal') for state in states]
        for state, copy in zip(states, copies):
            self.must('member', 'sign', copy, '--yes', '--steward', self.net(state) / state / 'steward' / 'steward.toml')
        return copies

    def decide(self, *change):
        self.must('member', 'propose', *change, '--out', self.folder / 'proposal', *self.profile('THA-DOPA', 'operator'))
        self.must('member', 'submit', *self.signed(self.folder / 'proposal', self.states), *self.profile('THA-DOPA', 'operator'))

    def faults(self, profile, **keywords):
        return [fault['reason'] for fault in symbolon('doctor', *profile, **keywords).json['faults']]

    def found(self):
        self.states = ['THA-DOPA', 'BGD-ORG', 'PHL-PSA', 'VNM-XNC']
        genesis = self.folder / 'genesis'
        self.must('network', 'found', *map(self.prepare, self.states), '--origin', 'years.example', '--out', genesis)
        for state in self.states:
            self.must('network', 'join', self.net(state), '--genesis', genesis, '--yes')
            self.must('network', 'up', self.net(state))
        wait_until(lambda: not self.faults(self.profile('THA-DOPA', 'operator')), 'all nodes')
        self.must('member', 'submit', *self.signed(self.net('THA-DOPA') / 'THA-DOPA.first.proposal', self.states),
                  *self.profile('THA-DOPA', 'operator'))
        request = self.must('client', 'request', '--agency', 'PHL-PSA', '--role', 'verifier', '--name', 'port', '--genesis',
                            genesis,
                            '--out', self.folder / 'post')['request']
        self.must('client', 'add', self.net('PHL-PSA'), request, '--agency', 'PHL-PSA', '--role', 'verifier')
        shutil.copy(self.net('PHL-PSA') / 'PHL-PSA' / 'clients' / 'certificates' / 'port.crt', self.folder / 'post' / 'tls.crt')

    def paper(self, number):
        """The code of a new record's printed certificate."""
        csv, mapping = write_births(self.folder, 1, number)
        registrar = self.profile('THA-DOPA', 'registrar')
        self.must('publish', csv, '--mapping', mapping, *registrar)
        self.must('records', 'export', f'98{number:010}', '--out', self.folder / 'credential', *registrar)
        self.must('present', self.folder / 'credential', '--disclose', 'birth_date', '--offline',
                  '--out', self.folder / f'{number}.code', *registrar)
        return self.folder / f'{number}.code'

    def replace_node(self):
        kill([pid for pid, config in running_nodes().items() if config.is_relative_to(self.net('THA-DOPA'))])
        shutil.rmtree(self.net('THA-DOPA') / 'THA-DOPA' / 'node' / 'data')
        command = ['network', 'replace-node', self.net('THA-DOPA'), '--agency', 'THA-DOPA']
        self.must(*command, '--signed', *self.signed(symbolon(*command).json['proposal'], self.states[1:3]))

    def join(self):
        proposal = self.folder / 'ken.proposal'
        self.must('member', 'propose', 'admit', self.prepare('KEN-CRS'), '--out', proposal, *self.profile('THA-DOPA', 'operator'))
        self.must('network', 'join', self.net('KEN-CRS'), '--genesis', self.folder / 'genesis', '--proposal', proposal, '--yes')
        self.must('network', 'up', self.net('KEN-CRS'))
        self.states.append('KEN-CRS')
        self.must('member', 'submit', *self.signed(proposal, self.states), *self.profile('THA-DOPA', 'operator'))

    def leave(self):
        self.decide('remove', 'VNM-XNC-1')
        self.decide('remove-agency', 'VNM-XNC')
        self.states.remove('VNM-XNC')
        self.must('network', 'down', self.net('VNM-XNC'))
        refused = symbolon('member', 'list', *self.profile('VNM-XNC', 'verifier'))
        self.assertIn('the stewards have removed it', refused.json['error']['message'])

    def wrong_clock(self):
        wrong = Clock(self.folder / 'wrong', self.clock.days + 1)
        registrar = self.profile('THA-DOPA', 'registrar')
        csv, mapping = write_births(self.folder, 1, 100)
        self.assertEqual(symbolon('publish', csv, '--mapping', mapping, *registrar, env=wrong.env).json['error']['reason'],
                         'wrong_clock')
        self.assertIn('wrong_clock', self.faults(registrar, env=wrong.env))
        # A node with that clock harms nobody, and its operator is told.
        self.must('network', 'down', self.net('BGD-ORG'))
        self.must('network', 'up', self.net('BGD-ORG'), env=wrong.env)
        wait_until(lambda: 'clock_differs' in self.faults(self.profile('BGD-ORG', 'operator')), 'the warning')
        self.must('verify', self.paper(100), *self.post)
        self.must('network', 'down', self.net('BGD-ORG'))
        self.must('network', 'up', self.net('BGD-ORG'))

    def power_cut(self):
        """Open connections outlast their certificates, so only a restart shows that the new ones work."""
        kill([pid for pid, config in running_nodes().items() if config.is_relative_to(self.folder)])
        for state in self.states:
            self.must('network', 'up', self.net(state))

    def test_the_first_certificates_keep_their_verdicts(self):
        self.folder = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory())).resolve()
        self.addCleanup(lambda: kill([pid for pid, config in running_nodes().items() if config.is_relative_to(self.folder)]))
        self.clock = self.enterContext(Clock(self.folder / 'clock'))
        self.post = ['--profile', self.folder / 'post' / 'client.toml']
        self.found()
        valid, revoked = self.paper(1), self.paper(2)
        self.must('records', 'revoke', '980000000002', '--yes', *self.profile('THA-DOPA', 'registrar'))
        events = {3: self.replace_node, 5: self.join, 7: self.wrong_clock, 9: self.leave}
        renewed = 0
        for day in range(STEP, 12 * YEAR + STEP, STEP):
            self.clock.set(day)
            for state in self.states:
                wait_until(lambda s=state: symbolon('network', 'renew-all', self.net(s), '--agency', s).code == 0,
                           f'{state} on day {day}')
            renewed += symbolon('sync', *self.post).err.count('is renewed')
            if day % YEAR < STEP:
                self.power_cut()
                wait_until(lambda: not self.faults(self.profile('THA-DOPA', 'operator')),
                           lambda: self.faults(self.profile('THA-DOPA', 'operator')))
                events.get(day // YEAR, lambda: None)()
                self.must('verify', self.paper(10 + day // YEAR), '--linearizable', *self.post)
        self.assertGreaterEqual(renewed, 5)
        self.must('sync', *self.post, '--out', self.folder / 'offline')
        for how in (self.post, ['--offline', '--trust', self.folder / 'offline' / 'trust.json']):
            self.must('verify', valid, *how)
            self.assertEqual(symbolon('verify', revoked, *how).json['reason'], 'revoked')
        self.assertIsNone(self.must('audit', *self.profile('KEN-CRS', 'auditor'))['missing'])


if __name__ == '__main__':
    unittest.main()
