// All that a person is asked about a table: its type alone if that is in doubt, and then its columns and their cells.
import { t } from '../words';
import { countOpenWords } from './column_words';
import { Columns, useUnfolded } from './columns';
import { hasOpenColumn, type OnSay, type Proposal, type Question } from './proposal';
import { QuestionField } from './questions';
import type { Table } from './table_check';

// The columns ask these themselves.
const isOfColumns = ({ kind }: Question) => kind === 'attribute' || kind === 'value';

/** How many questions a person has not answered yet. All open columns count as one. */
export function countOpen(proposal: Proposal): number {
  return proposal.questions.filter((one) => one.open && !isOfColumns(one)).length + countOpenWords(proposal) + Number(hasOpenColumn(proposal)) + Number(proposal.wrong_years !== undefined);
}

export function Meanings({ table: { proposal, encoding_question: encoding }, onSay }: { table: Table; onSay: OnSay }) {
  const questions = proposal?.questions ?? (encoding ? [encoding] : []);
  const isUnfolded = useUnfolded(proposal);
  const showsColumns = proposal && !proposal.review.asks_type;
  const isAbove = (one: Question) =>
    showsColumns ? !isOfColumns(one) && !(isUnfolded && proposal.review.columns.some(({ name }) => name === one.column)) : ['sheet', 'encoding', 'type'].includes(one.kind);
  return (
    <>
      {questions.some(isAbove) && (
        <section>
          <h2>{t('question.title')}</h2>
          <p>{t('question.why')}</p>
          {questions.map((one, i) => isAbove(one) && <QuestionField key={one.id} id={`question-${i}`} question={one} namesColumn onSay={onSay} />)}
        </section>
      )}
      {showsColumns && <Columns proposal={proposal} isUnfolded={isUnfolded} onSay={onSay} />}
    </>
  );
}
