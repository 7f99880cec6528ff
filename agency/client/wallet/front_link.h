#pragma once
// The client of the wallet front, an agency's public server for wallets. It is used by offices, which issue
// credentials, and by posts, which check them (docs/specification/wallets.md#the-counters-calls). Thread-safe.

#include <absl/status/statusor.h>

#include <cstdint>
#include <string>

#include "client/documents/json.h"
#include "client/profile/profile.h"

namespace symbolon::wallet {

using Json = documents::Json;

inline constexpr uint64_t kSessionLastsMs = 300'000;
inline constexpr char kPreAuthorizedGrant[] = "urn:ietf:params:oauth:grant-type:pre-authorized_code";
// These characters are not percent-encoded in a QR code, which makes its text a third shorter.
inline constexpr char kPlainInCodes[] = ":/,";

// What is shown to a wallet, and the ticket with which the office or post continues the session.
struct Invitation {
  std::string url;        // the text of the QR code
  std::string tx_code{};  // the six-digit transaction code of an offer
  std::string ticket{};   // stays with the office or post
  uint64_t until_ms = 0;
};

// Why a session that is still open makes no progress (docs/specification/wallets.md#problems). The wallet may yet
// succeed. Both texts are empty if no problem is known, and neither quotes what a wallet has sent.
struct Problem {
  std::string reason{};  // `wrong_code`, `wallet_refused` or `wallet_silent`
  std::string text{};    // an English sentence for the clerk
};

// Returns 128 random bits in base64url.
std::string RandomId();
// Returns the member `name`, or an empty string unless that is a string.
std::string TextIn(const Json& object, std::string_view name);

// Sends one request to the front. Unavailable means that a retry may succeed. If the session is over, the error has the
// reason `wallet_expired`, `wrong_codes`, `wallet_left` or `session_used`.
absl::StatusOr<Json> CallFront(const WalletSettings& settings, const char* call, Json body);
// Returns the problem in the front's answer to "poll".
Problem ProblemIn(const Json& news);

}  // namespace symbolon::wallet
