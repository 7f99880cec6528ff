"""Recognises why a step of sources.py has ended otherwise than with a release, from what was drawn and what its users can see.

Each function returns a step of differences.md, a fault of known_faults.md, or None.
"""
from sources_history import author_of, row_in
from sources_plan import MEANINGS, Export


def lifted_suspension(moment, number):
    before, old, new = moment.before(number), moment.old.records.get(number), moment.new.records.get(number)
    if not (before and before.status == old.status == 'suspended' and new.status == 'valid'):
        return None
    is_own = not moment.suspended_by(number) - {author_of(moment.step)}
    return 'refused_table_lifts' if is_own and moment.new.outcome == 'refused' else None


def kept_suspension(moment, number):
    """0.6.0 has lifted what another list, or another mapping of this one, had suspended."""
    old, new, source = moment.old.records.get(number), moment.new.records.get(number), moment.step.source
    if not (old and new and (old.status, new.status) == ('valid', 'suspended')):
        return None
    mappings = {(one.name, one.words, one.has_personal_number) for one in moment.suspending_sources(number)}
    return 'edited_mapping_lifts' if mappings - {(source.name, source.words, source.has_personal_number)} else None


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
    return 'replaced_value' if any(moment.last_author(number, name) != author for name in changed) else None


def lacking_column(moment, number):
    old, new = moment.old.records.get(number), moment.new.records.get(number)
    if moment.step.source.has_personal_number or not (old and new):
        return None
    if 'personal_number' in old.attributes or 'personal_number' not in new.attributes or not follows_row(moment, number):
        return None
    # Beside another list, or after it has run under the release, a narrower mapping may be a second table.
    exports = [(place, step.source) for place, (step, _) in enumerate(moment.earlier) if isinstance(step, Export)]
    is_in_doubt = any(one.owner != author_of(moment.step) or (place < moment.steps_before_upgrade and not one.has_personal_number)
                      for place, one in exports)
    return 'narrower_list' if is_in_doubt or moment.last_author(number, 'personal_number') != author_of(moment.step) else None


def dropped_column(moment, number):
    """0.6.0 has kept what the source itself had supplied in a column that it has lost."""
    old, new = moment.old.records.get(number), moment.new.records.get(number)
    if moment.step.source.has_personal_number or not (old and new) or 'personal_number' in new.attributes:
        return None
    is_own = 'personal_number' in old.attributes and moment.last_author(number, 'personal_number') == author_of(moment.step)
    return 'narrower_list' if is_own and follows_row(moment, number) else None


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
    recognisers = (lifted_suspension, dismissed_number, waiting_values, lacking_column, two_letter_code,
                   table_that_was_refused)
    return next(filter(None, (recognise(moment, number) for recognise in recognisers)), None)


def explanation_from_0_6_0(moment, number):
    if not isinstance(moment.step, Export) or number is None or not row_in(moment.step, number):
        return None
    return next(filter(None, (recognise(moment, number) for recognise in (kept_suspension, dropped_column))), None)
