// One case: why it waits, the two records side by side, and the clerk's answer.
import type { VNode } from 'preact';
import type { RequestOf } from '../call';
import type { DeskError } from '../desk';
import type { CaseAnswer, ShownCase } from '../operations';
import { Action, FinalAction } from '../parts/actions';
import { useLoad } from '../parts/attempt';
import { Attributes } from '../parts/attributes';
import { labelOf, numberOf, typedIn, whose } from '../parts/catalogue';
import { Comparison, type Side, sideOf } from '../parts/comparison';
import { RowsInDoubt, whyInDoubt } from '../parts/doubts';
import { Heading } from '../parts/heading';
import { objectionsIn, sentenceOf } from '../parts/objections';
import { goTo, type Outcome } from '../parts/page_request';
import { Trouble } from '../parts/trouble';
import { callWithVault } from '../parts/vault';
import { sourceName } from '../parts/why';
import { KeepOne, numbersOf } from '../record/duplicate';
import { OpenRequests } from '../record/open_tasks';
import { type Key, number, t, time, word } from '../words';
import { KeepPublished, LiftReturnedRow } from './answers';
import { RecordLink, WaitingChanges } from './waiting_changes';

/** What the clerk is told before an answer is final. Any other answer only closes the case. */
const CONSEQUENCES: Record<string, Key> = {
  publish: 'case.publish_what',
  'take-row': 'case.publish_what',
  'keep-refused': 'case.keep_refused_what',
  'same-source': 'case.same_source_what',
  'suspend-replaced': 'case.suspend_replaced_what',
  'suspend-records': 'case.suspend_records_what',
  'ignore-action': 'case.ignore_action_what',
  apply: 'limit.apply_what',
  discard: 'limit.discard_what',
  real: 'doubt.real_what',
  none: 'doubt.none_what',
  'leave-out': 'doubt.leave_out_what',
};

/** Whether the case is about what a source sends, and not about one row or one record's values. */
export const isAboutSource = ({ reason }: ShownCase) => ['past_limit', 'replaced_documents', 'returned_row'].includes(reason);

/** Says what this answer has achieved. */
export function outcomeOfAnswer({ id, changes, doubt, origin }: ShownCase, answer: string): Outcome {
  if (doubt && answer !== 'leave-out') return { said: t('doubt.answered'), releasedDoubt: { table: origin, column: doubt.column, reason: doubt.reason } };
  if (answer === 'discard') return { said: t('limit.discarded') };
  if (!changes?.needs_table) return { said: t('case.closed') };
  return { said: t(answer === 'keep-published' ? 'limit.kept' : 'limit.confirmed'), releasedCase: id };
}

function Documents({ of: { documents = [], document_count: count = 0 } }: { of: ShownCase }) {
  return (
    <>
      <ul class="rows">
        {documents.map((one) => (
          <li key={one.id}>
            <RecordLink record={one} />
          </li>
        ))}
      </ul>
      {count > documents.length && <p>{t('approvals.more', { count: number(count - documents.length) })}</p>}
    </>
  );
}

/** Compares the case's row, or else its record, with each of the other records. */
export function Evidence({ of: one }: { of: ShownCase }) {
  if (one.changes) return <WaitingChanges changes={one.changes} examples={one.examples ?? []} />;
  if (one.doubt) return <RowsInDoubt of={one.doubt} />;
  if (one.documents) return <Documents of={one} />;
  const { row, record, against } = one;
  const held: Side[] = row ? [{ title: t('differences.after'), type: row.record_type, attributes: { ...row.attributes, [numberOf(row.record_type)]: row.number } }] : [];
  const [subject, ...others] = [...held, ...[record, against].flatMap((one) => (one ? [sideOf(one)] : []))];
  if (!subject) return null;
  return (
    <>
      {others.map((other, at) => (
        <Comparison key={at} sides={[other, subject]} />
      ))}
      {others.every(({ type }) => type !== subject.type) && <Attributes type={subject.type} of={typedIn(subject.type, subject.attributes)} />}
    </>
  );
}

function whyItWaits({ reason, evidence, row, against, status_in_table, not_applied, doubt }: ShownCase) {
  if (doubt) return whyInDoubt(doubt);
  if (status_in_table && not_applied) return `${word('case.table_says', status_in_table)} ${word('case.not_applied', not_applied)}`;
  return row && reason !== 'unknown_number' ? objectionsIn(evidence, !against) : sentenceOf(reason);
}

function titleOf({ reason, evidence, row, record, changes, doubt, document_count: documents }: ShownCase): string {
  const subject = row ?? record;
  if (subject) return whose(subject.attributes);
  if (doubt) return t('doubt.title') + (doubt.column && `: \u2068${doubt.column}\u2069`);
  if (reason === 'unknown_action') return `${t('case.action_title')}: \u2068${evidence}\u2069`;
  if (documents !== undefined) return `${t('case.replaced_title')}: ${number(documents)}`;
  return t(changes ? (changes.needs_table ? 'limit.held' : 'limit.title') : 'case.title');
}

interface CaseProps {
  id: number;
  forOffice?: string;
  /** This stands in for a case that is no longer open. */
  ifClosed?: VNode;
  onDone: (outcome: Outcome) => void;
}
export function CaseTask({ id, forOffice, ifClosed, onDone }: CaseProps) {
  const { value: one, busy, error, attempt } = useLoad(() => callWithVault('records case', { id }, { forOffice }));
  if (ifClosed && (error as DeskError | undefined)?.reason === 'waits_no_more') return ifClosed;
  if (!one) return error ? <Trouble error={error} /> : <div aria-busy />;
  const { row, record, against, reason } = one;
  const asked = (failure: DeskError) => {
    if (failure.reason !== 'approval_needed') throw failure;
    return { said: t('trouble.approval_needed') };
  };
  const decide = (answer: RequestOf<'records decide'>, outcome = outcomeOfAnswer(one, answer.answer!)) =>
    attempt(() => callWithVault('records decide', { id, ...answer }, { forOffice }).then((reply) => ({ ...outcome, toPrint: row && reply.attestation_number }), asked).then(onDone));
  // While a request would settle the case, a clerk approves or rejects that instead.
  const answers = one.requests.length > 0 ? [] : one.answers;
  const withSurvivor = answers.find((answer) => answer.needs_survivor);
  const button = ({ word: answer, same_as }: CaseAnswer) => {
    if (answer === 'keep-published') return <KeepPublished key={answer} of={one} disabled={busy} onKeep={(attribute) => decide({ answer, attribute })} />;
    if (answer === 'lift') return <LiftReturnedRow key={answer} disabled={busy} onLift={(days) => decide({ answer, days })} />;
    const accepts = same_as === 'accept';
    return (
      <FinalAction key={answer} label={word('case.answer', answer)} look={accepts ? 'quiet final' : 'quiet'} disabled={busy} onClick={() => decide({ answer }, accepts && row ? { said: t('new.done') } : undefined)}>
        <p>{t(CONSEQUENCES[answer] ?? 'queue.dismiss_what')}</p>
        {accepts && row && record && <p>{t('records.correct_what')}</p>}
      </FinalAction>
    );
  };
  return (
    <section aria-busy={busy}>
      <p class="caption">{t(`queue.status.${reason === 'duplicate' ? reason : (row && one.can_accept) || one.changes || one.doubt ? 'held' : 'to_review'}`)}</p>
      <Heading dir="auto">{titleOf(one)}</Heading>
      {!one.changes && (
        <p class="hint breakable">
          {time(one.time)}
          {one.origin && ` · ${t('case.origin', { origin: `\u2068${sourceName(one.origin)}\u2069` })}`}
        </p>
      )}
      {error && <Trouble error={error} />}
      {!one.changes && <p class="notice">{whyItWaits(one)}</p>}
      {one.not_applied && <p>{t('case.if_table_is_right')}</p>}
      {reason === 'adoption_leftovers' && <p>{one.evidence.split(', ').map((name) => labelOf(name)).join(' · ')}</p>}
      {reason === 'duplicate_ended' && <p>{t('case.duplicate_status', { status: word('records', `status_${one.evidence}`) })}</p>}
      <OpenRequests requests={one.requests} />
      {withSurvivor && record && against ? (
        <KeepOne pair={[against, record]} busy={busy} onKeep={(kept, revoked) => decide({ answer: withSurvivor.word, survivor: kept.attestation_number }, { said: t('duplicate.done', numbersOf(kept, revoked)) })} />
      ) : (
        <Evidence of={one} />
      )}
      <div class="choices ends">
        {!one.can_accept && record && <Action label={t('start.open')} look="primary" onClick={() => goTo(`records/${record.attestation_number}`)} />}
        {answers.filter((answer) => answer !== withSurvivor).map(button)}
      </div>
    </section>
  );
}
