#include "node/applying/head_message.h"

#include <cstring>

#include "base/encoding.h"
#include "base/status_macros.h"

namespace symbolon::node {
namespace {

enum Kind : uint8_t { kNews = 1, kVote = 2, kComplaint = 3 };

}  // namespace

Bytes EncodeHeadMessage(const HeadMessage& message, const Digest& network) {
  Writer out;
  if (const auto* vote = std::get_if<HeadVote>(&message)) {
    out.U8(kVote).U64(vote->size).U64(vote->signature.node).U64(vote->signature.time_ms);
    return out.Raw(View(vote->signature.signature)).Take();
  }
  const HeadNews& news = std::get<HeadNews>(message);
  out.U8(kNews).U64(news.named_size);
  out.Vec16(news.final_head ? ledger::EncodeSignedHead(network, *news.final_head) : Bytes());
  return out.Take();
}

absl::StatusOr<HeadMessage> DecodeHeadMessage(ByteView bytes, const Digest& network) {
  Reader in(bytes, "message about heads");
  const uint8_t kind = in.U8("kind");
  if (kind == kVote) {
    HeadVote vote;
    vote.size = in.U64("size");
    vote.signature.node = in.U64("node");
    vote.signature.time_ms = in.U64("time");
    const ByteView signature = in.Raw(vote.signature.signature.size(), "signature");
    if (in.ok()) std::memcpy(vote.signature.signature.data(), signature.data(), signature.size());
    RETURN_IF_ERROR(in.ExpectEnd());
    return vote;
  }
  if (kind != kNews) in.Fail("kind", "is not known");
  HeadNews news;
  news.named_size = in.U64("named size");
  const ByteView head = in.Vec16("final head");
  RETURN_IF_ERROR(in.ExpectEnd());
  if (!head.empty()) {
    ASSIGN_OR_RETURN(news.final_head, ledger::DecodeSignedHead(head, network));
  }
  return news;
}

Bytes EncodeComplaint(uint64_t leader) {
  return Writer().U8(kComplaint).U64(leader).Take();
}

std::optional<uint64_t> DecodeComplaint(ByteView bytes) {
  Reader in(bytes, "complaint");
  if (in.U8("kind") != kComplaint) return std::nullopt;
  const uint64_t leader = in.U64("leader");
  return in.ExpectEnd().ok() ? std::optional(leader) : std::nullopt;
}

}  // namespace symbolon::node
