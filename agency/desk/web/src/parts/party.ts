// The papers of a traveller or a family, a "party", at the desk. The program pairs and judges them. This only decides which
// papers are sent together.
import { useRef, useState } from 'preact/hooks';
import { DeskError } from '../desk';
import { checkParty, type DeskPaper, type Party, type PartyOptions } from './check_codes';
import { joinVerdicts } from './join';

export interface Counter {
  /** The purpose serves for the next people, too. */
  options: Omit<PartyOptions, 'destination'>;
  party?: Party;
  /** The officer has yet to say whether these papers belong to the party. */
  newcomers?: Party;
  /** The last reading gave nothing that can be checked. It never enters the party, and never ends it. */
  misread?: Party;
  /** The last paper has ended the check before it, without a question. */
  isNewCheck?: boolean;
}

/** A step that fails changes nothing. */
export type Step = (before: Counter) => Promise<Counter>;

export const answerOf = (party: Party) => joinVerdicts(party.checks).answer;

/** Whether only the officer may end this check. The next paper's green would otherwise pass for the verdict on all. */
export const needsOfficer = (party: Party) => answerOf(party) === 'not_verified' || party.waitsForPassport;

/** The papers were read together, so they stay together. */
export function read(reading: DeskPaper[] | Promise<DeskPaper[]>): Step {
  Promise.resolve(reading).catch(() => {}); // The step reports a failure when its turn comes.
  return async ({ options, party, newcomers }) => {
    const papers = await reading;
    if (party && papers.some(({ result }) => !result)) {
      const joined = await checkParty([...party.papers, ...papers], { ...options, destination: party.destination });
      const belongs = joined.groups.slice(party.papers.length).some((first) => first < party.papers.length);
      if (belongs) return { options, party: joined, newcomers };
    }
    const alone = await checkParty(papers, options);
    if (alone.checks.every(({ result }) => result.answer === 'unreadable')) return { options, party, newcomers, misread: alone };
    if (newcomers) return { options, party, newcomers: await checkParty([...newcomers.papers, ...papers], options) };
    return party && needsOfficer(party) ? { options, party, newcomers: alone } : { options, party: alone, isNewCheck: Boolean(party) };
  };
}

/** Checks the party again, with changed papers or options. */
export const amend =
  (change: { papers?: DeskPaper[]; purpose?: string; destination?: string }): Step =>
  async (before) => {
    if (!before.party) return before;
    const { papers = before.party.papers, purpose = before.options.purpose, destination = before.party.destination } = change;
    const options = { ...before.options, purpose };
    return { options, party: await checkParty(papers, { ...options, destination }) };
  };

// These are the two answers to the question. Both keep the check's id, because the newcomers' passports were queried with it.
export const sameParty: Step = (before) => amend({ papers: [...before.party!.papers, ...before.newcomers!.papers] })(before);
export const nextParty: Step = async ({ options, newcomers }) => ({ options, party: await checkParty(newcomers!.papers, options) });

const ABOUT_THE_INPUT = ['INVALID_ARGUMENT', 'OUT_OF_RANGE', 'UNIMPLEMENTED', 'NOT_FOUND', 'DATA_LOSS'];
const maySucceedLater = (error: unknown) => error instanceof DeskError && !ABOUT_THE_INPUT.includes(error.code);

const emptyCounter = (purpose?: string): Counter => ({ options: { checkId: crypto.randomUUID(), purpose } });

/**
 * Takes the steps one after the other, so a passport finds its visa however late that one's answer comes. A step that may succeed
 * later stays first in the queue, so no later paper gets a verdict without it.
 */
export function useCounter() {
  // A scanner types faster than the page is drawn.
  const now = useRef({ counter: emptyCounter(), queue: [] as Step[], busy: false, error: undefined as Error | undefined }).current;
  const [, setDrawn] = useState(0);
  const update = (change: Partial<typeof now>) => (Object.assign(now, change), setDrawn((count) => count + 1));

  const resume = async () => {
    if (now.busy) return;
    update({ busy: true, error: undefined });
    while (now.queue.length > 0) {
      try {
        now.counter = await now.queue[0](now.counter);
      } catch (error) {
        now.error = error as Error;
        if (maySucceedLater(error)) break;
      }
      now.queue.shift();
    }
    update({ busy: false });
  };
  return {
    ...now.counter,
    busy: now.busy,
    error: now.error,
    /** Something that was read or asked for has no verdict yet, because a call has failed. */
    isStuck: !now.busy && now.queue.length > 0,
    take: (step: Step) => (now.queue.push(step), void resume()),
    retry: () => void resume(),
    clear: () => now.busy || update({ counter: emptyCounter(now.counter.options.purpose), queue: [], error: undefined }),
  };
}
