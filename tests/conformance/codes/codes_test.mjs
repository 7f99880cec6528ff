// Both verifiers give the answers that cases.json expects, and the cases cover the specification.
import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import { test } from 'node:test';
import { readTrust, SymbolonError, verify } from '../../../agency/verifier/build/index.js';
import { askOracle } from '../../verifier/oracle.mjs';
import { attempt, comparable, wholeSnapshot } from '../../verifier/results.mjs';
import { FILES } from './generator/files.mjs';
import { REASONS } from './generator/page.mjs';

const read = (path) => readFileSync(new URL(path, import.meta.url));
const distinct = (items) => [...new Set(items)].filter(Boolean).sort();
const CASES = JSON.parse(read('cases.json'));

function sceneOf({ code, trust, snapshot, now, policy = {} }) {
  const { max_age_seconds: maxAgeSeconds, max_trust_age_seconds: maxTrustAgeSeconds, accept_expired: acceptExpired, ...others } = policy;
  const options = { maxAgeSeconds, maxTrustAgeSeconds, acceptExpired, ...others };
  return { texts: [read(code).toString()], bundle: read(trust), snapshot: snapshot && read(snapshot), now: Date.parse(now), options };
}

const REFUSED = { bad_trust: 'trust', bad_snapshot: 'snapshot' };

function askTypeScript({ texts, bundle, snapshot, now, options }) {
  const result = attempt(() => {
    const trust = readTrust(bundle);
    return verify(texts[0], { trust, snapshot: snapshot && wholeSnapshot(snapshot, trust), now, ...options });
  });
  return result instanceof SymbolonError ? { refused: REFUSED[result.code] ?? result.message } : result;
}

function fromOracle({ error, notes, results }) {
  if (error) return { refused: /trust/.test(error.message) ? 'trust' : error.message };
  return notes.length > 0 ? { refused: /snapshot/.test(notes[0]) ? 'snapshot' : notes[0] } : results[0];
}

const scenes = CASES.map(sceneOf);
const RESULTS = { TypeScript: scenes.map(askTypeScript), 'C++': askOracle(scenes).map(fromOracle) };

for (const [language, results] of Object.entries(RESULTS)) {
  test(`the ${language} verifier gives each case its expected answer`, () => {
    const given = results.map(({ refused, answer, reason, issuer, record_type, attributes, validity }) => ({
      expected: refused ? { refused } : { answer, reason },
      record: attributes && { issuer, record_type, attributes, ...(validity && { validity }) },
    }));
    const byName = (values) => Object.fromEntries(values.map(({ expected, record }, i) => [CASES[i].name, { expected, record }]));
    assert.deepEqual(byName(given), byName(CASES));
  });
}

test('the verifiers also agree in the fields that the cases leave open', () => {
  CASES.forEach(({ name }, i) => {
    assert.deepEqual({ name, ...comparable(RESULTS.TypeScript[i]) }, { name, ...comparable(RESULTS['C++'][i]) });
  });
});

test('each reason of verdicts.md either has a case, or the README says what else it needs', () => {
  const tested = distinct(CASES.map(({ expected }) => expected.reason));
  const [, leftOut] = read('README.md').toString().split('## Reasons without a case');
  const excused = [...leftOut.matchAll(/`(\w+)`/g)].map(([, name]) => name);
  assert.deepEqual([...tested, ...excused].sort(), ['accepted', ...REASONS].sort());
});

test('each record type has a verified case', () => {
  const verified = CASES.filter(({ expected }) => expected.answer === 'verified');
  const { record_types: types } = JSON.parse(read('../../../samples/catalogue.json'));
  assert.deepEqual(distinct(verified.map(({ record }) => record.record_type)), Object.keys(types).sort());
});

test('the files are those that the generator writes, and no name is used twice', () => {
  const stored = ['texts', 'trust', 'snapshots'].flatMap((folder) => readdirSync(new URL(folder, import.meta.url)).map((name) => `${folder}/${name}`));
  assert.deepEqual(['cases.json', ...stored].sort(), [...FILES.keys()].sort());
  assert.deepEqual([...FILES].filter(([path, content]) => !read(path).equals(Buffer.from(content))).map(([path]) => path), []);
  assert.equal(distinct(CASES.map(({ name }) => name)).length, CASES.length);
});
