import { Malformed } from './bytes.js';
import { Refusal } from './verdicts.js';

export type ErrorCode = 'bad_trust' | 'other_network' | 'bad_snapshot' | 'bad_holding' | 'bad_argument';

/** The only error that this package throws. It says nothing about a paper: a bad paper gets a verdict. */
export class SymbolonError extends Error {
  override readonly name = 'SymbolonError';

  constructor(
    readonly code: ErrorCode,
    message: string,
  ) {
    super(message);
  }
}

export function needArgument(condition: unknown, otherwise: string): asserts condition {
  if (!condition) throw new SymbolonError('bad_argument', otherwise);
}

/** Runs `read`, and blames its input, `what`, for what it refuses. */
export function withErrorCode<T>(code: ErrorCode, what: string, read: () => T): T {
  try {
    return read();
  } catch (error) {
    if (!(error instanceof Malformed || error instanceof Refusal)) throw error;
    throw new SymbolonError(code, `${what}: ${error.message}`);
  }
}
