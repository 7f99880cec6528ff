#include "storage/recovery/background_check.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>

#include "base/encoding.h"
#include "storage/disk/database.h"
#include "storage/keys.h"
#include "storage/recovery/scrubber.h"

namespace symbolon::storage {
namespace {

// All but headers and bodies. The one row in the log's own meta family is read at each start.
constexpr std::array kIndexFamilies = {Family::kMeta,      Family::kRaft,     Family::kBodyHashes,
                                       Family::kTiles,     Family::kVerdicts, Family::kAttestations,
                                       Family::kSequences, Family::kTags,     Family::kStatus};

}  // namespace

BackgroundCheck::BackgroundCheck(Store* store, const LedgerStore* ledger) : store_(store), ledger_(ledger) {
  BeginRound();
  Bytes row;
  if (!store->ledger().Get(Family::kMeta, kCheckKey, &row).ok()) return;
  Reader r(row, "place of the check");
  Place stored;
  stored.last_entry = r.U64("last entry");
  stored.family = r.U8("family");
  stored.key = r.Raw(r.remaining(), "key");
  if (!r.ok() || stored.family > kIndexFamilies.size() || (stored.family == 0 && stored.key.empty())) return;
  place_ = std::move(stored);
  is_whole_round_ = false;
}

void BackgroundCheck::BeginRound() {
  place_ = {ledger_->applied_index(), 0, {}};
  is_whole_round_ = place_.last_entry >= store_->unchecked_through();
}

absl::Status BackgroundCheck::Step(uint64_t max_bytes) {
  const Place before = place_;
  absl::Status status;
  uint64_t bytes = 0;
  while (status.ok() && bytes < max_bytes && place_.family < kIndexFamilies.size())
    status = ReadIndex(max_bytes, bytes);
  if (status.ok() && bytes < max_bytes) status = ReadEntries(max_bytes - bytes);
  store_->NoteDamage(status);
  if (!status.ok()) return absl::IsDataLoss(status) ? absl::OkStatus() : status;
  if (place_.family == before.family && place_.key == before.key) return status;  // a whole round in one step
  // Not synced: what a loss of power takes is read again.
  rocksdb::WriteBatch batch;
  batch.Put(store_->ledger().handle(Family::kMeta), ToSlice(kCheckKey),
            Writer().U64(place_.last_entry).U8(place_.family).Raw(place_.key).Take());
  return store_->ledger().Write(&batch, /*sync=*/false, "storing the place of the check");
}

absl::Status BackgroundCheck::ReadIndex(uint64_t max_bytes, uint64_t& bytes) {
  const Family family = kIndexFamilies[place_.family];
  const Database& database = Has(Content::kLedger, family) ? store_->ledger() : store_->log();
  const auto it = database.Iterate(family, nullptr, /*large_scan=*/true);
  for (it->Seek(place_.key); it->Valid() && bytes < max_bytes; it->Next())
    bytes += it->key().size() + it->value().size();
  place_.key = it->Valid() ? Bytes(ToView(it->key())) : Bytes();
  if (!it->Valid()) ++place_.family;
  return database.Convert(it->status(),
                          fmt::format("reading family {}", kFamilyNames[static_cast<size_t>(family)]));
}

absl::Status BackgroundCheck::ReadEntries(uint64_t max_bytes) {
  const ScrubResult step = Scrub(store_, *ledger_, ParseU64Key(place_.key).value_or(1), max_bytes);
  if (!step.damage.empty()) return absl::DataLossError(step.damage.front());
  if (!step.unreadable.ok()) is_whole_round_ = false;
  place_.key = U64Key(step.next);
  if (step.next == 1 || step.next > place_.last_entry) {
    if (is_whole_round_) store_->OnAllChecked();
    ++rounds_;
    BeginRound();
  }
  return step.unreadable;
}

double BackgroundCheck::progress() const {
  if (place_.family < kIndexFamilies.size()) return 0;
  return static_cast<double>(ParseU64Key(place_.key).value_or(1) - 1) /
         static_cast<double>(std::max<uint64_t>(place_.last_entry, 1));
}

}  // namespace symbolon::storage
