import { useEffect, useState } from 'preact/hooks';
import { type About, type DeskError, type Job, type Json, newFile, read, run, saveAs, send } from '../desk';
import { AskerCharts, askersOf, AskersTable, type JournalRow, unusualOf } from '../parts/askers';
import { CheckedSoFar } from '../parts/checked_so_far';
import type { Choice } from '../parts/choices';
import { UnusualDays } from '../parts/day_figures';
import { Heading } from '../parts/heading';
import { isolated } from '../parts/ledger_words';
import { SelectField } from '../parts/select_field';
import { InEnglish, Trouble } from '../parts/trouble';
import { dateOf, dayAfter, DAYS_BEFORE, daysFrom } from '../parts/unusual_days';
import { day, number, t, time } from '../words';

const RECENT_DAYS = 30;
const RECENT = 'recent';
const ALL = 'all';
const MONTHS = 24;

/** This month and those before: "2026-12". */
function months(): Choice[] {
  const now = new Date();
  const month = (i: number) => dateOf(Date.UTC(now.getUTCFullYear(), now.getUTCMonth() - i)).slice(0, 7);
  return Array.from({ length: MONTHS }, (_, i) => [month(i), day(month(i) + '-XX')]);
}
const PERIODS: Choice[] = [[RECENT, t('ledger.last_days', { count: number(RECENT_DAYS) })], ...months(), [ALL, t('journal.all')]];

function datesOf(period: string, rows: JournalRow[]): string[] {
  const [year, month] = period.split('-').map(Number);
  if (month) return daysFrom(period + '-01', dateOf(Date.UTC(year, month, 0)));
  // The node's clock may be ahead of this one. But a line that is dated far ahead must not hide the recent days.
  const today = dateOf(Date.now());
  const known = [today, ...rows.flatMap((row) => Object.keys({ ...row.days, ...row.refused_days }))]
    .filter((date) => period === ALL || date < dayAfter(today, RECENT_DAYS))
    .sort();
  const last = known[known.length - 1];
  const recent = dayAfter(last, 1 - RECENT_DAYS);
  return daysFrom(period === ALL && known[0] < recent ? known[0] : recent, last);
}

/** As the command wants it, with the days before, by which a day is judged. */
function optionsOf(period: string): Record<string, string> {
  if (period === ALL) return {};
  const dates = datesOf(period, []);
  return { first: dayAfter(dates[0], -DAYS_BEFORE), ...(period !== RECENT && { last: dates[dates.length - 1] }) };
}

/** Each node that answers look-ups has a journal. These have lines. */
const withLines = (journal: Json): Json[] => (journal.ok ? journal.journals.filter((one: Json) => one.last_line > 0) : []);

function Verdict({ journal, compared }: { journal: Json; compared: boolean }) {
  const unread: Json[] = journal.unread ?? [];
  const signed = withLines(journal);
  const [answer, heading] = !journal.ok
    ? (['not_verified', 'journal.changed'] as const)
    : unread.length > 0
      ? (['cannot_tell', 'journal.partial'] as const)
      : (['verified', signed.length > 0 ? 'journal.complete' : 'journal.empty'] as const);
  return (
    <section class={`result ${answer}`}>
      <div class="verdict">
        <Heading of={`${answer} ${compared}`}>{t(heading)}</Heading>
        {unread.map(({ node }) => (
          <p key={node}>{t('journal.unread', { node: isolated(node) })}</p>
        ))}
        {signed.map(({ node, head_time }) => (
          <p key={node}>{t('journal.signed', { node: isolated(node), time: time(head_time) })}</p>
        ))}
        {answer === 'verified' && compared && <p>{t('journal.agrees')}</p>}
        {!journal.ok && <p class="next">{t('journal.changed_next')}</p>}
      </div>
      {!journal.ok && <InEnglish text={journal.finding} />}
    </section>
  );
}

/** The program's own words, but for an agency that answers nobody. */
const inWords = (error: DeskError) => (error.reason === 'no_lookups' ? new Error(t('journal.off')) : error);

export function Journal(_: { about: About }) {
  const [journal, setJournal] = useState<Json>();
  const [period, setPeriod] = useState(RECENT);
  const [compared, setCompared] = useState(false);
  const [busy, setBusy] = useState(false);
  const [job, setJob] = useState<Job>();
  const [error, setError] = useState<Error>();

  const work = async (what: () => Promise<void>) => {
    setBusy(true);
    setError(undefined);
    await what().catch((e) => setError(inWords(e)));
    setBusy(false);
    setJob(undefined);
  };
  const show = (of: string, earlier?: File) =>
    work(async () => {
      const head = earlier && { head: await send(earlier, 'txt') };
      const { objects } = await run({ command: 'journal show', options: { ...optionsOf(of), ...head } }, setJob);
      setJournal(objects[0]);
      setPeriod(of);
      setCompared(earlier !== undefined);
    });
  const save = () =>
    work(async () => {
      const out = newFile('txt');
      const { objects } = await run({ command: 'journal export', options: { out, 'one-file': true } }, setJob);
      if (objects[0].ok) saveAs(await read(out, 'text/plain'), `journal-${dateOf(Date.now())}.txt`);
      if (!objects[0].ok || objects[0].unread.length > 0) setJournal({ ...(objects[0].ok && journal), ...objects[0] });
    });
  useEffect(() => void show(period), []);

  const rows: JournalRow[] = journal?.rows ?? [];
  const dates = datesOf(period, rows);
  const askers = askersOf(rows, dates);
  return (
    <div aria-busy={busy}>
      {journal ? (
        <Verdict journal={journal} compared={compared} />
      ) : (
        <section>
          <h1>{t('journal.title')}</h1>
          {!error && <p role="status">{t('journal.busy')}</p>}
          {!error && <CheckedSoFar job={job} label={t('journal.busy')} />}
        </section>
      )}
      {error && <Trouble error={error} />}
      {journal && (
        <div class="choices actions">
          <button type="button" disabled={busy || withLines(journal).length === 0} onClick={save}>
            {t('journal.save')}
          </button>
          <label class="button">
            {t('journal.compare')}
            <input type="file" accept=".txt" disabled={busy} onChange={(e) => e.currentTarget.files?.[0] && show(ALL, e.currentTarget.files[0])} />
          </label>
          <button type="button" class="quiet" disabled={busy} onClick={() => show(period)}>
            {t('ledger.again')}
          </button>
        </div>
      )}
      {journal && job && <CheckedSoFar job={job} label={t('journal.busy')} />}
      {askers.length > 0 && <UnusualDays days={unusualOf(askers, dates)} period={dates} more={t('unusual.limit_rule')} />}
      {journal?.ok && (
        <section>
          <h2>{t('journal.title')}</h2>
          <p>
            {t('journal.for_whom')} {t('journal.several')}
          </p>
          <SelectField id="period" label={t('journal.period')} value={period} choices={PERIODS} onChoose={show} />
          <p role="status">{busy ? t('journal.busy') : askers.length === 0 && t('journal.nobody')}</p>
          {askers.length > 0 && <AskersTable askers={askers} />}
          {askers.length > 0 && <p class="hint">{t('journal.retries')}</p>}
        </section>
      )}
      {askers.length > 0 && <AskerCharts askers={askers} dates={dates} />}
    </div>
  );
}
