#pragma once
// The two steps that issue a record's credential to its holder's wallet (docs/guides/wallets.md). Neither waits for the
// wallet.

#include <string>

#include "app/operations/records.h"
#include "client/wallet/front_link.h"

namespace symbolon::app {

// Makes an offer, which counts as an export. A revoked or suspended record is refused with `record_not_valid`.
struct OfferRecord : RecordSelector {
  static constexpr Policy kPolicy{"records offer", Right::kOffer, Audit::kChange};
  bool erased_is_invalid =
      false;  // the attestation of an erased record gives `record_not_valid`, and not NotFound
  SYMBOLON_FIELDS(attestation);
  struct Reply : wallet::Invitation {
    std::string until;
    bool waits = true;
    SYMBOLON_FIELDS(waits, url, ticket, until, tx_code);
    ExitCode exit_code() const { return kNotChecked; }
  };
  absl::StatusOr<Reply> Run(Context& context) const;
};

// Sends the credential if a wallet has taken the offer, and the record is still valid. The caller must have made the offer.
struct FinishOffer {
  static constexpr Policy kPolicy{"records finish-offer", Right::kOffer, Audit::kChange};
  std::string ticket{};
  std::vector<AttestationNumber> attestation{};  // a page may repeat it, but only the ticket names the record
  SYMBOLON_FIELDS(ticket, attestation);
  struct Reply {
    Omittable<bool> waits{}, issued{};  // one is true, and the other is left out
    SYMBOLON_FIELDS(waits, issued);
    ExitCode exit_code() const { return issued ? kOk : kNotChecked; }
  };
  absl::StatusOr<Reply> Run(Context& context) const;
};

}  // namespace symbolon::app
