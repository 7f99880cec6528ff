#pragma once
// Reads a table of people to look up. No mapping file is needed: the meaning and the format of each column are guessed.

#include <absl/status/statusor.h>

#include <string>
#include <vector>

#include "tables/proposal/column_reader.h"
#include "tables/proposal/proposal.h"

namespace symbolon::office {

class PeopleTable {
 public:
  // Uses the columns that are named after an attribute, and the columns that seem to hold a `needed` attribute or the
  // expiry date. `file` must outlive the result. Fails with InvalidArgument if the file is not a table, or if a needed
  // attribute was not found but may be in an unused column.
  static absl::StatusOr<PeopleTable> Open(const TableFile& file, const identity::RecordType& type,
                                          const std::vector<std::string>& needed, const Answers& answers,
                                          const FindProvinces& find_provinces = {});

  // Returns the questions that the user has yet to answer. Until then, rows may be misread.
  const std::vector<Question>& open_questions() const { return questions_; }
  // Reads the next row into `attributes`, as texts such as "birth_date=2024-01-12". An unreadable row leaves
  // `attributes` empty. Returns false at the end.
  absl::StatusOr<bool> Next(uint64_t& line, std::vector<std::string>& attributes);
  // Returns why the last row cannot be read, without quoting its values, or an empty string.
  const std::string& fault() const { return row_.fault; }
  // Returns the unused columns and the warnings.
  TableAccount Account() const { return reader_.Account(); }

 private:
  struct Source {
    ProposedField field;
    std::vector<size_t> columns{};
  };

  void Use(ProposedField field, const Proposal& proposal, bool is_guessed);
  bool Has(std::string_view attribute) const;
  // Whether any row has a value for this name attribute, in its original or its Latin spelling.
  bool Fills(std::string_view name) const;

  ColumnReader reader_;
  std::vector<Source> sources_;
  std::vector<Question> questions_;
  CheckedRow row_;
};

}  // namespace symbolon::office
