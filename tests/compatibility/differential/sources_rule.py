"""Works out from the drawn steps of sources.py what the rule of findings.Change allows for each paper."""
from findings import Change
from sources_history import author_of, row_in, stated_in
from sources_plan import MEANINGS, Act

ENDING_ACTS = {'suspend': 'suspended', 'revoke': 'revoked'}


def is_one_source(one, other):
    """The manual counts two lists as one source if they have no names and the same mapping."""
    return one.owner == other.owner or (one.mapping == other.mapping and not one.name)


class Endings:
    """Follows who suspends or revokes one record: each source by its newest row, and the clerk by her acts."""

    def __init__(self, number):
        self.number = number
        self.standing = []  # of (source or None for the clerk, suspended or revoked)
        self.last_rows = {}  # {author: the rows that ended the record in its last run}

    def note_export(self, export):
        rows = {row for row in export.rows if row.number == self.number and MEANINGS[row.state] != 'valid'}
        # A row that a clerk has overruled stays so while its source repeats it in every run.
        if row_in(export, self.number) and not (rows and rows == self.last_rows.get(author_of(export))):
            self.standing = [(source, status) for source, status in self.standing
                             if not (source and is_one_source(source, export.source))]
            self.standing += [(export.source, MEANINGS[row.state]) for row in rows]
        self.last_rows[author_of(export)] = rows

    def note_act(self, act, record):
        """`record` is what the clerk has seen. Answering a case, correcting and reissuing overrule no row."""
        if act.verb in ENDING_ACTS:
            self.standing.append((None, ENDING_ACTS[act.verb]))
        elif act.verb == 'reinstate' and record and record.status == 'suspended':
            self.standing = [(source, status) for source, status in self.standing if status == 'revoked']


def standing_endings(moment, number, since_upgrade=False):
    """Returns the statuses that rows and acts still demand for the record after the moment's step.

    With `since_upgrade`, earlier rows do not count if the record was valid at the upgrade.
    """
    endings, record = Endings(number), None
    for place, (step, result) in enumerate([*moment.earlier, (moment.step, moment.new)]):
        if since_upgrade and place == moment.steps_before_upgrade and record and record.status == 'valid':
            endings.standing = []
        if not isinstance(step, Act):
            endings.note_export(step)
        elif step.row.number == number and result.outcome == 'finished':
            endings.note_act(step, record)
        record = result.records.get(number)
    return {status for _, status in endings.standing}


def endings_in(step, number):
    """The statuses with which the step ends the record."""
    if isinstance(step, Act):
        return {ENDING_ACTS[step.verb]} if step.row.number == number and step.verb in ENDING_ACTS else set()
    return {MEANINGS[row.state] for row in step.rows if row.number == number} - {'valid'}


def changes_values(export, number, record):
    """A missing column states nothing. But a person who removes it from the mapping means its values to go."""
    if not row_in(export, number):
        return False
    is_removed_by_hand = not export.source.proposes and not export.source.has_personal_number
    return (is_removed_by_hand and 'personal_number' in record.attributes) or any(
        record.attributes.get(name) != value for name, value in stated_in(export, number).items())


def may_be_ended(moment, number):
    step, before, new = moment.step, moment.before(number), moment.new.records.get(number)
    is_answer = isinstance(step, Act) and step.verb == 'accept' and step.row.number == number
    earlier = [one for one, _ in moment.earlier]
    if before and new.status not in ('valid', before.status):
        return new.status in (standing_endings(moment, number) if is_answer else endings_in(step, number))
    # A record keeps its status from an earlier row, and so does the number of a row that has waited.
    if not new or new.status != 'valid':
        return any(endings_in(one, number) for one in [step, *earlier])
    if isinstance(step, Act) and not is_answer:
        return step.row.number == number and step.verb in ('correct', 'adopt', 'reissue')
    exports = [one for one in earlier if not isinstance(one, Act)] if is_answer else [step]
    return any(changes_values(one, number, before or new) for one in exports)


def may_be_valid(moment, number):
    before, old, new = moment.before(number), moment.old.records.get(number), moment.new.records.get(number)
    # No drawn job or act brings a revoked record back, and only a record's newest paper is ever valid.
    if (before and before.status == 'revoked') or (new and 'valid' in [*new.statuses.values()][:-1]):
        return False
    # No later version can know of a row that the release has dropped before the upgrade, and still ignores.
    return not standing_endings(moment, number, since_upgrade=bool(old) and old.status == 'valid')


def changes_in(moment, number):
    """If the two copies have attested other values, the newest paper of the upgraded one is a paper that the release lacks."""
    old, new = (result.records.get(number) for result in (moment.old, moment.new))
    own_paper = len(new.statuses) - 1 if old and new and old.attributes != new.attributes else None
    colours = {colour for (owner, paper), colour in moment.new.colours.items() if owner == number and
               (colour != moment.old.colours.get((owner, paper)) or (paper, colour) == (own_paper, 'green'))}
    return [Change(colour, may_be_valid(moment, number), may_be_ended(moment, number)) for colour in colours]
