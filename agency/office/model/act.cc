#include "office/model/act.h"

#include <absl/strings/numbers.h>
#include <absl/strings/str_split.h>
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "base/utf8.h"

namespace symbolon::office {
namespace {

constexpr auto kActNames = std::to_array<std::string_view>(
    {"publish",  "correct",  "reissue",     "suspend",        "reinstate",      "revoke",
     "erase",    "print",    "export",      "submit",         "withdraw",       "expire",
     "drop",     "back_up",  "restore",     "change_lock",    "begin_log",      "export_log",
     "log_in",   "lock_out", "add_clerk",   "remove_clerk",   "set_passphrase", "set_rule",
     "request",  "approve",  "reject",      "set_letterhead", "lapse",          "hold",
     "release",  "search",   "view",        "restrict",       "unrestrict",     "set_offices",
     "migrate",  "merge",    "set_partner", "receive",        "settle",         "withhold",
     "look_up",  "renumber", "hand_over",   "undo",           "set_retention",  "move_clerk",
     "override", "list"});
static_assert(kActNames.size() == static_cast<size_t>(Act::kList) + 1);

}  // namespace

std::span<const std::string_view> ActNames() {
  return kActNames;
}

std::string_view ActName(Act act) {
  return kActNames[static_cast<size_t>(act)];
}

std::optional<Act> ActNamed(std::string_view name) {
  const auto* const found = std::find(kActNames.begin(), kActNames.end(), name);
  if (found == kActNames.end()) return std::nullopt;
  return static_cast<Act>(found - kActNames.begin());
}

std::string_view KindName(Actor::Kind kind) {
  constexpr std::array<std::string_view, 6> kNames = {"system_user", "connector", "clerk",
                                                      "auditor",     "service",   "nobody"};
  return kNames[static_cast<size_t>(kind)];
}

std::optional<Actor> PersonWithRole(std::string_view role, std::string name, OfficeId office) {
  if (role != "clerk" && role != "supervisor" && role != "auditor") return std::nullopt;
  return Actor{.kind = role == "auditor" ? Actor::Kind::kAuditor : Actor::Kind::kClerk,
               .name = std::move(name),
               .office = office,
               .is_supervisor = role == "supervisor"};
}

absl::Status Why::Check() const {
  if (!ground.empty() && std::find(kGrounds.begin(), kGrounds.end(), ground) == kGrounds.end())
    return absl::InvalidArgumentError(fmt::format("the ground is one of: {}", fmt::join(kGrounds, ", ")));
  if (reason.size() > kMaxReasonBytes)
    return absl::InvalidArgumentError(fmt::format("a reason has at most {} bytes", kMaxReasonBytes));
  return IsUtf8(reason) ? absl::OkStatus() : absl::InvalidArgumentError("the reason is no text in UTF-8");
}

IdRanges IdRanges::Of(std::vector<RecordId> ids) {
  std::sort(ids.begin(), ids.end());
  IdRanges all;
  for (const RecordId id : ids) {
    if (all.ranges_.empty() || id > all.ranges_.back().second + 1) all.ranges_.emplace_back(id, id);
    all.ranges_.back().second = id;
  }
  return all;
}

IdRanges IdRanges::Span(RecordId first, uint64_t count) {
  IdRanges all;
  if (count > 0) all.ranges_.emplace_back(first, first + count - 1);
  return all;
}

std::optional<IdRanges> IdRanges::Parse(std::string_view text) {
  IdRanges all;
  const std::vector<std::string> parts = absl::StrSplit(std::string(text), ' ', absl::SkipEmpty());
  for (const std::string& part : parts) {
    const size_t dash = part.find('-');
    std::pair<uint64_t, uint64_t> range;
    if (!absl::SimpleAtoi(part.substr(0, dash), &range.first) ||
        !absl::SimpleAtoi(dash == std::string::npos ? part : part.substr(dash + 1), &range.second) ||
        range.second < range.first) {
      return std::nullopt;
    }
    all.ranges_.emplace_back(range);
  }
  return all;
}

void IdRanges::Add(const IdRanges& more) {
  if (more.ranges_.empty()) return;
  const bool follows = ranges_.empty() || ranges_.back().second + 1 < more.ranges_.front().first;
  ranges_.insert(ranges_.end(), more.ranges_.begin(), more.ranges_.end());
  if (follows) return;
  std::ranges::sort(ranges_);
  for (const Range& range : std::exchange(ranges_, {})) {
    if (ranges_.empty() || ranges_.back().second + 1 < range.first) ranges_.push_back(range);
    ranges_.back().second = std::max(ranges_.back().second, range.second);
  }
}

std::string IdRanges::Text() const {
  std::string text;
  for (const auto& [first, last] : ranges_) {
    if (!text.empty()) text += ' ';
    text += first == last ? fmt::to_string(first) : fmt::format("{}-{}", first, last);
  }
  return text;
}

uint64_t IdRanges::count() const {
  uint64_t sum = 0;
  for (const auto& [first, last] : ranges_) sum += last - first + 1;
  return sum;
}

bool IdRanges::Has(RecordId id) const {
  const auto range = std::ranges::lower_bound(ranges_, id, {}, &Range::second);
  return range != ranges_.end() && range->first <= id;
}

std::vector<RecordId> IdRanges::First(size_t most) const {
  std::vector<RecordId> ids;
  for (const auto& [first, last] : ranges_) {
    for (RecordId id = first; id <= last && ids.size() < most; ++id) ids.push_back(id);
  }
  return ids;
}

std::vector<IdRanges> IdRanges::Split(size_t most) const {
  std::vector<IdRanges> parts(1);
  for (const Range& range : ranges_) {
    if (parts.back().ranges_.size() == most) parts.emplace_back();
    parts.back().ranges_.push_back(range);
  }
  return parts;
}

}  // namespace symbolon::office
