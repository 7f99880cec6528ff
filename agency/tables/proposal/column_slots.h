#pragma once
// Which attribute a column has, and for which type of record the columns fit.

#include <functional>
#include <string>
#include <string_view>
#include <vector>

#include "identity/catalogue/catalogue.h"
#include "tables/proposal/date_guess.h"
#include "tables/text/cell_guess.h"
#include "tables/text/column_meaning.h"

namespace symbolon::office {

struct ColumnFacts {
  // `said` is what its name and heading mean, or the attribute that a person has chosen for it.
  ColumnFacts(const SampleColumn& of, ColumnMeaning said, DateGuess dates, bool chosen);

  const SampleColumn* column;
  ColumnMeaning meaning;
  DateGuess date;
  // What may be missing at the end of names like "Born" and "Registered". It follows from the cells.
  std::vector<std::string> endings;
  bool is_chosen;

  // `meaning`, but without a heading that may only seem to reach this far.
  ColumnMeaning CertainMeaning() const;
  // The column's name, likewise.
  const std::string& CertainHeading() const;
  // Whether its name refers to a passport or a "document", and not to a visa.
  bool IsAboutPassport() const;
  // Whether it may have a date that every record needs. A column that marks cancelled entries has dates only for those.
  bool HasDateOfMostRows(size_t rows) const;
};

// Whether most of its texts are words without a digit, as names are.
bool HoldsWords(const SampleColumn& column);
// Whether most of its texts are years, in some calendar.
bool HoldsYears(const SampleColumn& column);
// Whether the heading names another event than that of the date `attribute`, as "Date of marriage" does for birth_date.
bool NamesOtherEvent(const ColumnMeaning& heading, std::string_view attribute);
// Tells whether most of the column's texts begin like the machine-readable zone of a passport.
bool HoldsPassportZones(const SampleColumn& column);

// The parts of people's names, which have to be seen together.
enum class NamePart : uint8_t { kNone, kFamily, kGiven, kMiddle, kWhole };
NamePart NamePartOf(const ColumnFacts& column);

struct SlotGuess {
  const identity::Slot* slot = nullptr;  // null for none
  bool sure = false;
};

// Not for names, except those that have slots of their own, such as middle_name.
SlotGuess SlotOf(const ColumnFacts& column, const identity::RecordType& type);

// Whether a column has the numbers of cards or other documents that are not called passports.
bool HasCardNumbers(const std::vector<ColumnFacts>& columns);

// Returns the type that fits best among those for which `is_allowed` holds. It must hold for one.
const identity::RecordType& BestType(const std::vector<ColumnFacts>& columns,
                                     const std::function<bool(const identity::RecordType&)>& is_allowed);

}  // namespace symbolon::office
