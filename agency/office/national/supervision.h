#pragma once
// What a supervisor does to the clerks of their jurisdiction. Removing one needs nobody else. Adding, moving and resetting
// wait for a second clerk, who belongs to the office concerned or to one above it.
//
// A new passphrase has two parts. The supervisor learns the first and the approver the second, so neither can
// use the log-in.

#include <absl/status/statusor.h>

#include <cstdint>
#include <string>

#include "office/model/approval.h"
#include "office/vault/vault.h"

namespace symbolon::office {

// True for kAddClerk, kMoveClerk and kSetPassphrase.
bool IsStaffChange(Act act);
// Returns the name of the clerk whom such a request would add, move or reset.
std::string ClerkConcerned(const Intent& intent);

struct AskedStaffChange {
  uint64_t request = 0;
  std::string first_part{};  // empty for a move
};

// Stores the request of the vault's actor, who must be a supervisor. `office` is the code of the clerk's new office; without
// one, that is the supervisor's own. A reset takes none.
absl::StatusOr<AskedStaffChange> AskForStaffChange(Vault& vault, Act act, const std::string& name,
                                                   const std::string& office);

// Approves such a request as the vault's actor, and carries it out. Returns the second part of the
// passphrase, if there is one.
absl::StatusOr<std::string> ApproveStaffChange(Vault& vault, uint64_t request);

// Removes a clerk of the jurisdiction, other than the supervisor. For anybody else, it fails with `no_such_clerk`.
absl::Status RemoveSupervised(Vault& vault, const std::string& name);

}  // namespace symbolon::office
