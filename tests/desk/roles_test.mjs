// The day of a clerk, a supervisor and an auditor at a shared desk on PostgreSQL. After the set-up, nobody has a terminal.
// With SYMBOLON_PICTURES=DIR it saves a screenshot of each view as DIR/day-VIEW-LANGUAGE[-phone].png.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { checkAccess, open, samples, startDesk, startEditedNetwork, symbolon } from './desk.mjs';
import { intercept } from './handlers.mjs';
import { faultsOf, WIDTHS } from './layout.mjs';
import { wordsIn } from './words.mjs';

const MARKUP = '<img src=x onerror=alert(1)>';
const FORMULA = '=cmd|x';
const pictures = process.env.SYMBOLON_PICTURES;
const postgres = (...args) => execFileSync(join(samples, '../scripts/postgres'), args, { encoding: 'utf8' }).trim();
const server = postgres('start', 'fsync=off');
process.on('exit', () => postgres('stop', server));

/** A province with one district, and a second province. The district has 70 people with one name, and one hidden record. */
async function setUp(language) {
  const network = startEditedNetwork(['THA-DOPA'], (plan) => plan.replace('Department of Provincial Administration', `Registry ${MARKUP}`));
  const profile = network.profile('THA-DOPA', 'registrar');
  const office = (...args) => JSON.parse(symbolon('--json', ...args, '--profile', profile));
  const file = (name, ...lines) => (writeFileSync(join(network.folder, name), lines.join('\n')), join(network.folder, name));
  office('records', 'migrate', '--to', postgres('database', server, language), '--yes');
  office('clerk', 'offices', file('offices.csv', 'code,name,parent', 'B,Bangkok,', 'D,Dusit,B', `C,Chiang Mai ${MARKUP},`));
  const staff = ['ana,D,clerk', 'ben,D,clerk', `${FORMULA},C,clerk`, 'sam,B,supervisor', 'chief,*,supervisor', 'deputy,*,clerk', 'eva,,auditor'];
  const handout = join(network.folder, 'passphrases.csv');
  office('clerk', 'import', file('clerks.csv', 'name,office,role', ...staff), '--out', handout);
  const rows = [...readFileSync(handout, 'utf8').matchAll(/^"'?(.*?)",.*,(.*)/gm)];
  const passphrases = new Map(rows.map((row) => row.slice(1)));
  const births = Array.from({ length: 70 }, (_, i) => `S-${i},2024-05-20,Saetang,Somchai,M,${1950 + i}-03-04,${{ 7: 'Wongsa', 21: 'Boonmee' }[i] ?? ''}`);
  const columns = ['registration_number', 'registration_date', 'family_name', 'given_name', 'sex', 'birth_date', 'mother_family_name'];
  const mapping = file('births.toml', 'version = 1', 'record_type = "birth"', 'keep_years = 100', '[fields]', ...columns.map((name) => `${name} = { column = "${name}" }`));
  office('publish', file('births.csv', columns.join(), ...births), '--mapping', mapping, '--office=D', '--yes');
  office('records', 'restrict', 'S-69', '--office=D');
  office('clerk', 'rule', 'publish');
  const start = async (of, ...more) => (await startDesk(of, {}, ...more)).address;
  const desk = (await start(profile, '--shared', '--listen', '127.0.0.1:0')).split('#')[0];
  return { network, office, passphrases, desk, startAuditorsDesk: () => start(network.profile('THA-DOPA', 'auditor')) };
}

/** Somebody at a desk. Buttons, links and fields go by their keys in the language files. */
async function visit(address, language) {
  const page = await open(address, { locale: language });
  const words = wordsIn(language);
  const text = () => page.locator('main').innerText();
  const beginning = (key) => words[key].split(/{\w+}/).sort((a, b) => b.length - a.length)[0].trim();
  return {
    page,
    words,
    text,
    /** By keyboard. It waits for the page's rest, so that a colleague sees the result. */
    async press(key, more = '') {
      await page.getByRole('button', { name: words[key] + more, exact: !more }).first().press('Enter');
      if (key !== 'login.out') await page.locator('main').count();
    },
    go: (name) => page.locator(`nav a[href="#${name}"]`).press('Enter'),
    /** Opens the first task with this status. */
    async task(status) {
      await page.locator('nav a[href="#start"]').press('Enter');
      await page.getByRole('button', { name: words['approvals.refresh'] }).press('Enter');
      await page.locator('tr', { has: page.getByText(words[`queue.status.${status}`], { exact: true }) }).getByRole('button').first().press('Enter');
    },
    /** Tells whether the element is visible without scrolling, on a small desktop screen. */
    async showsAtOnce(element) {
      await page.setViewportSize({ width: 1280, height: 800 });
      return element.evaluate((one) => one.getBoundingClientRect().bottom + scrollY <= innerHeight);
    },
    field: (key) => page.getByLabel(words[key]).first(),
    says: async (key) => assert((await text()).includes(beginning(key)), `${key} is missing in:\n${await text()}`),
    async look(view) {
      await checkAccess(page);
      for (const width of [...WIDTHS].reverse()) {
        assert.deepEqual(await faultsOf(page, width), [], view);
        if (pictures) await page.screenshot({ path: join(pictures, `day-${view}-${language}${width < 1280 ? '-phone' : ''}.png`), fullPage: true });
      }
    },
  };
}

for (const language of 'SYMBOLON_LONG_TESTS' in process.env ? ['en', 'ar'] : ['en']) {
  const { network, office, passphrases, desk, startAuditorsDesk } = await setUp(language);
  const day = (title, work) => test(`${title}, in ${language}`, work);
  const logIn = async (name, at) => {
    const visitor = at ?? (await visit(desk, language));
    await visitor.field('login.name').fill(name);
    await visitor.field('login.passphrase').fill(passphrases.get(name));
    await visitor.press('login.title');
    await visitor.page.locator('.user').waitFor();
    return visitor;
  };
  const find = async ({ page, go, press }, words) => {
    await go('records');
    await page.getByRole('searchbox').fill(words);
    await press('records.find');
  };
  const results = ({ page }) => page.locator('.data a');

  day('a clerk finds namesakes, loses no typed work, and finishes what a colleague has reviewed', async () => {
    const ana = await logIn('ana');
    const { page, go, press, says, text, look, field } = ana;
    await go('records');
    await page.keyboard.type('Somchai Saetang');
    await page.keyboard.press('Enter');
    await says('search.has_more');
    assert.equal(await results(ana).count(), 50);
    await press('search.next');
    assert.equal(await results(ana).count(), 20);
    await look('results');
    await results(ana).last().press('Enter');
    await says('records.correct');
    assert.match(page.url(), /#records\/\d+$/);
    assert(await ana.showsAtOnce(page.locator('.toolbar')));
    await look('record');
    await page.goBack();
    assert(await results(ana).nth(19).evaluate((one) => one === document.activeElement), 'Back keeps the position');
    await page.getByRole('searchbox').fill('Somchay Saetang');
    await press('records.find');
    await press('lookup.similar');
    assert.equal(await results(ana).count(), 50);
    await page.locator('main summary').press('Enter');
    await page.locator('.date .year').first().fill('1957');
    await press('records.find');
    assert.match(await page.locator('.data tbody tr').innerText(), /S-7[^]*Wongsa/);

    // She begins a correction, and a colleague is faster.
    await results(ana).press('Enter');
    await press('records.correct');
    await page.fill('#mother_family_name', 'Wongsawat');
    const ben = await logIn('ben');
    await find(ben, 'S-7');
    await ben.press('records.correct');
    await ben.page.locator('#sex').selectOption('F');
    await ben.press('records.go_on');
    await ben.press('records.correct_yes');
    await press('records.go_on');
    await says('records.changed_meanwhile');
    assert.equal(await page.locator('#mother_family_name').inputValue(), 'Wongsawat');
    await look('changed-meanwhile');

    // The form outlasts an outage of the nodes, a reload and the end of her log-in.
    await go('new');
    await page.fill('#family_name', 'Jaidee');
    await page.fill('#mother_family_name', 'Rattana');
    await page.locator('#sex').selectOption('F');
    await page.fill('#registration_number', 'N-1');
    network.kill('THA-DOPA');
    await page.locator('.date .year').first().fill('2567');
    await page.locator('h1').click();
    await page.locator('h1').count();
    await page.reload();
    assert.equal(await page.locator('#family_name').inputValue(), 'Jaidee');
    await press('drafts.save');
    await press('menu.new');
    assert.equal(await page.locator('#mother_family_name').inputValue(), '', 'the next child gets an empty form');
    await page.fill('#family_name', 'Next');
    await press('drafts.save');
    symbolon('network', 'up', network.net);
    await press('login.out');
    await field('login.name').waitFor();
    assert.doesNotMatch(await page.evaluate(() => JSON.stringify([sessionStorage, localStorage, history.state, location.href])), /Jaidee|Saetang|Wongsa/);
    await logIn('ana', ana);
    await go('start');
    await press('drafts.continue', ': Jaidee');
    await press('records.go_on');
    await page.fill('#years', '2');
    await says('approvals.needed');
    await press('staff.ask');
    await says('new.asked');

    await ben.task('to_approve');
    assert.match(await ben.text(), /Rattana/);
    await ben.field('approvals.reason').fill(`Too short ${MARKUP}`);
    await ben.look('review');
    await ben.press('approvals.reject');
    await ana.task('returned');
    await page.reload();
    assert((await text()).includes(`Too short ${MARKUP}`));
    await look('returned');
    let hasExpired = true; // The draft, which names the clerk, expires before the task.
    await intercept(page, '**/api/**', async (route) => {
      if (!hasExpired) return route.fallback();
      const response = await route.fetch();
      return route.fulfill({ response, body: (await response.text()).replaceAll('returned_by', 'expired') });
    });
    await page.reload();
    await says('start.was_returned');
    hasExpired = false;
    await press('start.edit_again');
    assert.deepEqual(office('records', 'waiting', '--office=D').refused, [], 'the draft has replaced the rejected values');
    await press('records.go_on');
    await page.fill('#years', '100');
    await press('staff.ask');
    await ben.task('to_approve');
    await ben.press('approvals.approve');
    await ana.task('approved');
    await press('approvals.finish');
    await says('new.done');
    assert.equal(office('records', 'show', 'N-1').attributes.birth_date, '2024-XX-XX');

    const other = await logIn(FORMULA);
    await find(other, 'Saetang');
    await other.press('search.next');
    assert.equal(await results(other).count(), 19, 'the hidden record is not counted');
    await find(other, 'D:S-7');
    await other.says('trouble.other_office');
  });

  day('the kind of an adoption outlasts a step back, a reload and a return, and the approver sees it', async () => {
    office('clerk', 'rule', 'correct', '--above', '0');
    const [ana, ben] = [await logIn('ana'), await logIn('ben')];
    const choice = (kind) => ana.page.getByRole('radio', { name: ana.words[`records.${kind}`] + ' ' + ana.words[`records.${kind}_shows`], exact: true });
    const submit = async (kind) => {
      await ana.press('staff.ask');
      await ben.task('to_approve');
      await ben.says(`records.${kind}_shows`);
      assert.deepEqual(office('clerk', 'requests').requests.map(({ adoption, unlinked }) => [adoption, unlinked]), [[true, kind === 'unlinked']]);
    };
    await find(ana, 'S-12');
    await ana.press('records.correct');
    await ana.page.fill('#family_name', 'Adoptive');
    await ana.press('records.go_on');
    assert(await choice('ordinary').isChecked());
    await choice('unlinked').check();
    await ana.press('lookup.change');
    await ana.page.reload();
    await ana.press('records.go_on');
    await submit('unlinked');
    await ben.press('approvals.reject');
    await ana.task('returned');
    await ana.press('start.edit_again');
    await ana.press('records.go_on');
    assert(await choice('unlinked').isChecked());
    await choice('adoption').check();
    await ana.look('correction');
    await submit('adoption');
    await ben.look('adoption');
    await ben.press('approvals.carry_out');
    await ben.says('approvals.done');
    office('records', 'unrestrict', 'S-12', '--office=D', '--yes');
  });

  day('a supervisor adds, moves, resets and removes a clerk, and a second person holds half of each passphrase', async () => {
    const sam = await logIn('sam');
    const { page, go, press, says, text, look, field } = sam;
    await go('supervision');
    assert.doesNotMatch(await text(), /Chiang Mai/);
    assert.equal(await page.locator('.data').first().locator('td').last().innerText(), '70', 'of 71, one is hidden');
    await look('supervision');
    await page.getByRole('button', { name: 'Dusit' }).press('Enter');
    await page.goBack();
    await page.getByRole('button', { name: 'Dusit' }).press('Enter');

    const ben = await logIn('ben');
    const part = ({ page: shown }) => shown.locator('.part').innerText();
    const approve = async (by) => {
      await by.task('to_approve');
      await by.press('approvals.carry_out');
    };
    const handOut = async () => {
      await press('staff.ask');
      await approve(ben);
      passphrases.set('nok', (await part(sam)) + (await part(ben)));
    };
    await press('staff.add');
    await field('staff.name').fill('nok');
    await handOut();
    await look('first-part');
    await ben.look('second-part');
    await press('records.back');

    const nok = await logIn('nok');
    await nok.go('passphrase');
    await nok.page.fill('#present', passphrases.get('nok'));
    passphrases.set('nok', 'words of her own choice');
    for (const id of ['#next', '#again']) await nok.page.fill(id, passphrases.get('nok'));
    await nok.press('passphrase.change');
    await nok.says('passphrase.done');
    await nok.look('passphrase');

    await press('staff.reset', ': nok');
    await handOut();
    await press('records.back');
    await logIn('nok');

    await press('staff.move', ': nok');
    await page.locator('#clerk-office').selectOption('B');
    await look('move');
    await press('staff.ask');
    await approve(await logIn('chief'));
    assert.match(await (await logIn('nok')).page.locator('header').innerText(), /Bangkok/);
    await press('records.back');
    await press('records.back');
    await press('staff.remove', ': nok');
    await press('staff.remove_yes');
    await says('staff.removed');
    await press('records.back');
    assert.doesNotMatch(await text(), /nok/);
  });

  day('a busy queue shows ten tasks, a duplicate takes three clicks, and both clerks see what an override sets aside', async () => {
    const add = (type, number, year, more = {}) => {
      const values = { registration_number: number, registration_date: '2024-05-21', family_name: 'Saetang', given_name: 'Somchai', sex: 'M', birth_date: `${year}-03-04`, ...more };
      writeFileSync(join(network.folder, 'one.json'), JSON.stringify(values));
      return office('records', 'add', join(network.folder, 'one.json'), '--type', type, '--keep-years=100', '--office=D', '--yes');
    };
    office('clerk', 'rule', 'publish', '--off');
    add('birth', 'T-20', 1970, { birth_place: 'Vajira Hospital' });
    for (const year of [1930, 1931, 1932, 1933]) add('birth', `T-${year}`, year);
    add('death', 'D-21', 1971, { death_date: '2024-05-19' });
    for (const number of ['S-22', 'S-23']) office('records', 'revoke', number, '--ground=fraud', '--office=D', '--yes');
    assert.throws(() => add('birth', 'T-23', 1973), { stdout: /needs_decision/ });
    office('clerk', 'rule', 'publish');

    const [ana, ben] = [await logIn('ana'), await logIn('ben')];
    const { page, press, look } = ana;
    await press('menu.new');
    for (const [id, value] of Object.entries({ family_name: 'Saetang', given_name: 'Somchai', registration_number: 'T-22' })) await page.fill(`#${id}`, value);
    for (const [at, part] of ['4', '3', '1972'].entries()) await page.locator('.date input').nth(at).fill(part);
    await page.locator('#sex').selectOption('M');
    await look('form');
    await press('records.go_on');
    await ana.field('held.checked').press('Space');
    const seesFraud = async (clerk, view) => {
      await clerk.says('ground.fraud');
      assert.match(await clerk.page.locator('.comparison thead').innerText(), /S-22/);
      await clerk.look(view);
    };
    await seesFraud(ana, 'held-form');
    await press('staff.ask');
    await ben.task('to_approve');
    await seesFraud(ben, 'override');

    const sam = await logIn('sam'); // of the office above
    await sam.go('supervision');
    const toPrint = await sam.page.locator('.totals dd').last().innerText();
    assert(Number(toPrint) < 70, 'the imported records are no tasks');
    await sam.look('backlog');
    await sam.page.locator('.totals a').press('Enter');
    await sam.says('staff.no_cases');
    await sam.look('cases-below');
    const count = Number(await sam.page.locator('.data a').innerText());
    await sam.page.locator('.data a').press('Enter');
    assert.equal(await sam.page.locator('.queue tbody tr').count(), count);
    await sam.look('cases');
    await sam.press('queue.compare', ': ');
    assert.match(await sam.text(), /Vajira Hospital/);

    await ana.go('start');
    assert.equal(await page.locator('.filters .count').last().innerText(), toPrint);
    assert(await ana.showsAtOnce(page.locator('.data tbody tr').nth(9)));
    await look('queue');
    for (const status of ['to_compare', 'held', 'duplicate']) {
      await ana.task(status);
      if (status === 'to_compare') assert.match(await ana.text(), /Boonmee/, 'the parents tell namesakes apart');
      await look(status);
    }
    await press('duplicate.keep');
    await look('keep');
    await press('duplicate.yes');
    assert.deepEqual(['S-20', 'T-20'].map((number) => office('records', 'show', number).status), ['valid', 'revoked']);
    office('records', 'suspend', 'S-20', '--ground=court_order', '--reference=Civil 12/2026', '--office=D', '--yes');
    await find(ana, 'S-20');
    assert.match(await ana.text(), /Civil 12\/2026[^]*T-20/);
    await look('suspended');
  });

  day('an auditor asks who has looked at a citizen, and prints the report', async () => {
    const { page, go, press, field, look, says } = await logIn('eva');
    await go('log');
    const today = new Date().toISOString().slice(0, 10);
    await field('log.number').fill('S-7');
    await field('log.to').fill(today);
    await page.locator('.filter select').first().selectOption('view');
    await page.locator('.filter select').last().selectOption('C');
    await press('records.find');
    assert.equal(await page.locator('.log > li').count(), 1);
    await look('log');
    const [download] = await Promise.all([page.waitForEvent('download'), press('log.save_filtered')]);
    const [heading, ...lines] = readFileSync(await download.path(), 'utf8').trim().split('\n');
    assert.match(heading, /office.*numbers/);
    assert.equal(lines.length, 1);
    assert(lines[0].includes(`'${FORMULA}`) && lines[0].includes('S-7'), lines[0]);
    await field('log.number').fill('S-69');
    await press('records.find');
    await says('log.no_number');
    assert.equal(await page.locator('.log > li').count(), 0, 'the lines of S-7 can no longer be exported');
    await field('log.number').fill('S-7');
    await field('log.to').fill('2020-05-31');
    await press('records.find');
    await says('log.none');
    await page.locator('.filter select').last().selectOption('B');
    await press('records.find');
    await says('log.one_office');

    const ledger = await visit(await startAuditorsDesk(), language);
    await ledger.go('journal');
    assert(await ledger.page.getByRole('button', { name: ledger.words['journal.save'] }).isDisabled(), 'nobody has asked');
    await ledger.go('ledger');
    await ledger.page.locator('.result.verified').waitFor();
    await ledger.press('report.open');
    for (const key of ['report.checked', 'report.last', 'report.findings', 'report.repeat']) await ledger.says(key);
    assert((await ledger.text()).includes(`Registry ${MARKUP}`));
    assert((await ledger.page.locator('.report .chart').count()) > 0);
    await ledger.look('report');
    const path = join(pictures ?? network.folder, `day-report-${language}.pdf`);
    await ledger.page.pdf({ path });
    assert.match(execFileSync('pdftotext', [path, '-'], { encoding: 'utf8' }), /symbolon audit --profile/, 'the sheet is not cut off');
  });

  day('after a restore, the supervisor of the state decides about lost records', async () => {
    // The administrator brings back a copy of the database that lacks one birth and one adoption.
    const sql = (statement) => postgres('sql', server, 'postgres', statement);
    const copy = (from, to) => {
      sql(`DROP DATABASE IF EXISTS ${to} WITH (FORCE)`);
      // A template must have no sessions, and the running desk reconnects at once.
      sql(`ALTER DATABASE ${from} ALLOW_CONNECTIONS false`);
      sql(`SELECT pg_terminate_backend(pid, 5000) FROM pg_stat_activity WHERE datname = '${from}'`);
      sql(`CREATE DATABASE ${to} TEMPLATE ${from} OWNER symbolon`);
      sql(`ALTER DATABASE ${from} ALLOW_CONNECTIONS true`);
    };
    office('clerk', 'rule', 'publish', '--off');
    for (const act of ['revoke', 'correct']) office('clerk', 'rule', act);
    copy(language, 'earlier');
    office('clerk', 'rule', 'correct', '--off');
    office('records', 'correct', 'S-7', '--adoption', '--set=mother_family_name=Srisuk', '--office=D', '--yes');
    const lost = join(network.folder, 'lost.json');
    writeFileSync(lost, JSON.stringify({ registration_number: 'L-1', registration_date: '2024-05-06', family_name: 'Lost', sex: 'F' }));
    office('records', 'add', lost, '--type=birth', '--keep-years=9', '--office=D', '--yes');
    copy('earlier', language);
    office('records', 'restore', '--database');

    const sam = await logIn('sam');
    await sam.go('supervision');
    await sam.says('recovery.state_wide');
    const { go, field, press, look, says, text, words } = await logIn('chief');
    await go('supervision');
    assert((await text()).includes(MARKUP));
    assert((await text()).includes(words['recovery.lost_warning'].replace('{count}', '2')));
    await field('recovery.lost_tick').press('Space');
    await look('recovery');
    await press('recovery.lost_yes');
    await says('recovery.approval_needed');
    await look('recovery-approval');
    const deputy = await logIn('deputy');
    await deputy.task('to_approve');
    await deputy.press('approvals.approve');
    await press('recovery.lost_yes');
    assert(!(await text()).includes(words['recovery.lost']));
    const ana = await logIn('ana');
    await ana.says('start.enter_again');

    await ana.press('undecided.adoption');
    await ana.says('undecided.adoption_what');
    await ana.look('lost-adoption');
    await ana.page.locator('#mother_family_name').fill('Srisuk');
    await ana.press('records.go_on');
    await ana.look('lost-adoption-review');
    await ana.press('staff.ask');
    await ana.says('trouble.approval_needed');
    await ana.says('undecided.why');
    const ben = await logIn('ben'); // The adoption has hidden the record from the deputy.
    await ben.task('to_approve');
    assert.match(await ben.text(), /Wongsa[^]*Srisuk/);
    await ben.look('lost-adoption-request');
    await ben.press('approvals.carry_out');
    await ben.says('approvals.done');
    assert.equal(office('records', 'show', 'S-7', '--office=D').attributes.mother_family_name, 'Srisuk');
  });
}
