"""What users stored with a release opens whole, and they can go on with it: releases/*/answers.jsonl still holds."""
import pathlib
import unittest

from interface import RELEASES
from stored import Stored, check_the_nodes_have_read_their_state
from tour_decisions import CONTINUED_AUDIT
from tour_lists import IN_A_FILE, ON_A_SERVER, number
from tour_records import BIRTHS, REGISTRAR, table
from workplace import THA, read, vault_version, write

from network import BIN, write_births

VAULT_FOLDER = f'network/{THA}/registrar'
# A vault that gets large drops its indexes, and makes new ones from its records. Once it is upgraded, only its format number
# tells which release has made it. So one release stands for each number, and a number that is not listed here is always tried.
RELEASE_FOR_FORMAT = {1: 'd1e6dca', 201: 'e2e476b'}


class StoredData(unittest.TestCase):
    def test_every_release_gets_its_own_answers(self):
        self.assertTrue(RELEASES)
        for release in RELEASES:
            differences = []
            with self.subTest(release.name), Stored(BIN, release) as stored:
                vault_format = vault_version(VAULT_FOLDER)
                lacks_audit_index = (pathlib.Path('decisions/audit-state').exists()
                                     and not pathlib.Path('decisions/audit-state/archive.audit-cache').exists())
                try:
                    differences.extend(stored.differences())
                except AssertionError as error:
                    differences.append(f'the later questions were not asked: {error}')
                if differences:
                    self.fail('\n' + '\n'.join(differences))
                check_the_nodes_have_read_their_state(pathlib.Path())
                if pathlib.Path('lists').exists():
                    self.check_the_upgrade_seals_adoptions(stored)
                if lacks_audit_index:
                    self.check_the_audit_state_answers_questions(stored)
                if RELEASE_FOR_FORMAT.get(vault_format, release.name) == release.name:
                    # The questions have published an event of OpenCRVS whose tags wait. Releases before 0.4.0 would add them.
                    self.check_the_vault_stays_whole_when_it_gets_large(stored, max(vault_format // 100, 1) * 100 + 3)

    def check_the_upgrade_seals_adoptions(self, stored):
        stored.change_shared_vaults("DELETE FROM settings WHERE name IN ('adoptions sealed', 'schema')")
        for office in (IN_A_FILE, ON_A_SERVER):
            cases = stored.ask(f'records cases {office.options}').json['cases']
            sealed = {(one['record']['number'], one['record']['restricted'], one['evidence'])
                      for one in cases if one['reason'] == 'adoption_leftovers'}
            self.assertIn((number('Adopted'), True, 'personal_number'), sealed)

    def check_the_audit_state_answers_questions(self, stored):
        """The release has kept no entries, so the first question replays them."""
        question = 'ledger list --kind revocation --limit 1000 --state decisions/audit-state'
        self.assertEqual(stored.ask(question).objects[0]['error']['reason'], 'not_indexed')
        stored.ask('network up national')
        audited = stored.ask(f'{CONTINUED_AUDIT} --number 0 --at 2026-01-01').objects[0]
        stored.ask('kill national')
        self.assertEqual(audited['statuses'][0]['status_then'], 'not_attested')
        totals = [entry['totals'] for entry in stored.ask(question).objects[0]['entries']]
        self.assertEqual(sum(one['revoked'] + one['replaced'] for one in totals), sum(audited['revoked_by_issuer'].values()))

    def check_the_vault_stays_whole_when_it_gets_large(self, stored, version):
        stored.ask('network up network')
        questions = [f'records find {words} {REGISTRAR}' for words in ['Jaidee', 'ใจดี', *BIRTHS.values()]]
        questions.append(f'publish {table("births_tha")} --check --correct {REGISTRAR}')
        before = [stored.ask(question).objects for question in questions]
        self.assertTrue(before[0][0]['records'])
        rows, mapping = write_births(pathlib.Path('new'), 10_000, first=1_000_000)
        # Without days of birth and personal numbers they get fewer look-up tags, which take most of the time.
        fields = read(mapping).replace('"born",', '"born", drop_below_year_if = ["place", "Somewhere"],')
        write(mapping, fields.replace('personal_number =', '# personal_number ='))
        published = stored.ask(f'publish {rows} --mapping {mapping} {REGISTRAR}')
        self.assertEqual(published.code, 0, published.out)
        self.assertEqual(vault_version(VAULT_FOLDER), version)
        self.assertEqual([stored.ask(question).objects for question in questions], before)


if __name__ == '__main__':
    unittest.main()
