// Who permits which questions about people without papers, and what must be known to ask them.
import { type Json, run } from '../desk';

/** An issuer that lets this agency ask. */
export interface Permission {
  issuer: string;
  name: string;
  type: string;
  /** How the person is described: a look-up profile (docs/specification/records.md section 2.9). */
  by: string;
  purpose: string;
  per_day: number;
  /** While an issuer replaces its keys, it needs each question twice. */
  keys: number;
}

/** The one way that checks a paper, and finds no person. */
export const CERTIFICATE = 'certificate';

/** All that the issuers permit to this agency. A row of its own counts more than one for everybody. */
export async function permissionsOf(me: string): Promise<Permission[]> {
  const { objects } = await run({ command: 'member list' });
  const found: Permission[] = [];
  for (const { id: issuer, name, standing, lookups } of objects[0].agencies) {
    if (standing === 'former') continue;
    for (const [kind, { epochs = [], budgets = [] }] of Object.entries<Json>(lookups)) {
      const [type, by] = kind.split(':');
      const own = budgets.filter(({ asker }: Json) => asker === me);
      const others = budgets.filter(({ asker, purpose }: Json) => asker === 'all' && !own.some((row: Json) => row.purpose === purpose));
      for (const { purpose, per_day } of [...own, ...others]) {
        if (per_day > 0 && epochs.length > 0) found.push({ issuer, name, type, by, purpose, per_day, keys: epochs.length });
      }
    }
  }
  return found;
}

/** What somebody says about a person, by the names of the attributes. Empty: not known. */
export type Said = Record<'given_name' | 'family_name' | 'birth_date' | 'sex' | 'birth_country' | 'birth_subdivision', string>;

export type Need = 'day' | 'birth_country' | 'birth_subdivision';
// Names, sex and the year of birth are always needed.
const NEEDS: Record<string, Need[]> = {
  strict: ['day', 'birth_subdivision'],
  no_place: ['day'],
  name_set: ['day'],
  one_family_name: ['day'],
  birth_year_only: ['birth_country'],
  heard: ['day', 'birth_subdivision'],
};
const BY_DAY = ['strict', 'no_place', 'name_set', 'one_family_name']; // the most exact one first
const BY_YEAR = ['birth_year_only'];

/** What must still be known to look for the person in this way. */
export const lacks = (by: string, said: Said) => NEEDS[by].filter((need) => (need === 'day' ? !/^\d{4}-\d\d-\d\d$/.test(said.birth_date) : !said[need]));

/** In which ways to look for the person, one after the other. Few permit a search by the year, and only now and then. */
export function waysToAsk(said: Said, permitted: Permission[]): string[] {
  const possible = (ways: string[]) => ways.filter((by) => permitted.some((p) => p.by === by) && lacks(by, said).length === 0);
  const exact = possible(BY_DAY);
  return exact.length > 0 ? exact : possible(BY_YEAR);
}

/** What must still be known to ask at all. */
export function missing(said: Said, permitted: Permission[]): Need[] {
  const all = [...BY_YEAR, ...BY_DAY].filter((by) => permitted.some((p) => p.by === by)).map((by) => lacks(by, said));
  return all.sort((a, b) => a.length - b.length)[0] ?? [];
}
