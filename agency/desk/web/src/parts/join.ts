// Joins the verdicts of several pages, codes and files into one.

// This is the order of the exit codes of `symbolon verify`, so an unreadable page never hides a refusal.
const WORST_FIRST = ['not_verified', 'not_checked', 'status_unknown', 'unreadable', 'verified'] as const;
export type Answer = (typeof WORST_FIRST)[number];

interface Part {
  result?: { answer?: string };
  count?: number;
}

const answerOf = (part?: Part): Answer => WORST_FIRST.find((answer) => answer === part?.result?.answer) ?? 'not_checked';

/** The worst part counts. A missing or unknown answer is "not_checked", and so is an empty list. Equal parts keep their order. */
export function joinVerdicts<P extends Part>(parts: P[]) {
  const worstFirst = WORST_FIRST.flatMap((answer) => parts.filter((part) => answerOf(part) === answer));
  return {
    answer: answerOf(worstFirst[0]),
    worstFirst,
    valid: parts.filter((part) => answerOf(part) === 'verified').length,
    all: parts.reduce((sum, { count = 1 }) => sum + count, 0),
  };
}
