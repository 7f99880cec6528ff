#pragma once
// These pure rules say when a record waits for a clerk because of another record of the same person.

#include <set>
#include <string>

#include "office/rules/decide.h"
#include "office/rules/people.h"

namespace symbolon::office {

// Tells whether the type is a document. A person has one birth and one death, but gets one document after another.
bool IsDocument(const identity::RecordType& type);
bool SufficesToHold(Likeness likeness, const identity::RecordType& type);
ByteView FirstBirthDate(const identity::Record& record);
// Returns index keys for a partial date of birth: to search with if `asks` is true, and otherwise to store. A search shares
// a key with each stored date that it fits.
std::vector<Bytes> WatchedPeriods(ByteView date, bool asks);
// Tells whether two records of one person are of one type and, if they are marriages, of the same couple and day.
bool AreOfSameKind(const identity::Record& a, const identity::Record& b);

// Tells whether a document repeats `ended`, which was revoked or suspended on these grounds, instead of replacing it.
bool RepeatsDocument(const identity::Record& document, const identity::Record& ended,
                     const std::set<std::string>& grounds);
// Tells whether the document was issued after `date`. It also returns true if either date is unknown.
bool MayBeIssuedAfter(const identity::Record& document, ByteView date);
// Tells whether `next` lacks the date or the kind of the dissolution that the marriage `before` has.
bool LosesDissolution(const identity::Record& before, const identity::Record& next);

// Tells whether a document's holder is linked to this birth by a stated number. Names alone do not count.
bool RestsOnBirth(const NamedPerson& holder, const NamedPerson& newborn, Likeness likeness);

}  // namespace symbolon::office
