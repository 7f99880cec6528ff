#pragma once
// What the name of a column says, in any of the languages of vocabulary.cc.

#include <string>
#include <string_view>

namespace symbolon::office {

// "Apellidos de la madre" is {"mother_", "family_name"}, and "Date naiss." is {"", "birth_date"}.
struct ColumnMeaning {
  std::string whose;    // "mother_", "party_1_", ...; empty for the person whom the record is about
  std::string what;     // often an attribute; "name" for a whole name, or a part of it that is not known
  std::string letters;  // the name in upper case, without what is between its words
  size_t parts = 0;     // of which both are put together
  bool latin = false;   // it says that it has the Latin form
  bool sure = true;     // every word is known
};

ColumnMeaning MeaningOf(std::string_view column_name);

// Whether the heading of a column of dates names the date of registration, as "Registered on" does, but no bare "Date".
bool NamesRegistration(const ColumnMeaning& meaning);

struct ColumnGroup {
  std::string heading{};    // empty: the column is in no group
  std::string own{};        // the column's name without it
  size_t columns = 0;       // of the group
  bool is_exact = false;    // merged cells show where the group ends
  bool is_distant = false;  // an empty row stands below the heading, so it may be a title
};

// The person whom the heading above a column names, as ColumnMeaning::whose.
std::string WhoseColumn(const ColumnGroup& group);

inline bool NamesStatus(const ColumnMeaning& meaning) {
  return meaning.whose.empty() && meaning.what.starts_with("status_kind");
}

}  // namespace symbolon::office
