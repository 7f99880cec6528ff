// The commands of docs/guides/wallets.md, with the wallet program that it names.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { test } from 'node:test';
import { fileURLToPath } from 'node:url';
import { freePort } from './counters.mjs';
import { startProcess } from './processes.mjs';

const root = fileURLToPath(new URL('../..', import.meta.url));

test('the guide works as it is written', async () => {
  const guide = readFileSync(join(root, 'docs/guides/wallets.md'), 'utf8').replaceAll('8460', await freePort()).replaceAll('8461', await freePort());
  const blocks = (kind) => [...guide.matchAll(new RegExp('```' + kind + '\n([^]*?)```', 'g'))].map(([, text]) => text).join('');
  const cwd = mkdtempSync(join(tmpdir(), 'symbolon-guide-'));
  for (const name of ['samples', 'tests']) symlinkSync(join(root, name), join(cwd, name));
  const env = { ...process.env, PATH: `${process.env.SYMBOLON_BIN}:${process.env.PATH}` };
  const shell = startProcess('bash', ['-ec', `trap 'kill %1; symbolon network down net; wait' EXIT\n${blocks('sh')}`], { cwd, env, stdio: ['ignore', 'pipe', 'inherit'] });
  const wallet = (...args) => execFileSync('tests/desk/run', ['--script', 'wallet.mjs', ...args], { cwd });
  const said = [];
  for await (const line of createInterface(shell.stdout)) {
    if (line.startsWith('Tell these digits')) wallet('receive', 'phone.json', said.at(-1).trim(), line.slice(-6));
    if (line.startsWith('  openid4vp:')) wallet('show', 'phone.json', line.trim());
    said.push(line);
  }
  assert.equal(await shell.ended, 0);
  rmSync(cwd, { recursive: true });
  assert(blocks('text'), 'the guide shows no output');
  const isSaid = (line) => said.some((one) => line.trim().split('…').every((part) => one.includes(part)));
  assert.deepEqual(blocks('text').split('\n').filter((line) => !isSaid(line)), []);
});
