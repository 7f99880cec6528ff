// What the pages ask of `symbolon desk` on this machine (desk/desk.h).
import { giveUpUnsaved } from './parts/unsaved';
import { BadFile } from './parts/bad_file';
import type { WordedSection } from './parts/host';
import { FIRST_ADDRESS, t } from './words';

export { saveAs } from './parts/save';

export type Json = any; // what the program's commands print with --json

/** Whether the desk reaches the network, and what it knows without. */
export interface Link {
  offline: boolean;
  offline_since: string | null;
  snapshot_as_of: string | null;
  too_old: boolean;
  /** Why the snapshot is not renewed although there is a network. */
  problem: string;
  problem_code: string;
  problem_reason: string;
  /** Of a snapshot that is on its way; 0: none is. */
  segments: number;
  segments_done: number;
}

export interface About {
  agency: string;
  role: 'registrar' | 'verifier' | 'auditor' | 'operator';
  issues_documents: boolean;
  has_wallet_front: boolean;
  /** The states whose eVisas can be checked without their papers. */
  visa_states: string[];
  training: boolean;
  has_steward: boolean;
  /** A steward's own desk. */
  may_sign: boolean;
  /** Until this client's certificate expires. */
  certificate_days: number;
  trust: boolean;
  link: Link;
  login_needed: boolean;
  /** Who is logged in, in an office that has clerks. */
  user?: { name: string; role: 'clerk' | 'auditor'; supervisor?: boolean; office?: OfficeName };
  has_provider: boolean;
}

/** One of the offices that share a vault. */
export interface OfficeName {
  code: string;
  name: string;
}

export interface Job {
  job: number;
  about: Json;
  done: boolean;
  exit: number;
  progress: number;
  total: number;
  objects?: Json[];
  warnings?: string[];
  remarks?: RequestRemark[];
}

/** How a job bears on a request for approval. One of another office has the number 0, and no details. */
export interface RequestRemark {
  request: number;
  clerk: string;
  act: string;
  fate: 'will_lapse' | 'may_lapse' | 'lapsed' | 'no_approver';
}

/** Every failure has a sentence that a person can act on. */
export class DeskError extends Error {
  constructor(
    message: string,
    readonly code = '',
    readonly reason = '',
    readonly remarks: RequestRemark[] = [],
  ) {
    super(message);
  }
}

/** No node answers. */
export const isAway = (error: Error) => ['UNAVAILABLE', 'DEADLINE_EXCEEDED'].includes((error as DeskError).code);

const KEY = 'key';
const SESSION = 'session'; // ends with the tab
const VERIFIER = 'verifier'; // while the browser is at the OpenID provider
const ENDED = 'ended'; // from the end of a session until the next page has said so
const KEY_IF_SHARED = '0'.repeat(32);
const toHex = (bytes: Uint8Array) => Array.from(bytes, (b) => b.toString(16).padStart(2, '0')).join('');
const randomName = (bytes: number) => toHex(crypto.getRandomValues(new Uint8Array(bytes)));

/** Whether the desk answers here. It may have ended, and another user of this machine may have taken its place: they lack the key. */
async function isDesk(key: string): Promise<boolean> {
  const path = '/hello/' + randomName(16);
  const said = await (await fetch(path)).text();
  const text = new TextEncoder();
  const secret = await crypto.subtle.importKey('raw', text.encode(key), { name: 'HMAC', hash: 'SHA-256' }, false, ['sign']);
  return said === toHex(new Uint8Array(await crypto.subtle.sign('HMAC', secret, text.encode(path))));
}

// The first address has the key behind a '#', which browsers send to nobody. It stays with this address and port, unless it is a
// false one: any page can open this one with any address.
const given = FIRST_ADDRESS.exec(location.hash)?.[1];
if (given) history.replaceState(null, '', '/');
const checked = (async () => {
  if (given && (await isDesk(given))) localStorage.setItem(KEY, given);
  // Without TLS, whoever has taken the place of a desk with a key could claim to be a shared one.
  else if ((!localStorage.getItem(KEY) || location.protocol === 'https:') && (await isDesk(KEY_IF_SHARED).catch(() => false))) localStorage.setItem(KEY, KEY_IF_SHARED);
})();

async function post(path: string, body: BodyInit): Promise<Response> {
  let response: Response;
  try {
    await checked;
    const key = localStorage.getItem(KEY);
    if (!key) throw new DeskError('desk_locked', 'locked');
    if (!(await isDesk(key))) throw new DeskError('desk_closed', 'closed');
    const session = sessionStorage.getItem(SESSION);
    response = await fetch('/api/' + path, { method: 'POST', headers: { Authorization: `Bearer ${key}${session ? '.' + session : ''}` }, body });
  } catch (error) {
    throw error instanceof DeskError ? error : new DeskError('desk_closed', 'closed');
  }
  if (response.status === 401) throw new DeskError('desk_locked', 'locked');
  if (response.ok) return response;
  const { error, code = 'UNKNOWN', reason } = await response.json();
  if (reason === 'login_needed') beginAnew();
  throw new DeskError(error, code, reason);
}

let isLeaving = false;

/**
 * Nothing that one clerk has seen stays in the page for the next. `last` may return an address to go to. If it fails, the page
 * stays. Without `last`, the session has ended by itself.
 */
async function leave(last?: () => Promise<string | void>): Promise<void> {
  if (isLeaving) return;
  isLeaving = true;
  document.body.style.display = 'none';
  const address = await last?.().catch(() => {
    isLeaving = false;
    document.body.style.display = '';
    throw new DeskError(t('login.out_failed'));
  });
  sessionStorage.clear();
  if (!last) sessionStorage.setItem(ENDED, 'yes');
  history.replaceState(null, '', last ? '/' : '/' + location.hash.split('/')[0]);
  giveUpUnsaved();
  addEventListener('pageshow', () => location.reload()); // The Back button may bring this page back from the browser's memory.
  if (address) location.assign(address);
  else location.reload();
}

/** The session has ended by itself. */
export const beginAnew = () => void leave();
/** Whether that is why this page was loaded. */
export const hasSessionEnded = sessionStorage.getItem(ENDED) !== null;
sessionStorage.removeItem(ENDED);

export async function ask<T>(path: string, body: Json = {}): Promise<T> {
  return (await post(path, JSON.stringify(body))).json();
}

export const about = () => ask<About>('about');
/** Their names by their ids. */
export const agencies = () => ask<Record<string, string>>('agencies');
/** The two-letter codes of all countries, by their three-letter codes. */
export const countryCodes = () => ask<Record<string, string>>('countries');
/** The types of records that this agency may issue. */
export const issuedTypes = () => ask<string[]>('types');
export async function logIn(name: string, passphrase: string): Promise<void> {
  sessionStorage.setItem(SESSION, (await ask<{ token: string }>('login', { name, passphrase })).token);
}
const OWN_ADDRESS = location.origin + '/';
export async function goToProvider(): Promise<void> {
  const { address, verifier } = await ask<Json>('provider', { redirect_uri: OWN_ADDRESS });
  sessionStorage.setItem(VERIFIER, verifier);
  location.assign(address);
}
/** Logs in if the provider has just sent the browser back. */
export async function comeFromProvider(): Promise<void> {
  const said = new URLSearchParams(location.search);
  const verifier = sessionStorage.getItem(VERIFIER);
  if (!said.has('state')) return;
  history.replaceState(null, '', '/');
  sessionStorage.removeItem(VERIFIER);
  if (!verifier || !said.has('code')) throw new DeskError(said.get('error')?.replace(/\W/g, '') ?? '', 'UNAUTHENTICATED', 'not_admitted');
  const answer = { redirect_uri: OWN_ADDRESS, verifier, code: said.get('code'), state: said.get('state') };
  sessionStorage.setItem(SESSION, (await ask<{ token: string }>('login', answer)).token);
}
export const logOut = () => leave(async () => (await ask<Json>('logout')).address);
export const importSnapshot = (trust: string, snapshot: string) => ask<Json>('import', { trust, snapshot });
export const jobs = () => ask<Job[]>('jobs');
/** For the next desk, too, which has another address. */
export const remember = (language: string) => ask<Json>('language', { language });

/** A record in the words of its printed certificate. */
export const inWords = (record_type: string, attributes: Json, language: string) =>
  ask<WordedSection[]>('words', { record_type, attributes, language });

/** The headings and labels of certificates, by their keys. */
export const labelsIn = (language: string) => ask<Record<string, string>>('labels', { language });

/** The country's code in records, and its provinces by their codes. `country` has two letters. */
export const provincesOf = (country: string, language: string) =>
  ask<{ country: string; provinces: Record<string, string> }>('provinces', { country, language });

/** These commands touch no vault, and are no operations. Operations are called with their types (call.ts). */
export interface Command {
  command: 'audit' | 'present' | 'records mend' | `${'journal' | 'ledger' | 'member' | 'node'} ${string}`;
  words?: string[];
  options?: Record<string, string | string[] | boolean>;
  /** For pages that are loaded anew while it runs. */
  about?: Json;
}

let showWarnings: ((texts: string[], remarks: RequestRemark[]) => void) | undefined;
/** `show` gets the warnings of each job that ends, also if it has failed. */
export const onWarnings = (show: typeof showWarnings) => void (showWarnings = show);

/** Waits for work that was started, also before the page was loaded anew. */
export async function follow(job: Job, onProgress?: (job: Job) => void, isQuiet = false): Promise<Job> {
  // The list of all jobs does not have what they said.
  while (!job.done || !job.objects) {
    onProgress?.(job);
    job = await ask<Job>('job', { job: job.job, seen: job.progress });
  }
  // A clerk can do nothing about a node that was passed over. If all were, the job's error says so.
  const warnings = job.warnings?.filter((text) => !/ (cannot answer now|has stalled): asking /.test(text));
  const texts = (!isQuiet && warnings) || [];
  const remarks = job.remarks?.filter(({ fate }) => fate === 'lapsed' || fate === 'no_approver') ?? [];
  if (texts.length + remarks.length > 0) showWarnings?.(texts, remarks);
  return job;
}

/** The same. An error that the command prints is thrown. */
export async function finish(started: Job, onProgress?: (job: Job) => void, isQuiet = false): Promise<Job & { objects: Json[] }> {
  const job = await follow(started, onProgress, isQuiet);
  const objects = job.objects ?? [];
  const error = objects.find((o) => o.error)?.error;
  if (error) throw new DeskError(error.message, error.code, error.reason, job.remarks);
  return { ...job, objects };
}

/** Runs a command of the program to its end. */
export async function run(command: Command, onProgress?: (job: Job) => void) {
  return finish(await ask<Job>('run', command), onProgress);
}

/** The name by which commands know the file. `ending` is "csv" or "json". */
export async function send(file: Blob | string, ending: string): Promise<string> {
  if (file instanceof File && file.size === 0) throw new BadFile('empty_file');
  return (await (await post('file/' + ending, file)).json()).file;
}

/** A new name, for a file that a command writes. */
export function newFile(ending: string): string {
  return randomName(8) + '.' + ending;
}

export async function read(file: string, type = 'application/octet-stream'): Promise<Blob> {
  return new Blob([await (await post('read', JSON.stringify({ file }))).arrayBuffer()], { type });
}
