// A record in the words of its printed certificate, as InWords in office/certificate/in_words.h gives it. The tables come
// from there (desk/site_words.h).
import type { WordedSection } from '../parts/host';
import { language, readableName } from '../words';

interface Layout {
  attributes: Record<string, 'latin' | 'date' | 'country' | 'subdivision' | 'sex' | 'token' | 'text'>;
  sections: { heading: string; rows: { label: string; value: string; english: string; attributes: string[] }[] }[];
}

export interface Tables {
  labels: Record<string, string>;
  layouts: Record<string, Layout>;
  /** By language, and by keys such as "sex:M" and "country:THA". */
  tokens: Record<string, Record<string, string>>;
  subdivisions: Record<string, Record<string, string>>;
}

function dateIn(tongue: string, value: string): string {
  const parts = /^(\d{4}|X{4})-(\d\d|XX)-(\d\d|XX)$/.exec(value);
  if (!parts) return value;
  const [year, month, day] = parts.slice(1).map((part) => Number(part) || undefined);
  if (!year) return '';
  const date = new Date(0);
  date.setUTCFullYear(year, (month ?? 1) - 1, day ?? 1);
  if (month && date.getUTCMonth() !== month - 1) return value;
  // Browsers differ in the digits that they choose for Arabic.
  const locale = { en: 'en-GB', ar: 'ar-u-nu-arab' }[tongue] ?? tongue;
  const format = (options: Intl.DateTimeFormatOptions) => new Intl.DateTimeFormat(locale, { timeZone: 'UTC', ...options }).format(date);
  if (tongue !== 'th') return format({ year: 'numeric', ...(month && { month: 'long', ...(day && { day: 'numeric' }) }) });
  // Until 1940, the Thai year began in April.
  const era = year + (year <= 1940 && (month ?? 12) <= 3 ? 542 : 543);
  return [day, month && format({ month: 'long' }), 'พ.ศ.', era].filter(Boolean).join(' ');
}

export function inWords(tables: Tables, type: string, values: Record<string, string | null>): WordedSection[] {
  const layout = tables.layouts[type];

  const said = (name: string, tongue = language): string => {
    const value = values[name];
    if (!value) return '';
    const kind = layout.attributes[name];
    if (kind === 'text') return value;
    if (kind === 'latin') return readableName(value);
    if (kind === 'date') return dateIn(tongue, value);
    if (kind !== 'subdivision') return tables.tokens[tongue][`${kind === 'token' ? name : kind}:${value}`] ?? value;
    const [, country, part] = /^([A-Z]{2})-([A-Z0-9]+)$/.exec(value) ?? [];
    return part ? (tables.subdivisions[country]?.[part] ?? `${tables.labels.subdivision_code} ${part}`) : value;
  };
  // "{birth_place, birth_country.en}"
  const filled = (text: string) =>
    text.replace(/\{(.*?)\}/g, (_, inside: string) => {
      const comma = language === 'ar' && !inside.includes('.en') ? '، ' : ', ';
      const items = inside.split(', ').map((item) => item.split('.'));
      return items
        .map(([name, tongue]) => said(name, tongue))
        .filter(Boolean)
        .join(comma);
    });

  const sections = layout.sections.map(({ heading, rows }) => ({
    heading: tables.labels[heading],
    rows: rows.flatMap((row) => {
      const [value, english] = [filled(row.value), filled(row.english)];
      if (!(value + english).trim()) return [];
      // "Thailand", and in English "Ranong, Thailand".
      const texts = english.endsWith(value) ? { value: english, in_english: '' } : { value, in_english: english };
      const attributes = row.attributes.filter((name) => values[name]);
      const label = row.label === 'birth_type' && attributes.length === 1 ? `${attributes[0]}_alone` : row.label;
      return [{ label: tables.labels[label], ...texts, attributes }];
    }),
  }));
  const printed = layout.sections.flatMap(({ rows }) => rows.flatMap(({ attributes }) => attributes));
  const others = Object.keys(layout.attributes)
    .filter((name) => values[name] && !printed.includes(name))
    .map((name) => ({ label: name, value: said(name), in_english: '', attributes: [name] }));
  return [...sections, { heading: '', rows: others }].filter(({ rows }) => rows.length > 0);
}
