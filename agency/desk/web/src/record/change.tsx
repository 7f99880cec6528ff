// Changes one record, after saying whose it is and what will happen.
import { useState } from 'preact/hooks';
import type { ReplyOf } from '../call';
import { type About, DeskError } from '../desk';
import type { ChangeReply, FormCheck } from '../operations';
import { Action, FinalWarning } from '../parts/actions';
import { useAttempt } from '../parts/attempt';
import { Busy } from '../parts/busy';
import { asRegistered, labelOf, whose } from '../parts/catalogue';
import { Changes } from '../parts/comparison';
import type { Draft } from '../parts/drafts';
import { ChoiceEntry, TextEntry, whyOfField } from '../parts/form';
import { addressParts, finishAt, type Outcome } from '../parts/page_request';
import { sayIfChanged, Trouble } from '../parts/trouble';
import { callWithVault } from '../parts/vault';
import { AskWhy, causeName, causeNames } from '../parts/why';
import { t, word } from '../words';
import { AskCorrectionKind, AskLeftovers } from './correction_kind';
import { callIn, settingsOf, useDraft, type Values, valuesIn } from './draft';
import { asTyped, attributesOf } from './fields';
import { RecordForm, useNeedsApproval } from './form';
import { causesOf, RecordHeading, type ShownRecord } from './record';

export const STATUS_CHANGES = ['reissue', 'suspend', 'reinstate', 'revoke', 'erase', 'restrict', 'unrestrict'] as const;
type Change = (typeof STATUS_CHANGES)[number];
export const isFinal = (act: string) => ['correct', 'reissue', 'revoke', 'erase'].includes(act);

type Changed = ChangeReply | ReplyOf<'records restrict'>;

export function outcomeOf(change: Change | 'correct', reply: Changed): Outcome {
  const said = t(`records.${change}_done`);
  if ('restricted' in reply) {
    const ways = reply.found_by.map((by) => word('by', by)).join(' · ');
    return { said, warnings: reply.restricted ? [ways ? t('records.findable', { ways }) : t('records.not_findable')] : [] };
  }
  const warnings = reply.warnings?.map(({ attribute, reason }) => (attribute && `${labelOf(attribute)}: `) + whyOfField(reason));
  if (reply.status !== 'suspended' || change === 'suspend') return { said, warnings };
  return { said: t(change === 'reinstate' ? 'cause.others_remain' : 'records.stays_suspended'), warnings };
}

/** A record that awaits a decision after a recovery has no page of its own. */
const pageOf = (record: ShownRecord) => (record.undecided ? 'start' : `records/${record.attestation_number}`);

/** Ends the draft, and shows the record as it is now. A request for approval keeps all that was typed. */
async function conclude(change: Change | 'correct', record: ShownRecord, sent: Promise<Changed>, discard: () => Promise<void>): Promise<void> {
  const reply = await sent.catch(async (error: DeskError) => {
    if (error.reason === 'approval_needed') return 'requested' as const;
    if (error.reason === 'unsent') return 'unsent' as const;
    throw error;
  });
  await discard();
  if (addressParts()[2] !== change) return; // The clerk has gone on to other work.
  if (reply === 'unsent') finishAt(pageOf(record));
  else if (reply === 'requested') finishAt(pageOf(record), { said: t('trouble.approval_needed') });
  else finishAt(change === 'erase' ? 'records' : `records/${reply.attestation_number}`, outcomeOf(change, reply));
}

interface Props {
  about: About;
  record: ShownRecord;
  kept?: Draft;
  /** Somebody else has changed the record since the clerk has opened it. */
  onReplaced: () => Promise<void>;
}

const ifReplaced = (onReplaced: Props['onReplaced']) => async (error: DeskError) => {
  if (['replaced', 'record_changed'].includes(error.reason)) await onReplaced();
  return sayIfChanged(error);
};

export function Correction({ about, record, kept, onReplaced }: Props) {
  const [type, attestation] = [record.record_type, record.attestation_number!];
  const first = callIn(kept?.text);
  if (addressParts()[3] === 'adoption') first.request.adoption ??= true;
  const draft = useDraft('records correct', kept?.form ?? `correct ${attestation}`, first, () => ({ attestation }));
  const { decide, accept_doubts } = draft.request;
  const needsApproval = useNeedsApproval(about.user && 'correct');
  const before = asTyped(record);
  const typed = valuesIn(draft.request.set);
  const values = { ...before, ...typed };
  const [was, now] = [attributesOf(type, before), attributesOf(type, values)];
  const set = Object.keys(typed).filter((name) => now[name] !== was[name]).map((name) => `${name}=${now[name] ?? ''}`);
  const [staying, setStaying] = useState<string[]>([]);
  const leftoversOf = ({ leftovers = [] }: FormCheck) => (draft.request.adoption || draft.request.unlinked ? leftovers : []);
  const check = async () => {
    setStaying([]);
    if (set.length === 0) throw new DeskError(t('records.same'));
    return callWithVault('records check-correction', { attestation: [attestation], set, accept_doubts, to_correct: true }).catch(ifReplaced(onReplaced));
  };
  const submit = async (checked: FormCheck) => {
    const open = leftoversOf(checked).filter((name) => !staying.includes(name));
    if (open.length > 0) return open.map((name) => ({ id: `stays-${name}`, label: labelOf(name), sentence: t('records.leftover') }));
    const stated = [...set, ...leftoversOf(checked).map((name) => `${name}=${now[name]}`)];
    const request = { ...draft.request, attestation: [attestation], revision: record.state.revision, set: stated, decide: checked.objections ? decide : '', yes: true };
    return conclude('correct', record, callWithVault('records correct', request, draft.why), draft.discard).catch(ifReplaced(onReplaced));
  };
  const whoseIs = (
    <p>
      <strong dir="auto">{whose(record.attributes)}</strong> · {word('type', type)} · <bdi class="breakable">{record.number_as_registered}</bdi>
    </p>
  );
  const answers = (checked: FormCheck, attributes: Values) => (
    <>
      {whoseIs}
      <Changes type={type} before={asRegistered(record)} after={attributes} />
      <AskCorrectionKind of={draft.request} onChange={draft.change} />
      <AskLeftovers type={type} names={leftoversOf(checked)} values={attributes} staying={staying} onStaying={setStaying} />
      <AskWhy why={draft.why} onChange={(why) => draft.change({}, why)} />
      <FinalWarning>
        <p>{t('records.correct_what')}</p>
        {record.state.status === 'suspended' && <p>{t('records.stays_suspended')}</p>}
      </FinalWarning>
    </>
  );
  return (
    <RecordForm
      titles={{ fields: t('records.correct_title'), answers: t('records.correct_check'), submit: t('records.correct_yes') }}
      lead={
        <>
          {whoseIs}
          {record.undecided && <p class="notice">{t('undecided.adoption_what')}</p>}
        </>
      }
      type={type}
      values={values}
      onType={(part) => draft.change({ set: settingsOf({ ...typed, ...part }).filter((one) => !settingsOf(before).includes(one)), decide: '' })}
      accepted={accept_doubts}
      onAccept={(names) => draft.change({ accept_doubts: names })}
      isDecided={decide === 'valid'}
      onDecide={(isDecided) => draft.change({ decide: isDecided ? 'valid' : '' })}
      check={check}
      answers={answers}
      submit={submit}
      isFinal
      needsApproval={needsApproval}
      draft={draft}
      onDiscarded={() => finishAt(pageOf(record))}
    />
  );
}

/** A reinstatement lifts one cause of several. */
function ChooseCause({ causes, cause, onCause }: { causes: string[]; cause: string; onCause: (cause: string) => void }) {
  const remaining = causes.filter((other) => other !== cause);
  return (
    <>
      <ChoiceEntry id="cause" label={t('cause.which')} value={cause} choices={['', ...causes].map((name) => [name, causeName(name) || '—'])} onValue={onCause} />
      <p role="status">{cause && t('cause.remains', { causes: causeNames(remaining) })}</p>
    </>
  );
}

function splitCause(text: string) {
  const [cause, reference = ''] = text.split('\n');
  return { cause, reference };
}

export function StatusChange({ about, record, kept, change, onReplaced }: Props & { change: Change }) {
  const attestation = record.attestation_number!;
  const draft = useDraft(`records ${change}`, kept?.form ?? `${change} ${attestation}`, callIn(kept?.text), () => ({ attestation }));
  const { busy, error, attempt } = useAttempt();
  const { cause, reference } = { cause: '', reference: '', ...draft.request };
  const causes = causesOf(record);
  const needsApproval = useNeedsApproval(about.user && change);
  const choosesCause = change === 'reinstate' && causes.length > 1;
  const lifted = choosesCause ? (causes.find((one) => one === `${cause}\n${reference}`.trim()) ?? '') : (causes[0] ?? '');
  const send = async () => {
    await draft.checkUnchanged();
    const own = { reinstate: splitCause(lifted), suspend: { reference: reference.trim() } }[change as string];
    const revision = change === 'restrict' ? null : record.state.revision; // Hiding a record is never too late.
    const request = { ...draft.request, ...own, attestation: [attestation], revision, ...(!change.endsWith('restrict') && { yes: true }) };
    return conclude(change, record, callWithVault(`records ${change}`, request, draft.why), draft.discard).catch(ifReplaced(onReplaced));
  };
  const what = <p>{t(`records.${change}_what`)}</p>;
  return (
    <section aria-busy={busy}>
      <p class="caption">{word('records', change)}</p>
      <RecordHeading record={record} />
      {error && <Trouble error={error} />}
      {isFinal(change) ? <FinalWarning>{what}</FinalWarning> : !choosesCause && what}
      {choosesCause && <ChooseCause causes={causes} cause={lifted} onCause={(chosen) => draft.change(splitCause(chosen))} />}
      {change === 'reinstate' && causes.length === 1 && <p>{t('cause.lifts', { causes: causeName(lifted) })}</p>}
      {change === 'reissue' && record.state.status === 'suspended' && <p>{t('records.stays_suspended')}</p>}
      {change === 'reissue' && record.record_type.endsWith('_document') && <p class="notice">{t('why.document_stays_valid')}</p>}
      {(about.user || change === 'suspend' || change === 'revoke') && <AskWhy why={draft.why} onChange={(why) => draft.change({}, why)} />}
      {change === 'suspend' && <TextEntry id="reference" label={t('cause.reference')} value={reference} onValue={(typed) => draft.change({ reference: typed })} />}
      {change === 'suspend' && causes.includes(`${draft.why.ground || 'no_ground'}\n${reference.trim()}`.trim()) && <p class="notice">{t('cause.stands')}</p>}
      {needsApproval && <p class="inset">{t('approvals.needed')}</p>}
      <div class="choices ends">
        <Action label={t(choosesCause ? 'cause.lift' : `records.${change}_yes`)} look={isFinal(change) ? 'danger' : 'primary'} disabled={busy || (choosesCause && !lifted)} onClick={() => attempt(send)} />
        <Action label={t('records.back')} onClick={() => finishAt(`records/${attestation}`)} />
      </div>
      <Busy busy={busy} />
    </section>
  );
}
