// Calls the application's operations, with the types that are generated from their declarations.
import { ask, type DeskError, finish, type Job, type Json } from './desk';
import type { Operations } from './operations';
import { confirmLapse } from './parts/lapse';

export type RequestOf<Name extends keyof Operations> = Partial<Operations[Name]['request']>;
export type ReplyOf<Name extends keyof Operations> = Operations[Name]['reply'];

export interface CallOptions {
  /** These two go into the office's log. */
  ground?: string;
  reason?: string;
  /** Unlocks a protected vault (parts/vault.tsx). */
  passphraseFile?: string;
  /** The code of an office below a supervisor's own, whose cases are listed, opened or decided. */
  forOffice?: string;
  /** Lets a page find the job again after a reload. */
  about?: Json;
  onProgress?: (job: Job) => void;
  /** The page has shown the operation's warnings beforehand. */
  isQuiet?: boolean;
}

// The desk refuses an empty text, so a field without a value is left out.
const filled = (fields: object) => Object.fromEntries(Object.entries(fields).filter(([, value]) => value !== ''));

/** Resolves to the finished job, with every object that the operation has emitted, or rejects with a DeskError. It asks before it ends a request for approval. */
export async function callAsJob<Name extends keyof Operations>(operation: Name, request: RequestOf<Name>, options: CallOptions = {}) {
  const { ground, reason, passphraseFile, forOffice, about, onProgress, isQuiet } = options;
  const body = filled({ operation, request: filled(request), ground, reason: reason?.trim(), about, 'passphrase-file': passphraseFile, 'for-office': forOffice });
  const send = async (keepsRequests: boolean) => finish(await ask<Job>('call', { ...body, 'keeps-requests': keepsRequests }), onProgress, isQuiet);
  return send(true).catch(async (error: DeskError) => {
    if (error.reason !== 'ends_requests') throw error;
    await confirmLapse(error.remarks);
    return send(false);
  });
}

/** Resolves to the reply, or rejects with a DeskError. */
export async function call<Name extends keyof Operations>(operation: Name, request: RequestOf<Name>, options?: CallOptions): Promise<ReplyOf<Name>> {
  return (await callAsJob(operation, request, options)).objects.at(-1);
}
