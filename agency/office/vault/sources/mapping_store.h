#pragma once
// Stores each office's mappings, encrypted, and the questions that later exports raise. A mapping whose office is unknown,
// or that conflicts with its office's own, is unassigned: no office's proposal uses it until somebody assigns it.

#include <absl/status/statusor.h>

#include <functional>
#include <set>
#include <string>

#include "office/model/stored_mapping.h"
#include "office/vault/vault.h"

namespace symbolon::office {

// Asks whether the texts of a column are a status. It holds no cells.
struct ColumnQuestion {
  OfficeId office{};
  std::string source{};  // identifies the register
  std::string column{};
  std::string table{};  // the name of the first file that has raised it
  uint64_t time_ms = 0;
  std::set<std::string> codes{};  // ColumnCodes

  // Returns its name in the list of tasks, which depends on the office, source and column.
  std::string Item() const;
};
using ColumnQuestions = std::vector<ColumnQuestion>;

// The class is not thread-safe.
class MappingStore {
 public:
  using Edit = std::function<void(StoredMappings&)>;
  explicit MappingStore(Vault& vault) : vault_(vault) {}

  absl::StatusOr<StoredMappings> Of(OfficeId office);
  absl::Status Change(OfficeId office, const Edit& edit);

  absl::StatusOr<StoredMappings> Unassigned();
  // Gives an unassigned mapping to these offices, in place of their own for the same columns. With no office,
  // it is discarded.
  absl::Status Assign(const StoredMapping& mapping, const std::vector<OfficeId>& offices);

  // Returns the open questions of the actor's office, or all for an actor who has the whole vault.
  absl::StatusOr<ColumnQuestions> Questions();
  // Returns the questions to which the office has answered that the codes are no status.
  absl::StatusOr<ColumnQuestions> Dismissed(OfficeId office);
  // Opens a question, or adds its codes to the open one.
  absl::Status Ask(const ColumnQuestion& question);
  // Notes that these codes are no status, without asking.
  absl::Status Dismiss(const ColumnQuestion& question);
  // Closes a question. It does nothing unless Questions() has the item.
  absl::Status Close(const std::string& item, bool is_no_status);

  // Imports a server's mapping files, skipping those imported before. Returns how many have become unassigned.
  absl::StatusOr<size_t> Import(StoredMappings files);
  // Returns the names of the files that came straight from 0.3.0, so that 0.4.0 has not examined their tables.
  absl::StatusOr<StoredMappings> Unexamined();
  // Tells whether the vault at `place` has imported any mapping files, without unlocking it.
  static absl::StatusOr<bool> HasImported(const std::string& place);
  // These are steps of a hand-over and of a merge, and run within their transactions.
  absl::Status HandOver(OfficeId from, OfficeId to);
  absl::Status TakeOver(Vault& source, OfficeId to);

 private:
  absl::StatusOr<StoredMappings> Read(const std::string& list);
  absl::Status Update(const std::string& list, const Edit& edit);
  absl::StatusOr<size_t> Give(OfficeId office, const StoredMappings& mappings, const std::string& origin);
  absl::Status SetAside(const StoredMappings& mappings);
  absl::StatusOr<ColumnQuestions> ReadQuestions(const std::string& list);
  absl::Status AddQuestion(const std::string& list, ColumnQuestion question);
  absl::Status RemoveQuestion(const std::string& item);
  absl::Status PassQuestions(Vault& source, OfficeId from, OfficeId to);

  Vault& vault_;
};

}  // namespace symbolon::office
