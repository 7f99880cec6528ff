#pragma once
// Settles the encoding of a table that has no mapping file. A byte order mark or the answer "encoding" names it, and the
// default is UTF-8. Any other file gets a question without a guess, whose choices show how each reads a few cells.

#include <absl/status/status.h>
#include <absl/status/statusor.h>

#include <optional>
#include <string>
#include <vector>

#include "tables/proposal/question.h"
#include "tables/table/table_row.h"

namespace symbolon::office {

struct TableEncoding {
  std::string name = "utf-8";
  bool is_utf8_beyond_ascii = false;   // No code page fits the file, which has no byte order mark.
  std::optional<Question> question{};  // While it is open, the table cannot be read.
};

// The answer may name any encoding that a mapping file allows. Fails with InvalidArgument for another name.
absl::StatusOr<TableEncoding> EncodingOfTable(const TableFile& file, const Answers& answers);

// Returns the question without whose answer the table cannot be read, or null.
const Question* UnansweredEncoding(const std::vector<Question>& questions);

// Returns the refusal for a caller who has left that question open. Its reason is "bad_encoding".
absl::Status EncodingNeeded(const Question& question);

// Returns the refusal of a table whose `row` has an encoding fault. It has the same reason.
absl::Status EncodingRefused(const TableRow& row, const std::string& encoding);

}  // namespace symbolon::office
