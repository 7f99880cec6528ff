#include "office/model/approval.h"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

namespace symbolon::office {

std::string Intent::CountsText() const {
  std::string text;
  for (const auto& [counted, count] : counts) {
    if (count > 0) text += fmt::format("{}{} {}", text.empty() ? "" : ", ", ActName(counted), count);
  }
  return text;
}

Intent Intent::Of(Act act, std::vector<RecordId> ids) {
  IdRanges records = IdRanges::Of(std::move(ids));
  const uint64_t count = records.count();
  return {act, {{act, count}}, std::move(records)};
}

bool IsStaffChange(Act act) {
  return act == Act::kAddClerk || act == Act::kMoveClerk || act == Act::kSetPassphrase;
}

}  // namespace symbolon::office
