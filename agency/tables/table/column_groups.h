#pragma once
// Finds group headings, which span several columns, such as "Mother" above "Age" and "Nationality".

#include <span>
#include <string>
#include <vector>

#include "tables/table/table_row.h"
#include "tables/text/column_meaning.h"

namespace symbolon::office {

// Whether a row may consist of group headings: each cell has only a few words, and is neither a date nor a label with a
// colon.
bool MayHaveHeadings(const std::vector<std::string>& cells);

// Prepends the headings in `cells`, the row at `line`, to each column's heading in `groups`. If the row has no merged
// cells, each heading extends to the next heading.
void AddHeadings(const std::vector<std::string>& cells, uint64_t line, std::span<const MergedCells> merged,
                 std::vector<ColumnGroup>& groups);

}  // namespace symbolon::office
