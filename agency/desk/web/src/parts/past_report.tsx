// The printable report on the status that attestations had at a given time. It is never green, unlike today's verdict.
import { type Json, read, saveAs } from '../desk';
import { number, t } from '../words';
import { Action } from './actions';
import { Attributes } from './attributes';
import { signersOf } from './audit_report';
import { Heading } from './heading';
import { attestationAddress } from './ledger_addresses';
import { EntryLink, Fact, Hash } from './ledger_entry';
import { happened } from './ledger_words';
import { attestationName, isAboutPaper, kindAndIssuer, PastAnswer } from './past_answer';
import { timeIn } from './time_zones';

/** Lists the changes of all versions. `status` is one of the `statuses` of `symbolon audit --at`. A report marks the changes after its time. */
export function AttestationHistory({ status, isReport }: { status: Json; isReport?: boolean }) {
  const versions = [status, ...status.versions].sort((a, b) => a.attestation - b.attestation);
  return (
    <>
      {status.issuer && !isReport && <p>{kindAndIssuer(status)}</p>}
      {versions.map((version) => (
        <div key={version.attestation}>
          {versions.length > 1 && <h3>{version === status || isReport ? attestationName(version) : <a href={'#' + attestationAddress(version.attestation)}>{attestationName(version)}</a>}</h3>}
          <ol class="events">
            {version.history.map((event: Json) => (
              <li key={event.entry}>
                {isReport && event.is_later && `${t('past.later')} `}
                <strong>{happened(event.what)}</strong> <EntryLink entry={event.entry} time={event.time} zone={status.time_zone} />
              </li>
            ))}
          </ol>
        </div>
      ))}
    </>
  );
}

function Evidence({ status }: { status: Json }) {
  return (
    <section>
      <h2>{t('past.evidence', { number: number(status.attestation) })}</h2>
      {status.history.length > 0 && <p>{t('past.changes', { time: timeIn(status.time_zone, status.known_until) })}</p>}
      <AttestationHistory status={status} isReport />
      {isAboutPaper(status) && (
        <dl>
          <Fact name={t('past.file')}>
            <bdi class="breakable">{status.paper}</bdi>
          </Fact>
          <Fact name={t('past.code_hash')}>
            <Hash of={status.paper_sha256} />
          </Fact>
        </dl>
      )}
      {status.attributes && <h3>{t('past.confirmed')}</h3>}
      {status.attributes && <Attributes type={status.record_type} of={status.attributes} isDisclosure />}
    </section>
  );
}

/** `file` is the desk's name for the same report in JSON. */
export function PastReport({ audit, file, onClose }: { audit: Json; file: string; onClose: () => void }) {
  const [{ attestation, asked, time_zone: zone }] = audit.statuses;
  const of_paper = isAboutPaper(audit.statuses[0]);
  const name = `symbolon-status-${attestation}-${asked.slice(0, 10)}.json`;
  const save = async () => saveAs(await read(file, 'application/json'), name);
  return (
    <div class="report past">
      <section>
        <Heading>{t('past.title')}</Heading>
        <p class="not-today">{t('past.not_today')}</p>
        <p>{t('past.terms')}</p>
        {audit.statuses.length > 1 && (
          <p>
            <strong>{t('past.answers', { count: number(audit.statuses.length) })}</strong>
          </p>
        )}
        <div class="choices">
          <Action label={t('print')} look="primary" onClick={() => print()} />
          <Action label={t('ledger.save')} onClick={save} />
          <Action label={t('close')} onClick={onClose} />
        </div>
      </section>
      {audit.statuses.map((status: Json, i: number) => (
        <PastAnswer key={i} status={status} />
      ))}
      {audit.statuses.map((status: Json, i: number) => (
        <Evidence key={i} status={status} />
      ))}
      <section>
        <h2>{t('past.head')}</h2>
        <dl>
          <Fact name={t('menu.entries')}>{t('ledger.range', { first: number(1), last: number(audit.entries) })}</Fact>
          <Fact name={t('report.signers')}>{signersOf(audit)}</Fact>
          <Fact name={t('past.signed_at')}>{timeIn(zone, audit.head_time)}</Fact>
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
          <span class="whole">--at '{asked}'</span> <span class="whole">--time-zone {zone}</span>
        </code>
        <p class="hint">
          {t('report.limits')} {of_paper && t('past.limits_paper')}
        </p>
        <p class="for-print">
          <strong>{t('past.not_today')}</strong> {audit.statuses.map(attestationName).join(' · ')}
        </p>
        <p class="signature">{t('report.signature')}</p>
      </section>
    </div>
  );
}
