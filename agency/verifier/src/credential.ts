// The holder's file (docs/specification/formats.md section 10.5).
import { fromHex, need, Reader } from './bytes.js';
import { isReserved, RECORD_TYPES, type RecordType } from './catalogue.js';
import { isObject, printable, readJsonFile } from './json.js';
import { type Presentation, readStatement } from './presentation.js';
import { saltOf } from './record.js';
import { fromBase64, fromUtf8, toUtf8 } from './text.js';

const FIELDS = ['network', 'record_type', 'record_version', 'attributes', 'secret', 'statement'];
const MAX_TEXT = 4 << 20;
const MAX_VALUE_BYTES = 0xffff;

const isHex = (text: unknown): text is string => typeof text === 'string' && text.length % 2 === 0 && !/[^0-9a-f]/.test(text);

function readValue(type: RecordType, name: string, text: unknown): Uint8Array {
  const field = `field attributes.${printable(name)}`;
  need(type.slots.includes(name) && !isReserved(name), `${field}: is no attribute of the record type ${type.name}`);
  need(typeof text === 'string' && text !== '', `${field}: must be a text that is not empty`);
  const bytes = toUtf8(text);
  need(bytes.length <= MAX_VALUE_BYTES && fromUtf8(bytes) === text, `${field}: is too long, or is not Unicode`);
  if (!type.binary.includes(name)) return bytes;
  need(isHex(text), `${field}: must be hexadecimal, in lower case`);
  return fromHex(text);
}

/** As a presentation that discloses every slot. Throws Malformed. */
export function readCredential(text: string): Presentation {
  need(text.length <= MAX_TEXT, 'is above 4 MiB');
  const file = readJsonFile(text, 'symbolon-credential/v2', FIELDS);
  const { network, secret, attributes } = file;
  const type = RECORD_TYPES.find(({ name, version }) => name === file.record_type && version === file.record_version);
  need(type, 'field record_type or record_version: is not known to this program');
  need(isHex(network) && network.length === 64, 'field network: must be 64 hexadecimal digits in lower case');
  need(isHex(secret) && secret.length === 64, 'field secret: must be 64 hexadecimal digits in lower case');
  need(isObject(attributes), 'field attributes: must be an object');
  const values = new Map(Object.entries(attributes).map(([name, value]) => [name, readValue(type, name, value)]));
  const proof = Reader.all(fromBase64(file.statement, 'field statement'), 'field statement', readStatement);
  need(proof.recordType === type.number && proof.version === type.version, 'field statement: is about another record type');
  const disclosures = type.slots.map((name, slot) => ({ slot, salt: saltOf(fromHex(secret), type, slot), value: values.get(name) ?? null }));
  return { disclosures, multiproof: [], proof };
}
