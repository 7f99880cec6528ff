#pragma once
// A post asks a wallet, by OpenID4VP 1.0 (docs/specification/wallets.md#checking). The front only relays: the nonce and the
// query stay in the post's ticket. Thread-safe.

#include <absl/status/statusor.h>

#include <functional>
#include <string>

#include "client/documents/check_document.h"
#include "client/wallet/front_link.h"
#include "client/wallet/query.h"

namespace symbolon::wallet {

// `asker` is the name that the wallet shows to its holder.
absl::StatusOr<Invitation> AskWallet(const WalletSettings& settings, const Query& query,
                                     const std::string& asker);

struct Answer {
  Query query;
  documents::KeyBinding binding;
  absl::StatusOr<std::string> presentation;  // or why it cannot be read
};

// Returns false if the wallet has not answered yet. Otherwise `judge` has got the answer, and the front forgets it unless
// that has failed. Errors are those of CallFront, and `wallet_declined`.
absl::StatusOr<bool> CollectAnswer(const WalletSettings& settings, const std::string& ticket,
                                   const std::function<absl::Status(const Answer&)>& judge);

}  // namespace symbolon::wallet
