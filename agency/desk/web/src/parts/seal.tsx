// The answer about the seal of a visa or an emergency document (docs/guides/visas.md).
import type { Json } from '../desk';
import { day, lengthOf, number, t, word } from '../words';
import { useCountryOf } from './attributes';
import { labelOf } from './catalogue';
import { ChooseCertificates } from './chip';
import { Line, ZoneLines } from './passport';
import { Origin, Verdict } from './verdict';

/** What `verify` compares a seal with. */
export interface SealOptions {
  zones?: string;
  check_passport?: boolean;
}

/** Whether this result still lacks such a zone. Any other zone begins a new check. */
export function awaitsZone({ seal, answer }: Json, text: string): boolean {
  if (!seal?.genuine || answer === 'not_verified') return false;
  if (seal.terms && !/^\s*V/i.test(text)) return !seal.passport;
  return seal.kind !== 'evisa' && !seal.printed_zone_compared;
}

function stayInWords({ kind, years, months, days }: Json): string {
  if (kind !== 'period') return word('seal.stay', kind);
  const parts = Object.entries<number>({ year: years, month: months, day: days }).filter(([, count]) => count > 0);
  return parts.map(([unit, count]) => lengthOf(count, unit)).join(' ');
}

function Terms({ of: { terms } }: { of: Json }) {
  return (
    <>
      <Line label={labelOf('passport_number')}>{`${terms.passport_state} ${terms.passport_number}`}</Line>
      <Line label={labelOf('valid_from')}>{terms.valid_from ? day(terms.valid_from) : t('seal.no_first_day')}</Line>
      <Line label={labelOf('entries')}>
        {terms.entries === 0 ? t('value.entries.multiple') : terms.entries && t('seal.entries', { count: number(terms.entries) })}
      </Line>
      <Line label={t('seal.stay')}>{stayInWords(terms.stay)}</Line>
    </>
  );
}

function SealFindings({ of: seal }: { of: Json }) {
  return (
    <>
      <ZoneLines zone={seal.document} source="seal.says" />
      <div class="attributes">
        <dl>
          {seal.terms && <Terms of={seal} />}
          {seal.signer && <Line label={t('seal.printed_zone')}>{t(seal.printed_zone_compared ? 'yes' : 'no')}</Line>}
          {seal.signer && <Line label={t('chip.revocation')}>{word('chip.revocation', seal.revocation.state)}</Line>}
        </dl>
      </div>
    </>
  );
}

interface Props {
  result: Json;
  agency: string;
  onAgain: (more?: SealOptions) => void;
  onNext: () => void;
}

export function SealResult({ result, agency, onAgain, onNext }: Props) {
  const { seal, answer } = result;
  const state: string = seal.document?.issuing_state ?? seal.header?.state ?? '';
  const country = useCountryOf(state) || state;
  const hasPassport = seal.passport && answer !== 'not_verified';
  const isForElsewhere = seal.kind === 'evisa' && seal.genuine && !agency.startsWith(state);
  return (
    <section class={`result ${answer}`} aria-live="assertive">
      <Verdict result={result} of={result}>
        {!result.issuer && country && <p>{`${labelOf('issuing_state')}: ${country}`}</p>}
        {isForElsewhere && <p class="document">{t('seal.only_for', { state: country })}</p>}
        {seal.differences?.length > 0 && <p>{`${t('seal.differences')}: ${seal.differences.map(labelOf).join(t('register.comma'))}`}</p>}
        {hasPassport && <p>{t(seal.passport_reason === 'accepted' ? 'seal.passport_valid' : 'seal.passport_unchecked')}</p>}
        {result.offline && <p>{t('check.offline')}</p>}
      </Verdict>
      <div class="choices">
        <button type="button" onClick={onNext}>
          {t('check.next')}
        </button>
        {hasPassport && seal.passport_reason === 'unchecked' && (
          <button type="button" class="quiet" onClick={() => onAgain({ check_passport: true })}>
            {t('seal.check_passport')}
          </button>
        )}
        {seal.signer && seal.kind !== 'other' && <ChooseCertificates onChosen={() => onAgain()} />}
      </div>
      {seal.genuine && <SealFindings of={seal} />}
      {result.issuer && <Origin result={result} />}
      {seal.passport && seal.differences.length > 0 && <ZoneLines zone={seal.passport} source="seal.passport_says" />}
    </section>
  );
}
