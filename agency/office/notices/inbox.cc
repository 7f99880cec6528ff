#include "office/notices/inbox.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "base/encoding.h"
#include "base/status_macros.h"
#include "base/text_encoding.h"
#include "client/nodes/successors.h"
#include "office/notices/comparer.h"
#include "office/notices/walk.h"
#include "office/rules/people.h"
#include "office/vault/log/office_log.h"
#include "office/vault/notices/protected_people.h"

namespace symbolon::office {
namespace {

constexpr uint64_t kFollowedEveryMs = 86'400'000;
constexpr char kDeathsWalk[] = "all deaths";

// A clerk who confirms a death decides who has died, and when.
uint64_t HashOfPersonAndDate(const Vault& vault, const identity::Record& death) {
  const NamedPerson person = SubjectsOf(death)[0];
  Writer out;
  out.Vec32(death.Get("death_date")).Vec32(person.birth_date).Vec32(person.sex).Vec32(person.personal_number);
  out.Vec32(person.birth_number).Vec32(person.mother).Vec32(person.birth_order);
  out.Vec32(fmt::to_string(fmt::join(person.documents, " ")));
  for (const auto& [family, given] : person.names)
    out.Vec32(fmt::format("{}, {}", fmt::join(family, " "), fmt::join(given, " ")));
  Bytes all = out.Take();
  const WipeOnExit wipe(all);
  return vault.key().first().NumberHash(all);
}

// Releases up to 0.6.0 have stored this hash instead.
uint64_t HashOfValues(const Vault& vault, const identity::Record& record) {
  Bytes all = EncodeRecordWithSecret(record, "", {});
  const WipeOnExit wipe(all);
  return vault.key().first().NumberHash(all);
}

// A reissue also revokes an attestation, but names its successor.
absl::StatusOr<std::string> StatusOfEvent(api::Client& client, const ledger::Trust& trust,
                                          const StoredNotice& notice, api::AttestationStatus status) {
  if (status == api::AttestationStatus::kUnknown) return notice.status;
  if (status != api::AttestationStatus::kRevoked)
    return std::string(ledger::StatusName(static_cast<ledger::Status>(status)));
  const std::string agency = notice.partner.substr(0, notice.partner.find('.'));
  ASSIGN_OR_RETURN(const NewestVersion newest,
                   FollowSuccessors(client, trust, agency, notice.attestation.value(),
                                    {api::Freshness::Mode::kLinearizable, 0}));
  return newest.status == ledger::Status::kValid ? kNoticeReplaced
                                                 : std::string(ledger::StatusName(newest.status));
}

}  // namespace

// Within a transaction. Those who have suspended a record for it hear at once, and the others after the comparison.
absl::Status Inbox::Store(StoredNotice& notice, bool reopens) {
  if (!reopens) return store_.Put(notice);
  notice.compared_below = kNoRecord;
  RETURN_IF_ERROR(store_.Put(notice));
  RETURN_IF_ERROR(NoticeMatches(vault_).Reset(notice.id));
  RETURN_IF_ERROR(store_.SetTasks(notice.id, {}));
  return AskThoseWhoConfirmed(notice.id);
}

absl::Status Inbox::AskThoseWhoConfirmed(uint64_t id) {
  ASSIGN_OR_RETURN(const std::vector<DeathMark> marks, store_.MarksBy(id));
  for (const DeathMark& mark : marks) {
    ASSIGN_OR_RETURN(const OfficeId owner, OfficeToAskAbout(vault_, mark.id));
    RETURN_IF_ERROR(store_.AddTask(id, owner));
  }
  return absl::OkStatus();
}

// Within a transaction.
absl::Status Inbox::FollowOwn(StoredNotice& notice) {
  ASSIGN_OR_RETURN(const RecordId newest_id, vault_.records().NewestVersionOf(*notice.record));
  ASSIGN_OR_RETURN(const Version newest, vault_.records().Get(newest_id));
  notice.due_ms = newest.attestation ? kNeverDue : 0;
  if (!newest.attestation) return Store(notice, notice.id == 0);  // a correction is on its way
  ASSIGN_OR_RETURN(const bool is_suspended, vault_.records().IsSuspended(newest.attestation));
  const std::string status = newest.standing != Standing::kValid ? "revoked"
                             : is_suspended                      ? "suspended"
                                                                 : "valid";
  const bool is_new_version = std::exchange(notice.record, newest_id) != newest_id;
  ASSIGN_OR_RETURN(const std::optional<identity::Record> death, EventOf(vault_, notice));
  const uint64_t values = death ? HashOfPersonAndDate(vault_, *death) : 0;
  if (death && notice.values == HashOfValues(vault_, *death)) notice.values = values;
  const uint64_t before = std::exchange(notice.values, values);
  notice.is_corrected |= is_new_version && before != values && before != 0 && values != 0;
  const bool has_other_status = std::exchange(notice.status, status) != status;
  return Store(notice, has_other_status || (is_new_version && before != values) || notice.id == 0);
}

// Every death gets a notice. If only those with a match did, a notice would betray a restricted record.
absl::StatusOr<uint64_t> Inbox::NoticeOf(RecordId death) {
  ASSIGN_OR_RETURN(Transaction transaction, store_.Begin());
  ASSIGN_OR_RETURN(const std::optional<StoredNotice> known, store_.OfDeath(death));
  StoredNotice notice = known.value_or(StoredNotice{.time_ms = now_ms_, .record = death});
  RETURN_IF_ERROR(FollowOwn(notice));
  RETURN_IF_ERROR(transaction.Commit());
  return notice.id;
}

absl::StatusOr<bool> Inbox::Compare(uint64_t most) {
  constexpr size_t kAtOnce = 100;
  const auto take = [&](const std::vector<WalkedRecord>& deaths) -> absl::Status {
    ASSIGN_OR_RETURN(Transaction transaction, store_.Begin());
    for (const WalkedRecord& death : deaths) RETURN_IF_ERROR(NoticeOf(death.id).status());
    return transaction.Commit();
  };
  ASSIGN_OR_RETURN(const bool has_deaths,
                   WalkThroughNew(vault_, kDeathsWalk, *identity::FindRecordType("death"), kNoRecord, kAtOnce,
                                  most, take));
  ASSIGN_OR_RETURN(const std::vector<uint64_t> changed,
                   store_.Due(0, 0, std::min<uint64_t>(most, INT64_MAX)));
  for (const uint64_t id : changed) RETURN_IF_ERROR(Refresh(id));
  DeathComparer comparer(vault_);
  ASSIGN_OR_RETURN(const bool has_records, comparer.ReadNewRecords(most));
  ASSIGN_OR_RETURN(const bool has_compared, comparer.CompareDue(most));
  return has_deaths && changed.size() < most && has_records && has_compared;
}

absl::Status Inbox::Refresh(uint64_t id) {
  ASSIGN_OR_RETURN(const StoredNotice notice, store_.Get(id));
  if (notice.record && notice.due_ms == 0) RETURN_IF_ERROR(NoticeOf(*notice.record).status());
  return DeathComparer(vault_).CompareDue(1, id).status();
}

absl::Status Inbox::CompareAgain() {
  return store_.SetPosition(kRecordsWalk, kFirstRecord);
}

absl::StatusOr<std::vector<uint64_t>> Inbox::Due(uint64_t after, uint64_t most) {
  // Only a clock that was ahead can have planned so late a time.
  return store_.Due(now_ms_, after, most, /*too_late_ms=*/now_ms_ + 2 * kFollowedEveryMs);
}

absl::Status Inbox::Follow(api::Client& client, const ledger::Trust& trust, bool all) {
  constexpr uint64_t kAtOnce = 500;
  for (uint64_t after = 0;;) {
    ASSIGN_OR_RETURN(const std::vector<uint64_t> ids,
                     all ? store_.Due(kNeverDue - 1, after, kAtOnce) : Due(after, kAtOnce));
    if (ids.empty()) return absl::OkStatus();
    after = ids.back();
    RETURN_IF_ERROR(FollowNow(client, trust, ids));
  }
}

// Within a transaction. A replacement may be a correction, so it is news to those who have confirmed the death.
absl::Status Inbox::SetStatus(const StoredNotice& seen, const std::string& status, bool is_of_predecessor) {
  ASSIGN_OR_RETURN(StoredNotice notice, store_.Get(seen.id));
  if (notice.sequence != seen.sequence) return absl::OkStatus();  // a message has come meanwhile
  ASSIGN_OR_RETURN(const std::vector<DeathMark> marks, store_.MarksBy(notice.id));
  const bool matters = status != "revoked" && (!marks.empty() || !notice.presentation.empty());
  notice.due_ms = matters && !is_of_predecessor ? now_ms_ + kFollowedEveryMs : kNeverDue;
  const bool has_stood = notice.Stands(), has_changed = std::exchange(notice.status, status) != status;
  if (has_changed && !is_of_predecessor) RETURN_IF_ERROR(AskThoseWhoConfirmed(notice.id));
  return Store(notice, has_changed && !(has_stood && notice.Stands()));
}

absl::Status Inbox::FollowNow(api::Client& client, const ledger::Trust& trust,
                              const std::vector<uint64_t>& ids) {
  std::vector<StoredNotice> asked, of_predecessor;
  std::vector<uint64_t> numbers;
  for (const uint64_t id : ids) {
    ASSIGN_OR_RETURN(StoredNotice notice, store_.Get(id));
    if (notice.record || notice.status == kNoticeWithdrawn) continue;
    const bool is_here = notice.network == ToHex(trust.network());
    if (is_here) numbers.push_back(notice.attestation.value());
    (is_here ? asked : of_predecessor).push_back(std::move(notice));
  }
  std::vector<std::string> statuses(asked.size());
  if (!asked.empty()) {
    ASSIGN_OR_RETURN(const auto now,
                     client.GetStatus(numbers, {api::Freshness::Mode::kLinearizable, 0}, nullptr));
    for (size_t i = 0; i < asked.size(); ++i) {
      ASSIGN_OR_RETURN(statuses[i], StatusOfEvent(client, trust, asked[i], now[i]));
    }
  }
  ASSIGN_OR_RETURN(Transaction transaction, store_.Begin());
  for (size_t i = 0; i < asked.size(); ++i) RETURN_IF_ERROR(SetStatus(asked[i], statuses[i], false));
  for (const StoredNotice& one : of_predecessor)
    RETURN_IF_ERROR(SetStatus(one, one.Stands() ? kNoticeReplaced : one.status, true));
  RETURN_IF_ERROR(transaction.Commit());
  for (size_t i = 0; i < asked.size(); ++i) {
    if (asked[i].status != statuses[i]) RETURN_IF_ERROR(Refresh(asked[i].id));
  }
  return absl::OkStatus();
}

// A sender that was restored, or has reissued the record, releases again what it had sent.
absl::StatusOr<bool> Inbox::SaysTheSame(const StoredNotice& known, const NoticeMessage& message) {
  ASSIGN_OR_RETURN(const auto before, EventOf(vault_, known));
  ASSIGN_OR_RETURN(const auto now,
                   EventOf(vault_, {.type = known.type, .presentation = message.presentation}));
  return before && now && before->values == now->values;
}

absl::StatusOr<bool> Inbox::Has(const Partner& partner, const NoticeMessage& message) {
  ASSIGN_OR_RETURN(const std::optional<StoredNotice> known, store_.OfThread(partner.name(), message.thread));
  return known && known->sequence >= message.sequence;
}

absl::Status Inbox::Take(const Partner& partner, const NoticeMessage& message,
                         const identity::RecordType* type, const Digest& network,
                         AttestationNumber attestation) {
  ASSIGN_OR_RETURN(Transaction transaction, store_.Begin());
  ASSIGN_OR_RETURN(const std::optional<StoredNotice> known, store_.OfThread(partner.name(), message.thread));
  if (known && known->sequence >= message.sequence) return absl::OkStatus();
  StoredNotice notice = known.value_or(StoredNotice{.partner = partner.name(), .thread = message.thread});
  ASSIGN_OR_RETURN(const bool says_the_same, SaysTheSame(notice, message));
  const bool is_repeated = notice.network == ToHex(network) && notice.attestation == attestation;
  const bool is_same = type != nullptr && notice.Stands() && (is_repeated || says_the_same) &&
                       (message.passport.empty() || notice.passport == message.passport);
  notice.sequence = message.sequence;
  if (!is_same) notice.time_ms = now_ms_;
  notice.keep_until_ms = notice.time_ms + partner.keep_days * kFollowedEveryMs;
  notice.status = type == nullptr ? kNoticeWithdrawn : "valid";
  notice.due_ms = type == nullptr ? kNeverDue : now_ms_ + kFollowedEveryMs;
  if (type != nullptr && !is_same) {
    notice.is_corrected = !notice.network.empty();
    notice.passport = message.passport;
  }
  if (type != nullptr && !(is_same && is_repeated)) {
    notice.type = type->name;
    notice.network = ToHex(network);
    notice.attestation = attestation;
    notice.presentation = message.presentation;
  }
  RETURN_IF_ERROR(Store(notice, !is_same));
  if (partner.is_protection_agency && type != nullptr) {
    ASSIGN_OR_RETURN(const std::optional<identity::Record> death, EventOf(vault_, notice));
    if (death) RETURN_IF_ERROR(ProtectedPeople(vault_).AddDeceased({&*death}));
  }
  RETURN_IF_ERROR(vault_.log()
                      .Append({Act::kReceive,
                               {},
                               fmt::format("notice {} from {}: {}", notice.id, partner.name(), message.kind)})
                      .status());
  RETURN_IF_ERROR(transaction.Commit());
  return Refresh(notice.id);
}

}  // namespace symbolon::office
