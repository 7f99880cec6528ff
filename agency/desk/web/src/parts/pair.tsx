// What a banner says of the passport that came with a certificate or a visa, beyond its headline.
import type { Json } from '../desk';
import { day, t } from '../words';
import { blamesPassport, passportHeadline } from './answer';
import { whyOfOffice } from './passport';

export function PassportSentences({ result }: { result: Json }) {
  const { pair, answer } = result;
  const { passport, passport_reason: ofState } = result.seal ?? result.holder ?? {};
  if (!pair || !passport) return null;
  const reason: string = pair.passport_reason;
  const hasExpired = reason.endsWith('passport_expired') || result.holder?.passport_expired;
  const hasOtherFault = !['accepted', 'unchecked'].includes(reason) && !reason.endsWith('passport_expired');
  const sentences = [
    reason === 'accepted' && t('seal.passport_valid'),
    hasOtherFault && !blamesPassport(result) && passportHeadline(result),
    hasOtherFault && pair.passport && whyOfOffice(pair.passport),
    [reason, ofState].includes('unchecked') && answer !== 'not_verified' && t('seal.passport_unchecked'),
    hasExpired && t('holder.passport_expired', { day: day(passport.expiry_date) }),
  ];
  return <>{sentences.map((sentence) => (sentence ? <p key={sentence}>{sentence}</p> : null))}</>;
}
