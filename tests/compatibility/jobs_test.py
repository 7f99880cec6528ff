"""A release's unattended jobs achieve the same after an upgrade, except for what docs/reference/differences.md lists."""
import re
import unittest

import jobs
import replay
from interface import ALL_RELEASES, RELEASES
from stored import missing
from workplace import read

from network import BIN, ROOT

VERSIONS = {'0.3.0': '4322e32', '0.4.0': '7c40383', '0.5.0': 'e2e476b'}


def listed_differences():
    """{step: the version whose result holds}"""
    rows = [line.split('|') for line in read(ROOT / 'docs/reference/differences.md').splitlines() if line.startswith('| ')]
    return {step: version.strip() for *_, version, steps, _ in rows for step in re.findall(r'`(\w+)`', steps)}


class Jobs(unittest.TestCase):
    longMessage = False
    listed = listed_differences()
    released = {version: replay.recorded(ALL_RELEASES / commit) for version, commit in VERSIONS.items()}

    def test_the_jobs_achieve_what_they_did(self):
        for release in (release for release in RELEASES if release.name in VERSIONS.values()):
            night, wanted = replay.run(release), replay.recorded(release)
            self.assertEqual(list(night.results), list(wanted), 'record the jobs again')
            for step, version in self.listed.items():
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
