#pragma once
// Finds the columns that may hold a row's status, such as "cancelled".

#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "tables/mapping.h"
#include "tables/proposal/column_slots.h"

namespace symbolon::office {

// Whether a person has to be asked about a column that nothing reads. It goes by `name`, `values` and `filled`, of a table
// with `rows` rows. Of a column with many texts, the first few hundred are enough. An empty column is no status.
bool MayBeStatus(const SampleColumn& column, size_t rows);
// This overload also uses the column's `facts`. `column` has its cells before any placeholder was emptied.
bool MayBeStatus(const SampleColumn& column, const ColumnFacts& facts, size_t rows);

using CountedTexts = std::vector<std::pair<std::string, size_t>>;

// Returns the texts of a status column that each need an answer, as a StatusMapping has them, and in how many rows they are.
CountedTexts StatusTextsOf(const SampleColumn& column, const ColumnFacts& facts, size_t rows);
// Returns what the vocabulary takes the text for. It is only a guess.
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
