"""Judges the results of sources.py. A register is judged up to its first difference, because its two vaults then differ."""
from findings import AS_GOOD, difference, kept
from sources import TYPES
from sources_exceptions import explanation_from_0_5_0, explanation_from_0_6_0, explanation_from_0_7_0
from sources_history import Moment
from sources_plan import Act
from sources_rule import changes_in


def state_of(result, number):
    """What a holder can see of a record: the verdict on each paper, its status, and the values on the newest."""
    record = result.records.get(number)
    colours = {paper: colour for (owner, paper), colour in result.colours.items() if owner == number}
    return colours, record and (record.status, record.attributes)


def describe(step):
    if isinstance(step, Act):
        return f'{step.verb} {step.ground}'.strip()
    return f'{step.mishap} table of the {step.source.owner} {step.source.options}'.strip()


def describe_change(moment, number):
    old, new = (result.records.get(number) for result in (moment.old, moment.new))
    if not (old and new):
        return f'{number} is published {"only" if new else "no longer"} after the upgrade'
    values = [f'{name} {old.attributes.get(name)} became {new.attributes.get(name)}' for name in old.attributes | new.attributes
              if old.attributes.get(name) != new.attributes.get(name) and not name.endswith(('_latin', 'mrz'))]
    colours = [list(state_of(result, number)[0].values()) for result in (moment.old, moment.new)]
    return ', '.join([f'{number} {old.status} {colours[0]} became {new.status} {colours[1]}', *values])


def differences_in(moment):
    """Yields (number, sentence) for each record that has fared otherwise, and (None, sentence) for a job that has."""
    old, new = moment.old, moment.new
    changed = [number for number in dict.fromkeys(number for number, _ in old.colours | new.colours)
               if state_of(old, number) != state_of(new, number)]
    yield from ((number, describe_change(moment, number)) for number in changed)
    if new.asked_again and not old.asked_again:
        yield None, 'it needs a new approval'
    elif new.outcome not in AS_GOOD[old.outcome]:
        waiting = [number for number in new.refusals if number not in old.refusals]
        yield from ((number, f'{old.outcome} became {new.outcome}') for number in waiting or [None] if number not in changed)


def findings(version, plan, stayed, upgraded):
    explain = {(0, 5, 0): explanation_from_0_5_0, (0, 6, 0): explanation_from_0_6_0,
               (0, 7, 0): explanation_from_0_7_0}.get(version)
    for name in TYPES:
        steps = [step for step in plan.before + plan.after if step.register == name]
        upgrade = sum(step.register == name for step in plan.before)
        for place in range(upgrade, len(steps)):
            earlier = list(zip(steps, stayed[name][:place]))
            moment = Moment(earlier, upgrade, steps[place], stayed[name][place], upgraded[name][place])
            found = list(differences_in(moment))
            for number, sentence in found:
                yield difference(f'{name}, step {place}, {describe(moment.step)}: {sentence}; '
                                 f'{moment.old.reasons} became {moment.new.reasons}', changes_in(moment, number),
                                 explain and explain(moment, number))
            if found:
                break
            yield kept('steps')
