import { useEffect, useState } from 'preact/hooks';

/** Runs a page's work, and knows whether it is still running and how it has failed. */
export function useAttempt(startsBusy = false) {
  const [busy, setBusy] = useState(startsBusy);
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

/** Loads a value when the component appears. Further work can share its `busy` and `error` through `attempt`. */
export function useLoad<T>(load: () => Promise<T>) {
  const [value, setValue] = useState<T>();
  const work = useAttempt(true);
  const reload = () => work.attempt(async () => setValue(await load()));
  useEffect(() => void reload(), []);
  return { ...work, value, reload };
}
