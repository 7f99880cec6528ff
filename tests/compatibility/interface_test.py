"""The last release's documented interface stays: a line of interface.txt may go only if the changelog names it."""
import traceback
import unittest

import interface
import promises
from tour import Tour
from workplace import read

from network import BIN, ROOT


def walked(part):
    """Returns the facts that a part of the tour shows, and why it has ended early, if it has."""
    with Tour(BIN, ROOT) as tour:
        try:
            part(tour)
        except Exception:  # what is gone may be what the tour needs to go on
            return tour.facts, 'the tour ended early, so its later steps are not judged:\n' + traceback.format_exc()
    return tour.facts, None


class Interface(unittest.TestCase):
    def test_nothing_is_gone_that_the_changelog_does_not_name(self):
        walks = [walked(Tour.walk), walked(Tour.walk_national)]
        today = set().union(*(facts for facts, _ in walks))
        problems = [problem for _, problem in walks if problem]
        reached = set(map(interface.subject, today))
        released = read(interface.RECORDED).splitlines()
        self.assertTrue(released)
        lost = [fact for fact in interface.lost(released, today) if not problems or interface.subject(fact) in reached]
        announced = promises.announcements(read(ROOT / 'CHANGELOG.md'), list(interface.COMMITS)[-1])
        problems += [f'gone, and not in CHANGELOG.md: {fact}' for fact in promises.unannounced(lost, today, announced)]
        if problems:
            self.fail('\n' + '\n'.join(problems))


if __name__ == '__main__':
    unittest.main()
