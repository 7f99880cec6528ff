"""Runs the jobs of jobs.py on what a release has prepared, and notes what each step achieves.

replay.py FOLDER records them for the release in SYMBOLON_BIN. scripts/add-release does that, too.
"""
import json
import os
import pathlib
import re
import shlex
import sys

import jobs
import jobs_disclosures
import jobs_doubt
import jobs_guarantees
import jobs_journal
import jobs_nights
import jobs_operating
import jobs_oversight
import jobs_police
import jobs_proposals
import jobs_register
import jobs_returns
import jobs_tables
import jobs_verdicts
from stored import Stored, pack
from tour import own_addresses
from workplace import Workplace, read, write

from network import BIN

ON_TOKEN = {'SOFTHSM2_CONF': 'softhsm2.conf', 'SYMBOLON_TOKEN_STATE': '.', 'PATH': os.environ['PATH']}
# These are times, places in the ledger, and descriptions that may grow. Other texts count only if they look like a code.
MOVING = re.compile('attestation|successor|entry|sequence|index|size|signat|time|as_?of|age|_ms|'
                    '^(id|publication|checked|topics|not_confirmed)$', re.I)


def stable(value):
    if isinstance(value, dict):
        return {key: stable(inner) for key, inner in value.items() if not MOVING.search(key) and stable(inner) is not None}
    if isinstance(value, list):
        return [stable(inner) for inner in value]
    return None if isinstance(value, str) and not re.fullmatch(r'[A-Za-z_-]*', value) else value


class Commands(Workplace):
    def must(self, line):
        done = self.run(shlex.split(line))
        assert done.code == 0, f'{line}\n{done.out}{done.err}'
        return done.json


class Night(Stored, Commands):
    ARCHIVE = 'jobs.tar.xz'

    def start_servers(self):
        self.env |= ON_TOKEN
        self.results, self.expected = {}, {}
        self.ask('network up network')

    def note(self, step, result, expected=None):
        """`expected` is the right result of a listed step, if no release has recorded that."""
        self.results[step] = result
        self.expected[step] = expected

    def step(self, step, line, only=None, expected=None):
        done = self.ask(line)
        said = {key: value for key, value in done.json.items() if only is None or key in only}
        self.note(step, {'exit': done.code, **stable(said)}, expected)
        return done.json

    def post(self, step, route, body):
        return self.step(step, shlex.join(['post', f'/v1/{route}', json.dumps(body)]))


def has_register(release):
    return release.name != '4322e32'


def run(release):
    with Night(BIN, release) as night:
        for job in jobs.JOBS + (jobs_register.JOBS + jobs_guarantees.JOBS if has_register(release) else []):
            job(night)
        for job in jobs_doubt.JOBS if release.name not in ('4322e32', '7c40383') else []:
            job(night)
        for job in jobs_operating.JOBS if release.name not in ('4322e32', '7c40383', 'e2e476b') else []:
            job(night)
        for job in jobs_proposals.JOBS + jobs_verdicts.JOBS if release.name not in ('4322e32', '7c40383') else []:
            job(night)
        for job in jobs_oversight.JOBS + jobs_journal.JOBS if release.name not in ('4322e32', '7c40383', 'e2e476b') else []:
            job(night)
        for job in jobs_disclosures.JOBS + jobs_tables.JOBS if release.name not in ('4322e32', '7c40383', 'e2e476b') else []:
            job(night)
        is_from_0_7_0 = release.name not in ('4322e32', '7c40383', 'e2e476b', '98aae48')
        for job in jobs_nights.JOBS + jobs_police.JOBS + jobs_returns.JOBS if is_from_0_7_0 else []:
            job(night)
    return night


def recorded(release):
    return dict(map(json.loads, read(release / 'jobs.jsonl').splitlines()))


def record(release):
    with Commands(BIN) as place:
        place.env, addresses = ON_TOKEN, own_addresses()
        jobs.prepare(place, addresses)
        if has_register(release):
            jobs_register.prepare(place, addresses[-1])
            jobs_guarantees.prepare(place, addresses[-2], release)
        pack(release / Night.ARCHIVE, addresses[0].partition(':')[0])
    write(release / 'jobs.jsonl', ''.join(json.dumps(step) + '\n' for step in run(release).results.items()))


if __name__ == '__main__':
    record(pathlib.Path(sys.argv[1]).resolve())
