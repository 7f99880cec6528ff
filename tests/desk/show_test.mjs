// A holder shows a part of a certificate, and nothing else gets out.
import assert from 'node:assert/strict';
import { execFileSync, spawnSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { checkAccess, longTest, open, startDesk, startNetwork, symbolon } from './desk.mjs';

const network = startNetwork('THA-DOPA', 'PHL-PSA', 'VNM-XNC');
network.publish('PHL-PSA', 'identity_documents_phl');
const registrar = network.profile('PHL-PSA', 'registrar');
const credential = join(network.folder, 'maria.json');
symbolon('records', 'export', '9999-0001-2258-0037', '--out', credential, '--profile', registrar);
const EXPIRY = JSON.parse(readFileSync(credential, 'utf8')).attributes.expiry_date ?? null;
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
async function shownBy(page, reason = 'accepted') {
  await page.getByRole('heading', { name: 'The code is ready' }).waitFor();
  const [download] = await Promise.all([page.waitForEvent('download'), page.getByRole('button', { name: 'Save as a picture' }).click()]);
  const picture = join(network.folder, 'code.png');
  await download.saveAs(picture);
  const text = execFileSync('zbarimg', ['-q', '--raw', '-Sdisable', '-Sqrcode.enable', picture], { encoding: 'utf8' }).replace(/\n$/, '');
  writeFileSync(picture + '.txt', text);
  const verify = (...how) => JSON.parse(spawnSync(join(process.env.SYMBOLON_BIN, 'symbolon'), ['--json', 'verify', picture + '.txt', ...how]).stdout);
  const verdicts = [verify('--offline', '--trust', join(network.net, 'trust.json')), verify('--profile', network.profile('VNM-XNC', 'verifier'))];
  assert.deepEqual(verdicts.map((verdict) => verdict.reason), [reason, reason]);
  return verdicts[1].attributes;
}

test('she shows only that she is of age, and then her name alone', async () => {
  const page = await openPage(credential);
  await checkAccess(page);
  await page.getByRole('button', { name: 'Only that I am of age' }).click();
  assert.deepEqual(await shownBy(page), { over_18_at_issue: 'true', expiry_date: EXPIRY });
  assert.equal(await page.getByRole('alert').count(), 0);
  await checkAccess(page);

  await page.getByRole('button', { name: 'Show something else' }).click();
  await page.getByRole('checkbox', { name: /Was 18 or older/ }).uncheck();
  await page.getByRole('checkbox', { name: /Given name/ }).check();
  await page.getByRole('button', { name: 'Create code' }).click();
  assert.deepEqual(Object.keys(await shownBy(page)), ['given_name', 'given_name_latin', 'expiry_date']);
});

test('she withholds the expiry date, and is told that a check will be amber', async () => {
  const page = await openPage(credential);
  await page.getByRole('checkbox', { name: /Also show when it expires.*amber/ }).uncheck();
  await page.getByRole('button', { name: 'Only that I am of age' }).click();
  assert.deepEqual(await shownBy(page, 'expiry_not_disclosed'), { over_18_at_issue: 'true' });
  await page.getByRole('alert').getByText('does not show when the paper expires').waitFor();
  await page.getByRole('button', { name: 'Show something else' }).click();
  assert.equal(await page.getByRole('checkbox', { name: /Also show when it expires/ }).isChecked(), false);
});

test('of a file with two certificates, she chooses one', async () => {
  const codes = ['sex', 'birth_date'].map((name) => {
    symbolon('present', credential, '--disclose', name, '--out', join(network.folder, name));
    return readFileSync(join(network.folder, name));
  });
  const page = await open(desk.address);
  await page.getByRole('link', { name: 'Share details' }).click();
  await page.setInputFiles('input[type=file]', { name: 'two.txt', mimeType: 'text/plain', buffer: Buffer.concat(codes) });
  await page.getByRole('heading', { name: 'This file has several papers' }).waitFor();
  await checkAccess(page);
  await page.getByRole('button', { name: 'Share details' }).last().click();
  await page.getByRole('button', { name: 'Everything' }).click();
  assert.deepEqual(await shownBy(page), { birth_date: '1994-09-17', expiry_date: EXPIRY });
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
