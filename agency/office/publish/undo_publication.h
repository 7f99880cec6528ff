#pragma once
// Undoes a publication, which is one run of publishing a table. No progress is stored: after an interruption, run the
// undo again, and it finds the remaining work.

#include <absl/status/statusor.h>

#include <functional>
#include <map>
#include <vector>

#include "office/publish/publisher.h"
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
  // The first kMaxShown attestations that will be suspended because their records have expired, so that nobody can tell
  // whether they still have the wrong values.
  std::vector<std::string> in_doubt{};
  // The attestations of up to kMaxShown records that were revoked as duplicates of a record which the undo will revoke,
  // too.
  std::vector<std::string> without_survivor{};
  Intent intent{Act::kUndo};
};

// Records that are hidden from the actor are left to their own office, and are not counted. The class is not
// thread-safe.
class Undoing {
 public:
  Undoing(Vault& vault, Publication publication) : vault_(vault), publication_(std::move(publication)) {}

  // Reads an earlier table, and keeps only the rows with the values that the publication has replaced.
  absl::Status ReadEarlier(const PublishOptions& table);
  // Returns what undoing would do, and changes nothing. Fails if the actor may not change one of the records, or if a
  // recovery waits for decisions.
  absl::StatusOr<UndoPreview> Preview();
  // Carries out the undo. Call BeginPublishing before Preview. Each record is evaluated again when it is reached,
  // because other programs may change records in between.
  absl::Status CarryOut(Registrar& registrar, const UndoPreview& preview,
                        const std::function<void(uint64_t done, uint64_t total)>& on_progress);

 private:
  struct Case;
  absl::StatusOr<std::optional<Case>> Judge(RecordId id, Admitter& admitter);
  // If the record was revoked as a duplicate, passes its suspension or reinstatement on to the record that was kept.
  absl::Status PassOn(const Case& one, StatusDecisions& statuses);
  absl::Status UndoSome(std::span<const RecordId> ids, const ApplyStep& step);

  Vault& vault_;
  const Publication publication_;
  // The earlier table's rows, keyed by the version in each record's first event.
  std::map<RecordId, HeldRecord> earlier_;
  bool is_complete_ = true;
  bool has_hidden_ = false;
};

}  // namespace symbolon::office
