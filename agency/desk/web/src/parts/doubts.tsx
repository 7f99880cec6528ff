// The doubts that hold rows of a table. One answer settles a doubt for its whole column.
import type { RequestOf } from '../call';
import type { DoubtQuestion } from '../operations';
import { type Key, number, t, whyOf, word } from '../words';
import { isSameFinding, Rows } from './findings';

const LATER = 'later';

/** A person's answers, by `keyOfDoubt`. */
export type DoubtAnswers = Record<string, string>;

/** It has the counts, so that an answer lapses when its question is about other rows. */
export const keyOfDoubt = ({ column, reason, rows, texts }: DoubtQuestion) => JSON.stringify([column, reason, rows, texts]);

/** Returns the answers to these doubts as a request takes them. The desk refuses an empty text, so a doubt about whole rows has no column. */
export function statedAnswers(doubts: DoubtQuestion[], answers: DoubtAnswers = {}) {
  return doubts.flatMap((doubt) => {
    const answer = answers[keyOfDoubt(doubt)];
    return doubt.answers.includes(answer) ? [{ ...(doubt.column && { column: doubt.column }), reason: doubt.reason, answer }] : [];
  }) as NonNullable<RequestOf<'publish'>['doubts']>;
}

export const whyInDoubt = ({ reason, rows, sentence }: DoubtQuestion) => whyOf(reason, rows, sentence);

/** Says how many rows the doubt concerns, and shows some. */
export function RowsInDoubt({ of: { column, rows, texts, examples = [] } }: { of: DoubtQuestion }) {
  return (
    <>
      <p>{t('doubt.rows', { count: number(rows) })}</p>
      <Rows rows={examples.map((one) => ({ ...one, column }))} />
      {texts > examples.length && examples.length > 0 && <p>{t('doubt.more_texts', { count: number(texts - examples.length) })}</p>}
    </>
  );
}

interface Props {
  /** All doubts that the table has raised, and those that still hold rows. */
  raised: DoubtQuestion[];
  open: DoubtQuestion[];
  answers?: DoubtAnswers;
  onAnswer: (doubt: DoubtQuestion, answer: string) => void;
}
/** No answer is chosen beforehand, because a person would pass over it. */
export function DoubtQuestions({ raised, open, answers = {}, onAnswer }: Props) {
  // The answer to one doubt may have left out all rows of another.
  const asked = raised.filter((doubt) => keyOfDoubt(doubt) in answers || open.some((one) => isSameFinding(one, doubt)));
  if (asked.length === 0) return null;
  return (
    <section>
      <h2>{t('doubt.title')}</h2>
      <p>{t('doubt.why')}</p>
      {asked.map((doubt, at) => (
        <div class="finding" role="group" aria-labelledby={`doubt-${at}`} key={keyOfDoubt(doubt)}>
          <p id={`doubt-${at}`}>
            {doubt.column && (
              <>
                <strong dir="auto">{doubt.column}</strong>:{' '}
              </>
            )}
            {whyInDoubt(doubt)}
          </p>
          <RowsInDoubt of={doubt} />
          <fieldset class="ticks bare explained">
            <legend>{t('doubt.question')}</legend>
            {[...doubt.answers, LATER].map((answer) => (
              <label key={answer}>
                <input type="radio" name={`doubt-${at}`} checked={answers[keyOfDoubt(doubt)] === answer} onChange={() => onAnswer(doubt, answer)} />
                <span>
                  <strong>{answer === LATER ? t('held.later') : word('case.answer', answer.replace('_', '-'))}</strong> <span class="hint">{t(`doubt.${answer}_what` as Key)}</span>
                </span>
              </label>
            ))}
          </fieldset>
        </div>
      ))}
    </section>
  );
}
