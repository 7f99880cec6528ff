#pragma once
// The issuers whose documents a verifier accepts: the member agencies, with their current and former certificate
// authorities (CAs).

#include <absl/status/status.h>

#include <cstdint>
#include <optional>
#include <string>
#include <utility>

#include "api/authorities.h"
#include "api/revoked_signer.h"
#include "ledger/proofs/trust.h"

namespace symbolon::documents {

class RevokedSigners;

// A signature is right, but a date speaks against it. The verifier's own clock may be the cause.
struct DateDoubt {
  enum Kind : uint8_t { kNotYetValid, kSignerExpired, kHolderSignedAtOtherTime };
  Kind kind = kNotYetValid;
  std::string why;
};

// What the caller of a signature's check must still judge.
struct SignerNotes {
  std::optional<api::RevokedSigner>
      signer{};  // This key of a member has signed, or is claimed to have signed.
  std::optional<DateDoubt> doubt{};
};

// A non-owning view, for passing as an argument. What it refers to must outlive it. Thread-safe.
class Issuers {
 public:
  // Accepts only the agencies' current CAs.
  Issuers(const ledger::Registry& registry) : registry_(&registry) {}  // NOLINT(google-explicit-constructor)
  Issuers(const ledger::Trust& trust)                                  // NOLINT(google-explicit-constructor)
      : registry_(&trust.registry()), trust_(&trust) {}

  // Returns a copy that rejects these signers.
  Issuers Without(const RevokedSigners& revoked) const {
    Issuers fewer = *this;
    fewer.revoked_ = &revoked;
    return fewer;
  }

  // Returns a copy with which a check fills in `notes`. It is then for one thread.
  Issuers Noting(SignerNotes& notes) const {
    Issuers noting = *this;
    noting.notes_ = &notes;
    return noting;
  }

  // Notes the doubt, so that the check can go on. Without notes, it returns InvalidArgument.
  absl::Status Tolerate(DateDoubt doubt) const {
    if (notes_ == nullptr) return absl::InvalidArgumentError(doubt.why);
    if (!notes_->doubt) notes_->doubt = std::move(doubt);
    return absl::OkStatus();
  }

  SignerNotes* notes() const { return notes_; }
  const RevokedSigners* revoked() const { return revoked_; }
  const ledger::Registry& registry() const { return *registry_; }
  // Returns the agencies' current and former CAs. The result is empty if this object was constructed from a Registry.
  api::AgencyAuthorities History() const {
    if (trust_ == nullptr) return {};
    return {trust_->genesis().registry, trust_->authority_changes()};
  }

 private:
  const ledger::Registry* registry_;
  const ledger::Trust* trust_ = nullptr;
  const RevokedSigners* revoked_ = nullptr;
  SignerNotes* notes_ = nullptr;
};

}  // namespace symbolon::documents
