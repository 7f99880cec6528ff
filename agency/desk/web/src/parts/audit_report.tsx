// The audit of the ledger as a report for the printer.
import type { Json } from '../desk';
import { type Key, number, t, zonedTime } from '../words';
import { agencyWithState } from './agencies';
import { Heading } from './heading';
import { MonthsOfAgencies, UnusualInLedger } from './ledger_charts';
import { agencyInSentence } from './ledger_words';
import { InEnglish } from './trouble';

export const verdictOf = ({ ok, missing, entries }: Json) => (missing ? t('ledger.sound_up_to', { entry: number(entries) }) : t(ok ? 'ledger.sound' : 'ledger.unsound'));

export const signersOf = (audit: Json): string => audit.signed_by.map((one: Json) => `\u2068${agencyWithState(one.agency)}\u2069`).join(t('register.comma'));

const entriesOf = (run: Json) => ({ first: number(run.first_entry), last: number(run.last_entry) });

/** A sentence for each run of entries in `dated_ahead` and `dated_behind`. */
export const wrongDates = ({ dated_ahead = [], dated_behind = [] }: Json): string[] => [
  ...dated_ahead.map((run: Json) => t('ledger.dated_ahead', { ...entriesOf(run), time: zonedTime(run.until) })),
  ...dated_behind.map((run: Json) => t('ledger.dated_behind', { ...entriesOf(run), time: zonedTime(run.head_time) })),
];

function Facts({ rows, areCodes }: { rows: [Key, string | undefined][]; areCodes?: boolean }) {
  return (
    <dl>
      {rows
        .filter(([, value]) => value)
        .map(([key, value]) => (
          <div key={key}>
            <dt>{t(key)}</dt>
            <dd class="breakable">{areCodes ? <code dir="ltr">{value}</code> : value}</dd>
          </div>
        ))}
    </dl>
  );
}

function Findings({ audit, since }: { audit: Json; since: boolean }) {
  const rejected = Object.entries<number>(audit.rejected_entries);
  return (
    <section>
      <h2>{t('report.findings')}</h2>
      <ul class="rows">
        {audit.ok && <li>{t('ledger.signed', { time: zonedTime(audit.head_time) })}</li>}
        {audit.ok && since && <li>{t('ledger.since_agrees')}</li>}
        {audit.missing && <li>{t('ledger.missing', { count: number(audit.missing.entries) })}</li>}
        {wrongDates(audit).map((sentence) => (
          <li key={sentence} class="odd">
            {sentence}
          </li>
        ))}
        {audit.finding && (
          <li>
            {!audit.fork && t('ledger.finding', { entry: number(audit.finding.entry_index), agency: agencyInSentence(audit.finding.agency || '—') })} <InEnglish text={audit.finding.detail} folded={false} />
          </li>
        )}
        {audit.repeated_because && (
          <li>
            <InEnglish text={audit.repeated_because} folded={false} />
          </li>
        )}
        {rejected.map(([verdict, count]) => (
          <li key={verdict}>
            {t('ledger.rejected')} {number(count)} (<bdi>{verdict}</bdi>)
          </li>
        ))}
      </ul>
      <p class="hint">{t('report.limits')}</p>
    </section>
  );
}

/** `since`: the audit was compared with an earlier report. */
export function AuditReport({ audit, since, agency, onBack }: { audit: Json; since: boolean; agency: string; onBack: () => void }) {
  return (
    <div class="report">
      <section>
        <Heading>{t('report.title')}</Heading>
        <p class={audit.ok && !audit.missing ? undefined : 'odd'}>
          <strong>{verdictOf(audit)}</strong>
        </p>
        <div class="choices">
          <button type="button" onClick={() => print()}>
            {t('print')}
          </button>
          <button type="button" class="quiet" onClick={onBack}>
            {t('records.back')}
          </button>
        </div>
        <h2>{t('report.checked')}</h2>
        <p>{t('report.checks')}</p>
        <Facts
          rows={[
            ['report.auditor', `\u2068${agencyWithState(agency)}\u2069`],
            ['report.entries', number(audit.entries)],
            ['ledger.attested', number(audit.attestations)],
            ['report.first', audit.entries > 0 ? zonedTime(audit.first_time) : undefined],
            ['report.last', audit.entries > 0 ? zonedTime(audit.last_time) : undefined],
            ['report.signers', signersOf(audit)],
          ]}
        />
        {audit.last_full_replay && <p>{t('ledger.replayed_all', { time: zonedTime(audit.last_full_replay) })}</p>}
      </section>
      <Findings audit={audit} since={since} />
      <UnusualInLedger audit={audit} showsAll />
      <MonthsOfAgencies audit={audit} />
      <section>
        <h2>{t('report.repeat')}</h2>
        <p>{t('report.repeat_how', { save: t('ledger.save'), compare: t('ledger.compare') })}</p>
        <code class="command" dir="ltr">
          symbolon audit --profile auditor/client.toml --since report.json
        </code>
        <Facts areCodes rows={[['report.network', audit.network], ['report.root', audit.root], ['report.status_root', audit.status_root]]} />
        <p class="signature">{t('report.signature')}</p>
      </section>
    </div>
  );
}
