#pragma once
// Generates a state's keys on its own machine, and the public file with which the state founds or joins a network
// (docs/operating/founding.md). DIR below stands for the folder `network`.

#include <absl/status/statusor.h>

#include <cstdint>
#include <string>
#include <vector>

#include "client/governance/founder.h"
#include "provision/layout.h"
#include "provision/plan.h"

namespace symbolon::cli {

// Creates DIR/<agency> with all keys, but without the files that depend on the genesis (the network's founding file).
// The address in `plan` must include a port.
absl::StatusOr<Founder> MakeFounderFolder(const Path& network, const AgencyPlan& plan, uint64_t now_ms,
                                          int days);

// Calls MakeFounderFolder and writes the public file DIR/<agency>.founder. DIR serves only one state. Fails with
// AlreadyExists when DIR has this agency, or was prepared for another agency. A failure leaves nothing in DIR.
absl::StatusOr<Founder> PrepareState(const Path& network, AgencyPlan plan, uint64_t now_ms, int days);

// Returns the founder that PrepareState has made in DIR, or NotFound.
absl::StatusOr<Founder> PreparedIn(const Path& network);

// The folders of the founder's node and clients, each with a TLS key.
std::vector<Path> TlsFoldersOf(const Path& network, const Founder& founder);

}  // namespace symbolon::cli
