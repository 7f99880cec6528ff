// A holder shows a part of a certificate, and nothing else gets out.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { checkAccess, longTest, open, startDesk, startNetwork, symbolon } from './desk.mjs';

const network = startNetwork('THA-DOPA', 'PHL-PSA', 'VNM-XNC');
network.publish('PHL-PSA', 'identity_documents_phl');
const registrar = network.profile('PHL-PSA', 'registrar');
const credential = join(network.folder, 'maria.json');
symbolon('records', 'export', '9999-0001-2258-0037', '--out', credential, '--profile', registrar);
const desk = await startDesk(network.profile('THA-DOPA', 'verifier'));

async function openPage(file) {
  const page = await open(desk.address);
  await page.getByRole('link', { name: 'Share details' }).click();
  await checkAccess(page);
  await page.setInputFiles('input[type=file]', file);
  await page.getByRole('heading', { name: 'What may others see?' }).waitFor();
  return page;
}

/** What a verifier learns from the saved picture. */
async function shownBy(page) {
  await page.getByRole('heading', { name: 'The code is ready' }).waitFor();
  const [download] = await Promise.all([page.waitForEvent('download'), page.getByRole('button', { name: 'Save as a picture' }).click()]);
  const picture = join(network.folder, 'code.png');
  await download.saveAs(picture);
  const text = execFileSync('zbarimg', ['-q', '--raw', '-Sdisable', '-Sqrcode.enable', picture], { encoding: 'utf8' }).replace(/\n$/, '');
  writeFileSync(picture + '.txt', text);
  const verify = (...how) => JSON.parse(symbolon('--json', 'verify', picture + '.txt', ...how));
  assert.equal(verify('--offline', '--trust', join(network.net, 'trust.json')).answer, 'verified');
  const { answer, attributes } = verify('--profile', network.profile('VNM-XNC', 'verifier'));
  assert.equal(answer, 'verified');
  return attributes;
}

test('she shows only that she is of age, and then her name alone', async () => {
  const page = await openPage(credential);
  await checkAccess(page);
  await page.getByRole('button', { name: 'Only that I am of age' }).click();
  assert.deepEqual(await shownBy(page), { over_18_at_issue: 'true' });
  await checkAccess(page);

  await page.getByRole('button', { name: 'Show something else' }).click();
  await page.getByRole('checkbox', { name: /Was 18 or older/ }).uncheck();
  await page.getByRole('checkbox', { name: /Given name/ }).check();
  await page.getByRole('button', { name: 'Create code' }).click();
  assert.deepEqual(Object.keys(await shownBy(page)), ['given_name', 'given_name_latin']);
});

longTest('the code of a printed certificate is enough to show less than it does', async () => {
  const paper = join(network.folder, 'paper.pdf');
  symbolon('records', 'certificate', '9999-0001-2258-0037', '--out', paper, '--profile', registrar);
  const page = await openPage(paper);
  await page.getByRole('button', { name: 'Name and date of birth' }).click();
  const { birth_date, nationality } = await shownBy(page);
  assert.equal(birth_date, '1994-09-17');
  assert.equal(nationality, undefined);
});

test('a revoked certificate says so before anybody relies on the code', async () => {
  symbolon('records', 'revoke', '9999-0001-2258-0037', '--yes', '--profile', registrar);
  const page = await openPage(credential);
  await page.getByRole('button', { name: 'Everything' }).click();
  await page.getByRole('alert').getByText('This certificate is revoked').waitFor();
});

test('what is no certificate is refused with a sentence', async () => {
  const page = await open(desk.address + '');
  await page.getByRole('link', { name: 'Share details' }).click();
  await page.setInputFiles('input[type=file]', { name: 'a.txt', mimeType: 'text/plain', buffer: Buffer.from('hello') });
  await page.getByRole('alert').waitFor();
  await checkAccess(page);
});

test("an error of the program is in the page's language, with the English folded away", async () => {
  const page = await open(desk.address);
  const languages = page.locator('optgroup[label="Written by an AI model"] option');
  assert.deepEqual(await languages.allTextContents(), ['Español', 'Français', 'Português', 'العربية', 'বাংলা', 'ไทย']);
  await Promise.all([page.waitForEvent('load'), page.getByLabel('Language').selectOption('es')]);
  await page.getByRole('link', { name: 'Compartir datos' }).click();
  await page.setInputFiles('input[type=file]', { name: 'a.txt', mimeType: 'text/plain', buffer: Buffer.from('hello') });
  assert.match(await page.getByRole('alert').innerText(), /^No se puede usar lo que se escribió o eligió\. Revíselo e inténtelo de nuevo\.\s+Detalles técnicos \(en inglés\)$/);
  await page.getByText('Detalles técnicos (en inglés)').click();
  assert.notEqual(await page.getByRole('alert').locator('[lang=en]').innerText(), '');
});
