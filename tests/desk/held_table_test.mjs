// Tables that would change much or have doubtful values: their questions and answers, and what the page says about each run.
import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { checkAccess, open, startDesk, startNetwork, symbolon } from './desk.mjs';
import { checkLayout } from './layout.mjs';
import { zone } from './zone.mjs';

const network = startNetwork('THA-DOPA', 'VNM-XNC');
const button = (page, name) => page.getByRole('button', { name, exact: true });
const heading = (page, name) => page.getByRole('heading', { name, exact: true });
const shown = (page) => page.locator('main').innerText();
const wellMade = async (page) => (await checkLayout(page), await checkAccess(page), await page.setViewportSize({ width: 1280, height: 900 }));

async function press(page, ...names) {
  for (const name of names) await button(page, name).click();
}

const FAMILIES = ['Rahman', 'Hossain', 'Khatun', 'Sarkar', 'Miah', 'Chowdhury', 'Biswas', 'Talukder'];
const GIVEN = ['Amina', 'Farida', 'Laila', 'Nasrin', 'Rokeya', 'Shirin', 'Tahmina', 'Yasmin'];
/** `more` returns further or other cells of a row. */
const births = (count, more = () => ({})) =>
  FAMILIES.slice(0, count).map((family_name, at) => ({
    registration_number: `N${at + 1}`,
    registration_date: '2024-05-06',
    family_name,
    given_name: GIVEN[at],
    sex: 'F',
    birth_date: `2024-04-1${at}`,
    birth_place: 'Dacca',
    ...more(at),
  }));
const inDhaka = () => ({ birth_place: 'Dhaka' });

function write(name, rows) {
  const file = join(network.folder, name);
  writeFileSync(file, [Object.keys(rows[0]), ...rows.map(Object.values), ''].join('\n'));
  return file;
}

let offices = 0;
/** An office with a vault of its own. */
function newOffice(agency = 'THA-DOPA') {
  const name = `o${++offices}`;
  symbolon('network', 'add-office', network.net, '--agency', agency, '--name', name);
  const profile = network.profile(agency, `office-${name}`);
  const run = (...args) => JSON.parse(symbolon('--json', ...args, '--profile', profile));
  /** Publishes as a nightly job does. */
  const job = (rows, { type = 'birth', source = 'Register', onlyStatuses = false } = {}) => {
    const mapping = join(network.folder, 'night.toml');
    const fields = Object.keys(rows[0]).filter((column) => column !== 'status').map((column) => `${column} = { column = "${column}" }`);
    const statuses = 'status' in rows[0] ? ['[status."status"]', ...['valid', 'suspended', 'revoked'].map((status) => `"${status}" = "${status}"`)] : [];
    writeFileSync(mapping, ['version = 4', `source = "${source}"`, `record_type = "${type}"`, 'keep_years = 100', `only_statuses = ${onlyStatuses}`, '[fields]', ...fields, ...statuses, ''].join('\n'));
    return run('publish', write('night.csv', rows), '--mapping', mapping, '--yes', ...(onlyStatuses ? [] : ['--correct']));
  };
  return { profile, run, job, record: (number) => run('records', 'show', number), open: async () => open((await startDesk(profile)).address) };
}

const goToTables = (page) => page.getByRole('link', { name: 'Publish records' }).click();
const choose = (page, rows) => page.setInputFiles('input[type=file]', write('births.csv', rows));

/** A new office has published these rows with a job, and shows the page for tables. */
async function withPublished(rows) {
  const office = newOffice();
  office.job(rows);
  const page = await office.open();
  await goToTables(page);
  return { office, page };
}

async function holdCorrections(page, rows = births(8, inDhaka)) {
  await choose(page, rows);
  await page.getByText('the whole table will be held').waitFor();
  await press(page, 'Publish 2 new, and correct 6');
  await heading(page, 'The table is held').waitFor();
}

async function showHistory(page, { attestation_number }) {
  await page.evaluate((address) => (location.hash = address), `#records/${attestation_number}`);
  await press(page, 'Show history');
  return page.locator('.log').innerText();
}

test('a held table publishes no row, and goes through without a second upload', async () => {
  const { office, page } = await withPublished(births(6));
  await holdCorrections(page);
  await page.reload();
  await heading(page, 'The table is held').waitFor();
  assert.match(await shown(page), /births\.csv[^]*Place of birth would change in 6 of 6\.[^]*New rows that wait too: 2\.[^]*Amina Rahman[^]*Dacca\s+Dhaka/);
  assert.throws(() => office.record('N7'));
  await wellMade(page);
  await press(page, 'The changes are right', 'Confirm');
  await heading(page, '8 records are attested').waitFor();
  assert.deepEqual(office.run('records', 'cases').cases, []);
  assert.match(await showHistory(page, office.record('N1')), /Correction · Place of birth\s+From: .births\.csv[^]*Publication\s+From: .night\.csv/);
});

test('an answer in the work queue publishes the table too, also after an approval', async () => {
  const office = newOffice();
  office.job(births(6));
  for (const name of ['ana', 'ben']) {
    writeFileSync(join(network.folder, name), `the words of ${name}`);
    office.run('clerk', 'add', name, '--role', 'clerk', '--new-passphrase-file', join(network.folder, name));
  }
  office.run('clerk', 'rule', 'correct');
  const { address } = await startDesk(office.profile);
  const logIn = async (name) => {
    const page = await open(address);
    await page.getByLabel('User name').fill(name);
    await page.getByLabel('Your passphrase').fill(`the words of ${name}`);
    await press(page, 'Log in');
    return page;
  };
  const [ana, ben] = [await logIn('ana'), await logIn('ben')];
  const review = async (page) => {
    await page.getByRole('link', { name: 'Approvals' }).click();
    await page.getByRole('table').getByRole('button').click();
  };
  await goToTables(ana);
  await holdCorrections(ana);
  await press(ana, 'The changes are right', 'Confirm');
  await ana.getByText('a second clerk must approve this').waitFor();
  await review(ben);
  await ben.getByText('Answer: The changes are right').waitFor();
  await ben.getByRole('button', { name: /^Approve/ }).click();
  await review(ana);
  await ana.locator('.request .choices button').first().click();
  await heading(ana, '8 records are attested').waitFor();
});

test('the published values of one attribute are kept, and the other changes are made', async () => {
  const { office, page } = await withPublished(births(6));
  await holdCorrections(page, births(8, (at) => ({ ...inDhaka(), ...(at === 0 && { registration_date: '2024-05-07' }) })));
  await press(page, 'Keep the published values');
  await page.getByLabel('Detail that stays as it is published').selectOption('Place of birth');
  assert.match(await page.getByRole('dialog').innerText(), /Amina Rahman\s+Dacca\s+Dhaka\s+Cancel/);
  await wellMade(page);
  await press(page, 'Confirm');
  await heading(page, '3 records are attested').waitFor();
  const { birth_place, registration_date } = office.record('N1').attributes;
  assert.deepEqual([birth_place, registration_date], ['Dacca', '2024-05-07']);
});

test('a wrong table leaves neither a question nor its reading of the columns', async () => {
  const { office, page } = await withPublished(births(6));
  await choose(page, births(6));
  await page.getByText('Change how the columns are read').click();
  await page.getByLabel(/^given_name/).selectOption({ label: 'Family name, or the whole name' });
  await page.getByLabel(/^family_name/).selectOption({ label: 'Given names' });
  await press(page, 'Correct 6 records', 'The table was wrong', 'Confirm');
  await page.getByText('The held rows are discarded.').waitFor();
  await heading(page, 'Publish records from your register').waitFor();
  await choose(page, births(6));
  await page.getByText('6 rows: 6 were published before.').waitFor();
  assert.deepEqual(office.run('records', 'cases').cases, []);
});

test('a table with exchanged numbers is held, and shows which records it repeats', async () => {
  const withMother = (at) => ({ mother_family_name: FAMILIES[at], mother_given_name: 'Salma', mother_personal_number: `700${at}` });
  const { page } = await withPublished(births(6, withMother));
  await choose(page, births(6, (at) => ({ ...withMother(at), registration_number: `700${at}`, mother_personal_number: `N${at + 1}` })));
  await page.getByText('the whole table will be held').waitFor();
  await press(page, 'Publish 6 records');
  await page.getByText('Rows that do not fit the published records: 6.').waitFor();
  assert.match(await shown(page), /Does not fit this record: Amina Rahman, N1[^]*N1\s+7000/);
  assert.equal(await button(page, 'Keep the published values').count(), 0);
});

test('a job’s held table waits in the work queue, and suspends provisionally', async () => {
  const office = newOffice();
  office.job(births(8, () => ({ status: 'valid' })));
  const night = () => office.job(births(8, (at) => (at === 0 ? { status: 'revoked' } : { ...inDhaka(), status: 'valid' })));
  assert.throws(night, { status: 2 });
  const page = await office.open();
  await page.evaluate((address) => (location.hash = address), `#records/${office.record('N1').attestation_number}`);
  await page.getByText('Register (provisional)').first().waitFor();
  await page.getByRole('link', { name: 'Work queue' }).click();
  await press(page, 'Review: night.csv');
  await page.getByText('Records that are suspended provisionally until you answer: 1.').waitFor();
  await press(page, 'The changes are right', 'Confirm');
  await page.getByText('Publish their table again').waitFor();
  assert.equal(night().corrected, 7);
});

/** One row has lost a letter, and two have a placeholder for a date. */
const withDoubts = () => births(5, (at) => [{ birth_place: 'Dh?ka' }, { birth_date: '1900-01-01' }, { birth_date: '1900-01-01' }][at]);

test('each doubt of a table is one question, and only its answer lets its rows through', async () => {
  const { office, page } = await withPublished(births(8).slice(7));
  await choose(page, withDoubts());
  await page.getByText('5 rows: 2 can be published, waiting for an answer: 3.').waitFor();
  const [dates, letters] = [/^birth_date/, /^birth_place/].map((name) => page.getByRole('group', { name }));
  assert.match(await dates.innerText(), /Rows with this doubt: 2\s+Line 3, N2, Farida Hossain: 1900-01-01 \(rows with this text: 2\)/);
  assert.doesNotMatch(await shown(page), /cannot be published/);
  assert.equal(await page.getByRole('radio', { checked: true }).count(), 0);
  await wellMade(page);
  await letters.getByLabel('The rows are right').check();
  await choose(page, withDoubts());
  assert.equal(await page.getByRole('radio', { checked: true }).count(), 0, 'another file has no answers');
  await letters.getByLabel('The rows are right').check();
  await dates.getByLabel('Leave the rows out').check();
  await press(page, 'Publish 3 records');
  await heading(page, '3 records are attested').waitFor();
  assert.equal(office.record('N1').attributes.birth_place, 'Dh?ka');
  assert.throws(() => office.record('N2'));
  assert.deepEqual(office.run('records', 'cases').cases, []);
});

test('a doubt that is left open waits in the work queue, and its answer publishes the rows without a second upload', async () => {
  const { office, page } = await withPublished(births(8).slice(7));
  await choose(page, births(2, (at) => at === 0 && { birth_place: 'Dh?ka' }));
  await press(page, 'Publish the 1 good row');
  assert.doesNotMatch(await shown(page), /left out/);
  await page.getByRole('link', { name: 'Answer in the work queue' }).click();
  await page.getByRole('row', { name: /Doubtful values/ }).getByRole('button').click();
  assert.match(await shown(page), /Doubtful values: .birth_place[^]*Some letters seem to be lost[^]*Line 2, Rahman, Amina.*N1: Dh\?ka/);
  await wellMade(page);
  await press(page, 'There is no value', 'Confirm');
  await page.getByText('1 record was published before.').waitFor();
  assert.equal(office.record('N1').attributes.birth_place, undefined);
});

test('a file of the same name is read again, a wrong retention period is named at its field, and Cancel ends the review', async () => {
  const page = await newOffice().open();
  await goToTables(page);
  await choose(page, births(1));
  await button(page, 'Publish 1 record').waitFor();
  await choose(page, births(2));
  await button(page, 'Publish 2 records').waitFor();
  assert.equal(await page.locator('input[type=file]').inputValue(), '', 'a browser reports only a file that is not chosen already');
  for (const years of ['0', '250', '7.5', '75']) {
    await page.getByLabel('Legal retention period').fill(years);
    await page.keyboard.press('Enter');
    const isWrong = years !== '75';
    assert.deepEqual([await page.getByText('Enter a whole number from 1 to 200.').isVisible(), await button(page, 'Publish 2 records').isDisabled()], [isWrong, isWrong], years);
  }
  await press(page, 'Cancel');
  await heading(page, 'Publish records from your register').waitFor();
  await page.getByText('Undo a publication').waitFor();
});

test('the page and the history say what a run or an undo has done', async () => {
  const { office, page } = await withPublished(births(2, () => ({ status: 'valid' })));
  await choose(page, births(2, () => ({ status: 'suspended' })));
  await press(page, 'Change the statuses');
  await heading(page, 'Records suspended: 2').waitFor();
  const undo = async () => {
    await page.getByText('Undo a publication').click();
    await button(page, 'Preview changes').first().click();
    await page.getByLabel('Leave these records for later').check();
    await press(page, 'Yes, undo it');
  };
  office.job(births(2, () => ({ ...inDhaka(), status: 'suspended' })));
  await undo();
  await heading(page, 'No record has changed').waitFor();
  await press(page, 'Back');
  office.job(births(3, () => ({ birth_place: 'Sylhet', status: 'suspended' })));
  await undo();
  await heading(page, 'The publication is only partly undone').waitFor();
  assert.match(await showHistory(page, office.record('N3')), /Revocation · Publication undone/);
});

test('the history of a duplicate names the record that was kept', async () => {
  const office = newOffice();
  const [one] = births(1, () => ({ mother_family_name: 'Begum', mother_given_name: 'Salma' }));
  office.job([one]);
  office.job([one, { ...one, registration_number: 'N2' }]);
  const [{ id }] = office.run('records', 'cases').cases;
  office.run('records', 'decide', String(id), 'one-person', '--survivor', String(office.record('N1').attestation_number));
  const history = await showHistory(await office.open(), office.record('N2'));
  assert.match(history, /Revoked as a duplicate of record .N1/);
  assert.doesNotMatch(history, /case \d|Attestation kept/i);
});

const passport = (document_number, more) => ({
  document_number,
  mrz: zone(document_number, 'TRAN<<MINH', '340210').join(''),
  mrz_format: 'td3',
  document_code: 'P',
  issuing_state: 'VNM',
  family_name: 'Tran',
  given_name: 'Minh',
  sex: 'F',
  birth_date: '1992-10-02',
  nationality: 'VNM',
  issue_date: '2024-02-10',
  expiry_date: '2034-02-10',
  replaces_document_number: '',
  ...more,
});

test('one answer suspends the passports that a source has replaced', async () => {
  const office = newOffice('VNM-XNC');
  office.job([passport('X1000001')], { type: 'travel_document' });
  office.job([passport('X1000002', { issue_date: '2025-02-10', replaces_document_number: 'X1000001' })], { type: 'travel_document' });
  const page = await office.open();
  await press(page, 'Review: Register');
  await heading(page, 'Replaced documents: 1').waitFor();
  await page.getByRole('link', { name: 'Minh Tran, X1000001' }).waitFor();
  await wellMade(page);
  await press(page, 'Suspend them all', 'Confirm');
  await page.getByText('The case is closed.').waitFor();
  assert.equal(office.record('X1000001').status, 'suspended');
});

test('a clerk lifts the suspension of a returning row, and says in how many days all parts come', async () => {
  const office = newOffice();
  office.job(births(2));
  const [first, second] = births(2, () => ({ status: 'suspended' }));
  const report = (row) => office.job([row], { source: 'Police', onlyStatuses: true });
  report(first);
  office.run('records', 'reinstate', 'N1', '--yes');
  report(second);
  report(first);
  const page = await office.open();
  await press(page, 'Review: Amina Rahman', 'Lift the suspension');
  const days = page.getByLabel('Days within which the source sends all parts');
  await days.fill('400');
  await page.getByText('Enter a whole number from 1 to 366.').waitFor();
  assert(await button(page, 'Confirm').isDisabled());
  await wellMade(page);
  await days.fill('7');
  await press(page, 'Confirm');
  await page.getByText('The case is closed.').waitFor();
  assert.equal(office.record('N1').status, 'valid');
});

test('an entry that its source restores is published by a clerk', async () => {
  const office = newOffice();
  for (const status of ['valid', 'revoked', 'valid']) office.job(births(1, () => ({ status })));
  const page = await office.open();
  await press(page, 'Review: Amina Rahman');
  await page.getByText('Its source has cancelled this entry, and now lists it as valid again.').waitFor();
  await page.locator('button.final').click();
  await press(page, 'Confirm');
  await page.locator('.outcome').waitFor();
  assert.equal(office.record('N1').status, 'valid');
});
