"""What a judge says about one result of the upgraded copy."""
import dataclasses
import pathlib
import re

import differences

# The outcomes of a job that an upgrade must keep, each with those that are as good.
AS_GOOD = {'finished': {'finished'}, 'applied': {'applied', 'finished'}, 'refused': {'refused', 'applied', 'finished'}}
KNOWN_FAULTS = re.findall(r'^\| `(\w+)` ', pathlib.Path(__file__).with_name('known_faults.md').read_text(encoding='utf-8'), re.M)


@dataclasses.dataclass(frozen=True)
class Finding:
    kind: str  # kept, listed, known or broken
    name: str = ''
    sentence: str = ''

    @property
    def label(self):
        return f'{self.kind.replace("known", "known fault")} {self.name}'.strip()


def kept(what):
    return Finding('kept', what)


def difference(sentence, name=None):
    """`name` is a step of differences.md or a fault of known_faults.md. Any other difference breaks the promise."""
    if name in KNOWN_FAULTS:
        return Finding('known', name, sentence)
    return Finding('listed', name, sentence) if name in differences.steps() else Finding('broken', '', sentence)
