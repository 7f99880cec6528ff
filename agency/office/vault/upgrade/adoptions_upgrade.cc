// Releases up to 0.8.0 left an adopted child's record open to other offices, and accepted leftovers of the former identity.

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "base/status_macros.h"
#include "office/rules/adoption.h"
#include "office/vault/base/vault_storage.h"
#include "office/vault/cases/cases.h"
#include "office/vault/search/vault_with_search.h"
#include "office/vault/upgrade/upgrade.h"
#include "office/vault/writing/restrictions.h"

namespace symbolon::office {
namespace {

// The conversion runs only once, so that a later upgrade does not hide what a clerk has shown again.
constexpr char kAdoptionsSealed[] = "adoptions sealed";

absl::Status SealIfAdopted(VaultWithSearch& vault, RecordId id) {
  const absl::StatusOr<HeldRecord> held = vault.records().Record(id);
  // One damaged record must not keep the vault from opening.
  if (absl::IsDataLoss(held.status())) return absl::OkStatus();
  RETURN_IF_ERROR(held.status());
  if (!held->former.is_confidential) return absl::OkStatus();
  if (!held->is_restricted) RETURN_IF_ERROR(StoreRestriction(vault, id, *held->office, true));
  const std::vector<std::string_view> leftovers = LeftoversOfAdoption(*held);
  if (leftovers.empty()) return absl::OkStatus();
  return Cases(vault).Open(
      {.reason = kAdoptionLeftovers, .record = id, .evidence = fmt::to_string(fmt::join(leftovers, ", "))});
}

}  // namespace

absl::Status SealFormerAdoptions(VaultWithSearch& vault) {
  Database& database = vault.storage().database();
  ASSIGN_OR_RETURN(Transaction transaction, Transaction::Begin(database));
  ASSIGN_OR_RETURN(const bool is_done, Settings(database).Has(kAdoptionsSealed));
  if (is_done) return absl::OkStatus();
  ASSIGN_OR_RETURN(
      const std::vector<RecordId> corrected,
      database.Integers<RecordId>(
          "SELECT id FROM records WHERE replaces IS NOT NULL AND sealed IS NOT NULL ORDER BY id + 0"));
  for (const RecordId id : corrected) RETURN_IF_ERROR(SealIfAdopted(vault, id));
  RETURN_IF_ERROR(Settings(database).Set(kAdoptionsSealed, ""));
  return transaction.Commit();
}

}  // namespace symbolon::office
