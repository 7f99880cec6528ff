#include "node/answering/untagged_batches.h"

#include <algorithm>
#include <iterator>
#include <variant>

namespace symbolon::node {

// A key that is removed and added again is the same key, so a batch keeps all that it was ever tagged with.
uint16_t UntaggedBatches::WithPresentKeys(uint16_t set) {
  const auto [known, is_new] = with_present_keys_.try_emplace(set, set);
  if (!is_new || key_sets_.size() > UINT16_MAX) return known->second;
  Keys both = key_sets_[set];
  both.insert(keys_.begin(), keys_.end());
  known->second = static_cast<uint16_t>(std::ranges::find(key_sets_, both) - key_sets_.begin());
  if (known->second == key_sets_.size()) key_sets_.push_back(std::move(both));
  return known->second;
}

void UntaggedBatches::Take(const ledger::DecodedEntry& entry) {
  if (const ledger::SignedBatch* const batch = entry.payload.batch();
      batch != nullptr && batch->header.issuer == agency_) {
    const ledger::BatchHeader& header = batch->header;
    batches_.push_back({entry.header.first_attestation_number, header.count, header.record_type,
                        header.has_tags() ? WithPresentKeys(0) : uint16_t{0}});
  }
  if (const auto* const tags = entry.payload.tags(); tags != nullptr && tags->transaction.issuer == agency_) {
    const uint64_t first = tags->transaction.first_attestation_number, end = first + tags->transaction.count;
    for (auto it = std::ranges::lower_bound(batches_, first, {}, &Batch::first_number);
         it != batches_.end() && it->first_number + it->count <= end; ++it) {
      it->tagged_with = WithPresentKeys(it->tagged_with);
    }
  }
  const ledger::Decision* const decision = entry.payload.decision();
  const auto* const change =
      decision == nullptr ? nullptr : std::get_if<ledger::ChangeLookup>(&decision->proposal.action);
  if (change == nullptr || change->agency != agency_) return;
  Keys next(change->rules.keys.begin(), change->rules.keys.end());
  if (next == keys_) return;
  keys_ = std::move(next);
  with_present_keys_.clear();
  settled_.clear();
}

bool UntaggedBatches::FindsAll(uint16_t record_type, uint16_t profile, const IsEnded& is_ended) {
  // While a key is being replaced, both are asked for, and the tags of the older one still count.
  std::vector<ledger::LookupKey> asked;
  std::ranges::copy_if(keys_, std::back_inserter(asked), [&](const ledger::LookupKey& key) {
    return key.record_type == record_type && key.profile == profile;
  });
  if (asked.empty()) return true;
  size_t& settled = settled_[{record_type, profile}];
  for (; settled < batches_.size(); ++settled) {
    const Batch& batch = batches_[settled];
    const auto has = [&](const ledger::LookupKey& key) { return key_sets_[batch.tagged_with].contains(key); };
    if (batch.record_type == record_type && std::ranges::none_of(asked, has) &&
        !is_ended(batch.first_number, batch.count))
      return false;
  }
  return true;
}

std::vector<uint16_t> UntaggedBatches::Types(const IsEnded& is_ended) {
  std::vector<uint16_t> types;
  for (const ledger::LookupKey& key : keys_) {
    const bool is_known = !types.empty() && types.back() == key.record_type;
    if (!is_known && !FindsAll(key.record_type, key.profile, is_ended)) types.push_back(key.record_type);
  }
  return types;
}

}  // namespace symbolon::node
