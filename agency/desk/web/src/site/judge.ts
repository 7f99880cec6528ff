// From what a visitor has opened to the verifier's verdict.
import { present, readHolding, type Result, verify } from '../../../../verifier/src/index';
import type { Lists } from './lists';
import { settings } from './settings';

export type Judged = Partial<Result> & Pick<Result, 'answer' | 'reason'>;

/** A holder's credential file is checked as a code that shows all of it. */
function asPresentation(text: string): string {
  try {
    return text.trimStart().startsWith('{') ? present(text, Object.keys(readHolding(text).attributes)).line : text;
  } catch {
    return text; // the verifier says what it is
  }
}

/** Without lists, nothing is valid: a fresh code could be revoked. */
export function judge(text: string, lists?: Lists): Judged {
  if (!lists) return { answer: 'not_checked', reason: 'no_lists' };
  const { trust, snapshot } = lists;
  return verify(asPresentation(text), { trust, snapshot, now: Date.now(), maxAgeSeconds: settings.max_age_seconds, acceptExpired: settings.accept_expired });
}
