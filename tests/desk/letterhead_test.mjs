// A registrar gives the office's certificates a letterhead, and sees it before it is saved.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, test } from 'node:test';
import { checkAccess, open, startDesk, symbolon } from './desk.mjs';
import { checkLayout } from './layout.mjs';

// A letterhead needs no node.
const folder = mkdtempSync(join(tmpdir(), 'symbolon-desk-'));
symbolon('network', 'init', '--out', join(folder, 'net'));
const profile = join(folder, 'net', 'THA-DOPA', 'registrar', 'client.toml');
const desk = await startDesk(profile);
after(() => rmSync(folder, { recursive: true }));

const STATE = 'Kingdom of <b>Utopia</b> & {issuer}';
const kept = () => JSON.parse(execFileSync(join(process.env.SYMBOLON_BIN, 'symbolon'), ['--json', 'records', 'letterhead', '--profile', profile]));
const emblem = (inside) => ({
  name: 'emblem.svg',
  mimeType: 'image/svg+xml',
  buffer: Buffer.from(`<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 10 10">${inside}</svg>`),
});

/** The preview's colour in the middle of the emblem's place. */
const emblemColour = (page) =>
  page.getByRole('img').evaluate(async (picture) => {
    await picture.decode();
    const drawing = new globalThis.OffscreenCanvas(210, 297).getContext('2d');
    drawing.drawImage(picture, 0, 0, 210, 297);
    return [...drawing.getImageData(31, 28, 1, 1).data.slice(0, 3)];
  });

test('the state, its emblem and the officer are previewed, saved and removed', async () => {
  const page = await open(desk.address);
  const save = () => page.getByRole('button', { name: 'Save the letterhead' }).click();
  await page.getByRole('link', { name: 'Letterhead' }).click();
  await page.getByLabel('Name of the state').fill(STATE);
  await page.setInputFiles('input[type=file]', emblem('<image href="other.png"/>'));
  assert.match(await page.getByRole('alert').innerText(), /needs other files/);
  await page.setInputFiles('input[type=file]', emblem('<rect width="10" height="10" fill="#00c800"/>'));
  assert.deepEqual(await emblemColour(page), [0, 200, 0]);

  await page.getByLabel('Name of the signing officer').fill('ก'.repeat(86));
  await save();
  assert.match(await page.getByRole('alert').innerText(), /too long/);
  assert.equal(kept().state, '');
  await checkAccess(page);
  await page.getByLabel('Name of the signing officer').fill('Ana Lima');
  await save();
  assert.match(await page.locator('form').getByRole('status').innerText(), /^Saved/);
  const { state, officer, emblem: hasEmblem } = kept();
  assert.deepEqual([state, officer, hasEmblem], [STATE, 'Ana Lima', true]);
  await checkLayout(page);

  await page.getByLabel('Name of the signing officer').fill('');
  await page.getByRole('button', { name: 'Remove' }).click();
  await save();
  assert.deepEqual(await emblemColour(page), [255, 255, 255]);
  assert.deepEqual([kept().officer, kept().emblem], ['', false]);

  const arabic = await open(desk.address, { locale: 'ar' });
  await arabic.locator('nav a[href="#letterhead"]').click();
  assert.equal(await arabic.locator('#state').inputValue(), STATE);
  await checkLayout(arabic);
});
