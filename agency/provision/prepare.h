#pragma once
// One state's keys, made on its own machine, and the public file with which it founds or joins a network
// (docs/operating/founding.md).

#include <absl/status/statusor.h>

#include <cstdint>
#include <string>
#include <vector>

#include "client/governance/founder.h"
#include "provision/layout.h"
#include "provision/plan.h"

namespace symbolon::cli {

// Makes DIR/<agency> with all keys, but without what needs the genesis. The plan's address has its port.
absl::StatusOr<Founder> MakeFounderFolder(const Path& network, const AgencyPlan& plan, uint64_t now_ms,
                                          int days);

// Calls MakeFounderFolder for the one state of DIR, and writes DIR/<agency>.founder. Fails with AlreadyExists when DIR has
// this agency, or was prepared for another. A failure leaves nothing in DIR.
absl::StatusOr<Founder> PrepareState(const Path& network, AgencyPlan plan, uint64_t now_ms, int days);

// Returns the founder that PrepareState has made in DIR, or NotFound.
absl::StatusOr<Founder> PreparedIn(const Path& network);

// The folders of the founder's node and clients, each with a TLS key.
std::vector<Path> TlsFoldersOf(const Path& network, const Founder& founder);

}  // namespace symbolon::cli
