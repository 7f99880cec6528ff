#include "office/vault/search/renewals.h"

#include "base/status_macros.h"
#include "client/files.h"
#include "identity/travel_documents.h"
#include "office/vault/base/vault_storage.h"
#include "office/vault/records/duplicate_pairs.h"
#include "office/vault/records/number_shape.h"

namespace symbolon::office {
namespace {

absl::StatusOr<std::optional<std::pair<RecordId, HeldRecord>>> FindReplacedDocument(
    VaultWithSearch& vault, const identity::Record& record, std::optional<OfficeId> office = {}) {
  const identity::RecordType& type = *record.type;
  const ByteView number = type.name.ends_with("_document") ? record.Get("replaces_document_number") : "";
  if (number.empty() || record.values[type.key_slot] == number) return std::nullopt;
  // The attribute has lost the number's separators.
  ASSIGN_OR_RETURN(const std::vector<Bytes> shapes, vault.shapes().NumberShapes(type));
  std::vector<Bytes> spellings = OtherSpellings(number, shapes);
  spellings.emplace_back(number);
  const std::string today = TimeText(NowMs()).substr(0, 10);
  for (const Bytes& spelling : spellings) {
    ASSIGN_OR_RETURN(const std::vector<RecordId> ids,
                     vault.search().WithNumberKey(vault.hashes().NumberKey(type, spelling, office)));
    for (const RecordId id : ids) {
      absl::StatusOr<HeldRecord> old = vault.records().Record(id);
      if (absl::IsNotFound(old.status())) continue;
      RETURN_IF_ERROR(old.status());
      if (identity::TravelKindOf(old->record) != identity::TravelKindOf(record)) continue;
      const ByteView expiry = old->record.Get("expiry_date");
      if (old->standing == Standing::kValid && (expiry.empty() || expiry >= today))
        return std::pair(id, *std::move(old));
    }
  }
  return std::nullopt;
}

}  // namespace

absl::Status NoteRenewals(VaultWithSearch& vault, const VaultBatch& batch) {
  for (const HeldRecord& held : batch.records) {
    ASSIGN_OR_RETURN(const auto old, FindReplacedDocument(vault, held.record, held.office));
    if (!old || held.standing != Standing::kValid) continue;
    RETURN_IF_ERROR(NoteDuplicates(vault,
                                   vault.hashes().NumberKey(*held.record.type, held.number, held.office),
                                   *held.office, old->second));
  }
  return absl::OkStatus();
}

absl::StatusOr<bool> ReplacesValidDocument(VaultWithSearch& vault, const identity::Record& record) {
  ASSIGN_OR_RETURN(const auto old, FindReplacedDocument(vault, record));
  if (!old || !MaySee(vault.log().actor(), old->second)) return false;
  ASSIGN_OR_RETURN(const Version version, vault.records().Get(old->first));
  ASSIGN_OR_RETURN(const bool is_suspended, vault.records().IsSuspended(version.attestation));
  return !is_suspended;
}

}  // namespace symbolon::office
