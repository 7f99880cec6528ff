#pragma once
// The folder of one agency: its certification authority, its clients with their profiles, and its steward. The public half of it
// all is what the stewards need to admit it.

#include <absl/status/statusor.h>

#include <cstdint>
#include <string>

#include "api/tls.h"
#include "ledger/members/registry.h"
#include "provision/layout.h"
#include "provision/plan.h"

namespace symbolon::cli {

struct AgencyFolder {
  ledger::Agency agency;  // without nodes
  ledger::Steward steward;
  api::GeneratedAuthority authority;
};

// Makes DIR/<agency> with everything but nodes and the steward's genesis. `days`: of validity of its clients' certificates.
absl::StatusOr<AgencyFolder> MakeAgencyFolder(const Path& network, const AgencyPlan& plan, int64_t now_s,
                                              int days);

// Adds the folder of an agency to that of a network, which holds at least its genesis. AlreadyExists when it is there: keys are
// never overwritten. Nobody knows the agency before the stewards have admitted it. If `member_profile` names the profile of a
// member's client, the new clients know the same nodes as that one.
absl::StatusOr<ledger::Agency> AddAgencyFolder(const Path& network, const AgencyPlan& plan, int64_t now_s,
                                               const Path& member_profile = {});

// One more client or steward of an agency, in a folder such as DIR/<agency>/verifier-2, which is returned. A registrar shares the vault and
// the batch key of the first one. A client knows the same nodes as the first one of its role, or as the operator if that knows newer ones.
absl::StatusOr<Path> AddClientFolder(const Path& network, const std::string& agency, const std::string& role,
                                     int64_t now_s);
absl::StatusOr<Path> AddStewardFolder(const Path& network, const std::string& agency,
                                      const std::string& token = "");

}  // namespace symbolon::cli
