// The printable report on the status that attestations had at a given time. It is never green, unlike today's verdict.
import { type Json, read, saveAs } from '../desk';
import { number, t, word, zonedTime } from '../words';
import { Action } from './actions';
import { Attributes } from './attributes';
import { signersOf } from './audit_report';
import { Heading } from './heading';
import { EntryLink, Fact, Hash } from './ledger_entry';
import { agencyInSentence, happened } from './ledger_words';

const kindAndIssuer = ({ record_type, issuer }: Json) => `${word('type', record_type)} · ${agencyInSentence(issuer)}`;

/** `status` is one of the `statuses` of `symbolon audit --at`. In a report, the changes after the time that was asked about are marked. */
export function AttestationHistory({ status, isReport }: { status: Json; isReport?: boolean }) {
  return (
    <>
      {status.issuer && !isReport && <p>{kindAndIssuer(status)}</p>}
      <ol class="events">
        {status.history.map((event: Json) => (
          <li key={event.entry}>
            {isReport && event.is_later && `${t('past.later')} `}
            <strong>{happened(event.what)}</strong> <EntryLink entry={event.entry} time={event.time} />
          </li>
        ))}
      </ol>
    </>
  );
}

function PastStatus({ status }: { status: Json }) {
  const { from, until, spans, status_then: then, doubtful_date: doubt } = status;
  // Only a paper shows its first and last day. Without one, an eVisa that had ended must not be called valid.
  const was = (code: string) => word('past.was', code === 'valid' && !status.attributes ? 'in_force' : code);
  return (
    <section>
      <h2 class="breakable" dir="auto">
        {status.paper ?? t('past.attestation', { number: number(status.attestation) })}
      </h2>
      {status.issuer && <p>{kindAndIssuer(status)}</p>}
      <dl>
        {status.paper && <Fact name={t('past.number')}>{number(status.attestation)}</Fact>}
        {status.paper && (
          <Fact name={t('past.code_hash')}>
            <Hash of={status.paper_sha256} />
          </Fact>
        )}
        <Fact name={t('past.asked')}>
          <p>
            <bdi>{status.asked}</bdi>
          </p>
          <p class="hint">{from === until ? zonedTime(from) : t('ledger.range', { first: zonedTime(from), last: zonedTime(until) })}</p>
        </Fact>
        <Fact name={t('past.then')}>
          <p class="then">{was(then)}</p>
          {then === 'changed' && spans.map((span: Json) => <p key={span.from + span.status}>{t('past.span', { time: zonedTime(span.from), status: was(span.status) })}</p>)}
          {!status.attributes && status.history.length > 0 && <p class="odd">{t('past.limits_number')}</p>}
          {then === 'not_attested' && status.history.length === 0 && <p class="odd">{t('ledger.no_such', { number: number(status.attestation) })}</p>}
          {doubt && <p class="odd">{t('past.doubtful_date', { entry: number(doubt.entry), time: zonedTime(doubt.time), from: zonedTime(doubt.from) })}</p>}
          {!status.complete && !doubt && <p class="odd">{t('past.incomplete', { time: zonedTime(status.known_until) })}</p>}
          {status.validity && <p class="odd">{word('past.validity', status.validity)}</p>}
        </Fact>
      </dl>
      {status.attributes && <h3>{t('past.confirmed')}</h3>}
      {status.attributes && <Attributes type={status.record_type} of={status.attributes} isDisclosure />}
      {status.history.length > 0 && <h3>{t('past.changes')}</h3>}
      <AttestationHistory status={status} isReport />
    </section>
  );
}

/** `file` is the desk's name for the same report in JSON. */
export function PastReport({ audit, file }: { audit: Json; file: string }) {
  const [{ paper: of_paper, attestation, asked }] = audit.statuses;
  const name = `symbolon-status-${attestation}-${asked.slice(0, 10)}.json`;
  const save = async () => saveAs(await read(file, 'application/json'), name);
  return (
    <div class="report past">
      <section>
        <Heading>{t('past.title')}</Heading>
        <p class="not-today">{t('past.not_today')}</p>
        <p>{t('past.times')}</p>
        <div class="choices">
          <Action label={t('print')} look="primary" onClick={() => print()} />
          <Action label={t('ledger.save')} onClick={save} />
        </div>
      </section>
      {audit.statuses.map((status: Json, i: number) => (
        <PastStatus key={i} status={status} />
      ))}
      <section>
        <h2>{t('past.head')}</h2>
        <dl>
          <Fact name={t('menu.entries')}>{t('ledger.range', { first: number(1), last: number(audit.entries) })}</Fact>
          <Fact name={t('report.signers')}>{signersOf(audit)}</Fact>
          <Fact name={t('past.signed_at')}>{zonedTime(audit.head_time)}</Fact>
          <Fact name={t('report.network')}>
            <Hash of={audit.network} />
          </Fact>
          <Fact name={t('past.root')}>
            <Hash of={audit.root} />
          </Fact>
        </dl>
        <p>{t('past.repeat', { save: t('ledger.save') })}</p>
        <code class="command" dir="ltr">
          symbolon audit --profile auditor/client.toml <span class="whole">--since {name}</span> <span class="whole">{of_paper ? '--paper PAPER' : `--number ${attestation}`}</span>{' '}
          <span class="whole">--at '{asked}'</span>
        </code>
        <p class="hint">
          {t('report.limits')} {of_paper && t('past.limits_paper')}
        </p>
        <p class="for-print">
          <strong>{t('past.not_today')}</strong> {audit.statuses.map((status: Json) => t('past.attestation', { number: number(status.attestation) })).join(' · ')}
        </p>
        <p class="signature">{t('report.signature')}</p>
      </section>
    </div>
  );
}
