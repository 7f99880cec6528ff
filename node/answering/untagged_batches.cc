#include "node/answering/untagged_batches.h"

#include <algorithm>
#include <optional>
#include <variant>

namespace symbolon::node {

void UntaggedBatches::Take(const ledger::DecodedEntry& entry) {
  if (const ledger::SignedBatch* const batch = entry.payload.batch();
      batch != nullptr && batch->header.issuer == agency_) {
    const ledger::BatchHeader& header = batch->header;
    batches_.push_back({entry.header.first_attestation_number, header.count, header.record_type,
                        header.has_tags() ? era_ : Era{0}});
  }
  if (const auto* const tags = entry.payload.tags(); tags != nullptr && tags->transaction.issuer == agency_) {
    const uint64_t first = tags->transaction.first_attestation_number, end = first + tags->transaction.count;
    for (auto it = std::ranges::lower_bound(batches_, first, {}, &Batch::first_number);
         it != batches_.end() && it->first_number + it->count <= end; ++it) {
      it->tagged_in = era_;
    }
  }
  const ledger::Decision* const decision = entry.payload.decision();
  const auto* const change =
      decision == nullptr ? nullptr : std::get_if<ledger::ChangeLookup>(&decision->proposal.action);
  if (change == nullptr || change->agency != agency_) return;
  const std::vector<ledger::LookupKey>& next = change->rules.keys;
  std::erase_if(keys_, [&](const auto& known) { return std::ranges::find(next, known.first) == next.end(); });
  if (keys_.size() < next.size() && era_ < UINT16_MAX) ++era_;
  for (const ledger::LookupKey& key : next) keys_.emplace(key, era_);
}

bool UntaggedBatches::FindsAll(uint16_t record_type, uint16_t profile, const IsEnded& is_ended) {
  // While a key is being replaced, both are asked for, and the tags of the older one still count.
  std::optional<Era> needed;
  for (const auto& [key, era] : keys_) {
    if (key.record_type == record_type && key.profile == profile)
      needed = std::min(era, needed.value_or(era));
  }
  if (!needed) return true;
  size_t& settled = settled_[{record_type, *needed}];
  for (; settled < batches_.size(); ++settled) {
    const Batch& batch = batches_[settled];
    if (batch.record_type == record_type && batch.tagged_in < *needed &&
        !is_ended(batch.first_number, batch.count))
      return false;
  }
  return true;
}

std::vector<uint16_t> UntaggedBatches::Types(const IsEnded& is_ended) {
  std::vector<uint16_t> types;
  for (const auto& [key, era] : keys_) {
    const bool is_known = !types.empty() && types.back() == key.record_type;
    if (!is_known && !FindsAll(key.record_type, key.profile, is_ended)) types.push_back(key.record_type);
  }
  return types;
}

}  // namespace symbolon::node
