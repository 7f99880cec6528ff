// The tree of a record's attributes (docs/specification/formats.md sections 3 and 10.4).
import { hmac } from '@noble/hashes/hmac.js';
import { sha512 } from '@noble/hashes/sha2.js';
import { concat, fromLatin1, label, tag, toHex, u16, u8 } from './bytes.js';
import { type RecordType, SLOT_COUNT } from './catalogue.js';
import { leafHash, nodeHash } from './merkle.js';
import { fromUtf8 } from './text.js';
import { Refusal } from './verdicts.js';

const PART = 'path from the attributes to the commitment';

export interface Disclosure {
  slot: number;
  salt: Uint8Array;
  /** null: the record has none. */
  value: Uint8Array | null;
}

/** Some attributes in the order of their slots, and the hashes that stand for the others. */
export interface Disclosed {
  disclosures: Disclosure[];
  multiproof: Uint8Array[];
}

const placeOf = (type: RecordType, slot: number) => concat(u16(type.number), u8(type.version), u8(slot));

export const encodeValue = (value: Uint8Array | null) => (value ? concat(u8(1), u16(value.length), value) : new Uint8Array(3));

export const saltOf = (secret: Uint8Array, type: RecordType, slot: number): Uint8Array =>
  hmac(sha512, secret, concat(label('salt/v1'), placeOf(type, slot))).subarray(0, 32);

function attributeLeaf(type: RecordType, { slot, salt, value }: Disclosure): Uint8Array {
  const name = type.slots[slot];
  return leafHash(tag('rec/v1'), placeOf(type, slot), salt, u8(name.length), fromLatin1(name), encodeValue(value));
}

export function attributesOf(type: RecordType, disclosures: Disclosure[]): Record<string, string | null> {
  const text = (name: string, value: Uint8Array) => (type.binary.includes(name) ? toHex(value) : fromUtf8(value));
  return Object.fromEntries(disclosures.map(({ slot, value }) => [type.slots[slot], value && text(type.slots[slot], value)]));
}

/** The commitment, and the multiproof for those of the disclosed slots that are `kept`. Throws a Refusal. */
export function climb(type: RecordType, { disclosures, multiproof }: Disclosed, kept: number[] = []) {
  let used = 0;
  const subtree = (first: number, width: number): { root: Uint8Array; multiproof: Uint8Array[] } => {
    const isBelow = (slot: number) => slot >= first && slot < first + width;
    const disclosure = disclosures.find(({ slot }) => isBelow(slot));
    if (!disclosure && used === multiproof.length) throw new Refusal('missing_hash', PART);
    const halves = disclosure && width > 1 ? [subtree(first, width / 2), subtree(first + width / 2, width / 2)] : [];
    const root = !disclosure ? multiproof[used++] : width > 1 ? nodeHash(halves[0].root, halves[1].root) : attributeLeaf(type, disclosure);
    return { root, multiproof: kept.some(isBelow) ? halves.flatMap((half) => half.multiproof) : [root] };
  };
  const tree = subtree(0, SLOT_COUNT);
  if (used < multiproof.length) throw new Refusal('extra_hash', PART);
  return tree;
}
