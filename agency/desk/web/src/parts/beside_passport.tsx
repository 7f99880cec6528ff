// A paper and the passport that it was compared with, in two columns. The program has decided what differs.
import type { ComponentChildren } from 'preact';
import type { Json } from '../desk';
import { day, readableName, t, word } from '../words';
import { documentOf } from './answer';
import { useCountryOf } from './attributes';
import { labelOf } from './catalogue';
import { type ComparedRow, joinedName, TwoColumns } from './comparison';
import { expiryOf, type Zone } from './passport';
import { isWholeName } from './whole_name';

type Cells = [ComponentChildren, ComponentChildren];

const nameIn = (zone: Zone) => joinedName(readableName(zone.family_name), readableName(zone.given_name));

function Country({ code }: { code: string }) {
  return <>{useCountryOf(code) || code || '—'}</>;
}

interface Props {
  result: Json;
  passport: Zone;
  /** By the names that the program has for differences. */
  lines: Record<string, Cells>;
  differences: string[];
  /** More of the passport's lines that were not compared. */
  children?: ComponentChildren;
}

function BesidePassport({ result, passport, lines, differences, children }: Props) {
  const rows = Object.entries(lines).map(([name, cells]): ComparedRow => {
    const differs = differences.includes(name);
    return { label: labelOf(name), cells, differs, contradicts: differs, isMarked: differs };
  });
  return (
    <div class="beside-passport">
      <TwoColumns titles={[documentOf(result), t(`passport.kind.${passport.kind}`)]} rows={rows} />
      <p class="hint">
        {t('seal.passport_says')}: {children} {labelOf('expiry_date')} {expiryOf(passport)}
      </p>
    </div>
  );
}

const prefixOf = ({ party }: Json): string => (party ? `${party}_` : '');

/** The attributes that the columns show, so that the rest of the certificate need not repeat them. */
export const comparedAttributes = (holder: Json) => ['family_name_latin', 'given_name_latin', 'birth_date', 'sex'].map((name) => prefixOf(holder) + name);

export function CertificateBesidePassport({ result }: { result: Json }) {
  const { holder, attributes } = result;
  const passport: Zone = holder.passport;
  const person = prefixOf(holder);
  const valueOf = (name: string): string | undefined => attributes[person + name];
  const aside = (text: string) => <span class="aside">{text}</span>;
  const cellOf = (name: string, inWords: (value: string) => string) => (valueOf(name) ? inWords(valueOf(name)!) : aside(t('holder.not_disclosed')));

  // Latin letters come first, because the passport has no others.
  const [family, given] = ['family_name', 'given_name'].map((name) => readableName(valueOf(`${name}_latin`) ?? valueOf(name) ?? ''));
  const lacksGiven = !given && !isWholeName(`${person}family_name`, attributes, true);
  const lacking = [!family && labelOf('family_name'), lacksGiven && labelOf('given_name')].filter(Boolean).join(t('register.comma'));
  const name = (
    <>
      <bdi>{joinedName(family, given)}</bdi> {lacking && aside(`${t('holder.not_disclosed')}: ${lacking}`)}
    </>
  );
  const lines: Props['lines'] = {
    name: [name, <bdi>{nameIn(passport)}</bdi>],
    birth_date: [cellOf('birth_date', day), day(passport.birth_date)],
    sex: [cellOf('sex', (sex) => word('value', sex)), word('value', passport.sex)],
  };
  return (
    <BesidePassport result={result} passport={passport} lines={lines} differences={holder.differences}>
      {labelOf('document_number')} <bdi>{passport.document_number}</bdi>&nbsp;· {labelOf('nationality')} <Country code={passport.nationality} />&nbsp;·
    </BesidePassport>
  );
}

export function VisaBesidePassport({ result }: { result: Json }) {
  const { terms, differences } = result.seal;
  const [visa, passport]: Zone[] = [result.seal.document, result.seal.passport];
  const both = (cellOf: (zone: Zone) => ComponentChildren): Cells => [cellOf(visa), cellOf(passport)];
  const lines: Props['lines'] = {
    name: both((zone) => <bdi>{nameIn(zone)}</bdi>),
    birth_date: both((zone) => day(zone.birth_date)),
    sex: both((zone) => word('value', zone.sex)),
    nationality: both((zone) => <Country code={zone.nationality} />),
    passport_number: [terms.passport_number, passport.document_number],
    passport_state: [<Country code={terms.passport_state} />, <Country code={passport.issuing_state} />],
  };
  return <BesidePassport result={result} passport={passport} lines={lines} differences={differences} />;
}
