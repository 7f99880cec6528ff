#pragma once
// Guesses the character encoding of a CSV file.

#include <absl/status/statusor.h>

#include <optional>
#include <string>
#include <vector>

#include "tables/proposal/question.h"
#include "tables/table/table_row.h"

namespace symbolon::office {

struct EncodingGuess {
  std::string encoding = "utf-8";
  std::optional<Question> question{};  // a question for the user, if the encoding is uncertain
  std::vector<std::string> as_good{};  // the encodings that yield equally plausible words
};

// The user's answer in `answers` overrides the guess. It may name any encoding that a mapping file allows.
absl::StatusOr<EncodingGuess> GuessEncoding(const TableFile& file, const Answers& answers);

}  // namespace symbolon::office
