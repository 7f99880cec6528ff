// Statuses, clocks, policies and snapshots (docs/specification/formats.md sections 8.1, 9.2 and 10.4).
import { DAY, HOUR, REVOKED, SUSPENDED, VALID, VOID } from '../../../verifier/world.mjs';
import * as write from '../../../verifier/write.mjs';
import { u8 } from '../../../verifier/write.mjs';
import {
  atNoon, attest, bundleOf, decision, enter, found, gets, headOf, later, MINUTE, NOON, proof, records, snapshotFile, snapshotOf, statement,
} from './story.mjs';

const { birth } = records;
const [signed, proved] = [statement, proof].map((form) => form(atNoon, birth));

/** The network after the birth has had these statuses, one every ten minutes. */
function after(...statuses) {
  const world = later(10 * MINUTE * statuses.length);
  for (const status of statuses) world.setStatus(birth.number, status);
  return world.now();
}

const [revoked, suspended, reinstated] = [after(REVOKED), after(SUSPENDED), after(SUSPENDED, VALID)];
const byAll = { signers: atNoon.voters };
const fresh = statement(atNoon, birth, { time: NOON + 30 * DAY });

const alone = [
  gets('revoked', 'statement-revoked', 'The statement says revoked.', statement(revoked, birth)),
  gets('revoked', 'proof-revoked', 'The chunk says revoked.', proof(revoked, birth)),
  gets('suspended', 'statement-suspended', 'The statement says suspended.', statement(suspended, birth)),
  gets('suspended', 'proof-suspended', 'The chunk says suspended.', proof(suspended, birth)),
  gets('revoked', 'revoked-long-ago', 'A revocation counts at any age of code and bundle.', statement(revoked, birth), { now: NOON + 400 * DAY }),
  gets('accepted', 'age-at-limit', 'The statement is exactly 24 hours old.', signed, { now: NOON + DAY }),
  gets('too_old', 'age-past-limit', 'The statement is a millisecond older.', signed, { now: NOON + DAY + 1 }),
  gets('too_old', 'proof-too-old', 'The head is a millisecond past the limit.', proved, { now: NOON + DAY + 1 }),
  gets('accepted', 'age-allowed', 'The policy allows a week.', signed, { now: NOON + 7 * DAY, policy: { max_age_seconds: 7 * 86400 } }),
  gets('accepted', 'bundle-at-limit', 'The bundle is exactly 30 days old.', fresh, { now: NOON + 30 * DAY }),
  gets('trust_too_old', 'bundle-past-limit', 'The bundle is a millisecond older.', fresh, { now: NOON + 30 * DAY + 1 }),
  gets('trust_too_old', 'bundle-age-limited', 'The policy allows a bundle one day, which is checked before the age of the code.', signed, {
    now: NOON + 2 * DAY,
    policy: { max_trust_age_seconds: 86400 },
  }),
  gets('accepted', 'future-at-limit', 'Code and bundle are exactly two minutes ahead.', signed, { now: NOON - 2 * MINUTE }),
  gets('head_from_future', 'code-from-future', 'The code is a millisecond further ahead.', fresh, { now: NOON + 30 * DAY - 2 * MINUTE - 1 }),
  gets('head_from_future', 'bundle-from-future', 'Only the bundle is too far ahead.',
    signed, { trust: bundleOf('reinstated', reinstated), now: NOON }),
  gets('too_few_signatures', 'policy-all-voters', 'The policy asks for three signatures, and there are two.', signed, { policy: { signatures: 3 } }),
  gets('too_few_signatures', 'policy-below-majority', 'A policy cannot ask for less than a majority.', statement(atNoon, birth, { signers: [1n] }), {
    policy: { signatures: 1 },
  }),
  gets('signer_distrusted', 'distrust-needed', 'Without a distrusted signer there is no majority.', signed, { policy: { distrust: ['NODE-1'] } }),
  gets('accepted', 'distrust-spare', 'Without a distrusted signer a majority is left.',
    statement(atNoon, birth, byAll), { policy: { distrust: ['NODE-1'] } }),
  gets('revoked', 'distrust-revoked', 'A distrusted signer still proves a revocation.',
    statement(revoked, birth), { policy: { distrust: ['NODE-1'] } }),
];

function withSnapshots() {
  const of = (name, moment, options) => ({ snapshot: snapshotOf(name, moment, options) });
  const [saysValid, saysRevoked, saysSuspended] = [of('valid', atNoon), of('revoked', revoked), of('suspended', suspended)];
  const weekLater = { ...of('week-later', atNoon, { time: NOON + 7 * DAY }), now: NOON + 7 * DAY };
  const afterwards = { time: NOON + HOUR };
  const allSigned = statement(atNoon, birth, byAll);
  const policy = { signatures: 3 };
  const hidden = snapshotFile('revocation-removed', revoked.snapshot({ head: headOf(revoked), statuses: new Map() }));
  return [
    gets('accepted', 'snapshot-renews', 'The code is a week old, and a fresh snapshot says valid.', signed, weekLater),
    gets('too_old', 'snapshot-too-old', 'The snapshot is over a day old, too.', signed, { ...weekLater, now: NOON + 8 * DAY + 1 }),
    gets('too_old', 'snapshot-few-signers', 'A snapshot with fewer signatures than the policy asks for renews nothing.',
      allSigned, { ...weekLater, policy }),
    gets('revoked', 'snapshot-few-signers-revoke', 'Such a snapshot still proves a revocation.', allSigned, { ...saysRevoked, policy }),
    gets('revoked', 'snapshot-revokes', 'The record was revoked after the code was printed.', signed, saysRevoked),
    gets('revoked', 'snapshot-revokes-later-code', 'Dishonest voters call a record valid after its revocation.',
      statement(atNoon, birth, afterwards), saysRevoked),
    gets('revoked', 'snapshot-lifts-no-revocation', 'The code says revoked, and a later snapshot says valid.', statement(revoked, birth), weekLater),
    gets('suspended', 'snapshot-suspends', 'The record was suspended after the code was printed.', signed, saysSuspended),
    gets('accepted', 'snapshot-reinstates', 'The code says suspended, and a later snapshot says valid.', statement(suspended, birth), weekLater),
    gets('accepted', 'code-reinstates', 'The snapshot says suspended, and a later code says valid.', statement(reinstated, birth), saysSuspended),
    gets('suspended', 'snapshot-larger', 'The larger size counts, although the smaller is dated later.',
      proof(atNoon, birth, afterwards), saysSuspended),
    gets('suspended', 'snapshot-same-time', 'At equal times, a snapshot that says valid does not count.',
      statement(suspended, birth, { time: NOON }), saysValid),
    gets('attestation_void', 'snapshot-void', 'Dishonest voters call a void number valid.', signed, of('void', after(VOID))),
    gets('snapshot', 'snapshot-altered', 'A revocation was removed from the runs.', signed, { snapshot: hidden }),
    gets('snapshot', 'snapshot-one-signer', 'One of three voters has signed the snapshot.', signed, of('one-signer', atNoon, { signers: [1n] })),
    gets('snapshot', 'snapshot-other-network', 'The snapshot is of another network.', signed, of('other-network', found('foreign.example', 3).now())),
  ];
}

/** No comparison of times makes a code red (docs/specification/verdicts.md#red-needs-proof). Three records are newer than `atNoon`. */
function withWrongClocks() {
  const world = later(0);
  const newer = { valid: attest(world), suspended: attest(world), revoked: attest(world) };
  world.setStatus(newer.suspended.number, SUSPENDED);
  world.setStatus(newer.revoked.number, REVOKED);
  const printed = world.now();
  world.setStatus(newer.suspended.number, VALID);
  const trust = bundleOf('larger', world.now());

  const each = (name, about, form, time, post, reasons) =>
    Object.entries(newer).map(([status, record], i) =>
      gets(reasons[i], `${name}-${status}`, `${about}, and the code says ${status}.`, form(printed, record, { time }), post),
    );
  const [slow, fast] = [NOON - HOUR / 2, NOON + HOUR / 2];
  const lacking = { snapshot: snapshotOf('valid', atNoon) };
  const asLarge = { snapshot: snapshotOf('lacks-numbers', atNoon, { change: { size: printed.head.size } }) };
  const larger = { trust, snapshot: snapshotOf('larger', world.now()) };
  const amber = ['status_unknown', 'suspended', 'revoked'];
  return [
    gets('accepted', 'newer-than-snapshot', 'The snapshot lacks the number, but is only two minutes later.',
      statement(printed, newer.valid, { time: NOON - 2 * MINUTE }), lacking),
    ...each('slow-statement', 'A snapshot that is dated later lacks the number', statement, slow, lacking, amber),
    ...each('slow-proof', 'A smaller snapshot that is dated later lacks the number', proof, slow, lacking, ['accepted', 'suspended', 'revoked']),
    ...each('not-in-snapshot', 'A snapshot of the same size lacks the number', proof, slow, asLarge, Array(3).fill('unknown_attestation')),
    ...each('fast-proof', "The head is smaller than the bundle's but dated later", proof, fast, { trust }, amber),
    ...each('fast-proof-snapshot', 'A larger snapshot does not settle a head that is dated too late',
      proof, fast, larger, ['status_unknown', 'status_unknown', 'revoked']),
  ];
}

/** Five voters, who have decided to withstand one liar. */
function withFiveVoters() {
  const world = found('five.example', 5);
  enter(world, { ...decision(world, [u8(10), u8(1)]), rules: 2 });
  const nodes = write.configuration({ network: world.network, decision: world.members.lastDecision, members: world.members.inForce.members });
  enter(world, { kind: 4, payload: [nodes, u8(1)], rules: 2 });
  const record = attest(world, { entry: { rules: 2 } });
  const printed = world.now();
  world.setStatus(record.number, SUSPENDED);

  const trust = bundleOf('five-voters', printed);
  const code = statement(printed, record);
  const spread = statement(printed, record, { signers: printed.voters, times: [-HOUR, 2000, 0, 1000, -1000].map((delay) => NOON + delay) });
  const suspension = (name, ...delays) => ({ trust, snapshot: snapshotOf(name, world.now(), { times: delays.map((delay) => NOON + delay) }) });
  return [
    gets('accepted', 'five-voters', 'A majority of three is enough, although nodes wait for four.', code, { trust }),
    gets('accepted', 'third-time-at-limit', 'The third newest of five times is exactly 24 hours old.', spread, { trust, now: NOON + DAY }),
    gets('too_old', 'third-time-past-limit', 'The third newest time is a millisecond older.', spread, { trust, now: NOON + DAY + 1 }),
    gets('too_old', 'fourth-time', 'The policy asks for four signatures, so the fourth newest time counts.', spread, {
      trust,
      now: NOON + DAY,
      policy: { signatures: 4 },
    }),
    gets('suspended', 'suspension-two-later', 'Two signers date a suspension after the code.',
      code, suspension('two-later', MINUTE, MINUTE, -HOUR / 2)),
    gets('status_unknown', 'suspension-one-later', 'One signer dates a suspension after the code.',
      code, suspension('one-later', MINUTE, -MINUTE, -MINUTE)),
    gets('accepted', 'suspension-none-later', 'All signers date a suspension before the code.',
      code, suspension('none-later', -MINUTE, -MINUTE, -MINUTE)),
  ];
}

export default [...alone, ...withSnapshots(), ...withWrongClocks(), ...withFiveVoters()];
