"""Judges the results of checks.py."""
import itertools

from checks_plan import FAR_EXPIRY, PICTURES
from findings import Change, difference, kept
from trial import COLOURS

BY_EXIT_CODE = {0: 'green', 1: 'red', 2: 'refused'}


def colours(result):
    """The colour of the exit code, and that of each verdict."""
    return [BY_EXIT_CODE.get(result.code, 'amber'),
            *(COLOURS.get(one['answer'], 'amber') for one in result.objects if 'answer' in one)]


def has_failed(old, new):
    """A death by a signal, or a lost verdict, is no amber answer. Only a listed refusal may take a verdict's place."""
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


def is_no_visa(paper):
    return paper.record is not None and paper.record.kind != 'visa'


def is_good_document(paper):
    """Whether it has a document signer, and is neither damaged nor ended."""
    is_signed = paper.form in ('sd-jwt', 'vds-nc', 'evisa') or (paper.form in PICTURES and paper.record.kind == 'visa')
    return is_signed and not paper.damage and (paper.is_new or paper.record.fate == 'valid')


def colour(said):
    return COLOURS.get(said['answer'], 'amber') if 'answer' in said else 'refused'


def is_refused_as_no_visa(said):
    return said.get('error', {}).get('reason') == 'no_visa'


def has_verdict_for_each_paper(check, *results):
    has_passport_line = check.entrance == 'follows' and check.passport
    return not has_passport_line and all(len(result.objects) == len(check.papers) for result in results)


def has_red_exit_code_alone(result):
    return result.code == 1 and 'red' not in colours(result)[1:]


def corrected_verdict(check, old, new, papers=None):
    """Returns the step of differences.md that lets the object `old` become `new`, if any. It is about one of `papers`."""
    expects_visa = check.passport and check.entrance != 'follows' and any(map(is_no_visa, check.papers))
    is_cautious = colour(new) == 'amber' or (expects_visa and is_refused_as_no_visa(new))
    if not is_cautious:
        return None
    if expects_visa and ('holder' in old or (is_refused_as_no_visa(new) and colour(old) != 'red')):
        return 'certificate_as_visa'
    has_slow_clock = check.way.endswith('earlier')
    if has_slow_clock and old.get('reason') == 'bad_signature' and any(map(is_good_document, papers or check.papers)):
        return 'slow_clock'
    return 'cut_response' if '--cut-response' in check.options and old.get('reason') == 'challenge_failed' else None


def correction(check, old, new):
    """Returns a step of differences.md if each verdict is either kept or corrected."""
    if new.code <= 0 or not new.objects:
        return None
    before, after = old.objects, new.objects
    if len(after) < len(before) and is_refused_as_no_visa(after[-1]):  # The refusal has ended a file of lines.
        last = len(after) - 1
        before = [*before[:last], next((one for one in before[last:] if corrected_verdict(check, one, after[-1])), before[last])]
    if check.entrance == 'follows' and len(after) < len(before) and corrected_verdict(check, before[0], after[0]) == 'slow_clock':
        before = [before[0], *before[2:]]  # A visa that is no longer red waits for its passport, and both get one verdict.
    if len(before) != len(after):
        return None
    papers = [[paper] for paper in check.papers] if has_verdict_for_each_paper(check, old, new) else [None] * len(after)
    names = [corrected_verdict(check, one, other, its_papers) for one, other, its_papers in zip(before, after, papers)
             if not keeps_promise(colour(one), colour(other))]
    return names[0] if names and all(names) else None


def explanation_from_0_5_0(plan, situation, check, old, new):
    if '--check-passport' not in check.options or can_confirm_passport(plan, situation, check):
        return None
    is_unconfirmed = any(one.get('part') == 'the passport' for one in new.objects) and 'green' not in colours(new)[:1]
    keeps_others = all(keeps_promise(colour(one), colour(other)) or other.get('part') == 'the passport'
                       for one, other in zip(old.objects, new.objects))
    is_in_lines = len(old.objects) > 1 and old.code > 0 and new.code > 0 and keeps_others
    return 'unconfirmed_passport' if (old.code == 0 or is_in_lines) and is_unconfirmed else None


def changes_in(plan, check, old, new):
    """Pairs each verdict with its paper. If a passport shares one verdict with its visa, it can only count the colours."""
    def change(to, papers):
        fates = {paper.record.fate for paper in papers if paper.record and not paper.is_new}
        # A correction leaves a passport's zone valid.
        fates |= {record.fate for record in plan.records if record.row.zone == check.passport != '' and record.fate != 'correct'}
        is_ended = bool(fates - {'valid'})
        return Change(to, may_be_valid=not is_ended, may_be_ended=is_ended)

    if has_verdict_for_each_paper(check, old, new):
        return [change(colour(after), [paper]) for paper, before, after in zip(check.papers, old.objects, new.objects)
                if colour(before) != colour(after)]
    return [change(one, check.papers) for one in ('green', 'red') if colours(new)[1:].count(one) > colours(old)[1:].count(one)]


def without_new_papers(check, result):
    """Each copy has printed its own new papers, and the quickest voters have signed them. `--distrust` meets them by chance."""
    return [colour(said) for paper, said in zip(check.papers, result.objects) if not paper.is_new]


def findings(version, plan, stayed, upgraded):
    for (situation, place), old in stayed.items():
        check, new = plan.checks[situation][place], upgraded[situation, place]
        failed = has_failed(old, new)
        if not failed and any(paper.is_new for paper in check.papers) and any('--distrust' in one for one in check.options):
            others = zip(without_new_papers(check, old), without_new_papers(check, new))
            if not has_verdict_for_each_paper(check, old, new) or all(itertools.starmap(keeps_promise, others)):
                continue
        if not failed and all(itertools.starmap(keeps_promise, itertools.zip_longest(colours(old), colours(new)))):
            yield kept(colours(old)[0])
            continue
        papers = ', '.join(f'{paper.damage} {paper.form} {paper.record.kind if paper.record else ""}'.strip()
                           for paper in check.papers)
        form = ' '.join([check.entrance, check.way, *check.options, *['--passport'] * bool(check.passport)])
        name = correction(check, old, new) if version <= (0, 6, 0) else None
        if not name and version == (0, 5, 0) and not failed:
            name = explanation_from_0_5_0(plan, situation, check, old, new)
        if has_red_exit_code_alone(new) and not has_red_exit_code_alone(old):
            name = None
        yield difference(f'{situation}, {papers} ({form}): exit code {old.code} {reasons(old)} became {new.code} {reasons(new)}',
                         changes_in(plan, check, old, new), name)
