"""The differential test can fail. Its runs are long tests, so these cases give its comparison made-up results."""
import unittest

from differential.comparison import Call, first_difference

RED = {'answer': 'not_verified', 'reason': 'revoked', 'attestation_number': 7,
       'status': {'value': 'revoked', 'as_of': '2026-01-02 03:04:05 UTC', 'age_seconds': 1}}


def calls(code, said):
    return [Call('verify', code, [said])]


class Comparison(unittest.TestCase):
    def test_equal_runs_pass_with_other_times_and_numbers(self):
        status = {'value': 'revoked', 'as_of': '2026-01-02 03:04:59 UTC', 'age_seconds': 9}
        for said in RED, RED | {'attestation_number': 8, 'status': status}:
            self.assertIsNone(first_difference(calls(1, RED), calls(1, said)))

    def test_another_exit_code_verdict_or_field_is_reported(self):
        without_number = {name: value for name, value in RED.items() if name != 'attestation_number'}
        for code, said, report in (
                (4, RED, 'exit code: 1 became 4'),
                (1, RED | {'answer': 'verified'}, "json.0.answer: 'not_verified' became 'verified'"),
                (1, RED | {'new': []}, 'json.0.new: nothing became []'),
                (1, without_number, 'json.0.attestation_number: <int> became nothing'),
                (1, RED | {'attestation_number': None}, 'json.0.attestation_number: <int> became <NoneType>')):
            self.assertEqual(first_difference(calls(1, RED), calls(code, said)), f'call 0 differs: verify\n  {report}')

    def test_a_call_of_only_one_copy_is_reported(self):
        for reference, upgraded in (1, 2), (2, 1):
            self.assertEqual(first_difference(calls(1, RED) * reference, calls(1, RED) * upgraded),
                             'only one copy has run call 1: verify')

    def test_the_id_of_a_question_is_compared_but_not_that_of_a_case(self):
        def difference_in(field):
            return first_difference(*(calls(0, {field: [{'id': name}]}) for name in ('unused', 'keep_years')))
        self.assertIsNotNone(difference_in('questions'))
        self.assertIsNone(difference_in('cases'))


if __name__ == '__main__':
    unittest.main()
