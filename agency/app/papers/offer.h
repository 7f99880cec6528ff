#pragma once
// The two steps that issue a record's credential to its holder's wallet (docs/guides/wallets.md). Neither waits for the
// wallet.

#include <string>

#include "app/operations/records.h"
#include "client/wallet/front_link.h"

namespace symbolon::app {

// Creates a credential offer for a wallet to scan, which counts as an export of the record. A revoked or suspended
// record is refused with `record_not_valid`.
struct OfferRecord : RecordSelector {
  static constexpr Policy kPolicy{"records offer", Right::kOffer, Audit::kChange};
  // If true, selecting an erased record by its attestation number fails with `record_not_valid` instead of NotFound.
  bool erased_is_invalid = false;
  SYMBOLON_FIELDS(attestation);
  struct Reply : wallet::Invitation {
    std::string until;
    bool waits = true;
    SYMBOLON_FIELDS(waits, url, ticket, until, tx_code);
    ExitCode exit_code() const { return kNotChecked; }
  };
  absl::StatusOr<Reply> Run(Context& context) const;
};

// Sends the credential if a wallet has taken the offer, and the record is still valid. The caller must have made the
// offer.
struct FinishOffer {
  static constexpr Policy kPolicy{"records finish-offer", Right::kOffer, Audit::kChange};
  std::string ticket{};  // identifies the offer; comes from OfferRecord's reply
  // The web interface may send this field again, but only `ticket` selects the record.
  std::vector<AttestationNumber> attestation{};
  SYMBOLON_FIELDS(ticket, attestation);
  struct Reply {
    Omittable<bool> waits{}, issued{};  // Exactly one of the two flags is present, and it is true.
    Omittable<std::string> problem{}, problem_text{};  // a wallet::Problem, if the offer waits and has one
    SYMBOLON_FIELDS(waits, issued, problem, problem_text);
    ExitCode exit_code() const { return issued ? kOk : kNotChecked; }
  };
  absl::StatusOr<Reply> Run(Context& context) const;
};

}  // namespace symbolon::app
