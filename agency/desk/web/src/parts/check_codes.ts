// Asks the desk's program for verdicts.
import { isIcaoSeal } from '../../../../verifier/src/other_documents';
import { readScan } from '../../../../verifier/src/scan';
import { call, callAsJob, type RequestOf } from '../call';
import { DeskError, type Json, send } from '../desk';
import { t } from '../words';
import { unchecked } from './answer';
import { type ChipFiles, chipOptions, sendCertificates } from './chip';
import type { Paper } from './codes';
import { explain } from './trouble';

/** One thing that was read. With both a code and a chip, the officer has said that the chip belongs to that paper. */
export interface DeskPaper extends Paper {
  chip?: ChipFiles;
  /** The officer has asked to compare this certificate with a passport. */
  comparesHolder?: boolean;
}

/** The verdict on one paper and on the passport that the program has paired with it. `chip` may be that passport's. */
export interface Checked extends DeskPaper {
  result: Json;
}

export interface PartyOptions {
  /** Calls with the same id query no office twice about a passport. */
  checkId: string;
  purpose?: string;
  /** The state that the visas are for, if it is not the post's own. The party must have a visa. */
  destination?: string;
}

export interface Party {
  papers: DeskPaper[];
  destination?: string;
  /** The check that decides the program's verdict comes first. */
  checks: Checked[];
  /** For each paper, this is the place of the first one that it repeats or belongs to, or else its own. */
  groups: number[];
  waitsForPassport: boolean;
}

const failed = (error: Error) => unchecked(explain(error).sentence);

async function certificatesFor(papers: DeskPaper[]) {
  const isSigned = ({ code, chip }: DeskPaper) => (code && isIcaoSeal(code)) || chip?.sod || chip?.dtc;
  return papers.some(isSigned) ? sendCertificates() : undefined;
}

/** Takes one of `party.checks` in the program's reply. Its numbers are places in `sent`. */
function checkedOf({ paper, places, verdict }: Json, sent: DeskPaper[]): Checked {
  const parts: DeskPaper[] = [paper, ...places].map((place) => sent[place]);
  return {
    ...parts[0],
    from: [...new Set(parts.map(({ from }) => from))].filter(Boolean).join(t('register.comma')),
    chip: parts.find(({ chip }) => chip)?.chip,
    comparesHolder: parts.some(({ comparesHolder }) => comparesHolder),
    result: verdict.error ? failed(new DeskError(verdict.error.message, verdict.error.code, verdict.error.reason)) : verdict,
  };
}

/** Asks the network, and without one what the desk has kept. A page or file without a code keeps the verdict that it came with. */
export async function checkParty(papers: DeskPaper[], { checkId, purpose, destination }: PartyOptions): Promise<Party> {
  const unread = papers.filter((paper): paper is Checked => Boolean(paper.result));
  const places = papers.flatMap(({ result }, place) => (result ? [] : [place]));
  const groups = [...papers.keys()];
  if (places.length === 0) return { papers, checks: unread, groups, waitsForPassport: false };

  const sent = places.map((place) => papers[place]);
  const items = sent.map(({ code, chip = {}, comparesHolder }) => ({ text: code, ...chipOptions(chip), compare_holder: comparesHolder }));
  const request = { papers: items, check_id: checkId, purpose, visa_for: destination, csca: await certificatesFor(sent), or_offline: true };
  const { party }: Json = await call('verify party', request as RequestOf<'verify party'>); // An item has only the fields that it needs.
  places.forEach((place, i) => (groups[place] = places[party.groups[i]]));
  const checks: Checked[] = party.checks.map((check: Json) => checkedOf(check, sent));
  checks.unshift(...checks.splice(party.worst, 1));
  return { papers, destination, checks: [...checks, ...unread], groups, waitsForPassport: party.waits_for_passport };
}

/** The program ends a line at other control characters, too, and each line must get exactly one verdict. */
const isOneLine = (code: string) => !/\p{Cc}/u.test(code) && readScan(code) === code;

/** Gives each paper its own verdict, with one request for all plain codes. A paper whose check fails is amber, and says why. */
export async function checkPapers(papers: Paper[], onProgress?: (done: number, of: number) => void): Promise<void> {
  // Another state's seal needs the certificates that the officer has chosen.
  const plain = papers.filter(({ code }) => code && isOneLine(code) && !isIcaoSeal(code));
  const checkPlain = async () => {
    const file = await send(plain.map(({ code }) => code).join('\n'), 'txt');
    const { objects } = await callAsJob('verify lines', { file, or_offline: true }, { onProgress: (job) => onProgress?.(job.progress, plain.length) });
    if (objects.length !== plain.length) throw new Error(t('failure.other'));
    plain.forEach((paper, i) => (paper.result = objects[i]));
  };
  const checkOne = async (paper: Paper) => call('verify', { text: paper.code, csca: await certificatesFor([paper]), or_offline: true });
  if (plain.length > 0) await checkPlain().catch((error) => plain.forEach((paper) => (paper.result = failed(error))));
  for (const paper of papers) paper.result ??= await checkOne(paper).catch(failed);
}
