#pragma once
// Finds the columns of names that an export has lost: they are empty in all rows, but published records have those
// names. Without a vault this cannot be told from a register that never notes a parent.

#include <cstdint>
#include <vector>

#include "office/publish/survey.h"
#include "office/rules/match.h"
#include "tables/mapping.h"

namespace symbolon::office {

class LostColumns {
 public:
  // `mapping` must outlive this object.
  explicit LostColumns(const Mapping& mapping);

  // Call it for each good row.
  void See(const SurveyedRow& row, const Comparison& found);
  // Returns the warning `empty_column` for each lost column.
  std::vector<Refusal> Warnings() const;

 private:
  struct EmptyField {
    const FieldMapping* field = nullptr;
    uint64_t losses = 0;  // So many rows would take the name from their records.
  };
  std::vector<EmptyField> empty_;
};

}  // namespace symbolon::office
