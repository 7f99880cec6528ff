#include "office/publish/known.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "base/status_macros.h"
#include "client/files.h"
#include "office/publish/by_hand.h"
#include "office/vault/approvals.h"

namespace symbolon::office {
namespace {

using identity::ValueType;

enum class Same : uint8_t { kNo, kYes, kUnknown };

Same HaveSameDate(const identity::Record& a, const identity::Record& b, ValueType type) {
  Same same = Same::kUnknown;
  for (const identity::Slot& slot : a.type->slots) {
    const std::optional<Bytes>& date = a.values[slot.number];
    if (slot.type != type || !date || !b.values[slot.number]) continue;
    if (date == b.values[slot.number]) return Same::kYes;
    same = Same::kNo;
  }
  return same;
}

// Format 0 left a single name in the slot of the given name. A table now makes it the family name, which is no correction.
bool HasSameValues(identity::Record held, const identity::Record& record) {
  if (held.values == record.values) return true;
  for (const identity::Slot& slot : held.type->slots.first(identity::kSlotCount - 1)) {
    const size_t family = slot.number, given = family + 1;
    const bool is_pair = slot.name.find("family_name") != std::string_view::npos &&
                         held.type->slots[given].name.find("given_name") != std::string_view::npos;
    if (is_pair && !held.values[family] && !record.values[given])
      held.values[family].swap(held.values[given]);
  }
  return held.values == record.values;
}

// None if the record that is held is about somebody else.
std::optional<Comparison> CompareWith(HeldRecord held, uint64_t id, identity::Record& record) {
  if (held.standing == Standing::kValid && held.record.values == record.values)
    return Comparison{Known::kUnchanged, id, std::move(held)};
  identity::Record kept = record;
  const bool kept_by_hand = KeepByHand(held, kept);
  if (!IsSamePerson(held.record, kept)) return std::nullopt;
  if (held.standing != Standing::kValid) return Comparison{Known::kEnded, id, {}};
  record = std::move(kept);
  const Known known = HasSameValues(held.record, record) ? Known::kUnchanged : Known::kChanged;
  return Comparison{known, id, std::move(held), kept_by_hand};
}

constexpr size_t kMostListed = 10;

// Without personal data: services write it into their logs.
std::string WhatIsLost(const Lost& lost) {
  uint64_t count = 0;
  std::vector<std::string> numbers, changes;
  for (const LostBatch& batch : lost.batches) {
    count += batch.count;
    const uint64_t last = batch.first_attestation + batch.count - 1;
    numbers.push_back(batch.count == 1 ? fmt::format("{}", last)
                                       : fmt::format("{} to {}", batch.first_attestation, last));
  }
  for (const LostChange& change : lost.changes)
    changes.push_back(fmt::format("attestation {} is {} since {}", change.attestation,
                                  ledger::StatusName(change.status), TimeText(change.time_ms)));
  for (std::vector<std::string>* const list : {&numbers, &changes}) {
    if (list->size() > kMostListed) list->resize(kMostListed), list->push_back("...");
  }
  std::vector<std::string> all;
  if (count > 0) {
    all.push_back(fmt::format("Signed with your key, but not in your vault: {} {} ({}), {}.", count,
                              count == 1 ? "attestation" : "attestations", fmt::join(numbers, ", "),
                              WhenSigned(lost)));
  }
  if (!changes.empty()) {
    all.push_back(
        fmt::format("Changed with your key, and your vault does not know it: {} ({}).",
                    lost.changes.size() == 1 ? "1 record" : fmt::format("{} records", lost.changes.size()),
                    fmt::join(changes, ", ")));
  }
  return fmt::format("{}", fmt::join(all, " "));
}

Intent IntentToRevoke(const Lost& lost) {
  Intent intent{Act::kRevoke};
  for (const LostBatch& batch : lost.batches) {
    intent.counts[Act::kRevoke] += batch.count;
    intent.shown.push_back(fmt::format("attestations {} to {}: not in the vault", batch.first_attestation,
                                       batch.first_attestation + batch.count - 1));
  }
  return intent;
}

// A spreadsheet may have removed zeros, so 0012 and 12 are the same record if they are about the same person. Otherwise they
// are two, since some registers count that way.
absl::StatusOr<Comparison> CompareByNumber(Vault& vault, identity::Record& record, ByteView number) {
  ASSIGN_OR_RETURN(const std::vector<uint64_t> ids, vault.WithNumber(*record.type, number));
  std::vector<std::pair<uint64_t, HeldRecord>> other_zeros;
  Comparison otherwise;
  for (const uint64_t id : ids) {
    absl::StatusOr<HeldRecord> held = vault.Record(id);
    if (absl::IsNotFound(held.status())) {  // erased: nobody knows whose it was
      if (otherwise.known == Known::kNew) otherwise = {Known::kEnded, id, {}};
      continue;
    }
    RETURN_IF_ERROR(held.status());
    if (held->number != number) {
      other_zeros.emplace_back(id, *std::move(held));
      continue;
    }
    const bool valid = held->standing == Standing::kValid;
    std::optional<Comparison> found = CompareWith(*std::move(held), id, record);
    if (found) return *std::move(found);
    if (valid) otherwise = {Known::kOtherPerson, id, {}};
  }
  for (auto& [id, held] : other_zeros) {
    std::optional<Comparison> found = CompareWith(std::move(held), id, record);
    if (found) return *std::move(found);
  }
  return otherwise;
}

}  // namespace

uint64_t KeepUntilMs(uint64_t keep_years) {
  return keep_years == 0 ? INT64_MAX : NowMs() + keep_years * kMsPerYear;  // SQLite's integers have a sign
}

// Where dates of birth are unknown, those of the registration tell.
bool IsSamePerson(const identity::Record& a, const identity::Record& b) {
  if (NameWords(a) == NameWords(b)) return true;
  const Same born = HaveSameDate(a, b, ValueType::kBirthDate);
  return (born == Same::kUnknown ? HaveSameDate(a, b, ValueType::kDate) : born) == Same::kYes;
}

std::string WhenSigned(const Lost& lost) {
  std::vector<std::string> times;
  for (const LostBatch& batch : lost.batches) times.push_back(TimeText(batch.time_ms));
  times.erase(std::unique(times.begin(), times.end()), times.end());
  // The last time tells whether somebody is still at work.
  if (times.size() > kMostListed) {
    times.erase(times.begin() + kMostListed - 1, times.end() - 1);
    times.insert(times.end() - 1, "...");
  }
  return fmt::format("in {} {} signed at {}", lost.batches.size(),
                     lost.batches.size() == 1 ? "batch" : "batches", fmt::join(times, ", "));
}

absl::Status CheckNothingLost(Registrar& registrar, const Vault& vault) {
  ASSIGN_OR_RETURN(const Lost lost, registrar.FindLost());
  if (lost.empty()) return absl::OkStatus();
  return absl::FailedPreconditionError(fmt::format(
      "{} {} If there is no second office: is {} an old copy of the vault, or a new one? Then bring back the "
      "right one, or a backup (symbolon records restore). Have you just restored your newest backup? Then "
      "publish the whole register with --revoke-lost. If it is the right vault, somebody else has your key: "
      "do "
      "at once what docs/runbooks.md says about a stolen key. `symbolon publish` with --revoke-lost lists "
      "everything, and asks before it revokes what the vault lacks",
      WhatIsLost(lost), kSecondOffice, vault.file()));
}

absl::StatusOr<Begun> BeginPublishing(Registrar& registrar, Vault& vault, const AskAboutLost& revoke_lost) {
  Begun begun;
  ASSIGN_OR_RETURN(begun.expired, vault.EraseExpired(NowMs()));
  ASSIGN_OR_RETURN(begun.batches, registrar.Finish());
  if (revoke_lost) {
    ASSIGN_OR_RETURN(const Lost lost, registrar.FindLost());
    if (!lost.empty()) {
      std::string question = WhatIsLost(lost);
      if (!lost.batches.empty())
        question +=
            fmt::format(" {} What is not in your vault will be revoked. This is final.", kSecondOffice);
      if (!lost.changes.empty()) question += " The list says how to repair what was changed.";
      RETURN_IF_ERROR(revoke_lost(lost, question));
      RETURN_IF_ERROR(Approvals(vault, NowMs()).Permit(IntentToRevoke(lost)));
      RETURN_IF_ERROR(registrar.RevokeLost(lost));
    }
  }
  RETURN_IF_ERROR(CheckNothingLost(registrar, vault));
  return begun;
}

// A credential of format 0 has its number without the parts. What was not valid there, and is not in the vault, has ended.
absl::StatusOr<Comparison> CompareWithVersions(Vault& vault, identity::Record& record, ByteView number) {
  ASSIGN_OR_RETURN(Comparison found, CompareByNumber(vault, record, number));
  if (found.known != Known::kNew) return found;
  const Bytes canonical = record.values[record.type->key_slot].value_or("");
  ASSIGN_OR_RETURN(const std::optional<ledger::Status> old, vault.StatusInFormat0(*record.type, canonical));
  if (!old) return found;
  ASSIGN_OR_RETURN(found, CompareByNumber(vault, record, canonical));
  if (found.known == Known::kOtherPerson) return Comparison();
  if (found.known == Known::kNew && old != ledger::Status::kValid) found.known = Known::kEnded;
  return found;
}

absl::StatusOr<Comparison> CompareWithVault(Vault& vault, identity::Record& record, ByteView number) {
  ASSIGN_OR_RETURN(Comparison found, CompareWithVersions(vault, record, number));
  if (found.known == Known::kUnchanged || found.known == Known::kOtherPerson) return found;
  ASSIGN_OR_RETURN(InRegister standing, vault.StandingInRegister(*record.type, number));
  if (standing == InRegister::kValid && found.newest) {  // the row may have other zeros than the register
    const absl::StatusOr<HeldRecord> held = vault.Record(*found.newest);
    if (absl::IsNotFound(held.status())) return found;
    RETURN_IF_ERROR(held.status());
    ASSIGN_OR_RETURN(standing, vault.StandingInRegister(*record.type, held->number));
  }
  if (standing == InRegister::kValid) return found;
  return Comparison{Known::kRevokedInRegister, found.newest, {}};
}

}  // namespace symbolon::office
