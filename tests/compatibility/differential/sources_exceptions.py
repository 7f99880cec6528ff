"""Recognises why a step of sources.py has ended otherwise than with a release, from what was drawn and what its users can see.

Each function returns a step of differences.md, or None. None need check what sources_rule.py forbids for all of them.
"""
import itertools

from sources_history import author_of, row_in, stated_in
from sources_plan import MEANINGS, Export


def names_holder(moment, number):
    """The row has the record's personal number, or its given name with its family name or its date of birth."""
    record = moment.before(number).attributes
    agreeing = {name for name, value in moment.stated(number).items() if record.get(name) == value}
    return 'personal_number' in agreeing or ('given_name' in agreeing and bool(agreeing & {'family_name', 'birth_date'}))


def has_other_fields(earlier, moment):
    """By the manual, an unnamed mapping with other columns or constants is another source."""
    return not earlier.name and earlier.fields != moment.step.source.fields


def reached_record(moment, number):
    """The release has dropped a suspension or revocation, because something else was wrong with its row or its table."""
    before, new = moment.before(number), moment.new.records.get(number)
    stated = {MEANINGS[row.state] for row in moment.step.rows if row.number == number} - {'valid'}
    if not (before and new.status in stated and new.status != before.status and new.attributes == before.attributes):
        return None
    refusal = moment.old.refusals.get(number)
    if refusal not in (None, 'changed_since_published', 'needs_decision'):
        name = 'renamed_and_cancelled' if refusal == 'other_person' else 'spoilt_row'
        return name if names_holder(moment, number) else None
    return 'beside_repeated_row' if moment.old.outcome == 'refused' else None


def repeated_row(moment, number):
    """A row has not suspended a reinstated record. The rule demands that the clerk has overruled this very row."""
    is_still_valid = moment.is_unchanged(number) and moment.before(number).status == 'valid'
    is_lost = row_in(moment.step, number).state == 'Lost'
    return 'repeated_row' if is_lost and is_still_valid and moment.acts('reinstate', number) else None


def empty_cell(moment, number):
    """The release has removed a value that the row's source has never stated. If that is in doubt, a case must ask."""
    kept = moment.kept_despite_empty_cell(number)
    stating = [moment.earlier[place][0].source for name in kept for place in moment.statements(number, name)]
    is_foreign = all(has_other_fields(one, moment) and 'other_source' in moment.new.reasons for one in stating)
    return 'empty_cell' if kept and is_foreign and follows_row(moment, number) else None


def withdrawn_value(moment, number):
    """The row lacks a value that its source has stated before, and a case asks about it.

    The source has had other columns then. Or the value is another's, and the source has repeated it under the release.
    """
    kept = moment.kept_despite_empty_cell(number)
    places = [place for name in kept for place in moment.statements(number, name)]
    is_foreign = all(moment.last_author(number, name) != author_of(moment.step) for name in kept)
    later = [moment.earlier[place][0].source.fields for place in places if place >= moment.steps_before_upgrade]
    had_other_columns = all(has_other_fields(moment.earlier[place][0].source, moment) for place in places)
    is_in_doubt = places and (had_other_columns or (is_foreign and moment.step.source.fields not in later))
    return 'withdrawn_value' if is_in_doubt and number in moment.new.asked_about and follows_row(moment, number) else None


def beside_withdrawn_values(moment, number):
    """The release has refused the table only for such rows. They now get their cases, so the other rows take effect."""
    def is_withdrawn(one):
        places = moment.statements(one, 'birth_place')
        return (moment.changed_attributes(one) == ['birth_place'] and not row_in(moment.step, one).place and places
                and all(has_other_fields(moment.earlier[place][0].source, moment) for place in places)
                and one in moment.new.asked_about and moment.is_unchanged(one))

    was_refused = moment.old.outcome == 'refused' and moment.old.refusals and all(map(is_withdrawn, moment.old.refusals))
    return 'withdrawn_value' if was_refused and follows_row(moment, number) else None


def accepted_withdrawal(moment, number):
    """The clerk has accepted that case, which 0.7.0 has not opened. Its row's source had stated the value before."""
    before, new = moment.before(number), moment.new.records.get(number)
    if moment.step.verb != 'accept' or number != moment.step.row.number or not (before and new):
        return None
    exports = [step for step, _ in moment.earlier if isinstance(step, Export) and row_in(step, number)]
    is_withdrawn = any(row_in(one, number).place and not row_in(later, number).place and author_of(one) == author_of(later)
                       and takes_only_stated_values(before, new, stated_in(later, number))
                       for one, later in itertools.combinations(exports, 2))
    has_lost_place = 'birth_place' in before.attributes and 'birth_place' not in new.attributes
    return 'withdrawn_value' if is_withdrawn and has_lost_place and new.status == before.status else None


def proposal_loses_column(moment, number):
    """The release has removed the values of a column that only the export has lost."""
    if not moment.step.source.proposes or moment.step.source.has_personal_number:
        return None
    is_kept = moment.kept_values(number, by=moment.new, not_by=moment.old) == ['personal_number']
    return 'proposal_loses_column' if is_kept and follows_row(moment, number) else None


def has_returned(moment, export, place, number):
    """The export has a suspending row that a clerk has overruled, and its source has run without that row since."""
    row = row_in(export, number)
    rows = {at: row_in(step, number) for at, (step, _) in enumerate(moment.earlier[:place])
            if author_of(step) == author_of(export)}
    first = next((at for at, one in rows.items() if one == row), place)
    is_overruled = any(first < at < place for at, _ in moment.acts('reinstate', number))
    return bool(row) and row.state == 'Lost' and is_overruled and any(at > first and not one for at, one in rows.items())


def returned_row(moment, number):
    """0.7.0 has ignored such a row, with its values. Beside another cause, its own shows only when that one is lifted."""
    old, new = moment.old.records.get(number), moment.new.records.get(number)
    if isinstance(moment.step, Export) and new and new.status == 'suspended' and follows_row(moment, number):
        if has_returned(moment, moment.step, len(moment.earlier), number):
            return 'returned_row'
    if not (old and new and (old.status, new.status) == ('valid', 'suspended')):
        return None
    standing = {}  # {author: whether its row has returned since the upgrade, and still suspends}
    for place, (step, result) in enumerate([*moment.earlier, (moment.step, moment.new)]):
        if number not in result.records or result.records[number].status != 'suspended':
            standing = {}
        elif isinstance(step, Export) and place >= moment.steps_before_upgrade and row_in(step, number):
            standing[author_of(step)] = has_returned(moment, step, place, number)
    keeps_values = follows_row(moment, number) if isinstance(moment.step, Export) else new.attributes == old.attributes
    return 'returned_row' if any(standing.values()) and keeps_values else None


def inherited_fraud(moment, number):
    """The clerk has refused, without a ground, the new number of a person whose record she had revoked for fraud."""
    forged = {step.row.person for step, _ in moment.earlier if not isinstance(step, Export)
              and (step.verb, step.ground) == ('revoke', 'fraud')}
    inherits = any(not act.ground and act.row.person in forged for _, act in moment.acts('dismiss', number))
    is_refused = (moment.new.refusals.get(number) == 'needs_decision' if isinstance(moment.step, Export)
                  else moment.step.verb == 'add' and moment.new.outcome == 'refused')
    return 'inherited_fraud' if inherits and is_refused and number not in moment.new.records else None


def refused_lifting(moment, number):
    """0.6.0 has lifted a suspension by a table that it has refused."""
    old, new = moment.old.records.get(number), moment.new.records.get(number)
    is_kept = moment.is_unchanged(number) and (old.status, new.status) == ('valid', 'suspended')
    return 'differing_values' if is_kept and moment.old.outcome == moment.new.outcome == 'refused' else None


def kept_suspension(moment, number):
    """0.6.0 has lifted what another list, or another mapping of this one, had suspended."""
    old, new, source = moment.old.records.get(number), moment.new.records.get(number), moment.step.source
    if not (old and new and (old.status, new.status) == ('valid', 'suspended')):
        return None
    mappings = {one.mapping for one in moment.suspending_sources(number)}
    words = {one.source.words for one in moment.exports_of_release() if not one.source.name}
    shared_name = not source.name and len(words) > 1 and moment.is_suspended_since_release(number)
    if shared_name or (source.proposes and moment.has_new_layout_since_upgrade()):
        return 'edited_mapping_lifts'
    return 'edited_mapping_lifts' if mappings - {source.mapping} else None


def continued_proposal(moment, number):
    """The release has taken a job's own proposal for another source, because its table had other headings."""
    before, old, new = moment.before(number), moment.old.records.get(number), moment.new.records.get(number)
    is_stale = 'changed_by_other_source' in moment.old.reasons and moment.new.refusals.get(number) == 'changed_since_published'
    authors = {moment.last_author(number, name) for name in moment.changed_attributes(number)}
    if moment.step.source.proposes and is_stale and authors == {author_of(moment.step)} and moment.is_unchanged(number):
        return 'continued_proposal'
    was_split = 'other_source' in moment.old.reasons and moment.new.refusals.get(number) == 'needs_decision'
    if moment.step.source.proposes and was_split and authors == {author_of(moment.step)} and moment.is_unchanged(number):
        return 'continued_proposal'
    if not (moment.step.source.proposes and before and (old.status, new.status) == ('suspended', 'valid')):
        return None
    is_own = moment.suspended_by(number) == {author_of(moment.step)}
    return 'continued_proposal' if is_own and 'other_source' in moment.old.reasons and follows_row(moment, number) else None


def dismissed_number(moment, number):
    if number not in moment.new.refusals or number in moment.new.records:
        return None
    for place, act in moment.acts('dismiss', number):
        is_same_row = act.row.but(state='') == row_in(moment.step, number).but(state='')
        return 'dismissed_row' if act.ground == 'fraud' or (is_same_row and place >= moment.steps_before_upgrade) else None
    return None


def freed_number(moment, number):
    """0.6.0 has refused another row, or another reading of the row, because of a dismissal that was not for fraud."""
    if moment.old.refusals.get(number) != 'needs_decision' or moment.before(number) or not follows_row(moment, number):
        return None
    row = row_in(moment.step, number)
    for place, act in moment.acts('dismiss', number)[-1:]:
        is_other_row = act.row.but(state='') != row.but(state='') and place >= moment.steps_before_upgrade
        return 'dismissed_number' if row.code == 'PP' or (is_other_row and act.ground != 'fraud') else None
    return None


def followers_of_adoption(moment, number):
    """The mappings with which this source has sent the names from the record's last adoption, while the record had them."""
    since, adoption = moment.acts('adopt', number)[-1]
    rows = [(export.source, row_in(export, number)) for place, export in moment.exports_of_source() if place > since]
    return [source for source, row in rows if row and (row.family, row.mother) == (adoption.row.family, adoption.row.mother)]


def own_correction(moment, number):
    """0.6.0 has held a correction although the source has followed the adoption, or takes back its own change."""
    before, new = moment.before(number), moment.new.records.get(number)
    changed = [name for name in moment.changed_attributes(number) if new and new.attributes.get(name) != before.attributes[name]]
    was_held = moment.old.refusals.get(number) == 'needs_decision' or (
        moment.step.source.proposes and 'changed_by_other_source' in moment.old.reasons)
    if not was_held or not changed or not follows_row(moment, number):
        return None
    if moment.acts('adopt', number):
        return 'followed_adoption' if followers_of_adoption(moment, number) else None
    return 'taken_back' if all(moment.last_author(number, name) == author_of(moment.step) for name in changed) else None


def waiting_values(moment, number):
    changed, author = moment.changed_attributes(number), author_of(moment.step)
    waits = number in moment.new.refusals and 'needs_decision' in moment.new.reasons
    if not moment.before(number) or not follows_row(moment, number):
        return None
    if waits and moment.acts('adopt', number) and all(
            has_other_fields(one, moment) for one in followers_of_adoption(moment, number)):
        return 'after_adoption'
    # 0.5.0 had no case for such a row, so only the upgraded copy can have followed a clerk's answer.
    was_answered = moment.old.refusals.get(number) == 'other_person' and moment.acts('dismiss', number)
    if not waits and not was_answered and 'changed_by_other_source' not in moment.new.reasons:
        return None
    if {'given_name', 'family_name'} <= set(changed):
        return 'both_names'
    return 'replaced_value' if any(moment.last_author(number, name) != author for name in changed) else None


def skipped_lifting(moment, number):
    """0.5.0 has kept a source's own suspension, because it has skipped the valid row for its other values."""
    new, source = moment.new.records.get(number), moment.step.source
    mappings = {one.mapping for one in moment.suspending_sources(number)}
    is_own = mappings == {source.mapping}
    is_skipped = (number in moment.old.refusals and moment.new.outcome != 'refused'
                  and row_in(moment.step, number).state == 'Valid')
    is_lifted = is_own and is_skipped and new.status == 'valid'
    return 'differing_values' if is_lifted and new.attributes == moment.before(number).attributes else None


def changed_act(moment, number):
    """A clerk's act has met a case or a cause that only one of the two copies has."""
    before, new = moment.before(number), moment.new.records.get(number)
    if not (before and new and number == moment.step.row.number):
        return None
    exports = [(step, result) for step, result in moment.earlier if isinstance(step, Export)]
    refused = [step for step, result in exports if result.refusals.get(number) == 'other_person']
    if moment.step.verb == 'accept':
        takes_row = any(takes_only_stated_values(before, new, stated_in(step, number))
                        and (new.status != 'valid' or row_in(step, number).state == 'Valid') for step in refused)
        return 'renamed_and_cancelled' if takes_row else None
    if moment.step.verb != 'reinstate' or new.attributes != before.attributes:
        return None
    if any(row_in(step, number).state == 'Lost' for step in refused) and 'several_causes' in moment.new.reasons:
        return 'renamed_and_cancelled'
    if len({one.mapping for one in moment.suspending_sources(number)}) > 1 and 'several_causes' in moment.new.reasons:
        return 'edited_mapping_lifts'  # An edited mapping has added a cause of its own.
    has_one_source = any(step.source.proposes for step, _ in exports) and moment.suspended_by(number) == {'register'}
    return 'continued_proposal' if has_one_source and 'several_causes' in moment.old.reasons else None


def lacking_column(moment, number):
    old, new = moment.old.records.get(number), moment.new.records.get(number)
    if moment.step.source.has_personal_number or not (old and new):
        return None
    if 'personal_number' in old.attributes or 'personal_number' not in new.attributes or not follows_row(moment, number):
        return None
    # Beside another list, or after it has run under the release, a narrower mapping may be a second table.
    exports = [(place, step.source) for place, (step, _) in enumerate(moment.earlier) if isinstance(step, Export)]
    is_in_doubt = any(one.owner != author_of(moment.step) or (place < moment.steps_before_upgrade and not one.has_personal_number)
                      for place, one in exports) or (moment.step.source.proposes and moment.exports_of_release())
    return 'narrower_list' if is_in_doubt or moment.last_author(number, 'personal_number') != author_of(moment.step) else None


def dropped_column(moment, number):
    """0.6.0 has kept what the source itself had supplied in a column that a person has removed from its mapping."""
    old, new = moment.old.records.get(number), moment.new.records.get(number)
    source = moment.step.source
    if source.proposes or source.has_personal_number or not (old and new) or 'personal_number' in new.attributes:
        return None
    is_own = 'personal_number' in old.attributes and moment.last_author(number, 'personal_number') == author_of(moment.step)
    return 'narrower_list' if is_own and follows_row(moment, number) else None


def two_letter_code(moment, number):
    was_held = any(number in result.refusals for result in (moment.old, *(result for _, result in moment.earlier)))
    has_other_code = row_in(moment.step, number).code == 'PP' and not moment.step.source.reads_code
    return 'two_letter_code' if was_held and has_other_code and follows_row(moment, number) else None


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


def takes_only_stated_values(before, new, stated):
    return all(new.attributes.get(name) in (value, before.attributes.get(name) if before else value)
               for name, value in stated.items())


def follows_row(moment, number):
    """Even a listed exception may give a record only its row's status and values, or leave it what it had."""
    row, before, new = row_in(moment.step, number), moment.before(number), moment.new.records.get(number)
    if not new:
        return not before
    # A held row's suspension stays with its number.
    statuses = MEANINGS[row.state], before.status if before else 'suspended'
    return new.status in statuses and takes_only_stated_values(before, new, moment.stated(number))


def second_approval(moment):
    return 'approved_with_held_row' if any(row.code == 'PP' for row in moment.step.rows) else None


def explanation_from_0_5_0(moment, number):
    """Without a number, it explains why the job has needed a second approval."""
    if not isinstance(moment.step, Export):
        return changed_act(moment, number or moment.step.row.number)
    if number is None:
        return second_approval(moment) if moment.new.asked_again else None
    if not row_in(moment.step, number):
        return None
    recognisers = (reached_record, repeated_row, empty_cell, continued_proposal, dismissed_number, waiting_values,
                   lacking_column, two_letter_code, skipped_lifting, table_that_was_refused, withdrawn_value,
                   proposal_loses_column, inherited_fraud)
    return next(filter(None, (recognise(moment, number) for recognise in recognisers)), None)


def explanation_from_0_6_0(moment, number):
    if not isinstance(moment.step, Export):
        return changed_act(moment, number or moment.step.row.number)
    if number is None:
        # The approver of 0.6.0 has not seen that the lost column removes values.
        had_column = any(export.source.has_personal_number for _, export in moment.exports_of_source())
        has_lost_column = had_column and not moment.step.source.has_personal_number and not moment.step.source.proposes
        return 'approved_with_held_row' if moment.new.asked_again and has_lost_column else None
    if not row_in(moment.step, number):
        return None
    recognisers = (reached_record, repeated_row, empty_cell, refused_lifting, kept_suspension, continued_proposal,
                   dropped_column, freed_number, own_correction, withdrawn_value, beside_withdrawn_values)
    return next(filter(None, (recognise(moment, number) for recognise in recognisers)), None)


def explanation_from_0_7_0(moment, number):
    if not isinstance(moment.step, Export):
        number = number or moment.step.row.number
        return accepted_withdrawal(moment, number) or returned_row(moment, number) or inherited_fraud(moment, number)
    if number is None:
        # The approver of 0.7.0 has seen corrections that remove the values of the column that a proposal has lost.
        source = moment.step.source
        has_lost_column = any(export.source.has_personal_number for _, export in moment.exports_of_source())
        is_other_reading = source.proposes and has_lost_column and not source.has_personal_number
        return 'approved_with_held_row' if moment.new.asked_again and is_other_reading else None
    if not row_in(moment.step, number):
        return None
    recognisers = proposal_loses_column, returned_row, inherited_fraud
    return next(filter(None, (recognise(moment, number) for recognise in recognisers)), None)
