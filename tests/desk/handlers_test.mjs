// A handler's error fails its test, unless the end of the test has caused it.
import assert from 'node:assert/strict';
import { EventEmitter, once } from 'node:events';
import { test } from 'node:test';
import { setImmediate as nextTurn } from 'node:timers/promises';
import { endHandlers, listen } from './handlers.mjs';

test('a handler that the closing page interrupts is awaited, and fails nothing', async () => {
  const page = new EventEmitter();
  const ended = [];
  listen(page, 'response', async (name) => {
    await once(page, 'close');
    await nextTurn();
    ended.push(name);
    throw new Error('the page is closed');
  });
  page.emit('response', 'in time');
  await endHandlers(() => (page.emit('response', 'too late'), page.emit('close')));
  assert.deepEqual(ended, ['in time']);
});

test('an error during a test fails that test alone', async (t) => {
  t.mock.method(console, 'error', () => {});
  const page = new EventEmitter();
  const stop = listen(page, 'response', async () => assert.fail(await nextTurn('planted')));
  page.emit('response');
  await stop();
  await assert.rejects(endHandlers(nextTurn), /planted/);
  await endHandlers(nextTurn);
});
