// voprf_test.mjs FOLDER-OF-PROGRAMS: the VOPRF of @noble/curves asks our issuer, and answers our desk.
import assert from 'node:assert/strict';
import { execFileSync, spawn } from 'node:child_process';
import { createHash, randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { statSync } from 'node:fs';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { fileURLToPath } from 'node:url';

const here = fileURLToPath(new URL('.', import.meta.url));
const installed = statSync(join(here, 'node_modules/.package-lock.json'), { throwIfNoEntry: false });
if (!installed || installed.mtimeMs < statSync(join(here, 'package-lock.json')).mtimeMs) {
  execFileSync('npm', ['ci', '--ignore-scripts', '--no-audit', '--no-fund'], { cwd: here, stdio: 'inherit' });
}
const { voprf } = (await import('@noble/curves/ed25519.js')).ristretto255_oprf;

const peer = spawn(join(process.argv[2], 'voprf_peer'), { stdio: ['pipe', 'pipe', 'inherit'] });
const lines = createInterface({ input: peer.stdout })[Symbol.asyncIterator]();
async function ask(question) {
  peer.stdin.write(JSON.stringify(question) + '\n');
  return JSON.parse((await lines.next()).value);
}
const hex = (bytes) => Buffer.from(bytes).toString('hex');
const unhex = (text) => Uint8Array.from(Buffer.from(text, 'hex'));

// docs/specification/formats.md section 15, in another language.
const elementsInProof = 3;
function groups(list) {
  return Array.from({ length: Math.ceil(list.length / elementsInProof) },
                    (_, i) => list.slice(i * elementsInProof, (i + 1) * elementsInProof));
}
function keyInfo({ issuer, record_type, profile, epoch }) {
  const numbers = Buffer.alloc(8);
  numbers.writeUInt16BE(record_type, 0);
  numbers.writeUInt16BE(profile, 2);
  numbers.writeUInt32BE(epoch, 4);
  return Buffer.concat([Buffer.from([issuer.length]), Buffer.from(issuer), numbers]);
}
const tag = (output) => createHash('sha256').update('symbolon/lookuptag/v1\0').update(output).digest('hex');

const seed = new Uint8Array(randomBytes(32));
const use = { issuer: 'THA-DOPA', record_type: 1, profile: 2, epoch: 70000 };
const { secretKey, publicKey } = voprf.deriveKeyPair(seed, new Uint8Array(keyInfo(use)));
assert.equal((await ask({ key: hex(seed), ...use })).public_key, hex(publicKey));

const inputs = Array.from({ length: 50 }, (_, i) => new Uint8Array(randomBytes(i * i)));
const tags = inputs.map((input) => tag(voprf.evaluate(secretKey, input)));

async function theirDeskAsksOurIssuer() {
  const blinded = inputs.map((input) => ({ input, ...voprf.blind(input) }));
  const answer = await ask({ evaluate: blinded.map((b) => hex(b.blinded)) });
  const items = blinded.map((b, i) => ({ ...b, evaluated: unhex(answer.elements[i]) }));
  const proofs = answer.proofs.map(unhex);
  assert.deepEqual(groups(items).flatMap((group, i) => voprf.finalizeBatch(group, publicKey, proofs[i])).map(tag), tags);
  assert.throws(() => voprf.finalizeBatch(groups(items)[0], publicKey, proofs[1]));
}

async function ourDeskAsksTheirIssuer() {
  const { elements } = await ask({ blind: inputs.map(hex) });
  const evaluate = (secret) => {
    const answers = groups(elements.map(unhex)).map((group) => voprf.blindEvaluateBatch(secret, publicKey, group));
    return { finalize: hex(publicKey), elements: answers.flatMap((a) => a.evaluated.map(hex)),
             proofs: answers.map((a) => hex(a.proof)) };
  };
  assert.deepEqual((await ask(evaluate(secretKey))).tags, tags);
  assert.match((await ask(evaluate(voprf.generateKeyPair().secretKey))).refused, /another key/);
}

await theirDeskAsksOurIssuer();
await ourDeskAsksTheirIssuer();
peer.stdin.end();
assert.deepEqual(await once(peer, 'exit'), [0, null]);
console.log('another implementation of RFC 9497 finds the same tags, as a desk and as an issuer');
