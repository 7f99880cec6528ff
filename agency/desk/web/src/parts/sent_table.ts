// A table that was sent to be published. Its file stays at the desk, so a held table needs no second upload.
import type { RequestOf } from '../call';
import { follow, jobs } from '../desk';
import type { MendedFiles } from './cells';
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

async function tableHeldBy(id: number): Promise<SentTable | undefined> {
  const job = await lastTableJob();
  if (!job?.done) return undefined;
  const { objects } = await follow(job, undefined, true);
  return objects?.at(-1)?.past_limit_case === id ? job.about : undefined;
}

/** Leaves a finished task. If that has released the caller's last table, the table is published now. */
export async function finishTask(address: string, outcome?: Outcome): Promise<void> {
  const table = outcome?.releasedCase && (await tableHeldBy(outcome.releasedCase).catch(() => undefined));
  if (table) sendTo('register', { again: table });
  else finishAt(address, outcome);
}
