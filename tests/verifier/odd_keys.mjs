// Curve arithmetic, for keys and signatures that no honest program makes.
import { createHash } from 'node:crypto';
import { createRequire } from 'node:module';
import { hex, join, seedOf, signBy } from './write.mjs';

const { ed25519, ristretto255, ED25519_TORSION_SUBGROUP } = createRequire(new URL('../../agency/verifier/', import.meta.url))('@noble/curves/ed25519.js');
const { Point } = ed25519;
const ORDER = Point.Fn.ORDER;

const toNumber = (bytes) => BigInt(`0x${Buffer.from(bytes).reverse().toString('hex')}`);
const toBytes = (number) => hex(number.toString(16).padStart(64, '0')).reverse();
const torsion = ED25519_TORSION_SUBGROUP.map((point) => Point.fromHex(point));

function signWith(r, nonce) {
  return (key, message) => {
    const challenge = toNumber(createHash('sha512').update(join(r, hex(key), message)).digest());
    const digest = createHash('sha512').update(seedOf(key)).digest().subarray(0, 32);
    const secret = (toNumber(digest) & (2n ** 254n - 8n)) | (2n ** 254n);
    return join(r, toBytes((nonce + challenge * secret) % ORDER));
  };
}

/** Signers whose signatures pass under some rule for Ed25519. Only R = B, with no torsion, passes under the strict one. */
export const ODD_SIGNERS = [
  (key, message) => {
    const good = signBy(key, message);
    return join(good.subarray(0, 32), toBytes(toNumber(good.subarray(32)) + ORDER));
  },
  signWith(Point.ZERO.toBytes(), 0n),
  signWith(toBytes(2n ** 255n - 18n), 0n), // the same point, with y = p + 1
  ...torsion.map((point) => signWith(Point.BASE.add(point).toBytes(), 1n)),
];

/** Keys of small or mixed order, and one that is not canonical. */
export const BAD_KEYS = [
  ...ED25519_TORSION_SUBGROUP,
  ...torsion.filter((point) => !point.is0() && !point.double().is0()).map((point) => Point.BASE.add(point).toHex()),
  toBytes(2n ** 255n - 16n).toString('hex'),
];

export const LOOKUP_KEYS = [1n, 2n, 3n, 4n].map((scalar) => ristretto255.Point.BASE.multiply(scalar).toHex());
