// What the program's answer about a paper means to somebody who holds it (docs/specification/verdicts.md has all reasons).
import { OTHER_LAYOUT } from '../../../../verifier/src/scan';
import type { Json } from '../desk';
import { duration, hasWords, type Key, language, t, word } from '../words';

/** What the program would say of a picture without a code. */
export const UNREADABLE = { answer: 'unreadable', reason: 'malformed_presentation' };
/** The same of the small code of a certificate, which only leads to the public check page. */
export const ADDRESS_ONLY = { answer: 'unreadable', reason: 'address_only' };

/** The same of a file that cannot be read. `trouble` says why and what to do, in the page's language. */
export const unreadable = (trouble: string) => ({ answer: 'unreadable', reason: 'bad_file', trouble });
/** The same of a paper that got no verdict. */
export const unchecked = (trouble: string) => ({ answer: 'not_checked', reason: 'no_verdict', trouble });

// These mean the same here.
const SAME: Record<string, string> = {
  bad_head_signature: 'altered',
  bad_signature: 'altered',
  extra_hash: 'altered',
  missing_hash: 'altered',
  not_this_record: 'altered',
  unknown_attestation: 'altered',
  attestation_void: 'unknown_attestation',
  record_expired: 'expired',
  unknown_key: 'unknown_issuer',
  key_not_valid: 'unknown_issuer',
  trust_outdated: 'trust_too_old',
  voters_unknown: 'trust_too_old',
  rules_unknown: 'program_too_old',
  unknown_record_type: 'program_too_old',
};
// Here the result's `part` says more than its reason.
const BY_PART: Record<string, string> = {
  [OTHER_LAYOUT]: 'keyboard_layout',
  eVisa: 'is_evisa',
  'ICAO seal': 'is_icao_seal',
};

function reasonOf({ reason, part, seal, holder }: Json): string {
  if (seal?.kind === 'other') return reason === 'seal_not_checked' ? 'other_seal' : reason;
  if (seal?.signer && reason === 'status_unknown') return 'seal_status_unknown';
  if (holder && reason === 'passport_differs') return 'holder_differs';
  return BY_PART[part] ?? SAME[reason] ?? reason;
}

/** Whether the verdict's reason is about the passport, and not about the certificate or visa beside it. */
export const blamesPassport = ({ pair }: Json): boolean => pair?.at_fault === 'passport';

/** The verdict on the paper without the passport that is at fault. */
export const ofPaperAlone = (result: Json): Json =>
  blamesPassport(result) ? { ...result, answer: result.pair.paper_answer, reason: result.pair.paper_reason, part: '', pair: undefined } : result;

/** "The passport is suspended", for a passport beside another paper. */
export function passportHeadline({ pair, answer }: Json): string {
  const key = `pair.passport.${pair.passport_reason === 'visa_passport_expired' ? 'passport_expired' : pair.passport_reason}`;
  if (hasWords(key)) return t(key);
  return t(pair.at_fault === 'passport' && answer === 'not_verified' ? 'pair.passport.not_valid' : 'pair.passport.not_confirmed');
}

/** "The birth certificate is valid.", beside a passport that is at fault. */
export function paperSentence(result: Json): string {
  const own = ofPaperAlone(result);
  const key = `pair.valid.${result.seal ? 'visa' : result.record_type}`;
  if (own.answer === 'verified' && !own.validity && hasWords(key)) return t(key);
  // The headline for a visa that waits for its passport is an instruction, which the banner gives already.
  return own.reason === 'passport_needed' ? documentOf(result) : `${documentOf(result)}: ${headline(own)}`;
}

// The headline says all about these reasons of a passport.
const PLAIN_REASONS = ['revoked', 'suspended', 'passport_expired', 'visa_passport_expired'];
// The advice for these names the passport or its state.
const OWN_ADVICE = ['visa_passport_expired', 'chip_not_checked', 'offices_disagree'];

function nextForPassport({ reason, answer }: Json): string {
  if (answer === 'not_verified') return t('pair.next.refuse');
  const key = `${OWN_ADVICE.includes(reason) ? 'next' : 'pair.next'}.${reason}`;
  return t(hasWords(key) ? key : 'pair.next.inspect');
}

/** The ledger's status of a record. Only that of a paper which may be accepted is called valid. */
export function statusInWords(result: Json, status: string): string {
  const { answer, validity } = ofPaperAlone(result);
  return word('status', status === 'valid' && (answer !== 'verified' || validity === 'expired') ? 'not_revoked' : status);
}

/** The answer in a few words. With `--accept-expired`, green also says what the paper shows of its end. */
export function headline(result: Json): string {
  if (blamesPassport(result)) return passportHeadline(result);
  if (['expired', 'record_expired', 'passport_expired'].includes(result.reason)) return t('answer.expired');
  if (result.answer === 'verified') return word('answer', result.validity || 'verified');
  return word('answer', hasWords(`answer.${result.reason}`) ? result.reason : result.answer);
}

// A younger status is too old for another cause than its age.
const FRESH_SECONDS = 60;

/** Why it is not valid: a sentence, or nothing. */
export function why(result: Json): string {
  if (result.answer === 'verified') return '';
  if (blamesPassport(result) && PLAIN_REASONS.includes(result.reason)) return '';
  if (result.traveller_list) return t('travellers.is_list');
  if (result.trouble) return result.trouble;
  // Only a node can tell whether there is a successor.
  if (reasonOf(result) === 'revoked' && !result.revoked_at) return t('reason.revoked_or_replaced');
  if (result.reason === 'passport_needed' && !result.seal) return t('reason.holder_needed');
  // Beside a passport, `status` is the paper's.
  if (result.reason === 'too_old' && !blamesPassport(result) && result.status?.age_seconds >= FRESH_SECONDS) {
    return `${t('reason.too_old')} ${t('reason.status_age', { age: duration(result.status.age_seconds) })}`;
  }
  const key = ['reason', 'passport.means'].map((prefix) => `${prefix}.${reasonOf(result)}`).find(hasWords);
  // The other reasons are faults of a proof, which only its maker can tell apart.
  return key ? t(key) : language === 'en' && result.sentence ? result.sentence : t('reason.bad_proof');
}

/** What to do now. */
export function next(result: Json): string {
  if (result.traveller_list) return t('travellers.elsewhere', { page: t('menu.list') });
  if (result.trouble) return '';
  if (blamesPassport(result)) return nextForPassport(result);
  if (result.successor && result.successor.status !== 'valid') return t(`next.successor_${result.successor.status}` as Key);
  const died = result.answer === 'verified' && result.record_type === 'death';
  const key = `next.${died ? 'death' : result.answer === 'verified' && result.holder_signed ? 'wallet' : reasonOf(result)}`;
  if (hasWords(key)) return t(key);
  // A visa comes with a passport, so "this paper" could mean either.
  const isRedVisa = result.answer === 'not_verified' && ['visa', 'evisa'].includes(result.seal?.kind);
  return isRedVisa ? t('pair.next.refuse_visa') : word('next', result.answer);
}

/** "Death certificate"; nothing if that is not known. */
export function documentOf({ record_type: type, attributes, seal }: Json): string {
  if (['visa', 'emergency'].includes(seal?.kind)) return word('seal.kind', seal.kind);
  if (type === 'travel_document' && String(attributes?.document_code).startsWith('V')) return t('passport.kind.visa');
  return type ? word(hasWords(`document.${type}`) ? 'document' : 'type', type) : '';
}

/** "eVisa EV1001". Only its number tells a visa from the one that replaces it. */
export const numberedDocumentOf = (result: Json): string => [documentOf(result), result.seal?.document?.document_number].filter(Boolean).join(' ');
