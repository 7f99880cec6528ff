import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import { onWarnings, type RequestRemark } from '../desk';
import { t } from '../words';
import { DraftConflict } from './draft_conflict';
import { remarkText } from './lapse';
import { InEnglish } from './trouble';

const MOST_KEPT = 20;

/** Shows the warnings of all jobs, each text once. They stay across pages until the clerk dismisses them. */
export function Warnings() {
  const [texts, setTexts] = useState<string[]>([]);
  const [remarks, setRemarks] = useState<RequestRemark[]>([]);
  const add = (moreTexts: string[], moreRemarks: RequestRemark[]) => {
    setTexts((before) => [...new Set([...before, ...moreTexts])].slice(-MOST_KEPT));
    setRemarks((before) => [...before, ...moreRemarks]);
  };
  useLayoutEffect(() => onWarnings(add), []);
  // The button that has caused a warning may be far down the page.
  const box = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => void box.current?.scrollIntoView({ block: 'nearest' }), [texts.at(-1), remarks.length]);
  const dismiss = () => {
    setTexts([]);
    setRemarks([]);
    document.querySelector('main')?.focus();
  };
  // Screen readers announce changes only in a live region that was there before them.
  return (
    <div aria-live="polite">
      <DraftConflict />
      {texts.length + remarks.length > 0 && (
        <div ref={box} class="trouble later" role="region" aria-label={t('page.warnings')}>
          <strong>{t('page.warnings')}</strong>
          {[...new Set(remarks.map(remarkText))].map((text) => (
            <p key={text}>{text}</p>
          ))}
          {texts.map((text) => (
            <p key={text}>
              <InEnglish text={text} folded={false} />
            </p>
          ))}
          <button type="button" class="quiet" onClick={dismiss}>
            {t('start.understood')}
          </button>
        </div>
      )}
    </div>
  );
}
