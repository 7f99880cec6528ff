// A table that was sent to be published. Its file stays at the desk, so a held table needs no second upload.
import type { RequestOf } from '../call';
import { follow, jobs } from '../desk';
import type { TableReport } from '../operations';
import type { MendedFiles } from './cells';
import { isSameFinding } from './findings';
import { finishAt, type Outcome, sendTo } from './page_request';

/** Its job carries this as `about`. */
export interface SentTable {
  page: 'register';
  name: string;
  request: RequestOf<'publish'>;
  mended?: MendedFiles;
  /** The item of the work queue from which its rows came. */
  item?: string;
}

export const lastTableJob = async () => (await jobs()).filter((one) => one.about?.page === 'register').pop();

async function tableReleasedBy({ releasedCase, releasedDoubt: doubt }: Outcome): Promise<SentTable | undefined> {
  const job = releasedCase || doubt ? await lastTableJob() : undefined;
  if (!job?.done) return undefined;
  const { objects } = await follow(job, undefined, true);
  const [sent, report]: [SentTable, Partial<TableReport> | undefined] = [job.about, objects?.at(-1)];
  if (!doubt) return report?.past_limit_case === releasedCase ? sent : undefined;
  if (sent.name !== doubt.table || !report?.doubts?.some((one) => isSameFinding(one, doubt))) return undefined;
  // The first run has dismissed the item, and its decision was about other rows.
  return { ...sent, item: undefined, request: { ...sent.request, decide: '' } };
}

/** Leaves a finished task. If that has released the caller's last table, the table is published now. */
export async function finishTask(address: string, outcome?: Outcome): Promise<void> {
  const table = outcome && (await tableReleasedBy(outcome).catch(() => undefined));
  if (table) sendTo('register', { again: table });
  else finishAt(address, outcome);
}
