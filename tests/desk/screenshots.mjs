// The manual's pictures, of a training network with the ordinary samples. scripts/screenshots runs this file.
// They are saved in the folder SYMBOLON_PICTURES.
import { execFileSync } from 'node:child_process';
import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { open, samples, startDesk, startNetwork, symbolon } from './desk.mjs';
import { serve } from './web_server.mjs';
import { wordsIn } from './words.mjs';

const [THA, VNM, PHL] = ['THA-DOPA', 'VNM-XNC', 'PHL-PSA'];
const [CHILD, TWIN] = ['910-2567-00002', '910-2567-00003'];
const WINDOW = { width: 1280, height: 640 };
const PHONE = { width: 390, height: 780 };
const picture = (name) => join(process.env.SYMBOLON_PICTURES, name);

const network = startNetwork();
const file = (name) => join(network.folder, name);
const written = (name, text) => (writeFileSync(file(name), text), file(name));
const office = (agency, ...args) => symbolon(...args, '--profile', network.profile(agency, 'registrar'));
const steward = (agency) => ['--steward', join(network.net, agency, 'steward', 'steward.toml')];

const dots = Array.from({ length: 24 }, (_, i) => `<ellipse cy="-38" rx="2.5" ry="5" transform="rotate(${15 * i})"/>`);
const MADE_UP_EMBLEM = `<svg xmlns="http://www.w3.org/2000/svg" width="400" height="400" viewBox="-50 -50 100 100" fill="#dcb545">
  <circle r="50" fill="#17365d"/><g fill="none" stroke="#dcb545"><circle r="46"/><circle r="30"/></g>${dots.join('')}
  <path d="M0-25 14.7 20.2-23.8-7.7H23.8L-14.7 20.2Z"/></svg>`;

office(THA, 'member', 'lookup-keys', ...steward(THA), '--budget', 'all:all:all:registration:200', '--budget', `${VNM}:birth:all:border:20`);
office(VNM, 'member', 'lookup-keys', ...steward(VNM), '--budget', 'all:travel_document:all:border:50');
network.publish(THA, 'births_tha');
network.publish(VNM, 'travel_documents_vnm');
office(THA, 'records', 'letterhead', '--state', 'ราชอาณาจักรไทย', '--state-english', 'Kingdom of Thailand', '--officer', 'สมศักดิ์ รักไทย');
office(THA, 'records', 'letterhead', '--emblem', written('emblem.svg', MADE_UP_EMBLEM));
for (const name of ['kan.png', 'kan.pdf']) {
  office(THA, 'records', 'certificate', CHILD, '--language', 'th', '--check-at', 'https://check.example.org', '--out', file(name));
}
office(THA, 'records', 'certificate', TWIN, '--out', file('kan-anan.png'));
office(THA, 'records', 'export', CHILD, '--out', file('credential.json'));
office(THA, 'records', 'revoke', TWIN, '--yes', '--ground', 'error');
written('passport.txt', readFileSync(join(samples, 'travel_documents_vnm.csv'), 'utf8').split('\n')[1].split(',', 2).join('\n'));

/** Somebody who uses the desk of this agency and role. */
async function visit(agency, role, { language = 'en', options = [] } = {}) {
  const desk = await startDesk(network.profile(agency, role), {}, ...options);
  const page = await open(desk.address, { locale: language, viewport: WINDOW });
  const words = wordsIn(language);
  return {
    page,
    go: (name) => page.locator(`nav a[href="#${name}"]`).click(),
    press: (key) => page.getByRole('button', { name: words[key] ?? key, exact: true }).first().click(),
    choose: (...files) => page.setInputFiles('main input[type=file]', files),
    /** Saves the page, down to this height, as soon as it has this element. */
    async save(view, selector = 'h1', height = 1100) {
      await page.locator(selector).first().waitFor();
      await page.locator('main').evaluate(() => document.activeElement.blur()); // waits for the page's rest
      await page.mouse.move(0, 0);
      await page.screenshot({ path: picture(`desk-${view}-${language}.png`), fullPage: true, clip: { ...WINDOW, x: 0, y: 0, height } });
    },
  };
}

test('the certificate', () => {
  execFileSync('pdftoppm', ['-png', '-r', '90', '-singlefile', file('kan.pdf'), picture('certificate')]);
});

test('the public check page', async () => {
  symbolon('site', '--out', file('site'), '--profile', network.profile(VNM, 'verifier'));
  const page = await open((await serve(file('site'))).address, { viewport: PHONE });
  await page.setInputFiles('.ask input[type=file]', file('kan.png'));
  await page.locator('.result.verified').evaluate(() => scrollTo(0, 0));
  await page.screenshot({ path: picture('check-page.png') });
});

for (const language of ['en', 'ar']) {
  test(`a paper is checked, in ${language}`, async () => {
    const { choose, save } = await visit(VNM, 'verifier', { language });
    await choose(file('kan.png'));
    await save('check', '.result.verified');
  });
}

test('the other pages of a verifier', async () => {
  const { page, go, press, choose, save } = await visit(VNM, 'verifier');
  await go('list');
  await choose(...['kan.png', 'kan-anan.png', 'passport.txt'].map(file));
  await save('list', '.answers');

  await go('show');
  await choose(file('credential.json'));
  await press('show.name_and_birth');
  await save('show', '.code img');

  await go('lookup');
  await page.fill('#given_name', 'Thi Mai Linh');
  await page.fill('#family_name', 'Nguyen');
  for (const [i, part] of ['14', '3', '2021'].entries()) await page.locator('.date input').nth(i).fill(part);
  await page.locator('#sex').selectOption('F');
  await page.locator('#birth_country').selectOption('TH');
  await press('lookup.search');
  await save('lookup', '.result.verified');
});

test('the pages of a registrar', async () => {
  const add = (type, values) => office(THA, 'records', 'add', written('record.json', JSON.stringify({ sex: 'M', registration_date: '2024-08-20', ...values })), '--type', type, '--keep-years', '100', '--yes');
  const child = { family_name: 'Saetang', given_name: 'Somchai', birth_date: '2024-08-02', mother_family_name: 'Saetang', mother_given_name: 'Malee' };
  add('birth', { ...child, registration_number: '910-2567-00301', birth_place: 'Vajira Hospital' });
  add('birth', { ...child, registration_number: '910-2567-00317', birth_place: 'Dusit' });
  const man = { family_name: 'Wongsa', given_name: 'Prasert', birth_date: '1948-03-11' };
  add('birth', { ...man, registration_number: '910-2491-00044' });
  add('death', { ...man, registration_number: '910-2567-00120', death_date: '2024-08-18' });
  const { page, go, press, choose, save } = await visit(THA, 'registrar', { options: steward(THA) });
  await save('start', '.data', 800);
  await page.getByRole('button', { name: 'Compare: Somchai' }).click();
  await save('duplicate', '.comparison');

  await go('new');
  await page.fill('#family_name', 'Srisuk');
  await page.fill('#given_name', 'Anong');
  await page.fill('#registration_number', '910-2567-00100');
  await page.locator('#sex').selectOption('F');
  for (const [i, part] of ['28', '1', '2024'].entries()) await page.locator('.date input').nth(i).fill(part);
  await save('new');

  await go('register');
  const table = `Registration number,Registration date,Family name,Given names,Sex,Date of birth,Place of birth
2024-000101,2024-02-05,Srisuk,Anong,F,2024-01-28,Chiang Mai
2024-000102,2024-02-05,Thongdee,Niran,M,2024-01-29,Bangkok
2024-000103,2024-02-06,Boonmee,Malee,F,2024-01-30,Bangkok
`;
  await choose(written('births.csv', table));
  await save('register', 'main [role=status] strong');

  await go('records');
  await page.getByRole('searchbox').fill(CHILD);
  await press('records.find');
  await save('records', '.attributes');

  await go('letterhead');
  await save('letterhead', 'main img');

  await go('permissions');
  await save('permissions', '#asker');
});

test('a notice of a death abroad', async () => {
  for (const agency of [THA, VNM]) {
    office(agency, 'signer', 'new');
    office(agency, 'notices', 'address', '--out', file(agency));
  }
  office(THA, 'notices', 'add-partner', file(VNM), '--agreement', 'Consular convention', '--send', 'death', '--country', 'VNM', '--yes');
  office(VNM, 'notices', 'add-partner', file(THA), '--agreement', 'Consular convention', '--receive', 'death', '--yes');
  const person = { family_name: 'Nguyen', given_name: 'Van An', birth_date: '1978-04-30', sex: 'M', nationality: 'VNM' };
  const death = { ...person, registration_number: '910-2567-00200', registration_date: '2024-08-20', death_date: '2024-08-19' };
  office(THA, 'records', 'add', written('death.json', JSON.stringify(death)), '--type', 'death', '--keep-years', '100', '--yes');

  const abroad = await visit(THA, 'registrar');
  await abroad.go('notices');
  await abroad.page.getByRole('region', { name: 'To release or withhold' }).getByRole('button').click();
  await abroad.page.getByLabel('No person in this record').check();
  await abroad.press('Release the notice');
  await abroad.page.getByRole('heading', { name: 'Released, awaiting reply' }).waitFor();
  cpSync(join(network.net, THA, 'registrar/notices/outbox', VNM), join(network.net, VNM, 'registrar/notices/inbox'), { recursive: true });

  const { page, go, press, save } = await visit(VNM, 'registrar');
  await go('notices');
  await press('Send and receive notices');
  await press('Open');
  await page.getByRole('checkbox', { name: /X9021003/ }).check();
  await save('notices', 'h1', 1700);
});

test('the pages of an auditor', async () => {
  const { go, save } = await visit(THA, 'auditor');
  await go('ledger');
  await save('ledger', '.charted');

  await go('journal');
  await save('journal', 'main table');
});

test('the page of a supervisor', async () => {
  office(THA, 'clerk', 'offices', join(samples, 'national/offices.csv'));
  office(THA, 'clerk', 'import', join(samples, 'national/clerks.csv'), '--out', file('passphrases.csv'));
  for (const code of ['1001', '5001']) {
    const rows = Array.from({ length: code === '1001' ? 34 : 12 }, (_, i) => `${code}-${i},2024-05-20,Thongdee,F,${1980 + i}-0${code[0]}-04`);
    const table = written('office.csv', ['registration_number,registration_date,family_name,sex,birth_date', ...rows].join('\n'));
    office(THA, 'publish', table, '--propose', file(`${code}.toml`), '--type=birth', '--source=District register');
    office(THA, 'publish', table, '--mapping', file(`${code}.toml`), '--office', code, '--yes');
  }
  office(THA, 'clerk', 'add', 'sam', '--role', 'supervisor', '--new-passphrase-file', written('passphrase', 'only for training'));
  const { page, go, press, save } = await visit(THA, 'registrar');
  await page.getByLabel('User name').fill('sam');
  await page.getByLabel('Your passphrase').fill('only for training');
  await press('login.title');
  await go('supervision');
  await save('supervision', '.totals');
});

test('the page of an operator, after a node has failed', async () => {
  network.kill(PHL);
  const { go, save } = await visit(THA, 'operator');
  await go('network');
  await save('network', '.away');
});
