import { useEffect, useRef, useState } from 'preact/hooks';
import type { RequestOf } from '../call';
import { type About, DeskError, finish, type Job, type Json, read, saveAs, send } from '../desk';
import type { DoubtQuestion } from '../operations';
import { Action } from '../parts/actions';
import { Edited, type Edits, type Mending, MendingContext, namesWorkbook, SaveCorrections, withEdit } from '../parts/cells';
import { type DoubtAnswers, DoubtQuestions, keyOfDoubt } from '../parts/doubts';
import { countOpen, Meanings } from '../parts/meanings';
import { finishAt, type Outcome, takePageRequest } from '../parts/page_request';
import { badIn, Corrections, DecideRows, Examples, forecastsHold, freshIn, haveLostZeros, Kept, mayBeOlder, Problems, Statuses, statusesIn, type Sum, totals, Twice } from '../parts/findings';
import { Folded } from '../parts/folded';
import { Tick } from '../parts/form';
import { Print } from '../parts/print';
import { PrintAll } from '../parts/print_all';
import { type Publication, Publications, Undo } from '../parts/publications';
import { Renumber } from '../parts/renumber';
import { NOTHING_SAID, type Said } from '../parts/proposal';
import { Heading } from '../parts/heading';
import { lastTableJob, type SentTable } from '../parts/sent_table';
import { checkRows, keptRows, look, type Source, type Table } from '../parts/table_check';
import { Trouble } from '../parts/trouble';
import { contentOf, discardDraft, loadDrafts, saveDraft } from '../parts/drafts';
import { callWithVault, jobWithVault } from '../parts/vault';
import { CaseTask } from '../queue/case';
import { renewCounts } from '../queue/counts';
import { counted, number, t, whyOf } from '../words';

// What the page shows when somebody comes back from another page.
interface Shown {
  table?: Table;
  result?: Json;
}
let last: Shown = {};
let lastSaid = NOTHING_SAID;
let lastUndoing: Publication | undefined;
const TABLE_DRAFT = 'table';
/** What the person has typed about a table. The file itself stays at the desk, for twelve hours. */
interface TableDraft {
  source: Source;
  said: Said;
  edits: Edits;
}
// The publication that a person has looked at and left. A page that is loaded anew does not show it again.
const LEFT = 'left';

type OnFile = (file: File | undefined) => void;

function FileButton({ label, quiet, onFile }: { label: string; quiet?: boolean; onFile: OnFile }) {
  const take = (input: HTMLInputElement) => {
    onFile(input.files?.[0]);
    input.value = ''; // Otherwise the browser would not report a file of the same name.
  };
  return (
    <label class={quiet ? 'button quiet' : 'button'}>
      {label}
      <input type="file" accept=".csv,.txt,.tsv,.xlsx,.xls,.ods,text/csv" onChange={(e) => take(e.currentTarget)} />
    </label>
  );
}

function Choose({ onFile }: { onFile: OnFile }) {
  return (
    <section>
      <h1>{t('register.title')}</h1>
      <p>{t('register.how')}</p>
      <FileButton label={t('register.file')} onFile={onFile} />
    </section>
  );
}

interface ReviewProps {
  table: Table;
  busy: boolean;
  onSay: (say: (said: Said) => Said) => void;
  onEdit: Mending['onEdit'];
  answers?: DoubtAnswers;
  onAnswer: (doubt: DoubtQuestion, answer: string) => void;
  onPublish: (options: RequestOf<'publish'>) => void;
  onFile: OnFile;
  onCancel: () => void;
}
function Review({ table, busy, onSay, onEdit, answers, onAnswer, onPublish, onFile, onCancel }: ReviewProps) {
  const { proposal } = table;
  const isRenumbered = table.checked?.sums.some(({ reason }) => reason === 'new_numbering');
  const checked = isRenumbered ? undefined : table.checked;
  const [confirmedFor, setConfirmedFor] = useState<Table>(); // another answer may make other rows revoked
  const attestsRevoked = confirmedFor === table;
  const publish = (options: RequestOf<'publish'>) => onPublish({ ...options, attest_revoked: attestsRevoked });
  const hasDecisions = attestsRevoked || !!checked?.revoked_attested || !!table.decide;
  const open = proposal ? countOpen(proposal) : Number(!!table.encoding_question);
  const mending = table.cells && { cells: table.cells, edits: table.edits, onEdit };
  const isAsking = proposal?.questions.length || proposal?.columns.some(({ attribute, values }) => attribute && Object.values(values).includes(null));
  const waits = busy || open > 0;
  const fresh = checked ? freshIn(checked) : 0;
  const canCorrect = checked && checked.corrected > 0 && !haveLostZeros(checked);
  const statuses = checked ? statusesIn(checked) : 0;
  const revoked = checked?.statuses.revoked ?? 0;
  // Every button that publishes also changes the statuses.
  const andStatuses = statuses > 0 && t('register.comma') + t(revoked > 0 ? 'register.and_revoke' : 'register.and_statuses', { count: number(revoked || statuses) });
  const decision = table.held && <DecideRows held={table.held} decide={table.decide} onDecide={(decide) => onSay((said) => ({ ...said, decide }))} />;
  const leftOut = { skip_bad: true };
  const changesNothing = fresh + statuses === 0 && !canCorrect && !hasDecisions;
  const hasDoubts = !!checked && table.doubts.length > 0;
  return (
    <MendingContext.Provider value={mending}>
      <section>
        <Heading>
          {t('register.look')}
        </Heading>
        <p class="breakable" dir="auto">{table.name}</p>
        {checked && (
          <p role="status">
            <strong>{open > 0 ? counted('question.open', open) : totals(checked)}</strong>
          </p>
        )}
        {checked?.warnings.some(forecastsHold) && <p class="notice">{t('why.past_limit')}</p>}
        {checked && table.isFormatted && <p>{t('trouble.formatted_workbook')}</p>}
      </section>
      {isRenumbered && <Renumber table={table} waits={waits} onDone={() => onSay((said) => said)} />}
      {checked && statuses > 0 && open === 0 && <Statuses checked={checked} />}
      {/* What a text means is asked before its rows are called wrong. */}
      {checked && !isAsking && <Problems checked={checked} decision={decision} />}
      <Meanings table={table} onSay={onSay} />
      {checked && !!isAsking && <Problems checked={checked} decision={decision} />}
      {checked && open === 0 && <DoubtQuestions raised={table.doubts} open={checked.doubts} answers={answers} onAnswer={onAnswer} />}
      {mending && table.mended && <Edited mending={mending} files={table.mended} name={table.name} />}
      {checked && checked.kept.length > 0 && <Kept checked={checked} />}
      {checked && checked.twice.length > 0 && <Twice checked={checked} />}
      {checked && checked.corrected > 0 && <Corrections checked={checked} />}
      {checked && checked.examples.length > 0 && <Examples checked={checked} />}
      <section>
        {open > 0 && <p>{t('question.first')}</p>}
        {open === 0 && changesNothing && !isRenumbered && !checked?.in_doubt && !(decision && checked?.refused) && <p>{t(checked ? 'register.nothing' : 'register.not_yet')}</p>}
        {open === 0 && !!checked?.in_doubt && <p>{t('doubt.waiting', { count: number(checked.in_doubt) })}</p>}
        {!!checked?.revoked_unconfirmed && (
          <Tick label={t('register.attest_revoked', { count: number(checked.revoked_unconfirmed) })} checked={attestsRevoked} onTick={(ticked) => setConfirmedFor(ticked ? table : undefined)} />
        )}
        {!!checked?.revoked_attested && <p>{t('register.as_revoked', { count: number(checked.revoked_attested) })}</p>}
        {canCorrect && <p>{t('register.final')}</p>}
        {statuses > 0 && <p>{t('register.statuses_too', { count: number(statuses) })}</p>}
        <div class="choices">
          {canCorrect && (
            <button
              type="button"
              class={mayBeOlder(checked) ? 'quiet' : undefined}
              disabled={waits}
              onClick={() => publish({ correct: true, ...(checked.refused > 0 && leftOut) })}
            >
              {fresh > 0
                ? counted('register.publish_correct', checked.corrected, { new: number(fresh) })
                : counted('register.correct', checked.corrected)}
              {andStatuses}
            </button>
          )}
          {fresh > 0 && (
            <button
              type="button"
              class={canCorrect && !mayBeOlder(checked) ? 'quiet' : revoked > 0 ? 'danger' : undefined}
              disabled={waits}
              onClick={() => publish(checked!.refused + checked!.corrected > 0 ? leftOut : {})}
            >
              {counted(checked!.refused > 0 ? 'register.publish_good' : canCorrect ? 'register.publish_new' : 'register.publish', fresh)}
              {andStatuses}
            </button>
          )}
          {checked && (statuses > 0 || hasDecisions) && fresh === 0 && (
            <button type="button" class="danger" disabled={waits} onClick={() => publish(checked!.refused + checked!.corrected > 0 ? leftOut : {})}>
              {t('register.change_statuses')}
              {revoked > 0 && andStatuses}
            </button>
          )}
          {changesNothing && hasDoubts && <Action label={t('doubt.save')} disabled={waits} onClick={() => publish(leftOut)} />}
          <FileButton label={t('register.other')} quiet={!(canCorrect && mayBeOlder(checked) && fresh === 0)} onFile={onFile} />
          <Action label={t('wallet.cancel')} disabled={busy} onClick={onCancel} />
        </div>
      </section>
    </MendingContext.Provider>
  );
}

function Publishing({ job }: { job: Job }) {
  return (
    <section>
      <Heading>
        {t('register.publishing')}
      </Heading>
      <p class="breakable" dir="auto">{job.about.name}</p>
      <progress aria-label={t('register.publishing')} max={job.total || 1} value={job.total ? job.progress : undefined} />
      <p>{t('register.goes_on')}</p>
    </section>
  );
}

/** The rows that were left out, with the reasons in the language of the page. */
async function leftOut(result: Json): Promise<Blob> {
  let text = await (await read(result.refused_file.split('/').pop())).text(); // without the mark at the beginning
  const inCell = (words: string) => words.replace(/"/g, '""');
  for (const { reason, sentence } of result.sums as Sum[]) text = text.replaceAll(inCell(sentence), inCell(whyOf(reason, 1, sentence)));
  text = text.replace('What is wrong', t('register.what_is_wrong')).replace(/See line (\d+)\./g, (_, line) => t('register.see_line', { line }));
  text = text.replaceAll('The row waits for an answer in `symbolon records cases`.', inCell(t('doubt.row_waits')));
  return new Blob(['\ufeff', text], { type: 'text/csv' });
}

/** Names what a run has mainly done. */
function headingOf({ attested, statuses, revoked_attested: asRevoked }: Json): string {
  if (attested > 0) return counted('register.attested', attested);
  const kinds = (['revoked', 'suspended', 'reinstated'] as const).filter((kind) => statuses[kind] > 0);
  if (kinds.length > 0) return kinds.map((kind) => t(`register.${kind}`, { count: number(statuses[kind]) })).join(' · ');
  return asRevoked > 0 ? t('register.as_revoked', { count: number(asRevoked) }) : t('register.no_change');
}

interface HeldProps {
  id: number;
  onPublish: () => void;
  onClosed: (outcome: Outcome) => void;
  onFile: OnFile;
}
/** Asks the question about a held table. An answer that lets it through publishes it. */
function HeldTable({ id, onPublish, onClosed, onFile }: HeldProps) {
  const again = (
    <section>
      <Heading>{t('limit.held')}</Heading>
      <p>{t('limit.answered')}</p>
      <Action label={t('limit.again')} look="primary" onClick={onPublish} />
    </section>
  );
  return (
    <>
      {id > 0 ? <CaseTask id={id} ifClosed={again} onDone={(outcome) => (outcome.releasedCase ? onPublish() : onClosed(outcome))} /> : again}
      <section>
        <p>{t('limit.later')}</p>
        <FileButton label={t('register.other')} quiet onFile={onFile} />
      </section>
    </>
  );
}

function Published({ result, onFile }: { result: Json; onFile: OnFile }) {
  const save = async () => saveAs(await leftOut(result), t('register.refused_name') + '.csv');
  const warns = (wanted: string) => (result.warnings as Sum[]).some(({ reason }) => reason === wanted);
  const certificates = (result.batches as Json[]).map(({ first_attestation: first, count }) => `${first}-${first + count - 1}`);
  return (
    <section>
      <Heading>{headingOf(result)}</Heading>
      <p class="breakable" dir="auto">{result.name}</p>
      {warns('question_waits') && (
        <p class="notice">
          {t('limit.still_waits')} <a href="#start/case">{t('limit.open')}</a>
        </p>
      )}
      {result.in_doubt > 0 && (
        <p class="notice">
          {t('doubt.waiting', { count: number(result.in_doubt) })} <a href="#start/case">{t('doubt.open')}</a>
        </p>
      )}
      {result.corrected > 0 && <p>{counted('register.corrected', result.corrected)}</p>}
      {result.still_suspended > 0 && <p>{t('register.still_suspended', { count: number(result.still_suspended) })}</p>}
      {result.attested > 0 && statusesIn(result) > 0 && <p>{t('register.statuses_done', { count: number(statusesIn(result)) })}</p>}
      {result.revoked_attested > 0 && result.attested + statusesIn(result) > 0 && <p>{t('register.as_revoked', { count: number(result.revoked_attested) })}</p>}
      {warns('other_cause') && <p class="notice">{t('why.other_cause')}</p>}
      {result.unchanged > 0 && <p>{counted('register.unchanged', result.unchanged)}</p>}
      {result.attested > 0 && (
        <Print label={counted('register.print', result.attested)} attestations={certificates} name={`${t('register.certificates_name')}-${result.batches[0].first_attestation}`} />
      )}
      {result.mended && <SaveCorrections files={result.mended} name={result.name} />}
      {badIn(result) > 0 && (
        <>
          <h2>{counted('register.refused', badIn(result))}</h2>
          <p>{t(namesWorkbook(result.name) ? 'trouble.formatted_workbook' : 'register.refused_next')}</p>
        </>
      )}
      <div class="choices">
        {result.refused_file && !namesWorkbook(result.name) && (
          <button type="button" onClick={save}>
            {t('register.refused_save')}
          </button>
        )}
        <FileButton label={t('register.other')} quiet onFile={onFile} />
      </div>
    </section>
  );
}

export function Register(_: { about: About }) {
  const [{ table, result }, setShown] = useState(last);
  const [job, setJob] = useState<Job>();
  const [busy, setBusy] = useState(false);
  const [ready, setReady] = useState(false);
  const [error, setError] = useState<Error>();
  const [undoing, setUndoing] = useState(lastUndoing); // then `table` is the earlier one
  const [isUndone, setUndone] = useState(false);
  const [unfinished, setUnfinished] = useState<Partial<TableDraft>>();
  const latest = useRef(0);
  const said = useRef(lastSaid); // also what is still being looked at
  const edits = useRef<Edits>(last.table?.edits ?? {});
  const keep = (shown: Shown) => {
    last = shown;
    lastSaid = said.current;
    setShown(shown);
  };

  const attempt = async (work: () => Promise<void>) => {
    const mine = ++latest.current;
    setBusy(true);
    setError(undefined);
    try {
      await work();
    } catch (e) {
      if (mine === latest.current) setError(e as Error);
    }
    if (mine === latest.current) setBusy(false);
    setJob(undefined);
  };
  const show = ({ job: number, objects, about }: { job: number; objects: Json[]; about: SentTable }) => {
    const published = objects[objects.length - 1];
    if (!published.ok && !published.applied && !published.held) throw new DeskError(t('register.meanwhile'));
    void discardDraft(TABLE_DRAFT);
    keep({ result: { ...published, name: about.name, mended: about.mended, job: number, sent: about } });
    renewCounts();
  };

  // Publishing goes on when the page is closed.
  useEffect(() => {
    const requested = takePageRequest('register');
    if (requested) {
      undo(undefined);
      void ('again' in requested ? sendTable(requested.again) : begin(() => keptRows(requested.refused, requested.name))).then(() => setReady(true));
      return;
    }
    void Promise.all([lastTableJob(), loadDrafts()]).then(([mine, drafts]) => {
      const kept = drafts.find(({ form }) => form === TABLE_DRAFT);
      if (kept && !last.table) setUnfinished(contentOf<TableDraft>(kept));
      const isNews = mine && (!mine.done || (!last.table && !last.result && sessionStorage.getItem(LEFT) !== String(mine.job)));
      if (isNews) {
        void attempt(async () => {
          setJob(mine);
          try {
            show(await finish(mine, setJob));
          } catch (e) {
            sessionStorage.setItem(LEFT, String(mine.job)); // it is enough to say it once
            throw e;
          }
        });
      }
      setReady(true);
    }, setError);
  }, []);

  const leave = () => {
    if (last.result) sessionStorage.setItem(LEFT, String(last.result.job));
    keep({});
  };
  const undo = (one?: Publication) => (leave(), setUndone(false), setUndoing((lastUndoing = one)));
  const earlier = table?.checked && table.proposal && countOpen(table.proposal) === 0 ? table : undefined;
  const begin = (sourceOf: () => Promise<Source>, typed: Partial<TableDraft> = {}) =>
    attempt(async () => {
      leave();
      said.current = { ...NOTHING_SAID, ...typed.said };
      edits.current = typed.edits ?? {};
      keep({ table: await look(await sourceOf(), said.current, edits.current) });
    });
  const open = (file: File | undefined) => file && begin(async () => ({ name: file.name, file: await send(file, 'csv') }));
  const lookAgain = (onlyAtRows = false) =>
    void attempt(async () => {
      const mine = latest.current;
      const { name, file, kept } = table!;
      if (!undoing) saveDraft(TABLE_DRAFT, { source: { name, file, kept }, said: said.current, edits: edits.current } satisfies TableDraft);
      setUnfinished(undefined);
      const next = await (onlyAtRows ? checkRows(table!, said.current) : look(table!, said.current, edits.current));
      if (mine === latest.current) keep({ table: next });
    });
  const say = (change: (said: Said) => Said) => {
    const { sheet } = said.current.answer;
    said.current = change(said.current);
    if (said.current.answer.sheet !== sheet) edits.current = {}; // they were for the lines of the other sheet
    lookAgain();
  };
  const answer = (doubt: DoubtQuestion, given: string) => {
    said.current = { ...said.current, doubts: { ...said.current.doubts, [keyOfDoubt(doubt)]: given } };
    lookAgain(!busy && !error); // Otherwise `table` may lack the last change.
  };
  const edit = (line: string, column: number, text: string) => {
    edits.current = withEdit(edits.current, table!.cells!, line, column, text);
    lookAgain();
  };
  const sendTable = (about: SentTable) =>
    attempt(async () => {
      setJob({ job: 0, about, done: false, exit: 0, progress: 0, total: 0 });
      show(await jobWithVault('publish', about.request, { about, onProgress: setJob }));
      // What is still wrong has become a new item.
      if (about.item && !last.result.held) await callWithVault('records waiting', { dismiss: [about.item], without_records: true });
    });
  const publish = (options: RequestOf<'publish'>) => {
    const { name, file, mapping, mended, kept, decide, answers } = table!;
    const request = { file: mended?.out ?? file, mapping, name, yes: true, decide: decide || '', doubts: answers, ...options };
    return sendTable({ page: 'register', name, request, mended, item: kept?.item });
  };
  const cancel = () =>
    attempt(async () => {
      leave();
      setUnfinished(undefined);
      await discardDraft(TABLE_DRAFT);
    });

  return (
    <div
      aria-busy={busy}
      onDragOver={(event) => event.preventDefault()}
      onDrop={(event) => {
        event.preventDefault();
        if (!busy) void open(event.dataTransfer?.files[0]);
      }}
    >
      {job ? (
        <Publishing job={job} />
      ) : undoing ? (
        <>
          <Undo key={earlier?.mapping} of={undoing} earlier={earlier} chooseEarlier={<FileButton label={t('undo.choose_table')} onFile={open} />} onDone={() => setUndone(true)} onBack={() => undo(undefined)} />
          {table && !earlier && <p class="notice">{t('question.first')}</p>}
          {table && !isUndone && <Meanings table={table} onSay={say} />}
        </>
      ) : result?.held ? (
        <HeldTable id={result.past_limit_case} onPublish={() => sendTable(result.sent)} onClosed={(outcome) => (leave(), finishAt('register', outcome))} onFile={open} />
      ) : result ? (
        <Published result={result} onFile={open} />
      ) : table ? (
        <Review table={table} busy={busy} onSay={say} onEdit={edit} answers={said.current.doubts} onAnswer={answer} onPublish={publish} onFile={open} onCancel={cancel} />
      ) : (
        ready && <Choose onFile={open} />
      )}
      {unfinished?.source && !job && !table && !result && !undoing && (
        <section>
          <p class="breakable">{t('drafts.of_table', { name: `\u2068${unfinished.source.name}\u2069` })}</p>
          <div class="choices">
            <button type="button" onClick={() => begin(async () => unfinished.source!, unfinished)}>
              {t('drafts.continue')}
            </button>
            <button type="button" class="quiet" onClick={() => (setUnfinished(undefined), discardDraft(TABLE_DRAFT))}>
              {t('drafts.discard')}
            </button>
          </div>
        </section>
      )}
      {ready && !job && !table && !undoing && (
        <section>
          <Folded summary={t('register.unprinted')} content={() => <PrintAll withImports />} />
          <Folded summary={t('undo.title')} content={() => <div class="task"><Publications onUndo={undo} /></div>} />
        </section>
      )}
      <p role="status">{busy && !job && t('register.busy')}</p>
      {error && <Trouble error={error} />}
    </div>
  );
}
