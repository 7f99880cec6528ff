// Child processes that end with their test.
import { spawn } from 'node:child_process';
import { after } from 'node:test';

/**
 * Like `spawn`. The child is stopped and awaited after the test that has started it, or else after the file's last test.
 * Its `ended` resolves with the exit code, and its `stop(signal)` ends it early.
 */
export function startProcess(program, args, options) {
  const child = spawn(program, args, options);
  child.ended = new Promise((resolve) => child.once('close', resolve));
  child.stop = (signal) => (child.kill(signal), child.ended);
  after(() => child.stop());
  return child;
}

/** The first line from a readline interface. Rejects if the output ends without one. */
export const firstLine = (lines) =>
  new Promise((resolve, reject) => lines.once('line', resolve).once('close', () => reject(new Error('the program has printed nothing'))));
