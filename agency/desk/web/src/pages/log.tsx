import { useEffect, useState } from 'preact/hooks';
import { call, type ReplyOf } from '../call';
import { type About, DeskError, newFile, read, saveAs, send } from '../desk';
import { useAttempt } from '../parts/attempt';
import { type InputType, ofType } from '../parts/input_type';
import { Entry, type Line } from '../parts/log_entry';
import { officeChoices } from '../parts/choices';
import { InEnglish, Trouble } from '../parts/trouble';
import { UnusualClerks } from '../parts/unusual_clerks';
import { type Key, language, namesUnder, t, word } from '../words';

interface Shown {
  query: Record<string, string>;
  lines: Line[]; // the newest first
  more: boolean;
}

function actChoices(): [string, string][] {
  const acts = namesUnder('act').filter((name) => name !== 'successor'); // That word is a detail of another act.
  return acts.map((act): [string, string] => [act, word('act', act)]).sort(([, a], [, b]) => a.localeCompare(b, language));
}
const filterOf = ({ id, ...others }: Shown['query']) => ({ ...others, id: id ? Number(id) : null });

/** `query` is what the shown lines were filtered by. */
function Filter({ query, busy, onSearch }: { query: Shown['query']; busy: boolean; onSearch: (query: Shown['query']) => void }) {
  const [typed, setTyped] = useState(query);
  const [offices, setOffices] = useState<ReplyOf<'clerk offices'>['offices']>([]);
  useEffect(() => setTyped(query), [JSON.stringify(query)]);
  useEffect(() => void call('clerk offices', {}).then((reply) => setOffices(reply.offices), () => {}), []); // the log says what is wrong
  const bind = (name: string) => ({ value: typed[name] ?? '', onInput: (e: Event) => setTyped((now) => ({ ...now, [name]: (e.target as HTMLInputElement).value })) });
  const choose = (label: Key, name: string, choices: [string, string][]) => (
    <label>
      {t(label)}
      <select {...bind(name)}>
        {choices.map(([code, text]) => (
          <option key={code} value={code}>
            {text}
          </option>
        ))}
      </select>
    </label>
  );
  const enter = (label: Key, name: string, type: InputType = 'text') => (
    <label>
      {t(label)}
      <input {...bind(name)} {...ofType(type)} dir={type === 'text' ? 'auto' : undefined} autocomplete="off" />
    </label>
  );
  const submit = () => onSearch(Object.fromEntries(Object.entries(typed).map(([name, value]) => [name, value.trim()]).filter(([, value]) => value)));
  return (
    <>
      <form class="filter" onSubmit={(event) => (event.preventDefault(), submit())}>
        {enter('log.from', 'from', 'date')}
        {enter('log.to', 'to', 'date')}
        {enter('log.number', 'number')}
        {enter('log.who', 'actor')}
        {choose('log.what', 'act', [['', '—'], ...actChoices()])}
        {offices.length > 0 && choose('records.office', 'by_office', officeChoices(offices, '—'))}
        {enter('log.id', 'id', 'number')}
        <button disabled={busy}>{t('records.find')}</button>
      </form>
      {query.by_office && offices.some(({ parent }) => parent === query.by_office) && <p class="hint">{t('log.one_office')}</p>}
    </>
  );
}

/** What an export or its check has found. */
interface Verdict {
  ok: boolean;
  fault: string;
  head?: string;
  compared?: boolean;
}

export function Log({ about }: { about: About }) {
  const [shown, setShown] = useState<Shown>();
  const [verdict, setVerdict] = useState<Verdict>();
  const { busy, error, attempt } = useAttempt();
  const load = async (query: Record<string, string>, newer: Line[] = []) => {
    if (newer.length === 0) setShown({ query, lines: [], more: false }); // If this search fails, the last one's lines must not be exported.
    if (query.to && query.from > query.to) throw new DeskError(t('log.reversed'));
    const { lines, more } = await call('log show', { ...filterOf(query), before: newer.at(-1)?.line }).catch((e: DeskError) => {
      throw e.code === 'NOT_FOUND' && query.number ? new DeskError(t('log.no_number')) : e;
    });
    setShown({ query, lines: [...newer, ...(lines as Line[]).reverse()], more });
  };
  useEffect(() => void attempt(() => load({})), []);
  const write = async (ending: string, filter = {}) => {
    setVerdict(undefined);
    const out = newFile(ending);
    return { out, found: await call('log export', { out, ...filterOf(filter) }) };
  };
  const save = (ending: string, filter?: Shown['query']) =>
    attempt(async () => {
      const { out, found } = await write(ending, filter);
      saveAs(await read(out), `${about.agency}-log-${new Date().toISOString().slice(0, 10)}.${ending}`);
      if (!filter || !found.ok) setVerdict(found); // Filtered lines have no fingerprint.
      await load(shown?.query ?? {});
    });
  const compare = (input: HTMLInputElement) =>
    attempt(async () => {
      const earlier = input.files?.[0];
      if (!earlier) return;
      setVerdict(undefined);
      input.value = '';
      const since = await send(earlier, 'jsonl');
      const { out } = await write('jsonl');
      setVerdict({ ...(await call('log check', { file: out, since })), compared: true });
    });
  return (
    <div aria-busy={busy}>
      <section>
        <h1>{t('menu.log')}</h1>
        <p>{t('log.how')}</p>
        <div class="choices actions">
          <button type="button" disabled={busy} onClick={() => save('jsonl')}>
            {t('log.save')}
          </button>
          <button type="button" class="quiet" disabled={busy} onClick={() => save('csv')}>
            {t('log.save_table')}
          </button>
          <label class="button quiet">
            {t('journal.compare')}
            <input type="file" accept=".jsonl" onChange={(e) => compare(e.currentTarget)} />
          </label>
        </div>
        <p role="status">{verdict?.ok && t(verdict.compared ? 'log.agrees' : 'log.saved')}</p>
        {verdict?.head && (
          <code class="command breakable" dir="ltr">
            {verdict.head}
          </code>
        )}
        {verdict && !verdict.ok && (
          <div class="trouble" role="alert">
            {t('log.changed')} <InEnglish text={verdict.fault} />
          </div>
        )}
      </section>
      <UnusualClerks onOpen={(query) => attempt(() => load(query))} />
      <section>
        <Filter query={shown?.query ?? {}} busy={busy} onSearch={(query) => attempt(() => load(query))} />
        {error && <Trouble error={error} />}
        {shown && Object.keys(shown.query).length > 0 && shown.lines.length > 0 && (
          <button type="button" class="quiet" disabled={busy} onClick={() => save('csv', shown.query)}>
            {t('log.save_filtered')}
          </button>
        )}
        {shown?.lines.length === 0 && !busy && !error && <p>{t('log.none')}</p>}
        <ul class="log">
          {shown?.lines.map((line) => (
            <Entry key={line.line} line={line} />
          ))}
        </ul>
        {shown?.more && (
          <button type="button" class="quiet" disabled={busy} onClick={() => attempt(() => load(shown.query, shown.lines))}>
            {t('log.older')}
          </button>
        )}
      </section>
    </div>
  );
}
