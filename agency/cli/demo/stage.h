#pragma once
// What the chapters of the demo share.

#include <absl/status/statusor.h>

#include <map>
#include <memory>
#include <string>
#include <vector>

#include "cli/call.h"
#include "cli/demo/story.h"
#include "cli/demo/teller.h"
#include "client/nodes/connect.h"
#include "identity/credential.h"
#include "provision/layout.h"

namespace symbolon::cli {

// The Thai birth record that several chapters show.
inline constexpr char kTraveller[] = "910-2567-00002";

struct Stage {
  const Console& console;
  Teller& tell;
  Path network;      // folder of the network
  Path work;         // presentations, exports
  Path samples;      // the sample registry files
  Path certificate;  // to be printed
  std::vector<std::string> agencies;
  CommandRunner run_command = {};
  bool keeps_certificate = false;                     // whether its file outlasts the demo
  std::map<std::string, uint64_t> entry_of_sample{};  // the ledger entry with each agency's sample file

  absl::StatusOr<ClientProfile> ProfileOf(const std::string& agency, const std::string& role) const {
    return LoadProfile(Profile(network, agency, role).string(), Remark);
  }
  // Calls an operation as the system user of the agency's registry. Its notes for the clerk are not shown.
  template <typename Operation>
  absl::StatusOr<typename Operation::Reply> Call(const std::string& agency, const Operation& request) const {
    const Console silent([](const Json&) {}, NoNote);
    return Session(silent, {Profile(network, agency, "registrar")}).Call(request);
  }
  // What the holder of a record has.
  absl::StatusOr<identity::Credential> CredentialOf(const std::string& agency, const char* number) const;
  // Grants a budget of look-ups, and tags the agency's records so that they can be found. Returns how many were tagged.
  absl::StatusOr<uint64_t> PermitLookups(const std::string& agency, const std::string& budget) const;
  // To the agency's own node and no other.
  absl::StatusOr<std::unique_ptr<api::Client>> ClientOf(const std::string& agency,
                                                        const std::string& role) const {
    auto profile = ProfileOf(agency, role);
    if (!profile.ok()) return profile.status();
    return ConnectTo(*profile, "");
  }
};

// The chapters. OK also when a step did not hold (the teller knows); an error when the demo cannot go on.
absl::Status TellSetUp(Stage& stage);
absl::Status TellPublishing(Stage& stage);
absl::Status TellPrivacy(Stage& stage);
absl::Status TellVerification(Stage& stage);
absl::Status TellLookup(Stage& stage);
absl::Status TellCertificate(Stage& stage);
absl::Status TellTampering(Stage& stage);
absl::Status TellRevocation(Stage& stage);
absl::Status TellFailover(Stage& stage, uint64_t records);
absl::Status TellOfflinePost(Stage& stage);
absl::Status TellDeathAbroad(Stage& stage);
absl::Status TellVisa(Stage& stage);
absl::Status TellAudit(Stage& stage);
absl::Status TellDamage(Stage& stage);

}  // namespace symbolon::cli
