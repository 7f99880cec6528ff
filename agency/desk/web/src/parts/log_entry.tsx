// One line of the office's log.
import { hasWords, type Key, number, t, time, word } from '../words';
import { labelOf } from './catalogue';
import { causeNames, SayWhy } from './why';
import { objectionsIn } from './objections';

/** As `log show` gives it. A damaged one has only its number. */
export interface Line {
  line: number;
  damaged?: boolean;
  time: string;
  actor_kind: string;
  actor: string;
  actor_office?: string; // today's
  office?: string; // for which the actor was working
  act: string;
  records: string;
  successors: string;
  numbers: string[]; // of the register
  count: number;
  detail: string;
  ground: string;
  reason: string;
  reason_destroyed: boolean;
  approver: string;
  merged_from?: string; // the line is in the log of that office's former vault
  // Only a record's history has these.
  table?: string;
  kept_number?: string;
  is_undo?: boolean;
}

const ABOUT_A_PERSON = ['remove_clerk', 'move_clerk', 'set_passphrase', 'lock_out']; // their detail is a name
const MOST_RANGES = 20;
const FIRST_CASE_OF_DUPLICATES = 1_000_000_000;
/** The detail of a list is the operation that has shown it. One that no page calls keeps its name, which is its command's. */
const LISTS: Record<string, Key> = {
  'tasks queue': 'menu.start',
  'records waiting': 'menu.start',
  'records cases': 'queue.kind.case',
  'records show': 'records.linked',
  'records retention': 'retention.soon',
  'records add': 'menu.new',
  'records undo': 'undo.title',
  'clerk request': 'menu.approvals',
  'clerk requests': 'menu.approvals',
  'clerk approve': 'menu.approvals',
  'notices list': 'menu.notices',
  'notices show': 'menu.notices',
  publish: 'menu.register',
  'publish check': 'menu.register',
};

/** Whether the line only says that somebody has found, opened or been shown records. */
export const isReading = ({ act }: Line) => ['search', 'view', 'list'].includes(act);

/** "lost; remains: court_order, death" */
function causesIn(detail: string): string {
  const [changed, causes] = detail.split(/(?:; )?remains: /).map((names) => causeNames(names.split(', ')));
  return [changed, causes && t('cause.remains', { causes })].filter(Boolean).join(' · ');
}

/** "case 12: accepted", "notice 3: confirmed by hand" */
function decisionIn(detail: string): string {
  const [, kind, id, how] = /^(case|notice) (\d+): (.*)$/.exec(detail) ?? [];
  if (!kind) return detail;
  if (kind === 'case' && Number(id) >= FIRST_CASE_OF_DUPLICATES) return t(how === 'accepted' ? 'log.one_person' : 'case.answer.two-people');
  return `${t(kind === 'case' ? 'log.case' : 'log.notice', { number: id })}: ${word('log.settled', how.replace(/ /g, '_'))}`;
}

/** The details that the log has for these acts, in the page's language. */
function detailOf({ act, detail, kept_number: kept, is_undo: isUndo }: Line): string {
  if (kept) return t('log.duplicate_of', { number: `\u2066${kept}\u2069` });
  if (isUndo) return t('act.undo');
  if (act === 'settle') return decisionIn(detail);
  const [first, , above] = detail.split(' ');
  if (act === 'list') return detail in LISTS ? t(LISTS[detail]) : detail;
  if (act === 'look_up') return `${first} · ${word('purpose', detail.split(' ')[1])} · ${number(Number(above))}`;
  if (act === 'approve' || act === 'reject') return t('approvals.request', { number: detail.split(' ')[1] });
  if (act === 'request' || act === 'submit') return detail.replace(/(\w+) (\d+)/g, (_, one, count) => `${word('act', one)}: ${number(Number(count))}`);
  if (act === 'set_rule' && first === 'attest') return t('log.attests_revoked');
  if (act === 'correct') return detail && detail.split(', ').map(labelOf).join(' · ');
  if (act === 'override') return objectionsIn(detail);
  if (act === 'undo') return detail.replace('publication', t('act.publish'));
  if (act === 'hand_over') return detail.replace(/^from (.*?)( \(closed\))? to (.*)/, (_, from, closed, to) => t(closed ? 'log.closed' : 'log.handed_over', { from, to }));
  if (act === 'set_rule') return t(above ? 'log.rule' : 'log.no_rule', { act: word('act', first), count: number(Number(above)) });
  if (act === 'set_letterhead') return detail.split(' ').map((part) => word('letterhead', part)).join(' · ');
  if (act === 'add_clerk') return detail.replace(/\((\w+)\)$/, (_, role) => `(${word('actor', role)})`);
  if (act === 'set_offices' && /^\d/.test(detail)) return t('log.offices', { added: number(Number(first)), changed: number(Number(above)) });
  if (act === 'set_retention') return detail.replace(/^\w+(?=:)/, (type) => word('type', type)).replace(/(\d+) years.*/, (_, years) => t('retention.years', { years }));
  if (act === 'merge') return first.replace(/;$/, '');
  const key = `log.detail.${detail.replace(/ /g, '_')}`;
  if ((act === 'suspend' || act === 'reinstate') && !hasWords(key)) return causesIn(detail);
  return hasWords(key) && !ABOUT_A_PERSON.includes(act) ? t(key) : detail;
}

function Ids({ label, text }: { label: string; text: string }) {
  const ranges = text.split(' ');
  return (
    <p>
      <span class="hint">{label}:</span>{' '}
      <bdi dir="ltr">{[...ranges.slice(0, MOST_RANGES), ...(ranges.length > MOST_RANGES ? ['…'] : [])].join(', ')}</bdi>
    </p>
  );
}

function RecordsOf({ line }: { line: Line }) {
  return (
    <>
      {line.numbers.length > 0 && (
        <p>
          <span class="hint">{t('log.numbers')}:</span>{' '}
          <bdi dir="ltr" class="breakable">
            {line.numbers.join(', ')}
          </bdi>
        </p>
      )}
      {line.records && <Ids label={t('log.records', { count: number(line.count) })} text={line.records} />}
      {line.successors && <Ids label={t('log.successors')} text={line.successors} />}
    </>
  );
}

/** Says who did what, when and why. Outside the history of one record, it also gives the line's number and its records. */
export function Entry({ line, inHistory }: { line: Line; inHistory?: boolean }) {
  if (line.damaged) return <li class="trouble">{t('log.damaged', { line: line.line })}</li>;
  const office = line.office ?? line.actor_office;
  return (
    <li>
      <div>
        <p>
          <bdi>{line.actor}</bdi> <span class="hint">({word('actor', line.actor_kind)}{office && <> · <bdi>{office}</bdi></>})</span>
        </p>
        <p class="hint">
          {line.merged_from && `\u2066${line.merged_from}\u2069 · `}
          {!inHistory && `${t('log.line', { line: line.line })} · `}
          {time(line.time)}
        </p>
      </div>
      <div>
        <p>
          <strong>{word('act', line.act)}</strong>
          {(line.detail || line.is_undo) && ' · '}
          <bdi>{detailOf(line)}</bdi>
        </p>
        {line.table && <p class="breakable">{t('case.origin', { origin: `\u2068${line.table}\u2069` })}</p>}
        {!inHistory && <RecordsOf line={line} />}
        <SayWhy ground={line.ground} reason={line.reason} />
        {line.reason_destroyed && <p class="hint">{t('log.reason_destroyed')}</p>}
        {line.approver && (
          <p>
            <span class="hint">{t('log.approver')}:</span> <bdi>{line.approver}</bdi>
          </p>
        )}
      </div>
    </li>
  );
}
