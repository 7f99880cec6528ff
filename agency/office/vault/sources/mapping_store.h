#pragma once
// Stores each office's mappings, encrypted. A mapping says how the columns of an exported table become a record's
// attributes. Also stores the questions about columns that later tables raise. A mapping is "unassigned" if its
// office is unknown, or if it conflicts with another mapping of that office. It is then not suggested to any office
// until somebody assigns it.

#include <absl/status/statusor.h>

#include <functional>
#include <set>
#include <string>

#include "office/model/stored_mapping.h"
#include "office/vault/records/vault_with_records.h"

namespace symbolon::office {

// A question for a clerk: does this column hold the status of the records? It contains no cell values.
struct ColumnQuestion {
  OfficeId office{};
  std::string source{};  // identifies the register
  std::string column{};
  std::string table{};  // the name of the first file that raised the question
  uint64_t time_ms = 0;
  std::set<std::string> codes{};  // checksums of the column's texts, and its words that mean "not valid"

  // Returns the question's name in the list of tasks, which depends on the office, source and column.
  std::string Item() const;
};
using ColumnQuestions = std::vector<ColumnQuestion>;

// The class is not thread-safe.
class MappingStore {
 public:
  using Edit = std::function<void(StoredMappings&)>;
  explicit MappingStore(VaultWithRecords& vault) : vault_(vault) {}

  absl::StatusOr<StoredMappings> Of(OfficeId office);
  absl::Status Change(OfficeId office, const Edit& edit);
  // Takes back the reading of columns that an undone publication has brought (StoredMapping::publication).
  absl::Status ForgetReadingOf(OfficeId office, uint64_t publication);

  absl::StatusOr<StoredMappings> Unassigned();
  // Gives an unassigned mapping to these offices, replacing their mappings for the same columns. If `offices` is
  // empty, the mapping is discarded.
  absl::Status Assign(const StoredMapping& mapping, const std::vector<OfficeId>& offices);

  // Returns the open questions of the actor's office, or of all offices if the actor has access to the whole vault.
  absl::StatusOr<ColumnQuestions> Questions();
  // Returns the questions to which the office has answered that the column's values are not a status.
  absl::StatusOr<ColumnQuestions> Dismissed(OfficeId office);
  // Opens a question, or adds its codes to the same question if that is already open.
  absl::Status Ask(const ColumnQuestion& question);
  // Stores the answer "not a status" for the question's codes, without asking a clerk.
  absl::Status Dismiss(const ColumnQuestion& question);
  // Closes the question whose Item() is `item`, if Questions() lists it. With `is_no_status`, the answer "not a status"
  // is stored.
  absl::Status Close(const std::string& item, bool is_no_status);

  // Imports a server's mapping files, skipping those imported before. Returns how many have become unassigned.
  absl::StatusOr<size_t> Import(StoredMappings files);
  // Returns the names of the mapping files imported directly from release 0.3.0. Release 0.4.0 never checked their
  // tables for status columns.
  absl::StatusOr<StoredMappings> Unexamined();
  // Tells whether the vault at `place` has imported any mapping files, without unlocking it.
  static absl::StatusOr<bool> HasImported(const std::string& place);
  // These give the office `to` the mappings of another office, or of a vault that is being merged. They run within
  // the caller's transaction.
  absl::Status HandOver(OfficeId from, OfficeId to);
  absl::Status TakeOver(VaultWithRecords& source, OfficeId to);

 private:
  absl::StatusOr<StoredMappings> Read(const std::string& list);
  absl::Status Update(const std::string& list, const Edit& edit);
  // Adds mappings to an office. Conflicting mappings become unassigned, and their number is returned.
  absl::StatusOr<size_t> Give(OfficeId office, const StoredMappings& mappings, const std::string& origin);
  // Stores the mappings as unassigned.
  absl::Status SetAside(const StoredMappings& mappings);
  absl::StatusOr<ColumnQuestions> ReadQuestions(const std::string& list);
  absl::Status AddQuestion(const std::string& list, ColumnQuestion question);
  absl::Status RemoveQuestion(const std::string& item);
  // Gives the office `to` the open questions of the office `from` in `source`.
  absl::Status PassQuestions(VaultWithRecords& source, OfficeId from, OfficeId to);

  VaultWithRecords& vault_;
};

}  // namespace symbolon::office
