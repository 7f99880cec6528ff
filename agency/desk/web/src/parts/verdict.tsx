// The answer about a paper, as the desk and the public page show it. `result` is that of `symbolon --json verify`.
import type { ComponentChildren } from 'preact';
import type { Json } from '../desk';
import { duration, t, time } from '../words';
import { blamesPassport, documentOf, headline, next, numberedDocumentOf, ofPaperAlone, paperSentence, statusInWords, why } from './answer';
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

interface Props {
  result: Json;
  /** The banner takes the focus when this changes. */
  of: unknown;
  /** Sentences about the passport beside the paper. They come first if it is at fault. */
  ofPassport?: ComponentChildren;
  /** More about what was checked. */
  children?: ComponentChildren;
}

/** The coloured banner. */
export function Verdict({ result, of, ofPassport, children }: Props) {
  const isOfPassport = blamesPassport(result);
  const paper = ofPaperAlone(result);
  const title = isOfPassport ? paperSentence(result) : result.answer === 'not_verified' ? numberedDocumentOf(result) : documentOf(result);
  return (
    <div class="verdict">
      <Heading of={of}>{headline(result)}</Heading>
      {isOfPassport && why(result) && <p>{why(result)}</p>}
      {isOfPassport && ofPassport}
      {title && <p class="document">{title}</p>}
      {result.issuer && <Issuer id={result.issuer} name={result.issuer_name} />}
      {paper.answer !== 'verified' && <p>{why(paper)}</p>}
      {children}
      {!isOfPassport && ofPassport}
      {next(result) && <p class="next">{next(result)}</p>}
    </div>
  );
}

/** "valid, as of 3 seconds ago". The age of a list says nothing once a node has confirmed that it lacks no change. */
export function statusWithAge(result: Json): string {
  const status = statusInWords(result, result.status.value);
  return result.list_is_current ? t('status.current', { status }) : t('status.known', { status, age: duration(result.status.age_seconds) });
}

/** The buttons of a verdict. They follow its banner, but on a phone the paper's lines come first. */
export function NextPerson({ onNext, children }: { onNext: () => void; children?: ComponentChildren }) {
  return (
    <div class="choices next-person">
      <button type="button" onClick={onNext}>
        {t('check.next')}
      </button>
      {children}
    </div>
  );
}

/** What the ledger says of a genuine record. */
export function Origin({ result }: { result: Json }) {
  return (
    <dl class="origin">
      {result.status && !result.revoked_at && (
        <div>
          <dt class={result.pair ? 'as-written' : undefined}>{result.pair ? `${documentOf(result)}: ${t('status')}` : t('status')}</dt>
          <dd>{statusWithAge(result)}</dd>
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
