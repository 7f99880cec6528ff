"""Runs both auditors, and puts their answers into the terms of cases.json."""
import collections
import contextlib
import functools
import io
import json
import os
import pathlib
import re
import sys

ROOT = pathlib.Path(__file__).resolve().parents[3]
SECOND_AUDITOR = ROOT / 'samples/examples/audit'
sys.path += [str(SECOND_AUDITOR), str(ROOT / 'tests/system')]

import audit  # noqa: E402
import forking  # noqa: E402

ANSWERS = {0: 'sound', 1: 'unsound', 2: 'no_finding'}
Answer = collections.namedtuple('Answer', 'answer entry reason rejected said')


def write_files(folder, files):
    for parent in {os.path.dirname(name) for name in files}:
        os.makedirs(folder / parent, exist_ok=True)
    for name, content in files.items():
        (folder / name).write_bytes(content)


def symbolon(*arguments):
    # The cache of verified members is left out: each audit must check its trust bundle itself.
    return forking.run([f'{os.environ["SYMBOLON_BIN"]}/symbolon', *arguments], {**os.environ, 'STATE_DIRECTORY': os.devnull})


@functools.cache
def reasons_by_sentence():
    """A finding of `symbolon audit` has the sentence of a verdict, but not its name."""
    rows = re.findall(r'\{Verdict::\w+,\s+"(\w+)",((?:\s+"[^"]*")+)\}', (ROOT / 'core/ledger/state/verdict.cc').read_text())
    return {''.join(re.findall(r'"([^"]*)"', pieces)): name for name, pieces in rows}


def first(export, trust, *options):
    done = symbolon('audit', '--bundle', export, '--trust', trust, '--json', *options)
    if done.returncode == 3 and json.loads(done.stdout)['error']['code'] == 'UNIMPLEMENTED':
        return Answer('no_finding', None, None, None, done.stdout.decode())
    if done.returncode not in ANSWERS:
        return Answer('crash', None, None, None, f'exit code {done.returncode}: {done.stdout + done.stderr}')
    report = json.loads(done.stdout)
    if done.returncode == 0:
        rejected = sorted((row['entry'], row['verdict']) for row in report['newest_entries'] if row['verdict'] != 'accepted')
        if collections.Counter(verdict for _, verdict in rejected) != report['rejected_entries']:
            raise AssertionError(f'{export}: the report counts a rejected entry that is not among the newest that it lists')
        return Answer('sound', None, None, rejected, '')
    finding = report.get('finding') or report.get('error') or report['wrong_files'][0]
    said = finding.get('detail') or finding['message']
    reason = next((name for sentence, name in reasons_by_sentence().items() if sentence in said), None)
    return Answer(ANSWERS[done.returncode], finding.get('entry_index', finding.get('first_entry')), reason, None, str(finding))


def second(export, trust):
    with contextlib.redirect_stdout(io.StringIO()) as output:
        code = audit.main([str(export), '--trust', str(trust), '--json'])
    report = json.loads(output.getvalue())
    if 'this program has failed' in (report['problem'] or ''):
        return Answer('crash', None, None, None, report['problem'])
    rejected = [(row['index'], row['verdict']) for row in report['rejected']] if code == 0 else None
    return Answer(ANSWERS[code], report['entry'], report['reason'], rejected, report['problem'])
