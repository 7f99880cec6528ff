#include "office/admission/former_numbers.h"

#include <algorithm>

#include "base/status_macros.h"
#include "office/admission/known.h"
#include "office/rules/filing.h"
#include "office/rules/people.h"
#include "office/vault/records/filings.h"
#include "office/vault/records/number_shape.h"
#include "office/vault/records/recovery_notes.h"
#include "tables/record_rules.h"

namespace symbolon::office {
namespace {

Resemblance ResemblanceTo(const Candidate& candidate, const identity::Record& row) {
  return candidate.stored.held ? ResemblanceOf(*candidate.stored.held, row) : Resemblance::kNone;
}

// Returns whether somebody else may have this number now. A number of the former shape stays taken, as it lacks a part.
absl::StatusOr<bool> AssumeFiledNumber(Vault& vault, const identity::Record& row, ByteView number,
                                       Candidate& candidate) {
  std::optional<HeldRecord>& held = candidate.stored.held;
  if (!held) return false;
  ASSIGN_OR_RETURN(const std::vector<Bytes> numbers, Filings(vault).NumbersOf(candidate.stored.version.id));
  if (!HasSpellingOf(numbers, number)) return false;
  if (!HasSpellingOf({held->number}, number)) AssumeNumber(row, number, *held);
  return !HasSpellingOf({numbers.back()}, number) && ShapeOf(numbers.back()).size() == ShapeOf(number).size();
}

// Nobody knows whose an erased record was. But it is not the row's if it is older, or has gone to an unrelated office.
absl::StatusOr<bool> MayBeErasedRecord(Vault& vault, const identity::Record& row, const Version& version) {
  if (version.id == kNoRecord) return true;
  if (!MayHaveExistedAt(row, version.time_ms)) return false;
  ASSIGN_OR_RETURN(const OfficeId owner, Filings(vault).OwnerOf(version.id));
  return !vault.hashes().HasLocalNumbers(*row.type) ||
         std::ranges::count(Filings(vault).Lineage(*row.type), owner) > 0;
}

// Another year of birth means another person, unless a corrected year would get round a decision about the record.
// So does another name, if the parts of the number are a guess: 12024 need not be 1/2024.
bool IsMereNamesake(const StoredVersion& stored, const identity::Record& row, bool is_guess) {
  const auto one = stored.held->record.Get("birth_date"), other = row.Get("birth_date");
  const bool is_other = (!one.empty() && !other.empty() && one.substr(0, 4) != other.substr(0, 4)) ||
                        (is_guess && ComparePeople({.names = SubjectsOf(stored.held->record)[0].names},
                                                   SubjectsOf(row)[0]) < Likeness::kPossible);
  return is_other && stored.version.standing == Standing::kValid && !stored.suspended &&
         !stored.held->by_hand && !stored.held->is_restricted;
}

absl::Status TryFormerNumber(Vault& vault, const identity::Record& row, ByteView number, OfficeId office,
                             Comparison& found, bool is_guess = false) {
  ASSIGN_OR_RETURN(const std::vector<Candidate> candidates, CandidatesFor(vault, row, number, {}, office));
  for (const Candidate& candidate : candidates) {
    if (found.returning && found.returning->version.id == candidate.stored.version.id) continue;
    if (ResemblanceTo(candidate, row) != Resemblance::kNone && IsMoreThanUndoneImport(candidate.stored) &&
        !IsMereNamesake(candidate.stored, row, is_guess))
      found.with_shorter_number = candidate.stored.version.id;
    if (candidate.stored.held) continue;
    ASSIGN_OR_RETURN(const bool may_be, MayBeErasedRecord(vault, row, candidate.stored.version));
    if (may_be) found.known = Known::kUndecided;
    found.may_be_erased |= may_be;
  }
  ASSIGN_OR_RETURN(const InRegister noted,
                   vault.register_notes().StandingInRegister(*row.type, number, office));
  Bytes canonical(number);
  std::erase(canonical, '-');
  ASSIGN_OR_RETURN(const auto old, vault.register_notes().StatusInFormat0(*row.type, canonical, office));
  const bool has_ended = noted != InRegister::kValid || (old && old != ledger::Status::kValid);
  if (found.with_shorter_number || (has_ended && candidates.empty())) found.known = Known::kUndecided;
  return absl::OkStatus();
}

}  // namespace

absl::Status FollowFilings(Vault& vault, const identity::Record& row, ByteView number,
                           std::vector<Candidate>& candidates) {
  const std::vector<OfficeId> offices = Filings(vault).Lineage(*row.type);
  if (offices.size() == 1 && !Filings(vault).is_used()) return absl::OkStatus();
  const size_t own = candidates.size();
  for (const OfficeId office : std::span(offices).subspan(1)) {
    ASSIGN_OR_RETURN(std::vector<Candidate> inherited, CandidatesFor(vault, row, number, {}, office));
    std::ranges::move(inherited, std::back_inserter(candidates));
  }
  std::vector<Candidate> present, former;
  Resemblance of_present = Resemblance::kNone, of_former = Resemblance::kNone;
  for (size_t i = 0; i < candidates.size(); ++i) {
    const bool is_undone = candidates[i].stored.ending == Ending::kUndone;
    const Resemblance resemblance = std::min(ResemblanceTo(candidates[i], row),
                                             is_undone ? Resemblance::kSimilar : Resemblance::kSamePerson);
    ASSIGN_OR_RETURN(const bool is_free, AssumeFiledNumber(vault, row, number, candidates[i]));
    if (i < own && !is_free) {
      of_present = std::max(of_present, resemblance);
      present.push_back(std::move(candidates[i]));
    } else if (resemblance >= of_former) {
      if (std::exchange(of_former, resemblance) < resemblance) former.clear();
      former.push_back(std::move(candidates[i]));
    }
  }
  candidates = std::move(of_former > of_present ? former : present);
  return absl::OkStatus();
}

absl::StatusOr<Comparison> CompareWithFormerNumbers(Vault& vault, const identity::Record& row,
                                                    ByteView number, const Comparison& by_number) {
  Comparison found;
  found.returning = by_number.returning;
  ASSIGN_OR_RETURN(const std::vector<Bytes> shapes, vault.shapes().NumberShapes(*row.type));
  std::vector<Bytes> former = ShorterNumbers(row, number, shapes);
  std::ranges::move(NumbersWithYear(row, number, shapes), std::back_inserter(former));
  for (const OfficeId office : Filings(vault).Lineage(*row.type)) {
    if (office != vault.log().office()) RETURN_IF_ERROR(TryFormerNumber(vault, row, number, office, found));
    for (const Bytes& one : former)
      RETURN_IF_ERROR(TryFormerNumber(vault, row, one, office, found,
                                      one.size() < number.size() && number.find('-') == ByteView::npos));
    if (!Filings(vault).is_used()) continue;
    ASSIGN_OR_RETURN(const bool is_doubtful,
                     RecoveryNotes(vault).IsDoubtful(vault.hashes().NumberKey(*row.type, number, office)));
    if (is_doubtful) found.known = Known::kUndecided;
    found.may_be_erased |= is_doubtful;
  }
  return found;
}

std::vector<Bytes> RelatedNumbers(const identity::Record& row, ByteView number,
                                  const std::vector<Bytes>& shapes) {
  std::vector<Bytes> others = OtherSpellings(number, shapes);
  std::ranges::move(ShorterNumbers(row, number, shapes), std::back_inserter(others));
  std::ranges::move(NumbersWithYear(row, number, shapes), std::back_inserter(others));
  return others;
}

std::vector<uint64_t> OtherNumberKeys(Vault& vault, const identity::Record& row, ByteView number,
                                      const std::vector<Bytes>& shapes) {
  const std::vector<Bytes> others = RelatedNumbers(row, number, shapes);
  std::vector<uint64_t> keys;
  if (others.empty() && !vault.hashes().HasLocalNumbers(*row.type)) return keys;
  for (const OfficeId office : Filings(vault).Lineage(*row.type)) {
    if (office != vault.log().office()) keys.push_back(vault.hashes().NumberKey(*row.type, number, office));
    for (const Bytes& other : others) keys.push_back(vault.hashes().NumberKey(*row.type, other, office));
  }
  return keys;
}

}  // namespace symbolon::office
