// The notation of docs/specification/formats.md section 1.
import { bytesToHex, concatBytes } from '@noble/hashes/utils.js';

export { bytesToHex as toHex, concatBytes as concat, hexToBytes as fromHex } from '@noble/hashes/utils.js';

export const MAX_U64 = 2n ** 64n - 1n;

/** Input breaks a layout or a rule. Each public function turns this into a verdict or a SymbolonError. */
export class Malformed extends Error {}

export function need(condition: unknown, otherwise: string): asserts condition {
  if (!condition) throw new Malformed(otherwise);
}

/** One character for each byte, so that such texts compare and sort as the bytes do. */
export function toLatin1(bytes: Uint8Array): string {
  let text = '';
  for (const byte of bytes) text += String.fromCharCode(byte);
  return text;
}

export function fromLatin1(text: string): Uint8Array {
  const bytes = new Uint8Array(text.length);
  for (let i = 0; i < text.length; i++) bytes[i] = text.charCodeAt(i);
  return bytes;
}

export const equal = (a: Uint8Array, b: Uint8Array) => a.length === b.length && a.every((byte, i) => byte === b[i]);

export const label = (name: string) => fromLatin1(`symbolon/${name}\0`);
export const tag = (name: string) => fromLatin1(`symbolon/${name}`.padEnd(16, '\0'));
export const u8 = (value: number) => Uint8Array.of(value);
export const u16 = (value: number) => Uint8Array.of(value >> 8, value);
export const u32 = (value: number) => Uint8Array.of(value >> 24, value >> 16, value >> 8, value);
export const u64 = (value: bigint) => concatBytes(u32(Number(value >> 32n)), u32(Number(value & 0xffffffffn)));

type Key = string | number | bigint;

export function compare(a: readonly Key[], b: readonly Key[]): number {
  const at = a.findIndex((item, i) => item !== b[i]);
  return at < 0 ? 0 : a[at] < b[at] ? -1 : 1;
}

/** Whether the items are sorted, each once. */
export const ascends = <T>(items: readonly T[], key: (item: T) => Key[]) =>
  items.every((item, i) => i === 0 || compare(key(items[i - 1]), key(item)) < 0);

export const sorted = <T>(items: readonly T[], key: (item: T) => Key[]) => [...items].sort((a, b) => compare(key(a), key(b)));

/** Throws Malformed. What it returns are views of the input, not copies. */
export class Reader {
  position = 0;

  private constructor(
    private readonly input: Uint8Array,
    private readonly what: string,
  ) {}

  /** Runs `read`, which must use up the input. */
  static all<T>(input: Uint8Array, what: string, read: (reader: Reader) => T): T {
    const reader = new Reader(input, what);
    const value = read(reader);
    reader.need(reader.position === input.length, 'is followed by other bytes');
    return value;
  }

  need(condition: unknown, otherwise: string): void {
    if (!condition) throw new Malformed(`${this.what}: ${otherwise}`);
  }

  bytes(length: number): Uint8Array {
    this.need(length <= this.input.length - this.position, 'is cut off');
    return this.input.subarray(this.position, (this.position += length));
  }

  isAtEnd = () => this.position === this.input.length;

  /** What was read from this position on. */
  since(position: number): Uint8Array {
    return this.input.subarray(position, this.position);
  }

  label(name: string): void {
    const expected = label(name);
    this.need(equal(this.bytes(expected.length), expected), `does not begin with symbolon/${name}`);
  }

  u8 = () => this.bytes(1)[0];
  u16 = () => this.u8() * 0x100 + this.u8();
  u32 = () => this.u16() * 0x10000 + this.u16();
  u64 = () => (BigInt(this.u32()) << 32n) | BigInt(this.u32());
  hash = () => this.bytes(32);
  /** 32 bytes, in hexadecimal. */
  key = () => bytesToHex(this.hash());
  path = () => this.list(this.u8(), this.hash);

  within(value: number, min: number, max: number, field: string): number {
    if (value < min || value > max) this.need(false, `${field} must be ${min} to ${max}`);
    return value;
  }

  vec16 = (min = 0, max = 0xffff) => this.bytes(this.within(this.u16(), min, max, 'a length'));
  /** A vec8, as by toLatin1. */
  name = (min = 1, max = 0xff) => toLatin1(this.bytes(this.within(this.u8(), min, max, 'a length')));

  list<T>(count: number, read: (reader: Reader) => T): T[] {
    const items: T[] = [];
    while (items.length < count) items.push(read(this));
    return items;
  }
}
