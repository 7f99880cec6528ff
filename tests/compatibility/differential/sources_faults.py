"""Recognises the faults of known_faults.md in a step of sources.py."""
from sources_history import author_of, row_in
from sources_plan import Export


def proposal_loses_column(moment, number):
    if not moment.step.source.proposes or moment.step.source.has_personal_number:
        return False
    if number is None:  # The approver has not seen the removals.
        return moment.new.asked_again
    return moment.kept_values(number, by=moment.old, not_by=moment.new) == ['personal_number']


def returned_row(moment, number):
    row, new = row_in(moment.step, number), moment.new.records.get(number)
    if not (row and row.state == 'Lost' and new and new.status == 'valid' and moment.acts('reinstate', number)):
        return False
    rows = [row_in(export, number) for _, export in moment.exports_of_source()]
    return row in rows and None in rows[rows.index(row):]


def withdrawn_value_stays(moment, number):
    """Somebody else has supplied the value. The source has repeated it, but only under the release or with other columns."""
    kept = moment.kept_despite_empty_cell(number)
    places = [place for name in kept for place in moment.statements(number, name)]
    is_foreign = all(moment.last_author(number, name) != author_of(moment.step) for name in kept)
    later = [moment.earlier[place][0].source.fields for place in places if place >= moment.steps_before_upgrade]
    return is_foreign and bool(places) and moment.step.source.fields not in later


def known_fault(moment, number):
    """Returns the fault's name, or None. Without a number, the difference concerns the whole job."""
    if not isinstance(moment.step, Export):
        return None
    faults = proposal_loses_column, returned_row, withdrawn_value_stays
    return next((fault.__name__ for fault in faults if fault(moment, number)), None)
