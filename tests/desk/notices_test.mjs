// An old certificate is confirmed abroad, and a death abroad ends a passport.
import assert from 'node:assert/strict';
import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { checkAccess, open, samples, startDesk, startNetwork, symbolon, textsIn } from './desk.mjs';
import { checkLayout } from './layout.mjs';

const [THA, VNM, PHL] = ['THA-DOPA', 'VNM-XNC', 'PHL-PSA'];
const network = startNetwork(THA, VNM, PHL);
const office = (agency, ...args) => symbolon(...args, '--profile', network.profile(agency, 'registrar'));
const permit = (agency, budget) => office(agency, 'member', 'lookup-keys', '--steward', join(network.net, agency, 'steward', 'steward.toml'), '--budget', budget);
const deskOf = async (agency, role) => open((await startDesk(network.profile(agency, role))).address);
const press = (page, name) => page.getByRole('button', { name, exact: true }).click();

test('an old Thai birth certificate is confirmed in the Philippines', async () => {
  permit(THA, `${PHL}:birth:certificate:registration:20`);
  network.publish(THA, 'births_tha');
  const page = await deskOf(PHL, 'verifier');
  await page.getByRole('link', { name: 'Paper without a code' }).click();
  await press(page, 'Check these lines');
  await page.getByRole('alert').getByText('Number in the register: This field is required').waitFor();
  const typed = { 'Number in the register': '910/2567/2', 'Family name': 'ใจดี', 'Given names': 'กานต์', Day: '12', Month: '1', Year: '2567' };
  const check = async (change, heading) => {
    for (const [label, value] of Object.entries({ ...typed, ...change })) await page.getByLabel(label, { exact: true }).fill(value);
    await checkLayout(page);
    await press(page, 'Check these lines');
    await page.getByRole('heading', { name: heading }).waitFor();
    await checkAccess(page);
    await checkLayout(page);
    const said = await page.locator('main').innerText();
    await press(page, 'Edit details');
    return said;
  };
  assert.match(await check({}, 'Confirmed'), /These lines match the register[^]*910\/2567\/2[^]*กานต์[^]*without separators and leading zeros/);
  assert.match(await check({ Year: '2566' }, 'No match'), /may still be genuine/);
  assert.doesNotMatch(await check({ 'Number in the register': '910/2567/3' }, 'No match'), /forged/i);

  for (const [file, text] of textsIn(join(network.net, THA, 'node'))) assert.doesNotMatch(text, /กานต์|91025672|2024-01-12/, file);
});

test('a citizen of Viet Nam dies in Thailand, and his passport is refused in the Philippines', async () => {
  permit(VNM, `${PHL}:travel_document:zone:border:20`);
  network.publish(VNM, 'travel_documents_vnm');
  const file = (name) => join(network.folder, name);
  for (const agency of [THA, VNM]) {
    office(agency, 'signer', 'new');
    office(agency, 'notices', 'address', '--out', file(agency));
  }
  office(THA, 'notices', 'add-partner', file(VNM), '--agreement', 'Consular convention', '--send', 'death', '--country', 'VNM', '--yes');
  office(VNM, 'notices', 'add-partner', file(THA), '--agreement', 'Consular convention', '--receive', 'death', '--yes');
  office(VNM, 'records', 'export', 'X9021003', '--out', file('credential'));
  office(VNM, 'present', file('credential'), '--disclose', 'document_number', '--offline', '--out', file('certificate'));
  const him = { family_name: 'Nguyen', given_name: 'Van An', sex: 'M', nationality: 'VNM' };
  writeFileSync(file('death'), JSON.stringify({ ...him, registration_number: 'D-1', registration_date: '2024-08-20', death_date: '2024-08-19' }));
  office(THA, 'records', 'add', file('death'), '--type', 'death', '--keep-years', '100', '--yes');

  const thai = await deskOf(THA, 'registrar');
  await press(thai, 'Review: Van An Nguyen');
  assert(await thai.getByRole('button', { name: 'Release the notice' }).isDisabled());
  await thai.getByLabel('No person in this record').check();
  await checkAccess(thai);
  await checkLayout(thai);
  await press(thai, 'Release the notice');
  await thai.getByRole('heading', { name: 'Released, awaiting reply' }).waitFor();
  await thai.getByRole('region', { name: 'No matching record' }).getByText('Van An Nguyen').waitFor();
  cpSync(join(network.net, THA, 'registrar/notices/outbox', VNM), join(network.net, VNM, 'registrar/notices/inbox'), { recursive: true });

  const home = await deskOf(VNM, 'registrar');
  await home.getByRole('link', { name: 'Deaths and notices' }).click();
  await press(home, 'Send and receive notices');
  await home.getByText('Van An Nguyen').waitFor();
  await checkLayout(home);
  await press(home, 'Open');
  await home.getByRole('checkbox', { name: /X9021003/ }).check();
  assert.equal(await home.getByRole('checkbox').count(), 1);
  await checkAccess(home);
  await checkLayout(home);
  await home.getByRole('row', { name: /Date of birth.*Not recorded.*1978/ }).waitFor();
  await press(home, 'Suspend the ticked records');
  await home.getByRole('listitem').getByText('Matched by name only').waitFor();
  await press(home, 'Yes, suspend them');
  await home.getByText('The records are suspended.').waitFor();

  symbolon('status', '0', '--linearizable', '--profile', network.profile(PHL, 'verifier'));
  const refuses = async (page, text) => {
    await page.getByRole('textbox').first().fill(text);
    await page.getByRole('textbox').first().press('Enter');
    await page.locator('section.result.not_verified').getByText(/suspended/).first().waitFor();
  };
  const zone = readFileSync(join(samples, 'travel_documents_vnm.csv'), 'utf8').split('\n').find((row) => row.includes('X9021003')).split(',').slice(0, 2).join('');
  await refuses(await deskOf(PHL, 'verifier'), zone);
  symbolon('sync', '--profile', network.profile(PHL, 'verifier'));
  for (const agency of [THA, VNM, PHL]) network.kill(agency);
  await refuses(await deskOf(PHL, 'verifier'), readFileSync(file('certificate'), 'utf8').trim());
});
