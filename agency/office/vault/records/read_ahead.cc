#include "office/vault/records/read_ahead.h"

#include "ledger/entries/batch_limits.h"
#include "office/vault/base/vault_storage.h"
#include "office/vault/database/postgres.h"
#include "office/vault/database/queries.h"
#include "office/vault/database/vault_format.h"
#include "office/vault/records/filings.h"

namespace symbolon::office {

ReadAhead::ReadAhead(VaultWithRecords& vault) : vault_(vault), database_(vault.storage().database()) {}

void ReadAhead::VaultState() {
  settings_.Expect({"moves", "offices", kRefilings});
  database_.Expect(sql::kMergedVaults, uint64_t{vault_.merged().size()});
}

void ReadAhead::Turn() {
  VaultState();
  Outbox();
  settings_.Expect({kKeyMark, "restoring", "sequence"});
  for (const SqlText query : SqlList{sql::kPendingBatches, sql::kFirstBatch}) database_.Expect(query);
  database_.Expect(kNextExpiry);
  database_.Expect(sql::kNextBatch, kNoRecord, kOfPredecessor);
}

void ReadAhead::Outbox() {
  database_.Expect(sql::kDueEndings);
  database_.Expect(sql::kDueLists);
  database_.Expect(sql::kDueSuspensions, uint64_t{0}, uint64_t{ledger::kMaxStatusChanges});
}

void ReadAhead::LogHead() {
  database_.Expect(sql::kLogHead, uint64_t{1} << kMergedShift);
}

void ReadAhead::Batch(const VaultBatch& batch) {
  if (!vault_.is_on_server() || batch.records.empty()) return;
  LogHead();
  settings_.Expect(
      {"people below", "shapes below", fmt::format("retention {}", batch.records[0].record.type->name)});
  for (const SqlText query : SqlList{sql::kHasUnswept, sql::kNextId, sql::kHasFormat, sql::kFormat})
    database_.Expect(query);
  std::vector<uint64_t> persons;
  for (const RecordKeys& keys : batch.keys) {
    if (keys.person && keys.not_before != kAfterAllRecords) persons.push_back(*keys.person);
  }
  database_.Expect(sql::kWithPersons, BigintArray(persons));
}

void ReadAhead::Number(uint64_t key) {
  database_.Expect(sql::kWithNumbers, BigintArray({&key, 1}));
}

void ReadAhead::Person(const identity::Record& record) {
  if (const auto key = vault_.hashes().PersonKey(record))
    database_.Expect(sql::kWithPersons, BigintArray({&*key, 1}));
}

void ReadAhead::Content(RecordId id) {
  database_.Expect(sql::kRecord, id);
  database_.Expect(sql::kNextVersion, id);
}

void ReadAhead::Version(RecordId id) {
  Content(id);
  database_.Expect(sql::kVersion, id);
  database_.Expect(sql::kOwner, id);
}

void ReadAhead::Attestation(AttestationNumber attestation) {
  database_.Expect(sql::kByAttestation, attestation);
  settings_.Expect({fmt::format("suspended {}", attestation)});
}

void ReadAhead::Certificates(std::span<const RecordId> ids) {
  settings_.Expect({"restoring"});
  for (const RecordId id : ids) {
    for (const SqlText query :
         SqlList{sql::kRecord, sql::kVersion, sql::kOwner, sql::kReceipt, sql::kBatchOf})
      database_.Expect(query, id);
  }
}

void ReadAhead::Views(std::span<const RecordId> ids) {
  if (!vault_.is_on_server()) return;
  settings_.Expect({"restoring"});
  for (const RecordId id : ids) {
    Version(id);
    database_.Expect(sql::kKeepUntil, id);
    if (Filings(vault_).is_used()) database_.Expect(sql::kFiledNumbers, id);
  }
  for (const RecordId id : ids) {
    const absl::StatusOr<HeldRecord> held = vault_.records().Record(id);
    if (absl::IsNotFound(held.status())) continue;
    if (!held.ok()) return;
    if (const auto version = vault_.records().Get(id); version.ok() && version->attestation) {
      Attestation(*version->attestation);
      database_.Expect(sql::kIsSuspensionDue, *version->attestation);
    }
    database_.Expect(sql::kOffice, *held->office);
    database_.Expect(sql::kIsWithin, *held->office, vault_.log().office());
  }
}

void ReadAhead::OfficeWith(OfficeId id) {
  database_.Expect(sql::kOffice, id);
}

void ReadAhead::OfficeWith(const std::string& code) {
  database_.Expect(sql::kOfficeByCode, code);
}

void ReadAhead::EndedNumber(uint64_t key) {
  database_.Expect(sql::kHasEnded, key);
}

void ReadAhead::Obstacles(uint64_t key) {
  database_.Expect(sql::kHolds);
  database_.Expect(sql::kCasesWithNumber, key);
  database_.Expect(sql::kHasLostBatch);
}

void ReadAhead::Report(RecordId id) {
  for (const SqlText query : SqlList{sql::kVersion, sql::kOwner, sql::kReceipt}) database_.Expect(query, id);
}

}  // namespace symbolon::office
