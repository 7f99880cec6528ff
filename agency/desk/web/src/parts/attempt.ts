import { useState } from 'preact/hooks';

/** Runs a page's work, and knows whether it is still running and how it has failed. */
export function useAttempt() {
  const [busy, setBusy] = useState(false);
  const [error, setError] = useState<Error>();
  const attempt = async (work: () => Promise<void>) => {
    setBusy(true);
    setError(undefined);
    try {
      await work();
    } catch (e) {
      setError(e as Error);
    }
    setBusy(false);
  };
  return { busy, error, setError, attempt };
}
