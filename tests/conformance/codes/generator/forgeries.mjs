// What a holder alters, and what dishonest voters sign (docs/specification/formats.md sections 9.3 to 11).
import { ODD_SIGNERS } from '../../../verifier/odd_keys.mjs';
import { HOUR, REVOKED, VALID, VOID } from '../../../verifier/world.mjs';
import { keyOf, sha256, signBy } from '../../../verifier/write.mjs';
import { atNoon, attest, found, gets, later, NOON, proof, records, statement } from './story.mjs';

const { birth } = records;
const HASH = sha256('any hash');
const withValue = (value) => ({ alter: ({ disclosures }) => ({ disclosures: [{ ...disclosures[0], value }] }) });
const inProof = (alter, moment = atNoon) => proof(moment, birth, { alter: (paper) => ({ proof: { ...paper.proof, ...alter(paper.proof) } }) });
const inMultiproof = (alter) => statement(atNoon, birth, { alter: ({ multiproof }) => ({ multiproof: alter(multiproof) }) });

const revoking = later(0);
revoking.setStatus(birth.number, REVOKED);
const revoked = revoking.now();
const calledValid = statement(revoked, birth, { alter: (paper) => ({ statement: { ...paper.statement, status: VALID } }) });

const foreign = found('foreign.example', 3);
const foreignBirth = attest(foreign);

const paths = Object.entries({ commitmentPath: 'commitment', ledgerPath: 'ledger', statusPath: 'status' }).flatMap(([path, root]) => [
  gets('missing_hash', `${root}-path-short`, `The path to the ${root} root lacks a hash.`, inProof((parts) => ({ [path]: parts[path].slice(1) }))),
  gets('extra_hash', `${root}-path-long`, `The path to the ${root} root has a further hash.`, inProof((parts) => ({ [path]: [...parts[path], HASH] }))),
]);

const altered = [
  gets('bad_head_signature', 'statement-value-altered', 'The holder has changed a name.', statement(atNoon, birth, withValue(Buffer.from('REYES')))),
  gets('not_this_record', 'proof-value-altered', 'The holder has changed a name.', proof(atNoon, birth, withValue(Buffer.from('REYES')))),
  gets('bad_head_signature', 'statement-value-denied', 'The holder calls a name absent.', statement(atNoon, birth, withValue(null))),
  gets('bad_head_signature', 'statement-status-altered', 'The holder has changed revoked to valid.', calledValid),
  gets('bad_head_signature', 'proof-status-altered', 'The holder has cleared a revocation in the chunk.',
    inProof(() => ({ chunk: Buffer.alloc(64) }), revoked)),
  gets('not_in_batch', 'proof-number-of-next-batch', 'The number is the first after the batch.', inProof(() => ({ number: records.death.number }))),
  gets('not_in_batch', 'proof-number-of-last-batch', 'The number is the last before the batch.', inProof(() => ({ number: birth.entry.first - 1 }))),
  gets('not_in_head', 'proof-number-past-count', 'The number equals the status count.', inProof(({ statusCount }) => ({ number: statusCount }))),
  gets('not_in_head', 'proof-entry-past-size', 'The head ends before the entry.', proof(atNoon, birth, { change: { size: birth.index - 1 } })),
  gets('missing_hash', 'multiproof-short', 'The multiproof lacks a hash.', inMultiproof((hashes) => hashes.slice(1))),
  gets('extra_hash', 'multiproof-long', 'The multiproof has a further hash.', inMultiproof((hashes) => [...hashes, HASH])),
  ...paths,
  gets('bad_head_signature', 'statement-other-network', 'It is of another network with the same keys.', statement(foreign.now(), foreignBirth)),
  gets('wrong_network', 'proof-other-network', 'It is of another network with the same keys.', proof(foreign.now(), foreignBirth)),
];

const signedBy = (...signers) => statement(atNoon, birth, { signers });
const signedWith = (signer) => statement(atNoon, birth, { signer });
const [withLargeS, withSmallOrder, , withBasePoint, withTorsion] = ODD_SIGNERS;
const spoilThird = (key, message) => signBy(key, key === keyOf('log 3') ? 'another message' : message);
const redate = ({ signed }) => ({ signed: signed.map((signature) => ({ ...signature, time: signature.time + HOUR })) });

const signatures = [
  gets('too_few_signatures', 'statement-one-signer', 'One of three voters has signed.', signedBy(1n)),
  gets('too_few_signatures', 'proof-one-signer', 'One of three voters has signed the head.', proof(atNoon, birth, { signers: [1n] })),
  gets('too_few_signatures', 'proof-no-signer', 'Nobody has signed the head.', proof(atNoon, birth, { signers: [] })),
  gets('signer_repeated', 'signer-twice', 'One voter has signed twice, to make a majority.', signedBy(1n, 1n)),
  gets('signer_repeated', 'signer-zero', 'The first signature names node 0.', signedBy(0n, 1n, 2n)),
  gets('signatures_unsorted', 'signers-descend', 'Two good signatures are in the wrong order.', signedBy(2n, 1n)),
  gets('signer_no_voter', 'signer-is-learner', 'A voter and a learner have signed.', signedBy(1n, 9n)),
  gets('signer_no_voter', 'signer-is-stranger', 'A node that is not registered has signed beside a majority.', signedBy(1n, 2n, 77n)),
  gets('bad_head_signature', 'spare-signature-bad', 'Two signatures are good, but a third is not.',
    statement(atNoon, birth, { signers: atNoon.voters, signer: spoilThird })),
  gets('bad_head_signature', 'signature-redated', 'The holder has moved the times of the signatures.', statement(atNoon, birth, { alter: redate })),
  gets('bad_head_signature', 'ed25519-large-s', 'The group order was added to S.', signedWith(withLargeS)),
  gets('bad_head_signature', 'ed25519-small-order', 'R is the neutral point.', signedWith(withSmallOrder)),
  gets('bad_head_signature', 'ed25519-cofactor', 'The signatures are good only with the cofactor.', signedWith(withTorsion)),
  gets('accepted', 'ed25519-chosen-nonce', 'R is the base point, which the strict rule allows.', signedWith(withBasePoint)),
];

/** The proof of a batch that honest voters would have rejected, under a head that calls it valid. */
function forged(faults, status = VALID) {
  const world = later(0);
  const record = attest(world, faults);
  world.setStatus(record.number, status);
  return proof(world.now(), record);
}

const byVoter = (_, message) => signBy(keyOf('log 1'), message);
const noonInSeconds = NOON / 1000;

const dishonest = [
  gets('bad_signature', 'batch-not-signed', 'The voters have signed a head over a batch that the issuer never signed.', forged({ signer: byVoter })),
  gets('bad_signature', 'batch-cofactor', "The issuer's signature is good only with the cofactor.", forged({ signer: withTorsion })),
  gets('unknown_issuer', 'batch-of-stranger', 'The voters have taken a batch of an agency that is not registered.', forged({ issuer: 'ZZZ-REG' })),
  gets('unknown_key', 'batch-unknown-key', 'The voters have taken a batch under a key that is not registered.', forged({ keyId: 7 })),
  gets('count_mismatch', 'batch-count', 'The entry claims more attestations than the issuer has signed.', forged({ entry: { count: 2 } })),
  gets('record_type_not_allowed', 'batch-type-not-allowed', 'The voters have taken a birth from an agency that may issue none.',
    forged({ issuer: 'NNN-REG' })),
  gets('unknown_record_type', 'batch-unknown-version', 'The batch names version 255 of its record type.', forged({ batch: { version: 255 } })),
  gets('issue_time_not_on_grid', 'batch-off-grid', 'The issue time is no full hour.', forged({ batch: { issueTime: noonInSeconds - 1 } })),
  gets('issue_time_in_future', 'batch-from-future', 'The issue time is an hour after the entry.',
    forged({ batch: { issueTime: noonInSeconds + 3600 } })),
  gets('attestation_void', 'batch-rejected', 'The head covers the batch, but its number is void.', forged({}, VOID)),
  gets('wrong_kind', 'entry-is-no-op', 'The entry in the proof is a no-op.', forged({ entry: { kind: 0, count: 0, payload: '' } })),
  gets('malformed_entry', 'entry-of-other-kind', 'The payload is a batch, but the header says status transaction.',
    forged({ entry: { kind: 2, count: 0 } })),
  gets('malformed_entry', 'entry-without-count', 'The header of the batch has no attestations.', forged({ entry: { count: 0 } })),
  gets('malformed_entry', 'entry-index-0', 'The header of the batch has index 0.', forged({ entry: { index: 0 } })),
  gets('unknown_record_type', 'statement-unknown-type', 'The statement names record type 65535.',
    statement(atNoon, birth, { change: { recordType: 65535 } })),
  gets(
    'accepted',
    'statement-unknown-issuer',
    "A statement has no issuer's signature, so a majority is believed about an agency that the bundle lacks.",
    statement(atNoon, birth, { change: { issuer: 'ZZZ-REG' } }),
  ),
];

export default [...altered, ...signatures, ...dishonest];
