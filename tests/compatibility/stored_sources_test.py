"""The mappings that users have stored with each release keep their tables and their suspensions.

Dry runs see each vault as its release has left it. stored_data_test.py really runs such tables, also on PostgreSQL.
"""
import pathlib
import unittest

import tour_cases
import tour_lists
import tour_mappings
from interface import RELEASES
from register import write_table
from stored import Stored
from tour_decisions import EAST
from tour_federation import LARGE
from tour_offices import BRANCH
from tour_records import REGISTRAR
from workplace import PHL, profile, read, write

from network import BIN

OF_PHL = profile(PHL, 'registrar')
COAST, HARBOUR, DELTA = (tour.IN_A_FILE.options for tour in (tour_cases, tour_lists, tour_mappings))
# Each mapping, with a table that its vault has as it is.
PUBLISHED = {
    'tables/births_tha.mapping.toml': ('tables/births_tha.csv', REGISTRAR),
    'tables/proposed.toml': ('tables/births_tha.csv', REGISTRAR),
    'tables/births.mapping.toml': ('new/births.csv', REGISTRAR),
    **{f'tables/{name}.mapping.toml': (f'tables/{name}.csv', OF_PHL)
       for name in ('births_bgd', 'identity_documents_phl', 'travel_documents_vnm')},
    'office/births.mapping.toml': ('office/inbox/done/births.csv', REGISTRAR),
    'branch/births.mapping.toml': ('branch/births.csv', BRANCH),
    'large/births.mapping.toml': ('large/births.csv', LARGE),
    'decisions/mapping.toml': ('decisions/to-undo.csv', EAST),
    **{f'cases/{source}.toml': (f'cases/{source}-suspends.csv', COAST) for source in tour_cases.SOURCES},
    **{f'lists/{table.partition("-")[0]}.toml': (f'lists/{table}.csv', HARBOUR)
       for table in ('passports-first', 'police-first', 'births-cancels')},
    **{tour_mappings.newest_mapping(tour_mappings.IN_A_FILE, source): (f'sources/{source}-whole.csv', DELTA)
       for source in tour_mappings.SOURCES},
    **{f'sources/{mapping}.toml': (f'sources/{table}.csv', DELTA) for mapping, table in
       (('edited', 'edited-early'), ('renamed', 'renamed-whole'), ('passports', 'passports'), ('police', 'police-south'))},
}
NEVER_PUBLISHED = {'tables/chips.mapping.toml', 'tables/later/births.mapping.toml', 'tables/visas_vnm.mapping.toml'}
# Their vaults need a server or a passphrase, so only the release's recorded answers run them.
ONLY_IN_ANSWERS = {'tables/protection_status_unhcr.mapping.toml', 'visas/mapping.toml', 'sources/nightly-server.toml',
                   'sources/renamed-server.toml'}


class WithoutServers(Stored):
    def start_servers(self):
        pass


def stored_mappings():
    """A folder `mappings` has only copies."""
    files = pathlib.Path().rglob('*.toml')
    return {str(file) for file in files if file.parent.name != 'mappings' and 'record_type' in read(file)}


class StoredSources(unittest.TestCase):
    def must(self, question):
        done = self.stored.ask(question)
        self.assertEqual(done.code, 0, f'{question}: {done.out[:2000]}{done.err}')
        return done.json

    def dry_run(self, table, mapping, options):
        """Returns the changes of status, each as an act and a given name. No value may change, and no row be new."""
        said = self.must(f'publish {table} --mapping {mapping} --check --correct {options}')
        self.assertEqual((said['corrections'], said['unchanged'] + said['ended']), ([], said['rows']), mapping)
        return {(one['act'], one['attributes']['given_name']) for one in said['status_changes']}

    def check_published_tables(self):
        mappings = stored_mappings() - NEVER_PUBLISHED - ONLY_IN_ANSWERS
        self.assertLessEqual(mappings, PUBLISHED.keys())
        # A later table has corrected this row.
        write('new/births.csv', read('tables/births.csv').replace('2023-01-07,Somewhere', '2023-01-07,Nearby'))
        for mapping in sorted(mappings):
            table, options = PUBLISHED[mapping]
            with self.subTest(mapping):
                self.assertEqual(self.dry_run(table, mapping, options), set())

    def check_own_suspensions(self):
        """Each table calls the suspended people of all seven sources valid. `Edited` has a cause from before the edit too."""
        for source in tour_mappings.SOURCES:
            mapping = tour_mappings.newest_mapping(tour_mappings.IN_A_FILE, source)
            with self.subTest(lifts=source):
                self.assertEqual(self.dry_run(f'sources/{source}-lifts.csv', mapping, DELTA),
                                 set() if source == 'edited' else {('reinstate', source.title())})
        self.assertEqual(self.dry_run('sources/edited-lifts-later.csv', 'sources/edited-later.toml', DELTA),
                         {('reinstate', 'Later')})

    def check_a_list_in_two_files(self):
        """A clerk has reinstated the passport of `Found`, and only one of the files has its row."""
        def status_after_a_night():
            for name, reported in ('Lost', ''), ('Found', '2025-03-01'):
                write_table('new/part.csv', read('lists/police-first.csv').splitlines()[0].split(','),
                            [tour_lists.passport(name, 'lost', reported)])
                self.must(f'publish new/part.csv --mapping lists/police.toml --yes {HARBOUR}')
            return self.must(f'records show {tour_lists.number("Found")} {HARBOUR}')['status']

        self.stored.ask('network up national')
        self.assertEqual(status_after_a_night(), 'suspended')
        (case,) = (one['id'] for one in self.must(f'records cases {HARBOUR}')['cases'] if one['reason'] == 'returned_row')
        self.must(f'records decide {case} lift --days 1 {HARBOUR}')
        self.assertEqual([status_after_a_night(), status_after_a_night()], ['valid', 'valid'])

    def test_each_mapping_finds_its_table_unchanged_and_lifts_only_its_own_suspensions(self):
        self.assertTrue(RELEASES)
        for release in RELEASES:
            with self.subTest(release.name), WithoutServers(BIN, release) as self.stored:
                self.check_published_tables()
                if pathlib.Path('sources').exists():
                    self.check_own_suspensions()
                if pathlib.Path('lists').exists():
                    self.check_a_list_in_two_files()


if __name__ == '__main__':
    unittest.main()
