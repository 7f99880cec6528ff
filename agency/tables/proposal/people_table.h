#pragma once
// A table of people who are looked for. It needs no mapping file: headings and cells are read as a proposal would read them.

#include <absl/status/statusor.h>

#include <string>
#include <vector>

#include "tables/proposal/column_reader.h"
#include "tables/proposal/proposal.h"

namespace symbolon::office {

class PeopleTable {
 public:
  // Reads the columns that have the name of an attribute, and those in which a proposal finds one of the `needed` attributes
  // or the expiry date. `file` must outlive the result. Fails with InvalidArgument if it is no table, or if an unused column
  // may be needed.
  static absl::StatusOr<PeopleTable> Open(const TableFile& file, const identity::RecordType& type,
                                          const std::vector<std::string>& needed, const Answers& answers,
                                          const FindProvinces& find_provinces = {});

  // While any question is open, rows may be misread.
  const std::vector<Question>& open_questions() const { return questions_; }
  // Sets `attributes` to "birth_date=2024-01-12" and so on, or to none if the row cannot be read. False at the end.
  absl::StatusOr<bool> Next(uint64_t& line, std::vector<std::string>& attributes);
  // Returns why the last row cannot be read, without quoting its values, or an empty string.
  const std::string& fault() const { return row_.fault; }
  TableAccount Account() const { return reader_.Account(); }

 private:
  struct Source {
    ProposedField field;
    std::vector<size_t> columns{};
  };

  void Use(ProposedField field, const Proposal& proposal, bool is_guessed);
  bool Has(std::string_view attribute) const;
  // Whether any row has the name, in either form.
  bool Fills(std::string_view name) const;

  ColumnReader reader_;
  std::vector<Source> sources_;
  std::vector<Question> questions_;
  CheckedRow row_;
};

}  // namespace symbolon::office
