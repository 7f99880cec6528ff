// Signed heads (docs/specification/formats.md section 9).
import { concat, fromHex, label, Reader, u64 } from './bytes.js';

export interface Signature {
  node: bigint;
  time: bigint;
  signature: Uint8Array;
}

/** Without the voters digest, which a verifier takes from its trust. */
export interface SignedHead {
  size: bigint;
  ledgerRoot: Uint8Array;
  statusRoot: Uint8Array;
  statusCount: bigint;
  votersIndex: bigint;
  registryDigest: Uint8Array;
  signatures: Signature[];
}

export const readSignatures = (r: Reader): Signature[] => r.list(r.u8(), () => ({ node: r.u64(), time: r.u64(), signature: r.bytes(64) }));

/** Throws Malformed. The result shares no memory with `bytes`. */
export function readSignedHead(bytes: Uint8Array, network: string): SignedHead {
  return Reader.all(new Uint8Array(bytes), 'signed head', (r) => {
    r.label('head/v1');
    r.need(r.key() === network, "is another network's");
    const state = { size: r.u64(), ledgerRoot: r.hash(), statusRoot: r.hash(), statusCount: r.u64(), votersIndex: r.u64() };
    r.hash();
    return { ...state, registryDigest: r.hash(), signatures: readSignatures(r) };
  });
}

export function encodeHead(network: string, head: SignedHead, votersDigest: Uint8Array): Uint8Array {
  const state = [u64(head.size), head.ledgerRoot, head.statusRoot, u64(head.statusCount)];
  return concat(label('head/v1'), fromHex(network), ...state, u64(head.votersIndex), votersDigest, head.registryDigest);
}
