#pragma once
// Tells without a query that a record's person is none of a set of people, such as those with a revoked record.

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
  // Returns true for everybody whom PeopleIndex would match with those, and for a few others.
  bool MayHave(const identity::Record& record) const;

 private:
  static constexpr size_t kKeysPerRecord = 24;
  void Add(const HeldRecord& held);

  HashFilter keys_;
  bool has_any_ = false, has_corrected_ = false, has_former_ = false;
};

// Tells whether a record has ended only because its table was undone. Nobody has decided anything about it, so it holds no other.
bool WasOnlyUndone(const StoredVersion& stored);

}  // namespace symbolon::office
