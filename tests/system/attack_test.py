"""One member's node lies to the others, with its real keys (attacker/), also as the leader that they have elected. When it is
silent again, nobody is the worse for it: no process has ended, and whoever publishes, verifies or audits notices nothing. One
network for each class; each test also runs alone.

The suite has each kind of lie once: forgeries, rubbish, false entries, dropped transactions, double votes and two histories. It waits
as long as it takes. scripts/long-tests has all lies, also those that the others bear for a minute. It limits the time until the network
goes on, so it needs an idle machine."""
import pathlib
import sys
import tempfile
import time
import unittest

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parent / 'nemesis'))

import bed as beds  # noqa: E402
from lying import is_elected, leader, silence, start_lying  # noqa: E402
from network import LONG, WAIT, decide, long_test, symbolon, wait_until, write_births  # noqa: E402

AGENCIES = [(agency, 'birth') for agency, _ in beds.AGENCIES]
# Ten election timeouts are enough, but for a machine that has other work.
GOES_ON_WITHIN = 30 * beds.ELECTION_TIMEOUT
NO_HEADS_WITHIN = 120 * beds.ELECTION_TIMEOUT
ASKS_ANOTHER = ': asking '  # says a client whose node does not answer


class Attacks(unittest.TestCase):
    members = 0
    liars = 0  # as the stewards decide

    @classmethod
    def setUpClass(cls):
        cls.folder = pathlib.Path(cls.enterClassContext(tempfile.TemporaryDirectory(prefix='symbolon-test-')))
        cls.bed = cls.enterClassContext(beds.Bed(cls.folder, cls.members, isolated=False, own_clocks=False, agencies=AGENCIES))
        *cls.honest, cls.liar = cls.bed.nodes
        cls.births = 0
        cls.told = {}  # what clients were told: attestation number to status
        for node in cls.bed.nodes:
            node.start()
        for node in cls.bed.nodes:
            cls.await_head(node)
        if cls.liars:
            decide(cls.bed.network, 'tolerance', cls.liars)
        cls.publish(cls.honest[0])
        cls.liar.kill()

    @classmethod
    def profile(cls, node, role):
        return cls.bed.network / node.agency / role / 'client.toml'

    @classmethod
    def answer(cls, node, role, *arguments):
        """None when the node does not answer itself."""
        said = symbolon(*arguments, '--profile', cls.profile(node, role))
        return said if said.code == 0 and ASKS_ANOTHER not in said.err else None

    @classmethod
    def await_head(cls, node):
        wait_until(lambda: cls.answer(node, 'auditor', 'audit'), f'a final head at {node}')

    # ---- the liar

    def take_another_liar(self):
        """Who has lied is not followed for a while, and the next attack would do less than it can."""
        cls = type(self)
        self.liar.start()
        self.await_head(self.liar)
        cls.honest, cls.liar = [*cls.honest[1:], cls.liar], cls.honest[0]
        self.liar.kill()
        self.publish(self.honest[0])  # by the leader that the others have now

    def lie(self, *arguments):
        liar = start_lying(self.liar.folder / 'node.toml', *arguments)
        self.addCleanup(liar.communicate)
        self.addCleanup(liar.kill)
        return liar

    def lead(self, *arguments):
        """Lies as a leader that the others have elected."""
        self.take_another_liar()
        liar = self.lie(*arguments)
        others = {f'{node.agency}-1': node.process.pid for node in self.honest}
        self.assertTrue(is_elected(liar, self.profile(self.honest[0], 'operator'), others, self.liars),
                        'the others have not elected it')
        return liar

    def await_silence(self, liar):
        self.assertEqual(liar.wait(WAIT), 0)
        return time.monotonic()

    # ---- the others

    @classmethod
    def publish(cls, node, itself=False):
        """A birth, by the registrar of this node's agency. Returns its registration number and that of the attestation. `itself`:
        the node itself must take it."""
        cls.births += 1
        csv, mapping = write_births(cls.folder, 1, first=cls.births)
        said = symbolon('publish', csv, '--mapping', mapping, '--profile', cls.profile(node, 'registrar'))
        assert said.code == 0 and not (itself and ASKS_ANOTHER in said.err), said.out + said.err
        attestation = said.json['batches'][-1]['first_attestation']
        assert attestation not in cls.told, 'two clients were told the same number'
        cls.told[attestation] = 'valid'
        return cls.births, attestation

    def present(self, node, number):
        credential, shown = self.folder / 'credential.json', self.folder / 'shown'
        for done in (symbolon('records', 'export', f'98{number:010}', '--profile', self.profile(node, 'registrar'), '--out',
                              credential),
                     symbolon('present', credential, '--disclose', 'birth_year', '--out', shown)):
            self.assertEqual(done.code, 0, done.out)
        return shown

    def assert_runs(self):
        for node in self.honest:
            self.assertTrue(node.running(), f'{node} has ended: {node.last_words()}')

    def assert_goes_on(self, since, within=GOES_ON_WITHIN):
        """Something is published again, soon after `since`."""
        number, _ = self.publish(self.honest[0])
        seconds = time.monotonic() - since
        print(f'{self.id()}: published after {seconds:.1f} s', flush=True)
        if LONG:
            self.assertLess(seconds, within)
        return number

    def assert_well(self, since):
        """Each honest node takes what is published, verifies it and can be audited. What clients were told before is so."""
        self.assert_runs()
        shown = self.present(self.honest[0], self.assert_goes_on(since))
        for node in self.honest:
            wait_until(lambda n=node: self.answer(n, 'verifier', 'verify', shown, '--linearizable'),
                       f'{node} to verify what was published')
            self.publish(node, itself=True)
        for node in self.honest:
            said = wait_until(lambda n=node: self.answer(n, 'verifier', 'status', *self.told, '--linearizable'),
                              f'{node} to answer')
            self.assertEqual({s['attestation_number']: s['status'] for s in said.json['statuses']}, self.told, f'{node} says')
            self.await_head(node)
        self.assert_runs()

    def status(self, node):
        return symbolon('node', 'status', '--profile', self.profile(node, 'operator')).json

    def term(self):
        return self.status(self.honest[0])['term']

    def assert_deaf(self, *lies):
        """Nobody believes a word of them."""
        term = self.term()
        for lie in lies:
            since = self.await_silence(self.lie(lie))
        self.assert_well(since)
        self.assertLess(self.term(), term + 100, 'it has begun a later term')


@long_test
class OneOfFive(Attacks):
    members = 5

    def test_terms_that_tear_the_nodes_apart(self):
        self.assert_deaf('terms')

    def test_a_term_that_is_far_ahead(self):
        self.assert_deaf('depose')

    def test_a_removal_that_never_was(self):
        self.assert_deaf('removed')

    def test_heads_with_forged_signatures(self):
        self.assert_deaf('forged-head')

    def test_a_thief_who_speaks_for_a_node_does_not_silence_it(self):
        self.liar.start()
        self.await_head(self.liar)
        since = self.await_silence(self.lie('--beside', 'incarnation'))
        self.honest.append(self.liar)
        try:
            self.assert_well(since)
        finally:
            self.honest.pop()
            self.liar.kill()

    def test_votes_that_nobody_has_given(self):
        liar = self.lie('forged-votes')
        self.assertEqual(liar.stdout.readline(), 'ready\n')
        first = leader(self.profile(self.honest[0], 'operator'))
        silent, *others = sorted(self.honest, key=lambda node: f'{node.agency}-1' != first)
        since = time.monotonic()
        with silence([silent.process.pid]):
            self.publish(others[0])
            print(f'{self.id()}: published after {time.monotonic() - since:.1f} s, without the leader', flush=True)
        self.assert_well(self.await_silence(liar))

    def test_rubbish(self):
        liar = self.lie('rubbish')
        since = self.await_silence(liar)
        print(f'{self.id()}: {liar.stdout.read().split()}', flush=True)
        self.assert_well(since)

    # ---- as a leader

    def test_entries_with_false_headers(self):
        self.assert_well(self.await_silence(self.lead('lead', 'header-term', 'header-time', 'header-index',
                                                      'attestation-number')))

    def test_entries_that_nobody_may_write(self):
        self.assert_well(self.await_silence(self.lead('lead', 'no-header', 'attestation-count', 'configuration', 'replacement')))

    def test_false_words_about_what_is_there(self):
        self.assert_well(self.await_silence(self.lead('lead', 'match', 'commit', 'previous', 'named-size')))

    def test_whoever_wins_each_election_and_never_leads_does_not_keep_the_others_from_it(self):
        liar = self.lead('never-leads')
        self.assert_goes_on(time.monotonic())
        self.assert_well(self.await_silence(liar))

    def test_a_leader_that_gives_false_answers_loses_its_office(self):
        liar = self.lead('receipt')
        self.assert_well(time.monotonic())
        self.assertIsNone(liar.poll(), 'it has given up')

    def assert_loses_its_office(self, lie):
        """Also when no client asks for anything."""
        liar, since = self.lead(lie), time.monotonic()
        operator, name = self.profile(self.honest[0], 'operator'), f'{self.liar.agency}-1'
        wait_until(lambda: leader(operator) == name, 'the liar to be heard')
        while leader(operator) == name and time.monotonic() < since + NO_HEADS_WITHIN:
            time.sleep(1)
        self.assert_goes_on(since, NO_HEADS_WITHIN)
        self.assertIsNone(liar.poll(), 'it has given up')
        self.assert_well(time.monotonic())

    def test_a_leader_that_makes_no_new_head_final_loses_its_office(self):
        self.assert_loses_its_office('no-heads')

    def test_a_leader_that_keeps_half_of_the_nodes_behind_loses_its_office(self):
        self.assert_loses_its_office('kept-behind')


class OneOfThree(Attacks):
    members = 3

    def test_a_revocation_that_is_dropped_is_not_acknowledged(self):
        issuer = self.honest[-1]
        _, attestation = self.publish(issuer)
        self.lead('receipt')
        since = time.monotonic()
        revoke = ['records', 'revoke', '--attestation', attestation, '--yes', '--profile', self.profile(issuer, 'registrar')]
        wait_until(lambda: symbolon(*revoke).code == 0, 'the revocation')
        self.told[attestation] = 'revoked'
        self.assert_well(since)

    def test_forged_terms_heads_and_removals(self):
        self.assert_deaf('terms', 'depose', 'removed', 'forged-head')

    @long_test
    def test_a_false_header_and_a_false_commit(self):
        self.assert_well(self.await_silence(self.lead('lead', 'header-term', 'commit')))

    @long_test
    def test_rubbish_of_a_leader(self):
        self.assert_well(self.await_silence(self.lead('rubbish-as-leader')))


@long_test
class OneOfFour(Attacks):
    """The liar contradicts itself. Among an odd number of voters that can split the others (docs/design/threat-model.md)."""
    members = 4

    def test_a_member_that_votes_twice(self):
        liar = self.lie('two-votes')
        self.assertEqual(liar.stdout.readline(), 'ready\n')
        first = leader(self.profile(self.honest[0], 'operator'))
        with silence([node.process.pid for node in self.honest if f'{node.agency}-1' == first]):
            since = self.await_silence(liar)
        self.assert_well(since)

    def test_two_entries_for_one_place_are_reported(self):
        self.assert_well(self.await_silence(self.lead('second-entry')))
        for node in self.honest:
            self.assertIn('leader_lies', node.log.read_text())


@long_test
class TwoHistoriesAmongFour(Attacks):
    """With f = 0 the lie does harm. But one history alone gets final heads."""
    members = 4

    def test_the_node_that_signed_the_other_history_proves_nothing_of_it(self):
        liar = self.lead('two-heads')
        self.await_silence(liar)
        misled, *others = sorted(self.honest, key=lambda node: node.number)
        before = self.status(misled)['head_size']
        self.liar.start()
        self.publish(others[0])
        self.assertGreater(self.status(others[0])['head_size'], before)
        self.assertEqual(self.status(misled)['head_size'], before)
        wait_until(lambda: 'the committed entry' in misled.log.read_text(), 'the misled node to say why it follows nobody')


class OneOfFiveWithLocks(Attacks):
    """Without the stewards' decision these lies can split five voters, or stall them."""
    members, liars = 5, 1

    @long_test
    def test_a_certificate_that_one_node_alone_has_seen(self):
        self.assert_well(self.await_silence(self.lead('lock-alone')))

    @long_test
    def test_a_commit_proof_that_one_node_alone_has_seen(self):
        self.assert_well(self.await_silence(self.lead('proof-alone')))

    @long_test
    def test_another_entry_for_each_node(self):
        self.assert_well(self.await_silence(self.lead('different-entries')))

    def test_another_entry_for_each_half(self):
        self.assert_well(self.await_silence(self.lead('two-histories')))

    @long_test
    def test_what_one_node_alone_was_told_is_committed(self):
        since = self.await_silence(self.lead('commit-alone'))
        self.assert_well(since)


@long_test
class OneOfFourWithLocks(OneOfFiveWithLocks):
    members = 4


@long_test
class OneOfSevenWithLocks(Attacks):
    """Five voters cannot do without the liar and a lost node. They would wait, and lose nothing."""
    members, liars = 7, 1

    def test_the_liar_keeps_nothing_that_it_acknowledges_and_a_node_that_has_it_is_lost(self):
        *stay, lost, absent, also_absent = self.honest
        self.liar.start()
        self.await_head(self.liar)
        for node in (absent, also_absent):
            node.kill()
        self.publish(stay[0])  # the receipt needs the liar
        for node in (self.liar, lost):
            node.kill()  # for good, with their copies
        for node in (absent, also_absent):
            node.start()
        self.honest.remove(lost)
        self.assert_well(time.monotonic())


if __name__ == '__main__':
    unittest.main(verbosity=2)
