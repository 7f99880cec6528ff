"""Recognises why a step of sources.py has ended otherwise than with 0.5.0, from what was drawn and what its users can see.

Each function returns a step of differences.md, a fault of known_faults.md, or None.
"""
from sources_history import author_of, row_in
from sources_plan import MEANINGS, Export


def lifted_suspension(moment, number):
    before, old, new = moment.before(number), moment.old.records.get(number), moment.new.records.get(number)
    if not (before and before.status == old.status == 'suspended' and new.status == 'valid'):
        return None
    if moment.suspended_by(number) - {author_of(moment.step)}:
        return 'lifts_other_list'
    if moment.new.outcome == 'refused':
        return 'refused_table_lifts'
    if row_in(moment.step, number).state != 'Valid' or moment.old.outcome == 'refused' or not follows_row(moment, number):
        return None
    source = moment.step.source
    # Each night's proposal follows that night's table, so it may be an edit, too.
    is_edited = any(one.owner == source.owner and (source.proposes or (one.words, one.name) != (source.words, source.name))
                    for one in moment.suspending_sources(number))
    return 'edited_mapping_lifts' if is_edited else None


def newly_read_column(moment, number):
    new, source = moment.new.records.get(number), moment.step.source
    if not source.has_category or not any('category' not in record.attributes for record in moment.old.records.values()):
        return None
    is_refused = moment.new.outcome == 'refused' and 'changed_since_published' in moment.new.reasons
    return 'proposal_reads_more' if is_refused or (new and 'category' in new.attributes) else None


def dismissed_number(moment, number):
    if number not in moment.new.refusals or moment.before(number):
        return None
    for place, act in moment.acts('dismiss', number):
        is_meant = act.ground == 'fraud' or place >= moment.steps_before_upgrade
        return 'dismissed_row' if is_meant and act.row.person == row_in(moment.step, number).person else 'dismissal_bans_number'
    return None


def waiting_values(moment, number):
    changed, author = moment.changed_attributes(number), author_of(moment.step)
    if moment.new.refusals.get(number) != 'needs_decision' or not changed or not follows_row(moment, number):
        return None
    for _, adoption in moment.acts('adopt', number)[-1:]:
        row = row_in(moment.step, number)
        has_followed = (row.family, row.mother) == (adoption.row.family, adoption.row.mother)
        return 'cannot_take_back' if has_followed else 'after_adoption'
    if {'given_name', 'family_name'} <= set(changed):
        return 'both_names'
    return 'replaced_value' if any(moment.last_author(number, name) != author for name in changed) else 'cannot_take_back'


def lacking_column(moment, number):
    old, new = moment.old.records.get(number), moment.new.records.get(number)
    if moment.step.source.has_personal_number or not (old and new):
        return None
    if 'personal_number' in old.attributes or 'personal_number' not in new.attributes or not follows_row(moment, number):
        return None
    return 'dropped_column_stays' if moment.last_author(number, 'personal_number') == author_of(moment.step) else 'narrower_list'


def two_letter_code(moment, number):
    is_held = row_in(moment.step, number).code == 'PP' and not moment.step.source.reads_code and number in moment.old.refusals
    return 'two_letter_code' if is_held and follows_row(moment, number) else None


def table_that_was_refused(moment, number):
    """0.5.0 has refused the whole table for the values of some rows."""
    if moment.old.outcome != 'refused' or not follows_row(moment, number):
        return None
    if moment.new.outcome == 'refused':
        before, new = moment.before(number), moment.new.records.get(number)
        return 'differing_values' if before and new.attributes == before.attributes else None
    if any({'given_name', 'family_name'} <= set(moment.changed_attributes(one)) for one in moment.old.refusals):
        return 'both_names'
    return None if moment.step.source.has_personal_number else 'narrower_list'


def follows_row(moment, number):
    """Even a listed exception may give a record only its row's status and values, or leave it what it had."""
    row, before, new = row_in(moment.step, number), moment.before(number), moment.new.records.get(number)
    if not new:
        return not before
    statuses = {MEANINGS[row.state], before and before.status}
    if row.state == 'Valid' and moment.suspended_by(number) - {author_of(moment.step)}:
        statuses.remove('valid')
    return new.status in statuses and all(new.attributes.get(name) in (value, before and before.attributes.get(name))
                                          for name, value in moment.stated(number).items())


def second_approval(moment):
    return 'approved_with_held_row' if any(row.code == 'PP' for row in moment.step.rows) else None


def explanation_from_0_5_0(moment, number):
    """Without a number, it explains why the job has needed a second approval."""
    if not isinstance(moment.step, Export):
        return None
    if number is None:
        return second_approval(moment) if moment.new.asked_again else None
    if not row_in(moment.step, number):
        return None
    recognisers = (lifted_suspension, newly_read_column, dismissed_number, waiting_values, lacking_column, two_letter_code,
                   table_that_was_refused)
    return next(filter(None, (recognise(moment, number) for recognise in recognisers)), None)
