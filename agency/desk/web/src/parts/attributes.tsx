import { useEffect, useMemo, useState } from 'preact/hooks';
import type { Json } from '../desk';
import { hasWords, plainDigits, t, word } from '../words';
import { host, type WordedSection } from './host';
import { isWholeName } from './whole_name';

type Row = WordedSection['rows'][number];

/** The sections of a record's certificate; those without a heading have names of attributes as labels. */
export function useWords(type: string, of: Record<string, Json>): WordedSection[] {
  const [sections, setSections] = useState<WordedSection[]>([]);
  useEffect(() => {
    let over = false;
    const show = (said: WordedSection[]) => {
      // Certificates write dates in the digits of their language. Digits that somebody has typed stay.
      const isTyped = (row: Row) => row.attributes.some((name) => plainDigits(String(of[name])) !== String(of[name]));
      const plain = (row: Row) => (isTyped(row) ? row : { ...row, value: plainDigits(row.value) });
      const named = ({ heading, rows }: WordedSection) => ({
        heading,
        rows: rows.map(plain).map((row) => (heading ? row : { ...row, label: word('attribute', row.label), value: saidAs(row.value) })),
      });
      if (!over) setSections(said.map(named));
    };
    host.inWords(type, of).then(show, () => {}); // the desk has ended: whatever is done next says so
    return () => void (over = true);
  }, [type, JSON.stringify(of)]);
  return sections;
}

/** The name of an agency's country, if its id begins with the country's code: "CIV-ONECI". */
export function useCountryOf(agency: string): string {
  const code = agency.split('-')[0];
  const attributes = useMemo(() => ({ issuing_state: code }), [code]);
  const name = useWords('travel_document', attributes)[0]?.rows[0].value;
  return name && name !== code ? name : '';
}

/** The program's own word for a value, as people say it. */
const saidAs = (value: string) => (value === 'true' ? t('yes') : value === 'false' ? t('no') : hasWords(`value.${value}`) ? word('value', value) : value);

/** A fingerprint, or the machine-readable lines. */
export const isCode = (value: string) => /[0-9A-Fa-f]{32}|[0-9A-Z<]{30}/.test(value);

// Without their heading, these would seem to be the holder's own.
const OF_SOMEBODY = /^(mother|father|spouse|party)_/;

interface Props {
  type: string;
  of: Record<string, Json>;
  /** Only the attributes that are null are known to have no value. Others may be undisclosed. */
  isDisclosure?: boolean;
  /** The page shows these attributes elsewhere. A line that has no others is left out. */
  without?: string[];
}

/** A whole name is called a name. But a death names each relative in one line, under that relative's own label. */
export function labelOfRow({ label, attributes: [first = ''] }: Row, { type, of, isDisclosure }: Props): string {
  return isWholeName(first, of, isDisclosure) && !(type === 'death' && OF_SOMEBODY.test(first)) ? t('attribute.name') : label;
}

/** What a record says, in the words and the order of its printed certificate. */
export function Attributes({ type, of, isDisclosure, without = [] }: Props) {
  const sections = useWords(type, of);
  const isNew = (row: Row) => row.attributes.length === 0 || row.attributes.some((name) => !without.includes(name));
  const remaining = sections.map(({ heading, rows }) => ({ heading, rows: rows.filter(isNew) })).filter(({ rows }) => rows.length > 0);
  const labelled = (row: Row) => ({ ...row, label: labelOfRow(row, { type, of, isDisclosure }) });
  return (
    <>
      {remaining.map(({ heading, rows }) => (
        <div class="attributes" key={heading}>
          {(sections.length > 1 || OF_SOMEBODY.test(rows[0].attributes[0])) && heading && <p class="whose">{heading}</p>}
          <dl aria-label={heading || undefined}>
            {rows.map(labelled).map(({ label, value, in_english }) => (
              <div key={label}>
                <dt>{label}</dt>
                <dd dir="auto" class={isCode(value) ? 'breakable' : undefined}>
                  {value}
                  {in_english && in_english.toUpperCase() !== value.toUpperCase() && <span lang="en" dir="ltr">{in_english}</span>}
                </dd>
              </div>
            ))}
          </dl>
        </div>
      ))}
    </>
  );
}
