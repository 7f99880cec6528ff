"""Compares all that the commands of two copies have answered. Only what differs between two runs of one program is left out."""
import dataclasses
import itertools
import re

TIME = re.compile(r'\d{4}-\d\d-\d\d \d\d:\d\d:\d\d UTC')
NUMBERS_IN_TEXT = re.compile(r'(?<=attestation )\d+|(?<=attestations )\d+((, | and | to )\d+)*')
# Only the type of these fields' values is compared. An office shuffles each batch, so the numbers of its records are among them.
# So is the place of a DTC's portrait, which follows a signature of varying length. Each election adds an entry to the ledger,
# and chance decides whether a killed node was the leader. So the ledger's size is among them too.
BY_CHANCE = re.compile(r'\.(\w*age_seconds|ticket|url|attestation_numbers?|replaces|picture\.offset|ids?'
                       r'|head_size|checkpoint_size|as_of_index)(\.\d+)?$')
QUESTION_ID = re.compile(r'\.questions\.(.+\.)?id$')  # It is the same in every run.
# A request lists its records in the order of those numbers.
UNORDERED = re.compile(r'\.requests\.\d+\.records$')


@dataclasses.dataclass
class Call:
    line: str
    code: int
    objects: list  # of its JSON output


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


def facts(call):
    return {'exit code': call.code, **dict(leaves(call.objects, 'json'))}


def first_difference(reference, upgraded):
    """Takes the calls of both copies, and describes the first that differs, because later ones may follow from it. Or None."""
    for place, (old, new) in enumerate(itertools.zip_longest(reference, upgraded)):
        if not (old and new):
            return f'only one copy has run call {place}: {(old or new).line}'
        before, after = facts(old), facts(new)
        if before != after:
            changes = [f'\n  {path}: {before.get(path, "nothing")} became {after.get(path, "nothing")}'
                       for path in before | after if before.get(path) != after.get(path)]
            return f'call {place} differs: {new.line}{"".join(changes)}'
    return None
