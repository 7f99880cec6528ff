"""Another state cannot pick an adoption out of the ledger (docs/reference/life.md#record-an-adoption)."""
import unittest

from network import THREE_NODES, Network, write_births

THA, PHL = 'THA-DOPA', 'PHL-PSA'
NEW_FAMILY = ['--ground=court_order', '--set=family_name=Banda', '--set=given_name=Joy', '--set=mother_family_name=Banda']


def without_position(entry):
    """Leaves out the time, the hash and the numbers, in which any two entries differ."""
    shape = {name: value for name, value in entry.items() if name not in ('entry', 'time', 'hash', 'first_attestation')}
    return shape | {'changes': [change['what'].rstrip('0123456789') for change in entry.get('changes', [])]}


class Adoption(unittest.TestCase):
    def test_it_looks_like_a_corrected_spelling(self):
        net = self.enterContext(Network(THREE_NODES))
        registrar = ('--profile', net.profile(THA, 'registrar'))
        net.must('member', 'lookup-keys', *registrar, '--steward', net.path / THA / 'steward' / 'steward.toml',
                 '--budget', f'{PHL}:birth:all:registration:9')
        table, mapping = write_births(net.folder, 3)
        net.must('publish', table, '--mapping', mapping, '--yes', *registrar)

        def listed():
            net.settle()
            entries = net.must('ledger', 'list', '--agency', THA, '--profile', net.profile(PHL, 'auditor'))['entries']
            return [without_position(one) for one in entries]

        def correct(row, *options):
            """Returns the entries that the other state sees of this correction, and what the command has remarked."""
            before = len(listed())
            result = net.records(THA, 'correct', f'98{row:010}', *options, '--yes')
            self.assertEqual(result.code, 0, result.err)
            return listed()[:-before], result.err

        spelling, _ = correct(1, '--set=given_name=Darra')
        self.assertEqual([one['kind'] for one in spelling], ['status', 'batch'])
        adoption, remarks = correct(2, '--adoption', *NEW_FAMILY, '--set=personal_number=7000000000002')
        self.assertEqual((adoption, remarks), (spelling, ''))
        unlinked, remarks = correct(3, '--unlinked', *NEW_FAMILY, '--set=personal_number=7000000000003')
        self.assertNotEqual(unlinked, spelling)
        self.assertRegex(remarks, 'warning: with --unlinked.*Use --adoption')


if __name__ == '__main__':
    unittest.main(verbosity=2)
