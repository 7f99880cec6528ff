// The answer about the seal of a visa or an emergency document (docs/guides/visas.md).
import type { Json } from '../desk';
import { day, lengthOf, number, t, word } from '../words';
import { useCountryOf } from './attributes';
import { VisaBesidePassport } from './beside_passport';
import { labelOf } from './catalogue';
import { ChooseCertificates } from './chip';
import { PassportSentences } from './pair';
import { expiryOf, Line, ZoneLines } from './passport';
import { NextPerson, Origin, Verdict } from './verdict';

/** What `verify` compares a seal or a certificate with. */
export interface PassportOptions {
  zones?: string;
  check_passport?: boolean;
  compare_holder?: boolean;
}

const VISA_FOR = 'visa_for';
/** The state that must have issued an eVisa, if the officer has chosen one in this browser. */
export const visaFor = () => localStorage.getItem(VISA_FOR) ?? '';
export const isEvisa = (code: string) => code.includes('"symbolon.visa"');

function OwnVisasOnly({ state, onChange }: { state: string; onChange: () => void }) {
  const country = useCountryOf(state) || state;
  const choose = (isOn: boolean) => (localStorage.setItem(VISA_FOR, isOn ? state : ''), onChange());
  return (
    <div class="ticks bare own-visas">
      <label>
        <input type="checkbox" checked={visaFor() !== ''} onChange={(event) => choose(event.currentTarget.checked)} />
        <span>{t('seal.own_only', { state: country })}</span>
      </label>
    </div>
  );
}

/** Whether this result still lacks such a zone. Any other zone begins a new check. */
export function awaitsZone({ seal, answer }: Json, text: string, given?: PassportOptions): boolean {
  // A red visa takes its passport too, whose green would otherwise replace it at once.
  if (answer === 'not_verified') return ['visa', 'evisa'].includes(seal?.kind) && (seal.genuine ? !seal.passport : !given?.zones);
  if (!seal?.genuine) return false;
  if (seal.terms && !/^\s*V/i.test(text)) return !seal.passport;
  return seal.kind !== 'evisa' && !seal.printed_zone_compared;
}

function stayInWords({ kind, years, months, days }: Json): string {
  if (kind !== 'period') return word('seal.stay', kind);
  const parts = Object.entries<number>({ year: years, month: months, day: days }).filter(([, count]) => count > 0);
  return parts.map(([unit, count]) => lengthOf(count, unit)).join(' ');
}

function Terms({ of: { terms, passport, document } }: { of: Json }) {
  return (
    <>
      {passport ? (
        <Line label={labelOf('visa_number')}>{document.document_number}</Line>
      ) : (
        <Line label={labelOf('passport_number')}>{`${terms.passport_state} ${terms.passport_number}`}</Line>
      )}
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
          {seal.terms && <Terms of={seal} />}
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

interface Props {
  result: Json;
  onAgain: (more?: PassportOptions) => void;
  onNext: () => void;
}

export function SealResult({ result, onAgain, onNext }: Props) {
  const { seal, answer } = result;
  const state: string = seal.document?.issuing_state ?? seal.header?.state ?? '';
  const country = useCountryOf(state) || state;
  const hasPassport = seal.passport && answer !== 'not_verified';
  return (
    <section class={`result ${answer}`} aria-live="assertive">
      <Verdict result={result} of={result} ofPassport={<PassportSentences result={result} />}>
        {!result.issuer && country && <p>{`${labelOf('issuing_state')}: ${country}`}</p>}
        {seal.kind === 'evisa' && <p class="document">{t('seal.only_for', { state: country })}</p>}
        {seal.terms?.category && (
          <p class="document">
            {labelOf('category')}: <bdi>{seal.terms.category}</bdi>
          </p>
        )}
        {seal.differences?.length > 0 && <p>{`${t('seal.differences')}: ${seal.differences.map(labelOf).join(t('register.comma'))}`}</p>}
        {result.offline && <p>{t('check.offline')}</p>}
      </Verdict>
      <NextPerson onNext={onNext}>
        {hasPassport && seal.passport_reason === 'unchecked' && (
          <button type="button" class="quiet" onClick={() => onAgain({ check_passport: true })}>
            {t('seal.check_passport')}
          </button>
        )}
      </NextPerson>
      {seal.not_for && <OwnVisasOnly state={seal.not_for} onChange={() => onAgain()} />}
      {seal.genuine && <SealFindings result={result} />}
      {seal.signer && seal.kind !== 'other' && <Signer of={seal} onChosen={() => onAgain()} />}
      {result.issuer && <Origin result={result} />}
    </section>
  );
}
