// Turns the cases into the files of the frozen set. No verifier is asked: each case states its own outcome.
import assert from 'node:assert/strict';
import forgeries from './forgeries.mjs';
import forms from './forms.mjs';
import members from './members.mjs';
import { answerTo } from './page.mjs';
import releases from './releases.mjs';
import statuses from './statuses.mjs';

// The reasons that come after "the record is genuine" in docs/specification/formats.md section 10.4.
const GENUINE = [
  'accepted', 'revoked', 'suspended', 'issuer_suspended', 'status_unknown', 'trust_too_old', 'head_from_future', 'too_old',
  'issuer_has_left', 'record_expired', 'expiry_not_disclosed', 'end_not_disclosed', 'marriage_ended', 'other_destination',
];

/** The contents, by their paths in the folder of the set. */
export const FILES = new Map();

/** A file without `content` is not generated. */
function keep({ path, content }) {
  if (content === undefined) return path;
  assert.deepEqual(FILES.get(path) ?? content, content, `two files are called ${path}`);
  FILES.set(path, content);
  return path;
}

/** Cases that show the same text share the file of the first. */
function keepCode(name, { path, text }) {
  const [known] = [...FILES].find(([, content]) => content === text) ?? [];
  return path ?? known ?? keep({ path: `texts/${name}.txt`, content: text });
}

function expectation({ outcome, code, validity }) {
  if (['trust', 'snapshot'].includes(outcome)) return { expected: { refused: outcome } };
  return { expected: { answer: answerTo(outcome), reason: outcome }, record: GENUINE.includes(outcome) ? { ...code.record, validity } : undefined };
}

/** One line for each field. */
function indexEntry(stated) {
  const { name, about, code, trust, snapshot, now, policy } = stated;
  const files = { code: keepCode(name, code), trust: keep(trust), snapshot: snapshot && keep(snapshot) };
  const fields = Object.entries({ name, about, ...files, now: new Date(now), policy, ...expectation(stated) });
  const lines = fields.filter(([, value]) => value !== undefined).map(([field, value]) => ` "${field}": ${JSON.stringify(value)}`);
  return `{\n${lines.join(',\n')}\n}`;
}

FILES.set('cases.json', `[${[...forms, ...forgeries, ...members, ...statuses, ...releases].map(indexEntry).join(', ')}]\n`);
