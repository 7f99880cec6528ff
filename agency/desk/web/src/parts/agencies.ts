// The agencies' names. The desk knows them from its own files, so also without a network and before a log-in.
let names = new Map<string, string>();

/** Takes the names by their ids. */
export const knowAgencies = (known: Record<string, string>) => void (names = new Map([...names, ...Object.entries(known)]));

/** "Immigration Department" for "VNM-XNC"; the id if the name is not known. */
export const agencyName = (id: string): string => names.get(id) ?? id;
