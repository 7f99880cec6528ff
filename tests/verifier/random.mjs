import { createHash } from 'node:crypto';

/** Repeats for a seed. */
export class Random {
  #pool = Buffer.alloc(0);
  #blocks = 0;

  constructor(seed) {
    this.seed = seed;
  }

  bytes(length) {
    if (this.#pool.length < length) {
      this.#pool = createHash('shake256', { outputLength: length + 4096 }).update(`${this.seed}/${this.#blocks++}`).digest();
    }
    const bytes = Buffer.from(this.#pool.subarray(0, length));
    this.#pool = this.#pool.subarray(length);
    return bytes;
  }

  below = (limit) => this.bytes(6).readUIntBE(0, 6) % limit;
  oneIn = (count) => this.below(count) === 0;
  pick = (items) => items[this.below(items.length || 1)];
  /** Each with the chance 1 / count. */
  some = (items, count = 2) => items.filter(() => this.oneIn(count));

  /** With a flipped bit, or a byte changed, lost or added, or cut off, or extended. */
  damage(bytes) {
    const at = this.below(bytes.length);
    const splice = (lost, ...added) => Buffer.concat([bytes.subarray(0, at), Buffer.from(added), bytes.subarray(at + lost)]);
    if (this.oneIn(2)) return splice(1, bytes[at] ^ (1 << this.below(8)));
    return this.pick([
      () => splice(1, this.pick([0, 1, 0xff, bytes[at] + 1, bytes[at] - 1])),
      () => splice(1),
      () => splice(0, this.below(256)),
      () => bytes.subarray(0, at),
      () => Buffer.concat([bytes, this.bytes(1 + this.below(80))]),
    ])();
  }
}
