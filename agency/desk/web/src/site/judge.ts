// From what a visitor has opened to the verifier's verdict.
import { useEffect, useMemo, useState } from 'preact/hooks';
import { present, readHolding, type Result, SymbolonError, verify } from '../../../../verifier/src/index';
import { unchecked } from '../parts/answer';
import { isHoldersFile } from '../parts/show_part';
import { withAbsentGivenNames } from '../parts/whole_name';
import { t } from '../words';
import type { Lists } from './lists';
import { loadSegment } from './segments';
import { settings } from './settings';

export type Judged = Partial<Result> & Pick<Result, 'answer' | 'reason'> & { lacks?: string };

/** A holder's credential file is checked as a code that shows all of it. */
function asPresentation(text: string): string {
  if (!isHoldersFile(text)) return text;
  try {
    const { attributes } = readHolding(text);
    return present(text, withAbsentGivenNames(Object.keys(attributes), attributes)).line;
  } catch {
    return text; // the verifier says what it is
  }
}

/** Without lists, nothing is valid: a fresh code could be revoked. */
function judge(text: string, lists?: Lists): Judged {
  if (!lists) return { answer: 'not_checked', reason: 'no_lists' };
  const { trust, snapshot } = lists;
  try {
    return verify(asPresentation(text), { trust, snapshot, now: Date.now(), maxAgeSeconds: settings.max_age_seconds, acceptExpired: settings.accept_expired });
  } catch (error) {
    if (!(error instanceof SymbolonError && error.segmentFile)) throw error;
    return { ...(unchecked(t('site.no_segment')) as Judged), lacks: error.segmentFile };
  }
}

/** The verdicts on these texts, or nothing while their segments are loaded. They are judged anew when `round` changes. */
export function useVerdicts(texts: string[], lists?: Lists, round: number = 0): Judged[] | undefined {
  const judgeAll = (): Judged[] => texts.map((text) => judge(text, lists));
  const first = useMemo(judgeAll, [JSON.stringify(texts), lists, round]);
  const lacking = [...new Set(first.flatMap(({ lacks }) => lacks ?? []))];
  const [second, setSecond] = useState<{ after: Judged[]; verdicts: Judged[] }>();
  useEffect(() => {
    if (!lists || lacking.length === 0) return;
    let isWanted = true;
    void Promise.all(lacking.map((name) => loadSegment(lists.snapshot, name))).then(() => isWanted && setSecond({ after: first, verdicts: judgeAll() }));
    return () => void (isWanted = false);
  }, [first]);
  if (lacking.length === 0) return first;
  return second?.after === first ? second.verdicts : undefined;
}
