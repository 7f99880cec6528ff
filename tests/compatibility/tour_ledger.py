"""The tour's steps for an auditor's questions, and for statuses in segments. They follow tour_records.keep."""
import interface
from tour_records import AUDITOR, VERIFIER
from workplace import THA, read

STATE = '--state scratch/audit-state'


def questions(t):
    listed = {kind: t.must(f'ledger list --kind {kind} --agency {THA} --limit 2 {STATE}', kind)['entries']
              for kind in ('batch', 'revocation', 'suspension', 'governance')}
    for kind, entries in listed.items():
        t.must(f'ledger show {entries[-1]["entry"]} {STATE}', kind)
    t.must(f'ledger list --first 2020-01-01 --last 2200-01-01 --out scratch/entries.csv --cached {AUDITOR} {STATE}', 'out')
    at = listed['suspension'][0]['time'].removesuffix(' UTC').replace(' ', 'T')
    t.must(f'audit {AUDITOR} {STATE} --at {at} --paper papers/valid --paper papers/revoked', 'at')
    t.case('at a later time', f'audit {AUDITOR} {STATE} --at 2200-01-01 --paper papers/valid')

    for name, source in (('with metrics', f'{AUDITOR} {STATE}'), ('no export', '--bundle scratch/none')):
        t.case(name, f'audit {source} --prometheus scratch/audit.prom')
        t.facts.update(interface.of_metrics(read('scratch/audit.prom')))


def segments(t):
    t.must(f'sync {VERIFIER} --segments --out scratch/segments', 'segments')
    t.wrote('trust bundle with segments', 'scratch/segments/trust.json')
    t.must('site --from scratch/segments --on-demand --out scratch/site', 'segments')
    t.must('sync --from scratch/segments --no-segments --out scratch/segments', 'no segments')
