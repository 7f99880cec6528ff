import { useEffect, useMemo, useState } from 'preact/hooks';
import { Attributes } from '../parts/attributes';
import { Heading } from '../parts/heading';
import { Unconfirmed } from '../parts/unconfirmed';
import { Origin, Verdict } from '../parts/verdict';
import { duration, number, t } from '../words';
import { judge } from './judge';
import type { Knowledge, Lists } from './lists';
import { Open } from './open';

const JUDGE_AGAIN_MS = 60_000;

interface AnswerProps {
  code: string;
  lists?: Lists;
  onNext: () => void;
  onMine: () => void;
}

function Answer({ code, lists, onNext, onMine }: AnswerProps) {
  // An answer that stays on the screen ages.
  const [minutes, setMinutes] = useState(0);
  useEffect(() => {
    const timer = setInterval(() => setMinutes((before) => before + 1), JUDGE_AGAIN_MS);
    return () => clearInterval(timer);
  }, []);
  const result = useMemo(() => judge(code, lists), [code, lists, minutes]);
  const { answer, status, attributes, record_type: type, not_confirmed: unconfirmed } = result;
  return (
    <section class={`result ${answer}`}>
      <Verdict result={result} of={answer}>
        {answer === 'verified' && <p>{t('site.genuine', { age: duration(status!.age_seconds) })}</p>}
      </Verdict>
      {attributes && <Attributes type={type!} of={attributes} />}
      {unconfirmed && answer !== 'not_verified' && <Unconfirmed lines={unconfirmed} />}
      {status && <Origin result={result} />}
      <div class="choices">
        <button type="button" onClick={onNext}>
          {t('check.next')}
        </button>
        {attributes && answer !== 'not_verified' && (
          <button type="button" class="quiet" onClick={onMine}>
            {t('site.mine')}
          </button>
        )}
      </div>
    </section>
  );
}

/** `onMine`: the visitor is the holder of this code. */
export function Check({ knowledge, onMine }: { knowledge: Knowledge; onMine: (code: string) => void }) {
  const [codes, setCodes] = useState<string[]>();
  const [at, setAt] = useState(0);
  const [waits, setWaits] = useState(false);
  useEffect(() => void (knowledge.busy || setWaits(false)), [knowledge.busy, waits]);

  if (!codes) {
    return (
      <Open onCodes={(found) => (setCodes(found), setAt(0), setWaits(true))}>
        <h1>{t('check.title')}</h1>
        <p>{t('check.how')}</p>
      </Open>
    );
  }
  if (waits && knowledge.busy) {
    return (
      <section aria-busy>
        <Heading>{t('check.busy')}</Heading>
      </section>
    );
  }
  const code = codes[at] ?? '';
  return (
    <>
      {codes.length > 1 && (
        <div class="trouble later link">
          <p>{t('site.several', { number: number(at + 1), count: number(codes.length) })}</p>
          <button type="button" onClick={() => setAt((at + 1) % codes.length)}>
            {t('site.next_one')}
          </button>
        </div>
      )}
      <Answer key={at} code={code} lists={knowledge.lists} onNext={() => setCodes(undefined)} onMine={() => onMine(code)} />
    </>
  );
}
