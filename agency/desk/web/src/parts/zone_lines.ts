// A passport reader types the lines of a machine-readable zone with Enter between them. This waits for the last one, by the rules
// of ZoneJoiner in client/scans/zone.h. The program reads and judges them.

const SHORTEST = 28;
const LONGEST = 46;
const LONGEST_OF_THREE = 32;

// A long number fills the first line of a card, and a long name that of a passport.
const FULL_FIRST_LINE = /^([ACI].[A-Z]{3}.{9}\d.{15}|[ACIPV][A-Z]{35}([A-Z]{8})?)$/;

const count = (text: string, pattern: RegExp) => text.match(pattern)?.length ?? 0;

export interface Joined {
  /** Those that are complete. A zone ends with a line end. */
  papers: string[];
  /** Lines that wait for the next one. */
  held: string[];
}

const zoneOf = (held: string[]): string[] => (held.length > 0 ? [held.join('\n') + '\n'] : []);

// Some swipe readers type "START", "OCR Line 1: P<…", "MSR Track 1:" and "END".
const LABEL = /^[\s\p{Cc}[]*((START|BEGIN|END|STOP)\s*([:=\]].*)?$|MSR[^:=\]]{0,16}[:=\]].*|(OCR|MRZ|LINE|LIGNE|LINHA|ZEILE|RIGA|TRACK|ROW|L[123])[^:=\]]{0,14}[:=\]])/iu;

/** Whether a reader has typed this line only to frame a zone. */
export const isFraming = (line: string): boolean => LABEL.test(line) && line.replace(LABEL, '').trim() === '';

export function addLine(before: string[], typed: string): Joined {
  if (isFraming(typed)) return { papers: [], held: before };
  const line = typed.replace(LABEL, '');
  const kept = line.replace(/[\s\p{Cc}]/gu, '').toUpperCase();
  if (before.length > 0 && kept.length < SHORTEST && /^[A-Z0-9<]+$/.test(kept)) return { papers: zoneOf([...before, kept]), held: [] };
  const fits = kept.length >= SHORTEST && kept.length <= LONGEST && count(kept, /[^A-Z0-9<]/g) <= 2;
  if (!fits || (before.length === 0 && !kept.includes('<') && !FULL_FIRST_LINE.test(kept))) return { papers: [...zoneOf(before), line], held: [] };
  const digits = count(kept, /\d/g);
  const ofThree = kept.length <= LONGEST_OF_THREE;
  const opens = ofThree ? /^[A-Z]/.test(kept) && digits > (before.length === 2 ? 2 : 0) : digits < 6;
  const papers = opens ? zoneOf(before) : [];
  const held = opens ? [kept] : [...before, kept];
  const isLast = ofThree ? held.length === 3 || digits === 0 : !opens;
  return isLast ? { papers: [...papers, ...zoneOf(held)], held: [] } : { papers, held };
}

/** The papers in the lines of a file. */
export function joinZones(lines: string[]): string[] {
  const all: string[] = [];
  let waiting: string[] = [];
  for (const line of lines) {
    const { papers, held } = addLine(waiting, line);
    all.push(...papers);
    waiting = held;
  }
  return [...all, ...zoneOf(waiting)];
}
