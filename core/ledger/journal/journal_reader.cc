#include "ledger/journal/journal_reader.h"

#include <fmt/format.h>

#include "base/status_macros.h"
#include "base/text_encoding.h"
#include "ledger/merkle/hash.h"

namespace symbolon::ledger {
namespace {

absl::Status WasChanged(uint64_t number) {
  return absl::DataLossError(fmt::format("line {} of the journal was changed", number));
}

absl::Status AreMissing(uint64_t first, uint64_t last) {
  return absl::DataLossError(first == last
                                 ? fmt::format("line {} of the journal is missing", first)
                                 : fmt::format("lines {} to {} of the journal are missing", first, last));
}

}  // namespace

absl::Status JournalReader::Read(ByteView lines, const std::function<void(const JournalLine&)>& on_line) {
  while (!lines.empty()) {
    const size_t end = lines.find('\n');
    const uint64_t next = place_.tree.size() + 1;
    const absl::StatusOr<Bytes> bytes = FromBase64(lines.substr(0, end));
    if (end == ByteView::npos || !bytes.ok()) return WasChanged(next);
    lines.remove_prefix(end + 1);
    if (const auto day = DecodeJournalPlace(*bytes); day.ok()) {
      RETURN_IF_ERROR(BeginDay(*day));
      continue;
    }
    const absl::StatusOr<JournalLine> line = DecodeJournalLine(*bytes);
    if (!begun_)
      return absl::DataLossError("the first line of the journal's first day was changed or is missing");
    if (!line.ok()) return WasChanged(next);
    RETURN_IF_ERROR(Add(*line, LeafHash(*bytes)));
    if (on_line) on_line(*line);
  }
  return absl::OkStatus();
}

absl::Status JournalReader::BeginDay(const JournalPlace& day) {
  if (!begun_) {
    begun_ = true;
    place_ = day;
    first_number_ = day.tree.size() + 1;
    if (!heads_.empty() && heads_.begin()->first < day.tree.size()) {
      return absl::FailedPreconditionError(fmt::format(
          "the journal begins with line {} here, so it cannot be compared with a head of {} lines",
          first_number_, heads_.begin()->first));
    }
    CheckHeads();
    return absl::OkStatus();
  }
  const uint64_t number = day.tree.size() + 1;
  RETURN_IF_ERROR(CheckOrder(number));
  if (doubtful_) return CheckBefore(day.last, number);
  if (day == place_) return absl::OkStatus();
  if (day.last != place_.last && day.tree != place_.tree) return WasChanged(number - 1);
  return absl::DataLossError(
      fmt::format("the first line of the day that begins with line {} of the journal was changed", number));
}

absl::Status JournalReader::Add(const JournalLine& line, const Digest& hash) {
  RETURN_IF_ERROR(CheckOrder(line.number));
  RETURN_IF_ERROR(CheckBefore(line.before, line.number));
  place_.last = hash;
  place_.tree.Append(hash);
  CheckHeads();
  return absl::OkStatus();
}

absl::Status JournalReader::CheckOrder(uint64_t number) const {
  const uint64_t next = place_.tree.size() + 1;
  if (number > next) return AreMissing(next, number - 1);
  if (number == next) return absl::OkStatus();
  return absl::DataLossError(fmt::format("line {} of the journal stands behind line {}", number, next - 1));
}

// `before`: what line `number` says of the one before it.
absl::Status JournalReader::CheckBefore(const Digest& before, uint64_t number) {
  const bool follows = before == place_.last;
  if (doubtful_) return WasChanged(follows ? *doubtful_ - 1 : *doubtful_);
  if (!follows) doubtful_ = number;
  return absl::OkStatus();
}

// A wrong root tells less than the lines behind it may tell, so it waits for the end.
void JournalReader::CheckHeads() {
  const uint64_t size = place_.tree.size();
  const uint64_t first = proven_ + 1;
  for (auto head = heads_.begin(); head != heads_.end() && head->first == size; head = heads_.erase(head)) {
    if (head->second.root == place_.tree.Root()) {
      proven_ = size;
    } else if (contradiction_.ok()) {
      contradiction_ = absl::DataLossError(fmt::format(
          "one of the lines {} to {} of the journal was changed since the node signed them", first, size));
    }
  }
}

absl::Status JournalReader::End() const {
  if (doubtful_) {
    return absl::DataLossError(
        fmt::format("line {} or {} of the journal was changed", *doubtful_ - 1, *doubtful_));
  }
  RETURN_IF_ERROR(contradiction_);
  const uint64_t size = place_.tree.size();
  if (signed_ && size > *signed_) {
    return absl::DataLossError(fmt::format(
        "the node has signed only {} lines, and line {} stands behind them", *signed_, *signed_ + 1));
  }
  if (heads_.empty() || heads_.rbegin()->first <= size) return absl::OkStatus();
  return AreMissing(size + 1, heads_.rbegin()->first);
}

}  // namespace symbolon::ledger
