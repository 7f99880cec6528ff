"""The demo is the product's promise to a newcomer: every step of the story holds."""
import os
import pathlib
import shutil
import tempfile
import unittest

from network import BIN, symbolon

STEPS = {'network_init', 'network_up', 'publish', 'publish_again', 'verify', 'lookup_permitted', 'lookup', 'lookup_other',
         'commitment', 'search_commitment', 'search_name',
         'certificate', 'tamper_value', 'tamper_salt', 'tamper_receipt', 'tamper_proof', 'revoke', 'revoked_everywhere',
         'leader_killed', 'none_lost_none_twice', 'catch_up', 'snapshot', 'offline_valid', 'offline_revoked',
         'notice', 'before_confirmation', 'deceased', 'deceased_offline',
         'visa', 'visa_other_passport', 'visa_without_paper', 'visa_revoked',
         'audit', 'flip', 'audit_finds_damage', 'repair', 'end'}


class Demo(unittest.TestCase):
    def test_every_step_holds_with_a_copy_of_the_program(self):
        folder = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        shutil.copy(BIN / 'symbolon', folder)
        result = symbolon('demo', '--records', 6000, programs=folder, env={'PATH': f'{BIN}:{os.environ["PATH"]}'})
        self.assertEqual([o for o in result.objects if not o['ok']], [], result.err)
        self.assertEqual(result.code, 0, result.err)
        self.assertEqual({o['step'] for o in result.objects}, STEPS)
        self.assertEqual(sum(o['step'] == 'publish' for o in result.objects), 5)
        self.assertEqual(sum(o['step'] == 'revoked_everywhere' for o in result.objects), 5)
        found_at = {o['step']: o['nodes'] for o in result.objects if o['step'].startswith('search_')}
        self.assertEqual(found_at, {'search_commitment': 5, 'search_name': 0})


if __name__ == '__main__':
    unittest.main(verbosity=2)
