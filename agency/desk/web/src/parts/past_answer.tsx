// The first page of the report on a past status. It answers for an attestation and its other versions, without technical terms.
import { Fragment } from 'preact';
import type { Json } from '../desk';
import { day, type Key, number, readableName, t, word } from '../words';
import { Fact } from './ledger_entry';
import { agencyInSentence, happened, isolated } from './ledger_words';
import { timeIn } from './time_zones';

// With these limits, an answer fits one A4 page. The evidence has the rest.
const MOST_SPANS = 4;
const MOST_VERSIONS = 2;

// Below, `status` is one of the `statuses` of `symbolon audit --at`, or one of its `versions`.
export const isAboutPaper = (status: Json) => 'paper_sha256' in status;
export const kindAndIssuer = ({ record_type, issuer }: Json) => `${word('type', record_type)} · ${agencyInSentence(issuer)}`;
export const attestationName = (status: Json) => t('past.attestation', { number: number(status.attestation) });
const localTime = (status: Json, time: string) => timeIn(status.time_zone, time);

function statusInWords(status: Json, code: string): string {
  // Only a paper can show that its document had begun and not ended.
  if (code === 'valid' && (!isAboutPaper(status) || status.validity || status.first_day_unknown)) return t('past.was.in_force');
  if (code === 'not_attested' && status.issuer) return t('past.was.not_yet_attested');
  return word('past.was', code);
}

/** The last span is always shown, because it says how the period ended. */
function Spans({ status }: { status: Json }) {
  const line = ({ from, status: code }: Json) => (
    <li>
      {t('past.since', { time: localTime(status, from) })} <strong>{statusInWords(status, code)}</strong>
    </li>
  );
  const { spans } = status;
  const shown = spans.length > MOST_SPANS ? MOST_SPANS - 2 : spans.length - 1;
  const between = new Set<string>(spans.slice(shown, -1).map((span: Json) => statusInWords(status, span.status)));
  return (
    <ul class="spans">
      {spans.slice(0, shown).map(line)}
      {between.size > 0 && (
        <li>
          {t('past.in_between')} <strong>{[...between].join(' / ')}</strong>
        </li>
      )}
      {line(spans.at(-1))}
    </ul>
  );
}

function Withdrawal({ status, explains }: { status: Json; explains: boolean }) {
  // A withdrawal within the period is the last of its spans already.
  const isShown = ['revoked', 'replaced'].includes(status.spans.at(-1).status);
  const text = [!isShown && t('past.withdrawn'), explains && t('past.withdrawn_open')].filter(Boolean).join(' ');
  return text ? <p><strong>{text}</strong></p> : null;
}

interface VersionProps {
  status: Json;
  name: string;
  stands: boolean;
  /** What a withdrawal leaves open is said once, with the first version that has one. */
  explains: boolean;
}

/** Shows one version's status. The changes around that time say when the status began and ended, and what became of the version. */
function Version({ status, name, stands, explains }: VersionProps) {
  const { status_then: then, history } = status;
  const before = history.filter((event: Json) => !event.is_later && event.time < status.from);
  const later = history.filter((event: Json) => event.is_later);
  const outside = [...new Set<Json>([before.at(-1), later[0], later.at(-1)])].filter(Boolean);
  return (
    <div class={stands ? 'version stands' : 'version'}>
      <h3>{name}</h3>
      <p class="then">{statusInWords(status, then)}</p>
      {then === 'changed' && <Spans status={status} />}
      {status.withdrawn_later && <Withdrawal status={status} explains={explains} />}
      {status.validity && <p class="odd">{word('past.validity', status.validity)}</p>}
      {status.first_day_unknown && <p class="odd">{t('past.first_day_unknown')}</p>}
      {outside.map((event) => (
        <p key={event.entry}>
          {t(event.is_later ? 'past.later' : 'past.before')} {happened(event.what)} · {localTime(status, event.time)}
        </p>
      ))}
    </div>
  );
}

/** Says whose paper it is. The evidence lists all its lines. */
function PaperFacts({ attributes }: { attributes: Json }) {
  const nameOf = (person: string, script: string) => readableName([attributes[`${person}given_name${script}`], attributes[`${person}family_name${script}`]].filter(Boolean).join(' '));
  // Half a name in its own script would read like another name.
  const hasOwnScript = (person: string) => ['given_name', 'family_name'].every((part) => attributes[person + part] || !attributes[`${person}${part}_latin`]);
  const inBothScripts = (person: string) => [...new Set([hasOwnScript(person) ? nameOf(person, '') : '', nameOf(person, '_latin')])].filter(Boolean).map(isolated).join(' / ');
  const people = ['', 'party_1_', 'party_2_'].map((person) => ({ person, name: inBothScripts(person), born: attributes[`${person}birth_date`] }));
  const numbered = ['registration_number', 'document_number', 'visa_number', 'individual_number'].find((name) => attributes[name]);
  return (
    <>
      {people.map(({ person, name, born }) => (
        <Fragment key={person}>
          {name && <Fact name={t('attribute.name')}>{name}</Fact>}
          {born && <Fact name={t('attribute.birth_date')}>{day(born)}</Fact>}
        </Fragment>
      ))}
      {numbered && (
        <Fact name={word('attribute', numbered)}>
          <bdi>{attributes[numbered]}</bdi>
        </Fact>
      )}
      {attributes.expiry_date && <Fact name={word('attribute', 'expiry_date')}>{day(attributes.expiry_date)}</Fact>}
    </>
  );
}

function askedInWords(status: Json): string {
  const { asked, from, until } = status;
  if (/^\d{4}-\d\d-\d\d$/.test(asked)) return t('past.whole_day', { day: day(asked) });
  return from === until ? localTime(status, from) : t('ledger.range', { first: localTime(status, from), last: localTime(status, until) });
}

/** Returns what limits the answer. `versions` are those that the page shows. */
function cautionsOf(status: Json, versions: Json[]): string[] {
  const { doubtful_date: doubt, spans, issuer } = status;
  const isInForceByNumberAlone = (one: Json) => !isAboutPaper(one) && one.spans.some((span: Json) => span.status === 'valid');
  return [
    doubt && t('past.doubtful_date', { entry: number(doubt.entry), time: localTime(status, doubt.time), from: localTime(status, doubt.from) }),
    !status.complete && !doubt && t('past.incomplete', { time: localTime(status, status.known_until) }),
    status.status_then === 'not_attested' && status.history.length === 0 && t('ledger.no_such', { number: number(status.attestation) }),
    [status, ...versions].some(isInForceByNumberAlone) && t('past.limits_number'),
    issuer && spans[0]?.status === 'not_attested' && t('past.limits_not_yet'),
  ].filter(Boolean);
}

export function PastAnswer({ status }: { status: Json }) {
  const { versions } = status;
  const shown = versions.slice(0, MOST_VERSIONS).sort((a: Json, b: Json) => a.attestation - b.attestation);
  const nameOf = (version: Json, key: Key) => {
    const name = t(key, { number: number(version.attestation) });
    return version.is_newest ? `${name} ${t('past.newest')}` : name;
  };
  // A version that did not exist yet, or had been replaced, must not outshine the one that applied.
  const yields = status.other_version_applied;
  const firstWithdrawn = [status, ...shown].find((version) => version.withdrawn_later);
  return (
    <section class="answer">
      <h2>{attestationName(status)}</h2>
      <dl>
        {status.issuer && <Fact name={t('past.document')}>{kindAndIssuer(status)}</Fact>}
        {status.attributes ? <PaperFacts attributes={status.attributes} /> : status.paper && <Fact name={t('past.file')}><bdi class="breakable">{status.paper}</bdi></Fact>}
        <Fact name={t('past.asked')}>
          <strong>{askedInWords(status)}</strong>
        </Fact>
        <Fact name={t('past.zone')}>
          <bdi>{status.time_zone.replace(/_/g, ' ')}</bdi>
        </Fact>
      </dl>
      {yields && <p class="other-version">{t('past.other_version')}</p>}
      <Version status={status} name={versions.length > 0 ? nameOf(status, 'past.this_version') : t('past.then')} stands={!yields} explains={status === firstWithdrawn} />
      {shown.map((version: Json) => (
        <Version
          key={version.attestation}
          status={version}
          name={nameOf(version, version.is_earlier ? 'past.earlier_version' : 'past.later_version')}
          stands={version.applied}
          explains={version === firstWithdrawn}
        />
      ))}
      {versions.length > MOST_VERSIONS && <p>{t('past.more_versions', { count: number(versions.length - MOST_VERSIONS) })}</p>}
      <ul class="unknowns">
        {cautionsOf(status, shown).map((sentence) => (
          <li key={sentence}>
            <strong>{sentence}</strong>
          </li>
        ))}
        {versions.length > 0 && <li>{t('past.limits_versions')}</li>}
        <li>{t('past.times')}</li>
      </ul>
    </section>
  );
}
