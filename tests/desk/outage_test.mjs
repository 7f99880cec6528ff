// The desk retries for two minutes before it gives up, so this is a long test.
import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { longTest, open, startDesk, startNetwork, symbolon } from './desk.mjs';

longTest('a revocation during an outage is not yet in effect, cannot be discarded, and arrives by itself', async () => {
  const network = startNetwork('THA-DOPA');
  const [profile, file] = [network.profile('THA-DOPA', 'registrar'), join(network.folder, 'birth.json')];
  const records = (...args) => JSON.parse(symbolon('--json', 'records', ...args, '--profile', profile));
  writeFileSync(file, JSON.stringify({ registration_number: 'N-1', registration_date: '2024-02-03', family_name: 'Jaidee', given_name: 'Kan', sex: 'F', birth_date: '2024-01-12' }));
  records('add', file, '--type', 'birth', '--keep-years', '100', '--yes');
  const page = await open((await startDesk(profile)).address);
  const button = (name) => page.getByRole('button', { name, exact: true });
  await page.getByRole('navigation').getByRole('link', { name: 'Find a record' }).click();
  await page.getByRole('searchbox').fill('N-1');
  await button('Find').click();
  await button('Revoke').click();
  await button('Revoke this certificate').waitFor();
  network.kill('THA-DOPA');
  await button('Revoke this certificate').click();
  await page.getByText('Revoked · Not yet in effect').waitFor({ timeout: 200_000 });
  assert.equal(await button('Discard').count(), 0);

  symbolon('network', 'up', join(network.folder, 'net'));
  while (records('waiting').unsent) await new Promise((resolve) => setTimeout(resolve, 500));
  assert.equal(records('show', 'N-1').status, 'revoked');
});
