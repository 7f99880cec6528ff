// The trust bundle and the status snapshot. When they are fetched never depends on a paper, unless the site serves
// segments on demand (segments.ts).
import { useEffect, useRef, useState } from 'preact/hooks';
import { readSnapshot, readTrust, type Snapshot, SymbolonError, type Trust } from '../../../../verifier/src/index';
import { download } from './download';
import { fetchAllSegments, keepOnlySegmentsOf, segmentAtHand } from './segments';
import { settings } from './settings';
import { stored } from './store';

const RENEW_MS = 5 * 60_000;
const PATIENCE_MS = 4000; // then the kept lists judge, until the server's arrive

export interface Lists {
  trust: Trust;
  snapshot: Snapshot;
  membership: string[];
}

/** Why the server's lists are not in use. */
export type Problem = 'away' | 'older_state' | 'other_network' | 'damaged';

export interface Knowledge {
  lists?: Lists;
  problem?: Problem;
  /** A verdict should wait. */
  busy: boolean;
  /** How far a download of segments has come. */
  progress?: { done: number; all: number };
}

const CLOCKS_DIFFER_MS = 120_000;

interface Files {
  trust: string;
  snapshot: Uint8Array;
}

function read(files: Files): Lists {
  const trust = readTrust(files.trust, { network: settings.network });
  const snapshot = readSnapshot(files.snapshot, trust, { readSegment: segmentAtHand });
  return { trust, snapshot, membership: JSON.parse(files.trust).membership ?? [] };
}

/** Once the voters' fast clocks are corrected, a time from the future gives way to one that is not. */
function isEarlier(next: Date | null, kept: Date | null): boolean {
  const latest = Date.now() + CLOCKS_DIFFER_MS;
  return Number(next) < Number(kept) && !(next && Number(next) <= latest && Number(kept) > latest);
}

/** A bundle that leaves out a change of members would bring ended keys back, whatever its date. */
function isOlder(next: Lists, kept: Lists): boolean {
  const growth = next.snapshot.headSize - kept.snapshot.headSize;
  const hasOlderSnapshot = growth < 0 || (growth === 0 && isEarlier(next.snapshot.asOf, kept.snapshot.asOf));
  const forgets = kept.membership.some((header, i) => header !== next.membership[i]);
  return hasOlderSnapshot || forgets || isEarlier(next.trust.asOf, kept.trust.asOf);
}

/** The newer of what the device has kept, and `known`. */
async function newest(known?: Lists): Promise<Lists | undefined> {
  const kept = await stored('lists')
    .then((files) => files && read(files))
    .catch(() => undefined);
  return !kept || (known && !isOlder(known, kept)) ? known : kept;
}

function problemOf(error: unknown): Problem {
  if (!(error instanceof SymbolonError)) return 'away';
  return error.code === 'other_network' ? 'other_network' : 'damaged';
}

/** `failed` is the snapshot of an attempt that has just found one of its segments missing or wrong. */
async function fetchLists(known: Lists | undefined, onProgress: (done: number, all: number) => void, failed?: Snapshot): Promise<Omit<Knowledge, 'busy'>> {
  let files: Files;
  try {
    // `symbolon sync` writes them in the other order. So the bundle is never older than the snapshot.
    const snapshot = await download('status.snapshot');
    files = { snapshot, trust: new TextDecoder().decode(await download('trust.json')) };
  } catch {
    return { lists: known, problem: 'away' };
  }
  const kept = await newest(known);
  let lists: Lists | undefined;
  try {
    lists = read(files);
    if (kept && isOlder(lists, kept)) return { lists: kept, problem: 'older_state' };
    if (failed && lists.snapshot.headSize <= failed.headSize) return { lists: kept, problem: 'damaged' };
    if (lists.snapshot.segmentFiles.length === 0) lists.snapshot.checkAll();
    else if (!settings.on_demand) await fetchAllSegments(lists.snapshot, onProgress);
  } catch (error) {
    // A long download can outlast its index. The newer one then needs only the rest.
    if (error instanceof SymbolonError && error.segmentFile) return fetchLists(kept, onProgress, lists?.snapshot);
    return { lists: kept, problem: problemOf(error) };
  }
  await stored('lists', () => files).catch(() => {}); // then they count for this visit
  // The page may be open twice, and the other one may still judge by the kept lists.
  await keepOnlySegmentsOf(lists.snapshot, (kept ?? lists).snapshot);
  return { lists };
}

/** The best lists so far, and a call that asks the server again. */
export function useKnowledge(): [Knowledge, () => void] {
  const [knowledge, setKnowledge] = useState<Knowledge>({ busy: true });
  const state = useRef<{ lists?: Lists; running?: boolean; askedAt: number }>({ askedAt: 0 }).current;

  const renew = async () => {
    if (state.running) return;
    state.running = true;
    state.askedAt = Date.now();
    setKnowledge((before) => ({ ...before, busy: true }));
    const known = await newest(state.lists);
    const impatient = known && setTimeout(() => setKnowledge((before) => ({ ...before, lists: known, busy: false })), PATIENCE_MS);
    const fetched = await fetchLists(known, (done, all) => setKnowledge((before) => ({ ...before, progress: { done, all } })));
    clearTimeout(impatient);
    state.lists = fetched.lists;
    state.running = false;
    setKnowledge({ ...fetched, busy: false });
  };

  useEffect(() => {
    void renew();
    // Timers stand still while a phone sleeps.
    const timer = setInterval(() => document.hidden || Math.abs(Date.now() - state.askedAt) < RENEW_MS || renew(), 1000);
    addEventListener('online', renew);
    return () => (clearInterval(timer), removeEventListener('online', renew));
  }, []);
  return [knowledge, renew];
}
