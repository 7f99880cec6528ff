// Shows from which columns a passenger or crew list was read, and lets the officer choose others.
import { t } from '../words';
import type { Choice } from './choices';
import { SelectField } from './select_field';
import { type Listed, PARTS } from './traveller_list';

const LABELS = { number: 'travellers.passport', state: 'travellers.state', expiry: 'attribute.expiry_date' } as const;

export const columnName = (column: string): string => (column && column !== 'none' ? t('travellers.column', { column }) : t('travellers.no_column'));

export function ListColumns({ listed }: { listed: Listed }) {
  if (listed.columns.length === 0) return null;
  return (
    <ul class="hint" aria-label={t('travellers.columns')}>
      {listed.columns.map((read, i) => (
        <li key={i}>
          {listed.sources.length > 1 && <bdi>{read.source} · </bdi>}
          {read.document === 'passport'
            ? PARTS.map((part) => `${t(LABELS[part])}: ${!read[part] || read.choices.includes(read[part]) ? columnName(read[part]) : read[part]}`).join(' · ')
            : `${t('travellers.answer.not_checked')}: ${columnName(read.number)}`}
        </li>
      ))}
    </ul>
  );
}

/** Has a field for each column about which the list does not ask by itself. */
export function OtherColumns({ listed, onAnswer }: { listed: Listed; onAnswer: (id: string, answer: string) => void }) {
  const shown = new Set(['', ...listed.questions.map(({ id }) => id)]);
  const fields = listed.columns.flatMap((read, i) =>
    PARTS.flatMap((part) => {
      const id = read[`${part}_question`];
      if (shown.has(id)) return [];
      shown.add(id);
      const whose = part === 'number' ? read.source : read.number;
      const choices = [...read.choices, 'none'].map((column): Choice => [column, columnName(column)]);
      return <SelectField key={id} id={`column-${part}-${i}`} label={`${t(LABELS[part])} (${whose})`} value={read[part] || 'none'} choices={choices} onChoose={(answer) => onAnswer(id, answer)} />;
    }),
  );
  if (fields.length === 0) return null;
  return (
    <details>
      <summary>{t('travellers.other_columns')}</summary>
      {fields}
    </details>
  );
}
