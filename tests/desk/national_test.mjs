// A state's offices at two servers that share one vault.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import Provider from 'oidc-provider';
import { checkAccess, longTest, open, samples, startDesk, startNetwork, symbolon } from './desk.mjs';
import { startServer } from './web_server.mjs';

const OFFICES = 2500;
const CLERKS = 10_000;
const button = (page, name) => page.getByRole('button', { name, exact: true });
const postgres = (...args) => execFileSync(join(samples, '../scripts/postgres'), args, { encoding: 'utf8' }).trim();

const network = startNetwork('THA-DOPA');
const profile = network.profile('THA-DOPA', 'registrar');
const office = (...args) => JSON.parse(symbolon('--json', ...args, '--profile', profile));
const file = (name, text) => (writeFileSync(join(network.folder, name), text), join(network.folder, name));
const table = (name, header, count, row) => file(name, [header, ...Array.from({ length: count }, (_, i) => row(i))].join('\n'));

const server = postgres('start', 'fsync=off');
process.on('exit', () => postgres('stop', server));
office('records', 'migrate', '--to', postgres('database', server, 'vault'), '--yes');
office('clerk', 'offices', table('offices.csv', 'code,name,parent', OFFICES, (i) => `O${i},Office ${i},${i < 77 ? '' : `O${i % 77}`}`));
const handout = join(network.folder, 'passphrases.csv');
office('clerk', 'import', table('clerks.csv', 'name,office', CLERKS, (i) => `clerk-${i},O${i % OFFICES}`), '--out', handout);
const passphrases = new Map([...readFileSync(handout, 'utf8').matchAll(/^"(.*)",.*,(.*)/gm)].map((row) => row.slice(1)));

const accounts = { 'id-1': { preferred_username: 'malee', role: 'clerk', office: 'O100' }, 'id-2': { preferred_username: 'cook' } };
const web = await startServer();
const issuer = web.origin;
file('secret', 'a secret of the desk');
const settings = file('openid.toml', `issuer = "${issuer}"\nclient_id = "desk"\nclient_secret_file = "secret"\n`);

const addressOf = ({ address }) => address.split('#')[0];
const first = addressOf(await startDesk(profile, {}, '--shared', '--listen', '127.0.0.1:0'));
const second = addressOf(await startDesk(profile, {}, '--openid', settings, '--listen', '127.0.0.1:0'));

const provider = new Provider(issuer, {
  clients: [{ client_id: 'desk', client_secret: 'a secret of the desk', redirect_uris: [second] }],
  claims: { profile: ['preferred_username', 'role', 'office'] },
  findAccount: (_, sub) => accounts[sub] && { accountId: sub, claims: () => ({ sub, ...accounts[sub] }) },
});
// Its own pages would fetch a font from the internet.
provider.use(async (context, next) => {
  await next();
  if (typeof context.body === 'string') context.body = context.body.replace(/@import [^)]*\);/g, '');
});
web.answerWith(provider.callback());

async function logIn(name) {
  const page = await open(first);
  await page.getByLabel('User name').fill(name);
  await page.getByLabel('Your passphrase').fill(passphrases.get(name));
  await button(page, 'Log in').click();
  return page;
}

async function logInByProvider(account) {
  const page = await open(second, { alsoAsks: issuer });
  await button(page, 'Log in with your work account').click();
  await page.getByPlaceholder('Enter any login').waitFor();
  await page.getByPlaceholder('Enter any login').fill(account);
  await page.getByPlaceholder('and password').fill('any');
  await button(page, 'Sign-in').click();
  await button(page, 'Continue').waitFor();
  await button(page, 'Continue').click();
  await page.waitForURL((url) => url.href.startsWith(second) && !url.search);
  return page;
}

/** Returns the header by which the page is known. */
async function find(page, words) {
  await page.getByRole('link', { name: 'Find a record' }).click();
  await page.getByRole('searchbox').fill(words);
  const [request] = await Promise.all([page.waitForRequest('**/api/**'), button(page, 'Find').click()]);
  await page.locator('main').getByText('Office 100').first().waitFor();
  if (await page.getByRole('table', { name: 'Search results' }).isVisible()) await page.getByRole('link', { name: 'Jaidee' }).click();
  return request.headers().authorization;
}

/** As a script would, without the pages. */
async function askDirectly(desk, authorization, asked) {
  const post = async (path, body) =>
    (await fetch(`${desk}api/${path}`, { method: 'POST', headers: { authorization }, body: JSON.stringify(body) })).json();
  let job = await post('call', asked);
  while (job.done === false) job = await post('job', { job: job.job, seen: job.progress });
  return job.objects?.at(-1) ?? job;
}
const show = { operation: 'records show', request: { words: ['N-1'] } };

test('one office registers a birth, another prints it, and a third cannot correct it', async () => {
  let page = await logIn('clerk-100');
  await page.getByText('Office 100').waitFor();
  await page.getByRole('link', { name: 'New record' }).click();
  await page.getByLabel('Family name', { exact: true }).fill('Jaidee');
  await page.getByLabel('Sex').selectOption('Female');
  await page.getByLabel('Number in the register').fill('N-1');
  await button(page, 'Continue').click();
  await page.getByLabel('Legal retention period').fill('100');
  await button(page, 'Register and print the certificate').click();
  await page.getByText('The record is registered').waitFor();

  page = await logIn('clerk-2499');
  await find(page, 'N-1');
  const [pdf] = await Promise.all([page.waitForEvent('download'), button(page, 'Print the certificate').click()]);
  assert.match(execFileSync('pdftotext', [await pdf.path(), '-'], { encoding: 'utf8' }), /Jaidee/);
  await checkAccess(page);

  page = await logIn('clerk-9998');
  const authorization = await find(page, 'Jaidee');
  await page.getByText('This belongs to another office').waitFor();
  assert.equal(await button(page, 'Correct').count(), 0);
  const correction = { operation: 'records correct', request: { words: ['N-1'], set: ['family_name=Other'], yes: true } };
  for (const desk of [first, second]) assert.equal((await askDirectly(desk, authorization, correction)).error.reason, 'other_office');
  const asOwner = { ...correction, request: { ...correction.request, office: 'O100' } };
  assert(!(await askDirectly(second, authorization, asOwner)).ok);
  assert.equal((await askDirectly(second, authorization, show)).attributes.family_name, 'Jaidee');

  office('clerk', 'remove', 'clerk-9998');
  for (const desk of [first, second]) assert.equal((await askDirectly(desk, authorization, show)).code, 'UNAUTHENTICATED');

  page = await logIn('clerk-23'); // of the office above
  const ofOfficeAbove = await find(page, 'N-1');
  await button(page, 'Correct').waitFor();
  const queueBelow = { operation: 'tasks queue', 'for-office': 'O100' };
  assert.equal((await askDirectly(first, ofOfficeAbove, queueBelow)).reason, 'no_right', 'only a supervisor may');
  await button(page, 'Show history').click();
  await page.getByText('clerk-2499').first().waitFor();
  assert.equal(await page.getByText('clerk-9998').count(), 0, 'who has only looked is folded away');
  await page.getByText('Who has seen this record').click();
  await page.getByText('clerk-9998').first().waitFor();
});

test('the provider says who somebody is, and in which office', async () => {
  await (await logInByProvider('id-2')).getByText('This account cannot log in here').waitFor();
  const page = await logInByProvider('id-1');
  await page.getByText('Office 100').waitFor();
  await find(page, 'N-1');
  await button(page, 'Suspend').click();
  await button(page, 'Suspend this certificate').click();
  await page.getByText('The certificate is suspended.').waitFor();
  assert.equal(office('log', 'show', '--act', 'suspend').lines[0].actor, 'malee');

  office('clerk', 'remove', 'malee');
  accounts['id-1'].preferred_username = 'malee-2';
  await (await logInByProvider('id-1')).getByText('This account cannot log in here').waitFor();
  office('clerk', 'readmit', 'malee');
});

const press = async (page, ...names) => {
  for (const name of names) await button(page, name).click();
};
const says = async (page, text) => assert.match(await page.locator('main').innerText(), text);

test('a record stays hidden through its approval, and keeps each cause of a suspension', async () => {
  office('clerk', 'rule', 'publish');
  const page = await logIn('clerk-2600'); // of Office 100
  await page.getByRole('link', { name: 'New record' }).click();
  await page.getByLabel('Family name', { exact: true }).fill('Jaidee');
  await page.getByLabel('Sex').selectOption('Male');
  await page.getByLabel('Number in the register').fill('N-2');
  await press(page, 'Continue');
  assert.equal(await page.getByLabel('Legal retention period').inputValue(), '');
  await page.getByLabel('Legal retention period').fill('70');
  await page.goBack();
  assert.equal(await page.getByLabel('Number in the register').inputValue(), 'N-2');
  await press(page, 'Continue');

  // A second tab hides the record. The first can neither submit nor overwrite the draft until the clerk has chosen.
  const newer = await logIn('clerk-2600');
  await press(newer, 'Continue: Jaidee', 'Continue');
  await newer.getByLabel('Hide from other offices').check();
  await press(newer, 'Save draft');
  await says(newer, /Your draft is saved/);
  await press(page, 'Ask for approval');
  await says(page, /changed in another tab[^]*First choose which draft/);
  await page.getByLabel('Legal retention period').fill('71');
  await checkAccess(page);
  await press(page, 'Open the saved draft', 'Continue', 'Ask for approval');
  await says(page, /A second clerk must approve/);
  const colleague = await logIn('clerk-100');
  await colleague.getByRole('link', { name: 'Approvals' }).click();
  await press(colleague, 'Review: Jaidee');
  await says(colleague, /in years: 70\s+Hide from other offices/);
  await press(colleague, 'Approve');
  await says(colleague, /approved/);
  await page.getByRole('link', { name: 'Work queue' }).click();
  await press(page, 'Finish: Jaidee', 'Finish');
  await says(page, /The record is registered/);
  office('clerk', 'rule', 'publish', '--off');

  for (const ground of ['lost', 'court_order']) office('records', 'suspend', 'N-2', '--ground', ground, '--yes');
  await find(page, 'N-2');
  await press(page, 'Reinstate');
  await page.getByLabel('Which cause has ended?').selectOption('Lost or stolen');
  await says(page, /stays suspended for: Court order/);
  await press(page, 'Lift this cause');
  await page.getByText('Extend retention').click();
  await page.getByLabel('Legal retention period').fill('110');
  await press(page, 'Extend the period');
  await says(page, /Other offices cannot see[^]*Source or reference\s+Court order\s+—\s+(Linked|Details)[^]*extended retention: 1/);
  await checkAccess(page);
  await press(page, 'Show to other offices');
  await says(page, /endangers nobody/);
  await press(page, 'Show it to all offices');
  await says(page, /All offices can now see this record/);
});

test('a wrong table is undone with the help of the earlier one', async () => {
  const header = 'registration_number,registration_date,family_name,given_name,sex,birth_date,birth_place';
  const births = (place, count) => table(`${place}.csv`, header, count, (i) => `U-${i},2024-05-20,Lind,${['Alva', 'Maja'][i]},F,2024-05-1${i},${place}`);
  const page = await logIn('clerk-101');
  await page.getByRole('link', { name: 'Publish records' }).click();
  for (const one of [births('Loei', 1), births('Tak', 2)]) {
    await page.setInputFiles('input[type=file]', one);
    const type = page.getByLabel('What type of records');
    if (await type.isVisible()) await type.selectOption('Birth');
    await page.getByRole('button', { name: /^Publish/ }).first().click();
  }
  await page.getByText('Undo a publication').click();
  await button(page, 'Preview changes').first().click();
  await says(page, /are revoked: 1\s+U-1[^]*are missing: 1\s+U-0/);
  await checkAccess(page);
  await page.setInputFiles('input[type=file]', births('Loei', 1));
  await says(page, /New records: 1[^]*Earlier table: .Loei\.csv[^]*Change how the columns are read/);
  await press(page, 'Yes, undo it');
  await says(page, /The publication is undone/);
  assert.equal(await page.getByText('Change how the columns are read').count(), 0);
  assert.deepEqual([office('records', 'show', 'U-0').attributes.birth_place, office('records', 'show', 'U-1').status], ['Loei', 'revoked']);
});

longTest('whom the provider removes is out within a minute', async () => {
  const authorization = await find(await logInByProvider('id-1'), 'N-1');
  delete accounts['id-1'];
  await new Promise((resolve) => setTimeout(resolve, 31_000));
  for (const desk of [first, second]) assert.equal((await askDirectly(desk, authorization, show)).code, 'UNAUTHENTICATED');
});
