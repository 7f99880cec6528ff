// "#records" searches, "#records/158" shows a record, and "#records/158/correct" changes it. The number is that of its
// attestation, which says nothing about the person. "#records/158/correct/adoption" begins a correction as an adoption.
import { useEffect, useState } from 'preact/hooks';
import type { About } from '../desk';
import { useLoad } from '../parts/attempt';
import { Busy } from '../parts/busy';
import { Changes } from '../parts/comparison';
import { kindOf, loadDrafts } from '../parts/drafts';
import { DateEntry } from '../parts/form';
import { addressParts, goTo } from '../parts/page_request';
import { Print } from '../parts/print';
import { Trouble } from '../parts/trouble';
import { Correction, STATUS_CHANGES, StatusChange } from '../record/change';
import { RecordDetails } from '../record/details';
import { Deduplication } from '../record/duplicate';
import { asDate } from '../record/fields';
import { loadRecord, type ShownRecord } from '../record/record';
import { findPage, NO_QUERY, type PageStart, type Query, ResultList, type Results, SearchForm } from '../record/search';
import { t } from '../words';

// The last search stays in the page's memory, so that Back returns to its results without an address that has a name.
let last: { query: Query; starts?: PageStart[]; opened?: number } | undefined;

function search(query: Query, starts?: PageStart[]): void {
  last = { query, starts };
  goTo('records', addressParts().length > 1 ? 'pushState' : 'replaceState');
}

/** The search is repeated each time, because a status may have changed. */
async function lastResults(): Promise<Results | undefined> {
  const asked = last;
  if (!asked) return undefined;
  const isNew = !asked.starts;
  const results = await findPage(asked.query, asked.starts);
  asked.starts = results.starts;
  // A name may be somebody else's, too. A bare number means the clerk's own office, which may not have it.
  const [{ words }, [first, second]] = [asked.query, results.records];
  const isMeant = first && !second && /\d/.test(words) && (first.may_change || words.includes(':'));
  if (isNew && isMeant && first.attestation_number !== null && location.hash === '#records') goTo(`records/${first.attestation_number}`);
  return results;
}

/** Prints all certificates of a day, in one file. */
function PrintDay() {
  const [published, setPublished] = useState(new Date().toISOString().slice(0, 10));
  return (
    <section>
      <h2>{t('records.day')}</h2>
      <DateEntry id="day" label={t('records.published_on')} value={published} onValue={setPublished} />
      <Print label={t('records.print_day')} published={asDate(published)} name={asDate(published)} />
    </section>
  );
}

function Search() {
  const { value: results, busy, error } = useLoad(lastResults);
  useEffect(() => document.querySelector<HTMLElement>(`main a[href="#records/${last?.opened}"]`)?.focus(), [results]);
  return (
    <div aria-busy={busy}>
      <section>
        <h1>{t('records.title')}</h1>
        <SearchForm last={last?.query ?? NO_QUERY} isShort={false} busy={busy} onSearch={search} />
      </section>
      {error && <Trouble error={error} />}
      {results && <ResultList results={results} onSearch={search} />}
      <PrintDay />
    </div>
  );
}

function OneRecord({ about, attestation, change }: { about: About; attestation: number; change?: string }) {
  const [before, setBefore] = useState<ShownRecord>();
  const { value, busy, error, reload } = useLoad(async () => {
    if (last) last.opened = attestation;
    const record = await loadRecord(attestation, change === 'correct');
    const drafts = await loadDrafts();
    return { record, drafts: drafts.filter((draft) => draft.attestation === record.attestation_number && draft.request === null) };
  });
  const content = ({ record, drafts }: NonNullable<typeof value>) => {
    const onReplaced = () => (setBefore(record), reload());
    const common = { about, record, kept: drafts.find((draft) => kindOf(draft) === change), onReplaced };
    const status = STATUS_CHANGES.find((known) => known === change);
    if (status) return <StatusChange key={record.id} {...common} change={status} />;
    if (change === 'correct') return <Correction key={record.id} {...common} />;
    return change === 'deduplicate' ? <Deduplication record={record} /> : <RecordDetails about={about} record={record} drafts={drafts} reload={reload} />;
  };
  const backLink = () => {
    if (value?.record.undecided) return <a href="#start">{t('queue.back')}</a>;
    return change ? <a href={`#records/${attestation}`}>{t('records.to_record')}</a> : <a href="#records">{t(last ? 'search.back' : 'records.title')}</a>;
  };
  return (
    <div aria-busy={busy}>
      <div class="above">
        {backLink()}
        {!change && <SearchForm last={NO_QUERY} isShort busy={false} onSearch={search} />}
      </div>
      {error && <Trouble error={error} />}
      {value && value.record.attestation_number !== attestation && (
        <div class="notice" role="alert">
          <p>{t('records.changed_meanwhile')}</p>
          {before && <Changes isPast type={before.record_type} before={before.attributes} after={value.record.attributes} />}
        </div>
      )}
      {value ? content(value) : <Busy busy={busy} />}
    </div>
  );
}

export function Records({ about }: { about: About }) {
  const [[, attestation, change]] = useState(addressParts);
  return /^\d{1,15}$/.test(attestation) ? <OneRecord about={about} attestation={Number(attestation)} change={change} /> : <Search />;
}
