// A certificate beside its holder's passport (docs/guides/certificates.md).
import type { Json } from '../desk';
import { t } from '../words';
import { blamesPassport, why } from './answer';
import { CertificateBesidePassport } from './beside_passport';
import { labelOf, whose } from './catalogue';
import type { Checked } from './check_codes';

/** Whether this is a genuine certificate that no passport or chip has been compared with. */
const lacksPassport = ({ attributes, answer, seal, passport, chip, holder }: Json) =>
  Boolean(attributes) && answer !== 'not_verified' && !seal && !passport && !chip && !holder?.passport;

const awaitsHolder = ({ comparesHolder, result }: Checked) => Boolean(comparesHolder) && lacksPassport(result);

/** Whether the officer has read the holder's passport, or is about to. */
export const hasHolderStep = (checked: Checked) => Boolean(checked.result.holder?.passport) || awaitsHolder(checked);

/** The name of the party to a marriage who was compared. */
function partyOf({ holder, attributes }: Json): string {
  const own = Object.entries<string>(attributes).filter(([name]) => name.startsWith(`${holder.party}_`));
  return whose(Object.fromEntries(own.map(([name, value]) => [name.slice(holder.party.length + 1), value])));
}

/** The sentences for the banner. A doubt that the verdict's own reason does not name is said here. */
export function HolderSentences({ result }: { result: Json }) {
  const { holder } = result;
  const listed = (label: string, lines?: string[]) => lines?.length && `${label}: ${lines.map(labelOf).join(t('register.comma'))}`;
  const sentences = [
    holder.matches && t('holder.matches'),
    holder.party && partyOf(result) && t('holder.party', { name: partyOf(result) }),
    listed(t('seal.differences'), holder.differences),
    !holder.matches && listed(t('holder.not_disclosed'), holder.not_disclosed),
    !blamesPassport(result) && ![result.reason, 'accepted'].includes(holder.record_reason) && why({ reason: holder.record_reason }),
    result.chip?.reason === 'accepted' && !result.chip.attributes && t('chip.signed'),
  ];
  return <>{sentences.map((sentence) => sentence ? <p key={sentence}>{sentence}</p> : null)}</>;
}

/** Asks for the passport, unless the banner does, and then shows it beside the certificate. */
export function HolderStep({ checked }: { checked: Checked }) {
  const { holder, attributes, reason } = checked.result;
  if (holder?.passport && attributes) return <CertificateBesidePassport result={checked.result} />;
  if (!awaitsHolder(checked) || reason === 'passport_needed') return null;
  return (
    <p class="notice" role="status">
      {t('next.passport_needed')}
    </p>
  );
}

export function OfferPassport({ checked, onCompare }: { checked: Checked; onCompare: () => void }) {
  if (!lacksPassport(checked.result) || awaitsHolder(checked)) return null;
  return (
    <button type="button" class="quiet" onClick={onCompare}>
      {t('holder.compare')}
    </button>
  );
}
