#pragma once
// Requests a credential from a wallet by OpenID4VP 1.0 (docs/specification/wallets.md#checking). The agency's public
// wallet server (the "front") only relays messages. The verifier keeps the nonce and the query in Invitation::ticket.
// Thread-safe.

#include <absl/status/statusor.h>

#include <functional>
#include <string>

#include "client/wallet/answer.h"
#include "client/wallet/front_link.h"
#include "client/wallet/query.h"

namespace symbolon::wallet {

// `asker` is the name that the wallet shows to its holder.
absl::StatusOr<Invitation> AskWallet(const WalletSettings& settings, const Query& query,
                                     const std::string& asker);

// If the wallet has answered, passes the answer to `judge`, and if `judge` succeeds, deletes the answer from the front.
// Otherwise it returns the problem that the front knows of, if any. Fails with an error of CallFront, or with the reason
// `wallet_declined`.
absl::StatusOr<Problem> CollectAnswer(const WalletSettings& settings, const std::string& ticket,
                                      const std::function<absl::Status(const Answer&)>& judge);

}  // namespace symbolon::wallet
