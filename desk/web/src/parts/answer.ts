// What the program's answer about a paper means to somebody who holds it (docs/verdicts.md has all reasons).
import type { Json } from '../desk';
import { hasWords, t, word } from '../words';

/** What the program would say of a picture without a code. */
export const UNREADABLE = { answer: 'unreadable', reason: 'malformed_presentation' };
/** The same of the small code of a certificate, which only leads to the public check page. */
export const ADDRESS_ONLY = { answer: 'unreadable', reason: 'address_only' };

// These mean the same here.
const SAME: Record<string, string> = {
  bad_head_signature: 'altered',
  bad_signature: 'altered',
  extra_hash: 'altered',
  missing_hash: 'altered',
  not_this_record: 'altered',
  attestation_void: 'unknown_attestation',
  trust_outdated: 'trust_too_old',
  voters_unknown: 'trust_too_old',
  rules_unknown: 'program_too_old',
  unknown_record_type: 'program_too_old',
};
const reasonOf = ({ reason }: Json): string => SAME[reason] ?? reason;

/** Why it is not valid: a sentence, or nothing. */
export function why(result: Json): string {
  if (result.answer === 'verified') return '';
  if (result.traveller_list) return t('travellers.is_list');
  const key = `reason.${reasonOf(result)}`;
  return hasWords(key) ? t(key) : result.sentence;
}

/** What to do now. */
export function next(result: Json): string {
  if (result.traveller_list) return t('travellers.elsewhere', { page: t('menu.list') });
  const died = result.answer === 'verified' && result.record_type === 'death';
  const key = `next.${died ? 'death' : reasonOf(result)}`;
  return hasWords(key) ? t(key) : word('next', result.answer);
}

/** "Death certificate"; nothing if that is not known. */
export function documentOf({ record_type: type }: Json): string {
  return type ? word(hasWords(`document.${type}`) ? 'document' : 'type', type) : '';
}
