// What a clerk types goes to the vault as their draft (app/tasks/drafts.h), and never into the browser's storage.
import { call } from '../call';
import type { DeskError } from '../desk';
import type { Operations } from '../operations';
import { watchUnsaved } from './unsaved';
import { callIfUnlocked, callWithVault } from './vault';

export type Draft = Operations['records drafts']['reply']['drafts'][number];
type Saving = Partial<Operations['records save-draft']['request']>;
/** The record whose erasure removes the draft. */
export type Subject = Pick<Saving, 'attestation' | 'type' | 'number'>;

const SAVE_EVERY_MS = 1000;
const RETRY_MS = 5000;

const unsent = new Map<string, Saving>(); // by form
let sending = Promise.resolve();
let timer: ReturnType<typeof setTimeout> | undefined;
watchUnsaved(() => unsent.size > 0);

async function sendAll(): Promise<void> {
  for (const [form, saving] of [...unsent]) {
    // Nothing needs to be kept for a record that was erased, or discarded from a vault that does not exist.
    const isMoot = ({ code }: DeskError) => code === 'NOT_FOUND' && (!saving.text || saving.attestation !== undefined);
    const isDone = await callIfUnlocked('records save-draft', saving).then(() => true, isMoot);
    if (isDone && unsent.get(form) === saving) unsent.delete(form);
    if (!isDone) timer ??= setTimeout(sendDrafts, RETRY_MS);
  }
}

/** Resolves when all that was typed so far is in the vault, or has failed to get there. */
export function sendDrafts(): Promise<void> {
  clearTimeout(timer);
  timer = undefined;
  return (sending = sending.then(sendAll));
}
// Leaving a field or the tab comes before most ways of losing the page.
for (const name of ['focusout', 'visibilitychange']) document.addEventListener(name, () => void sendDrafts());

/** Keeps `value` as JSON, within a second. */
export function saveDraft(form: string, value: unknown, subject: Subject = {}): void {
  unsent.set(form, { form, text: JSON.stringify(value), ...subject });
  timer ??= setTimeout(sendDrafts, SAVE_EVERY_MS);
}

/** Keeps `value` at once, and rejects if the vault has not taken it. */
export async function storeDraft(form: string, value: unknown, subject: Subject): Promise<void> {
  await sendDrafts();
  await callWithVault('records save-draft', { form, text: JSON.stringify(value), ...subject, create_vault: true });
  unsent.delete(form);
}

export function discardDraft(form: string): Promise<void> {
  unsent.set(form, { form });
  return sendDrafts();
}

/** The newest first. Work goes on without drafts, so there are none if the vault is locked or away. */
export async function loadDrafts(ask: typeof call = callIfUnlocked): Promise<Draft[]> {
  await sendDrafts();
  return ask('records drafts', {}).then(({ drafts }) => drafts, () => []);
}

/** A form's name begins with its kind: "new", "table", "letterhead", "request", or a change such as "correct". */
export const kindOf = ({ form }: Draft) => form.split(' ')[0];

/** The command line can store any text, which then fills nothing in. */
export function contentOf<T>({ text }: Pick<Draft, 'text'>): Partial<T> {
  try {
    return { ...JSON.parse(text) };
  } catch {
    return {};
  }
}
