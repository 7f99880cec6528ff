// The pages' words: one file for each area and language. English stands in for what is missing.
import type certificate from './languages/certificate/en.json';
import type common from './languages/common/en.json';
import type office from './languages/office/en.json';
import type oversight from './languages/oversight/en.json';
import type site from './languages/site/en.json';

export type Key = keyof (typeof certificate & typeof common & typeof office & typeof oversight & typeof site);
export type Words = Record<Key, string>;

export const LANGUAGES: Record<string, string> = {
  en: 'English',
  es: 'Español',
  fr: 'Français',
  pt: 'Português',
  ar: 'العربية',
  bn: 'বাংলা',
  th: 'ไทย',
};

let words: Words;
/** A page calls this before it asks for any word. */
export const speak = (chosen: Words) => void (words = chosen);

/** '#', the key, and the language that was chosen last. */
export const FIRST_ADDRESS = /^#([0-9a-f]{32})(?:-(\w+))?$/;

const STORED = 'language';
const said = FIRST_ADDRESS.exec(location.hash)?.[2];
if (said) localStorage.setItem(STORED, said);
function stored(): string | null {
  try {
    return localStorage.getItem(STORED);
  } catch {
    return null; // the browser lets pages keep nothing
  }
}
const chosen = stored() ?? navigator.language.slice(0, 2);
export const language = chosen in LANGUAGES ? chosen : 'en';
document.documentElement.lang = language;
document.documentElement.dir = language === 'ar' ? 'rtl' : 'ltr';

// For dates and numbers. Numbers of documents have the digits 0 to 9 in every language, so all else has them, too.
export const locale = `${language === 'en' ? 'en-GB' : language}-u-nu-latn`;

/** With 0 to 9 for Arabic, Bengali and Thai digits. */
export const plainDigits = (text: string) =>
  text.replace(/[\u0660-\u0669\u0e50-\u0e59]/g, (digit) => String(digit.charCodeAt(0) % 16)).replace(/[\u09e6-\u09ef]/g, (digit) => String(digit.charCodeAt(0) - 0x9e6));

export function choose(code: string): void {
  localStorage.setItem(STORED, code);
  location.reload();
}

/** The text with {name} filled in. */
export function t(key: Key, values: Record<string, string | number> = {}): string {
  return plainDigits(words[key]).replace(/\{(\w+)\}/g, (_, name) => String(values[name] ?? ''));
}

/** The text for this many: "key.one", "key.other", and what other languages have. */
export function counted(key: string, count: number, values: Record<string, string | number> = {}): string {
  const exact = `${key}.${new Intl.PluralRules(locale).select(count)}` as Key;
  return t(hasWords(exact) ? exact : (`${key}.other` as Key), { count: number(count), ...values });
}

/** Returns what follows "prefix." in all keys. */
export const namesUnder = (prefix: string) => Object.keys(words).flatMap((key) => (key.startsWith(`${prefix}.`) ? [key.slice(prefix.length + 1)] : []));

export const hasWords = (key: string): key is Key => key in words;

/** The same for a key that the program has sent, such as an attribute. Without words for it, it is shown as it is. */
export function word(prefix: string, name: string): string {
  const key = `${prefix}.${name}`;
  return hasWords(key) ? t(key) : name.replace(/_/g, ' ');
}

/** Why a row cannot be published, or is odd. A reason without words of its own has the program's `sentence`. */
export function whyOf(reason: string, rows: number, sentence: string): string {
  const key = `why.${reason}`;
  if (key in words) return t(key as Key);
  return `${key}.other` in words ? counted(key, rows) : sentence;
}

/** "PENA DE LA CRUZ" for "PENA<DE<LA<CRUZ": Latin names in records have the filler signs of passports. */
export const readableName = (text: string) => text.replace(/<+/g, ' ').trim();

export const number = (value: number) => new Intl.NumberFormat(locale).format(value);

const dateOf = (text: string) => new Date(text.replace(' UTC', 'Z').replace(' ', 'T'));
export const secondsSince = (text: string) => Math.max(0, (Date.now() - +dateOf(text)) / 1000);
/** How long ago that was, in minutes at least. */
export const age = (text: string) => (secondsSince(text) < 120 ? lengthOf(1, 'minute') : duration(secondsSince(text)));
/** A time for readers in any country. */
export const zonedTime = (text: string) => new Intl.DateTimeFormat(locale, { dateStyle: 'long', timeStyle: 'long', timeZone: 'UTC' }).format(dateOf(text));

/** "2026-12-23 18:50:40 UTC", as the program writes times, in the reader's own time. */
export function time(text: string): string {
  const date = dateOf(text);
  return isNaN(+date) ? text : new Intl.DateTimeFormat(locale, { dateStyle: 'long', timeStyle: 'short' }).format(date);
}

/** A date of a record, "2024-01-12", or only what is known of it: "2024-01-XX". */
export function day(text: string): string {
  const [year, month, date] = text.split('-').map((part) => (part.includes('X') ? 0 : Number(part)));
  if (!year) return '—';
  const options: Intl.DateTimeFormatOptions = { timeZone: 'UTC', year: 'numeric' };
  if (month) options.month = 'long';
  if (date) options.day = 'numeric';
  return new Intl.DateTimeFormat(locale, options).format(Date.UTC(year, (month || 1) - 1, date || 1));
}

/** "90 days" for 90 and "day". */
export const lengthOf = (count: number, unit: string) => new Intl.NumberFormat(locale, { style: 'unit', unit, unitDisplay: 'long' }).format(count);

/** "3 minutes", "2 days". */
export function duration(seconds: number): string {
  const [count, unit] =
    seconds < 120 ? [seconds, 'second'] : seconds < 7200 ? [seconds / 60, 'minute'] : seconds < 172800 ? [seconds / 3600, 'hour'] : [seconds / 86400, 'day'];
  return lengthOf(Math.floor(count as number), unit as string);
}
