// The ledger's entries in pages, newest first.
import type { ComponentChildren } from 'preact';
import { useRef, useState } from 'preact/hooks';
import { run, send } from '../desk';
import { number, t, time } from '../words';
import { Folded } from './folded';
import { agencyInSentence, type Entry, entryInWords, happened, listOf, lookupInWords, purposeInWords } from './ledger_words';
import { InEnglish, Trouble } from './trouble';

const PAGE = 20;
const GIVEN_BY_AUDIT = 200;
const GIVEN_BEFORE = 50;

const Fact = ({ name, children }: { name: string; children: ComponentChildren }) => (
  <div>
    <dt>{name}</dt>
    <dd>{children}</dd>
  </div>
);

function Details({ entry }: { entry: Entry }) {
  const { first_attestation: first, count = 0, changes, stewards, budgets, decision, verdict } = entry;
  const technical = [decision, verdict !== 'accepted' && `rejected as ${verdict}`].filter((text) => typeof text === 'string');
  return (
    <>
      <dl>
        {first !== undefined && (
          <Fact name={t('ledger.numbers')}>{count > 1 ? t('ledger.range', { first: number(first), last: number(first + count - 1) }) : number(first)}</Fact>
        )}
        {changes?.map(({ attestation, what }) => (
          <Fact key={attestation} name={t('ledger.record', { number: number(attestation) })}>
            {happened(what)}
          </Fact>
        ))}
        {changes && count > changes.length && <Fact name={t('ledger.further')}>{number(count - changes.length)}</Fact>}
        {stewards && <Fact name={t('ledger.signers')}>{listOf(stewards.map(agencyInSentence))}</Fact>}
        {budgets?.map(({ asker, look_up, purpose, per_day }) => (
          <Fact key={asker + look_up + purpose} name={asker === 'all' ? t('ledger.any_agency') : agencyInSentence(asker)}>
            {purposeInWords(purpose)} · {lookupInWords(look_up)} · {t('journal.limit', { count: number(per_day) })}
          </Fact>
        ))}
      </dl>
      {technical.length > 0 && <InEnglish text={technical.join('\n')} folded />}
    </>
  );
}

/** `newest` are of the audit that ended at `head`. Earlier ones are fetched, and proved to be under the same head. */
export function Entries({ newest, head }: { newest: Entry[]; head: string }) {
  const [entries, setEntries] = useState(newest);
  const [isAll, setAll] = useState(newest.length < GIVEN_BY_AUDIT);
  const [first, setFirst] = useState(0);
  const [busy, setBusy] = useState(false);
  const [error, setError] = useState<Error>();
  const heading = useRef<HTMLHeadingElement>(null);

  const turnTo = async (next: number) => {
    setError(undefined);
    let known = entries;
    if (!isAll && known.length <= next + PAGE) {
      setBusy(true);
      try {
        const options = { before: String(known[known.length - 1].entry), since: await send(JSON.stringify({ head }), 'json') };
        const [{ newest_entries: earlier }] = (await run({ command: 'audit', options })).objects as { newest_entries: Entry[] }[];
        setEntries((known = [...known, ...earlier]));
        setAll(earlier.length < GIVEN_BEFORE);
      } catch (e) {
        setError(e as Error);
      }
      setBusy(false);
    }
    if (next >= known.length) return;
    setFirst(next);
    heading.current?.focus();
  };

  const shown = entries.slice(first, first + PAGE);
  const hasOlder = first + PAGE < entries.length || !isAll;
  return (
    <section aria-busy={busy}>
      <h2 tabIndex={-1} ref={heading}>
        {t('ledger.newest')}
      </h2>
      <p class="hint">{shown.length > 0 ? `${t('ledger.newest_hint')} ${t('ledger.skipped')}` : t('ledger.no_entries')}</p>
      <ol class="entries">
        {shown.map((entry) => (
          <li key={entry.entry}>
            <Folded
              summary={
                <>
                  {entry.verdict !== 'accepted' && <strong class="odd">{t('ledger.rejected')} </strong>}
                  <span class="sentence">{entryInWords(entry)}</span>
                  <span class="hint">{t('ledger.when', { entry: number(entry.entry), time: time(entry.time) })}</span>
                </>
              }
              content={() => <Details entry={entry} />}
            />
          </li>
        ))}
      </ol>
      {error && <Trouble error={error} />}
      <div class="choices">
        {first > 0 && (
          <button type="button" class="quiet" disabled={busy} onClick={() => void turnTo(first - PAGE)}>
            {t('ledger.newer')}
          </button>
        )}
        {hasOlder && (
          <button type="button" class="quiet" disabled={busy} onClick={() => void turnTo(first + PAGE)}>
            {t('ledger.older')}
          </button>
        )}
      </div>
    </section>
  );
}
