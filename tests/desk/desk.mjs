// What the tests of the pages share: a network, desks, and a browser.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { after } from 'node:test';
import { fileURLToPath } from 'node:url';
import { firstLine, startProcess } from './processes.mjs';

export { checkAccess, longTest, open, rest } from './browser.mjs';

export const samples = fileURLToPath(new URL('../../samples/', import.meta.url));
const programs = process.env.SYMBOLON_BIN;

/** The environment of a program whose wall clock is ahead by the nanoseconds in this file. */
export const withClock = (file) => ({
  LD_PRELOAD: `${join(programs, '../lib/libwall_clock.so')} ${process.env.LD_PRELOAD ?? ''}`,
  SYMBOLON_TEST_WALL_CLOCK: file,
});

const run = (...args) => execFileSync(join(programs, 'symbolon'), args, { encoding: 'utf8', stdio: ['ignore', 'pipe', 'pipe'] });

/** What a registrar has changed is at all nodes when this returns. Without that, other agencies would see it a moment later. */
export function symbolon(...args) {
  const said = run(...args);
  const registrar = args.find((arg) => arg.endsWith('/registrar/client.toml'));
  if (registrar && !args.some((arg) => ['show', 'export', 'certificate'].includes(arg))) {
    const net = join(registrar, '../../..');
    const others = readdirSync(net).filter((agency) => !registrar.startsWith(join(net, agency, '/')));
    const operators = others.map((agency) => join(net, agency, 'operator', 'client.toml'));
    for (const operator of operators.filter(existsSync)) run('status', '0', '--linearizable', '--profile', operator);
  }
  return said;
}

/** [file, text] of all below a folder. A program that runs there may delete or rename a file after it was listed. */
export function textsIn(folder) {
  return readdirSync(folder, { withFileTypes: true }).flatMap((entry) => {
    const path = join(folder, entry.name);
    try {
      return entry.isDirectory() ? textsIn(path) : [[path, readFileSync(path, 'utf8')]];
    } catch (error) {
      if (error.code !== 'ENOENT') throw error;
      return [];
    }
  });
}

function commandOf(pid) {
  try {
    return readFileSync(`/proc/${pid}/cmdline`, 'utf8').split('\0');
  } catch {
    return []; // it has ended meanwhile
  }
}

/** With all its threads, so that its locks and ports are free. */
function hasEnded(pid) {
  try {
    return readdirSync(`/proc/${pid}/task`).length <= 1 && readFileSync(`/proc/${pid}/status`, 'utf8').includes('State:\tZ');
  } catch {
    return true;
  }
}

function isFrozen(pid) {
  const hasStopped = (thread) => /State:\t[TZ]/.test(readFileSync(`/proc/${pid}/task/${thread}/status`, 'utf8'));
  try {
    return readdirSync(`/proc/${pid}/task`).every(hasStopped);
  } catch {
    return hasEnded(pid);
  }
}

const sleepSync = (ms) => Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, ms);

/** Signals the nodes whose configuration is in this folder. After SIGKILL or SIGSTOP, it waits for the effect. */
function killIn(folder, signal = 'SIGKILL') {
  const isNode = (pid) => commandOf(pid).some((word) => word.startsWith(folder + '/') && word.endsWith('/node.toml'));
  const pids = readdirSync('/proc').filter((name) => /^\d+$/.test(name) && isNode(name));
  for (const pid of pids) {
    try {
      process.kill(Number(pid), signal);
    } catch (error) {
      if (error.code !== 'ESRCH') throw error; // Otherwise it has ended since the listing.
    }
  }
  while (signal === 'SIGKILL' && !pids.every(hasEnded)) sleepSync(10);
  while (signal === 'SIGSTOP' && !pids.every(isFrozen)) sleepSync(10);
}

/** Writes the training network's plan with only these agencies, and returns its file. */
function planOf(agencies, folder, edit) {
  symbolon('network', 'init', '--out', folder);
  const plan = join(folder, 'network.toml');
  const [head, ...members] = readFileSync(plan, 'utf8').split(/^(?=\[\[agency]])/m);
  writeFileSync(plan, edit(head + members.filter((text) => agencies.some((id) => text.includes(`"${id}"`))).join('')));
  return plan;
}

/** These agencies of the training network, or all five. Runs until the tests of the file are over. */
export const startNetwork = (...agencies) => startEditedNetwork(agencies, (plan) => plan);

/** The same, after `edit` has changed the text of the plan. */
export function startEditedNetwork(agencies, edit) {
  const folder = mkdtempSync(join(tmpdir(), 'symbolon-desk-'));
  const net = join(folder, 'net');
  symbolon('network', 'init', '--out', net, ...(agencies.length > 0 ? ['--config', planOf(agencies, join(folder, 'plan'), edit)] : []));
  after(() => killIn(net));
  // Desks write into the folder until later hooks have ended them.
  process.once('exit', () => rmSync(folder, { recursive: true }));
  symbolon('network', 'up', net);
  return {
    folder,
    net,
    profile: (agency, role) => join(net, agency, role, 'client.toml'),
    /** Ends the agency's node at once, or sends it another signal. */
    kill: (agency, signal) => killIn(join(net, agency), signal),
    publish(agency, sample) {
      const table = join(samples, sample);
      symbolon('publish', table + '.csv', '--mapping', table + '.mapping.toml', '--profile', this.profile(agency, 'registrar'));
    },
  };
}

export async function startDesk(profile, env = {}, ...more) {
  const desk = startProcess(join(programs, 'symbolon'), ['--json', 'desk', '--no-browser', '--profile', profile, ...more], {
    stdio: ['ignore', 'pipe', 'pipe'],
    env: { ...process.env, ...env },
  });
  desk.stderr.on('data', (text) => process.stderr.write(text));
  const { ok, address, error } = JSON.parse(await firstLine(createInterface(desk.stdout)));
  assert(ok, error?.message);
  return { address, process: desk };
}
