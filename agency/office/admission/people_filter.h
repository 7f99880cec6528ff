#pragma once
// A Bloom filter for a set of people, such as those with a revoked record. It rules a person out without a query.

#include "office/rules/plan.h"
#include "office/vault/search/hash_filter.h"
#include "office/vault/vault.h"

namespace symbolon::office {

// The filter takes about 50 bytes for each record, and is not thread-safe.
class PeopleFilter {
 public:
  explicit PeopleFilter(size_t records) : keys_(records * kKeysPerRecord) {}

  // Adds the people named in the records `ids` who are relevant to new records of `type`. A null `type` means all
  // types.
  absl::Status AddRecords(Vault& vault, const std::vector<RecordId>& ids, const identity::RecordType* type);
  // Returns true whenever the vault's search for people (PeopleIndex) would match a person in `record` with an added
  // person. There are a few false positives.
  bool MayHave(const identity::Record& record) const;

 private:
  static constexpr size_t kKeysPerRecord = 24;
  void Add(const HeldRecord& held);

  HashFilter keys_;
  // Whether the filter holds anybody at all, a person whose name, birth date or sex was corrected by hand, and a former
  // identity (a name and birth date from before a correction).
  bool has_any_ = false, has_corrected_ = false, has_former_ = false;
};

// Whether a record was revoked only because its import was undone. That is no judgement on the record itself, so it
// does not block the publication of other records.
bool WasOnlyUndone(const StoredVersion& stored);

}  // namespace symbolon::office
