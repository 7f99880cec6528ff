#pragma once
// Notices as they travel, and the cards by which partners know each other (formats.md section 17). It reads what strangers
// have written, and checks no signature. Pure.

#include <absl/status/statusor.h>

#include <cstdint>
#include <string>
#include <string_view>

#include "base/bytes.h"
#include "base/secret.h"
#include "client/documents/json.h"

namespace symbolon::office {

inline constexpr size_t kMaxNoticeBytes = 64 << 10;
inline constexpr char kNoticeTokenType[] = "symbolon-notice+jwt", kCardTokenType[] = "symbolon-address+jwt";

inline constexpr char kNoticeNew[] = "new", kNoticeCorrected[] = "corrected",
                      kNoticeWithdrawn[] = "withdrawn", kNoticeAnswer[] = "answer";
inline constexpr char kNoticeReceived[] = "received";

// An office that takes notices.
struct NoticeAddress {
  std::string agency{};
  uint32_t office = 0;  // as on the ledger
  Digest key{};         // X25519
  int64_t until_s = 0;

  // "VNM-XNC", or "VNM-XNC.2" for its office 2.
  std::string Name() const;
  // Of the key: 16 hexadecimal digits.
  std::string Fingerprint() const;
};

struct NoticeMessage {
  std::string kind{};
  uint64_t thread = 0;         // the same for all about one record; it looks random
  uint64_t sequence = 0;       // a later one has a higher number
  std::string presentation{};  // personal data, as is the next
  std::string passport{};      // not attested
  std::string answer{};        // kNoticeReceived, or the reason of a refusal
  std::string from{}, to{};    // fingerprints
};

// InvalidArgument has the reason `bad_notice`, or `other_network`.
documents::Json ToPayload(const NoticeAddress& address, const Digest& network);
absl::StatusOr<NoticeAddress> ReadAddress(const documents::Json& payload, const Digest& network);
documents::Json ToPayload(const NoticeMessage& message, const Digest& network);
absl::StatusOr<NoticeMessage> ReadMessage(const documents::Json& payload, const Digest& network);

Digest NoticeKeyOf(const Secret<32>& seed);
// Only the holder of the key can read the token. Nearly all envelopes are equally long.
absl::StatusOr<std::string> SealEnvelope(std::string token, const NoticeAddress& to);
// InvalidArgument with the reason `too_large`, `bad_notice`, `misaddressed` or `altered`.
absl::StatusOr<std::string> OpenEnvelope(std::string_view text, const Secret<32>& seed);

}  // namespace symbolon::office
