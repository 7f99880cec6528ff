// The search for records, and its results.
import { useEffect, useRef, useState } from 'preact/hooks';
import type { DeskError, OfficeName } from '../desk';
import type { RecordView } from '../operations';
import { Action } from '../parts/actions';
import { RECORD_TYPES } from '../parts/catalogue';
import { officeChoices } from '../parts/choices';
import { Folded } from '../parts/folded';
import { ChoiceEntry, DateEntry, TextEntry, Tick } from '../parts/form';
import { Pager } from '../parts/table';
import { callIfUnlocked, callWithVault } from '../parts/vault';
import { number, t, word } from '../words';
import { asDate } from './fields';
import { RecordTable } from './record';

export interface Query {
  words: string;
  born: string;
  parent: string;
  type: string;
  in_office: string;
  similar: boolean;
}
export const NO_QUERY: Query = { words: '', born: '', parent: '', type: '', in_office: '', similar: false };

/** Where a page of results begins: the `after` of the search, how many records come before, and their order. */
export type PageStart = [after: number, before: number, isByBirth: boolean];

export interface Results {
  query: Query;
  starts: PageStart[]; // These say where each page so far begins. The last one is the current page.
  records: RecordView[];
  next?: number;
  total?: number;
}

/** Names are ordered by date of birth. A number finds the clerk's own office first. */
export async function findPage(query: Query, starts: PageStart[] = [[0, 0, !/\d/.test(query.words)]]): Promise<Results> {
  const { words, born, parent } = query;
  const [after, , isByBirth] = starts.at(-1)!;
  const request = { ...query, born: born && asDate(born), parent: parent.trim(), words: words.trim() ? [words.trim()] : [], after, by_birth: isByBirth };
  const found = await callWithVault('records find', request).catch((error: DeskError) => {
    if (error.code !== 'NOT_FOUND') throw error;
  });
  return { query, starts, records: [], ...found };
}

function MoreFields({ query, change }: { query: Query; change: (part: Partial<Query>) => void }) {
  const [offices, setOffices] = useState<OfficeName[]>([]);
  useEffect(() => void callIfUnlocked('records offices', {}).then((reply) => setOffices(reply.offices), () => {}), []); // then there is no choice
  return (
    <div class="field-grid">
      <DateEntry id="born" label={t('search.born')} hint={t('search.born_hint')} value={query.born} onValue={(born) => change({ born })} />
      <TextEntry id="parent" label={t('search.parent')} value={query.parent} onValue={(parent) => change({ parent })} />
      <ChoiceEntry id="sought-type" label={t('register.type')} value={query.type} choices={[['', '—'], ...RECORD_TYPES.map((one): [string, string] => [one, word('type', one)])]} onValue={(type) => change({ type })} />
      {offices.length > 0 && (
        <ChoiceEntry id="sought-office" label={t('records.office')} value={query.in_office} choices={officeChoices(offices, '—')} onValue={(in_office) => change({ in_office })} />
      )}
    </div>
  );
}

interface FormProps {
  last: Query;
  /** Only the name or number is asked for, above a record. */
  isShort: boolean;
  busy: boolean;
  onSearch: (query: Query) => void;
}
export function SearchForm({ last, isShort, busy, onSearch }: FormProps) {
  const [query, setQuery] = useState(last);
  const field = useRef<HTMLInputElement>(null);
  useEffect(() => void (isShort || field.current!.focus()), [isShort]);
  useEffect(() => setQuery(last), [last]);
  const change = (part: Partial<Query>) => setQuery((now) => ({ ...now, ...part }));
  const submit = (event: Event) => {
    event.preventDefault();
    const asked = isShort ? { ...NO_QUERY, words: query.words } : query;
    if (asked.words.trim() || asked.born || asked.parent.trim() || asked.in_office) onSearch(asked);
  };
  return (
    <form onSubmit={submit}>
      <label for="search">{t('records.search')}</label>
      <div class="row">
        <input id="search" type="search" ref={field} autocomplete="off" dir="auto" value={query.words} onInput={(e) => change({ words: e.currentTarget.value })} />
        <button disabled={busy}>{t('records.find')}</button>
      </div>
      {!isShort && <Tick label={t('search.similar')} checked={query.similar} onTick={(similar) => change({ similar })} />}
      {!isShort && (
        <Folded summary={t('search.more')} startsOpen={!!(last.born || last.parent || last.type || last.in_office)} content={() => <MoreFields query={query} change={change} />} />
      )}
    </form>
  );
}

export function ResultList({ results, onSearch }: { results: Results; onSearch: (query: Query, starts?: PageStart[]) => void }) {
  const { query, starts, records, next, total } = results;
  const [, before] = starts.at(-1)!;
  const turn = (page: number) => onSearch(query, page < starts.length ? starts.slice(0, -1) : [...starts, [next!, before + records.length, total !== undefined]]);
  if (records.length === 0 && next === undefined) {
    return (
      <section>
        <p role="alert">{t('records.none')}</p>
        {!query.similar && !/\d/.test(query.words) && <Action label={t('lookup.similar')} onClick={() => onSearch({ ...query, similar: true })} />}
      </section>
    );
  }
  const range = { first: number(before + 1), last: number(before + records.length), total: number(total ?? 0) };
  return (
    <section>
      <p role="status">
        {t(total ? 'search.by_birth' : 'search.range', range)} {next !== undefined && t('search.has_more')}
      </p>
      <RecordTable label={t('records.which')} records={records} />
      <Pager page={starts.length - 1} hasMore={next !== undefined} onPage={turn} />
    </section>
  );
}
