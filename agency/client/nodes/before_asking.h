#pragma once
// The callback by which a caller logs or refuses a look-up.

#include <absl/status/status.h>

#include <functional>
#include <string>

#include "ledger/members/registry.h"

namespace symbolon {

// Hears that an issuer is about to be asked about `count` people. After an error, nobody is asked.
using BeforeAsking =
    std::function<absl::Status(const ledger::Agency& issuer, const std::string& purpose, size_t count)>;

}  // namespace symbolon
