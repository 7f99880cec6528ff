// Shows each column of a table once, with its samples and its reading, and lets a person change it.
import { useRef } from 'preact/hooks';
import { t, word } from '../words';
import { labelOf, labelOfPerson, shown, slotsOf } from './catalogue';
import type { Choice } from './choices';
import { ColumnWords, nameOfValue, valuesOf } from './column_words';
import { type ColumnChoice, hasOpenColumn, type OnSay, type Proposal, type ReviewedColumn, withAnswer, withChoice, withConfirmation } from './proposal';
import { QuestionField } from './questions';
import { whyNoPeriod } from './retention';
import { SelectField } from './select_field';

interface Props {
  proposal: Proposal;
  onSay: OnSay;
}

function nameOfReading(type: string, { reading, is_also_registration }: ColumnChoice): string {
  if (!reading) return t('register.not_used');
  if (reading === 'status') return t('register.status_column');
  if (is_also_registration) return `${labelOf(reading)} + ${labelOf('registration_date')}`;
  if (type === 'visa' && reading === 'expiry_date') return t('register.visa_last_day');
  return reading.endsWith('family_name') ? t('register.or_whole_name', { name: labelOf(reading) }) : labelOf(reading);
}

function nameOfChoice(type: string, choice: ColumnChoice): string {
  const slot = slotsOf(type).find(({ name }) => name === choice.reading);
  const words = choice.words.map(({ text, value }) => `${text === '*' ? '…' : `“${text}”`} = ${slot ? nameOfValue(slot, value) : word('question', `status_${value}`)}`);
  return nameOfReading(type, choice) + (words.length > 0 ? ` (${words.join(t('register.comma'))})` : '');
}

function ColumnField({ column, proposal, onSay }: Props & { column: ReviewedColumn }) {
  const id = `column-${proposal.review.columns.indexOf(column)}`;
  const options = (fits: boolean) =>
    column.choices
      .filter((choice) => choice.fits === fits)
      .map((choice) => (
        <option key={choice.answer} value={choice.answer}>
          {nameOfChoice(proposal.record_type, choice)}
        </option>
      ));
  const choose = (answer: string) => {
    const choice = column.choices.find((one) => one.answer === answer);
    if (choice) onSay((said) => withChoice(said, proposal, column.name, choice));
  };
  return (
    <div class="field">
      <label for={id} dir="auto">
        <strong>{column.name}</strong>
        <span class="hint">{column.samples.join(' · ')}</span>
        {(column.state === 'guessed' || column.is_guess) && <span class="guess">{t('register.guess')}</span>}
      </label>
      <select id={id} value={column.state === 'unknown' ? '' : column.reading} onChange={(e) => choose(e.currentTarget.value)}>
        {column.state === 'unknown' && <option value="">{t('register.choose')}</option>}
        {options(true)}
        <optgroup label={t('register.other_choices')}>{options(false)}</optgroup>
      </select>
    </div>
  );
}

const IN_ALL_ROWS = 'all:';

/** The answer "all:M,F" gives the sexes of both spouses. */
function coupleChoice(answer: string): Choice {
  const sexes = answer.slice(IN_ALL_ROWS.length).split(',');
  const value = sexes.map((sex, i) => labelOfPerson(`party_${i + 1}_sex`) + word('value', sex)).join(t('register.comma'));
  return [answer, t('register.in_all_rows', { value })];
}

/** The attributes that no column holds. The table may lack some, and others may be the same in all rows. */
function Lacking({ proposal, onSay }: Props) {
  const slots = slotsOf(proposal.record_type);
  const isLacking = (attribute: string) => !proposal.columns.some((column) => column.attribute === attribute);
  const questions = proposal.questions.filter(({ kind, text, answer }) => kind === 'attribute' && isLacking(text) && !answer.startsWith('same:'));
  const fields = questions.flatMap(({ id, text, choices, answer }) => {
    const slot = slots.find(({ name }) => name === text)!;
    const constants = valuesOf(slot, proposal).map(([code, value]): Choice => [IN_ALL_ROWS + code, t('register.in_all_rows', { value })]);
    const couples = choices.filter((one) => /^all:[MF],[MF]$/.test(one.answer)).map((one) => coupleChoice(one.answer));
    const others: Choice[] = choices.some((one) => one.answer === 'none') ? [['none', t('register.lacking')]] : [...couples, ...constants];
    const onChoose = (to: string) => onSay((said) => withAnswer(said, id, to));
    return others.length === 0
      ? []
      : [<SelectField key={id} id={`missing-${text}`} label={<strong>{labelOf(text)}</strong>} value={answer} choices={[['', t('register.choose')], ...others]} onChoose={onChoose} />];
  });
  return (
    <>
      {proposal.missing.length > 0 && (
        <p class="notice">
          {t('register.missing', { attributes: proposal.missing.map(labelOf).join(t('register.comma')) })} {t('register.missing_none')}
        </p>
      )}
      {fields}
    </>
  );
}

/** Whether the columns need a look. They then stay unfolded, so that the next click meets what it is meant for. */
export function useUnfolded(proposal?: Proposal): boolean {
  const unfolded = useRef<string>(undefined);
  if (!proposal) return false;
  const table = proposal.columns.map(({ name }) => name).join('\n');
  if (hasOpenColumn(proposal) || proposal.missing.length > 0 || proposal.review.columns.some((one) => one.is_guess)) unfolded.current = table;
  return unfolded.current === table;
}

function Years({ proposal, onSay }: Props) {
  const { wrong_years: wrong } = proposal;
  return (
    <div class="field">
      <label for="years">
        <strong>{t('register.years')}</strong>
        <span class="hint">{t('register.years_hint')}</span>
        {wrong !== undefined && <span class="mistake" role="alert">{whyNoPeriod(wrong)}</span>}
      </label>
      <input
        id="years"
        type="number"
        min="1"
        max="200"
        value={wrong ?? proposal.keep_years.value}
        aria-invalid={wrong !== undefined}
        onChange={(e) => {
          const years = e.currentTarget.value;
          onSay((said) => ({ ...said, 'keep-years': years }));
        }}
      />
    </div>
  );
}

/** Unfolded, a column is followed by the questions about its cells. Folded, the caller asks those. */
export function Columns({ proposal, isUnfolded, onSay }: Props & { isUnfolded: boolean }) {
  const { record_type: type, review, questions } = proposal;
  const isOpen = hasOpenColumn(proposal);
  const needsWords = useRef(false);
  needsWords.current ||= proposal.questions.some(({ kind }) => kind === 'value');
  const list = review.columns.map((column) => (
    <div key={column.name} class="column">
      <ColumnField column={column} proposal={proposal} onSay={onSay} />
      {column.state !== 'unknown' && (
        <div class="column-words">
          {isUnfolded && questions.map((one, i) => one.column === column.name && one.kind !== 'value' && <QuestionField key={one.id} id={`question-${i}`} question={one} onSay={onSay} />)}
          <ColumnWords name={column.name} proposal={proposal} onSay={onSay} />
        </div>
      )}
    </div>
  ));
  const typeField = !questions.some(({ kind }) => kind === 'type') && (
    <SelectField id="type" label={<strong>{t('register.type')}</strong>} value={type} choices={review.types.map((one) => [one, word('type', one)])} onChoose={(to) => onSay((said) => withAnswer(said, 'type', to))} />
  );
  const unpublished = proposal.columns.filter(({ name, attribute, samples, is_status }) => name && attribute === null && !is_status && samples.length > 0);
  const constants = Object.entries(proposal.constants).map(([name, value]) => `${labelOf(name)}: ${shown(type, name, value)}`);
  return (
    <section>
      {isUnfolded && (
        <>
          <h2>{t('register.doubtful')}</h2>
          {typeField}
          {list}
        </>
      )}
      {isOpen ? (
        <>
          <p>{t('register.confirm_hint')}</p>
          <div class="choices">
            <button type="button" onClick={() => onSay((said) => withConfirmation(said, proposal))}>
              {t('register.confirm')}
            </button>
          </div>
        </>
      ) : (
        <>
          <Lacking proposal={proposal} onSay={onSay} />
          {constants.length > 0 && <p dir="auto">{t('register.constants', { values: constants.join(t('register.comma')) })}</p>}
          {unpublished.length > 0 && <p dir="auto">{t('register.unpublished', { columns: unpublished.map(({ name }) => name).join(', ') })}</p>}
          <Years proposal={proposal} onSay={onSay} />
        </>
      )}
      {!isUnfolded && (
        <details open={needsWords.current}>
          <summary>{t('register.columns')}</summary>
          {typeField}
          {list}
        </details>
      )}
    </section>
  );
}
