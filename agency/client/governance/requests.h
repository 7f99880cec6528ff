#pragma once
// What a new agency or steward asks the members for.

#include <absl/status/statusor.h>

#include <string>
#include <vector>

#include "ledger/members/registry.h"

namespace symbolon {

inline constexpr char kAgencyFormat[] = "symbolon-agency/v1";
inline constexpr char kStewardFormat[] = "symbolon-steward/v1";

// These read request.json and steward.json (docs/specification/formats.md section 4.1). What they hold may come from
// anybody.
absl::StatusOr<ledger::Agency> ReadAgencyRequest(const std::string& file);
absl::StatusOr<ledger::Steward> ReadStewardRequest(const std::string& file);

// Returns the numbers of these record types, ascending, each once. InvalidArgument for a name that is no record type.
absl::StatusOr<std::vector<uint16_t>> RecordTypesNamed(const std::vector<std::string>& names);

}  // namespace symbolon
