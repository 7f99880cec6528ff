"""What a judge says about one result of the upgraded copy."""
import dataclasses

import differences

# The outcomes of a job that an upgrade must keep, each with those that are as good.
AS_GOOD = {'finished': {'finished'}, 'applied': {'applied', 'finished'}, 'refused': {'refused', 'applied', 'finished'}}


@dataclasses.dataclass(frozen=True)
class Finding:
    kind: str  # kept, listed or broken
    name: str = ''
    sentence: str = ''

    @property
    def label(self):
        return f'{self.kind} {self.name}'.strip()


@dataclasses.dataclass(frozen=True)
class Change:
    """The upgraded copy gives a paper another colour than the release. The reasons follow from the drawn inputs alone."""
    colour: str
    may_be_valid: bool  # No source's newest row ends the paper, or a clerk has overruled that row.
    may_be_ended: bool  # A row or a clerk's act changes or ends its record.

    @property
    def objection(self):
        """The rule that stands above all exceptions. It only forbids, and excuses nothing."""
        if self.colour == 'green' and not self.may_be_valid:
            return 'a paper is valid although a row or a clerk has ended it'
        if self.colour == 'red' and not self.may_be_ended:
            return 'a paper is ended although no row and no clerk has changed or ended its record'
        return None


def kept(what):
    return Finding('kept', what)


def difference(sentence, changes, name):
    """`name` is a step of differences.md. Any other difference breaks the promise."""
    objections = sorted({change.objection for change in changes} - {None})
    sentence = '; '.join([sentence, *objections])
    if objections:
        return Finding('broken', '', sentence)
    return Finding('listed', name, sentence) if name in differences.steps() else Finding('broken', '', sentence)
