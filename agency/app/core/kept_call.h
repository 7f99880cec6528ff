#pragma once
// A call that waits for a second clerk's approval. It is stored as a draft of its author, so that they can finish it without
// repeating their steps, or learn why it was returned.

#include <string>

#include "app/core/operation.h"
#include "office/vault/staff/drafts.h"

namespace symbolon::app {

struct KeptCall {
  std::string operation{};  // empty: the call was not kept, and must be repeated
  Json request{};           // as a page would send it
  std::string ground{}, reason{};
  std::string returned_by{}, returned_because{};
  SYMBOLON_FIELDS(operation, request, ground, reason, returned_by, returned_because);

  // Returns an empty one if the author has none for this request.
  static absl::StatusOr<KeptCall> Load(office::Vault& vault, const office::Actor& author, uint64_t number);
  absl::Status Store(office::Vault& vault, const office::ApprovalRequest& asked) const;
};

}  // namespace symbolon::app
