"""A program written against a release keeps working: all of interface.txt and older_interface.txt is still there."""
import functools
import traceback
import unittest

import desk_page
import interface
from tour import Tour

from network import BIN, ROOT


@functools.cache
def walked(part):
    """Returns the facts that a part of the tour shows, and why it has ended early, if it has."""
    with Tour(BIN, ROOT) as tour:
        try:
            part(tour)
        except Exception:  # what is gone may be what the tour needs to go on
            return tour.facts, 'the tour ended early, so its later steps are not judged:\n' + traceback.format_exc()
    return tour.facts, None


class Interface(unittest.TestCase):
    def check_nothing_is_gone(self, parts, is_wanted):
        today = set().union(*(walked(part)[0] for part in parts))
        problems = [problem for _, problem in map(walked, parts) if problem]
        reached = set(map(interface.subject, today))
        released = {fact for fact in interface.promised() if is_wanted(interface.subject(fact))}
        self.assertTrue(released)
        problems += [f'gone: {fact}' for fact in interface.lost(released, today)
                     if not problems or interface.subject(fact) in reached]
        if problems:
            self.fail('\n' + '\n'.join(problems))

    def test_the_desk_runs_what_it_ran(self):
        self.check_nothing_is_gone([Tour.walk_national], lambda subject: subject.startswith(desk_page.SUBJECT))

    def test_nothing_else_of_any_release_is_gone(self):
        self.check_nothing_is_gone([Tour.walk, Tour.walk_national], lambda subject: not subject.startswith(desk_page.SUBJECT))

    def test_a_renamed_field_is_lost_though_its_name_occurs_elsewhere(self):
        def facts(**said):
            return set(interface.of_json('x', said))

        released = interface.listed(facts(count=1, rows=[{'count': 2}], notes=[], status=None))
        grown = {'count': 1, 'rows': [{'count': 2, 'new': 3}], 'notes': ['text'], 'status': {'as_of': 4}}
        self.assertEqual(interface.lost(released, facts(**grown)), [])
        self.assertEqual(interface.lost(released, facts(**grown | {'rows': [{'total': 2}]})), ['json x: rows[].count number'])
        self.assertEqual(interface.lost(released, facts(**grown | {'count': '1'})), ['json x: count number'])

    def test_a_flag_may_become_optional_but_not_required(self):
        optional, required = (set(interface.flags_in('x', f'  --out TEXT{word}  File\n')) for word in ('', ' REQUIRED'))
        self.assertEqual(interface.lost(required, optional), [])
        self.assertEqual(interface.lost(optional, required), ['flag x --out VALUE optional'])

    def test_help_in_words_gives_the_same_facts_as_the_notation_of_earlier_releases(self):
        for notation, value, constraints in (('TEXT:{a,b} ... REQUIRED', 'TEXT...', 'required; choices: a, b'),
                                             ('TEXT REQUIRED', 'TEXT', 'required'),
                                             ('UINT:INT in [1 - 9]=5', 'NUMBER', 'from 1 to 9; default: 5')):
            self.assertEqual(set(interface.flags_in('x', f'  --out {value}  File\n{"":30}({constraints})\n')),
                             set(interface.flags_in('x', f'  --out {notation}  File\n')))


if __name__ == '__main__':
    unittest.main()
