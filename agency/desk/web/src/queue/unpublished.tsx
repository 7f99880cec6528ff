// Work that has come back to the clerk: a returned or lapsed request, or refused input.
import type { TaskRow } from '../operations';
import { Action, Dismiss } from '../parts/actions';
import { useAttempt } from '../parts/attempt';
import { namesWorkbook } from '../parts/cells';
import { storeDraft } from '../parts/drafts';
import { whyOfField } from '../parts/form';
import { Heading } from '../parts/heading';
import { finishAt, goTo, sendTo } from '../parts/page_request';
import { Trouble } from '../parts/trouble';
import { callWithVault } from '../parts/vault';
import { SayWhy } from '../parts/why';
import { STATUS_CHANGES } from '../record/change';
import { addressOfDraft, callIn, newFormName } from '../record/draft';
import { subjectOfNew } from '../record/fields';
import { counted, hasWords, type Key, number, t, time, whyOf, word } from '../words';
import { actName } from './request';
import { subjectOf } from './rows';

const CONNECTORS = new Map<string, Key>([['serve', 'start.by.serve'], ['watched folder', 'start.by.watched_folder']]);

export const dismiss = (item: string) => callWithVault('records waiting', { dismiss: [item], without_records: true }).then(() => {});

interface Props {
  row: TaskRow;
  onDone: () => void;
}

function whyLapsed({ status, why = '' }: TaskRow): string {
  const key = `lapse.why.${why}`;
  if (status !== 'lapsed') return '';
  return t(hasWords(key) ? key : 'lapse.why.record_changed');
}

export function ReturnedTask({ row, onDone }: Props) {
  const { busy, error, attempt } = useAttempt();
  const kept = callIn(row.draft);
  const { attestation_number: attestation } = row;
  const change = kept.operation.replace('records ', '');
  const hasForm = change === 'add' || (attestation !== null && ['correct', ...STATUS_CHANGES].includes(change));
  const returned = kept.returned_by ? 'start.returned' : 'start.was_returned'; // The draft, which names the clerk, expires first.
  // The draft is stored first, because dismissing the request destroys its values.
  const editAgain = async () => {
    const form = change === 'add' ? newFormName() : `${change} ${attestation}`;
    await storeDraft(form, kept, change === 'add' ? subjectOfNew(kept.request) : { attestation });
    await dismiss(`returned-${row.id}`);
    finishAt(addressOfDraft(form, attestation));
  };
  return (
    <section aria-busy={busy}>
      <p class="caption">
        {word('queue.status', row.status)} · {actName(row.topic)}
      </p>
      <Heading dir="auto">{subjectOf(row)}</Heading>
      {row.record_type && (
        <p>
          {word('type', row.record_type)} · <bdi class="breakable">{row.number}</bdi>
          {attestation !== null && [' · ', <a key="record" href={`#records/${attestation}`}>{t('start.open')}</a>]}
        </p>
      )}
      {error && <Trouble error={error} />}
      <p class="notice">{t(row.status === 'returned' ? returned : 'start.lapsed', { request: row.id, time: time(row.time), clerk: `\u2068${kept.returned_by}\u2069` })} {whyLapsed(row)}</p>
      <SayWhy reason={kept.returned_because} />
      <div class="choices">
        {hasForm && <Action label={t('start.edit_again')} look="primary" disabled={busy} onClick={() => attempt(editAgain)} />}
        <Dismiss label={t('start.dismiss')} onYes={() => attempt(() => dismiss(`returned-${row.id}`).then(onDone))} />
      </div>
    </section>
  );
}

export function RefusedTask({ row, onDone }: Props) {
  const { busy, error, attempt } = useAttempt();
  const { id: refused, item, kind, name, reason, by, rows, restricted, not_kept: notKept } = row.refused!;
  const isOfWorkbook = kind === 'rows' && namesWorkbook(name);
  return (
    <section aria-busy={busy} class="breakable">
      <Heading dir="auto">{subjectOf(row)}</Heading>
      <p class="hint">
        {time(row.time)} · <bdi>{CONNECTORS.has(by) ? t(CONNECTORS.get(by)!) : by}</bdi>
      </p>
      {error && <Trouble error={error} />}
      <p class="notice">
        {kind === 'rows' && counted('register.refused', rows)}
        {kind === 'file' && `${reason === 'erased_number' ? '' : t('start.whole_file')} ${whyOf(reason, 1, '')}`}
        {kind === 'record' && (reason === 'approval_needed' ? t('start.asked') : whyOfField(reason))}
      </p>
      {restricted && <p>{t('records.restricted')}</p>}
      {notKept > 0 && <p>{t('start.not_kept', { count: number(notKept) })}</p>}
      {isOfWorkbook && <p>{t('trouble.formatted_workbook')}</p>}
      <p>{t('start.refused_kept')}</p>
      <div class="choices">
        {kind === 'rows' && !isOfWorkbook && <Action label={t('start.correct')} look="primary" onClick={() => sendTo('register', { refused, name })} />}
        {(kind === 'file' || isOfWorkbook) && <Action label={t('register.other')} look="primary" onClick={() => goTo('register')} />}
        {kind === 'record' && <Action label={t('start.open')} look="primary" onClick={() => sendTo('new', { refused, type: name })} />}
        <Dismiss label={t('start.dismiss')} onYes={() => attempt(() => dismiss(item).then(onDone))} />
      </div>
    </section>
  );
}
