import type { DeskError } from '../desk';
import { hasWords, type Key, t } from '../words';

/** What went wrong, in a sentence. Errors of the pages themselves have their words in all languages. */
export function Trouble({ error }: { error: Error }) {
  const known = error.message === 'desk_closed' || error.message === 'desk_locked';
  const { reason } = error as DeskError;
  const worded = `trouble.${reason}`;
  return (
    <p class={reason === 'approval_needed' ? 'trouble later' : 'trouble'} role="alert">
      {known ? t(error.message as Key) : hasWords(worded) ? t(worded) : error.message}
    </p>
  );
}
