"""Tells a judge who has done what to a register's records, from the drawn steps and their visible results."""
import dataclasses

from sources import COLUMNS, Result, columns_of, values_of
from sources_plan import Act


def author_of(step):
    return 'clerk' if isinstance(step, Act) else step.source.owner


def row_in(step, number):
    return next((row for row in reversed(step.rows) if row.number == number), None)


def stated_in(export, number):
    """The values of the export's row that its mapping takes as they are. An empty cell is None."""
    left_out = ['mrz', *['document_code'] * (not export.source.reads_code)]
    values = values_of(row_in(export, number), export.register)
    return {name: values[name] or None for name in columns_of(export) if name not in left_out}


@dataclasses.dataclass
class Moment:
    """One step of a register, with its result in both copies. Until this step, the copies have agreed."""
    earlier: list  # of (step, Result)
    steps_before_upgrade: int
    step: object
    old: Result
    new: Result

    def before(self, number):
        return self.earlier[-1][1].records.get(number) if self.earlier else None

    def stated(self, number):
        return stated_in(self.step, number)

    def changed_attributes(self, number):
        record = self.before(number)
        return [name for name, value in self.stated(number).items() if record and record.attributes.get(name, value) != value]

    def is_unchanged(self, number):
        before, new = self.before(number), self.new.records.get(number)
        return bool(before and new) and (new.status, new.attributes) == (before.status, before.attributes)

    def exports_of_release(self):
        return [step for step, _ in self.earlier[:self.steps_before_upgrade] if not isinstance(step, Act)]

    def exports_of_source(self):
        """Returns (place, export) for each earlier run of the step's source."""
        return [(place, step) for place, (step, _) in enumerate(self.earlier) if author_of(step) == author_of(self.step)]

    def kept_values(self, number, by, not_by):
        """The attributes that the step's row leaves empty or lacks, and that only the record of the result `by` still has."""
        keeping, other = by.records.get(number), not_by.records.get(number)
        if not (keeping and other and row_in(self.step, number)):
            return []
        return [name for name in COLUMNS[self.step.register]
                if name in keeping.attributes and name not in other.attributes and not self.stated(number).get(name)]

    def kept_despite_empty_cell(self, number):
        return [name for name in self.kept_values(number, by=self.new, not_by=self.old) if name in self.stated(number)]

    def statements(self, number, attribute):
        """The places at which the step's source has sent the value that the record has."""
        value = self.before(number).attributes.get(attribute) if self.before(number) else None
        return [place for place, export in self.exports_of_source()
                if value and row_in(export, number) and stated_in(export, number).get(attribute) == value]

    def last_author(self, number, attribute):
        """Who has given the attribute its present value."""
        author, value = None, None
        for step, result in self.earlier:
            if number in result.records and result.records[number].attributes.get(attribute) != value:
                author, value = author_of(step), result.records[number].attributes.get(attribute)
        return author

    def suspended_by(self, number):
        """Those who have suspended the record, and have not taken that back."""
        authors = set()
        for step, result in self.earlier:
            row = row_in(step, number)
            if number not in result.records or result.records[number].status != 'suspended':
                authors = set()
            elif isinstance(step, Act):
                authors |= {'clerk'} if row and step.verb == 'suspend' else set()
            elif row and result.outcome != 'refused' and number not in result.refusals:
                authors = authors | {author_of(step)} if row.state == 'Lost' else authors - {author_of(step)}
        return authors

    def is_suspended_since_release(self, number):
        records = [result.records.get(number) for _, result in self.earlier[self.steps_before_upgrade - 1:]]
        return all(record and record.status == 'suspended' for record in records)

    def suspending_sources(self, number):
        """The source of each export that has called the record lost during its present suspension."""
        sources = []
        for step, result in self.earlier:
            row = row_in(step, number)
            if number not in result.records or result.records[number].status != 'suspended':
                sources = []
            elif row and row.state == 'Lost' and not isinstance(step, Act):
                sources.append(step.source)
        return sources

    def has_new_layout_since_upgrade(self):
        """The source's first table after the upgrade has had other headings than its last one before."""
        steps = [*(step for step, _ in self.earlier), self.step]
        layouts = [(place < self.steps_before_upgrade, step.source.unread, step.source.has_personal_number)
                   for place, step in enumerate(steps) if author_of(step) == author_of(self.step)]
        return any(one[0] and not after[0] and one[1:] != after[1:] for one, after in zip(layouts, layouts[1:]))

    def acts(self, verb, number):
        """Returns (place, act) for each time that a clerk has done this to the number."""
        return [(place, step) for place, (step, result) in enumerate(self.earlier)
                if isinstance(step, Act) and (step.verb, step.row.number, result.outcome) == (verb, number, 'finished')]
