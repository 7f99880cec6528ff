// The network of most cases, and the means to state a case. It has three voters, and its records are attested at NOON.
import { RECORD_TYPES } from '../../../../agency/verifier/build/catalogue.js';
import { signedDecision } from '../../../verifier/changes.mjs';
import { Random } from '../../../verifier/random.mjs';
import { asCode } from '../../../verifier/scenes.mjs';
import { HOUR, newAgency, newBatchKey, newGenesis, newNode, SECOND, World } from '../../../verifier/world.mjs';
import * as write from '../../../verifier/write.mjs';

export const MINUTE = 60 * SECOND;
export const NOON = Date.UTC(2026, 0, 2, 12);

const CHILD = { family_name: 'ใจดี', family_name_latin: 'JAIDEE', given_name_latin: 'KAN', birth_date: '2024-01-12', sex: 'M' };
const ADULT = { family_name_latin: 'SANTOS', given_name_latin: 'MARIA', birth_date: '1974-08-12', sex: 'F' };
const COUPLE = { party_1_family_name_latin: 'SANTOS', party_2_family_name_latin: 'REYES', marriage_date: '2001-06-09' };
const EXPIRED_ZONE = 'P<UTOERIKSSON<<ANNA<MARIA<<<<<<<<<<<<<<<<<<<\nL898902C36UTO7408122F1204159ZE184226B<<<<<10';

/** `attributes` are as a verifier shows them. The other options are those of `World.publish`. */
export function attest(world, { issuer = 'AAA-REG', keyId = 1, typeName = 'birth', attributes = CHILD, ...options } = {}) {
  const type = RECORD_TYPES.find(({ name }) => name === typeName);
  const asBytes = ([name, text]) => [name, Buffer.from(text, type.binary.includes(name) ? 'hex' : 'utf8')];
  const values = Object.fromEntries(Object.entries(attributes).map(asBytes));
  return { ...world.publish(issuer, newBatchKey(issuer, keyId), { type, values, ...options }), attributes };
}

/** AAA-REG also has the learner NODE-9. NNN-REG has no node, and may issue only protection statuses. */
export function found(origin, voters) {
  const founding = newGenesis(origin, voters);
  founding.agencies[0].nodes.push(newNode(9, 2));
  founding.agencies[voters] = { ...newAgency('N'), recordTypes: [6] };
  return Object.assign(new World(new Random(origin), founding), { time: NOON });
}

/** Each call gives the same world, so that a case can continue it in its own way. */
function begin() {
  const world = found('codes.example', 3);
  const of = (typeName, attributes, issuer) => attest(world, { typeName, attributes, issuer });
  attest(world, { count: 300 }); // so that the status tree has two leaves
  const records = {
    birth: attest(world, { count: 3 }),
    death: of('death', { ...ADULT, death_date: '2025-11-30' }, 'BBB-REG'),
    marriage: of('marriage', COUPLE),
    divorce: of('marriage', { ...COUPLE, dissolution_date: '2019-03-01', dissolution_kind: 'divorce' }),
    card: of('identity_document', { ...ADULT, expiry_date: '2026-01-02' }),
    passport: of('travel_document', { ...ADULT, expiry_date: '2031-05-20', dg1_hash: write.sha256('DG1').toString('hex') }),
    oldPassport: of('travel_document', { mrz: EXPIRED_ZONE }),
    protection: of('protection_status', { ...ADULT, status_kind: 'refugee', expiry_date: '2027-01-01' }, 'NNN-REG'),
    odd: of('birth', { given_name: '', family_name_latin: '<b>"&\\\n' }),
  };
  return { world, records };
}

const beginning = begin();
export const { records } = beginning;
export const atNoon = beginning.world.now();

/** The world of `atNoon`, so much later. */
export const later = (delay) => Object.assign(begin().world, { time: NOON + delay });

export function enter(world, fields) {
  if (!world.offer(write.entry(world.nextEntry(fields)))) throw new Error('the member header does not follow');
}

export const decision = (world, action, stewards = 2) => signedDecision(world.members, action, world.members.registry.policy.stewards.slice(0, stewards));

/** All signers have the same clock, unless `times` says otherwise. */
function signing(moment, { signers = moment.majority, time = moment.time, ...others }) {
  return { signers, times: signers.map(() => time), ...others };
}

export const headOf = (moment, options = {}) => moment.signedHead(signing(moment, options));

export const bundleFile = (name, fields) => ({ path: `trust/${name}.json`, content: `${JSON.stringify(fields, null, 1)}\n` });
export const bundleOf = (name, moment, options) => bundleFile(name, moment.bundle(headOf(moment, options)));
export const snapshotFile = (name, content) => ({ path: `snapshots/${name}.snapshot`, content });
export const snapshotOf = (name, moment, options) => snapshotFile(name, moment.snapshot({ head: headOf(moment, options) }));

export const FIRST_BUNDLE = bundleOf('first', atNoon);

/** A code with a statement. `alter` gives the parts that are replaced after signing. The other options are those of `Moment.paper`. */
export function statement(moment, record, { names = ['family_name_latin'], alter = () => ({}), ...options } = {}) {
  const slots = names.map((name) => record.type.slots.indexOf(name)).sort((a, b) => a - b);
  const paper = moment.paper(record, slots, signing(moment, options));
  const bytes = write.presentation({ ...paper, ...alter(paper) });
  const attributes = Object.fromEntries(names.map((name) => [name, record.attributes[name] ?? null]));
  return { bytes, text: asCode(bytes), record: { issuer: options.change?.issuer ?? record.batch.issuer, record_type: record.type.name, attributes } };
}

/** A code with an attestation proof. */
export const proof = (moment, record, options) => statement(moment, record, { ...options, full: true });

/** A case. `outcome` is a reason of verdicts.md, or the file that a verifier must refuse: `trust` or `snapshot`. */
export const gets = (outcome, name, about, code, post) => ({ outcome, name, about, code, trust: FIRST_BUNDLE, now: NOON + HOUR, ...post });
