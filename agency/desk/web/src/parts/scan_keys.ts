// A scanner presses the keys of a US keyboard, and the computer's layout makes other characters of them. So each line has two readings.
import { readScan } from '../../../../verifier/src/scan';
import { addLine, type Joined } from './zone_lines';

// Without and with Shift.
const SIGNS: Record<string, string> = {
  Backquote: '`~',
  Backslash: '\\|',
  BracketLeft: '[{',
  BracketRight: ']}',
  Comma: ',<',
  Equal: '=+',
  Minus: '-_',
  Period: '.>',
  Quote: '\'"',
  Semicolon: ';:',
  Slash: '/?',
  Space: '  ',
};
const ZONE = /^(?=.*[<\n])[A-Z0-9<]{28}[A-Z0-9<\s]*$/i;
const CODE = /^(SYMBOLON:[A-Z0-9 $%*+./:-]+|https?:\/\/[!-~]+|\{"data":.+|symbolon-presentation-v\d:.+)$/i;

/** A scanner with "keypad emulation" types each character's number while it holds Alt, which suits every layout of Windows. */
export const isAltCode = ({ altKey, code }: KeyboardEvent) => altKey && /^Numpad\d$/.test(code);

/** What the key types on a US keyboard without Caps Lock, or nothing. */
export function usCharacter({ altKey, code, key, shiftKey }: KeyboardEvent): string {
  if (altKey) return '\ufffd'; // This fits no code or zone, so what was typed counts.
  if (/^Key.$/.test(code)) return shiftKey ? code[3] : code[3].toLowerCase();
  if (/^Digit.$/.test(code)) return shiftKey ? ')!@#$%^&*('[Number(code[5])] : code[5];
  return SIGNS[code]?.[Number(shiftKey)] ?? (key?.length === 1 ? key : '');
}

export interface Line {
  typed: string;
  byKeys: string;
}

/**
 * The paper that the last line completes, or the lines that wait for the next. What was typed comes first, for a person and for a
 * scanner that knows the layout. The form alone decides, for all lines alike: no reading is chosen for its verdict.
 */
export function readLines(lines: Line[]): { paper?: string; held: Line[] } {
  const read = (way: keyof Line) => {
    const { papers, held } = lines.reduce<Joined>((before, line) => addLine(before.held, readScan(line[way])), { papers: [], held: [] });
    const text = held.length > 0 ? held.join('\n') + '\n' : papers[papers.length - 1];
    return { text, waiting: held.length, fittingLines: CODE.test(text) || ZONE.test(text) ? text.trim().split('\n').length : 0 };
  };
  const [typed, byKeys] = [read('typed'), read('byKeys')];
  const { text, waiting } = byKeys.fittingLines > typed.fittingLines ? byKeys : typed;
  return waiting > 0 ? { held: lines.slice(-waiting) } : { paper: text, held: [] };
}
