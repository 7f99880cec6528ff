#include "tables/proposal/column_changes.h"

#include <absl/container/flat_hash_set.h>
#include <absl/strings/ascii.h>
#include <absl/strings/str_split.h>

#include <algorithm>

#include "base/sha256.h"
#include "base/text_encoding.h"
#include "tables/proposal/status_shape.h"
#include "tables/text/vocabulary.h"

namespace symbolon::office {
namespace {

constexpr size_t kMostWatchedTexts = 300, kMostWatchedBeside = 16;
constexpr ptrdiff_t kMostChecksums = 20;

bool IsTextChecksum(const std::string& code) {
  return code.starts_with('~');
}

bool IsWordCode(const std::string& code) {
  return !code.empty() && code != StatusMapping::kAnyText && !IsTextChecksum(code);
}

// An empty cell is a code only beside others.
ColumnCodes WithEmptyCell(ColumnCodes codes, const SampleColumn& column, size_t rows) {
  if (column.filled > 0 && column.filled < rows) codes.emplace();
  return codes;
}

ColumnCodes CodesOfSample(const SampleColumn& column, size_t rows) {
  ColumnCodes codes;
  for (const auto& [text, count] : column.values) codes.merge(CodesOfText(text));
  return WithEmptyCell(std::move(codes), column, rows);
}

// Of names and free text, not even checksums are kept.
ColumnCodes CodesToKeep(ColumnCodes codes, bool are_codes) {
  if (are_codes && std::ranges::count_if(codes, IsTextChecksum) <= kMostChecksums) return codes;
  std::erase_if(codes, std::not_fn(IsWordCode));
  codes.insert(StatusMapping::kAnyText);
  return codes;
}

// A district has a known heading and fills most rows. But "State" may be a status, where one text prevails.
bool IsOrdinaryAttribute(const SampleColumn& column, size_t rows) {
  // Titles are no attribute, so the vocabulary lacks them.
  for (const char* const title : {"title", "civilité", "tratamiento", "tratamento", "คำนำหน้า"}) {
    if (Folded(column.name) == Folded(title)) return true;
  }
  const ColumnMeaning meaning = MeaningOf(column.name);
  const auto prevails = [&](const auto& value) { return value.second * 3 > rows * 2 && value.second < rows; };
  return meaning.sure && !meaning.what.empty() && !NamesStatus(meaning) && column.filled * 2 > rows &&
         std::ranges::none_of(column.values, prevails);
}

bool MayHaveBecomeStatus(const SampleColumn& column, size_t rows, const ColumnCodes& codes,
                         const Mapping& mapping) {
  const KnownColumn known = mapping.Known(column.name);
  if (CoversCodes(known.codes, codes)) return false;
  const auto is_new_word = [&](const std::string& code) {
    return IsWordCode(code) && !known.codes.contains(code);
  };
  if (known.is_in_question || std::ranges::any_of(codes, is_new_word)) return true;
  // Whoever saw several codes, and one in each row, knew what the column is. Remarks and a single code do not show that.
  const bool is_understood = known.codes.empty() ? !mapping.lists_columns && IsOrdinaryAttribute(column, rows)
                                                 : known.codes.size() > 1 && !known.codes.contains("") &&
                                                       !NamesStatus(MeaningOf(column.name));
  // An export of cancellations alone has a date or a remark in every row, which hides the shape.
  const bool is_suspect = !known.codes.empty() || (!known.name.empty() && codes.size() <= 2);
  return !is_understood && (is_suspect || MayBeStatus(column, rows));
}

}  // namespace

ColumnCodes CodesOfText(const std::string& text) {
  static const absl::flat_hash_set<std::string> not_valid = [] {
    absl::flat_hash_set<std::string> all;
    for (const Words& row : CellWords()) {
      if (row.meaning == "is_revoked" || row.meaning == "is_suspended" || row.meaning == "is_draft")
        all.insert(row.words.begin(), row.words.end());
    }
    return all;
  }();
  // Dates and people's numbers do not enter the checksum, and 16 bits are too few to give a name back.
  const bool keeps_digits = text.size() <= 3 ? text.find_first_of(" *") == std::string::npos
                                             : absl::ascii_isdigit(text[0]) && MeansNever(text);
  ColumnCodes codes = {
      "~" +
      ToHex(View(Sha256(ColumnKey(keeps_digits ? text : StatusMapping::PatternOf(text)))).substr(0, 2))};
  const std::string folded = Folded(text);
  if (not_valid.contains(folded)) codes.insert(folded);
  for (const absl::string_view word : absl::StrSplit(folded, ' ')) {
    if (not_valid.contains(word)) codes.emplace(word);
  }
  return codes;
}

bool CoversCodes(const ColumnCodes& known, const ColumnCodes& codes) {
  return std::ranges::all_of(codes, [&](const std::string& code) {
    return known.contains(code) || (known.contains(StatusMapping::kAnyText) && !IsWordCode(code));
  });
}

bool HasUnansweredStatus(const SampleColumn& column, size_t rows, const ProposalOptions& options) {
  const ColumnCodes codes = CodesOfSample(column, rows);
  if (!options.HasAccountedFor() || options.before_covers_all_codes)
    return std::ranges::any_of(codes, IsWordCode);
  return MayHaveBecomeStatus(column, rows, codes, *options.before);
}

void DescribeColumns(const std::vector<SampleColumn>& as_read, const ProposalOptions& options,
                     Proposal& proposal) {
  const size_t rows = proposal.table.rows.size();
  for (const SampleColumn& column : as_read) {
    if (column.name.empty() || column.name.starts_with(kReasonsSign)) continue;
    const bool is_read = proposal.FieldOf(column.name) != nullptr || column.name == proposal.ef_sod;
    ColumnCodes codes = is_read ? ColumnCodes() : CodesOfSample(column, rows);
    if (const Mapping* const before = options.before) {
      // A job gives the same answers every night, so they say nothing about a first "Cancelled". Publishing asks about it.
      if (!options.is_for_person && !proposal.HasStatusIn(column.name)) std::erase_if(codes, IsWordCode);
      if (options.HasAccountedFor()) codes.merge(before->Known(column.name).codes);
    }
    const auto is_none = [](const auto& value) { return IsNone(value.first); };
    KnownColumn& known = proposal.known_columns[ColumnKey(column.name)];
    known.name = column.name;
    known.codes.merge(CodesToKeep(std::move(codes), std::ranges::all_of(column.values, is_none) ||
                                                        (!is_read && MayBeStatus(column, rows))));
  }
}

// In a workbook, notes may stand beside the table.
void ColumnWatch::Widen(size_t width) {
  std::vector<std::string> names = header_;
  names.resize(width);
  names = DistinctNames(names);
  for (; width_ < width; ++width_) {
    const std::string& name = names[width_];
    if (name.starts_with(kReasonsSign) ||
        std::ranges::any_of(read_, [&](const auto& one) { return one.second == width_; }))
      continue;
    columns_.push_back({{.name = name}, {.column = name, .position = width_}, mapping_.Known(name).codes});
  }
}

ColumnWatch::Text ColumnWatch::Learn(Column& column, const std::string& cell) const {
  // Most unread columns have names, numbers or times in every row. Those must cost nothing.
  if (!column.has_status_shape && column.sample.filled * 2 > rows_) return {};
  if (const auto found = column.texts.find(cell); found != column.texts.end()) return found->second;
  const identity::Canonical<Bytes> canonical = identity::CanonicalText(cell);
  if (!canonical.ok() || canonical->empty()) return {.is_blank = true};
  ColumnCodes codes = CodesOfText(*canonical);
  Text text{.is_explained = CoversCodes(column.known, codes) || SaysCell(*canonical, "is_valid") ||
                            std::ranges::count(mapping_.placeholders, *canonical) > 0};
  if (column.change.codes.size() > kMostWatchedTexts) std::erase_if(codes, IsTextChecksum);
  column.change.codes.merge(codes);
  if (column.texts.size() == kMostWatchedTexts) return text;
  if (column.texts.size() + 1 == kMostWatchedTexts)
    column.has_status_shape = MayBeStatus(column.sample, rows_);
  text.index = column.sample.values.size();
  column.sample.values.emplace_back(*canonical, 0);
  return column.texts[cell] = text;
}

void ColumnWatch::See(const TableRow& row, uint64_t place, bool is_new) {
  const size_t width = std::min(row.fields.size(), header_.size() + kMostWatchedBeside);
  if (width > width_) Widen(width);
  for (Column& column : columns_) {
    ColumnChange& change = column.change;
    if (change.position >= width || row.fields[change.position].empty()) continue;
    const Text text = Learn(column, row.fields[change.position]);
    column.sample.filled += !text.is_blank;
    if (text.index != SIZE_MAX) ++column.sample.values[text.index].second;
    if (text.is_explained) continue;
    if (change.first_line == 0) change.first_line = row.line;
    if (is_new) change.new_rows.emplace_back(place, row.line);
  }
  ++rows_;
}

std::vector<ColumnChange> ColumnWatch::Finish() {
  std::vector<ColumnChange> changes;
  for (Column& column : columns_) {
    const ColumnCodes codes = WithEmptyCell(column.change.codes, column.sample, rows_);
    column.change.codes = CodesToKeep(codes, /*are_codes=*/true);
    if (MayHaveBecomeStatus(column.sample, rows_, codes, mapping_))
      changes.push_back(std::move(column.change));
  }
  return changes;
}

}  // namespace symbolon::office
