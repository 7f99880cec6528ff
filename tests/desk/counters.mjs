// A Thai office and a post in the Philippines, each with its agency's wallet front.
import { execFileSync } from 'node:child_process';
import { once } from 'node:events';
import { appendFileSync, existsSync, readFileSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:net';
import { dirname, join } from 'node:path';
import { createInterface } from 'node:readline';
import { startEditedNetwork, symbolon, withClock } from './desk.mjs';
import { firstLine, startProcess } from './processes.mjs';

export const [THA, PHL] = ['THA-DOPA', 'PHL-PSA'];
const programs = process.env.SYMBOLON_BIN;

/** The first object that the command prints, with `process`. `end` gives its last one, with `exit`. `stderr` may be "pipe". */
export async function start(args, env = {}, stderr = 'inherit') {
  const child = startProcess(join(programs, 'symbolon'), ['--json', ...args], { stdio: ['ignore', 'pipe', stderr], env: { ...process.env, ...env } });
  const lines = createInterface(child.stdout);
  let last;
  lines.on('line', (line) => (last = JSON.parse(line)));
  const end = child.ended.then((exit) => ({ ...last, exit }));
  return { ...JSON.parse(await firstLine(lines)), process: child, end };
}

export const startFront = (tokens, more = [], env = {}) => start(['wallet-front', '--listen', '127.0.0.1:0', '--token-file', tokens, ...more], env);

export async function freePort() {
  const server = createServer().listen(0, '127.0.0.1');
  await once(server, 'listening');
  const { port } = server.address();
  await once(server.close(), 'close');
  return port;
}

export async function startCounters() {
  const network = startEditedNetwork([THA, PHL, 'VNM-XNC'], (plan) => plan.replace('"marriage"', '"marriage", "identity_document"'));
  const [registrar, verifier] = [network.profile(THA, 'registrar'), network.profile(PHL, 'verifier')];
  const file = (name) => join(network.folder, name);
  const office = (...args) => symbolon(...args, '--profile', registrar);
  const web = `127.0.0.1:${await freePort()}`;
  symbolon('network', 'down', network.net);
  appendFileSync(join(network.net, THA, 'node', 'node.toml'), `\n[http]\nlisten = "${web}"\n`);
  symbolon('network', 'up', network.net);
  writeFileSync(registrar, `status_lists = "http://${web}/statuslists"\n${readFileSync(registrar, 'utf8')}`);
  const fronts = {};
  for (const [agency, profile] of Object.entries({ [THA]: registrar, [PHL]: verifier })) {
    fronts[agency] = await startFront(join(dirname(profile), 'wallet.token'), ['--rate', '1000', '--language', 'en,th']);
    appendFileSync(profile, `\n[wallets]\nfront = "${fronts[agency].url}"\ntoken_file = "wallet.token"\n`);
  }
  network.publish(THA, 'births_tha');
  office('signer', 'new', '--country', 'TH');

  return {
    network,
    registrar,
    verifier,
    fronts,
    file,
    office,
    web: `http://${web}`,
    offer: (record, ...more) => start(['records', 'offer', record, '--profile', registrar, ...more]),
    ask: (attributes, { type = 'birth', profile = verifier, env, more = [] } = {}) => start(['verify', '--wallet', '--type', type, '--ask', attributes, '--profile', profile, ...more], env),

    /** A second profile of the post, with a request certificate. */
    signRequests(key = file('request.key'), certificate = file('request.crt')) {
      const made = ['req', '-x509', '-newkey', 'ec', '-pkeyopt', 'ec_paramgen_curve:P-256', '-nodes', '-subj', '/CN=Post', '-keyout', key, '-out', certificate];
      if (key === file('request.key')) execFileSync('openssl', made, { stdio: 'ignore' });
      const profile = join(dirname(verifier), 'signing.toml');
      writeFileSync(profile, `${readFileSync(verifier, 'utf8')}request_certificate = "${certificate}"\nrequest_key = "${key}"\n`);
      return { profile, certificate };
    },

    /** The environment of programs whose clock is so many seconds ahead (tests/system/nemesis/wall_clock.c). */
    clockAhead(seconds) {
      writeFileSync(file('clock'), BigInt64Array.of(BigInt(seconds) * 10n ** 9n), { flag: existsSync(file('clock')) ? 'r+' : 'w' });
      return withClock(file('clock'));
    },

    /** Publishes the birth of a child with one name and no known father, and returns its number. */
    addMononym() {
      const child = { family_name: 'Sukarno', sex: 'M', birth_date: '2024-02-03', mother_family_name: 'Ida', registration_number: 'M-1', registration_date: '2024-02-05' };
      writeFileSync(file('child.json'), JSON.stringify(child));
      office('records', 'add', file('child.json'), '--type', 'birth', '--keep-years', '100', '--yes');
      return child.registration_number;
    },
  };
}
