#pragma once
// The people whom a record names, and whether two of them may be one. It only says whom a clerk should look at. Pure.

#include <string>
#include <vector>

#include "identity/record.h"

namespace symbolon::office {

// Personal data. Empty: not known.
struct NamedPerson {
  struct Spelling {
    std::vector<Bytes> family, given;  // identity::FoldedWords
  };
  std::vector<Spelling> names;
  Bytes heard_name, birth_date, sex, nationality, birth_country;
  Bytes personal_number, birth_number, passport;
  bool is_subject = false;  // the record is about this person, and not about a relative
};

// The subjects first. `passport` is that of the first.
std::vector<NamedPerson> PeopleNamedIn(const identity::Record& record, ByteView passport = {});

// The names and the dates of birth fit, or a number does. A twin has other names, and most namesakes another date.
bool MayBeTheDeceased(const NamedPerson& deceased, const NamedPerson& holder);
// Two things that make such a match too weak to rely on. The first: no number is shared, and a year of birth is missing.
bool HaveOnlyNamesInCommon(const NamedPerson& deceased, const NamedPerson& holder);
bool SexesDiffer(const NamedPerson& a, const NamedPerson& b);
// What to search a vault for, to find these holders.
std::vector<std::string> SearchesFor(const identity::Record& death, ByteView passport);

// Much wider: the names and dates of those who have fled are often written down by ear, or estimated.
bool MayHaveFled(const NamedPerson& named, const NamedPerson& protected_person);
// Whether the record itself shows it: by its type, or by a nationality that is no state's, or missing.
bool ShowsFlight(const identity::Record& record);

}  // namespace symbolon::office
