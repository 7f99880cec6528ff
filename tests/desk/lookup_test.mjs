// An officer finds a child without papers, and an auditor sees who has asked how much.
import assert from 'node:assert/strict';
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { checkAccess, longTest, open, samples, startDesk, startNetwork, symbolon } from './desk.mjs';
import { checkLayout } from './layout.mjs';
import { zone } from './zone.mjs';

const network = startNetwork();
const permit = (agency, budgets, ...more) =>
  symbolon(
    ...['member', 'lookup-keys', '--profile', network.profile(agency, 'registrar')],
    ...['--steward', join(network.net, agency, 'steward', 'steward.toml')],
    ...budgets.flatMap((budget) => ['--budget', budget]),
    ...more,
  );

async function type(page, { given, family = '', date: [day, month, year], sex = 'Male', country = 'Bangladesh', province = '' }) {
  await page.getByLabel('Given names').fill(given);
  await page.getByLabel('Family name').fill(family);
  await page.getByLabel('Day').fill(day);
  await page.getByLabel('Month').fill(month);
  await page.getByLabel('Year').fill(year);
  await page.getByLabel('Sex').selectOption(sex);
  await page.getByLabel('Country of birth').selectOption(country);
  if (province) await page.getByLabel('Province of birth').selectOption(province);
}
const MOHAMMED = { given: 'Mohammed Alam', date: ['9', '2', '2018'], province: "Cox's Bazar" };
const MALI = '957-2566-00004'; // in the register of Thailand
const search = (page) => page.getByRole('button', { name: 'Search', exact: true }).click();
const change = (page) => page.getByRole('button', { name: 'Edit details' }).click();
/** The part of the page with this office's answer. */
const answerOf = (page, office, answer) => page.locator('section.result', { hasText: office }).filter({ has: page.getByRole('heading', { name: answer }) });

test('a child without papers is found as the officer hears the name', async () => {
  const desk = await startDesk(network.profile('UNHCR-REG', 'verifier'));
  const page = await open(desk.address);
  const openPage = () => page.getByRole('link', { name: 'Person without papers' }).click();
  await openPage();
  await page.getByText('No office permits').waitFor();

  permit('BGD-ORG', ['all:all:all:registration:200']);
  permit('THA-DOPA', ['UNHCR-REG:birth:no_place:registration:2']);
  network.publish('BGD-ORG', 'births_bgd');
  await page.reload();
  await type(page, MOHAMMED);
  await page.getByText(/^Searches Office of the Registrar General/).click();
  await checkAccess(page);
  await page.getByRole('checkbox', { name: /Thailand/ }).check();
  await search(page);
  await answerOf(page, 'Bangladesh', 'one valid record').getByText('199 more queries of this type').waitFor();
  await answerOf(page, 'Thailand', 'Nobody found').getByText('1 more query of this type').waitFor();
  await checkAccess(page);

  await change(page);
  await page.getByLabel('Given names').fill('Muhamad Alam');
  await search(page);
  const nobody = answerOf(page, 'Bangladesh', 'Nobody found');
  await nobody.getByText('up to 6 of your agency’s 200 daily queries').waitFor();
  await answerOf(page, 'Thailand', 'Nobody found').waitFor();
  await nobody.getByRole('button', { name: 'similar spellings' }).click();
  await answerOf(page, 'Bangladesh', 'one valid record').getByText('such as a twin, may match too').waitFor();

  // Nobody asks for a day that he does not know, and the budget of the other office is used up.
  await change(page);
  await page.getByLabel('Day').fill('');
  await search(page);
  await answerOf(page, 'Bangladesh', 'Not enough information').getByText('the full date of birth').waitFor();
  await change(page);
  await page.getByLabel('Day').fill('9');
  await search(page);
  await answerOf(page, 'Thailand', 'Search incomplete: daily limit reached').waitFor();
  await checkAccess(page);

  await page.getByRole('button', { name: 'Next person' }).click();
  assert.equal(await page.getByLabel('Given names').inputValue(), '');
  await type(page, { ...MOHAMMED, date: ['31', '2', '2018'] });
  await search(page);
  await page.getByRole('alert').getByText('date of birth does not exist').waitFor();

  await page.reload();
  await type(page, { given: 'Ayesha Siddika', family: 'Rahman Khan', date: ['5', '8', '2023'], sex: 'Female' });
  await search(page);
  await answerOf(page, 'Bangladesh', 'one valid record').getByText('Found by: one of two family names').waitFor();

  await change(page);
  await page.getByLabel('Given names').fill('สมชาย');
  await search(page);
  await page.getByRole('alert').getByText('Enter the name in Latin letters').waitFor();
  await page.getByLabel('Given names').fill('Галина');
  await search(page);
  assert.match(await answerOf(page, 'Bangladesh', 'Nobody found').innerText(), /searched as RAHMAN KHAN, GALINA[^]*Queries used for this search: \d/);
});

longTest('a registrar hears which searches a table without provinces makes impossible', async () => {
  const table = join(network.folder, 'no-province.csv');
  writeFileSync(table, 'registration number,registration date,family name,given name,sex,date of birth\n1,2024-05-26,Peña Cruz,Lucía,F,2024-05-20\n');
  const page = await open((await startDesk(network.profile('PHL-PSA', 'registrar'))).address);
  await page.getByRole('link', { name: 'Publish records' }).click();
  await page.setInputFiles('input[type=file]', table);
  assert.match(await page.locator('main').innerText(), /will not find these people[^]*similar spellings.*Province of birth/);
});

test('a steward permits look-ups on a page, and older records are found', async () => {
  const registrar = network.profile('PHL-PSA', 'registrar');
  const record = join(network.folder, 'older.json');
  const person = { family_name: 'Santos', given_name: 'Luz', sex: 'F', birth_date: '2019-03-04' };
  writeFileSync(record, JSON.stringify({ ...person, registration_number: 'L-1', registration_date: '2019-03-05' }));
  symbolon('records', 'add', record, '--type', 'birth', '--keep-years', '100', '--yes', '--profile', registrar);
  const openPage = async (...more) => {
    const page = await open((await startDesk(registrar, {}, ...more)).address);
    await page.getByRole('link', { name: 'Search permissions' }).click();
    return page;
  };
  await (await openPage()).getByText('Only your agency’s steward can change this.').waitFor();

  const page = await openPage('--steward', join(network.net, 'PHL-PSA', 'steward', 'steward.toml'));
  const press = (name) => page.getByRole('button', { name }).click();
  await press('Continue');
  assert.match(await page.getByRole('alert').innerText(), /Who may search: This field is required[^]*Queries per day: Enter a whole number/);
  await page.getByLabel('Who may search').selectOption('BGD-ORG');
  await page.getByLabel('Queries per day').fill('20');
  await press('Continue');
  await press('Sign with the steward’s key');
  await page.getByText('The decision is in force.').waitFor();
  await press('Make older records searchable');
  await page.getByText('Records made searchable: 1').waitFor();
  const words = Object.entries(person).map((pair) => pair.join('='));
  const ask = ['lookup', ...words, '--issuer', 'PHL-PSA', '--type', 'birth', '--by', 'no_place', '--purpose', 'registration'];
  symbolon('member', 'list', '--profile', registrar); // until all nodes have the tags
  const find = () => JSON.parse(symbolon('--json', ...ask, '--profile', network.profile('BGD-ORG', 'verifier')));
  assert.equal(find().found, 'one');
  await checkLayout(page);
  await checkAccess(page);
  await press('End this permission');
  await press('Sign with the steward’s key');
  await page.getByText('None: refused').waitFor();
  symbolon('member', 'list', '--profile', registrar);
  assert.throws(find);

  await page.getByLabel('Who may search').selectOption('all');
  await page.locator('select#type').selectOption('death');
  await press('Continue');
  await page.getByText('a state could find people who have fled from it').waitFor();
});

longTest('somebody whose birthday nobody knows is found where that is permitted', async () => {
  permit('THA-DOPA', ['PHL-PSA:birth:birth_year_only:registration:5'], '--add', 'birth:birth_year_only');
  network.publish('THA-DOPA', 'births_tha');
  const desk = await startDesk(network.profile('PHL-PSA', 'registrar'));
  const page = await open(desk.address);
  await page.getByRole('link', { name: 'Person without papers' }).click();
  await type(page, { given: 'Mali', date: ['', '', '1987'], sex: 'Female', country: 'Thailand' });
  await search(page);
  await answerOf(page, 'Thailand', 'one valid record').getByText('4 more queries of this type').waitFor();

  symbolon('records', 'suspend', MALI, '--yes', '--profile', network.profile('THA-DOPA', 'registrar'));
  await change(page);
  await search(page);
  await answerOf(page, 'Thailand', 'Found, but not valid').getByText('has suspended it').first().waitFor();

  network.kill('THA-DOPA');
  await change(page);
  await search(page);
  await answerOf(page, 'Thailand', 'No answer').getByRole('button', { name: 'Ask again' }).waitFor();
  await checkAccess(page);
  symbolon('network', 'up', network.net);
  await page.getByRole('button', { name: 'Ask again' }).click();
  await answerOf(page, 'Thailand', 'Found, but not valid').waitFor();
});

test('a reader types passports, with Enter after each line', async () => {
  permit('VNM-XNC', ['all:travel_document:all:visa:100']);
  const [header, , row] = readFileSync(join(samples, 'travel_documents_vnm.csv'), 'utf8').split('\n');
  const table = join(network.folder, 'passports.csv');
  // It expires in 2070.
  writeFileSync(table, [header, [...zone('X9014002'), ...row.replace('10/02/2033', '10/02/2070').split(',').slice(2)].join(',')].join('\n'));
  const registrar = network.profile('VNM-XNC', 'registrar');
  symbolon('publish', table, '--mapping', join(samples, 'travel_documents_vnm.mapping.toml'), '--profile', registrar);
  const page = await open((await startDesk(network.profile('PHL-PSA', 'verifier'))).address);
  const verdict = (colour) => page.locator(`.result.${colour} .verdict`).innerText();
  const read = (lines) => page.keyboard.type(lines.join('\n') + '\n');

  await read(zone('X9014002'));
  assert.match(await verdict('not_checked'), /Could not ask[^]*not permitted/);
  await page.getByRole('button', { name: 'Ask for the purpose “Visa”' }).click();
  assert.match(await verdict('verified'), /Valid[^]*Passport · Vietnam[^]*does not prove who holds it/);
  await page.getByText('LE MINH ANH').waitFor();
  // An auditor needs this number, and has no other way to learn it.
  const { attestation_number: number } = JSON.parse(symbolon('--json', 'records', 'show', 'X9014002', '--profile', registrar));
  assert.match(await page.locator('.origin').innerText(), new RegExp(`attestation\\s+${number}\\b`, 'i'));
  await checkAccess(page);

  // The last person's green is gone with the next one's first line.
  const [first, second] = zone('X9014002', 'TRAN<<OTHER');
  await read([first]);
  await page.getByText('Line 1 was read').waitFor();
  assert.equal(await page.locator('.result').count(), 0);
  await read([second]);
  assert.match(await verdict('not_checked'), /Only the number matches/);
  await page.getByText('As read, and not confirmed').waitFor();
  await read([first, second.replace('921002', '921003')]);
  assert.match(await verdict('unreadable'), /check digit/);
  await read(['I<UTOD231458907<<<<<<<<<<<<<<<', '7408122F1204159UTO<<<<<<<<<<<6', 'ERIKSSON<<ANNA<MARIA<<<<<<<<<<']);
  assert.match(await verdict('not_checked'), /The state is not a member[^]*Card[^]*It was valid until 15 April 2012/);

  const expired = zone('X9014003', undefined, '240210');
  writeFileSync(table, [header, [...expired, ...row.replaceAll('X9014002', 'X9014003').replace('10/02/2033', '10/02/2024').split(',').slice(2)].join(',')].join('\n'));
  symbolon('publish', table, '--mapping', join(samples, 'travel_documents_vnm.mapping.toml'), '--yes', '--profile', registrar);
  await read(expired);
  assert.match(await verdict('status_unknown'), /^Expired/);
  assert.match(await page.locator('.origin').innerText(), /Status\s+not revoked/);
  await checkAccess(page);

  symbolon('records', 'revoke', 'X9014002', '--yes', '--profile', registrar);
  await read(zone('X9014002'));
  assert.match(await verdict('not_verified'), /Revoked/);

  // Beside a certificate, the banner names the passport as the document at fault.
  const [record, paper] = ['holder.json', 'holder.png'].map((name) => join(network.folder, name));
  const birth = { registration_number: '77-9', registration_date: '1992-10-20', sex: 'F', family_name: 'Tran', given_name: 'Le Minh Anh', birth_date: '1992-10-02' };
  const civil = ['--profile', network.profile('THA-DOPA', 'registrar')];
  writeFileSync(record, JSON.stringify(birth));
  symbolon('records', 'add', record, '--type', 'birth', '--keep-years', '100', '--yes', ...civil);
  symbolon('records', 'certificate', '77-9', '--out', paper, ...civil);
  const compareWith = async (passport) => {
    await page.getByRole('button', { name: 'Next person' }).click();
    await page.setInputFiles('.ask input[type=file]', paper);
    await page.getByRole('button', { name: 'Compare with a passport' }).click();
    await read(passport);
  };
  await compareWith(expired);
  assert.match(await verdict('status_unknown'), /^The passport has expired\s+The passport expired on 10 February 2024\.\s+The birth certificate is valid\.[^]*a current passport/);
  await checkAccess(page);
  await compareWith(zone('X9014002'));
  assert.match(await verdict('not_verified'), /^The passport is revoked\s+The birth certificate is valid\.[^]*Do not accept the passport/);
  assert.match(await page.locator('.result').innerText(), /Only the lines shown here are confirmed[^]*Birth certificate: Status\s+valid/);
  await checkAccess(page);
});

test('the desk that asked most stands out, and nobody can remove that', async () => {
  permit('BGD-ORG', ['VNM-XNC:birth:no_place:visa:1000']);
  const table = join(network.folder, 'curious.csv');
  const people = Array.from({ length: 270 }, (_, i) => `Khatun,Ayesha,${1930 + (i % 90)}-0${1 + Math.floor(i / 90)}-01,F`);
  writeFileSync(table, ['family_name,given_name,birth_date,sex', ...people, ''].join('\n'));
  symbolon(
    ...['lookup', '--table', table, '--answers', table + '.answers', '--issuer', 'BGD-ORG', '--type', 'birth', '--by', 'no_place'],
    ...['--purpose', 'visa', '--linearizable', '--profile', network.profile('VNM-XNC', 'verifier')],
  );

  const desk = await startDesk(network.profile('BGD-ORG', 'auditor'));
  const page = await open(desk.address);
  await page.getByRole('link', { name: 'Search journal' }).click();
  await page.getByRole('heading', { name: 'The journal is consistent' }).waitFor();
  const first = page.getByRole('row').nth(1);
  assert.match(await first.textContent(), /Immigration Department.*270.*Visa.*name and date of birth/);
  await page.getByRole('img', { name: 'Immigration Department: Limit: 1,000 a day · Most on one day: 270' }).locator('canvas').waitFor();
  await page.locator('.unusual').getByText('Immigration Department (Vietnam) sent an unusual number of queries (Visa): 270 answered, 0 refused.').waitFor();
  await page.getByText('Day by day').first().click();
  await page.getByRole('row', { name: /270 unusual 0$/ }).waitFor();
  await checkAccess(page);

  const [download] = await Promise.all([page.waitForEvent('download'), page.getByRole('button', { name: 'Save a copy' }).click()]);
  const copy = join(network.folder, 'journal.txt');
  await download.saveAs(copy);
  const elsewhere = JSON.parse(symbolon('--json', 'journal', 'show', copy, '--trust', join(network.net, 'trust.json')));
  assert.equal(elsewhere.rows[0].asked, 270);
  await page.getByLabel('Compare with an earlier copy').setInputFiles(copy);
  await page.getByText('It also agrees with your earlier copy').waitFor();

  // The agency's second node is admitted, but does not run.
  const { proposal } = JSON.parse(symbolon('--json', 'network', 'add-node', network.net, '--agency', 'BGD-ORG', '--learner'));
  for (const agency of ['BGD-ORG', 'THA-DOPA', 'PHL-PSA']) {
    symbolon('member', 'sign', proposal, '--yes', '--steward', join(network.net, agency, 'steward', 'steward.toml'));
  }
  symbolon('member', 'submit', proposal, '--profile', network.profile('BGD-ORG', 'operator'));
  await page.getByRole('button', { name: 'Check again' }).click();
  await page.getByRole('heading', { name: 'Not every journal could be read' }).waitFor();
  await page.getByText(/BGD-ORG-2.* could not be read/).waitFor();
  assert.match(await first.textContent(), /270/);

  // Somebody at the node removes a line.
  const folder = join(network.net, 'BGD-ORG', 'node', 'data', 'journal');
  const file = join(folder, readdirSync(folder).sort().at(-1));
  const lines = readFileSync(file, 'utf8').split('\n');
  writeFileSync(file, [...lines.slice(0, 2), ...lines.slice(3)].join('\n'));
  await page.getByRole('button', { name: 'Check again' }).click();
  await page.getByRole('heading', { name: 'The journal was changed' }).waitFor();
  await page.getByText('line 2 of the journal is missing').waitFor();
  await checkAccess(page);
});

test('a page that was opened during an outage recovers by itself', async () => {
  const alone = startNetwork('THA-DOPA');
  const page = await open((await startDesk(alone.profile('THA-DOPA', 'verifier'))).address);
  alone.kill('THA-DOPA');
  await page.getByRole('link', { name: 'Person without papers' }).click();
  await page.getByRole('alert').getByText('The network is not responding').waitFor();
  symbolon('network', 'up', alone.net);
  await page.getByText('No office permits').waitFor();
  assert.equal(await page.getByRole('alert').count(), 0);
});
