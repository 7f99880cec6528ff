// What a table does not show, and a person has to say before it is published.
import { day, type Key, lengthOf, plainDigits, t, word } from '../words';
import type { Choice } from './choices';
import { type OnSay, type Question, withAnswer } from './proposal';
import { SelectField } from './select_field';

/** "DD/MM/YYYY buddhist" in words, with the day that it gives. */
function dateChoice(answer: string, reads: string): string {
  if (answer === 'other') return t('question.date_other');
  const [, format, calendar] = /^(.*?)(?: ([a-z_]+))?$/.exec(answer)!;
  const order = format.startsWith('DAYS') ? format.toLowerCase() : format[0].toLowerCase();
  const how = [word('question.order', order), calendar && word('question.calendar', calendar)].filter(Boolean).join(t('register.comma'));
  return reads ? `${day(reads)} (${how})` : how;
}

/** A clerk knows a source by its last table, unless another source's table had the same name. */
function sourceChoice(answer: string, table: string, choices: Question['choices']): string {
  if (!answer.startsWith('same:')) return t(`question.source_${answer}` as Key);
  const source = answer.slice('same:'.length);
  const isShared = choices.filter(({ reads }) => reads === table).length > 1;
  return t('question.source_same', { name: !table ? source : isShared ? `${table} (${source})` : table });
}

function nameOf({ kind, text, choices }: Question, answer: string, reads: string): string {
  switch (kind) {
    case 'sheet':
    case 'attribute':
    case 'value':
      return answer;
    case 'encoding':
      return `${reads} (${answer})`;
    case 'unit':
      return lengthOf(parseInt(plainDigits(text)), answer.slice(0, -1));
    case 'date':
      return dateChoice(answer, reads);
    case 'sex':
      return answer === 'wrong' ? t('question.wrong') : word('value', answer);
    case 'none':
      return t(answer === 'yes' ? 'question.none_yes' : 'question.none_no');
    case 'join':
      return answer === 'all' ? t('question.join_all', { reads }) : t('question.join_one', { column: answer, reads });
    case 'type':
      return word('type', answer);
    case 'source':
      return sourceChoice(answer, reads, choices);
    case 'titles':
      return t(`question.titles_${answer}` as Key, { reads: reads || '—' });
    case 'estimated':
    case 'status':
    case 'heading':
      return t(`question.${kind}_${answer}` as Key);
    case 'zone':
      return `${reads ? day(reads) : ''} (UTC${answer})`;
  }
}

const LABELS: Record<Question['kind'], Key> = {
  sheet: 'question.sheet',
  encoding: 'question.encoding',
  date: 'register.text',
  sex: 'register.text',
  none: 'register.text',
  join: 'question.join',
  type: 'question.type',
  status: 'register.text',
  heading: 'question.heading',
  zone: 'question.zone',
  estimated: 'register.text',
  titles: 'question.titles',
  unit: 'register.text',
  source: 'question.source',
  attribute: 'register.text',
  value: 'register.text',
};

function labelOf({ kind, text, choices }: Question): string {
  if (kind === 'join' && choices[0].answer !== 'all') return t('question.encoding'); // which spelling is right
  if (kind === 'status' && (text === '' || text === '*')) return t(text ? 'question.status_any' : 'question.status_empty');
  return t(LABELS[kind], { text });
}

function hintOf({ kind, column, text }: Question): string {
  if (kind === 'type') return text && `${word('type', text)}: ${t('field.record_type_not_allowed')}`;
  if (kind === 'source') return t('question.source_hint');
  return column || text;
}

interface Props {
  id: string;
  question: Question;
  namesColumn?: boolean;
  onSay: OnSay;
}

/** An open question has no guess chosen beforehand: a person would pass over it. */
export function QuestionField({ id, question, namesColumn, onSay }: Props) {
  return (
    <SelectField
      id={id}
      label={
        <>
          <strong>{labelOf(question)}</strong>
          {namesColumn && question.kind !== 'sheet' && <span class="hint">{hintOf(question)}</span>}
        </>
      }
      value={question.open ? '' : question.answer}
      choices={[['', t('register.choose')], ...question.choices.map(({ answer, reads }): Choice => [answer, nameOf(question, answer, reads)])]}
      onChoose={(answer) => onSay((said) => withAnswer(said, question.id, answer))}
    />
  );
}
