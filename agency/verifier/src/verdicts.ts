// The reasons of docs/specification/verdicts.md that an offline verifier can give, and `not_supported`.
import type { Answer } from './types.js';

export const VERDICTS = {
  accepted: ['verified', 'Every rule is kept.'],
  head_from_future: ['status_unknown', "The proof is from the future: the clock here is behind, or the nodes' clocks are ahead."],
  status_unknown: ['status_unknown', 'The record is genuine, but nothing proves its status.'],
  trust_too_old: ['status_unknown', 'The record is genuine and was valid, but the trust bundle is too old: get a newer one.'],
  too_old: ['status_unknown', 'The record is genuine and was valid, but that knowledge is too old.'],
  issuer_suspended: ['status_unknown', 'The record is genuine, but the members of the network have suspended its issuer: ask for another proof.'],
  record_expired: ['status_unknown', 'The record is genuine, but its last day is over.'],
  expiry_not_disclosed: ['status_unknown', 'The record is genuine, but the paper does not show when it expires.'],
  end_not_disclosed: ['status_unknown', 'The record is genuine, but the paper does not show whether the marriage has ended.'],
  marriage_ended: ['status_unknown', 'The record is genuine, but the marriage has ended.'],
  issuer_has_left: ['status_unknown', 'The record is genuine, but its issuer has left the network, and can no longer revoke it.'],
  other_destination: ['status_unknown', 'The visa is genuine, but it may not count in this state.'],
  unknown_record_type: ['not_checked', 'No record type has this number and version.'],
  trust_outdated: ['not_checked', 'The trust bundle is older than a key that the proof needs: get a newer bundle.'],
  rules_unknown: ['not_checked', 'The entry follows rules that this program does not know: install a newer version.'],
  voters_unknown: ['not_checked', 'The trust bundle does not know the voters who signed: get a newer bundle.'],
  needs_node: ['not_checked', 'This short code can only be checked with a network: ask online.'],
  signer_distrusted: ['not_checked', 'This code rests on the signature of a node that is not trusted here: ask online.'],
  not_supported: ['not_checked', 'This kind of document cannot be checked here: use the desk or `symbolon verify`.'],
  malformed_presentation: ['unreadable', 'This is no presentation, or it was damaged on its way.'],
  wrong_network: ['not_verified', 'It was made for another network.'],
  unknown_issuer: ['not_verified', 'No agency with this id is registered.'],
  unknown_key: ['not_verified', 'The issuer has no batch key with this id.'],
  key_not_valid: ['not_verified', "The issuer's key is not valid at this index."],
  bad_signature: ['not_verified', "The issuer's signature does not verify."],
  count_mismatch: ['not_verified', 'The entry header and the signed batch differ in the number of attestations.'],
  record_type_not_allowed: ['not_verified', 'The issuer may not issue records of this type, or is suspended.'],
  issue_time_not_on_grid: ['not_verified', "The issue time is not a multiple of the network's granularity."],
  issue_time_in_future: ['not_verified', 'The issue time is after the time of the entry.'],
  unknown_attestation: ['not_verified', 'No attestation has this number yet.'],
  attestation_void: ['not_verified', 'The number was consumed by a rejected batch.'],
  malformed_entry: ['not_verified', 'The entry in the proof cannot be read.'],
  wrong_kind: ['not_verified', 'The entry in the proof is of another kind than it must be.'],
  missing_hash: ['not_verified', 'A path has too few hashes.'],
  extra_hash: ['not_verified', 'A path has too many hashes.'],
  not_in_head: ['not_verified', 'The head does not cover this entry or attestation.'],
  not_in_batch: ['not_verified', 'The attestation is not one of this batch.'],
  voters_outdated: ['not_verified', 'The signers were no longer the voters when they signed: the proof cannot be trusted.'],
  signatures_unsorted: ['not_verified', 'The signatures are not in order of node number.'],
  signer_repeated: ['not_verified', 'A node has signed twice.'],
  signer_no_voter: ['not_verified', 'A signature is by a node that is not a voter.'],
  signer_no_longer_voter: ['not_verified', 'A signature is by a node that was not a voter any more.'],
  bad_head_signature: ['not_verified', "A node's signature does not fit: it is altered, or of another network."],
  too_few_signatures: ['not_verified', 'Fewer voters have signed than are needed.'],
  registry_differs: ['not_verified', 'The proof states other members and keys than the trust bundle proves.'],
  not_this_record: ['not_verified', 'The disclosed values fit no attested record: the paper is altered, or of another network.'],
  revoked: ['not_verified', 'The record is genuine, but its issuer has revoked it.'],
  suspended: ['not_verified', 'The record is genuine, but its issuer has suspended it.'],
} as const satisfies Record<string, readonly [Answer, string]>;

export type Reason = keyof typeof VERDICTS;

/** A check has failed before the record was proved genuine. */
export class Refusal extends Error {
  constructor(
    readonly reason: Reason,
    readonly part: string,
  ) {
    super(`${part}: ${VERDICTS[reason][1]}`);
  }
}
