// Entries of the ledger and decisions of the stewards, each as one sentence.
import { counted, type Key, locale, number, t, word } from '../words';
import { agencyWithState } from './agencies';

export interface Action {
  kind: string;
  agency?: string;
  name?: string;
  node?: string;
  address?: string;
  liars?: number;
  /** What has changed, in the command's English sentence. */
  details?: string;
}

export interface Signer {
  agency: string;
  key: string;
  public_key?: string;
  valid_before?: number;
}

/** As `symbolon ledger` gives it. */
export interface Entry {
  entry: number;
  time: string;
  kind: string;
  verdict: string;
  agency?: string;
  record_type?: string;
  first_attestation?: number;
  count?: number;
  changes?: { attestation: number; what: string }[];
  totals?: Record<string, number>;
  action?: Action;
  decision?: string;
  signers?: Signer[];
  budgets?: { asker: string; look_up: string; purpose: string; per_day: number }[];
}

/** A name or an address keeps its own direction in a sentence from right to left. */
export const isolated = (text: string) => (document.documentElement.dir === 'rtl' ? `\u2068${text}\u2069` : text);
export const agencyInSentence = (id: string) => isolated(agencyWithState(id));
export const listOf = (items: string[]) => new Intl.ListFormat(locale).format(items);

/** "birth:strict" */
export function lookupInWords(kind: string): string {
  const [type, by] = kind.split(':');
  return t('journal.how', { type: word('type', type), by: word('by', by) });
}

export const purposeInWords = (purpose: string) =>
  !purpose ? t('journal.no_purpose') : purpose === 'tagging' ? t('journal.tagging') : word('purpose', purpose);

/** "attested", "revoked", "replaced by 31". */
export function happened(what: string): string {
  const successor = /^replaced by (\d+)$/.exec(what);
  return successor ? t('ledger.replaced_by', { number: number(Number(successor[1])) }) : t(`ledger.was.${what}` as Key);
}

// The clauses of the command's sentence, as core/ledger/entries/action_words.cc writes them. An audit's state keeps that sentence
// and not the registry before it, so the sentence itself is translated.
const CLAUSES: Record<string, RegExp> = {
  key_ends: /batch key (?<key>\d+) \(\w+\) ends/g,
  key_is_new: /batch key (?<key>\d+) \(\w+\) is new/g,
  client_ends: /the (?<role>\w+) with the key (?<key>\w+) is let in no more/g,
  client_is_new: /\ba (?<role>\w+) with the key (?<key>\w+) is let in/g,
  steward_ends: /(?<key>\S+\/\d+) \(\w+\) decides nothing any more/g,
  steward_is_new: /(?<key>\S+\/\d+) \(\w+\) decides with the others/g,
  authority: /its certificate authority is replaced/g,
  name: /its name is /g,
  types: /; until now it issues/g,
};
// One decision can add hundreds of offices. The entry's page has them all.
const MOST_CLAUSES = 6;

function clausesInWords({ details = '', name = '' }: Action): string {
  const clauses = Object.entries(CLAUSES).flatMap(([clause, pattern]) =>
    [...details.matchAll(pattern)].map(({ groups: { key = '', role = '' } = {} }) =>
      t(`change.${clause}` as Key, { key: isolated(key), role: word('change.role', role), name: isolated(name) }),
    ),
  );
  const more = clauses.splice(MOST_CLAUSES).length;
  return [...clauses, ...(more > 0 ? [t('change.more', { count: number(more) })] : [])].join(t('change.separator'));
}

export function changeInWords(action: Action): string {
  const changes = clausesInWords(action);
  if (!changes) return kindInWords(action);
  const sentence = t('change.sentence', { changes });
  return action.kind === 'change_agency' ? `${agencyInSentence(action.agency!)}: ${sentence}` : `${kindInWords(action)} (${changes})`;
}

function kindInWords({ kind, agency = '', name = '', node = '', address = '', liars = 0 }: Action): string {
  return t(`decision.${kind}` as Key, {
    agency: kind === 'admit_agency' ? isolated(agency) : agencyInSentence(agency),
    name: isolated(name),
    node: isolated(node),
    address: isolated(address),
    liars: number(liars),
  });
}

export function entryInWords({ kind, agency = '', count = 0, record_type = '', totals = {}, changes = [], action }: Entry): string {
  if (action) return t('ledger.decided', { change: changeInWords(action) });
  if (!agency) return t('entry.of_nodes');
  const who = { agency: agencyInSentence(agency) };
  if (kind === 'batch') return counted('entry.attested', count, { ...who, type: word('type', record_type) });
  if (kind === 'tags') return counted('entry.tagged', count, who);
  const what = Object.keys(totals).find((one) => count > 0 && totals[one] === count);
  if (!what) return t('entry.changed', { ...who, count: number(count) });
  return count === 1 ? t(`entry.${what}.one` as Key, { ...who, number: number(changes[0].attestation) }) : t(`entry.${what}.other` as Key, { ...who, count: number(count) });
}
