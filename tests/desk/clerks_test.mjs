// An office with log-ins: one clerk asks, another approves, and the auditor reads it in the log.
import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { checkAccess, longTest, open, startDesk, startNetwork, symbolon } from './desk.mjs';
import { intercept } from './handlers.mjs';

const NUMBER = '910-2567-00002';
const REASON = '<b>Registered</b> twice';
const button = (page, name) => page.getByRole('button', { name, exact: true });

async function logIn(page, name, passphrase = `the words of ${name}`) {
  await page.getByLabel('User name').fill(name);
  await page.getByLabel('Your passphrase').fill(passphrase);
  await button(page, 'Log in').click();
}

async function changeTo(page, name) {
  await Promise.all([page.waitForEvent('load'), button(page, 'Log out').click()]);
  await logIn(page, name);
}

const network = startNetwork('THA-DOPA');
const profile = network.profile('THA-DOPA', 'registrar');

test('a revocation waits for a second clerk, and the auditor sees both', async () => {
  network.publish('THA-DOPA', 'births_tha');
  for (const [name, role] of Object.entries({ ana: 'clerk', ben: 'clerk', eva: 'auditor' })) {
    writeFileSync(join(network.folder, name), `the words of ${name}`);
    symbolon('clerk', 'add', name, '--role', role, '--new-passphrase-file', join(network.folder, name), '--profile', profile);
  }
  symbolon('clerk', 'rule', 'revoke', '--profile', profile);
  const status = () => JSON.parse(symbolon('--json', 'records', 'show', NUMBER, '--profile', profile)).status;
  const page = await open((await startDesk(profile)).address);

  await logIn(page, 'ana', 'other words');
  await page.getByText('The name or passphrase is incorrect. Check both and try again.').waitFor();
  await logIn(page, 'ana');
  await page.getByRole('link', { name: 'Find a record' }).click();
  await page.getByRole('searchbox').fill(NUMBER);
  await button(page, 'Find').click();
  await button(page, 'Revoke').click();
  await page.getByLabel('Ground').selectOption('duplicate');
  await page.getByLabel('Reason').fill(REASON);
  await button(page, 'Revoke this certificate').click();
  await page.getByText('a second clerk must approve this').waitFor();
  assert.equal(status(), 'valid');

  await changeTo(page, 'ben');
  await page.getByRole('link', { name: 'Approvals' }).click();
  await page.getByRole('button', { name: 'Review:' }).click();
  await page.getByText(REASON).waitFor();
  await checkAccess(page);
  await button(page, 'Approve and carry out').click();
  await page.getByText('was approved and carried out').waitFor();
  assert.equal(status(), 'revoked');

  await changeTo(page, 'eva');
  const line = await page.getByRole('listitem').filter({ hasText: 'Approved by' }).innerText();
  assert.match(line, /^ana \(clerk\).*Revocation.*Reason: <b>Registered<\/b> twice.*Approved by: ben/s);
  assert.deepEqual(await page.getByRole('navigation').getByRole('link').allInnerTexts(), ['Office log', 'Change your passphrase']);
  const [download] = await Promise.all([page.waitForEvent('download'), button(page, 'Save a signed copy').click()]);
  const copy = join(network.folder, 'log.jsonl');
  await download.saveAs(copy);
  assert(JSON.parse(symbolon('--json', 'log', 'check', copy)).ok);
  await page.setInputFiles('input[type=file]', copy);
  await page.getByText('The log matches your earlier copy').waitFor();
  await checkAccess(page);
  await page.setInputFiles('input[type=file]', { name: 'empty.jsonl', mimeType: 'text/plain', buffer: Buffer.alloc(0) });
  await page.getByText('The log matches your earlier copy').waitFor({ state: 'detached' });
  await page.getByLabel('From (UTC)').fill('2024-02-02');
  await page.getByLabel('Until (UTC)').fill('2024-02-01');
  await button(page, 'Find').click();
  await page.getByText('The last day is before the first').waitFor();

  await intercept(page, '**/api/logout', (route) => route.fulfill({ status: 503, json: { error: 'the database is away', code: 'UNAVAILABLE' } }), { times: 1 });
  await button(page, 'Log out').click();
  await page.getByText('you are still logged in').waitFor();
});

longTest('a new record waits for a second clerk, and then comes back to its author', async () => {
  symbolon('clerk', 'rule', 'publish', '--profile', profile);

  const page = await open((await startDesk(profile)).address);
  await logIn(page, 'ana');
  await page.getByRole('link', { name: 'New record' }).click();
  await page.getByLabel('Family name', { exact: true }).fill('Peña de la Cruz');
  await page.getByLabel('Sex').selectOption('Female');
  await page.getByLabel('Number in the register').fill('N-1');
  await button(page, 'Continue').click();
  await page.getByLabel('Legal retention period').fill('100');
  await button(page, 'Ask for approval').click();
  await page.getByText('A second clerk must approve this record').waitFor();
  assert.throws(() => symbolon('records', 'show', 'N-1', '--profile', profile));

  await page.getByRole('link', { name: 'Work queue' }).click();
  await changeTo(page, 'ben');
  await button(page, 'Review: Peña de la Cruz').click();
  await button(page, 'Approve').click();
  await page.getByRole('link', { name: 'Work queue' }).click();
  await changeTo(page, 'ana');
  await button(page, 'Finish: Peña de la Cruz').click();
  await button(page, 'Finish').click();
  await page.getByText('The record is registered').waitFor();
  const { refused, requests: left } = JSON.parse(symbolon('--json', 'records', 'waiting', '--profile', profile));
  assert.deepEqual([refused, left], [[], []]);
});

test('the desk asks before it ends a request, and tells its approver and its author', async () => {
  const own = startNetwork('THA-DOPA');
  const registrar = own.profile('THA-DOPA', 'registrar');
  const office = (...args) => symbolon('--json', ...args, '--profile', registrar);
  const file = (name, text) => (writeFileSync(join(own.folder, name), text), join(own.folder, name));
  office('clerk', 'offices', file('offices.csv', 'code,name\nN,North\n'));
  for (const name of ['ana', 'ben']) office('clerk', 'add', name, '--office', 'N', '--new-passphrase-file', file(name, `the words of ${name}`));
  const birth = { registration_number: 'B-1', registration_date: '2024-06-01', family_name: 'Wongsa', given_name: 'Malee', sex: 'F', birth_date: '2024-05-06' };
  office('records', 'add', file('birth.json', JSON.stringify(birth)), '--type', 'birth', '--keep-years', '110', '--yes', '--office', 'N');
  const correct = (name, ...who) => office('records', 'correct', 'B-1', '--set', `family_name=${name}`, '--yes', ...who);
  const waiting = () => JSON.parse(office('clerk', 'requests')).requests.map(({ request }) => request);
  const askToMend = () => {
    office('clerk', 'rule', 'correct');
    assert.throws(() => correct('Wongsaa', '--clerk', 'ana', '--clerk-passphrase-file', join(own.folder, 'ana')));
    office('clerk', 'rule', 'correct', '--off');
    return waiting()[0];
  };
  const page = await open((await startDesk(registrar)).address);

  askToMend();
  await logIn(page, 'ben');
  await page.getByRole('row').filter({ hasText: 'Needs approval' }).getByRole('button').click();
  await button(page, 'Approve and carry out').waitFor();
  correct('Srisuk', '--office', 'N');
  await button(page, 'Approve and carry out').click();
  await page.getByText('its record was corrected after it was made').waitFor();
  assert.equal(await button(page, 'Approve and carry out').count(), 0);

  const request = askToMend();
  await page.getByRole('link', { name: 'Find a record' }).click();
  await page.getByRole('searchbox').fill('B-1');
  await button(page, 'Find').click();
  await button(page, 'Hide from other offices').click();
  await button(page, 'Hide this record').click();
  await page.getByRole('dialog').getByText(new RegExp(`Request ${request} .*ana.* will lapse`)).waitFor();
  await checkAccess(page);
  await button(page, 'Cancel').click();
  await page.getByText('The requests are still waiting').waitFor();
  assert.deepEqual(waiting(), [request]);
  await button(page, 'Hide this record').click();
  await button(page, 'Continue anyway').click();
  await page.getByText('The record is hidden.').waitFor();
  await page.getByText(new RegExp(`Request ${request} .* has lapsed`)).waitFor();

  await page.getByRole('link', { name: 'Work queue' }).click();
  await changeTo(page, 'ana');
  await page.getByRole('row').filter({ hasText: 'Lapsed' }).filter({ hasText: 'B-1' }).first().getByRole('button').click();
  await page.getByText('Its record was hidden from other offices.').waitFor();
  await page.getByText('Lapsed · Correction').waitFor();
  await page.getByRole('link', { name: 'Open the record' }).click();
  await button(page, 'Revoke').click();
  await button(page, 'Revoke this certificate').waitFor();
  office('records', 'suspend', 'B-1', '--ground', 'fraud', '--yes', '--office', 'N');
  await button(page, 'Revoke this certificate').click();
  await page.getByText('somebody has changed this record since you opened it').waitFor();

  await page.getByRole('link', { name: 'Search permissions' }).click();
  await page.getByText('only a clerk who works for all offices can change them').waitFor();
});

test('an adoption waits until the clerk has decided about each value of a replaced parent', async () => {
  const own = startNetwork('THA-DOPA');
  const [registrar, file] = [own.profile('THA-DOPA', 'registrar'), join(own.folder, 'birth.json')];
  const records = (...args) => JSON.parse(symbolon('--json', 'records', ...args, '--profile', registrar));
  const mother = { mother_family_name: 'Wongsa', mother_given_name: 'Orn', mother_personal_number: '3100500222222' };
  writeFileSync(file, JSON.stringify({ registration_number: 'B-1', registration_date: '2024-06-01', family_name: 'Wongsa', given_name: 'Malee', sex: 'F', birth_date: '2024-05-06', ...mother }));
  records('add', file, '--type', 'birth', '--keep-years', '110', '--yes');
  const page = await open((await startDesk(registrar)).address);
  await page.getByRole('navigation').getByRole('link', { name: 'Find a record' }).click();
  await page.getByRole('searchbox').fill('B-1');
  await button(page, 'Find').click();
  await button(page, 'Correct').click();
  await page.locator('#mother_family_name').fill('Srisuk');
  await button(page, 'Continue').click();
  await page.getByRole('radio', { name: /^Adoption The ledger/ }).check();
  await page.getByRole('checkbox', { name: /Orn/ }).check();
  await button(page, 'Correct this record').click();
  await page.getByText('Change this value, or tick that it stays.').waitFor();
  await checkAccess(page);
  await page.getByRole('checkbox', { name: /3100500222222/ }).check();
  await button(page, 'Correct this record').click();
  await button(page, 'Correct').waitFor();
  const { restricted, attributes } = records('show', 'B-1');
  assert.deepEqual([restricted, attributes.mother_family_name], [true, 'Srisuk']);
});
