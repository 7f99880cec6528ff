// The results of the TypeScript verifier, in a form that can be compared with those of the C++ one.
import { readSnapshot, SymbolonError } from '../../agency/verifier/build/index.js';

export function attempt(action) {
  try {
    return action();
  } catch (error) {
    if (error instanceof SymbolonError) return error;
    throw error;
  }
}

// Each verifier words its own errors.
export function comparable(result) {
  if (result instanceof SymbolonError || result.error) return 'error';
  if (['malformed_presentation', 'other_destination'].includes(result.reason)) delete result.part;
  return result;
}

export function wholeSnapshot(bytes, trust) {
  const snapshot = readSnapshot(bytes, trust);
  snapshot.checkAll();
  return snapshot;
}
