#pragma once
// Detects changes in the columns that a mapping file does not read, compared with the table that the mapping was made
// for. Such a column may have begun to mark rows as cancelled (docs/specification/office.md, "Later exports").
//
// A column's "codes" summarise its content without personal data: checksums of its texts, and any words that mean "not
// valid". A "proposal" is an automatically generated mapping with questions for the user.

#include <absl/container/flat_hash_map.h>

#include <string>
#include <vector>

#include "tables/proposal/proposal.h"

namespace symbolon::office {

// Returns the codes for the normalised text of one cell.
ColumnCodes CodesOfText(const std::string& text);
// Whether `known` includes all of `codes`, directly or by wildcard, so that the user's earlier answer still applies.
bool CoversCodes(const ColumnCodes& known, const ColumnCodes& codes);

// Whether this unused column may hold a status that the user's earlier answers do not cover, so that the user must be
// asked about it. Without earlier answers, the result is true only if the column contains a word for "not valid".
bool HasUnansweredStatus(const SampleColumn& column, size_t rows, const ProposalOptions& options);
// Stores the columns' names and codes in Proposal::known_columns, for comparison with later tables. Call it after all
// questions were added. `as_read` holds the columns before placeholders such as "N/A" were cleared.
void DescribeColumns(const std::vector<SampleColumn>& as_read, const ProposalOptions& options,
                     Proposal& proposal);

// A column that the mapping does not read, and whose new texts may be a status.
struct ColumnChange {
  std::string column{};
  size_t position = 0;
  ColumnCodes codes{};
  // The first line with a text that the mapping does not account for, or 0.
  uint64_t first_line = 0;
  // For each new record with such a text: the `place` that was passed to ColumnWatch::See, and the line.
  std::vector<std::pair<uint64_t, uint64_t>> new_rows{};
};

// Finds the column changes during one pass over a table. Keeps a few hundred texts of each unread column. Not
// thread-safe.
class ColumnWatch {
 public:
  // `read` has the positions of the columns that the mapping reads. All arguments must outlive this object.
  ColumnWatch(const Mapping& mapping, const std::vector<std::string>& header, const ColumnPositions& read)
      : mapping_(mapping), header_(header), read_(read) {}

  // Call it for each row whose status is valid. `place` identifies the row in ColumnChange::new_rows. `is_new` says
  // that the row would become a new record.
  void See(const TableRow& row, uint64_t place, bool is_new);
  // Call it once, after the last row.
  std::vector<ColumnChange> Finish();

 private:
  struct Text {
    size_t index = SIZE_MAX;  // the index in SampleColumn::values, or SIZE_MAX if absent
    // `is_explained` is true if the mapping accounts for the text, or if the text means "valid".
    bool is_blank = false, is_explained = true;
  };
  struct Column {
    SampleColumn sample{};
    ColumnChange change{};
    ColumnCodes known{};
    absl::flat_hash_map<std::string, Text> texts{};
    // Whether the column looks like a status column. This is decided when `texts` reaches its size limit.
    bool has_status_shape = true;
  };
  // Starts watching the unread columns among the table's first `width` columns.
  void Widen(size_t width);
  // Classifies a cell's text, and adds the text to the column's sample if there is room.
  Text Learn(Column& column, const std::string& cell) const;

  const Mapping& mapping_;
  const std::vector<std::string>& header_;
  const ColumnPositions& read_;
  std::vector<Column> columns_;
  size_t width_ = 0, rows_ = 0;
};

}  // namespace symbolon::office
