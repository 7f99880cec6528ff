#pragma once
// Stores the RunMemory of each source, and keeps exactly one case `past_limit` open for it while changes wait.

#include <functional>

#include "office/model/case.h"
#include "office/model/run_memory.h"
#include "office/vault/base/merged_vault.h"
#include "office/vault/search/vault_with_search.h"

namespace symbolon::office {

// The class is cheap to make, and not thread-safe.
class RunMemories {
 public:
  RunMemories(VaultWithSearch& vault, const identity::RecordType& type, OfficeId office)
      : vault_(vault), type_(type), office_(office) {}

  // Returns an empty memory for a source that has not run yet.
  absl::StatusOr<RunMemory> Of(const std::string& source);
  // Edits a memory in one transaction. If other changes wait afterwards, a new case replaces the open one, so that no late answer
  // confirms what its case has not shown. Returns the id of the open case, or 0 if nothing waits.
  absl::StatusOr<uint64_t> Change(const std::string& source,
                                  const std::function<absl::Status(RunMemory&)>& edit);
  // Returns the id of the case about this memory, or 0.
  absl::StatusOr<uint64_t> CaseOf(const RunMemory& memory);

 private:
  std::string SettingOf(const std::string& source) const;
  Case QuestionOf(const RunMemory& memory) const;

  VaultWithSearch& vault_;
  const identity::RecordType& type_;
  OfficeId office_;
};

// Returns the record type that a case `past_limit` is about.
absl::StatusOr<const identity::RecordType*> TypeOfQuestion(const Case& question);

// Asks again about the confirmed changes of all offices, because a restored vault may lack the table that has replaced them.
absl::Status WithdrawConfirmations(VaultWithSearch& vault);

// These give an office what another office, or a merged vault, remembers. They need a transaction.
absl::Status HandOverRunMemories(VaultWithSearch& vault, OfficeId from, OfficeId to);
absl::Status TakeOverRunMemories(VaultWithSearch& vault, VaultWithSearch& source, const MergedVault& merged);

}  // namespace symbolon::office
