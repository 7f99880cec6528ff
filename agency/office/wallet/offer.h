#pragma once
// Offers a record to a wallet by OpenID4VCI 1.0 (docs/specification/wallets.md#issuing). The wallet talks to the
// agency's public server, called the "front". The office creates a ticket for each offer, and that ticket determines
// the record. So the front cannot choose which record is issued, and it learns only the record's type. An abandoned
// offer issues nothing.

#include <absl/status/statusor.h>

#include <cstdint>
#include <functional>
#include <string>

#include "client/wallet/front_link.h"
#include "office/executor/write_queue.h"

namespace symbolon::office {

// A callback that runs the given work in the name of the vault's current user, while nobody else can change records. An
// implementation either calls WriteQueue::WithTurn, or runs the work with a Registrar that it owns.
using TakeTurn = std::function<absl::Status(const TurnWork&)>;

// Makes an offer, which the approval rules count as an export. Fails with `record_not_valid` for a revoked or
// suspended record.
absl::StatusOr<wallet::Invitation> OfferToWallet(const ClientProfile& profile, Vault& vault,
                                                 const TakeTurn& take_turn, RecordId id);

struct OfferNews {
  std::string
      holder_key{};  // the public key of the wallet that waits for the credential; empty if none does yet
  wallet::Problem problem{};  // why none does, if that is known
};
// Asks the front what has become of an offer. Errors from calling it (wallet::CallFront) are passed on.
absl::StatusOr<OfferNews> PollOffer(const ClientProfile& profile, const std::string& ticket);

// Checks the record again, and sends its credential to the wallet with `holder_key`. The vault's current user must be
// the user who made the offer.
absl::Status IssueToWallet(const ClientProfile& profile, Vault& vault, const TakeTurn& take_turn,
                           const std::string& ticket, const std::string& holder_key);

}  // namespace symbolon::office
