import { useEffect, useRef } from 'preact/hooks';
import { t } from '../words';

/** One of the two parts of a clerk's new passphrase. The desk gives it only once, so it takes the focus. */
export function PassphrasePart({ which, name, part }: { which: 'first' | 'second'; name: string; part: string }) {
  const box = useRef<HTMLDivElement>(null);
  useEffect(() => box.current!.focus(), [part]);
  return (
    <div class="notice" tabIndex={-1} ref={box}>
      <p>{t(`staff.${which}_part`, { name: `\u2068${name}\u2069` })}</p>
      <code class="command part" dir="ltr">
        {part}
      </code>
      <p>{t('staff.parts')}</p>
    </div>
  );
}
