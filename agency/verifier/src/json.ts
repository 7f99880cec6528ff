import { Malformed, need } from './bytes.js';

export type JsonObject = Record<string, unknown>;

export const isObject = (value: unknown): value is JsonObject => typeof value === 'object' && value !== null && !Array.isArray(value);

/** A name from a file, as a message may repeat it. */
export const printable = (name: string) => (/^\w{1,64}$/.test(name) ? name : '(not an identifier)');

// JSON.parse keeps the last of two fields with one name. Another program may keep the first.
function refuseRepeatedFields(json: string): void {
  const objects: Set<string>[] = [];
  let [start, end] = [0, 0]; // of the last string
  for (let at = 0; at < json.length; at++) {
    if (json[at] === '"') {
      for (start = at++; json[at] !== '"'; at++) if (json[at] === '\\') at++;
      end = at + 1;
    } else if (json[at] === '{') {
      need(objects.push(new Set()) <= 2, 'is nested too deeply');
    } else if (json[at] === '}') {
      objects.pop();
    } else if (json[at] === ':') {
      const name: string = JSON.parse(json.slice(start, end));
      const names = objects[objects.length - 1];
      need(!names.has(name), `field ${printable(name)}: occurs twice`);
      names.add(name);
    }
  }
}

/** A JSON object of this `format`, with no other fields than these, and none twice. Throws Malformed. */
export function readJsonFile(text: string, format: string, fields: readonly string[]): JsonObject {
  const json = text.replace(/^\ufeff/, '');
  let file: unknown;
  try {
    file = JSON.parse(json);
  } catch {
    throw new Malformed('is not JSON'); // the parser's message would quote personal data
  }
  need(isObject(file) && file.format === format, `is not of the format ${format}`);
  refuseRepeatedFields(json);
  for (const name of Object.keys(file)) need(name === 'format' || fields.includes(name), `field ${printable(name)}: is unknown`);
  return file;
}
