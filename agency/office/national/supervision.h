#pragma once
// Lets a supervisor manage the clerks of their office and the offices below it. Removing a clerk needs no approval.
// Adding a clerk, moving a clerk and resetting a passphrase need the approval of a second clerk, who belongs to the
// office concerned or to an office above it.
//
// A new passphrase has two parts. The supervisor learns the first and the approver the second, so neither can
// use the log-in.

#include <absl/status/statusor.h>

#include <cstdint>
#include <string>

#include "office/model/approval.h"
#include "office/vault/vault.h"

namespace symbolon::office {

struct AskedStaffChange {
  uint64_t request = 0;
  std::string first_part{};  // the first part of the new passphrase; empty if a clerk is moved
};

// Stores a request for a staff change. The acting user must be a supervisor. `office` is the code of the clerk's new
// office, and defaults to the supervisor's office. Leave it empty for a passphrase reset.
absl::StatusOr<AskedStaffChange> AskForStaffChange(Vault& vault, Act act, const std::string& name,
                                                   const std::string& office);

// Approves a requested staff change as the acting user, and carries it out. Returns the second part of the new
// passphrase, if the change sets a passphrase.
absl::StatusOr<std::string> ApproveStaffChange(Vault& vault, uint64_t request);

// Removes a clerk of the supervisor's office or of an office below it. Fails with `no_such_clerk` for any other name,
// and for the supervisor's own name.
absl::Status RemoveSupervised(Vault& vault, const std::string& name);

}  // namespace symbolon::office
