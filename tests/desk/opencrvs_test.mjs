// The connector's question about a type of action that it does not know.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { test } from 'node:test';
import { fileURLToPath } from 'node:url';
import { checkAccess, open, samples, startDesk, startNetwork, symbolon } from './desk.mjs';
import { checkLayout } from './layout.mjs';

const network = startNetwork('THA-DOPA');
const profile = network.profile('THA-DOPA', 'registrar');

// Compares the vault with a mock that has one birth, which has the action ANNUL. It prints the reply of `office sync`.
const SYNC = `
import json, pathlib, sys
from network import SAMPLES, symbolon
from opencrvs import CLIENT, SECRET, OpenCrvs
folder = pathlib.Path(sys.argv[1])
crvs = OpenCrvs(folder, None)
birth = json.loads((SAMPLES / 'opencrvs_birth_events.json').read_text())[0]['actions'][1]['declaration']
crvs.act_as_later_version(crvs.register('A1', birth), 'ANNUL')
(folder / 'secret').touch(0o600)
(folder / 'secret').write_text(SECRET)
(folder / 'office.toml').write_text(f'''[opencrvs]
auth = "{crvs.url}/auth"
events = "{crvs.url}/api/events"
client_id = "{CLIENT}"
client_secret_file = "secret"
keep_years = 100
time_zone = "Asia/Dhaka"
''')
print(json.dumps(symbolon('office', 'sync', '--yes', '--config', folder / 'office.toml', '--profile', sys.argv[2]).json))
`;
const env = { ...process.env, PYTHONPATH: fileURLToPath(new URL('../system', import.meta.url)) };
const sync = () => JSON.parse(execFileSync('python3', ['-B', '-c', SYNC, network.folder, profile], { env, encoding: 'utf8' }));

test('the work queue asks about an unknown action, and the answer lets its event through', async () => {
  symbolon('publish', `${samples}births_tha.csv`, '--mapping', `${samples}births_tha.mapping.toml`, '--profile', profile);
  assert.equal(sync().published, 0);
  const page = await open((await startDesk(profile)).address);
  await page.getByRole('link', { name: 'Work queue' }).click();
  await page.getByRole('row', { name: /ANNUL.*Unknown action in OpenCRVS/ }).getByRole('button').click();
  await page.getByRole('heading', { name: /^Unknown action in OpenCRVS: .ANNUL/ }).waitFor();
  assert.match(await page.locator('main').innerText(), /events with it are held[^]*It ends a registration/);
  await checkLayout(page);
  await checkAccess(page);
  await page.setViewportSize({ width: 1280, height: 900 });
  for (const name of ['It leaves a registration valid', 'Confirm']) await page.getByRole('button', { name, exact: true }).click();
  await page.getByText('The case is closed.').waitFor();
  assert.equal(sync().published, 1);
  assert.equal(JSON.parse(symbolon('--json', 'records', 'show', 'A1', '--profile', profile)).status, 'valid');
});
