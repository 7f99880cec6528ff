#include "office/admission/revived.h"

#include <algorithm>

#include "base/status_macros.h"
#include "ledger/entries/batch.h"
#include "office/admission/known.h"
#include "office/model/by_hand.h"
#include "office/rules/merge.h"
#include "office/vault/log/log_line_facts.h"
#include "office/vault/records/number_shape.h"
#include "office/vault/records/recovery_notes.h"
#include "office/vault/search/people_index.h"
#include "office/vault/upgrade/upgrade.h"
#include "tables/record_rules.h"

namespace symbolon::office {
namespace {

// The grounds for which a record was suspended, as the log tells them.
struct LoggedSuspensions {
  std::set<std::string> open{};
  bool was_lifted_unasked = false;

  // Earlier releases lifted all causes at once, and did not log that a table suspends somebody who has died.
  void Follow(const LogLine& line) {
    if (line.act == ActName(Act::kSuspend)) {
      if (!IsCarriedOver(line)) open.insert(line.ground);
      return;
    }
    was_lifted_unasked |= line.detail.empty() && (open.size() > 1 || open.contains(kGroundDeath));
    open.clear();
  }
};
using SuspensionsInLog = std::map<RecordId, LoggedSuspensions>;  // by the newest version

absl::Status FollowSuspensions(Vault& vault, OfficeLog& log, uint64_t count, uint64_t offset,
                               SuspensionsInLog& all) {
  constexpr uint64_t kLinesAtOnce = 1000;
  for (uint64_t first = 1; first <= count; first += kLinesAtOnce) {
    ASSIGN_OR_RETURN(const std::vector<LogLine> lines,
                     log.Read(first, std::min(count, first + kLinesAtOnce - 1)));
    for (const LogLine& line : lines) {
      if (line.act != ActName(Act::kSuspend) && line.act != ActName(Act::kReinstate)) continue;
      for (const RecordId id : RangesIn(line.records).First(SIZE_MAX)) {
        ASSIGN_OR_RETURN(const RecordId newest, vault.records().NewestVersionOf(id + offset));
        all[newest].Follow(line);
      }
    }
  }
  return absl::OkStatus();
}

absl::StatusOr<SuspensionsInLog> ReadSuspensionsInLog(Vault& vault) {
  SuspensionsInLog all;
  for (const MergedVault& merged : vault.merged()) {
    OfficeLog log = vault.MergedLog(merged);
    RETURN_IF_ERROR(FollowSuspensions(vault, log, merged.log_lines, merged.offset, all));
  }
  ASSIGN_OR_RETURN(const uint64_t lines, LogLinesOfOlderReleases(vault));
  RETURN_IF_ERROR(FollowSuspensions(vault, vault.log(), lines, 0, all));
  return all;
}

struct NumberOfOriginal {
  Bytes number;
  std::optional<OfficeId> office;
  std::string_view why;
};

std::vector<NumberOfOriginal> NumbersOfOriginals(const HeldRecord& held) {
  std::vector<NumberOfOriginal> all = {{held.number, held.office, "same_number"}};
  if (held.office != kWholeAgency) all.push_back({held.number, kWholeAgency, "other_office"});
  if (const size_t dash = held.number.find('-'); dash != Bytes::npos) {
    for (const Bytes& part : {held.number.substr(dash + 1), held.number.substr(0, held.number.rfind('-'))})
      all.push_back({part, held.office, "new_number"});
  }
  return all;
}

// Returns the records that `held` may repeat, and how each was found. Of an erased one, only the number is left.
absl::StatusOr<std::vector<std::pair<StoredVersion, std::string_view>>> PossibleOriginals(
    Vault& vault, const HeldRecord& held) {
  const identity::RecordType& type = *held.record.type;
  std::vector<std::pair<StoredVersion, std::string_view>> all;
  for (const auto& [number, office, why] : NumbersOfOriginals(held)) {
    ASSIGN_OR_RETURN(
        std::vector<Candidate> some,
        CandidatesFor(vault, held.record, number, ErasedSpellings(vault, held.record, number), office));
    for (Candidate& one : some) all.emplace_back(std::move(one.stored), why);
  }
  ASSIGN_OR_RETURN(const auto before_merge, vault.search().KeysBeforeMerge(held.record, held.number));
  for (const auto& key : before_merge) {
    ASSIGN_OR_RETURN(const std::vector<RecordId> ids, vault.search().WithNumberKey(key.first));
    if (ids.empty()) continue;
    ASSIGN_OR_RETURN(const RecordId newest, vault.records().NewestVersionOf(ids[0]));
    ASSIGN_OR_RETURN(StoredVersion stored, ReadStored(vault, newest));
    all.emplace_back(std::move(stored), "same_number");
  }
  ASSIGN_OR_RETURN(
      const std::vector<PersonMatch> people,
      PeopleIndex(vault, PeopleIndex::kWithHistory).Find(SubjectsOf(held.record)[0], &held.record));
  for (const PersonMatch& match : people) {
    const identity::Record& other = match.held.record;
    // People rightly have several documents and marriages.
    const auto differs = [&](const identity::Slot& slot) {
      return slot.type == identity::ValueType::kDate &&
             other.values[slot.number] != held.record.values[slot.number];
    };
    const bool is_unique = type.name == "birth" || type.name == "death";
    if (other.type != &type || IsOfOtherSeries(match.held, held.record) ||
        match.likeness != Likeness::kSame || (!is_unique && std::ranges::any_of(type.slots, differs)))
      continue;
    ASSIGN_OR_RETURN(StoredVersion stored, ReadStored(vault, match.id));
    all.emplace_back(std::move(stored), match.held.office == held.office ? "new_number" : "other_office");
  }
  return all;
}

}  // namespace

absl::StatusOr<std::vector<uint64_t>> KeysOfOriginals(Vault& vault, const HeldRecord& held,
                                                      const std::vector<Bytes>& shapes) {
  std::vector<uint64_t> keys;
  for (const auto& [number, office, why] : NumbersOfOriginals(held)) {
    for (const auto& spellings :
         {{number}, OtherSpellings(number, shapes), ErasedSpellings(vault, held.record, number)}) {
      for (const Bytes& one : spellings)
        keys.push_back(vault.hashes().NumberKey(*held.record.type, one, office));
    }
  }
  ASSIGN_OR_RETURN(const auto before_merge, vault.search().KeysBeforeMerge(held.record, held.number));
  for (const auto& [key, is_close] : before_merge) keys.push_back(key);
  return keys;
}

absl::StatusOr<Doubt> FindOriginal(Vault& vault, RecordId id, const HeldRecord& held) {
  ASSIGN_OR_RETURN(const RecordIdentity record, vault.records().IdentityOf(id));
  ASSIGN_OR_RETURN(const auto originals, PossibleOriginals(vault, held));
  for (const auto& [other, why] : originals) {
    if (other.version.id == id || !other.version.attestation || other.ending == Ending::kUndone) continue;
    identity::Record corrected = held.record;
    const bool lacks_correction = other.held && KeepByHand(*other.held, corrected);
    if (other.version.standing == Standing::kValid && !other.suspended && !lacks_correction) continue;
    if (other.held && !MayBeSamePerson(other.held->record, corrected)) continue;
    ASSIGN_OR_RETURN(const RecordIdentity original, vault.records().IdentityOf(other.version.id));
    ASSIGN_OR_RETURN(const Access access, vault.records().AccessTo(other.version.id));
    // A duplicate that came later, and has ended, has revived nothing.
    if (access != Access::kHidden && (original < record || why != "new_number"))
      return Doubt{id, other.version.id, why};
  }
  return Doubt{id};
}

bool MayBeOfLostBatch(const std::vector<VaultBatch>& lost, RecordId first, const identity::Record& record) {
  return std::ranges::any_of(lost, [&](const VaultBatch& batch) {
    if (first < batch.first || !MayHaveExistedAt(record, batch.time_ms)) return false;
    const auto header = ledger::DecodeSignedBatch(batch.signed_batch);
    return header.ok() && header->header.record_type == record.type->type;
  });
}

absl::StatusOr<std::set<RecordId>> FindWronglyReinstated(Vault& vault) {
  ASSIGN_OR_RETURN(const SuspensionsInLog logged, ReadSuspensionsInLog(vault));
  std::set<RecordId> ids;
  for (const auto& [id, suspensions] : logged) {
    if (suspensions.was_lifted_unasked) ids.insert(id);
  }
  return ids;
}

}  // namespace symbolon::office
