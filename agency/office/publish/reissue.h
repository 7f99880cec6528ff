#pragma once
// New certificates for everybody. Whoever has copied the vault can show the old ones.

#include <absl/status/statusor.h>

#include <functional>
#include <vector>

#include "office/publish/registrar.h"

namespace symbolon::office {

struct OldCertificates {
  std::vector<uint64_t> ids;  // in the vault
  uint64_t suspended = 0;     // left out: nobody needs a certificate that is refused
};

// Records that are valid for this office, and were signed with a key that is valid no more.
absl::StatusOr<OldCertificates> FindOldCertificates(Registrar& registrar, Vault& vault);

// Attests them once more, in the place of the old versions. If it breaks off, FindOldCertificates finds the rest.
absl::Status ReissueAll(Registrar& registrar, Vault& vault, const std::vector<uint64_t>& ids,
                        const std::function<void(uint64_t done)>& on_progress);

}  // namespace symbolon::office
