// Whether a record is genuine: steps 2 to 6 of docs/specification/formats.md section 10.4. All throw a Refusal.
import { concat, equal, fromHex, label, Malformed, tag, u32 } from './bytes.js';
import { findRecordType, type RecordType } from './catalogue.js';
import { isSignedBy } from './ed25519.js';
import { BATCH, type Batch, type Entry, followsUnknownRules, readBatch, readEntry } from './entry.js';
import { leafHash, rootOfPath } from './merkle.js';
import type { AttestationProof, Presentation, Statement } from './presentation.js';
import { climb, type Disclosed } from './record.js';
import { findAgency } from './registry.js';
import { CHUNK_NUMBERS, statusIn, statusLeaf } from './statuses.js';
import type { Members, Vouched } from './trust.js';
import type { Status } from './types.js';
import { type Reason, Refusal } from './verdicts.js';

const NEEDS_NEWER_REGISTRY: Reason[] = ['unknown_issuer', 'unknown_key', 'key_not_valid', 'record_type_not_allowed'];

export interface Proved {
  type: RecordType;
  issuer: string;
  number: bigint;
  attestedAt: bigint;
  status: Status;
  /** As of which the status holds. */
  vouched: Vouched;
  /** Why the dates are in doubt. The record is then never verified. */
  doubt?: string;
}

function check(condition: unknown, reason: Reason, part: string): asserts condition {
  if (!condition) throw new Refusal(reason, part);
}

function readOrRefuse<T>(read: () => T, reason: Reason, part: string): T {
  try {
    return read();
  } catch (error) {
    throw error instanceof Malformed ? new Refusal(reason, part) : error;
  }
}

function byStatement(statement: Statement, disclosed: Disclosed, trust: Members, signatures: number): Proved {
  check(statement.signatures.length > 0, 'needs_node', 'statement');
  const type = findRecordType(statement.recordType, statement.version);
  check(type, 'unknown_record_type', 'statement');
  const signed = concat(label('statement/v1'), fromHex(trust.network), climb(type, disclosed).root, statement.bytes);
  const vouched = trust.checkStatement(statement.votersIndex, signed, statement.signatures, signatures);
  const { issuer, number, attestedAt, status } = statement;
  return { type, issuer, number, attestedAt, status, vouched };
}

// Steps 6 and 7 of section 10.1. An agency that may issue less than before has issued good records.
function judgeBatch(batch: Batch, entry: Entry, trust: Members): Reason {
  const issuer = findAgency(trust.registry, batch.issuer);
  if (!issuer) return 'unknown_issuer';
  const key = issuer.batchKeys.find(({ id }) => id === batch.keyId);
  if (!key) return 'unknown_key';
  if (entry.index < key.validFrom || entry.index >= key.validUntil) return 'key_not_valid';
  if (!isSignedBy(key.key, batch.signed, batch.signature)) return 'bad_signature';
  if (batch.count !== entry.count) return 'count_mismatch';
  const { registry } = trust.at(entry.index - 1n);
  const then = findAgency(registry, batch.issuer);
  if (then?.standing !== 'member' || !then.recordTypes.includes(batch.recordType)) return 'record_type_not_allowed';
  if (batch.issueTime % BigInt(registry.policy.granularity) !== 0n) return 'issue_time_not_on_grid';
  return batch.issueTime > entry.time / 1000n ? 'issue_time_in_future' : 'accepted';
}

function checkReceipt(proof: AttestationProof, entry: Entry, batch: Batch, trust: Members, signatures: number): Vouched & { isMisdated: boolean } {
  const statusPart = 'path from the chunk to the status root';
  const perChunk = BigInt(CHUNK_NUMBERS);
  check(proof.number < proof.head.statusCount, 'not_in_head', statusPart);
  const [chunk, chunks] = [proof.number / perChunk, (proof.head.statusCount + perChunk - 1n) / perChunk];
  const statusRoot = rootOfPath(statusLeaf(chunk, proof.chunk), chunk, chunks, proof.statusPath, statusPart);

  check(entry.index > 0n, 'malformed_entry', 'entry header');
  const ledgerPart = 'path from the entry to the ledger root';
  const ledgerRoot = rootOfPath(leafHash(proof.entryHeader), entry.index - 1n, proof.head.size, proof.ledgerPath, ledgerPart);
  const head = trust.checkPaperHead({ ...proof.head, ledgerRoot, statusRoot, signatures: proof.signatures }, signatures);

  // The payload is a batch, so it is none of another kind.
  check(entry.kind === BATCH, 'malformed_entry', 'payload of the entry');
  const reason = judgeBatch(batch, entry, trust);
  const isOutdated = head.hasNewerRegistry && NEEDS_NEWER_REGISTRY.includes(reason);
  check(reason === 'accepted', isOutdated ? 'trust_outdated' : reason, 'signed transaction');
  return head;
}

function byAttestationProof(proof: AttestationProof, disclosed: Disclosed, trust: Members, signatures: number): Proved {
  check(!followsUnknownRules(proof.entryHeader), 'rules_unknown', 'entry header');
  const entry = readOrRefuse(() => readEntry(proof.entryHeader), 'malformed_entry', 'entry header');
  const batch = readOrRefuse(() => readBatch(entry.payload), 'wrong_kind', 'entry of the batch');
  check(batch.network === trust.network, 'wrong_network', 'entry of the batch');
  const type = findRecordType(batch.recordType, batch.version);
  check(type, 'unknown_record_type', 'entry of the batch');
  const commitment = climb(type, disclosed).root;
  const vouched = checkReceipt(proof, entry, batch, trust, signatures);

  const position = proof.number - entry.first;
  check(position >= 0n && position < batch.count, 'not_in_batch', 'attestation number');
  const part = 'path from the commitment to the commitment root';
  const leaf = leafHash(tag('com/v1'), u32(Number(position)), commitment);
  check(equal(rootOfPath(leaf, position, BigInt(batch.count), proof.commitmentPath, part), batch.commitmentRoot), 'not_this_record', part);
  const status = statusIn(proof.chunk, Number(proof.number % BigInt(CHUNK_NUMBERS)));
  check(status !== 'void', 'attestation_void', 'status');
  const doubt = vouched.isMisdated ? 'it is dated later than a newer state of the ledger' : undefined;
  return { type, issuer: batch.issuer, number: proof.number, attestedAt: entry.time, status, vouched, doubt };
}

export function prove({ proof, ...disclosed }: Presentation, trust: Members, signatures: number): Proved {
  return proof.is === 'statement' ? byStatement(proof, disclosed, trust, signatures) : byAttestationProof(proof, disclosed, trust, signatures);
}
