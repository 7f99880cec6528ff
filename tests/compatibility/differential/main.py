"""Runs drawn jobs with a commit's programs throughout, and again with an upgrade to today's programs on the way. See README.md.

scripts/differential calls this, and names the commit's programs in SYMBOLON_RELEASED_BIN.
"""
import argparse
import concurrent.futures
import dataclasses
import functools
import os
import pathlib
import random
import sys
import traceback

import checks
import checks_plan
import exports
import exports_plan
import sources
import sources_plan
from comparison import first_difference

REFERENCE = pathlib.Path(os.environ['SYMBOLON_RELEASED_BIN'])
PARTS = {'exports': (exports_plan.Plan, exports.Agency), 'sources': (sources_plan.Plan, sources.Office),
         'checks': (checks_plan.Plan, checks.Post)}


@dataclasses.dataclass
class Outcome:
    calls: list  # of the upgraded copy
    failure: str | None


def run_history(on_postgres, task):
    seed, name = task
    make_plan, make_trial = PARTS[name]
    try:
        with make_trial(REFERENCE, make_plan(seed), on_postgres) as trial:
            reference, upgraded = trial.run_both_copies()
    except Exception:  # The other histories still run.
        return Outcome([], f'the history did not finish:\n{traceback.format_exc()}')
    return Outcome(upgraded, first_difference(reference, upgraded))


def main():
    parser = argparse.ArgumentParser(prog='scripts/differential COMMIT')
    parser.add_argument('--seeds', type=int, default=10, metavar='COUNT', help='how many seeds to run (default: 10)')
    parser.add_argument('--first', type=int, default=random.randrange(10**9), metavar='SEED', help='default: a random one')
    parser.add_argument('--only', choices=PARTS, action='append', help='run this part; repeatable')
    parser.add_argument('--postgres', action='store_true', help='keep the vault on a private PostgreSQL server')
    parser.add_argument('--verbose', action='store_true', help='also print each command after the upgrade, with its exit code')
    options = parser.parse_args()
    if options.seeds < 1:
        parser.error('--seeds must be at least 1')
    names = options.only or list(PARTS)
    tasks = [(seed, name) for seed in range(options.first, options.first + options.seeds) for name in names]
    print(f'{options.seeds} seeds from {options.first}, with the parts {", ".join(names)}', flush=True)
    failures = commands = 0
    with concurrent.futures.ProcessPoolExecutor(os.cpu_count() + 1) as pool:
        for (seed, name), outcome in zip(tasks, pool.map(functools.partial(run_history, options.postgres), tasks)):
            for place, call in enumerate(outcome.calls if options.verbose else []):
                print(f'seed {seed}, {name}: call {place} exits with {call.code}: {call.line}', flush=True)
            if outcome.failure:
                print(f'seed {seed}, {name}: {outcome.failure}', flush=True)
                failures += 1
            else:
                commands += len(outcome.calls)
    print(f'{len(tasks) - failures} of {len(tasks)} histories are equal, with {commands} commands')
    return 1 if failures else 0


if __name__ == '__main__':
    sys.exit(main())
