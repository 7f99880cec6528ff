#include "node/upkeep/peer_memory.h"

#include <fmt/format.h>

#include <sstream>
#include <utility>

#include "base/sha256.h"
#include "base/status_macros.h"
#include "base/text_encoding.h"

namespace symbolon::node {

// A damaged file counts as none, because a wrong digit could shut a healthy peer out.
absl::Status PeerMemory::Load() {
  constexpr size_t kMaxFileBytes = 1 << 20;
  const absl::StatusOr<Bytes> read = disk_->Read(file_, kMaxFileBytes);
  if (!read.ok()) return absl::IsNotFound(read.status()) ? absl::OkStatus() : read.status();
  const Bytes& text = *read;
  const std::string rest = text.substr(text.find('\n') + 1);
  if (!text.starts_with(ToHex(Sha256(rest)))) return absl::OkStatus();
  saved_ = rest;
  std::istringstream lines(rest);
  uint64_t node = 0;
  for (Known one; lines >> node >> one.incarnation >> one.mark_writes >> one.is_rolled_back;)
    known_[node] = one;
  return absl::OkStatus();
}

bool PeerMemory::Hear(uint64_t node, const api::NodeReport& report) {
  if (report.incarnation == 0) return false;
  Known& known = known_[node];
  if (known.is_rolled_back) return false;
  // An image with the machine's memory goes on in the same incarnation.
  const uint64_t reached = report.incarnation == known.incarnation ? report.mark_writes : report.incarnation;
  known = {report.incarnation, report.mark_writes, reached < known.mark_writes};
  return known.is_rolled_back;
}

std::set<uint64_t> PeerMemory::rolled_back() const {
  std::set<uint64_t> nodes;
  for (const auto& [node, known] : known_) {
    if (known.is_rolled_back) nodes.insert(node);
  }
  return nodes;
}

absl::Status PeerMemory::Save() {
  std::string text;
  for (const auto& [node, known] : known_)
    text += fmt::format("{} {} {} {:d}\n", node, known.incarnation, known.mark_writes, known.is_rolled_back);
  if (text == saved_) return absl::OkStatus();
  RETURN_IF_ERROR(data_->Write(file_, ToHex(Sha256(text)) + "\n" + text));
  saved_ = std::move(text);
  return absl::OkStatus();
}

}  // namespace symbolon::node
