import { useEffect, useState } from 'preact/hooks';
import { t } from '../words';

const SLOW_MS = 5000;

/** For work that needs the network: the program goes on trying for two minutes. */
export function Busy({ busy }: { busy: boolean }) {
  const [isSlow, setSlow] = useState(false);
  useEffect(() => {
    setSlow(false);
    if (!busy) return;
    const timer = setInterval(() => setSlow(!document.querySelector('dialog[open]')), SLOW_MS); // a dialog waits for the person
    return () => clearInterval(timer);
  }, [busy]);
  return <p role="status">{busy && t(isSlow ? 'records.slow' : 'records.busy')}</p>;
}
