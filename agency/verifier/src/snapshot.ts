// A status snapshot under a head that the voters have signed (docs/specification/formats.md section 8.1).
import { need } from './bytes.js';
import { needArgument, withErrorCode } from './error.js';
import { Statuses } from './statuses.js';
import { type Members, membersOf, type Vouched } from './trust.js';
import type { Snapshot, Trust } from './types.js';

const orBadSnapshot = <T>(read: () => T) => withErrorCode('bad_snapshot', 'status snapshot', read);

export class SignedStatuses implements Snapshot {
  readonly asOf: Date;
  readonly headSize: number;
  readonly attestations: number;
  private readonly vouched: Vouched;

  constructor(
    readonly statuses: Statuses,
    private readonly trust: Members,
  ) {
    this.vouched = trust.checkHead(statuses.head);
    this.asOf = new Date(Number(this.vouched.time));
    this.headSize = Number(this.vouched.size);
    this.attestations = statuses.count;
  }

  /** Another trust than the first may know that the signers were replaced. */
  vouchedUnder(trust: Members): Vouched {
    if (trust === this.trust) return this.vouched;
    return orBadSnapshot(() => {
      need(trust.network === this.trust.network, 'is of another network than the trust bundle');
      return trust.checkHead(this.statuses.head);
    });
  }

  statusOf(number: number | bigint) {
    needArgument((typeof number === 'bigint' || Number.isInteger(number)) && number >= 0, 'an attestation number is a whole number from 0');
    return number < this.attestations ? orBadSnapshot(() => this.statuses.statusOf(Number(number))) : null;
  }

  checkAll(): void {
    orBadSnapshot(() => this.statuses.checkAll());
  }
}

/**
 * Reads `status.snapshot`, and checks its head and the roots of its segments. A segment is checked at its first use, so the
 * result keeps `bytes`. Throws `bad_snapshot`.
 */
export function readSnapshot(bytes: Uint8Array, trust: Trust): Snapshot {
  needArgument(bytes instanceof Uint8Array, 'the snapshot must be a Uint8Array');
  const members = membersOf(trust);
  return orBadSnapshot(() => new SignedStatuses(new Statuses(bytes, members.network), members));
}
