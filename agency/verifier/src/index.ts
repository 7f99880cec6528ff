// All calls are synchronous, and use neither the network nor the clock.
export { type ErrorCode, SymbolonError } from './error.js';
export { present, readHolding } from './holder.js';
export { readSnapshot } from './snapshot.js';
export { readTrust } from './trust.js';
export type { Answer, Facts, Holding, Presented, PresentOptions, Result, Snapshot, SnapshotOptions, Status, Time, Trust, UnconfirmedLine, VerifyOptions } from './types.js';
export { verify } from './verify.js';
