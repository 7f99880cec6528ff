// Bytes and times as text. Each decoder takes only the one text that the encoder makes, and throws Malformed.
import { fromLatin1, Malformed, need, toLatin1 } from './bytes.js';

const BASE45 = '0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZ $%*+-./:';
const SECONDS_IN_400_YEARS = 146097n * 86400n;

const lenient = new TextDecoder('utf-8', { ignoreBOM: true });
/** What is not UTF-8 becomes U+FFFD. */
export const fromUtf8 = (bytes: Uint8Array) => lenient.decode(bytes);
export const toUtf8 = (text: string) => new TextEncoder().encode(text);

export const toBase64Url = (bytes: Uint8Array) => btoa(toLatin1(bytes)).replace(/\+/g, '-').replace(/\//g, '_').replace(/=/g, '');

export function fromBase64(text: unknown, what: string): Uint8Array {
  try {
    const binary = atob(text as string);
    if (btoa(binary) === text) return fromLatin1(binary);
  } catch {
    // The error below says more.
  }
  throw new Malformed(`${what}: is not base64`);
}

export function fromBase64Url(text: string, what: string): Uint8Array {
  need(!/[^\w-]/.test(text), `${what}: is not base64url`);
  return fromBase64(text.replace(/-/g, '+').replace(/_/g, '/') + '='.repeat(-text.length & 3), what);
}

/** RFC 9285. */
export function toBase45(bytes: Uint8Array): string {
  let text = '';
  for (let i = 0; i < bytes.length; i += 2) {
    const isPair = i + 1 < bytes.length;
    const value = isPair ? bytes[i] * 256 + bytes[i + 1] : bytes[i];
    text += BASE45[value % 45] + BASE45[Math.floor(value / 45) % 45] + (isPair ? BASE45[Math.floor(value / 45 ** 2)] : '');
  }
  return text;
}

export function fromBase45(text: string, what: string): Uint8Array {
  const fault = `${what}: is not Base45`;
  need(text.length % 3 !== 1, fault);
  const bytes = new Uint8Array(Math.floor((text.length * 2) / 3));
  for (let i = 0, at = 0; i < text.length; i += 3) {
    const isPair = i + 2 < text.length;
    let value = 0;
    for (let place = isPair ? 2 : 1; place >= 0; place--) {
      const digit = BASE45.indexOf(text[i + place]);
      need(digit >= 0, fault);
      value = value * 45 + digit;
    }
    need(value <= (isPair ? 0xffff : 0xff), fault);
    if (isPair) bytes[at++] = value >> 8;
    bytes[at++] = value;
  }
  return bytes;
}

/** `2026-12-25 20:12:16 UTC`. A u64 reaches further than a Date, but the calendar repeats. */
export function timeText(ms: bigint): string {
  const seconds = ms / 1000n;
  const date = new Date(Number(seconds % SECONDS_IN_400_YEARS) * 1000);
  const year = date.getUTCFullYear() + 400 * Number(seconds / SECONDS_IN_400_YEARS);
  return `${year}${date.toISOString().slice(4, 19).replace('T', ' ')} UTC`;
}
