// The rules that every registry keeps (docs/specification/formats.md sections 4 and 15.1).
import { ristretto255 } from '@noble/curves/ed25519.js';
import { ascends, equal, fromHex, fromLatin1, need } from './bytes.js';
import { isRecordType } from './catalogue.js';
import { isRegistrable } from './ed25519.js';
import { Recent } from './recent.js';
import { type Agency, MAX_MEMBERS, type Node, nodesOf, type Registry, REMOVED, VOTER } from './registry.js';
import { fromUtf8, toUtf8 } from './text.js';

const MAX_LISTED = 255;
const MAX_BUDGETS = 500;
const MAX_GRANULARITY = 86400;

const isAgencyId = (id: string) => /^[A-Z0-9]{3,8}-[A-Z0-9]{1,16}$/.test(id);
const isZero = (key: string) => /^0+$/.test(key);
const isUtf8 = (bytes: Uint8Array) => equal(toUtf8(fromUtf8(bytes)), bytes);
const areDistinct = (items: unknown[]) => new Set(items).size === items.length;
const isAddress = (address: string) => Number(/^[!-~]+:([1-9]\d{0,4})$/.exec(address)?.[1]) <= 0xffff;

function isElement(key: string): boolean {
  const bytes = fromHex(key);
  bytes[31] &= 0x7f; // the nodes ignore this bit, so a ledger may have it
  try {
    ristretto255.Point.fromBytes(bytes);
    return !isZero(key);
  } catch {
    return false;
  }
}

// Each decision about look-ups repeats the agency's keys.
const elements = new Recent<string, boolean>(4096);

export const isLookupKey = (key: string): boolean => elements.get(key, () => isElement(key));

function isNode(node: Node): boolean {
  const isNamed = node.number > 0n && /^[A-Z0-9-]+$/.test(node.name) && isAddress(node.address);
  const hasKeys = !isZero(node.tlsKey) && isRegistrable(node.logKey) && isRegistrable(node.cosigningKey);
  return isNamed && hasKeys && node.kind >= VOTER && node.kind <= REMOVED;
}

function checkLookupRules({ id, standing, lookup: { keys, budgets } }: Agency): void {
  const isThirdEpoch = (i: number) => i >= 2 && keys[i - 2].recordType === keys[i].recordType && keys[i - 2].profile === keys[i].profile;
  need(standing !== 'former' || keys.length + budgets.length === 0, `agency ${id}: has left, and answers no look-ups`);
  need(
    keys.length <= MAX_LISTED &&
      ascends(keys, (row) => [row.recordType, row.profile, row.epoch]) &&
      areDistinct(keys.map((row) => row.key)) &&
      keys.every((row, i) => isRecordType(row.recordType) && row.epoch > 0 && !isThirdEpoch(i) && isLookupKey(row.key)),
    `agency ${id}: bad look-up keys`,
  );
  need(
    budgets.length <= MAX_BUDGETS &&
      ascends(budgets, (row) => [row.asker, row.recordType, row.profile, row.purpose]) &&
      budgets.every((row) => isRecordType(row.recordType) && (row.asker === '' || isAgencyId(row.asker)) && /^[a-z_]+$/.test(row.purpose)),
    `agency ${id}: bad look-up budgets`,
  );
}

// A bundle may have hundreds of decisions, and each leaves most agencies as they are.
const checked = new WeakSet<Agency>();

function checkAgency(agency: Agency): void {
  if (checked.has(agency)) return;
  const { id, recordTypes, batchKeys, clients, nodes } = agency;
  need(isAgencyId(id), 'bad agency id');
  need(isUtf8(fromLatin1(agency.displayName)), `agency ${id}: its name is not UTF-8`);
  need(ascends(recordTypes, (type) => [type]) && recordTypes.every(isRecordType), `agency ${id}: bad or unknown record types`);
  need(
    batchKeys.length <= MAX_LISTED &&
      ascends(batchKeys, (key) => [key.id]) &&
      batchKeys.every((key) => key.id > 0 && key.validFrom < key.validUntil && isRegistrable(key.key)),
    `agency ${id}: bad batch keys`,
  );
  need(
    ascends(clients, ({ role, key }) => [role, key]) && clients.every(({ role, key }) => role >= 1 && role <= 4 && !isZero(key)),
    `agency ${id}: bad client certificates`,
  );
  need(nodes.length <= MAX_LISTED && ascends(nodes, (node) => [node.number]) && nodes.every(isNode), `agency ${id}: bad nodes`);
  need(nodes.filter((node) => node.kind === VOTER).length <= 1, `agency ${id}: has two voters`);
  checkLookupRules(agency);
  checked.add(agency);
}

/** Throws Malformed. */
export function checkRegistry(registry: Registry): void {
  const { agencies } = registry;
  const { granularity, threshold, stewards } = registry.policy;
  const nodes = nodesOf(registry);
  need(granularity >= 1 && granularity <= MAX_GRANULARITY, 'bad issue time granularity');
  need(agencies.length <= 0xffff && ascends(agencies, (agency) => [agency.id]), 'agencies must be sorted by id, each once');
  need(nodes.some((node) => node.kind === VOTER), 'there is no voter');
  need(nodes.filter((node) => node.kind === VOTER).length > 3 * registry.liars, 'there are too few voters for those that may lie');
  need(nodes.filter((node) => node.kind !== REMOVED).length <= MAX_MEMBERS, `there are more than ${MAX_MEMBERS} nodes`);
  need(areDistinct(nodes.map((node) => node.number)) && areDistinct(nodes.map((node) => node.name)), 'two nodes share a number or name');
  const keyed = [...stewards, ...agencies.flatMap((agency) => [...agency.batchKeys, ...agency.clients])];
  const nodeKeys = nodes.flatMap((node) => [node.tlsKey, node.logKey, node.cosigningKey]);
  need(areDistinct([...keyed.map(({ key }) => key), ...nodeKeys]), 'a key occurs twice');
  agencies.forEach(checkAgency);
  need(threshold >= Math.min(1, stewards.length) && threshold <= stewards.length, 'bad steward threshold');
  const ids = new Set(agencies.map((agency) => agency.id));
  need(
    ascends(stewards, ({ agency, keyId }) => [agency, keyId]) &&
      stewards.every(({ agency, keyId, key }) => ids.has(agency) && keyId > 0 && isRegistrable(key)),
    'bad stewards',
  );
}
