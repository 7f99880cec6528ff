#include "office/vault/records/filings.h"

#include <algorithm>

#include "base/error_reason.h"
#include "base/status_macros.h"
#include "office/vault/base/vault_storage.h"
#include "office/vault/database/queries.h"
#include "office/vault/records/number_shape.h"
#include "office/vault/records/vault_with_records.h"

namespace symbolon::office {

Filings::Filings(VaultWithRecords& vault)
    : vault_(vault), database_(vault.storage().database()), cache_(vault.filings_cache()) {}

absl::Status Filings::Reload() {
  ASSIGN_OR_RETURN(const std::optional<uint64_t> changes, Settings(database_).Number(kRefilings));
  Cache read{changes.value_or(0)};
  if (read.changes == cache_.changes) return absl::OkStatus();
  ASSIGN_OR_RETURN(read.closed, database_.Integers<OfficeId>("SELECT id FROM closed_offices"));
  ASSIGN_OR_RETURN(Statement get, database_.Use("SELECT office, former FROM predecessors"));
  while (true) {
    ASSIGN_OR_RETURN(const bool more, get.Step());
    if (!more) break;
    read.predecessors[OfficeId(get.Integer(0))].emplace(get.Integer(1));
  }
  cache_ = std::move(read);
  return absl::OkStatus();
}

absl::StatusOr<std::vector<Bytes>> Filings::NumbersOf(RecordId id) {
  std::vector<Bytes> numbers;
  if (!is_used()) return numbers;
  ASSIGN_OR_RETURN(Statement get, database_.UseWith(sql::kFiledNumbers, id));
  while (true) {
    ASSIGN_OR_RETURN(const bool more, get.Step());
    if (!more) return numbers;
    std::optional<Bytes> number =
        vault_.key().Unseal(VaultKey::Sealed::kFiledNumber, get.Integer(1), get.Blob(0));
    if (!number)
      return absl::DataLossError(vault_.file() + ": a register number was damaged: restore a backup");
    numbers.push_back(*std::move(number));
  }
}

// A printed number that the list lacks comes from a later correction.
absl::StatusOr<Bytes> Filings::FiledNumber(RecordId id, ByteView printed) {
  ASSIGN_OR_RETURN(const std::vector<Bytes> numbers, NumbersOf(id));
  return HasSpellingOf(numbers, printed) ? numbers.back() : Bytes(printed);
}

absl::StatusOr<std::vector<RecordId>> Filings::Find(ByteView number) {
  if (!is_used()) return std::vector<RecordId>();
  ASSIGN_OR_RETURN(std::vector<RecordId> ids,
                   database_.Integers<RecordId>("SELECT record FROM filings WHERE word = ?",
                                                vault_.key().WordHash(WithoutSpelling(number))));
  for (RecordId& id : ids) {
    ASSIGN_OR_RETURN(id, vault_.records().NewestVersionOf(id));
  }
  return ids;
}

absl::StatusOr<OfficeId> Filings::OwnerOf(RecordId id) {
  ASSIGN_OR_RETURN(const auto owner,
                   database_.Integer<OfficeId>("SELECT office FROM owners WHERE id = ?", id));
  return owner.value_or(kWholeAgency);
}

absl::StatusOr<std::vector<RecordId>> Filings::OwnedBy(OfficeId office, RecordId after, uint64_t most) {
  const std::string owned =
      office == kWholeAgency ? "FROM records AS own LEFT JOIN owners USING (id) WHERE coalesce(office, 0) = ?"
                             : "FROM owners AS own WHERE office = ?";
  return database_.Integers<RecordId>(
      SqlText::Intern(
          "SELECT id " + owned +
          " AND id > ? AND NOT EXISTS (SELECT 1 FROM records WHERE replaces = own.id) ORDER BY id LIMIT ?"),
      office, after, most);
}

std::vector<OfficeId> Filings::Lineage(const identity::RecordType& type,
                                       std::optional<OfficeId> office) const {
  std::vector<OfficeId> all = {office.value_or(vault_.log().office())};
  if (!vault_.hashes().HasLocalNumbers(type)) return all;
  if (all[0] != kWholeAgency) all.push_back(kWholeAgency);
  if (const auto former = cache_.predecessors.find(all[0]); former != cache_.predecessors.end())
    all.insert(all.end(), former->second.upper_bound(kWholeAgency), former->second.end());
  return all;
}

absl::Status Filings::CheckIsOpen(OfficeId office) const {
  if (std::ranges::count(cache_.closed, office) == 0) return absl::OkStatus();
  return WithReason(absl::FailedPreconditionError(
                        "this office is closed: register at the office that has taken over its records"),
                    "office_closed");
}

}  // namespace symbolon::office
