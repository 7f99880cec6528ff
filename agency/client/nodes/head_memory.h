#pragma once
// Remembers the members and the newest head that a majority has signed, beside the profile, and holds every node to them.

#include <absl/status/status.h>

#include <optional>

#include "api/client.h"
#include "client/profile/profile.h"
#include "ledger/proofs/evidence.h"
#include "ledger/proofs/trust.h"

namespace symbolon {

// Not thread-safe.
class HeadMemory {
 public:
  // `trust`: LoadTrust(profile).
  HeadMemory(const ClientProfile& profile, ledger::Trust trust)
      : members_file_(profile.members_file),
        evidence_file_(profile.evidence_file),
        trust_(std::move(trust)) {}

  // Whether the ledger that the node shows goes on from the one that is remembered, and then remembers it. DataLoss: it is
  // another one, or the node hides changes of the members. If signatures prove a contradiction, they are in a new file.
  absl::Status Check(api::Client& node);
  const ledger::Trust& trust() const { return trust_; }
  // The head that the last Check has verified.
  const std::optional<ledger::TrustDate>& shown() const { return shown_; }

 private:
  absl::Status Compare(api::Client& node, const ledger::SignedHead& head) const;
  absl::Status Accuse(api::Client& node, const ledger::SignedHead& head) const;

  const std::string members_file_;
  const std::string evidence_file_;
  ledger::Trust trust_;
  std::optional<ledger::TrustDate> shown_;
};

// Asks the node that has shown a head what its ledger was at the size of a `known` one, which is no larger. Whether the two
// contradict each other is for ledger::CheckEvidence to say.
absl::StatusOr<ledger::Evidence> MakeEvidence(api::Client& node, const ledger::SignedHead& known,
                                              const ledger::SignedHead& shown);

}  // namespace symbolon
