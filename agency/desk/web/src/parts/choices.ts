// What can be chosen for a value that is a code.
import type { OfficeName } from '../operations';
import { language, word } from '../words';

export type Choice = [code: string, name: string];

// Not countries: groups, and codes for tests.
const NO_COUNTRIES = ['EU', 'EZ', 'QO', 'UN', 'XA', 'XB', 'ZZ'];
const WITHOUT_COUNTRY = ['XXA', 'XXB', 'XXC', 'XXX'];

/** All countries by their names, in the language of the page. */
export function countries(): Choice[] {
  const names = new Intl.DisplayNames(language, { type: 'region', fallback: 'none' });
  const letters = [...'ABCDEFGHIJKLMNOPQRSTUVWXYZ'];
  const found: Choice[] = letters
    .flatMap((first) => letters.map((second) => first + second))
    .filter((code) => !NO_COUNTRIES.includes(code) && new Intl.Locale('und-' + code).region === code)
    .map((code): Choice => [code, names.of(code) ?? ''])
    .filter(([, name]) => name);
  found.sort(([, a], [, b]) => a.localeCompare(b, language));
  return [...found, ...WITHOUT_COUNTRY.map((code): Choice => [code, word('value', code)])];
}

/** Stateless and refugee are no places. */
export const countriesFor = (attribute: string) => countries().filter(([code]) => attribute.endsWith('nationality') || !WITHOUT_COUNTRY.includes(code));

let byThreeLetters = new Map<string, string>();
export const knowCountries = (codes: Record<string, string>) => void (byThreeLetters = new Map(Object.entries(codes)));
/** Returns "TH" for "THA", and nothing for a code that is no country's. */
export const twoLetters = (code: string) => byThreeLetters.get(code);

/** `none` names the choice without a code. */
export const officeChoices = (offices: OfficeName[], none: string): Choice[] => [['', none], ...offices.map(({ code, name }): Choice => [code, `${name} (${code})`])];
