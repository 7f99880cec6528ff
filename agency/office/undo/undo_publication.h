#pragma once
// Undoes a publication, which is one run of publishing a table. No progress is stored: after an interruption, run the
// undo again, and it finds the remaining work.

#include <absl/status/statusor.h>

#include <functional>
#include <map>
#include <vector>

#include "office/publish/publish_options.h"
#include "office/rules/undo.h"

namespace symbolon::office {

class Admitter;

struct UndoPreview : UndoOutcome {
  struct Example {
    RecordId id{};
    std::string_view act;  // revoke, restore, suspend, reinstate, missing or held
  };
  std::vector<Example> examples{};  // the first kMaxShown of each act
  uint64_t held = 0;  // how many `unchanged` records would be restored, but must wait for a clerk
  // Up to kMaxShown attestations that will be suspended as a precaution. Their records were destroyed at the end of the
  // retention period, so nobody can tell whether they still had the publication's wrong values.
  std::vector<std::string> in_doubt{};
  // Up to kMaxShown attestations of revoked duplicates. In each case, the undo will also revoke the record that was
  // kept instead of the duplicate.
  std::vector<std::string> without_survivor{};
  Intent intent{Act::kUndo};
};

// Undoes one publication. Records that the acting user may not see are skipped and not counted; the office that owns
// them must undo them. Not thread-safe.
class Undoing {
 public:
  Undoing(Vault& vault, Publication publication) : vault_(vault), publication_(std::move(publication)) {}

  // Reads an earlier table, and keeps only the rows with the values that the publication has replaced.
  absl::Status ReadEarlier(const PublishOptions& table);
  // Returns what undoing would do, and changes nothing. Fails if the actor may not change one of the records, or if the
  // vault's recovery from data loss still waits for a clerk's decisions.
  absl::StatusOr<UndoPreview> Preview();
  // Carries out the undo. Call BeginPublishing before Preview. Each record is evaluated again when it is reached,
  // because other programs may change records in between.
  absl::Status CarryOut(Registrar& registrar, const UndoPreview& preview,
                        const std::function<void(uint64_t done, uint64_t total)>& on_progress);

 private:
  // A record's newest version, and what the undo does to it.
  struct Case;
  // Decides what the undo does to the record of this version. Returns nullopt if the version is to be skipped.
  absl::StatusOr<std::optional<Case>> Judge(RecordId id, Admitter& admitter);
  absl::Status UndoSome(std::span<const RecordId> ids, const ApplyStep& step);

  Vault& vault_;
  const Publication publication_;
  // The earlier table's rows, keyed by the version in each record's first event.
  std::map<RecordId, HeldRecord> earlier_;
  // False if some record could not be restored, because its former values are missing.
  bool is_complete_ = true;
  // True if a record was skipped because the acting user may not see it.
  bool has_hidden_ = false;
};

}  // namespace symbolon::office
