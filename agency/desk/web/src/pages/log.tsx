import { useEffect, useState } from 'preact/hooks';
import { type About, newFile, read, run, saveAs, send } from '../desk';
import { useAttempt } from '../parts/attempt';
import { InEnglish, Trouble } from '../parts/trouble';
import { SayWhy } from '../parts/why';
import { hasWords, number, t, time, word } from '../words';

/** As `log show` gives it. A damaged one has only its number. */
interface Line {
  line: number;
  damaged?: boolean;
  time: string;
  actor_kind: string;
  actor: string;
  act: string;
  records: string;
  successors: string;
  count: number;
  detail: string;
  ground: string;
  reason: string;
  reason_destroyed: boolean;
  approver: string;
}

interface Shown {
  query: Record<string, string>;
  lines: Line[]; // the newest first
  more: boolean;
}

const ACTS = ['publish', 'correct', 'reissue', 'suspend', 'reinstate', 'revoke', 'erase', 'print', 'export', 'request', 'approve', 'reject', 'log_in'];
const ABOUT_A_PERSON = ['remove_clerk', 'set_passphrase', 'lock_out']; // their detail is a name
const MOST_RANGES = 20;

/** The details that the log has for these acts, in the page's language. */
function detailOf({ act, detail }: Line): string {
  const [first, , above] = detail.split(' ');
  if (act === 'approve' || act === 'reject') return t('approvals.request', { number: detail.split(' ')[1] });
  if (act === 'request' || act === 'submit') return detail.replace(/(\w+) (\d+)/g, (_, one, count) => `${word('act', one)}: ${number(Number(count))}`);
  if (act === 'set_rule') return t(above ? 'log.rule' : 'log.no_rule', { act: word('act', first), count: number(Number(above)) });
  if (act === 'set_letterhead') return detail.split(' ').map((part) => word('letterhead', part)).join(' · ');
  if (act === 'add_clerk') return detail.replace(/\((\w+)\)$/, (_, role) => `(${word('actor', role)})`);
  const key = `log.detail.${detail.replace(/ /g, '_')}`;
  return hasWords(key) && !ABOUT_A_PERSON.includes(act) ? t(key) : detail;
}

function Ids({ label, text }: { label: string; text: string }) {
  const ranges = text.split(' ');
  return (
    <p>
      <span class="hint">{label}:</span>{' '}
      <bdi dir="ltr">{[...ranges.slice(0, MOST_RANGES), ...(ranges.length > MOST_RANGES ? ['…'] : [])].join(', ')}</bdi>
    </p>
  );
}

function Entry({ line }: { line: Line }) {
  if (line.damaged) return <li class="trouble">{t('log.damaged', { line: line.line })}</li>;
  return (
    <li>
      <div>
        <p>
          <bdi>{line.actor}</bdi> <span class="hint">({word('actor', line.actor_kind)})</span>
        </p>
        <p class="hint">
          {t('log.line', { line: line.line })} · {time(line.time)}
        </p>
      </div>
      <div>
        <p>
          <strong>{word('act', line.act)}</strong>
          {line.detail && ' · '}
          <bdi>{detailOf(line)}</bdi>
        </p>
        {line.records && <Ids label={t('log.records', { count: number(line.count) })} text={line.records} />}
        {line.successors && <Ids label={t('log.successors')} text={line.successors} />}
        <SayWhy ground={line.ground} reason={line.reason} />
        {line.reason_destroyed && <p class="hint">{t('log.reason_destroyed')}</p>}
        {line.approver && (
          <p>
            <span class="hint">{t('log.approver')}:</span> <bdi>{line.approver}</bdi>
          </p>
        )}
      </div>
    </li>
  );
}

function Filter({ busy, onSearch }: { busy: boolean; onSearch: (query: Record<string, string>) => void }) {
  const submit = (form: HTMLFormElement) => {
    const typed = new FormData(form);
    const pairs = ['actor', 'act', 'id'].map((name) => [name, String(typed.get(name)).trim()]);
    onSearch(Object.fromEntries(pairs.filter(([, value]) => value)));
  };
  return (
    <form class="filter" onSubmit={(event) => (event.preventDefault(), submit(event.currentTarget))}>
      <label>
        {t('log.who')}
        <input name="actor" dir="auto" autocomplete="off" />
      </label>
      <label>
        {t('log.what')}
        <select name="act">
          <option value="">—</option>
          {ACTS.map((act) => (
            <option key={act} value={act}>
              {word('act', act)}
            </option>
          ))}
        </select>
      </label>
      <label>
        {t('log.id')}
        <input name="id" type="number" min={1} />
      </label>
      <button disabled={busy}>{t('records.find')}</button>
    </form>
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
    const before = newer.length > 0 && { before: String(newer[newer.length - 1].line) };
    const [{ lines, more }] = (await run({ command: 'log show', options: { ...query, ...before } })).objects;
    setShown({ query, lines: [...newer, ...lines.reverse()], more });
  };
  useEffect(() => void attempt(() => load({})), []);
  const write = async (ending: string) => {
    setVerdict(undefined);
    const out = newFile(ending);
    return { out, found: (await run({ command: 'log export', options: { out } })).objects[0] as Verdict };
  };
  const save = (ending: string) =>
    attempt(async () => {
      const { out, found } = await write(ending);
      saveAs(await read(out), `${about.agency}-log-${new Date().toISOString().slice(0, 10)}.${ending}`);
      setVerdict(found);
      await load(shown?.query ?? {});
    });
  const compare = (input: HTMLInputElement) =>
    attempt(async () => {
      const earlier = input.files?.[0];
      if (!earlier) return;
      const since = await send(earlier, 'jsonl');
      input.value = '';
      const { out } = await write('jsonl');
      setVerdict({ ...(await run({ command: 'log check', words: [out], options: { since } })).objects[0], compared: true });
    });
  return (
    <div aria-busy={busy}>
      <section>
        <h1>{t('log.title')}</h1>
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
      {error && <Trouble error={error} />}
      <section>
        <Filter busy={busy} onSearch={(query) => attempt(() => load(query))} />
        {shown?.lines.length === 0 && <p>{t('log.none')}</p>}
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
