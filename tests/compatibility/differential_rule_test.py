"""The rule above all exceptions of the differential test. These cases give the judges made-up histories."""
import dataclasses
import json
import pathlib
import sys
import types
import unittest

sys.path.insert(0, str(pathlib.Path(__file__).resolve().with_name('differential')))

import checks_judge  # noqa: E402
import checks_plan  # noqa: E402
import exports  # noqa: E402
import exports_judge  # noqa: E402
import exports_plan  # noqa: E402
import sources  # noqa: E402
import sources_judge  # noqa: E402
from register import Row  # noqa: E402
from sources_history import stated_in  # noqa: E402
from sources_plan import Act, Entry, Export, Source  # noqa: E402

from network import Result  # noqa: E402

REGISTER, POLICE = Source('register', '--correct', 'Register'), Source('police', '', 'Police')
PROPOSED = Source('register', '--correct', proposes=True)
ROW = Entry('B1', 'Moyo', state='Valid', place='Nan', mother='Dube', personal_number='4711')
LOST, CANCELLED, OTHER = ROW.but(state='Lost'), ROW.but(state='Cancelled'), ROW.but(number='B2', state='Lost')
RENAMED = ROW.but(family='Banda', born='1991-02-13')


def table(source, *rows):
    return Export('births', source, rows)


def act(verb):
    return Act('births', verb, ROW)


def showing(*statuses, row=ROW, refusal=None, reasons=(), without=None):
    """The result of a step after which the record has the row's values, and its attestations have these statuses."""
    values = {name: value for name, value in stated_in(table(REGISTER, row), 'B1').items() if value and name != without}
    return sources.Result('finished', False, list(reasons), {'B1': refusal} if refusal else {},
                          {'B1': sources.Record(values, dict(enumerate(statuses)))},
                          {('B1', place): 'green' if status == 'valid' else 'red' for place, status in enumerate(statuses)})


def judged(earlier, step, old, new, upgrade=1, version=(0, 6, 0)):
    """Judges an upgrade by the last step. Both copies have had the results of the `earlier` steps."""
    steps, results = [*(one for one, _ in earlier), step], [result for _, result in earlier]
    plan = types.SimpleNamespace(before=steps[:upgrade], after=steps[upgrade:])
    return list(sources_judge.findings(version, plan, {'births': [*results, old]}, {'births': [*results, new]}))[-1].label


PUBLISHED = table(REGISTER, ROW), showing('valid')
REPORTED = table(POLICE, LOST), showing('suspended')
REINSTATED = act('reinstate'), showing('valid')


class Sources(unittest.TestCase):
    def test_accepting_a_cancelled_row_may_not_make_its_record_valid(self):
        refused = table(REGISTER, RENAMED.but(state='Cancelled')), showing('revoked', refusal='other_person')
        self.assertEqual(judged([PUBLISHED, refused], act('accept'), showing('revoked'), showing('revoked', 'valid', row=RENAMED),
                                upgrade=2), 'broken')

    def test_a_cancelled_row_from_before_the_upgrade_may_not_become_a_valid_paper(self):
        refused = table(REGISTER, RENAMED.but(state='Cancelled')), showing('valid', refusal='other_person')
        new = showing('revoked', 'valid', row=RENAMED)
        for old in showing('revoked'), showing('valid'):
            self.assertEqual(judged([PUBLISHED, refused], act('accept'), old, new, upgrade=2), 'broken')

    def test_no_exception_brings_back_a_replaced_paper_or_a_revoked_record(self):
        refused = table(REGISTER, RENAMED)
        self.assertEqual(judged([PUBLISHED, (refused, showing('valid', refusal='other_person'))], act('accept'),
                                showing('revoked', 'valid', row=RENAMED), showing('valid', 'valid', row=RENAMED)), 'broken')
        cancelled = [PUBLISHED, (table(REGISTER, CANCELLED), showing('revoked')),
                     (refused, showing('revoked', refusal='other_person'))]
        self.assertEqual(judged(cancelled, act('accept'), showing('revoked'), showing('revoked', 'valid', row=RENAMED)), 'broken')

    def test_a_loss_that_is_over_ends_no_paper(self):
        earlier = [PUBLISHED, REPORTED, (table(POLICE, ROW), showing('valid')),
                   (table(REGISTER, RENAMED), showing('valid', refusal='other_person'))]
        self.assertEqual(judged(earlier, act('accept'), showing('valid'), showing('suspended')), 'broken')

    def test_a_lost_column_hides_no_false_green(self):
        narrower = table(dataclasses.replace(PROPOSED, has_personal_number=False), CANCELLED)
        self.assertEqual(judged([(table(PROPOSED, ROW), showing('valid'))], narrower, showing('revoked'),
                                showing('revoked', 'valid', without='personal_number')), 'broken')

    def test_accepting_a_valid_row_may_give_the_record_only_that_rows_values(self):
        earlier = [PUBLISHED, (table(REGISTER, RENAMED), showing('valid', refusal='other_person'))]
        for row, label in (RENAMED, 'listed renamed_and_cancelled'), (ROW.but(family='Phiri'), 'broken'):
            self.assertEqual(judged(earlier, act('accept'), showing('valid'), showing('revoked', 'valid', row=row)), label)
        self.assertEqual(judged(earlier, act('accept'), showing('valid'), showing('suspended')), 'broken')

    def test_no_exception_lifts_what_another_source_or_a_clerk_still_suspends(self):
        own = [(table(PROPOSED, ROW), showing('valid')), (table(PROPOSED, LOST), showing('suspended'))]
        old, new = showing('suspended', reasons=['other_source']), showing('valid')
        self.assertEqual(judged(own, table(PROPOSED, ROW), old, new), 'listed continued_proposal')
        held = table(POLICE, LOST), showing('suspended', refusal='needs_decision')
        for other in held, (act('suspend'), showing('suspended')):
            self.assertEqual(judged([*own, other], table(PROPOSED, ROW), old, new), 'broken')

    def test_a_clerk_overrules_only_the_row_that_she_has_seen(self):
        earlier, old, new = [PUBLISHED, REPORTED, REINSTATED], showing('suspended'), showing('valid')
        self.assertEqual(judged(earlier, table(POLICE, LOST), old, new), 'listed repeated_row')
        self.assertEqual(judged(earlier, table(POLICE, LOST.but(place='Loei')), old, new), 'broken')
        self.assertEqual(judged(earlier, table(REGISTER, LOST), old, new), 'broken')
        found = table(POLICE, ROW), showing('valid')
        self.assertEqual(judged([*earlier, found], table(POLICE, LOST), old, new), 'broken')

    def test_the_rule_excuses_nothing(self):
        self.assertEqual(judged([PUBLISHED], table(REGISTER, CANCELLED), showing('valid'), showing('revoked')), 'broken')
        self.assertEqual(judged([PUBLISHED, REPORTED], table(POLICE, ROW), showing('suspended'), showing('valid')), 'broken')

    def test_only_a_person_may_remove_values_by_dropping_their_column(self):
        replaced = showing('revoked', 'valid', without='personal_number')
        for source, label in (REGISTER, 'listed narrower_list'), (PROPOSED, 'broken'):
            narrower = table(dataclasses.replace(source, has_personal_number=False), ROW)
            self.assertEqual(judged([(table(source, ROW), showing('valid'))], narrower, showing('valid'), replaced), label)

    def test_a_row_that_returns_must_suspend_but_one_that_never_left_must_not(self):
        earlier = [PUBLISHED, REPORTED, REINSTATED, (table(POLICE, OTHER), showing('valid'))]
        self.assertEqual(judged(earlier, table(POLICE, LOST), showing('suspended'), showing('valid')), 'broken')
        last = table(POLICE, LOST), showing('valid'), showing('suspended')
        self.assertEqual(judged(earlier, *last, version=(0, 7, 0)), 'listed returned_row')
        self.assertEqual(judged(earlier[:-1], *last, version=(0, 7, 0)), 'broken')
        beside = [(act('suspend'), showing('suspended')), REPORTED]
        for steps, label in (earlier, 'listed returned_row'), (earlier[:-1], 'broken'):
            self.assertEqual(judged(steps + beside, act('reinstate'), *last[1:], version=(0, 7, 0)), label)

    def test_an_empty_cell_may_keep_only_a_value_that_its_source_has_never_stated(self):
        entered, emptied = (act('add'), showing('valid')), ROW.but(place='')
        last = table(REGISTER, emptied), showing('revoked', 'valid', row=emptied), showing('valid')
        self.assertEqual(judged([entered], *last), 'listed empty_cell')
        self.assertEqual(judged([entered, PUBLISHED], *last, upgrade=2), 'broken')
        asking = dataclasses.replace(last[2], asked_about=('B1',))
        self.assertEqual(judged([entered, PUBLISHED], *last[:2], asking, upgrade=2), 'listed withdrawn_value')
        self.assertEqual(judged([entered, PUBLISHED], *last), 'broken')
        self.assertEqual(judged([PUBLISHED], *last), 'broken')


class OtherParts(unittest.TestCase):
    def judged_visa(self, rows, old, new):
        """A visa's first row is followed by one with other optional data, which is a listed exception, and then by `rows`."""
        visa = Row('V1', 'Moyo', 'V', optional='M90')
        nights = [[visa], [visa.but(optional='D30')], [visa.but(**changes) for changes in rows]]
        plan = types.SimpleNamespace(upgrade_night=1, tables=[], nights=[
            exports_plan.Night([exports_plan.Export('visas', its_rows, '', [], ',')], [], its_rows) for its_rows in nights])
        results = [{'night 1: zone': exports.Result('green', 1, visa), 'night 2: zone': exports.Result(last, 2, visa)}
                   for last in (old, new)]
        return list(exports_judge.findings((0, 6, 0), plan, *results))[-1].label

    def test_a_waiting_visa_is_neither_ended_without_a_row_nor_valid_against_one(self):
        self.assertEqual(self.judged_visa([{}], 'red', 'green'), 'listed corrected_visa')
        self.assertEqual(self.judged_visa([{}], 'green', 'red'), 'broken')
        self.assertEqual(self.judged_visa([{'state': 'lost'}], 'red', 'green'), 'broken')
        self.assertEqual(self.judged_visa([{'state': 'void'}], 'red', 'not_checked'), 'broken')

    def test_each_paper_of_a_file_is_judged_by_itself(self):
        plan, place = checks_plan.Plan(1, False, (0, 5, 0)), ('after its sync', 0)
        passport = plan.passports[0]
        plan.records = [checks_plan.Record('passport', passport, 'valid', False, passport)]
        good, revoked = (checks_plan.Record('visa', passport, fate, False, passport) for fate in ('valid', 'revoke'))

        def lines(code, *answers):
            return Result(code, '\n'.join(json.dumps({'answer': one, 'part': 'the passport'}) for one in answers), '')

        for is_new, option, new in ((True, '--distrust THA-1', lines(0, 'verified', 'verified')),
                                    (False, '--check-passport', lines(1, 'not_verified', 'verified'))):
            papers = checks_plan.Paper('evisa', good, is_new=is_new), checks_plan.Paper('evisa', revoked)
            plan.checks = {place[0]: [checks_plan.Check(papers, 'lines', 'offline', passport.zone, (option,))]}
            found = checks_judge.findings((0, 5, 0), plan, {place: lines(1, 'verified', 'not_verified')}, {place: new})
            self.assertEqual([one.label for one in found], ['broken'], option)

    def test_an_unconfirmed_passport_is_red_only_if_it_has_been_ended(self):
        old, new = (Result(code, json.dumps(said), '') for code, said in (
            (0, {'answer': 'verified'}), (1, {'answer': 'not_verified', 'part': 'the passport'})))
        for fate, label in ('revoke', 'listed unconfirmed_passport'), ('valid', 'broken'), ('correct', 'broken'):
            plan, place = checks_plan.Plan(1, False, (0, 5, 0)), ('after its sync', 0)
            passport = plan.passports[0]
            plan.records = [checks_plan.Record('passport', passport, fate, False, passport)]
            check = checks_plan.Check((checks_plan.Paper('evisa'),), 'file', 'offline', passport.zone, ('--check-passport',))
            plan.checks = {place[0]: [check]}
            (found,) = checks_judge.findings((0, 5, 0), plan, {place: old}, {place: new})
            self.assertEqual(found.label, label, fate)


if __name__ == '__main__':
    unittest.main()
