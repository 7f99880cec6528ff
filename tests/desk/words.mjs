import { readdirSync, readFileSync } from 'node:fs';

/** All that the desk says in this language, by key. */
export function wordsIn(language) {
  const folder = new URL('../../agency/desk/web/src/languages/', import.meta.url);
  return Object.assign({}, ...readdirSync(folder).map((area) => JSON.parse(readFileSync(new URL(`${area}/${language}.json`, folder), 'utf8'))));
}
