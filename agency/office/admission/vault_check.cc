#include "office/admission/vault_check.h"

#include <absl/container/flat_hash_set.h>

#include "base/status_macros.h"
#include "identity/travel_documents.h"
#include "office/admission/known.h"
#include "office/admission/people_check.h"
#include "office/rules/hold.h"
#include "office/rules/match_visa.h"
#include "office/vault/cases/cases.h"
#include "office/vault/database/read_scope.h"
#include "office/vault/maintenance/check_store.h"
#include "office/vault/notices/notice_matches.h"
#include "office/vault/notices/notice_store.h"
#include "office/vault/records/filings.h"
#include "office/vault/records/recovery_notes.h"
#include "office/vault/search/people_index.h"

namespace symbolon::office {
namespace {

constexpr uint64_t kCheckedAtOnce = 4096;

Author OwnerOfChecked(const HeldRecord& held) {
  return {{Actor::Kind::kConnector, "check", "", *held.office}};
}

// Tells whether the doubt comes from FindOriginal.
bool IsRepetition(const Doubt& doubt) {
  return doubt.why == "same_number" || doubt.why == "new_number" || doubt.why == "other_office";
}

// Judges stored records as if they arrived today.
class Readmission {
 public:
  explicit Readmission(Vault& vault) : vault_(vault), people_(vault) {}

  // Returns the objections that no clerk has overridden, and none for a record that is not valid.
  absl::StatusOr<std::vector<Doubt>> Objections(const StoredVersion& stored) {
    std::vector<Doubt> all;
    if (!stored.held || stored.suspended || stored.version.standing != Standing::kValid) return all;
    const RecordId id = stored.version.id;
    Comparison found;
    found.returning = std::make_shared<const StoredVersion>(StoredVersion{stored.version});
    // Admission names one record for each objection, so it is asked again without those that a clerk has settled.
    std::set<RecordId> settled;
    for (bool asks_again = true; std::exchange(asks_again, false);) {
      all.clear();
      ASSIGN_OR_RETURN(RecordFacts facts, people_.Of(stored.held->record, found, settled));
      const Admission admission = Admit(stored.held->record, {}, found, std::move(facts), {});
      for (const Objection& one : admission.objections) {
        all.push_back({id, one.evidence.id, one.reason()});
        ASSIGN_OR_RETURN(const bool is_overridden, WasOverridden(all.back()));
        ASSIGN_OR_RETURN(const bool is_other, IsOtherThanDeceased(all.back()));
        if (!is_overridden && !is_other) continue;
        all.pop_back();
        asks_again |= settled.insert(one.evidence.id).second;
      }
    }
    if (std::ranges::count(all, "after_death", &Doubt::why) == 0)
      RETURN_IF_ERROR(AddDeaths(stored, settled, all));
    return all;
  }

  // An override settles the attestation that it names. One that names none settles doubts of its kind. A person dies once,
  // however many records show it.
  absl::StatusOr<bool> WasOverridden(const Doubt& doubt) {
    ASSIGN_OR_RETURN(const auto lines, overrides_.About(doubt.id));
    if (lines.empty() || doubt.why == "lifted") return false;
    ASSIGN_OR_RETURN(const auto versions, doubt.against == kNoRecord
                                              ? std::vector<RecordId>()
                                              : vault_.records().AllVersions(doubt.against));
    std::set<std::string> named;
    for (const RecordId id : versions) {
      ASSIGN_OR_RETURN(const Version version, vault_.records().Get(id));
      named.insert("attestation " + AttestationText(version));
    }
    const bool is_about_number = IsRepetition(doubt) || doubt.why == "recovery";
    const auto settles = [&](const Objection& one) {
      if (named.contains(one.evidence.subject)) return true;
      if (one.kind == Objection::kAfterDeath) return doubt.why == one.reason();
      if (!one.evidence.subject.empty()) return false;
      return doubt.why == one.reason() ||
             (one.kind == Objection::kRepeatsRow && doubt.why == "repeats_ended") ||
             (is_about_number &&
              (one.kind == Objection::kErasedNumber || one.kind == Objection::kUncertainNumber));
    };
    return std::ranges::any_of(
        lines, [&](const auto& line) { return std::ranges::any_of(line.overridden, settles); });
  }

 private:
  absl::Status AddDeaths(const StoredVersion& stored, const std::set<RecordId>& settled,
                         std::vector<Doubt>& all) {
    ASSIGN_OR_RETURN(const Causes deaths, DeathsAgainst(vault_, stored));
    for (const Cause& death : deaths) {
      ASSIGN_OR_RETURN(const std::vector<DeathMark> marks, NoticeStore(vault_).MarksBy(death.notice));
      if (std::ranges::any_of(marks, [&](const DeathMark& mark) { return settled.contains(mark.id); }))
        continue;
      // An undecided match comes before a clerk with its notice.
      ASSIGN_OR_RETURN(const bool is_closed,
                       NoticeMatches(vault_).IsDecided(death.notice, stored.version.id));
      ASSIGN_OR_RETURN(const std::set<OfficeId> tasks, NoticeStore(vault_).Tasks(death.notice));
      if (!is_closed && tasks.contains(*stored.held->office)) continue;
      ASSIGN_OR_RETURN(const StoredNotice notice, NoticeStore(vault_).Get(death.notice));
      ASSIGN_OR_RETURN(const Access access,
                       notice.record ? vault_.records().AccessTo(*notice.record) : Access::kHidden);
      all.push_back(
          {stored.version.id, access == Access::kHidden ? kNoRecord : *notice.record, kCaseHolderDied});
    }
    return absl::OkStatus();
  }

  absl::StatusOr<bool> IsOtherThanDeceased(const Doubt& doubt) {
    if (doubt.against == kNoRecord) return false;
    NoticeStore store(vault_);
    ASSIGN_OR_RETURN(std::vector<DeathMark> marks, store.MarksOf(doubt.against));
    ASSIGN_OR_RETURN(const std::optional<StoredNotice> own, store.OfDeath(doubt.against));
    if (!own && marks.empty()) return false;
    return NoticeMatches(vault_).IsOtherPerson(own ? own->id : marks[0].notice, doubt.id);
  }

  Vault& vault_;
  PeopleCheck people_;
  LoggedActs overrides_{vault_, Act::kOverride};
};

// Reads each record once, and asks the database only about those that share a person or a number with a record that has a history.
class VaultScan {
 public:
  explicit VaultScan(Vault& vault) : vault_(vault), readmission_(vault) {}

  Readmission& readmission() { return readmission_; }
  uint64_t records() const { return records_; }

  // Gathers the records with a history, and returns the id at which the scan ends.
  absl::StatusOr<RecordId> Begin() {
    ASSIGN_OR_RETURN(const RecordId end, vault_.records().FirstUnsettled());
    ASSIGN_OR_RETURN(lost_, RecoveryNotes(vault_).LostWithoutHolds());
    ASSIGN_OR_RETURN(lifted_, FindWronglyReinstated(vault_));
    for (const identity::RecordType* const type : identity::AllRecordTypes()) {
      ASSIGN_OR_RETURN(shapes_[type->type], vault_.shapes().NumberShapes(*type));
    }
    ASSIGN_OR_RETURN(const auto not_valid, PeopleIndex(vault_).NotValid(INT64_MAX - 1));
    with_history_.insert(not_valid->begin(), not_valid->end());
    for (RecordId first = kFirstRecord; first < end; first += kCheckedAtOnce)
      RETURN_IF_ERROR(AddHistory(first));
    RETURN_IF_ERROR(people_.emplace(with_history_.size())
                        .AddRecords(vault_, {with_history_.begin(), with_history_.end()}, nullptr));
    return end;
  }

  // Returns the doubts about one step of versions. With `as_owners`, each is judged by what its own office may see.
  absl::StatusOr<std::vector<Doubt>> Step(RecordId first, RecordId end, bool as_owners,
                                          const OnChecked& on_record = nullptr) {
    ASSIGN_OR_RETURN(const auto records,
                     vault_.records().RecordsOf(first, std::min(kCheckedAtOnce, end - first)));
    std::vector<Doubt> all;
    for (size_t i = 0; i < records.size(); ++i) {
      const std::optional<HeldRecord>& held = records[i];
      if (!held || held->standing != Standing::kValid) continue;
      ++records_;
      const OfficeLog::As as(vault_.log(), as_owners ? OwnerOfChecked(*held) : vault_.log().author());
      if (on_record) RETURN_IF_ERROR(on_record(first + i, *held));
      ASSIGN_OR_RETURN(const auto keys, KeysOfOriginals(vault_, *held, shapes_[held->record.type->type]));
      if (std::ranges::any_of(keys, [&](uint64_t key) { return numbers_.contains(key); }) ||
          people_->MayHave(held->record) || lifted_.contains(first + i) ||
          MayBeOfLostBatch(lost_, first + i, held->record))
        RETURN_IF_ERROR(AddDoubts(first + i, all));
      if (as_owners && identity::TravelKindOf(held->record) == identity::kVisaKind)
        RETURN_IF_ERROR(AddLaterVisa(first + i, *held, all));
    }
    return all;
  }

 private:
  // A replaced version counts only if its record has had another number since.
  absl::Status AddHistory(RecordId first) {
    ASSIGN_OR_RETURN(const auto versions, CheckStore(vault_).Versions(first, first + kCheckedAtOnce));
    for (const auto& [id, number_key, has_left_number, was_corrected_by_hand] : versions) {
      if (was_corrected_by_hand) with_history_.insert(id);
      if (!has_left_number && !with_history_.contains(id)) continue;
      numbers_.insert(number_key);
      RETURN_IF_ERROR(AddFormerNumbers(id));
    }
    return absl::OkStatus();
  }

  absl::Status AddFormerNumbers(RecordId id) {
    ASSIGN_OR_RETURN(const auto versions,
                     Filings(vault_).is_used() ? vault_.records().AllVersions(id) : std::vector<RecordId>());
    for (const RecordId version : versions) {
      ASSIGN_OR_RETURN(const auto keys, CheckStore(vault_).FormerNumberKeys(version));
      numbers_.insert(keys.begin(), keys.end());
    }
    return absl::OkStatus();
  }

  // Release 0.5.0 published a correction of the optional data as a second visa, and left the first one valid.
  absl::Status AddLaterVisa(RecordId id, const HeldRecord& visa, std::vector<Doubt>& all) {
    ASSIGN_OR_RETURN(const auto others, CandidatesFor(vault_, *visa.record.type, visa.number));
    const auto later = std::ranges::find_if(others, [&](const Candidate& other) {
      return other.stored.version.id > id && other.stored.held && other.stored.ending != Ending::kUndone &&
             MayBeSameVisa(visa.record, other.stored.held->record);
    });
    if (later != others.end()) all.push_back({id, later->stored.version.id, kCaseVisaMayHaveEnded});
    return absl::OkStatus();
  }

  absl::Status AddDoubts(RecordId id, std::vector<Doubt>& all) {
    const ReadScope reads = vault_.CacheReads();
    ASSIGN_OR_RETURN(const Version version, vault_.records().Get(id));
    ASSIGN_OR_RETURN(const bool is_suspended, vault_.records().IsSuspended(version.attestation));
    if (version.erased || is_suspended) return absl::OkStatus();
    StoredVersion stored{version};
    ASSIGN_OR_RETURN(stored.held, vault_.records().Record(id));
    ASSIGN_OR_RETURN(Doubt revived, FindOriginal(vault_, id, *stored.held));
    ASSIGN_OR_RETURN(const RecordIdentity record, vault_.records().IdentityOf(id));
    if (revived.why.empty() && lifted_.contains(id)) revived.why = "lifted";
    if (revived.why.empty() && MayBeOfLostBatch(lost_, RecordId(record.value()), stored.held->record))
      revived.why = "recovery";
    if (!revived.why.empty()) all.push_back(revived);
    ASSIGN_OR_RETURN(const std::vector<Doubt> objections, readmission_.Objections(stored));
    all.insert(all.end(), objections.begin(), objections.end());
    return absl::OkStatus();
  }

  Vault& vault_;
  Readmission readmission_;
  std::vector<VaultBatch> lost_;
  std::set<RecordId> lifted_;
  std::map<uint16_t, std::vector<Bytes>> shapes_;
  absl::flat_hash_set<RecordId> with_history_;
  absl::flat_hash_set<uint64_t> numbers_;
  std::optional<PeopleFilter> people_;
  uint64_t records_ = 0;
};

// Returns whether the case is new. Its evidence is that of OpenCasesForFraud, so that one answer settles both.
absl::StatusOr<bool> OpenCaseOfDoubt(Vault& vault, const Doubt& doubt) {
  Case one{doubt.why == "rests_on_fraud" ? kCaseFraudulentBirth : std::string(doubt.why), doubt.id,
           doubt.against};
  if (IsRepetition(doubt)) one.reason = kCaseRevived;
  if (doubt.against != kNoRecord) {
    ASSIGN_OR_RETURN(const StoredVersion other, ReadStored(vault, doubt.against));

    one.evidence = "attestation " + AttestationText(other.version);
  }
  ASSIGN_OR_RETURN(const std::optional<Case::State> known, Cases(vault).StateOf(one));
  if (!known) RETURN_IF_ERROR(Cases(vault).Open(one));
  return !known;
}

// A record does not repeat one that was registered after it, such as the forgery of an identity thief.
absl::StatusOr<bool> IsOriginal(Vault& vault, const Doubt& doubt) {
  if (doubt.why != "repeats_ended" || doubt.against == kNoRecord) return false;
  ASSIGN_OR_RETURN(const RecordIdentity own, vault.records().IdentityOf(doubt.id));
  ASSIGN_OR_RETURN(const RecordIdentity other, vault.records().IdentityOf(doubt.against));
  return own < other;
}

// `records revived` lists more than admission stops: a record whose duplicate was revoked, or that was registered anew after an error.
absl::StatusOr<bool> NeedsCase(Vault& vault, Readmission& readmission, const Doubt& doubt) {
  if (IsRepetition(doubt)) {
    ASSIGN_OR_RETURN(const StoredVersion other, ReadStored(vault, doubt.against));
    ASSIGN_OR_RETURN(const HeldRecord own, vault.records().Record(doubt.id));
    const bool has_ended = other.version.standing != Standing::kValid || other.suspended;
    // Admission has compared the two people, and objects by itself if it must.
    if (other.held && has_ended &&
        ComparePeople(SubjectsOf(own.record)[0], SubjectsOf(other.held->record)[0]) == Likeness::kSame &&
        (doubt.why != "same_number" || !IsDocument(*own.record.type)))
      return false;
  }
  ASSIGN_OR_RETURN(const bool is_original, IsOriginal(vault, doubt));
  ASSIGN_OR_RETURN(const bool is_overridden, readmission.WasOverridden(doubt));
  return !is_original && !is_overridden;
}

// Adds the versions that may conflict across the merge because of this merged one.
absl::Status AddSuspects(Vault& vault, PeopleCheck& people, RecordId id, const HeldRecord& held,
                         bool has_causes, std::set<RecordId>& suspects) {
  if (held.standing != Standing::kValid || has_causes) {
    ASSIGN_OR_RETURN(const auto matches, PeopleIndex(vault).FindLinked(SubjectsOf(held.record)[0]));
    ASSIGN_OR_RETURN(const auto by_former_name, PeopleIndex(vault).FindByFormerIdentity(held));
    for (const auto* const some : {&matches, &by_former_name}) {
      for (const PersonMatch& match : *some) suspects.insert(match.id);
    }
    return absl::OkStatus();
  }
  ASSIGN_OR_RETURN(const RecordFacts facts, people.OfRow(held.record, {}));
  if (facts.ended || facts.death || facts.fraud) suspects.insert(id);
  return absl::OkStatus();
}

}  // namespace

absl::StatusOr<VaultChecked> CheckVault(Vault& vault, const OnChecking& on_progress,
                                        const OnChecked& on_record) {
  RETURN_IF_ERROR(CheckIsStateWide(vault.log().actor()));
  CheckStore store(vault);
  ASSIGN_OR_RETURN(const std::optional<uint64_t> position, store.Position());
  VaultScan scan(vault);
  ASSIGN_OR_RETURN(const RecordId end, scan.Begin());
  uint64_t opened = 0;
  for (RecordId first = RecordId::From(position).value_or(kFirstRecord); first < end;
       first += kCheckedAtOnce) {
    ASSIGN_OR_RETURN(const std::vector<Doubt> doubts, scan.Step(first, end, /*as_owners=*/true, on_record));
    for (const Doubt& doubt : doubts) {
      ASSIGN_OR_RETURN(const bool is_needed, NeedsCase(vault, scan.readmission(), doubt));
      ASSIGN_OR_RETURN(const bool is_new, is_needed ? OpenCaseOfDoubt(vault, doubt) : false);
      opened += is_new ? 1 : 0;
    }
    const RecordId next = std::min(first + kCheckedAtOnce, end);
    RETURN_IF_ERROR(store.SetPosition(next));
    RETURN_IF_ERROR(on_progress(next - kFirstRecord, end - kFirstRecord));
  }
  RETURN_IF_ERROR(store.ClearPosition());
  return VaultChecked{scan.records(), opened, position.has_value()};
}

absl::StatusOr<std::vector<Doubt>> FindRevived(Vault& vault) {
  VaultScan scan(vault);
  ASSIGN_OR_RETURN(const RecordId end, scan.Begin());
  std::vector<Doubt> all;
  for (RecordId first = kFirstRecord; first < end; first += kCheckedAtOnce) {
    ASSIGN_OR_RETURN(const std::vector<Doubt> doubts, scan.Step(first, end, /*as_owners=*/false));
    for (const Doubt& doubt : doubts) {
      ASSIGN_OR_RETURN(const bool is_original, IsOriginal(vault, doubt));
      if (!is_original && (all.empty() || all.back().id != doubt.id)) all.push_back(doubt);
    }
  }
  return all;
}

absl::Status CheckMerged(Vault& vault, MergeResult& result) {
  const MergedVault& merged = vault.merged().at(result.number - 1);
  ASSIGN_OR_RETURN(const auto with_causes, CheckStore(vault).WithCausesFrom(merged));
  std::set<RecordId> suspended, suspects;
  for (const RecordId id : with_causes) {
    ASSIGN_OR_RETURN(const RecordId newest, vault.records().NewestVersionOf(id));
    suspended.insert(newest);
  }
  std::map<uint16_t, PeopleCheck> by_type;
  for (RecordId first = kFirstRecord + merged.offset; merged.Has(first); first += kCheckedAtOnce) {
    ASSIGN_OR_RETURN(const auto records, vault.records().RecordsOf(first, kCheckedAtOnce));
    for (size_t i = 0; i < records.size(); ++i) {
      if (!records[i]) continue;
      PeopleCheck& people = by_type.try_emplace(records[i]->record.type->type, vault).first->second;
      RETURN_IF_ERROR(
          AddSuspects(vault, people, first + i, *records[i], suspended.contains(first + i), suspects));
    }
  }
  Readmission readmission(vault);
  for (const RecordId id : suspects) {
    ASSIGN_OR_RETURN(const StoredVersion stored, ReadStored(vault, id));
    const OfficeLog::As as(vault.log(), OwnerOfChecked(*stored.held));
    ASSIGN_OR_RETURN(const std::vector<Doubt> doubts, readmission.Objections(stored));
    for (const Doubt& doubt : doubts) {
      const bool is_named = doubt.against != kNoRecord;
      if ((is_named && merged.Has(id) == merged.Has(doubt.against)) || doubt.why == kCaseHolderDied) continue;
      // The merged vault's ids are the larger ones.
      const MergeConflict pair{MergeConflict::kEnded, std::max(id, doubt.against),
                               std::min(id, doubt.against)};
      if (!is_named || doubt.why != "repeats_ended" || IsDocument(*stored.held->record.type)) {
        RETURN_IF_ERROR(OpenCaseOfDoubt(vault, doubt).status());
      } else if (std::ranges::count(result.conflicts, pair) == 0) {
        result.conflicts.push_back(pair);
      }
    }
  }
  return absl::OkStatus();
}

}  // namespace symbolon::office
