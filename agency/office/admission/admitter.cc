#include "office/admission/admitter.h"

#include <map>
#include <utility>

#include "base/status_macros.h"
#include "identity/travel_documents.h"
#include "office/admission/former_numbers.h"
#include "office/admission/known.h"
#include "office/rules/holder.h"
#include "office/vault/audit/log_export.h"
#include "office/vault/cases/cases.h"
#include "office/vault/cases/replaced_documents.h"
#include "office/vault/records/filings.h"
#include "office/vault/records/number_shape.h"
#include "office/vault/records/read_ahead.h"
#include "office/vault/records/recovery_notes.h"
#include "office/vault/sources/publications.h"
#include "office/vault/sources/survivors.h"

namespace symbolon::office {
namespace {

// The vault cannot tell a second visa from a first one whose own number was corrected.
absl::StatusOr<bool> HasOtherValidVisa(Vault& vault, const identity::Record& record, ByteView number) {
  if (identity::TravelKindOf(record) != identity::kVisaKind) return false;
  ASSIGN_OR_RETURN(const std::vector<Candidate> all, CandidatesFor(vault, *record.type, number));
  return std::ranges::any_of(all, [&](const Candidate& one) {
    const std::optional<HeldRecord>& held = one.stored.held;
    return held && one.stored.version.standing == Standing::kValid && MaySee(vault.log().actor(), *held) &&
           identity::TravelKindOf(held->record) == identity::kVisaKind &&
           IsSamePerson(held->record, record) && held->record.Get("expiry_date") >= record.Get("issue_date");
  });
}

absl::StatusOr<bool> IsCardWithNumberOfPassport(Vault& vault, const identity::Record& record,
                                                ByteView number) {
  if (identity::TravelKindOf(record) != identity::kCardKind) return false;
  ASSIGN_OR_RETURN(const std::vector<Candidate> all, CandidatesFor(vault, *record.type, number));
  return std::ranges::any_of(all, [&](const Candidate& one) {
    const std::optional<HeldRecord>& held = one.stored.held;
    return held && MaySee(vault.log().actor(), *held) &&
           identity::TravelKindOf(held->record) == identity::kPassportKind;
  });
}

// Whoever dismisses such a case refuses a reading of the row, and not its number.
bool OnlyDoubtsMapping(const Case& one) {
  return one.objections.size() == 1 && one.objections[0].kind == Objection::kNotForeseen;
}

bool WasHeldForFraud(const Case& one) {
  return std::ranges::any_of(one.objections, [](const Objection& objection) {
    return objection.kind == Objection::kRestsOnFraud ||
           std::ranges::count(objection.evidence.grounds, "fraud") > 0;
  });
}

// A clerk has said that the record must not return, so its revocation is no longer only its author's to take back.
bool KeepsRecordRevoked(const Case& dismissed) {
  return dismissed.may_return && std::ranges::any_of(dismissed.objections, [](const Objection& one) {
           return one.kind == Objection::kRevokedByOther && !one.IsRefusal();
         });
}

}  // namespace

absl::Status Admitter::Expect(const identity::Record& record, ByteView number) {
  if (!vault_.is_on_server()) return absl::OkStatus();
  const identity::RecordType& type = *record.type;
  ReadAhead ahead(vault_);
  ASSIGN_OR_RETURN(const std::vector<Bytes> shapes, vault_.shapes().NumberShapes(type));
  std::vector<Bytes> numbers = RelatedNumbers(record, number, shapes);
  numbers.emplace_back(number);
  for (const OfficeId office : Filings(vault_).Lineage(type)) {
    for (const Bytes& one : numbers) {
      const uint64_t key = vault_.hashes().NumberKey(type, one, office);
      ahead.Number(key);
      ahead.EndedNumber(key);
      if (Filings(vault_).is_used()) ahead.EndedNumber(DoubtKey(key));
      vault_.register_notes().Expect(type, one, office);
    }
  }
  if (!identity::SeriesOf(record).empty()) {
    ahead.Number(vault_.search().EndedKey(record, number));
    ahead.EndedNumber(vault_.search().EndedKey(record, number));
  }
  for (const uint64_t key : Cases(vault_).KeysOf(type, number)) ahead.Obstacles(key);
  people_.Expect(record);
  return absl::OkStatus();
}

absl::StatusOr<RecordFacts> Admitter::Gather(const identity::Record& record, ByteView number,
                                             const Comparison& found) {
  ASSIGN_OR_RETURN(RecordFacts facts,
                   size_ == kTable ? people_.OfRow(record, found) : people_.Of(record, found));
  ASSIGN_OR_RETURN(facts.replaces_valid_document, ReplacesValidDocument(vault_, record));
  ASSIGN_OR_RETURN(facts.was_restricted, WasRestricted(record, number, found));
  if (found.known == Known::kNew && !found.is_stranger) {
    ASSIGN_OR_RETURN(facts.has_other_visa, HasOtherValidVisa(vault_, record, number));
    ASSIGN_OR_RETURN(facts.has_number_of_passport, IsCardWithNumberOfPassport(vault_, record, number));
  }
  if (found.before && found.newest && CompletesDate(found.before->record, record)) {
    ASSIGN_OR_RETURN(const LoggedActs::Lines overridden, overrides_.About(*found.newest));
    facts.year_was_accepted = std::ranges::any_of(overridden, [](const auto& line) {
      return HasObjection(line.overridden, Objection::kNotForeseen) ||
             HasObjection(line.overridden, Objection::kNewReading);
    });
  }
  RETURN_IF_ERROR(AddRevocation(found, facts));
  facts.may_be_erased = found.known == Known::kNew && MayBeErasedUnseen(vault_, record, number);
  if (found.returning) {
    ASSIGN_OR_RETURN(StoredVersion returning, ReadToMakeValid(vault_, found.returning->version.id));
    facts.causes = std::move(returning.deaths);
  }
  if (found.before || found.known != Known::kChanged)
    RETURN_IF_ERROR(AddHeldRows(record, number, found, facts));
  if (found.known == Known::kEnded && found.ending != Ending::kByTable &&
      std::ranges::any_of(facts.dismissed, KeepsRecordRevoked))
    facts.revoked_by.insert(IdOfClerk());
  if (!facts.revoked_by.empty() || !facts.dismissed.empty()) facts.source = vault_.log().author().source;
  const std::optional<RecordId> like = found.newest ? found.newest : found.with_shorter_number;
  if (!like || (found.known != Known::kUndecided && !HasOtherNames(found))) return facts;
  ASSIGN_OR_RETURN(const Access access, vault_.records().AccessTo(*like));
  ASSIGN_OR_RETURN(facts.like_number, access == Access::kHidden ? Evidence() : people_.EvidenceOf(*like));
  return facts;
}

absl::StatusOr<Admission> Admitter::Judge(const identity::Record& record, ByteView number,
                                          const Comparison& found, const RowPolicy& policy,
                                          std::span<const Refusal> warnings) {
  ASSIGN_OR_RETURN(RecordFacts facts,
                   NeedsFacts(found, policy) ? Gather(record, number, found) : RecordFacts());
  return Admit(record, warnings, found, std::move(facts), policy);
}

absl::StatusOr<bool> Admitter::WasRestricted(const identity::Record& record, ByteView number,
                                             const Comparison& found) {
  if (HasOtherNames(found)) {
    ASSIGN_OR_RETURN(const HeldRecord ended, vault_.records().Record(*found.newest));
    return ended.is_restricted;
  }
  if (found.newest || found.returning) return false;
  if (!lost_restrictions_) {
    ASSIGN_OR_RETURN(lost_restrictions_, RecoveryNotes(vault_).LostRestrictions());
  }
  return !lost_restrictions_->empty() &&
         lost_restrictions_->contains(RecoveryNotes(vault_).RestrictedNumberMark(record, number));
}

absl::StatusOr<bool> Admitter::HasLastingGround(RecordId version) {
  ASSIGN_OR_RETURN(const LoggedActs::Lines lines, revocations_.AboutVersion(version));
  return std::ranges::any_of(lines,
                             [](const auto& line) { return !line.ground.empty() && line.ground != "error"; });
}

// Released jobs revoke a record and publish it again. That undoes nobody else's decision, unless a ground stands against it.
absl::StatusOr<bool> Admitter::IsOwnRevocation(RecordId version, Ending ending) {
  ASSIGN_OR_RETURN(const bool has_ground, HasLastingGround(version));
  ASSIGN_OR_RETURN(LoggedActs::Lines actors, revocations_.AboutVersion(version));
  std::erase_if(actors, [](const auto& line) { return line.actor.empty(); });
  ASSIGN_OR_RETURN(const std::optional<RecordId> survivor, CurrentSurvivorOf(vault_, version));
  // An upgrade has called each revocation a clerk's whose ground shows that.
  return (!has_ground || ending == Ending::kUnknown) && !survivor && !actors.empty() &&
         std::ranges::all_of(actors,
                             [&](const auto& line) { return line.actor == vault_.log().actor().name; });
}

// Releases before 0.5.0 did not note which table has revoked a record, so any table may take that back.
absl::Status Admitter::AddRevocation(const Comparison& found, RecordFacts& facts) {
  if (found.known != Known::kEnded || found.is_expired) return absl::OkStatus();
  facts.revoked_by = found.ending == Ending::kByTable ? found.revoked_by : std::set{IdOfClerk()};
  if (!found.newest || found.is_erased) return absl::OkStatus();
  ASSIGN_OR_RETURN(facts.revocation, people_.EvidenceOf(*found.newest));
  ASSIGN_OR_RETURN(const bool is_own,
                   found.ending != Ending::kByTable ? IsOwnRevocation(*found.newest, found.ending) : false);
  if (is_own) facts.revoked_by.clear();
  ASSIGN_OR_RETURN(const RecordHistory history, Publications(vault_).HistoryOf(*found.newest));
  ASSIGN_OR_RETURN(const std::vector<RecordId> versions, VersionsAcrossMoves(vault_, *found.newest));
  for (const RecordEvent& event : history) {
    if (event.kind != RecordEvent::kRevoked || std::ranges::count(versions, event.version) == 0 ||
        event.is_undone || event.source_name.empty())
      continue;
    facts.revoked_by.insert(IdOfSource(event.source_name));
    if (vault_.log().author().source.HasName(event.source_name)) continue;
    // A mapping that only seems to be an edit of the revoking one may be another list.
    ASSIGN_OR_RETURN(const bool has_ground, HasLastingGround(*found.newest));
    if (has_ground) facts.revoked_by.insert(kAnotherSource);
  }
  return absl::OkStatus();
}

absl::StatusOr<std::vector<Case>> Admitter::CasesOfRow(const identity::Record& record, ByteView number,
                                                       const Comparison& found) {
  std::vector<Case> all;
  if (size_ == kTable && !held_numbers_) {
    ASSIGN_OR_RETURN(held_numbers_, Cases(vault_).HeldNumbers());
  }
  if (held_numbers_ && held_numbers_->empty()) return all;
  for (const uint64_t key :
       Cases(vault_).KeysOf(*record.type, number, found.before ? found.before->office : std::nullopt)) {
    if (held_numbers_ && !std::ranges::binary_search(*held_numbers_, key)) continue;
    ASSIGN_OR_RETURN(const std::vector<Case> some, Cases(vault_).WithNumber(key));
    std::ranges::copy_if(some, std::back_inserter(all), [&](const Case& one) {
      return one.row && MaySee(vault_.log().actor(), *one.row) && one.IsOfSeries(record);
    });
  }
  std::ranges::sort(all, {}, &Case::id);
  return all;
}

// A refused row has no record that a renumbering could move.
absl::StatusOr<std::vector<Case>> Admitter::RefusalsBeforeRenumbering(const identity::Record& record,
                                                                      ByteView number) {
  std::vector<Case> all;
  if (!Filings(vault_).is_used() || !held_numbers_ || held_numbers_->empty()) return all;
  ASSIGN_OR_RETURN(const std::vector<Bytes> shapes, vault_.shapes().NumberShapes(*record.type));
  for (const Bytes& former : RelatedNumbers(record, number, shapes)) {
    ASSIGN_OR_RETURN(const std::vector<Case> some, CasesOfRow(record, former, {}));
    std::ranges::copy_if(some, std::back_inserter(all), [&](const Case& one) {
      return one.state == Case::kDismissed && one.values_mark == MarkOfValues(record);
    });
  }
  return all;
}

// Release 0.5.0 noted the ground only in the log. A refusal stands if its line cannot be found, as after a merge.
// An answer without a ground of its own inherits `fraud` from its case.
absl::StatusOr<bool> Admitter::RefusesNumber(const Case& dismissed) {
  if (OnlyDoubtsMapping(dismissed)) return false;
  if (dismissed.record != kNoRecord) return true;  // The answer is about a record, which stays as it is.
  const bool is_of_0_5_0 = dismissed.values_mark == 0;
  if (!is_of_0_5_0 && !dismissed.refuses_only_values) return true;
  if (!is_of_0_5_0 && !WasHeldForFraud(dismissed)) return false;
  if (!dismissal_grounds_) {
    ASSIGN_OR_RETURN(dismissal_grounds_, GroundsOfDismissals(vault_));
  }
  const auto ground = dismissal_grounds_->find(dismissed.id);
  return ground == dismissal_grounds_->end() || IsGraveGround(ground->second) ||
         (ground->second.empty() && !is_of_0_5_0);
}

// What other sources have decided about a held row counts, whichever of them publishes it. The refusal of a correction
// concerns only its values, because the record lives on.
absl::Status Admitter::AddHeldRows(const identity::Record& record, ByteView number, const Comparison& found,
                                   RecordFacts& facts) {
  ASSIGN_OR_RETURN(std::vector<Case> all, CasesOfRow(record, number, found));
  if (all.empty() && found.known == Known::kNew) {
    ASSIGN_OR_RETURN(all, RefusalsBeforeRenumbering(record, number));
  }
  std::map<std::string, const Case*> newest_of_source;
  for (const Case& one : all) {
    const bool is_correction = one.record != kNoRecord && !one.may_return;
    const bool has_values =
        one.values_mark != 0 && one.values_mark == MarkOfValues(found.unmerged ? *found.unmerged : record);
    const bool is_about_row = found.before
                                  ? has_values && (!IsAboutSomeValues(one) || !found.merge.conflicts.empty())
                                  : !is_correction || found.known == Known::kUndecided ||
                                        (has_values && !found.merge.conflicts.empty());
    if (one.state == Case::kDismissed && is_about_row && !is_undoing_) {
      ASSIGN_OR_RETURN(const bool is_refused, has_values ? true : RefusesNumber(one));
      if (is_refused || one.values_mark == 0) facts.dismissed.push_back(one);
      facts.is_refused |= is_refused;
    }
    if (found.before || (is_correction && one.state == Case::kDismissed)) continue;
    facts.was_restricted |= one.row->is_restricted;
    // The suspension of a held correction has reached its record, where a clerk may have lifted it.
    if (!is_correction) newest_of_source[one.source] = &one;
  }
  for (const auto& [source, one] : newest_of_source) {
    const bool is_of_stranger = one->reason == kCaseUnknownNumber && !MayNameHolder(one->row->record, record);
    if (one->is_suspended && !is_of_stranger && !vault_.log().author().source.HasName(source))
      facts.causes.insert(Cause::OfTable(source, one->ground));
  }
  return absl::OkStatus();
}

}  // namespace symbolon::office
