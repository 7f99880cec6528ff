#include "office/publish/known_encoding.h"

#include <absl/status/statusor.h>
#include <absl/strings/ascii.h>
#include <absl/strings/str_split.h>

#include <algorithm>
#include <cstddef>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "base/status_macros.h"
#include "office/publish/remembered.h"
#include "tables/proposal/encoding_question.h"
#include "tables/proposal/question.h"
#include "tables/table/column_names.h"
#include "tables/text/text_decoder.h"

namespace symbolon::office {
namespace {

bool NamesOtherThanUtf8(const Mapping& mapping) {
  return IsCodePage(mapping.table.encoding) || IsWideEncoding(mapping.table.encoding);
}

// `start` has its ASCII letters in capitals. A name may span two rows, so each word is sought alone.
bool HasBytesOfHeadings(const std::string& start, const Mapping& mapping) {
  for (const std::string& column : mapping.Columns()) {
    // The program has made such a name distinct.
    if (NumberOfUnnamed(column) > 0 || column.ends_with(')')) continue;
    for (const std::string& word : std::vector<std::string>(absl::StrSplit(column, ' '))) {
      if (!start.contains(absl::AsciiStrToUpper(BytesInEncoding(word, mapping.table.encoding)))) return false;
    }
  }
  return true;
}

// Returns nothing if no mapping has these headings, or if several with different encodings do.
absl::StatusOr<std::optional<std::string>> EncodingOfHeadings(const TableFile& file,
                                                              const std::vector<Remembered>& all) {
  constexpr size_t kBytesOfHeader = size_t{64} * 1024;
  std::string start(kBytesOfHeader, '\0');
  ASSIGN_OR_RETURN(const size_t size, file.read(0, start.data(), start.size()));
  start.resize(size);
  absl::AsciiStrToUpper(&start);
  std::set<std::string> encodings;
  for (const Remembered& one : all) {
    if (NamesOtherThanUtf8(one.mapping) && HasBytesOfHeadings(start, one.mapping))
      encodings.insert(one.mapping.table.encoding);
  }
  return encodings.size() == 1 ? std::optional(*encodings.begin()) : std::nullopt;
}

}  // namespace

absl::StatusOr<TableSample> ReadSampleOfOffice(const TableFile& file, const ProposalOptions& options,
                                               const StoredMappings& remembered) {
  ASSIGN_OR_RETURN(TableSample table, ReadTableSample(file, options.answers));
  const Question* const question = UnansweredEncoding(table.questions);
  if (question == nullptr) return table;
  absl::Status needed = EncodingNeeded(*question);

  const std::vector<Remembered> all = AllRemembered(remembered);
  const auto of_source = std::ranges::find_if(all, [&](const Remembered& one) {
    return !options.source.empty() && one.mapping.source == options.source;
  });
  std::optional<Remembered> before;
  std::optional<std::string> encoding;
  if (of_source == all.end()) {
    ASSIGN_OR_RETURN(encoding, EncodingOfHeadings(file, all));
  } else if (NamesOtherThanUtf8(of_source->mapping)) {
    before = *of_source;
    encoding = before->mapping.table.encoding;
  }
  if (!encoding) return needed;
  absl::StatusOr<TableSample> known = ReadTableSample(file, {{"encoding", *encoding}});
  if (!known.ok()) return needed;
  // With further columns it may be another program's table.
  if (!before) {
    ASSIGN_OR_RETURN(before, RememberedMapping(remembered, *known));
  }
  if (!before || before->mapping.table.encoding != *encoding) return needed;
  // An older release may have guessed the encoding of a mapping with open questions.
  known->questions.front().open = !before->is_answered;
  return known;
}

void KeepCodePage(const Mapping& before, TableSample& table) {
  const bool is_named = std::ranges::count(table.questions, Question::Kind::kEncoding, &Question::kind) > 0;
  if (IsCodePage(before.table.encoding) && !is_named && !table.is_utf8_beyond_ascii)
    table.settings.encoding = before.table.encoding;
}

}  // namespace symbolon::office
