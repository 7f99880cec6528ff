// What the office's log says of one record: its changes and prints, and then who has seen it. A long log takes a while, so it is
// read only on request.
import { useState } from 'preact/hooks';
import { t } from '../words';
import { useAttempt } from '../parts/attempt';
import { Folded } from '../parts/folded';
import { Entry, isReading, type Line } from '../parts/log_entry';
import { Trouble } from '../parts/trouble';
import { callWithVault } from '../parts/vault';

function Entries({ lines }: { lines: Line[] }) {
  return (
    <ul class="log">
      {lines.map((line) => (
        <Entry key={`${line.line} ${line.merged_from}`} line={line} inHistory />
      ))}
    </ul>
  );
}

function ChangesAndReadings({ lines }: { lines: Line[] }) {
  const readings = lines.filter(isReading);
  return (
    <>
      <Entries lines={lines.filter((line) => !isReading(line))} />
      {readings.length > 0 && <Folded summary={t('records.seen_by')} content={() => <Entries lines={readings} />} />}
    </>
  );
}

export function History({ attestation }: { attestation: number }) {
  const [lines, setLines] = useState<Line[]>();
  const { busy, error, attempt } = useAttempt();
  const load = () =>
    attempt(async () => {
      const { history } = await callWithVault('records show', { attestation: [attestation], history: true });
      setLines((history as Line[]).reverse());
    });
  return (
    <section aria-busy={busy}>
      <h2>{t('records.history')}</h2>
      {error && <Trouble error={error} />}
      {lines ? (
        <ChangesAndReadings lines={lines} />
      ) : (
        <button type="button" class="quiet" disabled={busy} onClick={load}>
          {t('records.show_history')}
        </button>
      )}
    </section>
  );
}
