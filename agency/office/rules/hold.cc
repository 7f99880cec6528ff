#include "office/rules/hold.h"

#include "office/rules/people.h"

namespace symbolon::office {
namespace {

ByteView DateOfIssue(const identity::Record& document) {
  if (IsEvisa(*document.type) && document.Get("issue_date").empty()) return document.Get("valid_from");
  return document.Get(document.type->name == "protection_status" ? "granted_date" : "issue_date");
}

}  // namespace

bool IsGraveGround(std::string_view ground) {
  return ground == "fraud" || ground == "court_order";
}

bool IsDocument(const identity::RecordType& type) {
  return identity::FindSlot(type, "expiry_date") != nullptr;
}

// Many marriages give no dates of birth. Two names and a day are enough.
bool SufficesToHold(Likeness likeness, const identity::RecordType& type) {
  return likeness >= (type.name == "marriage" ? Likeness::kPossible : Likeness::kSame);
}

ByteView FirstBirthDate(const identity::Record& record) {
  return record.Get(record.type->name == "marriage" ? "party_1_birth_date" : "birth_date");
}

// Two dates fit if the shortest period of one is a period of the other. A star marks the longer periods of a watched date.
std::vector<Bytes> BirthDateKeys(ByteView date, bool asks) {
  std::vector<Bytes> periods = PeriodsOf(date);
  if (asks) periods.push_back(periods[0] + '*');
  for (size_t i = 1; !asks && i < periods.size(); ++i) periods[i] += '*';
  return periods;
}

bool AreOfSameKind(const identity::Record& a, const identity::Record& b) {
  if (a.type != b.type || a.Get("marriage_date") != b.Get("marriage_date")) return false;
  if (a.type->name != "marriage") return true;
  const std::vector<NamedPerson> one = SubjectsOf(a), other = SubjectsOf(b);
  const auto fit = [&](size_t i, size_t j) { return ComparePeople(one[i], other[j]) != Likeness::kNone; };
  return (fit(0, 0) && fit(1, 1)) || (fit(0, 1) && fit(1, 0));
}

// Offices end documents every day as they renew them, and tables give no ground. So only a copy waits, or what would get round
// a decision against the holder.
bool RepeatsDocument(const identity::Record& document, const identity::Record& ended,
                     const std::set<std::string>& grounds) {
  const ByteView issued = DateOfIssue(document), expiry = ended.Get("expiry_date");
  if (!expiry.empty() && expiry < issued) return false;
  if (std::ranges::any_of(grounds, IsGraveGround)) return true;
  const ByteView replaced = document.Get("replaces_document_number");
  if (grounds.contains("lost") || (!replaced.empty() && replaced == ended.Get("document_number")))
    return false;
  return issued == DateOfIssue(ended) && expiry == document.Get("expiry_date");
}

bool MayBeIssuedAfter(const identity::Record& document, ByteView date) {
  const ByteView issued = DateOfIssue(document);
  return issued.empty() || issued > date.substr(0, date.find('X'));
}

bool LosesDissolution(const identity::Record& before, const identity::Record& next) {
  const auto loses = [&](const char* name) { return !before.Get(name).empty() && next.Get(name).empty(); };
  return before.type->name == "marriage" && (loses("dissolution_date") || loses("dissolution_kind"));
}

bool RestsOnBirth(const NamedPerson& holder, const NamedPerson& newborn, Likeness likeness) {
  // The stated number may be one that the birth had before a correction, or that of its duplicate.
  if (newborn.is_newborn && likeness == Likeness::kSame && !holder.birth_number.empty()) return true;
  const std::vector<Bytes> stated =
      NumbersOf({.personal_number = holder.personal_number, .birth_number = holder.birth_number});
  return newborn.is_newborn && likeness >= Likeness::kPossible &&
         std::ranges::find_first_of(stated, NumbersOf(newborn)) != stated.end();
}

}  // namespace symbolon::office
