// Writes the files of the frozen set, after a case was added: tests/verifier/run node ../conformance/codes/generator/write.mjs
import { mkdirSync, writeFileSync } from 'node:fs';
import { FILES } from './files.mjs';

for (const [path, content] of FILES) {
  const file = new URL(`../${path}`, import.meta.url);
  mkdirSync(new URL('.', file), { recursive: true });
  writeFileSync(file, content);
}
