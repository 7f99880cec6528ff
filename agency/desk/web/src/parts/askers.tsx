// Who has asked how much on each day, against the limit.
import { counted, number, t } from '../words';
import { agencyName } from './agencies';
import { BarChart } from './bar_chart';
import { Figures, shortDate, type UnusualDay } from './day_figures';
import { Folded } from './folded';
import { agencyInSentence, isolated, lookupInWords, purposeInWords } from './ledger_words';
import { type ByDay, isUnusual, sum } from './unusual_days';

/** One desk, and one kind of question, as `symbolon journal show` gives it. */
export interface JournalRow {
  agency: string;
  client: string;
  purpose: string;
  look_up: string; // "birth:strict"
  per_day: number;
  days: ByDay;
  refused_days: ByDay;
  over_limit_days: ByDay;
}

/** What one limit counts: all desks of an agency, and one kind of question. The lists have a value for each date. */
export interface Asker extends Pick<JournalRow, 'agency' | 'purpose' | 'look_up' | 'per_day'> {
  asked: number[];
  refused: number[];
  atLimit: boolean[];
  marked: boolean[];
  desks: { client: string; asked: number }[];
}

function together(all: ByDay[]): ByDay {
  const counts: ByDay = {};
  for (const [date, count = 0] of all.flatMap((one) => Object.entries(one))) counts[date] = (counts[date] ?? 0) + count;
  return counts;
}

const keyOf = ({ agency, purpose, look_up }: JournalRow | Asker) => [agency, purpose, look_up].join();

/** Whoever has asked most on these dates comes first. */
export function askersOf(rows: JournalRow[], dates: string[]): Asker[] {
  const groups = new Map<string, JournalRow[]>();
  for (const row of rows) groups.set(keyOf(row), [...(groups.get(keyOf(row)) ?? []), row]);
  const onDates = (counts: ByDay) => dates.map((date) => counts[date] ?? 0);
  const askers = [...groups.values()].map((desks): Asker => {
    const { agency, purpose, look_up, per_day } = desks[0];
    const [counts, refused, over] = (['days', 'refused_days', 'over_limit_days'] as const).map((field) => together(desks.map((desk) => desk[field])));
    const atLimit = dates.map((date) => date in over || (per_day > 0 && (counts[date] ?? 0) >= per_day));
    return {
      ...{ agency, purpose, look_up, per_day, atLimit },
      asked: onDates(counts),
      refused: onDates(refused),
      marked: dates.map((date, i) => atLimit[i] || isUnusual(counts, date) || isUnusual(refused, date)),
      desks: desks.map(({ client, days }) => ({ client, asked: sum(onDates(days)) })),
    };
  });
  const size = ({ asked, refused }: Asker) => sum(asked) + sum(refused);
  return askers.filter((asker) => size(asker) > 0).sort((a, b) => size(b) - size(a));
}

export function unusualOf(askers: Asker[], dates: string[]): UnusualDay[] {
  return askers.flatMap(({ agency, purpose, asked, refused, atLimit, marked }) =>
    dates.flatMap((date, i) => {
      if (!marked[i]) return [];
      const values = { agency: agencyInSentence(agency), purpose: purposeInWords(purpose), count: number(asked[i]), refused: number(refused[i]) };
      return [{ date, what: t(atLimit[i] ? 'unusual.at_limit' : 'unusual.asked', values) }];
    }),
  );
}

const limitInWords = (per_day: number) => (per_day > 0 ? t('journal.limit', { count: number(per_day) }) : t('journal.not_permitted'));

export function AskersTable({ askers }: { askers: Asker[] }) {
  return (
    <table class="askers stacked">
      <thead>
        <tr>
          <th scope="col">{t('ledger.agency')}</th>
          <th scope="col">{t('journal.asked')}</th>
          <th scope="col">{t('journal.why')}</th>
        </tr>
      </thead>
      <tbody>
        {askers.map((asker) => (
          <tr key={keyOf(asker)}>
            <th scope="row">
              <bdi>{agencyName(asker.agency)}</bdi>
            </th>
            <td data-label={t('journal.asked')}>
              <strong>{number(sum(asker.asked))}</strong>
              {sum(asker.refused) > 0 && <span class="hint">{counted('journal.refused', sum(asker.refused))}</span>}
            </td>
            <td>
              {purposeInWords(asker.purpose)}
              <span class="hint">{lookupInWords(asker.look_up)}</span>
            </td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}

function OfAsker({ asker, dates }: { asker: Asker; dates: string[] }) {
  const { agency, purpose, look_up, per_day, asked, refused, marked, desks } = asker;
  const facts = `${limitInWords(per_day)} · ${t('journal.busiest', { count: number(Math.max(...asked)) })}`;
  const columns = [
    { name: t('journal.asked'), values: asked, marked },
    { name: t('journal.were_refused'), values: refused },
  ];
  const byDesk = () => (
    <dl>
      {desks.map(({ client, asked: count }) => (
        <div key={client}>
          <dt>{t('journal.desk', { key: isolated(client.slice(0, 8)) })}</dt>
          <dd>{number(count)}</dd>
        </div>
      ))}
    </dl>
  );
  return (
    <div class="charted">
      <h3 dir="auto">{agencyName(agency)}</h3>
      <figure>
        <figcaption>
          {purposeInWords(purpose)} · {lookupInWords(look_up)}
          <span class="hint">{facts}</span>
        </figcaption>
        <BarChart name={`${agencyName(agency)}: ${facts}`} bars={{ labels: dates.map(shortDate), values: asked, marked, limit: per_day }} />
      </figure>
      <Figures dates={dates} columns={columns} />
      <Folded summary={t('journal.desks')} content={byDesk} />
    </div>
  );
}

export function AskerCharts({ askers, dates }: { askers: Asker[]; dates: string[] }) {
  return (
    <section>
      <h2>{t('journal.charts')}</h2>
      <p class="hint">
        {t('journal.key')} {t('unusual.key')}
      </p>
      {askers.map((asker) => (
        <OfAsker key={keyOf(asker)} asker={asker} dates={dates} />
      ))}
    </section>
  );
}
