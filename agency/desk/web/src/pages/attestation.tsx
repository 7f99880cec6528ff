// Shows what has happened to an attestation, and asks for its status, or a paper's, at a given time.
import { useEffect, useState } from 'preact/hooks';
import { DeskError, type Job, type Json, newFile, run, send } from '../desk';
import { useAttempt } from '../parts/attempt';
import { CheckedSoFar } from '../parts/checked_so_far';
import { firstCode, papersInFile } from '../parts/codes';
import { type InputType, ofType } from '../parts/input_type';
import { attestationAddress } from '../parts/ledger_addresses';
import { AuditedUpTo } from '../parts/ledger_entry';
import { addressParts, goTo } from '../parts/page_request';
import { AttestationHistory, PastReport } from '../parts/past_report';
import { OWN_ZONE, ZONES } from '../parts/time_zones';
import { Trouble } from '../parts/trouble';
import { dateOf } from '../parts/unusual_days';
import { type Key, number, plainDigits, t } from '../words';

export function Attestation() {
  const [, attestation = '', askedAt = '', askedZone = 'UTC'] = addressParts();
  const [typed, setTyped] = useState({ number: attestation, day: '', clock: '', zone: OWN_ZONE });
  const [answer, setAnswer] = useState<{ audit: Json; file?: string }>();
  const [job, setJob] = useState<Job>();
  const { busy, error, setError, attempt } = useAttempt(attestation !== '');

  // Without a time, only the history is shown.
  const ask = async (about: Record<string, string | string[]>, at: string, timeZone: string, papers: string[] = []) => {
    setAnswer(undefined);
    const file = at ? newFile('json') : undefined;
    const [audit] = (await run({ command: 'audit', options: { ...about, at: at || dateOf(Date.now()), 'time-zone': timeZone, ...(file && { report: file }) } }, setJob)).objects;
    if (!audit.ok) throw new DeskError('', 'DATA_LOSS', 'not_sound');
    papers.forEach((name, i) => (audit.statuses[i].paper = name));
    setAnswer({ audit, file });
  };
  useEffect(() => void (attestation && attempt(() => ask({ number: attestation }, decodeURIComponent(askedAt), decodeURIComponent(askedZone)))), []);
  if (answer?.file) return <PastReport audit={answer.audit} file={answer.file} onClose={() => setAnswer(undefined)} />;

  const { day, clock, zone } = typed;
  const typedTime = () => day && day + (clock && 'T' + clock);
  const submit = (event: Event) => {
    event.preventDefault();
    // Pages write numbers with separators, and people copy them.
    const digits = plainDigits(typed.number).replace(/[\s,.٬]/g, '');
    if (/^\d{1,15}$/.test(digits)) goTo(attestationAddress(Number(digits), typedTime(), zone));
    else setError(new Error(t('past.no_number')));
  };
  const choosePaper = (input: HTMLInputElement) =>
    attempt(async () => {
      const file = input.files?.[0];
      input.value = '';
      if (!day) throw new Error(t('past.day_needed'));
      if (!file) return;
      // A page without a code is an error, because the report would otherwise seem to cover it.
      const papers = await papersInFile(file);
      const paper = await Promise.all(papers.map((one) => send(firstCode([one]), 'txt')));
      await ask({ paper }, typedTime(), zone, papers.map(({ from }) => from));
    });
  const bind = (name: keyof typeof typed) => ({ value: typed[name], onInput: (e: Event) => setTyped((now) => ({ ...now, [name]: (e.target as HTMLInputElement).value })) });
  const enter = (label: Key, name: keyof typeof typed, type: InputType) => (
    <label>
      {t(label)}
      <input {...bind(name)} id={name} {...ofType(type)} required={name === 'day' && clock !== ''} autocomplete="off" />
    </label>
  );
  const status = answer?.audit.statuses[0];
  return (
    <div aria-busy={busy}>
      <section>
        <h1>{t('menu.attestation')}</h1>
        <p>{t('past.how')}</p>
        <form class="filter" onSubmit={submit}>
          {enter('past.day', 'day', 'date')}
          {enter('past.clock', 'clock', 'time')}
          <label>
            {t('past.zone')}
            <select {...bind('zone')}>
              {ZONES.map((name) => (
                <option key={name}>{name}</option>
              ))}
            </select>
          </label>
          {enter('past.number', 'number', 'text')}
          <button disabled={busy}>{t(day ? 'past.report' : 'ledger.search')}</button>
          <label class="button quiet">
            {t('past.paper')}
            <input type="file" disabled={busy} onChange={(e) => choosePaper(e.currentTarget)} />
          </label>
        </form>
        {busy && <CheckedSoFar job={job} label={t('ledger.title')} />}
        {error && <Trouble error={error} />}
      </section>
      {status && (
        <section role="status">
          <h2>{t('past.attestation', { number: number(status.attestation) })}</h2>
          {status.history.length === 0 ? <p>{t('ledger.no_such', { number: number(status.attestation) })}</p> : <AttestationHistory status={status} />}
          <AuditedUpTo audited={answer.audit} />
        </section>
      )}
    </div>
  );
}
