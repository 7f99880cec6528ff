#pragma once
// A tag transaction: an issuer gives attestations of its own new look-up tags, beside those that they have (docs/specification/formats.md
// section 6.1). It does so when its keys for look-ups change. The tags are the entry's body.

#include <absl/status/statusor.h>

#include <cstdint>
#include <optional>
#include <string>

#include "base/bytes.h"
#include "base/ed25519.h"
#include "ledger/entries/batch.h"
#include "ledger/state/verdict.h"

namespace symbolon::ledger {

struct TagTransaction {
  Digest network{};
  std::string issuer;
  uint32_t key_id = 0;
  uint64_t sequence = 0;                  // shared with the batches of this key
  uint64_t first_attestation_number = 0;  // usually those of a whole batch
  uint32_t count = 0;                     // 1..kMaxBatchCount
  Digest tag_root{};
  bool operator==(const TagTransaction&) const = default;
};

// As received: the signed bytes are kept and verified, never encoded again.
struct SignedTagTransaction {
  TagTransaction transaction;
  Bytes signed_bytes;
  Signature signature{};
};

Bytes EncodeTagTransaction(const TagTransaction& transaction);
Bytes SignTagTransaction(const TagTransaction& transaction, const SigningKey& key);
// InvalidArgument unless the payload is exactly one signed tag transaction within the limits. Does not verify.
absl::StatusOr<SignedTagTransaction> DecodeSignedTagTransaction(ByteView payload);

// Decodes the body and recomputes its root: accepted, malformed_body or tag_root_mismatch. On success the tags are put
// into `tags`.
Verdict CheckTagBody(const TagTransaction& transaction, ByteView bytes, std::optional<TagLists>& tags);

}  // namespace symbolon::ledger
