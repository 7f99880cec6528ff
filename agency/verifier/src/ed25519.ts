// Ed25519 under the strict rule of docs/specification/formats.md section 11. The library's own `verify` multiplies by the cofactor, and so
// accepts signatures that the nodes refuse.
import { ed25519 } from '@noble/curves/ed25519.js';
import { bytesToNumberLE } from '@noble/curves/utils.js';
import { sha512 } from '@noble/hashes/sha2.js';
import { concat, equal, fromHex, toHex } from './bytes.js';
import { Recent } from './recent.js';

const { Point } = ed25519;
const ORDER = Point.Fn.ORDER;

// A table of a key's multiples takes as long as a few checks, and makes each later one several times faster.
const USES_BEFORE_TABLE = 16;
const TABLE_WINDOW_BITS = 6;

const keys = new Recent<string, { point: typeof Point.BASE; uses: number } | null>(4096);
// Proofs share the signatures of their head and batch, and a camera reads one code many times.
const verdicts = new Recent<string, boolean>(4096);

function decodeKey(key: string) {
  return keys.get(key, () => {
    try {
      const point = Point.fromBytes(fromHex(key));
      return !point.isSmallOrder() && point.isTorsionFree() ? { point, uses: 0 } : null;
    } catch {
      return null;
    }
  });
}

/** Whether a public key, in hexadecimal, may be registered. */
export const isRegistrable = (key: string) => decodeKey(key) !== null;

/** False also for a key that may not be registered. */
export function isSignedBy(key: string, message: Uint8Array, signature: Uint8Array): boolean {
  const r = signature.subarray(0, 32);
  const s = bytesToNumberLE(signature.subarray(32));
  const challenge = sha512(concat(r, fromHex(key), message));
  return verdicts.get(toHex(concat(challenge, signature.subarray(32))), () => {
    const signer = decodeKey(key);
    if (!signer || s >= ORDER) return false;
    if (++signer.uses === USES_BEFORE_TABLE) signer.point.precompute(TABLE_WINDOW_BITS);
    const expected = Point.BASE.multiplyUnsafe(s).subtract(signer.point.multiplyUnsafe(bytesToNumberLE(challenge) % ORDER));
    return !expected.isSmallOrder() && equal(expected.toBytes(), r);
  });
}
