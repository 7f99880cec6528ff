"""Compares all that the commands of two copies have answered. Only what differs between two runs of one program is left out."""
import itertools
import re
import shlex

from findings import Finding, kept

TIME = re.compile(r'\d{4}-\d\d-\d\d \d\d:\d\d:\d\d UTC')
NUMBERS_IN_TEXT = re.compile(r'(?<=attestation )\d+|(?<=attestations )\d+((, | and | to )\d+)*')
# Only the type of these fields' values is compared. An office shuffles each batch, so the numbers of its records are among them.
# So is the place of a DTC's portrait, which follows a signature of varying length.
BY_CHANCE = re.compile(r'\.(\w*age_seconds|ticket|url|attestation_numbers?|replaces|picture\.offset|ids?)(\.\d+)?$')
QUESTION_ID = re.compile(r'\.questions\.(.+\.)?id$')  # It is the same in every run.
# A request lists its records in the order of those numbers.
UNORDERED = re.compile(r'\.requests\.\d+\.records$')


def leaves(value, path=''):
    """Yields (path, value) for all values of a command's JSON, and for each empty list and object."""
    if UNORDERED.search(path) and isinstance(value, list):
        value = sorted(value, key=lambda record: list(leaves(record)))
    if isinstance(value, (dict, list)) and value:
        for key, inner in value.items() if isinstance(value, dict) else enumerate(value):
            yield from leaves(inner, f'{path}.{key}')
    elif BY_CHANCE.search(path) and not QUESTION_ID.search(path):
        yield path, f'<{type(value).__name__}>'
    elif isinstance(value, str):
        yield path, repr(NUMBERS_IN_TEXT.sub('<number>', TIME.sub('<time>', value)))
    else:
        yield path, repr(value)


def facts(result):
    return {'exit code': result.code, **dict(leaves(result.objects, 'json'))}


def findings(stayed, upgraded):
    """Takes the calls of both copies. It ends at the first that differs, because later differences may follow from it."""
    for place, (old, new) in enumerate(itertools.zip_longest(stayed, upgraded)):
        if not (old and new):
            yield Finding('broken', sentence=f'only one copy has run call {place}: {shlex.join((old or new).words)}')
            return
        before, after = facts(old.result), facts(new.result)
        if before != after:
            changes = [f'\n  {path}: {before.get(path, "nothing")} became {after.get(path, "nothing")}'
                       for path in before | after if before.get(path) != after.get(path)]
            yield Finding('broken', sentence=f'call {place}, {shlex.join(new.words)}{"".join(changes)}')
            return
        yield kept('calls')
