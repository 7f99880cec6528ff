import { t, word } from '../words';

/** Why something is done, for the office's log. */
export interface Why {
  ground?: string;
  reason?: string;
}

// As in office/model/act.h.
const GROUNDS = ['error', 'duplicate', 'fraud', 'lost', 'court_order', 'holder_request', 'retention', 'death', 'cessation'];
export const MOST_CHARACTERS = 600; // 2,000 bytes in every script

/** Why a record is suspended: for a clerk's ground, or for another cause. */
export function causeName(text: string): string {
  const [cause, reference] = text.split('\n');
  return word(GROUNDS.includes(cause) ? 'ground' : 'cause', cause) + (reference ? ` (\u2068${sourceName(reference)}\u2069)` : '');
}
export const causeNames = (causes: string[]) => causes.map(causeName).join(' · ');

/** Translates the parts of a source's name, or of a cause's reference, that the program has made up. */
export const sourceName = (source: string) =>
  source
    .replace('unnamed mapping ', '#')
    .replace(/^[a-z ]+ (register|list) ([0-9a-f]{8})\b/, (_, kind: 'register' | 'list', id) => t(`cause.unnamed_${kind}`, { id }))
    .replace(/\(for duplicate \d+\)$/, `(${t('cause.of_duplicate')})`)
    .replace(/\(provisional\)$/, `(${t('cause.provisional')})`)
    .replace(/^replaced by a newer document$/, t('cause.replaced'));

export function AskWhy({ why, onChange }: { why: Why; onChange: (why: Why) => void }) {
  return (
    <div class="stack">
      <label for="ground">{t('log.ground')}</label>
      <select id="ground" value={why.ground ?? ''} onChange={(e) => onChange({ ...why, ground: e.currentTarget.value })}>
        <option value="">—</option>
        {GROUNDS.map((ground) => (
          <option key={ground} value={ground}>
            {word('ground', ground)}
          </option>
        ))}
      </select>
      <label for="reason">{t('log.reason')}</label>
      <textarea
        id="reason"
        rows={2}
        maxLength={MOST_CHARACTERS}
        dir="auto"
        aria-describedby="reason-hint"
        value={why.reason ?? ''}
        onInput={(e) => onChange({ ...why, reason: e.currentTarget.value })}
      />
      <p id="reason-hint" class="hint">
        {t('log.reason_hint')}
      </p>
    </div>
  );
}

export function SayWhy({ ground, reason }: Why) {
  return (
    <>
      {ground && (
        <p>
          <span class="hint">{t('log.ground')}:</span> {word('ground', ground)}
        </p>
      )}
      {reason && (
        <p>
          <span class="hint">{t('log.reason')}:</span> <bdi>{reason}</bdi>
        </p>
      )}
    </>
  );
}
