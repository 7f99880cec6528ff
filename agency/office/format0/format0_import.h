#pragma once
// Imports records of format 0 (from builds before 0.1.0) into the vault, and attests them anew. The import may be
// killed and run again: no record is attested twice, and the next program that works with the vault completes pending
// suspensions.

#include <absl/status/statusor.h>

#include <functional>
#include <vector>

#include "office/executor/registrar.h"
#include "office/format0/format0_files.h"

namespace symbolon::office {

// Imports the files. Records are retained for `keep_years`, or for ever if that is 0. `on_progress` gets the number of
// finished files. `attest_revoked` confirms, also for later runs, that revoked records are to be attested, so that
// look-ups find them as revoked.
absl::StatusOr<Format0Imported> ImportFormat0(Registrar& registrar, Vault& vault,
                                              std::vector<Format0File> all, uint64_t keep_years,
                                              bool attest_revoked,
                                              const std::function<void(uint64_t)>& on_progress);

}  // namespace symbolon::office
