#include "office/vault/writing/restrictions.h"

#include "base/status_macros.h"
#include "office/vault/approvals/request_endings.h"
#include "office/vault/base/vault_storage.h"
#include "office/vault/staff/sharing.h"

namespace symbolon::office {

absl::Status StoreRestriction(VaultWithSearch& vault, RecordId id, OfficeId owner, bool is_restricted) {
  RETURN_IF_ERROR(BeginSharing(vault));
  ASSIGN_OR_RETURN(const std::vector<RecordId> versions, vault.records().AllVersions(id));
  // Registrations are counted by their first versions.
  for (const RecordId version : versions) {
    RETURN_IF_ERROR(
        vault.storage().database().Run("INSERT INTO owners VALUES (?, ?, ?) ON CONFLICT (id) DO UPDATE SET "
                                       "is_restricted = excluded.is_restricted",
                                       version, owner, uint64_t{is_restricted}));
  }
  // Others may see them, or the asker no longer can.
  if (is_restricted)
    RETURN_IF_ERROR(RequestEndings(vault).EndAbout(IdRanges::Of(versions), "record_restricted"));
  return vault.log().Add({is_restricted ? Act::kRestrict : Act::kUnrestrict, IdRanges::Span(id, 1)});
}

}  // namespace symbolon::office
