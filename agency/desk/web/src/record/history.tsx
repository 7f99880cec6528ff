// What the office's log says of one record. A long log takes a while, so it is read only on request.
import { useState } from 'preact/hooks';
import { t } from '../words';
import { useAttempt } from '../parts/attempt';
import { Entry, type Line } from '../parts/log_entry';
import { Trouble } from '../parts/trouble';
import { callWithVault } from '../parts/vault';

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
        <ul class="log">
          {lines.map((line) => (
            <Entry key={`${line.line} ${line.merged_from}`} line={line} />
          ))}
        </ul>
      ) : (
        <button type="button" class="quiet" disabled={busy} onClick={load}>
          {t('records.show_history')}
        </button>
      )}
    </section>
  );
}
