// A record's page: who, status and actions first, and then causes, linked records, values and history.
import { useState } from 'preact/hooks';
import { type About, newFile, read, saveAs } from '../desk';
import { Action } from '../parts/actions';
import { useAttempt } from '../parts/attempt';
import { Attributes } from '../parts/attributes';
import { asRegistered, CREDENTIAL_TYPES, typedIn, whose } from '../parts/catalogue';
import { discardDraft, type Draft, kindOf } from '../parts/drafts';
import { finishAt, goTo, sendTo } from '../parts/page_request';
import { Print } from '../parts/print';
import { Retention } from '../parts/retention';
import { Table } from '../parts/table';
import { callWithVault } from '../parts/vault';
import { type Invitation, WalletCode, WalletTrouble } from '../parts/wallet_code';
import { causeName, sourceName } from '../parts/why';
import { day, t, word } from '../words';
import { addressOfDraft } from './draft';
import { History } from './history';
import { OpenCases, OpenRequests } from './open_tasks';
import { causesOf, RecordHeading, RecordTable, type ShownRecord } from './record';

/** A record that was corrected has a new certificate, and so a new file. */
const fileNameOf = ({ number, attestation_number }: ShownRecord) => `${number}-${attestation_number}`;

async function saveCredential(record: ShownRecord, as: string): Promise<void> {
  const out = newFile('json');
  await callWithVault('records export', { attestation: [record.attestation_number!], as, out });
  saveAs(await read(out, 'application/json'), `${fileNameOf(record)}.${as === 'credential' ? 'json' : 'txt'}`);
}

function Actions({ about, record, onSave, onOffer }: { about: About; record: ShownRecord; onSave: (as: string) => void; onOffer: () => void }) {
  const { record_type: type, attestation_number: attestation, state } = record;
  const isSuspended = state.status === 'suspended';
  const open = (change: string) => () => goTo(`records/${attestation}/${change}`, 'replaceState');
  const routine = (change: string, label = word('records', change)) => record.may_change && <Action label={label} onClick={open(change)} />;
  const final = (change: string) => <Action label={word('records', change)} look="quiet final" onClick={open(change)} />;
  const mayRestrict = record.office && record.office.code === about.user?.office?.code && type !== 'protection_status';
  const isForHolder = type !== 'death' && record.may_print && CREDENTIAL_TYPES.includes(type);
  return (
    <div class="toolbar">
      {record.printable && <Print label={t('records.print')} attestations={[String(attestation)]} name={fileNameOf(record)} />}
      {state.is_current && (
        <div class="choices">
          {routine('correct')}
          {routine('reissue')}
          {isSuspended && routine('reinstate')}
          {routine('suspend', t(isSuspended ? 'cause.add' : 'records.suspend'))}
          {mayRestrict && routine(record.restricted ? 'unrestrict' : 'restrict')}
          {type === 'death' && <Action label={t('notices.records')} onClick={() => sendTo('notices', { death: record.id })} />}
          {isForHolder && <Action label={t('records.save')} onClick={() => onSave('credential')} />}
          {isForHolder && about.issues_documents && <Action label={t('records.save_wallet')} onClick={() => onSave('sd-jwt')} />}
          {isForHolder && about.has_wallet_front && !isSuspended && <Action label={t('wallet.offer')} onClick={onOffer} />}
        </div>
      )}
      {record.may_change && (
        <div class="choices" role="group" aria-label={t('records.end')}>
          {state.is_current && final('revoke')}
          {state.is_current && final('deduplicate')}
          {final('erase')}
        </div>
      )}
    </div>
  );
}

/** A clerk reads this before printing. */
function Caveats({ record: { state } }: { record: ShownRecord }) {
  return (
    <>
      {(state.unsent || state.offline) && <p class="notice">{t(state.unsent ? 'records.unsent' : 'records.offline')}</p>}
      <OpenCases cases={state.open!.cases} />
      <OpenRequests requests={state.open!.requests} />
    </>
  );
}

function Remarks({ record, drafts, reload }: Omit<Props, 'about'>) {
  return (
    <>
      {!record.may_change && <p class="notice">{t('trouble.other_office')}</p>}
      {record.office && record.restricted && <p class="notice">{t('records.restricted')}</p>}
      {record.state.status === 'suspended' && record.may_print && !record.printable && <p class="notice">{t('records.no_print')}</p>}
      {record.deceased && <p class="notice">{t('records.deceased')}</p>}
      {record.filed_as && <p class="ends">{t('records.filed_as', { number: `\u2066${record.filed_as}\u2069` })}</p>}
      {!record.state.unsent && drafts.map((kept) => (
        <div key={kept.form} class="notice">
          <p>{t('drafts.of_record', { act: word('act', kindOf(kept)) })}</p>
          <div class="choices">
            <Action label={t('drafts.continue')} onClick={() => goTo(addressOfDraft(kept.form, kept.attestation), 'replaceState')} />
            <Action label={t('drafts.discard')} onClick={() => discardDraft(kept.form).then(reload)} />
          </div>
        </div>
      ))}
    </>
  );
}

function Causes({ record }: { record: ShownRecord }) {
  const columns = [
    { title: t('cause.cause'), cell: ([cause]: string[]) => causeName(cause) },
    { title: t('cause.source'), cell: ([cause, source]: string[]) => <bdi class="breakable">{source ? sourceName(source) : cause === 'death' ? t('menu.notices') : '—'}</bdi> },
  ];
  return (
    <section>
      <h2>{t('cause.title')}</h2>
      <Table label={t('cause.title')} rows={causesOf(record).map((one) => one.split('\n'))} columns={columns} />
    </section>
  );
}

interface Props {
  about: About;
  record: ShownRecord;
  drafts: Draft[];
  reload: () => Promise<void>;
}
export function RecordDetails({ about, record, drafts, reload }: Props) {
  const attestation = record.attestation_number!;
  const [offer, setOffer] = useState<Invitation>();
  const { busy, error, setError, attempt } = useAttempt();
  if (offer) {
    return (
      <WalletCode
        invitation={offer}
        title={t('wallet.scan')}
        step={(ticket) => callWithVault('records finish-offer', { ticket })}
        onDone={() => finishAt(`records/${attestation}`, { said: t('wallet.sent') })}
        onFail={(failure) => (setOffer(undefined), setError(failure))}
        onCancel={() => setOffer(undefined)}
      >
        <p dir="auto">
          <strong>{whose(record.attributes)}</strong>
        </p>
        <p>
          {t('wallet.digits')}
          <strong class="digits">{offer.tx_code}</strong>
        </p>
      </WalletCode>
    );
  }
  const makeOffer = async () => setOffer(await callWithVault('records offer', { attestation: [attestation] }));
  return (
    <>
      <section aria-busy={busy}>
        <RecordHeading record={record} />
        {record.ground && <p>{`${t('act.revoke')} · ${t('log.ground')}: ${word('ground', record.ground)}`}</p>}
        {error && <WalletTrouble error={error} />}
        <Caveats record={record} />
        {attestation !== null && <Actions about={about} record={record} onSave={(as) => attempt(() => saveCredential(record, as))} onOffer={() => attempt(makeOffer)} />}
        <Remarks record={record} drafts={drafts} reload={reload} />
      </section>
      {record.causes && <Causes record={record} />}
      {!!record.linked?.length && (
        <section>
          <h2>{t('records.linked')}</h2>
          <RecordTable label={t('records.linked')} records={record.linked} />
        </section>
      )}
      <section>
        <h2>{t('records.values')}</h2>
        <Attributes type={record.record_type} of={typedIn(record.record_type, asRegistered(record))} />
        <details>
          <summary>{t('failure.details')}</summary>
          {t('records.published_on')}: {day(record.published.slice(0, 10))} · {t('attestation')}: {attestation ?? '—'} · {t('log.id')}: {record.id}
        </details>
      </section>
      {attestation !== null && <History attestation={attestation} />}
      {attestation !== null && <Retention record={record} onExtended={reload} />}
    </>
  );
}
