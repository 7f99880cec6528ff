// Who was unusually busy in the last days, in a vault that many offices share.
import { call } from '../call';
import { day, number, t, word } from '../words';
import { useLoad } from './attempt';
import { Trouble } from './trouble';

export function UnusualClerks({ onOpen }: { onOpen: (query: Record<string, string>) => void }) {
  const { value: found, error } = useLoad(() => call('log unusual', {}));
  if (error) return <Trouble error={error} />;
  if (!found?.counted) return null;
  return (
    <section>
      <h2>{t('log.unusual')}</h2>
      <p class="hint">{t(found.unusual.length > 0 ? 'log.unusual_how' : 'log.unusual_none')}</p>
      <ul class="list">
        {found.unusual.map(({ day: when, actor, actor_office, act, count, usual, is_first }) => (
          <li key={`${when} ${actor} ${act}`}>
            <button type="button" class="quiet" onClick={() => onOpen({ actor, act })}>
              <strong dir="auto">{actor_office ? `${actor} · ${actor_office}` : actor}</strong>
              <span>
                {day(when)} · {word('act', act)}: {number(count)}
              </span>
              <span>{t(is_first ? 'log.usual_others' : 'log.usual', { count: number(Math.round(usual)) })}</span>
            </button>
          </li>
        ))}
      </ul>
    </section>
  );
}
