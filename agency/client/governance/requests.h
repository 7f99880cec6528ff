#pragma once
// Reads the files with which a new agency, or a new steward (a person who signs an agency's decisions), applies to
// join.

#include <absl/status/statusor.h>

#include <string>
#include <vector>

#include "ledger/members/registry.h"

namespace symbolon {

inline constexpr char kAgencyFormat[] = "symbolon-agency/v1";
inline constexpr char kStewardFormat[] = "symbolon-steward/v1";

// These functions read request.json and steward.json (docs/specification/formats.md section 4.1). The contents are not
// authenticated.
absl::StatusOr<ledger::Agency> ReadAgencyRequest(const std::string& file);
absl::StatusOr<ledger::Steward> ReadStewardRequest(const std::string& file);

// Returns the numbers of these record types, sorted and without duplicates. Fails with InvalidArgument for an unknown
// name.
absl::StatusOr<std::vector<uint16_t>> RecordTypesNamed(const std::vector<std::string>& names);

}  // namespace symbolon
