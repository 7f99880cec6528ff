#include "office/publish/concurrent_changes.h"

#include <algorithm>
#include <iterator>

#include "base/status_macros.h"
#include "office/vault/log/log_line_facts.h"
#include "office/vault/log/office_log.h"

namespace symbolon::office {

// The log has every change.
absl::Status ConcurrentChanges::LetOthersWork(const std::function<absl::Status()>& work) {
  constexpr uint64_t kLinesAtOnce = 1000;
  if (!watches_) return registrar_.WithoutKey(work);
  ASSIGN_OR_RETURN(const LogHead before, vault_.log().Head());
  RETURN_IF_ERROR(registrar_.WithoutKey(work));
  ASSIGN_OR_RETURN(const LogHead after, vault_.log().Head());
  for (uint64_t next = before.lines + 1; next <= after.lines; next += kLinesAtOnce) {
    ASSIGN_OR_RETURN(const std::vector<LogLine> lines,
                     vault_.log().Read(next, std::min(after.lines, next + kLinesAtOnce - 1)));
    for (const LogLine& line : lines) {
      const Act act = ActNamed(line.act).value_or(Act::kSubmit);
      if (act > Act::kErase && act != Act::kSubmit && act != Act::kHold) continue;
      IdRanges ids = RangesIn(line.records);
      ids.Add(RangesIn(line.successors));
      for (auto [first, last] : ids.ranges()) {
        for (auto at = changed_.upper_bound(last); at != changed_.begin() && std::prev(at)->second >= first;
             at = changed_.erase(std::prev(at))) {
          first = std::min(first, std::prev(at)->first);
          last = std::max(last, std::prev(at)->second);
        }
        changed_[first] = last;
      }
    }
  }
  return absl::OkStatus();
}

bool ConcurrentChanges::HasChanged(RecordId id) const {
  const auto after = changed_.upper_bound(id);
  return after != changed_.begin() && std::prev(after)->second >= id;
}

}  // namespace symbolon::office
