import { useEffect, useState } from 'preact/hooks';
import { type About, type DeskError, type Json, newFile, read, run, saveAs, send } from '../desk';
import type { Choice } from '../parts/choices';
import { Heading } from '../parts/heading';
import { SelectField } from '../parts/select_field';
import { Trouble } from '../parts/trouble';
import { purposeName } from '../parts/whom';
import { counted, day, number, t, time, word } from '../words';

/** One desk, and one kind of question. */
interface Row {
  agency: string;
  client: string;
  purpose: string;
  look_up: string; // "birth:strict"
  asked: number;
  refused: number;
  days: Record<string, number>;
}

const DAY_MS = 86_400_000;
const dateOf = (ms: number) => new Date(ms).toISOString().slice(0, 10);
const RECENT = 'recent';
const ALL = 'all';
const MONTHS = 24;

/** This month and those before: "2026-12". */
function months(): Choice[] {
  const now = new Date();
  const month = (i: number) => dateOf(Date.UTC(now.getUTCFullYear(), now.getUTCMonth() - i)).slice(0, 7);
  return Array.from({ length: MONTHS }, (_, i) => [month(i), day(month(i) + '-XX')]);
}
const PERIODS: Choice[] = [[RECENT, t('journal.recent')], ...months(), [ALL, t('journal.all')]];

/** As the command wants it. */
function optionsOf(period: string): Record<string, string> {
  if (period === ALL) return {};
  if (period === RECENT) return { first: dateOf(Date.now() - 30 * DAY_MS) };
  const [year, month] = period.split('-').map(Number);
  return { first: period + '-01', last: dateOf(Date.UTC(year, month, 0)) };
}

function Verdict({ journal, compared }: { journal: Json; compared: boolean }) {
  const isEmpty = journal.ok && journal.last_line === 0;
  return (
    <section class={`result ${journal.ok ? 'verified' : 'not_verified'}`}>
      <div class="verdict">
        <Heading of={`${journal.ok} ${compared}`}>{t(isEmpty ? 'journal.empty' : journal.ok ? 'journal.complete' : 'journal.changed')}</Heading>
        {journal.ok && !isEmpty && <p>{t('journal.signed', { node: journal.node, time: time(journal.head_time) })}</p>}
        {journal.ok && compared && <p>{t('journal.agrees')}</p>}
        {!journal.ok && <p>{journal.finding}</p>}
        {!journal.ok && <p class="next">{t('journal.changed_next')}</p>}
      </div>
    </section>
  );
}

/** The same as the number beside it, to compare at a glance. */
const Bar = ({ value, most }: { value: number; most: number }) => <meter aria-hidden="true" max={most} value={value} />;

/** Whoever has asked most comes first. */
function Askers({ rows }: { rows: Row[] }) {
  const most = Math.max(...rows.map(({ asked }) => asked), 1);
  const busiest = ({ days }: Row) => Object.entries(days).sort(([, a], [, b]) => b - a)[0];
  return (
    <table class="askers">
      <thead>
        <tr>
          <th scope="col">{t('ledger.agency')}</th>
          <th scope="col" class="number">{t('journal.asked')}</th>
          <th scope="col">{t('journal.why')}</th>
        </tr>
      </thead>
      <tbody>
        {rows.map((row) => {
          const [type, by] = row.look_up.split(':');
          const [date, count] = busiest(row) ?? [];
          return (
            <tr key={[row.agency, row.client, row.purpose, row.look_up].join()}>
              <td>
                <strong>{row.agency}</strong> <span class="hint">{t('journal.desk', { key: row.client.slice(0, 8) })}</span>
              </td>
              <td class="number">
                <strong>{number(row.asked)}</strong>
                <Bar value={row.asked} most={most} />
                {row.refused > 0 && <span class="hint">{counted('journal.refused', row.refused)}</span>}
              </td>
              <td>
                {row.purpose ? purposeName(row.purpose) : t('journal.no_purpose')}
                <span class="hint">{t('journal.how', { type: word('type', type), by: word('by', by) })}</span>
                {date && <span class="hint">{t('journal.busiest', { count: number(count), day: day(date) })}</span>}
              </td>
            </tr>
          );
        })}
      </tbody>
    </table>
  );
}

function Days({ rows }: { rows: Row[] }) {
  const days = new Map<string, Record<string, number>>();
  for (const { agency, days: asked } of rows) {
    for (const [date, count] of Object.entries(asked)) {
      const of = days.get(date) ?? {};
      days.set(date, { ...of, [agency]: (of[agency] ?? 0) + count });
    }
  }
  const sum = (of: Record<string, number>) => Object.values(of).reduce((a, b) => a + b, 0);
  const most = Math.max(...[...days.values()].map(sum), 1);
  return (
    <details>
      <summary>{t('journal.days')}</summary>
      <table class="askers">
        <thead>
          <tr>
            <th scope="col">{t('lookup.day')}</th>
            <th scope="col" class="number">{t('journal.asked')}</th>
            <th scope="col">{t('journal.most')}</th>
          </tr>
        </thead>
        <tbody>
          {[...days].sort(([a], [b]) => b.localeCompare(a)).map(([date, of]) => (
            <tr key={date}>
              <td>{day(date)}</td>
              <td class="number">
                {number(sum(of))}
                <Bar value={sum(of)} most={most} />
              </td>
              <td>{Object.entries(of).sort(([, a], [, b]) => b - a)[0][0]}</td>
            </tr>
          ))}
        </tbody>
      </table>
    </details>
  );
}

/** The program's own words, but for an agency that answers nobody. */
const inWords = (error: DeskError) => (error.reason === 'no_lookups' ? new Error(t('journal.off')) : error);

export function Journal(_: { about: About }) {
  const [journal, setJournal] = useState<Json>();
  const [period, setPeriod] = useState(RECENT);
  const [compared, setCompared] = useState(false);
  const [busy, setBusy] = useState(false);
  const [error, setError] = useState<Error>();

  const work = async (what: () => Promise<void>) => {
    setBusy(true);
    setError(undefined);
    await what().catch((e) => setError(inWords(e)));
    setBusy(false);
  };
  const show = (of: string, earlier?: File) =>
    work(async () => {
      const head = earlier && { head: await send(earlier, 'txt') };
      const { objects } = await run({ command: 'journal show', options: { ...optionsOf(of), ...head } });
      setJournal(objects[0]);
      setPeriod(of);
      setCompared(earlier !== undefined);
    });
  const save = () =>
    work(async () => {
      const out = newFile('txt');
      const { objects } = await run({ command: 'journal export', options: { out, 'one-file': true } });
      if (objects[0].ok) saveAs(await read(out, 'text/plain'), `journal-${dateOf(Date.now())}.txt`);
      else setJournal(objects[0]);
    });
  useEffect(() => void show(period), []);

  const rows: Row[] = journal?.rows ?? [];
  return (
    <div aria-busy={busy}>
      {journal ? (
        <Verdict journal={journal} compared={compared} />
      ) : (
        <section>
          <h1>{t('journal.title')}</h1>
          {!error && <p role="status">{t('journal.busy')}</p>}
        </section>
      )}
      {error && <Trouble error={error} />}
      {journal && (
        <div class="choices actions">
          <button type="button" disabled={busy || !journal.ok} onClick={save}>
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
      {journal?.ok && (
        <section>
          <h2>{t('journal.title')}</h2>
          <p>{t('journal.for_whom')}</p>
          <SelectField id="period" label={t('journal.period')} value={period} choices={PERIODS} onChoose={show} />
          <p role="status">{busy ? t('journal.busy') : rows.length === 0 && t('journal.nobody')}</p>
          {rows.length > 0 && <Askers rows={rows} />}
          {rows.length > 0 && <Days rows={rows} />}
        </section>
      )}
    </div>
  );
}
