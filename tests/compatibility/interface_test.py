"""A program written against a release keeps working: all that is in releases/*/interface.txt is still there."""
import traceback
import unittest

import interface
from tour import Tour

from network import BIN, ROOT


class Interface(unittest.TestCase):
    def test_nothing_of_any_release_is_gone(self):
        self.assertTrue(interface.RELEASES)
        problems = []
        with Tour(BIN, ROOT) as tour:
            try:
                tour.walk()
            except Exception:  # what is gone may be what the tour needs to go on
                problems.append('the tour ended early, so its later steps are not judged:\n' + traceback.format_exc())
        reached = {interface.subject(fact) for fact in tour.facts}
        judged = (lambda fact: interface.subject(fact) in reached) if problems else (lambda fact: True)
        for release in interface.RELEASES:
            released = (release / 'interface.txt').read_text(encoding='utf-8').splitlines()
            problems += [f'gone since {release.name}: {fact}' for fact in interface.lost(released, tour.facts) if judged(fact)]
        if problems:
            self.fail('\n' + '\n'.join(problems))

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


if __name__ == '__main__':
    unittest.main()
