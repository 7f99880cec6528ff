#pragma once
// These pure rules say whom a record shows to be a refugee or stateless, and what is stored to recognise these people.

#include <vector>

#include "office/rules/people.h"

namespace symbolon::office {

// Returns the people whom the record shows to be refugees or stateless: the holder of a protection status or of a
// refugee's travel document, and everybody whose nationality code is not that of a state. The record may be incomplete.
// If it names none of these people, the call is fast enough to run for every row of a table.
std::vector<NamedPerson> WhoHasFled(const identity::Record& record);

// Returns the people who are protected because `kept` is in the vault's list ProtectedPeople. The result of WhoHasFled
// comes first. The record's subjects follow, because the record links them to a protected person.
std::vector<NamedPerson> ProtectedBy(const identity::Record& kept);

// Tells whether two versions name their people with the same names, birth, sex and numbers.
bool NameSamePeople(const identity::Record& a, const identity::Record& b);

// Returns the record with nothing but names, birth, nationality and numbers. WhoHasFled finds the same people in it.
identity::Record OnlyIdentities(identity::Record record);

}  // namespace symbolon::office
