#include "tables/travellers/edifact.h"

#include <absl/strings/ascii.h>
#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include "base/status_macros.h"
#include "tables/travellers/traveller.h"

namespace symbolon::office {
namespace {

constexpr size_t kMaxPreambleBytes = 4096;
constexpr size_t kTagBytes = 3, kAdviceBytes = 9;
constexpr std::string_view kBetweenSegments = " \t\r\n";

bool IsServiceCharacter(char c) {
  return !absl::ascii_isalnum(c) && absl::ascii_isascii(c) && c != ' ';
}

// "UNA" and "UNB" alone are names, too, and may stand in a table. A long code has any few letters by chance.
bool BeginsInterchange(std::string_view text) {
  constexpr size_t kInterchangeStartBytes = 32;
  if (text.size() < kAdviceBytes || !IsServiceCharacter(text[kTagBytes])) return false;
  const auto has = [&](std::string_view part) {
    return text.substr(0, kInterchangeStartBytes).find(part) != std::string_view::npos;
  };
  if (text.starts_with("UNB")) return text.substr(4, 3) == "UNO" || text.substr(4, 3) == "IAT";
  if (text.starts_with("UNH+")) return has("+PAXLST:") || has("+PNRGOV:");
  return text.starts_with("UNA") && IsServiceCharacter(text[4]) && IsServiceCharacter(text[5]) &&
         (has(std::string("UNB") + text[4]) || has(std::string("UNH") + text[4]));
}

size_t FindInterchange(std::string_view text, size_t from) {
  size_t at = text.find("UN", from);
  while (at != std::string_view::npos && !BeginsInterchange(text.substr(at))) at = text.find("UN", at + 1);
  return at;
}

bool IsSegmentTag(const std::string& text) {
  return text.size() == kTagBytes && std::ranges::all_of(text, absl::ascii_isupper);
}

// These are the codes of data element 0001 in ISO 9735. UNOA and UNOB have only ASCII, and UNOW and UNOY are Unicode.
// The escape sequences of UNOX, which is ISO 2022, are not interpreted.
std::string_view EncodingOfSyntax(std::string_view identifier) {
  static const std::map<std::string_view, std::string_view> encodings = {
      {"UNOC", "iso-8859-1"}, {"UNOD", "iso-8859-2"}, {"UNOE", "iso-8859-5"}, {"UNOF", "iso-8859-7"},
      {"UNOG", "iso-8859-3"}, {"UNOH", "iso-8859-4"}, {"UNOI", "iso-8859-6"}, {"UNOJ", "iso-8859-8"},
      {"UNOK", "iso-8859-9"}, {"UNOL", "iso-8859-15"}};
  const auto found = encodings.find(identifier);
  return found == encodings.end() ? "utf-8" : found->second;
}

}  // namespace

std::vector<EncodedPart> SplitByEncoding(std::string_view bytes) {
  constexpr size_t kIdentifierBytes = 4;
  std::vector<EncodedPart> parts = {{bytes, "utf-8"}};
  size_t begin = 0;
  for (size_t at = FindInterchange(bytes, 0); at != std::string_view::npos;
       at = FindInterchange(bytes, at + 1)) {
    if (bytes.substr(at, kTagBytes) != "UNB") continue;
    const std::string_view encoding = EncodingOfSyntax(bytes.substr(at + kTagBytes + 1, kIdentifierBytes));
    if (encoding == parts.back().encoding) continue;
    parts.back().bytes = bytes.substr(begin, at - begin);
    parts.push_back({bytes.substr(at), std::string(encoding)});
    begin = at;
  }
  return parts;
}

std::string_view Segment::Value(size_t element, size_t component) const {
  if (element >= elements.size() || component >= elements[element].size()) return {};
  const std::string_view value = elements[element][component];
  const size_t first = value.find_first_not_of(' ');
  return first == std::string_view::npos ? "" : value.substr(first, value.find_last_not_of(' ') + 1 - first);
}

bool IsEdifact(std::string_view text) {
  return FindInterchange(text.substr(0, kMaxPreambleBytes), 0) != std::string_view::npos;
}

void EdifactReader::SkipTo(size_t position) {
  for (; at_ < std::min(position, text_.size()); ++at_) line_ += text_[at_] == '\n';
}

absl::Status EdifactReader::BeginInterchange() {
  const std::string_view start = text_.substr(at_);
  last_tag_ =
      start.substr(0, kAdviceBytes + 2 * kTagBytes).find("UNH") != std::string_view::npos ? "UNT" : "UNZ";
  separators_ = {};
  // The defaults of syntax level B are the information separators of ISO 646.
  if (start[kTagBytes] == '\x1D') separators_ = {'\x1F', '\x1D', ' ', '\x1C'};
  if (!start.starts_with("UNA")) return absl::OkStatus();
  // Editors and mail programs drop the space that stands for "no repetition separator".
  const bool is_short =
      start[7] == '\'' && start[8] != '\'' && (start[8] == 'U' || absl::ascii_isspace(start[8]));
  const size_t size = is_short ? kAdviceBytes - 1 : kAdviceBytes;
  separators_ = {start[3], start[4], start[6], start[size - 1]};
  const auto [component, element, release, terminator] = separators_;
  if (std::set{component, element, release, terminator}.size() < 4 || !IsServiceCharacter(terminator)) {
    return ListRefused(kListDamaged,
                       fmt::format("line {}: UNA does not name four different separators", line_));
  }
  SkipTo(at_ + size);
  return absl::OkStatus();
}

absl::Status EdifactReader::ReadSegment(Segment& segment) {
  segment = {.line = line_, .tag = "", .elements = {{""}}};
  const size_t start = at_;
  bool released = false, ended = false;
  while (!ended && at_ < text_.size() && at_ - start < kMaxSegmentBytes) {
    const char c = text_[at_];
    SkipTo(at_ + 1);
    if (c != separators_.terminator && (c == '\r' || c == '\n')) continue;
    if (std::exchange(released, false)) {
      segment.elements.back().back() += c;
      continue;
    }
    if (c == separators_.terminator) {
      ended = true;
    } else if (c == separators_.element) {
      segment.elements.push_back({""});
    } else if (c == separators_.component) {
      segment.elements.back().emplace_back();
    } else if (c == separators_.release && c != ' ') {
      released = true;
    } else {
      segment.elements.back().back() += c;
    }
  }
  segment.tag = segment.Value(0);
  segment.elements.erase(segment.elements.begin());
  if (!ended && at_ < text_.size()) {
    return ListRefused(kListDamaged, fmt::format("line {}: a segment does not end within {} bytes",
                                                 segment.line, kMaxSegmentBytes));
  }
  // Nothing can be lost if only the very last terminator is.
  if (!ended && (segment.tag != last_tag_ || segment.Value(1).empty())) {
    return ListRefused(kListCutOff, fmt::format("the list is cut off in line {}: it does not end with {}. "
                                                "Ask the carrier to send it again",
                                                line_, last_tag_));
  }
  if (IsSegmentTag(segment.tag)) return absl::OkStatus();
  return ListRefused(kListDamaged,
                     fmt::format("line {}: a segment has no tag. Perhaps a name before it has a separator "
                                 "without the release character, as O'NEILL for O?'NEILL",
                                 segment.line));
}

absl::StatusOr<bool> EdifactReader::Next(Segment& segment) {
  if (last_tag_.empty()) {
    const size_t start = FindInterchange(text_, at_);
    if (start == std::string_view::npos) {
      // The first bytes of a further interchange are not just trailing text.
      const size_t rest = text_.find_first_not_of(kBetweenSegments, at_);
      if (rest == std::string_view::npos ||
          (!text_.substr(rest).starts_with("UN") && text_.substr(rest) != "U"))
        return false;
      return ListRefused(kListCutOff,
                         "the list is cut off in its last part. Ask the carrier to send it again");
    }
    SkipTo(start);
    RETURN_IF_ERROR(BeginInterchange());
  }
  SkipTo(text_.find_first_not_of(kBetweenSegments, at_));
  RETURN_IF_ERROR(ReadSegment(segment));
  if (segment.tag == last_tag_) last_tag_.clear();
  return true;
}

}  // namespace symbolon::office
