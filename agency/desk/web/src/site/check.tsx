import { useEffect, useState } from 'preact/hooks';
import { Attributes } from '../parts/attributes';
import { type Paper, papersOf } from '../parts/codes';
import { Heading } from '../parts/heading';
import { OneOfPapers, Papers } from '../parts/papers';
import { Scanned } from '../parts/scanned';
import { Unconfirmed } from '../parts/unconfirmed';
import { Origin, Verdict } from '../parts/verdict';
import { duration, t } from '../words';
import { type Judged, useVerdicts } from './judge';
import { deviceDate } from './known';
import type { Knowledge, Lists } from './lists';
import { Open } from './open';
import { go, HOLDER } from './place';

const JUDGE_AGAIN_MS = 60_000;
const BEGUN: Paper[] = []; // stands for a zone that lacks a line
const BY_THE_CLOCK = ['too_old', 'trust_too_old', 'head_from_future'];

/** Closing it then leads to the holder's list. */
function openAsMine(held: string): void {
  go({}, HOLDER, 'replaceState');
  go({ held });
}

function Answer({ code, result }: { code?: string; result: Judged }) {
  const { answer, status, attributes, record_type: type, not_confirmed: unconfirmed } = result;
  return (
    <section class={`result ${answer}`}>
      <Verdict result={result} of={answer}>
        {answer === 'verified' && <p>{t('site.genuine', { age: duration(status!.age_seconds) })}</p>}
        {BY_THE_CLOCK.includes(result.reason) && <p>{deviceDate()}</p>}
      </Verdict>
      {attributes && <Attributes type={type!} of={attributes} isDisclosure />}
      {unconfirmed && answer !== 'not_verified' && <Unconfirmed lines={unconfirmed} attributes={attributes} />}
      {status && <Origin result={result} />}
      <div class="choices">
        <button type="button" onClick={() => history.back()}>
          {t('check.next')}
        </button>
        {code && attributes && answer !== 'not_verified' && (
          <button type="button" class="quiet" onClick={() => openAsMine(code)}>
            {t('site.mine')}
          </button>
        )}
      </div>
    </section>
  );
}

function Waiting() {
  return (
    <section aria-busy>
      <Heading>{t('check.busy')}</Heading>
    </section>
  );
}

function Verdicts({ papers, lists }: { papers: Paper[]; lists?: Lists }) {
  const [at, setAt] = useState<number>();
  // An answer that stays on the screen ages.
  const [minutes, setMinutes] = useState(0);
  useEffect(() => {
    const timer = setInterval(() => setMinutes((before) => before + 1), JUDGE_AGAIN_MS);
    return () => clearInterval(timer);
  }, []);
  const verdicts = useVerdicts(papers.map(({ code }) => code ?? ''), lists, minutes);
  if (!verdicts) return <Waiting />;
  const judged = papers.map((paper, i) => ({ ...paper, result: paper.result ?? verdicts[i] }));
  if (judged.length === 1) return <Answer {...judged[0]} />;
  return at === undefined ? (
    <Papers papers={judged} onOpen={setAt}>
      <button type="button" onClick={() => history.back()}>
        {t('check.next')}
      </button>
    </Papers>
  ) : (
    <>
      <OneOfPapers papers={judged} at={at} onBack={() => setAt(undefined)} />
      <Answer {...judged[at]} />
    </>
  );
}

function Answers({ papers, knowledge }: { papers: Paper[]; knowledge: Knowledge }) {
  const [waits, setWaits] = useState(true);
  useEffect(() => void (knowledge.busy || setWaits(false)), [knowledge.busy, waits]);

  if (waits && knowledge.busy) return <Waiting />;
  if (papers === BEGUN) return <Heading>{t('check.title')}</Heading>;
  return <Verdicts papers={papers} lists={knowledge.lists} />;
}

export function Check({ papers, knowledge }: { papers?: Paper[]; knowledge: Knowledge }) {
  // A scan takes the place of the last answer, so that one step back is the start.
  const show = (found: Paper[]) => go({ papers: found }, location.hash, papers ? 'replaceState' : 'pushState');
  return (
    <>
      {papers ? (
        <Answers key={history.state} papers={papers} knowledge={knowledge} />
      ) : (
        <Open multiple onPapers={show}>
          <h1>{t('check.title')}</h1>
          <p>{t('check.how')}</p>
        </Open>
      )}
      <Scanned hidden awaitsLine={papers === BEGUN} onCode={(code) => show(papersOf([code]))} onLine={() => show(BEGUN)} />
    </>
  );
}
