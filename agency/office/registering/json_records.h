#pragma once
// Records out of JSON documents, by the same mapping and in the same canonical forms as those of CSV files. A column of the
// mapping names a value of the document.

#include <absl/status/statusor.h>

#include <functional>
#include <memory>
#include <string>
#include <vector>

#include "tables/importer.h"
#include "tables/row_mapper.h"

namespace symbolon::office {

// Thread-safe.
class JsonRecords {
 public:
  static std::unique_ptr<JsonRecords> Create(Mapping mapping);
  JsonRecords(const JsonRecords&) = delete;
  JsonRecords& operator=(const JsonRecords&) = delete;

  const Mapping& mapping() const { return mapping_; }

  // `value_of` gives the text of a column, or an empty one. Nothing else of the document is read. A doubt
  // among the warnings names its attribute in place of a column.
  ImportedRow Read(const std::function<std::string(const std::string& column)>& value_of) const;

 private:
  explicit JsonRecords(Mapping mapping);

  const Mapping mapping_;
  std::vector<std::string> columns_;
  ColumnPositions positions_;
  RowMapper mapper_;
};

// "column: bad_date. ..." for each refusal, without the values.
std::string Reasons(const std::vector<Refusal>& refusals);

}  // namespace symbolon::office
