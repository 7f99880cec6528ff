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

// Each verifier words its own errors. The other fields repeat `head_size` for the programs of format 0.
export function comparable(result) {
  if (result instanceof SymbolonError || result.error) return 'error';
  if (result.reason === 'malformed_presentation') delete result.part;
  delete result.checkpoint_size;
  delete result.status?.checkpoint_size;
  delete result.status?.as_of_index;
  return result;
}

export function wholeSnapshot(bytes, trust) {
  const snapshot = readSnapshot(bytes, trust);
  snapshot.checkAll();
  return snapshot;
}
