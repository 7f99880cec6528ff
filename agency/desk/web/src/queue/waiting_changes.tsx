// The rows of a source's tables that are held until a person decides.
import type { ShownCase, WaitingChanges as Waiting } from '../operations';
import { asRegistered, labelOf, numberOf, whose } from '../parts/catalogue';
import { Changes } from '../parts/comparison';
import { Folded } from '../parts/folded';
import { sourceName } from '../parts/why';
import { number, t, time, word } from '../words';

type Example = NonNullable<ShownCase['examples']>[number];
const SHOWN_OF_EACH_ACT = 2;

const tableName = ({ name, time: sent }: Waiting['later_table']) => `\u2068${name}\u2069 (${time(sent)})`;

function whyHeld(changes: Waiting): string {
  if (changes.is_answered) return t('limit.not_repeated');
  if (!changes.needs_table) return t('limit.watched');
  if (changes.is_earlier_table) return t('limit.earlier', { time: time(changes.earlier_time), later: tableName(changes.later_table) });
  return t('limit.too_many', { limit: number(changes.limit) });
}

function effectsOf(changes: Waiting): string[] {
  const share = (count: number) => ({ count: number(count), total: number(Math.max(count, changes.records)) });
  const line = (kind: 'corrections' | 'revocations' | 'suspensions' | 'reinstatements' | 'misfits' | 'new_rows') => changes[kind] > 0 && t(`limit.${kind}`, share(changes[kind]));
  const ofAttributes = changes.attributes.flatMap(({ name, changed, removed }) => [
    changed > 0 && t('limit.changed', { field: labelOf(name), ...share(changed) }),
    removed > 0 && t('limit.removed', { field: labelOf(name), ...share(removed) }),
  ]);
  return [line('corrections'), ...ofAttributes, ...(['revocations', 'suspensions', 'reinstatements', 'misfits', 'new_rows'] as const).map(line)].filter((text) => text !== false);
}

export function RecordLink({ record }: { record: Example['record'] }) {
  return (
    <a href={record.attestation_number === null ? undefined : `#records/${record.attestation_number}`}>
      <bdi>{whose(record.attributes)}</bdi>
      {t('register.comma')}
      <bdi class="breakable">{record.number_as_registered}</bdi>
    </a>
  );
}

function Examples({ all }: { all: Example[] }) {
  return (
    <>
      {all.map(({ act, record, row }, at) => (
        <div key={at}>
          <p>
            {act === 'misfit' ? t('limit.misfit') : word('act', act)}: <RecordLink record={record} />
          </p>
          {row && <Changes type={record.record_type} before={asRegistered(record)} after={{ ...row.attributes, [numberOf(row.record_type)]: row.number }} />}
        </div>
      ))}
    </>
  );
}

/** Says why the rows are held and what they would do, and shows some of each kind. */
export function WaitingChanges({ changes, examples }: { changes: Waiting; examples: Example[] }) {
  const first = examples.filter((one) => examples.filter(({ act }) => act === one.act).indexOf(one) < SHOWN_OF_EACH_ACT);
  const others = examples.filter((one) => !first.includes(one));
  return (
    <>
      <p class="hint breakable">{t('case.origin', { origin: `\u2068${sourceName(changes.source)}\u2069` })}</p>
      {changes.tables.map((table, at) => (
        <p key={at} class="breakable">
          {tableName(table)}
        </p>
      ))}
      <p class="notice breakable">{whyHeld(changes)}</p>
      {changes.not_suspended > 0 && <p class="trouble">{t('limit.not_suspended', { count: number(changes.not_suspended) })}</p>}
      {changes.provisional > 0 && <p>{t('limit.provisional', { count: number(changes.provisional) })}</p>}
      <ul class="rows">
        {effectsOf(changes).map((line, at) => (
          <li key={at}>{line}</li>
        ))}
      </ul>
      {examples.length > 0 && <h2>{t('limit.examples')}</h2>}
      <Examples all={first} />
      {others.length > 0 && <Folded summary={t('limit.more_examples', { count: number(others.length) })} content={() => <Examples all={others} />} />}
    </>
  );
}
