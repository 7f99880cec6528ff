// The forms of a presentation, its texts and the record types (docs/specification/formats.md section 10.4).
import { asCode, asLine } from '../../../verifier/scenes.mjs';
import { HOUR } from '../../../verifier/world.mjs';
import { join, label } from '../../../verifier/write.mjs';
import { atNoon, attest, gets, later, NOON, proof, records, statement } from './story.mjs';

const { birth } = records;
const MIDNIGHT = NOON + 12 * HOUR;
const names = ['family_name', 'family_name_latin', 'birth_date'];
const [signed, proved] = [statement, proof].map((form) => form(atNoon, birth, { names }));
const showing = (record, ...shown) => statement(atNoon, record, { names: shown });

function underRules(rules) {
  const world = later(0);
  const record = attest(world, { entry: { rules } });
  return proof(world.now(), record);
}

const forms = [
  gets('accepted', 'statement', 'Two of three voters have signed a statement about a birth.', signed),
  gets('accepted', 'statement-as-line', 'The same bytes are written as the line of a file.', { ...signed, text: `${asLine(signed.bytes)}\n` }),
  gets('accepted', 'proof', 'An attestation proof leads from the attributes to a signed head.', proved),
  gets('accepted', 'proof-as-line', 'The same bytes are written as the line of a file.', { ...proved, text: `${asLine(proved.bytes)}\n` }),
  gets('needs_node', 'short-code', 'The statement has no signatures.', statement(atNoon, birth, { signers: [] })),
  gets('accepted', 'all-slots', 'All 32 slots are disclosed, so the multiproof is empty.', showing(birth, ...birth.type.slots)),
  gets('accepted', 'values-not-canonical', 'The issuer has committed to an empty value and to markup.',
    showing(records.odd, 'given_name', 'family_name_latin')),
  gets('accepted', 'rules-0', 'The entry of the batch follows the oldest rules.', underRules(0)),
  gets('accepted', 'rules-2', 'The entry of the batch follows rules 2.', underRules(2)),
  gets('rules_unknown', 'rules-255', 'The entry of the batch follows rules that no version knows.', underRules(255)),
];

const card = showing(records.card, 'expiry_date');
const ending = (record) => showing(record, 'dissolution_date', 'dissolution_kind');
const LENIENT = { accept_expired: true };
const END_HIDDEN = { validity: 'end_not_disclosed' };
const EXPIRY_HIDDEN = { validity: 'expiry_not_disclosed' };
const ZONE_WITHOUT_EXPIRY = 'P<UTOERIKSSON<<ANNA<MARIA<<<<<<<<<<<<<<<<<<<\nL898902C36UTO7408122F<<<<<<0ZE184226B<<<<<16';

function showingNew(typeName, attributes, ...shown) {
  const world = later(0);
  const record = attest(world, { typeName, attributes });
  return statement(world.now(), record, { names: shown });
}

const recordTypes = [
  gets('accepted', 'death', 'A second agency has attested a death.', showing(records.death, 'family_name_latin', 'death_date')),
  gets('accepted', 'marriage', 'A marriage proves that it has no end.', ending(records.marriage)),
  gets('end_not_disclosed', 'marriage-end-hidden', 'A marriage does not show whether it has ended.',
    showing(records.divorce, 'marriage_date'), END_HIDDEN),
  gets('accepted', 'marriage-end-hidden-accepted', 'The post accepts that.', showing(records.divorce, 'marriage_date'), { ...END_HIDDEN, policy: LENIENT }),
  gets('end_not_disclosed', 'marriage-end-half-hidden', 'Only one of the two attributes of a dissolution is proved absent.',
    showing(records.marriage, 'dissolution_date'), END_HIDDEN),
  gets('marriage_ended', 'marriage-ended', 'A marriage shows its dissolution.', ending(records.divorce), { validity: 'ended' }),
  gets('marriage_ended', 'marriage-ended-not-accepted', 'No policy accepts that.', ending(records.divorce), { validity: 'ended', policy: LENIENT }),
  gets('too_old', 'marriage-ended-too-old', 'A doubt about the status is named before the end.',
    ending(records.divorce), { validity: 'ended', now: NOON + 25 * HOUR }),
  gets('accepted', 'card-last-day', 'An identity document is shown in the last millisecond of its last day.', card, { now: MIDNIGHT - 1 }),
  gets('record_expired', 'card-expired', 'It is shown a millisecond later.', card, { now: MIDNIGHT, validity: 'expired' }),
  gets('accepted', 'card-expired-accepted', 'The post accepts expired papers.', card, { now: MIDNIGHT, validity: 'expired', policy: LENIENT }),
  gets('expiry_not_disclosed', 'card-expiry-hidden', 'The expired document hides its last day.',
    showing(records.card, 'sex'), { ...EXPIRY_HIDDEN, now: MIDNIGHT }),
  gets('accepted', 'card-expiry-hidden-accepted', 'The post accepts that, as for a check of age.',
    showing(records.card, 'sex'), { ...EXPIRY_HIDDEN, now: MIDNIGHT, policy: LENIENT }),
  gets('accepted', 'card-never-expires', 'An identity document proves that it has no last day.', showingNew('identity_document', {}, 'expiry_date')),
  gets('accepted', 'passport', 'A travel document discloses bytes, which are shown in hexadecimal.',
    showing(records.passport, 'expiry_date', 'dg1_hash')),
  gets('record_expired', 'passport-zone-expired', 'Only the zone shows that a travel document has expired.', showing(records.oldPassport, 'mrz'), {
    validity: 'expired',
  }),
  gets('expiry_not_disclosed', 'passport-expiry-absent', 'Its expiry date is proved absent, and the zone that has it is hidden.',
    showing(records.oldPassport, 'expiry_date'), EXPIRY_HIDDEN),
  gets('record_expired', 'passport-expiry-absent-zone', 'The zone is shown too.', showing(records.oldPassport, 'expiry_date', 'mrz'), { validity: 'expired' }),
  gets('expiry_not_disclosed', 'passport-zone-without-expiry', 'The zone has fillers for the date, and the expiry date, which is over, is hidden.',
    showingNew('travel_document', { mrz: ZONE_WITHOUT_EXPIRY, expiry_date: '2012-04-15' }, 'mrz'), EXPIRY_HIDDEN),
  gets('other_destination', 'visa', 'A travel document is a visa, and the post names no destination.',
    showingNew('travel_document', { document_code: 'V', expiry_date: '2031-05-20' }, 'document_code', 'expiry_date')),
  gets('accepted', 'protection-status', 'An agency without a node has attested a refugee.',
    showing(records.protection, 'status_kind', 'expiry_date')),
];

const plain = statement(atNoon, birth);
const [code, line] = [plain.text, asLine(plain.bytes)];
const readable = (name, about, text) => gets('accepted', name, about, { ...plain, text });
const unreadable = (name, about, text) => gets('malformed_presentation', name, about, { text });
const swapCase = (text) => text.replace(/[a-z]/gi, (letter) => (letter < 'a' ? letter.toLowerCase() : letter.toUpperCase()));
// Two bytes in the last group leave two unused bits, and one character of padding.
const withUnusedBits = ['sex', 'birth_date', 'given_name_latin'].map((name) => showing(birth, name).bytes).find(({ length }) => length % 3 === 2);
const nextCharacter = (character) => String.fromCharCode(character.charCodeAt(0) + 1);

const texts = [
  readable('text-margins', 'A byte order mark and white space come before the code, and CR LF after it.', `\ufeff \t\r\n${code}\r\n`),
  readable('text-wrapped-line', 'The line of a file is wrapped and indented.', line.replace(/.{64}/g, '$&\r\n  ')),
  readable('text-scanner', 'A scanner has added STX, an AIM prefix and ETX.', `\x02]Q1${code}\x03`),
  readable('text-caps-lock-code', 'A scanner has typed the code with Caps Lock on.', swapCase(code)),
  readable('text-caps-lock-line', 'A scanner has typed the line with Caps Lock on.', swapCase(line)),
  readable('text-with-address', 'The second code of the sheet, a web address, was read too.', `https://check.example/\n${code}\n`),
  readable('text-two-scans', 'The scanner has ended the code with a tab, and the last line has no end.', `${code}\t\nhttps://check.example/`),
  unreadable('text-only-address', 'Only the web address was read.', 'https://check.example/\n'),
  unreadable('text-no-prefix', 'The prefix is missing.', code.slice('SYMBOLON:'.length)),
  unreadable('text-other-layout', 'A German keyboard layout has swapped Y and Z.', code.replace(/[YZ]/g, (key) => (key === 'Y' ? 'Z' : 'Y'))),
  unreadable('text-wrapped-code', 'A line break is inside the Base45 text.', `${code.slice(0, 90)}\n${code.slice(90)}`),
  unreadable('text-base45-overflow', 'Three digits of Base45 in a salt stand for more than 65,535.', `${code.slice(0, 57)}:::${code.slice(60)}`),
  unreadable('text-base64-padded', 'The base64url text has padding.', `${asLine(withUnusedBits)}=`),
  unreadable('text-base64-unused-bits', 'An unused bit of the base64url text is set.', asLine(withUnusedBits).replace(/.$/, nextCharacter)),
  unreadable('text-base64-alphabet', 'The line has the alphabet of plain base64.', line.replace(/_/g, '/')),
];

const withBytes = (...parts) => asCode(join(parts));
const withDisclosures = (alter) =>
  statement(atNoon, birth, { names: ['birth_date', 'sex'], alter: ({ disclosures }) => ({ disclosures: alter(...disclosures) }) }).text;
const START = label('presentation/v3').length;
const KIND_OF_PROOF = plain.bytes.indexOf('AAA-REG') - 10; // before the attestation number and the issuer's length

const bytes = [
  unreadable('bytes-cut-off', 'The last byte is missing.', withBytes(plain.bytes.subarray(0, -1))),
  unreadable('bytes-left-over', 'A byte follows the signatures.', withBytes(plain.bytes, '\0')),
  unreadable('bytes-other-label', 'The label names another version.', withBytes(label('presentation/v2'), plain.bytes.subarray(START))),
  unreadable('bytes-kind-of-proof', 'The kind of proof is 3.', withBytes(plain.bytes.map((byte, i) => (i === KIND_OF_PROOF ? 3 : byte)))),
  unreadable('bytes-no-disclosure', 'Nothing is disclosed, and the multiproof is the commitment.', showing(birth).text),
  unreadable('bytes-slots-descend', 'The disclosures are not in the order of their slots.', withDisclosures((first, second) => [second, first])),
  unreadable('bytes-slot-repeated', 'A slot is disclosed twice.', withDisclosures((first, second) => [first, second, second])),
  unreadable('bytes-slot-32', 'A further disclosure names slot 32.', withDisclosures((first, second) => [first, second, { ...second, slot: 32 }])),
  unreadable('bytes-presence-2', 'A presence is neither 0 nor 1.', withDisclosures((first, second) => [first, { ...second, presence: 2 }])),
  unreadable('bytes-absent-with-value', 'An absent attribute has a value.', withDisclosures((first, second) => [first, { ...second, presence: 0 }])),
  unreadable('bytes-status-3', 'The voters have signed a statement with status 3.', statement(atNoon, birth, { change: { status: 3 } }).text),
];

export default [...forms, ...recordTypes, ...texts, ...bytes];
