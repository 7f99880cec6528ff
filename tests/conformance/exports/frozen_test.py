"""Both auditors give the expected answer to every frozen case, and the cases need every check of the second auditor."""
import ast
import collections
import contextlib
import json
import pathlib
import re
import sys
import tarfile
import tempfile
import unittest
from unittest import mock

import auditors
import freeze
from generator import histories, layouts

CASES = json.loads(freeze.INDEX.read_text(encoding='utf-8'))
SOURCES = sorted(auditors.SECOND_AUDITOR.glob('*.py'))


def mistakes(case, got):
    """Returns a sentence for each way in which the answer is not the expected one."""
    if got.answer != case['answer']:
        return [f'{case["name"]} is {case["answer"]}, but the answer is {got.answer}: {got.said}']
    found = [f'{case["name"]}: the {field} is {case[field]}, but the answer has {getattr(got, field)}: {got.said}'
             for field in ('entry', 'reason') if field in case and case[field] != getattr(got, field)]
    expected, verdicts = {row['index']: row for row in case.get('rejected', ())}, dict(got.rejected or ())
    for index in sorted(expected.keys() | verdicts.keys()):
        row, verdict = expected.get(index, {'verdict': 'accepted', 'about': ''}), verdicts.get(index, 'accepted')
        if row['verdict'] != verdict:
            found.append(f'{case["name"]}: entry {index} is {row["verdict"]}, but the answer has {verdict}. {row["about"]}')
    return found


def call_sites():
    return {(source.name, call.lineno) for source in SOURCES for call in ast.walk(ast.parse(source.read_bytes()))
            if isinstance(call, ast.Call) and getattr(call.func, 'id', None) == 'require'}


@contextlib.contextmanager
def watching_checks(may_fail):
    """A check of the second auditor that finds a fault first asks `may_fail` about its call site."""
    original = sys.modules['checks'].require

    def require(condition, *arguments):
        if not condition:
            caller = sys._getframe(1)
            if may_fail((pathlib.Path(caller.f_code.co_filename).name, caller.f_lineno)):
                original(condition, *arguments)

    modules = [sys.modules[source.stem] for source in SOURCES]
    with contextlib.ExitStack() as patches:
        for module in modules:
            if hasattr(module, 'require'):
                patches.enter_context(mock.patch.object(module, 'require', require))
        yield


class FrozenExports(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.folder = pathlib.Path(cls.enterClassContext(tempfile.TemporaryDirectory()))
        with tarfile.open(freeze.ARCHIVE) as archive:
            cls.files = {member.name: archive.extractfile(member).read() for member in archive}
        auditors.write_files(cls.folder, cls.files)

    def ask(self, auditor, case):
        return auditor(self.folder / 'exports' / case['name'], self.folder / case['trust'])

    def assert_none(self, problems):
        self.assertFalse(bool(problems), '\n' + '\n'.join(problems))

    def test_the_first_auditor_gives_the_expected_answers(self):
        self.assert_none([mistake for case in CASES for mistake in mistakes(case, self.ask(auditors.first, case))])

    def test_the_state_of_an_earlier_audit_changes_no_answer(self):
        """A later bundle's head and decisions may concern entries that are not replayed again."""
        tried, wrong = set(), []
        for case in CASES:
            if case['answer'] == 'no_finding' or not json.loads(self.files[case['trust']]).keys() & {'head', 'membership'}:
                continue
            export, state = self.folder / 'exports' / case['name'], self.folder / 'states' / case['name']
            if auditors.first(export, self.folder / 'trust/usual.json', '--state', state).answer == 'sound':
                tried.add(case['name'])
                wrong += mistakes(case, auditors.first(export, self.folder / case['trust'], '--state', state))
        self.assert_none(wrong)
        self.assertLessEqual({'trust-is-older', 'dishonest-earlier-status-root', 'dishonest-decision-dropped-earlier'}, tried)

    def test_the_second_auditor_gives_the_expected_answers_and_needs_each_check_for_that(self):
        cases_by_site = collections.defaultdict(dict)
        wrong = []
        for case in CASES:
            with watching_checks(lambda site: cases_by_site[site].setdefault(case['name'], case)):
                wrong += mistakes(case, self.ask(auditors.second, case))
        self.assert_none(wrong)
        sites = call_sites()
        self.assertTrue(sites)
        self.assertLessEqual(cases_by_site.keys(), sites)
        effects = {site: self.effect_of_removing(site, cases_by_site[site].values()) for site in sorted(sites)}
        print(f'\nRemoving each of {len(sites)} checks gives: {dict(collections.Counter(effects.values()))}')
        self.assert_none([f'no case needs the check in {file}, line {line}'
                          for (file, line), effect in effects.items() if effect == 'no effect'])

    def effect_of_removing(self, site, cases):
        """Only the cases in which a check finds a fault can notice its absence."""
        effect = 'no effect'
        with watching_checks(lambda other: other != site):
            for case in cases:
                got = self.ask(auditors.second, case)
                if got.answer == 'crash':
                    effect = 'only a crash'
                elif mistakes(case, got):
                    return 'a wrong answer'
        return effect

    def test_the_frozen_files_are_those_that_the_generator_writes(self):
        rows, files = freeze.generate()
        self.assertEqual(rows, CASES)
        self.assertEqual([name for name in files | self.files if files.get(name) != self.files.get(name)], [])

    def test_each_reason_for_rejecting_an_entry_has_a_case(self):
        page = (auditors.ROOT / 'docs/specification/verdicts.md').read_text(encoding='utf-8')
        section = re.search(r'^## Entries\n(.*?)^## ', page, re.M | re.S)[1]
        listed = set(re.findall(r'^\| \d+ \| `(\w+)` \|', section, re.M)) - {'accepted'}
        rejected = {row['verdict'] for case in CASES for row in case.get('rejected', ())}
        self.assertEqual(rejected | {case['reason'] for case in CASES if {'entry', 'reason'} <= case.keys()}, listed)

    def test_one_sound_case_has_each_kind_of_entry_and_each_action(self):
        drafts = histories.everything()
        self.assertEqual({draft.kind for draft in drafts}, layouts.MESSAGES.keys())
        self.assertEqual({draft.fields['action'] for draft in drafts if draft.kind == layouts.DECISION}, layouts.ACTIONS.keys())


if __name__ == '__main__':
    unittest.main()
