#pragma once
// Writes the holders' credentials into a folder, one file TYPE-NUMBER.json for each record. The vault can
// make each of them again.

#include <absl/status/status.h>

#include <string>
#include <vector>

#include "client/profile/profile.h"
#include "office/vault/vault.h"

namespace symbolon::office {

// Creates the folder if it is missing. Fails with FailedPrecondition if it has format 0 (from builds before 0.1.0).
absl::Status PrepareCredentialFolder(const std::string& folder);

// Writes the missing files for these record versions, with freshly signed status statements. An existing file is
// replaced only if its version is revoked or erased. Otherwise the new file is named TYPE-NUMBER-ATTESTATION.json.
absl::Status WriteCredentialFolder(const ClientProfile& profile, Vault& vault,
                                   const std::vector<RecordId>& ids, const std::string& folder);

}  // namespace symbolon::office
