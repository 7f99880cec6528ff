#pragma once
// Stores the rows, files and records that could not be published, until they are published, erased or dismissed. A
// refusal ends with its last row.

#include <absl/status/statusor.h>

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "office/vault/base/vault_key.h"
#include "office/vault/tasks/assignments.h"

namespace symbolon::office {

// The options that were entered with a single record, apart from its attributes.
struct RecordChoices {
  bool is_restricted = false;
  uint64_t keep_years = 0;
};

// A refusal: rows, a file or a record that could not be published.
struct Unpublished {
  static constexpr char kRows[] = "rows", kFile[] = "file", kRecord[] = "record";

  uint64_t id = 0;
  uint64_t time_ms = 0;
  std::string kind{};     // some rows of a table, a whole file, or a single record
  std::string by{};       // who tried to publish it, as named in the audit log
  std::string name{};     // the file's name, or the record's type
  std::string reason{};   // a code; empty for rows
  uint64_t rows = 0;      // how many rows still wait
  uint64_t not_kept = 0;  // rows beyond kMostRefusedRowsKept
  std::string mapping{};  // the mapping by which the rows were read
  std::string text{};     // personal data: the rows as CSV, or the record's attributes as JSON
  RecordChoices choices{};
};

struct StoredRefusedRow {
  uint64_t mark = 0;               // the keyed hash by which the row is recognised when it is refused again
  uint64_t place = 0;              // its position within the refusal
  std::optional<uint64_t> number;  // the keyed hash of its register number
  std::string_view text;
};

// The class is cheap to make. It works within the caller's transaction, if there is one.
class RefusalStore {
 public:
  RefusalStore(Database& database, const VaultKey& key) : database_(database), key_(key) {}

  // These three store a refusal, and need one transaction. Begin returns the refusal's id. A row replaces the office's
  // earlier refused rows with the same mark or number. Finish drops the oldest refusals beyond `most_kept`.
  absl::StatusOr<uint64_t> Begin(OfficeId office, uint64_t now_ms);
  absl::Status AddRow(uint64_t id, OfficeId office, const StoredRefusedRow& row);
  absl::Status Finish(uint64_t id, const Unpublished& head, const std::string& by, uint64_t most_kept);

  // These return ids of the actor's office, the newest first. The second leaves out a refusal if each of its rows is
  // also a case or a request for approval.
  absl::StatusOr<std::vector<uint64_t>> Of(const Actor& actor, const TaskQuery& query);
  absl::StatusOr<std::vector<uint64_t>> WithoutOtherTask(const Actor& actor, uint64_t most);
  // Returns the refusals that have a row with the register number of this request for approval.
  absl::StatusOr<std::vector<uint64_t>> OfRequest(uint64_t request);
  // Returns a refusal without its rows and `choices`, or nothing if it is gone or cannot be decrypted.
  absl::StatusOr<std::optional<Unpublished>> Head(uint64_t id);
  // Returns the texts of the refusal's rows, joined in their order. Fails with DataLoss if one is damaged.
  absl::StatusOr<std::string> RowsOf(uint64_t id);

  absl::Status Remove(uint64_t id);
  // These return the hashes of a refusal's register numbers, and remove its rows with one of them.
  absl::StatusOr<std::vector<uint64_t>> NumbersOf(uint64_t id);
  absl::Status RemoveNumberOf(uint64_t id, uint64_t number);
  // These remove the rows with this mark, and those with this hash of a register number.
  absl::Status RemoveMark(uint64_t mark);
  absl::Status RemoveNumber(uint64_t number);
  // These remove the rows with the register number of a case's row, of any version from `first` on, and with a number
  // that a version had before it was renumbered.
  absl::Status RemoveNumberOfCase(uint64_t case_id);
  absl::Status RemoveNumbersFrom(RecordId first);
  absl::Status RemoveFormerNumbersOf(RecordId id);
  // Files the rows that have the hash `former` under the hash `number`.
  absl::Status Renumber(uint64_t former, uint64_t number);
  absl::Status RemoveExpired(uint64_t now_ms);

 private:
  Database& database_;
  const VaultKey& key_;
};

}  // namespace symbolon::office
