// Two records side by side, with their differences marked.
import type { ComponentChildren } from 'preact';
import type { RecordView } from '../operations';
import { day, t, word } from '../words';
import { useWords } from './attributes';
import { asRegistered, labelOf, labelOfWholeName, OTHER_SCRIPT, shown, type Slot, slotsOf } from './catalogue';
import { StatusTag, Tag } from './tag';
import { givenNameBeside, isWholeName } from './whole_name';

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

export function Value({ side: { type, attributes }, slot: { name, type: of } }: { side: Side; slot: Slot }) {
  const value = attributes[name];
  const isPlace = of === 'country' || name.endsWith('_subdivision');
  if (!value) return <span class="aside">{t('differences.blank')}</span>;
  return <bdi>{isPlace ? <Place type={type} name={name} code={value} /> : shown(type, name, value)}</bdi>;
}

// Parents tell namesakes apart, so they are shown even if only one type of record states them.
const PARENT = /^(mother|father)_(family|given)_name/;

const withoutAccents = (text: string) => text.normalize('NFD').replace(/[\u0300-\u036f]/g, '').toUpperCase();

export interface ComparedRow {
  label: string;
  cells: ComponentChildren[];
  differs: boolean;
  /** The difference matters, so the row is coloured. */
  contradicts: boolean;
  /** A word says so too. A table of nothing but differences needs none. */
  isMarked: boolean;
}

/** `children` are further rows. */
export function TwoColumns({ titles, subject = t('differences.what'), rows, children }: { titles: ComponentChildren[]; subject?: string; rows: ComparedRow[]; children?: ComponentChildren }) {
  return (
    <table class="comparison" aria-label={t('differences')}>
      <thead>
        <tr>
          <th scope="col">{subject}</th>
          <th scope="col">{titles[0]}</th>
          <th scope="col">{titles[1]}</th>
        </tr>
      </thead>
      <tbody>
        {rows.map(({ label, cells, differs, contradicts, isMarked }, at) => (
          <tr key={at} class={differs ? (contradicts ? 'differs contradicts' : 'differs') : undefined}>
            <th scope="row">
              {label} {isMarked && <span class="mark">{t('notices.differs')}</span>}
            </th>
            <td class="breakable">{cells[0]}</td>
            <td class="breakable">{cells[1]}</td>
          </tr>
        ))}
        {children}
      </tbody>
    </table>
  );
}

/** A divided name in one line. */
export const joinedName = (family?: string, given?: string) => [family, given].filter(Boolean).join(', ');

/** Beside a whole name, the other side's name stands in one line too. */
function withJoinedNames(side: Side, isWhole: (attribute: string) => boolean): Side {
  const attributes = { ...side.attributes };
  for (const { name } of slotsOf(side.type).filter((slot) => isWhole(slot.name))) {
    attributes[name] = joinedName(attributes[name], attributes[givenNameBeside(name)]);
    delete attributes[givenNameBeside(name)];
  }
  return { ...side, attributes };
}

export function Comparison({ sides: stated, onlyDifferences = false }: { sides: [Side, Side]; onlyDifferences?: boolean }) {
  const isWhole = (name: string) => stated.some(({ attributes }) => isWholeName(name, attributes));
  const sides = stated.map((side) => withJoinedNames(side, isWhole));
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
  const rowOf = (slot: Slot): ComparedRow => ({
    label: isWhole(slot.name) ? labelOfWholeName(slot.name) : labelOf(slot.name),
    cells: sides.map((side) => <Value side={side} slot={slot} />),
    differs: differs(slot.name),
    contradicts: contradicts(slot.name),
    isMarked: differs(slot.name) && contradicts(slot.name) && !onlyDifferences,
  });
  const slots = new Map(sides.flatMap(({ type }) => slotsOf(type).map((slot) => [slot.name, slot] as const)));
  return (
    <TwoColumns titles={[left.title, right.title]} rows={[...slots.values()].filter(isShown).map(rowOf)}>
      {(left.action || right.action) && (
        <tr>
          <th scope="row">{t('duplicate.same')}</th>
          <td>{left.action}</td>
          <td>{right.action}</td>
        </tr>
      )}
    </TwoColumns>
  );
}

/** Shows what a new version of a record changes. */
export function Changes({ type, before, after, isPast }: { type: string; before: Side['attributes']; after: Side['attributes']; isPast?: boolean }) {
  const [published, next] = isPast ? [t('differences.earlier'), t('differences.now')] : [t('differences.before'), t('differences.after')];
  return <Comparison onlyDifferences sides={[{ title: published, type, attributes: before }, { title: next, type, attributes: after }]} />;
}

/** Shows how one attribute changes in several records. */
export function ChangedValues({ type, name, of }: { type: string; name: string; of: { label: string; before: Side['attributes']; after: Side['attributes'] }[] }) {
  const slot = slotsOf(type).find((one) => one.name === name)!;
  const cell = (attributes: Side['attributes']) => <Value side={{ title: '', type, attributes }} slot={slot} />;
  const rows = of.map(({ label, before, after }) => ({ label, cells: [cell(before), cell(after)], differs: false, contradicts: false, isMarked: false }));
  return <TwoColumns titles={[t('differences.before'), t('differences.after')]} subject={t('queue.person')} rows={rows} />;
}
