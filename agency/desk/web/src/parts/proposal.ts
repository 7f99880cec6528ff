// What the program proposes for a table, and what a person has said about it.
import type { DoubtAnswers } from './doubts';

export interface Question {
  id: string;
  kind: 'sheet' | 'encoding' | 'date' | 'sex' | 'none' | 'join' | 'type' | 'status' | 'heading' | 'zone' | 'estimated' | 'titles' | 'unit' | 'source' | 'attribute' | 'value';
  column: string;
  text: string;
  choices: { answer: string; reads: string }[];
  answer: string;
  open: boolean;
}

export interface Column {
  name: string;
  attribute: string | null;
  is_status: boolean;
  samples: string[];
  values: Record<string, string | null>;
  provinces?: Record<string, string>;
}

/** These two are those of tables/proposal/column_review.h. */
export interface ColumnChoice {
  reading: string;
  is_also_registration: boolean;
  words: { text: string; value: string }[];
  fits: boolean;
  answer: string;
}
export interface ReviewedColumn {
  name: string;
  samples: string[];
  state: 'settled' | 'guessed' | 'unknown';
  is_guess?: boolean; // The page has settled it for the person.
  reading: string; // the answer of one of its choices
  choices: ColumnChoice[];
}

/** What `publish propose` says about a table. */
export interface Proposal {
  record_type: string;
  keep_years: { value: number };
  wrong_years?: string; // what a person has typed in its place, if that is no retention period
  columns: Column[];
  constants: Record<string, string>;
  missing: string[];
  questions: Question[];
  review: { asks_type: boolean; types: string[]; columns: ReviewedColumn[]; confirmation: string[]; country: string };
  readings: number; // how many of `Said.reading` it knows
}

/** What a person has said about it. */
export interface Said {
  type?: string;
  'keep-years'?: string;
  decide?: string; // the status of the rows that wait for a decision
  doubts?: DoubtAnswers;
  reading: string[]; // the answers of columns' choices, the oldest first
  answer: Record<string, string>;
  // These are the command's options. A draft of release 0.7.0 has them in place of `reading`.
  column?: Record<string, string>;
  value?: Record<string, string>;
}
export type OnSay = (say: (said: Said) => Said) => void;

export const NOTHING_SAID: Said = { reading: [], answer: {} };

export const hasOpenColumn = ({ review }: Proposal) => review.columns.some(({ state }) => state !== 'settled');

export const withoutAnswers = (said: Said, goes: (id: string) => boolean): Said => ({
  ...said,
  answer: Object.fromEntries(Object.entries(said.answer).filter(([id]) => !goes(id))),
});

/** An empty `to` takes the answer back. */
export function withAnswer(said: Said, id: string, to: string): Said {
  // Each type of records has its own sources and attributes, and each sheet or encoding its own columns.
  if (id === 'type') return { ...withoutAnswers(said, (one) => one === 'source' || one.startsWith('attribute:')), type: to };
  if (id === 'sheet' || id === 'encoding') return { ...NOTHING_SAID, 'keep-years': said['keep-years'], answer: to ? { [id]: to } : {} };
  return to ? { ...said, answer: { ...said.answer, [id]: to } } : withoutAnswers(said, (one) => one === id);
}

/** Confirms the readings that the proposal shows. A choice that was made while it was still on the screen counts more. */
export const withConfirmation = (said: Said, { review, readings }: Proposal): Said => ({
  ...said,
  reading: [...said.reading.slice(0, readings), ...review.confirmation, ...said.reading.slice(readings)],
});

/** What was said about the column's cells goes with its earlier reading. */
export function withChoice(said: Said, proposal: Proposal, column: string, { reading, answer }: ColumnChoice): Said {
  const ids = proposal.questions.filter((one) => one.column === column).map(({ id }) => id);
  const goes = (id: string) => ids.includes(id) || id === `attribute:${reading}` || id === `join:${reading}`;
  const before = hasOpenColumn(proposal) || said.reading.length > proposal.readings ? said : withConfirmation(said, proposal);
  return { ...withoutAnswers(said, goes), reading: [...before.reading, answer] };
}
