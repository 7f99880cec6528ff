#include "office/rules/holder.h"

#include <algorithm>

#include "office/model/held_record.h"
#include "office/rules/people.h"
#include "tables/text/cell_guess.h"

namespace symbolon::office {
namespace {

bool HasPersonalNumber(const NamedPerson& person) {
  return !person.personal_number.empty() && !IsStandInNumber(person.personal_number);
}

// Spreadsheets remove leading zeros.
bool SharePersonalNumber(const NamedPerson& a, const NamedPerson& b) {
  const auto digits = [](ByteView number) {
    return number.substr(std::min(number.find_first_not_of('0'), number.size()));
  };
  return digits(a.personal_number) == digits(b.personal_number);
}

bool ShareBirthday(const NamedPerson& a, const NamedPerson& b) {
  return !a.birth_date.empty() && a.birth_date == b.birth_date;
}

}  // namespace

bool NamesHolder(const identity::Record& row, const identity::Record& held) {
  const NamedPerson named = SubjectsOf(row)[0], holder = SubjectsOf(held)[0];
  if (HasPersonalNumber(named) && HasPersonalNumber(holder)) return SharePersonalNumber(named, holder);
  const auto agree = [&](const NamedPerson::Spelling& a, const NamedPerson::Spelling& b) {
    const bool share_family = !a.family.empty() && a.family == b.family;
    // A whole name stands in the place of the family name.
    if (a.given.empty() && b.given.empty()) return share_family;
    return a.given == b.given && (share_family || ShareBirthday(named, holder));
  };
  return std::ranges::find_first_of(named.names, holder.names, agree) != named.names.end();
}

bool MayNameHolder(const identity::Record& row, const identity::Record& held) {
  const NamedPerson named = SubjectsOf(row)[0], holder = SubjectsOf(held)[0];
  const std::set<Bytes> words = NameWords(row);
  return words.empty() || std::ranges::find_first_of(words, NameWords(held)) != words.end() ||
         ShareBirthday(named, holder) || (HasPersonalNumber(named) && SharePersonalNumber(named, holder));
}

}  // namespace symbolon::office
