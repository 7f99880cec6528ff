// The answers to a case that need more than a confirmation.
import { useState } from 'preact/hooks';
import type { ShownCase } from '../operations';
import { FinalAction } from '../parts/actions';
import { labelOf, whose } from '../parts/catalogue';
import { ChangedValues } from '../parts/comparison';
import { ChoiceEntry, TextEntry, whyNotInRange } from '../parts/form';
import { t } from '../words';

const MOST_VALUES = 4;
const MOST_DAYS = 366;

/** Keeps the published values of one attribute of a held table. */
export function KeepPublished({ of: { changes, examples = [] }, disabled, onKeep }: { of: ShownCase; disabled: boolean; onKeep: (attribute: string) => void }) {
  const changed = changes!.attributes.map(({ name }) => name);
  // A name's Latin form goes with it.
  const names = changed.filter((name) => !changed.some((other) => name === `${other}_latin`));
  const [name, setName] = useState(names[0]);
  const all = examples.flatMap(({ act, record: { attributes: before }, row }) =>
    ['correct', 'misfit'].includes(act) && row && before[name] !== row.attributes[name] ? [{ label: whose(before), before, after: row.attributes }] : [],
  );
  const distinct = all.filter((one) => one === all.find(({ before, after }) => before[name] === one.before[name] && after[name] === one.after[name]));
  return (
    <FinalAction label={t('case.answer.keep-record')} look="quiet" disabled={disabled} onClick={() => onKeep(name)}>
      <p>{t('limit.keep_what')}</p>
      <ChoiceEntry id="kept" label={t('limit.keep_which')} value={name} choices={names.map((one) => [one, labelOf(one)])} onValue={setName} />
      {distinct.length > 0 && <ChangedValues type={changes!.record_type} name={name} of={distinct.slice(0, MOST_VALUES)} />}
    </FinalAction>
  );
}

/** Lifts the suspension of a row that has returned, because its list comes in parts. */
export function LiftReturnedRow({ disabled, onLift }: { disabled: boolean; onLift: (days: number) => void }) {
  const [days, setDays] = useState('');
  const mistake = whyNotInRange(days, MOST_DAYS);
  return (
    <FinalAction label={t('case.answer.lift')} disabled={disabled} isIncomplete={!!mistake} onClick={() => onLift(Number(days))}>
      <p>{t('case.lift_what')}</p>
      <TextEntry id="days" kind="digits" label={t('option.days')} error={days && mistake} value={days} onValue={setDays} />
    </FinalAction>
  );
}
