// Several papers of a traveller or a family at the desk: no order of reading turns a red check green.
// With SYMBOLON_PICTURES=DIR it saves screenshots of the question, of red checks and of a visa with another person's passport.
import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { checkAccess, open, rest, samples, startDesk, startNetwork, symbolon } from './desk.mjs';
import { intercept } from './handlers.mjs';
import { checkLayout, WIDTHS } from './layout.mjs';

const QUESTION = 'Same party, or next person?';
const WAITING = 'Genuine: now read the passport';

const network = startNetwork('VNM-XNC', 'THA-DOPA');
const file = (name) => join(network.folder, name);
const office = network.profile('VNM-XNC', 'registrar');
writeFileSync(office, `status_lists = "http://127.0.0.1:9/statuslists"\n${readFileSync(office, 'utf8')}`);
symbolon('signer', 'new', '--country', 'VN', '--profile', office);
symbolon('member', 'lookup-keys', '--profile', office, '--steward', join(network.net, 'VNM-XNC/steward/steward.toml'), '--budget', 'all:travel_document:all:border:100');
network.publish('VNM-XNC', 'travel_documents_vnm');

const rows = readFileSync(join(samples, 'travel_documents_vnm.csv'), 'utf8').split('\n');
const [linh, anh, an] = rows.slice(1, 4).map((row) => row.split(',').slice(0, 2).join('\n') + '\n');

/** Publishes a record, and returns the picture of its certificate. */
function issue(profile, type, number, values) {
  writeFileSync(file(`${number}.json`), JSON.stringify(values));
  symbolon('records', 'add', file(`${number}.json`), '--type', type, '--keep-years', '20', '--yes', '--profile', profile);
  symbolon('records', 'certificate', number, '--out', file(`${number}.png`), '--profile', profile);
  return file(`${number}.png`);
}
const terms = { valid_from: '2026-01-15', expiry_date: '2040-01-14', entries: 'multiple', stay_days: '90', category: 'DL' };
const visaFor = (zone, number) => issue(office, 'visa', number, { visa_number: number, passport_mrz: zone.trim(), ...terms });
const [linhsVisa, anhsVisa, anhsRevokedVisa, ansVisa] = [visaFor(linh, 'EV1'), visaFor(anh, 'EV2'), visaFor(anh, 'EV3'), visaFor(an, 'EV4')];
writeFileSync(file('anh.txt'), anh);
const birth = { registration_number: 'B1', registration_date: '1992-10-20', sex: 'F', family_name: 'Tran', given_name: 'Le Minh Anh', birth_date: '1992-10-02' };
const certificate = issue(network.profile('THA-DOPA', 'registrar'), 'birth', 'B1', birth);
for (const number of ['EV3', 'X9021003']) symbolon('records', 'revoke', number, '--yes', '--profile', office); // An has lost his passport.
const desk = await startDesk(network.profile('VNM-XNC', 'verifier'));

const press = (page, name) => page.getByRole('button', { name, exact: true }).click();
const choose = (page, ...files) => page.setInputFiles('.ask input[type=file]', files);

/** Chooses a file with the button under a result. */
async function add(page, path) {
  const [chooser] = await Promise.all([page.waitForEvent('filechooser'), page.locator('.result ~ .readers').getByText('Choose a picture or PDF').click()]);
  await chooser.setFiles(path);
}

async function scan(page, text) {
  for (const line of text.trim().split('\n')) {
    await page.locator('#code').focus();
    await page.keyboard.insertText(line);
    await page.keyboard.press('Enter');
  }
}

/** Drops the file beside the card. */
async function drop(page, path) {
  await rest(page);
  await page.evaluate((bytes) => {
    const dataTransfer = new globalThis.DataTransfer();
    dataTransfer.items.add(new File([Uint8Array.from(bytes)], 'dropped'));
    document.body.dispatchEvent(new globalThis.DragEvent('drop', { dataTransfer, bubbles: true, cancelable: true }));
  }, [...readFileSync(path)]);
}

async function assertShows(page, colour, banner) {
  const shown = await page.locator('.result').evaluate((card) => ({ classes: [...card.classList], text: card.querySelector('.verdict').innerText }));
  assert.match(shown.text, banner instanceof RegExp ? banner : new RegExp(`^${RegExp.escape(banner)}`));
  assert.equal(shown.classes.includes('verified') ? 'green' : shown.classes.includes('not_verified') ? 'red' : 'amber', colour, shown.text);
}

async function assertNothingIsGreen(page) {
  assert.equal(await page.locator('.check .verified').count(), 0);
  assert.doesNotMatch(await page.locator('.check').innerText(), /\bValid\b|(is|are) valid|checks passed/);
}

async function look(page, view) {
  await checkAccess(page);
  await checkLayout(page);
  for (const width of process.env.SYMBOLON_PICTURES ? WIDTHS : []) {
    await page.setViewportSize({ width, height: 800 });
    await page.screenshot({ path: join(process.env.SYMBOLON_PICTURES, `desk-${view}-${width}.png`), fullPage: true });
  }
}

test('a revoked visa among several papers stays red with each passport, and is named', async () => {
  const page = await open(desk.address);
  await choose(page, certificate, linhsVisa, anhsRevokedVisa);
  for (const [passport, valid] of [[anh, 1], [linh, 2]]) {
    await scan(page, passport);
    await assertShows(page, 'red', new RegExp(`^${valid} of 3 checks passed\\s+eVisa EV3 · LE MINH ANH TRAN\\s+Not valid .* revoked`));
  }
  await look(page, 'red-family');
  // The details of a valid paper give way to the verdict on all as soon as anything is read.
  await page.getByRole('button', { name: 'Details: B1.png' }).click();
  await scan(page, linh);
  await assertShows(page, 'red', '2 of 3 checks passed');
});

test('a repeated or misread passport does not turn a red visa green', async () => {
  const page = await open(desk.address);
  await choose(page, anhsRevokedVisa);
  for (const text of [anh, anh, anh.replace('921002', '921003'), 'something else', anh]) {
    await scan(page, text);
    await assertShows(page, 'red', /^Not valid\s+eVisa/);
    assert.equal(await page.getByRole('alert').count(), text === anh ? 0 : 1);
  }
});

test('another person’s passport asks, however often it is read, and the right one still finds its visa', async () => {
  const page = await open(desk.address);
  await choose(page, anhsVisa);
  for (const text of [linh, linh, 'something else', anh, linh]) {
    await scan(page, text);
    await assertShows(page, 'amber', QUESTION);
    await assertNothingIsGreen(page);
  }
  await press(page, 'Same party');
  await assertShows(page, 'green', '2 of 2 checks passed');
});

test('while the desk asks, the passport of a revoked visa does not go to the next person', async () => {
  const page = await open(desk.address);
  await choose(page, anhsRevokedVisa);
  for (const passport of [linh, anh]) {
    await scan(page, passport);
    await assertShows(page, 'red', /^Same party[^]*Read before: eVisa/);
    await assertNothingIsGreen(page);
  }
  await look(page, 'question');
  await press(page, 'Next person');
  await assertShows(page, 'green', /^Valid\s+Passport/);
  assert.doesNotMatch(await page.locator('.result').innerText(), /X9014002/);
});

test('each passport goes to its own visa, in any order', async () => {
  const page = await open(desk.address);
  for (const passports of [[linh, anh], [anh, linh]]) {
    await choose(page, linhsVisa, anhsVisa);
    await scan(page, passports[0]);
    await assertShows(page, 'amber', /^1 of 2 checks passed[^]*now read the passport/);
    await scan(page, passports[1]);
    await assertShows(page, 'green', '2 of 2 checks passed');
    await press(page, 'Next person');
  }
});

test('the camera and the choice of a file stand under a verdict, a question and a list', async () => {
  const page = await open(desk.address);
  const triesCamera = async () => {
    await press(page, 'Use the camera');
    await page.getByRole('alert').getByText('No camera was found').waitFor();
  };
  await choose(page, anhsVisa);
  await triesCamera();
  await add(page, file('anh.txt'));
  await assertShows(page, 'green', /^Valid\s+eVisa[^]*Only for entry to: Vietnam\s+Visa category: DL/);
  await add(page, linhsVisa);
  await assertShows(page, 'amber', WAITING);
  await add(page, anhsVisa);
  await triesCamera();
  await add(page, file('anh.txt'));
  await press(page, 'Same party');
  await triesCamera();
  await assertShows(page, 'amber', '1 of 2 checks passed');
  await add(page, certificate);
  await assertShows(page, 'amber', QUESTION);
});

test('a visa with another person’s passport names both numbers', async () => {
  const page = await open(desk.address);
  await choose(page, anhsVisa);
  await scan(page, linh);
  await press(page, 'Same party');
  await assertShows(page, 'amber', /^1 of 2 checks passed\s+eVisa EV2[^]*The visa is for passport VNM\sX9014002\.\s+Passport VNM\sX9007001 was read\.$/);
  await look(page, 'other-passport');
  await scan(page, anh);
  assert.doesNotMatch(await page.locator('.result').innerText(), /is for passport|was read/);

  // The row still has the visa's passport when the banner is about a lost one.
  await press(page, 'Next person');
  await choose(page, anhsVisa);
  await scan(page, an);
  await press(page, 'Same party');
  await assertShows(page, 'red', /^0 of 2 checks passed\s+Passport X9021003/);
  assert.match(await page.locator('.answers').innerText(), /eVisa EV2\s+The visa is for passport VNM\sX9014002/);
});

test('a revoked visa is named without its terms, and is told from its replacement', async () => {
  const page = await open(desk.address);
  await choose(page, anhsRevokedVisa, file('anh.txt'));
  await assertShows(page, 'red', /^Not valid\s+eVisa EV3[^]*Do not accept the visa\./);
  assert.doesNotMatch(await page.locator('.verdict').innerText(), /Only for entry|category|this paper/);
  assert.match(await page.locator('.attributes').innerText(), /Visa category\s+DL/);
  await look(page, 'revoked-visa');
  await add(page, anhsVisa);
  await assertShows(page, 'red', /^1 of 2 checks passed\s+eVisa EV3/);
  assert.match(await page.locator('.answers').innerText(), /Not valid[^]*eVisa EV3\s+Passport X9014002[^]*Valid[^]*eVisa EV2\s+Passport X9014002/);
  await look(page, 'replaced-visa');
  await press(page, 'Next person');
  await choose(page, anhsVisa);
  await scan(page, anh);
  await assertShows(page, 'green', /^Valid\s+eVisa/);
});

test('a lost passport is red beside its visa, whichever comes first', async () => {
  const page = await open(desk.address);
  await choose(page, ansVisa);
  await scan(page, an);
  await assertShows(page, 'red', /^The passport is revoked[^]*The visa is valid/);
  assert.doesNotMatch(await page.locator('.verdict').innerText(), /Only for entry|category/);
  await press(page, 'Next person');
  await scan(page, an);
  await drop(page, ansVisa);
  await assertShows(page, 'red', /^The passport is revoked[^]*The visa is valid/);
});

test('the next traveller’s lost passport is red, and is not compared with the last certificate', async () => {
  const page = await open(desk.address);
  await choose(page, certificate);
  await press(page, 'Compare with a passport');
  await scan(page, anh);
  await assertShows(page, 'green', /^Valid\s+Birth certificate[^]*valid record of the passport/);
  await scan(page, an);
  await assertShows(page, 'red', /^Revoked\s+Passport/);
  await page.getByRole('status').getByText('This is a new check').waitFor();

  // The desk asks if the certificate still waits, and shows the red at once.
  await press(page, 'Next person');
  await choose(page, certificate);
  await press(page, 'Compare with a passport');
  await scan(page, an);
  await assertShows(page, 'red', /^Same party[^]*Just read: Passport X9021003 · VAN AN NGUYEN[^]*revoked/);
  await press(page, 'Next person');
  await assertShows(page, 'red', /^Revoked\s+Passport/);
});

test('a PDF that is dropped beside the card replaces the last green', async () => {
  symbolon('records', 'certificate', 'EV4', '--out', file('visa.pdf'), '--profile', office);
  const page = await open(desk.address);
  await choose(page, certificate);
  await assertShows(page, 'green', 'Valid');
  await drop(page, file('visa.pdf'));
  await assertShows(page, 'amber', WAITING);
});

test('an unfinished zone hides the last green, and ends with another verdict or the next person', async () => {
  const page = await open(desk.address);
  const unfinished = page.getByText('Line 1 was read');
  await choose(page, certificate);
  await scan(page, linh.split('\n')[0]);
  assert.equal(await unfinished.count(), 1);
  assert.equal(await page.locator('.result').count(), 0);
  await choose(page, anhsRevokedVisa);
  assert.equal(await unfinished.count(), 0);
  await scan(page, linh.split('\n')[0]);
  assert.equal(await unfinished.count(), 1);
  await press(page, 'Next person');
  assert.equal(await unfinished.count(), 0);
});

const isCheck = (route) => route.request().postDataJSON().operation === 'verify party';

test('a failed call leaves no green, and loses no paper', async () => {
  const page = await open(desk.address);
  let isBroken = false;
  await intercept(page, '**/api/call', (route) => (isBroken && isCheck(route) ? route.abort() : route.fallback()));
  for (const goOn of [() => scan(page, anh), () => press(page, 'Check again')]) {
    await choose(page, certificate);
    await assertShows(page, 'green', 'Valid');
    isBroken = true;
    await drop(page, anhsRevokedVisa);
    await assertShows(page, 'amber', 'Cannot be checked here');
    await assertNothingIsGreen(page);
    isBroken = false;
    await goOn();
    await assertShows(page, 'red', /^Not valid\s+eVisa/);
    await press(page, 'Next person');
  }
});

test('a passport that is read before its visa’s answer has come still pairs', async () => {
  const page = await open(desk.address);
  const [asked, mayAnswer] = [Promise.withResolvers(), Promise.withResolvers()];
  await intercept(page, '**/api/call', async (route) => {
    if (isCheck(route)) await (asked.resolve(), mayAnswer.promise);
    await route.fallback();
  });
  await choose(page, anhsRevokedVisa);
  await asked.promise;
  // The test's keyboard would wait for the page to rest.
  await page.evaluate((lines) => {
    const field = document.querySelector('#code');
    for (const value of lines) Object.assign(field, { value }).form.requestSubmit();
  }, anh.trim().split('\n'));
  mayAnswer.resolve();
  await assertShows(page, 'red', /^Not valid\s+eVisa/);
  assert.match(await page.locator('.comparison').innerText(), /X9014002\s+X9014002/);
});

test('a passport costs one query, however many checks it is in', async () => {
  const left = () => {
    writeFileSync(file('zone.txt'), linh);
    return JSON.parse(symbolon('--json', 'verify', file('zone.txt'), '--profile', network.profile('VNM-XNC', 'verifier'))).passport.left_today;
  };
  const [first, second] = [left(), left()];
  const page = await open(desk.address);
  await choose(page, anhsRevokedVisa);
  await scan(page, linh);
  await press(page, 'Next person');
  await scan(page, linh);
  await drop(page, linhsVisa);
  await assertShows(page, 'green', /^Valid\s+eVisa/);
  assert(first > second);
  assert.equal(second - left(), 2 * (first - second));
});
