// What has gone wrong in an office while nobody was looking. It stays on the start page until it is dealt with.
import type { Tasks } from '../operations';
import { t, time } from '../words';
import type { Draft } from './drafts';
import { EndedRequest } from './unfinished';

function Alarm({ says, verbatim }: { says: string; verbatim: string }) {
  return (
    <div class="trouble" role="status">
      <p>{says}</p>
      <code class="command" dir="ltr">
        {verbatim}
      </code>
    </div>
  );
}

interface Props {
  of: Tasks;
  me?: string;
  drafts: Draft[];
  onDismiss: (item: string) => Promise<void>;
}

export function AlarmList({ of, me, drafts, onDismiss }: Props) {
  return (
    <>
      {(of.restoring || of.held.length > 0) && <Alarm says={t('start.undecided')} verbatim="symbolon records waiting" />}
      {of.enter_again.map(({ item, since }) => (
        <div key={item} class="trouble" role="status">
          <p>{t('start.enter_again', { time: time(since) })}</p>
          <button type="button" class="quiet" onClick={() => onDismiss(item)}>
            {t('start.entered_again')}
          </button>
        </div>
      ))}
      {of.lists_due && <Alarm says={t('start.lists_due')} verbatim="symbolon signer lists" />}
      {of.backup_failure && <Alarm says={t('start.backup_failed')} verbatim={of.backup_failure} />}
      {of.lapsed
        .filter(({ clerk }) => clerk === me)
        .map((one) => (
          <EndedRequest key={one.item} one={one} kept={drafts.find(({ request }) => request === one.request)} onDismiss={onDismiss} />
        ))}
    </>
  );
}
