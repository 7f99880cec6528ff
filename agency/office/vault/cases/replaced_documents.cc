#include "office/vault/cases/replaced_documents.h"

#include "base/status_macros.h"
#include "client/files.h"
#include "identity/travel_documents.h"
#include "office/rules/match.h"
#include "office/vault/base/vault_storage.h"
#include "office/vault/cases/run_memories.h"
#include "office/vault/records/duplicate_pairs.h"
#include "office/vault/records/number_shape.h"
#include "office/vault/search/people_index.h"

namespace symbolon::office {
namespace {

bool IsCurrent(const HeldRecord& document) {
  const ByteView expiry = document.record.Get("expiry_date");
  return document.standing == Standing::kValid &&
         (expiry.empty() || expiry >= TimeText(NowMs()).substr(0, 10));
}

// Returns the document's newest version, or kNoRecord if it is revoked, erased or expired.
absl::StatusOr<RecordId> CurrentVersionOf(VaultWithSearch& vault, RecordId id) {
  ASSIGN_OR_RETURN(const RecordId newest, vault.records().NewestVersionOf(id));
  const absl::StatusOr<HeldRecord> held = vault.records().Record(newest);
  if (!absl::IsNotFound(held.status())) RETURN_IF_ERROR(held.status());
  return held.ok() && IsCurrent(*held) ? newest : kNoRecord;
}

absl::StatusOr<std::optional<std::pair<RecordId, HeldRecord>>> FindReplacedDocument(
    VaultWithSearch& vault, const identity::Record& record, std::optional<OfficeId> office = {}) {
  const identity::RecordType& type = *record.type;
  const ByteView number = type.name.ends_with("_document") ? record.Get("replaces_document_number") : "";
  if (number.empty() || record.values[type.key_slot] == number) return std::nullopt;
  // The attribute has lost the number's separators.
  ASSIGN_OR_RETURN(const std::vector<Bytes> shapes, vault.shapes().NumberShapes(type));
  std::vector<Bytes> spellings = OtherSpellings(number, shapes);
  spellings.emplace_back(number);
  for (const Bytes& spelling : spellings) {
    ASSIGN_OR_RETURN(const std::vector<RecordId> ids,
                     vault.search().WithNumberKey(vault.hashes().NumberKey(type, spelling, office)));
    for (const RecordId id : ids) {
      absl::StatusOr<HeldRecord> old = vault.records().Record(id);
      if (absl::IsNotFound(old.status())) continue;
      RETURN_IF_ERROR(old.status());
      if (identity::TravelKindOf(old->record) != identity::TravelKindOf(record)) continue;
      if (IsCurrent(*old)) return std::pair(id, *std::move(old));
    }
  }
  return std::nullopt;
}

}  // namespace

absl::StatusOr<bool> IsReplaced(VaultWithSearch& vault, const identity::Record& document) {
  if (!document.type->name.ends_with("_document")) return false;
  const Bytes& number = document.values[document.type->key_slot].value();
  ASSIGN_OR_RETURN(const std::vector<RecordId> ids, PeopleIndex(vault).StatingAnyOf({number}));
  for (const RecordId id : ids) {
    const absl::StatusOr<HeldRecord> other = vault.records().Record(id);
    if (absl::IsNotFound(other.status())) continue;
    RETURN_IF_ERROR(other.status());
    const identity::Record& record = other->record;
    if (other->standing == Standing::kValid && record.type->name == document.type->name &&
        record.Get("replaces_document_number") == number && record.values[record.type->key_slot] != number &&
        identity::TravelKindOf(record) == identity::TravelKindOf(document) && IsSamePerson(record, document))
      return true;
  }
  return false;
}

absl::Status NoteRenewals(VaultWithSearch& vault, const VaultBatch& batch) {
  std::map<std::tuple<const identity::RecordType*, OfficeId, std::string>, std::set<RecordId>> lists;
  for (const HeldRecord& held : batch.records) {
    ASSIGN_OR_RETURN(const auto old, FindReplacedDocument(vault, held.record, held.office));
    if (!old || held.standing != Standing::kValid) continue;
    if (held.author && held.author->source.IsJob() && IsSamePerson(held.record, old->second.record)) {
      lists[{held.record.type, *held.office, held.author->source.name}].insert(old->first);
    } else {
      RETURN_IF_ERROR(NoteDuplicates(vault,
                                     vault.hashes().NumberKey(*held.record.type, held.number, held.office),
                                     *held.office, old->second));
    }
  }
  for (auto& list : lists) {
    const auto& [type, office, source] = list.first;
    const auto add = [&](RunMemory& memory) {
      memory.replaced.merge(list.second);
      return absl::OkStatus();
    };
    RETURN_IF_ERROR(RunMemories(vault, *type, office).Change(source, add).status());
  }
  return absl::OkStatus();
}

absl::StatusOr<std::vector<RecordId>> DocumentsInForce(VaultWithSearch& vault, const std::set<RecordId>& ids,
                                                       size_t most) {
  std::set<RecordId> valid;
  for (auto id = ids.begin(); id != ids.end() && valid.size() < most; ++id) {
    ASSIGN_OR_RETURN(const RecordId current, CurrentVersionOf(vault, *id));
    if (current == kNoRecord) continue;
    ASSIGN_OR_RETURN(const Version version, vault.records().Get(current));
    ASSIGN_OR_RETURN(const bool is_suspended, vault.records().IsSuspended(version.attestation));
    ASSIGN_OR_RETURN(const Access access, vault.records().AccessTo(current));
    if (!is_suspended && access != Access::kHidden) valid.insert(current);
  }
  return std::vector(valid.begin(), valid.end());
}

absl::Status ForgetEndedDocuments(VaultWithSearch& vault, std::set<RecordId>& ids) {
  for (const RecordId id : std::exchange(ids, {})) {
    ASSIGN_OR_RETURN(const RecordId current, CurrentVersionOf(vault, id));
    if (current != kNoRecord) ids.insert(id);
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
