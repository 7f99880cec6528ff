#pragma once
// Writes the holders' credentials into a folder, one file TYPE-NUMBER.json for each record. The vault can
// make each of them again.

#include <absl/status/status.h>

#include <string>
#include <vector>

#include "client/profile.h"
#include "office/vault/vault.h"

namespace symbolon::office {

// Makes the folder if there is none. Refuses a folder of format 0 with FailedPrecondition.
absl::Status PrepareCredentialFolder(const std::string& folder);

// Writes the missing files for these versions, with freshly signed statements. An existing file is replaced only if its
// version has ended. Otherwise the new file is named TYPE-NUMBER-ATTESTATION.json.
absl::Status WriteCredentialFolder(const ClientProfile& profile, Vault& vault,
                                   const std::vector<RecordId>& ids, const std::string& folder);

}  // namespace symbolon::office
