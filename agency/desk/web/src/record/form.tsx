// The form for a new record and for a correction: its fields, and then the answers to check.
import type { ComponentChildren } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import type { FormCheck, RecordProblem } from '../operations';
import { Action, FinalAction } from '../parts/actions';
import { useAttempt, useLoad } from '../parts/attempt';
import { Busy } from '../parts/busy';
import { labelOf, numberOf } from '../parts/catalogue';
import { Comparison, sideOf } from '../parts/comparison';
import { ErrorSummary, type Mistake, Tick, whyOfField } from '../parts/form';
import { Heading } from '../parts/heading';
import { objectionsIn } from '../parts/objections';
import { Trouble } from '../parts/trouble';
import { callIfUnlocked } from '../parts/vault';
import { causeNames } from '../parts/why';
import { t } from '../words';
import type { Values } from './draft';
import { fieldsOf, RecordFields } from './fields';
import { useReviewStep } from './review_step';
import { doubtNamed, nameOfDoubt, outlasting } from './ticks';

type Problem = Mistake & { isDoubt?: boolean };

/** Returns them in the order of the form. What is wrong with the whole record is about its number. */
function mistakesOf(type: string, problems: Pick<RecordProblem, 'attribute' | 'reason' | 'is_doubt'>[]): Problem[] {
  const names = fieldsOf(type).map(({ name }) => name);
  const all = problems.map(({ attribute, reason, is_doubt: isDoubt }) => {
    const id = names.includes(attribute) ? attribute : numberOf(type);
    return { id, label: labelOf(attribute || id), sentence: whyOfField(reason), isDoubt };
  });
  return all.sort((a, b) => names.indexOf(a.id) - names.indexOf(b.id));
}

/** Tells whether every such act needs a second clerk. A desk without log-ins passes no act. */
export function useNeedsApproval(act?: string): boolean {
  const { value } = useLoad(async () => !!act && (await callIfUnlocked('tasks counts', {})).needs_approval.includes(act));
  return !!value;
}

interface DoubtsProps {
  type: string;
  check: FormCheck;
  attributes: Values;
  /** The page states these objections already. */
  stated?: string[];
}
/** Shows what speaks against a record. Its author and its approver see the same. */
export function Doubts({ type, check: { objections, against, warnings, grounds }, attributes, stated = [] }: DoubtsProps) {
  const isStated = ({ attribute, reason }: RecordProblem) => (reason === 'person_was_revoked' ? !!objections : stated.some((line) => line.includes(`(${attribute}: ${reason})`)));
  const others = mistakesOf(type, warnings.filter((one) => !isStated(one)));
  return (
    <>
      {(objections ? !stated.includes(objections) : against) && (
        <div class="notice">
          <h2>{t(objections ? 'held.title' : 'register.twice')}</h2>
          <p>{objections ? objectionsIn(objections, !against) : t('new.twice', { number: `\u2066${against!.number_as_registered}\u2069` })}</p>
        </div>
      )}
      {!!grounds?.length && <p class="ends">{`${t('log.ground')}: ${causeNames(grounds)}`}</p>}
      {against && <Comparison sides={[sideOf(against), { title: t('differences.after'), type, attributes }]} />}
      {others.length > 0 && (
        <div class="notice">
          <h2>{t('register.warnings')}</h2>
          {others.map(({ label, sentence }) => (
            <p key={label + sentence}>
              <strong>{label}</strong>: {sentence}
            </p>
          ))}
        </div>
      )}
    </>
  );
}

interface Props<Check> {
  titles: { fields: string; answers: string; submit: string };
  /** This stands above the fields. */
  lead: ComponentChildren;
  type: string;
  values: Values;
  onType: (part: Values) => void;
  /** The names of the doubts that the clerk has ticked. */
  accepted?: string[];
  onAccept: (names: string[]) => void;
  /** The clerk has confirmed the record against the objections. */
  isDecided: boolean;
  onDecide: (isDecided: boolean) => void;
  checksAtOnce?: boolean;
  check: () => Promise<Check>;
  /** Shows the checked values, and the options that belong to this operation. */
  answers: (checked: Check, attributes: Values, mistakes: Mistake[]) => ComponentChildren;
  /** Resolves to what is wrong with the options, or to a new check if the record was refused after all. */
  submit: (checked: Check) => Promise<Mistake[] | Check | void>;
  isFinal?: boolean;
  needsApproval: boolean;
  draft: Record<'checkUnchanged' | 'setAside' | 'discard', () => Promise<void>>;
  onDiscarded: () => void;
}
export function RecordForm<Check extends FormCheck>(props: Props<Check>) {
  const { titles, type, values, accepted = [], isDecided, draft } = props;
  const [checked, setChecked] = useState<{ check: Check; attributes: Values }>();
  const [mistakes, setMistakes] = useState<Problem[]>([]);
  const [raised, setRaised] = useState<string[]>([]); // These doubts keep their box when its tick is taken back.
  useEffect(() => setRaised(accepted), [type]);
  const { busy, error, setError, attempt } = useAttempt();
  const show = (check: Check) => {
    const refusals = check.refusals.filter(({ reason }) => !check.objections || reason !== 'needs_decision');
    setMistakes(mistakesOf(type, refusals));
    setRaised([...new Set([...accepted, ...refusals.filter((one) => one.is_doubt).map(nameOfDoubt)])]);
    const number = values[numberOf(type)]?.trim().replace(/\s+/g, ' '); // The certificate has it as it was typed.
    setChecked(refusals.length > 0 ? undefined : { check, attributes: { ...check.attributes, [numberOf(type)]: number } });
  };
  const edit = () => {
    setChecked(undefined);
    setMistakes([]);
    setError(undefined);
  };
  const onType = (part: Values) => {
    setRaised(outlasting(raised, values, part));
    if (accepted.length > 0) props.onAccept(outlasting(accepted, values, part));
    props.onType(part);
  };
  const doubts = raised.map((name) => ({
    ...mistakesOf(type, [doubtNamed(name)])[0],
    isAccepted: accepted.includes(name),
    onTick: (isAccepted: boolean) => props.onAccept(isAccepted ? [...accepted, name] : accepted.filter((other) => other !== name)),
  }));
  const leaveReview = useReviewStep(!!checked && !busy, edit);
  const leaveFor = (step: () => void | Promise<void>) => () => attempt(() => leaveReview().then(step));
  const proceed = async () => {
    if (checked) await draft.checkUnchanged().then(leaveReview);
    const result = await (checked ? props.submit(checked.check) : props.check());
    if (Array.isArray(result)) setMistakes(result);
    else if (result) show(result);
  };
  useEffect(() => void (props.checksAtOnce && attempt(proceed)), []);
  return (
    <section aria-busy={busy}>
      <form noValidate onSubmit={(event) => (event.preventDefault(), void attempt(proceed))}>
        <Heading of={!checked}>{checked ? titles.answers : titles.fields}</Heading>
        {error && <Trouble error={error} />}
        <ErrorSummary mistakes={mistakes} />
        {checked ? (
          <>
            <Doubts type={type} {...checked} />
            {props.answers(checked.check, checked.attributes, mistakes)}
            {checked.check.objections && <Tick label={t('held.checked')} checked={isDecided} onTick={props.onDecide} />}
            {props.needsApproval && <p class="inset">{t('approvals.needed')}</p>}
          </>
        ) : (
          <>
            {props.lead}
            <RecordFields type={type} draft={values} mistakes={mistakes.filter(({ isDoubt }) => !isDoubt)} doubts={doubts} onType={onType} />
          </>
        )}
        <div class="choices ends">
          <button class={checked && props.isFinal ? 'danger' : undefined} disabled={busy || (!!checked?.check.objections && !isDecided)}>
            {checked ? (props.needsApproval ? t('staff.ask') : titles.submit) : t('records.go_on')}
          </button>
          {checked && <Action label={t('lookup.change')} disabled={busy} onClick={() => leaveReview().then(edit)} />}
          <Action label={t('drafts.save')} disabled={busy} onClick={leaveFor(draft.setAside)} />
          <FinalAction label={t('drafts.discard')} disabled={busy} onClick={leaveFor(() => draft.discard().then(props.onDiscarded))}>
            <p>{t('drafts.discard_asks')}</p>
          </FinalAction>
        </div>
        <Busy busy={busy} />
      </form>
    </section>
  );
}
