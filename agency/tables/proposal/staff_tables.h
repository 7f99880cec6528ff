#pragma once
// Reads a state's tables of offices and of clerks. A fault in any row refuses the whole table, with InvalidArgument.

#include <array>

#include "tables/proposal/column_reader.h"

namespace symbolon::office {

struct ListRow {
  uint64_t line = 0;
  std::array<std::string, 3> cells{};  // as CanonicalText() gives them
  bool has_left = false;               // a status column says that this clerk has left
};

struct StaffTable {
  std::vector<ListRow> rows{};
  bool has_last = false;  // whether the table has the optional third column
  TableAccount account{};
};

// The cells are code, name and parent. OpenCRVS's id and partOf will do.
absl::StatusOr<StaffTable> ReadOffices(ByteView file, const Answers& answers, size_t most_rows);

// The cells are name, office and role. If another column may be a status, each of its texts needs an answer.
absl::StatusOr<StaffTable> ReadClerks(ByteView file, const Answers& answers, size_t most_rows);

}  // namespace symbolon::office
