// A clerk's work in the browser: from an export that nobody has described to printed certificates, and what comes later.
import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { checkAccess, open, startDesk, startNetwork, symbolon } from './desk.mjs';

const network = startNetwork();
const profile = network.profile('THA-DOPA', 'registrar');
const desk = await startDesk(profile);

const HEADER = 'N.º de acta;Fecha de inscripción;Apellidos;Nombres;Sexo;Fecha de nacimiento;Lugar de nacimiento';
const ROWS = [
  '0001/24;03.02.2024;Muñoz;Belén;Mujer;14.01.2024;Ibarra',
  '0002/24;05.02.2024;Ibáñez;Óscar;Varón;30.01.2024;Ibarra',
  '0003/24;07.02.2024;Peña;Lucía;Mujer;31.01.2024;Otavalo',
];
/** As a spreadsheet of Windows saves it. */
const table = (rows, name = 'nacimientos.csv') => ({
  name,
  mimeType: 'text/csv',
  buffer: Buffer.from([HEADER, ...rows, ''].join('\r\n'), 'latin1'),
});
const choose = (page, file) => page.setInputFiles('input[type=file]', file);
const button = (page, name) => page.getByRole('button', { name, exact: true });
const heading = (page, name) => page.getByRole('heading', { name, exact: true });
/** The page as it is without the result of the last publication. */
async function start() {
  const page = await open(desk.address);
  await page.getByText(/^Choose (the|another) file$/).waitFor();
  if (await button(page, 'Choose another file').isVisible()) await button(page, 'Choose another file').click();
  return page;
}
const shown = (page) => page.locator('main').innerText();

async function download(page, press) {
  const [saved] = await Promise.all([page.waitForEvent('download'), press()]);
  return readFileSync(await saved.path());
}

async function find(page, words) {
  await page.getByRole('link', { name: 'Find a record' }).click();
  await page.getByLabel('Name or number').fill(words);
  await button(page, 'Find').click();
}

test('an unknown export becomes printed certificates', async () => {
  const page = await start();
  await checkAccess(page);
  await choose(page, table([...ROWS, '0004/24;08.02.2024;Peña;Luis;Varón;31.02.2024;Otavalo']));
  await heading(page, '1 row cannot be published').waitFor();
  await heading(page, 'Examples: this is how records will be published').waitFor();
  await page.getByText('4 rows: 3 can be published, 1 needs a look.').waitFor();
  await page.getByText('MuñozMUNOZ').waitFor();
  assert.match(await shown(page), /Fecha de nacimiento: There is no such day[^]*Line 5, 0004\/24, Luis Peña: 31\.02\.2024[^]*Muñoz[^]*14 January 2024[^]*Female/);
  await checkAccess(page);
  // What was understood is still there after a look at another page.
  await page.getByRole('link', { name: 'Find a record' }).click();
  await heading(page, 'Find a record').waitFor();
  await page.getByRole('link', { name: 'Publish records' }).click();
  await button(page, 'Publish the 3 good rows').click();
  await heading(page, '3 records are attested').waitFor();
  await checkAccess(page);

  const refused = await download(page, () => button(page, 'Save what was left out').click());
  assert.match(refused.toString(), /^\ufeff"⚠ What is wrong";N.º de acta[^]*There is no such day.*0004\/24/);
  await button(page, 'Print these 3 certificates').waitFor();
  const pdf = await download(page, () => button(page, 'Save as PDF').click());
  assert.equal(pdf.subarray(0, 5).toString(), '%PDF-');
  await page.getByText('saved 3 certificates').waitFor();
});

test('what a person has said about a table is known the next time', async () => {
  const page = await start();
  const odd = (numbers) => table(numbers.map((n) => `${n}/24;03.02.2024;Rojas;Ana;${n % 2 ? 'zz' : 'qq'};14.01.2024;Ibarra`), 'odd.csv');
  const other = (file) => ({ ...file, buffer: Buffer.from(file.buffer.toString('latin1').replace('Lugar de nacimiento', 'Lugar'), 'latin1') });
  await choose(page, other(odd([11, 12])));
  await page.getByLabel('“qq” means').selectOption('Female');
  await page.getByLabel('“zz” means').selectOption('Male');
  await button(page, 'Publish 2 records').waitFor();
  await page.getByLabel('“zz” means').selectOption('Please choose');
  await heading(page, '1 row cannot be published').waitFor();
  await page.getByLabel('“zz” means').selectOption('Male');
  await button(page, 'Publish 2 records').click();
  await heading(page, '2 records are attested').waitFor();
  await button(page, 'Choose another file').click();
  await choose(page, other(odd([13, 14, 15])));
  await button(page, 'Publish 3 records').waitFor();
});

test('nothing is published before each question is answered', async () => {
  const page = await start();
  const text = 'No.,Registered,Surname,First names,Sex,Born,Nationality\nQ1,05/04/2024,Dvo\xf8\xe1k,Anouk,V,03/04/2024,Czechia\nQ2,06/04/2024,Null,Piet,M,02/04/2024,Martian\n';
  await choose(page, { name: 'questions.csv', mimeType: 'text/csv', buffer: Buffer.from(text, 'latin1') });
  await heading(page, 'Questions about this table').waitFor();
  await checkAccess(page);
  const answers = [
    ['Which spelling is right?', 'Dvořák (windows-1250)'],
    ['“03/04/2024” means', '4 March 2024 (month first)'],
    ['“05/04/2024” means', '4 May 2024 (month first)'],
    ['“M” means', 'Male'],
    ['“V” means', 'Female'],
    ['“Null” means', 'Just that: publish it as it is'],
    ['“Martian” means', 'A mistake: leave these rows out'],
  ];
  for (const [i, [question, label]] of answers.entries()) {
    await page.getByText(new RegExp(`^Answer ${answers.length - i} question`)).waitFor();
    assert.ok(await button(page, 'Publish the 1 good row').isDisabled());
    await page.getByLabel(question).selectOption({ label });
  }
  await button(page, 'Publish the 1 good row').click();
  await heading(page, '1 record is attested').waitFor();
  const { attributes } = JSON.parse(symbolon('--json', 'records', 'show', 'Q1', '--profile', profile));
  assert.deepEqual([attributes.family_name, attributes.sex, attributes.birth_date], ['Dvořák', 'F', '2024-03-04']);
  await button(page, 'Choose another file').click();
});

test('records that were corrected in the register are compared first', async () => {
  const page = await start();
  await choose(page, table([ROWS[0].replace('Ibarra', 'Cotacachi'), ...ROWS.slice(1)]));
  await heading(page, '1 record has changed since it was published').waitFor();
  assert.match(await shown(page), /Place of birth\s+Ibarra\s+Cotacachi/);
  await checkAccess(page);
  await button(page, 'Correct 1 record').click();
  await page.getByText('1 of them was corrected.').waitFor();
  // Whoever drops the old export again is warned, and another button comes first.
  await button(page, 'Choose another file').click();
  await choose(page, table(ROWS));
  await page.getByText('Is this file older?').waitFor();
  assert.equal(await button(page, 'Correct 1 record').getAttribute('class'), 'quiet');
});

test('the same number of somebody else is no correction', async () => {
  const page = await start();
  await choose(page, table(['0002/24;03.02.2024;Rojas;Ana;Mujer;14.01.2024;Ibarra', '2/24;03.02.2024;Ayala;Ramona;Mujer;15.01.2024;Ibarra']));
  await page.getByText('2 rows: 1 can be published, 1 needs a look.').waitFor();
  assert.match(await shown(page), /already belongs to another person[^]*Line 2, 0002\/24, Ana Rojas/);
  await button(page, 'Publish the 1 good row').click();
  await heading(page, '1 record is attested').waitFor();
});

test('a page that is loaded anew shows the publication again', async () => {
  const page = await start();
  const many = Array.from({ length: 8_000 }, (_, i) => `M${i}/24;03.02.2024;Flores;Ana;Mujer;14.01.2024;Ibarra`);
  await choose(page, table(many, 'many.csv'));
  const started = page.waitForResponse((response) => response.url().endsWith('/api/run') && response.request().postData().includes('many.csv'));
  await button(page, 'Publish 8,000 records').click();
  await started;
  // However fast the machine is, the page hears of the end only when it has been looked at.
  let goOn;
  const lookedAt = new Promise((resolve) => (goOn = resolve));
  await page.route('**/api/job', (route) => lookedAt.then(() => route.continue()).catch(() => {})); // the old page may be gone
  await page.reload();
  await heading(page, 'Publishing …').waitFor();
  await checkAccess(page, { working: true });
  await page.getByText('many.csv').waitFor();
  goOn();
  await heading(page, '8,000 records are attested').waitFor();
});

test('formulas and scripts in a table are text', async () => {
  const page = await start();
  const script = '<img src=x onerror=document.title=1>';
  await choose(
    page,
    table([`0021/24;03.02.2024;Vega;Rosa;Mujer;14.01.2024;${script}`, `0022/24;03.02.2024;=cmd|'/C calc'!A0;Rosa;Mujer;14.01.2024;Ibarra`], `${script}.csv`),
  );
  await button(page, 'Publish 2 records').click();
  await heading(page, '2 records are attested').waitFor();
  await find(page, '0022/24');
  await heading(page, "Rosa =cmd|'/C calc'!A0").waitFor();
  await find(page, '0021/24');
  await heading(page, 'Rosa Vega').waitFor();
  await page.getByText(script).waitFor();
  assert.equal(await page.locator('main img').count(), 0);
  assert.match(await page.title(), /Symbolon/);
});

test('a record is found, corrected, suspended and revoked', async () => {
  const page = await open(desk.address);
  await find(page, 'ibanez');
  await page.getByRole('button', { name: 'Óscar Ibáñez' }).click();
  await heading(page, 'Óscar Ibáñez').waitFor();
  await page.getByText('Valid ·').waitFor();
  await checkAccess(page);
  const pdf = await download(page, () => button(page, 'Save as PDF').click());
  assert.equal(pdf.subarray(0, 5).toString(), '%PDF-');
  const file = await download(page, () => button(page, 'Save the file for the person’s phone').click());
  assert.doesNotThrow(() => JSON.parse(file));

  await button(page, 'Correct').click();
  await checkAccess(page);
  await page.getByLabel('Given names', { exact: true }).fill('Óscar Luis');
  await button(page, 'Go on').click();
  await checkAccess(page);
  await button(page, 'Correct this record').click();
  await heading(page, 'Óscar Luis Ibáñez').waitFor();
  await page.getByText('Correct your own register, too.').waitFor();

  // The register's old export does not undo it.
  await page.getByRole('link', { name: 'Publish records' }).click();
  await button(page, 'Choose another file').click();
  await choose(page, table(ROWS.slice(1)));
  await heading(page, 'Corrected here, but not in your register').waitFor();
  assert.match(await shown(page), /Óscar Luis Ibáñez, corrected here on/);
  assert.equal(await page.getByRole('button', { name: /^Correct/ }).count(), 0);
  await find(page, 'ibanez luis');
  await page.getByRole('button', { name: 'Óscar Luis Ibáñez' }).click();

  await button(page, 'Suspend').click();
  await button(page, 'Suspend this certificate').click();
  await page.getByText('Suspended ·').waitFor();
  await button(page, 'Reinstate').click();
  await button(page, 'Reinstate this certificate').click();
  await page.getByText('Valid ·').waitFor();

  await button(page, 'Revoke').click();
  await checkAccess(page);
  await button(page, 'Revoke this certificate').click();
  await page.getByText('Revoked ·').waitFor();
  assert.equal(JSON.parse(symbolon('--json', 'records', 'show', '0002/24', '--profile', profile)).status, 'revoked');
});

test('two desks work at once', async () => {
  const second = await startDesk(profile);
  const pages = await Promise.all([start(), open(second.address)]);
  await Promise.all(
    pages.map(async (page, desk_number) => {
      await choose(page, table([31, 32].map((n) => `${n}-${desk_number}/24;03.02.2024;Lara;Ana;Mujer;14.01.2024;Ibarra`)));
      await button(page, 'Publish 2 records').click();
      await heading(page, '2 records are attested').waitFor();
    }),
  );
  for (const number of ['31-0/24', '32-1/24']) {
    assert.equal(JSON.parse(symbolon('--json', 'records', 'show', number, '--profile', profile)).status, 'valid');
  }
});

test('a vault with a passphrase is opened once', async () => {
  const page = await open(desk.address);
  const file = join(network.folder, 'passphrase');
  writeFileSync(file, 'correct horse battery\n');
  symbolon('records', 'passphrase', '--new-passphrase-file', file, '--profile', profile);
  await find(page, 'pena');
  await page.getByLabel('Passphrase of this office').fill('wrong');
  await button(page, 'Open').click();
  await page.getByText('This is not the passphrase.').waitFor();
  await checkAccess(page);
  await page.getByLabel('Passphrase of this office').fill('correct horse battery');
  await button(page, 'Open').click();
  await page.getByRole('button', { name: 'Lucía Peña' }).click();
  await heading(page, 'Lucía Peña').waitFor();
  await find(page, '0001/24');
  await heading(page, 'Belén Muñoz').waitFor();
});
