// Passenger and crew lists: what `symbolon travellers` says about one (docs/reference/traveller-lists.md), and how a page asks it.
import { call, type RequestOf } from '../call';
import { DeskError, isAway, type Job, send } from '../desk';

type ListAnswer = 'not_valid' | 'not_found' | 'expired' | 'not_checked' | 'number_matches';
/** What is known of a traveller, from the worst to the best. */
export const RESULTS = ['not_valid', 'not_found', 'expired', 'visa_not_confirmed', 'conflict', 'no_evisa', 'not_checked', 'number_matches'] as const;
type Result = (typeof RESULTS)[number];

export interface ListQuestion {
  id: string;
  kind: 'column' | 'state' | 'nationality' | 'encoding' | 'date';
  column: string;
  text: string;
  choices: { answer: string; reads: string }[];
  answer: string;
  open: boolean;
}

export interface ListedDocument {
  answer: ListAnswer;
  reason: string;
  sentence: string;
  number: string;
  issuing_state: string;
  state_assumed: boolean;
  expired: boolean;
  shared: boolean;
  likely_number: string;
  doubt: '' | 'state' | 'number' | 'expiry' | 'card' | 'visa';
  kind_unknown: boolean;
  office: string;
}

export interface Traveller {
  result: Result;
  decided_by: 'passport' | 'visa';
  problem: boolean;
  name: string;
  birth_date: string;
  crew: boolean;
  source: string;
  line: number;
  documents: ListedDocument[];
  visa?: { answer: 'valid' | 'ask_the_state' | 'not_checked'; reason: string; unreadable: string; on: string; category?: string };
}

export const PARTS = ['number', 'state', 'expiry'] as const;
type Part = (typeof PARTS)[number];

/** The columns from which one document of each row was read, and the questions whose answers choose others. */
export interface ReadColumns extends Record<Part | `${Part}_question`, string> {
  source: string;
  document: 'passport' | 'visa' | 'other';
  choices: string[];
}

/** What was read. It has a budget once no question is open. */
export interface Listed {
  travellers: number;
  crew: number;
  sources: string[];
  journeys: string[];
  remarks: { code: string; sentence: string; numbers: number[] }[];
  questions: ListQuestion[];
  columns: ReadColumns[];
  budget?: { office: string; passports: number; queries: number; per_day: number }[];
}

export interface ListReport extends Listed {
  outcome: 'stop' | 'incomplete' | 'numbers_match';
  results: Record<Result, number>;
  problems: number;
  as_of?: string;
  offline?: boolean;
  people: Traveller[];
}

/** What the officer has chosen. */
export interface ListWish {
  files: File[];
  answers: Record<string, string>;
  purpose?: string;
  incomplete?: boolean;
  /** The state whose eVisas are checked, and the day of arrival. */
  visaFor?: string;
  on?: string;
}

/** The files are sent each time, because the desk forgets them while an officer thinks. */
async function ask<T>(wish: ListWish, options: RequestOf<'travellers'>, onProgress?: (job: Job) => void): Promise<T> {
  const words = await Promise.all(wish.files.map((file) => send(file, 'list')));
  const named = (text: string) => words.reduce((all, word, i) => all.split(word).join(wish.files[i].name), text);
  const answer = Object.entries(wish.answers).flatMap(([id, said]) => (said ? [`${id}=${said}`] : []));
  const visas = wish.visaFor ? { visa_for: wish.visaFor, on: wish.on } : {};
  const request = { ...options, ...visas, words, answer, purpose: wish.purpose, incomplete: wish.incomplete, or_offline: true };
  try {
    const reply = await call('travellers', request, { onProgress });
    return JSON.parse(JSON.stringify(reply), (_, value) => (typeof value === 'string' ? named(value) : value));
  } catch (error) {
    throw error instanceof DeskError ? new DeskError(named(error.message), error.code, error.reason) : error;
  }
}

/** Uses no budget. */
export const readList = (wish: ListWish) => ask<Listed>(wish, { count: true });
export const checkList = (wish: ListWish, onProgress: (job: Job) => void) => ask<ListReport>(wish, { yes: true }, onProgress);

const START_BYTES = 8192;
const NO_LIST = ['no_traveller_list', 'list_empty'];

const mayBeList = async (file: File) =>
  file.size > 0 && !file.type.startsWith('image/') && !/^%PDF-|^\s*\{|^eyJ|SYMBOLON:/m.test(await file.slice(0, START_BYTES).text());

/** Whether the file is meant to be such a list, whole or not. Pictures, PDF files and texts with codes are none. */
export async function isTravellerList(file: File): Promise<boolean> {
  if (!(await mayBeList(file))) return false;
  const start = /\.xlsx$/i.test(file.name) ? file : new File([file.slice(0, START_BYTES)], file.name);
  return readList({ files: [start], answers: {} }).then(
    () => true,
    (error: DeskError) => !NO_LIST.includes(error.reason) && (error.reason.startsWith('list_') || isAway(error)),
  );
}

/** The same, or a table that can be nothing else here: its owner needs to hear what it lacks. */
export const isMeantAsList = async (file: File) => (/\.(csv|tsv|xlsx?|ods|edi)$/i.test(file.name) ? mayBeList(file) : isTravellerList(file));
