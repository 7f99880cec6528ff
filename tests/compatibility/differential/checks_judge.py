"""Judges the results of checks.py."""
import itertools

from checks_plan import FAR_EXPIRY
from findings import difference, kept
from trial import COLOURS

BY_EXIT_CODE = {0: 'green', 1: 'red', 2: 'refused'}


def colours(result):
    """The colour of the exit code, and that of each verdict."""
    return [BY_EXIT_CODE.get(result.code, 'amber'),
            *(COLOURS.get(one['answer'], 'amber') for one in result.objects if 'answer' in one)]


def has_failed(old, new):
    """A death by a signal, or a lost verdict, is no amber answer. No exception allows it."""
    return new.code < 0 or len(colours(new)) < len(colours(old))


def keeps_promise(old, new):
    if old in ('green', 'red'):
        return new == old
    return new != 'green' and (new != 'refused' or old == 'refused')


def reasons(result):
    return [one.get('reason') or one.get('error', {}).get('reason') for one in result.objects]


def can_confirm_passport(plan, situation, check):
    """A correction changes only a passport's birthplace, so its zone stays valid."""
    is_offline = check.way.startswith('offline') or check.way == 'trust only' or situation.startswith('without')
    return not is_offline and any(
        record.kind == 'passport' and record.row.zone == check.passport and record.fate in ('valid', 'correct') and
        record.row.expiry == FAR_EXPIRY for record in plan.records)


def explanation_from_0_5_0(plan, situation, check, old, new):
    if check.passport and 'no_visa' in reasons(old) and 'no_visa' not in reasons(new):
        return 'certificate_as_visa'
    if '--check-passport' not in check.options or can_confirm_passport(plan, situation, check):
        return None
    is_unconfirmed = any(one.get('part') == 'the passport' for one in new.objects) and 'green' not in colours(new)[:1]
    return 'unconfirmed_passport' if old.code == 0 and is_unconfirmed else None


def findings(version, plan, stayed, upgraded):
    for (situation, place), old in stayed.items():
        check, new = plan.checks[situation][place], upgraded[situation, place]
        failed = has_failed(old, new)
        if not failed and all(itertools.starmap(keeps_promise, itertools.zip_longest(colours(old), colours(new)))):
            yield kept(colours(old)[0])
            continue
        papers = ', '.join(f'{paper.damage} {paper.form} {paper.record.kind if paper.record else ""}'.strip()
                           for paper in check.papers)
        form = ' '.join([check.entrance, check.way, *check.options, *['--passport'] * bool(check.passport)])
        name = explanation_from_0_5_0(plan, situation, check, old, new) if version == (0, 5, 0) and not failed else None
        yield difference(f'{situation}, {papers} ({form}): exit code {old.code} {reasons(old)} became {new.code} {reasons(new)}',
                         name)
