// What all pages about one record share.
import type { ReplyOf } from '../call';
import { DeskError } from '../desk';
import type { RecordView } from '../operations';
import { shown, whose } from '../parts/catalogue';
import { Heading } from '../parts/heading';
import { type Column, Table } from '../parts/table';
import { StatusTag } from '../parts/tag';
import { callWithVault } from '../parts/vault';
import { readableName, t, word } from '../words';

export type ShownRecord = ReplyOf<'records show'>;

/** Gives the record's newest version, also without the network. To correct it, it may be one that awaits a decision after a recovery. */
export function loadRecord(attestation: number, toCorrect = false): Promise<ShownRecord> {
  return callWithVault('records show', { attestation: [attestation], newest: true, linked: true, even_offline: true, to_correct: toCorrect }).catch((error: DeskError) => {
    throw error.code === 'NOT_FOUND' ? new DeskError(t('records.gone')) : error;
  });
}

/** Each cause is its name, and then its source or reference on a second line. */
export const causesOf = ({ causes = [], sources }: ShownRecord) => (sources ? [...new Set(sources.map(({ cause, reference }) => `${cause}\n${reference}`.trim()))] : causes);

export function RecordHeading({ record }: { record: ShownRecord }) {
  return (
    <>
      <div class="title">
        <Heading dir="auto">{whose(record.attributes)}</Heading>
        <StatusTag record={record} />
      </div>
      <p>
        {word('type', record.record_type)} ·{' '}
        <bdi dir="ltr" class="breakable">
          {record.number_as_registered}
        </bdi>
        {record.attributes.birth_date && ` · ${t('search.born')}: ${shown(record.record_type, 'birth_date', record.attributes.birth_date)}`}
        {record.office && ` · \u2068${record.office.name}\u2069`}
      </p>
    </>
  );
}

/** Parents tell namesakes apart. */
function parentsOf({ attributes }: RecordView): string {
  const part = (slot: string) => attributes[slot] ?? readableName(attributes[slot + '_latin'] ?? '');
  const names = ['mother', 'father'].map((who) => `${part(`${who}_given_name`)} ${part(`${who}_family_name`)}`.trim());
  return names.filter(Boolean).map((name) => `\u2068${name}\u2069`).join(' · ');
}

export function RecordTable({ label, records, more = [] }: { label: string; records: RecordView[]; more?: Column<RecordView>[] }) {
  const name = ({ attestation_number: attestation, attributes }: RecordView) => (
    <a href={attestation === null ? undefined : `#records/${attestation}`}>
      <bdi>{whose(attributes)}</bdi>
    </a>
  );
  const entry = (one: RecordView) => (
    <>
      {word('type', one.record_type)} <bdi class="breakable whole">{one.number_as_registered}</bdi>
      {one.office && <bdi class="hint">{one.office.name}</bdi>}
    </>
  );
  const columns: Column<RecordView>[] = [
    { title: t('queue.person'), cell: name },
    { title: t('queue.record'), cell: entry, kind: 'bare' },
    { title: t('search.born'), cell: (one) => one.attributes.birth_date && shown(one.record_type, 'birth_date', one.attributes.birth_date) },
    { title: t('new.parents'), cell: (one) => parentsOf(one) || null },
    { title: t('queue.status'), cell: (one) => <StatusTag record={one} />, kind: 'bare' },
  ];
  return <Table label={label} rows={records} columns={[...columns, ...more]} />;
}
