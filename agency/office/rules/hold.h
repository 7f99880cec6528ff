#pragma once
// These pure rules say when a record waits for a clerk because of another record of the same person.

#include <set>
#include <string>
#include <string_view>

#include "office/rules/decide.h"
#include "office/rules/people.h"

namespace symbolon::office {

// Tells whether the type is a document, such as a passport. A person can have several documents, but only one birth or
// death.
bool IsDocument(const identity::RecordType& type);
// Tells whether two people are alike enough that a record of this type must wait for a clerk.
bool SufficesToHold(Likeness likeness, const identity::RecordType& type);
// Returns the subject's date of birth. For a marriage, it returns that of the first party.
ByteView FirstBirthDate(const identity::Record& record);
// Returns index keys for a date of birth, which may be partial. If `asks` is true, they are the keys to search for, and
// otherwise the keys to store. A searched date shares a key with every compatible stored date.
std::vector<Bytes> BirthDateKeys(ByteView date, bool asks);
// Tells whether two records of one person are of one type and, if they are marriages, of the same couple and day.
bool AreOfSameKind(const identity::Record& a, const identity::Record& b);

// Tells whether the ground (the logged category of a change) is fraud or a court order. These two grounds concern the
// person, and not only one document.
bool IsGraveGround(std::string_view ground);
// Tells whether `document` is a repetition of the document `ended`, rather than its replacement. `ended` was revoked or
// suspended on these `grounds`.
bool RepeatsDocument(const identity::Record& document, const identity::Record& ended,
                     const std::set<std::string>& grounds);
// Tells whether the document was issued after `date`. It also returns true if either date is unknown.
bool MayBeIssuedAfter(const identity::Record& document, ByteView date);
// Tells whether `next` lacks the date or the kind of the dissolution that the marriage `before` has.
bool LosesDissolution(const identity::Record& before, const identity::Record& next);

// Tells whether a document's holder is linked to this birth by a stated number. Names alone do not count.
bool RestsOnBirth(const NamedPerson& holder, const NamedPerson& newborn, Likeness likeness);

}  // namespace symbolon::office
