"""Runs drawn jobs with a release throughout, and again with an upgrade to today's programs on the way. See README.md.

scripts/differential calls this, and names the release's programs in SYMBOLON_RELEASED_BIN.
"""
import argparse
import collections
import concurrent.futures
import functools
import os
import pathlib
import random
import re
import subprocess
import sys
import traceback

import checks
import checks_judge
import checks_plan
import exports
import exports_judge
import exports_plan
import sources
import sources_judge
import sources_plan
import strict
from findings import Finding

RELEASED = pathlib.Path(os.environ['SYMBOLON_RELEASED_BIN'])
Part = collections.namedtuple('Part', 'plan trial judge since')
PARTS = {
    'exports': Part(exports_plan.Plan, exports.Agency, exports_judge.findings, since=(0, 4, 0)),
    'sources': Part(sources_plan.Plan, sources.Office, sources_judge.findings, since=(0, 5, 0)),
    'checks': Part(checks_plan.Plan, checks.Post, checks_judge.findings, since=(0, 5, 0)),
}


def released_version():
    said = subprocess.run([RELEASED / 'symbolon', '--version'], capture_output=True, text=True, check=True).stdout
    return tuple(map(int, re.search(r'(\d+)\.(\d+)\.(\d+)', said).groups()))


def compare(version, is_strict, task):
    seed, name = task
    part = PARTS[name]
    plan = part.plan(seed, is_strict, version)
    try:
        with part.trial(RELEASED, plan) as trial:
            stayed, upgraded = trial.run_both_copies()
    except Exception:  # The other seeds still have something to tell.
        return [Finding('broken', sentence=f'it has not come to its end:\n{traceback.format_exc()}')]
    if is_strict:
        return list(strict.findings(stayed.calls, upgraded.calls))
    return list(part.judge(version, plan, stayed.results, upgraded.results))


def main():
    parser = argparse.ArgumentParser(prog='scripts/differential COMMIT')
    parser.add_argument('--seeds', type=int, default=10, metavar='COUNT')
    parser.add_argument('--first', type=int, default=random.randrange(10**9), metavar='SEED')
    parser.add_argument('--only', choices=PARTS, action='append', help='run this part; repeatable')
    parser.add_argument('--strict', action='store_true', help='allow no difference in exit codes, JSON fields or verdicts')
    parser.add_argument('--verbose', action='store_true', help='also print the differences that differences.md allows')
    options, version, counts = parser.parse_args(), released_version(), collections.Counter()
    names = [name for name in options.only or PARTS if version >= PARTS[name].since]
    tasks = [(seed, name) for seed in range(options.first, options.first + options.seeds) for name in names]
    if not tasks:
        parser.error('there is nothing to run with these options and this release')
    print(f'{options.seeds} seeds from {options.first}, with the parts {", ".join(names)}', flush=True)
    with concurrent.futures.ProcessPoolExecutor(os.cpu_count() + 1) as pool:
        for (seed, name), findings in zip(tasks, pool.map(functools.partial(compare, version, options.strict), tasks)):
            for one in findings or [Finding('broken', sentence='it has compared nothing')]:
                counts[one.kind, one.name] += 1
                if one.kind == 'broken' or (one.kind == 'listed' and options.verbose):
                    print(f'seed {seed}, {name}, {one.label}: {one.sentence}', flush=True)
    print('\n'.join(f'{count:7} {Finding(*what).label}' for what, count in sorted(counts.items())))
    return 1 if any(kind == 'broken' for kind, _ in counts) else 0


if __name__ == '__main__':
    sys.exit(main())
