#pragma once
// What an office or a post says to its agency's wallet front (docs/specification/wallets.md#the-counters-calls). Thread-safe.

#include <absl/status/statusor.h>

#include <cstdint>
#include <string>

#include "client/documents/json.h"
#include "client/profile.h"

namespace symbolon::wallet {

using Json = documents::Json;

inline constexpr uint64_t kSessionLastsMs = 300'000;
inline constexpr char kPreAuthorizedGrant[] = "urn:ietf:params:oauth:grant-type:pre-authorized_code";
// Left as they are in the text of a QR code, which is a third shorter for it.
inline constexpr char kPlainInCodes[] = ":/,";

// What is shown to a wallet, and how its counter goes on.
struct Invitation {
  std::string url;        // the text of the QR code
  std::string tx_code{};  // of an offer: six digits
  std::string ticket{};   // for the counter alone
  uint64_t until_ms = 0;
};

// 128 random bits in base64url.
std::string RandomId();
// Empty unless the member is a text.
std::string TextIn(const Json& object, std::string_view name);

// Unavailable: the front may answer later. A session's end has one of these reasons: `wallet_expired`, `wrong_codes`,
// `wallet_left`, `session_used`.
absl::StatusOr<Json> CallFront(const WalletSettings& settings, const char* call, Json body);

}  // namespace symbolon::wallet
