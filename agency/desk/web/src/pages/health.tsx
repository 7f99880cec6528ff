// What `symbolon doctor` finds: all that this desk depends on.
import { useEffect, useState } from 'preact/hooks';
import type { ReplyOf } from '../call';
import type { About } from '../desk';
import { InEnglish, Trouble } from '../parts/trouble';
import { callWithVault } from '../parts/vault';
import { type Key, number, t } from '../words';

const WARNING_DAYS = 60;

type Checkup = ReplyOf<'doctor'>;

/** On every page, while the desk's own certificate is about to expire. */
export function CertificateBanner({ about: { certificate_days: days } }: { about: About }) {
  if (days >= WARNING_DAYS) return null;
  return (
    <p class={days < 0 ? 'trouble' : 'trouble later'} role="status">
      {days < 0 ? t('health.expired') : t('health.expires', { days: number(days) })}
    </p>
  );
}

function Topic({ name, faults }: { name: string; faults: Checkup['faults'] }) {
  return (
    <div>
      <dt>{t(`health.topic.${name}` as Key)}</dt>
      <dd>
        {faults.length === 0 && t('health.well')}
        {faults.map(({ urgent, what, remedy }) => (
          <div key={what} class={urgent ? 'trouble' : 'trouble later'}>
            <strong>{t(urgent ? 'health.urgent' : 'health.later')}</strong> <InEnglish text={`${what} ${remedy}`} folded />
          </div>
        ))}
      </dd>
    </div>
  );
}

export function Health() {
  const [checkup, setCheckup] = useState<Checkup>();
  const [error, setError] = useState<Error>();
  const look = () => {
    setCheckup(undefined);
    setError(undefined);
    callWithVault('doctor', {}).then(setCheckup, setError);
  };
  useEffect(look, []);
  return (
    <section aria-busy={!checkup && !error}>
      <h1>{t('menu.health')}</h1>
      <p role="status">{!error && t(!checkup ? 'health.busy' : checkup.faults.length === 0 ? 'health.all_well' : 'health.faults')}</p>
      {checkup && (
        <dl>
          {checkup.topics.map((name) => (
            <Topic key={name} name={name} faults={checkup.faults.filter(({ topic }) => topic === name)} />
          ))}
        </dl>
      )}
      {error && <Trouble error={error} />}
      <button type="button" class="quiet" disabled={!checkup && !error} onClick={look}>
        {t('health.again')}
      </button>
    </section>
  );
}
