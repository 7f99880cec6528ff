// Many papers at once: what needs attention comes first, also in the report.
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { checkAccess, longTest, open, rest, startDesk, startNetwork, symbolon } from './desk.mjs';

const network = startNetwork('THA-DOPA', 'VNM-XNC');
network.publish('THA-DOPA', 'births_tha');
const registrar = network.profile('THA-DOPA', 'registrar');
const desk = await startDesk(network.profile('VNM-XNC', 'verifier'), {}, '--accept-expired'); // the sample passports will expire

function codeOf(number) {
  const file = join(network.folder, number);
  symbolon('records', 'export', number, '--out', file + '.json', '--profile', registrar);
  symbolon('present', file + '.json', '--disclose', 'family_name,given_name', '--out', file);
  return readFileSync(file, 'utf8');
}

test('pictures, PDF files and a list of codes are checked together', async () => {
  const pdf = join(network.folder, 'a.pdf');
  symbolon('records', 'certificate', '910-2567-00002', '--out', pdf, '--profile', registrar);
  const codes = codeOf('910-2567-00003') + codeOf('910-2567-00008') + 'rubbish\r\n';
  symbolon('records', 'revoke', '910-2567-00008', '--yes', '--profile', registrar);

  const page = await open(desk.address);
  await page.getByRole('link', { name: 'Check a list' }).click();
  await checkAccess(page);
  await page.setInputFiles('input[type=file]', [
    { name: '=1+1.pdf', mimeType: 'application/pdf', buffer: readFileSync(pdf) },
    { name: 'codes.txt', mimeType: 'text/plain', buffer: Buffer.from(codes) },
  ]);
  await page.getByRole('heading', { name: '2 of 4 are valid' }).waitFor();
  const answers = await page.locator('tbody strong').allTextContents();
  assert.deepEqual(answers, ['Not valid', 'Not readable', 'Valid', 'Valid']);
  await checkAccess(page);

  const [download] = await Promise.all([page.waitForEvent('download'), page.getByRole('button', { name: 'Save the report' }).click()]);
  const report = readFileSync(await download.path(), 'utf8').split('\r\n');
  assert.match(report[1], /^"Not valid","The office that issued it has revoked it.","[^"]+","Department of Provincial Administration","\d+","codes.txt, code 2"$/);
  assert.match(report[3] + report[4], /"'=1\+1\.pdf"/, 'a spreadsheet takes no cell for a formula');
});

const xnc = network.profile('VNM-XNC', 'registrar');
const upload = (page, name, text) => page.setInputFiles('input[type=file]', { name, mimeType: '', buffer: Buffer.from(text) });

/** A PAXLST. Each person is [name, passport number, issuing state]. */
function paxlst(people) {
  const details = people.flatMap(([name, number, state]) => [`NAD+FL+++${name}`, ...(number ? [`DOC+P+${number}`, `LOC+91+${state}`] : [])]);
  const segments = ['UNH+1+PAXLST:D:05B:UN:IATA', 'BGM+745', 'TDT+20+ZZ10', 'LOC+125+HAN', 'LOC+87+BKK', ...details, `CNT+42:${people.length}`];
  return ['UNB+UNOA:4+AIR+GOV+260301:0900+7', ...segments, `UNT+${segments.length + 1}+1`, 'UNZ+1+7'].map((segment) => segment + "'\n").join('');
}

/** What the command says with --json, and its exit code. */
function command(...args) {
  const { stdout, status } = spawnSync(join(process.env.SYMBOLON_BIN, 'symbolon'), ['--json', ...args], { encoding: 'utf8' });
  return { ...JSON.parse(stdout), exit: status };
}

test('a passenger list costs what was said, and only after a click', async () => {
  const steward = join(network.net, 'VNM-XNC', 'steward', 'steward.toml');
  symbolon('member', 'lookup-keys', '--profile', xnc, '--steward', steward, '--budget', 'all:travel_document:all:border:4');
  network.publish('VNM-XNC', 'travel_documents_vnm');
  symbolon('records', 'revoke', 'X9014002', '--yes', '--profile', xnc);
  const linh = ['NGUYEN:THI MAI LINH', 'X9007001', 'VNM'];
  const list = paxlst([linh, ['MARTIN:LEA', '12AB34567', 'FRA'], ['=A1', 'X9999999', 'VNM'], linh, ['LE:AN'], ['TRAN:MINH ANH', 'X9014002', 'VNM']]);
  const file = join(network.folder, 'flight.edi');
  writeFileSync(file, list);
  const verifier = ['--profile', network.profile('VNM-XNC', 'verifier')];
  assert.deepEqual(command('travellers', file, '--count', ...verifier).budget, [{ office: 'VNM-XNC', passports: 3, queries: 3, per_day: 4 }]);
  assert.equal(command('travellers', file, ...verifier).error.code, 'FAILED_PRECONDITION');
  for (const how of [[], ['--lines']]) assert.equal(command('verify', file, ...how, ...verifier).traveller_list, true);

  const page = await open(desk.address);
  await upload(page, 'flight.txt', list);
  await page.getByText('Open “Check a list”, and choose the file there.').waitFor();
  await page.getByRole('link', { name: 'Check a list' }).click();
  await upload(page, 'cut.edi', list.slice(0, -30));
  await page.getByText('The list is cut off, so nobody was checked.').waitFor();
  await page.getByRole('button', { name: 'Choose other files' }).click();
  await upload(page, 'flight.txt', list);
  await page.getByText('Up to 3 of the 4 allowed per day.').waitFor();
  await checkAccess(page);
  await page.getByRole('button', { name: 'Check the travellers' }).click();
  await page.getByRole('heading', { name: 'Travellers to stop: 2 of 6' }).waitFor();
  const answers = () => page.locator('tbody strong').allTextContents();
  assert.deepEqual(await answers(), ['Not valid', 'Not found', 'Not checked', 'Not checked', 'Number matches', 'Number matches']);
  await page.getByText('A match proves only that the issuing state has a valid record with this number.').waitFor();
  await checkAccess(page);
  const [download] = await Promise.all([page.waitForEvent('download'), page.getByRole('button', { name: 'Save the report' }).click()]);
  assert.match(readFileSync(await download.path(), 'utf8').split('\r\n')[2], /^"Not found",".*","'=A1",.*"VNM","X9999999","Immigration Department","line 13"$/);

  // One query is left, so nothing before the click has used any.
  await page.getByRole('button', { name: 'Check others' }).click();
  await upload(page, 'crew.csv', 'Name,Rank,Nationality,Passport No.\nTran Minh Anh,Master,Viet Nam,X9014002\nNguyen Linh,Cook,VN,X9007001\n');
  assert(await page.getByRole('button', { name: 'Check the travellers' }).isDisabled());
  await page.getByLabel('Which state issued the passports in crew.csv?').selectOption('Column “Nationality”');
  await page.getByRole('list', { name: 'Columns that were read' }).getByText(/“Passport No.”.*“Nationality”.*No column/).waitFor();
  await page.getByRole('button', { name: 'Check the travellers' }).click();
  await page.getByText('Today’s query limit for this office has been reached. The issuing state is assumed.').waitFor();
  assert.deepEqual(await answers(), ['Not valid', 'Not checked']);
});

/** Drops a file on an element, as a person does with the mouse. */
async function drop(element, name, text) {
  await rest(element.page());
  await element.evaluate(
    (target, [called, content]) => {
      const dataTransfer = new DataTransfer();
      dataTransfer.items.add(new File([content], called));
      target.dispatchEvent(new DragEvent('drop', { dataTransfer, bubbles: true, cancelable: true }));
    },
    [name, text],
  );
}

const HEADER = 'Family name,Given names,Date of birth,Passport number,Issuing state,Expiry date\n';

test('a revoked eVisa of a non-member’s citizen is red and first, and all who must be stopped are in view', async () => {
  const visa = join(network.folder, 'visa.json');
  const holder = { family_name: 'Martin', given_name: 'Lea', sex: 'F', birth_date: '1990-02-01', passport_state: 'FRA', passport_number: '12AB34567' };
  writeFileSync(visa, JSON.stringify({ ...holder, visa_number: 'EV1', valid_from: '2026-01-01', expiry_date: '2060-01-01', entries: 'single', stay_days: '30' }));
  // A desk offers to check its own eVisas only if its office issues documents. Nobody here fetches the list.
  writeFileSync(xnc, `status_lists = "https://lists.example/statuslists"\n${readFileSync(xnc, 'utf8')}`);
  symbolon('signer', 'new', '--country', 'VN', '--profile', xnc);
  symbolon('records', 'add', visa, '--type', 'visa', '--keep-years', '50', '--yes', '--profile', xnc);
  symbolon('records', 'revoke', 'EV1', '--yes', '--profile', xnc);
  const expired = ['Anna', 'Ben', 'Cleo', 'Dirk'].map((name, i) => `Vogel,${name},1980-01-01,C01X0000${i},DEU,2021-03-04\n`);
  const file = join(network.folder, 'pax.csv');
  writeFileSync(file, [HEADER, 'Rossi,Eva,1985-05-06,YA1234567,ITA,2060-01-01\n', ...expired, 'Martin,Lea,1990-02-01,12AB34567,FRA,2060-01-01\n'].join(''));

  const page = await open((await startDesk(xnc)).address, { viewport: { width: 1280, height: 800 } });
  await page.getByRole('link', { name: 'Check a list' }).click();
  await page.setInputFiles('input[type=file]', file);
  await page.getByLabel('Check eVisas too?').selectOption('VNM');
  await page.getByRole('button', { name: 'Check the travellers' }).click();
  await page.locator('.not_verified > .verdict').getByRole('heading', { name: 'Travellers to stop: 5 of 6' }).waitFor();
  assert.deepEqual(await page.locator('.counts li').allInnerTexts(), ['Not valid: 1', 'Expired: 4', 'No eVisa found: 1']);
  const rows = page.locator('.travellers tbody tr');
  assert.match(await rows.first().and(page.locator('.not_verified')).innerText(), /^Martin Lea[^]*\sNot valid\n.*The visa was revoked/);
  assert(await rows.nth(4).evaluate((row) => row.getBoundingClientRect().bottom <= innerHeight), 'the fifth person is in view');
  assert.match(await page.locator('.result').innerText(), /Other travellers[^]*Rossi Eva[^]*Notes[^]*Column “Passport number”/);
  await checkAccess(page);

  const args = ['travellers', file, '--visa-for', 'VNM', '--yes', '--profile', xnc];
  const { exit, outcome, people } = command(...args);
  assert.deepEqual([exit, outcome, people[0].name, people[0].result], [1, 'stop', 'Martin Lea', 'not_valid']);
  const { stdout } = spawnSync(join(process.env.SYMBOLON_BIN, 'symbolon'), args, { encoding: 'utf8' });
  assert.match(stdout, /^✗ Travellers to stop: 5 of 6 \(not valid: 1, expired: 4, no eVisa found: 1\)\n\n✗ not valid .*Martin Lea.*was revoked[^]*number from "Passport number"/);
});

test('a file that is dropped on a report, or beside it, takes its place', async () => {
  const page = await open(desk.address);
  await page.getByRole('link', { name: 'Check a list' }).click();
  const check = async (headline) => {
    await page.getByRole('button', { name: 'Check the travellers' }).click();
    await page.getByRole('heading', { name: headline }).waitFor();
  };
  await drop(page.locator('h1'), 'first.csv', HEADER + 'Rossi,Eva,1985-05-06,YA1234567,ITA,2060-01-01\n');
  await check('Not everybody is confirmed');
  await drop(page.locator('.verdict'), 'second.csv', HEADER + 'Vogel,Anna,1980-01-01,C01X00000,DEU,2021-03-04\n');
  await check('Travellers to stop: 1 of 1');
  assert.doesNotMatch(await page.locator('.result').innerText(), /Rossi|first\.csv/);
  await drop(page.locator('header'), 'empty.csv', '');
  await page.getByRole('alert').getByText('is empty').waitFor();
  assert.equal(await page.locator('.result').count(), 0);
});

longTest('a PDF file is counted by its pages, and names have no filler signs', async () => {
  const pdf = join(network.folder, 'passports.pdf');
  symbolon('records', 'certificate', 'X9007001', 'X9021003', '--out', pdf, '--profile', xnc);
  const page = await open(desk.address);
  await page.getByRole('link', { name: 'Check a list' }).click();
  await page.evaluate(() => {
    globalThis.shown = new Set();
    const note = () => globalThis.shown.add(document.querySelector('label[for=progress]')?.textContent);
    new MutationObserver(note).observe(document.body, { subtree: true, childList: true, characterData: true });
  });
  await page.setInputFiles('input[type=file]', pdf);
  await page.getByRole('heading', { name: '2 of 2 are valid' }).waitFor();
  assert(await page.evaluate(() => globalThis.shown.has('Looking for codes: 1 of 2 pages')));
  assert.deepEqual(await page.locator('tbody td:nth-child(2)').allTextContents(), ['THI MAI LINH NGUYEN', 'VAN AN NGUYEN']);
});
