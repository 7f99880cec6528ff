// The public check page on a phone, and the commands that write it.
import assert from 'node:assert/strict';
import { execFileSync, spawnSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { copyFileSync, cpSync, mkdirSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { film, withCamera } from './camera.mjs';
import { checkAccess, longTest, open, startDesk, startNetwork, symbolon } from './desk.mjs';
import { listen } from './handlers.mjs';
import { checkLayout } from './layout.mjs';
import { serve } from './web_server.mjs';

const network = startNetwork('THA-DOPA', 'VNM-XNC');
network.publish('THA-DOPA', 'births_tha');
const file = (...names) => join(network.folder, ...names);
const registrar = ['--profile', network.profile('THA-DOPA', 'registrar')];
const verifier = ['--profile', network.profile('VNM-XNC', 'verifier')];
// Each sheet has a second, small code.
writeFileSync(registrar[1], 'check_at = "https://check.example/"\ncheck_at_code = true\n' + readFileSync(registrar[1], 'utf8'));
const desk = await startDesk(verifier[1]);

function print(number, name) {
  symbolon('records', 'certificate', '910-2567-' + number, '--out', file(name), ...registrar);
  return file(name);
}
const revoke = (number) => symbolon('records', 'revoke', '910-2567-' + number, '--yes', ...registrar);
const codeIn = (picture) => /^SYMBOLON:.*/m.exec(execFileSync('zbarimg', ['-q', '--raw', '-Sdisable', '-Sqrcode.enable', picture], { encoding: 'utf8', stdio: 'pipe' }))[0];
const written = (name, text) => (writeFileSync(file(name), text), file(name));

const valid = print('00002', 'valid.png');
const pdf = print('00002', 'valid.pdf');
const revoked = print('00003', 'revoked.png');
const revokedPdf = print('00003', 'revoked.pdf');
revoke('00003');
const credential = file('credential.json');
symbolon('records', 'export', '910-2567-00002', '--out', credential, ...registrar);
const everything = Object.keys(JSON.parse(readFileSync(credential, 'utf8')).attributes).join();
symbolon('present', credential, '--disclose', everything, '--offline', '--out', file('all.txt'));
// The same signatures under another date of birth.
const altered = file('altered.svg');
const forged = written('forged.json', readFileSync(credential, 'utf8').replace('2024-01-12', '2024-01-13'));
symbolon('present', forged, '--disclose', 'family_name_latin,birth_date', '--offline', '--qr', altered, '--out', file('altered.txt'));

const video = file('camera.mjpeg');
const PHONE = { ...withCamera(video), viewport: { width: 390, height: 844 } };

async function publishSite(name, ...options) {
  symbolon('site', '--out', file(name), ...verifier, ...options);
  return serve(file(name));
}

async function visit(server) {
  const page = await open(server.address, PHONE);
  await page.getByText('now also works offline').waitFor();
  return page;
}

/** What the page says, before it goes on to the next paper. */
async function verdictOn(page) {
  await page.locator('.result').waitFor();
  const said = await page.locator('.result').innerText();
  await page.getByRole('button', { name: /Check another|Next person/ }).click();
  return said;
}
async function check(page, paper) {
  await page.setInputFiles('.ask input[type=file]', paper);
  return verdictOn(page);
}
const useCamera = (page) => page.getByRole('button', { name: 'Use the camera' }).click();

/** With its notes. */
function output(...args) {
  const { stdout, stderr } = spawnSync(join(process.env.SYMBOLON_BIN, 'symbolon'), args, { encoding: 'utf8' });
  return stdout + stderr;
}

function refusal(...args) {
  try {
    return assert.fail(symbolon('--json', ...args));
  } catch (error) {
    return JSON.parse(error.stdout).error;
  }
}

test('the camera tells valid, revoked and altered apart, online and offline, and the server learns nothing', async (t) => {
  await film(valid, file('valid.jpg'));
  await film(revoked, file('revoked.jpg'));
  await film(altered, file('altered.jpg'), 'top:200px;left:500px;width:600px;transform:rotate(-4deg)');
  const server = await publishSite('camera');
  const page = await visit(server);
  const scan = async (name) => (copyFileSync(file(name), video), await useCamera(page), verdictOn(page));
  const scanAll = async () => {
    assert.match(
      await scan('valid.jpg'),
      /^Valid\s+Birth certificate[^]*Provincial Administration · Thailand[^]*not revoked as of \d+ \w+ ago[^]*JAIDEE[^]*12 January 2024[^]*Only the lines shown here are confirmed/,
    );
    assert.match(await scan('revoked.jpg'), /^Not valid[^]*has revoked it/);
    const said = await scan('altered.jpg');
    assert.match(said, /^Not valid\s+It was altered/);
    assert.doesNotMatch(said, /JAIDEE/);
  };

  // No request comes after the page has seen a paper, so none has anything of it.
  const before = server.asked.length;
  await scanAll();
  assert.deepEqual(server.asked.slice(before), []);
  const names = server.asked.map(({ name }) => name.replace(/^assets\/\w+-/, ''));
  const own = ['en.json', 'index.html', 'site.js', 'status.snapshot', 'style.css', 'symbolon-worker.js', 'trust.json', 'zxing_reader.wasm'];
  // The PDF reader comes last, when the page can already check a paper.
  assert.deepEqual(names.slice(-2), ['pdf.js', 'pdf.worker.js']);
  assert.deepEqual([...new Set(names.slice(0, -2))].sort(), own);
  const bytes = server.asked.slice(0, -2).filter(({ name }) => name !== 'status.snapshot').reduce((sum, one) => sum + one.bytes, 0);
  t.diagnostic(`a first visit loads ${bytes} bytes`);
  assert(bytes <= 600_000, `${bytes} bytes for ${names}`);

  await server.stop();
  await page.reload();
  await page.getByText('Offline, or the server is not responding').waitFor();
  await scanAll();

  await server.start();
  server.asked.length = 0;
  await page.reload();
  await page.getByText('now also works offline').waitFor();
  assert(server.asked.length > 0);
  for (const { name, method, headers } of server.asked) {
    assert(own.includes(name) && method === 'GET' && !/cookie|JAIDEE|SYMBOLON:/i.test(headers), `${name} ${headers}`);
  }
});

/** A PDF file of tiny empty pages. */
function blankPdf(name, pages) {
  const numbers = Array.from({ length: pages }, (_, i) => i + 3);
  const tree = `/Type/Pages/Count ${pages}/Kids[${numbers.map((number) => `${number} 0 R`).join(' ')}]`;
  const objects = ['/Type/Catalog/Pages 2 0 R', tree, ...numbers.map(() => '/Type/Page/Parent 2 0 R/MediaBox[0 0 9 9]')];
  return written(name, `%PDF-1.4\n${objects.map((body, i) => `${i + 1} 0 obj\n<<${body}>>\nendobj\n`).join('')}trailer\n<</Root 1 0 R>>\n%%EOF\n`);
}
const rowsOn = async (page) => (await page.locator('.answers tbody tr').allInnerTexts()).map((row) => row.replace(/\s+/g, ' ').trim()).join('\n');

test('the desk and the page account for every page of every file, and the worst counts', async () => {
  execFileSync('pdfunite', [pdf, blankPdf('blank.pdf', 1), revokedPdf, file('family.pdf')], { stdio: 'pipe' });
  const huge = written('huge.svg', '<svg xmlns="http://www.w3.org/2000/svg" width="20000" height="20000"/>');
  for (const [address, count] of [[(await publishSite('family')).address, '1 of 4 are valid'], [desk.address, '1 of 4 checks passed']]) {
    const page = await open(address, PHONE);
    await page.setInputFiles('.ask input[type=file]', [file('family.pdf'), huge]);
    await page.locator('.not_verified').getByRole('heading', { name: count }).waitFor();
    assert.match(await rowsOn(page), /^Not valid.*page 3.*\nNot readable.*page 2\nNot readable.*too many pixels.*huge.svg\nValid.*page 1/);
    await checkAccess(page);
    await page.getByRole('button', { name: 'Details: family.pdf, page 1' }).click();
    assert.match(await page.locator('main').innerText(), new RegExp(`${count}[^]*Valid\\s+Birth certificate[^]*JAIDEE`));
    await page.getByRole('button', { name: 'Back to the results' }).click();
    assert.match(await verdictOn(page), new RegExp(`^${count}`));
  }
});

longTest('pages beyond the limit are amber and named', async () => {
  const page = await open(desk.address, PHONE);
  await page.setInputFiles('.ask input[type=file]', [pdf, blankPdf('long.pdf', 203)]);
  await page.locator('.not_checked').getByRole('heading', { name: '1 of 204 checks passed' }).waitFor();
  assert.match(await rowsOn(page), /^Cannot be checked here Only the first 200 .*long.pdf, page 201–203\n/);
});

longTest('the desk and the page pass over the code with the address, and ask for the large one', async () => {
  await film(valid, file('turned.jpg'), 'top:-60px;width:1500px;transform:rotate(182deg)');
  await film(valid, file('small.jpg'), 'bottom:-60px;left:-700px;width:1500px');
  for (const address of [(await publishSite('codes')).address, desk.address]) {
    const page = await open(address, PHONE);
    assert.match(await check(page, file('turned.jpg')), /^Valid/);
    assert.match(await check(page, file('small.jpg')), /only holds the address[^]*Scan the large code/);
    copyFileSync(file('small.jpg'), video);
    await useCamera(page);
    await page.locator('.camera').getByRole('alert').getByText('Scan the large code').waitFor();
    await page.getByRole('button', { name: 'Close' }).click();
    copyFileSync(file('turned.jpg'), video);
    await useCamera(page);
    assert.match(await verdictOn(page), /^Valid/);
  }

  const page = await open(desk.address, PHONE);
  await page.getByRole('button', { name: 'Menu' }).click();
  await page.getByRole('link', { name: 'Check a list' }).click();
  await page.setInputFiles('input[type=file]', [pdf, file('small.jpg')]);
  await page.locator('.answers').waitFor();
  assert.deepEqual(await page.locator('.answers strong').allInnerTexts(), ['Not readable', 'Valid']);
});

longTest('pictures, PDF files and credential files are checked, and what cannot be is not called forged', async () => {
  const server = await publishSite('files');
  const page = await visit(server);
  await checkAccess(page);
  await page.setInputFiles('input[type=file]', valid);
  await checkAccess(page);
  assert.match(await verdictOn(page), /^Valid/);
  assert.match(await check(page, pdf), /^Valid/);
  assert.match(await check(page, credential), /^Valid[^]*Registration office/);
  symbolon('present', credential, '--disclose', 'sex', '--out', file('short.txt'));
  assert.match(await check(page, file('short.txt')), /^Cannot be checked here[^]*not a sign of forgery/);
  assert.match(await check(page, written('words.txt', 'no code')), /^Not readable/);
  for (const [name, bytes, why] of [
    ['cut.pdf', readFileSync(pdf).subarray(0, 2000), 'cannot be opened'],
    ['empty.png', '', 'is empty'],
    ['broken.png', 'no picture', 'cannot be opened'],
  ]) {
    assert.match(await check(page, written(name, bytes)), new RegExp(`^Not readable[^]*${why}`), name);
  }

  // Back leads to the start, and Forward does not show the paper again.
  await page.setInputFiles('input[type=file]', file('all.txt'));
  await page.locator('.result').waitFor();
  await page.goBack();
  await page.locator('.ask').waitFor();
  await page.goForward();
  assert.equal(await page.locator('.result').count(), 0);

  await server.stop();
  await page.reload();
  assert.match(await check(page, pdf), /^Valid/);
  await page.getByLabel('Language').selectOption('ar');
  await page.getByRole('alert').getByText('not on this device yet').waitFor();
});

test('a sync brings a revocation, and older, altered or foreign lists do not take it back', async () => {
  const paper = written('later.txt', codeIn(print('00008', 'later.png')));
  const server = await publishSite('lists');
  cpSync(file('lists'), file('old'), { recursive: true });
  const page = await visit(server);
  assert.match(await check(page, paper), /^Valid/);
  await page.getByRole('link', { name: 'My certificates' }).click();
  await page.setInputFiles('input[type=file]', paper);
  await page.getByRole('button', { name: 'Keep on this device' }).click();
  await page.getByRole('link', { name: 'My certificates' }).click();
  assert.doesNotMatch(await page.locator('.kept').innerText(), /Not valid/);
  revoke('00008');
  symbolon('sync', '--out', file('lists'), ...verifier);
  cpSync(file('lists'), file('new'), { recursive: true });
  const put = (from, name) => copyFileSync(file(from, name), file('lists', name));

  // Between the two writes of a sync, a new visitor gets the state before it.
  put('old', 'status.snapshot');
  assert.match(await check(await visit(server), paper), /^Valid/);
  put('new', 'status.snapshot');
  await page.getByRole('button', { name: 'Update now' }).click();
  assert.match(await page.locator('.kept').innerText(), /Not valid.*has revoked it/);
  await page.getByRole('link', { name: 'Check a paper' }).click();
  assert.match(await check(page, paper), /has revoked it/);

  const isRefused = async (why) => {
    await page.reload();
    await page.getByText(why).waitFor();
    assert.match(await check(page, paper), /has revoked it/);
  };
  put('old', 'status.snapshot');
  await isRefused('older than the one on this device');
  const snapshot = readFileSync(file('new', 'status.snapshot'));
  snapshot[snapshot.length - 9] ^= 0x80;
  writeFileSync(file('lists', 'status.snapshot'), snapshot);
  await isRefused('damaged or altered');
  // The paper's own code still says that it is valid.
  assert.match(await check(await open(server.address, PHONE), paper), /^Cannot be checked here\s+This page has no list/);
  symbolon('network', 'init', '--out', file('other'));
  put('other', 'trust.json');
  await isRefused('from another network');

  const error = refusal('sync', '--out', file('new'), '--from', file('old'));
  assert.equal(error.reason, 'older_state');
  const foreign = refusal('sync', '--out', file('new'), '--profile', file('other', 'VNM-XNC', 'verifier', 'client.toml'));
  assert(foreign.reason === 'other_network' && foreign.message.startsWith(file('new', 'trust.json')), foreign.message);
});

longTest('a phone gives up lists from its future for earlier ones of the same state', async () => {
  const timeOfSync = () => Date.parse(JSON.parse(symbolon('sync', '--out', file('fast'), ...verifier, '--json')).as_of);
  const server = await publishSite('fast');
  const earlier = timeOfSync();
  cpSync(file('fast'), file('earlier'), { recursive: true });
  // Idle voters sign the same state again.
  while (timeOfSync() < earlier + 5000) await new Promise((resolve) => setTimeout(resolve, 1000));
  const page = await visit(server);
  await page.clock.setFixedTime(earlier + 2000 - 120_000);
  await page.reload();
  assert.doesNotMatch(await check(page, valid), /^Valid/);
  for (const name of ['trust.json', 'status.snapshot']) copyFileSync(file('earlier', name), file('fast', name));
  await page.reload();
  assert.match(await check(page, valid), /^Valid/);
});

const segmentsAskedOf = (server) => server.asked.splice(0).filter(({ name }) => name.startsWith('status.snapshot.segments/'));

test('with segments, a phone downloads a segment once and before any paper, and believes no wrong one', async () => {
  const [number, paper] = ['990-2567-00009', file('00009.png')];
  symbolon('records', 'certificate', number, '--out', paper, ...registrar);
  const server = await publishSite('segments', '--segments');
  const folder = file('segments', 'status.snapshot.segments');
  const page = await visit(server);
  const [{ name: first }, ...more] = segmentsAskedOf(server);
  await page.reload();
  assert.match(await check(page, paper), /^Valid/);
  assert.deepEqual([more, segmentsAskedOf(server)], [[], []]);

  symbolon('records', 'revoke', number, '--yes', ...registrar);
  symbolon('sync', '--out', file('segments'), ...verifier);
  const second = readdirSync(folder).find((name) => !name.startsWith('.') && !first.endsWith(name));
  copyFileSync(file('segments', first), join(folder, second));
  const stranger = await open(server.address, PHONE);
  await stranger.getByText('damaged or altered').waitFor();
  assert.match(await check(stranger, paper), /^Cannot be checked here/);

  assert.match(output('sync', '--out', file('segments'), ...verifier), /damaged segments/);
  server.asked.length = 0;
  await page.reload();
  assert.match(await check(page, paper), /has revoked it/);
  assert.equal(segmentsAskedOf(server).length, 1);
  await server.stop();
  await page.reload();
  assert.match(await check(page, paper), /has revoked it/);

  assert.match(refusal('sync', '--no-segments', '--out', file('segments'), ...verifier).message, /is a site/);
  symbolon('site', '--no-segments', '--out', file('segments'), ...verifier);
  assert.deepEqual(readdirSync(file('segments')), ['assets', 'index.html', 'status.snapshot', 'symbolon-worker.js', 'trust.json']);
});

test('a page that fetches segments on demand says what its server learns, and has no verdict without the segment', async () => {
  const server = await publishSite('demand', '--on-demand');
  const page = await open(server.address, PHONE);
  assert.match(await page.locator('.ask').innerText(), /the server learns that you check a paper/);
  assert.deepEqual(segmentsAskedOf(server), []);

  const folder = file('demand', 'status.snapshot.segments');
  const segment = join(folder, readdirSync(folder).find((name) => !name.startsWith('.')));
  const good = readFileSync(segment);
  writeFileSync(segment, Buffer.alloc(16)); // It says that nothing is revoked.
  assert.match(await check(page, revoked), /^Cannot be checked here\s+The part of the list/);
  writeFileSync(segment, good);
  server.asked.length = 0;
  assert.match(await check(page, revoked), /has revoked it/);
  assert.match(await check(page, file('all.txt')), /^Valid/);
  assert.equal(segmentsAskedOf(server).length, 1);
  await server.stop();
  await page.setInputFiles('input[type=file]', pdf);
  await page.getByRole('alert').getByText('the first time you open a PDF').waitFor();
});

test('a newer page replaces the kept one, and an old status is not green', async () => {
  const server = await publishSite('renewed');
  const page = await visit(server);
  assert.match(output('site', '--out', file('renewed'), '--max-age', '0', ...verifier), /seldom or never say "Valid"/);
  const index = readFileSync(file('renewed', 'index.html'), 'utf8');
  const [script] = /assets\/\w+-site\.js/.exec(index);
  const newer = readFileSync(file('renewed', script), 'utf8') + ';globalThis.isNewer = true;';
  const name = `assets/${createHash('sha256').update(newer).digest('hex').slice(0, 12)}-site.js`;
  writeFileSync(file('renewed', name), newer);
  writeFileSync(file('renewed', 'index.html'), index.replaceAll(script, name));
  await page.reload();
  await page.getByText('now also works offline').waitFor();
  await server.stop();
  await page.reload();
  assert(await page.evaluate('globalThis.isNewer'));
  assert.match(await check(page, file('all.txt')), /^Genuine, but perhaps no longer valid[^]*This device’s clock shows/);
});

test('the first PDF is read offline, and an error from a change of language does not stay above its verdict', async () => {
  const server = await publishSite('first-pdf');
  const page = await visit(server);
  await server.stop();
  await page.reload();
  await page.getByLabel('Language').selectOption('ar');
  await page.getByRole('alert').getByText('not on this device yet').waitFor();
  await page.setInputFiles('input[type=file]', pdf);
  await page.locator('.result.verified').waitFor();
  assert.equal(await page.getByRole('alert').count(), 0);
});

test('a holder keeps a certificate only on request, shows a part offline, and removes it', async () => {
  const server = await publishSite('holder');
  const page = await visit(server);
  const kept = page.locator('.kept');
  const openMine = async () => {
    await page.getByRole('link', { name: 'Check a paper' }).click();
    await page.setInputFiles('input[type=file]', credential);
    await page.getByRole('button', { name: 'This is mine' }).click();
    await page.getByRole('heading', { name: 'What may others see?' }).waitFor();
  };
  await openMine();
  await page.reload();
  assert.equal(await kept.count(), 0);
  await openMine();
  await page.getByRole('button', { name: 'Keep on this device' }).click();
  await checkAccess(page);

  await server.stop();
  await page.reload();
  await kept.getByRole('button', { name: 'Share details' }).click();
  await page.getByRole('button', { name: 'Everything' }).click();
  await page.getByText(server.address).waitFor();
  await page.locator('.attributes').first().waitFor();
  await page.pdf({ path: file('part.pdf'), format: 'Letter' });
  const [sheet, ...more] = execFileSync('pdftotext', [file('part.pdf'), '-'], { encoding: 'utf8' }).trim().split('\f');
  assert(/^Training network.*\s+Birth certificate/.test(sheet) && sheet.includes(server.address) && more.length === 0, sheet);
  await page.reload();
  await kept.getByRole('button', { name: 'Share details' }).click();
  await page.getByRole('checkbox', { name: /Date of birth/ }).check();
  await page.getByRole('button', { name: 'Create code' }).click();
  const [download] = await Promise.all([page.waitForEvent('download'), page.getByRole('button', { name: 'Save as a picture' }).click()]);
  await download.saveAs(file('part.png'));
  const part = written('part.txt', codeIn(file('part.png')));
  for (const how of [verifier, ['--offline', '--trust', join(network.net, 'trust.json')]]) {
    const { answer, attributes } = JSON.parse(symbolon('--json', 'verify', part, ...how));
    assert.deepEqual([answer, attributes], ['verified', { birth_date: '2024-01-12' }]);
  }
  assert.match(await check(await open(desk.address, PHONE), file('part.png')), /^Valid/);

  await page.getByRole('button', { name: 'Close' }).click();
  listen(page, 'dialog', (dialog) => dialog.accept());
  await kept.getByRole('button', { name: 'Remove' }).click();
  await kept.waitFor({ state: 'detached' });
  await page.reload();
  assert.equal(await kept.count(), 0);
});

test('"My certificates" offers each certificate of a PDF', async () => {
  execFileSync('pdfunite', [pdf, revokedPdf, file('two.pdf')]);
  const page = await visit(await publishSite('two'));
  await page.getByRole('link', { name: 'My certificates' }).click();
  await page.setInputFiles('input[type=file]', file('two.pdf'));
  const offered = page.getByRole('group', { name: 'two.pdf' });
  await offered.last().getByRole('button', { name: 'Share details' }).click();
  await page.getByRole('alert').getByText('revoked').waitFor();
  await page.getByRole('button', { name: 'Close' }).click();
  await offered.first().waitFor();
  assert.equal(new Set(await offered.locator('.named').allInnerTexts()).size, 2);
  await checkAccess(page);
});

longTest('the page says a record in the words of the desk, and loads one language', async () => {
  const server = await publishSite('words');
  for (const locale of ['ar', 'th']) {
    server.asked.length = 0;
    const said = [];
    for (const address of [server.address, desk.address]) {
      const page = await open(address, { ...PHONE, locale });
      await page.setInputFiles('input[type=file]', file('all.txt'));
      await page.locator('.attributes').first().waitFor();
      said.push(await page.locator('.attributes').allInnerTexts());
      assert.doesNotMatch(await page.locator('main').innerText(), /(?![0-9])\p{Nd}|[A-Z]<[A-Z]/u, 'one kind of digits, and no filler signs');
      await checkLayout(page);
    }
    assert.deepEqual(said[0], said[1]);
    assert.deepEqual(server.asked.flatMap(({ name }) => /-(\w+)\.json$/.exec(name)?.[1] ?? []), [locale]);
  }
});

longTest('without HTTPS the page says what is missing, and still checks a picture', async () => {
  const server = await publishSite('plain');
  const page = await open(server.address.replace('127.0.0.1', 'plain.example'), { args: ['--host-resolver-rules=MAP plain.example 127.0.0.1'] });
  await page.getByText('not on HTTPS').waitFor();
  assert.equal(await page.getByRole('button', { name: 'Use the camera' }).count(), 0);
  assert.match(await check(page, valid), /^Valid/);
});

test('an iPhone is told about the home screen, and an old one that it cannot read codes', async () => {
  const page = await visit(await publishSite('iphone'));
  await page.addInitScript(() => {
    navigator.standalone = false;
    WebAssembly.instantiate = () => Promise.reject(new WebAssembly.CompileError('Refused to create a WebAssembly object'));
  });
  await page.reload();
  await page.setInputFiles('.ask input[type=file]', valid);
  await page.getByText('too old to read codes').waitFor();
  await page.reload();
  await page.setInputFiles('input[type=file]', credential);
  await page.getByRole('button', { name: 'This is mine' }).click();
  await page.getByText('add this page to the Home Screen').waitFor();
  const start = await page.evaluate(async () => {
    const { href } = document.querySelector('link[rel=manifest]');
    return new URL((await (await fetch(href)).json()).start_url, href).href;
  });
  assert.equal(start, new URL('.', page.url()).href);
});

test('the commands name the network and the maximum age, and sync repairs a cut snapshot', () => {
  const options = ['--out', file('told'), ...verifier];
  const { network: id } = JSON.parse(symbolon('--json', 'sync', ...options));
  assert.match(output('site', ...options), new RegExp(`Network id: ${id}\\s+A status that is older than 1d `));
  const snapshot = file('told', 'status.snapshot');
  writeFileSync(snapshot, readFileSync(snapshot).subarray(0, 50));
  const said = output('sync', ...options);
  assert(said.includes(id) && said.includes(`${snapshot} is damaged`) && !said.includes('not known'), said);
  assert.doesNotMatch(output('sync', ...options), /damaged/);
});

test('the folder has only public files that everybody can read', () => {
  const site = file('parent', 'site');
  const umask = process.umask(0o077);
  symbolon('site', '--out', site, ...verifier);
  writeFileSync(join(site, 'assets', '000000000000-site.js'), 'of an earlier version');
  symbolon('site', '--out', site, ...verifier);
  writeFileSync(join(site, 'status.snapshot.tmp.123'), 'of a killed sync');
  symbolon('verify', file('all.txt'), '--offline', '--trust', join(site, 'trust.json'));
  rmSync(join(site, 'status.snapshot'));
  symbolon('sync', '--out', site, ...verifier);
  process.umask(umask);
  assert.deepEqual(readdirSync(site), ['assets', 'index.html', 'status.snapshot', 'symbolon-worker.js', 'trust.json']);
  const page = readFileSync(join(site, 'index.html'), 'utf8');
  const assets = readdirSync(join(site, 'assets')).map((name) => 'assets/' + name);
  assert.deepEqual(assets.filter((name) => !page.includes(name)), []);
  for (const name of ['..', '.', ...readdirSync(site), ...assets]) {
    const stat = statSync(join(site, name));
    assert.equal(stat.mode & 0o777, stat.isDirectory() ? 0o755 : 0o644, name);
  }

  symbolon('sync', '--out', file('post'), ...verifier);
  symbolon('site', '--out', file('post'), ...verifier);
  assert.deepEqual(readdirSync(file('post')), readdirSync(site));

  mkdirSync(file('home'));
  writeFileSync(file('home', 'client.key'), '');
  assert.match(refusal('site', '--out', file('home'), ...verifier).message, /has other files, such as client.key/);
});
