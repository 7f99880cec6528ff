#pragma once
// The encoding of a CSV file that does not declare one.

#include <absl/status/statusor.h>

#include <optional>
#include <string>
#include <vector>

#include "tables/proposal/question.h"
#include "tables/table/table_row.h"

namespace symbolon::office {

struct EncodingGuess {
  std::string encoding = "utf-8";
  std::optional<Question> question{};  // set if the file does not show its encoding
  std::vector<std::string> as_good{};  // the encodings that give words as well as the guess does
};

// Any encoding that a mapping file may declare is taken as an answer.
absl::StatusOr<EncodingGuess> GuessEncoding(const TableFile& file, const Answers& answers);

}  // namespace symbolon::office
