// The work queue. "#start/case/2" is a page of one kind, and "#start/task/case/17" is one task. "#approvals" shows only requests.
import { useEffect, useState } from 'preact/hooks';
import type { DeskError } from '../desk';
import type { TaskCount, TaskRow } from '../operations';
import { Action } from '../parts/actions';
import { useLoad } from '../parts/attempt';
import { Busy } from '../parts/busy';
import { sendDrafts } from '../parts/drafts';
import { Heading } from '../parts/heading';
import { NoticeView } from '../parts/notice';
import { addressParts, finishAt, goTo, type Outcome, takePageRequest } from '../parts/page_request';
import { PrintAll } from '../parts/print_all';
import { finishTask } from '../parts/sent_table';
import { Pager } from '../parts/table';
import { Trouble } from '../parts/trouble';
import { callIfUnlocked, callWithVault } from '../parts/vault';
import { Alarms, Reminders } from '../queue/alerts';
import { CaseTask } from '../queue/case';
import { countText, shareCounts } from '../queue/counts';
import { RequestTask } from '../queue/request';
import { named, TaskTable } from '../queue/rows';
import { RefusedTask, ReturnedTask } from '../queue/unpublished';
import { t, word } from '../words';

// A finished task leads back to this part of the queue.
let lastQueue = 'start';

function Filters({ counts, current }: { counts: TaskCount[]; current: string }) {
  const kinds = ['all', ...counts.filter(({ kind, count }) => count > 0 || kind === current).map(({ kind }) => kind)];
  return (
    <div class="filters" role="group" aria-label={t('queue.filter')}>
      {kinds.map((kind) => (
        <button key={kind} type="button" aria-pressed={kind === current} onClick={() => goTo(`start/${kind}`)}>
          {word('queue.kind', kind)} <bdi class="count">{countText(counts, kind) || 0}</bdi>
        </button>
      ))}
    </div>
  );
}

function Queue({ name, kind, page }: { name: string; kind: string; page: number }) {
  // Somebody who only checks papers today is not asked for the vault's passphrase.
  const { value, busy, error, attempt, reload } = useLoad(() => sendDrafts().then(() => callIfUnlocked('tasks queue', { kind: kind === 'all' ? '' : kind, page, without_imports: true })));
  lastQueue = `${name}/${kind}/${page}`;
  useEffect(() => {
    if (value) shareCounts(value.counts);
    if (value?.rows.length === 0 && page > 0) finishAt(`${name}/${kind}`);
  }, [value]);
  const isLocked = (error as DeskError | undefined)?.reason === 'passphrase_needed';
  const refresh = async () => {
    if (!value) await callWithVault('tasks counts', {});
    finishAt(lastQueue);
  };
  return (
    <div aria-busy={busy}>
      <div class="title spread">
        <Heading>{word('menu', name)}</Heading>
        <div class="choices">
          <Action label={t('menu.new')} look="primary" onClick={() => goTo('new')} />
          <Action label={t(isLocked ? 'start.unlock' : 'approvals.refresh')} disabled={busy} onClick={() => attempt(refresh)} />
        </div>
      </div>
      {error && (isLocked ? <p>{t('vault.title')}</p> : <Trouble error={error} />)}
      {value && <Alarms of={value.alerts} busy={busy} onChange={(changes) => attempt(() => callWithVault('records waiting', { ...changes, without_records: true }).then(reload))} />}
      {busy && <Busy busy />}
      {value && (
        <section class="queue">
          {name === 'start' && <Filters counts={value.counts} current={kind} />}
          {kind === 'print' && <PrintAll total={countText(value.counts, kind)} onDismissed={refresh} />}
          {value.rows.length > 0 ? <TaskTable rows={value.rows} page={name} /> : <p class="ends">{t('start.nothing')}</p>}
          {kind === 'draft' && <p class="hint ends">{t('drafts.kept')}</p>}
          {kind === 'print' && <p class="hint ends">{t('start.print_imports')}</p>}
          <Pager page={page} hasMore={value.more} onPage={(next) => goTo(`${name}/${kind}/${next}`)} />
        </section>
      )}
      {value && name === 'start' && <Reminders of={value.alerts} />}
    </div>
  );
}

/** After a reload, the tasks that only their row describes are sought on the first page of their kind. */
async function findRow(kind: string, id: number): Promise<TaskRow | undefined> {
  if (kind !== 'approval' && kind !== 'refused') return undefined;
  const { rows, counts } = await callWithVault('tasks queue', { kind, without_imports: true });
  shareCounts(counts);
  return rows.map(named).find((row) => row.id === id);
}

function Task({ kind, id }: { kind: string; id: number }) {
  const { value: row, busy } = useLoad(async () => takePageRequest('task') ?? findRow(kind, id));
  const [address] = useState(location.hash);
  const onDone = (outcome?: Outcome) => void (location.hash === address && finishTask(lastQueue, outcome));
  if (busy) return <div aria-busy />;
  if (row?.refused) return <RefusedTask row={row} onDone={onDone} />;
  if (row && ['returned', 'lapsed'].includes(row.status)) return <ReturnedTask row={row} onDone={onDone} />;
  if (kind === 'approval') return <RequestTask id={id} onDone={onDone} />;
  if (kind === 'notice') return <NoticeView id={id} onDone={(said) => onDone(said ? { said } : undefined)} />;
  return kind === 'case' ? <CaseTask id={id} onDone={onDone} /> : <Queue name="start" kind={kind} page={0} />;
}

export function Start() {
  const [[first, kind, ...rest]] = useState(addressParts);
  if (kind === 'task') {
    return (
      <>
        <p class="above">
          <a href={`#${lastQueue}`}>{t('queue.back')}</a>
        </p>
        <Task kind={rest[0]} id={Number(rest[1])} />
      </>
    );
  }
  const page = Number(rest[0]) || 0;
  return first === 'approvals' ? <Queue name="approvals" kind="approval" page={page} /> : <Queue name="start" kind={kind || 'all'} page={page} />;
}
