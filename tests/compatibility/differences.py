"""Reads the rows of differences.md."""
import collections
import pathlib
import re

from interface import ALL_RELEASES, COMMITS

# The releases that have recorded jobs.
VERSIONS = {version: commit for version, commit in COMMITS.items() if (ALL_RELEASES / commit / 'jobs.jsonl').exists()}
Difference = collections.namedtuple('Difference', 'rule wrong_result version steps')


def rows():
    for line in pathlib.Path(__file__).with_suffix('.md').read_text(encoding='utf-8').splitlines():
        if line.startswith('|') and not line.startswith(('|---', '| what a job must expect')):
            rule, wrong_result, version, named = (cell.strip() for cell in line.split('|')[1:-1])
            yield Difference(rule, wrong_result, version, re.findall(r'`(\w+)`', named))


def steps():
    """{step: the version whose result holds}"""
    return {step: row.version for row in rows() for step in row.steps}
