#pragma once
// Compares the columns that a mapping does not read with those of the table that it was made for
// (docs/specification/office.md, "Later exports").

#include <absl/container/flat_hash_map.h>

#include <string>
#include <unordered_map>
#include <vector>

#include "tables/proposal/proposal.h"

namespace symbolon::office {

// Returns the checksum of a canonical text, and its words that mean "not valid".
ColumnCodes CodesOfText(const std::string& text);
// Whether an answer about the `known` codes holds for all of these.
bool CoversCodes(const ColumnCodes& known, const ColumnCodes& codes);

// Whether a proposal has to ask about this unused column, in spite of what the office has answered before. With no
// earlier answers, only words for "not valid" count here.
bool HasUnansweredStatus(const SampleColumn& column, size_t rows, const ProposalOptions& options);
// Sets Proposal::known_columns, after all questions are raised. `as_read` still has the placeholders.
void DescribeColumns(const std::vector<SampleColumn>& as_read, const ProposalOptions& options,
                     Proposal& proposal);

struct ColumnChange {
  enum Kind : uint8_t { kNone, kNew, kVanished, kNewCodes, kMayBeStatus };
  Kind kind = kNone;
  std::string column{};
  size_t position = 0;
  ColumnCodes codes{};
  uint64_t first_line = 0;  // the first line with an unexplained text; 0 if there is none
  std::vector<std::pair<uint64_t, uint64_t>>
      new_rows{};  // the place and line of each new record with such a text
};

// Follows one reading of a table. It keeps a few hundred texts of each unread column. Not thread-safe.
class ColumnWatch {
 public:
  // `read` has the positions of the mapping's columns. All three must outlive this object.
  ColumnWatch(const Mapping& mapping, const std::vector<std::string>& header,
              const std::unordered_map<std::string, size_t>& read)
      : mapping_(mapping), header_(header), read_(read) {}

  // Takes each row that counts as valid. `is_new` says that it would become a new record.
  void See(const TableRow& row, uint64_t place, bool is_new);
  // Call it once, after the last row.
  std::vector<ColumnChange> Finish();

 private:
  struct Text {
    size_t index = SIZE_MAX;  // in SampleColumn::values, if it is there
    bool is_blank = false, is_explained = true;
  };
  struct Column {
    SampleColumn sample{};
    ColumnChange change{};
    ColumnCodes known{};
    absl::flat_hash_map<std::string, Text> texts{};
    bool has_status_shape = true;  // judged when `texts` becomes full
  };
  void Widen(size_t width);
  Text Learn(Column& column, const std::string& cell) const;

  const Mapping& mapping_;
  const std::vector<std::string>& header_;
  const std::unordered_map<std::string, size_t>& read_;
  std::vector<Column> columns_;
  size_t width_ = 0, rows_ = 0;
};

}  // namespace symbolon::office
