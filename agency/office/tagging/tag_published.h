#pragma once
// Look-up tags for what was published without them, or before the office had its present keys.

#include <absl/status/statusor.h>

#include <cstdint>
#include <functional>
#include <memory>
#include <set>
#include <string>

#include "office/executor/registrar.h"
#include "office/model/table_outcome.h"

namespace symbolon::office {

struct TagOptions {
  RecordId from{};  // batches with smaller ids are left out
  // Gets how many records are done, and of how many. False: it stops soon.
  std::function<bool(uint64_t, uint64_t)> on_progress = [](uint64_t, uint64_t) { return true; };
  bool only_due = false;  // as in TagLimit
};

// For each batch of the vault, the newest first, one transaction with the tags that it lacks. It computes at the lowest priority,
// and has the batch key only while it sends. Servers of one vault share the work. Whatever breaks off: the same call goes on.
absl::StatusOr<TaggedRecords> TagPublished(Vault& vault, Registrar& registrar,
                                           const TagOptions& options = {});

// Tags the versions that were born revoked or are restricted no more, unless the profile leaves tags for later. A failure is only a
// warning, and they stay due.
void TagWhatIsDue(Vault& vault, Registrar& registrar);

// While the result is open, the desks and services of this office and machine leave the cores to the caller.
files::FileDescriptor PauseBackgroundTagging(const ClientProfile& profile);
bool IsBackgroundTaggingPaused(const ClientProfile& profile);

// Returns the look-up profiles by which the agency's present keys find a version, once it is tagged.
absl::StatusOr<std::set<std::string>> LookUpsThatFind(Vault& vault, Registrar& registrar, RecordId id);

}  // namespace symbolon::office
