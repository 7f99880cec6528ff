#pragma once
// Operations on the caller's unfinished forms, which the vault keeps for seven days (office/vault/staff/drafts.h).

#include <optional>
#include <string>
#include <vector>

#include "app/core/record_view.h"

namespace symbolon::app {

// Keeps what the caller has typed into a form, or discards it. It fails with NotFound without a vault.
struct SaveDraft {
  static constexpr Policy kPolicy{"records save-draft", Right::kManageOffice, Audit::kNone};
  std::string form{};
  std::string text{};  // empty: the draft is discarded
  // An erasure of the record removes the draft. Name it by its attestation, or a new record by its type and number.
  std::optional<AttestationNumber> attestation{};
  std::string type{}, number{};
  bool create_vault = false;  // A new office's vault is made if it is missing.
  SYMBOLON_FIELDS(form, text, attestation, type, number, create_vault);
  using Reply = Done;
  absl::StatusOr<Reply> Run(Context& context) const;
};

// Gives the caller's drafts, the newest first. It leaves out those about a record that is now hidden from the caller.
struct ListDrafts {
  static constexpr Policy kPolicy{"records drafts", Right::kManageOffice, Audit::kNone};
  SYMBOLON_FIELDS();
  struct Draft {
    std::string form, time, text;
    std::optional<AttestationNumber> attestation{};  // names the newest version of the draft's record
    std::optional<uint64_t> request{};               // If this is set, `text` is a KeptCall in JSON.
    SYMBOLON_FIELDS(form, time, text, attestation, request);
  };
  struct Reply {
    std::vector<Draft> drafts;
    SYMBOLON_FIELDS(drafts);
  };
  absl::StatusOr<Reply> Run(Context& context) const;
};

}  // namespace symbolon::app
