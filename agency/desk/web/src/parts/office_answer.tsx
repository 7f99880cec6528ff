import { useEffect, useRef, useState } from 'preact/hooks';
import { call } from '../call';
import { DeskError, isAway, type Json } from '../desk';
import { counted, type Key, number, t, time, word } from '../words';
import { why } from './answer';
import { lacks, missing, type Permission, type Said, waysToAsk } from './lookup_rules';
import { Office } from './office';
import { InEnglish } from './trouble';

type Found = 'asking' | 'one' | 'several' | 'not_valid' | 'in_doubt' | 'nobody' | 'nobody_similar' | 'too_little' | 'used_up' | 'away' | 'doubtful';
const LOOKS: Partial<Record<Found, string>> = { one: 'verified', not_valid: 'not_verified', nobody: 'nobody', nobody_similar: 'nobody', asking: 'nobody' };

export interface Answer {
  found: Found;
  records?: Json[];
  by?: string; // the look-up profile that has found them
  confirmed?: string[]; // the lines of a certificate
  incomplete?: boolean; // the issuer has records that are not searchable yet
  validity?: string; // what a look-up cannot show, such as a divorce
  spelling?: { queries: number; respelled?: boolean; spellings_left_out?: boolean; sibling_may_match?: boolean; asked_as?: string };
  left?: number; // such questions today
  reason?: string; // what only the program has words for
}

// Budgets are for a day of UTC.
const today = () => new Date().toISOString().slice(0, 10);
export const tomorrow = () => time(new Date(Date.parse(today()) + 86_400_000).toISOString().slice(0, 10) + ' 00:00:00 UTC');

/** How many questions for similar spellings are left, as far as this page has learned it. */
const spellingsLeft = new Map<string, number>();
const budgetOf = ({ issuer, type, purpose }: Permission) => [today(), issuer, type, purpose].join(' ');
const SIMILAR = ['heard'];
const MOST_SPELLINGS = 6; // that such a search asks for (docs/specification/records.md section 2.9)

/** What `symbolon lookup` says about one issuer. */
function read({ found, in_doubt: inDoubt, validity, issuers: [issuer] }: Json, by: string[]): Answer {
  const { answer, records, code, reason, left_today: left } = issuer;
  // One that was revoked says little when there is another one.
  const standing = records.filter(({ status }: Json) => status?.value !== 'revoked');
  if (found === 'not_answered' && records.length > 0) return { found: 'doubtful', left, incomplete: true };
  if (records.length > 0) return { found: inDoubt ? 'in_doubt' : found, validity, records: standing.length > 0 ? standing : records, left, by: issuer.by, confirmed: issuer.confirmed };
  if (answer === 'refused') return { found: 'used_up', left: 0 };
  if (answer === 'none') return { found: by === SIMILAR ? 'nobody_similar' : 'nobody', left, incomplete: issuer.incomplete };
  return ['UNAVAILABLE', 'DEADLINE_EXCEEDED', 'FAILED_PRECONDITION'].includes(code) ? { found: 'away' } : { found: 'doubtful', reason };
}

export async function ask(said: Record<string, string>, { issuer, type, purpose }: Permission, by: string[]): Promise<Answer> {
  const words = Object.entries(said).map(([name, value]) => `${name}=${value}`);
  try {
    const reply: Json = await call('lookup', { words, issuer: [issuer], type, purpose, by });
    return { ...read(reply, by), spelling: reply.issuers[0] };
  } catch (error) {
    const { code, message } = error as DeskError;
    if (code === 'INVALID_ARGUMENT') throw error;
    return isAway(error as Error) ? { found: 'away' } : { found: 'doubtful', reason: message };
  }
}

/** In which spelling the names were sought or found, and what that has cost. */
function Spelling({ of }: { of: NonNullable<Answer['spelling']> }) {
  return (
    <>
      {of.respelled && <p>{t('lookup.respelled')}</p>}
      {of.spellings_left_out && <p><strong>{t('lookup.spellings_left_out')}</strong></p>}
      {of.sibling_may_match && <p><strong>{t('lookup.sibling')}</strong></p>}
      {of.asked_as && <p>{t('lookup.asked_as', { name: of.asked_as })}</p>}
      {of.queries > 1 && <p>{t('lookup.cost', { count: number(of.queries) })}</p>}
    </>
  );
}

/** Why a record is not valid, and what the answer does not show. */
export function Reservations({ of: { found, incomplete, records, spelling, validity } }: { of: Answer }) {
  return (
    <>
      {incomplete && <p>{t('lookup.incomplete')}</p>}
      {(found === 'not_valid' || found === 'in_doubt') && <p>{why(records![0])}</p>}
      {(found === 'one' || found === 'several') && validity?.endsWith('not_disclosed') && <p><strong>{word('lookup', validity)}</strong></p>}
      {spelling && <Spelling of={spelling} />}
    </>
  );
}

function Records({ records }: { records: Json[] }) {
  return (
    <dl>
      {records.map((record) => (
        <div key={record.attestation_number}>
          <dt>
            {t('attestation')} {record.attestation_number}
          </dt>
          <dd>{record.answer === 'verified' ? t('answer.verified') : why(record)}</dd>
        </div>
      ))}
    </dl>
  );
}

/** Searches as the name is heard, and says before what it costs. */
function Similar({ heard, onSearch }: { heard: Permission; onSearch: () => void }) {
  const cost = MOST_SPELLINGS * heard.keys;
  const left = spellingsLeft.get(budgetOf(heard));
  if (left === 0) return null;
  return (
    <div>
      <button type="button" onClick={onSearch}>
        {t('lookup.similar')}
      </button>
      <p class="hint">
        {left === undefined
          ? t('lookup.similar_costs', { count: number(cost), all: number(heard.per_day) })
          : counted('lookup.similar_left', left, { cost: number(Math.min(cost, left)) })}
      </p>
    </div>
  );
}

interface Props {
  said: Said;
  /** Of one issuer, for one type of records and one purpose. */
  permitted: Permission[];
  /** What was said cannot be asked for. */
  onWrong: (error: Error) => void;
}

/** Asks an issuer, and says what its answer means and what to do next. */
export function OfficeAnswer({ said, permitted, onWrong }: Props) {
  const [answer, setAnswer] = useState<Answer>({ found: 'asking' });
  const asked = useRef<string[]>([]);
  const [office] = permitted;
  const heading = useRef<HTMLHeadingElement>(null);
  const heard = permitted.find(({ by }) => by === SIMILAR[0]);
  const needs = lacks(SIMILAR[0], said).join();

  const search = async (by: string[]) => {
    asked.current = by;
    if (by.length === 0) return setAnswer({ found: 'too_little' });
    setAnswer({ found: 'asking' });
    const now = await ask(said, office, by).catch(onWrong);
    if (!now) return;
    if (by === SIMILAR && now.left !== undefined) spellingsLeft.set(budgetOf(office), now.left);
    setAnswer(now);
  };
  useEffect(() => void search(waysToAsk(said, permitted)), []);
  // The button that was pressed is gone then.
  const searchAgain = (by: string[]) => {
    heading.current?.focus();
    void search(by);
  };

  const { found, records, left, reason, by: foundBy } = answer;
  return (
    <section class={`result ${LOOKS[found] ?? ''}`} aria-busy={found === 'asking'}>
      <div class="verdict" role="status">
        <p>
          <Office id={office.issuer} name={office.name} />
        </p>
        <h2 tabIndex={-1} ref={heading}>
          {t(`lookup.${found.replace('_similar', '')}` as Key)}
        </h2>
        {foundBy && <p>{t('lookup.found_by', { by: word('by', foundBy) })}</p>}
        <Reservations of={answer} />
        {found === 'too_little' && missing(said, permitted).map((need) => <p key={need}>{t(`lookup.needs_${need}` as Key)}</p>)}
        {found !== 'too_little' && found !== 'asking' && <p>{t(`lookup.${found}_next` as Key, { time: tomorrow() })}</p>}
      </div>
      {reason && <InEnglish text={reason} />}
      {records && <Records records={records} />}
      {found === 'nobody' && heard && needs === '' && <Similar heard={heard} onSearch={() => searchAgain(SIMILAR)} />}
      {found === 'nobody' && heard && needs === 'birth_subdivision' && <p class="hint">{t('lookup.similar_needs')}</p>}
      {(found === 'away' || found === 'doubtful') && (
        <button type="button" class="quiet" onClick={() => searchAgain(asked.current)}>
          {t('lookup.again')}
        </button>
      )}
      {left !== undefined && found !== 'used_up' && <p class="hint">{counted('lookup.left', left)}</p>}
    </section>
  );
}
