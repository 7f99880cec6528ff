// The lines of the printed certificates, to say which of them a code does not confirm (docs/guides/certificates.md).
import type { RecordType } from './catalogue.js';
import type { UnconfirmedLine } from './types.js';

/** Its label, then the attributes that it prints. A label alone is also the attribute. */
type Line = string;

const named = (prefix: string, label: string): Line => `${label} ${prefix}${label} ${prefix}${label}_latin`;
const of = (prefix: string, label: string): Line => `${label} ${prefix}${label}`;
const place = (event: string): Line => `${event}_place ${event}_place ${event}_country ${event}_subdivision`;
const relative = (who: string): Line => `${who} ${who}_given_name_latin ${who}_family_name_latin`;

const names = (prefix: string) => [named(prefix, 'family_name'), named(prefix, 'given_name')];
const parent = (prefix: string) => [...names(prefix), of(prefix, 'nationality'), of(prefix, 'personal_number')];
const party = (prefix: string) => [
  ...names(prefix),
  `born ${prefix}birth_date ${prefix}birth_country`,
  ...['sex', 'nationality', 'personal_number', 'family_name_after'].map((label) => of(prefix, label)),
];

const PARTICULARS = ['birth_date', 'sex', place('birth'), 'nationality', 'personal_number'];
const PERSON = [...names(''), ...PARTICULARS];
const ENTRY = ['registration_number', 'registration_date', 'registration_office'];
const ISSUE = ['issuing_authority', 'issue_date', 'expiry_date', 'replaces_document_number'];

const SECTIONS: Record<string, Record<string, Line[]>> = {
  birth: {
    child: [...PERSON, 'birth_type birth_type birth_order'],
    mother: parent('mother_'),
    father: parent('father_'),
    entry: ENTRY,
  },
  death: {
    deceased: PERSON,
    death_section: ['death_date', place('death'), 'age_at_death', 'marital_status', ...['spouse', 'mother', 'father'].map(relative)],
    entry: ENTRY,
  },
  marriage: {
    party_1: party('party_1_'),
    party_2: party('party_2_'),
    marriage_section: ['marriage_date', place('marriage'), 'marriage_kind', 'dissolution_date dissolution_date dissolution_kind'],
    entry: ENTRY,
  },
  identity_document: {
    holder: [
      ...names(''),
      'middle_name',
      'name_suffix',
      'birth_name given_name_birth family_name_birth',
      ...PARTICULARS,
      'residence resident_subdivision resident_country',
    ],
    document: ['document_kind', 'document_number', 'issuing_country', ...ISSUE],
  },
  travel_document: { holder: PERSON, document: ['document_number', 'issuing_country issuing_state', ...ISSUE] },
  protection_status: {
    holder: PERSON,
    status_section: `status_kind legal_basis mandate individual_number case_number granting_country granting_authority granted_date
      expiry_date former_habitual_residence right_to_work travel_document_number`.split(/\s+/),
  },
};

/** In the order of the paper. */
export function unconfirmedLines(type: RecordType, shown: Record<string, string | null>): UnconfirmedLine[] {
  const hasValue = (name: string) => typeof shown[name] === 'string';
  const found: UnconfirmedLine[] = [];
  for (const [section, lines] of Object.entries(SECTIONS[type.name])) {
    for (const [line, ...listed] of lines.map((text) => text.split(' '))) {
      const printed = type.slots.filter((name) => (listed.length > 0 ? listed.includes(name) : name === line));
      const attributes = printed.filter((name) => !(name in shown));
      if (attributes.length === 0) continue;
      const inLatin = attributes.every((name) => hasValue(`${name}_latin`));
      found.push({ section, line, confirmed: inLatin ? 'latin' : printed.some(hasValue) ? 'part' : 'nothing', attributes });
    }
  }
  return found;
}
