import type { Job } from '../desk';
import { number, t } from '../words';

/** How far a job is. Until it knows how much there is to do, the bar has no value. */
export function CheckedSoFar({ job, label }: { job?: Job; label: string }) {
  if (!job?.total) return <progress aria-label={label} />;
  return (
    <>
      <progress aria-label={label} value={job.progress} max={job.total} />
      <p class="hint">{t('ledger.progress', { done: number(job.progress), total: number(job.total) })}</p>
    </>
  );
}
