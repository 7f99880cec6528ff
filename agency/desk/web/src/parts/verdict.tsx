// The answer about a paper, as the desk and the public page show it. `result` is that of `symbolon --json verify`.
import type { ComponentChildren } from 'preact';
import type { Json } from '../desk';
import { duration, type Key, t, time } from '../words';
import { documentOf, headline, next, why } from './answer';
import { useCountryOf } from './attributes';
import { Heading } from './heading';

function Issuer({ id, name }: { id: string; name: string }) {
  const country = useCountryOf(id);
  return (
    <p class="document issuer">
      {t('issuer')}: <bdi>{name}</bdi>
      {country && <span class="dot"> ·</span>} {country}
    </p>
  );
}

/** The coloured banner. It takes the focus when `of` changes. `children` say more about what was checked. */
export function Verdict({ result, of, children }: { result: Json; of: unknown; children?: ComponentChildren }) {
  return (
    <div class="verdict">
      <Heading of={of}>{headline(result)}</Heading>
      {documentOf(result) && <p class="document">{documentOf(result)}</p>}
      {result.issuer && <Issuer id={result.issuer} name={result.issuer_name} />}
      {result.answer !== 'verified' && <p>{why(result)}</p>}
      {children}
      {next(result) && <p class="next">{next(result)}</p>}
    </div>
  );
}

/** What the ledger says of a genuine record. */
export function Origin({ result }: { result: Json }) {
  return (
    <dl class="origin">
      {result.status && !result.revoked_at && (
        <div>
          <dt>{t('status')}</dt>
          <dd>
            {t('status.known', {
              status: t(result.status.value === 'valid' && result.answer !== 'verified' ? 'status.not_revoked' : (`status.${result.status.value}` as Key)),
              age: duration(result.status.age_seconds),
            })}
          </dd>
        </div>
      )}
      {result.revoked_at && (
        <div>
          <dt>{t('status.revoked')}</dt>
          <dd>{time(result.revoked_at)}</dd>
        </div>
      )}
      {result.attestation_number != null && (
        <div>
          <dt>{t('attestation')}</dt>
          <dd>{result.attestation_number}</dd>
        </div>
      )}
    </dl>
  );
}
