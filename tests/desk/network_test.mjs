// An operator sees which node is away, and hands in what the stewards have decided.
import assert from 'node:assert/strict';
import { request } from 'node:https';
import { join } from 'node:path';
import { json } from 'node:stream/consumers';
import { test } from 'node:test';
import { checkAccess, longTest, open, startDesk, startEditedNetwork, symbolon } from './desk.mjs';
import { checkLayout } from './layout.mjs';

// Two of the five voters will be away at once.
const network = startEditedNetwork(['THA-DOPA', 'BGD-ORG', 'PHL-PSA', 'VNM-XNC', 'UNHCR-REG'], (plan) => `tolerance = 0\n${plan}`);
const operator = network.profile('THA-DOPA', 'operator');
const desk = await startDesk(operator);

// By its text: the name of the banner's heading begins with a mark.
const heading = (page, name) => page.getByRole('heading').and(page.getByText(name, { exact: true })).waitFor();

test('a node that is away is shown, also when it is the own one, and comes back', async () => {
  const page = await open(desk.address);
  await heading(page, 'The network is working');
  await checkAccess(page);
  await page.getByText('2 of 5').waitFor();
  const away = page.getByRole('row', { name: /VNM-XNC.*Not responding since/ });
  assert.equal(await away.count(), 0);
  await page.getByRole('button', { name: 'Test the connection' }).click();
  await page.getByText('responded in').waitFor();

  network.kill('VNM-XNC');
  await away.waitFor();
  await page.getByText('1 of 5').waitFor();
  await page.locator('.banner.attention').getByText(/No answer from VNM-XNC-1\. Tell the operators at \w+ /).waitFor();
  await checkAccess(page);
  await checkLayout(page);
  // The page has renewed itself, and has left the focus where it was.
  assert.equal(await page.evaluate(() => document.activeElement.textContent), 'Test the connection');

  network.kill('THA-DOPA');
  await heading(page, "Your agency's node is not responding");
  await page.getByRole('row', { name: /THA-DOPA.*Not responding/ }).waitFor();
  symbolon('network', 'up', network.net);
  await heading(page, 'The network is working');
});

longTest('a desk that starts after the trouble shows it, and nothing of the time before the nodes ran', async () => {
  const page = await open((await startDesk(operator)).address);
  // The own node has restarted since, so it is the others who remember.
  for (const node of ['VNM-XNC-1', 'THA-DOPA-1']) await page.getByRole('img', { name: new RegExp(`^${node}: .*Unreachable: \\d+ `) }).waitFor();
  await page.getByRole('img', { name: /Leading: / }).first().waitFor();
  await page.getByLabel('Time range').selectOption('24 hours');
  assert.match(await page.getByRole('img', { name: /^BGD-ORG-1: / }).getAttribute('aria-label'), /Not known: 23 hours$/);
});

longTest('another node tells the state while the own one hangs', async () => {
  network.kill('THA-DOPA', 'SIGSTOP');
  try {
    const page = await open(desk.address);
    await heading(page, "Your agency's node has not answered yet");
    await page.getByRole('row', { name: /BGD-ORG-1.*Responding/ }).waitFor();
    await page.locator('.banner.not_verified').waitFor();
    await page.getByRole('row', { name: /THA-DOPA-1.*Not responding/ }).waitFor();
  } finally {
    network.kill('THA-DOPA', 'SIGCONT');
  }
});

test('a proposal is shown in words, and is handed in when enough stewards have signed', async () => {
  const proposal = join(network.folder, 'move.proposal');
  const { nodes, agencies } = JSON.parse(symbolon('--json', 'member', 'list', '--profile', operator));
  const { name, address } = nodes.find(({ agency }) => agency === 'BGD-ORG');
  const nameOf = (agency) => agencies.find(({ id }) => id === agency).name;
  const moved = address.replace(/.*:/, 'localhost:');
  symbolon('member', 'propose', 'address', name, moved, '--out', proposal, '--profile', operator);
  const sign = (agency) => symbolon('member', 'sign', proposal, '--yes', '--steward', join(network.net, agency, 'steward', 'steward.toml'));
  sign('THA-DOPA');

  const page = await open(desk.address);
  const drop = () => page.getByLabel('Open a proposal').setInputFiles(proposal);
  await drop();
  await heading(page, `The node ${name} of ${nameOf('BGD-ORG')} (Bangladesh) moves to ${moved}.`);
  await page.getByText(`Signed by the stewards of ${nameOf('THA-DOPA')} (Thailand). 2 more must sign.`).waitFor();
  await page.getByText('symbolon member sign move.proposal').waitFor();
  assert.equal(await page.getByRole('button', { name: 'Submit' }).count(), 0);
  await checkAccess(page);

  sign('VNM-XNC');
  const own = await open((await startDesk(network.profile('PHL-PSA', 'operator'), {}, '--steward', join(network.net, 'PHL-PSA', 'steward', 'steward.toml'))).address);
  await own.getByLabel('Open a proposal').setInputFiles(proposal);
  await own.getByLabel('I have compared').check();
  const [saved] = await Promise.all([own.waitForEvent('download'), own.getByRole('button', { name: 'Sign and save' }).click()]);
  await saved.saveAs(proposal);
  await drop();
  await page.getByRole('button', { name: 'Submit' }).click();
  await page.getByText('Completed.').waitFor();
  const after = JSON.parse(symbolon('--json', 'member', 'list', '--profile', operator));
  assert.equal(after.nodes.find((node) => node.name === name).address, moved);
});

test('no steward signs at a desk that others reach, and the health check names a node that is away', async () => {
  const tls = ['--certificate', join(operator, '../../node/tls.crt'), '--private-key', join(operator, '../../node/tls.key')];
  const shared = await startDesk(operator, {}, '--steward', join(operator, '../../steward/steward.toml'), '--listen', '127.0.0.1:0', ...tls);
  const answer = await new Promise((resolve, reject) => {
    const [address, key] = shared.address.split('#');
    const options = { method: 'POST', rejectUnauthorized: false, headers: { Authorization: `Bearer ${key.slice(0, 32)}` } };
    request(address + 'api/run', options, (reply) => resolve(json(reply))).on('error', reject).end(JSON.stringify({ command: 'member sign', words: ['any.json'] }));
  });
  assert.match(answer.error, /at their own desk/);

  const page = await open(desk.address);
  network.kill('UNHCR-REG');
  await page.getByRole('link', { name: 'Health check' }).click();
  await page.getByText('Something needs attention').waitFor();
  await page.getByText('Technical details').first().click();
  assert.match(await page.locator('main').innerText(), /UNHCR-REG-1/);
  await checkLayout(page);
});
