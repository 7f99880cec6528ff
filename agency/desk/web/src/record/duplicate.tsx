// Settles a duplicate: the clerk compares two records, and keeps one.
import { useState } from 'preact/hooks';
import type { RecordView } from '../operations';
import { Action, FinalAction } from '../parts/actions';
import { useAttempt } from '../parts/attempt';
import { Comparison, sideOf } from '../parts/comparison';
import { finishAt } from '../parts/page_request';
import { sayIfChanged, Trouble } from '../parts/trouble';
import { callWithVault } from '../parts/vault';
import { causeNames } from '../parts/why';
import { t } from '../words';
import { RecordHeading, RecordTable, type ShownRecord } from './record';
import { findPage, NO_QUERY, SearchForm } from './search';

export const numbersOf = (kept: RecordView, revoked: RecordView) => ({ kept: `\u2066${kept.number_as_registered}\u2069`, revoked: `\u2066${revoked.number_as_registered}\u2069` });

export function KeepOne({ pair: [one, other], busy, onKeep }: { pair: RecordView[]; busy: boolean; onKeep: (kept: RecordView, revoked: RecordView) => void }) {
  const side = (kept: RecordView, revoked: RecordView) => ({
    ...sideOf(kept),
    action: revoked.may_change ? (
      <FinalAction label={t('duplicate.keep')} yes={t('duplicate.yes')} disabled={busy || !kept.state.is_current} onClick={() => onKeep(kept, revoked)}>
        <p>{t('duplicate.what', numbersOf(kept, revoked))}</p>
        {(revoked.state.status === 'suspended' || revoked.restricted) && <p>{t(kept.may_change ? 'duplicate.inherits' : 'duplicate.no_inheritance')}</p>}
      </FinalAction>
    ) : (
      <span class="hint">{t('duplicate.other_office')}</span>
    ),
  });
  return <Comparison sides={[side(one, other), side(other, one)]} />;
}

/** Begins at one record. The other is among its linked records, or the clerk searches for it. */
export function Deduplication({ record }: { record: ShownRecord }) {
  const [found, setFound] = useState(record.linked ?? []);
  const [other, setOther] = useState<RecordView>();
  const { busy, error, attempt } = useAttempt();
  const type = record.record_type;
  const candidates = found.filter((one) => one.id !== record.id && one.record_type === type && one.state.is_current);
  const keep = async (kept: RecordView, revoked: RecordView) => {
    const { causes } = await callWithVault('records deduplicate', { attestation: [revoked.attestation_number!], revision: revoked.state.revision, survivor: kept.attestation_number, yes: true }).catch(sayIfChanged);
    finishAt(`records/${kept.attestation_number}`, { said: t('duplicate.done', numbersOf(kept, revoked)), warnings: causes && [t('cause.survivor', { causes: causeNames(causes) })] });
  };
  const compare = (one: RecordView) => <Action label={t('queue.compare')} onClick={() => setOther(one)} />;
  return (
    <section aria-busy={busy}>
      <RecordHeading key={other?.id} record={record} />
      {error && <Trouble error={error} />}
      {other ? (
        <KeepOne pair={[record, other]} busy={busy} onKeep={(...pair) => attempt(() => keep(...pair))} />
      ) : (
        <>
          <h2>{t('duplicate.find')}</h2>
          <SearchForm last={NO_QUERY} isShort busy={busy} onSearch={(query) => attempt(async () => setFound((await findPage({ ...query, type })).records))} />
          {candidates.length === 0 && <p class="ends hint">{t('duplicate.none')}</p>}
          {candidates.length > 0 && <RecordTable label={t('duplicate.find')} records={candidates} more={[{ title: t('queue.next'), cell: compare, kind: 'bare' }]} />}
        </>
      )}
      <div class="choices ends">
        <Action label={t('records.back')} onClick={() => (other ? setOther(undefined) : finishAt(`records/${record.attestation_number}`))} />
      </div>
    </section>
  );
}
