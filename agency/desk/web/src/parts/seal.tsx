// The answer about the seal of a visa or an emergency document (docs/guides/visas.md).
import type { ComponentChildren } from 'preact';
import type { Json } from '../desk';
import { day, lengthOf, number, t, word } from '../words';
import { useCountryOf } from './attributes';
import { VisaBesidePassport } from './beside_passport';
import { labelOf } from './catalogue';
import { ChooseCertificates } from './chip';
import { PassportSentences } from './pair';
import { expiryOf, Line, ZoneLines } from './passport';
import { NextPerson, Origin, Verdict } from './verdict';

function stayInWords({ kind, years, months, days }: Json): string {
  if (kind !== 'period') return word('seal.stay', kind);
  const parts = Object.entries<number>({ year: years, month: months, day: days }).filter(([, count]) => count > 0);
  return parts.map(([unit, count]) => lengthOf(count, unit)).join(' ');
}

function Terms({ of: { terms, passport, document }, withCategory }: { of: Json; withCategory: boolean }) {
  return (
    <>
      {passport ? (
        <Line label={labelOf('visa_number')}>{document.document_number}</Line>
      ) : (
        <Line label={labelOf('passport_number')}>{`${terms.passport_state} ${terms.passport_number}`}</Line>
      )}
      {withCategory && terms.category && <Line label={labelOf('category')}>{terms.category}</Line>}
      <Line label={labelOf('valid_from')}>{terms.valid_from ? day(terms.valid_from) : t('seal.no_first_day')}</Line>
      {passport && <Line label={labelOf('expiry_date')}>{expiryOf(document)}</Line>}
      <Line label={labelOf('entries')}>
        {terms.entries === 0 ? t('value.entries.multiple') : terms.entries && t('seal.entries', { count: number(terms.entries) })}
      </Line>
      <Line label={t('seal.stay')}>{stayInWords(terms.stay)}</Line>
    </>
  );
}

function SealFindings({ result }: { result: Json }) {
  const { seal } = result;
  return (
    <>
      {seal.passport ? <VisaBesidePassport result={result} /> : <ZoneLines zone={seal.document} source="seal.says" />}
      <div class="attributes">
        {seal.passport && <p class="whose">{t('seal.says')}</p>}
        <dl>
          {seal.terms && <Terms of={seal} withCategory={result.answer === 'not_verified'} />}
          {seal.signer && <Line label={t('seal.printed_zone')}>{t(seal.printed_zone_compared ? 'yes' : 'no')}</Line>}
        </dl>
      </div>
    </>
  );
}

/** Once a seal is known to be genuine, the states' certificates can only tell whether its signer is revoked. */
function Signer({ of: seal, onChosen }: { of: Json; onChosen: () => void }) {
  if (!seal.genuine) return <ChooseCertificates onChosen={onChosen} />;
  return (
    <div class="folds">
      <details>
        <summary>
          {t('chip.revocation')} {word('chip.revocation', seal.revocation.state)}
        </summary>
        <ChooseCertificates onChosen={onChosen} />
      </details>
    </div>
  );
}

/** Offers to check a visa for the state that has issued it, as a carrier or an agency of no state must. */
export function OfferDestination({ result, onChoose }: { result: Json; onChoose: (state: string) => void }) {
  const state: string = (result.seal?.document ?? result.passport?.zone)?.issuing_state ?? result.issuer?.split('-')[0] ?? '';
  const country = useCountryOf(state) || state;
  if (result.reason !== 'other_destination' || !state) return null;
  return (
    <button type="button" class="quiet" onClick={() => onChoose(state)}>
      {t('seal.check_for', { state: country })}
    </button>
  );
}

interface Props {
  result: Json;
  onAgain: () => void;
  onNext: () => void;
  /** These buttons follow "Next person". */
  children?: ComponentChildren;
}

export function SealResult({ result, onAgain, onNext, children }: Props) {
  const { seal, answer } = result;
  const state: string = seal.document?.issuing_state ?? seal.header?.state ?? '';
  const country = useCountryOf(state) || state;
  // A red banner leaves out what the visa would have allowed.
  const isRed = answer === 'not_verified';
  return (
    <section class={`result ${answer}`} aria-live="assertive">
      <Verdict result={result} of={result} ofPassport={<PassportSentences result={result} />}>
        {!result.issuer && country && <p>{`${labelOf('issuing_state')}: ${country}`}</p>}
        {!isRed && seal.kind === 'evisa' && <p class="document">{t('seal.only_for', { state: country })}</p>}
        {!isRed && seal.terms?.category && (
          <p class="document">
            {labelOf('category')}: <bdi>{seal.terms.category}</bdi>
          </p>
        )}
        {seal.differences?.length > 0 && <p>{`${t('seal.differences')}: ${seal.differences.map(labelOf).join(t('register.comma'))}`}</p>}
        {result.offline && <p>{t('check.offline')}</p>}
      </Verdict>
      <NextPerson onNext={onNext}>{children}</NextPerson>
      {seal.genuine && <SealFindings result={result} />}
      {seal.signer && seal.kind !== 'other' && <Signer of={seal} onChosen={onAgain} />}
      {result.issuer && <Origin result={result} />}
    </section>
  );
}
