// One case: why it waits, the two records side by side, and the clerk's answer.
import type { RequestOf } from '../call';
import type { DeskError } from '../desk';
import type { CaseAnswer, ShownCase } from '../operations';
import { Action, FinalAction } from '../parts/actions';
import { useLoad } from '../parts/attempt';
import { Attributes } from '../parts/attributes';
import { numberOf, typedIn, whose } from '../parts/catalogue';
import { Comparison, type Side, sideOf } from '../parts/comparison';
import { Heading } from '../parts/heading';
import { objectionsIn, sentenceOf } from '../parts/objections';
import { goTo, type Outcome } from '../parts/page_request';
import { Trouble } from '../parts/trouble';
import { callWithVault } from '../parts/vault';
import { KeepOne, numbersOf } from '../record/duplicate';
import { OpenRequests } from '../record/open_tasks';
import { type Key, t, time, word } from '../words';
import { WaitingChanges } from './waiting_changes';

/** What the clerk is told before an answer is final. Any other answer only closes the case. */
const CONSEQUENCES: Record<string, Key> = { publish: 'case.publish_what', 'take-row': 'case.publish_what', 'keep-refused': 'case.keep_refused_what', 'same-source': 'case.same_source_what', apply: 'limit.apply_what', discard: 'limit.discard_what' };

/** Compares the case's row, or else its record, with each of the other records. */
export function Evidence({ of: one }: { of: ShownCase }) {
  if (one.changes) return <WaitingChanges of={one} />;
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

function whyItWaits({ reason, evidence, row, against, status_in_table, not_applied }: ShownCase) {
  if (status_in_table && not_applied) return `${word('case.table_says', status_in_table)} ${word('case.not_applied', not_applied)}`;
  return row && reason !== 'unknown_number' ? objectionsIn(evidence, !against) : sentenceOf(reason);
}

export function CaseTask({ id, forOffice, onDone }: { id: number; forOffice?: string; onDone: (outcome: Outcome) => void }) {
  const { value: one, busy, error, attempt } = useLoad(() => callWithVault('records case', { id }, { forOffice }));
  if (!one) return error ? <Trouble error={error} /> : <div aria-busy />;
  const { row, record, against, reason } = one;
  const asked = (failure: DeskError) => {
    if (failure.reason !== 'approval_needed') throw failure;
    return { said: t('trouble.approval_needed') };
  };
  const decide = (answer: RequestOf<'records decide'>, said: string) =>
    attempt(() => callWithVault('records decide', { id, ...answer }, { forOffice }).then((reply) => ({ said, toPrint: row && reply.attestation_number }), asked).then(onDone));
  const subject = row ?? record;
  // While a request would settle the case, a clerk approves or rejects that instead.
  const answers = one.requests.length > 0 ? [] : one.answers;
  const withSurvivor = answers.find((answer) => answer.needs_survivor);
  const button = ({ word: answer, same_as }: CaseAnswer) => {
    const accepts = same_as === 'accept';
    return (
      <FinalAction key={answer} label={word('case.answer', answer)} look={accepts ? 'quiet final' : 'quiet'} disabled={busy} onClick={() => decide({ answer }, t(accepts && row ? 'new.done' : answer === 'apply' ? 'limit.confirmed' : 'case.closed'))}>
        <p>{t(CONSEQUENCES[answer] ?? 'queue.dismiss_what')}</p>
        {accepts && row && record && <p>{t('records.correct_what')}</p>}
      </FinalAction>
    );
  };
  return (
    <section aria-busy={busy}>
      <p class="caption">{t(`queue.status.${reason === 'duplicate' ? reason : row && one.can_accept ? 'held' : 'to_review'}`)}</p>
      <Heading dir="auto">{subject ? whose(subject.attributes) : t(one.changes ? 'limit.title' : 'case.title')}</Heading>
      <p class="hint breakable">
        {time(one.time)}
        {one.origin && ` · ${t('case.origin', { origin: `\u2068${one.origin}\u2069` })}`}
      </p>
      {error && <Trouble error={error} />}
      {!one.changes && <p class="notice">{whyItWaits(one)}</p>}
      {one.not_applied && <p>{t('case.if_table_is_right')}</p>}
      {reason === 'duplicate_ended' && <p>{t('case.duplicate_status', { status: word('records', `status_${one.evidence}`) })}</p>}
      <OpenRequests requests={one.requests} />
      {withSurvivor && record && against ? (
        <KeepOne pair={[against, record]} busy={busy} onKeep={(kept, revoked) => decide({ answer: withSurvivor.word, survivor: kept.attestation_number }, t('duplicate.done', numbersOf(kept, revoked)))} />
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
