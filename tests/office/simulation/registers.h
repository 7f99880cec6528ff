#pragma once
// The registers that an office may keep: the rows that each has about a person, and what no attested record may say.

#include <absl/strings/ascii.h>

#include <algorithm>
#include <string>

#include "identity/canonical/mrz.h"
#include "office/model/held_record.h"
#include "office/registering/given_records.h"
#include "tests/office/simulation/model.h"
#include "tests/office/simulation/people.h"

namespace symbolon::office::simulation {

struct Register {
  const char* type;
  const char* number;  // names of attributes
  const char* date;
  const char* contradiction;  // a setting that fits no record
  size_t agency;              // of the test network, which may issue the type
};

inline constexpr Register kBirths{"birth", "registration_number", "registration_date",
                                  "birth_date=2024-05-01", 0};
inline constexpr Register kDeaths{"death", "registration_number", "registration_date",
                                  "death_date=2024-05-01", 1};
inline constexpr Register kPassports{"travel_document", "document_number", "issue_date", "sex=M", 0};

inline std::string ZoneOf(const Person& person) {
  const auto padded = [](std::string text, size_t size) { return text.append(size - text.size(), '<'); };
  const auto checked = [](const std::string& text) { return text + identity::MrzCheckDigit(text); };
  std::string number = absl::AsciiStrToUpper(person.numbers[0]), born = person.born + 2;
  std::erase(number, '-');
  std::erase(born, '-');
  number = checked(padded(number.substr(number.find_first_not_of('0')), 9));
  const std::string rest = checked("490101") + checked(padded("", 14));
  return padded(
             absl::AsciiStrToUpper(std::string("P<ZMB") + person.family_names[1] + "<<" + person.given_name),
             44) +
         number + "ZMB" + checked(born) + "F" + rest + identity::MrzCheckDigit(number + checked(born) + rest);
}

// All rows of a register have the same columns. `is_faulty`: it must not be attested.
inline GivenRecord RowOf(const Register& of, int who, int spelling, int name, bool has_moved,
                         bool is_faulty) {
  const Person& person = kPeople[who];
  GivenAttributes row = {{of.number, person.numbers[spelling]},
                         {of.date, "2024-03-20"},
                         {"family_name", person.family_names[name]},
                         {"given_name", person.given_name},
                         {"birth_date", person.born},
                         {"birth_place", PlaceOf(who, has_moved)},
                         {"sex", "F"}};
  if (&of == &kBirths) row["given_name_latin"] = is_faulty ? person.given_name : "";
  if (&of == &kDeaths) row["death_date"] = is_faulty ? "2024-05-01" : "2024-03-19";
  if (&of == &kPassports) {
    row.insert({{"mrz", ZoneOf(person)},
                {"mrz_format", "td3"},
                {"document_code", "P"},
                {"issuing_state", "ZMB"},
                {"expiry_date", is_faulty ? "2048-01-01" : "2049-01-01"}});
  }
  return {of.type, row};
}

// `now` as TimeText gives it.
inline void JudgeAttested(const Register& of, const HeldRecord& held, const std::string& now) {
  const identity::Record& record = held.record;
  const Person& person = kPeople[PersonOf(record)];
  Demand(record.Get(of.date) <= now, "a date in the future was attested");
  Demand(record.Get("birth_date") <= record.Get(of.date) && record.Get("death_date") <= record.Get(of.date),
         "an event after its registration was attested");
  Demand(&of != &kPassports || (record.Get("sex") == "F" && record.Get("expiry_date") == "2049-01-01"),
         "a record that contradicts its zone was attested");
  Demand(record.Get("family_name_latin") != absl::AsciiStrToUpper(person.given_name),
         "a given name was attested as the family name");
  Demand(std::ranges::count(person.numbers, held.AsRegistered()) > 0 || held.AsRegistered().starts_with("N/"),
         "a number would not be printed as registered: " + held.AsRegistered());
}

}  // namespace symbolon::office::simulation
