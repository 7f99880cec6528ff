// Asks before an act ends requests for approval, and words what a job has said about them.
import { useLayoutEffect, useState } from 'preact/hooks';
import { DeskError, type RequestRemark } from '../desk';
import { t, word } from '../words';
import { Action, closeDialog, Dialog } from './actions';

interface Question {
  remarks: RequestRemark[];
  answer: (isYes: boolean) => void;
}
let show: ((question: Question) => void) | undefined;

/** Rejects unless the clerk agrees that these requests end. */
export async function confirmLapse(remarks: RequestRemark[]): Promise<void> {
  const isYes = await new Promise<boolean>((answer) => (show ? show({ remarks, answer }) : answer(false)));
  if (!isYes) throw new DeskError(t('lapse.kept'));
}

export function remarkText({ request, clerk, act, fate }: RequestRemark): string {
  if (fate === 'no_approver') return t('lapse.no_approver', { number: request });
  const which = request === 0 ? t('lapse.other_office') : `${t('approvals.request', { number: request })} (${word('act', act)}, \u2068${clerk}\u2069)`;
  return t(`lapse.${fate}`, { which });
}

export function LapseQuestion() {
  const [question, setQuestion] = useState<Question>();
  useLayoutEffect(() => {
    show = setQuestion;
    return () => (show = undefined);
  }, []);
  if (!question) return null;
  // Closing answers no, unless the button has answered already.
  return (
    <Dialog title={t('lapse.title')} onClose={() => (question.answer(false), setQuestion(undefined))}>
      {[...new Set(question.remarks.map(remarkText))].map((text) => (
        <p key={text} class="notice breakable">
          {text}
        </p>
      ))}
      <p>{t('lapse.what')}</p>
      <div class="choices">
        <Action label={t('wallet.cancel')} onClick={closeDialog} />
        <Action label={t('lapse.yes')} look="danger" onClick={() => (question.answer(true), closeDialog())} />
      </div>
    </Dialog>
  );
}
