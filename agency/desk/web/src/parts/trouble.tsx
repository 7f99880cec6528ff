import { useEffect, useRef } from 'preact/hooks';
import type { DeskError } from '../desk';
import { hasWords, type Key, language, t } from '../words';

// Status codes that mean the same to a user.
const SAME: Record<string, string> = {
  ABORTED: 'FAILED_PRECONDITION',
  DEADLINE_EXCEEDED: 'UNAVAILABLE',
  OUT_OF_RANGE: 'INVALID_ARGUMENT',
  UNAUTHENTICATED: 'PERMISSION_DENIED',
};

/** What the program or the browser has said in English. Other languages fold it away. */
export function InEnglish({ text, folded = language !== 'en' }: { text: string; folded?: boolean }) {
  const said = (
    <span class="hint english breakable" lang="en" dir="ltr">
      {text}
    </span>
  );
  if (!folded) return said;
  return (
    <details>
      <summary>{t('failure.details')}</summary>
      {said}
    </details>
  );
}

/** Rethrows the error of a page that has named its record's revision. Elsewhere, `record_changed` means a lapsed request. */
export function sayIfChanged(error: DeskError): never {
  throw error.reason === 'record_changed' ? new Error(t('records.changed')) : error;
}

/** An error in the page's language: by its reason, or else by its status code, and then `detail` has the cause in English. */
export function explain(error: Error): { sentence: string; detail?: string } {
  const { code, reason, message } = error as DeskError;
  if (message === 'desk_closed' || message === 'desk_locked') return { sentence: t(message as Key) };
  if (reason === 'unsent') return { sentence: t('records.unsent') };
  const worded = `trouble.${reason}`;
  if (hasWords(worded)) return { sentence: t(worded) };
  if (reason?.startsWith('rejected.')) return { sentence: t('failure.rejected'), detail: message };
  if (!code && error.name === 'Error') return { sentence: message }; // a page has worded it
  if (error instanceof DOMException && ['NotReadableError', 'NotFoundError'].includes(error.name)) return { sentence: t('trouble.damaged_file') };
  const general = `failure.${SAME[code] ?? code}`;
  return { sentence: t(hasWords(general) ? general : 'failure.other'), detail: message };
}

/**
 * What went wrong, in a sentence. `withDetail`: the program's own sentence says more than its reason, such as the line of a file.
 * `mayPass`: the work goes on, and may still succeed.
 */
export function Trouble({ error, withDetail, mayPass }: { error: Error; withDetail?: boolean; mayPass?: boolean }) {
  const { sentence, detail = withDetail && (error as DeskError).reason ? error.message : undefined } = explain(error);
  const box = useRef<HTMLDivElement>(null);
  useEffect(() => box.current?.scrollIntoView({ block: 'nearest' }), [sentence]); // The pressed button may be far from here.
  return (
    <div ref={box} class={mayPass || ['approval_needed', 'unsent'].includes((error as DeskError).reason) ? 'trouble later' : 'trouble'} role="alert">
      {sentence} {detail && <InEnglish text={detail} folded={!withDetail || language !== 'en'} />}
    </div>
  );
}
