// The formulas of derived slots. Each reads slots of its own record type by name.

#include <fmt/format.h>

#include <algorithm>
#include <chrono>

#include "identity/canonical/date.h"
#include "identity/catalogue/schema.h"
#include "identity/record.h"

namespace symbolon::identity::catalogue {
namespace {

using Day = std::chrono::year_month_day;
using std::chrono::sys_days;

constexpr int kLateAfterDays = 365;
constexpr int kAdultAge = 18;

std::optional<DateParts> DateOf(const Record& record, std::string_view name) {
  return ParseCanonicalDate(record.Get(name));
}

Day MakeDay(int year, int month, int day) {
  return {std::chrono::year(year), std::chrono::month(static_cast<unsigned>(month)),
          std::chrono::day(static_cast<unsigned>(day))};
}

// Gives nothing unless year, month and day are known.
std::optional<Day> FullDay(const std::optional<DateParts>& date) {
  if (!date || !date->full()) return std::nullopt;
  return MakeDay(*date->year, *date->month, *date->day);
}
std::optional<Day> FullDayOf(const Record& record, std::string_view name) {
  return FullDay(DateOf(record, name));
}

// The first and the last day that a date with a known year can mean.
Day Earliest(const DateParts& date) {
  return MakeDay(*date.year, date.month.value_or(1), date.day.value_or(1));
}
Day Latest(const DateParts& date) {
  if (date.day) return *FullDay(date);
  const std::chrono::year_month month(std::chrono::year(*date.year),
                                      std::chrono::month(static_cast<unsigned>(date.month.value_or(12))));
  return Day(month / std::chrono::last);
}

// A person born on 29 February is a year older on 1 March of a year without that day.
int FullYears(Day birth, Day on) {
  const bool birthday_ahead = std::pair(on.month(), on.day()) < std::pair(birth.month(), birth.day());
  return static_cast<int>(on.year()) - static_cast<int>(birth.year()) - (birthday_ahead ? 1 : 0);
}

Bytes Boolean(bool value) {
  return value ? "true" : "false";
}

std::optional<Bytes> YearOf(const Record& record, std::string_view name) {
  const std::optional<DateParts> date = DateOf(record, name);
  if (!date || !date->year) return std::nullopt;
  return std::to_string(*date->year);
}

}  // namespace

std::optional<Bytes> BirthYear(const Record& record) {
  return YearOf(record, "birth_date");
}

std::optional<Bytes> DeathYear(const Record& death) {
  return YearOf(death, "death_date");
}

std::optional<Bytes> MarriageYear(const Record& marriage) {
  return YearOf(marriage, "marriage_date");
}

std::optional<Bytes> OverAge(const Record& record, int age, std::string_view day) {
  const std::optional<DateParts> birth = DateOf(record, "birth_date");
  const std::optional<Day> on = FullDayOf(record, day);
  if (!birth || !birth->year || !on) return std::nullopt;
  if (FullYears(Latest(*birth), *on) >= age) return Boolean(true);
  if (FullYears(Earliest(*birth), *on) < age) return Boolean(false);
  return std::nullopt;
}

// If the full birth date is not known, nobody registered the birth when it happened.
std::optional<Bytes> LateRegistration(const Record& birth) {
  const std::optional<DateParts> born = DateOf(birth, "birth_date");
  const std::optional<Day> registered = FullDayOf(birth, "registration_date");
  if (!born || !registered) return std::nullopt;
  if (!born->full()) return Boolean(true);
  return Boolean((sys_days(*registered) - sys_days(*FullDay(born))).count() > kLateAfterDays);
}

std::optional<Bytes> ParentsKnown(const Record& birth) {
  // schema.h: the four names of a person stand together.
  const auto known = [&](std::string_view family_name) {
    const auto* const first = &birth.values[FindSlot(*birth.type, family_name)->number];
    return std::any_of(first, first + 4,
                       [](const std::optional<Bytes>& name) { return name && !name->empty(); });
  };
  const bool mother = known("mother_family_name");
  const bool father = known("father_family_name");
  return mother && father ? "both" : mother ? "mother" : father ? "father" : "none";
}

std::optional<Bytes> AdultFrom(const Record& birth) {
  const std::optional<Day> born = FullDayOf(birth, "birth_date");
  if (!born) return std::nullopt;
  Day adult = *born + std::chrono::years(kAdultAge);
  if (!adult.ok()) adult = adult.year() / std::chrono::March / 1;
  return FormatDate({static_cast<int>(adult.year()), static_cast<int>(static_cast<unsigned>(adult.month())),
                     static_cast<int>(static_cast<unsigned>(adult.day()))});
}

std::optional<Bytes> AgeAtDeath(const Record& death) {
  const std::optional<Day> born = FullDayOf(death, "birth_date");
  const std::optional<Day> died = FullDayOf(death, "death_date");
  if (!born || !died || *died < *born) return std::nullopt;
  return fmt::format("{}", FullYears(*born, *died));
}

std::optional<Bytes> BothOver18(const Record& marriage) {
  const std::optional<Day> one = FullDayOf(marriage, "party_1_birth_date");
  const std::optional<Day> two = FullDayOf(marriage, "party_2_birth_date");
  const std::optional<Day> on = FullDayOf(marriage, "marriage_date");
  if (!one || !two || !on) return std::nullopt;
  return Boolean(FullYears(*one, *on) >= kAdultAge && FullYears(*two, *on) >= kAdultAge);
}

}  // namespace symbolon::identity::catalogue
