#pragma once
// Decides whether a record must be kept from partners because it may name a refugee, and ends a protection on request.

#include <absl/status/statusor.h>

#include <functional>
#include <string>
#include <vector>

#include "office/vault/vault.h"

namespace symbolon::office {

// Looks at everybody whom the record names, at their other names and numbers in this vault, and at the relatives whom its
// subjects' other records name. The answer is the same for every actor.
absl::StatusOr<bool> NamesProtectedPerson(Vault& vault, const identity::Record& record,
                                          ByteView passport = {});

// Erases the one protected identity without a record that has all of these words, once `ask` agrees. Returns the number of
// its spellings. Fails with `no_such_identity` or `several_identities`. The approval rule for erasures applies.
absl::StatusOr<uint64_t> EraseProtectedIdentity(Vault& vault, const std::vector<std::string>& words,
                                                const std::function<absl::Status()>& ask);

}  // namespace symbolon::office
