#include "office/vault/outbox/kept_lists.h"

#include <algorithm>
#include <map>
#include <utility>

#include "base/status_macros.h"
#include "client/documents/status_list.h"
#include "office/vault/base/vault_storage.h"

namespace symbolon::office {
namespace {

constexpr uint64_t kRowOfPosition = uint64_t{1} << 62;  // No list has this number.
constexpr size_t kPagesPerFullReading =
    2000;  // So many pages of batches cost about as much as reading one list.

using ChangesByList = std::map<uint64_t, ledger::StatusRuns>;

ledger::StatusRuns::const_iterator FirstRunFrom(const ledger::StatusRuns& runs, uint64_t number) {
  return std::ranges::upper_bound(runs, number, {}, &ledger::StatusRun::end);
}

// Places the changes of a few batches from this attestation on. Returns the number at which to go on.
absl::StatusOr<uint64_t> PlaceChanges(VaultWithRecords& vault, const ledger::StatusRuns& changes,
                                      uint64_t from, ChangesByList& placed) {
  ASSIGN_OR_RETURN(Statement get,
                   vault.storage().database().UseWith(
                       "SELECT first, attestation, attestation + count FROM batches WHERE attestation >= "
                       "coalesce((SELECT max(attestation) "
                       "FROM batches WHERE attestation <= ?), 0) ORDER BY attestation LIMIT 32",
                       from));
  for (uint64_t end = 0;;) {
    ASSIGN_OR_RETURN(const bool more, get.Step());
    if (!more) return end > from ? end : UINT64_MAX;
    const uint64_t first = get.Integer(1);
    end = get.Integer(2);
    for (auto run = FirstRunFrom(changes, first); run != changes.end() && run->first < end; ++run) {
      for (uint64_t number = std::max({run->first, first, from}); number < std::min(run->end(), end);
           ++number) {
        const auto [merged, place] = PlaceOfId(vault.merged(), RecordId(get.Integer(0) + number - first));
        const uint64_t list = place / documents::kRecordsPerList;
        placed[merged == nullptr ? list : merged->List(list)].push_back(
            {place % documents::kRecordsPerList, 1, run->status});
      }
    }
  }
}

}  // namespace

KeptLists::KeptLists(VaultWithRecords& vault, Bytes stamp)
    : vault_(vault), database_(vault.storage().database()), stamp_(std::move(stamp)) {}

// A lost batch gets its ids only after its revocation, which Apply may have passed over.
absl::StatusOr<KeptLists> KeptLists::Open(VaultWithRecords& vault) {
  ASSIGN_OR_RETURN(const auto lost,
                   vault.storage().database().Integer(
                       "SELECT first FROM batches WHERE length(receipt) = 0 ORDER BY first DESC LIMIT 1"));
  return KeptLists(vault, Writer().U64(vault.network().moves()).U64(lost.value_or(0)).Take());
}

absl::StatusOr<std::optional<uint64_t>> KeptLists::Position() {
  ASSIGN_OR_RETURN(const std::optional<Bytes> stored, Get(kRowOfPosition));
  return stored ? std::optional(Reader(*stored, "position").U64("entry")) : std::nullopt;
}

absl::Status KeptLists::SetPosition(uint64_t entry) {
  return Put(kRowOfPosition, Writer().U64(entry).bytes());
}

absl::StatusOr<std::optional<Bytes>> KeptLists::Get(uint64_t list) {
  ASSIGN_OR_RETURN(Statement get, database_.UseWith("SELECT sealed FROM kept_lists WHERE list = ?", list));
  ASSIGN_OR_RETURN(const bool found, get.Step());
  const auto plain =
      found ? vault_.key().Unseal(VaultKey::Sealed::kKeptList, list, get.Blob(0)) : std::nullopt;
  return plain && plain->starts_with(stamp_) ? std::optional(plain->substr(stamp_.size())) : std::nullopt;
}

absl::Status KeptLists::Put(uint64_t list, ByteView packed) {
  return database_.Run(
      "INSERT INTO kept_lists VALUES (?, ?) ON CONFLICT (list) DO UPDATE SET sealed = excluded.sealed", list,
      vault_.key().Seal(VaultKey::Sealed::kKeptList, list, stamp_ + Bytes(packed)));
}

absl::StatusOr<std::vector<uint64_t>> KeptLists::Numbers() {
  return database_.Integers("SELECT list FROM kept_lists WHERE list < ? ORDER BY list", kRowOfPosition);
}

absl::Status KeptLists::Clear() {
  return database_.Run("DELETE FROM kept_lists");
}

absl::Status KeptLists::Apply(const ledger::StatusRuns& changes) {
  ChangesByList placed;
  size_t pages = 0;
  uint64_t next = 0;
  for (auto run = changes.begin(); run != changes.end(); run = FirstRunFrom(changes, next)) {
    if (++pages % kPagesPerFullReading == 0) {
      ASSIGN_OR_RETURN(const std::vector<uint64_t> lists, Numbers());
      if (pages >= lists.size() * kPagesPerFullReading) return Clear();
    }
    ASSIGN_OR_RETURN(next, PlaceChanges(vault_, changes, std::max(next, run->first), placed));
  }
  for (const auto& [list, runs] : placed) {
    ASSIGN_OR_RETURN(std::optional<Bytes> packed, Get(list));
    if (!packed) continue;
    for (const ledger::StatusRun& run : runs) ledger::SetRun(*packed, run);
    RETURN_IF_ERROR(Put(list, *packed));
  }
  return absl::OkStatus();
}

}  // namespace symbolon::office
