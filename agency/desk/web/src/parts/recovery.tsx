// What a supervisor decides after a vault was restored (docs/guides/recovery.md).
import { useState } from 'preact/hooks';
import { call, type ReplyOf } from '../call';
import type { DeskError } from '../desk';
import { number, t, time } from '../words';
import { FinalWarning } from './actions';
import { useAttempt, useLoad } from './attempt';
import { Tick } from './form';
import { Trouble } from './trouble';
import { Undecided } from './undecided';

interface StepProps {
  says: string;
  warning?: string;
  statement: string;
  action: string;
  mayDecide: boolean;
  onYes: () => Promise<unknown>;
}
/** Each step is final, so the supervisor first ticks what it presumes. */
function Step({ says, warning, statement, action, mayDecide, onYes }: StepProps) {
  const [isStated, setStated] = useState(false);
  const { busy, error, attempt } = useAttempt();
  const isRequested = (error as DeskError | undefined)?.reason === 'approval_needed';
  return (
    <li aria-busy={busy}>
      <p>{says}</p>
      {error && (isRequested ? <p class="notice" role="alert">{t('recovery.approval_needed')}</p> : <Trouble error={error} />)}
      {mayDecide ? (
        <>
          <FinalWarning>{warning && <p>{warning}</p>}</FinalWarning>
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
  overview: ReplyOf<'clerk overview'>;
  isStateWide: boolean;
  onDecided: () => void;
}
export function Recovery({ overview, isStateWide, onDecided: renewOverview }: Props) {
  const { value: tasks, error, reload } = useLoad(async () => {
    const summary = await call('tasks summary', {});
    return summary.undecided_count > 0 ? call('records waiting', {}) : summary; // Only the second is a logged view.
  });
  const onDecided = () => reload().then(renewOverview);
  const { lost_count: lost } = overview;
  if (!tasks) return error ? <Trouble error={error} /> : null;
  const step = (kind: 'lost' | 'held' | 'notices', decide: () => Promise<unknown>, key = '', values = {}) => (
    <Step key={kind + key} says={t(`recovery.${kind}`, values)} warning={kind === 'lost' ? t('recovery.lost_warning', { count: number(lost ?? 0) }) : undefined} statement={t(`recovery.${kind}_tick`)} action={t(`recovery.${kind}_yes`)} mayDecide={isStateWide} onYes={() => decide().then(onDecided)} />
  );
  const lacksCount = overview.lost_attestations && isStateWide && lost === undefined;
  const settle = { yes: true, without_records: true };
  const steps = [
    ...(overview.lost_attestations && !lacksCount ? [step('lost', () => call('records waiting', { revoke_lost: true, ...settle }, { isQuiet: true }))] : []),
    ...tasks.held.map((one) => step('held', () => call('records waiting', { dismiss: [one.item], ...settle }), one.item, { time: time(one.time) })),
    ...(overview.notices_stopped ? [step('notices', () => call('notices resume', { yes: true }))] : []),
  ];
  return (
    <>
      {lacksCount && <Trouble error={new Error(`${t('recovery.lost')} ${t('failure.UNAVAILABLE')}`)} />}
      {steps.length > 0 && (
        <section class="task" aria-label={t('recovery.title')}>
          <h2>{t('recovery.title')}</h2>
          <ul>{steps}</ul>
        </section>
      )}
      {tasks.undecided_count > 0 && <Undecided records={tasks.undecided} onDecided={onDecided} />}
    </>
  );
}
