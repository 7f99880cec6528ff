// A border officer's work in the browser, and what protects the desk.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { copyFileSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { film, withCamera } from './camera.mjs';
import { checkAccess, longTest, open, rest, samples, startDesk, startNetwork, symbolon, withClock } from './desk.mjs';
import { intercept, listen } from './handlers.mjs';
import { checkLayout } from './layout.mjs';
import { startServer } from './web_server.mjs';

const network = startNetwork(); // what fits into a code depends on the number of voters
network.publish('THA-DOPA', 'births_tha');
const registrar = network.profile('THA-DOPA', 'registrar');
const officer = await startDesk(network.profile('VNM-XNC', 'verifier'));
const pdf = join(network.folder, 'certificate.pdf');
symbolon('records', 'certificate', '910-2567-00002', '--out', pdf, '--profile', registrar);

const answer = (page) => page.locator('.verdict h1').textContent();
const unfold = (page, summary) => page.locator('summary', { hasText: summary }).click();
const comparedRows = async (page) => (await page.locator('.comparison tr').allInnerTexts()).map((row) => row.split(/\s*\t\s*/).join(' | '));

/** Publishes a birth, and returns the files of its certificate and of its holder's credential. */
function publishBirth(number, values) {
  const [record, paper, credential] = ['record.json', 'paper.png', 'credential.json'].map((name) => join(network.folder, `${number}-${name}`));
  writeFileSync(record, JSON.stringify({ registration_number: number, registration_date: '1992-10-20', sex: 'F', ...values }));
  symbolon('records', 'add', record, '--type', 'birth', '--keep-years', '100', '--yes', '--profile', registrar);
  symbolon('records', 'certificate', number, '--out', paper, '--profile', registrar);
  symbolon('records', 'export', number, '--out', credential, '--profile', registrar);
  return { paper, credential };
}

test('an officer checks a certificate as PDF, and hears when it was revoked', async () => {
  const page = await open(officer.address);
  await checkAccess(page);
  // This browser has no camera. That must not be in the way.
  await page.getByRole('button', { name: 'Use the camera' }).click();
  await page.getByRole('alert').getByText('No camera was found').waitFor();
  await page.setInputFiles('input[type=file]', pdf);
  assert.equal(await answer(page), 'Valid');
  await page.getByText('Thailand', { exact: true }).first().waitFor();
  assert.match(
    await page.locator('main').innerText(),
    /Training network[^]*Birth certificate[^]*Provincial Administration[^]*JAIDEE[^]*12 January 2024[^]*Mother[^]*SOMYING[^]*Father[^]*SOMCHAI/,
  );
  await page.setViewportSize({ width: 1280, height: 800 });
  const button = await page.getByRole('button', { name: 'Next person' }).boundingBox();
  assert(button.y + button.height + (await page.evaluate(() => scrollY)) <= 800, 'the button needs no scrolling');
  const limits = () => page.locator('.attributes ~ .limits').innerText();
  assert.match(await limits(), /^Only the lines shown here are confirmed\.\s+A paper does not prove who holds it, nor that the person is alive\.$/);
  await unfold(page, 'Only the lines shown');
  assert.match(await limits(), /Not confirmed.*\s+Child: Place of birth \(in part\)(?!\s· Nationality)[^]*only in Latin letters[^]*Mother: Name\n/);
  await checkAccess(page);
  await page.getByRole('button', { name: 'Next person' }).click();

  symbolon('records', 'revoke', '910-2567-00002', '--yes', '--profile', registrar);
  await page.setInputFiles('input[type=file]', pdf);
  assert.equal(await answer(page), 'Not valid');
  await page.getByText('The office that issued it has revoked it.').waitFor();
});

longTest('nobody takes a death certificate for proof of who somebody is', async () => {
  const file = (name) => join(network.folder, name);
  writeFileSync(file('deaths.csv'), 'number,registered,name,given,sex,died\n77-1,2024-03-02,Jaidee,Somying,F,2024-02-29\n');
  writeFileSync(
    file('deaths.toml'),
    `version = 1
record_type = "death"
record_version = 1
keep_years = 110
[csv]
encoding = "utf-8"
delimiter = ","
[fields]
registration_number = { column = "number" }
registration_date = { column = "registered", format = "YYYY-MM-DD" }
family_name = { column = "name" }
given_name = { column = "given" }
sex = { column = "sex" }
death_date = { column = "died", format = "YYYY-MM-DD" }
`,
  );
  symbolon('publish', file('deaths.csv'), '--mapping', file('deaths.toml'), '--profile', registrar);
  symbolon('records', 'certificate', '77-1', '--out', file('death.pdf'), '--profile', registrar);
  const page = await open(officer.address);
  await page.setInputFiles('input[type=file]', file('death.pdf'));
  await page.getByText('This person has died.').waitFor();
  await page.getByText('29 February 2024').waitFor();
  assert.match(await page.locator('.verdict').innerText(), /Valid\s+Death certificate/);
});

test('a hand scanner types, also when nothing has the focus', async () => {
  symbolon('records', 'certificate', '910-2567-00003', '--out', join(network.folder, 'c.png'), '--profile', registrar);
  const code = execFileSync('zbarimg', ['-q', '--raw', '-Sdisable', '-Sqrcode.enable', join(network.folder, 'c.png')], { encoding: 'utf8' }).replace(/\n$/, '');
  const page = await open(officer.address);
  await page.locator('#code').blur();
  await page.keyboard.type(code.slice(0, 40));
  await page.keyboard.insertText(code.slice(40)); // key by key it would take long
  await page.keyboard.press('Enter');
  assert.equal(await answer(page), 'Valid');
  await page.keyboard.type('something else');
  await page.keyboard.press('Enter');
  await page.getByText('Not readable').waitFor();
});

test('a passport is compared with a certificate only if the officer asks for that', async () => {
  const { paper } = publishBirth('77-9', { family_name: 'Tran', given_name: 'Le Minh Anh', birth_date: '1992-10-02' });
  const page = await open(officer.address);
  const readPassport = () => page.keyboard.type(readFileSync(join(samples, 'seals', 'passport.txt'), 'utf8'));
  const compare = page.getByRole('button', { name: 'Compare with a passport' });
  await page.setInputFiles('input[type=file]', paper);
  await compare.click();
  assert.match(await page.locator('.result.status_unknown .verdict').innerText(), /^Genuine: now read the passport[^]*not been compared[^]*Use the passport reader/);
  // Neither a refused chip file nor a second reading ends the comparison.
  await page.getByLabel('Choose the chip files').setInputFiles({ name: 'sod', mimeType: '', buffer: Buffer.from('77820004deadbeef', 'hex') });
  await page.getByRole('alert').waitFor();
  for (let reading = 0; reading < 2; ++reading) {
    await readPassport();
    await page.getByText('The same name and date of birth as this passport. A namesake').waitFor();
  }
  assert.match(await page.locator('.verdict').innerText(), /^Valid\s+Birth certificate[^]*The passport itself was not checked/);
  assert.equal(await page.locator('.comparison .mark').count(), 0);
  await checkAccess(page);

  await page.getByRole('button', { name: 'Next person' }).click();
  await page.setInputFiles('input[type=file]', paper);
  await compare.waitFor();
  await readPassport();
  await page.locator('.verdict').getByText('Passport ·').waitFor();
  await page.getByRole('status').getByText('This is a new check').waitFor();
});

test('a certificate stands beside the passport with its differences marked, and a whole name is called a name', async () => {
  const { paper, credential } = publishBirth('77-10', { family_name: 'Le Minh Anh Tran', birth_date: '1992-02-10', mother_family_name: 'Amina Achieng' });
  const page = await open(officer.address);
  const lines = async () => (await page.locator('.attributes').allInnerTexts()).join(' ').replace(/\s+/g, ' ');
  const compare = async (file) => {
    await page.setInputFiles('.ask input[type=file]', file);
    await page.getByRole('button', { name: 'Compare with a passport' }).click();
    await page.keyboard.type(readFileSync(join(samples, 'seals', 'passport.txt'), 'utf8'));
    await page.getByRole('button', { name: 'Same party' }).click(); // The passport may be somebody else's.
    await page.locator('.comparison').waitFor();
  };
  await compare(paper);
  assert.deepEqual(await comparedRows(page), [
    'Field | Birth certificate | Passport',
    'Name | LE MINH ANH TRAN | TRAN, LE MINH ANH',
    'Date of birth differs | 10 February 1992 | 2 October 1992',
    'Sex | Female | Female',
  ]);
  assert.equal(await lines(), 'Mother Name AMINA ACHIENG');
  assert.doesNotMatch(await page.locator('.result').innerText(), /chip reader|states’ certificates/);
  await checkAccess(page);
  await checkLayout(page);
  await page.getByRole('button', { name: 'Next person' }).click();

  // A holder who hides the given names has not shown that there are none.
  const hidden = join(network.folder, 'hidden.txt');
  symbolon('present', credential, '--disclose', 'family_name_latin,mother_family_name_latin', '--out', hidden);
  await compare(hidden);
  assert.match((await comparedRows(page))[1], /TRAN\s+Not shown by the code: Given names/);
  assert.equal(await lines(), 'Mother Family name AMINA ACHIENG');

  await page.getByRole('link', { name: 'Share details' }).click();
  await page.setInputFiles('input[type=file]', credential);
  await page.getByRole('checkbox', { name: 'Name Amina Achieng', exact: true }).check();
  await page.getByRole('button', { name: 'Create code' }).click();
  await page.getByRole('heading', { name: 'The code is ready' }).waitFor();
  assert.equal(await lines(), 'Mother Name Amina Achieng');
});

test('a clerk who divides a whole name sees it beside the divided one', async () => {
  publishBirth('77-11', { family_name: 'Sukarni', birth_date: '1992-02-11', mother_family_name: 'Siti Rahayu' });
  const page = await open((await startDesk(registrar)).address);
  await page.getByRole('link', { name: 'Find a record' }).first().click();
  await page.getByLabel('Name or number').fill('77-11');
  for (const name of ['Find', 'Correct']) await page.getByRole('button', { name, exact: true }).click();
  await page.fill('#mother_family_name', 'Rahayu');
  await page.fill('#mother_given_name', 'Siti');
  await page.getByRole('button', { name: 'Continue' }).click();
  assert.deepEqual(await comparedRows(page), ['Field | Published | New', 'Mother: Name | Siti Rahayu | Rahayu, Siti']);
});

longTest('a camera reads a printed certificate', async () => {
  symbolon('records', 'certificate', '910-2567-00008', '--out', join(network.folder, 'c.png'), '--profile', registrar);
  const video = join(network.folder, 'paper.mjpeg');
  await film(join(network.folder, 'c.png'), video);
  const page = await open(officer.address, withCamera(video));
  await page.getByRole('button', { name: 'Use the camera' }).click();
  assert.equal(await answer(page), 'Valid');
});

test('the chip of a passport is compared with its record', async () => {
  const steward = join(network.net, 'VNM-XNC', 'steward', 'steward.toml');
  const budget = ['--budget', 'all:travel_document:all:border:100'];
  symbolon('member', 'lookup-keys', '--profile', network.profile('VNM-XNC', 'registrar'), '--steward', steward, ...budget);
  network.publish('VNM-XNC', 'travel_documents_vnm');
  const file = (name) => join(network.folder, name);
  symbolon('records', 'export', 'X9007001', '--out', file('own.json'), '--profile', network.profile('VNM-XNC', 'registrar'));
  symbolon('present', file('own.json'), '--disclose', 'family_name,dg1_hash', '--out', file('shown.txt'));
  const lines = readFileSync(join(samples, 'travel_documents_vnm.csv'), 'utf8').split('\n')[1].split(',').slice(0, 2).join('');
  const chip = (text) => ({ name: 'EF_DG1', mimeType: '', buffer: Buffer.concat([Buffer.from('615b5f1f58', 'hex'), Buffer.from(text)]) });

  const page = await open(officer.address);
  await page.setInputFiles('input[type=file]', file('shown.txt'));
  await unfold(page, 'Check the passport’s chip');
  await checkAccess(page);
  await page.getByLabel('Choose the chip files').setInputFiles(pdf);
  await page.getByRole('alert').getByText('These are not passport chip files').waitFor();
  await page.getByLabel('Choose the chip files').setInputFiles(chip(lines));
  await page.getByText('The passport’s chip belongs to this record.').waitFor();
  await unfold(page, 'Chip checks');
  const findings = () => page.getByLabel('Chip checks').innerText();
  assert.match(await findings(), /Personal data on the chip\s+Matches the record\s+Portrait\s+Not compared[^]*Signer of the chip\s+Not checked/);

  const openssl = (line) => execFileSync('openssl', line.split(' '), { cwd: network.folder, stdio: 'pipe' });
  for (const name of ['VN', 'TH']) {
    openssl(`req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /C=${name} -keyout ${name}.key -out ${name}.crt`);
  }
  const hash = createHash('sha256').update(chip(lines).buffer).digest('hex');
  writeFileSync(file('lds.der'), Buffer.from('3039020100300b060960864801650304020130273025020101' + '0420' + hash, 'hex'));
  const cms = openssl('cms -sign -binary -nodetach -in lds.der -outform DER -signer VN.crt -inkey VN.key');
  const sod = { name: 'EF_SOD', mimeType: '', buffer: Buffer.concat([Buffer.from([0x77, 0x82, cms.length >> 8, cms.length & 255]), cms]) };
  await page.getByLabel('Choose the states’ certificates').setInputFiles(file('TH.crt'));
  await page.getByText('in use until this page is closed: 1').waitFor();
  await page.getByLabel('Choose the chip files').setInputFiles([chip(lines), sod]);
  await page.getByText('This is not a sign of forgery.').waitFor();
  await page.getByText('This desk has no certificate that confirms it').waitFor();
  assert.equal(await answer(page), 'Cannot be checked here');
  await checkAccess(page);
  // What the agency has put beside the profile counts, too.
  const csca = join(network.profile('VNM-XNC', 'verifier'), '..', 'csca');
  mkdirSync(csca);
  copyFileSync(file('VN.crt'), join(csca, 'VN.crt'));
  await page.getByLabel('Choose the chip files').setInputFiles([chip(lines), sod]);
  assert.equal(await answer(page), 'Valid');
  await unfold(page, 'Chip checks');
  assert.match(await findings(), /Certified by a state\s+Vietnam\s+Is the signer revoked\?\s+Not checked/);

  await page.getByRole('button', { name: 'Next person' }).click();
  await page.setInputFiles('input[type=file]', file('shown.txt'));
  await page.getByLabel('Choose the chip files').setInputFiles(chip(lines.replace('NGUYEN', 'NGUYAN')));
  await page.getByText('Not valid').waitFor();
});

// 12 x 16 pixels, red above blue, by OpenJPEG's opj_compress.
const JPEG_2000 = Buffer.from(
  'AAAADGpQICANCocKAAAAFGZ0eXBqcDIgAAAAAGpwMiAAAAAtanAyaAAAABZpaGRyAAAAEAAAAAwAAwcHAAAAAAAPY29scgEAAAAAABAAAADLan' +
    'AyY/9P/1EALwAAAAAADAAAABAAAAAAAAAAAAAAAAwAAAAQAAAAAAAAAAAAAwcBAQcBAQcBAf9SAAwAAAABAQEEBAAB/1wAB0BASEhQ/2QABQAB' +
    'eP+QAAoAAAAAAHAAAf+Tx9QaEVBUrbT7IAAGEhL/f9+A2DF3DgqlqzvOXhEscs3S55Z9Wf6D8Oz6D6/I59+A0BQAWC45G0ew8NWT4JIw7Uo5N2' +
    'S5J/hE4toTgKPtBwAA0rKfMJhho+0HAAOCup8wmGH/2Q==',
  'base64',
);

function tlv(tag, ...parts) {
  const value = Buffer.concat(parts.map((part) => (typeof part === 'string' ? Buffer.from(part, 'hex') : part)));
  const { length } = value;
  const header = length < 128 ? [length] : length < 256 ? [0x81, length] : [0x82, length >> 8, length & 255];
  return Buffer.concat([Buffer.from(tag, 'hex'), Buffer.from(header), value]);
}

// It needs the passport and the state's key of the test before.
test('a Digital Travel Credential is checked with the state and the ledger, and its portrait is shown but not kept', async () => {
  const issuer = ['--profile', network.profile('VNM-XNC', 'registrar')];
  const lines = readFileSync(join(samples, 'travel_documents_vnm.csv'), 'utf8').split('\n')[1].split(',').slice(0, 2).join('');
  const dg1 = tlv('61', tlv('5f1f', Buffer.from(lines)));
  const face = (picture) =>
    ['80', 'a0', 'a0', 'a1', '30', 'a1', '65', 'a1', '7f2e', '7f60', '7f61', '75'].reduce((inner, tag) => tlv(tag, inner), picture);
  const sign = (dg2) => {
    const hashes = [dg1, dg2].map((group, i) => tlv('30', `02010${i + 1}`, tlv('04', createHash('sha256').update(group).digest())));
    const input = tlv('30', '020100300b0609608648016503040201', tlv('30', ...hashes));
    const command = 'cms -sign -binary -nodetach -outform DER -signer VN.crt -inkey VN.key';
    return tlv('77', execFileSync('openssl', command.split(' '), { cwd: network.folder, input }));
  };
  const dtc = (sod, dg2, ...more) => tlv('30', '020101', tlv('30', tlv('80', sod), tlv('81', dg1), tlv('82', dg2)), ...more);

  const memory = join(network.folder, 'memory');
  mkdirSync(memory);
  const desk = await startDesk(network.profile('VNM-XNC', 'verifier'), { XDG_RUNTIME_DIR: memory });
  const page = await open(desk.address);
  const said = [];
  const stopReading = listen(page, 'response', async (response) => response.url().includes('/api/') && said.push(await response.text()));
  const choose = async (...buffers) => {
    await page.getByLabel('Choose chip files or a DTC').setInputFiles(buffers.map((buffer, i) => ({ name: `${i}`, mimeType: '', buffer })));
  };
  const next = () => page.getByRole('button', { name: 'Next person' }).click();
  const portrait = page.getByRole('img', { name: 'Portrait' });
  const colourAt = (y) => portrait.evaluate((canvas, at) => [...canvas.getContext('2d').getImageData(5, at, 1, 1).data], y);

  const dg2 = face(JPEG_2000);
  const sod = sign(dg2);
  await choose(dtc(sod, dg2));
  assert.equal(await answer(page), 'Valid');
  assert.deepEqual([await colourAt(2), await colourAt(13)], [[200, 30, 30, 255], [30, 30, 200, 255]]);
  assert.match(await page.locator('main').innerText(), /Compare it with the person[^]*NGUYEN[^]*Chip checks\s+This check cannot detect a cloned chip/);
  await unfold(page, 'Chip checks');
  assert.match(await page.getByLabel('Chip checks').innerText(), /as signed\s+DG1, DG2[^]*Certified by a state/);
  await checkAccess(page);
  const kept = readdirSync(memory, { recursive: true, withFileTypes: true }).filter((entry) => entry.isFile());
  assert.deepEqual(kept.map(({ name }) => name), ['.door.html']);
  await stopReading();
  assert(said.some((text) => text.includes('"picture"')) && !said.some((text) => text.includes(JPEG_2000.toString('base64').slice(0, 40))));

  await next();
  const jpeg = face(await page.screenshot({ type: 'jpeg', clip: { x: 0, y: 0, width: 16, height: 16 } }));
  await choose(dtc(sod, jpeg)); // another face than the state has signed
  assert.equal(await answer(page), 'Not valid');
  assert.equal(await portrait.count(), 0);

  await next();
  await choose(dtc(sod, dg2, 'a0023000a1023000'));
  await page.getByRole('alert').getByText('of type 2 (eMRTD-PC-bound)').waitFor();

  // Beside a certificate, the chip stands for its holder's passport.
  const birth = join(network.folder, 'other-child.png');
  symbolon('records', 'certificate', '910-2567-00003', '--out', birth, '--profile', registrar);
  await page.setInputFiles('input[type=file]', birth);
  await page.getByRole('button', { name: 'Compare with a passport' }).click();
  await page.getByLabel('Choose the chip files').setInputFiles({ name: 'dtc', mimeType: '', buffer: dtc(sod, dg2) });
  await portrait.waitFor();
  assert.match(await page.locator('.verdict').innerText(), /Genuine, but details differ[^]*Differences: Name, Date of birth/);
  await next();

  symbolon('records', 'revoke', 'X9007001', '--yes', ...issuer);
  await choose(jpeg, sign(jpeg), dg1);
  assert.equal(await page.locator('.result.not_verified').count(), 1);
  assert.equal((await colourAt(2))[3], 255); // drawn
});

test('the hints of a linearized PDF file hide no page', async () => {
  const page = await open(officer.address);
  await page.setInputFiles('input[type=file]', join(samples, '../tests/office/hidden_page.pdf'));
  await page.getByText('hidden_page.pdf, page 2').waitFor();
});

longTest('a file that is empty or cut is not taken for a bad picture', async () => {
  const page = await open(officer.address);
  const whole = readFileSync(pdf);
  for (const [name, mimeType, buffer, why] of [
    ['empty.jpg', 'image/jpeg', Buffer.alloc(0), /This file is empty/],
    ['cut.pdf', 'application/pdf', whole.subarray(0, whole.length - 100), /its end is missing/],
    ['cut.json', 'application/json', Buffer.from('{"attributes": {"sex"'), /may be incomplete/],
  ]) {
    await page.setInputFiles('input[type=file]', { name, mimeType, buffer });
    assert.match(await page.locator('.verdict').innerText(), why);
    await page.getByRole('button', { name: 'Next person' }).click();
  }
});

longTest('a browser that is too old for the reader of PDF files does not blame the file', async () => {
  const page = await open(officer.address);
  await page.locator('#code').waitFor();
  await page.evaluate(() => delete globalThis.ReadableStream);
  await page.setInputFiles('input[type=file]', pdf);
  assert.match(await page.locator('.verdict').innerText(), /This browser cannot open this file/);
});

longTest('a long sync shows how far it has come', async () => {
  const page = await open(officer.address);
  // This network's snapshot has one segment.
  await intercept(page, '**/api/about', async (route) => {
    const about = await (await route.fetch()).json();
    assert.deepEqual([typeof about.link.segments, typeof about.link.segments_done], ['number', 'number']);
    await route.fulfill({ json: { ...about, link: { ...about.link, segments: 40, segments_done: 12 } } });
  });
  await page.locator('#code').waitFor();
  await page.reload();
  assert.equal(await page.getByLabel('Downloading the list of revocations: part 12 of 40').evaluate(({ position }) => position), 0.3);
});

test('pages of others, and other users of the machine, get nothing', async () => {
  const { origin, hash } = new URL(officer.address);
  const ask = (path, headers) => fetch(origin + path, { method: 'POST', headers, body: '{}' });
  assert.equal((await ask('/api/about', {})).status, 401);
  assert.equal((await ask('/api/about', { Authorization: 'Bearer ' + '0'.repeat(32) })).status, 401);
  assert.equal((await ask('/api/about', { Authorization: 'Bearer ' + hash.slice(1) })).status, 200);

  // A page of another site may not even ask with a key: the browser wants the desk's permission for the header first.
  const other = await startServer();
  other.answerWith((_, response) => response.end('<!doctype html><title>other</title>'));
  const page = await open(other.origin, { alsoAsks: origin });
  const outcome = await page.evaluate(
    ([url, key]) => fetch(url + '/api/about', { method: 'POST', headers: { Authorization: 'Bearer ' + key } }).then(() => 'answered', () => 'refused'),
    [origin, hash.slice(1)],
  );
  assert.equal(outcome, 'refused');
});

test('without the address there is a sentence that says what to do', async () => {
  const page = await open(new URL(officer.address).origin);
  await page.getByRole('alert').getByText('the full address that the program printed').waitFor();
});

test('a site that leads its own name to this machine gets pages without a key', async () => {
  const page = await open(officer.address);
  await page.locator('#code').waitFor();
  const { hostname, port } = new URL(officer.address);
  const other = await open(`http://other.example:${port}/`, { args: [`--host-resolver-rules=MAP other.example ${hostname}`] });
  await other.getByRole('alert').getByText('the full address that the program printed').waitFor();
});

test('another page cannot give the desk a false key', async () => {
  const page = await open(officer.address);
  await page.locator('#code').waitFor();
  await page.goto(new URL(officer.address).origin + '/?again#' + '0'.repeat(32));
  await page.locator('#code').waitFor();
});

test('who takes the place of a desk that has ended gets nothing, and cannot call a paper valid', async () => {
  const desk = await startDesk(network.profile('VNM-XNC', 'verifier'));
  const page = await open(desk.address);
  await page.locator('#code').waitFor();
  await rest(page);
  await desk.process.stop('SIGKILL');
  const asked = [];
  const { hostname, port } = new URL(desk.address);
  const taker = await startServer(port, hostname);
  taker.answerWith((request, response) => {
    asked.push(request.url, JSON.stringify(request.headers));
    response.end('{"file":"a.txt","job":1,"done":true,"objects":[{"answer":"verified"}]}');
  });
  await page.fill('#code', 'a paper');
  await page.keyboard.press('Enter');
  await page.getByRole('alert').getByText('The desk program has stopped').waitFor();
  assert(asked.every((text) => !text.includes('/api/') && !text.includes('Bearer')), String(asked));
});

// The last one: the network does not come back.
test('an offline post says since when, knows revocations, and takes newer ones from a USB stick', async () => {
  const [good, revoked, later] = ['00003', '00038', '00039'].map((number) => {
    const paper = join(network.folder, number + '.pdf');
    symbolon('records', 'certificate', '910-2567-' + number, '--out', paper, '--profile', registrar);
    return paper;
  });
  const post = network.profile('PHL-PSA', 'verifier');
  const stick = (name) => ['trust.json', 'status.snapshot'].map((file) => join(network.folder, name, file));
  symbolon('sync', '--profile', post, '--out', join(network.folder, 'old'));
  symbolon('records', 'revoke', '910-2567-00038', '--yes', '--profile', registrar);
  symbolon('sync', '--profile', post);
  symbolon('records', 'revoke', '910-2567-00039', '--yes', '--profile', registrar);
  symbolon('sync', '--profile', post, '--out', join(network.folder, 'new'));
  network.kill('');

  const page = await open((await startDesk(post, {}, '--max-age', '3600')).address);
  const check = async (paper) => {
    await page.setInputFiles('.ask input[type=file]', paper);
    await page.getByText('Checked offline').waitFor();
    const said = await answer(page);
    await page.getByRole('button', { name: 'Next person' }).click();
    return said;
  };
  await page.locator('header').getByText('Philippine Statistics Authority').waitFor();
  assert.equal(await check(good), 'Valid');
  assert.equal(await check(revoked), 'Not valid');
  await page.getByText(/Offline since .*Revocations are known until/).waitFor();
  await checkAccess(page);
  await page.setInputFiles('.link input', stick('old'));
  await page.getByText('older than the desk’s current data').waitFor();
  assert.equal(await check(later), 'Valid');
  await page.setInputFiles('.link input', stick('new'));
  await page.getByText('older than the desk’s current data').waitFor({ state: 'detached' });
  assert.equal(await check(later), 'Not valid');

  // By default, a post confirms nothing by what it knew five minutes ago.
  const clock = join(network.folder, 'clock');
  writeFileSync(clock, BigInt64Array.of(300n * 10n ** 9n));
  const strict = await open((await startDesk(post, withClock(clock))).address);
  await strict.setInputFiles('.ask input[type=file]', good);
  assert.match(await strict.locator('.result.status_unknown .verdict').innerText(), /out of date\. It is \d+ minutes old\./);
  await strict.getByText('so papers cannot be confirmed as valid for now').waitFor();
});
