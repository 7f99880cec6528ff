#pragma once
// Decides whether a record must be withheld from partner offices because it may name a refugee or another protected
// person. Also removes a person's protection on request.

#include <absl/status/statusor.h>

#include <functional>
#include <string>
#include <vector>

#include "office/vault/vault.h"

namespace symbolon::office {

// Tells whether the record may name a protected person. It checks everybody whom the record names, their other names
// and numbers in this vault, and the relatives named in other records of the record's subjects. The answer does not
// depend on the user's access rights.
absl::StatusOr<bool> NamesProtectedPerson(Vault& vault, const identity::Record& record,
                                          ByteView passport = {});

// Searches the protected people who have no record in the vault for all of `words`, and erases the single match if
// `ask` returns OK. Returns how many spellings of the identity were erased. Fails with `no_such_identity` or
// `several_identities`. Like other erasures, it may need a second clerk's approval.
absl::StatusOr<uint64_t> EraseProtectedIdentity(Vault& vault, const std::vector<std::string>& words,
                                                const std::function<absl::Status()>& ask);

}  // namespace symbolon::office
