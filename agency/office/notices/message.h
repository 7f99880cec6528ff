#pragma once
// Encodes and parses notices (reports of a death, birth or marriage to a partner office) and cards (the signed
// addresses that partners exchange). See formats.md section 17. The input may be untrusted. These functions do no I/O,
// and check no signature.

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

// The address of an office that receives notices.
struct NoticeAddress {
  std::string agency{};
  uint32_t office = 0;  // the office's number on the ledger
  Digest key{};         // X25519
  int64_t until_s = 0;  // when the address expires

  // Returns the agency, such as "VNM-XNC", or "VNM-XNC.2" for its office 2.
  std::string Name() const;
  // Returns 16 hexadecimal digits that identify the key.
  std::string Fingerprint() const;
};

struct NoticeMessage {
  std::string kind{};
  uint64_t thread = 0;         // a random-looking number shared by all messages about one record
  uint64_t sequence = 0;       // a later message has a higher number
  std::string presentation{};  // the record's disclosed attributes with their proofs; personal data
  std::string passport{};      // a passport number as an unattested hint; personal data
  std::string answer{};        // kNoticeReceived, or the reason of a refusal
  std::string from{}, to{};    // the fingerprints of the sender's and the recipient's keys
};

// These convert to and from a token's payload. Reading fails with InvalidArgument (`bad_notice` or `other_network`).
documents::Json ToPayload(const NoticeAddress& address, const Digest& network);
absl::StatusOr<NoticeAddress> ReadAddress(const documents::Json& payload, const Digest& network);
documents::Json ToPayload(const NoticeMessage& message, const Digest& network);
absl::StatusOr<NoticeMessage> ReadMessage(const documents::Json& payload, const Digest& network);

// Derives from `seed` the public key with which partners encrypt notices (NoticeAddress::key).
Digest NoticeKeyOf(const Secret<32>& seed);
// Encrypts the token for the holder of the address's key. Padding makes nearly all envelopes equally long.
absl::StatusOr<std::string> SealEnvelope(std::string token, const NoticeAddress& to);
// Returns the decrypted token, or InvalidArgument (`too_large`, `bad_notice`, `misaddressed` or `altered`).
absl::StatusOr<std::string> OpenEnvelope(std::string_view text, const Secret<32>& seed);

}  // namespace symbolon::office
