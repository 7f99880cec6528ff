// What docs/specification/verdicts.md says about reasons.
import { readFileSync } from 'node:fs';

const PAGE = readFileSync(new URL('../../../../docs/specification/verdicts.md', import.meta.url), 'utf8');
const ANSWERS = { verified: 'verified', 'genuine, status unknown': 'status_unknown', 'cannot be checked': 'not_checked', unreadable: 'unreadable' };

const section = (heading) => PAGE.split(/^## /m).find((text) => text.startsWith(`${heading}\n`));
const reasonsIn = (text) => [...text.matchAll(/^\| (\d+) \| `(\w+)` \|/gm)].map(([, number, name]) => ({ number: Number(number), name }));

/** The reasons that a text such as "20-24 and 61" names. */
function numbered(text) {
  const ranges = [...text.matchAll(/(\d+)(?:-(\d+))?/g)].map(([, first, last = first]) => [Number(first), Number(last)]);
  return reasonsIn(PAGE).filter(({ number }) => ranges.some(([first, last]) => first <= number && number <= last));
}

const [proofs, presentations] = ['Proofs and signed tree heads', 'Presentations'].map(section);
const ofEntries = numbered(/can also get ([^.]+)\./.exec(proofs)[1]);

/** The names of all reasons for which a paper is not verified. */
export const REASONS = [...ofEntries, ...reasonsIn(proofs), ...reasonsIn(presentations)].map(({ name }) => name);

export function answerTo(reason) {
  const rows = [...presentations.matchAll(/^\| ([a-z, ]+) \| \d \| ([\d, -]+) \|$/gm)];
  const row = rows.find(([, , numbers]) => numbered(numbers).some(({ name }) => name === reason));
  return row ? ANSWERS[row[1]] : 'not_verified';
}
