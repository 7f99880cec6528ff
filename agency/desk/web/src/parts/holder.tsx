// A certificate beside its holder's passport (docs/guides/certificates.md).
import type { Json } from '../desk';
import { t } from '../words';
import { blamesPassport, why } from './answer';
import { CertificateBesidePassport } from './beside_passport';
import { labelOf, whose } from './catalogue';
import type { Checked } from './check_codes';
import type { PassportOptions } from './seal';

/** Whether this is a genuine certificate that no passport or chip has been compared with. */
const lacksPassport = ({ attributes, answer, seal, passport, chip, holder }: Json) =>
  Boolean(attributes) && answer !== 'not_verified' && !seal && !passport && !chip && !holder?.passport;

/** Whether passports are compared with this certificate. Once the officer has asked for that, it holds until the next paper. */
export const isComparing = ({ result, withPassport }: Checked) => Boolean(withPassport?.compare_holder && result.attributes) && !result.seal;

const awaitsHolder = (checked: Checked) => isComparing(checked) && lacksPassport(checked.result);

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

interface Props {
  checked: Checked;
  onAgain: (more: PassportOptions) => void;
}

/** Asks for the passport, and then shows it beside the certificate. */
export function HolderStep({ checked }: { checked: Checked }) {
  const { holder, attributes } = checked.result;
  if (holder?.passport && attributes) return <CertificateBesidePassport result={checked.result} />;
  if (!awaitsHolder(checked)) return null;
  return (
    <p class="notice" role="status">
      {t('next.passport_needed')}
    </p>
  );
}

/** The next thing that can be done with the holder's passport: to compare it, and then to check it. */
export function OfferPassport({ checked, onAgain }: Props) {
  const { holder, answer } = checked.result;
  if (answer !== 'not_verified' && holder?.passport_reason === 'unchecked') {
    return (
      <button type="button" class="quiet" onClick={() => onAgain({ check_passport: true })}>
        {t('seal.check_passport')}
      </button>
    );
  }
  if (!lacksPassport(checked.result) || awaitsHolder(checked)) return null;
  return (
    <button type="button" class="quiet" onClick={() => onAgain({ compare_holder: true })}>
      {t('holder.compare')}
    </button>
  );
}
