#pragma once
// Reads a state's tables of offices and of clerks. An error in any row fails the whole table with InvalidArgument.

#include <array>

#include "tables/proposal/column_reader.h"

namespace symbolon::office {

struct ListRow {
  uint64_t line = 0;
  std::array<std::string, 3> cells{};  // normalised by CanonicalText()
  bool has_left = false;               // a status column says that this clerk has left
};

struct StaffTable {
  std::vector<ListRow> rows{};
  bool has_third_column = false;  // whether the table has the optional third column
  TableAccount account{};         // the unused columns and the warnings, to show to the user
};

// Each row's cells are the office's code, name and parent office. OpenCRVS's columns id and partOf are accepted too.
absl::StatusOr<StaffTable> ReadOffices(ByteView file, const Answers& answers, size_t most_rows);

// Each row's cells are the clerk's name, office and role. If another column looks like a status, `answers` must say
// what each of its texts means.
absl::StatusOr<StaffTable> ReadClerks(ByteView file, const Answers& answers, size_t most_rows);

}  // namespace symbolon::office
