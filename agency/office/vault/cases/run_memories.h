#pragma once
// Stores the RunMemory of each source. It keeps exactly one case `past_limit` open for a source with held rows, one case `doubt`
// for each of its open doubts, and one case `replaced_documents` for one that has published renewals.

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
  // Edits a memory in one transaction. If a case would ask about other rows or documents afterwards, a new one replaces it, so
  // that no late answer covers what its case has not shown. Returns the id of the open case `past_limit`, or 0.
  absl::StatusOr<uint64_t> Change(const std::string& source,
                                  const std::function<absl::Status(RunMemory&)>& edit);
  // Moves the memories under the source's other names into its own.
  absl::Status Gather(const Source& source);

 private:
  std::string SettingOf(const std::string& source) const;
  // Replaces the source's case of that reason, unless it is about the same things. `before` and `now` describe those, and are
  // empty if there are none. Returns the id of the open case, or 0.
  absl::StatusOr<uint64_t> UpdateCase(Case question, const Bytes& before, const Bytes& now);

  absl::Status UpdateCasesOfDoubts(const RunMemory& before, const RunMemory& now);
  absl::Status Supersede(uint64_t id);

  VaultWithSearch& vault_;
  const identity::RecordType& type_;
  OfficeId office_;
};

// Returns the memory behind one of those cases, and the record type that it is about.
absl::StatusOr<RunMemory> MemoryOfQuestion(VaultWithSearch& vault, const Case& question);
absl::StatusOr<const identity::RecordType*> TypeOfQuestion(const Case& question);

// Returns the doubt in `memory` that a case `doubt` asks about, or NotFound (`waits_no_more`).
absl::StatusOr<const OpenDoubt*> DoubtOfQuestion(VaultWithSearch& vault, const RunMemory& memory,
                                                 const Case& question);

// Calls `take` with the memory of each source of all offices.
absl::Status ForEachRunMemory(
    VaultWithSearch& vault,
    const std::function<absl::Status(const identity::RecordType&, OfficeId, RunMemory)>& take);

// Asks again about the confirmed changes of all offices, because a restored vault may lack the table that has replaced them.
absl::Status WithdrawConfirmations(VaultWithSearch& vault);

// These give an office what another office, or a merged vault, remembers. They need a transaction.
absl::Status HandOverRunMemories(VaultWithSearch& vault, OfficeId from, OfficeId to);
absl::Status TakeOverRunMemories(VaultWithSearch& vault, VaultWithSearch& source, const MergedVault& merged);

}  // namespace symbolon::office
