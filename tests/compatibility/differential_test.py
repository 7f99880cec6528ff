"""The differential test can fail. Its runs are long tests, so these cases give its judges made-up results."""
import json
import pathlib
import sys
import unittest

sys.path.insert(0, str(pathlib.Path(__file__).resolve().with_name('differential')))

import checks_judge  # noqa: E402
import checks_plan  # noqa: E402
import differences  # noqa: E402
import findings  # noqa: E402
import strict  # noqa: E402
from trial import Call  # noqa: E402

from network import Result  # noqa: E402

RED = {'answer': 'not_verified', 'reason': 'revoked', 'attestation_number': 7,
       'status': {'value': 'revoked', 'as_of': '2026-01-02 03:04:05 UTC', 'age_seconds': 1}}


def result(code, said):
    return Result(code, json.dumps(said), '')


def strictly(code, said):
    return [one.kind for one in strict.findings([Call(['verify'], result(1, RED))], [Call(['verify'], result(code, said))])]


class Differential(unittest.TestCase):
    def test_strict_mode_allows_other_times_and_numbers(self):
        status = {'value': 'revoked', 'as_of': '2026-01-02 03:04:59 UTC', 'age_seconds': 9}
        self.assertEqual(strictly(1, RED | {'attestation_number': 8, 'status': status}), ['kept'])

    def test_strict_mode_allows_no_other_exit_code_field_or_verdict(self):
        without_number = {name: value for name, value in RED.items() if name != 'attestation_number'}
        for code, said in ((4, RED), (1, RED | {'reason': 'suspended'}), (1, RED | {'new': []}), (1, without_number),
                           (1, RED | {'attestation_number': None})):
            self.assertEqual(strictly(code, said), ['broken'], said)

    def test_a_red_paper_may_change_its_reason_but_not_its_colour(self):
        plan, place = checks_plan.Plan(1, False, (0, 6, 0)), ('after its sync', 0)
        for code, changes, kind in ((1, {'reason': 'replaced'}, 'kept'), (0, {'answer': 'verified'}, 'broken'),
                                    (3, {'answer': 'not_checked'}, 'broken')):
            (found,) = checks_judge.findings((0, 6, 0), plan, {place: result(1, RED)}, {place: result(code, RED | changes)})
            self.assertEqual(found.kind, kind)

    def test_a_known_fault_is_no_exception(self):
        self.assertFalse(set(findings.KNOWN_FAULTS) & set(differences.steps()))


if __name__ == '__main__':
    unittest.main()
