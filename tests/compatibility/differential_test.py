"""The differential test can fail. Its runs are long tests, so these cases give its judges made-up results."""
import dataclasses
import json
import pathlib
import sys
import unittest

sys.path.insert(0, str(pathlib.Path(__file__).resolve().with_name('differential')))

import checks_judge  # noqa: E402
import checks_plan  # noqa: E402
import sources  # noqa: E402
import sources_exceptions  # noqa: E402
import strict  # noqa: E402
from sources_history import Moment  # noqa: E402
from sources_plan import USUAL_WORDS, Entry, Export, Source  # noqa: E402
from trial import Call  # noqa: E402

from network import Result  # noqa: E402

RED = {'answer': 'not_verified', 'reason': 'revoked', 'attestation_number': 7,
       'status': {'value': 'revoked', 'as_of': '2026-01-02 03:04:05 UTC', 'age_seconds': 1}}
GREEN, AMBER = {'answer': 'verified'}, {'answer': 'not_checked'}


def result(code, said):
    return Result(code, json.dumps(said), '')


def strictly(code, said):
    return [one.kind for one in strict.findings([Call(['verify'], result(1, RED))], [Call(['verify'], result(code, said))])]


def judge_visa(old, new, situation='after its sync', way='online', fate='valid', expiry=checks_plan.FAR_EXPIRY, zone=None):
    """Judges an upgrade from 0.5.0 by one check with --check-passport. `fate` and `expiry` are those of the passport."""
    plan = checks_plan.Plan(1, False, (0, 5, 0))
    row = plan.passports[0].but(expiry=expiry)
    plan.records = [checks_plan.Record('passport', row, fate, False, row)]
    check = checks_plan.Check((checks_plan.Paper('evisa'),), 'file', way, zone or row.zone, ('--check-passport',))
    plan.checks = {situation: [check]}
    (found,) = checks_judge.findings((0, 5, 0), plan, {(situation, 0): old}, {(situation, 0): new})
    return found.label


def judge_birth(old, new, fate='valid', damage='', way='online', passport='', options=(), kind='birth'):
    """Judges an upgrade from 0.6.0 by one check of an SD-JWT."""
    plan, place = checks_plan.Plan(1, False, (0, 6, 0)), ('after its sync', 0)
    record = checks_plan.Record(kind, plan.passports[0], fate, False, plan.passports[0])
    plan.checks = {place[0]: [checks_plan.Check((checks_plan.Paper('sd-jwt', record, damage),), 'file', way, passport, options)]}
    (found,) = checks_judge.findings((0, 6, 0), plan, {place: old}, {place: new})
    return found.label


def explain_statuses(explain, edits, old, new):
    """A register suspends a birth, edits its mapping, and calls the birth valid."""
    def showing(status):
        return sources.Result('finished', False, [], {}, {'B1': sources.Record({'family_name': 'Moyo'}, {1: status})}, {})

    source, row = Source('register', ''), Entry('B1', 'Moyo')
    lost = Export('births', source, (row.but(state='Lost'),))
    found = Export('births', dataclasses.replace(source, **edits), (row.but(state='Valid'),))
    moment = Moment([(lost, showing('suspended'))], 1, found, showing(old), showing(new))
    return explain(moment, 'B1')


class Differential(unittest.TestCase):
    def test_strict_mode_allows_other_times_and_numbers(self):
        status = {'value': 'revoked', 'as_of': '2026-01-02 03:04:59 UTC', 'age_seconds': 9}
        self.assertEqual(strictly(1, RED | {'attestation_number': 8, 'status': status}), ['kept'])

    def test_strict_mode_allows_no_other_exit_code_field_or_verdict(self):
        without_number = {name: value for name, value in RED.items() if name != 'attestation_number'}
        for code, said in ((4, RED), (1, RED | {'reason': 'suspended'}), (1, RED | {'new': []}), (1, without_number),
                           (1, RED | {'attestation_number': None})):
            self.assertEqual(strictly(code, said), ['broken'], said)

    def test_strict_mode_compares_the_id_of_a_question(self):
        for field, kind in ('questions', 'broken'), ('cases', 'kept'):
            old, new = ([Call(['publish'], result(0, {field: [{'id': name}]}))] for name in ('unused', 'keep_years'))
            self.assertEqual([one.kind for one in strict.findings(old, new)], [kind])

    def test_a_red_paper_may_change_its_reason_but_not_its_colour(self):
        plan, place = checks_plan.Plan(1, False, (0, 6, 0)), ('after its sync', 0)
        for code, changes, kind in ((1, {'reason': 'replaced'}, 'kept'), (0, {'answer': 'verified'}, 'broken'),
                                    (3, {'answer': 'not_checked'}, 'broken')):
            (found,) = checks_judge.findings((0, 6, 0), plan, {place: result(1, RED)}, {place: result(code, RED | changes)})
            self.assertEqual(found.kind, kind)

    def test_a_crash_or_a_lost_verdict_is_not_amber(self):
        self.assertEqual(judge_visa(result(3, AMBER), result(4, AMBER)), 'kept amber')
        for new in Result(-11, '', ''), result(-6, AMBER), result(3, {'error': {'reason': 'unavailable'}}):
            self.assertEqual(judge_visa(result(3, AMBER), new), 'broken', new.code)
        self.assertEqual(judge_visa(result(0, GREEN), result(-6, AMBER | {'part': 'the passport'}), fate='revoke'), 'broken')

    def test_a_visa_may_become_amber_only_if_its_passport_cannot_be_confirmed(self):
        old, new = result(0, GREEN), result(3, AMBER | {'part': 'the passport'})
        for drawn in {}, {'fate': 'correct'}, {'way': 'or offline'}:
            self.assertEqual(judge_visa(old, new, **drawn), 'broken', drawn)
        for drawn in ({'fate': 'suspend'}, {'expiry': '2021-03-04'}, {'zone': checks_plan.SEALS_PASSPORT}, {'way': 'offline'},
                      {'way': 'trust only'}, {'situation': 'without its node'}):
            self.assertEqual(judge_visa(old, new, **drawn), 'listed unconfirmed_passport', drawn)

    def test_only_a_compared_certificate_may_be_refused_as_no_visa(self):
        compared, refused = result(0, GREEN | {'holder': {}}), result(2, {'error': {'reason': 'no_visa'}})
        self.assertEqual(judge_birth(compared, refused, passport='zone'), 'listed certificate_as_visa')
        self.assertEqual(judge_birth(compared, refused), 'broken')
        self.assertEqual(judge_birth(compared, refused, passport='zone', kind='visa'), 'broken')
        self.assertEqual(judge_birth(result(1, RED), refused, passport='zone'), 'broken')

    def test_a_slow_clock_makes_only_a_good_document_amber(self):
        old, new = result(1, RED | {'reason': 'bad_signature'}), result(4, {'answer': 'status_unknown'})
        self.assertEqual(judge_birth(old, new, way='offline earlier'), 'listed slow_clock')
        self.assertEqual(judge_birth(old, result(0, GREEN), way='offline earlier'), 'broken')
        for drawn in {'way': 'offline'}, {'fate': 'revoke'}, {'damage': 'altered'}:
            self.assertEqual(judge_birth(old, new, **{'way': 'offline earlier'} | drawn), 'broken', drawn)

    def test_only_a_cut_response_may_become_amber(self):
        old, new = result(1, RED | {'reason': 'challenge_failed'}), result(3, AMBER)
        self.assertEqual(judge_birth(old, new, options=('--cut-response',)), 'listed cut_response')
        self.assertEqual(judge_birth(old, new, options=('--wrong-response',)), 'broken')

    def test_only_an_edited_mapping_explains_a_kept_suspension_and_nothing_a_lifted_one(self):
        from_0_5_0, from_0_6_0 = sources_exceptions.explanation_from_0_5_0, sources_exceptions.explanation_from_0_6_0
        for edits in {'name': 'Register'}, {'words': (*USUAL_WORDS, 'Frozen')}:
            self.assertEqual(explain_statuses(from_0_6_0, edits, 'valid', 'suspended'), 'edited_mapping_lifts')
            self.assertIsNone(explain_statuses(from_0_5_0, edits, 'suspended', 'valid'))
        for edits in {}, {'options': '--correct'}:
            self.assertIsNone(explain_statuses(from_0_6_0, edits, 'valid', 'suspended'))


if __name__ == '__main__':
    unittest.main()
