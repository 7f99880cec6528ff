// documents_test.mjs FOLDER-OF-PROGRAMS: programs of others read the documents of two offices. They know nothing of us but
// the trust list. They refuse 1,000 altered documents, and so do we.
import assert from 'node:assert/strict';
import { execFileSync, spawn } from 'node:child_process';
import * as crypto from 'node:crypto';
import { once } from 'node:events';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { fileURLToPath } from 'node:url';

const here = fileURLToPath(new URL('.', import.meta.url));
const installed = statSync(join(here, 'node_modules/.package-lock.json'), { throwIfNoEntry: false });
if (!installed || installed.mtimeMs < statSync(join(here, 'package-lock.json')).mtimeMs) {
  execFileSync('npm', ['ci', '--ignore-scripts', '--no-audit', '--no-fund'], { cwd: here, stdio: 'inherit' });
}
const { SdJwtVcInstance } = await import('@sd-jwt/sd-jwt-vc');
const { decodeStatusListJwt } = await import('@owf/token-status-list');
const { canonicalize } = await import('json-canonicalize');
const zxing = await import('zxing-wasm/reader');
// Else it asks a server for this file.
const wasmBinary = readFileSync(join(here, 'node_modules/zxing-wasm/dist/reader/zxing_reader.wasm')).buffer;
zxing.prepareZXingModule({ overrides: { wasmBinary } });

const programs = process.argv[2];
const folder = mkdtempSync(join(tmpdir(), 'documents-'));
process.on('exit', () => rmSync(folder, { recursive: true }));
const symbolon = (...args) => execFileSync(join(programs, 'symbolon'), args, { encoding: 'utf8' });

// A key on a token, as a PKCS #11 URI.
function makeToken() {
  process.env.SOFTHSM2_CONF = join(folder, 'softhsm2.conf');
  mkdirSync(join(folder, 'tokens'));
  writeFileSync(process.env.SOFTHSM2_CONF, `directories.tokendir = ${join(folder, 'tokens')}\n`);
  const { privateKey } = crypto.generateKeyPairSync('ec', { namedCurve: 'P-256' });
  writeFileSync(join(folder, 'key.pem'), privateKey.export({ type: 'pkcs8', format: 'pem' }));
  writeFileSync(join(folder, 'pin'), '1234');
  const softhsm = (...args) => execFileSync('softhsm2-util', [...args, '--pin', '1234']);
  softhsm('--init-token', '--free', '--label', 'office', '--so-pin', '5678');
  softhsm('--import', join(folder, 'key.pem'), '--token', 'office', '--label', 'signer', '--id', '01');
  return `pkcs11:token=office;object=signer?pin-source=file:${join(folder, 'pin')}`;
}

const net = join(folder, 'net');
const registrar = (agency) => join(net, agency, 'registrar');
symbolon('network', 'init', '--out', net);
symbolon('signer', 'new', '--profile', join(registrar('THA-DOPA'), 'client.toml'), '--country', 'TH');
symbolon('signer', 'new', '--profile', join(registrar('VNM-XNC'), 'client.toml'), '--country', 'VN',
         '--token', makeToken());
symbolon('signer', 'renew', '--profile', join(registrar('VNM-XNC'), 'client.toml'));

const holder = crypto.generateKeyPairSync('ec', { namedCurve: 'P-256' });
const office = spawn(join(programs, 'document_samples'),
                     [join(net, 'genesis'), registrar('THA-DOPA'), registrar('VNM-XNC'),
                      JSON.stringify(holder.publicKey.export({ format: 'jwk' }))],
                     { stdio: ['pipe', 'pipe', 'inherit'] });
const lines = createInterface({ input: office.stdout })[Symbol.asyncIterator]();
const samples = JSON.parse((await lines.next()).value);
async function ourVerdict(question) {
  office.stdin.write(JSON.stringify(question) + '\n');
  return (await lines.next()).value;
}

// The public key of a signer, if the trust list knows its authority.
function keyOf(der) {
  const certificate = new crypto.X509Certificate(der);
  const authorities = samples.trust_list.issuers.map((i) => new crypto.X509Certificate(Buffer.from(i.certificate, 'base64')));
  assert(authorities.some((authority) => certificate.verify(authority.publicKey)), 'unknown issuer');
  assert(new Date(certificate.validTo) > new Date());
  return certificate.publicKey;
}
const isSigned = (key, data, signature) =>
  crypto.verify('sha256', Buffer.from(data), { key, dsaEncoding: 'ieee-p1363' }, Buffer.from(signature, 'base64url'));
const jwtVerifier = (data, signature) => {
  const header = JSON.parse(Buffer.from(data.split('.')[0], 'base64url'));
  return header.alg === 'ES256' && isSigned(keyOf(Buffer.from(header.x5c[0], 'base64')), data, signature);
};

const signWith = (key) => (data) =>
  crypto.sign('sha256', Buffer.from(data), { key, dsaEncoding: 'ieee-p1363' }).toString('base64url');
const signerFile = (name) => readFileSync(join(registrar('THA-DOPA'), name), 'utf8');

const wallet = new SdJwtVcInstance({
  hasher: (data, algorithm) => crypto.createHash(algorithm.replace('-', '')).update(Buffer.from(data)).digest(),
  verifier: jwtVerifier,
  statusListFetcher: async (uri) => samples.lists[uri],
  kbSignAlg: 'ES256',
  kbSigner: signWith(holder.privateKey),
  kbVerifier: (data, signature, payload) =>
    isSigned(crypto.createPublicKey({ key: payload.cnf.jwk, format: 'jwk' }), data, signature),
  signAlg: 'ES256',
  signer: signWith(signerFile('signer.key')),
  saltGenerator: (length) => crypto.randomBytes(length).toString('base64url'),
});
function readSeal(text) {
  const { data, sig } = JSON.parse(text);
  assert.equal(sig.alg, 'ES256');
  assert(isSigned(keyOf(Buffer.from(sig.cer, 'base64url')), canonicalize(data), sig.sigvl), 'bad signature');
  return data;
}
const theirs = {
  credential: (text) => wallet.verify(text),
  seal: async (text) => readSeal(text),
  list: async (text) => {
    assert(jwtVerifier(text.slice(0, text.lastIndexOf('.')), text.slice(text.lastIndexOf('.') + 1)), 'bad signature');
    return decodeStatusListJwt(text).statusList;
  },
};

// docs/specification/documents.md section 3, in another language.
function positionsOf(secret, list) {
  const number = Buffer.alloc(8);
  number.writeBigUInt64BE(BigInt(list));
  const seed = crypto.createHash('sha256').update('symbolon/positions/v1\0').update(secret).update(number).digest();
  const iv = Buffer.concat([Buffer.alloc(4), Buffer.from('LibsodiumDRG')]);
  const stream = crypto.createCipheriv('chacha20', seed, iv).update(Buffer.alloc(4 * 2 ** 18));
  const positions = Array.from({ length: 2 ** 17 }, (_, i) => i);
  let at = 0;
  for (let i = 2 ** 17; i > 1; --i) {
    let word;
    do {
      word = stream.readUInt32BE(at);
      at += 4;
    } while (word < 2 ** 32 % i);
    [positions[i - 1], positions[word % i]] = [positions[word % i], positions[i - 1]];
  }
  return positions;
}

async function readsWhatWeIssue() {
  const [birth, revoked, suspended, passport] = samples.credentials;
  const { payload } = await wallet.verify(birth);
  assert.equal(payload.family_name_latin, 'JAIDEE');
  assert.deepEqual(payload.place_of_birth, { country: 'THA', locality: 'บ้านดอย' });
  assert.equal((await wallet.verify(passport)).payload.document_number, 'C1234567');
  for (const text of [revoked, suspended]) await assert.rejects(wallet.verify(text), { code: 'STATUS_INVALID' });
  const places = positionsOf(Buffer.alloc(32, 7), 0);
  const list = await theirs.list(Object.values(samples.lists)[0]);
  assert.deepEqual([0, 1, 2].map((record) => list.getStatus(places[record])), [0, 1, 2]);
  assert.equal(payload.status.status_list.idx, places[0]);
  assert.equal(readSeal(samples.seals[3]).msg.pid.n, 'NGUYEN<<THI<MAI<LINH');
}

async function scannersReadASealOnPaper() {
  const paper = join(registrar('THA-DOPA'), 'seal.png');
  execFileSync('rsvg-convert', ['--zoom', '4', '-o', paper, paper.replace('.png', '.svg')]);
  const [code] = await zxing.readBarcodes(new Blob([readFileSync(paper)]), { formats: ['QRCode'] });
  assert.equal(readSeal(code.text).hdr.is, 'THA');
}

async function weReadWhatAWalletShows() {
  const iat = Math.floor(Date.now() / 1000);
  const shown = await wallet.present(samples.credentials[0], { family_name: true, place_of_birth: { country: true } },
                                     { kb: { payload: { iat, aud: 'border', nonce: 'n1' } } });
  const { payload } = await wallet.verify(shown, { keyBindingNonce: 'n1' });
  assert.deepEqual(payload.place_of_birth, { country: 'THA' });
  const question = { form: 'credential', text: shown, audience: 'border' };
  assert.equal(await ourVerdict({ ...question, nonce: 'n1' }), 'ok');
  assert.match(await ourVerdict({ ...question, nonce: 'n2' }), /another occasion/);
}

// With all that the standard allows: hidden elements of lists, digests inside disclosures, decoys.
async function weReadWhatOtherIssuersWrite() {
  const claims = { iss: 'THA-DOPA', vct: 'urn:symbolon:birth:1', nationalities: ['THA', 'MMR'],
                   status: { status_list: { idx: 7, uri: 'https://registry.example/status/0' } },
                   place_of_birth: { country: 'THA', locality: 'Tak' } };
  const frame = { _sd: ['place_of_birth'], _sd_decoy: 3, nationalities: { _sd: [0, 1] },
                  place_of_birth: { _sd: ['country', 'locality'] } };
  const x5c = [new crypto.X509Certificate(signerFile('signer.crt')).raw.toString('base64')];
  const text = await wallet.issue(claims, frame, { header: { x5c } });
  assert.equal(text.split('~').length, 7);
  assert.equal(await ourVerdict({ form: 'credential', text }), 'ok');
}

// One character, everywhere in the text. The last one of a base64url value has spare bits, which Node.js ignores (we do not).
function* alterationsOf(text, count) {
  const alphabet = 'ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_';
  for (let i = 0; i < count; ++i) {
    let at = Math.floor((i * text.length) / count);
    while (/^.([^\w-]|$)/.test(text.slice(at, at + 2))) --at;
    const other = alphabet[(alphabet.indexOf(text[at]) + 1 + (i % 62)) % 64];
    yield text.slice(0, at) + other + text.slice(at + 1);
  }
}

async function everybodyRefusesAlteredOnes() {
  const documents = { credential: [samples.credentials[0], 500], seal: [samples.seals[3], 300],
                      list: [Object.values(samples.lists)[0], 200] };
  let refused = 0;
  for (const [form, [text, count]] of Object.entries(documents)) {
    assert.equal(await ourVerdict({ form, text }), 'ok');
    await theirs[form](text);
    for (const altered of alterationsOf(text, count)) {
      assert.notEqual(altered, text);
      await assert.rejects(theirs[form](altered), `their verifier accepts ${form} ${altered}`);
      assert.notEqual(await ourVerdict({ form, text: altered }), 'ok', `we accept ${form} ${altered}`);
      ++refused;
    }
  }
  assert.equal(refused, 1000);
}

await readsWhatWeIssue();
await scannersReadASealOnPaper();
await weReadWhatAWalletShows();
await weReadWhatOtherIssuersWrite();
await everybodyRefusesAlteredOnes();
office.stdin.end();
assert.deepEqual(await once(office, 'exit'), [0, null]);
console.log('programs of others read our documents, and all refuse 1,000 altered ones');
