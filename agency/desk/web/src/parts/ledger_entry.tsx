// One entry of the ledger, with its signers, its attestations and its proof.
import type { ComponentChildren } from 'preact';
import { type Json, run } from '../desk';
import { number, t, zonedTime } from '../words';
import { useLoad } from './attempt';
import { Folded } from './folded';
import { Heading } from './heading';
import { attestationAddress, entriesAddress, entryAddress } from './ledger_addresses';
import { agencyInSentence, type Entry, entryInWords, happened, lookupInWords, purposeInWords, type Signer } from './ledger_words';
import { timeIn } from './time_zones';
import { InEnglish, Trouble } from './trouble';

export const Fact = ({ name, children }: { name: ComponentChildren; children: ComponentChildren }) => (
  <div>
    <dt>{name}</dt>
    <dd>{children}</dd>
  </div>
);

export const Hash = ({ of }: { of: string }) => (
  <code class="breakable" dir="ltr">
    {of}
  </code>
);

export const EntryLink = ({ entry, time, zone = 'UTC' }: { entry: number; time: string; zone?: string }) => (
  <a href={'#' + entryAddress(entry)}>{t('ledger.when', { entry: number(entry), time: timeIn(zone, time) })}</a>
);

export const EntrySentence = ({ entry }: { entry: Entry }) => (
  <>
    {entry.verdict !== 'accepted' && <strong class="odd">{t('ledger.rejected')} </strong>}
    <span class="sentence">{entryInWords(entry)}</span>
  </>
);

/** Says up to where the ledger was audited. `audited` is the field of `symbolon ledger`. */
export const AuditedUpTo = ({ audited }: { audited: Json }) => (
  <p class="hint">
    {t('entries.audited', { entry: number(audited.entries), time: zonedTime(audited.head_time) })}{' '}
    {audited.missing && <strong class="odd">{t('ledger.missing', { count: number(audited.missing.entries) })}</strong>}
  </p>
);

function SignerFact({ signer: { agency, key, public_key, valid_before } }: { signer: Signer }) {
  const name = t('entries.key_of', { key, agency: agencyInSentence(agency) });
  return (
    <Fact name={t('entries.key')}>
      <p>{public_key ? <a href={'#' + entriesAddress({ agency, key })}>{name}</a> : name}</p>
      {valid_before !== undefined && <p class="odd">{t('entries.key_ended', { entry: number(valid_before) })}</p>}
      {public_key && <Hash of={public_key} />}
    </Fact>
  );
}

function Attestations({ entry }: { entry: Entry }) {
  const { first_attestation: first, count = 0, changes } = entry;
  const link = (attestation: number) => <a href={'#' + attestationAddress(attestation)}>{t('past.attestation', { number: number(attestation) })}</a>;
  const all = () => <ul class="numbers">{Array.from({ length: count }, (_, i) => <li key={i}>{link(first! + i)}</li>)}</ul>;
  if (!changes && first === undefined) return null;
  return (
    <section>
      <h2>{t('ledger.numbers')}</h2>
      {changes ? (
        <ul class="numbers">
          {changes.map(({ attestation, what }) => (
            <li key={attestation}>
              {link(attestation)} <span class="hint">{entry.verdict === 'accepted' && happened(what)}</span>
            </li>
          ))}
        </ul>
      ) : count === 1 ? (
        all()
      ) : (
        <Folded summary={t('ledger.range', { first: number(first!), last: number(first! + count - 1) })} content={all} />
      )}
    </section>
  );
}

function Proof({ entry }: { entry: Json }) {
  const hashes = () => (
    <ol>
      {entry.proof.map((hash: string, i: number) => (
        <li key={i}>
          <Hash of={hash} />
        </li>
      ))}
    </ol>
  );
  return (
    <section>
      <h2>{t('entries.proof')}</h2>
      <p>{t('entries.proof_how')}</p>
      <dl>
        <Fact name={t('entries.hash')}>
          <Hash of={entry.hash} />
        </Fact>
        <Fact name={t('past.root')}>
          <Hash of={entry.audited.root} />
        </Fact>
      </dl>
      <Folded summary={t('entries.proof_hashes', { count: number(entry.proof.length) })} content={hashes} />
      <AuditedUpTo audited={entry.audited} />
    </section>
  );
}

export function EntryPage({ index }: { index: string }) {
  const { value: entry, busy, error } = useLoad(async () => (await run({ command: 'ledger show', words: [index], options: { cached: true } })).objects[0] as Entry & Record<string, Json>);
  const technical = [entry?.action?.details ?? entry?.decision, entry?.rejected_because].filter(Boolean).join('\n');
  return (
    <div class="entry" aria-busy={busy}>
      <section>
        <Heading>{t('entries.entry', { entry: number(Number(index)) })}</Heading>
        {busy && <progress aria-label={t('ledger.title')} />}
        {error && <Trouble error={error} />}
        {entry && (
          <>
            <p>
              <EntrySentence entry={entry} />
            </p>
            {technical && <InEnglish text={technical} folded />}
            <dl>
              <Fact name={t('entries.time')}>{zonedTime(entry.time)}</Fact>
              {entry.signers?.map((signer) => <SignerFact key={signer.agency + signer.key} signer={signer} />)}
              {entry.budgets?.map(({ asker, look_up, purpose, per_day }) => (
                <Fact key={asker + look_up + purpose} name={asker === 'all' ? t('ledger.any_agency') : agencyInSentence(asker)}>
                  {purposeInWords(purpose)} · {lookupInWords(look_up)} · {t('journal.limit', { count: number(per_day) })}
                </Fact>
              ))}
            </dl>
          </>
        )}
      </section>
      {entry && <Attestations entry={entry} />}
      {entry && <Proof entry={entry} />}
    </div>
  );
}
