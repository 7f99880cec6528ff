#include "consensus/protocol/message_check.h"

#include <fmt/format.h>

#include <algorithm>
#include <type_traits>

namespace symbolon::consensus {
namespace {

// No network lives long enough to reach this, and adding to it does not overflow. The driver, which knows the
// time, has a tighter limit.
constexpr uint64_t kLargest = uint64_t{1} << 62;

absl::Status Refuse(const Message& message, const std::string& why) {
  return absl::InvalidArgumentError(fmt::format("refused a message ({}): {}", why, Describe(message)));
}

bool Sane(Index index) {
  return index.value() <= kLargest;
}

// A position is (0, 0), or both parts are set and the term is no later than `latest`.
bool Sane(LogPosition p, Term latest) {
  return Sane(p.index) && p.term <= latest && (p.index == Index(0)) == (p.term == Term(0));
}

const char* WhyBad(const Message& message, const AppendRequest& request) {
  if (!Sane(request.prev, message.term) || !Sane(request.commit) || !Sane(request.match))
    return "impossible position";
  LogPosition last = request.prev;
  for (const Entry& entry : request.entries) {
    if (entry.index != Next(last.index)) return "entries do not follow each other";
    if (entry.term == Term(0) || entry.term < last.term || entry.term > message.term)
      return "entry terms out of order";
    if (entry.data == nullptr) return "entry without data";
    if (entry.kind > EntryKind::kConfiguration) return "entry kind not known";
    last = entry.position();
  }
  return nullptr;
}

const char* WhyBad(const Message& message, const PreVoteRequest& m) {
  return Sane(m.last, message.term) ? nullptr : "impossible position";
}
const char* WhyBad(const Message& message, const VoteRequest& m) {
  return Sane(m.last, message.term) ? nullptr : "impossible position";
}
const char* WhyBad(const Message&, const AppendReply& m) {
  return Sane(m.last) && Sane(m.prev) && Sane(m.hint.index) ? nullptr : "impossible position";
}
const char* WhyBad(const Message&, const Heartbeat& m) {
  return Sane(m.commit) && Sane(m.match) ? nullptr : "impossible position";
}
const char* WhyBad(const Message&, const ReadReply& m) {
  return Sane(m.index) ? nullptr : "impossible position";
}
const char* WhyBad(const Message&, const Removed& m) {
  return m.position.index != Index(0) && Sane(m.position, m.position.term) ? nullptr : "impossible position";
}
template <typename Body>
bool Acts(const Body&) {
  return std::is_same_v<Body, PreVoteRequest> || std::is_same_v<Body, VoteRequest> ||
         std::is_same_v<Body, AppendRequest> || std::is_same_v<Body, Heartbeat> ||
         std::is_same_v<Body, TimeoutNow> || std::is_same_v<Body, SignRequest>;
}

template <typename Body>
const char* WhyBad(const Message&, const Body&) {
  return nullptr;
}

}  // namespace

absl::Status CheckMessage(const Message& message) {
  if (message.from == NodeId(0) || message.from == message.to) return Refuse(message, "impossible sender");
  // A leader or candidate has a term. A new node that only answers may have none yet.
  const bool acts = std::visit([](const auto& body) { return Acts(body); }, message.body);
  if (message.term.value() > kLargest || (acts && message.term == Term(0))) {
    return Refuse(message, "impossible term");
  }
  const char* why = std::visit([&](const auto& body) { return WhyBad(message, body); }, message.body);
  return why == nullptr ? absl::OkStatus() : Refuse(message, why);
}

}  // namespace symbolon::consensus
