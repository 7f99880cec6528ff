// An auditor's work in the browser.
import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { checkAccess, longTest, open, samples, startDesk, startNetwork, symbolon } from './desk.mjs';
import { intercept } from './handlers.mjs';
import { checkLayout } from './layout.mjs';

const THAILAND = 'Department of Provincial Administration';

const network = startNetwork();
network.publish('THA-DOPA', 'births_tha');
const registrar = network.profile('THA-DOPA', 'registrar');
const { attestation_number: number } = JSON.parse(symbolon('--json', 'records', 'show', '910-2567-00002', '--profile', registrar));
symbolon('records', 'suspend', '910-2567-00002', '--yes', '--profile', registrar);
const desk = await startDesk(network.profile('UNHCR-REG', 'auditor'));

test('an auditor checks everything, finds who did what, and compares with last month', async () => {
  const page = await open(desk.address);
  await page.getByRole('heading', { name: 'The history is sound' }).waitFor();
  await checkAccess(page);
  await page.getByLabel('Attestation number, as shown').fill(String(number));
  await page.getByRole('button', { name: 'Search' }).click();
  await page.getByText(`suspended by ${THAILAND}`).waitFor();

  const [saved] = await Promise.all([page.waitForEvent('download'), page.getByRole('button', { name: 'Save the report' }).click()]);
  const report = join(network.folder, 'report.json');
  await saved.saveAs(report);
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
  // More entries than an audit hands over.
  const [header, row] = readFileSync(join(samples, 'births_tha.csv'), 'utf8').split(/\r?\n/);
  const table = join(network.folder, 'many.csv');
  writeFileSync(table, [header, ...Array.from({ length: 200 }, (_, i) => row.replace('-00001', `-${10000 + i}`)), ''].join('\n'));
  symbolon('publish', table, '--mapping', join(samples, 'births_tha.mapping.toml'), '--batch-size', '1', '--profile', registrar);
  const steward = join(network.net, 'THA-DOPA', 'steward', 'steward.toml');
  symbolon('member', 'lookup-keys', '--budget', 'all:birth:strict:visa:150', '--steward', steward, '--profile', registrar);

  const page = await open(desk.address);
  await page.getByRole('heading', { name: 'No unusual days' }).waitFor(); // it is the agency's first
  // The network is new, so the page is told of a quiet day before.
  await intercept(page, /\/api\/(run|job)$/, async (route) => {
    const json = await (await route.fetch()).json();
    for (const { days } of json.objects ?? []) {
      const day = days && new Date(Date.parse(days[0].day) - 86_400_000).toISOString().slice(0, 10);
      days?.unshift({ agency: 'THA-DOPA', day, attested: 1, revoked: 0 });
    }
    await route.fulfill({ json });
  });
  await page.reload();
  const entries = page.locator('.entries > li');
  const decision = entries.filter({ hasText: `The stewards decided: ${THAILAND} changes who may search for people in its records.` });
  assert.doesNotMatch(await decision.textContent(), /epoch|150/);
  await decision.locator('summary').click();
  await decision.getByText('Limit: 150 a day').waitFor();

  await page.locator('.unusual').getByText(`${THAILAND} attested 240 records.`).waitFor();
  assert.equal(await page.locator('.unusual li').count(), 1);
  assert(await hasRed(page.getByRole('img', { name: `${THAILAND}: Records attested, 241` })));
  assert(!(await hasRed(page.getByRole('img', { name: `${THAILAND}: Revoked or replaced, 1` }))));
  await page.getByText('Day by day').click();
  await page.getByRole('row', { name: /240 unusual 1$/ }).waitFor();
  await checkAccess(page);
  await checkLayout(page);

  const read = [];
  for (const older = page.getByRole('button', { name: 'Older entries' }); ; await older.click()) {
    read.push(...(await entries.locator('> details > summary').allTextContents()));
    if ((await older.count()) === 0) break;
  }
  const numbers = read.map((text) => Number(/Entry (\d+)/.exec(text)[1]));
  assert(numbers.every((one, i) => i === 0 || one < numbers[i - 1]));
  assert.equal(read.filter((text) => text.startsWith(`${THAILAND} attested one record (Birth).`)).length, 200);
  assert.deepEqual(
    read.slice(-3).map((text) => text.split('Entry')[0]),
    [`${THAILAND} revoked record ${number}.`, `${THAILAND} suspended record ${number}.`, `${THAILAND} attested 40 records (Birth).`],
  );

  const arabic = await open(desk.address, { locale: 'ar' });
  const said = await arabic.locator('.entries > li', { hasText: 'قرار المسؤولين' }).textContent();
  assert.doesNotMatch(said.replace(THAILAND, ''), /[a-z]/i);
  await checkLayout(arabic);
});
