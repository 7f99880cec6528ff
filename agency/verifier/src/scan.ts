// What a scanner sends that acts as a keyboard, by the rules of client/scans/scan.h (docs/specification/formats.md section 10.4).

const LONGEST_SCAN = 16384;
const PREFIXES = /^([^!-\uffff]|\ufeff|\][A-Za-z][A-Za-z0-9])+/;
const SWAPPED = /^(HTTPS?:\/\/|\{"DATA"|SYMBOLON-PRESENTATION-)/;

export const OTHER_LAYOUT = 'the scanner and this computer seem to differ in their keyboard layout: set both to English (US), and scan again';

const count = (text: string, pattern: RegExp) => text.match(pattern)?.length ?? 0;

function readLine(typed: string): string {
  let end = typed.length;
  while (end > 0 && typed[end - 1] <= ' ') end--;
  const line = typed.slice(0, end).replace(PREFIXES, '');
  if (/^SYMBOLON:/i.test(line)) return line.replace(/[a-z]+/g, (small) => small.toUpperCase());
  return SWAPPED.test(line) ? line.replace(/[a-z]/gi, (c) => (c < 'a' ? c.toLowerCase() : c.toUpperCase())) : line;
}

/** The text as it stands on the paper: each line without framing, suffix and AIM prefix, and with Caps Lock undone. */
export function readScan(typed: string): string {
  const isPlain = /^(SYMBOLON:|symbolon-presentation-)/.test(typed) && typed[typed.length - 1] > ' ' && !/[\r\n]/.test(typed);
  if (isPlain || typed.length > LONGEST_SCAN) return typed;
  return typed.split(/[\r\n]/).map(readLine).filter(Boolean).join('\n') || typed;
}

/** Whether an unreadable text has the shape of a code or a zone that went through another keyboard layout. */
export function isInOtherLayout(text: string): boolean {
  if (text.length > LONGEST_SCAN || /^(\{"|symbolon-presentation-)/.test(text) || new Set(text).size < 5) return false;
  const keys = text.replace(/[^!-\uffff]/g, '');
  const blanks = text.length - keys.length;
  if (text.length >= 200) {
    const hasFewSpaces = (blanks > 0 || text[0] > '\x7f') && blanks < Math.floor(text.length / 12) && blanks === count(text, / /g);
    return hasFewSpaces && count(keys, /[^A-Z0-9$%*+./:-]/gi) > 2 && /([^ ])\1{5}/.test(text);
  }
  if (text.startsWith('SYMBOLON:') || keys.length < 28 || keys.length > 100 || blanks > keys.length / 40) return false;
  return /[\x80-\uffff]|([^A-Za-z0-9</])\1|([A-Za-z])\2{4}/.test(keys);
}
