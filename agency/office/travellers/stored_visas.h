#pragma once
// Finds the eVisas of passports in the issuer's vault. It asks no node, and logs nothing.

#include <span>
#include <vector>

#include "client/visas/visa_query.h"
#include "office/vault/vault.h"

namespace symbolon::office {

struct StoredVisas {
  // The vault holds these valid on the day. Each counts only if the ledger says so, too.
  std::vector<AttestationNumber> current{};
  visas::VisaAnswer otherwise{visas::kAskTheState};  // This is the answer without those.
};

// Returns one result for each query. A restricted visa counts as none, whoever asks.
absl::StatusOr<std::vector<StoredVisas>> FindStoredVisas(Vault& vault,
                                                         std::span<const visas::VisaQuery> queries,
                                                         const std::string& day);

}  // namespace symbolon::office
