// When records will be destroyed, and keeping them longer.
import { useState } from 'preact/hooks';
import type { Operations, RecordView } from '../operations';
import { day, number, t, word } from '../words';
import { useAttempt } from './attempt';
import { whose } from './catalogue';
import { TextEntry, Tick, whyNotInRange } from './form';
import { goTo } from './page_request';
import { Trouble } from './trouble';
import { callWithVault } from './vault';

const MOST_YEARS = 200;

/** Says why this is no retention period, or nothing if it is one. */
export const whyNoPeriod = (years: string) => whyNotInRange(years, MOST_YEARS);

const keptUntil = ({ keep_until: until }: RecordView) => (until ? t('retention.until', { day: day(until.slice(0, 10)) }) : t('retention.for_ever'));

export function Retention({ record, onExtended }: { record: RecordView; onExtended: () => Promise<void> }) {
  const [years, setYears] = useState('');
  const [all, setAll] = useState(false);
  const [extended, setExtended] = useState<number>();
  const { busy, error, attempt } = useAttempt();
  const extend = async () => {
    if (whyNoPeriod(years)) throw new Error(whyNoPeriod(years));
    const which = all ? { all, type: record.record_type, yes: true } : { attestation: [record.attestation_number!] };
    setExtended((await callWithVault('records keep', { ...which, years: Number(years) })).extended);
    await onExtended();
  };
  return (
    <section aria-busy={busy}>
      <h2>{t('act.set_retention')}</h2>
      <p>{keptUntil(record)}</p>
      {record.keep_until && record.may_change && (
        <details>
          <summary>{t('retention.longer')}</summary>
          <form noValidate onSubmit={(event) => (event.preventDefault(), void attempt(extend))}>
            <TextEntry id="years" kind="digits" label={t('register.years')} hint={t('retention.hint')} value={years} onValue={setYears} />
            <Tick label={t('retention.all')} checked={all} onTick={setAll} />
            <p role="status">{extended !== undefined && t('retention.extended', { count: number(extended) })}</p>
            {error && <Trouble error={error} />}
            <button disabled={busy}>{t('retention.extend')}</button>
          </form>
        </details>
      )}
    </section>
  );
}

/** The records that will soon be destroyed. Views are logged, so they are loaded only on request. */
export function ExpiringRecords() {
  const [found, setFound] = useState<Operations['records retention']['reply']>();
  const { busy, error, attempt } = useAttempt();
  return (
    <>
      <button type="button" class="quiet" aria-expanded={!!found} onClick={() => busy || attempt(async () => setFound(found ? undefined : await callWithVault('records retention', {})))}>
        {t(found ? 'start.hide_records' : 'start.show_records')}
      </button>
      {error && <Trouble error={error} />}
      <ul>
        {found?.expiring.map((one) => (
          <li key={one.id}>
            <p>
              <bdi>{whose(one.attributes)}</bdi> · {word('type', one.record_type)} <span class="hint">{keptUntil(one)}</span>
            </p>
            <button type="button" onClick={() => goTo(`records/${one.attestation_number}`)}>
              {t('start.open_record', { number: `\u2066${one.number_as_registered}\u2069` })}
            </button>
          </li>
        ))}
      </ul>
    </>
  );
}
