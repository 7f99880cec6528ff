"""A release's unattended jobs achieve the same after an upgrade, except for what differences.md lists."""
import unittest

import jobs
import replay
from differences import VERSIONS, steps
from interface import ALL_RELEASES, RELEASES
from stored import missing

from network import BIN


class Jobs(unittest.TestCase):
    longMessage = False
    listed = steps()
    released = {version: replay.recorded(ALL_RELEASES / commit) for version, commit in VERSIONS.items()}

    def test_the_jobs_achieve_what_they_did(self):
        for release in (release for release in RELEASES if release.name in VERSIONS.values()):
            night, wanted = replay.run(release), replay.recorded(release)
            self.assertEqual(list(night.results), list(wanted), 'record the jobs again')
            for step, version in self.listed.items():
                if step in wanted:
                    wanted[step] = night.expected[step] or self.released[version][step]
            differences = list(missing(wanted, night.results, release.name))
            self.assertFalse(differences, '\n'.join(differences))

    def test_an_answer_of_0_3_0_holds_for_a_proposal_after_its_mapping_was_used(self):
        for release in (release for release in RELEASES if release.name == VERSIONS['0.3.0']):
            with replay.Night(BIN, release) as night:
                for office in jobs.OFFICE, jobs.LOCKED:
                    night.must(f'publish kenya.csv --mapping kenya.toml --passphrase-file passphrase {office}')
                    proposed = night.must(f'publish kenya.csv --propose new/{office.split("/")[1]} {office}')
                    self.assertEqual([one['id'] for one in proposed['questions'] if one['open'] and one['required']], [])


if __name__ == '__main__':
    unittest.main()
