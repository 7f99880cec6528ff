// What a supervisor decides after a vault was restored (docs/guides/recovery.md).
import { useEffect, useState } from 'preact/hooks';
import { call } from '../call';
import type { Tasks } from '../operations';
import { t, time } from '../words';
import { useAttempt } from './attempt';
import { Tick } from './form';
import { Trouble } from './trouble';
import { Undecided } from './undecided';

interface StepProps {
  says: string;
  statement: string;
  action: string;
  mayDecide: boolean;
  onYes: () => Promise<unknown>;
}
/** Each step is final, so the supervisor first ticks what it presumes. */
function Step({ says, statement, action, mayDecide, onYes }: StepProps) {
  const [isStated, setStated] = useState(false);
  const { busy, error, attempt } = useAttempt();
  return (
    <li aria-busy={busy}>
      <p>{says}</p>
      {error && <Trouble error={error} />}
      {mayDecide ? (
        <>
          <Tick label={statement} checked={isStated} onTick={setStated} />
          <button type="button" class="danger" disabled={busy || !isStated} onClick={() => attempt(async () => void (await onYes()))}>
            {action}
          </button>
        </>
      ) : (
        <p class="hint">{t('recovery.state_wide')}</p>
      )}
    </li>
  );
}

interface Props {
  overview: { lost_attestations: boolean; notices_stopped: boolean };
  isStateWide: boolean;
  onDecided: () => void;
}
export function Recovery({ overview, isStateWide, onDecided }: Props) {
  const [tasks, setTasks] = useState<Tasks>();
  const { error, attempt } = useAttempt();
  // Each view of a record is logged, so they are loaded only after the supervisor has asked for them.
  const [showsRecords, setShowsRecords] = useState(false);
  useEffect(() => void attempt(async () => setTasks(await (showsRecords ? call('records waiting', {}) : call('tasks summary', {})))), [overview, showsRecords]);
  if (!tasks) return error ? <Trouble error={error} /> : null;
  const step = (kind: 'lost' | 'held' | 'notices', decide: () => Promise<unknown>, key = '', values = {}) => (
    <Step key={kind + key} says={t(`recovery.${kind}`, values)} statement={t(`recovery.${kind}_tick`)} action={t(`recovery.${kind}_yes`)} mayDecide={isStateWide} onYes={() => decide().then(onDecided)} />
  );
  const settle = { yes: true, without_records: true };
  const steps = [
    ...(overview.lost_attestations ? [step('lost', () => call('records waiting', { revoke_lost: true, ...settle }))] : []),
    ...tasks.held.map((one) => step('held', () => call('records waiting', { dismiss: [one.item], ...settle }), one.item, { time: time(one.time) })),
    ...(overview.notices_stopped ? [step('notices', () => call('notices resume', { yes: true }))] : []),
  ];
  const toggle = (
    <button type="button" class="quiet" aria-expanded={showsRecords} onClick={() => setShowsRecords(!showsRecords)}>
      {t(showsRecords ? 'start.hide_records' : 'start.show_records')}
    </button>
  );
  return (
    <>
      {steps.length > 0 && (
        <section class="task" aria-label={t('recovery.title')}>
          <h2>{t('recovery.title')}</h2>
          <ul>{steps}</ul>
        </section>
      )}
      {tasks.undecided_count > 0 && <Undecided records={tasks.undecided} toggle={toggle} onDecided={onDecided} />}
    </>
  );
}
