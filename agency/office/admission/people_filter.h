#pragma once
// A Bloom filter for a set of people, such as those with a revoked record. It rules a person out without a query.

#include "office/rules/plan.h"
#include "office/vault/search/hash_filter.h"
#include "office/vault/vault.h"

namespace symbolon::office {

// It takes about 50 bytes for each record, and is not thread-safe.
class PeopleFilter {
 public:
  explicit PeopleFilter(size_t records) : keys_(records * kKeysPerRecord) {}

  // Adds the people of these versions, as far as they matter to records of `type`, or of any type if that is null.
  absl::Status AddRecords(Vault& vault, const std::vector<RecordId>& ids, const identity::RecordType* type);
  // Returns true for everybody whom PeopleIndex would match with an added person. There are a few false positives.
  bool MayHave(const identity::Record& record) const;

 private:
  static constexpr size_t kKeysPerRecord = 24;
  void Add(const HeldRecord& held);

  HashFilter keys_;
  bool has_any_ = false, has_corrected_ = false, has_former_ = false;
};

// Tells whether a record has ended only because its publication was undone. Nobody has decided anything about such a record,
// so it holds no other record back.
bool WasOnlyUndone(const StoredVersion& stored);

}  // namespace symbolon::office
