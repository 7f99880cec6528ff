#pragma once
// Every reason for which an entry or a proof is refused. Numbers and names are stable: they are
// stored, exported, shown by metrics and clients, and compared by audits. docs/specification/verdicts.md has the same table, in
// the order in which the rules are judged.

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>

namespace symbolon::ledger {

enum class Verdict : uint16_t {
  kAccepted = 0,

  // The header and the leader who made it.
  kMalformedHeader = 1,
  kWrongIndex = 2,
  kTermDecreased = 3,
  kTimeDecreased = 4,
  kWrongFirstAttestationNumber = 5,
  kUnknownKind = 6,
  kGovernanceNotSupported = 7,
  kMalformedPayload = 8,
  kRulesDecreased = 9,

  // A signed transaction: batch or status.
  kWrongNetwork = 20,
  kUnknownIssuer = 21,
  kUnknownKey = 22,
  kKeyNotValid = 23,
  kBadSignature = 24,
  kOutOfSequence = 25,

  // A batch.
  kCountMismatch = 40,
  kUnknownRecordType = 41,
  kRecordTypeNotAllowed = 42,
  kIssueTimeNotOnGrid = 43,
  kIssueTimeInFuture = 44,
  // A body. Given before an entry exists (precheck, append); never recorded: see docs/specification/verdicts.md.
  kUnexpectedBody = 45,
  kMalformedBody = 46,
  kCommitmentRootMismatch = 47,
  kTagRootMismatch = 48,

  // A status transaction.
  kUnknownAttestation = 60,
  kAttestationVoid = 61,
  kNotIssuersAttestation = 62,
  kRevokedIsFinal = 63,
  kNoChange = 64,
  kSuccessorNotAllowed = 65,
  kUnknownSuccessor = 66,
  kSuccessorNotUsable = 67,
  kNotIssuersSuccessor = 68,

  // A decision of the stewards.
  kOtherRegistryVersion = 100,
  kTooFewStewards = 101,
  kUnknownSteward = 102,
  kBadStewardSignature = 103,
  kChangeUnderWay = 104,
  kNoChangeUnderWay = 105,
  kTooLateToWithdraw = 106,
  kUnknownAgency = 107,
  kNodeNotWellFormed = 108,
  kNodeNumberUsed = 109,
  kNodeNameUsed = 110,
  kKeyUsed = 111,
  kTooManyNodes = 112,
  kUnknownNode = 113,
  kNodeIsRemoved = 114,
  kNothingToChange = 115,
  kLastVoter = 116,
  kRegistryNotWellFormed = 117,
  kAgencyHasNodes = 118,
  kTooFewNewStewards = 119,

  // A configuration.
  kMalformedConfiguration = 120,
  kConfigurationNotDecided = 121,
  kConfigurationNoStep = 122,

  // A decision of the stewards, continued.
  kTooFewVoters = 130,

  // A proof or a receipt: its parts.
  kMalformedEntry = 201,
  kWrongKind = 202,
  kMissingHash = 203,
  kExtraHash = 204,
  kNotInHead = 205,
  kNotInBatch = 206,
  kTrustOutdated = 207,
  kRulesUnknown = 208,
  kNotThisTag = 209,

  // The signed head in a proof or a receipt.
  kVotersUnknown = 220,
  kVotersOutdated = 221,
  kSignaturesUnsorted = 222,
  kSignerRepeated = 223,
  kSignerNoVoter = 224,
  kSignerNoLongerVoter = 225,
  kBadHeadSignature = 226,
  kTooFewSignatures = 227,
  kRegistryDiffers = 228,
  kHeadFromFuture = 229,
  kSignerDistrusted = 230,

  // The commitment that a proof is to show. The numbers around it are those of identity/paper_reason.h.
  kNotThisRecord = 242,
};

struct VerdictInfo {
  Verdict verdict;
  std::string_view name;      // snake_case, stable
  std::string_view sentence;  // what is wrong, for a person
};

// All of them, ascending by number.
std::span<const VerdictInfo> AllVerdicts();

std::string_view VerdictName(Verdict verdict);      // "unknown_verdict" for a number that is none
std::string_view VerdictSentence(Verdict verdict);  // likewise a sentence
std::optional<Verdict> VerdictFromNumber(uint16_t number);

// Whether only the entry's leader can have caused it. Then it is evidence against a node, not against an issuer. Proofs
// could rely on what is false in such an entry. So honest followers refuse to store it. If it is committed all the same,
// honest nodes never sign a head again, and verifiers need not know the verdicts of entries.
bool IsLeadersFault(Verdict verdict);

}  // namespace symbolon::ledger
