// The cases that wait for a clerk. A shared vault logs each view, so they are loaded only when the clerk asks.
import { useState } from 'preact/hooks';
import type { RecordView, ShownCase } from '../operations';
import { t, time, word } from '../words';
import { useAttempt } from './attempt';
import { whose } from './catalogue';
import { Differences } from './differences';
import { openRecord } from './page_request';
import { Trouble } from './trouble';
import { callWithVault } from './vault';
import { causeNames } from './why';

const SAID_AS: Record<string, string> = {
  repeats_row: 'repeats_ended', revoked: 'repeats_ended', birth_was_fraud: 'rests_on_fraud', other_names: 'uncertain_number',
  revived: 'uncertain_number', recovery: 'uncertain_number', lifted: 'uncertain_number',
};
const sentenceOf = (reason: string) => word(['other_twin', 'dissolution_removed', 'other_source', 'not_foreseen', 'new_reading'].includes(reason) ? 'why' : 'case', SAID_AS[reason] ?? reason);

/** Translates the attestations and grounds that a text names, as in "(attestation 12: fraud)". */
export const evidenceIn = (text: string) =>
  [...text.matchAll(/\(attestation (\d+)(?:: ([\w, ]+))?\)/g)].map(([, number, grounds]) => `${t('attestation')}: ${number}${grounds ? ` (${causeNames(grounds.split(', '))})` : ''}`).join(' · ');

/** Translates objections such as "repeats_ended (attestation 12: fraud); repeats_row". */
export const objectionsIn = (text: string) => text.split('; ').map((one) => `${sentenceOf(one.split(' ')[0])} ${evidenceIn(one)}`).join(' ');

function OpenRecord({ record }: { record: RecordView | null }) {
  return (
    record && (
      <button type="button" class="quiet" disabled={record.attestation_number === null} onClick={() => openRecord(record.attestation_number!)}>
        {t('start.open_record', { number: `\u2066${record.number_as_registered}\u2069` })}
      </button>
    )
  );
}

function CaseItem({ one, busy, onAnswer }: { one: ShownCase; busy: boolean; onAnswer: (answer: string) => void }) {
  const { row, record, against } = one;
  const [subject, compared] = [row ?? record, record ?? against];
  return (
    <li>
      <p class="breakable">
        {subject && <strong dir="auto">{whose(subject.attributes)}</strong>}
        <span class="hint">
          {subject && `${word('type', subject.record_type)} · \u2066${subject.number}\u2069 · `}
          {time(one.time)}
          {one.origin && ' · '}
          <bdi>{one.origin}</bdi>
        </span>
      </p>
      <p>{row ? objectionsIn(one.evidence) : sentenceOf(one.reason)}</p>
      {row && compared?.record_type === row.record_type && <Differences type={row.record_type} before={compared.attributes} after={row.attributes} />}
      <div class="choices">
        <OpenRecord record={record} />
        <OpenRecord record={against} />
        {one.can_accept && (
          <button type="button" class="danger" disabled={busy} onClick={() => onAnswer('accept')}>
            {t(row ? 'case.publish' : 'case.same_source')}
          </button>
        )}
        <button type="button" class="quiet" disabled={busy} onClick={() => onAnswer('dismiss')}>
          {t(one.reason === 'other_source' ? 'case.other_register' : 'case.dismiss')}
        </button>
      </div>
    </li>
  );
}

export function Cases({ onDecided }: { onDecided: () => void }) {
  const [page, setPage] = useState<{ cases: ShownCase[]; next?: number }>();
  const { busy, error, attempt } = useAttempt();
  const load = async (after = 0) => {
    const { cases, next } = await callWithVault('records cases', { after });
    // Duplicates come last, and the start page has a card of its own for them.
    const others = cases.filter((one) => one.reason !== 'duplicate');
    setPage({ cases: others, next: others.length < cases.length ? undefined : next });
  };
  const decide = (id: number, answer: string) => attempt(() => callWithVault('records decide', { id, answer }).then(onDecided).finally(load));
  return (
    <>
      {error && <Trouble error={error} />}
      <ul>
        {page?.cases.map((one) => (
          <CaseItem key={one.id} one={one} busy={busy} onAnswer={(answer) => decide(one.id, answer)} />
        ))}
      </ul>
      {(!page || page.next) && (
        <button type="button" class="quiet" disabled={busy} onClick={() => attempt(() => load(page?.next))}>
          {t('case.show')}
        </button>
      )}
    </>
  );
}
