// Changed voters and agencies, and trust bundles (docs/specification/formats.md sections 4, 9.3, 10.1 and 12.3).
import { DAY, HOUR, newAgency, newBatchKey, REVOKED } from '../../../verifier/world.mjs';
import * as write from '../../../verifier/write.mjs';
import { u64, u8, vec8 } from '../../../verifier/write.mjs';
import { atNoon, attest, bundleFile, bundleOf, decision, enter, gets, headOf, later, NOON, proof, records, snapshotOf, statement } from './story.mjs';

const { birth } = records;
const [VOTER, LEARNER] = [1, 2];
const [MEMBER, SUSPENDED] = [1, 2];
const [signed, proved] = [statement, proof].map((form) => form(atNoon, birth));

function givingKind({ network, members }, node, kind) {
  const next = members.inForce.members.map((member) => (member.number === node ? { ...member, kind } : member));
  return { kind: 4, payload: write.configuration({ network, decision: members.lastDecision, members: next }) };
}

/** An hour after noon, NODE-9 takes the vote of NODE-1. For a moment there are four voters. */
function changedVoters() {
  const world = later(HOUR);
  enter(world, decision(world, [u8(2), u64(9), u8(VOTER)]));
  const decided = world.now();
  enter(world, givingKind(world, 9n, VOTER));
  const four = world.now();
  enter(world, givingKind(world, 1n, LEARNER));
  const changed = world.now();

  const trust = bundleOf('new-voters', changed);
  const byNew = statement(changed, birth, { signers: [2n, 9n] });
  const { votersIndex, votersDigest } = atNoon.head;
  const byOld = proof(changed, birth, { signers: [1n, 2n], change: { votersIndex, votersDigest } });
  const stolen = statement(atNoon, birth, { time: NOON + 10 * DAY });
  const stolenSnapshot = snapshotOf('stolen-keys', atNoon, { time: NOON + 10 * DAY });
  const otherRegistry = proof(atNoon, birth, { change: { registryDigest: changed.head.registryDigest } });
  const good = changed.bundle(headOf(changed));
  const undecided = bundleFile('no-decision', { ...good, membership: good.membership.slice(1) });
  return [
    gets('accepted', 'new-voters-statement', 'The new voter is one of two signers.', byNew, { trust }),
    gets('accepted', 'new-voters-proof', 'The new voters have signed the head of the entry that brings them.', proof(changed, birth), { trust }),
    gets('voters_unknown', 'new-voters-old-bundle', 'The bundle is older than the voters of the statement.', byNew),
    gets('voters_unknown', 'new-voters-old-bundle-proof', 'The bundle is older than the voters of the head.', proof(changed, birth)),
    gets('accepted', 'old-voters-statement', 'The old voters have signed before the change.', signed, { trust }),
    gets('accepted', 'old-voters-proof', 'The old voters have signed a head before the change.', proved, { trust }),
    gets('signer_no_voter', 'voter-only-decided', 'The new voter signs before its vote is in force.',
      statement(decided, birth, { signers: [2n, 9n] }), { trust }),
    gets('too_few_signatures', 'half-of-voters', 'Two of four voters have signed.', statement(four, birth, { signers: [1n, 9n] }), { trust }),
    gets('signer_no_longer_voter', 'former-voter-signs', 'The former voter signs as one of the new.',
      statement(changed, birth, { signers: [1n, 2n] }), { trust }),
    gets('voters_outdated', 'old-voters-sign-on', 'The old voters sign a size after their replacement.', byOld, { trust }),
    gets('too_old', 'stolen-keys', "The old voters' keys sign ten days later, which counts as the time of the change.",
      stolen, { trust, now: NOON + 10 * DAY }),
    gets('accepted', 'stolen-keys-old-bundle', 'A bundle from before the change cannot tell, until it is too old.', stolen, { now: NOON + 10 * DAY }),
    gets('too_old', 'stolen-keys-snapshot', 'A snapshot by those keys is no newer than the change either.', signed, {
      trust: bundleFile('new-voters-undated', { ...good, head: undefined }),
      snapshot: stolenSnapshot,
      now: NOON + 10 * DAY,
    }),
    gets('snapshot', 'snapshot-smaller-but-later', "The snapshot is smaller than the bundle's head, but dated later.",
      signed, { trust, snapshot: stolenSnapshot }),
    gets('registry_differs', 'registry-of-other-size', 'The voters sign a registry digest that did not hold at this size.', otherRegistry, { trust }),
    gets('trust', 'bundle-lacks-decision', 'The configurations in the bundle follow no decision.', signed, { trust: undecided }),
  ];
}

/** AAA-REG replaces its batch key, BBB-REG is suspended, and NNN-REG leaves. */
function changedAgencies() {
  const world = later(HOUR);
  const change = (standing, agency) => enter(world, decision(world, [u8(6), u8(standing), write.agency(agency)]));
  change(MEMBER, { ...newAgency('A'), batchKeys: [newBatchKey('AAA-REG', 2)] });
  const byEndedKey = attest(world);
  change(SUSPENDED, newAgency('B'));
  enter(world, decision(world, [u8(7), vec8('NNN-REG')]));
  const byNewKey = attest(world, { keyId: 2 });
  const whileSuspended = attest(world, { issuer: 'BBB-REG' });
  const changed = world.now();
  world.setStatus(records.death.number, REVOKED);

  const trust = bundleOf('changed-agencies', changed);
  const ofFormer = proof(changed, records.protection, { names: ['expiry_date'] });
  const lacking = bundleFile('head-past-members', { ...changed.bundle(headOf(changed)), membership: [] });
  return [
    gets('accepted', 'new-key', 'The issuer has signed with its second key.', proof(changed, byNewKey), { trust }),
    gets('trust_outdated', 'new-key-old-bundle', 'The head has a newer registry, and the bundle lacks the key.', proof(changed, byNewKey)),
    gets('accepted', 'newer-registry', 'The head has a newer registry, but the bundle knows the key.', proof(changed, birth)),
    gets('accepted', 'key-ended-later', 'The key was valid when it signed.', proof(changed, birth), { trust }),
    gets('key_not_valid', 'key-ended-before', "The voters have taken a batch in the first entry after its key's end.",
      proof(changed, byEndedKey), { trust }),
    gets('issuer_suspended', 'issuer-suspended', 'The issuer was suspended after it had attested the record.',
      proof(changed, records.death), { trust }),
    gets('revoked', 'issuer-suspended-revoked', 'A suspended issuer has revoked the record.', statement(world.now(), records.death), { trust }),
    gets('record_type_not_allowed', 'batch-while-suspended', 'The voters have taken a batch of a suspended issuer.',
      proof(changed, whileSuspended), { trust }),
    gets('issuer_has_left', 'issuer-has-left', 'The issuer has left the network since.', ofFormer, { trust }),
    gets('issuer_has_left', 'issuer-has-left-not-accepted', 'No policy accepts that.', ofFormer, { trust, policy: { accept_expired: true } }),
    gets('issuer_has_left', 'issuer-has-left-expiry-hidden', 'That is named before a hidden expiry date.',
      proof(changed, records.protection), { trust, validity: 'expiry_not_disclosed' }),
    gets('trust', 'bundle-lacks-changes', 'The head of the bundle has a newer registry than its member headers.', signed, { trust: lacking }),
  ];
}

function bundles() {
  const world = later(0);
  const { format, genesis } = atNoon.bundle();
  const having = (name, fields) => ({ trust: bundleFile(name, { format, genesis, ...fields }) });
  const ending = (name, entry) => having(name, { membership: [write.entry(world.nextEntry(entry)).toString('base64')] });
  const unsignedDigest = write.join(write.head({ ...atNoon.head, votersDigest: Buffer.alloc(32) }), write.signatures(atNoon.sign(write.head(atNoon.head))));
  return [
    gets('accepted', 'bundle-without-date', 'A bundle with only the genesis never becomes too old.', statement(atNoon, birth, { time: NOON + 90 * DAY }), {
      ...having('genesis-only'),
      now: NOON + 90 * DAY,
    }),
    gets('accepted', 'bundle-voters-digest', 'The voters digest in its head is replaced, not compared.',
      signed, having('no-digest', { head: unsignedDigest.toString('base64') })),
    gets('trust', 'bundle-one-signer', 'One of three voters has dated the bundle.',
      signed, { trust: bundleOf('one-signer', atNoon, { signers: [1n] }) }),
    gets('trust', 'bundle-one-steward', 'One steward has removed a voter, where two must sign.',
      signed, ending('one-steward', decision(world, [u8(3), u64(3)], 1))),
    gets('trust', 'bundle-unknown-field', 'The bundle has a field that the format lacks.', signed, having('unknown-field', { comment: '' })),
  ];
}

export default [...changedVoters(), ...changedAgencies(), ...bundles()];
