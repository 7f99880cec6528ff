// The verdicts of several pages are green only if each one is. This needs no browser.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { joinVerdicts } from '../../agency/desk/web/src/parts/join.ts';

const part = (answer) => (answer ? { result: { answer } } : {});

for (const [one, others, expected] of [
  ['verified', 'verified', 'verified'],
  ['not_verified', 'verified', 'not_verified'],
  ['not_checked', 'verified', 'not_checked'],
  ['status_unknown', 'verified', 'status_unknown'],
  ['unreadable', 'verified', 'unreadable'],
  [undefined, 'verified', 'not_checked'],
  ['an_unknown_answer', 'verified', 'not_checked'],
  ['not_verified', 'status_unknown', 'not_verified'],
  ['not_verified', 'unreadable', 'not_verified'],
  ['not_verified', undefined, 'not_verified'],
]) {
  test(`${one ?? 'missing'} among ${others ?? 'missing'} gives ${expected}, on any page`, () => {
    const pages = [0, 1, 2];
    for (const at of pages) {
      const parts = pages.map((page) => part(page === at ? one : others));
      const { answer, worstFirst } = joinVerdicts(parts);
      assert.equal(answer, expected);
      assert.deepEqual(worstFirst, [one, others, others].map(part));
    }
  });
}

test('no parts are not green, and each page beyond a limit is counted', () => {
  assert.equal(joinVerdicts([]).answer, 'not_checked');
  const { valid, all } = joinVerdicts([part('verified'), { ...part('not_checked'), count: 3 }]);
  assert.deepEqual([valid, all], [1, 4]);
});
