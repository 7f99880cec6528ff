// A clerk's work in the browser: from an export that nobody has described to printed certificates, and what comes later.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { fileURLToPath } from 'node:url';
import { checkAccess, longTest, open, rest, startDesk, startNetwork, symbolon } from './desk.mjs';
import { intercept, listen } from './handlers.mjs';
import { checkLayout } from './layout.mjs';
import { startProcess } from './processes.mjs';

const network = startNetwork();
const profile = network.profile('THA-DOPA', 'registrar');
const desk = await startDesk(profile);

const HEADER = 'N.º de acta;Fecha de inscripción;Apellidos;Nombres;Sexo;Fecha de nacimiento;Lugar de nacimiento';
const ROWS = [
  '0001/24;03.02.2024;Muñoz;Belén;Mujer;14.01.2024;Ibarra',
  '0002/24;05.02.2024;Ibáñez;Óscar;Varón;30.01.2024;Ibarra',
  '0003/24;07.02.2024;Peña;Lucía;Mujer;31.01.2024;Otavalo',
];
const table = (rows, name = 'nacimientos.csv', encoding = 'utf8') => ({
  name,
  mimeType: 'text/csv',
  buffer: Buffer.from([HEADER, ...rows, ''].join('\r\n'), encoding),
});
const sourceQuestion = (page) => page.getByLabel('Where does this table come from?');
/** All these tables come from one register. The page asks that only if an earlier test has published other headings. */
async function answerSource(page) {
  if (await sourceQuestion(page).isVisible()) await sourceQuestion(page).selectOption({ index: 1 });
}
async function choose(page, file) {
  await page.setInputFiles('input[type=file]', file);
  await answerSource(page);
}
/** Another encoding may give other headings, so the page then asks its questions anew. */
async function chooseEncoding(page, encoding, cells) {
  const question = page.getByLabel('Which spelling is right?');
  assert.match(await question.locator(`option[value="${encoding}"]`).textContent(), cells);
  await question.selectOption(encoding);
  await answerSource(page);
}
/** Once a test has given the register a column with a status, a table without it is in doubt too. */
async function confirmDoubts(page) {
  for (const answer of await page.getByLabel('The rows are right').all()) await answer.check();
}
const button = (page, name) => page.getByRole('button', { name, exact: true });
const heading = (page, name) => page.getByRole('heading', { name, exact: true });
/** The page as it is without the result of the last publication. */
async function start(address = desk.address) {
  const page = await open(address);
  await page.getByRole('link', { name: 'Publish records' }).click();
  await page.getByText(/^Choose (the|another) file$/).waitFor();
  if (await button(page, 'Choose another file').isVisible()) await button(page, 'Choose another file').click();
  return page;
}
const say = (page, column, label) => page.locator('.column', { has: page.getByText(column, { exact: true }).and(page.locator('strong')) }).locator('select').first().selectOption({ label });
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
  await choose(page, table([...ROWS, '0004/24;08.02.2024;Peña;Luis;Varón;31.02.2024;Otavalo'], 'nacimientos.csv', 'latin1'));
  await chooseEncoding(page, 'windows-1252', /[ñáéíó]/);
  await heading(page, '1 row cannot be published').waitFor();
  await heading(page, 'Examples: this is how records will be published').waitFor();
  await page.getByText('4 rows: 3 can be published, 1 needs review.').waitFor();
  await page.getByText('MuñozMUNOZ').waitFor();
  assert.match(await shown(page), /Fecha de nacimiento: This date does not exist[^]*Line 5, 0004\/24, Luis Peña: 31\.02\.2024[^]*Muñoz[^]*14 January 2024[^]*Female[^]*0001\/24/);
  await checkAccess(page);
  // What was understood is still there after a look at another page.
  await page.getByRole('link', { name: 'Find a record' }).click();
  await heading(page, 'Find a record').waitFor();
  await page.getByRole('link', { name: 'Publish records' }).click();
  await button(page, 'Publish the 3 good rows').click();
  await heading(page, '3 records are attested').waitFor();
  await checkAccess(page);

  const refused = await download(page, () => button(page, 'Save omitted rows').click());
  assert.match(refused.toString(), /^\ufeff"⚠ What is wrong";N.º de acta[^]*This date does not exist.*0004\/24/);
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
  await chooseEncoding(page, 'windows-1250', /^Dvořák/);
  const answers = [
    ['“03/04/2024” means', '4 March 2024 (month first)'],
    ['“M” means', 'Male'],
    ['“V” means', 'Female'],
    ['“Martian” means', 'A mistake: leave these rows out'],
  ];
  for (const [i, [question, label]] of answers.entries()) {
    // The answer about one column of dates settles the other.
    await page.getByText(new RegExp(`^Answer ${answers.length - i + Number(i < 1)} question`)).waitFor();
    assert.ok(await button(page, 'Publish the 1 good row').isDisabled());
    await page.getByLabel(question).selectOption({ label });
  }
  await button(page, 'Publish the 1 good row').click();
  await heading(page, '1 record is attested').waitFor();
  const { attributes } = JSON.parse(symbolon('--json', 'records', 'show', 'Q1', '--profile', profile));
  assert.deepEqual([attributes.family_name, attributes.sex, attributes.birth_date], ['Dvořák', 'F', '2024-03-04']);
  await button(page, 'Choose another file').click();
});

longTest('a question goes when its cells are corrected, and another language does not discard that unasked', async () => {
  const page = await start();
  // The page asks only while its draft is not saved.
  await intercept(page, '**/api/call', (route) => (route.request().postData().includes('save-draft') ? route.abort() : route.continue()));
  const rows = [['F', 'TH-10'], ['zz', 'TH-10'], ['M', 'XX-57'], ['M', 'TH-10']].map(([sex, province], i) => `C${i},2024-04-25,Roa,Kim,${sex},2024-04-1${i},${province}`);
  const text = ['registration_number,registration_date,family_name,given_name,sex,birth_date,birth_subdivision', ...rows, ''].join('\n');
  await choose(page, { name: 'cells.csv', mimeType: 'text/csv', buffer: Buffer.from(text) });
  for (const [wrong, cell, right] of [['zz', 'sex Line 3', 'F'], ['XX-57', 'birth_subdivision Line 4', 'TH-10']]) {
    await page.getByLabel(`“${wrong}” means`).waitFor();
    await page.getByLabel(cell).fill(right);
    await page.keyboard.press('Enter');
    assert.equal(await page.getByLabel(`“${wrong}” means`).count(), 0);
  }
  listen(page, 'dialog', (dialog) => dialog.dismiss());
  const [asked] = await Promise.all([page.waitForEvent('dialog'), page.getByLabel('Language', { exact: true }).selectOption('fr')]);
  assert.match(asked.message(), /discards what you have entered/);
  await button(page, 'Publish 4 records').click();
  await heading(page, '4 records are attested').waitFor();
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
  await page.getByText('If this file is older').waitFor();
  assert.equal(await button(page, 'Correct 1 record').getAttribute('class'), 'quiet');
});

test('the same number of somebody else is no correction', async () => {
  const page = await start();
  await choose(page, table(['0002/24;03.02.2024;Rojas;Ana;Mujer;14.01.2024;Ibarra', '2/24;03.02.2024;Ayala;Ramona;Mujer;15.01.2024;Ibarra']));
  await page.getByText('2 rows: 1 can be published, 1 needs review.').waitFor();
  assert.match(await shown(page), /already belongs to another person[^]*Line 2, 0002\/24, Ana Rojas/);
  await button(page, 'Publish the 1 good row').click();
  await heading(page, '1 record is attested').waitFor();
});

longTest('a page that is loaded anew shows the publication again', async () => {
  const page = await start();
  const nameOf = (i) => 'A' + String(i).replace(/\d/g, (digit) => 'bdlmnprstv'[digit] + 'a');
  const many = Array.from({ length: 8_000 }, (_, i) => `M${i}/24;03.02.2024;Flores;${nameOf(i)};Mujer;14.01.2024;Ibarra`);
  await choose(page, table(many, 'many.csv'));
  const isStart = (response) => response.url().endsWith('/api/call') && response.request().postData().includes('many.csv');
  await Promise.all([page.waitForResponse(isStart), button(page, 'Publish 8,000 records').click()]);
  // However fast the machine is, the page hears of the end only when it has been looked at.
  const { promise: lookedAt, resolve: goOn } = Promise.withResolvers();
  await intercept(page, '**/api/job', (route) => lookedAt.then(() => route.continue()).catch(() => {})); // the old page may be gone
  try {
    await page.reload();
    await heading(page, 'Publishing …').waitFor();
    await checkAccess(page, { working: true });
    await page.getByText('many.csv').waitFor();
  } finally {
    goOn();
  }
  await heading(page, '8,000 records are attested').waitFor();
});

test('formulas and scripts in a table are text', async () => {
  const page = await start();
  const script = '<img src=x onerror=document.title=1>';
  await choose(
    page,
    table([`0021/24;03.02.2024;Vega;Rosa;Mujer;14.01.2024;${script}`, `0022/24;03.02.2024;=cmd|'/C calc'!A0;Rosa;Mujer;14.01.2024;Ibarra`], `${script}.csv`),
  );
  await confirmDoubts(page);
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
  await page.getByRole('link', { name: 'Óscar Ibáñez' }).click();
  await heading(page, 'Óscar Ibáñez').waitFor();
  await page.locator('.title .tag', { hasText: 'Valid' }).waitFor();
  await checkAccess(page);
  const pdf = await download(page, () => button(page, 'Save as PDF').click());
  assert.equal(pdf.subarray(0, 5).toString(), '%PDF-');
  const file = await download(page, () => button(page, 'Save the file for the person’s phone').click());
  assert.doesNotThrow(() => JSON.parse(file));

  await button(page, 'Correct').click();
  await checkAccess(page);
  await page.getByLabel('Given names', { exact: true }).fill('Óscar Luis');
  await button(page, 'Continue').click();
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
  await page.getByRole('link', { name: 'Óscar Luis Ibáñez' }).click();

  await button(page, 'Suspend').click();
  await button(page, 'Suspend this certificate').click();
  await page.locator('.title .tag', { hasText: 'Suspended' }).waitFor();
  await button(page, 'Reinstate').click();
  await button(page, 'Reinstate this certificate').click();
  await page.locator('.title .tag', { hasText: 'Valid' }).waitFor();
  await button(page, 'Show history').click();
  await page.locator('.log').waitFor();
  assert.match(await page.locator('.log').innerText(), /Reinstatement[^]*Suspension[^]*Correction[^]*Publication/i);
  assert.doesNotMatch(await page.locator('.log').innerText(), /Line \d|by ID|New versions/);

  await button(page, 'Resolve a duplicate').click();
  await checkAccess(page);
  const keep = async (number) => {
    await page.getByRole('searchbox').fill(number);
    for (const name of ['Find', 'Compare', 'Keep this record', 'Revoke the duplicate']) await button(page, name).last().click();
  };
  const code = join(network.folder, 'duplicate.txt');
  symbolon('records', 'export', '0002/24', '--out', code, '--profile', profile);
  symbolon('present', code, '--disclose', 'sex', '--out', code + '.shown');
  const records = (...args) => JSON.parse(symbolon('--json', 'records', ...args, '--profile', profile));
  await keep('0003/24');
  await page.getByText('seem to be about different people').waitFor();
  await button(page, 'Back').click();
  const twin = Object.entries(records('show', '0002/24').attributes).filter(([name]) => /(_name|_date|sex)$/.test(name));
  writeFileSync(code + '.json', JSON.stringify({ ...Object.fromEntries(twin), registration_number: '0902/24' }));
  const survivor = records('add', code + '.json', '--type', 'birth', '--keep-years', '100', '--yes').attestation_number;
  await keep('0902/24');
  await page.getByText('was revoked as a duplicate').waitFor();
  assert.throws(
    () => symbolon('--json', 'verify', code + '.shown', '--linearizable', '--profile', profile),
    ({ stdout }) => JSON.parse(stdout).successor.attestation_number === survivor,
  );
  assert.equal(JSON.parse(symbolon('--json', 'records', 'show', '0002/24', '--profile', profile)).status, 'revoked');
});

test('a form takes a doubtful value only with a tick, which lapses when the value changes', async () => {
  const page = await open(desk.address);
  const [place, tick] = [page.getByLabel('Place of birth', { exact: true }), page.getByLabel('This is right as it stands')];
  await page.getByRole('button', { name: 'New record' }).click();
  for (const [label, text] of Object.entries({ 'Family name': 'NULL', 'Given names': 'Iris', 'Number in the register': '0701/24' })) await page.getByLabel(new RegExp(`^${label}( \\(|$)`)).fill(text);
  await page.getByLabel('Sex').selectOption('Female');
  for (const [part, text] of Object.entries({ Day: '7', Month: '1', Year: '2024' })) await page.getByRole('group', { name: 'Date of birth' }).getByLabel(part).fill(text);
  await button(page, 'Continue').click();
  assert.match(await page.getByRole('alert').innerText(), /Family name: This text may mean “none”/);
  await wellMade(page);
  await tick.check();
  await place.fill('Ibarra');
  await button(page, 'Continue').click();
  await page.getByLabel('Legal retention period').fill('100');
  await download(page, () => button(page, 'Register and print the certificate').click());

  await find(page, '0701/24');
  await button(page, 'Correct').click();
  await place.fill('Otav?lo');
  await button(page, 'Continue').click();
  await tick.check();
  await place.fill('Iba?ra');
  await button(page, 'Continue').click();
  assert.equal(await tick.isChecked(), false);
  await tick.check();
  for (const name of ['Continue', 'Correct this record']) await button(page, name).click();
  await page.getByText('Correct your own register, too.').waitFor();
  const { attributes } = JSON.parse(symbolon('--json', 'records', 'show', '0701/24', '--profile', profile));
  assert.deepEqual([attributes.family_name, attributes.birth_place], ['NULL', 'Iba?ra']);
});

test('a clerk says what the statuses mean, and confirms what a later table does', async () => {
  const page = await start();
  const withStatus = (second) => ({
    name: 'estados.csv',
    mimeType: 'text/csv',
    buffer: Buffer.from(`${HEADER};Obs.\n0801/24;03.02.2024;Roa;Eva;Mujer;14.01.2024;Ibarra;V\n0802/24;03.02.2024;Paz;Leo;Varón;15.01.2024;Ibarra;${second}\n`),
  });
  await choose(page, withStatus('V'));
  await say(page, 'Obs.', 'Status of the record (“V” = The record is valid)');
  await button(page, 'Publish 2 records').click();
  await button(page, 'Choose another file').click();
  await choose(page, withStatus('A'));
  await page.getByLabel('“A” means').selectOption({ label: 'The record is permanently revoked' });
  await page.getByText('Revocation: Leo Paz').waitFor();
  await checkAccess(page);
  await button(page, 'Change the statuses, and revoke permanently: 1').click();
  await heading(page, 'Records revoked: 1').waitFor();
  assert.equal(JSON.parse(symbolon('--json', 'records', 'show', '0802/24', '--profile', profile)).status, 'revoked');
  await button(page, 'Choose another file').click();
});

test('a clerk undoes what a thief has revoked', async () => {
  const file = (name) => join(network.folder, name);
  const own = ['--profile', network.profile('BGD-ORG', 'registrar')];
  const passphrase = ['--backup-passphrase-file', file('passphrase')];
  network.publish('BGD-ORG', 'births_bgd');
  writeFileSync(file('passphrase'), 'nobody will guess this\n');
  symbolon('records', 'backup', '--out', file('backup'), ...passphrase, ...own);
  const { number } = JSON.parse(symbolon('--json', 'records', 'show', '--id', '1', ...own));
  symbolon('records', 'revoke', number, '--yes', ...own);
  rmSync(join(own[1], '../records.vault'));
  symbolon('records', 'restore', file('backup'), ...passphrase, ...own);

  const page = await open((await startDesk(own[1])).address);
  await page.getByText('It was revoked or erased').waitFor();
  await checkAccess(page);
  await button(page, 'No: Reissue').click();
  await button(page, 'Issue a new certificate').click();
  await page.getByText('hidden until you decide').waitFor({ state: 'detached' });
  await rest(page);
  assert.equal(JSON.parse(symbolon('--json', 'records', 'show', number, ...own)).status, 'valid');
});

test('a clerk repeats an adoption that a restore has lost', async () => {
  const file = (name) => join(network.folder, name);
  const own = ['--profile', network.profile('BGD-ORG', 'registrar')];
  const passphrase = ['--backup-passphrase-file', file('passphrase')];
  const json = (...args) => JSON.parse(symbolon('--json', ...args, ...own));
  symbolon('records', 'backup', '--out', file('before-adoption'), ...passphrase, ...own);
  const { number } = json('records', 'show', '--id', '2');
  const mother = ['given_name=Joy', 'given_name_latin=Joy', 'family_name_latin=Das'].map((one) => `--set=mother_${one}`);
  symbolon('records', 'correct', number, '--adoption', ...mother, '--yes', ...own);
  for (const name of ['', '-wal', '-shm']) rmSync(join(own[1], `../records.vault${name}`), { force: true });
  symbolon('records', 'restore', file('before-adoption'), ...passphrase, ...own);
  symbolon('records', 'waiting', '--revoke-lost', '--yes', ...own);

  const page = await open((await startDesk(own[1])).address);
  await button(page, 'It was an adoption: Correct').waitFor();
  await wellMade(page);
  await button(page, 'It was an adoption: Correct').click();
  await page.getByText('These are the values from the backup').waitFor();
  await wellMade(page);
  assert.equal(json('records', 'waiting').undecided.length, 1, 'opening the form decides nothing');
  await page.getByLabel('Mother: given names', { exact: true }).fill('Joy');
  await button(page, 'Continue').click();
  assert(await page.getByRole('radio', { name: /^Adoption The ledger/ }).isChecked());
  for (const stays of await page.locator('[id^=stays-]').all()) await stays.check();
  await button(page, 'Correct this record').click();
  await page.waitForURL(/#records\/\d+$/);
  assert.equal(json('records', 'show', number).attributes.mother_given_name, 'Joy');
});

test('the buttons of a case are its answers', async () => {
  const own = ['--profile', network.profile('BGD-ORG', 'registrar')];
  const form = join(network.folder, 'form.json');
  const add = (number) => {
    writeFileSync(form, JSON.stringify({ registration_number: number, registration_date: '2024-05-06', family_name: 'Doe', given_name: 'Ann', sex: 'F', birth_date: '2024-05-01' }));
    symbolon('records', 'add', form, '--type=birth', '--keep-years=9', '--yes', ...own);
  };
  add('D1');
  symbolon('records', 'revoke', 'D1', '--ground', 'fraud', '--yes', ...own);
  assert.throws(() => add('D2'));
  const page = await open((await startDesk(own[1])).address);
  await page.getByRole('button', { name: /: Ann Doe$/ }).click();
  await button(page, 'Publish').waitFor();
  await wellMade(page);
  await button(page, 'Keep refused').click();
  await page.getByText('No table or connector will publish this row.').waitFor();
  await button(page, 'Confirm').click();
  await page.getByText('The case is closed.').waitFor();
  assert.deepEqual(JSON.parse(symbolon('--json', 'records', 'cases', ...own)).cases, []);
});

longTest('two desks work at once', async () => {
  const second = await startDesk(profile);
  const pages = await Promise.all([start(), start(second.address)]);
  await Promise.all(
    pages.map(async (page, desk_number) => {
      await choose(page, table([31, 32].map((n) => `${n}-${desk_number}/24;03.02.2024;Lara;Ana;Mujer;14.01.2024;Ibarra`)));
      await confirmDoubts(page);
      await button(page, 'Publish 2 records').click();
      await heading(page, '2 records are attested').waitFor();
    }),
  );
  for (const number of ['31-0/24', '32-1/24']) {
    assert.equal(JSON.parse(symbolon('--json', 'records', 'show', number, '--profile', profile)).status, 'valid');
  }
});

// An office of its own, so that nothing else waits there.
const manila = network.profile('PHL-PSA', 'registrar');
const inManila = (...args) => JSON.parse(symbolon('--json', 'records', ...args, '--profile', manila));
const task = (page, name) => page.getByRole('region', { name });
const wellMade = async (page) => (await checkLayout(page), await checkAccess(page), await page.setViewportSize({ width: 1280, height: 900 }));

test('one form and one confirmation register a birth and print its certificate', async () => {
  const page = await open((await startDesk(manila)).address);
  const typeBirth = async (number, day) => {
    await page.getByLabel('Family name', { exact: true }).fill('Dela Cruz');
    await page.getByLabel('Given names', { exact: true }).fill('Luz');
    await page.getByLabel('Mother: given names', { exact: true }).fill('Rosa');
    await page.getByLabel('Sex').selectOption('Female');
    await page.getByLabel('Number in the register').fill(number);
    for (const [part, text] of Object.entries({ Day: day, Month: '2', Year: '2024' }))
      await page.getByRole('group', { name: 'Date of birth' }).getByLabel(part).fill(text);
    await button(page, 'Continue').click();
  };
  await page.getByRole('button', { name: 'New record' }).click();
  await typeBirth('', '30');
  assert.match(await page.getByRole('alert').innerText(), /Date of birth: This date does not exist[^]*Number in the register: This field is required/);
  await page.getByRole('group', { name: 'Date of birth' }).getByText('This date does not exist.').waitFor();
  await wellMade(page);
  const offersStateless = async (label) => /Stateless/.test(await page.getByLabel(label, { exact: true }).textContent());
  assert.deepEqual([await offersStateless('Country of birth'), await offersStateless('Nationality')], [false, true]);
  listen(page, 'dialog', (dialog) => dialog.dismiss());
  const [asked] = await Promise.all([page.waitForEvent('dialog'), page.evaluate(() => void setTimeout(() => location.reload()))]);
  assert.equal(asked.type(), 'beforeunload');
  await typeBirth('2024/1', '9');
  await page.getByText('2024/1', { exact: true }).waitFor();
  await page.getByText('9 February 2024').waitFor();
  await page.getByLabel('Legal retention period').fill('100');
  await wellMade(page);
  const pdf = await download(page, () => button(page, 'Register and print the certificate').click());
  assert.equal(pdf.subarray(0, 5).toString(), '%PDF-');
  assert.match(execFileSync('pdftotext', ['-', '-'], { input: pdf, encoding: 'utf8' }), /2024\/1/);
  const { status, attributes } = inManila('show', '2024-1');
  assert.deepEqual([status, attributes.birth_date], ['valid', '2024-02-09']);
  assert.equal(inManila('waiting').to_print, null);

  await button(page, 'Register another record').click();
  await typeBirth('2024-2', '9');
  await page.getByText(/Record .2024\/1. seems to be about the same person/).waitFor();
  assert.equal(await page.getByLabel('Legal retention period').inputValue(), '100');
  await download(page, () => button(page, 'Register and print the certificate').click());
  await page.getByText('Pages whose record has an open case or request: ').waitFor();
  await page.evaluate((address) => void (location.hash = address), `records/${inManila('show', '2024-2').attestation_number}`);
  assert.match(await shown(page), /Valid\s+Needs review[^]*seem to be about the same person. Review\s+Print the certificate/);
});

longTest('a new desk shows what the command line has left, and leads to it', async () => {
  const [csv, mapping, words] = ['left.csv', 'left.toml', 'words'].map((name) => join(network.folder, name));
  const wrong = ['0005/24;08.02.2024;Quispe;Luis;Varón;31.02.2024;Otavalo', '0006/24;08.02.2024;Yupanqui;Inti;Varón;32.01.2024;Otavalo'];
  writeFileSync(csv, [HEADER, ...ROWS, ...wrong, ''].join('\n'));
  symbolon('publish', csv, '--propose', mapping, '--profile', manila);
  for (let day = 0; day < 2; day++) symbolon('publish', csv, '--mapping', mapping, '--skip-bad', '--yes', '--profile', manila);
  assert(!readFileSync(join(manila, '../records.vault')).includes('Quispe'));
  const page = await open((await startDesk(manila)).address);
  const goToStart = () => page.getByRole('link', { name: 'Work queue' }).click();
  assert.match(await shown(page), /Cases 1\s+Not published 1/);
  assert.doesNotMatch(await shown(page), /To print/, 'imported records are no tasks');
  assert.match(await task(page, 'Last backup').innerText(), /None recorded/);
  assert.equal(await page.getByText(/There is no backup/).count(), 1);
  await wellMade(page);

  await button(page, 'Review: left.csv').click();
  assert.match(await shown(page), /2 rows were left out/);
  await button(page, 'Correct these rows').click();
  await page.getByLabel('Fecha de nacimiento Line 2').fill('01.02.2024');
  await page.keyboard.press('Enter');
  await button(page, 'Publish the 1 good row').click();
  await heading(page, '1 record is attested').waitFor();
  assert.equal(inManila('show', '0005/24').attributes.birth_date, '2024-02-01');
  await goToStart();
  await button(page, 'Review: left.csv').click();
  assert.match(await shown(page), /1 row was left out/);
  await button(page, 'Dismiss').click();
  await button(page, 'Yes, remove it from this list').click();
  for (const name of ['Compare: Luz Dela Cruz', 'Not a duplicate', 'Confirm']) await button(page, name).click();
  await page.getByRole('link', { name: 'Publish records' }).click();
  await page.getByText('Certificates that were never printed').click();
  await download(page, () => button(page, 'Print these 4 certificates').click());
  assert.equal(inManila('waiting').to_print, null);
  writeFileSync(words, 'correct horse battery\n');
  inManila('backup', '--out', join(network.folder, 'manila.backup'), '--backup-passphrase-file', words);
  await goToStart();
  await page.getByText('Nothing is waiting').waitFor();
  assert.doesNotMatch(await shown(page), /There is no backup|None recorded/);

  // A refused row goes with the record of its number.
  writeFileSync(csv, [HEADER, wrong[0], ''].join('\n'));
  symbolon('publish', csv, '--mapping', mapping, '--skip-bad', '--yes', '--profile', manila);
  assert.equal(inManila('waiting').refused.length, 1);
  inManila('erase', '0005/24', '--yes');
  assert.deepEqual(inManila('waiting').refused, []);
});

/** A number in a row is a cell with a date. `hidden` is the index of a row. */
function workbook(rows, hidden) {
  const cell = (value) => (typeof value === 'number' ? `<c s="1"><v>${value}</v></c>` : `<c t="inlineStr"><is><t>${value}</t></is></c>`);
  const [main, relations] = ['spreadsheetml/2006/main', 'officeDocument/2006/relationships'].map((name) => `http://schemas.openxmlformats.org/${name}`);
  const links = (all) => `<Relationships>${Object.entries(all).map(([id, to]) => `<Relationship Id="${id}" Type="${relations}/${id}" Target="${to}"/>`).join('')}</Relationships>`;
  const parts = {
    '_rels/.rels': links({ officeDocument: 'xl/workbook.xml' }),
    'xl/_rels/workbook.xml.rels': links({ worksheet: 'sheet.xml', styles: 'styles.xml' }),
    'xl/workbook.xml': `<workbook xmlns="${main}" xmlns:r="${relations}"><sheets><sheet name="Actas" r:id="worksheet"/></sheets></workbook>`,
    'xl/styles.xml': `<styleSheet xmlns="${main}"><cellXfs><xf numFmtId="0"/><xf numFmtId="14"/></cellXfs></styleSheet>`,
    'xl/sheet.xml': `<worksheet xmlns="${main}"><sheetData>${rows.map((row, i) => `<row r="${i + 3}"${i === hidden ? ' hidden="1"' : ''}>${row.map(cell).join('')}</row>`).join('')}</sheetData></worksheet>`,
  };
  const file = join(network.folder, 'actas.xlsx');
  const zip = 'import json, sys, zipfile\nwith zipfile.ZipFile(sys.argv[1], "w") as z:\n for part in json.load(sys.stdin).items(): z.writestr(*part)';
  execFileSync('python3', ['-c', zip, file], { input: JSON.stringify(parts) });
  return file;
}

test('a wrong cell of a workbook is corrected on the page', async () => {
  const page = await start();
  const row = (number, name, born) => [number, '23.02.2024', 'Salas', name, 'Mujer', born, 'Ibarra'];
  await choose(page, workbook([HEADER.split(';'), row('X1/24', 'Eva', 45324), row('X2/24', 'Ada', '31.02.2024'), row('X3/24', 'Ida', '14.01.2024')]));
  const correct = async (text) => (await page.getByLabel('Fecha de nacimiento Line 5').fill(text), page.keyboard.press('Enter'));
  await correct('30.02.2024');
  await page.getByText('Ada Salas: 30.02.2024').waitFor();
  await wellMade(page);
  await correct('13.02.2024');
  await confirmDoubts(page);
  await button(page, 'Publish 3 records').click();
  await heading(page, '3 records are attested').waitFor();
  const born = (number) => JSON.parse(symbolon('--json', 'records', 'show', number, '--profile', profile)).attributes.birth_date;
  assert.deepEqual([born('X1/24'), born('X2/24')], ['2024-02-02', '2024-02-13']);
  const list = await download(page, () => button(page, 'Save the list of corrections').click());
  assert.match(list.toString(), /"Line","Column","Old","New"\r\n"5",Fecha de nacimiento,31\.02\.2024,13\.02\.2024\r\n$/);
});

test('no row of a workbook loses its mark by a correction', async () => {
  const page = await start();
  const row = (number, name, born) => [number, '23.02.2024', 'Pardo', name, 'Mujer', born, 'Ibarra'];
  await choose(page, workbook([HEADER.split(';'), row('Y1/24', 'Luz', '13.01.2024'), row('Y2/24', 'Paz', '31.02.2024'), row('Y3/24', 'Sol', '14.01.2024')], 3));
  await page.getByText('Correct wrong cells in the spreadsheet').waitFor();
  assert.equal(await page.locator('.cells').count(), 0);
  await page.getByRole('button', { name: /^Publish/ }).click();
  await heading(page, '1 record is attested').waitFor();
  assert.equal(await button(page, 'Save omitted rows').count(), 0);
  await button(page, 'Choose another file').click();
});

longTest('a column that may have become a status waits on the start page until the clerk answers', async () => {
  symbolon('network', 'add-office', join(network.folder, 'net'), '--agency', 'BGD-ORG', '--name', 'Sylhet');
  const sylhet = network.profile('BGD-ORG', 'office-Sylhet');
  const [file, mapping] = ['later.csv', 'later.toml'].map((name) => join(network.folder, name));
  const write = (remark) => writeFileSync(file, `${HEADER};Tila\n${ROWS[0]};\n${ROWS[1]};${remark}\n${ROWS[2]};\n`);
  const publish = (remark) => (write(remark), symbolon('publish', file, '--mapping', mapping, '--yes', '--profile', sylhet));
  write('');
  symbolon('publish', file, '--propose', mapping, '--type', 'birth', '--profile', sylhet);
  publish('');
  publish('kaksonen');
  const page = await open((await startDesk(sylhet)).address);
  const asked = task(page, 'Columns that may be a status');
  assert.match(await asked.innerText(), /Tila · later.csv/);
  await checkAccess(page);
  await button(asked, 'This is not a status').click();
  await button(asked, 'Yes, remove it from this list').click();
  await asked.waitFor({ state: 'detached' });

  publish('poistettu');
  await button(page, 'Refresh').click();
  await asked.getByRole('button', { name: 'Publish a table' }).click();
  await choose(page, file);
  await say(page, 'Tila', 'Status of the record');
  await page.getByLabel(/“poistettu”/).selectOption('revoked');
  await page.getByLabel(/empty cell/).selectOption('valid');
  await page.locator('button.danger').click();
  await page.locator('button.danger, progress').waitFor({ state: 'detached' });
  await rest(page);
  const records = (...args) => JSON.parse(symbolon('--json', 'records', ...args, '--profile', sylhet));
  assert.deepEqual([records('show', '0002/24').status, records('waiting').columns], ['revoked', []]);
});

test('“Send again” says why a change still waits, and sends it once that is mended', async () => {
  const hanoi = network.profile('VNM-XNC', 'registrar');
  const [key, vault] = ['batch.key', 'records.vault'].map((name) => join(hanoi, '..', name));
  network.publish('VNM-XNC', 'travel_documents_vnm');
  // A revocation was cut off. Without the key, the desk cannot send it by itself.
  execFileSync('python3', ['-c', 'import sqlite3, sys\nwith sqlite3.connect(sys.argv[1]) as vault: vault.execute("UPDATE records SET standing = 1 WHERE id = 1")', vault]);
  renameSync(key, `${key}.away`);
  const page = await open((await startDesk(hanoi)).address);
  const send = button(task(page, 'Not yet confirmed by the network'), 'Send again');
  await send.click();
  await page.getByRole('alert').filter({ hasText: 'batch.key' }).waitFor();

  renameSync(`${key}.away`, key);
  await send.click();
  assert.equal(await send.count(), 0);
  const json = (...args) => JSON.parse(symbolon('--json', ...args, '--profile', hanoi));
  const { attestation_number } = json('records', 'show', '--id', '1');
  assert.equal(json('status', String(attestation_number)).statuses[0].status, 'revoked');
});

longTest('a birth that an outage has left half registered waits on the start page, and is sent without a person', async () => {
  symbolon('network', 'add-office', join(network.folder, 'net'), '--agency', 'BGD-ORG', '--name', 'Dhaka');
  const dhaka = network.profile('BGD-ORG', 'office-Dhaka');
  const records = (...args) => JSON.parse(symbolon('--json', 'records', ...args, '--profile', dhaka));
  const waiting = () => JSON.parse(execFileSync(program, ['--json', 'records', 'waiting', '--profile', dhaka])); // needs no leader
  const [program, file] = [join(process.env.SYMBOLON_BIN, 'symbolon'), join(network.folder, 'birth.json')];
  const add = (number) => {
    const birth = { registration_number: number, registration_date: '2024-02-03', family_name: 'Akter', given_name: 'Mim', sex: 'F', birth_date: `2024-01-1${number}` };
    writeFileSync(file, JSON.stringify(birth));
    return ['add', file, '--type', 'birth', '--keep-years', '100', '--yes'];
  };
  records(...add('1'));
  const others = ['THA-DOPA', 'PHL-PSA', 'VNM-XNC'];
  for (const agency of others) network.kill(agency, 'SIGSTOP');
  const adding = startProcess(program, ['records', ...add('2'), '--profile', dhaka], { stdio: 'ignore' });
  while (!waiting().unsent && adding.exitCode === null) await new Promise((resolve) => setTimeout(resolve, 100));
  await adding.stop('SIGKILL');

  const page = await open((await startDesk(dhaka)).address);
  const unsent = task(page, 'Not yet confirmed by the network');
  assert.match(await unsent.innerText(), /Mim Akter\s+Birth 2/);
  for (const agency of others) network.kill(agency, 'SIGCONT');
  while (waiting().unsent) await new Promise((resolve) => setTimeout(resolve, 500));
  await page.reload();
  await button(page, 'To print 2').waitFor();
  assert.equal(await unsent.count(), 0);
  assert.equal(records('show', '2').status, 'valid');
});

test('a clerk names the columns of both names, and two columns with a status', async () => {
  const page = await start();
  const rows = ['Roa;Ida;Mujer;14.01.2024;V;0', 'Paz;Ugo;Varón;15.01.2024;A;0', 'Luz;Pia;Mujer;16.01.2024;V;1'];
  const header = 'N.º de acta;Fecha de inscripción;Sukunimi;Nome;Sexo;Fecha de nacimiento;Fase;Tolto\n';
  await choose(page, { name: 'atti.csv', mimeType: 'text/csv', buffer: Buffer.from(header + rows.map((row, i) => `097${i}/24;03.02.2024;${row}\n`).join('')) });
  await say(page, 'Nome', 'Given names');
  await say(page, 'Sukunimi', 'Family name, or the whole name');
  await say(page, 'Fase', 'Status of the record');
  await say(page, 'Tolto', 'Status of the record');
  for (const [text, status] of Object.entries({ V: 'valid', A: 'leave_out', 0: 'valid', 1: 'leave_out' }))
    await page.getByLabel(`“${text}” means`).selectOption(status);
  await confirmDoubts(page);
  await button(page, 'Publish 1 record').click();
  await button(page, 'Choose another file').click();
  const { attributes } = JSON.parse(symbolon('--json', 'records', 'show', '0970/24', '--profile', profile));
  assert.deepEqual([attributes.given_name, attributes.family_name], ['Ida', 'Roa']);
});

test('a workbook of marriages is asked for its type alone, and then about each column once', async () => {
  const page = await start();
  const lines = readFileSync(new URL('../system/first_tables/matrimonios.csv', import.meta.url), 'utf8').trim().split('\n');
  await choose(page, workbook(lines.map((line) => line.split(';'))));
  await page.getByLabel('What type of records').waitFor();
  assert.equal(await page.locator('main select').count(), 1);
  await page.getByLabel('What type of records').selectOption('Marriage');
  await say(page, 'Fecha de celebración', 'Date of marriage');
  await say(page, 'Apellidos del contrayente', 'First spouse: family name, or the whole name');
  await say(page, 'Nombres del contrayente', 'Second spouse: given names');
  await say(page, 'Apellidos de la contrayente', 'Second spouse: family name, or the whole name');
  await wellMade(page);
  await say(page, 'Nombres del contrayente', 'First spouse: given names'); // This mends a slip.
  await say(page, 'Nombres de la contrayente', 'Second spouse: given names');
  assert.equal(await page.getByRole('button', { name: /^Publish/ }).count(), 0, 'guesses wait for their confirmation');
  await button(page, 'The columns are right').click();
  await page.getByLabel('First spouse: sex').selectOption('In all rows: First spouse: Male, Second spouse: Female');
  await button(page, 'Publish 4 records').click();
  await button(page, 'Choose another file').click();
  const { attributes: has } = JSON.parse(symbolon('--json', 'records', 'show', '07712302', '--profile', profile));
  assert.deepEqual([has.party_1_given_name, has.party_2_given_name, has.party_1_birth_date, has.party_2_birth_date], ['Andrés', 'Luisa Fernanda', '1988-01-15', '1985-11-30']);
  assert.deepEqual([has.party_1_sex, has.party_2_sex], ['M', 'F']);
});

test('one choice settles a column and its words', async () => {
  const page = await start();
  await choose(page, fileURLToPath(new URL('../system/first_tables/zgony.csv', import.meta.url)));
  await page.getByLabel('What type of records').selectOption('Death');
  await say(page, 'Nazwisko', 'Family name, or the whole name');
  await say(page, 'Imiona', 'Given names');
  await say(page, 'Płeć', 'Sex (“M” = Male, “K” = Female)');
  await say(page, 'Obywatelstwo', 'Nationality (“polskie” = Thailand, “Niemcy” = Germany)');
  await say(page, 'Stan aktu', 'Status of the record (“aktualny” = The record is valid, “projekt” = Leave the row out)');
  await page.getByLabel('“polskie” means').selectOption('Poland');
  await wellMade(page);
  await say(page, 'Lp.', 'Not published');
  await say(page, 'Miejscowość', 'Place of death'); // No unknown column is left, so the guesses need no confirmation.
  await page.getByText('This row is a total, not a record.').waitFor();
  await button(page, 'Publish the 4 good rows').click();
  await button(page, 'Choose another file').click();
  const { attributes: has } = JSON.parse(symbolon('--json', 'records', 'show', '1465/103/2024', '--profile', profile));
  assert.deepEqual([has.sex, has.nationality, has.death_date], ['F', 'POL', '2024-10-30']);
});

test('a clerk says once that a further table is a list of statuses', async () => {
  const page = await start();
  await choose(page, table(['0981/24;03.02.2024;Mora;Noa;Mujer;14.01.2024;Ibarra']));
  await confirmDoubts(page);
  await button(page, 'Publish 1 record').click();
  await heading(page, '1 record is attested').waitFor();
  const report = (word) => page.setInputFiles('input[type=file]', {
    name: 'policia.csv',
    mimeType: 'text/csv',
    buffer: Buffer.from(`N.º de acta;Apellidos;Nombres;Fecha de nacimiento;Status\n0981/24;Mora;Noa;14.01.2024;${word}\n`),
  });
  await report('Lost');
  await page.getByLabel('What type of records').selectOption('Birth');
  assert.match(await sourceQuestion(page).innerText(), /The same as nacimientos\.csv\s+Another register\s+Another list/);
  await wellMade(page);
  await sourceQuestion(page).selectOption('statuses');
  await say(page, 'Status', 'Status of the record');
  await page.getByLabel('“Lost” means').selectOption('suspended');
  await button(page, 'Change the statuses').click();
  await heading(page, 'Records suspended: 1').waitFor();
  await report('Found');
  await page.getByLabel('“Found” means').selectOption('valid');
  assert.equal(await sourceQuestion(page).count(), 0);
  await button(page, 'Change the statuses').click();
  await heading(page, 'Records reinstated: 1').waitFor();
  assert.equal(JSON.parse(symbolon('--json', 'records', 'show', '0981/24', '--profile', profile)).status, 'valid');
});

// This test comes last, because it locks the vault.
longTest('a vault with a passphrase is opened once', async () => {
  const page = await open(desk.address);
  const file = join(network.folder, 'passphrase');
  writeFileSync(file, 'correct horse battery\n');
  symbolon('records', 'passphrase', '--new-passphrase-file', file, '--profile', profile);
  await find(page, 'pena');
  await page.getByLabel('Office passphrase').fill('wrong');
  await button(page, 'Open').click();
  await page.getByText('Incorrect passphrase.').waitFor();
  await checkAccess(page);
  await page.getByLabel('Office passphrase').fill('correct horse battery');
  await button(page, 'Open').click();
  await page.getByRole('link', { name: 'Lucía Peña' }).click();
  await heading(page, 'Lucía Peña').waitFor();
  await find(page, '0001/24');
  await heading(page, 'Belén Muñoz').waitFor();

  // A table is read only with the vault, which knows its source.
  const other = await open(desk.address);
  await other.getByRole('link', { name: 'Publish records' }).click();
  await other.setInputFiles('input[type=file]', table(['0991/24;03.02.2024;Gil;Eli;Mujer;14.01.2024;Ibarra']));
  await other.getByLabel('Office passphrase').fill('correct horse battery');
  await button(other, 'Open').click();
  await button(other, 'Publish 1 record').waitFor();
  assert.equal(await other.getByText('the answers in the vault are not used').count(), 0);
});
