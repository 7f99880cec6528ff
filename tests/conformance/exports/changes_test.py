"""Both auditors agree on seeded changes to an export. SYMBOLON_SEEDS=FIRST..END chooses other seeds."""
import collections
import os
import pathlib
import tempfile
import unittest

import auditors
from generator import changes

SEEDS = os.environ.get('SYMBOLON_SEEDS', '0..1000' if os.environ.get('SYMBOLON_LONG_TESTS') else '0..40')


def ask_both(files, trust):
    with tempfile.TemporaryDirectory() as name:
        folder = pathlib.Path(name)
        auditors.write_files(folder / 'export', files)
        (folder / 'trust.json').write_bytes(trust)
        return [auditor(folder / 'export', folder / 'trust.json') for auditor in (auditors.first, auditors.second)]


def agree(first, second):
    """Of several faults, each auditor may meet another one first. But one entry has one verdict."""
    same_entry = first.entry is not None and first.entry == second.entry and first.reason and second.reason
    return (first.answer == second.answer != 'crash' and first.rejected == second.rejected
            and (not same_entry or first.reason == second.reason))


def outcome(change, answers):
    for answer in answers:
        if answer.answer == 'sound':
            return f'sound, {dict(answer.rejected).get(change.index, "accepted")}'
    return f'{answers[-1].answer}, {answers[-1].reason or "no verdict"}'


class SeededChanges(unittest.TestCase):
    def test_the_unchanged_export_is_sound(self):
        ledger = changes.ledger_of(changes.history())
        self.assertEqual([answer.answer for answer in ask_both(ledger.export(), ledger.trust())], ['sound', 'sound'])

    def test_both_auditors_agree(self):
        print(f'\nSYMBOLON_SEEDS={SEEDS}')
        seeds = range(*map(int, SEEDS.split('..')))
        kinds, outcomes, differences = collections.Counter(), collections.Counter(), []
        for seed in seeds:
            change = changes.draw(seed)
            answers = [ask_both(files, trust) for files, trust in change.variants]
            differences += [f'seed {seed}, {change.kind}, entry {change.index}:\n  {first}\n  {second}'
                            for first, second in answers if not agree(first, second)]
            kinds[change.kind] += 1
            outcomes[outcome(change, [first for first, _ in answers])] += 1
        for title, counts in ('What was changed', kinds), ('Outcomes', outcomes):
            print(f'{title}:', *(f'{count:6} {name}' for name, count in counts.most_common()), sep='\n')
        self.assertFalse(bool(differences), '\n' + '\n'.join(differences))


if __name__ == '__main__':
    unittest.main()
