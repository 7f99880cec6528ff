// What waits in the office, each with the way to where it is dealt with.
import type { ComponentChildren } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import type { About, DeskError } from '../desk';
import type { RefusedInput, TaskChanges, Tasks } from '../operations';
import { AlarmList } from '../parts/alarms';
import { useAttempt } from '../parts/attempt';
import { Busy } from '../parts/busy';
import { Cases } from '../parts/cases';
import { shown, whose } from '../parts/catalogue';
import { contentOf, discardDraft, type Draft, loadDrafts } from '../parts/drafts';
import { type Finished, finishRequest, SayFinished } from '../parts/finish';
import { openRecord, sendTo } from '../parts/page_request';
import { whyOfField } from '../parts/form';
import { Print } from '../parts/print';
import { ExpiringRecords } from '../parts/retention';
import { Trouble } from '../parts/trouble';
import { Undecided } from '../parts/undecided';
import { DraftItem, type KeptCall } from '../parts/unfinished';
import { callIfUnlocked, callWithVault, Passphrase } from '../parts/vault';
import { counted, type Key, locale, number, t, time, whyOf, word } from '../words';

const CONNECTORS: Record<string, Key> = { serve: 'start.by.serve', 'watched folder': 'start.by.watched_folder' };
const DAY_MS = 86_400_000;
const BACKUP_IS_OLD_DAYS = 7;

/** `tag` says how much waits; without it, nothing does. */
function Task({ title, tag, calm = t('start.nothing'), children }: { title: string; tag?: string | false; calm?: string; children?: ComponentChildren }) {
  return (
    <section class="task" aria-label={title}>
      <div class="head">
        <h2>{title}</h2>
        <span class={tag ? 'tag waits' : 'tag'}>{tag || calm}</span>
      </div>
      {children}
    </section>
  );
}

const amount = (count: number, more?: boolean) => count > 0 && t(more ? 'start.more_than' : 'start.waiting', { count: number(count) });

/** Asks once more, because nothing brings it back. */
function Dismiss({ label, onYes }: { label: string; onYes: () => void }) {
  const [asked, setAsked] = useState(false);
  return (
    <>
      <button type="button" class="quiet" aria-expanded={asked} onClick={() => setAsked(!asked)}>
        {asked ? t('start.keep') : label}
      </button>
      {asked && (
        <button type="button" class="danger" onClick={onYes}>
          {t('start.dismiss_yes')}
        </button>
      )}
    </>
  );
}

type OnDismiss = { onDismiss: (item: string) => void };

function RefusedItem({ one, onDismiss }: { one: RefusedInput } & OnDismiss) {
  const { id: refused, kind, name, reason } = one;
  const isAsked = reason === 'approval_needed';
  return (
    <li>
      <p>
        <strong class="breakable">
          <bdi>{kind === 'record' ? word('type', name) : name}</bdi>
        </strong>
        {kind === 'rows' && <> · {counted('register.refused', one.rows)}</>}
        <span class="hint">
          {time(one.time)} · <bdi>{Object.keys(CONNECTORS).includes(one.by) ? t(CONNECTORS[one.by]) : one.by}</bdi>
        </span>
      </p>
      {kind === 'file' && <p>{reason !== 'erased_number' && t('start.whole_file')} {whyOf(reason, 1, '')}</p>}
      {kind === 'record' && <p>{isAsked ? t('start.asked') : whyOfField(reason)}</p>}
      {one.restricted && <p>{t('records.restricted')}</p>}
      {one.not_kept > 0 && <p>{t('start.not_kept', { count: number(one.not_kept) })}</p>}
      <div class="choices">
        {kind === 'file' ? (
          <a class="button" href="#register">
            {t('register.other')}
          </a>
        ) : (
          <button type="button" onClick={() => (kind === 'rows' ? sendTo('register', { refused, name }) : sendTo('new', { refused, type: name }))}>
            {t(kind === 'rows' ? 'start.correct' : 'start.open')}
          </button>
        )}
        <Dismiss label={t('start.dismiss')} onYes={() => onDismiss(one.item)} />
      </div>
    </li>
  );
}

function DuplicateItem({ one: { item, records }, onDismiss }: { one: Tasks['duplicates'][number] } & OnDismiss) {
  const { record_type: type, attributes } = records[0];
  return (
    <li>
      <p>
        <strong>
          <bdi>{whose(attributes)}</bdi>
        </strong>
        <span class="hint">
          {word('type', type)}
          {attributes.birth_date && ` · ${t('records.born', { day: shown(type, 'birth_date', attributes.birth_date) })}`}
        </span>
      </p>
      <div class="choices">
        {records.map(({ number: own, office, attestation_number: attestation }) => (
          <button type="button" key={`${own} ${attestation}`} disabled={attestation === null} onClick={() => openRecord(attestation!)}>
            {t('start.open_record', { number: `\u2066${office ? office.code + ':' : ''}${own}\u2069` })}
          </button>
        ))}
        <Dismiss label={t('start.two_people')} onYes={() => onDismiss(item)} />
      </div>
    </li>
  );
}

function ColumnQuestions({ columns, onDismiss }: Pick<Tasks, 'columns'> & OnDismiss) {
  return (
    <Task title={t('start.columns')} tag={amount(columns.length)}>
      <p class="hint">{t('start.columns_next')}</p>
      <ul>
        {columns.map((one) => (
          <li key={one.item}>
            <p class="breakable">
              <strong dir="auto">{one.column}</strong> · <bdi>{one.table}</bdi>
              <span class="hint">{time(one.time)}</span>
            </p>
            <div class="choices">
              <a class="button" href="#register">
                {t('start.table')}
              </a>
              <Dismiss label={t('start.no_status')} onYes={() => onDismiss(one.item)} />
            </div>
          </li>
        ))}
      </ul>
    </Task>
  );
}

function Unsent({ unsent, busy, toggle, onSend }: { unsent: NonNullable<Tasks['unsent']>; busy: boolean; toggle: ComponentChildren; onSend: () => void }) {
  return (
    <Task title={t('start.unsent')} tag={amount(unsent.count + unsent.changes, unsent.more)}>
      <p class="hint">{t('start.unsent_why')}</p>
      {unsent.count > 0 && <p>{toggle}</p>}
      <ul>
        {unsent.records.map(({ record_type: type, number: own, attributes }) => (
          <li key={type + own}>
            <bdi>{whose(attributes)}</bdi> · {word('type', type)} · <bdi class="breakable">{own}</bdi>
          </li>
        ))}
        {unsent.changes > 0 && <li>{t('start.unsent_changes', { count: number(unsent.changes) })}</li>}
      </ul>
      <button type="button" disabled={busy} onClick={onSend}>
        {t('start.send')}
      </button>
      <Busy busy={busy} />
    </Task>
  );
}

interface RequestsProps {
  requests: Tasks['requests'];
  me: string;
  drafts: Draft[];
  busy: boolean;
  onFinish: (request: number, isPrint: boolean) => void;
}
function Requests({ requests, me, drafts, busy, onFinish }: RequestsProps) {
  const approved = drafts.filter((draft) => requests.some(({ request, approver }) => request === draft.request && approver));
  const counts = {
    for_you: requests.filter(({ clerk, approver }) => clerk !== me && !approver).length,
    yours: requests.filter(({ clerk, approver }) => clerk === me && !approver).length,
    approved: requests.filter(({ clerk, approver }) => clerk === me && approver).length,
  };
  const kinds = (['for_you', 'approved', 'yours'] as const).filter((kind) => counts[kind] > 0);
  return (
    <Task title={t('menu.approvals')} tag={amount(counts.for_you + counts.yours + counts.approved)}>
      {kinds.map((kind) => (
        <p key={kind}>
          <a href="#approvals">{t(`start.requests_${kind}`, { count: number(counts[kind]) })}</a>
        </p>
      ))}
      <div class="choices">
        {approved.map((draft) => (
          <button type="button" key={draft.form} disabled={busy} onClick={() => onFinish(draft.request!, contentOf<KeptCall>(draft).operation === 'records certificate')}>
            {t('approvals.finish')}: {t('approvals.request', { number: draft.request! })}
          </button>
        ))}
      </div>
    </Task>
  );
}

function ToPrint({ due, onDismiss }: { due: Tasks['to_print'] } & OnDismiss) {
  return (
    <Task title={t('start.to_print')} tag={!!due && amount(due.count, due.more)}>
      {due && (
        <>
          <p>{t(due.more ? 'start.print_newest' : 'start.print_since', { time: time(due.since) })}</p>
          <Print label={counted('register.print', due.count)} attestations={due.attestations.split(' ')} name={t('register.certificates_name')} />
          <div class="choices">
            <Dismiss key={due.item} label={t('start.no_print')} onYes={() => onDismiss(due.item)} />
          </div>
        </>
      )}
    </Task>
  );
}

function Backup({ made }: { made: string | null }) {
  const days = made ? Math.max(0, Math.floor((Date.now() - Date.parse(made.replace(' UTC', 'Z').replace(' ', 'T'))) / DAY_MS)) : Infinity;
  const isDue = days >= BACKUP_IS_OLD_DAYS;
  const age = !made ? t('start.no_backup') : days === 0 ? t('start.backup_fresh') : new Intl.RelativeTimeFormat(locale).format(-days, 'day');
  return (
    <Task title={t('start.backup')} tag={isDue && age} calm={age}>
      {made && <p>{time(made)}</p>}
      {isDue && (
        <>
          <p>{t('start.backup_how')}</p>
          <code class="command" dir="ltr">
            symbolon records backup --out FILE
          </code>
        </>
      )}
    </Task>
  );
}

export function Start({ about }: { about: About }) {
  const [waiting, setWaiting] = useState<Tasks>();
  const [drafts, setDrafts] = useState<Draft[]>([]);
  const [finished, setFinished] = useState<Finished>();
  const { busy, error, attempt } = useAttempt();
  // A shared vault logs each view of a record, so records are loaded only after the clerk has asked for them.
  const [showsRecords, setShowsRecords] = useState(false);
  const load = (asked: Promise<Tasks>, withRecords = false) =>
    attempt(async () => {
      const tasks = await asked;
      setDrafts(await loadDrafts());
      setWaiting(tasks);
      setShowsRecords(withRecords);
    });
  const list = (changes: Partial<TaskChanges> = {}, withRecords = showsRecords) =>
    load(callWithVault('records waiting', { ...changes, without_records: !withRecords }), withRecords);
  // Who only checks papers today is not asked for the passphrase.
  useEffect(() => void load(callIfUnlocked('tasks summary', {})), []);
  const dismiss = (item: string) => list({ dismiss: [item] });
  const finish = (request: number, isPrint: boolean) => load(finishRequest(request, isPrint).then(setFinished).then(() => callWithVault('tasks summary', {})));
  const forms = drafts.filter(({ request }) => request === null);
  const recordsToggle = (
    <button type="button" class="quiet" aria-expanded={showsRecords} onClick={() => busy || list({}, !showsRecords)}>
      {t(showsRecords ? 'start.hide_records' : 'start.show_records')}
    </button>
  );
  const notices = waiting ? waiting.notices.to_decide + waiting.notices.to_release : 0;
  const isLocked = (error as DeskError | undefined)?.reason === 'passphrase_needed';
  return (
    <div aria-busy={busy}>
      <Passphrase />
      <section>
        <h1>{t('start.title')}</h1>
        {isLocked && <p>{t('vault.title')}</p>}
        <div class="choices ends">
          <a class="button" href="#new">
            {t('start.new')}
          </a>
          <a class="button quiet" href="#register">
            {t('start.table')}
          </a>
          <button type="button" class="quiet" disabled={busy} onClick={() => load(callWithVault('tasks summary', {}))}>
            {t(isLocked ? 'start.unlock' : 'approvals.refresh')}
          </button>
        </div>
      </section>
      {error && !isLocked && <Trouble error={error} />}
      {waiting && (
        <>
          {finished && <SayFinished finished={finished} />}
          <AlarmList of={waiting} me={about.user?.name} drafts={drafts} onDismiss={dismiss} />
          {forms.length > 0 && (
            <Task title={t('drafts.title')} tag={amount(forms.length)}>
              <p class="hint">{t('drafts.kept')}</p>
              <ul>
                {forms.map((draft) => (
                  <DraftItem key={draft.form} draft={draft} discard={<Dismiss label={t('drafts.discard')} onYes={() => discardDraft(draft.form).then(() => loadDrafts()).then(setDrafts)} />} />
                ))}
              </ul>
            </Task>
          )}
          {waiting.undecided_count > 0 && <Undecided records={waiting.undecided} toggle={recordsToggle} onDecided={() => list()} />}
          {waiting.case_count > 0 && (
            <Task title={t('case.title')} tag={amount(waiting.case_count, waiting.more_cases)}>
              <Cases onDecided={() => list()} />
            </Task>
          )}
          {waiting.columns.length > 0 && <ColumnQuestions columns={waiting.columns} onDismiss={dismiss} />}
          {waiting.unsent && <Unsent unsent={waiting.unsent} busy={busy} toggle={recordsToggle} onSend={() => list({ send: true })} />}
          {waiting.expiring && (
            <Task title={t('retention.soon')} tag={amount(waiting.expiring.count, waiting.expiring.more)}>
              <p>{t('retention.soon_next', { time: time(waiting.expiring.first) })}</p>
              <ExpiringRecords />
            </Task>
          )}
          {notices > 0 && (
            <Task title={t('menu.notices')} tag={amount(notices, waiting.notices.more)}>
              <a href="#notices">{t('notices.open_list')}</a>
            </Task>
          )}
          <Task title={t('start.refused')} tag={amount(waiting.refused.length, waiting.more_refused)}>
            {waiting.refused.length > 0 && <p class="hint">{t('start.refused_kept')}</p>}
            <ul>
              {waiting.refused.map((one) => (
                <RefusedItem key={one.item} one={one} onDismiss={dismiss} />
              ))}
            </ul>
          </Task>
          <Task title={t('start.duplicates')} tag={amount(waiting.duplicate_count, waiting.more_duplicates)}>
            {waiting.duplicate_count > 0 && <p class="hint">{t('start.duplicates_next')}</p>}
            {waiting.duplicate_count > 0 && <p>{recordsToggle}</p>}
            <ul>
              {waiting.duplicates.map((one) => (
                <DuplicateItem key={one.item} one={one} onDismiss={dismiss} />
              ))}
            </ul>
          </Task>
          {about.user && <Requests requests={waiting.requests} me={about.user.name} drafts={drafts} busy={busy} onFinish={finish} />}
          <ToPrint due={waiting.to_print} onDismiss={dismiss} />
          {waiting.has_vault && !waiting.on_server && <Backup made={waiting.last_backup} />}
        </>
      )}
    </div>
  );
}
