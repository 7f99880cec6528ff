#pragma once
// A registrar's batch key is replaced: it was stolen, or is old.

#include <absl/status/statusor.h>

#include <string>
#include <vector>

#include "client/observer.h"
#include "client/profile/profile.h"

namespace symbolon {

inline constexpr char kSigningKeyReplaced[] = "signing_key_replaced";

// An office with several servers renews in two calls, and copies the key's file to each server in between.
struct KeyRenewal {
  std::string token{};
  bool only_prepares = false;  // makes the key, and leaves the ledger and the profile as they are
  uint32_t prepared = 0;       // the id of such a key, which is used instead of a new one
};

struct RenewedKey {
  std::vector<uint32_t> old_ids = {};  // that were valid until now
  uint32_t new_id = 0;
  std::string file = {};
  uint64_t entry_index = 0;  // of the decision
};

// Makes a key, lets the steward sign that it replaces all that the profile's office has, hands that in, and then writes the key into the profile.
// Unasked, it uses no key that an earlier call has left here: that may have been copied with the folder. It lies on
// `token`; if that is empty, where the old key does.
//
// FailedPrecondition when more stewards must sign: their proposal is then written beside the key. Once it is decided, the office's
// programs find the new key by themselves.
absl::StatusOr<RenewedKey> RenewBatchKey(const std::string& profile_file, const std::string& steward_file,
                                         const Note& note, const KeyRenewal& how = {});

// Unavailable (kSigningKeyReplaced) if the profile's key has ended, and its office has a valid one that is not in this folder.
absl::Status CheckHasRenewedKey(const ClientProfile& profile, const ledger::Registry& registry);

// The text of a profile with another batch key. InvalidArgument when its [batch_key] cannot be found.
absl::StatusOr<std::string> WithBatchKey(const std::string& profile, uint32_t id, const std::string& file);

}  // namespace symbolon
