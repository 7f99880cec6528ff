// One request for approval, with all that its author has seen and chosen.
import { useState } from 'preact/hooks';
import { call, type ReplyOf } from '../call';
import { DeskError, type Json, newFile, read, saveAs } from '../desk';
import type { ShownCase } from '../operations';
import { Action, FinalWarning } from '../parts/actions';
import { useLoad } from '../parts/attempt';
import { Attributes } from '../parts/attributes';
import { Busy } from '../parts/busy';
import { asRegistered, labelOf, typedIn, whose } from '../parts/catalogue';
import { Changes, Comparison, sideOf } from '../parts/comparison';
import { Folded } from '../parts/folded';
import { whyOfField } from '../parts/form';
import { Heading } from '../parts/heading';
import { objectionsIn } from '../parts/objections';
import type { Outcome } from '../parts/page_request';
import { PassphrasePart } from '../parts/passphrase_part';
import { Trouble } from '../parts/trouble';
import { causeNames, MOST_CHARACTERS, SayWhy } from '../parts/why';
import { isFinal } from '../record/change';
import { SayCorrectionKind } from '../record/correction_kind';
import { valuesIn } from '../record/draft';
import { Doubts } from '../record/form';
import { type Key, number, readableName, t, time, word } from '../words';
import { Evidence, isAboutSource, outcomeOfAnswer } from './case';
import { renewCounts } from './counts';

/** `conflict` is the case that the request would answer, if that replaces a record or is about a source. */
type Request = ReplyOf<'clerk request'> & { conflict?: ShownCase };

async function loadRequest(id: number): Promise<Request> {
  const asked = await call('clerk request', { request: id });
  if (asked.operation !== 'records decide' || (!asked.counts.correct && (asked.new_records.length > 0 || asked.act !== 'publish'))) return asked;
  // An approver of another office cannot open the case, and reads the request's own lines instead.
  return { ...asked, conflict: await call('records case', { id: (asked.options as Json).id }).catch(() => undefined) };
}

const STAFF_CHANGES: Record<string, Key> = { add_clerk: 'staff.add', move_clerk: 'staff.move', set_passphrase: 'staff.reset' };
export const actName = (act: string) => (STAFF_CHANGES[act] ? t(STAFF_CHANGES[act]) : word('act', act));

const OVERRIDES = 'overrides: ';
// The request itself shows these fields of its call. Any other is listed, so that a new option cannot be overlooked.
const SHOWN_OPTIONS = ['words', 'attestation', 'id', 'notice', 'yes', 'type', 'attributes', 'set', 'answer', 'survivor', 'keep_years', 'restricted', 'adoption', 'unlinked', 'decide', 'accept_doubts', 'cause', 'reference', 'revision'];

/** A row of a table, as the request has it: "PENA<CRUZ, ANA, 2024-01-12; birth_place: Quito → Ibarra". */
const readable = (line: string) =>
  line.replace(/[A-Z]+(<+[A-Z]+)+/g, (name) => readableName(name)).replace(/; ([a-z][a-z0-9_]+)(?=: |;|$)/g, (_, name) => `; ${labelOf(name)}`);

/** Some lines of a request are no rows, but say how it is to be done. */
function inWords(line: string): string {
  const [, name, value] = /^([a-z_ ]+)(?:=|: )(.*)$/.exec(line) ?? [];
  const label = ({ clerk: 'staff.name', office: 'records.office', reference: 'cause.source' } as Record<string, Key>)[name];
  if (label) return `${t(label)}: \u2068${value}\u2069`;
  if (name === 'keep_years') return t('new.years', { years: value });
  if (name === 'lifts' || name === 'remains') return t(`cause.${name}`, { causes: causeNames(value.split(', ')) });
  if (name === 'the survivor will be suspended for') return t('cause.survivor', { causes: causeNames(value.split(', ')) });
  if (name === 'rows that are attested as revoked') return t('register.as_revoked', { count: value });
  if (name) return `${name === 'restore' ? t('undo.restored') : word('act', name)}: \u2068${readable(value)}\u2069`;
  return line === 'restricted' ? t('records.restrict') : `\u2068${readable(line).replace(/^publication(?= \d)/, t('undo.title'))}\u2069`;
}

const isCorrection = ({ act, carries_out, records }: Request) => act === 'correct' && carries_out && records.length > 0;

const answersSource = ({ conflict }: Request) => !!conflict && isAboutSource(conflict);

function answerOf({ options, conflict }: Request): string {
  const { answer } = options as Json;
  return conflict!.answers.find((one) => one.word === answer || one.same_as === answer)?.word ?? answer;
}

const overridesOf = ({ shown }: Request) => [...new Set(shown.filter((line) => line.startsWith(OVERRIDES)))].map((line) => line.slice(OVERRIDES.length));

/** Returns the lines that no comparison shows. */
function linesOf(asked: Request): string[] {
  const isCompared = (line: string) => isCorrection(asked) || (asked.conflict && line.includes(' → ')) || (asked.new_records.length === 1 && line.startsWith('+ ')) || (asked.survivor && /^(attestation \d|survivor:)/.test(line));
  const options = Object.entries(asked.options ?? {}).filter(([name, value]) => value && String(value) && !SHOWN_OPTIONS.includes(name));
  const ofOptions = options.map(([name, value]) => word('option', name) + (value === true ? '' : `: ${value}`));
  if (answersSource(asked)) return [`${t('case.answer')}: ${word('case.answer', answerOf(asked))}`, ...ofOptions];
  return [
    ...asked.records.map((one) => `\u2068${whose(one.attributes)}\u2069 · ${word('type', one.record_type)} · \u2066${one.number_as_registered}\u2069`),
    ...(asked.more_records > 0 ? [t('approvals.more', { count: number(asked.more_records) })] : []),
    ...asked.shown.filter((line) => !line.startsWith(OVERRIDES) && !isCompared(line)).map(inWords),
    ...ofOptions,
  ];
}

function Values({ asked }: { asked: Request }) {
  const { records, new_records: added, check, survivor } = asked;
  const valuesOf = ({ record_type: type, attributes }: (typeof added)[number]) => <Attributes type={type} of={typedIn(type, attributes)} />;
  if (asked.conflict) return <Evidence of={asked.conflict} />;
  if (survivor) {
    const kept = sideOf(survivor);
    const stays = { ...kept, title: [t('duplicate.stays'), ': ', kept.title] };
    return <>{records.map((one) => <Comparison key={one.id} sides={[stays, { title: t('duplicate.goes'), type: one.record_type, attributes: asRegistered(one) }]} />)}</>;
  }
  if (isCorrection(asked)) {
    const [{ record_type: type, attributes }] = records;
    const after = check?.attributes ?? { ...attributes, ...valuesIn(asked.shown) };
    return (
      <>
        <Changes type={type} before={attributes} after={after} />
        {check && <Doubts type={type} check={check} stated={overridesOf(asked)} attributes={after} />}
        <Folded summary={t('records.values')} content={() => valuesOf(records[0])} />
      </>
    );
  }
  if (added.length > 1)
    return <Folded summary={t('approvals.all_values')} content={() => added.map((one, at) => <Folded key={at} summary={<bdi>{whose(one.attributes)}</bdi>} content={() => valuesOf(one)} />)} />;
  if (added.length === 0) return records.length === 1 ? <Folded summary={t('records.values')} content={() => valuesOf(records[0])} /> : null;
  return (
    <>
      {check && <Doubts type={added[0].record_type} check={check} stated={overridesOf(asked)} attributes={{ ...check.attributes, ...added[0].attributes }} />}
      {check?.against?.record_type !== added[0].record_type && valuesOf(added[0])}
    </>
  );
}

/** Carries out the caller's approved request. A certificate or an export is saved as a file. */
async function finish(asked: Request): Promise<Outcome> {
  const { request, act, survivor } = asked;
  const out = newFile(act === 'print' ? 'pdf' : 'json');
  const { ok, operation, result }: Json = await call('clerk finish', { request, out });
  if (result.past_limit_case) return { said: t('case.past_limit') };
  if (!ok) throw new DeskError(whyOfField(result.refusals?.[0]?.reason));
  if (result.file) saveAs(await read(out), `${request}.${act === 'print' ? 'pdf' : result.as === 'credential' ? 'json' : 'txt'}`);
  if (operation === 'records decide' && !survivor && result.attestation_number !== null) return { said: t('new.done'), toPrint: result.attestation_number };
  if (asked.conflict?.changes) return outcomeOfAnswer(asked.conflict, answerOf(asked));
  if (operation !== 'records add') return { said: t('approvals.done', { number: request }) };
  return { said: `${t('new.done')}: \u2068${whose(result.attributes)}\u2069`, toPrint: result.attestation_number };
}

/** Says what the caller's answer will do. */
function Consequence({ asked, isOwn, waits }: { asked: Request; isOwn: boolean; waits: boolean }) {
  const { act, approver, clerk } = asked;
  if (!waits) return <p>{t(asked.may_finish ? 'approvals.yours_approved' : isOwn ? 'approvals.approved' : 'approvals.to_finish', { approver, clerk })}</p>;
  if (asked.lacks_approver) return <p class="notice">{t('lapse.no_approver', { number: asked.request })}</p>;
  if (isOwn || STAFF_CHANGES[act] || !asked.carries_out) return <p>{t(isOwn ? 'approvals.own' : STAFF_CHANGES[act] ? 'approvals.staff' : 'approvals.once')}</p>;
  if (asked.shown.some((line) => line.startsWith('remains: '))) return null;
  const what = <p>{t(`records.${act}_what` as Key)}</p>;
  return isFinal(act) ? <FinalWarning>{what}</FinalWarning> : what;
}

export function RequestTask({ id, onDone }: { id: number; onDone: (outcome: Outcome) => void }) {
  const { value: asked, busy, error, attempt } = useLoad(() => loadRequest(id));
  const [reason, setReason] = useState('');
  const [part, setPart] = useState<string>();
  if (!asked) return error ? <Trouble error={error} /> : <div aria-busy />;
  const { act, carries_out: carriesOut } = asked;
  const hasEnded = ['values_changed', 'record_changed', 'no_such_request', 'unsent'].includes((error as DeskError | undefined)?.reason ?? '');
  const isOwn = ['asked', 'approved'].includes(asked.status);
  const waits = ['asked', 'to_approve'].includes(asked.status) || carriesOut; // A change of staff may have failed after its approval.
  const people = [...asked.new_records, ...asked.records];
  const isAboutOne = people.length === 1 && asked.more_records === 0 && !answersSource(asked);
  const counts = Object.entries(asked.counts).map(([one, count]) => `${actName(one)}: ${number(count)}`);
  const look = isFinal(act) || overridesOf(asked).length > 0 ? 'danger' : 'primary';
  const approve = async () => {
    const { second_part: second } = await call('clerk approve', { request: id, yes: true });
    if (!second) return onDone({ said: t(carriesOut ? 'approvals.done' : 'approvals.given', { number: id }) });
    setPart(second);
    renewCounts();
  };
  const reject = () => call('clerk reject', { request: id }, { reason }).then(() => onDone({ said: t('approvals.rejected', { number: id }) }));
  if (part) {
    return (
      <section>
        <Heading of={part}>{t('approvals.done', { number: id })}</Heading>
        <PassphrasePart which="second" name={asked.shown[0].replace('clerk: ', '')} part={part} />
      </section>
    );
  }
  const head = (
    <>
      <Heading>{isAboutOne ? `${actName(asked.conflict ? 'correct' : act)}: \u2068${whose(people[0].attributes)}\u2069` : STAFF_CHANGES[act] ? actName(act) : counts.join(' · ')}</Heading>
      <p class="hint">
        {isAboutOne && `${word('type', people[0].record_type)} · `}
        {t('approvals.request', { number: id })} · <bdi>{asked.clerk}</bdi> · {time(asked.time)}
      </p>
      {error && <Trouble error={error} />}
    </>
  );
  // What the page has shown may no longer be true, and nothing is left to decide.
  if (hasEnded) return <section class="request">{head}</section>;
  return (
    <section class="request" aria-busy={busy}>
      {head}
      {overridesOf(asked).map((line) => (
        <p key={line} class="trouble">
          <strong>{t('approvals.despite')}</strong> {objectionsIn(line, !asked.check?.against)}
        </p>
      ))}
      {asked.adoption && <SayCorrectionKind of={asked} />}
      <ul class="rows">
        {linesOf(asked).map((line, at) => (
          <li key={at}>{line}</li>
        ))}
      </ul>
      <Values asked={asked} />
      {asked.survivor?.may_change === false && <p class="notice">{t('duplicate.no_inheritance')}</p>}
      {act === 'publish' && asked.counts.correct > 0 && <p class="notice">{t('records.correct_what')}</p>}
      <SayWhy ground={asked.ground} reason={asked.reason} />
      {isFinal(act) && !asked.ground && !asked.reason && <p class="hint">{`${t('log.ground')}: ${t('differences.blank')}`}</p>}
      <Consequence asked={asked} isOwn={isOwn} waits={waits} />
      <div class="choices ends">
        {!waits && asked.may_finish && <Action label={t('approvals.finish')} look={look} disabled={busy} onClick={() => attempt(() => finish(asked).then(onDone))} />}
        {waits && !isOwn && <Action label={t(carriesOut ? 'approvals.carry_out' : 'approvals.approve')} look={look} disabled={busy} onClick={() => attempt(approve)} />}
        {isOwn && <Action label={t('approvals.take_back')} disabled={busy} onClick={() => attempt(reject)} />}
      </div>
      {!isOwn && (
        <div class="stack alternative">
          <label for="reason">{t('approvals.reason')}</label>
          <textarea id="reason" rows={2} maxLength={MOST_CHARACTERS} dir="auto" value={reason} onInput={(e) => setReason(e.currentTarget.value)} />
          <Action label={t('approvals.reject')} disabled={busy} onClick={() => attempt(reject)} />
        </div>
      )}
      <Busy busy={busy} />
    </section>
  );
}
