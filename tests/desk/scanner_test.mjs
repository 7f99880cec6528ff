// Hand scanners and passport readers on computers with other keyboard layouts.
import assert from 'node:assert/strict';
import { execFileSync, spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { open, samples, startDesk, startNetwork, symbolon } from './desk.mjs';
import { scansOf } from './scanned_pdf.mjs';
import { serve } from './web_server.mjs';

const NAMES = { th: 'สมชาย ใจดี', de: 'Jürgen Zyß', fr: 'Zoé Maquet', ru: 'Пётр Жуков', ara: 'ليلى حسن' };
const [ALT, CTRL, SHIFT] = [1, 2, 8];
const ENTER = { code: 'Enter', key: 'Enter', text: '\r', windowsVirtualKeyCode: 13 };
const TAB = { code: 'Tab', key: 'Tab', windowsVirtualKeyCode: 9 };
const [STX, ETX] = ['B', 'C'].map((letter) => ({ code: `Key${letter}`, key: letter.toLowerCase(), modifiers: CTRL }));
// A key costs the browser milliseconds, so the short run makes the events for the middle of a code inside the page.
const REAL_KEYS = 'SYMBOLON_LONG_TESTS' in process.env ? Infinity : 4;

const network = startNetwork('THA-DOPA', 'VNM-XNC');
const file = (name) => join(network.folder, name);
const verifier = network.profile('THA-DOPA', 'verifier');
const permission = ['--steward', join(network.net, 'VNM-XNC/steward/steward.toml'), '--budget', 'all:travel_document:all:border:100'];
symbolon('member', 'lookup-keys', '--profile', network.profile('VNM-XNC', 'registrar'), ...permission);
network.publish('VNM-XNC', 'travel_documents_vnm');
network.publish('THA-DOPA', 'births_tha');
for (const name of ['c.png', 'c.pdf']) symbolon('records', 'certificate', '910-2567-00002', '--out', file(name), '--profile', network.profile('THA-DOPA', 'registrar'));
const code = execFileSync('zbarimg', ['-q', '--raw', '-Sdisable', '-Sqrcode.enable', file('c.png')], { encoding: 'utf8', stdio: 'pipe' }).trim();
const altered = code.slice(0, 60) + (code.startsWith('000', 60) ? '100' : '000') + code.slice(63); // in the first salt
// The name has a Y, which a German keyboard takes for Z, and which no check digit covers.
const zone = /^P<VNM\w*Y.*/m.exec(readFileSync(join(samples, 'travel_documents_vnm.csv'), 'utf8'))[0].split(',').slice(0, 2);
const scannedPdfs = scansOf(readFileSync(file('c.png')));
symbolon('site', '--out', file('site'), '--profile', verifier);
const [desk, site] = await Promise.all([startDesk(verifier), serve(file('site'))]);

const keysFor = (texts, layout, { sender = 'us', caps = 0 } = {}) => JSON.parse(execFileSync('python3', ['keyboard.py', layout, sender, String(caps), ...texts]));
const textOf = (keys) => keys.map(({ text }) => text).join('');
// The space bars of Khmer and Dzongkha type other characters.
const scans = [...Object.keys(NAMES), 'kh', 'bt'].flatMap((layout) => [0, 1].map((caps) => [`${layout}, Caps Lock ${caps}`, keysFor([code, ...zone], layout, { caps })]));

/** The events have a scanner's times, however slow this machine is. */
async function press(page, keys) {
  const session = await page.context().newCDPSession(page);
  const timestamp = Date.now() / 1000;
  const send = (some) =>
    Promise.all(some.map(({ shift, ...key }) => session.send('Input.dispatchKeyEvent', { type: 'keyDown', timestamp, modifiers: shift ? SHIFT : 0, ...key })));
  if (keys.length < 8 * REAL_KEYS) return send(keys);
  await page.evaluate(() => globalThis.addEventListener('keydown', (event) => (globalThis.keyAt = event.timeStamp), { once: true }));
  await send(keys.slice(0, REAL_KEYS));
  await page.evaluate((json) => {
    const middle = JSON.parse(json);
    for (const key of middle) {
      const event = new globalThis.KeyboardEvent('keydown', { ...key, shiftKey: key.shift, bubbles: true });
      document.activeElement.dispatchEvent(Object.defineProperty(event, 'timeStamp', { value: globalThis.keyAt }));
    }
    document.execCommand('insertText', false, middle.map(({ text }) => text).join(''));
  }, JSON.stringify(keys.slice(REAL_KEYS, -REAL_KEYS)));
  return send(keys.slice(-REAL_KEYS));
}

async function visit({ address }) {
  const page = await open(address);
  await page.locator('.ask h1').click();
  return page;
}

async function scan(page, lines, suffix = [ENTER]) {
  for (const keys of lines) await press(page, [...keys, ...suffix]);
  return page.locator('.result').innerText();
}

for (const [name, front, aboutPassport] of [
  ['the desk', desk, /^Valid[^]*NGUYEN/],
  ['the public page', site, /another kind of document/],
]) {
  test(`${name} reads a scanner by its keys`, async () => {
    const page = await visit(front);
    assert(scans.some(([, [keys]]) => keys.some(({ key }) => key === 'Dead')));
    for (const [how, [certificate, ...passport]] of scans) {
      assert.match(await scan(page, [certificate]), /^Valid[^]*JAIDEE/, how);
      assert.match(await scan(page, passport), aboutPassport, how);
    }
    const [prefixed, changed, cut] = keysFor([`]Q1${code}`, altered, code.slice(0, 300) + code.slice(303)], 'th', { caps: 1 });
    assert.match(await scan(page, [[STX, ...prefixed]], [ETX]), /^Valid[^]*JAIDEE/);
    assert.match(await scan(page, [changed], [TAB]), /^Not valid/);
    await page.getByRole('button', { name: /Check another|Next person/ }).click(); // At the desk, only the officer ends a red check.
    assert.match(await scan(page, [cut]), /^Not readable/);
    assert.match(await scan(page, keysFor(['START', `OCR Line 1: ${zone[0]}`, `OCR Line 2: ${zone[1]}`, 'MSR Track 1:', 'END'], 'us')), aboutPassport);

    // A person, or a scanner that knows the layout, presses other keys.
    const [certificate, ...passport] = keysFor([code, ...zone], 'de', { sender: 'de' });
    assert.match(await scan(page, passport), aboutPassport);
    assert.match(await scan(page, [certificate]), /^Valid[^]*JAIDEE/);

    await page.fill('#code', textOf(prefixed));
    assert.match(await scan(page, [[]]), /^Not readable[^]*keyboard layouts[^]*English \(US\)/);
  });

  test(`${name} hears a scanner that types Alt codes`, async () => {
    const page = await visit(front);
    await press(page, [...'083'].map((key) => ({ code: `Numpad${key}`, key, modifiers: ALT })));
    await page.keyboard.insertText(code); // Windows makes the characters, for whatever has the focus.
    assert.match(await scan(page, [[]]), /^Valid[^]*JAIDEE/);
  });

  test(`${name} knows a file by its first bytes`, async () => {
    const page = await visit(front);
    for (const [source, called] of [['c.pdf', 'certificate'], ['c.png', 'picture.pdf']]) {
      await page.setInputFiles('input[type=file]', { name: called, mimeType: '', buffer: readFileSync(file(source)) });
      assert.equal(await page.locator('.verdict h1').textContent(), 'Valid');
      await page.getByRole('button', { name: /Check another|Next person/ }).click();
    }
  });

  test(`${name} reads a scanned PDF`, async () => {
    const page = await visit(front);
    for (const [compression, buffer] of scannedPdfs) {
      await page.setInputFiles('input[type=file]', { name: 'scan.pdf', mimeType: 'application/pdf', buffer });
      assert.equal(await page.locator('.verdict h1').textContent(), 'Valid', compression);
      await page.getByRole('button', { name: /Check another|Next person/ }).click();
    }
  });
}

test('a name is typed by hand in each layout', async () => {
  const page = await visit(desk);
  await page.getByRole('link', { name: 'Person without papers' }).click();
  const field = page.getByLabel('Family name').first();
  for (const [layout, name] of Object.entries(NAMES)) {
    await field.clear();
    await press(page, keysFor([name], layout, { sender: layout })[0]);
    assert.equal(await field.inputValue(), name);
  }
});

test('the command takes framing and suffixes, and names the layout', () => {
  for (const flags of [[], ['--lines']]) {
    const verify = (input) => {
      const { stdout } = spawnSync('sh', ['-c', 'cat | "$0" "$@"', join(process.env.SYMBOLON_BIN, 'symbolon'), '--json', 'verify', '-', '--profile', verifier, ...flags], { input, encoding: 'utf8' });
      return stdout.trim().split('\n').map((line) => JSON.parse(line));
    };
    const framed = `${code.toLowerCase()}\r]Q1${code}\t\x02${code}\x03\x02]o2${zone.join('\r')}\r\x03${altered.toLowerCase()}\r\n\x03`;
    assert.deepEqual(verify(framed).map(({ answer }) => answer), [...Array(4).fill('verified'), 'not_verified']);
    const garbled = scans.flatMap(([, lines]) => lines.map(textOf));
    assert.deepEqual(verify(garbled.join('\n')).map(({ answer, part }) => [answer, /layout/.test(part)]), garbled.map(() => ['unreadable', true]));
  }
});
