// The verdict on a presentation, offline (docs/specification/formats.md section 10.4).
import { fromLatin1, Malformed } from './bytes.js';
import { needArgument, needOptions } from './error.js';
import { otherDocument } from './other_documents.js';
import { type Presentation, readPresentation, withoutAddresses, withoutMargin } from './presentation.js';
import { prove, type Proved } from './prove.js';
import { attributesOf } from './record.js';
import { type Node, nodesOf } from './registry.js';
import { readScan } from './scan.js';
import { SignedStatuses } from './snapshot.js';
import { fromUtf8, timeText } from './text.js';
import { type Members, membersOf, type Vouched } from './trust.js';
import type { Facts, Result, Status, VerifyOptions } from './types.js';
import { unconfirmedLines } from './unconfirmed.js';
import { reasonOfValidity, validityOf } from './validity.js';
import { type Reason, Refusal, VERDICTS } from './verdicts.js';

const DAY_SECONDS = 86400;
const CLOCKS_DIFFER_MS = 120_000n;
const SNAPSHOT = 'status snapshot';
const IS_CREDENTIAL = "This is a holder's credential file: make a presentation of it with `present`, and verify that.";

type Post = ReturnType<typeof readOptions>;

function wholeNumber(value: unknown, name: string): bigint {
  needArgument(typeof value === 'number' && value >= 0 && value <= Number.MAX_SAFE_INTEGER, `${name} must be a number from 0 to 2^53-1`);
  return BigInt(Math.floor(value));
}

function findNode(trust: Members, which: string): Node {
  const found = nodesOf(trust.registry).find(({ number, name }) => (/^\d+$/.test(which) ? number === BigInt(which) : name === which));
  needArgument(found, `distrust: no node has the number or name ${which}`);
  return found;
}

function readOptions(options: VerifyOptions) {
  const trust = membersOf(options?.trust);
  needOptions(options, ['trust', 'snapshot', 'now', 'maxAgeSeconds', 'maxTrustAgeSeconds', 'signatures', 'distrust', 'acceptExpired', 'visaFor']);
  const { snapshot, now, maxAgeSeconds = DAY_SECONDS, maxTrustAgeSeconds = 30 * DAY_SECONDS, signatures = 0, distrust = [] } = options;
  needArgument(snapshot === undefined || snapshot instanceof SignedStatuses, 'snapshot must come from readSnapshot');
  needArgument(Array.isArray(distrust) && [...distrust].every((which) => typeof which === 'string'), 'distrust must be a list of names');
  needArgument(typeof (options.acceptExpired ?? false) === 'boolean', 'acceptExpired must be true or false');
  const { visaFor } = options;
  needArgument(visaFor === undefined || (typeof visaFor === 'string' && /^[A-Z]{3}$/.test(visaFor)), 'visaFor must be a country code, such as THA');
  return {
    trust,
    visaFor,
    snapshot,
    acceptExpired: options.acceptExpired,
    now: wholeNumber(now instanceof Date ? now.getTime() : now, 'now'),
    maxAge: wholeNumber(maxAgeSeconds, 'maxAgeSeconds') * 1000n,
    maxTrustAge: wholeNumber(maxTrustAgeSeconds, 'maxTrustAgeSeconds') * 1000n,
    signatures: Number(wholeNumber(signatures, 'signatures')),
    distrusted: distrust.map((which) => findNode(trust, which)),
  };
}

function unlessRefused<T>(check: () => T): T | undefined {
  try {
    return check();
  } catch (error) {
    if (error instanceof Refusal) return undefined;
    throw error;
  }
}

// A statement has no size, so only its time can be compared.
function overrules(status: Status, { size, time }: Vouched, paper: Proved): boolean {
  if ((status === 'revoked') !== (paper.status === 'revoked')) return status === 'revoked';
  if (paper.vouched.size !== 0n && paper.vouched.size !== size) return size > paper.vouched.size;
  return time > paper.vouched.time || (time === paper.vouched.time && status !== 'valid');
}

// Only sizes prove that the snapshot should have the number, because one slow voter dates a new paper back.
function judgeMissingNumber(paper: Proved, snapshot: Vouched): Proved | undefined {
  const { size, time } = paper.vouched;
  if (size !== 0n && snapshot.size >= size) throw new Refusal('unknown_attestation', SNAPSHOT);
  const seemsOlder = size === 0n && time + CLOCKS_DIFFER_MS < snapshot.time;
  return seemsOlder && paper.status === 'valid' ? { ...paper, doubt: 'the status snapshot lacks it, although that is dated later' } : undefined;
}

/** The record with the snapshot's status, if that counts. */
function amend(paper: Proved, { snapshot, trust, signatures }: Post): Proved | undefined {
  if (!snapshot) return undefined;
  let vouched: Vouched | undefined = snapshot.vouchedUnder(trust);
  const status = snapshot.statusOf(paper.number);
  if (!status) return judgeMissingNumber(paper, vouched);
  // Only dishonest voters sign for a number that is void.
  if (status === 'void') throw new Refusal('attestation_void', SNAPSHOT);
  if (status === 'valid' && signatures > 0) vouched = unlessRefused(() => trust.checkHead(snapshot.statuses.head, signatures));
  if (!vouched) return undefined;
  // One slow voter of a bare majority dates a suspension back, so that an earlier statement seems to lift it.
  const mayBeLifted = status === 'suspended' && paper.status === 'valid' && paper.vouched.size === 0n;
  const laterSigners = mayBeLifted ? snapshot.statuses.head.signatures.filter(({ time }) => time >= paper.vouched.time).length : 0;
  if (overrules(status, vouched, paper) || laterSigners > 1) return { ...paper, status, vouched };
  const doubt = "the status snapshot calls it suspended, and the voters' clocks do not show which is newer";
  return laterSigners === 1 ? { ...paper, doubt } : undefined;
}

const issuerOf = ({ issuer }: Proved, trust: Members) => trust.agencies.find(({ id }) => id === issuer);

function judgeStatus(record: Proved, { trust, now, maxAge, maxTrustAge }: Post): Reason {
  if (record.status !== 'valid') return record.status;
  if (record.doubt) return 'status_unknown';
  if (issuerOf(record, trust)?.standing === 'suspended') return 'issuer_suspended';
  const dated = trust.date?.time ?? now;
  if (dated + maxTrustAge < now) return 'trust_too_old';
  if ([record.vouched.time, dated].some((time) => time > now + CLOCKS_DIFFER_MS)) return 'head_from_future';
  return record.vouched.time + maxAge < now ? 'too_old' : 'accepted';
}

/** The names of the distrusted signers, if the presentation proves nothing without them. */
function neededDistrusted(shown: Presentation, { distrusted, trust, signatures }: Post): string[] {
  const signers = [...new Set(distrusted)].filter(({ number }) => shown.proof.signatures.some(({ node }) => node === number));
  if (signers.length === 0) return [];
  const others = shown.proof.signatures.filter(({ node }) => !signers.some(({ number }) => number === node));
  const holds = unlessRefused(() => prove({ ...shown, proof: { ...shown.proof, signatures: others } }, trust, signatures));
  return holds ? [] : signers.map(({ name }) => name);
}

function factsOf(record: Proved, shown: Presentation, { trust, now }: Post): Facts {
  const { size, time } = record.vouched;
  const attributes = attributesOf(record.type, shown.disclosures);
  const issuer = fromUtf8(fromLatin1(record.issuer));
  const agency = issuerOf(record, trust); // the voters may know one that this trust does not know yet
  const validity = validityOf(record.type.name, attributes, now);
  return {
    ...(validity && { validity }),
    record_type: record.type.name,
    attributes,
    issuer,
    issuer_name: agency?.name ?? issuer,
    attestation_number: Number(record.number),
    attested_at: timeText(record.attestedAt),
    head_size: Number(size),
    status: { value: record.status, as_of: timeText(time), age_seconds: time < now ? Number((now - time) / 1000n) : 0 },
    trust_as_of: trust.date ? timeText(trust.date.time) : null,
    not_confirmed: unconfirmedLines(record.type, attributes),
    proves_holder: false,
    ...(agency?.standing === 'former' && record.status !== 'revoked' && { issuer_has_left: true }),
  };
}

/** Why a genuine record with a valid status still is not verified. */
function judgeFacts({ issuer, issuer_has_left: hasLeft, validity, attributes }: Facts, { acceptExpired, visaFor }: Post): Reason {
  if (hasLeft) return 'issuer_has_left';
  const isVisa = [attributes.document_code, attributes.mrz].some((value) => value?.startsWith('V'));
  return reasonOfValidity(validity, acceptExpired) ?? (isVisa && issuer.split('-')[0] !== visaFor ? 'other_destination' : 'accepted');
}

function verdict(reason: Reason, part = ''): Result {
  const [answer, sentence] = VERDICTS[reason];
  return { ok: answer === 'verified', verified: answer === 'verified', answer, reason, sentence, part };
}

function judge(shown: Presentation, post: Post): Result {
  const paper = prove(shown, post.trust, post.signatures);
  const amended = amend(paper, post);
  const record = amended ?? paper;
  const facts = factsOf(record, shown, post);
  const byStatus = judgeStatus(record, post);
  const reason = byStatus === 'accepted' ? judgeFacts(facts, post) : byStatus;
  const names = record.status === 'valid' ? neededDistrusted(shown, post) : [];
  const result = names.length > 0 ? verdict('signer_distrusted', names.join(', ')) : { ...verdict(reason, record.doubt), ...facts };
  return amended ? { ...result, by_snapshot: true } : result;
}

/**
 * The verdict on the text of a QR code or of a presentation file. Any text gets one. Lines that are web addresses do not count.
 * Throws `bad_argument`, and `bad_snapshot` if the segment that has the record's status is missing or damaged.
 */
export function verify(scanned: string, options: VerifyOptions): Result {
  needArgument(typeof scanned === 'string', 'the text must be a string');
  const post = readOptions(options);
  return { ...judgeText(withoutAddresses(readScan(scanned)), post), ...(post.trust.training && { training: true }) };
}

function judgeText(text: string, post: Post): Result {
  const other = otherDocument(withoutMargin(text));
  if (other) return verdict('not_supported', other);
  try {
    return judge(readPresentation(text), post);
  } catch (error) {
    if (error instanceof Malformed) {
      const isCredential = withoutMargin(text).startsWith('{') && text.includes('"symbolon-credential/');
      return { ...verdict('malformed_presentation', error.message), ...(isCredential && { sentence: IS_CREDENTIAL }) };
    }
    if (!(error instanceof Refusal)) throw error;
    return { ...verdict(error.reason, error.part), ...(error.part === SNAPSHOT && { by_snapshot: true }) };
  }
}
