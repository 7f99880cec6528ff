#pragma once
// Finds the eVisas of passports in the issuer's vault. It asks no node, and logs nothing.

#include <span>
#include <vector>

#include "client/visas/visa_query.h"
#include "office/vault/vault.h"

namespace symbolon::office {

struct StoredVisas {
  // The visas that are valid on the given day according to the vault. Each counts only if it is also valid on the
  // ledger.
  std::vector<AttestationNumber> current{};
  visas::VisaAnswer otherwise{visas::kAskTheState};  // the answer if no visa in `current` counts
};

// Returns one result for each query. A restricted visa (hidden from other offices) is treated as missing, whoever asks.
absl::StatusOr<std::vector<StoredVisas>> FindStoredVisas(Vault& vault,
                                                         std::span<const visas::VisaQuery> queries,
                                                         const std::string& day);

}  // namespace symbolon::office
