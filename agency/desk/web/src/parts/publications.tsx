// The tables that were published, and undoing one of them.
import type { ComponentChildren } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import type { Operations } from '../operations';
import { number, t, time, word } from '../words';
import { useAttempt } from './attempt';
import { Busy } from './busy';
import { Tick } from './form';
import { Heading } from './heading';
import type { Table } from './table_check';
import { Trouble } from './trouble';
import { callWithVault } from './vault';

export type Publication = Operations['records publications']['reply']['publications'][number];

// The counts of a preview, and the acts of the records that it lists for them.
const EFFECTS = { revoked: 'revoke', restored: 'restore', suspended: 'suspend', reinstated: 'reinstate', missing: 'missing', erased: '', unchanged: '' } as const;

function Described({ of }: { of: Publication }) {
  const counts = Object.entries({ correct: of.corrected, revoke: of.revoked, suspend: of.suspended, reinstate: of.reinstated });
  return (
    <p>
      <bdi class="breakable">{of.name}</bdi>
      {of.added > 0 && ` · ${t('undo.added')}: ${number(of.added)}`}
      {counts.map(([act, count]) => count > 0 && ` · ${word('act', act)}: ${number(count)}`)}
      <br />
      <span class="hint">
        {time(of.time)} · <bdi>{of.by}</bdi>
      </span>
    </p>
  );
}

export function Publications({ onUndo }: { onUndo: (one: Publication) => void }) {
  const [all, setAll] = useState<Publication[]>();
  const { error, attempt } = useAttempt();
  useEffect(() => void attempt(async () => setAll((await callWithVault('records publications', {})).publications)), []);
  if (error) return <Trouble error={error} />;
  return (
    <ul>
      {all?.length === 0 && <li>{t('undo.none')}</li>}
      {all?.map((one) => (
        <li key={one.publication}>
          <Described of={one} />
          <button type="button" class="quiet" disabled={one.state === 'undone'} onClick={() => onUndo(one)}>
            {t(one.state === 'undone' ? 'undo.done' : 'undo.preview')}
          </button>
        </li>
      ))}
    </ul>
  );
}

interface UndoProps {
  of: Publication;
  /** Has the values that the publication has replaced. */
  earlier?: Table;
  chooseEarlier: ComponentChildren;
  onDone: () => void;
  onBack: () => void;
}
export function Undo({ of, earlier, chooseEarlier, onDone, onBack }: UndoProps) {
  const [found, setFound] = useState<Operations['records undo']['reply']>();
  const [skips, setSkips] = useState(false);
  const { busy, error, attempt } = useAttempt();
  const request = { publication: of.publication, skip_missing: skips, ...(earlier && { earlier: earlier.file, mapping: earlier.mapping }) };
  const run = (check: boolean) => attempt(async () => setFound(await callWithVault('records undo', { ...request, check, yes: true })));
  useEffect(() => void run(true), []);
  const isDone = found?.ok && !found.checked_only;
  useEffect(() => void (isDone && onDone()), [isDone]);
  const effects = (Object.keys(EFFECTS) as (keyof typeof EFFECTS)[]).filter((name) => found?.[name]);
  const hasActs = effects.some((name) => !['', 'missing'].includes(EFFECTS[name]));
  const outcome = !found?.missing ? 'undo.done' : hasActs ? 'undo.partly' : 'register.no_change';
  return (
    <section class="task" aria-busy={busy}>
      <Heading of={isDone}>{t(isDone ? outcome : 'undo.title')}</Heading>
      <Described of={of} />
      {earlier && <p class="breakable">{`${t('undo.earlier')}: \u2068${earlier.name}\u2069`}</p>}
      <ul>
        {effects.map((name) => (
          <li key={name}>
            <strong>{`${t(`undo.${name}`)}: ${number(found![name])}`}</strong>
            <bdi class="hint breakable">{found!.records.flatMap((one) => (one.act === EFFECTS[name] ? one.number : [])).join(', ')}</bdi>
          </li>
        ))}
      </ul>
      <p>{t('undo.means')}</p>
      <p class="hint">{t('undo.hidden')}</p>
      {isDone && found.missing > 0 && <p class="notice">{t('undo.later')}</p>}
      {!isDone && !!found?.missing && (
        <div class="notice">
          <p>{t('undo.needs_table')}</p>
          <p>{chooseEarlier}</p>
          <Tick label={t('undo.skip')} checked={skips} onTick={setSkips} />
        </div>
      )}
      {error && <Trouble error={error} />}
      <div class="choices">
        {found && !isDone && (found.missing === 0 || skips) && (
          <button type="button" class="danger" disabled={busy} onClick={() => run(false)}>
            {t('notices.undo_yes')}
          </button>
        )}
        <button type="button" class="quiet" disabled={busy} onClick={onBack}>
          {t('records.back')}
        </button>
      </div>
      <Busy busy={busy} />
    </section>
  );
}
