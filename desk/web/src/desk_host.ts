// Makes the shared parts those of the desk. It is imported first, because pages ask for words while they are loaded.
import { inWords, labelsIn } from './desk';
import ar from './languages/ar.json';
import bn from './languages/bn.json';
import en from './languages/en.json';
import fr from './languages/fr.json';
import th from './languages/th.json';
import { setHost } from './parts/host';
import { language, speak, type Words } from './words';

const all: Record<string, Partial<Words>> = { ar, bn, en, fr, th };
speak({ ...en, ...all[language] });

setHost({
  inWords: (type, attributes) => inWords(type, attributes, language),
  labels: () => labelsIn(language),
  bytesOf: async (name) => (await fetch('/' + name)).arrayBuffer(),
  addressOf: async (name) => '/' + name,
});
