// The TypeScript and C++ verifiers give the same verdicts. SYMBOLON_SEEDS=100..200 tries other networks.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { readTrust, SymbolonError, verify } from '../../agency/verifier/build/index.js';
import { VERDICTS } from '../../agency/verifier/build/verdicts.js';
import { CHANGES } from './changes.mjs';
import { askOracle } from './oracle.mjs';
import { attempt, comparable, wholeSnapshot } from './results.mjs';
import { scenesOf } from './scenes.mjs';

const FULL = 12; // seeds that reach every reason
const [FIRST, END] = (process.env.SYMBOLON_SEEDS ?? `0..${process.env.SYMBOLON_LONG_TESTS ? FULL : 1}`).split('..').map(Number);
assert(FIRST < END, 'SYMBOLON_SEEDS names no seed: write FIRST..END, where END is left out');

function compare(scene, expected, where, count) {
  const trust = attempt(() => readTrust(Buffer.from(scene.bundle)));
  const isRefused = trust instanceof SymbolonError;
  assert.equal(isRefused, 'error' in expected, `${where}: ${trust.message ?? expected.error?.message}`);
  count(`bundle ${isRefused ? 'refused' : 'taken'}`);
  if (scene.change) count(`${scene.change}: ${isRefused ? 'refused' : 'followed'}`);
  if (isRefused || scene.texts.length === 0) return count('inputs');

  let snapshot = scene.snapshot && attempt(() => wholeSnapshot(scene.snapshot, trust));
  assert.equal(snapshot instanceof SymbolonError, expected.notes.length > 0, `${where}: ${snapshot?.message ?? expected.notes}`);
  if (snapshot) count(`snapshot ${snapshot instanceof SymbolonError ? 'refused' : 'taken'}`);
  if (snapshot instanceof SymbolonError) snapshot = undefined;

  scene.texts.forEach((text, i) => {
    const result = attempt(() => verify(text, { trust, snapshot, now: scene.now, ...scene.options }));
    // A name that no node has is an error for the C++ verifier only if it can read the text.
    if (result.code === 'bad_argument' && expected.results[i].reason === 'malformed_presentation') return;
    assert.deepEqual({ where, text, result: comparable(result) }, { where, text, result: comparable(expected.results[i]) });
    const marks = [result.reason, result.record_type, result.by_snapshot && `${result.reason} by snapshot`];
    ['inputs', ...marks.filter(Boolean)].forEach(count);
  });
}

test('both verifiers agree on genuine and altered inputs', (t) => {
  const counts = {};
  const count = (what) => void (counts[what] = (counts[what] ?? 0) + 1);
  for (let seed = FIRST; seed < END; seed++) {
    const scenes = scenesOf(seed);
    const answers = askOracle(scenes);
    scenes.forEach((scene, i) => compare(scene, answers[i], `seed ${seed}, scene ${i}`, count));
  }
  t.diagnostic(JSON.stringify(Object.fromEntries(Object.entries(counts).sort())));

  const atLeast = (least, names) => assert.deepEqual(names.filter((name) => !(counts[name] >= least)), [], `fewer than ${least}`);
  assert.ok(counts.malformed_presentation < counts.inputs / 3);
  atLeast(10, ['accepted', 'bad_head_signature', 'revoked', 'too_old', 'bundle refused', 'snapshot refused']);
  if (END - FIRST < FULL) return;
  atLeast(20_000, ['inputs']);
  atLeast(1000, ['accepted', 'bad_head_signature']);
  atLeast(100, ['revoked', 'suspended', 'too_old', 'bundle refused', 'snapshot refused', 'accepted by snapshot', 'revoked by snapshot']);
  atLeast(100, ['birth', 'death', 'marriage', 'identity_document', 'travel_document', 'protection_status']);
  atLeast(5, Object.keys(VERDICTS).filter((reason) => reason !== 'not_supported'));
  atLeast(5, CHANGES.flatMap((change) => [`${change}: followed`, `${change}: refused`]));
});
