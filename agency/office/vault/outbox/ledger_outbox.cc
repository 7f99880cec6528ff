#include "office/vault/outbox/ledger_outbox.h"

#include <fmt/format.h>

#include <algorithm>
#include <functional>
#include <utility>

#include "base/error_reason.h"
#include "base/status_macros.h"
#include "client/documents/status_list.h"
#include "client/nodes/patience.h"
#include "office/vault/base/vault_storage.h"
#include "office/vault/database/queries.h"
#include "office/vault/log/log_index.h"
#include "office/vault/records/causes.h"
#include "office/vault/records/vault_with_records.h"

namespace symbolon::office {
namespace {

// The outbox stores no times, but the log does. An old log may have no index, and then the publication must do.
absl::StatusOr<uint64_t> TimeOfLastChange(VaultWithRecords& vault, Database& database, RecordId id) {
  ASSIGN_OR_RETURN(std::vector<uint64_t> lines, LogIndex(database, vault.key()).LinesAbout(id));
  ASSIGN_OR_RETURN(const LogHead head, vault.log().Head());
  std::ranges::sort(lines, std::greater());
  for (const uint64_t number : lines) {
    if (number > head.lines) continue;  // It is from a merged vault.
    ASSIGN_OR_RETURN(const std::vector<LogLine> line, vault.log().Read(number, number));
    if (!line.empty() && ActNamed(line[0].act).value_or(Act::kView) <= Act::kErase) return line[0].time_ms;
  }
  ASSIGN_OR_RETURN(const Version version, vault.records().Get(id));
  return version.time_ms;
}

}  // namespace

absl::Status AsUnsent(const absl::Status& status, std::string_view what) {
  if (!MayPass(status)) return status;
  return Annotate(
      status,
      fmt::format(
          "{} is stored, but not yet in effect. A running desk, service or connector of this office sends it "
          "as soon as a node answers. Without one, run `symbolon records waiting --send`. The cause",
          what));
}

absl::Status WithReasonUnsent(const absl::Status& status) {
  return MayPass(status) && ReasonOf(status).empty() ? WithReason(status, kUnsent) : status;
}

LedgerOutbox::LedgerOutbox(VaultWithRecords& vault) : vault_(vault), database_(vault.storage().database()) {}

absl::StatusOr<std::vector<RecordId>> LedgerOutbox::Pending() {
  return database_.Integers<RecordId>(sql::kPendingBatches);
}

absl::StatusOr<VaultBatch> LedgerOutbox::PendingBatch(RecordId first) {
  VaultBatch batch;
  ASSIGN_OR_RETURN(
      Statement get,
      database_.Use("SELECT count, time, keep_until, signed, body FROM batches WHERE first = ?"));
  ASSIGN_OR_RETURN(const bool found, get.Bind(0, first).Step());
  if (!found) return absl::NotFoundError(fmt::format("{} has no batch {}", database_.file(), first));
  batch.first = first;
  batch.time_ms = get.Integer(1);
  batch.keep_until_ms = get.Integer(2);
  batch.signed_batch = Bytes(get.Blob(3));
  batch.body = Bytes(get.Blob(4));
  ASSIGN_OR_RETURN(const auto suspended,
                   database_.Integers<RecordId>("SELECT record FROM causes WHERE record >= ? AND record < ?",
                                                first, first + get.Integer(0)));

  for (uint64_t i = 0; i < get.Integer(0); ++i) {
    ASSIGN_OR_RETURN(HeldRecord held, vault_.records().Record(first + i));
    batch.records.push_back(std::move(held));
  }
  ASSIGN_OR_RETURN(
      const auto untagged,
      database_.Integers<RecordId>("SELECT id FROM tag_limits WHERE id >= ? AND id < ? AND scope IN (2, 3)",
                                   first, first + batch.records.size()));
  for (const RecordId id : untagged) batch.records[id - first].withholds_tags = true;
  for (const RecordId id : suspended) {
    ASSIGN_OR_RETURN(const Suspension suspension, SuspensionOf(vault_, id));
    batch.records[id - first].causes = suspension.causes;
    if (HasCause(suspension.causes, Cause::kOpenCrvs)) batch.to_suspend = Cause{Cause::kOpenCrvs};
  }
  return batch;
}

absl::StatusOr<std::vector<DueChange>> LedgerOutbox::Due(size_t most) {
  ASSIGN_OR_RETURN(Statement get, database_.Use(sql::kDueEndings));
  std::vector<DueChange> due;
  while (due.size() < most) {
    ASSIGN_OR_RETURN(const bool more, get.Step());
    if (!more) break;
    DueChange change{RecordId(get.Integer(0)), {}, {}};
    ASSIGN_OR_RETURN(const Version version, vault_.records().Get(change.id));
    if (!version.attestation) continue;  // on its way
    change.attestation = *version.attestation;
    if (version.standing == Standing::kToReplace) {
      ASSIGN_OR_RETURN(const Version next, vault_.records().Get(RecordId(get.Integer(2))));
      if (!next.attestation) continue;
      if (get.IsNull(3)) change.successor = next.attestation;
    }
    due.push_back(change);
  }
  return due;
}

absl::StatusOr<std::vector<AttestationNumber>> LedgerOutbox::DueSuspensions(uint64_t most,
                                                                            AttestationNumber from) {
  return database_.Integers<AttestationNumber>(sql::kDueSuspensions, from, most);
}

absl::StatusOr<bool> LedgerOutbox::IsUnsent(const Version& version) {
  if (version.standing == Standing::kEnded) return false;
  if (version.standing != Standing::kValid || !version.attestation) return true;
  return database_.HasRow(sql::kIsSuspensionDue, *version.attestation);
}

// The outbox is not ordered by age, and reading an entry's age is slow. So this looks only at the first entries.
absl::StatusOr<std::optional<WaitingChange>> LedgerOutbox::Oldest() {
  constexpr size_t kMostLookedAt = 20;
  ASSIGN_OR_RETURN(std::vector<RecordId> ids, Pending());
  ASSIGN_OR_RETURN(const std::vector<DueChange> endings, Due(kMostLookedAt));
  for (const DueChange& ending : endings) ids.push_back(ending.id);
  ASSIGN_OR_RETURN(const std::vector<AttestationNumber> suspensions, DueSuspensions(kMostLookedAt));
  for (const AttestationNumber attestation : suspensions) {
    ASSIGN_OR_RETURN(const std::optional<RecordId> id, vault_.records().ByAttestation(attestation));
    if (id) ids.push_back(*id);
  }
  std::optional<WaitingChange> oldest;
  for (const RecordId id : ids) {
    ASSIGN_OR_RETURN(const uint64_t since_ms, TimeOfLastChange(vault_, database_, id));
    if (!oldest || since_ms < oldest->since_ms) oldest = {id, since_ms};
  }
  return oldest;
}

absl::Status LedgerOutbox::MarkListDue(RecordId id, uint64_t unless_signed_after_ms) {
  ASSIGN_OR_RETURN(Statement set,
                   database_.Use("INSERT INTO status_lists VALUES (?, 0) ON CONFLICT (list) DO UPDATE SET "
                                 "time = 0 WHERE status_lists.time BETWEEN 1 AND ?"));
  const auto [merged, place] = PlaceOfId(vault_.merged(), id);
  const uint64_t list = place / documents::kRecordsPerList;
  return set.Bind(0, merged == nullptr ? list : merged->List(list)).Bind(1, unless_signed_after_ms).Run();
}

absl::Status LedgerOutbox::MarkAllListsDue() {
  return database_.Run("UPDATE status_lists SET time = 0");
}

absl::StatusOr<std::vector<uint64_t>> LedgerOutbox::DueLists() {
  return database_.Integers(sql::kDueLists);
}

absl::Status LedgerOutbox::MarkListSigned(uint64_t list, uint64_t now_ms) {
  return database_.Run(
      "INSERT INTO status_lists VALUES (?, ?) ON CONFLICT (list) DO UPDATE SET time = excluded.time", list,
      now_ms);
}

absl::StatusOr<std::map<uint64_t, uint64_t>> LedgerOutbox::SignedLists() {
  ASSIGN_OR_RETURN(Statement get, database_.Use("SELECT list, time FROM status_lists"));
  for (std::map<uint64_t, uint64_t> all;;) {
    ASSIGN_OR_RETURN(const bool more, get.Step());
    if (!more) return all;
    all[get.Integer(0)] = get.Integer(1);
  }
}

}  // namespace symbolon::office
