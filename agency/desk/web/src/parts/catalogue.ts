// Which attributes the records of each type have (docs/specification/records.md).
import catalogue from '../../../../../samples/catalogue.json';
import { day, hasWords, readableName, word } from '../words';

export interface Slot {
  name: string;
  type: string;
  presence: string;
  values?: string[];
}

const types: Record<string, { slots: Slot[] }> = { ...catalogue.record_types, ...catalogue.office_types };
export const RECORD_TYPES = Object.keys(types);
/** The types that have credentials. An eVisa has only its seal. */
export const CREDENTIAL_TYPES = Object.keys(catalogue.record_types);

export const allSlotsOf = (type: string) => (types[type]?.slots ?? []).filter(({ presence }) => presence !== 'reserved');

/** Without those that follow from others. */
export function slotsOf(type: string): Slot[] {
  return allSlotsOf(type).filter(({ presence }) => presence !== 'derived');
}

/** What somebody has typed, without what the program has found out from it. */
export function typedIn(type: string, attributes: Record<string, string>): Record<string, string> {
  return Object.fromEntries(slotsOf(type).flatMap(({ name }) => (name in attributes ? [[name, attributes[name]]] : [])));
}

const NUMBERS = ['registration_number', 'document_number', 'individual_number', 'visa_number'];
/** The attribute with the record's own number. */
export const numberOf = (type: string) => slotsOf(type).find(({ name }) => NUMBERS.includes(name))!.name;

/** Returns a record's values, with its number as the office writes it. */
export function asRegistered(record: { record_type: string; attributes: Record<string, string>; number_as_registered: string }): Record<string, string> {
  return { ...record.attributes, [numberOf(record.record_type)]: record.number_as_registered };
}

export const OTHER_SCRIPT = /(?!\p{sc=Latin})\p{L}/u;

export const labelOf = (attribute: string) => word('attribute', attribute);

/** The start of an attribute's label that says whose it is. Every language ends "Mother:" with a colon. */
export const labelOfPerson = (attribute: string) => /^.*:\s*/.exec(labelOf(attribute))?.[0] ?? '';

/** The label of a family name's attribute that holds a whole name. */
export const labelOfWholeName = (attribute: string) => labelOfPerson(attribute) + labelOf(attribute.endsWith('_latin') ? 'name_latin' : 'name');

/** One of the values that the slot can have. "single" says one thing of a birth, and another of a person. */
export function labelOfValue({ name }: Slot, value: string): string {
  const own = `${name}.${value}`;
  return word('value', hasWords('value.' + own) ? own : value);
}

/** A value as people read it. */
export function shown(type: string, attribute: string, value: string | undefined): string {
  if (value === undefined) return '—';
  const slot = types[type].slots.find(({ name }) => name === attribute);
  if (slot?.values) return labelOfValue(slot, value);
  if (slot?.type.endsWith('date')) return day(value);
  return slot?.type === 'latin_name' ? readableName(value) : value;
}

/** Whose record it is. A code often has the names in Latin letters only. */
export function whose(attributes: Record<string, string>): string {
  const part = (slot: string) => attributes[slot] ?? readableName(attributes[slot + '_latin'] ?? '');
  const name = (of: string) => [part(of + 'given_name'), part(of + 'family_name')].filter(Boolean).join(' ');
  return [name(''), name('party_1_'), name('party_2_')].filter(Boolean).join(', ');
}
