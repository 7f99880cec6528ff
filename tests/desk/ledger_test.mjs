// An auditor's work in the browser.
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { checkAccess, longTest, open, samples, startDesk, startNetwork, symbolon } from './desk.mjs';
import { intercept } from './handlers.mjs';
import { checkLayout } from './layout.mjs';

const THAILAND = 'Department of Provincial Administration (Thailand)';

const network = startNetwork();
network.publish('THA-DOPA', 'births_tha');
const registrar = network.profile('THA-DOPA', 'registrar');
const { attestation_number: number } = JSON.parse(symbolon('--json', 'records', 'show', '910-2567-00002', '--profile', registrar));
symbolon('records', 'suspend', '910-2567-00002', '--yes', '--profile', registrar);
const desk = await startDesk(network.profile('UNHCR-REG', 'auditor'));

/** The network is new, so the page is told of a quiet day before. */
function pretendQuietDay(page) {
  return intercept(page, /\/api\/(run|job)$/, async (route) => {
    const json = await (await route.fetch()).json();
    for (const { days } of json.objects ?? []) {
      const day = days && new Date(Date.parse(days[0].day) - 86_400_000).toISOString().slice(0, 10);
      days?.unshift({ agency: 'THA-DOPA', day, attested: 1, revoked: 0 });
    }
    await route.fulfill({ json });
  });
}

async function download(page, button) {
  const [saved] = await Promise.all([page.waitForEvent('download'), page.getByRole('button', { name: button }).click()]);
  const file = join(network.folder, saved.suggestedFilename());
  await saved.saveAs(file);
  return file;
}

test('an auditor goes from an unusual day to an entry, to the history of an attestation, and to the report', async () => {
  const page = await open(desk.address);
  const look = async () => (await checkAccess(page), checkLayout(page));
  await page.getByRole('heading', { name: 'No unusual days' }).waitFor(); // It is the agency's first day.
  await pretendQuietDay(page);
  await page.reload();
  await page.getByRole('link', { name: `${THAILAND} attested 40 records.` }).click();

  await page.getByText('1 to 1 of 1, newest first').waitFor();
  const day = await page.getByLabel('From (UTC)').inputValue();
  await look();
  assert.match(readFileSync(await download(page, 'Save as a table'), 'utf8'), /,batch,accepted,THA-DOPA,1,attested,0,40,birth,[0-9a-f]{64}\s*$/);
  await page.locator('.entries').getByRole('link').click();

  await page.getByRole('link', { name: `Key 1 of ${THAILAND}` }).waitFor();
  await page.reload(); // The entry has its own address.
  await page.getByText('0 to 39').click();
  await page.getByText('Hashes of the proof').click();
  await look();
  await page.getByRole('link', { name: `Attestation ${number}`, exact: true }).click();

  await page.locator('.events').getByText('suspended').waitFor();
  await look();
  await page.getByLabel('Day', { exact: true }).fill(day);
  await page.getByRole('button', { name: 'Make the report' }).click();

  await page.getByRole('paragraph').filter({ hasText: 'This is no check of today’s status.' }).waitFor();
  await page.getByText(/^From .*: It was not revoked or suspended$/).waitFor();
  await look();
  const report = await download(page, 'Save the report');
  const [saved] = JSON.parse(readFileSync(report, 'utf8')).statuses;
  await page.getByText(JSON.parse(readFileSync(report, 'utf8')).root).waitFor();

  // Another agency's auditor repeats it with the certificate.
  const certificate = join(network.folder, 'certificate.pdf');
  symbolon('records', 'certificate', '910-2567-00002', '--out', certificate, '--profile', registrar);
  const question = ['--json', 'audit', '--profile', network.profile('PHL-PSA', 'auditor'), '--since', report, '--paper', certificate, '--at', day];
  const [repeated] = JSON.parse(spawnSync(join(process.env.SYMBOLON_BIN, 'symbolon'), question, { encoding: 'utf8' }).stdout).statuses;
  assert.deepEqual([repeated.spans, repeated.history], [saved.spans, saved.history]);
});

test('an auditor checks everything, and compares with last month', async () => {
  const page = await open(desk.address);
  await page.getByRole('heading', { name: 'The history is sound' }).waitFor();
  await checkAccess(page);

  const report = await download(page, 'Save the report');
  symbolon('records', 'revoke', '910-2567-00002', '--yes', '--profile', registrar);
  await page.setInputFiles('input[type=file]', report);
  await page.getByText('nothing from that period was changed').waitFor();
  await page.getByText('Entries checked now: 1.').waitFor();
  await page.getByRole('button', { name: 'Check from the beginning' }).click();
  await page.getByText(`Entries checked now: ${JSON.parse(readFileSync(report, 'utf8')).entries + 1}.`).waitFor();

  // A report of another history.
  const other = JSON.parse(readFileSync(report, 'utf8'));
  const head = Buffer.from(other.head, 'base64');
  head[head.length - 5] ^= 1;
  writeFileSync(report, JSON.stringify({ ...other, head: head.toString('base64') }));
  await page.setInputFiles('input[type=file]', report);
  await page.getByRole('alert').waitFor();

  // The page is told that its node is behind the kept head.
  await intercept(page, /\/api\/(run|job)$/, async (route) => {
    const objects = [{ error: { code: 'FAILED_PRECONDITION', reason: 'behind_last_audit', message: '' } }];
    await route.fulfill({ json: { ...(await (await route.fetch()).json()), objects } });
  });
  await page.getByRole('button', { name: 'Check again' }).click();
  await page.getByText('Your node has fewer entries than at the last audit.').waitFor();
});

/** Whether a chart has drawn anything in the red of unusual days. */
function hasRed(chart) {
  return chart.locator('canvas').evaluate((canvas) => {
    const { data } = canvas.getContext('2d').getImageData(0, 0, canvas.width, canvas.height);
    return data.some((red, i) => i % 4 === 0 && red === 0xa3 && data[i + 1] === 0x16);
  });
}

longTest('an auditor reads each entry as a sentence, page by page, and sees an unusual day', async () => {
  const [header, row] = readFileSync(join(samples, 'births_tha.csv'), 'utf8').split(/\r?\n/);
  const table = join(network.folder, 'many.csv');
  writeFileSync(table, [header, ...Array.from({ length: 200 }, (_, i) => row.replace('-00001', `-${10000 + i}`)), ''].join('\n'));
  symbolon('publish', table, '--mapping', join(samples, 'births_tha.mapping.toml'), '--batch-size', '1', '--profile', registrar);
  const steward = join(network.net, 'THA-DOPA', 'steward', 'steward.toml');
  symbolon('member', 'lookup-keys', '--budget', 'all:birth:strict:visa:150', '--steward', steward, '--profile', registrar);

  const page = await open(desk.address);
  await pretendQuietDay(page);
  await page.reload();
  await page.locator('.unusual').getByText(`${THAILAND} attested 240 records.`).waitFor();
  assert.equal(await page.locator('.unusual li').count(), 1);
  assert(await hasRed(page.getByRole('img', { name: `${THAILAND}: Records attested, 241` })));
  assert(!(await hasRed(page.getByRole('img', { name: `${THAILAND}: Revoked or replaced, 1` }))));
  await page.getByText('Day by day').click();
  await page.getByRole('row', { name: /240 unusual 1$/ }).waitFor();
  await checkAccess(page);
  await checkLayout(page);

  // The newest bar is the last one, before the chart's padding.
  const chart = page.getByRole('img', { name: `${THAILAND}: Revoked or replaced, 1` });
  await chart.click({ position: { x: (await chart.boundingBox()).width - 41, y: 60 } });
  const entries = page.locator('.entries > li');
  await entries.getByText(`${THAILAND} revoked attestation ${number}.`).waitFor();
  assert.equal(await entries.count(), 1);

  await page.getByRole('link', { name: 'Ledger entries' }).click();
  const decision = entries.filter({ hasText: `The stewards decided: ${THAILAND} changes who may search for people in its records.` });
  assert.doesNotMatch(await decision.locator('.sentence').textContent(), /epoch|150/);
  await decision.getByRole('link').click();
  await page.getByText('Limit: 150 a day').waitFor();
  await page.goBack();

  const read = [];
  for (const older = page.getByRole('button', { name: 'Older entries' }); ; await older.click()) {
    await page.getByText(new RegExp(`^${read.length + 1} to `)).waitFor();
    read.push(...(await entries.allTextContents()));
    if ((await older.count()) === 0) break;
  }
  const numbers = read.map((text) => Number(/Entry (\d+)/.exec(text)[1]));
  assert(numbers.every((one, i) => i === 0 || one < numbers[i - 1]));
  assert.equal(read.filter((text) => text.startsWith(`${THAILAND} attested one record (Birth).`)).length, 200);
  assert.deepEqual(
    read.slice(-3).map((text) => text.split(' Entry')[0]),
    [`${THAILAND} revoked attestation ${number}.`, `${THAILAND} suspended attestation ${number}.`, `${THAILAND} attested 40 records (Birth).`],
  );

  const arabic = await open(desk.address, { locale: 'ar' });
  await arabic.locator('a[href="#entries"]').click();
  const said = await arabic.locator('.entries .sentence', { hasText: 'قرار المسؤولين' }).textContent();
  assert.doesNotMatch(said.replace(THAILAND.split(' (')[0], ''), /[a-z]/i);
  await checkLayout(arabic);
});
