"""Nodes get a newer version one after the other, while a registrar publishes. Rules 1 then begin, and later rules do not."""
import os
import signal
import threading
import unittest

from network import BIN, THREE_NODES, Network, symbolon, wait_until, write_births

# Programs that know the rules for entries up to 0, 1 and 2 (next_rules.cc).
OLD = {'programs': BIN / 'next-version', 'env': {'SYMBOLON_TEST_RULES': '0'}}
TODAY = {'programs': BIN}
NEXT = {'programs': BIN / 'next-version'}
AGENCIES = ('THA-DOPA', 'PHL-PSA', 'UNHCR-REG')
TOO_OLD = 'install a newer version'


class Upgrade(unittest.TestCase):
    def setUp(self):
        self.net = Network()
        self.addCleanup(self.net.__exit__)
        (self.net.folder / 'network.toml').write_text(THREE_NODES)
        self.net.must('network', 'init', '--config', self.net.folder / 'network.toml', '--out', self.net.path)
        self.published = 0

    def publish(self, version):
        """Two more records; returns a presentation of one."""
        csv, mapping = write_births(self.net.folder, 2, 1 + self.published)
        self.net.must('publish', csv, '--mapping', mapping, '--profile', self.net.profile('THA-DOPA', 'registrar'),
                      **version)
        self.published += 2
        return self.net.present('THA-DOPA', f'98{self.published:010}', **version)

    def restart(self, agency, version):
        for pid in self.net.pids(agency):
            os.kill(pid, signal.SIGTERM)
        wait_until(lambda: not self.net.pids(agency), f'the node of {agency} ends')
        return symbolon('network', 'up', self.net.path, **version)

    def rules(self):
        return [self.net.status(agency)['rules'] for agency in AGENCIES]

    def upgrade_under_load(self):
        done, lost = threading.Event(), []

        def load():
            while not done.is_set() and not lost:
                try:
                    self.publish(TODAY)  # clients are upgraded first
                except AssertionError as error:
                    lost.append(error)

        publisher = threading.Thread(target=load)
        publisher.start()
        try:
            for agency in AGENCIES:
                self.assertNotIn(1, self.rules())
                self.assertEqual(self.restart(agency, TODAY).code, 0)
            wait_until(lambda: lost or self.rules() == [1, 1, 1], 'rules 1 begin')
        finally:
            done.set()
            publisher.join()
        self.assertEqual(lost, [])

    def test_later_rules_do_not_begin_by_themselves(self):
        self.net.must('network', 'up', self.net.path, **NEXT)
        # Once any rules have begun, the leader has heard from all voters that they know rules 2.
        wait_until(lambda: self.publish(NEXT) and 0 not in self.rules(), 'rules begin')
        presentation = self.publish(NEXT)
        self.assertEqual(self.rules(), [1, 1, 1])
        self.assertEqual(self.net.must('verify', presentation, '--profile', self.net.profile('THA-DOPA', 'verifier'))['answer'],
                         'verified')
        self.assertEqual(self.net.audit().json['attestations'], self.published)

    def test_rules_1_begin_when_all_voters_know_them_and_no_request_is_lost(self):
        self.net.must('network', 'up', self.net.path, **OLD)
        before = self.publish(OLD)
        self.upgrade_under_load()
        after = self.publish(TODAY)
        # One ledger, with the same verdicts by whoever knows both rules. An old program says that it is too old, and
        # accuses nobody.
        audit = ('audit', '--profile', self.net.profile('THA-DOPA', 'auditor'))
        self.assertEqual(self.net.must(*audit, **TODAY)['attestations'], self.published)
        old = symbolon(*audit, **OLD)
        self.assertEqual((old.code, TOO_OLD in old.out), (3, True), old.out)
        for presentation, version, answer in ((before, TODAY, 'verified'), (after, TODAY, 'verified'), (before, OLD, 'verified'),
                                              (after, OLD, 'not_checked')):
            verify = ('verify', presentation, '--profile', self.net.profile('PHL-PSA', 'verifier'))
            self.assertEqual(symbolon(*verify, **version).json['answer'], answer)

        with self.subTest('an old node does not start on new entries, and has lost nothing when it is upgraded'):
            old = self.restart('UNHCR-REG', OLD)
            self.assertEqual((old.code, TOO_OLD in old.out), (3, True), old.out)
            self.net.must('network', 'up', self.net.path, **TODAY)

        with self.subTest('an old node that joins takes no new entries, and gets no vote'):
            made = self.net.must('network', 'add-node', self.net.path, '--agency', 'PHL-PSA')
            self.net.must('network', 'up', self.net.path, **OLD)
            proposal = self.net.folder / 'proposal'
            operator = ('--profile', self.net.profile('PHL-PSA', 'operator'))
            self.net.must('member', 'propose', 'add-node', '--request', made['request'], *operator, '--out', proposal, **TODAY)
            for agency in AGENCIES[:2]:
                self.net.must('member', 'sign', proposal, '--yes', '--steward', self.net.path / agency / 'steward' / 'steward.toml')
            submit = ('member', 'submit', proposal, *operator, '--timeout')
            self.assertFalse(symbolon(*submit, 1, **TODAY).json['carried_out'])
            wait_until(lambda: TOO_OLD in self.net.status('PHL-PSA', made['request'])['last_error'], 'the old node says what it needs')
            self.net.must('network', 'down', self.net.path)
            self.net.must('network', 'up', self.net.path, **TODAY)
            self.assertTrue(self.net.must(*submit, 60, **TODAY)['carried_out'])


if __name__ == '__main__':
    unittest.main()
