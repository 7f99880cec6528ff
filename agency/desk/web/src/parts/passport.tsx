import type { ComponentChildren } from 'preact';
import type { Json } from '../desk';
import { day, hasWords, type Key, number, readableName, t, time, word } from '../words';
import { agencyName } from './agencies';
import { headline, next, statusInWords, why } from './answer';
import { useCountryOf } from './attributes';
import { labelOf } from './catalogue';
import { Heading } from './heading';
import { NextPerson, statusWithAge } from './verdict';

export interface Zone {
  kind: 'passport' | 'card' | 'visa';
  issuing_state: string;
  document_number: string;
  family_name: string;
  given_name: string;
  nationality: string;
  birth_date: string;
  sex: string;
  expiry_date: string;
}

/** What `verify` has found about a machine-readable zone (docs/guides/passports.md). */
export interface Passport {
  outcome: string;
  why: string;
  detail: string;
  zone_matches: boolean;
  expired: boolean;
  kind_unknown?: boolean;
  office: string;
  other_purposes?: string[];
  left_today?: number;
  records?: { issuer: string; office: number; attestation_number: number; status: string }[];
  zone: Zone;
}

const FEW_LEFT = 50; // queries: then it is worth a line

/** Why the state's office has not confirmed a passport: a sentence, or nothing. */
export function whyOfOffice({ why: cause, office }: Passport): string {
  const key = `passport.why.${cause}`;
  return hasWords(key) ? t(key, { office: agencyName(office) }) : '';
}

/** A chip, or a doubt about the issuer, has a reason of its own. */
function wordsOf(result: Json, passport: Passport): { heading: string; says: string[]; step: string } {
  const key = `passport.${result.reason as string}`;
  if (!hasWords(key)) return { heading: headline(result), says: [why(result)], step: next(result) };
  const isRed = result.answer === 'not_verified';
  const says = [
    isRed ? t(passport.zone_matches ? 'passport.by_zone' : 'passport.by_number') : word('passport.means', result.verified && passport.expired ? 'passport_expired' : result.reason),
    whyOfOffice(passport),
  ];
  const amber = result.reason === 'number_only' ? 'passport.next.number' : 'passport.next.amber';
  const step = isRed ? 'passport.next.red' : result.answer === 'verified' ? 'passport.next.green' : amber;
  return { heading: t(result.verified && passport.expired ? 'answer.expired' : key), says, step: t(step) };
}

export function Line({ label, children }: { label: string; children: ComponentChildren }) {
  return (
    <div>
      <dt>{label}</dt>
      <dd dir="auto">{children || '—'}</dd>
    </div>
  );
}

const NO_EXPIRY = '2099-12-31';
export const expiryOf = (zone: Zone) => (zone.expiry_date === NO_EXPIRY ? t('passport.no_expiry') : day(zone.expiry_date));

export function ZoneLines({ zone, source }: { zone: Zone; source: Key }) {
  const nationality = useCountryOf(zone.nationality);
  return (
    <div class="attributes">
      <p class="whose">{t(source)}</p>
      <dl>
        <Line label={labelOf(zone.given_name ? 'family_name' : 'name')}>{readableName(zone.family_name)}</Line>
        {zone.given_name && <Line label={labelOf('given_name')}>{readableName(zone.given_name)}</Line>}
        <Line label={labelOf('birth_date')}>{day(zone.birth_date)}</Line>
        <Line label={labelOf('sex')}>{word('value', zone.sex)}</Line>
        <Line label={labelOf('nationality')}>{nationality || zone.nationality}</Line>
        <Line label={labelOf('document_number')}>{zone.document_number}</Line>
        <Line label={labelOf('expiry_date')}>{expiryOf(zone)}</Line>
      </dl>
    </div>
  );
}

interface Props {
  result: Json;
  /** The officer says that another purpose is the true one. */
  onPurpose: (purpose: string) => void;
  onNext: () => void;
  /** These buttons follow "Next person". */
  offers?: ComponentChildren;
  portrait?: ComponentChildren;
  children?: ComponentChildren;
}

export function PassportResult({ result, onPurpose, onNext, offers, portrait, children }: Props) {
  const passport = result.passport as Passport;
  const { zone, office, left_today: left } = passport;
  const state = useCountryOf(zone.issuing_state);
  const { heading, says, step } = wordsOf(result, passport);
  const isSigned = result.chip?.reason === 'accepted';
  return (
    <section class={`result ${result.answer as string}`} aria-live="assertive">
      <div class="verdict">
        <Heading of={result}>{heading}</Heading>
        <p class="document">
          {t(`passport.kind.${zone.kind}`)} · {state || zone.issuing_state}
        </p>
        {says.filter(Boolean).map((sentence) => (
          <p key={sentence}>{sentence}</p>
        ))}
        {passport.kind_unknown && <p>{t('passport.kind_unknown')}</p>}
        {passport.expired && <p>{t('passport.expired_on', { day: day(zone.expiry_date) })}</p>}
        {!zone.expiry_date && result.answer === 'verified' && <p><strong>{t('answer.expiry_not_disclosed')}</strong></p>}
        {isSigned && <p>{t('chip.signed')}</p>}
        {result.chip && ![result.reason, 'accepted'].includes(result.chip.reason) && <p>{why({ reason: result.chip.reason })}</p>}
        {result.answer === 'verified' && <p>{t(result.chip?.picture ? 'passport.beyond_chip' : 'passport.not_confirmed')}</p>}
        <p class="next">{step}</p>
      </div>
      {passport.other_purposes && (
        <div class="choices">
          {passport.other_purposes.map((purpose) => (
            <button key={purpose} type="button" class="quiet" onClick={() => onPurpose(purpose)}>
              {t('passport.ask_for', { purpose: word('purpose', purpose) })}
            </button>
          ))}
        </div>
      )}
      <NextPerson onNext={onNext}>{offers}</NextPerson>
      {portrait}
      <ZoneLines zone={zone} source={passport.zone_matches ? 'passport.confirmed' : isSigned ? 'passport.as_signed' : 'passport.as_read'} />
      {office && (
        <dl class="origin">
          <Line label={t('passport.office')}>{result.issuer_name ?? agencyName(office)}</Line>
          {result.attestation_number != null && !passport.records && <Line label={t('attestation')}>{String(result.attestation_number)}</Line>}
          {passport.records?.map((one) => (
            <Line key={one.attestation_number} label={`${t('attestation')} ${one.attestation_number}`}>
              {statusInWords(result, one.status)} · {agencyName(one.issuer)} · {t('passport.office')} {one.office}
            </Line>
          ))}
          {result.status && !result.revoked_at && !passport.records && <Line label={t('status')}>{statusWithAge(result)}</Line>}
          {result.revoked_at && <Line label={t('status.revoked')}>{time(result.revoked_at)}</Line>}
          {left !== undefined && left < FEW_LEFT && <Line label={t('passport.left')}>{number(left)}</Line>}
        </dl>
      )}
      {children}
    </section>
  );
}
