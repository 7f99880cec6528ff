// The addresses of the auditor's pages. They hold no personal data, so they can be kept and passed on.

/** These are the options of `symbolon ledger list`. */
export const FILTER_FIELDS = ['first', 'last', 'agency', 'kind', 'key', 'before'] as const;
export type EntryFilter = Partial<Record<(typeof FILTER_FIELDS)[number], string>>;

const filledIn = (get: (name: keyof EntryFilter) => string | null | undefined): Record<string, string> =>
  Object.fromEntries(FILTER_FIELDS.map((name) => [name, get(name)?.trim()]).filter(([, value]) => value));

export const entriesAddress = (filter: EntryFilter) => `entries/${new URLSearchParams(filledIn((name) => filter[name]))}`;
export const filterInAddress = (part: string): EntryFilter => filledIn((name) => new URLSearchParams(part).get(name));

export const entryAddress = (entry: number) => `entries/${entry}`;

/** With `at`, this is the address of the report on that day or time in `zone`. */
export const attestationAddress = (attestation: number | string, at = '', zone = 'UTC') =>
  `attestation/${attestation}${at && `/${encodeURIComponent(at)}/${encodeURIComponent(zone)}`}`;
