#pragma once
// Assembles a genesis from its founders' files, and checks it before a state joins (docs/operating/founding.md).

#include <absl/status/statusor.h>

#include <cstdint>
#include <string>
#include <vector>

#include "client/governance/founder.h"
#include "ledger/members/genesis.h"

namespace symbolon {

struct FoundingTerms {
  std::string origin;
  Digest agreement{};  // zero: none
  uint32_t issue_time_granularity_s = 3600;
  size_t steward_threshold = 0;  // 0: a majority
};

// InvalidArgument names a file that is wrong, or two files that belong to the same agency.
absl::StatusOr<std::vector<Founder>> ReadFounderFiles(const std::vector<std::string>& files);

// The same founders give the same genesis, in any order: nodes are numbered by their agencies' ids, and the time is that of
// the oldest file. Fails with InvalidArgument when the founders do not fit together, or the terms do not fit them.
absl::StatusOr<ledger::Genesis> AssembleGenesis(std::vector<Founder> founders, const FoundingTerms& terms);

// OK when AssembleGenesis could have made the genesis from `own` and other founders. Who those are shows only in the digest.
// NotFound when it does not name the agency. Else InvalidArgument, which says what differs.
absl::Status CheckGenesisFor(const Founder& own, const ledger::Genesis& genesis);

// Fails with InvalidArgument, which says what differs, unless the registry has exactly this founder's agency, node and
// steward.
absl::Status CheckOwnPart(const Founder& own, const ledger::Registry& registry);

// Fails with InvalidArgument when the founder has the address of another agency's node, or an authority with the name of
// another one.
absl::Status CheckFitsWith(const Founder& founder, const ledger::Registry& registry);

// What a number of voters withstands (docs/design/threat-model.md).
struct Tolerance {
  size_t failed = 0;  // voters that may fail while the network keeps working
  size_t lying = 0;   // voters that may be Byzantine while only one history gets receipts
};
Tolerance ToleranceOf(size_t voters, size_t decided_liars = 0);

// Returns what is allowed but unwise about these members, in sentences.
std::vector<std::string> WarningsOfMembers(const ledger::Registry& registry);

}  // namespace symbolon
