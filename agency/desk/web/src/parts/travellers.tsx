// A passenger or crew list, from what was read and what it costs to the report.
import { useEffect, useState } from 'preact/hooks';
import type { About, DeskError } from '../desk';
import { day, type Key, number, t } from '../words';
import { agencyName } from './agencies';
import { type Choice, countries } from './choices';
import { Heading } from './heading';
import { columnName, OtherColumns } from './list_columns';
import { Report, Summary } from './list_report';
import { VisaChoice } from './list_visas';
import { permissionsOf } from './lookup_rules';
import { SelectField } from './select_field';
import { checkList, type Listed, type ListQuestion, type ListReport, type ListWish, readList } from './traveller_list';
import { Trouble } from './trouble';
import { purposeName } from './whom';
import { watchUnsaved } from './unsaved';

const USUAL_PURPOSE = 'border';

function choicesOf({ kind, text, choices }: ListQuestion): Choice[] {
  if (kind === 'encoding') return choices.map(({ answer, reads }) => [answer, `${reads} (${answer})`]);
  if (kind === 'date') return choices.map(({ answer, reads }) => [answer, reads ? day(reads) : answer]);
  if (kind === 'nationality') return choices.map(({ answer }) => [answer, t(`travellers.nationality.${answer}` as Key)]);
  const named = choices.filter(({ answer, reads }) => !reads && answer !== 'unknown');
  const columns = named.map(({ answer }): Choice => [answer, columnName(answer)]);
  if (kind === 'state') return [['unknown', t('travellers.unknown')], ...countries()];
  return text === 'state' ? [...columns, ...countries().map(([code, name]): Choice => [code, t('travellers.all_from', { state: name })])] : columns;
}

function labelOf({ kind, text, column }: ListQuestion): string {
  if (kind === 'encoding') return t('question.encoding');
  return t(`travellers.question.${kind === 'column' ? 'column_' + text : kind}` as Key, { text, file: column });
}

function Budget({ budget }: { budget: NonNullable<Listed['budget']> }) {
  if (budget.length === 0) return <p>{t('travellers.no_office')}</p>;
  return (
    <>
      <table class="stacked">
        <thead>
          <tr>
            <th scope="col">{t('travellers.office')}</th>
            <th scope="col">{t('travellers.needs')}</th>
          </tr>
        </thead>
        <tbody>
          {budget.map(({ office, passports, queries, per_day }) => (
            <tr key={office}>
              <th scope="row">
                <bdi>{agencyName(office)}</bdi>
              </th>
              <td>
                {queries === 0 ? t('travellers.not_permitted', { count: number(passports) }) : t('travellers.of_day', { count: number(queries), all: number(per_day) })}
                {queries > per_day && <strong> {t('travellers.too_many')}</strong>}
              </td>
            </tr>
          ))}
        </tbody>
      </table>
      <p class="hint">{t('travellers.used_before')}</p>
    </>
  );
}

/** The purposes for which any office answers this agency about passport numbers. */
function usePurposes(agency: string): string[] {
  const [purposes, setPurposes] = useState<string[]>([]);
  useEffect(() => {
    permissionsOf(agency).then(
      (all) => setPurposes(all.filter(({ type, by }) => type === 'travel_document' && by === 'document').map(({ purpose }) => purpose)),
      () => undefined, // without a network, nobody is asked for any purpose
    );
  }, [agency]);
  return [...new Set([USUAL_PURPOSE, ...purposes])];
}

const reports = new WeakMap<File[], ListReport>(); // for somebody who comes back from another page

interface Props {
  files: File[];
  about: About;
  /** Is told when the queries begin and end. */
  onChecking: (isChecking: boolean) => void;
  onNext: () => void;
}

export function Travellers({ files, about, onChecking, onNext }: Props) {
  const [wish, setWish] = useState<ListWish>({ files, answers: {} });
  const [read, setRead] = useState<{ wish: ListWish; listed: Listed }>();
  const [done, setDone] = useState<number>();
  const [report, setReport] = useState(reports.get(files));
  const [error, setError] = useState<DeskError>();
  const purposes = usePurposes(about.agency);

  useEffect(() => {
    let isLast = true;
    setError(undefined);
    readList(wish).then(
      (listed) => isLast && setRead({ wish, listed }),
      (why) => isLast && setError(why),
    );
    return () => (isLast = false);
  }, [wish]);

  // The answers would be lost with the page, and the queries with them.
  useEffect(() => watchUnsaved(() => done !== undefined), [done === undefined]);

  const check = async () => {
    setError(undefined);
    setDone(0);
    onChecking(true);
    await checkList(wish, (job) => setDone(job.progress)).then((made) => (reports.set(files, made), setReport(made)), setError);
    setDone(undefined);
    onChecking(false);
  };

  if (report) return <Report report={report} onNext={onNext} />;
  const listed = read?.listed;
  const onAnswer = (id: string, answer: string) => setWish({ ...wish, answers: { ...wish.answers, [id]: answer } });
  const isCounted = read?.wish === wish && listed?.budget !== undefined;
  return (
    <section class="listed">
      <Heading>{t('travellers.title')}</Heading>
      {listed ? <Summary listed={listed} /> : !error && <p role="status">{t('travellers.reading')}</p>}
      <fieldset disabled={done !== undefined}>
        {listed?.questions.map((question, i) => (
          <SelectField
            key={question.id}
            id={`question-${i}`}
            label={labelOf(question)}
            value={wish.answers[question.id] ?? question.answer}
            choices={[['', t('register.choose')], ...choicesOf(question)]}
            onChoose={(answer) => onAnswer(question.id, answer)}
          />
        ))}
        {listed && <OtherColumns listed={listed} onAnswer={onAnswer} />}
        {listed?.budget && purposes.length > 1 && (
          <SelectField
            id="purpose"
            label={t('lookup.purpose')}
            value={wish.purpose ?? USUAL_PURPOSE}
            choices={purposes.map((purpose): Choice => [purpose, purposeName(purpose)])}
            onChoose={(purpose) => setWish({ ...wish, purpose })}
          />
        )}
        {listed?.budget && <VisaChoice states={about.visa_states} wish={wish} onWish={setWish} />}
      </fieldset>
      {listed?.budget && <Budget budget={listed.budget} />}
      {error && <Trouble error={error} withDetail={error.reason !== 'list_incomplete'} />}
      {listed && done !== undefined ? (
        <>
          <label for="progress">{t('travellers.checking', { done: number(done), all: number(listed.travellers) })}</label>
          <progress id="progress" value={done} max={listed.travellers} />
        </>
      ) : (
        <div class="choices">
          {listed && (
            <button type="button" disabled={!isCounted} onClick={check}>
              {t('travellers.check')}
            </button>
          )}
          {error?.reason === 'list_incomplete' && (
            <button type="button" onClick={() => setWish({ ...wish, incomplete: true })}>
              {t('travellers.go_on')}
            </button>
          )}
          <button type="button" class="quiet" onClick={onNext}>
            {t('travellers.other_files')}
          </button>
        </div>
      )}
    </section>
  );
}
