#pragma once
// Finds published records with a value that only a person may call real, such as the surname NULL (tables/doubts.h).

#include <absl/container/flat_hash_set.h>

#include <map>
#include <optional>

#include "office/model/objection.h"
#include "office/vault/audit/logged_acts.h"
#include "office/vault/vault.h"

namespace symbolon::office {

// An office has at most so many of these cases open. Once they are decided, the next check opens further ones.
inline constexpr uint64_t kMostCasesOfPublishedDoubts = 100;

// Serves one check of the whole vault, and is not thread-safe.
class PublishedDoubts {
 public:
  explicit PublishedDoubts(Vault& vault) : vault_(vault) {}

  // Opens a case `doubtful_value` for an unrevoked record, unless it is suspended, or somebody has accepted its doubts: in
  // a request, in a case, or by answering a table's question with "real".
  absl::Status Check(RecordId id, const HeldRecord& held);

  uint64_t found() const { return found_; }    // the records with such a doubt, with or without a case
  uint64_t opened() const { return opened_; }  // the new cases

 private:
  absl::StatusOr<Objections> UnacceptedDoubts(RecordId id, const HeldRecord& held);

  Vault& vault_;
  LoggedActs overrides_{vault_, Act::kOverride};
  std::optional<absl::flat_hash_set<uint64_t>>
      real_;  // the marks of all sources' answers "real", loaded on first use
  std::map<std::optional<OfficeId>, uint64_t> open_;
  uint64_t found_ = 0, opened_ = 0;
};

}  // namespace symbolon::office
