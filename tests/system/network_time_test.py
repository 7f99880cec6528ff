"""One node's wrong clock changes no answer, because entries and quotas go by a majority's clocks."""
import datetime
import os
import signal
import time
import unittest
from unittest import mock

from lookup_test import PASSPORT_MAPPING, permit, zone
from network import FOUR_NODES, ONE_NODE, THREE_NODES, Clock, Network, freeze, symbolon, wait_until, write_births

AGENCIES = THA, PHL, UNHCR = 'THA-DOPA', 'PHL-PSA', 'UNHCR-REG'
DAY = 86_400
WITH_LEARNER = ONE_NODE + f'[[agency]]\nid = "{PHL}"\nissues = ["birth"]\nvotes = false\nclients = ["verifier", "operator"]\n'


class OwnClocks(unittest.TestCase):
    """Each node has a clock of its own."""

    def found(self, plan, *agencies):
        self.net = self.enterContext(Network(plan, up=False))
        self.own = self.enterContext(Clock(self.net.folder / 'clock'))  # of the commands
        self.clocks = {agency: Clock(self.net.folder / f'clock-{agency}') for agency in agencies}
        self.start(*agencies)

    def start(self, *agencies):
        for agency in agencies:
            with mock.patch.dict(os.environ, self.clocks[agency].env):
                self.net.start(agency)
        wait_until(lambda: all(self.net.status(agency).get('leader') and self.net.status(agency)['head_size']
                               for agency in agencies), 'a leader')

    def warnings(self, agency):
        return {warning['reason']: warning['what'] for warning in self.net.status(agency)['warnings']}

    def pass_days(self, days):
        for clock in self.own, *self.clocks.values():
            clock.set(days)

    def revoke(self, serial):
        self.net.must('records', 'revoke', f'98{serial:010}', '--yes', '--profile', self.net.profile(THA, 'registrar'))

    def publish(self, first, count=1):
        published = self.net.publish(THA, *write_births(self.net.folder, count, first))
        self.assertEqual(published.code, 0, published.out + published.err)

    def days_ahead_of_ledger(self):
        last = datetime.datetime.fromisoformat(self.net.audit().json['last_time'].replace(' UTC', 'Z'))
        return round((last.timestamp() - time.time()) / DAY, 2)


class NetworkTime(OwnClocks):
    def setUp(self):
        self.found(THREE_NODES.replace('["birth"]', '["birth", "travel_document"]'), *AGENCIES)

    def test_a_fast_leader_dates_no_entry_ahead_and_is_named(self):
        net = self.net
        self.publish(1)
        leader = net.status(THA)['leader'].removesuffix('-1')
        other = PHL if leader != PHL else UNHCR
        self.clocks[leader].set(1 / 3)
        self.publish(2)
        wait_until(lambda: 'peer_clock' in self.warnings(other) and 'clock_differs' in self.warnings(leader), 'the warnings')
        self.assertEqual(self.warnings(other), {'peer_clock': f"The clock of {leader}-1 is 8 hours ahead of the network's time."})
        self.assertEqual([symbolon('node', 'status', '--profile', net.profile(agency, 'operator')).code
                          for agency in (leader, other)], [1, 0])
        self.clocks[leader].set(0)
        self.revoke(1)
        self.assertEqual(self.days_ahead_of_ledger(), 0)
        wait_until(lambda: not self.warnings(other) and not self.warnings(leader), 'all to be well')

        self.pass_days(1)
        self.revoke(2)
        self.assertEqual(self.days_ahead_of_ledger(), 1)
        then = datetime.datetime.now(datetime.timezone.utc) + datetime.timedelta(hours=4)
        past = net.must('audit', '--profile', net.profile(THA, 'auditor'), '--number', 0, '--at', f'{then:%Y-%m-%dT%H:%MZ}')
        self.assertEqual(past['statuses'][0]['status_then'], 'revoked')

    def test_two_voters_that_restart_with_different_clocks_go_on_by_the_earlier(self):
        for agency in AGENCIES:
            self.net.kill(agency)
        self.clocks[PHL].set(30)
        self.start(THA, PHL)
        self.publish(1)
        self.assertEqual(self.days_ahead_of_ledger(), 0)
        dispute = 'is 30 days ahead of that of THA-DOPA-1, which dates new entries. No majority agrees, so either may be wrong.'
        self.assertEqual(self.warnings(THA)['peer_clock'], f'The clock of PHL-PSA-1 {dispute}')
        self.assertEqual(self.warnings(PHL)['clock_differs'], f'The clock of this machine, PHL-PSA-1, {dispute}')

    def test_a_quota_returns_each_day_after_the_issuers_node_was_fast(self):
        net, folder = self.net, self.net.folder
        passport = zone('P1234567', state='THA')
        permit(net, THA, '--budget', 'all:all:all:border:1')
        (folder / 'passports.csv').write_text(f'zone,expiry\n"{passport}",{passport[66:72]}\n')
        (folder / 'passports.toml').write_text(PASSPORT_MAPPING)
        (folder / 'passport.txt').write_text(passport)
        self.assertEqual(net.publish(THA, folder / 'passports.csv', folder / 'passports.toml').code, 0)
        self.publish(1, count=2)
        net.settle()

        def check():
            return symbolon('verify', folder / 'passport.txt', '--profile', net.profile(PHL, 'verifier')).json['reason']
        self.clocks[THA].set(300)
        self.assertEqual(check(), 'accepted')
        self.clocks[THA].set(0)
        for day in 1, 2:
            self.pass_days(day)
            self.revoke(day)  # This brings a head of the new day.
            net.settle()
            self.assertEqual([check() == 'accepted' for _ in range(2)], [True, False], f'day {day}')

    def test_a_frozen_node_is_noticed_and_its_link_comes_back(self):
        def reachable():
            return self.net.status(THA)['voters_reachable']
        wait_until(lambda: reachable() == 3, 'all links')
        frozen, = self.net.pids(PHL)
        freeze([frozen])
        problem = wait_until(lambda: [peer['problem'] for peer in self.net.status(THA)['peers'] if not peer['reachable']],
                             'the link to be given up')
        self.assertNotIn('keepalive', problem[0])
        os.kill(frozen, signal.SIGCONT)
        wait_until(lambda: reachable() == 3, 'the link to come back')


class FewVoters(OwnClocks):
    def test_a_slow_voter_backdates_nothing_while_another_of_four_is_absent(self):
        self.found(FOUR_NODES, *AGENCIES, 'KEN-CRS')
        net, record = self.net, f'98{1:010}'
        self.publish(1)
        net.must('records', 'suspend', record, '--yes', '--profile', net.profile(THA, 'registrar'))
        net.settle()
        for agency in self.clocks:
            net.kill(agency)
        self.pass_days(5)
        self.clocks[PHL].set(2)
        self.start(*AGENCIES)
        net.must('records', 'reinstate', record, '--yes', '--profile', net.profile(THA, 'registrar'))
        for agency in THA, UNHCR:
            self.assertEqual(self.warnings(agency)['peer_clock'], "The clock of PHL-PSA-1 is 3 days behind the network's time.")
            self.assertNotIn('clock_differs', self.warnings(agency))
        self.assertIn('clock_differs', self.warnings(PHL))

        self.pass_days(5)
        self.publish(2)
        then = datetime.datetime.now(datetime.timezone.utc) + datetime.timedelta(days=3)
        past = symbolon('audit', '--profile', net.profile(THA, 'auditor'), '--number', 0, '--at', f'{then:%Y-%m-%dT%H:%MZ}')
        self.assertEqual(past.json['statuses'][0]['status_then'], 'suspended')

    def test_a_learners_post_verifies_again_once_the_sole_voters_clock_is_corrected(self):
        self.found(WITH_LEARNER, THA, PHL)
        net = self.net
        self.publish(1)
        net.settle()
        paper, post = net.present(THA, f'98{1:010}', 'birth_date', '--offline'), ['--profile', net.profile(PHL, 'verifier')]

        def reasons():
            symbolon('sync', *post)
            offline = ['--offline', '--trust', f'{post[1]}.trust.json']
            return {symbolon('verify', paper, *how).json['reason'] for how in (post, offline)}
        size = net.status(THA)['head_size']
        self.clocks[THA].set(1)
        wait_until(lambda: reasons() == {'head_from_future'}, 'a head of the fast clock')
        self.clocks[THA].set(0)
        wait_until(lambda: reasons() == {'accepted'},
                   lambda: f'a head of the corrected clock: {reasons()}, {net.status(THA)}, {net.status(PHL)}')
        self.assertNotIn('wrong_clock', symbolon('doctor', *post).out)
        self.assertEqual(net.status(THA)['head_size'], size)


if __name__ == '__main__':
    unittest.main()
