import type { ComponentChildren } from 'preact';
import { useMemo, useState } from 'preact/hooks';
import type { DoubtQuestion } from '../operations';
import { counted, day, number, t, whyOf, word } from '../words';
import { Attributes } from './attributes';
import { labelOf, numberOf, slotsOf, typedIn, whose } from './catalogue';
import { CellFields } from './cells';
import { Changes } from './comparison';
import { ChoiceEntry } from './form';

const MOST_BAD_ROWS = 10;
const MOST_ODD_ROWS = 3;

/** What `publish --check` says about a table. */
export interface Checked {
  rows: number;
  unchanged: number;
  ended: number;
  corrected: number;
  refused: number;
  kept_refused: number;
  in_doubt: number;
  doubts: DoubtQuestion[];
  left_out: number;
  revoked_attested: number;
  revoked_unconfirmed: number;
  statuses: Record<'revoked' | 'suspended' | 'reinstated', number>;
  status_changes: { line: number; act: string; attributes: Record<string, string> }[];
  record_type: string | null;
  refusals: Row[];
  sums: Sum[];
  odd: Row[];
  warnings: Sum[];
  unsearchable: { by: string; missing: string[] }[];
  examples: Record<string, string>[];
  example_numbers: string[];
  corrections: { line: number; before: Record<string, string>; after: Record<string, string>; is_second: boolean }[];
  kept: { line: number; corrected: string; attributes: Record<string, string> }[];
  twice: { line: number; other_number: string; attributes: Record<string, string> }[];
}
interface Row {
  line: number;
  column: string;
  reason: string;
  earlier_line: number;
  whose: string;
  value: string;
}
export interface Sum {
  column: string;
  reason: string;
  rows: number;
  sentence: string;
}

export const freshIn = (checked: Checked) => checked.rows - checked.unchanged - checked.ended - checked.corrected;

/** The program counts the rows that only wait for the answer to a doubt as refused too. */
export const badIn = ({ refused, in_doubt }: Pick<Checked, 'refused' | 'in_doubt'>) => refused - in_doubt;

type Finding = Pick<Sum, 'column' | 'reason'>;
export const isSameFinding = (one: Finding, other: Finding) => one.column === other.column && one.reason === other.reason;

export const forecastsHold = ({ reason }: Sum) => reason === 'past_limit';

export const statusesIn = ({ statuses }: Pick<Checked, 'statuses'>) => statuses.revoked + statuses.suspended + statuses.reinstated;

/** "312 rows: 306 can be published, 6 need a look." */
export function totals(checked: Checked): string {
  const parts = Object.entries({
    fresh: freshIn(checked),
    changed: checked.corrected,
    unchanged: checked.unchanged,
    ended: checked.ended,
    bad: badIn(checked),
  });
  const said = parts.filter(([, count]) => count > 0).map(([what, count]) => counted(`register.total_${what}`, count));
  if (checked.in_doubt > 0) said.push(t('doubt.total', { count: number(checked.in_doubt) }));
  if (checked.left_out > 0) said.push(t('register.left_out', { count: number(checked.left_out) }));
  return counted('register.total', checked.rows + checked.refused + checked.left_out, { parts: said.join(t('register.comma')) });
}

/** Some records, one after the other, as they will be published. */
export function Examples({ checked }: { checked: Checked }) {
  const [at, setAt] = useState(0);
  const count = checked.examples.length;
  const [type, shown] = [checked.record_type!, Math.min(at, count - 1)];
  const example = checked.examples[shown];
  const record = useMemo(() => typedIn(type, { ...example, [numberOf(type)]: checked.example_numbers[shown] }), [example]);
  return (
    <section>
      <h2>{t('register.examples')}</h2>
      <Attributes type={type} of={record} />
      {count > 1 && (
        <div class="choices">
          <button type="button" class="quiet" disabled={at === 0} onClick={() => setAt(at - 1)}>
            {t('register.previous')}
          </button>
          <span role="status">{t('register.example', { number: number(shown + 1), count: number(count) })}</span>
          <button type="button" class="quiet" disabled={at >= count - 1} onClick={() => setAt(at + 1)}>
            {t('register.next_record')}
          </button>
        </div>
      )}
    </section>
  );
}

/** "Line 43, 0041/2023, Françoise KOUASSI: 31.02.2024" */
export function Rows({ rows }: { rows: (Omit<Row, 'reason' | 'earlier_line'> & { earlier_line?: number; rows?: number })[] }) {
  return (
    <ul class="rows">
      {rows.map(({ line, column, whose: who, value, earlier_line: earlier = 0, rows: alike = 0 }) => (
        <li key={`${line} ${who}`}>
          {t('register.line', { line })}
          {who && (
            <>
              {t('register.comma')}
              <bdi class="breakable">{who}</bdi>
            </>
          )}
          {earlier > 0 ? (
            <>: {t('register.as_line', { line: earlier })}</>
          ) : (
            value && (
              <>
                : <strong class="breakable" dir="auto">{value}</strong>
              </>
            )
          )}
          {alike > 1 && ` ${t('doubt.alike', { count: number(alike) })}`}
          <CellFields line={line} column={column} />
        </li>
      ))}
    </ul>
  );
}

/** Rows that wait and rows that a clerk has refused come as two sums with one reason, but the rows do not tell which they are. */
function joined(sums: Sum[]): Sum[] {
  const all = new Map<string, Sum>();
  for (const sum of sums) {
    const key = `${sum.column} ${sum.reason}`;
    all.set(key, { ...sum, rows: sum.rows + (all.get(key)?.rows ?? 0) });
  }
  return [...all.values()];
}

function Sums({ sums, rows, most, type, keptRefused = 0 }: { sums: Sum[]; rows: Row[]; most: number; type: string | null; keptRefused?: number }) {
  // What is wrong with an attribute that has no column of its own bears the attribute's name.
  const nameOf = (column: string) => (type && slotsOf(type).some(({ name }) => name === column) ? labelOf(column) : column);
  return (
    <>
      {joined(sums).map((sum) => {
        const refused = sum.reason === 'needs_decision' ? keptRefused : 0;
        const mine = rows.filter((row) => isSameFinding(row, sum));
        const first = mine.length > most + 1 ? mine.slice(0, most) : mine;
        return (
          <div class="finding" key={sum.column + sum.reason}>
            <p>
              {sum.column && (
                <>
                  <strong dir="auto">{nameOf(sum.column)}</strong>:{' '}
                </>
              )}
              {(refused === 0 || sum.rows > refused) && whyOf(sum.reason, sum.rows, sum.sentence)} {refused > 0 && t('register.kept_refused', { rows: refused })}
            </p>
            <Rows rows={first} />
            {sum.rows > first.length && (
              <details>
                <summary>{counted('register.more_rows', sum.rows - first.length)}</summary>
                <Rows rows={mine.slice(first.length)} />
                {sum.rows > mine.length && <p>…</p>}
              </details>
            )}
          </div>
        );
      })}
    </>
  );
}

export interface Held {
  sums: Sum[];
  rows: Row[];
}
export function heldIn(checked: Checked): Held | undefined {
  const waits = ({ reason, rows }: Sum) => (reason === 'needs_decision' ? rows > checked.kept_refused : ['other_twin', 'erased_number'].includes(reason));
  const sums = [...joined(checked.sums), ...checked.warnings].filter(waits);
  return sums.length > 0 ? { sums, rows: [...checked.refusals, ...checked.odd] } : undefined;
}

/** One decision holds for all rows that wait. Until it is made, they are listed among the problems. */
export function DecideRows({ held, decide = '', onDecide }: { held: Held; decide?: string; onDecide: (status: string) => void }) {
  const statuses = (['valid', 'suspended', 'revoked'] as const).map((status): [string, string] => [status, t(`records.status_${status}`)]);
  return (
    <section>
      <ChoiceEntry id="decide" label={t('held.rows')} hint={t('held.rows_hint')} value={decide} choices={[['', t('held.later')], ...statuses]} onValue={onDecide} />
      {decide && <Sums {...held} most={MOST_BAD_ROWS} type={null} />}
    </section>
  );
}

/** What is wrong in the table, and what to do about it. */
export function Problems({ checked, decision }: { checked: Checked; decision: ComponentChildren }) {
  const warnings = checked.warnings.filter((sum) => !forecastsHold(sum));
  const inDoubt = (sum: Sum) => checked.doubts.find((doubt) => isSameFinding(doubt, sum))?.rows ?? 0;
  const sums = checked.sums.filter((sum) => inDoubt(sum) === 0 || sum.rows > inDoubt(sum));
  return (
    <>
      {badIn(checked) > 0 && (
        <section class="trouble">
          <h2>{counted('register.bad', badIn(checked))}</h2>
          {sums.some(({ reason }) => reason !== 'needs_decision') && <p>{t('register.bad_next')}</p>}
          <Sums sums={sums} rows={checked.refusals} most={MOST_BAD_ROWS} type={checked.record_type} keptRefused={checked.kept_refused} />
        </section>
      )}
      {warnings.length > 0 && (
        <section>
          <h2>{t('register.warnings')}</h2>
          <Sums sums={warnings} rows={checked.odd} most={MOST_ODD_ROWS} type={checked.record_type} />
        </section>
      )}
      {decision}
      {checked.unsearchable.length > 0 && (
        <section>
          <h2>{t('register.unsearchable')}</h2>
          <ul>
            {checked.unsearchable.map(({ by, missing }) => (
              <li key={by}>{t('register.unsearchable_by', { by: word('by', by), missing: missing.map(labelOf).join(', ') })}</li>
            ))}
          </ul>
          <p>{t('register.unsearchable_next')}</p>
        </section>
      )}
    </>
  );
}

/** A spreadsheet has removed zeros. To correct these records would give them wrong numbers. */
export const haveLostZeros = ({ corrections, record_type: type }: Checked) =>
  corrections.some(({ before, after }) => {
    const [one, other] = [before[numberOf(type!)], after[numberOf(type!)]];
    return one !== other && one.replace(/[0-]/g, '') === other.replace(/[0-]/g, ''); // a renumbered record differs in more
  });

/** Records that were corrected once already: the file may be older than that. */
export const mayBeOlder = ({ corrections }: Checked) => corrections.some(({ is_second }) => is_second);

/** Records that were published before, and are different now. */
export function Corrections({ checked }: { checked: Checked }) {
  const type = checked.record_type!;
  return (
    <section>
      <h2>{counted('register.changed', checked.corrected)}</h2>
      <p>{t(haveLostZeros(checked) ? 'register.lost_zeros' : mayBeOlder(checked) ? 'register.older' : 'register.changed_next')}</p>
      {checked.corrections.map(({ line, before, after }) => (
        <div key={line}>
          <h3 dir="auto">{whose(before)}</h3>
          <Changes type={type} before={before} after={after} />
        </div>
      ))}
      {checked.corrected > checked.corrections.length && (
        <p>{counted('register.more', checked.corrected - checked.corrections.length)}</p>
      )}
    </section>
  );
}

/** Published records whose rows have another status. */
export function Statuses({ checked }: { checked: Checked }) {
  const more = statusesIn(checked) - checked.status_changes.length;
  return (
    <section class="trouble">
      <h2>{t('register.statuses')}</h2>
      <p>{t('register.statuses_next')}</p>
      <ul>
        {checked.status_changes.map(({ line, act, attributes }) => (
          <li key={line}>
            <strong>{word('act', act)}</strong>: <bdi>{whose(attributes)}</bdi>
            {t('register.comma')}
            <bdi dir="ltr">{attributes[numberOf(checked.record_type!)]}</bdi>
          </li>
        ))}
      </ul>
      {more > 0 && <p>{counted('register.more', more)}</p>}
    </section>
  );
}

/** Records that somebody has corrected here, while the register has stayed as it was. */
export function Kept({ checked }: { checked: Checked }) {
  return (
    <section>
      <h2>{t('register.kept')}</h2>
      <p>{t('register.kept_next')}</p>
      <ul>
        {checked.kept.map(({ line, corrected, attributes }) => (
          <li key={line}>
            <strong dir="auto">{whose(attributes)}</strong>
            {t('register.comma')}
            {t('register.kept_on', { day: day(corrected.slice(0, 10)) })}
          </li>
        ))}
      </ul>
    </section>
  );
}

/** People who seem to be registered twice: now, and in a table that was published before. */
export function Twice({ checked }: { checked: Checked }) {
  return (
    <section>
      <h2>{t('register.twice')}</h2>
      <p>{t('register.twice_next')}</p>
      <ul>
        {checked.twice.map(({ line, other_number: other, attributes }) => (
          <li key={line}>
            <strong dir="auto">{whose(attributes)}</strong>
            {t('register.comma')}
            {t('register.twice_as', { number: attributes[numberOf(checked.record_type!)], other })}
          </li>
        ))}
      </ul>
    </section>
  );
}
