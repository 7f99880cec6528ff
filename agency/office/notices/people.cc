#include "office/notices/people.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <cstdlib>

#include "identity/canonical/date.h"
#include "identity/canonical/folded_name.h"
#include "identity/canonical/heard_name.h"

namespace symbolon::office {
namespace {

using NameParts = std::vector<Bytes>;

NameParts Concatenated(NameParts first, const NameParts& second) {
  first.insert(first.end(), second.begin(), second.end());
  return first;
}

Bytes Joined(const NameParts& words) {
  return fmt::format("{}", fmt::join(words, ""));
}

// MINH ANH is MINHANH, the two names may be swapped, and a middle name may be missing.
bool IsSameSpelling(const NamedPerson::Spelling& a, const NamedPerson::Spelling& b) {
  NameParts fewer = Concatenated(a.family, a.given), more = Concatenated(b.family, b.given);
  if (Joined(fewer) == Joined(more) || Joined(fewer) == Joined(Concatenated(b.given, b.family))) return true;
  if (fewer.size() > more.size()) std::swap(fewer, more);
  std::ranges::sort(fewer);
  std::ranges::sort(more);
  return fewer.size() > 1 && std::ranges::includes(more, fewer);
}

bool ShareAWord(const NamedPerson::Spelling& a, const NamedPerson::Spelling& b) {
  const NameParts one = Concatenated(a.family, a.given), other = Concatenated(b.family, b.given);
  return std::ranges::find_first_of(one, other) != one.end();
}

bool HaveSameScripts(const NamedPerson::Spelling& a, const NamedPerson::Spelling& b) {
  return identity::ScriptsOf(Joined(Concatenated(a.family, a.given))) ==
         identity::ScriptsOf(Joined(Concatenated(b.family, b.given)));
}

bool AnyNames(const NamedPerson& a, const NamedPerson& b,
              bool (*fit)(const NamedPerson::Spelling&, const NamedPerson::Spelling&)) {
  return std::ranges::any_of(a.names, [&](const auto& one) {
    return std::ranges::any_of(b.names, [&](const auto& other) { return fit(one, other); });
  });
}

bool IsKnownAndSame(const Bytes& a, const Bytes& b) {
  return !a.empty() && a == b;
}

bool ShareANumber(const NamedPerson& a, const NamedPerson& b) {
  return IsKnownAndSame(a.personal_number, b.personal_number) ||
         IsKnownAndSame(a.birth_number, b.birth_number) || IsKnownAndSame(a.passport, b.passport);
}

// As far as both are known.
bool DatesAgree(const Bytes& a, const Bytes& b) {
  return a.empty() || b.empty() ||
         std::ranges::equal(a, b, [](char x, char y) { return x == y || x == 'X' || y == 'X'; });
}

bool HasYearOfBirth(const NamedPerson& person) {
  const auto date = identity::ParseCanonicalDate(person.birth_date);
  return date && date->year;
}

bool NationalitiesDiffer(const NamedPerson& a, const NamedPerson& b) {
  const auto is_of_state = [](const Bytes& code) { return !code.empty() && !code.starts_with("XX"); };
  return is_of_state(a.nationality) && is_of_state(b.nationality) && a.nationality != b.nationality;
}

}  // namespace

std::vector<NamedPerson> PeopleNamedIn(const identity::Record& record, ByteView passport) {
  std::vector<NamedPerson> all;
  for (const std::string_view prefix : {"", "party_1_", "party_2_", "mother_", "father_", "spouse_"}) {
    const auto get = [&](std::string_view name, std::string_view ending = "") {
      return Bytes(record.Get(fmt::format("{}{}{}", prefix, name, ending)));
    };
    NamedPerson person;
    for (const char* const ending : {"", "_latin", "_birth"}) {
      NamedPerson::Spelling name{identity::FoldedWords(get("family_name", ending)),
                                 identity::FoldedWords(get("given_name", ending))};
      if (!name.family.empty() || !name.given.empty()) person.names.push_back(std::move(name));
    }
    if (const Bytes married = get("family_name_after"); !married.empty())
      person.names.push_back({identity::FoldedWords(married), identity::FoldedWords(get("given_name"))});
    person.personal_number = get("personal_number");
    if (person.names.empty() && person.personal_number.empty()) continue;
    person.heard_name = identity::HeardName(get("family_name_latin"), get("given_name_latin"));
    person.birth_date = get("birth_date");
    person.sex = get("sex");
    person.nationality = get("nationality");
    person.birth_country = get("birth_country");
    person.is_subject = prefix.empty() || prefix.starts_with("party_");
    if (prefix.empty()) {
      person.birth_number =
          get(record.type->name == "birth" ? "registration_number" : "birth_registration_number");
      person.passport =
          get(record.type->name == "travel_document" ? "document_number" : "travel_document_number");
    }
    all.push_back(std::move(person));
  }
  if (all.empty()) all.emplace_back().is_subject = true;  // nothing but signs for a name
  if (!passport.empty()) all[0].passport = passport;
  return all;
}

// Another state or another office may have given the same number to somebody else.
bool MayBeTheDeceased(const NamedPerson& deceased, const NamedPerson& holder) {
  if (AnyNames(deceased, holder, IsSameSpelling) && DatesAgree(deceased.birth_date, holder.birth_date))
    return true;
  return ShareANumber(deceased, holder) &&
         (AnyNames(deceased, holder, ShareAWord) || IsKnownAndSame(deceased.birth_date, holder.birth_date));
}

bool HaveOnlyNamesInCommon(const NamedPerson& deceased, const NamedPerson& holder) {
  return !ShareANumber(deceased, holder) && !(HasYearOfBirth(deceased) && HasYearOfBirth(holder));
}

// X is unspecified.
bool SexesDiffer(const NamedPerson& a, const NamedPerson& b) {
  return (a.sex == "F" && b.sex == "M") || (a.sex == "M" && b.sex == "F");
}

std::vector<std::string> SearchesFor(const identity::Record& death, ByteView passport) {
  constexpr size_t kShortestPart = 2;
  std::vector<std::string> all = {Bytes(passport), Bytes(death.Get("personal_number")),
                                  Bytes(death.Get("birth_registration_number")),
                                  fmt::format("{} {}", death.Get("family_name"), death.Get("given_name"))};
  const NameParts family = identity::FoldedWords(death.Get("family_name_latin")),
                  given = identity::FoldedWords(death.Get("given_name_latin"));
  const auto add = [&](const NameParts& words) { all.push_back(fmt::format("{}", fmt::join(words, " "))); };
  const NameParts words = Concatenated(family, given);
  add(words);
  // The vault finds whole words, so two may be one there, one may be two, and one may be missing.
  for (size_t i = 0; i < words.size(); ++i) {
    NameParts other = words;
    other.erase(other.begin() + static_cast<ptrdiff_t>(i));
    if (other.size() > 1 && i >= family.size()) add(other);
    if (i < other.size()) {
      other[i].insert(0, words[i]);
      add(other);
    }
    for (size_t at = kShortestPart; at + kShortestPart <= words[i].size(); ++at) {
      other = words;
      other[i].insert(at, " ");
      add(other);
    }
  }
  std::erase_if(all, [](const std::string& one) { return one.find_first_not_of(' ') == std::string::npos; });
  for (std::string& one : all) std::ranges::replace(one, ':', ' ');  // it would name an office
  return all;
}

bool MayHaveFled(const NamedPerson& named, const NamedPerson& protected_person) {
  constexpr int kYearsOfEstimate = 2;
  if (ShareANumber(named, protected_person)) return true;
  const auto one = identity::ParseCanonicalDate(named.birth_date),
             other = identity::ParseCanonicalDate(protected_person.birth_date);
  if (one && other && one->year && other->year && std::abs(*one->year - *other->year) > kYearsOfEstimate)
    return false;
  if (one && one->full() && named.birth_date == protected_person.birth_date) {
    if (AnyNames(named, protected_person, ShareAWord)) return true;
    // Names in different scripts do not show that these are two people.
    if (!AnyNames(named, protected_person, HaveSameScripts) && !SexesDiffer(named, protected_person) &&
        !NationalitiesDiffer(named, protected_person))
      return true;
  }
  return IsKnownAndSame(named.heard_name, protected_person.heard_name) ||
         AnyNames(named, protected_person, IsSameSpelling);
}

// XXA is stateless, XXB and XXC are refugees, and XXX is not determined (ICAO Doc 9303-3).
bool ShowsFlight(const identity::Record& record) {
  return record.type->name == "protection_status" ||
         std::ranges::any_of(PeopleNamedIn(record), [](const NamedPerson& one) {
           return one.nationality.starts_with("XX") || (one.is_subject && one.nationality.empty());
         });
}

}  // namespace symbolon::office
