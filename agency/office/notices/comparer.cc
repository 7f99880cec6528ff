#include "office/notices/comparer.h"

#include <algorithm>
#include <iterator>

#include "base/status_macros.h"
#include "identity/presentation.h"
#include "office/admission/expired.h"
#include "office/rules/death.h"
#include "office/vault/records/filings.h"
#include "office/vault/records/number_shape.h"

namespace symbolon::office {
namespace {

constexpr uint64_t kComparedAtOnce = 100;

}  // namespace

absl::StatusOr<std::optional<identity::Record>> EventOf(Vault& vault, const StoredNotice& notice) {
  if (notice.record) {
    absl::StatusOr<HeldRecord> held = vault.records().Record(*notice.record);
    if (absl::IsNotFound(held.status())) return std::nullopt;
    RETURN_IF_ERROR(held.status());
    return std::move(held->record);
  }
  const identity::RecordType* const type = identity::FindRecordType(notice.type);
  if (notice.presentation.empty() || type == nullptr) return std::nullopt;
  ASSIGN_OR_RETURN(identity::Presentation shown, identity::DecodePresentationText(notice.presentation));
  identity::Record record(*type);
  for (identity::Disclosure& one : shown.disclosures) record.values.at(one.slot) = std::move(one.value);
  return record;
}

absl::StatusOr<OfficeId> OfficeToAskAbout(Vault& vault, RecordId id) {
  ASSIGN_OR_RETURN(const RecordId newest, vault.records().NewestVersionOf(id));
  ASSIGN_OR_RETURN(const Version version, vault.records().Get(newest));
  return version.erased && !IsExpired(version) ? kWholeAgency : Filings(vault).OwnerOf(newest);
}

// A pending version is left to ReadNewRecords, because its id may still go to another record.
absl::StatusOr<std::vector<PersonMatch>> DeathComparer::MatchesOf(const identity::Record& record,
                                                                  ByteView passport) {
  const auto find_for = [&](OfficeId office) {
    const OfficeLog::As as(vault_.log(), {{Actor::Kind::kConnector, "notices", "", office}});
    return PeopleIndex(vault_).FindLinked(SubjectsOf(record, passport)[0], &record);
  };
  ASSIGN_OR_RETURN(auto found, find_for(kWholeAgency));
  std::vector<PersonMatch> matches;
  for (PersonMatch& one : found) {
    if (one.held.standing != Standing::kValid || !ProvesIdentity(*one.held.record.type)) continue;
    if (one.is_linked) {  // The link may be a restricted record of another office.
      ASSIGN_OR_RETURN(const auto seen, find_for(one.held.office.value_or(kWholeAgency)));
      if (std::ranges::count(seen, one.id, &PersonMatch::id) == 0) continue;
    }
    ASSIGN_OR_RETURN(const Version version, vault_.records().Get(one.id));
    if (version.attestation) matches.push_back(std::move(one));
  }
  return matches;
}

absl::StatusOr<std::vector<PersonMatch>> DeathComparer::ExpiredMatchesOf(const StoredNotice& notice,
                                                                         const identity::Record& death) {
  std::vector<PersonMatch> matches;
  for (const auto& [name, number] :
       {std::pair("birth", death.Get("birth_registration_number")), {"travel_document", notice.passport}}) {
    if (number.empty()) continue;
    const identity::RecordType& type = *identity::FindRecordType(name);
    // Where numbers repeat between offices, the death means one of its own office.
    ASSIGN_OR_RETURN(const OfficeId office,
                     notice.record ? OfficeToAskAbout(vault_, *notice.record) : kWholeAgency);
    // A stated number has no separators, so it may mean several records. Their spellings tell them apart.
    ASSIGN_OR_RETURN(const std::vector<Bytes> shapes, vault_.shapes().NumberShapes(type));
    std::vector<Bytes> spellings = OtherSpellings(number, shapes);
    spellings.emplace_back(number);
    for (const Bytes& spelling : spellings) {
      ASSIGN_OR_RETURN(const auto ids,
                       vault_.search().WithNumberKey(vault_.hashes().NumberKey(type, spelling, office)));
      for (const RecordId id : ids) {
        ASSIGN_OR_RETURN(const Version version, vault_.records().Get(id));
        if (!IsExpired(version)) continue;
        // It may have been restricted, so it must leave no trace in other offices.
        HeldRecord held{.number = spelling, .record = identity::Record(type), .is_restricted = true};
        ASSIGN_OR_RETURN(held.office, Filings(vault_).OwnerOf(id));
        matches.push_back({id, std::move(held), {}, Likeness::kSimilar});
      }
    }
  }
  return matches;
}

// A marriage counts, too: it can link a death to a birth under another name.
absl::Status DeathComparer::FindNoticesFor(const HeldRecord& held, std::set<uint64_t>& notices) {
  const OfficeLog::As whole_vault(vault_.log(), {{Actor::Kind::kConnector, "notices"}});
  std::vector<NamedPerson> people = SubjectsOf(held.record);
  for (size_t i = 0, subjects = people.size(); i < subjects; ++i) {
    ASSIGN_OR_RETURN(auto related,
                     PeopleIndex(vault_).FindLinked(people[i], i == 0 ? &held.record : nullptr));
    for (PersonMatch& one : related) {
      ASSIGN_OR_RETURN(const std::optional<StoredNotice> own, store_.OfDeath(one.id));
      if (own) notices.insert(own->id);
      ASSIGN_OR_RETURN(const std::vector<DeathMark> marks, store_.MarksOf(one.id));
      for (const DeathMark& mark : marks) notices.insert(mark.notice);
      people.push_back(std::move(one.person));
    }
  }
  for (const NamedPerson& person : people) {
    ASSIGN_OR_RETURN(const std::vector<uint64_t> of_partners, matches_.About(person));
    notices.insert(of_partners.begin(), of_partners.end());
  }
  notices.erase(0);  // a clerk has suspended the record for a death without a notice
  return absl::OkStatus();
}

absl::StatusOr<bool> DeathComparer::ReadNewRecords(uint64_t most) {
  ASSIGN_OR_RETURN(RecordId next, store_.Position(kRecordsWalk));
  ASSIGN_OR_RETURN(const RecordId end, store_.Position("types"));
  if (next >= end || most == 0) return next >= end;
  // After a large table, it is faster to start from the deaths.
  ASSIGN_OR_RETURN(const bool has_more_deaths, matches_.HasNotices(end - next));
  if (!has_more_deaths || next == kFirstRecord) {
    ASSIGN_OR_RETURN(Transaction transaction, store_.Begin());
    RETURN_IF_ERROR(matches_.DemandAll());
    RETURN_IF_ERROR(store_.SetPosition(kRecordsWalk, next = end));
    RETURN_IF_ERROR(transaction.Commit());
  }
  while (next < end && most > 0) {
    const uint64_t count = std::min({kComparedAtOnce, most, end - next});
    ASSIGN_OR_RETURN(const auto records, vault_.records().RecordsOf(next, count));
    std::set<uint64_t> notices;
    for (const std::optional<HeldRecord>& held : records) {
      if (held && held->standing == Standing::kValid && held->record.type->name != "death")
        RETURN_IF_ERROR(FindNoticesFor(*held, notices));
    }
    ASSIGN_OR_RETURN(Transaction transaction, store_.Begin());
    for (const uint64_t notice : notices) RETURN_IF_ERROR(matches_.Demand(notice));
    RETURN_IF_ERROR(store_.SetPosition(kRecordsWalk, next += count));
    RETURN_IF_ERROR(transaction.Commit());
    most -= count;
  }
  return next >= end;
}

// A record that a clerk has confirmed also describes the deceased, perhaps in quite another spelling than the death.
absl::StatusOr<std::vector<PersonMatch>> DeathComparer::Candidates(const StoredNotice& notice) {
  std::vector<PersonMatch> all;
  if (notice.type != "death") return all;
  ASSIGN_OR_RETURN(const std::optional<identity::Record> event, EventOf(vault_, notice));
  if (event) {
    ASSIGN_OR_RETURN(all, MatchesOf(*event, notice.passport));
    ASSIGN_OR_RETURN(std::vector<PersonMatch> expired, ExpiredMatchesOf(notice, *event));
    std::ranges::move(expired, std::back_inserter(all));
  }
  ASSIGN_OR_RETURN(const std::vector<DeathMark> marks, store_.MarksBy(notice.id));
  for (const DeathMark& mark : marks) {
    const absl::StatusOr<HeldRecord> held = vault_.records().Record(mark.id);
    if (absl::IsNotFound(held.status())) continue;
    RETURN_IF_ERROR(held.status());
    ASSIGN_OR_RETURN(std::vector<PersonMatch> more, MatchesOf(held->record));
    std::erase_if(more, [&](const PersonMatch& one) {
      return one.likeness != Likeness::kSame ||
             (held->former.is_confidential && one.held.office != held->office);
    });
    std::ranges::move(more, std::back_inserter(all));
  }
  if (!notice.record || !event) return all;
  ASSIGN_OR_RETURN(const HeldRecord death, vault_.records().Record(*notice.record));
  if (IsRestricted(death))
    std::erase_if(all, [&](const PersonMatch& one) { return one.held.office != death.office; });
  return all;
}

// Somebody must read what a partner has sent, and can search by hand. A restored vault may have forgotten that a death was
// confirmed, so there somebody must also hear that it was taken back.
absl::StatusOr<bool> DeathComparer::NeedsReader(const StoredNotice& notice) {
  if (notice.record) return false;
  if (notice.Stands() || notice.type != "death") return !notice.presentation.empty();
  return store_.WasRestored();
}

absl::Status DeathComparer::AskOffices(const DueComparison& due, const std::vector<PersonMatch>& candidates) {
  ASSIGN_OR_RETURN(StoredNotice notice, store_.Get(due.notice));
  ASSIGN_OR_RETURN(const std::vector<DeathMark> marks, store_.MarksBy(notice.id));
  ASSIGN_OR_RETURN(const std::set<OfficeId> tasks, store_.Tasks(notice.id));
  ASSIGN_OR_RETURN(bool needs_reader, NeedsReader(notice));
  for (const PersonMatch& one : candidates) {
    const bool is_marked = std::ranges::count(marks, one.id, &DeathMark::id) > 0;
    ASSIGN_OR_RETURN(const bool matters, notice.Stands() || is_marked ? true : MayHaveLostMark(one.id));
    if (!matters) continue;
    // To the agency, a notice with only restricted matches must look like one without any.
    needs_reader &= IsRestricted(one.held);
    ASSIGN_OR_RETURN(const RecordIdentity record, vault_.records().IdentityOf(one.id));
    const bool was_shown =
        record.value() < notice.compared_below.value() && !one.is_linked && one.likeness > Likeness::kSimilar;
    const OfficeId owner = one.held.office.value_or(kWholeAgency);
    const bool is_decided = (was_shown || is_marked) && !tasks.contains(owner);
    ASSIGN_OR_RETURN(const bool is_new, matches_.Add(notice.id, record, is_decided));
    if (is_new && !is_decided) RETURN_IF_ERROR(store_.AddTask(notice.id, owner));
  }
  if (due.is_unread && needs_reader) RETURN_IF_ERROR(store_.AddTask(notice.id, kWholeAgency));
  return std::exchange(notice.compared_below, kNoRecord) == kNoRecord ? absl::OkStatus() : store_.Put(notice);
}

absl::StatusOr<bool> DeathComparer::MayHaveLostMark(RecordId id) {
  ASSIGN_OR_RETURN(const Version version, vault_.records().Get(id));
  ASSIGN_OR_RETURN(const bool is_suspended, vault_.records().IsSuspended(version.attestation));
  return is_suspended ? store_.IsFromBackup(id) : false;
}

// The keys come before the search, so a record that arrives meanwhile is found from one side or the other.
absl::Status DeathComparer::IndexIfOfPartner(const StoredNotice& notice) {
  if (notice.record || notice.type != "death") return absl::OkStatus();
  ASSIGN_OR_RETURN(Transaction transaction, store_.Begin());
  ASSIGN_OR_RETURN(const StoredNotice now, store_.Get(notice.id));
  ASSIGN_OR_RETURN(const std::optional<identity::Record> event, EventOf(vault_, now));
  if (event) RETURN_IF_ERROR(matches_.Index(now.id, SubjectsOf(*event, now.passport)[0]));
  return transaction.Commit();
}

absl::StatusOr<bool> DeathComparer::CompareDue(uint64_t most, uint64_t first) {
  while (true) {
    ASSIGN_OR_RETURN(const auto due, matches_.Due(first, std::clamp<uint64_t>(most, 1, kComparedAtOnce)));
    if (due.empty() || most == 0) return due.empty();
    std::vector<std::vector<PersonMatch>> candidates;
    for (const DueComparison& one : due) {
      ASSIGN_OR_RETURN(const StoredNotice notice, store_.Get(one.notice));
      RETURN_IF_ERROR(IndexIfOfPartner(notice));
      ASSIGN_OR_RETURN(candidates.emplace_back(), Candidates(notice));
    }
    ASSIGN_OR_RETURN(Transaction transaction, store_.Begin());
    for (size_t i = 0; i < due.size(); ++i) {
      ASSIGN_OR_RETURN(const bool is_current, matches_.Settle(due[i]));
      if (is_current) RETURN_IF_ERROR(AskOffices(due[i], candidates[i]));
    }
    RETURN_IF_ERROR(transaction.Commit());
    most -= due.size();
  }
}

}  // namespace symbolon::office
