import { useRef } from 'preact/hooks';
import { t, word } from '../words';
import { labelOf, labelOfValue, RECORD_TYPES, type Slot, shown, slotsOf } from './catalogue';
import { type Choice, countriesFor } from './choices';
import type { Question } from './questions';
import { SelectField } from './select_field';

interface Column {
  name: string;
  attribute: string | null;
  sure: boolean;
  is_status: boolean;
  samples: string[];
  values: Record<string, string | null>;
  provinces?: Record<string, string>;
}

/** What `publish --propose` says about a table. */
export interface Proposal {
  record_type: string;
  keep_years: { value: number };
  columns: Column[];
  constants: Record<string, string>;
  missing: string[];
  mayLack?: string[]; // of those that are asked for
  questions: Question[];
}

/** What a person has said about it, in the words of the command's options. */
export interface Said {
  type?: string;
  'keep-years'?: string;
  decide?: string; // the status of the rows that wait for a decision
  column: Record<string, string>;
  value: Record<string, string>;
  answer: Record<string, string>;
  wrong: Record<string, string>; // texts that mean nothing, so that their rows are left out; no option has this
}

function choicesFor(slot: Slot, column?: Column): Choice[] {
  if (slot.values) return slot.values.map((value) => [value, labelOfValue(slot, value)]);
  if (slot.type === 'country') return countriesFor(slot.name);
  // Some countries have names in several languages, and the program knows one of them.
  return Object.entries(column?.provinces ?? {})
    .map(([code, name]): Choice => [code, `${name} (${code})`])
    .sort(([, a], [, b]) => a.localeCompare(b));
}

interface FieldProps {
  id: string;
  label: string;
  hint?: string;
  value: string;
  choices: Choice[];
  none: string;
  onChoose: (value: string) => void;
}
function Field({ label, hint, choices, none, ...field }: FieldProps) {
  const explained = (
    <>
      <strong>{label}</strong>
      {hint && <span class="hint">{hint}</span>}
    </>
  );
  return <SelectField {...field} label={explained} choices={[['', none], ...choices]} />;
}

interface Props {
  proposal: Proposal;
  wrong: Said['wrong'];
  onSay: (say: (said: Said) => Said) => void;
}

/** Without the entry if `to` is empty: the choice is taken back. */
export function changed(all: Record<string, string>, key: string, to: string): Record<string, string> {
  const { [key]: _, ...others } = all;
  return to ? { ...others, [key]: to } : others;
}

const WRONG = '!';

/** The texts of a column that stand for something else. Codes that are understood need no look. */
function textsOf(column: Column, slot: Slot, { questions }: Proposal) {
  const isAsked = (text: string) => questions.some((one) => one.kind === 'sex' && one.column === column.name && one.text === text);
  const texts = Object.entries(column.values).filter(([text, value]) => (slot.values || value === null) && !isAsked(text));
  return texts.length > 0 && choicesFor(slot, column).length > 0 ? texts : [];
}

/** How many questions a person has not answered yet. */
export function countOpen(proposal: Proposal, wrong: Said['wrong']): number {
  const slots = slotsOf(proposal.record_type);
  const unknown = proposal.columns.flatMap((column) => {
    const slot = slots.find(({ name }) => name === column.attribute);
    return slot ? textsOf(column, slot, proposal).filter(([text, value]) => value === null && !wrong[`${slot.name}:${text}`]) : [];
  });
  return proposal.questions.filter(({ open }) => open).length + unknown.length;
}

function Texts({ column, slot, proposal, wrong, onSay }: Props & { column: Column; slot: Slot }) {
  const texts = textsOf(column, slot, proposal);
  const choices = texts.length > 0 ? choicesFor(slot, column) : [];
  const choose = (key: string, to: string) =>
    onSay((said) => ({
      ...said,
      value: changed(said.value, key, to === WRONG ? '' : to),
      wrong: changed(said.wrong, key, to === WRONG ? to : ''),
    }));
  return (
    <>
      {texts.map(([text, value], i) => (
        <Field
          key={text}
          id={`text-${slot.name}-${i}`}
          label={t('register.text', { text })}
          hint={column.name}
          value={value ?? wrong[`${slot.name}:${text}`] ?? ''}
          choices={value === null ? [[WRONG, t('question.wrong')], ...choices] : choices}
          none={t('register.choose')}
          onChoose={(to) => choose(`${slot.name}:${text}`, to)}
        />
      ))}
    </>
  );
}

const isDoubtful = ({ attribute, sure, values }: Column) => attribute !== null && (!sure || Object.values(values).includes(null));

/** What the program asks about a table. It stays in its place when it is answered, so that the next click meets what it is meant for. */
function useQuestions({ record_type, columns: all, missing, questions: asked }: Proposal) {
  // What a column holds is not in doubt just because there is a question about its cells.
  const columns = all.filter(({ name }) => !asked.some(({ column }) => column === name));
  const table = [record_type, ...all.map(({ name }) => name)].join('\n');
  const questions = useRef({ table: '', missing: [] as string[], doubtful: [] as string[], others: false });
  if (questions.current.table !== table)
    questions.current = { table, missing, doubtful: columns.filter(isDoubtful).map(({ name }) => name), others: false };
  const { current } = questions;
  current.missing = [...current.missing, ...missing.filter((attribute) => !current.missing.includes(attribute))];
  const isOther = ({ name, attribute }: Column) => !current.doubtful.includes(name) && !current.missing.includes(attribute ?? '');
  const hasUnknown = ({ attribute, values }: Column) => !attribute?.endsWith('sex') && Object.values(values).includes(null);
  current.others ||= all.some((column) => isOther(column) && hasUnknown(column));
  return current;
}

const TABLE_LACKS_IT = '=';
const IN_ALL_ROWS = 'all:';

/** What no column seems to have. */
function Missing({ attributes, proposal, wrong, onSay }: Props & { attributes: string[] }) {
  const slots = slotsOf(proposal.record_type).filter(({ name }) => attributes.includes(name) && !proposal.questions.some(({ id }) => id === `attribute:${name}`));
  const columns = proposal.columns.filter(({ name }) => name).map(({ name }): Choice => [name, name]);
  const choose = (attribute: string, answer: string) =>
    onSay((said) => {
      const others = Object.entries(said.column).filter(([, is]) => is !== attribute);
      const instead = answer === TABLE_LACKS_IT ? 'none' : answer.startsWith(IN_ALL_ROWS) ? answer : '';
      const column = Object.fromEntries(answer && !instead ? [...others, [answer, attribute]] : others);
      return { ...said, column, answer: changed(said.answer, `attribute:${attribute}`, instead) };
    });
  if (slots.length === 0) return null;
  return (
    <>
      <h2>{t('register.missing')}</h2>
      {slots.map((slot) => {
        const column = proposal.columns.find(({ attribute }) => attribute === slot.name);
        const isOptional = slot.presence === 'optional' || proposal.mayLack?.includes(slot.name);
        const constant = proposal.constants[slot.name];
        const constants = choicesFor(slot).map(([code, value]): Choice => [IN_ALL_ROWS + code, t('register.in_all_rows', { value })]);
        return (
          <div key={slot.name} class="fields">
            <Field
              id={`missing-${slot.name}`}
              label={labelOf(slot.name)}
              hint={proposal.record_type === 'visa' && slot.name === 'expiry_date' ? t('register.visa_last_day') : undefined}
              value={column?.name ?? (proposal.missing.includes(slot.name) ? '' : constant ? IN_ALL_ROWS + constant : TABLE_LACKS_IT)}
              choices={isOptional ? [[TABLE_LACKS_IT, t('register.lacking')], ...columns] : [...columns, ...constants]}
              none={t('register.choose')}
              onChoose={(answer) => choose(slot.name, answer)}
            />
            {column && <Texts column={column} slot={slot} proposal={proposal} wrong={wrong} onSay={onSay} />}
          </div>
        );
      })}
      {slots.some(({ name, presence }) => presence !== 'optional' && proposal.missing.includes(name)) && <p class="hint">{t('register.missing_none')}</p>}
    </>
  );
}

/** What each column means. What the program is not sure about comes first; the rest is there for those who look for it. */
export function Columns({ proposal, wrong, onSay }: Props) {
  const questions = useQuestions(proposal);
  const slots = slotsOf(proposal.record_type);
  const attributes = slots.map(({ name }): Choice => [
    name,
    name.endsWith('family_name') ? t('register.or_whole_name', { name: labelOf(name) }) : labelOf(name),
  ]);
  const named = proposal.columns.filter(({ name }) => name);
  const show = (column: Column) => {
    const slot = slots.find(({ name }) => name === column.attribute);
    return (
      <div key={column.name} class="fields">
        <Field
          id={`column-${proposal.columns.indexOf(column)}`}
          label={column.name}
          hint={column.samples.slice(0, 3).join(' · ')}
          value={column.attribute ?? ''}
          choices={attributes}
          none={t('register.not_used')}
          onChoose={(attribute) => onSay((said) => ({ ...said, column: { ...said.column, [column.name]: attribute } }))}
        />
        {slot && !questions.missing.includes(slot.name) && <Texts column={column} slot={slot} proposal={proposal} wrong={wrong} onSay={onSay} />}
      </div>
    );
  };
  const doubtful = named.filter(({ name }) => questions.doubtful.includes(name));
  const others = named.filter((column) => !doubtful.includes(column));
  const unpublished = named.filter(({ attribute, samples, is_status }) => attribute === null && !is_status && samples.length > 0);
  const constants = Object.entries(proposal.constants).map(([name, value]) => `${labelOf(name)}: ${shown(proposal.record_type, name, value)}`);
  return (
    <section>
      {questions.missing.length > 0 && <Missing attributes={questions.missing} proposal={proposal} wrong={wrong} onSay={onSay} />}
      {doubtful.length > 0 && (
        <>
          <h2>{t('register.doubtful')}</h2>
          {doubtful.map(show)}
        </>
      )}
      {constants.length > 0 && <p dir="auto">{t('register.constants', { values: constants.join(t('register.comma')) })}</p>}
      {unpublished.length > 0 && <p dir="auto">{t('register.unpublished', { columns: unpublished.map(({ name }) => name).join(', ') })}</p>}
      <div class="field">
        <label for="years">
          <strong>{t('register.years')}</strong>
          <span class="hint">{t('register.years_hint')}</span>
        </label>
        <input
          id="years"
          type="number"
          min="1"
          max="200"
          value={proposal.keep_years.value}
          onChange={(e) => {
            const years = e.currentTarget.value;
            if (Number(years) >= 1) onSay((said) => ({ ...said, 'keep-years': years }));
          }}
        />
      </div>
      <details open={questions.others}>
        <summary>{t('register.columns')}</summary>
        <Field
          id="type"
          label={t('register.type')}
          value={proposal.record_type}
          choices={RECORD_TYPES.map((type) => [type, word('type', type)])}
          none={t('register.choose')}
          onChoose={(type) => type && onSay((said) => ({ ...said, type }))}
        />
        {others.map(show)}
      </details>
    </section>
  );
}
