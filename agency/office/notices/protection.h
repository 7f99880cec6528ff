#pragma once
// Decides whether a record must be withheld from partner offices because it may name a refugee or another protected
// person. Also removes a person's protection on request.

#include <absl/status/statusor.h>

#include <functional>
#include <string>
#include <vector>

#include "office/notices/partners.h"
#include "office/vault/vault.h"

namespace symbolon::office {

// Whether a partner may be told of a record.
struct Clearance {
  enum Kind : uint8_t {
    kNobodyProtected,
    kForbidden,
    // The record is a protected person's death. The partner is a protection agency, or belongs to the granting country of a
    // status in this vault.
    kEntrusted,
    kIfIssuer,  // The same, but the partner may be told only if it has issued `travel_document`.
  };
  Kind kind = kNobodyProtected;
  Bytes travel_document{};

  // Tells whether a clerk who releases the notice must state that nobody in it has fled.
  bool NeedsStatementFor(const Partner& partner) const {
    return !partner.is_protection_agency && kind != kEntrusted && kind != kIfIssuer;
  }
};

// Checks everybody whom the record names, their other names and numbers in this vault, and the relatives named in other
// records of the record's subjects. No state of a protected person's nationality, birth or former residence is cleared. The
// answer does not depend on the user's access rights.
absl::StatusOr<Clearance> ClearanceOf(Vault& vault, const Partner& partner, const identity::Record& record,
                                      ByteView passport = {});

// Does that check for a notice that a clerk has released.
absl::StatusOr<bool> MayStillLeave(Vault& vault, const Dispatch& dispatch, const identity::Record& record);

// Searches the protected people who have no record in the vault for all of `words`, and erases the single match if
// `ask` returns OK. Returns how many spellings of the identity were erased. Fails with `no_such_identity` or
// `several_identities`. Like other erasures, it may need a second clerk's approval.
absl::StatusOr<uint64_t> EraseProtectedIdentity(Vault& vault, const std::vector<std::string>& words,
                                                const std::function<absl::Status()>& ask);

}  // namespace symbolon::office
