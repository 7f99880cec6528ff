#pragma once
// A registrar's batch key is replaced: it was stolen, or is old.

#include <absl/status/statusor.h>

#include <string>
#include <vector>

#include "client/observer.h"

namespace symbolon {

struct RenewedKey {
  std::vector<uint32_t> old_ids = {};  // that were valid until now
  uint32_t new_id = 0;
  std::string file = {};
  uint64_t entry_index = 0;  // of the decision
};

// Makes a key, lets the steward sign that it replaces all that the profile's office has, hands that in, and then writes the key into the profile.
// Every call makes a new key: one that an earlier call has left here may have been copied with the folder. It lies on
// `token`; if that is empty, where the old key does.
//
// FailedPrecondition when more stewards must sign: their proposal is then written beside the key. Once it is decided, the office's
// programs find the new key by themselves.
absl::StatusOr<RenewedKey> RenewBatchKey(const std::string& profile_file, const std::string& steward_file,
                                         const Note& note, std::string token = "");

// The text of a profile with another batch key. InvalidArgument when its [batch_key] cannot be found.
absl::StatusOr<std::string> WithBatchKey(const std::string& profile, uint32_t id, const std::string& file);

}  // namespace symbolon
