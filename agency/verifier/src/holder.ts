// Selective disclosure: from what a holder has to a presentation that shows less.
import { need } from './bytes.js';
import { findRecordType, isReserved } from './catalogue.js';
import { readCredential } from './credential.js';
import { needArgument, needOptions, withErrorCode } from './error.js';
import { readPresentation, withoutAddresses, withoutMargin, writePresentation } from './presentation.js';
import { readScan } from './scan.js';
import { attributesOf, climb } from './record.js';
import { timeText } from './text.js';
import type { Facts, Holding, Presented, PresentOptions } from './types.js';
import { END_ATTRIBUTES, expiryInZone } from './validity.js';

function open(scanned: string) {
  needArgument(typeof scanned === 'string', 'the text must be a string');
  const text = withoutAddresses(readScan(scanned));
  const isCredential = withoutMargin(text).startsWith('{');
  return withErrorCode('bad_holding', isCredential ? 'credential' : 'code', () => {
    const { proof, ...held } = isCredential ? readCredential(text) : readPresentation(text);
    need(proof.is === 'statement', "this is a proof for a court: take the holder's file instead");
    const type = findRecordType(proof.recordType, proof.version);
    need(type, 'the record is of a newer kind: install a newer version');
    climb(type, held); // refuses a multiproof of the wrong length
    return { type, held, statement: proof };
  });
}

/** What a code, a presentation or a credential file can show. Throws `bad_holding`. */
export function readHolding(text: string): Holding {
  const { type, held } = open(text);
  const withValues = held.disclosures.filter(({ value }) => value);
  return { record_type: type.name, attributes: attributesOf(type, withValues) as Record<string, string> };
}

// There is no clock here, so the time of the attestation settles the century.
function zoneHasExpiry({ mrz, expiry_date: expiry }: Facts['attributes'], attestedAt: bigint): boolean {
  return Boolean(mrz && expiry) && expiryInZone(mrz!, timeText(attestedAt)) === expiry;
}

/**
 * A presentation with the named attributes, and with the paper's end as far as `text` shows that. An attribute that the record
 * lacks is disclosed as absent. Throws `bad_holding`, `bad_argument`.
 */
export function present(text: string, disclose: readonly string[], options: PresentOptions = {}): Presented {
  needOptions(options, ['offline', 'withholdEnd']);
  for (const name of ['offline', 'withholdEnd'] as const) {
    needArgument(options[name] === undefined || typeof options[name] === 'boolean', `${name} must be true or false`);
  }
  const { type, held, statement } = open(text);
  needArgument(Array.isArray(disclose) && disclose.length > 0, 'name at least one attribute to disclose');
  needArgument([...disclose].every((name) => typeof name === 'string'), 'the names of attributes must be strings');
  const possible = held.disclosures.map(({ slot }) => type.slots[slot]);
  disclose.forEach((name, i) => {
    needArgument(possible.includes(name), `"${name}" cannot be shown; choose from ${possible.filter((p) => !isReserved(p)).join(', ')}`);
    needArgument(disclose.indexOf(name) === i, `"${name}" is named twice`);
  });
  const isEndInZone = disclose.includes('mrz') && zoneHasExpiry(attributesOf(type, held.disclosures), statement.attestedAt);
  const names = options.withholdEnd || isEndInZone ? disclose : [...disclose, ...END_ATTRIBUTES];
  const disclosures = held.disclosures.filter(({ slot }) => names.includes(type.slots[slot]));
  const slots = disclosures.map(({ slot }) => slot);
  const signatures = options.offline === false ? [] : statement.signatures;
  return {
    ...writePresentation({ disclosures, multiproof: climb(type, held, slots).multiproof }, statement, signatures),
    disclosed: slots.map((slot) => type.slots[slot]),
    status: signatures.length > 0 ? statement.status : null,
  };
}
