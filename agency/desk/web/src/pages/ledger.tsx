import { useEffect, useState } from 'preact/hooks';
import { type About, finish, type Json, type Job, jobs, newFile, read, run, saveAs, send } from '../desk';
import { AuditReport, wrongDates, verdictOf } from '../parts/audit_report';
import { CheckedSoFar } from '../parts/checked_so_far';
import { LedgerCharts, UnusualInLedger } from '../parts/ledger_charts';
import { agencyInSentence } from '../parts/ledger_words';
import { InEnglish, Trouble } from '../parts/trouble';
import { number, t, time } from '../words';

// Without a state to go on from, the audit of so many entries takes too long to be repeated whenever the page opens.
const MANY_ENTRIES = 10_000;

function Verdict({ audit, since }: { audit: Json; since: boolean }) {
  return (
    <section class={`result ${!audit.ok ? 'not_verified' : audit.missing ? 'attention' : 'verified'}`}>
      <div class="verdict">
        <h1>{verdictOf(audit)}</h1>
        {audit.missing && <p>{t('ledger.missing', { count: number(audit.missing.entries) })}</p>}
        {audit.ok && <p>{t('ledger.signed', { time: time(audit.head_time) })}</p>}
        {wrongDates(audit).map((sentence) => <p key={sentence}>{sentence}</p>)}
        {audit.last_full_replay && <p>{t('ledger.replayed', { count: number(audit.replayed.entries) })} {t('ledger.replayed_all', { time: time(audit.last_full_replay) })}</p>}
        {audit.ok && since && <p>{t('ledger.since_agrees')}</p>}
        {audit.finding && !audit.fork && <p>{t('ledger.finding', { entry: number(audit.finding.entry_index), agency: agencyInSentence(audit.finding.agency || '—') })}</p>}
      </div>
      {(audit.finding || audit.repeated_because) && <InEnglish text={audit.finding?.detail ?? audit.repeated_because} folded={!audit.fork} />}
    </section>
  );
}

export function Ledger({ about: { agency } }: { about: About }) {
  const [audit, setAudit] = useState<Json>();
  const [since, setSince] = useState(false);
  const [job, setJob] = useState<Job>();
  const [error, setError] = useState<Error>();
  const [report, setReport] = useState('');
  const [isForPrint, setForPrint] = useState(false);

  const show = async (work: () => Promise<Job & { objects: Json[] }>) => {
    setError(undefined);
    setAudit(undefined);
    try {
      const { objects, about } = await work();
      setAudit(objects[0]);
      setSince(about.compared);
      setReport(about.audit_report);
    } catch (e) {
      setError(e as Error);
    }
    setJob(undefined);
  };
  const start = async (earlier?: File, full = false) => {
    const file = newFile('json');
    const options = { report: file, full, ...(earlier && { since: await send(earlier, 'json') }) };
    return run({ command: 'audit', options, about: { audit_report: file, compared: earlier !== undefined } }, setJob);
  };
  const replay = (earlier?: File) => show(() => start(earlier));
  const goOn = async () => {
    const last = (await jobs()).filter((one) => one.about?.audit_report).pop();
    if (!last || (last.done && !(last.exit <= 1 && last.total >= MANY_ENTRIES))) return start();
    const result = await finish(last, setJob);
    return last.done && result.objects[0].last_full_replay ? start() : result;
  };
  useEffect(() => void show(goOn), []);

  if (audit && isForPrint) return <AuditReport audit={audit} since={since} agency={agency} onBack={() => setForPrint(false)} />;
  return (
    <>
      {!audit && !error && (
        <section>
          <h1>{t('ledger.title')}</h1>
          <p role="status">{t('ledger.busy')}</p>
          <CheckedSoFar job={job} label={t('ledger.title')} />
        </section>
      )}
      {error && (
        <section>
          <h1>{t('ledger.title')}</h1>
          <Trouble error={error} />
          <button type="button" onClick={() => replay()}>
            {t('ledger.again')}
          </button>
        </section>
      )}
      {audit && (
        <>
          <Verdict audit={audit} since={since} />
          <div class="choices actions">
            <button type="button" onClick={async () => saveAs(await read(report, 'application/json'), `symbolon-audit-${audit.head_time.slice(0, 10)}.json`)}>
              {t('ledger.save')}
            </button>
            <button type="button" onClick={() => setForPrint(true)}>
              {t('report.open')}
            </button>
            <label class="button">
              {t('ledger.compare')}
              <input type="file" accept=".json" onChange={(e) => e.currentTarget.files?.[0] && replay(e.currentTarget.files[0])} />
            </label>
            <button type="button" class="quiet" onClick={() => replay()}>
              {t('ledger.again')}
            </button>
            <button type="button" class="quiet" onClick={() => show(() => start(undefined, true))}>
              {t('ledger.full')}
            </button>
          </div>
          <UnusualInLedger audit={audit} />
          <LedgerCharts audit={audit} />
        </>
      )}
    </>
  );
}
