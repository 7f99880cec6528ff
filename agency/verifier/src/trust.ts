// A trust bundle, and the check of what the voters sign (docs/specification/formats.md sections 9.3 and 12.3).
import { sha256 } from '@noble/hashes/sha2.js';
import { compare, concat, equal, fromLatin1, Malformed, need, toHex, u64 } from './bytes.js';
import { votes } from './configuration.js';
import { isSignedBy } from './ed25519.js';
import { needArgument, needOptions, SymbolonError, withErrorCode } from './error.js';
import { encodeHead, readSignedHead, type Signature, type SignedHead } from './head.js';
import { readJsonFile } from './json.js';
import { follow, type Membership, readGenesis } from './membership.js';
import { Recent } from './recent.js';
import { nodesOf, type Registry } from './registry.js';
import { fromBase64, fromUtf8 } from './text.js';
import type { Trust } from './types.js';
import { type Reason, Refusal } from './verdicts.js';

const MAX_BUNDLE_BYTES = 128 << 20;

/** A state for which the voters vouch. A statement has the size 0. */
export interface Vouched {
  size: bigint;
  time: bigint;
}

interface Voters {
  index: bigint;
  digest: Uint8Array;
  logKeys: Map<bigint, string>;
  /** The entry that brought the next voters. */
  replaced?: { index: bigint; time: bigint };
}

const refusal = (reason: Reason) => new Refusal(reason, 'signed head');

// Whoever has stolen the keys of former voters can sign any time.
const whileVoting = (time: bigint, { replaced }: Voters) => (replaced && replaced.time < time ? replaced.time : time);

function votersIn(history: Membership[]): Voters[] {
  const changes = history.filter(({ index, voters }) => voters.index === index);
  return changes.map(({ voters, inForce, registry }, i) => {
    const numbers = inForce.members.filter(votes).map(({ number }) => number);
    const nodes = nodesOf(registry).filter(({ number }) => numbers.includes(number));
    return { ...voters, logKeys: new Map(nodes.map((node) => [node.number, node.logKey])), replaced: changes[i + 1]?.voters };
  });
}

/** Its checks throw a Refusal. `signatures` raises the number that they need above a majority. */
export class Members implements Trust {
  readonly network: string;
  readonly training: boolean;
  readonly registry: Registry;
  readonly registryVersion: number;
  readonly agencies: Trust['agencies'];
  readonly date?: { head: SignedHead; time: bigint };
  private readonly voters: Voters[];

  constructor(
    readonly origin: string,
    private readonly history: Membership[],
    head?: SignedHead,
  ) {
    const newest = history[history.length - 1];
    this.network = newest.network;
    this.training = origin === 'training.symbolon.example' && nodesOf(history[0].registry).every(({ address }) => address.startsWith('127.0.0.1:'));
    this.registry = newest.registry;
    this.registryVersion = Number(newest.registryVersion);
    this.agencies = newest.registry.agencies.map(({ id, displayName, standing }) => ({ id, name: fromUtf8(fromLatin1(displayName)), standing }));
    this.voters = votersIn(history);
    if (!head) return;
    const { time, hasNewerRegistry } = this.checkHead(head);
    need(!hasNewerRegistry, 'field membership: lacks changes that the head covers');
    this.date = { head, time };
  }

  get asOf(): Date | null {
    return this.date ? new Date(Number(this.date.time)) : null;
  }

  /** The members when the ledger had this size. */
  at(size: bigint): Membership {
    const later = this.history.findIndex(({ index }) => index > size);
    return this.history[(later < 0 ? this.history.length : later) - 1];
  }

  checkStatement(votersIndex: bigint, statement: Uint8Array, signed: Signature[], signatures = 0): Vouched {
    const voters = this.votersAt(votersIndex);
    return { size: 0n, time: whileVoting(this.timeOf(voters, statement, signed, signatures), voters) };
  }

  checkHead(head: SignedHead, signatures = 0): Vouched & { hasNewerRegistry: boolean } {
    const checked = this.checkPaperHead(head, signatures);
    if (checked.isMisdated) throw refusal('voters_outdated');
    return checked;
  }

  /** Like `checkHead`, but only reports a head that is smaller than the trust's and dated later, because clocks may have been wrong. */
  checkPaperHead(head: SignedHead, signatures: number): Vouched & { hasNewerRegistry: boolean; isMisdated: boolean } {
    const voters = this.votersAt(head.votersIndex);
    if (voters.replaced && voters.replaced.index <= head.size) throw refusal('voters_outdated');
    const time = this.timeOf(voters, encodeHead(this.network, head, voters.digest), head.signatures, signatures);

    const known = this.at(head.size);
    const hasNewerRegistry = !equal(known.registryDigest, head.registryDigest);
    // A newer one can only come from an entry that this trust has not followed.
    if (hasNewerRegistry && head.size <= this.history[this.history.length - 1].index) throw refusal('registry_differs');
    // Honest voters sign no smaller size after a larger one.
    const dated = this.date?.head;
    const isMisdated = !!dated && head.size < dated.size && dated.signatures.every((signature) => signature.time < time);
    return { size: head.size, time: whileVoting(time, voters), hasNewerRegistry, isMisdated };
  }

  private votersAt(index: bigint): Voters {
    const voters = this.voters.find((known) => known.index === index);
    if (!voters) throw refusal('voters_unknown');
    return voters;
  }

  private timeOf(voters: Voters, message: Uint8Array, signed: Signature[], signatures: number): bigint {
    let last = 0n;
    for (const { node, time, signature } of signed) {
      if (node <= last) throw refusal(node === last ? 'signer_repeated' : 'signatures_unsorted');
      last = node;
      const key = voters.logKeys.get(node);
      if (!key) {
        const hasVoted = this.voters.some((earlier) => earlier.index < voters.index && earlier.logKeys.has(node));
        throw refusal(hasVoted ? 'signer_no_longer_voter' : 'signer_no_voter');
      }
      if (!isSignedBy(key, concat(message, u64(time)), signature)) throw refusal('bad_head_signature');
    }
    const needed = Math.max(Math.floor(voters.logKeys.size / 2) + 1, signatures);
    if (signed.length < needed) throw refusal('too_few_signatures');
    return signed.map(({ time }) => time).sort((a, b) => compare([b], [a]))[needed - 1];
  }
}

export function membersOf(trust: Trust): Members {
  needArgument(trust instanceof Members, 'trust must come from readTrust');
  return trust;
}

/** A member header in base64, and the members after it. */
interface Step {
  header: unknown;
  after: Membership;
}

// A page or a server reads its bundle again and again, and usually only the head has changed.
const followed = new Recent<string, Step[]>(4);

function followAll(first: Membership, headers: unknown): Membership[] {
  need(Array.isArray(headers), 'field membership: is not a list');
  const steps = followed.get(first.network, () => []);
  const history = [first];
  headers.forEach((header, i) => {
    const now = steps[i - 1]?.after ?? first;
    try {
      // Another header invalidates all later steps.
      if (i === steps.length || steps[i].header !== header) {
        steps.splice(i, Infinity, { header, after: follow(now, fromBase64(header, 'entry header')) });
      }
      if (steps[i].after.index !== now.index) history.push(steps[i].after);
    } catch (error) {
      throw error instanceof Malformed ? new Malformed(`field membership: item ${i + 1} does not follow: ${error.message}`) : error;
    }
  });
  return history;
}

/**
 * Reads `trust.json`, and follows its changes of members. Whoever gives you the bundle chooses the network, unless `network` pins
 * its id (hexadecimal). Throws `bad_trust`, `other_network`, and `bad_argument`, also for a `network` that is undefined.
 */
export function readTrust(bundle: string | Uint8Array, options: { network?: string } = {}): Trust {
  needOptions(options, ['network']);
  const pinned = options.network;
  needArgument(typeof bundle === 'string' || bundle instanceof Uint8Array, 'the trust bundle must be a string or a Uint8Array');
  needArgument(!('network' in options) || (typeof pinned === 'string' && /^[0-9a-f]{64}$/i.test(pinned)), 'network must be 64 hexadecimal digits');
  return withErrorCode('bad_trust', 'trust bundle', () => {
    need(bundle.length <= MAX_BUNDLE_BYTES, 'is above 128 MiB');
    const text = typeof bundle === 'string' ? bundle : fromUtf8(bundle);
    const { genesis, membership = [], head, needs_segments = true } = readJsonFile(text, 'symbolon-trust/v1', ['genesis', 'membership', 'head', 'needs_segments']);
    need(needs_segments === true, 'field needs_segments: is not true');
    const bytes = fromBase64(genesis, 'field genesis');
    const network = toHex(sha256(bytes));
    if (pinned !== undefined && pinned.toLowerCase() !== network) {
      throw new SymbolonError('other_network', `trust bundle: is of the network ${network}, not of ${pinned}`);
    }
    const founded = readGenesis(bytes);
    const date = head === undefined ? undefined : readSignedHead(fromBase64(head, 'field head'), network);
    return new Members(founded.origin, followAll(founded.membership, membership), date);
  });
}
