#pragma once
// A saved call that waits for a second clerk's approval. It is stored among its author's drafts, so that the author can
// finish it without entering it again, or learn why it was rejected.

#include <string>

#include "app/core/operation.h"
#include "office/vault/staff/drafts.h"
#include "office/vault/vault.h"

namespace symbolon::app {

struct KeptCall {
  std::string operation{};         // empty if the call was not saved, and must be repeated
  Json request{};                  // the arguments, as the web interface would send them
  std::string ground{}, reason{};  // the category of the change, such as fraud, and the author's explanation
  std::string returned_by{}, returned_because{};  // who rejected the request, and why
  SYMBOLON_FIELDS(operation, request, ground, reason, returned_by, returned_because);

  // Loads the call for the approval request `number`. Returns an empty KeptCall if the author has no call saved for it.
  static absl::StatusOr<KeptCall> Load(office::Vault& vault, const office::Actor& author, uint64_t number);
  absl::Status Store(office::Vault& vault, const office::ApprovalRequest& asked) const;
};

}  // namespace symbolon::app
