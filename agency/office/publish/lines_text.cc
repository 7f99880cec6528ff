#include "office/publish/lines_text.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

namespace symbolon::office {
namespace {

std::string FirstLineNumbers(std::span<const uint64_t> lines) {
  const size_t shown = std::min<size_t>(lines.size(), 20);
  return fmt::format("{}{}", fmt::join(lines.first(shown), ", "), shown < lines.size() ? ", ..." : "");
}

}  // namespace

std::string LinesText(std::span<const uint64_t> lines) {
  return "lines " + FirstLineNumbers(lines);
}

ReasonSum SumOfLines(std::string reason, std::string sentence, std::span<const uint64_t> lines) {
  return {"", std::move(reason), std::move(sentence), lines.size(), FirstLineNumbers(lines)};
}

}  // namespace symbolon::office
