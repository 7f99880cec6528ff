// What a court reads: the report on a past status, and the changes of an agency's keys.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { checkAccess, longTest, open, rest, startDesk, startNetwork, symbolon } from './desk.mjs';
import { intercept } from './handlers.mjs';
import { checkLayout } from './layout.mjs';
import { wordsIn } from './words.mjs';

const BIRTH = '910-2567-00002';

const network = startNetwork('THA-DOPA', 'PHL-PSA', 'UNHCR-REG');
network.publish('THA-DOPA', 'births_tha');
const registrar = network.profile('THA-DOPA', 'registrar');
const auditor = network.profile('UNHCR-REG', 'auditor');
const change = (act) => JSON.parse(symbolon('--json', 'records', act, BIRTH, '--yes', '--profile', registrar));

// The longest answer: today, more versions and more changes of each than the first page shows.
const certificate = join(network.folder, 'certificate.pdf');
let newest;
for (let version = 0; version < 4; version++) {
  if (version === 3) symbolon('records', 'certificate', BIRTH, '--out', certificate, '--profile', registrar);
  change('suspend');
  change('reinstate');
  newest = change('reissue');
}
const desk = await startDesk(auditor);

// In this zone it is about noon, so all of that has happened on one local day.
const hoursAhead = 12 - new Date().getUTCHours();
const zone = `Etc/GMT${hoursAhead > 0 ? '-' : '+'}${Math.abs(hoursAhead)}`;
const today = new Date().toISOString().slice(0, 10);

async function printedPages(page) {
  await rest(page);
  const pdf = await page.pdf({ format: 'A4', margin: { top: '15mm', bottom: '15mm', left: '15mm', right: '15mm' } });
  return execFileSync('pdftotext', ['-', '-'], { input: pdf, encoding: 'utf8' }).split('\f').map((text) => text.replace(/\s+/g, ' '));
}

async function reportOnCertificate(locale) {
  const page = await open(desk.address, { locale, timezoneId: zone });
  await page.locator('a[href="#attestation"]').click();
  await page.fill('#day', today);
  await page.setInputFiles('input[type=file]', certificate);
  await page.locator('.answer').waitFor();
  return page;
}

test('the answer for all versions fits the first page, and the evidence follows', async () => {
  const page = await reportOnCertificate('en-GB');
  await checkAccess(page);
  await checkLayout(page);
  const [first, second, ...others] = await printedPages(page);
  assert.match(first, /Date of birth.*the whole day.*The version asked about.*It was valid.*In between, at times: It was suspended.*Earlier version.*Later version: attestation \d+ \(the newest\).*Further versions/);
  assert.match(first, /It had been replaced The ledger does not say why, or whether it was wrong from the start\. Ask the issuer\./);
  assert(first.includes(wordsIn('en')['past.times']), 'the last sentence of the answer');
  assert.doesNotMatch(first, /signed head|symbolon audit|Hash|Entry \d/);
  assert.match(second, /^ ?Evidence for attestation/);
  assert([second, ...others].join(' ').includes('symbolon audit --profile'));
});

test('a certificate that was valid, and was revoked later, may have been wrong from the start', async () => {
  const paper = join(network.folder, 'fraud.png');
  symbolon('records', 'certificate', '910-2567-00003', '--out', paper, '--profile', registrar);
  // The form asks about whole minutes, and the ledger is not yet a minute old. So the question names this second.
  const second = `${new Date().toISOString().slice(0, 19)}Z`;
  const page = await open(desk.address);
  await page.getByRole('heading', { name: 'The history is sound' }).waitFor();
  await page.waitForFunction((until) => Date.now() > until, Date.parse(second) + 1000);
  symbolon('records', 'revoke', '910-2567-00003', '--ground', 'fraud', '--yes', '--profile', registrar);
  symbolon('status', '0', '--linearizable', '--profile', auditor);
  await intercept(page, '**/api/run', (route) => route.continue({ postData: route.request().postData().replace('2001-01-01', second) }));
  await page.locator('a[href="#attestation"]').click();
  await page.fill('#day', '2001-01-01');
  await page.setInputFiles('input[type=file]', paper);
  await page.locator('.answer').waitFor();
  await checkAccess(page);
  const [first] = await printedPages(page);
  assert.match(first, /It was valid The issuer later withdrew it\. The ledger does not say why, or whether it was wrong from the start\. Ask the issuer\./);
});

longTest('the answer fits the first page in every language', async () => {
  for (const locale of ['ar', 'bn', 'es', 'fr', 'pt', 'th']) {
    const page = await reportOnCertificate(locale);
    await checkLayout(page);
    await page.locator('.answer ~ section').evaluateAll((sections) => sections.forEach((section) => section.remove()));
    assert.equal((await printedPages(page)).filter((text) => text.trim()).length, 1, locale);
  }
});

test('a day and its times are those of the chosen zone, under its present name', async () => {
  const page = await open(desk.address, { timezoneId: 'Asia/Calcutta' });
  await page.locator('a[href="#attestation"]').click();
  await page.fill('#number', String(newest.attestation_number));
  await page.fill('#day', '2024-10-27');
  await page.getByRole('button', { name: 'Make the report' }).click();
  assert.match(await page.locator('.answer').innerText(), /27 October 2024, the whole day[^]*Asia\/Kolkata[^]*It was not yet attested[^]*GMT\+5:30/);
  assert.doesNotMatch(await page.locator('.answer').innerText(), /does not mean valid/);
  assert.match(await page.locator('.version').last().innerText(), /Later: attested.*\s+Later: replaced/);

  await page.locator('a[href="#attestation"]').click();
  await page.fill('#number', '0');
  await page.fill('#day', '2024-10-27');
  await page.fill('#clock', '02:30');
  await page.getByLabel('Time zone').selectOption('Europe/Paris');
  await page.getByRole('button', { name: 'Make the report' }).click();
  await page.getByText('skip or repeat this time').waitFor();
});

function decide(...what) {
  const proposal = join(network.folder, `${what[0]}.proposal`);
  symbolon('member', 'propose', ...what, '--out', proposal, '--profile', auditor);
  for (const agency of ['THA-DOPA', 'PHL-PSA']) symbolon('member', 'sign', proposal, '--yes', '--steward', join(network.net, agency, 'steward', 'steward.toml'));
  symbolon('member', 'submit', proposal, '--profile', network.profile('THA-DOPA', 'operator'));
}

test('the command, the desk and the table say the same about keys', async () => {
  const office = [network.net, '--agency', 'THA-DOPA', '--name', 'Tak'];
  symbolon('network', 'add-office', ...office);
  symbolon('network', 'stop-office', ...office, '--yes');
  decide('agency', 'THA-DOPA', '--remove-client', join(network.net, 'THA-DOPA', 'verifier', 'tls.crt'));
  decide('policy', '--remove-steward', 'UNHCR-REG/1', '--threshold', '2');
  symbolon('status', '0', '--linearizable', '--profile', auditor);
  const table = join(network.folder, 'entries.csv');
  symbolon('ledger', 'list', '--out', table, '--profile', auditor);
  const page = await open(desk.address);
  await page.getByRole('heading', { name: 'The history is sound' }).waitFor();
  await page.getByRole('link', { name: 'Ledger entries' }).click();
  for (const said of [symbolon('ledger', 'list', '--profile', auditor), readFileSync(table, 'utf8'), await page.locator('.entries').innerText()]) {
    assert.match(said, /batch key 1001 (\(\w+\) )?is new/);
    assert.match(said, /batch key 1001 (\(\w+\) )?ends/);
    assert.match(said, /the verifier with the key \w+ is let in no more/);
    assert.match(said, /UNHCR-REG\/1 (\(\w+\) )?decides nothing any more/);
  }
  await checkAccess(page);
  await checkLayout(page);
});
