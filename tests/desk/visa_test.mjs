// An eVisa from the clerk's form to the passenger list, and another state's visa from its picture.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { checkAccess, open, samples, startDesk, startNetwork, symbolon } from './desk.mjs';
import { serve } from './web_server.mjs';

const network = startNetwork('VNM-XNC', 'THA-DOPA');
const office = network.profile('VNM-XNC', 'registrar');
// Nothing serves this address, so posts get the list from the issuer's node.
writeFileSync(office, `status_lists = "http://127.0.0.1:9/statuslists"\n${readFileSync(office, 'utf8')}`);
symbolon('signer', 'new', '--country', 'VN', '--profile', office);
const [atOffice, atPost] = await Promise.all([startDesk(office), startDesk(network.profile('VNM-XNC', 'verifier'))]);

const sample = (...name) => join(samples, 'seals', ...name);
const press = (page, name) => page.getByRole('button', { name, exact: true }).click();
const go = (page, name) => page.getByRole('link', { name }).first().click();
const sees = (page, name) => page.locator('.verdict').getByText(name, { exact: true }).waitFor();
const choose = (page, file) => page.locator('input[type=file]').first().setInputFiles(file);
const readPassport = (page, name) => page.keyboard.type(readFileSync(sample(name), 'utf8'));

/** All its pixels are black, and the white ones of the picture have become transparent. */
const blackOnTransparent = (png) =>
  execFileSync('bash', ['-c', 'pngtopam "$0" | pamdepth -quiet 255 | pamfunc -multiplier 0 | pnmtopng -alpha <(pngtopam "$0" | pnminvert)', png]);

async function issue(page) {
  await go(page, 'New record');
  await page.selectOption('#record-type', 'eVisa');
  const texts = { passport_mrz: readFileSync(sample('passport-other.txt'), 'utf8'), visa_number: 'EV1001', stay_days: '45', category: 'Du lịch <DL>' };
  for (const [id, text] of Object.entries(texts)) await page.fill(`#${id}`, text);
  await page.selectOption('#entries', 'Two');
  for (const [name, year] of Object.entries({ 'Valid from': '2026', 'Valid until': '2040' })) {
    for (const [part, text] of Object.entries({ Day: '4', Month: '3', Year: year })) await page.getByRole('group', { name }).getByLabel(part).fill(text);
  }
  await press(page, 'Continue');
  await page.getByLabel('Legal retention period').fill('10');
  const [download] = await Promise.all([page.waitForEvent('download'), press(page, 'Register and print the certificate')]);
  return { name: 'visa.pdf', mimeType: 'application/pdf', buffer: readFileSync(await download.path()) };
}

async function checkList(page) {
  await go(page, 'Check a list');
  const rows = 'Family name,Given names,Date of birth,Passport number,Issuing state,Arrival\nSpecimen,Ben,1980-03-04,X9014002,PHL,2039-05-17\n';
  await choose(page, { name: 'flight.csv', mimeType: 'text/csv', buffer: Buffer.from(rows) });
  await page.getByLabel('Check eVisas too?').selectOption('VNM');
  await checkAccess(page);
  await press(page, 'Check the travellers');
  const said = await page.locator('.travellers tbody').innerText();
  await press(page, 'Check others');
  return said;
}

test('an eVisa is valid with its passport alone, until it is revoked', async () => {
  const clerk = await open(atOffice.address);
  const sheet = await issue(clerk);
  const officer = await open(atPost.address);
  await choose(officer, sheet);
  await sees(officer, 'Genuine: now read the passport');
  // Neither a misread passport nor another person's ends the wait, or settles it.
  await officer.keyboard.type(readFileSync(sample('passport-other.txt'), 'utf8').replace('800304', '800305'));
  await officer.getByRole('alert').getByText('a check digit is wrong').waitFor();
  await sees(officer, 'Genuine: now read the passport');
  await checkAccess(officer);
  await readPassport(officer, 'passport.txt');
  await sees(officer, 'Same party, or next person?');
  await press(officer, 'Same party');
  await sees(officer, '0 of 2 checks passed');
  await press(officer, 'Next person');
  await choose(officer, sheet);
  await readPassport(officer, 'passport-other.txt');
  await sees(officer, 'Valid');
  assert.match(await officer.locator('.result').innerText(), /Visa category: Du lịch <DL>[^]*The passport itself was not checked[^]*2 \(not counted here\)[^]*45 days/);
  await checkAccess(officer);
  // This passport has the visa's number, and another date of birth with the right check digits.
  await officer.keyboard.type('P<PHLSPECIMEN<<BEN<<<<<<<<<<<<<<<<<<<<<<<<<<\nX9014002<3PHL9210022M4012313<<<<<<<<<<<<<<06\n');
  await officer.getByRole('button', { name: 'Details' }).first().click();
  await sees(officer, 'Not valid');
  assert.match(await officer.locator('.result').innerText(), /belongs to another document[^]*eVisa\s+Passport[^]*Date of birth differs\s+4 March 1980\s+2 October 1992/);
  await checkAccess(officer);
  assert.match(await checkList(clerk), /The eVisa is valid. Visa category: Du lịch <DL>. Arrival: 17 May 2039/);

  const abroad = await open((await startDesk(network.profile('THA-DOPA', 'verifier'))).address);
  await choose(abroad, sheet);
  await readPassport(abroad, 'passport-other.txt');
  await sees(abroad, 'Genuine, but for another state');
  await checkAccess(abroad);
  await press(abroad, 'Check for entry to: Vietnam');
  await sees(abroad, 'Valid');
  // That destination holds for one party alone.
  await press(abroad, 'Next person');
  await choose(abroad, sheet);
  await readPassport(abroad, 'passport-other.txt');
  await sees(abroad, 'Genuine, but for another state');

  symbolon('site', '--out', join(network.folder, 'site'), '--profile', network.profile('VNM-XNC', 'verifier'));
  const visitor = await open((await serve(join(network.folder, 'site'))).address);
  await choose(visitor, sheet);
  await sees(visitor, 'This is the seal of an eVisa. This page cannot check it.');

  await go(clerk, 'Find a record');
  await clerk.getByLabel('Name or number').fill('X9014002');
  for (const button of ['Find', 'Revoke', 'Revoke this certificate']) await press(clerk, button);
  await clerk.locator('.title .tag', { hasText: 'Revoked' }).waitFor();
  assert.match(await checkList(clerk), /ask the state. The visa was revoked/);
  await go(clerk, 'Check a paper');
  await choose(clerk, sheet);
  await sees(clerk, 'Not valid');
  // The passport that is read next belongs to this visa, and does not turn the page green.
  await readPassport(clerk, 'passport-other.txt');
  await clerk.locator('.result').getByText('Passport').first().waitFor();
  assert.match(await clerk.locator('.result').innerText(), /Not valid[^]*eVisa\s+Passport/);
});

test('another state’s visa is read from its Data Matrix, and is genuine with an unknown status', async () => {
  const page = await open((await startDesk(network.profile('VNM-XNC', 'verifier'))).address);
  await choose(page, sample('visa.png'));
  await sees(page, 'Cannot be checked here');
  await choose(page, readdirSync(sample('trust')).map((name) => sample('trust', name)));
  await sees(page, 'Genuine: now read the passport');
  await readPassport(page, 'passport.txt');
  await page.getByText('cannot tell whether the document has since been revoked.').waitFor();
  await page.locator('.result button').first().click();
  await choose(page, sample('visa-altered.bin'));
  await sees(page, 'Not valid');

  const asText = { name: 'seal.txt', mimeType: 'text/plain', buffer: Buffer.from(readFileSync(sample('visa.bin'), 'latin1')) };
  const named = (name, start) => ({ name, mimeType: '', buffer: Buffer.from(start.padEnd(40, '\0')) });
  for (const [file, words] of [
    [sample('visa-aztec.png'), 'Genuine: now read the passport'],
    [named('photo.heic', '\0\0\0\x18ftypheic'), 'HEIC files cannot be read here.'],
    [asText, 'Genuine: now read the passport'],
    [named('scan.tif', 'II*'), 'TIFF files cannot be read here.'],
    [{ name: 'clear.png', mimeType: 'image/png', buffer: blackOnTransparent(sample('visa-eci.png')) }, 'Genuine: now read the passport'],
  ]) {
    await page.getByRole('button', { name: 'Next person' }).click();
    await choose(page, file);
    await page.getByText(words).first().waitFor();
  }

  // Among several papers, a passport goes to the visa that waits for it.
  await page.getByRole('button', { name: 'Next person' }).click();
  await choose(page, [sample('visa-altered.bin'), sample('visa.bin')]);
  await sees(page, '0 of 2 checks passed');
  await readPassport(page, 'passport.txt');
  assert.deepEqual(await page.locator('.answers strong').allInnerTexts(), ['Not valid', 'Genuine, but perhaps no longer valid']);
});
