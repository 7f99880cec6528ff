// Makes the shared parts those of the desk. It is imported first, because pages ask for words while they are loaded.
import { inWords, labelsIn } from './desk';
import { setHost } from './parts/host';
import { language, speak, type Words } from './words';

declare const ALL_WORDS: Record<string, string>; // JSON by language, from build.mjs
const wordsIn = (code: string): Words => JSON.parse(ALL_WORDS[code] ?? '{}');
speak({ ...wordsIn('en'), ...wordsIn(language) });

setHost({
  inWords: (type, attributes) => inWords(type, attributes, language),
  labels: () => labelsIn(language),
  bytesOf: async (name) => (await fetch('/' + name)).arrayBuffer(),
  addressOf: async (name) => '/' + name,
});
