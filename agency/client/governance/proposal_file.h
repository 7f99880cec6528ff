#pragma once
// A proposal on its way from one steward to the next, as a file: what is to be signed, and who has signed.
//
//   {"format": "symbolon-proposal/v1", "proposal": base64, "signatures": [{"agency", "key_id", "signature": base64}],
//    "membership": [base64], "says": "for reading only; what is signed is `proposal`"}

#include <absl/status/statusor.h>

#include <string>
#include <vector>

#include "base/bytes.h"
#include "client/json.h"
#include "ledger/entries/governance.h"
#include "ledger/members/membership.h"
#include "ledger/proofs/trust.h"

namespace symbolon {

inline constexpr size_t kMaxProposalBytes = ledger::kMaxMemberHistoryBytes;

struct ProposalFile {
  Bytes proposal;  // exact bytes: what is signed
  std::vector<ledger::StewardSignature> signatures;
  // The entry headers that lead from the genesis to the members whom it changes (ledger::Follow). So a steward's machine knows
  // them without a network.
  std::vector<Bytes> membership = {};

  // What the bytes say.
  absl::StatusOr<ledger::Proposal> Decode() const { return ledger::DecodeProposal(proposal); }
  // Returns a warning if this decision leaves the trust bundle near a reader's limit, and otherwise nothing.
  std::string BundleWarning() const;
};

// InvalidArgument, naming file and field.
absl::StatusOr<ProposalFile> ReadProposalFile(const std::string& file);
absl::Status WriteProposalFile(const std::string& file, const ProposalFile& proposal);
// The same as a part of the file `file`.
absl::StatusOr<ProposalFile> ProposalFromJson(const Json& json, const std::string& file);
absl::StatusOr<Json> ProposalToJson(const ProposalFile& proposal);

// That the new network with this id withstands so many liars.
ProposalFile FirstProposal(const Digest& network, uint8_t liars);

// The members whom the proposal changes. InvalidArgument when it is another network's, or the file does not lead to them.
absl::StatusOr<ledger::Membership> MembersFor(const ProposalFile& file, const ledger::Genesis& genesis);

// Who has signed, and who must still.
ledger::SignatureCount CountSignatures(const ProposalFile& file, const ledger::Proposal& proposal,
                                       const ledger::Membership& members);
// "2 more stewards must sign"; empty when nobody must.
std::string WhoMustSign(const ledger::SignatureCount& count);

// What is submitted to the ledger: the proposal with its good signatures. FailedPrecondition, which says who must sign, when they
// are too few.
absl::StatusOr<Bytes> AssembleDecision(const ProposalFile& file, const ledger::Membership& members);

// A steward: the folder's steward.toml, with the key and the genesis that it names.
struct StewardFile {
  ledger::Steward steward;
  SigningKey key;
  ledger::Genesis genesis;
};

// Refuses a key file that others may read.
absl::StatusOr<StewardFile> ReadStewardFile(const std::string& file);

// Adds the signatures under a copy of the proposal, which other stewards have signed. InvalidArgument when it is another proposal.
absl::Status AddSignatures(const ProposalFile& copy, ProposalFile& file);

// Adds the steward's signature, or replaces it. FailedPrecondition when it would not count: the steward is not one of the members',
// and the proposal does not name this key either. The same when the proposal would shut another agency out.
absl::Status Sign(const StewardFile& steward, const ledger::Membership& members, ProposalFile& file);

}  // namespace symbolon
