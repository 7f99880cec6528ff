#pragma once
// These pure rules say whom a record shows to be a refugee or stateless, and what is stored to recognise these people.

#include <vector>

#include "office/rules/people.h"

namespace symbolon::office {

// Returns the people whom the record shows to be refugees or stateless: the holder of a protection status or of a
// refugee's travel document, and everybody whose nationality code is not that of a state. The record may be incomplete.
// If it names none of these people, the call is fast enough to run for every row of a table.
std::vector<NamedPerson> RefugeesNamedIn(const identity::Record& record);

// `kept` is a record in the vault's list of people whose data is withheld from partner states (ProtectedPeople).
// Returns everybody whom that entry protects: first the result of RefugeesNamedIn, and then the people whom the record is
// about, because the record links them to a protected person.
std::vector<NamedPerson> ProtectedBy(const identity::Record& kept);

// Tells whether two versions name their people with the same names, birth, sex and numbers.
bool NameSamePeople(const identity::Record& a, const identity::Record& b);

// Returns the record with nothing but names, birth, states of origin and numbers. RefugeesNamedIn finds the same people in it.
identity::Record OnlyIdentities(identity::Record record);

}  // namespace symbolon::office
