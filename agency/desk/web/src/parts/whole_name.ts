// A record without given names keeps the whole name in the place of the family name. The pages then call it a name, as
// office/certificate/whole_name.h does for papers and terminals.

export type Values = Record<string, string | null | undefined>;

/** "mother_" for "mother_family_name_latin", and "" for the record's own person. Nothing for what is no family name. */
export const personOf = (attribute: string) => /^(.*)family_name(_latin)?$/.exec(attribute)?.[1];

/** The attribute with the given names that go with this family name, in the same script. */
export const givenNameBeside = (attribute: string) => attribute.replace('family_name', 'given_name');

/**
 * Whether this attribute holds a whole name. In a disclosure, only null proves that there are no given names: others may be hidden,
 * or lack a form in a script in which no family name is shown.
 */
export function isWholeName(attribute: string, of: Values, isDisclosure = false): boolean {
  const person = personOf(attribute);
  if (person === undefined) return false;
  const families = [`${person}family_name`, `${person}family_name_latin`];
  if (families.some((name) => of[givenNameBeside(name)])) return false;
  return families.some((name) => of[name] && (!isDisclosure || of[givenNameBeside(name)] === null));
}

/** What to disclose of a full record so that a verifier, too, sees that a chosen name is whole. */
export function withAbsentGivenNames(chosen: string[], record: Values): string[] {
  return [...chosen, ...chosen.filter((name) => isWholeName(name, record)).map(givenNameBeside)];
}
