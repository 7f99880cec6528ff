// The compressed form of the status register (docs/specification/formats.md section 8.1).
import type { Reader } from './bytes.js';

const MAX_RUNS = 2 ** 20;
const MAX_BITS = 40;

export type Run = [first: number, count: number, status: number];

/** Past the end it gives zeros. */
class Bits {
  position = 0;

  constructor(private readonly bytes: Uint8Array) {}

  next(): number {
    const at = this.position++;
    return ((this.bytes[at >> 3] ?? 0) >> (7 - (at & 7))) & 1;
  }

  number(width: number): number {
    let value = 0;
    while (width-- > 0) value = value * 2 + this.next();
    return value;
  }

  unary(): number {
    let value = 0;
    while (this.next() === 1) value++;
    return value;
  }
}

function readList(r: Reader, end: number, status: number, runs: Run[]): void {
  const count = r.within(r.u32(), 0, MAX_RUNS - runs.length, 'the number of runs');
  if (count === 0) return;
  const k = r.within(r.u8(), 0, MAX_BITS, 'the Rice parameter');
  const bytes = r.bytes(r.u32());
  const bits = new Bits(bytes);
  for (let i = 0, from = 0; i < count; i++) {
    const first = from + bits.unary() * 2 ** k + bits.number(k);
    const width = r.within(bits.unary(), 0, MAX_BITS, 'the width of a length');
    from = first + 2 ** width + bits.number(width);
    r.need(bits.position <= 8 * bytes.length, 'has fewer runs than it states');
    r.need(from <= end, 'names a number that does not exist');
    runs.push([first, from - first, status]);
  }
  r.need(bits.number(-bits.position & 7) === 0 && bits.position === 8 * bytes.length, 'has bits behind its runs');
}

/** The runs of the numbers below `end`, in ascending order. Throws Malformed. */
export function readRuns(r: Reader, end: number): Run[] {
  const runs: Run[] = [];
  for (const status of [0, 1, 2, 3]) readList(r, end, status, runs);
  runs.sort((a, b) => a[0] - b[0]);
  r.need(runs.every(([first], i) => i === 0 || runs[i - 1][0] + runs[i - 1][1] <= first), 'gives a number two statuses');
  return runs;
}
