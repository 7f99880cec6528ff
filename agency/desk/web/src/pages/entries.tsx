// Searches the entries that this desk has audited.
import { useEffect, useState } from 'preact/hooks';
import { type Command, type Job, type Json, newFile, read, run, saveAs } from '../desk';
import { Action } from '../parts/actions';
import { agencyWithState, knownAgencies } from '../parts/agencies';
import { useAttempt } from '../parts/attempt';
import { wrongDates } from '../parts/audit_report';
import { CheckedSoFar } from '../parts/checked_so_far';
import { type InputType, ofType } from '../parts/input_type';
import { entriesAddress, type EntryFilter, filterInAddress } from '../parts/ledger_addresses';
import { AuditedUpTo, EntryLink, EntryPage, EntrySentence } from '../parts/ledger_entry';
import type { Entry } from '../parts/ledger_words';
import { addressParts, goTo } from '../parts/page_request';
import { Trouble } from '../parts/trouble';
import { type Key, namesUnder, number, plainDigits, t, word } from '../words';

function Filter({ filter, agencies }: { filter: EntryFilter; agencies: string[] }) {
  const [typed, setTyped] = useState<EntryFilter>({ ...filter, before: '' });
  const bind = (name: keyof EntryFilter) => ({
    value: typed[name] ?? '',
    onInput: (e: Event) => setTyped((now) => ({ ...now, [name]: plainDigits((e.target as HTMLInputElement).value) })),
  });
  const choose = (label: Key, name: keyof EntryFilter, codes: string[], nameOf: (code: string) => string) => (
    <label>
      {t(label)}
      <select {...bind(name)}>
        <option value="">{t('entries.all')}</option>
        {codes.map((code) => (
          <option key={code} value={code}>
            {nameOf(code)}
          </option>
        ))}
      </select>
    </label>
  );
  const enter = (label: Key, name: keyof EntryFilter, type: InputType) => (
    <label>
      {t(label)}
      <input {...bind(name)} {...ofType(type)} autocomplete="off" />
    </label>
  );
  return (
    <form class="filter" onSubmit={(event) => (event.preventDefault(), goTo(entriesAddress(typed)))}>
      {enter('log.from', 'first', 'date')}
      {enter('log.to', 'last', 'date')}
      {choose('entries.kind', 'kind', namesUnder('entry_kind'), (kind) => word('entry_kind', kind))}
      {choose('ledger.agency', 'agency', agencies, agencyWithState)}
      {enter('entries.key_number', 'key', 'text')}
      <button>{t('records.find')}</button>
    </form>
  );
}

function EntryList({ filter }: { filter: EntryFilter }) {
  const [page, setPage] = useState<Json>();
  const [job, setJob] = useState<Job>();
  const { busy, error, attempt } = useAttempt(true);
  const list = async (options: Command['options']) => (await run({ command: 'ledger list', options }, setJob)).objects[0];
  const load = (cached: boolean) =>
    attempt(async () => {
      setPage(undefined);
      setPage(await list({ ...filter, cached }));
    });
  useEffect(() => void load(true), []);
  const save = (ending: string) =>
    attempt(async () => {
      const out = newFile(ending);
      const { audited } = await list({ ...filter, before: [], out, cached: true });
      saveAs(await read(out), `symbolon-entries-up-to-${audited.entries}.${ending}`);
    });
  const turn = (label: Key, before: number | null) =>
    before !== null && <Action label={t(label)} onClick={() => goTo(entriesAddress({ ...filter, before: String(before) }))} />;
  const entries: Entry[] = page?.entries ?? [];
  return (
    <section aria-busy={busy}>
      <h1>{t('menu.entries')}</h1>
      <Filter filter={filter} agencies={page?.agencies ?? knownAgencies()} />
      {busy && <CheckedSoFar job={job} label={t('ledger.title')} />}
      {error && <Trouble error={error} withDetail />}
      <p role="status">
        {page && <strong>{entries.length === 0 ? t('entries.none') : t('entries.shown', { first: number(page.skipped + 1), last: number(page.skipped + entries.length), count: number(page.matches) })}</strong>}
      </p>
      {page &&
        wrongDates(page).map((sentence) => (
          <p key={sentence} class="odd">
            {sentence} {t('entries.dated_ahead')}
          </p>
        ))}
      {page && <AuditedUpTo audited={page.audited} />}
      <div class="choices actions">
        <Action label={t('ledger.again')} disabled={busy} onClick={() => load(false)} />
        {entries.length > 0 && <Action label={t('log.save_table')} disabled={busy} onClick={() => save('csv')} />}
        {entries.length > 0 && <Action label={t('entries.save_lines')} disabled={busy} onClick={() => save('jsonl')} />}
      </div>
      {page && (
        <>
          <ol class="entries">
            {entries.map((entry) => (
              <li key={entry.entry}>
                <EntrySentence entry={entry} /> <EntryLink {...entry} />
              </li>
            ))}
          </ol>
          <div class="choices">
            {turn('ledger.newer', page.newer)}
            {turn('ledger.older', page.older)}
          </div>
        </>
      )}
    </section>
  );
}

export function Entries() {
  const [, part = ''] = addressParts();
  return /^\d+$/.test(part) ? <EntryPage index={part} /> : <EntryList filter={filterInAddress(part)} />;
}
