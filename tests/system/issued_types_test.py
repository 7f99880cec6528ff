"""A registrar learns before publishing that its agency may not issue a record type."""
import re
import subprocess
import unittest

from network import BIN, ONE_NODE, Network, write_births

THA = 'THA-DOPA'


class IssuedTypes(unittest.TestCase):
    def test_a_check_agrees_with_the_ledger(self) -> None:
        net = self.enterContext(Network(re.sub(r'issues = .*', 'issues = ["death"]', ONE_NODE), up=False))
        table = write_births(net.folder, 1)
        unsure = net.publish(THA, *table, '--check')
        self.assertEqual(unsure.code, 0, 'what the registrar knows may be outdated')
        self.assertIn('may not issue birth records', unsure.err)

        self.assertIn(f'{THA} issues death\n', subprocess.check_output([BIN / 'symbolon', 'network', 'up', net.path], text=True))
        for options in (['--check'], []):
            refused = net.publish(THA, *table, *options)
            self.assertEqual((refused.code, refused.json['error']['reason']), (2, 'rejected.record_type_not_allowed'))
            self.assertIn('it issues death', refused.json['error']['message'])

        def allow(types: str) -> None:
            proposal, operator = net.folder / f'{types}.proposal', net.profile(THA, 'operator')
            net.must('member', 'propose', 'agency', THA, '--issues', types, '--out', proposal, '--profile', operator)
            net.must('member', 'sign', proposal, '--yes', '--steward', net.path / THA / 'steward/steward.toml')
            net.must('member', 'submit', proposal, '--profile', operator)

        allow('birth')
        self.assertEqual(net.publish(THA, *table, '--check').code, 0)
        self.assertEqual(net.publish(THA, *table).code, 0)
        allow('death')
        self.assertEqual(net.publish(THA, *table).code, 0)
        self.assertEqual(net.publish(THA, *table, '--check').code, 0, 'the table has nothing to attest')
        self.assertEqual(net.records(THA, 'revoke', 980000000001, '--yes').code, 0)
        again = net.publish(THA, *table, '--check', '--again')
        self.assertEqual(again.json['error']['reason'], 'rejected.record_type_not_allowed')

        (net.folder / 'passphrase').write_text('a long enough passphrase')
        self.assertEqual(net.records(THA, 'passphrase', '--new-passphrase-file', net.folder / 'passphrase').code, 0)
        self.assertEqual(net.publish(THA, *table, '--check').code, 0, 'a locked vault may have all the rows')


if __name__ == '__main__':
    unittest.main()
