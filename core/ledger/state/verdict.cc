#include "ledger/state/verdict.h"

#include <algorithm>
#include <array>

namespace symbolon::ledger {
namespace {

constexpr std::array kVerdicts = std::to_array<VerdictInfo>({
    {Verdict::kAccepted, "accepted", "Every rule is kept."},
    {Verdict::kMalformedHeader, "malformed_header", "The bytes are not an entry header."},
    {Verdict::kWrongIndex, "wrong_index", "The header names another index than the entry has."},
    {Verdict::kTermDecreased, "term_decreased", "The term is smaller than that of an earlier entry."},
    {Verdict::kTimeDecreased, "time_decreased", "The leader's time is before that of an earlier entry."},
    {Verdict::kWrongFirstAttestationNumber, "wrong_first_attestation_number",
     "The first attestation number is not the number of attestations before this entry."},
    {Verdict::kUnknownKind, "unknown_kind", "No such kind of entry is known."},
    {Verdict::kGovernanceNotSupported, "governance_not_supported",
     "The decision asks for something that is reserved and that this version does not know."},
    {Verdict::kMalformedPayload, "malformed_payload", "The payload is not one of the entry's kind."},
    {Verdict::kRulesDecreased, "rules_decreased", "The rules are older than those of an earlier entry."},
    {Verdict::kWrongNetwork, "wrong_network", "It was made for another network."},
    {Verdict::kUnknownIssuer, "unknown_issuer", "No agency with this id is registered."},
    {Verdict::kUnknownKey, "unknown_key", "The issuer has no batch key with this id."},
    {Verdict::kKeyNotValid, "key_not_valid", "The issuer's key is not valid at this index."},
    {Verdict::kBadSignature, "bad_signature", "The issuer's signature does not verify."},
    {Verdict::kOutOfSequence, "out_of_sequence", "The sequence is not the next one of the issuer's key."},
    {Verdict::kCountMismatch, "count_mismatch",
     "The entry header and the signed batch differ in the number of attestations."},
    {Verdict::kUnknownRecordType, "unknown_record_type", "No record type has this number and version."},
    {Verdict::kRecordTypeNotAllowed, "record_type_not_allowed",
     "The issuer may not issue records of this type, or is suspended."},
    {Verdict::kIssueTimeNotOnGrid, "issue_time_not_on_grid",
     "The issue time is not a multiple of the network's granularity."},
    {Verdict::kIssueTimeInFuture, "issue_time_in_future", "The issue time is after the time of the entry."},
    {Verdict::kUnexpectedBody, "unexpected_body", "There is a body where there must be none."},
    {Verdict::kMalformedBody, "malformed_body", "The body is not one of the batch's size."},
    {Verdict::kCommitmentRootMismatch, "commitment_root_mismatch",
     "The commitments do not lead to the commitment root that was signed."},
    {Verdict::kTagRootMismatch, "tag_root_mismatch",
     "The look-up tags do not lead to the tag root that was signed."},
    {Verdict::kUnknownAttestation, "unknown_attestation", "No attestation has this number yet."},
    {Verdict::kAttestationVoid, "attestation_void", "The number was consumed by a rejected batch."},
    {Verdict::kNotIssuersAttestation, "not_issuers_attestation", "The attestation is another issuer's."},
    {Verdict::kRevokedIsFinal, "revoked_is_final", "The attestation is revoked, and that cannot be changed."},
    {Verdict::kNoChange, "no_change", "The attestation has this status already."},
    {Verdict::kSuccessorNotAllowed, "successor_not_allowed",
     "A successor goes with revocation only, and is another attestation."},
    {Verdict::kUnknownSuccessor, "unknown_successor", "No attestation has the successor's number yet."},
    {Verdict::kSuccessorNotUsable, "successor_not_usable", "The successor is revoked or void."},
    {Verdict::kNotIssuersSuccessor, "not_issuers_successor",
     "The successor is another issuer's attestation."},
    {Verdict::kOtherRegistryVersion, "other_registry_version",
     "The proposal was made for another version of the registry."},
    {Verdict::kTooFewStewards, "too_few_stewards", "Fewer stewards have signed than the registry asks for."},
    {Verdict::kUnknownSteward, "unknown_steward", "A signature names a steward who is not registered."},
    {Verdict::kBadStewardSignature, "bad_steward_signature", "A steward's signature does not verify."},
    {Verdict::kChangeUnderWay, "change_under_way", "The last decision on the nodes is not carried out yet."},
    {Verdict::kNoChangeUnderWay, "no_change_under_way", "There is nothing to withdraw: all is carried out."},
    {Verdict::kTooLateToWithdraw, "too_late_to_withdraw",
     "Both the old and the new node of an agency have a vote: what is left needs nobody who could fail."},
    {Verdict::kUnknownAgency, "unknown_agency", "No agency with this id is registered."},
    {Verdict::kNodeNotWellFormed, "node_not_well_formed",
     "The node's name, address or one of its keys is not one that can be registered."},
    {Verdict::kNodeNumberUsed, "node_number_used", "The number is, or was, another node's."},
    {Verdict::kNodeNameUsed, "node_name_used", "The name is, or was, another node's."},
    {Verdict::kKeyUsed, "key_used", "One of the node's keys is, or was, in use elsewhere."},
    {Verdict::kTooManyNodes, "too_many_nodes", "The agency or the network has as many nodes as it may have."},
    {Verdict::kUnknownNode, "unknown_node", "No node has this number."},
    {Verdict::kNodeIsRemoved, "node_is_removed", "The node is removed, and that cannot be changed."},
    {Verdict::kNothingToChange, "nothing_to_change", "It is so already."},
    {Verdict::kLastVoter, "last_voter", "It would leave the network without a voter."},
    {Verdict::kRegistryNotWellFormed, "registry_not_well_formed",
     "The registry would break a rule of docs/specification/formats.md section 4."},
    {Verdict::kAgencyHasNodes, "agency_has_nodes", "The agency still has nodes. They are removed first."},
    {Verdict::kTooFewNewStewards, "too_few_new_stewards",
     "The stewards who are to decide from now on have not signed: without their keys, nobody could decide "
     "any more."},
    {Verdict::kMalformedConfiguration, "malformed_configuration", "The payload is not a configuration."},
    {Verdict::kConfigurationNotDecided, "configuration_not_decided",
     "The configuration does not name the last accepted decision."},
    {Verdict::kConfigurationNoStep, "configuration_no_step",
     "The configuration is not a step from the one in force to what was decided."},
    {Verdict::kTooFewVoters, "too_few_voters",
     "A network needs more than three voters for each one that may lie."},
    {Verdict::kMalformedEntry, "malformed_entry", "The entry in the proof cannot be read."},
    {Verdict::kWrongKind, "wrong_kind", "The entry in the proof is of another kind than it must be."},
    {Verdict::kMissingHash, "missing_hash", "A path has too few hashes."},
    {Verdict::kExtraHash, "extra_hash", "A path has too many hashes."},
    {Verdict::kNotInHead, "not_in_head", "The head does not cover this entry or attestation."},
    {Verdict::kNotInBatch, "not_in_batch", "The attestation is not one of this batch."},
    {Verdict::kTrustOutdated, "trust_outdated",
     "The trust bundle is older than a key that the proof needs: get a newer bundle."},
    {Verdict::kRulesUnknown, "rules_unknown",
     "The entry follows rules that this program does not know: install a newer version."},
    {Verdict::kNotThisTag, "not_this_tag",
     "The issuer does not say that the attestation carries this look-up tag."},
    {Verdict::kVotersUnknown, "voters_unknown",
     "The trust bundle does not know the voters who signed: get a newer bundle."},
    {Verdict::kVotersOutdated, "voters_outdated",
     "The signers were no longer the voters when they signed: the proof cannot be trusted."},
    {Verdict::kSignaturesUnsorted, "signatures_unsorted", "The signatures are not in order of node number."},
    {Verdict::kSignerRepeated, "signer_repeated", "A node has signed twice."},
    {Verdict::kSignerNoVoter, "signer_no_voter", "A signature is by a node that is not a voter."},
    {Verdict::kSignerNoLongerVoter, "signer_no_longer_voter",
     "A signature is by a node that was not a voter any more."},
    {Verdict::kBadHeadSignature, "bad_head_signature",
     "A node's signature does not fit: it is altered, or of another network."},
    {Verdict::kTooFewSignatures, "too_few_signatures", "Fewer voters have signed than are needed."},
    {Verdict::kRegistryDiffers, "registry_differs",
     "The proof states other members and keys than the trust bundle proves."},
    {Verdict::kHeadFromFuture, "head_from_future",
     "The proof is from the future: the clock here is behind, or the nodes' clocks are ahead."},
    {Verdict::kSignerDistrusted, "signer_distrusted",
     "This code rests on the signature of a node that is not trusted here: ask online."},
    {Verdict::kNotThisRecord, "not_this_record",
     "The disclosed values fit no attested record: the paper is altered, or of another network."},
});

const VerdictInfo* Find(Verdict verdict) {
  const auto* it = std::find_if(kVerdicts.begin(), kVerdicts.end(),
                                [&](const VerdictInfo& info) { return info.verdict == verdict; });
  return it == kVerdicts.end() ? nullptr : it;
}

}  // namespace

std::span<const VerdictInfo> AllVerdicts() {
  return kVerdicts;
}

std::string_view VerdictName(Verdict verdict) {
  const VerdictInfo* info = Find(verdict);
  return info == nullptr ? "unknown_verdict" : info->name;
}

std::string_view VerdictSentence(Verdict verdict) {
  const VerdictInfo* info = Find(verdict);
  return info == nullptr ? "No such verdict is known to this version." : info->sentence;
}

std::optional<Verdict> VerdictFromNumber(uint16_t number) {
  const VerdictInfo* info = Find(static_cast<Verdict>(number));
  if (info == nullptr) return std::nullopt;
  return info->verdict;
}

bool IsLeadersFault(Verdict verdict) {
  switch (verdict) {
    case Verdict::kMalformedHeader:
    case Verdict::kWrongIndex:
    case Verdict::kTermDecreased:
    case Verdict::kTimeDecreased:
    case Verdict::kWrongFirstAttestationNumber:
    case Verdict::kUnknownKind:
    case Verdict::kGovernanceNotSupported:
    case Verdict::kMalformedPayload:
    case Verdict::kRulesDecreased:
    case Verdict::kCountMismatch:
    case Verdict::kMalformedConfiguration:
    case Verdict::kConfigurationNotDecided:
    case Verdict::kConfigurationNoStep:
      return true;
    default:
      return false;
  }
}

}  // namespace symbolon::ledger
