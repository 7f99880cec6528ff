// The bytes and texts of a presentation (docs/specification/formats.md sections 10.2 to 10.4). The readers throw Malformed.
import { ascends, concat, label, Malformed, need, Reader, u64, u8 } from './bytes.js';
import { SLOT_COUNT } from './catalogue.js';
import { readSignatures, type Signature } from './head.js';
import { type Disclosed, type Disclosure, encodeValue } from './record.js';
import { isInOtherLayout, OTHER_LAYOUT } from './scan.js';
import { CHUNK_BYTES, STATUSES } from './statuses.js';
import { fromBase45, fromBase64Url, toBase45, toBase64Url } from './text.js';
import type { Status } from './types.js';

const CODE_PREFIX = 'SYMBOLON:';
const LINE_PREFIX = 'symbolon-presentation-v3:';
const MAX_TEXT = 3 << 20;
const [STATEMENT, ATTESTATION_PROOF] = [1, 2];

export type Statement = ReturnType<typeof readStatement>;
export type AttestationProof = ReturnType<typeof readAttestationProof>;

export interface Presentation extends Disclosed {
  proof: Statement | AttestationProof;
}

/** A short statement and its signatures. */
export function readStatement(r: Reader) {
  const start = r.position;
  return {
    is: 'statement' as const,
    number: r.u64(),
    issuer: r.name(),
    recordType: r.u16(),
    version: r.u8(),
    attestedAt: r.u64(),
    status: STATUSES[r.within(r.u8(), 0, 2, 'the status')] as Status,
    votersIndex: r.u64(),
    bytes: r.since(start),
    signatures: readSignatures(r),
  };
}

function readAttestationProof(r: Reader) {
  return {
    is: 'attestation proof' as const,
    number: r.u64(),
    entryHeader: r.vec16(1),
    commitmentPath: r.path(),
    ledgerPath: r.path(),
    chunk: r.bytes(CHUNK_BYTES),
    statusPath: r.path(),
    head: { size: r.u64(), statusCount: r.u64(), votersIndex: r.u64(), registryDigest: r.hash() },
    signatures: readSignatures(r),
  };
}

function readDisclosure(r: Reader): Disclosure {
  const [slot, salt] = [r.within(r.u8(), 0, SLOT_COUNT - 1, 'a slot'), r.hash()];
  const isPresent = r.within(r.u8(), 0, 1, 'a presence') === 1;
  const value = r.vec16();
  r.need(isPresent || value.length === 0, 'an absent value must be empty');
  return { slot, salt, value: isPresent ? value : null };
}

export const withoutMargin = (text: string) => text.replace(/^\ufeff?[ \t\r\n]*/, '');

const isAddress = (line: string) => /^https?:\/\/[!-~]+[ \t\r\n]*$/.test(line);

/** A sheet may have a second code, with the address of a check page. As WithoutWebAddresses in client/profile/check_address.h. */
export function withoutAddresses(scanned: string): string {
  if (scanned.length > MAX_TEXT || !scanned.includes('://')) return scanned;
  const kept = withoutMargin(scanned).replace(/[^\r\n]+[\r\n]?/g, (line) => (isAddress(line) ? '' : line));
  return withoutMargin(kept) ? kept : scanned;
}

function bytesOf(text: string): Uint8Array {
  need(text.length <= MAX_TEXT, 'the text is above 3 MiB');
  const start = withoutMargin(text);
  if (start.startsWith(LINE_PREFIX)) return fromBase64Url(start.slice(LINE_PREFIX.length).replace(/[ \t\r\n]/g, ''), 'the text');
  need(isAddress(start) || !isInOtherLayout(start), OTHER_LAYOUT);
  if (start.startsWith(CODE_PREFIX)) {
    let end = start.length; // a space is a digit of Base45
    while ('\r\n'.includes(start[end - 1])) end--;
    return fromBase45(start.slice(CODE_PREFIX.length, end), 'the text');
  }
  need(!start.startsWith('{'), "this looks like a credential, which is the holder's secret: show a presentation of it");
  need(!start.startsWith('symbolon-presentation-v1:'), 'this is of format 0, and not shown to be forged: its holder needs a new credential');
  need(!isAddress(start), 'this is only a web address: scan the large code of the certificate');
  throw new Malformed(`the text begins with neither ${LINE_PREFIX} nor ${CODE_PREFIX}`);
}

export function readPresentation(text: string): Presentation {
  return Reader.all(bytesOf(text), 'presentation', (r) => {
    r.label('presentation/v3');
    const disclosures = r.list(r.within(r.u8(), 1, SLOT_COUNT, 'the number of disclosures'), readDisclosure);
    r.need(ascends(disclosures, ({ slot }) => [slot]), 'slots must ascend');
    const multiproof = r.path();
    const kind = r.within(r.u8(), STATEMENT, ATTESTATION_PROOF, 'the kind of proof');
    return { disclosures, multiproof, proof: kind === STATEMENT ? readStatement(r) : readAttestationProof(r) };
  });
}

export function writePresentation({ disclosures, multiproof }: Disclosed, statement: Statement, signatures: Signature[]) {
  const list = (items: Uint8Array[]) => concat(u8(items.length), ...items);
  const bytes = concat(
    label('presentation/v3'),
    list(disclosures.map(({ slot, salt, value }) => concat(u8(slot), salt, encodeValue(value)))),
    list(multiproof),
    u8(STATEMENT),
    statement.bytes,
    list(signatures.map(({ node, time, signature }) => concat(u64(node), u64(time), signature))),
  );
  return { code: CODE_PREFIX + toBase45(bytes), line: LINE_PREFIX + toBase64Url(bytes) };
}
