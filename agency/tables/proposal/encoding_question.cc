#include "tables/proposal/encoding_question.h"

#include <absl/status/status.h>
#include <absl/status/statusor.h>
#include <absl/strings/ascii.h>
#include <absl/strings/str_join.h>
#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <bitset>
#include <cstddef>
#include <cstdint>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "base/bytes.h"
#include "base/error_reason.h"
#include "base/status_macros.h"
#include "identity/canonical/reject.h"
#include "identity/canonical/unicode.h"
#include "tables/proposal/question.h"
#include "tables/table/encoding_check.h"
#include "tables/table/table.h"
#include "tables/table/table_row.h"
#include "tables/text/text_decoder.h"

namespace symbolon::office {
namespace {

constexpr size_t kScannedBytes = size_t{256} * 1024;
constexpr size_t kLongestCellShown = 60, kFewestCellsShown = 3;

constexpr std::array kOfferedCodePages = {
    "windows-1252", "windows-1250", "windows-1251", "windows-1256", "windows-874", "windows-1254",
    "windows-1257", "windows-1258", "windows-1253", "windows-1255", "ibm850",      "macintosh",
    "iso-8859-2",   "ibm852",       "iso-8859-15",  "koi8-r",       "ibm866",      "iso-8859-6",
    "gb18030",      "big5",         "shift_jis",    "windows-949"};

// Returns the text for display, with a replacement character for each bad byte and each control character.
std::string ShownAs(ByteView bytes, const std::string& encoding) {
  std::string text;
  TextDecoder::Create(encoding, TextDecoder::BadByte::kIsReplaced)->Decode(bytes, /*last=*/true, text);
  std::u32string points = *identity::DecodeUtf8(text);
  std::ranges::replace_if(
      points, [](char32_t c) { return c == U'\t' || c == U'\r' || c == U'\n'; }, U' ');
  std::ranges::replace_if(points, identity::IsForbidden, U'\uFFFD');
  return identity::EncodeUtf8(identity::Nfc(points));
}

// Returns the cell around a byte, or its word if the cell is long.
ByteView CellAround(ByteView lines, size_t at) {
  // No offered code page has these bytes within a character, except for '|'.
  ByteView cell;
  for (const std::string_view ends : {",;\t\"\r\n+:", ",;\t\"\r\n+:| "}) {
    const size_t begin = lines.find_last_of(ends, at) + 1;
    cell = lines.substr(begin, lines.find_first_of(ends, at) - begin);
    if (cell.size() <= kLongestCellShown) return cell;
    if (at - begin >= kLongestCellShown) cell = lines.substr(at);
  }
  return cell.substr(0, kLongestCellShown);
}

// What a file shows of its encoding.
struct EncodingSigns {
  std::string start;
  Utf8Watch utf8;
  // Together they have each byte beyond ASCII that the file has, however late. They are incomplete for UTF-8.
  std::vector<std::string> cells;
};

absl::StatusOr<EncodingSigns> ScanForEncoding(const TableFile& file) {
  EncodingSigns signs;
  std::bitset<256> seen;
  std::string buffer(kScannedBytes, '\0');
  for (uint64_t at = 0; !signs.utf8.is_utf8();) {
    ASSIGN_OR_RETURN(const size_t count, file.read(at, buffer.data(), buffer.size()));
    ByteView lines(buffer.data(), count);
    if (at == 0) signs.start = lines;
    if (at == 0 && (IsBinaryFile(lines) || HasByteOrderMark(lines) || HasManyZeroBytes(lines))) break;
    if (const size_t end = lines.find_last_of("\r\n"); count == buffer.size() && end != ByteView::npos)
      lines = lines.substr(0, end + 1);
    signs.utf8.See(lines, /*last=*/count == 0);
    if (count == 0) break;
    for (size_t i = 0; i < lines.size(); ++i) {
      if (absl::ascii_isascii(lines[i]) || seen[static_cast<uint8_t>(lines[i])]) continue;
      for (const char c : signs.cells.emplace_back(CellAround(lines, i)))
        seen[static_cast<uint8_t>(c)] = true;
    }
    at += lines.size();
  }
  return signs;
}

// Returns a few cells that look different in any two code pages that read the file differently.
std::string CellsToShow(const std::vector<std::string>& cells) {
  using Readings = std::array<std::string, kOfferedCodePages.size()>;
  std::vector<std::pair<std::string, Readings>> left;
  for (const std::string& cell : cells) {
    Readings& readings = left.emplace_back(cell, Readings()).second;
    std::ranges::transform(kOfferedCodePages, readings.begin(),
                           [&](const char* page) { return ShownAs(cell, page); });
  }
  std::vector<std::string> shown;
  Readings so_far;
  const auto different_with = [&](const Readings& more) {
    std::set<std::string> all;
    for (size_t i = 0; i < more.size(); ++i) all.insert(so_far.at(i) + more.at(i));
    return all.size();
  };
  while (!left.empty()) {
    const auto best =
        std::ranges::max_element(left, {}, [&](const auto& one) { return different_with(one.second); });
    if (shown.size() >= kFewestCellsShown && different_with(best->second) == different_with(Readings()))
      break;
    for (size_t i = 0; i < so_far.size(); ++i) so_far.at(i) += best->second.at(i) + '\n';
    shown.push_back(best->first);
    left.erase(best);
  }
  return absl::StrJoin(shown, ", ");
}

}  // namespace

absl::StatusOr<TableEncoding> EncodingOfTable(const TableFile& file, const Answers& answers) {
  TableEncoding encoding;
  const auto said = answers.find("encoding");
  if (said != answers.end()) {
    RETURN_IF_ERROR(TextDecoder::Create(said->second).status());
    encoding.name = said->second;
  }
  ASSIGN_OR_RETURN(const EncodingSigns signs, ScanForEncoding(file));
  if (IsBinaryFile(signs.start) || HasByteOrderMark(signs.start)) return encoding;
  encoding.is_utf8_beyond_ascii = signs.utf8.is_utf8();
  Question question{.kind = Question::Kind::kEncoding, .id = "encoding"};
  std::string shown;
  if (HasManyZeroBytes(signs.start)) {
    // A picture or a program has zero bytes too, but gives no text.
    shown = signs.start.substr(0, 2 * kLongestCellShown);
    for (const char* const name : {"utf-16le", "utf-16be", "utf-32le", "utf-32be"}) {
      const std::string reads = ShownAs(shown, name);
      if (!reads.contains(kReplacementCharacter)) question.choices.push_back({name, reads});
    }
  } else if (!signs.utf8.is_utf8() && !signs.cells.empty()) {
    shown = CellsToShow(signs.cells);
    for (const char* const page : kOfferedCodePages) question.choices.push_back({page, ShownAs(shown, page)});
    std::ranges::stable_partition(question.choices, [](const Question::Choice& choice) {
      return !choice.reads.contains(kReplacementCharacter);
    });
  }
  if (said != answers.end() && !question.Offers(encoding.name))
    question.choices.push_back({encoding.name, ShownAs(shown, encoding.name)});
  if (question.choices.empty()) return encoding;
  RETURN_IF_ERROR(question.Take(answers));
  question.is_required = question.open;
  if (!question.open) question.text = ShownAs(shown, encoding.name);
  encoding.question = std::move(question);
  return encoding;
}

const Question* UnansweredEncoding(const std::vector<Question>& questions) {
  const auto found = std::ranges::find(questions, Question::Kind::kEncoding, &Question::kind);
  return found != questions.end() && found->open && found->is_required ? &*found : nullptr;
}

absl::Status EncodingNeeded(const Question& question) {
  const char* const message = IsWideEncoding(question.choices.front().answer)
                                  ? "the file has zero bytes, so it is probably UTF-16 without a byte order "
                                    "mark. Save it as \"CSV UTF-8\", or "
                                    "name its encoding: --answer 'encoding=utf-16le', or utf-16be"
                                  : "the file is not UTF-8. Save it as \"CSV UTF-8\", or name its encoding: "
                                    "--answer 'encoding=NAME', such as "
                                    "windows-1252 (Western), windows-1251 (Cyrillic) or windows-874 (Thai)";
  return WithReason(absl::InvalidArgumentError(message),
                    identity::ReasonName(identity::RejectCode::kBadEncoding));
}

absl::Status EncodingRefused(const TableRow& row, const std::string& encoding) {
  const std::string why = ExplainEncodingFault(row.encoding_fault.value_or(EncodingFault::kBadByte), encoding,
                                               "the answer \"encoding\"");
  return WithReason(absl::InvalidArgumentError(fmt::format("line {}: {}", row.line, why)),
                    identity::ReasonName(identity::RejectCode::kBadEncoding));
}

}  // namespace symbolon::office
