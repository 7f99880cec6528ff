// Counts by day, and the rule by which a day is unusual. Days are those of UTC: "2026-12-24".
import { number, t } from '../words';

export const DAY_MS = 86_400_000;
export const DAYS_BEFORE = 28;
const LEAST = 20;
const TIMES = 3;

export type ByDay = Record<string, number | undefined>;

export const dateOf = (ms: number) => new Date(ms).toISOString().slice(0, 10);
export const dayAfter = (day: string, days: number) => dateOf(Date.parse(day) + days * DAY_MS);

/** Both included. */
export function daysFrom(first: string, last: string): string[] {
  return Array.from({ length: (Date.parse(last) - Date.parse(first)) / DAY_MS + 1 }, (_, i) => dayAfter(first, i));
}

export const sum = (values: number[]) => values.reduce((a, b) => a + b, 0);

/** The average leaves out the empty days at the beginning. Otherwise a newcomer's steady work would be unusual for a week. */
export function isUnusual(counts: ByDay, day: string): boolean {
  const count = counts[day] ?? 0;
  if (count < LEAST) return false;
  const before = daysFrom(dayAfter(day, -DAYS_BEFORE), dayAfter(day, -1)).map((one) => counts[one] ?? 0);
  const begin = before.findIndex((one) => one > 0);
  return begin < 0 || count * (before.length - begin) > TIMES * sum(before);
}

export const ruleInWords = () => t('unusual.rule', { least: number(LEAST), times: number(TIMES), days: number(DAYS_BEFORE) });
