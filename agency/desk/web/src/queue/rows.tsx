// The rows of the work queue: person, task, age, status and next action.
import type { Json } from '../desk';
import type { TaskRow } from '../operations';
import { numberOf, RECORD_TYPES, whose } from '../parts/catalogue';
import { contentOf } from '../parts/drafts';
import { goTo, sendTo } from '../parts/page_request';
import { type Column, Table } from '../parts/table';
import { type Colour, Tag } from '../parts/tag';
import { sourceName } from '../parts/why';
import { addressOfDraft, attributesIn, callIn } from '../record/draft';
import { age, type Key, t, time, word } from '../words';
import { actName } from './request';

const STATUSES: Record<string, [Colour, next: Key]> = {
  to_approve: ['amber', 'queue.review'],
  asked: ['grey', 'notices.open'],
  approved: ['green', 'approvals.finish'],
  to_finish: ['blue', 'notices.open'],
  returned: ['red', 'queue.review'],
  lapsed: ['red', 'queue.review'],
  to_compare: ['amber', 'queue.compare'],
  to_release: ['amber', 'queue.review'],
  held: ['amber', 'queue.review'],
  duplicate: ['amber', 'queue.compare'],
  to_review: ['amber', 'queue.review'],
  draft: ['grey', 'drafts.continue'],
  refused: ['red', 'queue.review'],
  print: ['blue', 'print'],
};

const CASES_OF_SOURCES: Record<string, Key> = { past_limit: 'limit.title', doubt: 'doubt.title', replaced_documents: 'case.replaced_title', unknown_action: 'case.action_title' };

/** Only its draft says who a new record is about. */
export function named(row: TaskRow): TaskRow {
  const { request } = callIn(row.draft);
  if (!RECORD_TYPES.includes(request.type) || row.record_type) return { ...row, title: contentOf<Json>({ text: row.draft ?? '' }).source?.name ?? row.title };
  const names = attributesIn(request);
  return { ...row, names, record_type: request.type, number: names[numberOf(request.type)] ?? '' };
}

export const subjectOf = ({ names, number, title }: TaskRow) => whose(names) || number || sourceName(title) || t('queue.nameless');

function taskOf({ kind, topic, record_type: type }: TaskRow): string {
  const [form] = topic.split(' ');
  const isChange = (kind === 'approval' && topic !== 'publish') || (kind === 'draft' && type && form !== 'new');
  if (type) return isChange ? `${word('type', type)} · ${actName(form)}` : word('type', type);
  if (kind === 'approval') return actName(topic);
  if (kind === 'case' && topic in CASES_OF_SOURCES) return t(CASES_OF_SOURCES[topic]);
  return kind === 'notice' ? t('queue.kind.notice') : word('menu', form === 'letterhead' ? form : 'register');
}

function open(row: TaskRow, page: string): void {
  const { kind, id, topic, attestation_number: attestation } = row;
  if (kind === 'draft') goTo(addressOfDraft(topic, attestation));
  else if (kind === 'print') goTo(`records/${attestation}`);
  else if (row.status === 'to_release') sendTo('notices', { release: id, partner: topic });
  else sendTo('task', row, `${page}/task/${kind}/${id}`);
}

export function TaskTable({ rows, page, onOpen = open }: { rows: TaskRow[]; page: string; onOpen?: typeof open }) {
  const person = (row: TaskRow) => (
    <>
      <bdi class="breakable">{subjectOf(row)}</bdi> {whose(row.names) && <bdi class="aside breakable whole">{row.number}</bdi>}
    </>
  );
  const next = (row: TaskRow) => (
    <button type="button" class="quiet" aria-label={`${t(STATUSES[row.status][1])}: ${subjectOf(row)}`} onClick={() => onOpen(row, page)}>
      {t(STATUSES[row.status][1])}
    </button>
  );
  const columns: Column<TaskRow>[] = [
    { title: t('queue.person'), cell: person },
    { title: t('queue.task'), cell: taskOf, kind: 'bare' },
    { title: t('queue.age'), cell: (row) => <span title={time(row.time)}>{age(row.time)}</span> },
    { title: t('queue.status'), cell: (row) => <Tag colour={STATUSES[row.status][0]} text={word('queue.status', row.status)} />, kind: 'bare' },
    { title: t('queue.next'), cell: next, kind: 'bare' },
  ];
  return <Table label={t('start.title')} columns={columns} rows={rows.map(named)} />;
}
