// Moves between pages. What one page asks another to show is in no address, and so in no history.
import type { TaskRow } from '../operations';
import type { SentTable } from './sent_table';

/** Tells the clerk what the last step has achieved. */
export interface Outcome {
  said: string;
  warnings?: string[];
  /** The attestation of a certificate that can be printed now. */
  toPrint?: number | null;
  /** The table that this case has held can now be published. */
  releasedCase?: number;
  /** The rows that this doubt has held can now be published, with the table of this name. */
  releasedDoubt?: { table: string; column: string; reason: string };
}

interface PageRequests {
  register: { refused: number; name: string } | { again: SentTable };
  new: { refused: number; type: string };
  notices: { death: number } | { release: number; partner: string };
  task: TaskRow;
  outcome: Outcome;
}

const open: Partial<PageRequests> = {};

/** Returns the parts of an address such as "#records/158/correct". */
export const addressParts = () => location.hash.slice(1).split('/');

/** Shows the page afresh, also if it has this address already. */
export function goTo(address: string, how: 'pushState' | 'replaceState' = 'pushState'): void {
  history[how](null, '', `#${address}`);
  dispatchEvent(new HashChangeEvent('hashchange'));
}

/** Goes to the page, which then takes the request. */
export function sendTo<Page extends keyof PageRequests>(page: Page, requested: PageRequests[Page], address: string = page): void {
  open[page] = requested;
  goTo(address);
}

/** Leaves a finished step, so that Back does not return to it. */
export function finishAt(address: string, outcome?: Outcome): void {
  open.outcome = outcome;
  goTo(address, 'replaceState');
}

export function takePageRequest<Page extends keyof PageRequests>(page: Page): PageRequests[Page] | undefined {
  const requested = open[page] as PageRequests[Page] | undefined;
  open[page] = undefined;
  return requested;
}
