import { execFileSync } from 'node:child_process';
import { existsSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

/** What the C++ verifier says in each scene: an `error` about the bundle, or `notes` about the snapshot and the `results`. */
export function askOracle(scenes) {
  // It keeps a copy of each good file, and would wait for a disk each time.
  const folder = mkdtempSync(join(existsSync('/dev/shm') ? '/dev/shm' : tmpdir(), 'symbolon-oracle-'));
  try {
    const posts = scenes.map(({ bundle, snapshot, now, options, texts }, i) => {
      mkdirSync(join(folder, `${i}`));
      writeFileSync(join(folder, `${i}/trust.json`), bundle);
      if (snapshot) writeFileSync(join(folder, `${i}/status.snapshot`), snapshot);
      return JSON.stringify({ bundle: join(folder, `${i}/trust.json`), now, ...options, texts });
    });
    const output = execFileSync(join(process.env.SYMBOLON_BIN, 'verifier-oracle'), { input: posts.join('\n'), maxBuffer: 1 << 30 });
    return output.toString().trimEnd().split('\n').map((line) => JSON.parse(line));
  } finally {
    rmSync(folder, { recursive: true });
  }
}
