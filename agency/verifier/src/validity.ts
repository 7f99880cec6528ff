// What the disclosed attributes of a genuine paper say about its end.
import { timeText } from './text.js';
import type { Facts } from './types.js';
import type { Reason } from './verdicts.js';

/** A check is green only with these, even if the record has no values for them. */
export const END_ATTRIBUTES = ['expiry_date', 'dissolution_date', 'dissolution_kind'];

const EXPIRING = ['identity_document', 'travel_document', 'protection_status'];
// Where a machine-readable zone of each length has the date.
const EXPIRY_AT: Record<number, number> = { 92: 39, 73: 58, 89: 66 };
const LONGEST_YEARS = 50;
const NO_EXPIRY = '2099-12-31';

/** `today` settles the century. Only its year counts. */
export function expiryInZone(zone: string, today: string): string | undefined {
  const at = EXPIRY_AT[zone.length];
  const field = at ? zone.slice(at, at + 6) : '';
  // A record may have an end although its zone has none.
  if (/^(9{6}|0{6})$/.test(field)) return undefined;
  // Viet Nam's cards had no zone in 1999, so there that year means "no end".
  if (/^[^PV].VNM/.test(zone) && /^99(1231|0101)$/.test(field)) return NO_EXPIRY;
  const day = /^(\d\d)(\d\d)(\d\d)/.exec(field);
  return day ? `${2000 + Number(day[1]) > parseInt(today) + LONGEST_YEARS ? 19 : 20}${day.slice(1).join('-')}` : undefined;
}

/** A paper is good through its last day, by UTC. */
export function validityOf(type: string, attributes: Facts['attributes'], now: bigint): Facts['validity'] {
  if (type === 'marriage') {
    const end = [attributes.dissolution_date, attributes.dissolution_kind];
    if (end.some((value) => typeof value === 'string')) return 'ended';
    return end.every((value) => value === null) ? undefined : 'end_not_disclosed';
  }
  // A travel document always has an end. If this attribute lacks it, it may stand in the zone.
  if (!EXPIRING.includes(type) || (attributes.expiry_date === null && type !== 'travel_document')) return undefined;
  const today = timeText(now).slice(0, 10);
  const lastDay = attributes.expiry_date || expiryInZone(attributes.mrz ?? '', today);
  if (!lastDay) return 'expiry_not_disclosed';
  return lastDay < today ? 'expired' : undefined;
}

/** The amber reason for a result of `validityOf`, or nothing if the paper may be green. */
export function reasonOfValidity(validity: Facts['validity'], acceptExpired = false): Reason | undefined {
  if (validity === 'ended') return 'marriage_ended';
  if (acceptExpired) return undefined;
  return validity === 'expired' ? 'record_expired' : validity;
}
