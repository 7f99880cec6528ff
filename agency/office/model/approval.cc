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

bool Intent::HasLine(std::string_view prefix) const {
  return std::ranges::any_of(shown, [&](const std::string& line) { return line.starts_with(prefix); });
}

// `records` and `content` already fix the people and values that the lines of a table or an undo describe.
Intent Intent::Binding(const std::vector<std::string_view>& ignored) const {
  Intent bound = *this;
  if (act == Act::kUndo) {
    // The first line names the publication, and the others begin with what happens to a record.
    constexpr size_t kLinesOfEveryRelease = 100;
    bound.shown.resize(std::min(shown.size(), kLinesOfEveryRelease));
    for (size_t i = 1; i < bound.shown.size(); ++i) bound.shown[i] = shown[i].substr(0, shown[i].find(':'));
  }
  std::erase_if(bound.shown, [&](const std::string& line) {
    const auto begins = [&](std::string_view prefix) { return line.starts_with(prefix); };
    const bool has_values = begins(kValuesLine) || begins(kKeepYearsLine) || begins(kOverrideLine);
    return (act == Act::kPublish && !has_values) || std::ranges::any_of(ignored, begins);
  });
  return bound;
}

Intent Intent::Of(Act act, std::vector<RecordId> ids) {
  IdRanges records = IdRanges::Of(std::move(ids));
  const uint64_t count = records.count();
  return {act, {{act, count}}, std::move(records)};
}

}  // namespace symbolon::office
