// The agencies' names. The desk knows them from its own files, so also without a network and before a log-in.
import { language } from '../words';
import { twoLetters } from './choices';

let names = new Map<string, string>();

/** Takes the names by their ids. */
export const knowAgencies = (known: Record<string, string>) => void (names = new Map([...names, ...Object.entries(known)]));

/** Returns the ids. */
export const knownAgencies = () => [...names.keys()];

const ownName = (id: string) => names.get(id) ?? id;

/** "Immigration Department (Vietnam)", because several states may use one name. */
export function agencyWithState(id: string): string {
  const country = twoLetters(id.split('-')[0]);
  return country ? `${ownName(id)} (${new Intl.DisplayNames(language, { type: 'region' }).of(country)})` : ownName(id);
}

/** "Immigration Department" for "VNM-XNC", with its state if another agency has that name; the id if the name is not known. */
export function agencyName(id: string): string {
  const isShared = [...names].some(([other, name]) => other !== id && name === ownName(id));
  return isShared ? agencyWithState(id) : ownName(id);
}
