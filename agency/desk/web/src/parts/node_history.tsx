// A node's conditions over time, as a strip and in words.
import { duration, t, time } from '../words';
import { Folded } from './folded';
import type { Condition, Span } from './network_watch';
import { sum } from './unusual_days';

const CONDITIONS = ['answering', 'leading', 'lagging', 'away', 'unknown'] as const;

/** In milliseconds since 1970. */
export interface Period {
  from: number;
  until: number;
}
export interface Stretch extends Period {
  condition: Condition | 'unknown';
}

export const msOf = (text: string) => Date.parse(text.replace(' UTC', 'Z').replace(' ', 'T'));
export const timeAt = (ms: number) => time(new Date(ms).toISOString());

/** The whole period, without a gap. The first history that covers a time counts, but any may know that the node lagged. */
export function stretchesOf(node: string, histories: Span[][], period: Period): Stretch[] {
  const spans = histories.flat().flatMap((span) => (span.node === node ? [{ ...span, from: msOf(span.from), until: msOf(span.until) }] : []));
  const inside = spans.flatMap(({ from, until }) => [from, until]).filter((ms) => ms > period.from && ms < period.until);
  const ends = [...new Set([...inside, period.until])].sort((a, b) => a - b);
  const stretches: Stretch[] = [];
  ends.forEach((until, i) => {
    const from = ends[i - 1] ?? period.from;
    const said = spans.filter((span) => span.from <= from && until <= span.until).map(({ condition }) => condition);
    const condition = said[0] === 'answering' && said.includes('lagging') ? 'lagging' : (said[0] ?? 'unknown');
    const last = stretches[stretches.length - 1];
    if (last?.condition === condition) last.until = until;
    else stretches.push({ condition, from, until });
  });
  return stretches;
}

const lengthOf = (stretches: Stretch[]) => duration(sum(stretches.map(({ from, until }) => until - from)) / 1000);

export function History({ node, stretches }: { node: string; stretches: Stretch[] }) {
  const totals = (conditions: readonly Stretch['condition'][]) =>
    conditions
      .map((condition) => [condition, stretches.filter((one) => one.condition === condition)] as const)
      .filter(([, some]) => some.length > 0)
      .map(([condition, some]) => t('history.total', { condition: t(`history.${condition}`), length: lengthOf(some) }))
      .join(' · ');
  const list = () => (
    <ol class="events">
      {[...stretches].reverse().map((one) => (
        <li key={one.from}>{t('history.stretch', { condition: t(`history.${one.condition}`), length: lengthOf([one]), time: timeAt(one.from) })}</li>
      ))}
    </ol>
  );
  return (
    <>
      <div class="strip" role="img" aria-label={`${node}: ${totals(CONDITIONS)}`}>
        {stretches.map(({ condition, from, until }, i) => (
          <span key={i} class={`was-${condition}`} style={{ flexGrow: until - from }} />
        ))}
      </div>
      <Folded summary={totals(['away', 'lagging']) || totals(['answering', 'leading']) || t('history.unknown')} content={list} />
    </>
  );
}

export function HistoryKey() {
  return (
    <ul class="strip-key">
      {CONDITIONS.map((condition) => (
        <li key={condition}>
          <span class={`was-${condition}`} /> {t(`history.${condition}`)}
        </li>
      ))}
    </ul>
  );
}
