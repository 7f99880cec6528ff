#include "front/proofs.h"

#include <absl/strings/numbers.h>
#include <absl/strings/str_split.h>
#include <fmt/format.h>
#include <sodium.h>

#include <vector>

#include "base/status_macros.h"
#include "base/text_encoding.h"
#include "client/documents/holder_key.h"
#include "client/documents/jwt.h"
#include "client/files.h"
#include "client/wallet/front_link.h"
#include "front/refusal.h"
#include "front/sessions.h"

namespace symbolon::front {

std::string Proofs::NonceOf(uint64_t until_ms, const std::string& random) const {
  const std::string text = fmt::format("{}.{}", until_ms, random);
  Digest tag{};
  crypto_auth(tag.data(), Data(text), text.size(), key_.data());
  return text + '.' + ToBase64Url(View(tag));
}

std::string Proofs::NewNonce() const {
  return NonceOf(NowMs() + wallet::kSessionLastsMs, wallet::RandomId());
}

absl::Status Proofs::Use(const std::string& nonce) {
  const std::vector<std::string> parts = absl::StrSplit(nonce, '.');
  uint64_t until_ms = 0;
  const std::string genuine =
      parts.size() == 3 && absl::SimpleAtoi(parts[0], &until_ms) ? NonceOf(until_ms, parts[1]) : "";
  const uint64_t now_ms = NowMs();
  if (until_ms <= now_ms || genuine.size() != nonce.size() ||
      sodium_memcmp(genuine.data(), nonce.data(), nonce.size()) != 0)
    return Refused("invalid_nonce", "the nonce is not this front's, or has expired");
  const absl::MutexLock lock(&mutex_);
  // Their text begins with their time, so the oldest come first.
  while (!used_.empty() && used_.begin()->second <= now_ms) used_.erase(used_.begin());
  if (used_.size() >= 2 * kMostSessions) return TooMany("too many wallets have come: try again");
  return used_.emplace(nonce, until_ms).second ? absl::OkStatus()
                                               : Refused("invalid_nonce", "the nonce was used before");
}

absl::StatusOr<std::string> Proofs::KeyIn(const std::string& proof, const std::string& issuer) {
  constexpr int64_t kPhonesDifferS = 600;
  const absl::StatusOr<documents::Jwt> jwt = documents::ParseJwt(proof, "openid4vci-proof+jwt");
  const absl::StatusOr<documents::P256Key> key =
      jwt.ok() ? documents::HolderKeyIn(jwt->header) : jwt.status();
  if (!key.ok()) return Refused("invalid_proof", std::string(key.status().message()));
  if (!key->Verify(jwt->signed_part, jwt->signature))
    return Refused("invalid_proof", "its key has not signed it");
  if (wallet::TextIn(jwt->payload, "aud") != issuer)
    return Refused("invalid_proof", "it is for another issuer (aud)");
  const auto now_s = static_cast<int64_t>(NowMs() / 1000);
  const int64_t signed_s = documents::FindInteger(jwt->payload, "iat").value_or(0);
  if (signed_s < now_s - kPhonesDifferS || signed_s > now_s + kPhonesDifferS)
    return Refused("invalid_proof", "it was not signed just now (iat): is the phone's clock right?");
  RETURN_IF_ERROR(Use(wallet::TextIn(jwt->payload, "nonce")));
  if (documents::FindString(jwt->header, "kid") != nullptr) return wallet::TextIn(jwt->header, "kid");
  ASSIGN_OR_RETURN(const documents::Json jwk, documents::JwkOf(*key));
  return jwk.dump();
}

}  // namespace symbolon::front
