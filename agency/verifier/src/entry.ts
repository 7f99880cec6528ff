// Entry headers and signed batches (docs/specification/formats.md sections 5 and 7). The readers throw Malformed.
import { equal, fromLatin1, MAX_U64, Reader } from './bytes.js';

export const [BATCH, DECISION, CONFIGURATION] = [1, 3, 4];

const TAG = fromLatin1('symbolon/ent/v1');
const NEWEST_RULES = 2;
const BYTES_OF_ALL_RULES = 24;
const MAX_HEADER_BYTES = 0xffff;
const MAX_BATCH_COUNT = 4096;

export type Entry = ReturnType<typeof readEntry>;
export type Batch = ReturnType<typeof readBatch>;

export const followsUnknownRules = (header: Uint8Array) =>
  header.length >= BYTES_OF_ALL_RULES && equal(header.subarray(0, TAG.length), TAG) && header[TAG.length] > NEWEST_RULES;

export function readEntry(header: Uint8Array) {
  return Reader.all(header, 'entry header', (r) => {
    r.need(!followsUnknownRules(header), 'follows rules that this program does not know: install a newer version');
    r.need(header.length <= MAX_HEADER_BYTES && equal(r.bytes(TAG.length), TAG), 'is none');
    const entry = { rules: r.u8(), index: r.u64(), term: r.u64(), time: r.u64(), kind: r.u8(), first: r.u64(), count: r.u32() };
    r.need(entry.kind === BATCH ? entry.count >= 1 && entry.count <= MAX_BATCH_COUNT : entry.count === 0, 'bad attestation count');
    r.need(entry.first + BigInt(entry.count) <= MAX_U64, 'bad first attestation number');
    return { ...entry, payload: r.vec16() };
  });
}

export function readBatch(payload: Uint8Array) {
  return Reader.all(payload, 'batch', (r) => {
    r.label('batch/v1');
    const signer = { network: r.key(), issuer: r.name(0), keyId: r.u32(), sequence: r.u64() };
    r.need(signer.keyId > 0 && signer.sequence > 0n, 'key ids and sequences begin with 1');
    return {
      ...signer,
      recordType: r.u16(),
      version: r.u8(),
      count: r.within(r.u32(), 1, MAX_BATCH_COUNT, 'count'),
      commitmentRoot: r.hash(),
      tagRoot: r.hash(),
      issueTime: r.u64(),
      signed: r.since(0),
      signature: r.bytes(64),
    };
  });
}
