#pragma once
// Finds the columns that may hold a row's status, such as "cancelled".

#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "tables/mapping.h"
#include "tables/proposal/column_slots.h"

namespace symbolon::office {

// Whether an unused column looks like a status column, so that the user must be asked about it. It uses the column's
// `name`, `values` and `filled`; the first few hundred distinct values are enough. `rows` is the table's row count.
// Returns false for an empty column.
bool MayBeStatus(const SampleColumn& column, size_t rows);
// This overload also uses the column's `facts`. `column` must still contain its placeholders, such as "N/A".
bool MayBeStatus(const SampleColumn& column, const ColumnFacts& facts, size_t rows);

using CountedTexts = std::vector<std::pair<std::string, size_t>>;

// Returns the texts of a status column whose meaning the user must give, each with its row count. The texts are
// patterns, as in StatusMapping: "#" stands for a number, and a lone "*" for any other text.
CountedTexts StatusTextsOf(const SampleColumn& column, const ColumnFacts& facts, size_t rows);
// Guesses the status that a text means, from the built-in word lists.
std::optional<RowStatus> KnownStatus(const std::string& text);
// Whether a cell has a known word such as "cancelled".
bool HasWordForInvalid(const SampleColumn& column);
// Whether a heading has a known word such as "cancelled".
bool NamesCancellation(const std::string& heading);
// Whether the text is a date that databases write for "never", such as 9999-12-31.
bool MeansNever(const std::string& text);

bool HasDates(const ColumnFacts& facts);
// Whether the column has a different integer in each row.
bool IsCounter(const SampleColumn& column);

}  // namespace symbolon::office
