#pragma once
// What nodes tell each other about signed heads (docs/specification/formats.md section 9) and about their leader, inside consensus::ApplicationMessage.

#include <absl/status/statusor.h>

#include <cstdint>
#include <optional>
#include <variant>

#include "base/bytes.h"
#include "ledger/proofs/head.h"

namespace symbolon::node {

// The leader's word to all members. A voter that is ahead of the leader answers with one that names no size.
struct HeadNews {
  uint64_t named_size = 0;                       // voters are asked to sign the head of this size; 0: none
  std::optional<ledger::SignedHead> final_head;  // the newest one that the sender has
  uint64_t named_term = 0;  // of the last entry of that size; it travels as the term of the message
};

// A voter's signature over its own head of the size that was named.
struct HeadVote {
  uint64_t size = 0;
  ledger::HeadSignature signature;
};

using HeadMessage = std::variant<HeadNews, HeadVote>;

Bytes EncodeHeadMessage(const HeadMessage& message, const Digest& network);
// InvalidArgument unless the bytes are exactly one message of that network.
absl::StatusOr<HeadMessage> DecodeHeadMessage(ByteView bytes, const Digest& network);

// "This leader does not serve my clients" (node/complaints.h).
Bytes EncodeComplaint(uint64_t leader);
// The leader; nullopt unless the bytes are exactly one complaint.
std::optional<uint64_t> DecodeComplaint(ByteView bytes);

}  // namespace symbolon::node
