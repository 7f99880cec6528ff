// The report on a passenger or crew list. It shows first whom to stop, and its notes last.
import { saveAs } from '../desk';
import { hasWords, type Key, number, readableName, t, time } from '../words';
import { agencyName } from './agencies';
import { Heading } from './heading';
import { ListColumns } from './list_columns';
import { visaInWords } from './list_visas';
import { tableFile } from './table_file';
import { type Listed, type ListedDocument, type ListReport, RESULTS, type Traveller } from './traveller_list';

// A match of the numbers alone is never green.
const BANNERS = { stop: 'not_verified', incomplete: '', numbers_match: 'nobody' };
// These remarks say that people may be missing from the list.
const OF_MISSING_PEOPLE = ['incomplete', 'total'];
// For the officer, these come to the same.
const DOUBTS = { state: 'reading', number: 'reading', expiry: 'expiry', card: 'kind', visa: 'kind' } as const;
const SAME_REASON: Record<string, string> = { no_office: 'no_key', no_own_node: 'no_answer', bad_answer: 'no_answer', status_in_doubt: 'no_answer' };

const inWords = (result: string) => t(`travellers.answer.${result}` as Key);

function findingOf({ answer, reason }: ListedDocument): string {
  const key = `travellers.reason.${SAME_REASON[reason] ?? reason}`;
  if (reason === 'not_searchable') return t('lookup.incomplete');
  if (reason === 'offices_disagree') return t('reason.offices_disagree');
  if (hasWords(key)) return t(key);
  return answer === 'not_checked' ? t('passport.means.office_not_asked') : '';
}

function reasonOf(document: ListedDocument): string {
  const byOffice = [
    findingOf(document),
    document.kind_unknown && t('passport.kind_unknown'),
    document.doubt && t(`travellers.other_${DOUBTS[document.doubt]}`),
    document.likely_number && t('travellers.likely', { number: document.likely_number }),
  ];
  const byList = [document.expired && t('travellers.expired'), document.shared && t('travellers.shared')];
  // A problem that the list itself shows matters more than why no office has answered.
  const sentences = document.answer === 'not_checked' ? [...byList, ...byOffice] : [...byOffice, ...byList];
  return [...sentences, document.state_assumed && document.issuing_state && t('travellers.assumed')].filter(Boolean).join(' ');
}

/** Returns a text for each passport and for the eVisa. The one that has decided the result comes first. */
function reasonsOf(one: Traveller): string[] {
  const ofPassports = one.documents.map((document) => {
    const hasOwnAnswer = document.number && (one.documents.length > 1 || one.decided_by === 'visa');
    return [hasOwnAnswer && t('travellers.of_number', { number: document.number, answer: inWords(document.answer) }), reasonOf(document)].filter(Boolean).join(' ');
  });
  return (one.decided_by === 'visa' ? [visaInWords(one), ...ofPassports] : [...ofPassports, visaInWords(one)]).filter(Boolean);
}

const placeOf = ({ source, line }: Traveller, { sources }: Listed) =>
  (sources.length > 1 ? source + t('register.comma') : '') + t('travellers.line', { line: number(line) });

function remarkInWords({ code, sentence, numbers }: Listed['remarks'][number]): string {
  const key = `travellers.remark.${code}`;
  const all = numbers.map(number);
  return hasWords(key) ? t(key, { first: all[0], second: all[1], all: all.join(t('register.comma')) }) : sentence;
}

function reportFile(report: ListReport): Blob {
  const headings: Key[] = ['list.result', 'list.why', 'list.whose', 'travellers.born', 'travellers.crew', 'travellers.state', 'travellers.passport', 'issuer', 'list.where'];
  const rows = report.people.flatMap((one) =>
    one.documents.map((document) => [
      inWords(one.result),
      [...reasonsOf(one), document.answer === 'number_matches' ? t('travellers.proves') : ''].join(' ').trim(),
      readableName(one.name),
      one.birth_date,
      one.crew ? t('travellers.crew') : '',
      document.issuing_state,
      document.number,
      agencyName(document.office),
      placeOf(one, report),
    ]),
  );
  return tableFile([headings.map((key) => t(key)), ...rows, ...report.remarks.map((remark) => headings.map((_, i) => (i === 1 ? remarkInWords(remark) : '')))]);
}

const nameOf = ({ journeys, sources }: Listed) => (journeys.length > 0 ? journeys : sources).join('; ');

/** Says what was read, and from which columns. */
export function Summary({ listed }: { listed: Listed }) {
  return (
    <>
      <p>
        <bdi>{nameOf(listed)}</bdi>
        {' · '}
        {t('travellers.read', { all: number(listed.travellers), crew: number(listed.crew) })}
      </p>
      <ListColumns listed={listed} />
      {listed.remarks.map((remark, i) => (
        <p key={i} class={['skipped', 'describing'].includes(remark.code) ? 'hint' : 'trouble later'}>
          {remarkInWords(remark)}
        </p>
      ))}
    </>
  );
}

function People({ people, report }: { people: Traveller[]; report: ListReport }) {
  return (
    <table class="answers travellers stacked">
      <thead>
        <tr>
          <th scope="col">{t('list.whose')}</th>
          <th scope="col">{t('list.result')}</th>
        </tr>
      </thead>
      <tbody>
        {people.map((one, i) => (
          <tr key={i} class={one.result === 'not_valid' ? 'not_verified' : one.problem ? 'problem' : one.result}>
            <td>
              <bdi class="name">{readableName(one.name)}</bdi>
              <span class="hint">
                {one.documents.map((document, j) => document.number && <span key={j}><bdi>{`${document.issuing_state} ${document.number}`}</bdi> · </span>)}
                {[one.crew && t('travellers.crew'), placeOf(one, report)].filter(Boolean).join(' · ')}
              </span>
            </td>
            <td>
              <strong>{inWords(one.result)}</strong>
              {reasonsOf(one).map((reason, j) => (
                <span key={j} class="hint">
                  {reason}
                </span>
              ))}
            </td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}

function Banner({ report }: { report: ListReport }) {
  const ofMissingPeople = report.remarks.filter(({ code }) => OF_MISSING_PEOPLE.includes(code));
  return (
    <div class="verdict">
      <Heading>{t(`travellers.outcome.${report.outcome}`, { count: number(report.problems), all: number(report.travellers) })}</Heading>
      <ul class="counts">
        {RESULTS.filter((result) => report.results[result] > 0).map((result) => (
          <li key={result}>{`${inWords(result)}: ${number(report.results[result])}`}</li>
        ))}
      </ul>
      {ofMissingPeople.map((remark, i) => (
        <p key={i}>{remarkInWords(remark)}</p>
      ))}
      <p class="breakable">
        <bdi>{nameOf(report)}</bdi>
      </p>
    </div>
  );
}

export function Report({ report, onNext }: { report: ListReport; onNext: () => void }) {
  const toStop = report.people.filter((one) => one.problem);
  const others = report.people.filter((one) => !one.problem);
  return (
    <section class={`result list-report ${BANNERS[report.outcome]}`}>
      <Banner report={report} />
      <div>
        {toStop.length > 0 && <People people={toStop} report={report} />}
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
        {toStop.length > 0 && others.length > 0 && <h2>{t('travellers.others')}</h2>}
        {others.length > 0 && <People people={others} report={report} />}
        <h2>{t('travellers.notes')}</h2>
        <p>{t('travellers.proves')}</p>
        {report.as_of && <p>{t('link.known', { time: time(report.as_of) })} {report.offline && t('check.offline')}</p>}
        <Summary listed={report} />
      </div>
    </section>
  );
}
