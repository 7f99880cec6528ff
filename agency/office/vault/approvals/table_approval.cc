#include "office/vault/approvals/table_approval.h"

#include <absl/strings/match.h>
#include <absl/strings/str_split.h>

#include <algorithm>
#include <optional>
#include <set>

#include "office/vault/approvals/request_text.h"

namespace symbolon::office {
namespace {

constexpr char kArrow[] = " → ";  // as in ChangedValuesText

// The parts of Intent::content, as TableIntent::Finish and RowStatuses::AddTo write them.
struct TableContent {
  ByteView file, values;
  // By the name of the act that changes their status. The records that return have no name.
  std::map<std::string_view, std::set<RecordId>> records{};

  size_t CountOf(Act act) const {
    const auto found = records.find(ActName(act));
    return found == records.end() ? 0 : found->second.size();
  }
};

// Returns nothing unless the intent is a table's. Forms have no file.
std::optional<TableContent> ContentOf(const Intent& intent) {
  constexpr size_t kSize = std::tuple_size_v<Digest>;
  constexpr char kOfRanges[] = "0123456789- ";
  std::string_view rest = intent.content;
  if (intent.act != Act::kPublish || rest.size() < 2 * kSize || rest.starts_with(View(Digest{})))
    return std::nullopt;
  TableContent content{rest.substr(0, kSize), rest.substr(kSize, kSize)};
  for (rest.remove_prefix(2 * kSize); !rest.empty();) {
    const std::string_view name = rest.substr(0, rest.find_first_of(kOfRanges));
    rest.remove_prefix(name.size());
    if (rest.starts_with(' ')) rest.remove_prefix(1);
    const std::string_view text = rest.substr(0, rest.find_first_not_of(kOfRanges));
    rest.remove_prefix(text.size());
    const std::optional<IdRanges> ranges = IdRanges::Parse(text);
    if (!ranges) return std::nullopt;
    for (const RecordId id : ranges->First(SIZE_MAX)) content.records[name].insert(id);
  }
  return content;
}

uint64_t CountOf(const Intent& intent, Act act) {
  return intent.counts.contains(act) ? intent.counts.at(act) : 0;
}

// Such a line names the record, and then each change. It omits binary values, so nothing covers their change.
bool IsPartOfCorrection(std::string_view wanted, std::string_view approved) {
  const std::vector<std::string> parts = absl::StrSplit(std::string(wanted), "; "),
                                 allowed = absl::StrSplit(std::string(approved), "; ");
  return parts.size() > 1 && parts[0] == allowed[0] &&
         std::all_of(parts.begin() + 1, parts.end(), [&](const std::string& change) {
           return absl::StrContains(change, kArrow) && std::ranges::count(allowed, change) > 0;
         });
}

// The caller compares the lines of new records.
bool ShowsOnlyApprovedValues(const Intent& wanted, const Intent& approved) {
  uint64_t added = 0, corrected = 0;
  for (const std::string& line : wanted.shown) {
    if (line.starts_with(kValuesLine)) {
      ++added;
    } else if (absl::StrContains(line, kArrow) &&
               std::ranges::any_of(approved.shown,
                                   [&](const std::string& one) { return IsPartOfCorrection(line, one); })) {
      ++corrected;
    }
  }
  return added == CountOf(wanted, Act::kPublish) && corrected == CountOf(wanted, Act::kCorrect);
}

}  // namespace

bool IsPartOfTable(const Intent& wanted, const Intent& approved) {
  const std::optional<TableContent> part = ContentOf(wanted), whole = ContentOf(approved);
  if (!part || !whole || part->file != whole->file) return false;
  for (const auto& [name, ids] : part->records) {
    if (!whole->records.contains(name) || !std::ranges::includes(whole->records.at(name), ids)) return false;
  }
  // The rows that have no record yet are only counted.
  const auto rows_of = [](const Intent& intent, const TableContent& content, Act act) {
    return CountOf(intent, act) - std::min<uint64_t>(CountOf(intent, act), content.CountOf(act));
  };
  for (const auto& [act, count] : wanted.counts) {
    if (rows_of(wanted, *part, act) > rows_of(approved, *whole, act)) return false;
  }
  const bool attests = part->values != View(Digest{});
  // To publish a suspended row as valid is no part of publishing it.
  if (attests && rows_of(wanted, *part, Act::kSuspend) != rows_of(approved, *whole, Act::kSuspend))
    return false;
  const std::vector<std::string> lines = BindingOf(approved).shown;
  return std::ranges::includes(approved.records.First(SIZE_MAX), wanted.records.First(SIZE_MAX)) &&
         std::ranges::all_of(BindingOf(wanted).shown,
                             [&](const std::string& line) { return std::ranges::count(lines, line) > 0; }) &&
         (!attests || part->values == whole->values || ShowsOnlyApprovedValues(wanted, approved));
}

}  // namespace symbolon::office
