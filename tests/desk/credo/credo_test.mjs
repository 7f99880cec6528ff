// Credo, the engine of the Paradym wallet, at both counters.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { mock, test } from 'node:test';
import { startCounters, THA } from '../counters.mjs';
import { credoWallet } from './wallet.mjs';

test('Credo receives a birth certificate, shows two attributes, and is refused within an hour of its revocation', async () => {
  const { network, office, offer, ask, signRequests, clockAhead, addMononym } = await startCounters();
  const signed = signRequests();
  const authorities = [join(network.net, THA, 'authority', 'ca.crt'), signed.certificate].map((file) => readFileSync(file, 'utf8'));
  const walletWith = async (record) => {
    const wallet = await credoWallet(authorities);
    const offered = await offer(record);
    await wallet.receive(offered.url, offered.tx_code);
    assert.equal((await offered.end).issued, true);
    return wallet;
  };
  const check = async (wallet, attributes, how) => {
    const asked = await ask(attributes, how);
    await wallet.show(asked.url);
    return asked.end;
  };

  const wallet = await walletWith('910-2567-00002');
  for (const profile of [undefined, signed.profile]) {
    const { reason, holder_signed, attributes } = await check(wallet, 'family_name_latin,birth_date', { profile });
    assert.deepEqual([reason, holder_signed, attributes], ['accepted', true, { family_name_latin: 'JAIDEE', birth_date: '2024-01-12' }]);
  }
  const { reason, not_shown } = await check(await walletWith(addMononym()), 'family_name,given_name,father_family_name,father_given_name');
  assert.deepEqual([reason, not_shown], ['accepted', ['given_name', 'father_family_name', 'father_given_name']]);

  office('records', 'revoke', '910-2567-00002', '--yes');
  const asked = await ask('birth_date', { env: clockAhead(3601) });
  mock.timers.enable({ apis: ['Date'], now: Date.now() + 3601_000 });
  await wallet.show(asked.url);
  assert.equal((await asked.end).reason, 'revoked');
});
