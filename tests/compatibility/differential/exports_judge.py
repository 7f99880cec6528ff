"""Judges the results of exports.py."""
import collections
import dataclasses

from exports import Result
from exports_plan import DATE_COLUMNS, NUMBERS, OTHER_NUMBERS
from findings import AS_GOOD, Change, difference, kept

# The results that an upgrade must keep, each with those that are as good.
PROMISED = {'red': {'red'}, 'expired': {'expired', 'red'}, 'green': {'green'},
            'finished': AS_GOOD['finished'], 'applied': AS_GOOD['applied']}


def has_paper(row, paper):
    """Whether the row states the values on the paper."""
    birthday = f'{row.born[:4]}-XX-XX' if row.basis.lower() in ('estimated', 'yes') else row.born
    return (row.zone, row.given, birthday) == (paper.zone, paper.given, paper.born)


def is_good_in_register(old, plan):
    """Whether the register still has the paper's values, in a valid row. A list shows only a number."""
    rows = [row for row in plan.nights[old.night].current
            if row.number == old.row.number and (old.travellers or has_paper(row, old.row))]
    return bool(rows) and all(row.state == 'ok' for row in rows)


def shows_past_expiry(result):
    has_date = DATE_COLUMNS.keys() & result.travellers.columns.keys() if result.travellers else result.row.zone
    return bool(has_date) and result.row.expiry < '2026'


def is_in_doubt(result):
    """Whether another document of the list may own the passport's state, or an expiry date that is over."""
    columns = result.travellers.columns if result.travellers else {}
    other = next((heading for heading in OTHER_NUMBERS if any(columns.get(heading, []))), None)
    if other is None or result.value != 'not_checked':
        return False
    order = [heading for heading in columns if heading in (*NUMBERS, other, 'Issuing state', *DATE_COLUMNS)]
    follows_passport = order[0] in NUMBERS and order.index('Issuing state') < order.index(other)
    return not follows_passport or shows_past_expiry(result)


def follows_register(old, new, plan):
    """Even a listed exception may change a verdict only towards what the register says."""
    if is_good_in_register(old, plan):
        return old.value == 'red' and (new.value == ('expired' if shows_past_expiry(old) else 'green') or is_in_doubt(new))
    if not old.row.zone:
        return new.value in ('red', 'not issued')
    if old.travellers or old.row.code.startswith('V'):
        return new.value == 'red'
    # The former zone of a corrected passport or card is amber, because its number still matches.
    is_former_zone = any(row.number == old.row.number and row.zone != old.row.zone and row.state == 'ok'
                         for row in plan.nights[old.night].current)
    return new.value == 'red' or (is_former_zone and new.value == 'not_checked')


def misread_by_0_5_0(row):
    """Returns the listed step that shows how that release held, refused or misread such a row."""
    steps = {'two_letter_code': len(row.code) == 2, 'no_nationality': row.nationality != 'THA', 'no_end_in_zone': row.zone_expiry,
             'year_47': row.expiry == '2047-12-31', 'unlisted_mark': row.basis.lower() not in ('', 'estimated', 'yes', 'no'),
             'visa_corrected': row.optional}
    return next((step for step, applies in steps.items() if applies), None)


def reads_missed_expiry(old, new):
    has_six_digits = old.travellers and {'Expiry date (YYMMDD)', 'Expiry (DDMMYY)'} & old.travellers.columns.keys()
    return has_six_digits and (old.value, new.value) == ('green', 'expired') and shows_past_expiry(old)


def finishes_with_new_approval(old, new, plan):
    """Only the first job of that night has a request from before the upgrade."""
    return old.exported == plan.nights[plan.upgrade_night].exports[0].rows and old.night == plan.upgrade_night and \
        new.value in PROMISED[old.value]


def rows_until(night, plan):
    return [row for jobs in plan.nights[:night + 1] for export in jobs.exports for row in export.rows]


def waiting_visa(old, new, plan):
    """A valid row has had other optional data than its visa, so it waits. Only its suspension or cancellation takes effect."""
    rows = rows_until(old.night, plan)
    numbers = {row.number for row in rows for other in rows
               if (row.number, row.issued) == (other.number, other.issued)
               and row.optional != other.optional and row.state != 'void'}
    if old.row is None:
        has_such_row = any(row.number in numbers for row in old.exported)
        return 'visa_corrected' if has_such_row and (new.value == 'applied' or new.asked_again) else None
    # Only the zone of a row that waits is unknown to the ledger.
    first_zone = next(row.zone for row in rows if (row.number, row.issued) == (old.row.number, old.row.issued))
    is_possible = new.value in ('green', 'red') or (not old.travellers and old.row.zone != first_zone)
    return 'corrected_visa' if old.row.number in numbers and is_possible else None


def kept_suspension(new, upgraded, plan):
    """The paper's last valid row has lifted nothing. Its table was refused, or 0.6.0 has taken it for one source with another."""
    jobs = [one for one in upgraded.values() if one.exported and one.night <= new.night and new.row and
            any(row.number == new.row.number and row.state == 'ok' for row in one.exported)]
    if new.value != 'red' or not jobs:
        return None
    if not any(row.number == new.row.number and row.state == 'lost' for row in rows_until(new.night, plan)):
        return None
    if jobs[-1].value == 'refused':
        return 'differing_values'
    was_lost = any(row.number == new.row.number and row.state == 'lost' for row in rows_until(plan.upgrade_night - 1, plan))
    has_similar_table = sum(table.name != 'births' for table in plan.tables) > 1
    return 'edited_mapping_lifts' if was_lost and has_similar_table and 'other_source' in jobs[-1].reasons else None


def exception_from_0_4_0(old, new, plan):
    if reads_missed_expiry(old, new):
        return 'six_digits_expired'
    if old.value == 'green' and is_in_doubt(new):
        return 'doubtful_state'
    if new.asked_again and finishes_with_new_approval(old, new, plan):
        attested_wrong_value = 'not_foreseen' in new.reasons and any(row.nationality == 'XXX' for row in old.exported)
        replaced_first_visa = any(row.code.startswith('V') and row.number == other.number and row.issued != other.issued
                                  for row in old.exported for other in rows_until(old.night - 1, plan))
        return 'approved_with_held_row' if attested_wrong_value or replaced_first_visa else None
    # A second visa replaced the first one, or stopped the whole table as a repeated number.
    visas = [row.number for row in plan.nights[old.night].current if row.code.startswith('V')]
    is_concerned = old.row and old.row.number in visas and len(set(visas)) < len(visas)
    return 'second_visa' if is_concerned and follows_register(old, new, plan) else None


def exception_from_0_5_0(old, new, plan):
    if reads_missed_expiry(old, new):
        return 'six_digits_expired'
    if new.asked_again and finishes_with_new_approval(old, new, plan):
        was_misread = any(reason in old.reasons
                          for reason in ('needs_decision', 'new_reading', 'not_foreseen', 'mrz_contradicts_row'))
        changes_visa = any((row.number, row.issued) == (other.number, other.issued) and row.optional != other.optional
                           for row in old.exported for other in rows_until(old.night, plan))
        return 'approved_with_held_row' if was_misread or changes_visa else None
    if old.row is None or not follows_register(old, new, plan):
        return None
    # One refused card stopped the whole table.
    rows = [row for row in rows_until(old.night, plan) if row.number == old.row.number or
            (old.row.code.startswith('I') and misread_by_0_5_0(row.but(code='')) in ('no_end_in_zone', 'year_47'))]
    return next(filter(None, map(misread_by_0_5_0, rows)), None)


# Each returns the step of differences.md that allows a change, if there is one.
EXCEPTIONS = collections.defaultdict(list, {(0, 4, 0): [exception_from_0_4_0, waiting_visa],
                                            (0, 5, 0): [exception_from_0_5_0, waiting_visa], (0, 6, 0): [waiting_visa]})


def valid_beside_unpublished_visa(results, plan):
    """Returns (night, number) of each valid visa whose number a cancelled, unpublished one has too. A list shows only that
    number. Without --attest-revoked no post can know of the second visa, and its office was told so."""
    cancelled = {row.number for one in results if 'revoked_not_attested' in one.reasons
                 for row in one.exported if row.state == 'void' and row.code.startswith('V')}
    return {(one.night, one.row.number) for one in results
            if one.value == 'green' and not one.travellers and one.row.number in cancelled and is_good_in_register(one, plan)}


def changes_in(what, old, new, upgraded, plan):
    """No clerk acts here, and a table has one source. A list shows only a number, which two visas may share."""
    if new.row is None or new.value == old.value:
        return []
    rows = [(night, row) for night, jobs in enumerate(plan.nights[:new.night + 1]) for export in jobs.exports
            for row in export.rows if row.number == new.row.number and (new.travellers or row.issued == new.row.issued)]
    newest = {row.issued: row.state for _, row in rows}
    paper = what.partition(': ')[2]
    last_green = max((one.night for name, one in upgraded.items()
                      if name.partition(': ')[2] == paper and one.value == 'green' and one.night < new.night), default=-1)
    may_be_ended = any(night > last_green and (row.state != 'ok' or not has_paper(row, new.row)) for night, row in rows)
    return [Change(new.value, may_be_valid='ok' in newest.values(), may_be_ended=may_be_ended)]


def findings(version, plan, stayed, upgraded):
    # A cancellation may be lost for both copies, if the release has refused the only export that had it.
    green_papers = set.intersection(*({(one.night, one.row.number) for one in results.values()
                                       if one.value == 'green' and not one.travellers} for results in (stayed, upgraded)))
    shared_numbers = valid_beside_unpublished_visa(upgraded.values(), plan)
    on_refused_lists = {what: dataclasses.replace(one, value='refused') for what, one in upgraded.items() if one.travellers}
    for what, old in (on_refused_lists | stayed).items():
        new = upgraded.get(what, Result('not issued', old.night))
        was_green = old.travellers and old.row and (old.night, old.row.number) in green_papers
        is_false_green = new.value == 'green' and (shows_past_expiry(new) or not (was_green or is_good_in_register(new, plan)))
        if old.value not in PROMISED and not is_false_green:
            continue
        sentence = f'{what}: {old.value} became {new.value}{" after a new approval" * new.asked_again} {new.reasons}'
        if new.value in PROMISED.get(old.value, ()) and not new.asked_again:
            yield kept(old.value)
            continue
        if new.travellers and new.value == 'green' and (new.night, new.row.number) in shared_numbers:
            name = 'second_visa'
        elif not (name := version <= (0, 6, 0) and old.value in ('green', 'expired') and kept_suspension(new, upgraded, plan)):
            name = next(filter(None, (allows(old, new, plan) for allows in EXCEPTIONS[version])), None)
        yield difference(sentence, changes_in(what, old, new, upgraded, plan), name)
