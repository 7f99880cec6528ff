#include "office/model/table_outcome.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <map>

namespace symbolon::office {

std::string DoubtQuestion::Headline() const {
  return fmt::format("{} {}{}.", rows, rows == 1 ? "row waits" : "rows wait",
                     column.empty() ? "" : fmt::format(" because of the column \"{}\"", column));
}

std::string Unsearchable::Sentence() const {
  static const std::map<std::string_view, std::string_view> kDescriptions = {
      {"birth_year_only", "name and year of birth"},
      {"certificate", "the details on a certificate"},
      {"document", "document number"},
      {"heard", "similar spellings of the name"},
      {"name_set", "names in any order"},
      {"no_place", "name and date of birth"},
      {"one_family_name", "one of two family names"},
      {"parents", "the names of the parents"},
      {"personal_number", "personal number"},
      {"short_name", "first given name and family name"},
      {"strict", "name, date and province of birth"},
      {"zone", "machine-readable zone"}};
  const bool needs_full_date = std::ranges::find(missing, "birth_date") != missing.end() &&
                               by != "birth_year_only" && by != "parents" && by != "certificate";
  return fmt::format(
      "Partners cannot look these people up by {}, because no row has {}{}. If the table has such a column, "
      "add it to the mapping.",
      kDescriptions.contains(by) ? kDescriptions.at(by) : by, fmt::join(missing, " or "),
      needs_full_date ? " (with day and month)" : "");
}

}  // namespace symbolon::office
