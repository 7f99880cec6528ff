// A passenger or crew list, from what was read and what it costs to the report.
import { useEffect, useState } from 'preact/hooks';
import { type About, type DeskError, saveAs } from '../desk';
import { day, hasWords, type Key, number, readableName, t, time } from '../words';
import { agencyName } from './agencies';
import { type Choice, countries } from './choices';
import { Heading } from './heading';
import { columnName, ListColumns, OtherColumns } from './list_columns';
import { VisaChoice, visaInWords } from './list_visas';
import { permissionsOf } from './lookup_rules';
import { SelectField } from './select_field';
import { tableFile } from './table_file';
import { ANSWERS, checkList, type Listed, type ListedDocument, type ListQuestion, type ListReport, type ListWish, readList, type Traveller } from './traveller_list';
import { Trouble } from './trouble';
import { purposeName } from './whom';
import { watchUnsaved } from './unsaved';

const USUAL_PURPOSE = 'border';
// The marks and colours of papers. A match of the number alone is never green.
const LOOKS = { not_valid: 'not_verified', not_found: 'problem', expired: 'problem', not_checked: '', number_matches: 'number_matches' };
// For the officer, these come to the same.
const DOUBTS = { state: 'reading', number: 'reading', expiry: 'expiry', card: 'kind', visa: 'kind' } as const;
const SAME_REASON: Record<string, string> = { no_office: 'no_key', no_own_node: 'no_answer', bad_answer: 'no_answer', status_in_doubt: 'no_answer' };

const answerOf = ({ answer }: { answer: string }) => t(`travellers.answer.${answer}` as Key);

function reasonOf(document: ListedDocument): string {
  const key = `travellers.reason.${SAME_REASON[document.reason] ?? document.reason}`;
  if (document.reason === 'not_searchable') return t('lookup.incomplete');
  if (document.reason === 'offices_disagree') return t('reason.offices_disagree');
  if (!hasWords(key) && document.answer === 'not_checked') return t('passport.means.office_not_asked');
  return [
    hasWords(key) && t(key),
    document.kind_unknown && t('passport.kind_unknown'),
    document.doubt && t(`travellers.other_${DOUBTS[document.doubt]}`),
    document.likely_number && t('travellers.likely', { number: document.likely_number }),
    document.expired && t('travellers.expired'),
    document.shared && t('travellers.shared'),
    document.state_assumed && document.issuing_state && t('travellers.assumed'),
  ]
    .filter(Boolean)
    .join(' ');
}

const placeOf = ({ source, line }: Traveller, { sources }: Listed) =>
  (sources.length > 1 ? source + t('register.comma') : '') + t('travellers.line', { line: number(line) });

function remarksOf({ remarks }: Listed): string[] {
  return remarks.map(({ code, sentence, numbers }) => {
    const key = `travellers.remark.${code}`;
    const all = numbers.map(number);
    return hasWords(key) ? t(key, { first: all[0], second: all[1], all: all.join(t('register.comma')) }) : sentence;
  });
}

function reportFile(report: ListReport): Blob {
  const headings: Key[] = ['list.result', 'list.why', 'list.whose', 'travellers.born', 'travellers.crew', 'travellers.state', 'travellers.passport', 'issuer', 'list.where'];
  const rows = report.people.flatMap((one) =>
    one.documents.map((document) => [
      answerOf(document),
      [visaInWords(one), reasonOf(document), document.answer === 'number_matches' ? t('travellers.proves') : ''].join(' ').trim(),
      readableName(one.name),
      one.birth_date,
      one.crew ? t('travellers.crew') : '',
      document.issuing_state,
      document.number,
      agencyName(document.office),
      placeOf(one, report),
    ]),
  );
  return tableFile([headings.map((key) => t(key)), ...rows, ...remarksOf(report).map((remark) => headings.map((_, i) => (i === 1 ? remark : '')))]);
}

function Summary({ listed }: { listed: Listed }) {
  return (
    <>
      <p>
        <bdi>{(listed.journeys.length > 0 ? listed.journeys : listed.sources).join('; ')}</bdi>
        {' · '}
        {t('travellers.read', { all: number(listed.travellers), crew: number(listed.crew) })}
      </p>
      <ListColumns listed={listed} />
      {remarksOf(listed).map((remark, i) => (
        <p key={i} class={['skipped', 'describing'].includes(listed.remarks[i].code) ? 'hint' : 'trouble later'}>
          {remark}
        </p>
      ))}
    </>
  );
}

function Group({ title, people, report }: { title: Key; people: Traveller[]; report: ListReport }) {
  if (people.length === 0) return null;
  return (
    <>
      <h2>
        {t(title)} ({number(people.length)})
      </h2>
      <table class="answers travellers stacked">
        <thead>
          <tr>
            <th scope="col">{t('list.result')}</th>
            <th scope="col">{t('list.whose')}</th>
          </tr>
        </thead>
        <tbody>
          {people.flatMap((one, i) =>
            one.documents.map((document, j) => (
              <tr key={`${i}-${j}`} class={one.problem && document.answer !== 'not_valid' ? 'problem' : LOOKS[document.answer]}>
                <td>
                  <strong>{answerOf(document)}</strong>
                  <span class="hint">{reasonOf(document)}</span>
                  {j === 0 && one.visa && <span class={one.visa.answer === 'valid' ? 'hint' : 'hint visa'}>{visaInWords(one)}</span>}
                </td>
                <td>
                  <bdi>{readableName(one.name)}</bdi>
                  {document.number && (
                    <span class="hint">
                      <bdi>{`${document.issuing_state} ${document.number}`}</bdi>
                    </span>
                  )}
                  <span class="hint">{[one.crew && t('travellers.crew'), placeOf(one, report)].filter(Boolean).join(' · ')}</span>
                </td>
              </tr>
            )),
          )}
        </tbody>
      </table>
    </>
  );
}

function Report({ report, onNext }: { report: ListReport; onNext: () => void }) {
  const others = (answer: string) => report.people.filter((one) => !one.problem && one.answer === answer);
  const unchecked = report.unchecked.passports + report.unchecked.visas + report.unchecked.others;
  const uncheckedVisas = report.people.filter(({ visa }) => visa?.answer === 'not_checked').length;
  const counts = { problems: number(report.problems), unchecked: number(report.answers.not_checked), all: number(report.travellers) };
  return (
    <section>
      <Heading>{t('travellers.summary', counts)}</Heading>
      {unchecked > 0 && <p><strong>{t('travellers.unchecked', { count: number(unchecked) })}</strong></p>}
      <Summary listed={report} />
      <p>{ANSWERS.map((answer) => `${answerOf({ answer })}: ${number(report.answers[answer])}`).join(' · ')}</p>
      {report.as_of && <p>{t('link.known', { time: time(report.as_of) })} {report.offline && t('check.offline')}</p>}
      {uncheckedVisas > 0 && <p class="trouble later">{`${t('travellers.visa.not_checked')} (${number(uncheckedVisas)})`}</p>}
      <p>{t('travellers.proves')}</p>
      <div class="choices">
        <button type="button" onClick={() => saveAs(reportFile(report), 'report.csv')}>
          {t('list.save')}
        </button>
        <button type="button" class="quiet" onClick={() => print()}>
          {t('print')}
        </button>
        <button type="button" class="quiet" onClick={onNext}>
          {t('list.next')}
        </button>
      </div>
      <Group title="travellers.problems" people={report.people.filter((one) => one.problem)} report={report} />
      <Group title="travellers.answer.not_checked" people={others('not_checked')} report={report} />
      <Group title="travellers.answer.number_matches" people={others('number_matches')} report={report} />
    </section>
  );
}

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

export function Travellers({ files, about, onNext }: { files: File[]; about: About; onNext: () => void }) {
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
    await checkList(wish, (job) => setDone(job.progress)).then((made) => (reports.set(files, made), setReport(made)), setError);
    setDone(undefined);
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
