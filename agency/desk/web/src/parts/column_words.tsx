// What the words of a column stand for, such as a register's own word for its citizens.
import { t } from '../words';
import { labelOfValue, type Slot, slotsOf } from './catalogue';
import { type Choice, countriesFor, twoLetters } from './choices';
import { type Column, type OnSay, type Proposal, withAnswer } from './proposal';
import { SelectField } from './select_field';

const WRONG = 'wrong';

/** The values that the attribute can have. Of countries, the agency's own comes first. */
export function valuesOf(slot: Slot, { review }: Proposal, column?: Column): Choice[] {
  if (slot.values) return slot.values.map((value) => [value, labelOfValue(slot, value)]);
  const isOwn = ([code]: Choice) => code === twoLetters(review.country);
  if (slot.type === 'country') return countriesFor(slot.name).sort((a, b) => Number(isOwn(b)) - Number(isOwn(a)));
  // Some countries have names in several languages, and the program knows one of them.
  return Object.entries(column?.provinces ?? {})
    .map(([code, name]): Choice => [code, `${name} (${code})`])
    .sort(([, a], [, b]) => a.localeCompare(b));
}

const inList = (slot: Slot, value: string) => (slot.type === 'country' && twoLetters(value)) || value;

export function nameOfValue(slot: Slot, value: string): string {
  if (slot.type !== 'country') return labelOfValue(slot, value);
  return countriesFor(slot.name).find(([code]) => code === inList(slot, value))?.[1] ?? value;
}

/** The texts of a column that stand for something else. Codes that are understood need no look. An open one has no value. */
function wordsOf(column: Column, proposal: Proposal) {
  const slot = slotsOf(proposal.record_type).find(({ name }) => name === column.attribute);
  if (!slot) return [];
  const words = Object.entries(column.values).flatMap(([text, value]) => {
    const id = `value:${slot.name}:${text}`;
    const question = proposal.questions.find((one) => one.id === id || (slot.name.endsWith('sex') && one.id === `sex:${text}`));
    const isShown = question ? question.kind === 'value' : slot.values || value === null;
    return isShown ? [{ id, slot, text, isAsked: !!question || value === null, value: value ?? question?.answer ?? '' }] : [];
  });
  return words.length > 0 && valuesOf(slot, proposal, column).length > 0 ? words : [];
}

export const countOpenWords = (proposal: Proposal) => proposal.columns.flatMap((column) => wordsOf(column, proposal)).filter(({ value }) => !value).length;

export function ColumnWords({ name, proposal, onSay }: { name: string; proposal: Proposal; onSay: OnSay }) {
  const column = proposal.columns.find((one) => one.name === name)!;
  const words = wordsOf(column, proposal);
  const values = words.length > 0 ? valuesOf(words[0].slot, proposal, column) : [];
  return (
    <>
      {words.map(({ id, slot, text, isAsked, value }, i) => (
        <SelectField
          key={text}
          id={`text-${slot.name}-${i}`}
          label={<strong>{t('register.text', { text })}</strong>}
          value={inList(slot, value)}
          choices={[['', t('register.choose')], ...(isAsked ? [[WRONG, t('question.wrong')] satisfies Choice] : []), ...values]}
          onChoose={(to) => onSay((said) => withAnswer(said, id, to))}
        />
      ))}
    </>
  );
}
