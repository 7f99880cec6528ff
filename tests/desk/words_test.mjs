// Every language has all the words of the English pages.
import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import { test } from 'node:test';

const LANGUAGES = ['ar', 'bn', 'en', 'es', 'fr', 'pt', 'th'];
const folder = new URL('../../agency/desk/web/src/languages/', import.meta.url);
const areas = readdirSync(folder);
const wordsOf = (area, language) => JSON.parse(readFileSync(new URL(`${area}/${language}.json`, folder), 'utf8'));
const placeholdersIn = (text) => [...new Set(text.match(/\{\w+\}/g))].sort();

for (const area of areas) {
  test(`${area}: no language lacks a key, or has other placeholders than English`, () => {
    assert.deepEqual(readdirSync(new URL(area, folder)).sort(), LANGUAGES.map((language) => `${language}.json`));
    const english = wordsOf(area, 'en');
    // Each language has its own plural forms. All need "other", and the others may spell their number out.
    const generalOf = (key) => key.replace(/\.(zero|one|two|few|many)$/, '.other');
    const isPluralForm = (key) => generalOf(key) !== key && generalOf(key) in english;
    const faults = [];
    for (const language of LANGUAGES) {
      const words = wordsOf(area, language);
      for (const key of Object.keys({ ...english, ...words })) {
        const model = english[key] ?? english[generalOf(key)];
        const named = (text) => placeholdersIn(text).filter((name) => !(isPluralForm(key) && name === '{count}')).join();
        if (model === undefined) faults.push(`${language} has ${key}, and English has not`);
        else if (words[key] && named(words[key]) !== named(model)) faults.push(`${language} has other placeholders in ${key}`);
        else if (!words[key] && !isPluralForm(key)) faults.push(`${language} lacks ${key}`);
      }
    }
    assert.deepEqual(faults, []);
  });
}

test('no key is in two areas, where one would hide the other', () => {
  const keys = areas.flatMap((area) => Object.keys(wordsOf(area, 'en')));
  assert.deepEqual(keys.filter((key, i) => keys.indexOf(key) !== i), []);
});
