#include "node/answering/untagged_batches.h"

#include <algorithm>
#include <iterator>
#include <set>
#include <variant>

#include "base/encoding.h"
#include "base/sha256.h"

namespace symbolon::node {
namespace {

constexpr char kBatchRows[] = "b", kCoveredRows[] = "c", kKeysRow[] = "k", kPositionRow[] = "p";

// Only the agency itself chooses its keys, so eight bytes tell them apart.
uint64_t FingerprintOfKey(const ledger::LookupKey& key) {
  const Digest hash =
      Sha256(Writer().U16(key.record_type).U16(key.profile).U32(key.epoch).Fixed(key.key).Take());
  return Reader(View(hash), "hash").U64("fingerprint");
}

Bytes CoveredRow(std::span<const ledger::LookupKey> keys) {
  Writer out;
  for (const ledger::LookupKey& key : keys) out.U64(FingerprintOfKey(key));
  return kCoveredRows + out.Take();
}

}  // namespace

struct UntaggedBatches::Batch {
  uint64_t first_number = 0;
  uint32_t count = 0;
  // A key that is removed and added again is the same key, so a batch keeps all that it was ever tagged with.
  std::set<uint64_t> tagged_with{};

  uint64_t end() const { return first_number + count; }
};

UntaggedBatches::UntaggedBatches(std::string agency, Seek stored, size_t patience)
    : agency_(std::move(agency)), stored_(std::move(stored)), patience_(patience) {
  const Bytes rules = ValueAt(kKeysRow);
  Reader in(rules, "look-up keys");
  keys_ = ledger::DecodeLookupRules(in).keys;
}

std::optional<UntaggedBatches::Row> UntaggedBatches::RowFrom(const Bytes& key) const {
  std::optional<Row> row = stored_ ? stored_(key) : std::nullopt;
  const auto changed = changes_.lower_bound(key);
  if (changed != changes_.end() && (!row || changed->first <= row->first)) row = *changed;
  return row;
}

Bytes UntaggedBatches::ValueAt(const Bytes& key) const {
  const std::optional<Row> row = RowFrom(key);
  return row && row->first == key ? row->second : Bytes();
}

uint64_t UntaggedBatches::NumberAt(const Bytes& key) const {
  const Bytes value = ValueAt(key);
  return value.empty() ? 0 : Reader(value, "row").U64("number");
}

uint64_t UntaggedBatches::Position() const {
  return NumberAt(kPositionRow);
}

void UntaggedBatches::SetPosition(uint64_t index) {
  changes_[kPositionRow] = Writer().U64(index).Take();
}

std::optional<UntaggedBatches::Batch> UntaggedBatches::BatchFrom(uint16_t record_type,
                                                                 uint64_t number) const {
  const Bytes prefix = Writer().Raw(kBatchRows).U16(record_type).Take();
  const std::optional<Row> row = RowFrom(Writer().Raw(prefix).U64(number).Take());
  if (!row || !row->first.starts_with(prefix)) return std::nullopt;
  const Bytes fields = row->first.substr(prefix.size()) + row->second;
  Reader in(fields, "batch");
  Batch batch{in.U64("first number"), in.U32("count")};
  while (in.ok() && in.remaining() > 0) batch.tagged_with.insert(in.U64("key"));
  return batch;
}

void UntaggedBatches::Put(uint16_t record_type, Batch batch, bool is_tagged) {
  for (const ledger::LookupKey& key : keys_) {
    if (is_tagged && key.record_type == record_type) batch.tagged_with.insert(FingerprintOfKey(key));
  }
  Writer value;
  value.U32(batch.count);
  for (const uint64_t key : batch.tagged_with) value.U64(key);
  changes_[Writer().Raw(kBatchRows).U16(record_type).U64(batch.first_number).Take()] = value.Take();
}

void UntaggedBatches::Take(const ledger::DecodedEntry& entry) {
  if (const ledger::SignedBatch* const batch = entry.payload.batch();
      batch != nullptr && batch->header.issuer == agency_) {
    const ledger::BatchHeader& header = batch->header;
    Put(header.record_type, {entry.header.first_attestation_number, header.count}, header.has_tags());
  }
  if (const auto* const tags = entry.payload.tags(); tags != nullptr && tags->transaction.issuer == agency_) {
    const uint64_t first = tags->transaction.first_attestation_number, end = first + tags->transaction.count;
    std::set<uint16_t> types;
    for (const ledger::LookupKey& key : keys_) types.insert(key.record_type);
    for (const uint16_t type : types) {
      for (auto batch = BatchFrom(type, first); batch && batch->end() <= end;
           batch = BatchFrom(type, batch->first_number + 1)) {
        Put(type, *batch, /*is_tagged=*/true);
      }
    }
  }
  const ledger::Decision* const decision = entry.payload.decision();
  const auto* const change =
      decision == nullptr ? nullptr : std::get_if<ledger::ChangeLookup>(&decision->proposal.action);
  if (change == nullptr || change->agency != agency_) return;
  keys_ = change->rules.keys;
  Writer rules;
  ledger::EncodeLookupRules({keys_, {}}, rules);
  changes_[kKeysRow] = rules.Take();
}

// Neither tags nor revocations are ever taken back. So what some keys cover stays covered, by them and by any more.
bool UntaggedBatches::Cover(std::span<const ledger::LookupKey> keys, const IsEnded& is_ended) {
  const Bytes row = CoveredRow(keys);
  uint64_t covered = NumberAt(row);
  for (size_t i = 0; keys.size() > 1 && i < keys.size(); ++i)
    covered = std::max(covered, NumberAt(CoveredRow(keys.subspan(i, 1))));
  while (const std::optional<Batch> batch = BatchFrom(keys.front().record_type, covered)) {
    const auto has = [&](const ledger::LookupKey& key) {
      return batch->tagged_with.contains(FingerprintOfKey(key));
    };
    if (is_exhausted() || (std::ranges::none_of(keys, has) && !is_ended(batch->first_number, batch->count)))
      return false;
    --patience_;
    covered = batch->end();
    changes_[row] = Writer().U64(covered).Take();
  }
  return true;
}

bool UntaggedBatches::FindsAll(uint16_t record_type, uint16_t profile, const IsEnded& is_ended) {
  // While a key is being replaced, both are asked for, and the tags of the older one still count.
  std::vector<ledger::LookupKey> asked;
  std::ranges::copy_if(keys_, std::back_inserter(asked), [&](const ledger::LookupKey& key) {
    return key.record_type == record_type && key.profile == profile;
  });
  return asked.empty() || Cover(asked, is_ended);
}

std::vector<uint16_t> UntaggedBatches::Types(const IsEnded& is_ended) {
  std::set<uint16_t> types;
  for (const ledger::LookupKey& key : keys_) {
    // Each key is followed alone too, so that no search starts over when the older one ends.
    if (!Cover({&key, 1}, is_ended) && !FindsAll(key.record_type, key.profile, is_ended))
      types.insert(key.record_type);
  }
  return {types.begin(), types.end()};
}

}  // namespace symbolon::node
