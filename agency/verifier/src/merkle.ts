// The trees of RFC 6962 (docs/specification/formats.md section 2).
import { sha256 } from '@noble/hashes/sha2.js';
import { concat } from './bytes.js';
import { Refusal } from './verdicts.js';

const [LEAF, NODE] = [Uint8Array.of(0), Uint8Array.of(1)];

export const leafHash = (...parts: Uint8Array[]): Uint8Array => sha256(concat(LEAF, ...parts));
export const nodeHash = (left: Uint8Array, right: Uint8Array): Uint8Array => sha256(concat(NODE, left, right));

export function rootOf(leafHashes: readonly Uint8Array[]): Uint8Array {
  let level = leafHashes;
  while (level.length > 1) {
    const above = [];
    for (let i = 0; i < level.length; i += 2) above.push(i + 1 < level.length ? nodeHash(level[i], level[i + 1]) : level[i]);
    level = above;
  }
  return level[0] ?? sha256(new Uint8Array());
}

/** Where a path leads. Throws a Refusal about this `part`. */
export function rootOfPath(leaf: Uint8Array, index: bigint, size: bigint, path: readonly Uint8Array[], part: string): Uint8Array {
  if (index >= size) throw new Refusal('not_in_head', part);
  let [hash, used] = [leaf, 0];
  for (let last = size - 1n; last > 0n; index >>= 1n, last >>= 1n) {
    const isRight = index % 2n === 1n;
    if (!isRight && index === last) continue; // it has no sibling on this level
    if (used === path.length) throw new Refusal('missing_hash', part);
    const sibling = path[used++];
    hash = isRight ? nodeHash(sibling, hash) : nodeHash(hash, sibling);
  }
  if (used < path.length) throw new Refusal('extra_hash', part);
  return hash;
}
