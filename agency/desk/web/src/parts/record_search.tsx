// The search for records. Its results stay in the page's memory, so that Back returns to them without an address that has a name.
import { useEffect, useRef, useState } from 'preact/hooks';
import { DeskError, type OfficeName } from '../desk';
import type { RecordView } from '../operations';
import { day, type Key, number, readableName, t, word } from '../words';
import { RECORD_TYPES, shown, whose } from './catalogue';
import { Folded } from './folded';
import { ChoiceEntry, DateEntry, TextEntry, Tick } from './form';
import { asDate } from './record_fields';
import { callIfUnlocked, callWithVault } from './vault';

export interface Query {
  words: string;
  born: string;
  parent: string;
  type: string;
  in_office: string;
  similar: boolean;
}
export const NO_QUERY: Query = { words: '', born: '', parent: '', type: '', in_office: '', similar: false };

/** Where a page of results begins: the `after` of the search, and how many records come before. */
export type PageStart = [after: number, before: number];

export interface Results {
  query: Query;
  starts: PageStart[]; // of this page, after those of the earlier ones
  records: RecordView[];
  next?: number;
}

export async function findPage(query: Query, starts: PageStart[] = [[0, 0]]): Promise<Results> {
  const { words, born, parent, type, in_office, similar } = query;
  const given = Object.entries({ born: born && asDate(born), parent: parent.trim(), type, in_office }).filter(([, value]) => value);
  const request = { ...Object.fromEntries(given), words: words.trim() ? [words.trim()] : [], similar, after: starts.at(-1)![0] };
  const { records, next } = await callWithVault('records find', request).catch((error: DeskError) => {
    throw error.code === 'NOT_FOUND' ? new DeskError(t('records.none')) : error;
  });
  return { query, starts, records, next };
}

function MoreFields({ query, change }: { query: Query; change: (part: Partial<Query>) => void }) {
  const [offices, setOffices] = useState<OfficeName[]>([]);
  useEffect(() => void callIfUnlocked('records offices', {}).then((reply) => setOffices(reply.offices), () => {}), []); // then there is no choice
  return (
    <>
      <TextEntry id="parent" label={t('search.parent')} value={query.parent} onValue={(parent) => change({ parent })} />
      <ChoiceEntry id="sought-type" label={t('register.type')} value={query.type} choices={[['', '—'], ...RECORD_TYPES.map((one): [string, string] => [one, word('type', one)])]} onValue={(type) => change({ type })} />
      {offices.length > 0 && (
        <ChoiceEntry id="sought-office" label={t('records.office')} value={query.in_office} choices={officeChoices(offices, '—')} onValue={(in_office) => change({ in_office })} />
      )}
      <Tick label={t('search.similar')} checked={query.similar} onTick={(similar) => change({ similar })} />
    </>
  );
}

/** `none` names the choice without a code. */
export const officeChoices = (offices: OfficeName[], none: string): [string, string][] => [['', none], ...offices.map(({ code, name }): [string, string] => [code, `${name} (${code})`])];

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
      {!isShort && (
        <div class="ends">
          <DateEntry id="born" label={t('search.born')} hint={t('search.born_hint')} value={query.born} onValue={(born) => change({ born })} />
          <Folded summary={t('search.more')} startsOpen={!!(last.parent || last.type || last.in_office || last.similar)} content={() => <MoreFields query={query} change={change} />} />
        </div>
      )}
    </form>
  );
}

/** Parents tell namesakes apart. */
function parentsOf({ attributes }: RecordView): string {
  const part = (slot: string) => attributes[slot] ?? readableName(attributes[slot + '_latin'] ?? '');
  const names = ['mother', 'father'].map((who) => `${part(`${who}_given_name`)} ${part(`${who}_family_name`)}`.trim()).filter(Boolean);
  return names.length > 0 ? `${t('new.parents')}: ${names.map((name) => `\u2068${name}\u2069`).join(' · ')}` : '';
}

interface ListProps {
  results: Results;
  onOpen: (record: RecordView) => void;
  onPage: (starts: PageStart[]) => void;
}
export function ResultList({ results: { starts, records, next }, onOpen, onPage }: ListProps) {
  const [, before] = starts.at(-1)!;
  const heading = useRef<HTMLHeadingElement>(null);
  const isPaged = starts.length > 1 || next !== undefined;
  const turn = (to: PageStart[]) => (onPage(to), heading.current!.focus());
  return (
    <section>
      <h2 tabIndex={-1} ref={heading}>
        {t('records.which')}
      </h2>
      {isPaged && (
        <p class="notice" role="status">
          {t('search.range', { first: number(before + 1), last: number(before + records.length) })} {next !== undefined && t('search.has_more')}
        </p>
      )}
      <ul class="list">
        {records.map((record) => (
          <li key={record.id}>
            <button type="button" class="quiet" onClick={() => onOpen(record)}>
              <strong dir="auto">{whose(record.attributes)}</strong>
              <span>
                {[
                  word('type', record.record_type),
                  `\u2066${record.number_as_registered}\u2069`, // its parts keep their order in Arabic
                  record.attributes.birth_date && t('records.born', { day: shown(record.record_type, 'birth_date', record.attributes.birth_date) }),
                  record.office && `\u2068${record.office.name}\u2069`,
                ]
                  .filter(Boolean)
                  .join(' · ')}
              </span>
              <span>{parentsOf(record)}</span>
              <span>{t(`standing.${record.standing.replace(/ /g, '_')}` as Key, { day: day(record.published.slice(0, 10)) })}</span>
            </button>
          </li>
        ))}
      </ul>
      <div class="choices">
        {starts.length > 1 && (
          <button type="button" class="quiet" onClick={() => turn(starts.slice(0, -1))}>
            {t('search.previous')}
          </button>
        )}
        {next !== undefined && (
          <button type="button" class="quiet" onClick={() => turn([...starts, [next, before + records.length]])}>
            {t('search.next')}
          </button>
        )}
      </div>
    </section>
  );
}
