// What the page judges by, and why that may not be current.
import { number, t, time } from '../words';
import type { Knowledge } from './lists';
import { settings } from './settings';

const knownUntil = ({ lists }: Knowledge) => (lists ? t('link.known', { time: time(lists.snapshot.asOf.toISOString()) }) : t('reason.no_lists'));

const isTooOld = ({ lists }: Knowledge) => lists !== undefined && Date.now() - +lists.snapshot.asOf > settings.max_age_seconds * 1000;

/** The page cannot tell an old list from a clock that runs ahead. The visitor can. */
export const deviceDate = () => t('site.device_date', { time: time(new Date().toISOString()) });

/** Above the page, if a visitor must know it. */
export function Warnings({ knowledge }: { knowledge: Knowledge }) {
  const { problem } = knowledge;
  return (
    <>
      {!isSecureContext && <p class="trouble later">{t('site.insecure')}</p>}
      {(problem || isTooOld(knowledge)) && (
        <p class="trouble later" role="status">
          {problem && <strong>{t(`site.${problem}`)}</strong>} {knownUntil(knowledge)} {isTooOld(knowledge) && `${t('site.too_old')} ${deviceDate()}`}
        </p>
      )}
    </>
  );
}

export function Known({ knowledge, worksOffline, onRenew }: { knowledge: Knowledge; worksOffline: boolean; onRenew: () => void }) {
  const { lists, busy, progress } = knowledge;
  return (
    <footer aria-busy={busy}>
      <p>
        {lists || !busy ? knownUntil(knowledge) : t('show.busy')} {lists && worksOffline && t('site.works_offline')}
      </p>
      {progress && <p>{t('link.syncing', { done: number(progress.done), all: number(progress.all) })}</p>}
      <button type="button" class="quiet" onClick={onRenew}>
        {t('site.renew')}
      </button>
      {lists && (
        <details>
          <summary>{t('site.issuers')}</summary>
          <ul>
            {lists.trust.agencies.map(({ id, name, standing }) => (
              <li key={id}>
                <bdi>
                  {name} ({id})
                </bdi>
                {standing === 'suspended' && `: ${t('status.suspended')}`}
              </li>
            ))}
          </ul>
        </details>
      )}
    </footer>
  );
}
