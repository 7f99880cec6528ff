#include "office/vault/records/version_reader.h"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "base/error_reason.h"
#include "base/secret.h"
#include "base/status_macros.h"
#include "client/documents/vds_nc.h"
#include "ledger/entries/batch.h"
#include "ledger/proofs/receipt.h"
#include "office/vault/database/queries.h"
#include "office/vault/offices/offices.h"
#include "office/vault/records/number_shape.h"
#include "office/vault/records/recovery_notes.h"
#include "office/vault/records/vault_with_records.h"

namespace symbolon::office {

struct VersionReader::BatchRow {
  RecordId first{};
  uint64_t time_ms = 0;
  std::optional<AttestationNumber> first_attestation{};
};

absl::StatusOr<Version> VersionReader::Get(RecordId id) {
  ASSIGN_OR_RETURN(Statement get, database_.Use(sql::kVersion));
  ASSIGN_OR_RETURN(const bool found, get.Bind(0, id).Step());
  if (!found) return absl::NotFoundError(fmt::format("{} has no record {}", database_.file(), id));
  if (get.IsNull(4))
    return absl::DataLossError(fmt::format("{}: record {} has no batch", database_.file(), id));
  Version version{id,
                  static_cast<Standing>(get.Integer(0)),
                  get.Integer(1) != 0,
                  RecordId::From(get.MaybeInteger(2)),
                  AttestationNumber::From(get.MaybeInteger(5)),
                  get.Integer(4)};
  if (const auto status = get.MaybeInteger(3)) version.undecided = static_cast<ledger::Status>(*status);
  version.revision = get.Integer(6);
  return version;
}

absl::StatusOr<HeldRecord> VersionReader::Record(RecordId id) {
  ASSIGN_OR_RETURN(Statement get, database_.Use(sql::kRecord));
  ASSIGN_OR_RETURN(const bool found, get.Bind(0, id).Step());
  ASSIGN_OR_RETURN(HeldRecord held, Unsealed(id, found ? get.Blob(0) : ByteView()));
  held.replaces = RecordId::From(get.MaybeInteger(1));
  held.standing = static_cast<Standing>(get.Integer(2));
  held.office = OfficeId(get.Integer(5));
  held.is_restricted = get.Integer(6) != 0;
  held.former.is_confidential |= get.Integer(7) != 0;
  held.written =
      get.Blob(3).empty()
          ? WithSeparators(held.number, get.Blob(4))
          : vault_.key().Unseal(VaultKey::Sealed::kWrittenNumber, id.value(), get.Blob(3)).value_or("");
  if (held.written == held.number) held.written.clear();
  return held;
}

absl::StatusOr<std::vector<std::optional<HeldRecord>>> VersionReader::RecordsOf(RecordId first,
                                                                                uint64_t count) {
  ASSIGN_OR_RETURN(
      Statement get,
      database_.Use("SELECT id, sealed, replaces, standing, office, is_restricted FROM records LEFT JOIN "
                    "owners USING (id) WHERE id >= ? AND id < ? AND sealed IS NOT NULL"));
  get.Bind(0, first).Bind(1, first + count);
  for (std::vector<std::optional<HeldRecord>> all(count);;) {
    ASSIGN_OR_RETURN(const bool more, get.Step());
    if (!more) return all;
    ASSIGN_OR_RETURN(HeldRecord held, Unsealed(RecordId(get.Integer(0)), get.Blob(1)));
    held.replaces = RecordId::From(get.MaybeInteger(2));
    held.standing = static_cast<Standing>(get.Integer(3));
    held.office = OfficeId(get.Integer(4));
    held.is_restricted = get.Integer(5) != 0;
    all[RecordId(get.Integer(0)) - first] = std::move(held);
  }
}

absl::StatusOr<HeldRecord> VersionReader::SettledRecord(RecordId id) {
  ASSIGN_OR_RETURN(HeldRecord held, Record(id));
  ASSIGN_OR_RETURN(const BatchRow row, BatchOf(id));
  // Until the ledger has its suspension, the voters would sign that it is valid.
  ASSIGN_OR_RETURN(const bool waits, held.replaces&& row.first_attestation
                                         ? IsSuspensionDue(*row.first_attestation + (id - row.first))
                                         : false);
  if (row.first_attestation >= AttestationNumber(kOfPredecessor))
    return absl::FailedPreconditionError("this version is of the network that has ended");
  if (!row.first_attestation || waits) {
    return absl::FailedPreconditionError(
        "this record is still on its way to the ledger: run `symbolon publish` again");
  }
  return held;
}

absl::StatusOr<identity::Credential> VersionReader::Credential(RecordId id) {
  ASSIGN_OR_RETURN(HeldRecord held, SettledRecord(id));
  RETURN_IF_ERROR(documents::CheckIsNoEvisa(*held.record.type));
  ASSIGN_OR_RETURN(const BatchRow row, BatchOf(id));
  ASSIGN_OR_RETURN(const Bytes encoded, Receipt(id));
  ASSIGN_OR_RETURN(const ledger::Receipt receipt, ledger::DecodeReceipt(encoded));
  ASSIGN_OR_RETURN(const ledger::EntryHeader entry, ledger::DecodeEntryHeader(receipt.entry_header));
  ASSIGN_OR_RETURN(const ledger::SignedBatch batch, ledger::DecodeSignedBatch(entry.payload));
  identity::Credential credential(*held.record.type);
  credential.network = batch.header.network;
  credential.record = std::move(held.record);
  credential.secret = std::move(held.secret);
  ledger::Statement& statement = credential.statement.statement;
  statement.attestation_number = row.first_attestation->value() + (id - row.first);
  statement.issuer = batch.header.issuer;
  statement.record_type = batch.header.record_type;
  statement.version = batch.header.version;
  statement.attested_at_ms = entry.time_ms;
  return credential;
}

absl::StatusOr<Bytes> VersionReader::Receipt(RecordId id) {
  ASSIGN_OR_RETURN(Statement get, database_.Use(sql::kReceipt));
  RETURN_IF_ERROR(get.Bind(0, id).Step().status());
  return Bytes(get.Blob(0));
}

absl::StatusOr<uint64_t> VersionReader::KeepUntil(RecordId id) {
  ASSIGN_OR_RETURN(const std::optional<uint64_t> until_ms, database_.Integer(sql::kKeepUntil, id));
  if (!until_ms) return NoSuchRecord();
  return *until_ms;
}

absl::StatusOr<std::optional<RecordId>> VersionReader::ByAttestation(AttestationNumber attestation) {
  return database_.Integer<RecordId>(sql::kByAttestation, attestation);
}

absl::StatusOr<std::vector<RecordId>> VersionReader::AllVersions(RecordId id) {
  std::vector<RecordId> ids = {id};
  for (const SqlText sql : SqlList{"SELECT replaces FROM records WHERE id = ?1 AND replaces < ?1",
                                   "SELECT id FROM records WHERE replaces = ?1 AND id > ?1"}) {
    ASSIGN_OR_RETURN(Statement get, database_.Use(sql));
    for (RecordId at = id;; at = ids.back()) {
      ASSIGN_OR_RETURN(const bool more, get.Restart().Bind(0, at).Step());
      if (!more) break;
      ids.push_back(RecordId(get.Integer(0)));
    }
  }
  return ids;
}

absl::StatusOr<RecordIdentity> VersionReader::IdentityOf(RecordId id) {
  while (true) {
    ASSIGN_OR_RETURN(
        const std::optional<RecordId> before,
        database_.Integer<RecordId>("SELECT replaces FROM records WHERE id = ?1 AND replaces < ?1", id));
    if (!before) return RecordIdentity(id.value());
    id = *before;
  }
}

absl::StatusOr<RecordId> VersionReader::NewestVersionOf(RecordId id) {
  while (true) {
    ASSIGN_OR_RETURN(const auto next, database_.Integer<RecordId>(sql::kNextVersion, id));
    if (!next) return id;
    id = *next;
  }
}

absl::StatusOr<RecordId> VersionReader::NextId() {
  ASSIGN_OR_RETURN(const auto next, database_.Integer<RecordId>(sql::kNextId));
  return next.value_or(kFirstRecord);
}

absl::StatusOr<RecordId> VersionReader::FirstUnsettled() {
  ASSIGN_OR_RETURN(const auto id, database_.Integer<RecordId>(sql::kFirstUnsettled));
  return id.value_or(kFirstRecord);
}

absl::StatusOr<Access> VersionReader::AccessTo(RecordId id) {
  const Actor& actor = vault_.log().actor();
  if (actor.kind == Actor::Kind::kNobody) return office::CheckMayChange(actor);
  if (HasWholeVault(actor)) return Access::kChange;
  ASSIGN_OR_RETURN(Statement get, database_.Use(sql::kOwner));
  ASSIGN_OR_RETURN(const bool found, get.Bind(0, id).Step());
  const OfficeId owner(found ? get.Integer(0) : 0);
  if (owner == actor.office && !actor.is_visiting) return Access::kChange;
  // The mark may have been set on a later version.
  ASSIGN_OR_RETURN(const RecordId newest, NewestVersionOf(id));
  const absl::StatusOr<HeldRecord> held = Record(newest);
  if (!absl::IsNotFound(held.status())) RETURN_IF_ERROR(held.status());
  if (held.ok() ? !MaySee(actor, *held) : found && get.Integer(1) != 0) return Access::kHidden;
  ASSIGN_OR_RETURN(const bool is_within, Offices(vault_).IsWithin(owner, actor.office));
  return is_within ? Access::kChange : Access::kRead;
}

absl::Status VersionReader::CheckMayChange(RecordId id) {
  ASSIGN_OR_RETURN(const Access access, AccessTo(id));
  if (access == Access::kChange) return absl::OkStatus();
  return access == Access::kHidden ? NoSuchRecord() : OutsideJurisdiction("change it");
}

absl::Status VersionReader::CheckMayShow(RecordId id) {
  ASSIGN_OR_RETURN(const Access access, AccessTo(id));
  if (access == Access::kHidden) return NoSuchRecord();
  ASSIGN_OR_RETURN(const Version version, Get(id));
  ASSIGN_OR_RETURN(const bool is_restoring, RecoveryNotes(vault_).IsRestoring());
  if (!is_restoring && !version.undecided) return absl::OkStatus();
  return WithReason(absl::FailedPreconditionError(
                        is_restoring ? "this vault was restored, and has yet to be compared with the ledger: "
                                       "symbolon records waiting --send"
                                     : fmt::format("attestation {} was changed without this vault, and waits "
                                                   "for your decision: symbolon records waiting",
                                                   *version.attestation)),
                    "needs_decision");
}

absl::StatusOr<bool> VersionReader::IsSuspended(std::optional<AttestationNumber> attestation) {
  if (!attestation) return false;
  return Settings(database_).Has(fmt::format("suspended {}", *attestation));
}

absl::StatusOr<bool> VersionReader::IsSuspensionDue(AttestationNumber attestation) {
  ASSIGN_OR_RETURN(const bool is_due, database_.HasRow(sql::kIsSuspensionDue, attestation));
  return is_due ? IsSuspended(attestation) : false;
}

absl::StatusOr<std::vector<RecordId>> VersionReader::PublishedBetween(uint64_t from_ms, uint64_t to_ms) {
  return database_.Integers<RecordId>(
      "SELECT id FROM batches JOIN records ON id >= first AND id < first + count "
      "LEFT JOIN owners USING (id) WHERE time >= ?1 AND "
      "time < ?2 AND attestation IS NOT NULL AND +standing = 0 AND (office = ?3 "
      "OR ?3 = 0) ORDER BY id + 0",
      from_ms, to_ms, vault_.log().actor().office);
}

absl::StatusOr<std::optional<AttestedBatch>> VersionReader::NextBatch(RecordId after) {
  ASSIGN_OR_RETURN(Statement get, database_.Use(sql::kNextBatch));
  ASSIGN_OR_RETURN(const bool found, get.Bind(0, after).Bind(1, kOfPredecessor).Step());
  if (!found) return std::nullopt;
  return AttestedBatch{RecordId(get.Integer(0)), static_cast<uint32_t>(get.Integer(1)),
                       AttestationNumber(get.Integer(2))};
}

absl::StatusOr<Bytes> VersionReader::SignedBatchAt(RecordId first) {
  ASSIGN_OR_RETURN(Statement get, database_.Use("SELECT signed FROM batches WHERE first = ?"));
  RETURN_IF_ERROR(get.Bind(0, first).Step().status());
  return Bytes(get.Blob(0));
}

absl::Status VersionReader::ForEachValid(RecordId first, uint64_t count, const SealedVisitor& take) {
  ASSIGN_OR_RETURN(
      Statement get,
      database_.Use("SELECT id, number, sealed FROM records WHERE id >= ? AND id < ? AND +standing = 0"));
  get.Bind(0, first).Bind(1, first + count);
  while (true) {
    ASSIGN_OR_RETURN(const bool more, get.Step());
    if (!more) return absl::OkStatus();
    take(RecordId(get.Integer(0)), get.Integer(1), get.Blob(2));
  }
}

absl::StatusOr<HeldRecord> VersionReader::Unsealed(RecordId id, ByteView sealed) const {
  if (sealed.empty()) return absl::NotFoundError("this record was erased");
  ASSIGN_OR_RETURN(Bytes plain, vault_.key().Unseal(id.value(), sealed));
  const WipeOnExit wipe(plain);
  return DecodeHeldRecord(plain);
}

absl::StatusOr<VersionReader::BatchRow> VersionReader::BatchOf(RecordId id) {
  ASSIGN_OR_RETURN(Statement get, database_.Use(sql::kBatchOf));
  ASSIGN_OR_RETURN(const bool found, get.Bind(0, id).Step());
  if (!found) return absl::DataLossError(fmt::format("{}: record {} has no batch", database_.file(), id));
  return BatchRow{RecordId(get.Integer(0)), get.Integer(1), AttestationNumber::From(get.MaybeInteger(2))};
}

absl::StatusOr<std::vector<DueChange>> VersionReader::List(RecordId after, size_t most, bool only_valid) {
  ASSIGN_OR_RETURN(
      Statement get,
      database_.Use("SELECT id FROM records WHERE id > ? AND +standing <= ? ORDER BY id LIMIT ?"));
  std::vector<DueChange> found;
  for (BatchRow batch; found.size() < most;) {
    get.Restart().Bind(0, after).Bind(
        1, static_cast<uint64_t>(only_valid ? Standing::kValid : Standing::kEnded));
    ASSIGN_OR_RETURN(const std::vector<RecordId> ids,
                     get.Bind(2, std::min<uint64_t>(most - found.size(), INT64_MAX)).Integers<RecordId>());
    if (ids.empty()) break;
    ASSIGN_OR_RETURN(batch, BatchOf(ids.front()));
    ASSIGN_OR_RETURN(
        Statement next,
        database_.Use(
            "SELECT first, attestation FROM batches WHERE first > ? AND first <= ? ORDER BY first"));
    ASSIGN_OR_RETURN(bool more, next.Bind(0, batch.first).Bind(1, ids.back()).Step());
    for (const RecordId id : ids) {
      while (more && RecordId(next.Integer(0)) <= id) {
        batch = {.first = RecordId(next.Integer(0)),
                 .first_attestation = AttestationNumber::From(next.MaybeInteger(1))};
        ASSIGN_OR_RETURN(more, next.Step());
      }
      if (batch.first_attestation) found.push_back({id, *batch.first_attestation + (id - batch.first), {}});
    }
    after = ids.back();
  }
  return found;
}

}  // namespace symbolon::office
