#include "office/notices/decisions.h"

#include <fmt/format.h>

#include <algorithm>

#include "base/error_reason.h"
#include "base/status_macros.h"
#include "office/admission/known.h"
#include "office/admission/people_check.h"
#include "office/executor/begin.h"
#include "office/notices/comparer.h"
#include "office/rules/people.h"
#include "office/vault/log/office_log.h"

namespace symbolon::office {
namespace {

const ComparedRecord* FindCompared(const ShownNotice& shown, RecordId id) {
  const auto found = std::ranges::find_if(
      shown.records, [&](const ComparedRecord& one) { return one.stored.version.id == id; });
  return found == shown.records.end() ? nullptr : &*found;
}

// If twins have changed places, the clerk has two things to do: to confirm one record, and to undo the other.
bool LooksSwapped(const ShownNotice& shown) {
  const auto has = [&](bool is_marked) {
    return std::ranges::any_of(shown.records, [&](const ComparedRecord& one) {
      return one.is_marked == is_marked && one.is_match != is_marked;
    });
  };
  return shown.notice.Stands() && has(true) && has(false);
}

// That a clerk has not named a record does not say that it is somebody else's. Only a dismissal does.
absl::StatusOr<bool> LeavesSureMatch(Vault& vault, const ShownNotice& shown,
                                     const std::vector<RecordId>& named) {
  for (const ComparedRecord& one : shown.records) {
    const RecordId id = one.stored.version.id;
    if (!one.is_same || HasCause(one.stored.causes, Cause::kDeath) || std::ranges::count(named, id) > 0)
      continue;
    if (!HasWholeVault(vault.log().actor()) && one.stored.held->office != vault.log().office()) continue;
    ASSIGN_OR_RETURN(const bool is_decided, NoticeMatches(vault).IsDecided(shown.notice.id, id));
    if (!is_decided) return true;
  }
  return false;
}

// Dismissing a death that has ended, or a second notice of a death that is confirmed, says nothing about the person.
absl::Status NoteDecidedMatch(Vault& vault, const StoredNotice& notice, RecordId id, bool is_dismissed) {
  ASSIGN_OR_RETURN(const bool is_deceased, IsDeceased(vault, id));
  NoticeMatches matches(vault);
  return is_dismissed && notice.Stands() && !is_deceased ? matches.SetOtherPerson(notice.id, id)
                                                         : matches.SetDecided(notice.id, id);
}

constexpr char kNoticeDismissed[] = "dismissed";

}  // namespace

std::optional<OfficeId> NoticeDecisions::OwnOffice() const {
  return HasWholeVault(vault_.log().actor()) ? std::nullopt : std::optional(vault_.log().office());
}

// Only records that the actor may see count, so a restricted match leaves no trace.
absl::Status NoticeDecisions::ReadTasks(ShownNotice& shown) {
  ASSIGN_OR_RETURN(const std::set<OfficeId> tasks, store_.Tasks(shown.notice.id));
  ASSIGN_OR_RETURN(const std::vector<RecordId> matches, NoticeMatches(vault_).Of(shown.notice.id));
  const std::optional<OfficeId> own = OwnOffice();
  for (const RecordId id : matches) {
    ASSIGN_OR_RETURN(const Access access, vault_.records().AccessTo(id));
    ASSIGN_OR_RETURN(const OfficeId owner, OfficeToAskAbout(vault_, id));
    shown.has_hidden_match |= access == Access::kHidden && owner == own;
    shown.is_matched |= access != Access::kHidden;
    if (access == Access::kHidden || !tasks.contains(owner)) continue;
    ASSIGN_OR_RETURN(const bool is_decided, NoticeMatches(vault_).IsDecided(shown.notice.id, id));
    if (!is_decided) shown.waits_at.insert(owner);
  }
  const bool has_visible_match = shown.waits_at.erase(own.value_or(kWholeAgency)) > 0;
  shown.waits = own ? tasks.contains(*own) && (has_visible_match || !shown.has_hidden_match) : !tasks.empty();
  return absl::OkStatus();
}

absl::StatusOr<ShownNotice> NoticeDecisions::Read(uint64_t id, bool could_read) {
  ShownNotice shown;
  ASSIGN_OR_RETURN(shown.notice, store_.Get(id));
  RETURN_IF_ERROR(ReadTasks(shown));
  ASSIGN_OR_RETURN(const std::vector<DeathMark> marks, store_.MarksBy(id));
  const std::optional<OfficeId> own = OwnOffice();
  // Every clerk may read the vault's own deaths. A partner's notice is for the agency, and for those whom it concerns.
  bool is_concerned = could_read || shown.waits || !own || *own == kWholeAgency;
  for (const DeathMark& mark : marks)
    is_concerned = is_concerned || vault_.records().CheckMayChange(mark.id).ok();
  if (!is_concerned && !shown.notice.record)
    return WithReason(
        absl::NotFoundError(fmt::format(
            "notice {} does not wait here: it is for other offices, or the partner has taken it back", id)),
        "no_such_notice");
  absl::Status may_show =
      shown.notice.record ? vault_.records().CheckMayShow(*shown.notice.record) : absl::OkStatus();
  if (!may_show.ok() && (marks.empty() || !is_concerned)) return may_show;
  if (!may_show.ok()) return shown;  // what it has suspended can still be reinstated
  ASSIGN_OR_RETURN(shown.event, EventOf(vault_, shown.notice));
  return shown;
}

absl::StatusOr<NoticePage<ShownNotice>> NoticeDecisions::List(bool waiting, size_t most, uint64_t after) {
  const size_t read = most + kMostPassedOver;
  ASSIGN_OR_RETURN(const std::vector<uint64_t> ids,
                   waiting ? store_.Waiting(OwnOffice(), read, after)
                           : store_.Newest(read, after == 0 ? INT64_MAX : after));
  std::vector<ShownNotice> all;
  size_t i = 0;
  for (; i < ids.size() && all.size() < most; ++i) {
    absl::StatusOr<ShownNotice> shown = Read(ids[i]);
    if (absl::IsNotFound(shown.status()) || ReasonOf(shown.status()) == kNeedsDecision) continue;
    RETURN_IF_ERROR(shown.status());
    const bool is_gone = shown->notice.record && !shown->event && !shown->is_matched && !waiting;
    if (shown->waits == waiting && !is_gone) all.push_back(*std::move(shown));
  }
  return NoticePage<ShownNotice>{std::move(all), i < ids.size() || i == read ? ids[i - 1] : 0};
}

// Adds the record unless it is there already. Returns null if the actor cannot suspend it for a death.
absl::StatusOr<ComparedRecord*> NoticeDecisions::AddRecord(ShownNotice& shown, RecordId id) {
  if (const ComparedRecord* const known = FindCompared(shown, id))
    return &shown.records[known - shown.records.data()];
  if (!vault_.records().CheckMayChange(id).ok() || !vault_.records().CheckMayShow(id).ok()) return nullptr;
  ASSIGN_OR_RETURN(StoredVersion stored, ReadStored(vault_, id));
  if (!stored.held || stored.version.standing != Standing::kValid || !stored.version.attestation ||
      !ProvesIdentity(*stored.held->record.type))
    return nullptr;
  return &shown.records.emplace_back(ComparedRecord{std::move(stored)});
}

absl::StatusOr<ShownNotice> NoticeDecisions::Show(uint64_t id, const std::string& search, bool could_read) {
  ASSIGN_OR_RETURN(ShownNotice shown, Read(id, could_read));
  if (shown.notice.type != "death") return shown;
  ASSIGN_OR_RETURN(const std::vector<DeathMark> marks, store_.MarksBy(id));
  for (const DeathMark& mark : marks) {
    ASSIGN_OR_RETURN(ComparedRecord* const marked, AddRecord(shown, mark.id));
    if (marked != nullptr) marked->is_marked = true;
  }
  if (shown.event) RETURN_IF_ERROR(AddMatches(shown));
  ASSIGN_OR_RETURN(const std::vector<RecordId> noted, NoticeMatches(vault_).Of(id));
  for (const RecordId one : noted) {
    ASSIGN_OR_RETURN(ComparedRecord* const record, AddRecord(shown, one));
    if (record != nullptr && !record->is_marked) record->is_similar = !record->is_match;
  }
  if (search.empty()) return shown;
  constexpr size_t kMostFound = 50;
  ASSIGN_OR_RETURN(const std::vector<RecordId> found, vault_.search().Find(search, kMostFound + 1));
  shown.finds_more = found.size() > kMostFound;
  for (const RecordId one : found) RETURN_IF_ERROR(AddRecord(shown, one).status());
  return shown;
}

absl::Status NoticeDecisions::AddMatches(ShownNotice& shown) {
  const NamedPerson deceased = SubjectsOf(*shown.event, shown.notice.passport)[0];
  ASSIGN_OR_RETURN(const auto matches, DeathComparer(vault_).MatchesOf(*shown.event, shown.notice.passport));
  for (const PersonMatch& match : matches) {
    ASSIGN_OR_RETURN(ComparedRecord* const record, AddRecord(shown, match.id));
    if (record == nullptr) continue;
    // A record that had these names before a correction may be the twin's now.
    const Likeness likeness = match.is_linked ? match.likeness : ComparePeople(deceased, match.person);
    record->is_similar = likeness <= Likeness::kSimilar;
    record->is_match = !record->is_similar;
    record->is_same = likeness == Likeness::kSame;
    record->is_by_name_only = HaveOnlyNamesInCommon(deceased, match.person);
    record->sex_differs = SexesDiffer(deceased, match.person);
  }
  ASSIGN_OR_RETURN(auto expired, DeathComparer(vault_).ExpiredMatchesOf(shown.notice, *shown.event));
  for (PersonMatch& match : expired) {
    if (FindCompared(shown, match.id) != nullptr || !vault_.records().CheckMayChange(match.id).ok()) continue;
    ComparedRecord& record = shown.records.emplace_back();
    ASSIGN_OR_RETURN(record.stored, ReadStored(vault_, match.id));
    record.is_marked = record.stored.causes.contains({Cause::kDeath, shown.notice.id});
    record.expired = std::move(match.held);
  }
  return absl::OkStatus();
}

absl::Status NoticeDecisions::Apply(Registrar& registrar, Decided decided) {
  RETURN_IF_ERROR(Executor(registrar).Apply({decided.intent, std::move(decided.plan)}).status());
  for (const RecordId version : decided.intent.records.First(SIZE_MAX))
    RETURN_IF_ERROR(vault_.records().CheckMayShow(version));  // others may have revoked it
  return absl::OkStatus();
}

// The task stays open if the notice has changed since the clerk saw it, or has a match that the clerk may not see.
absl::Status NoticeDecisions::CloseTask(const ShownNotice& shown, const std::vector<RecordId>& versions,
                                        const char* how, bool stays_open) {
  const StoredNotice& seen = shown.notice;
  RETURN_IF_ERROR(vault_.log().CheckMayChange());
  ASSIGN_OR_RETURN(Transaction transaction, store_.Begin());
  ASSIGN_OR_RETURN(const StoredNotice now, store_.Get(seen.id));
  ASSIGN_OR_RETURN(std::set<OfficeId> tasks, store_.Tasks(seen.id));
  for (const RecordId version : versions) {
    ASSIGN_OR_RETURN(const RecordIdentity record, vault_.records().IdentityOf(version));
    RETURN_IF_ERROR(NoticeMatches(vault_).Add(seen.id, record, /*is_decided=*/false).status());
  }
  std::erase_if(tasks, [&](OfficeId office) { return office == OwnOffice().value_or(office); });
  if (now.sequence == seen.sequence && now.status == seen.status && now.values == seen.values &&
      !stays_open) {
    ASSIGN_OR_RETURN(const std::vector<RecordId> matches, NoticeMatches(vault_).Of(seen.id));
    for (const RecordId id : matches) {
      ASSIGN_OR_RETURN(const OfficeId owner, OfficeToAskAbout(vault_, id));
      if (!tasks.contains(owner) && vault_.records().CheckMayChange(id).ok())
        RETURN_IF_ERROR(NoteDecidedMatch(vault_, seen, id, std::string_view(how) == kNoticeDismissed));
    }
    if (!shown.has_hidden_match) RETURN_IF_ERROR(store_.SetTasks(seen.id, tasks));
  }
  RETURN_IF_ERROR(
      vault_.log()
          .Append({Act::kSettle, IdRanges::Of(versions), fmt::format("notice {}: {}", seen.id, how)})
          .status());
  return transaction.Commit();
}

absl::Status NoticeDecisions::CheckStands(Registrar& registrar, const ShownNotice& shown, bool by_hand) {
  const StoredNotice& notice = shown.notice;
  if (notice.status == kNoticeReplaced && notice.type == "death" && shown.event) {
    if (by_hand) return absl::OkStatus();
    return WithReason(absl::FailedPreconditionError("nothing was suspended: the partner has attested this "
                                                    "death anew, perhaps with a correction. Ask the partner "
                                                    "to release it again, or add --by-hand"),
                      "death_replaced");
  }
  Version death{.replaces = {}, .attestation = notice.attestation};
  if (notice.record) {
    ASSIGN_OR_RETURN(death, vault_.records().Get(*notice.record));
  }
  ASSIGN_OR_RETURN(const bool is_valid,
                   notice.Stands() ? IsValidOnLedger(registrar, death.attestation) : false);
  return CheckDeathIsValid(notice, shown.event.has_value(), is_valid);
}

absl::Status NoticeDecisions::Confirm(Registrar& registrar, uint64_t id,
                                      const std::vector<RecordId>& versions, bool by_hand) {
  if (versions.empty()) return absl::InvalidArgumentError("name the records that are to be suspended");
  RETURN_IF_ERROR(BeginChange(registrar, vault_, Act::kSettle));
  RETURN_IF_ERROR(inbox_.FollowNow(registrar.client(), registrar.trust(), {id}));
  RETURN_IF_ERROR(inbox_.Refresh(id));
  ASSIGN_OR_RETURN(const ShownNotice shown, Show(id));
  RETURN_IF_ERROR(CheckStands(registrar, shown, by_hand));
  std::vector<ComparedRecord> named;
  for (const RecordId version : versions) {
    RETURN_IF_ERROR(vault_.records().CheckMayChange(version));
    ComparedRecord& one = named.emplace_back();
    if (const ComparedRecord* const seen = FindCompared(shown, version)) {
      one = {{}, seen->is_match, seen->is_marked, seen->is_by_name_only, seen->sex_differs};
      if (seen->expired) one.expired = {seen->expired->number, seen->expired->record};
    }
    ASSIGN_OR_RETURN(one.stored, ReadStored(vault_, version));
  }
  ASSIGN_OR_RETURN(Decided decided, DecideDeath(id, named, by_hand));
  const OfficeLog::As with_ground(vault_.log(),
                                  {vault_.log().actor(), {kGroundDeath, vault_.log().why().reason}});
  RETURN_IF_ERROR(Apply(registrar, std::move(decided)));
  ASSIGN_OR_RETURN(const bool leaves_match, LeavesSureMatch(vault_, shown, versions));
  return CloseTask(shown, versions, by_hand ? "confirmed by hand" : "confirmed",
                   leaves_match || LooksSwapped(shown));
}

absl::StatusOr<Undone> NoticeDecisions::Undo(Registrar& registrar, uint64_t id,
                                             const std::vector<RecordId>& versions) {
  RETURN_IF_ERROR(BeginChange(registrar, vault_, Act::kReinstate));
  ASSIGN_OR_RETURN(const ShownNotice shown, Show(id));
  std::vector<StoredVersion> marked;
  ASSIGN_OR_RETURN(const std::vector<DeathMark> marks, store_.MarksBy(id));
  for (const DeathMark& mark : marks) {
    ASSIGN_OR_RETURN(StoredVersion stored, ReadToMakeValid(vault_, mark.id));
    const bool is_own_revoked = stored.held && stored.version.standing == Standing::kEnded &&
                                vault_.records().CheckMayChange(mark.id).ok();

    if (is_own_revoked || FindCompared(shown, mark.id) != nullptr) marked.push_back(std::move(stored));
  }
  ASSIGN_OR_RETURN(UnmarkDecision decision, DecideUndo(id, marked, versions));
  const Undone& undone = decision.undone;
  const OfficeLog::As with_ground(vault_.log(),
                                  {vault_.log().actor(), {kGroundDeath, vault_.log().why().reason}});
  RETURN_IF_ERROR(Apply(registrar, std::move(decision.reinstatement)));
  std::vector<RecordId> all = undone.reinstated;
  all.insert(all.end(), undone.staying.begin(), undone.staying.end());
  const bool is_all =
      std::cmp_equal(all.size(), std::ranges::count(shown.records, true, &ComparedRecord::is_marked));
  RETURN_IF_ERROR(is_all ? CloseTask(shown, all, "undone", LooksSwapped(shown))
                         : vault_.log().Note({Act::kSettle, IdRanges::Of(all),
                                              fmt::format("notice {}: undone in part", id)}));
  return undone;
}

absl::Status NoticeDecisions::Dismiss(uint64_t id) {
  ASSIGN_OR_RETURN(const ShownNotice shown, Read(id));
  return shown.waits ? CloseTask(shown, {}, kNoticeDismissed) : absl::OkStatus();
}

absl::Status NoticeDecisions::Erase(uint64_t id) {
  RETURN_IF_ERROR(CheckIsStateWide(vault_.log().actor()));
  ASSIGN_OR_RETURN(Transaction transaction, store_.Begin());
  ASSIGN_OR_RETURN(StoredNotice notice, store_.Get(id));
  if (notice.record)
    return absl::InvalidArgumentError("this death is a record of the vault: symbolon records erase");
  notice.presentation = notice.passport = "";
  RETURN_IF_ERROR(store_.Put(notice));
  RETURN_IF_ERROR(CloseTask({notice}, {}, "erased"));
  RETURN_IF_ERROR(transaction.Commit());
  return store_.PurgeDeleted();
}

}  // namespace symbolon::office
