#pragma once
// Stores each office's cases and their answers. A case is a question that a clerk must decide, about a record or
// about a "held" row: an imported row that is not published until the clerk decides.

#include <optional>
#include <vector>

#include "office/model/case.h"
#include "office/rules/known_sources.h"
#include "office/vault/search/vault_with_search.h"

namespace symbolon::office {

// The class is cheap to make, and not thread-safe. It works within the caller's transaction, if there is one.
class Cases {
 public:
  explicit Cases(VaultWithSearch& vault);

  // Opens a case, unless the same case is open or was answered. The case goes to the office that owns the record, or
  // else to the acting office. A held row replaces the open case of an earlier row with the same register number and the
  // same source (the export or connector that supplied the row).
  absl::Status Open(const Case& one);
  // Stores an example, and returns its id. It is destroyed like a held row.
  absl::StatusOr<uint64_t> AddExample(Case one);
  // Returns the example, or nothing if it has been destroyed or its record has a newer version. It checks no access.
  absl::StatusOr<std::optional<Case>> Example(uint64_t id);
  // Returns the id of an office's open case with the reason and the source of `question`, or 0.
  absl::StatusOr<uint64_t> QuestionOfSource(const Case& question, const identity::RecordType& type,
                                            OfficeId office);
  // Returns the state of the stored case that equals `one`, if there is such a case.
  absl::StatusOr<std::optional<Case::State>> StateOf(const Case& one);
  // Returns that case itself. It checks no access.
  absl::StatusOr<std::optional<Case>> FindEqual(const Case& one);
  // Returns the cases, including dismissed cases, of all held rows whose register number has this keyed hash. It does
  // not check access rights.
  absl::StatusOr<std::vector<Case>> WithNumber(uint64_t key);
  // Returns the hashes under which the acting office has stored the cases of a row, or the offices that it has succeeded.
  std::vector<uint64_t> KeysOf(const identity::RecordType& type, ByteView number,
                               std::optional<OfficeId> office = {});
  // Links the sources that the office's clerks have called the same in cases `other_source`, in both directions.
  absl::StatusOr<SourceLinks> SameSources();
  // Returns the keyed hashes of the register numbers of all held rows, in ascending order.
  absl::StatusOr<std::vector<uint64_t>> HeldNumbers();
  // Lists the open cases of the actor's office after the id `after`, the oldest first.
  absl::StatusOr<std::vector<Case>> List(uint64_t after, size_t most);
  // Returns an open case of the actor's office, or NotFound (`waits_no_more`).
  absl::StatusOr<Case> Get(uint64_t id);
  // Stores and logs the answer, and destroys the held row.
  absl::Status Close(Case one, Case::State answer);
  // Deletes the stored case that equals `one`, with its answer, when its reason no longer applies. It can then be
  // opened again.
  absl::Status Withdraw(const Case& one);
  absl::Status Remove(uint64_t id) { return database_.Run("DELETE FROM cases WHERE id = ?", id); }

  // Destroys the held rows whose number has this hash, because `source` has supplied the newer record `now`. A row of
  // another source stays if it still conflicts with `now`, and so does a clerk's refusal.
  absl::Status DeleteSupersededRows(uint64_t key, const std::string& source, const HeldRecord& now);
  // Deletes the refusals of a row that a clerk has published after all.
  absl::Status ForgetRefusals(const HeldRecord& row);
  // Destroys the open cases of the rows of a publication that is undone.
  absl::Status EndRowsOf(uint64_t publication);
  // Destroys the cases that name these versions or their numbers.
  absl::Status Erase(const IdRanges& versions);
  // These destroy the held rows that a clerk has not dismissed: those whose number has this hash, and those with the
  // number of a new record from the id `first` on.
  absl::Status EndRowsWithNumber(uint64_t key);
  absl::Status EndRowsPublishedFrom(RecordId first);
  // These give the office `to` the cases about a version, and the held rows and answers of the office `from` that are
  // about no record.
  absl::Status HandOverCasesOf(RecordId version, OfficeId to);
  absl::Status HandOverRows(OfficeId from, OfficeId to);
  // Copies the cases of a vault that is being merged.
  absl::Status TakeOver(VaultWithSearch& source, const MergedVault& merged);

 private:
  // Returns the keyed hash by which equal cases are recognised.
  absl::StatusOr<uint64_t> MarkOf(const Case& one);
  absl::StatusOr<Case> Read(uint64_t id);
  // Gives the case its id and time, and stores it.
  absl::Status Insert(Case& one, uint64_t mark, std::optional<uint64_t> number);
  // Whether the acting user still has to decide this case. Also points `one` at the newest versions of its records, and
  // removes evidence that the user may not see.
  absl::StatusOr<bool> WaitsForActor(Case& one);

  VaultWithSearch& vault_;
  Database& database_;
};

// Destroys the cases that have expired. A dismissed case stays.
absl::Status RemoveExpiredCases(Database& database, uint64_t now_ms);

// Call this for records that are suspected of fraud. For each birth record among them, it opens a case for every
// valid document that states the birth's register number or the child's personal number.
absl::Status OpenCasesForFraud(VaultWithSearch& vault, const std::vector<RecordId>& ids);

// Call this when a source suspends a revoked record, and the vault has no link to a survivor (the record kept
// in place of a revoked duplicate). It opens a case for each valid record of the same event.
absl::Status OpenCasesForSurvivors(VaultWithSearch& vault, RecordId id);

// Returns NotFound with the reason `waits_no_more`.
absl::Status NoOpenCase(uint64_t id);

// Call this when a record is suspended for a death. If the record is confidential, other offices cannot link it to
// their documents of that person. This function then gives the record's office a case for each such document.
absl::Status OpenCasesForDeath(VaultWithSearch& vault, RecordId id);

// Returns what the acting office knows of its sources of this type.
absl::StatusOr<KnownSources> KnownSourcesOf(VaultWithSearch& vault, const identity::RecordType& type);

// Tells whether the record is restricted or adopted, so that no case may show it to another office.
bool IsKeptFromOthers(const HeldRecord& held);
// Tells whether the version is neither revoked nor suspended.
absl::StatusOr<bool> IsInForce(VaultWithSearch& vault, RecordId id);

}  // namespace symbolon::office
