"""The tour's steps for an auditor's questions, and for statuses in segments. They follow tour_records.keep."""
import pathlib
import subprocess

import interface
from tour_records import AUDITOR, VERIFIER
from workplace import THA, read

STATE = '--state scratch/audit-state'
# Three nodes of 0.6.0 have written this export. Its leader's clock was 8 hours fast for one batch, and was then set right.
# Attestation 1 was revoked seconds later, four hours before the asked time. The head is of the next day.
FAST_CLOCK_EXPORT = pathlib.Path(__file__).resolve().with_name('fast_clock_export.tar.xz')
AFTER_THE_REVOCATION = '2027-01-04T07:19'


def questions(t):
    listed = {kind: t.must(f'ledger list --kind {kind} --agency {THA} --limit 2 {STATE}', kind)['entries']
              for kind in ('batch', 'revocation', 'suspension', 'governance')}
    for kind, entries in listed.items():
        t.must(f'ledger show {entries[-1]["entry"]} {STATE}', kind)
    t.must(f'ledger list --first 2020-01-01 --last 2200-01-01 --out scratch/entries.csv --cached {AUDITOR} {STATE}', 'out')
    at = listed['suspension'][0]['time'].removesuffix(' UTC').replace(' ', 'T')
    t.must(f'audit {AUDITOR} {STATE} --at {at} --paper papers/valid --paper papers/revoked', 'at')
    t.case('at a later time', f'audit {AUDITOR} {STATE} --at 2200-01-01 --paper papers/valid')
    question = f'audit {AUDITOR} {STATE} --paper papers/corrected --paper papers/passport'
    t.must(f'{question} --at 2020-01-01T09:30 --time-zone Asia/Bangkok', 'versions')
    t.case('bad time zone', f'{question} --at 2020-01-01 --time-zone Asia/Atlantis')
    t.case('clocks change', f'{question} --at 2026-03-29T02:30 --time-zone Europe/Berlin')

    for name, source in (('with metrics', f'{AUDITOR} {STATE}'), ('no export', '--bundle scratch/none')):
        t.case(name, f'audit {source} --prometheus scratch/audit.prom')
        t.facts.update(interface.of_metrics(read('scratch/audit.prom')))


def doubtful_date(t):
    """The rest of this report depends on how long ago the export was made."""
    subprocess.run(['tar', '--no-same-owner', '-xJf', FAST_CLOCK_EXPORT, '-C', 'scratch'], check=True)
    done = t.run(f'audit --bundle scratch/fast_clock_export --number 1 --at {AFTER_THE_REVOCATION}'.split())
    t.note('symbolon audit (doubtful date)', done.code, [{'statuses': done.json['statuses']}])


def segments(t):
    t.must(f'sync {VERIFIER} --segments --out scratch/segments', 'segments')
    t.wrote('trust bundle with segments', 'scratch/segments/trust.json')
    t.must('site --from scratch/segments --on-demand --out scratch/site', 'segments')
    t.must('sync --from scratch/segments --no-segments --out scratch/segments', 'no segments')
