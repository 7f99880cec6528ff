import { useEffect, useRef, useState } from 'preact/hooks';

/** Runs a page's work, and knows whether it is still running and how it has failed. */
export function useAttempt(startsBusy = false) {
  const [busy, setBusy] = useState(startsBusy);
  const [error, setError] = useState<Error>();
  // A button that is disabled or replaced during the work loses the focus. It returns there, or to the button's section.
  const focused = useRef<(HTMLElement | null)[]>([]);
  useEffect(() => {
    const target = !busy && document.activeElement === document.body && focused.current.find((one) => one?.isConnected);
    if (!target) return;
    if (target.tagName === 'SECTION') target.tabIndex = -1;
    target.focus({ preventScroll: true });
  }, [busy]);
  const attempt = async (work: () => Promise<void>) => {
    const button = document.activeElement?.closest('button');
    focused.current = button ? [button, button.closest('section')] : [];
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
