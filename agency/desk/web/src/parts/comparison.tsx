// Two records side by side, with their differences marked.
import type { ComponentChildren } from 'preact';
import type { RecordView } from '../operations';
import { day, t, word } from '../words';
import { useWords } from './attributes';
import { asRegistered, labelOf, OTHER_SCRIPT, shown, type Slot, slotsOf } from './catalogue';
import { StatusTag, Tag } from './tag';

export interface Side {
  title: ComponentChildren;
  type: string;
  attributes: Record<string, string>;
  /** This stands below the side's values. */
  action?: ComponentChildren;
}

/** The heading of a stored record leads to its page. */
export function sideOf(record: RecordView): Side {
  const { record_type: type, attestation_number: attestation, office } = record;
  const title = (
    <>
      <a href={attestation === null ? undefined : `#records/${attestation}`}>
        {word('type', type)} <bdi class="breakable">{record.number_as_registered}</bdi>
      </a>{' '}
      <StatusTag record={record} /> {office && record.restricted && <Tag colour="grey" text={t('act.restrict')} />}
      <span class="hint">
        {office && `\u2068${office.name}\u2069 · `}
        {t('standing.published', { day: day(record.published.slice(0, 10)) })}
      </span>
    </>
  );
  return { title, type, attributes: asRegistered(record) };
}

function Place({ type, name, code }: { type: string; name: string; code: string }) {
  return <>{useWords(type, { [name]: code })[0]?.rows[0].value ?? code}</>;
}

function Value({ side: { type, attributes }, slot: { name, type: of } }: { side: Side; slot: Slot }) {
  const value = attributes[name];
  const isPlace = of === 'country' || name.endsWith('_subdivision');
  if (!value) return <span class="aside">{t('differences.blank')}</span>;
  return <bdi>{isPlace ? <Place type={type} name={name} code={value} /> : shown(type, name, value)}</bdi>;
}

// Parents tell namesakes apart, so they are shown even if only one type of record states them.
const PARENT = /^(mother|father)_(family|given)_name/;

const withoutAccents = (text: string) => text.normalize('NFD').replace(/[\u0300-\u036f]/g, '').toUpperCase();

export function Comparison({ sides, onlyDifferences }: { sides: [Side, Side]; onlyDifferences?: boolean }) {
  const [left, right] = sides;
  const isSameType = left.type === right.type;
  // A passport writes names in capitals, and a death need not state all that a birth does.
  const differs = (name: string) => {
    const [one = '', other = ''] = sides.map(({ attributes }) => attributes[name]);
    return isSameType ? one !== other : !!one && !!other && withoutAccents(one) !== withoutAccents(other);
  };
  // Any two registrations have different numbers, and a blank contradicts nothing.
  const contradicts = (name: string) => onlyDifferences || (!name.startsWith('registration_') && sides.every(({ attributes }) => attributes[name]));
  const isShown = ({ name }: Slot) => {
    const isComparable = PARENT.test(name) || sides.every(({ type }) => slotsOf(type).some((slot) => slot.name === name));
    if (!isSameType && (name.startsWith('registration_') || !isComparable)) return false;
    const original = name.replace(/_latin$/, '');
    const repeatsName = name !== original && sides.every(({ attributes }) => !attributes[name] || (attributes[original] && !OTHER_SCRIPT.test(attributes[original])));
    if (repeatsName && differs(name) === differs(original)) return false;
    return onlyDifferences ? differs(name) : sides.some(({ attributes }) => attributes[name]);
  };
  return (
    <table class="comparison" aria-label={t('differences')}>
      <thead>
        <tr>
          <th scope="col">{t('differences.what')}</th>
          <th scope="col">{left.title}</th>
          <th scope="col">{right.title}</th>
        </tr>
      </thead>
      <tbody>
        {[...new Map(sides.flatMap(({ type }) => slotsOf(type).map((slot) => [slot.name, slot] as const))).values()]
          .filter(isShown)
          .map((slot) => (
            <tr key={slot.name} class={differs(slot.name) ? (contradicts(slot.name) ? 'differs contradicts' : 'differs') : undefined}>
              <th scope="row">
                {labelOf(slot.name)} {differs(slot.name) && contradicts(slot.name) && !onlyDifferences && <span class="mark">{t('notices.differs')}</span>}
              </th>
              {sides.map((side, at) => (
                <td key={at} class="breakable">
                  <Value side={side} slot={slot} />
                </td>
              ))}
            </tr>
          ))}
        {(left.action || right.action) && (
          <tr>
            <th scope="row">{t('duplicate.same')}</th>
            <td>{left.action}</td>
            <td>{right.action}</td>
          </tr>
        )}
      </tbody>
    </table>
  );
}

/** Shows what a new version of a record changes. */
export function Changes({ type, before, after, isPast }: { type: string; before: Side['attributes']; after: Side['attributes']; isPast?: boolean }) {
  const [published, next] = isPast ? [t('differences.earlier'), t('differences.now')] : [t('differences.before'), t('differences.after')];
  return <Comparison onlyDifferences sides={[{ title: published, type, attributes: before }, { title: next, type, attributes: after }]} />;
}
