#pragma once
// Undoes one publication. It keeps no progress of its own: after an interruption, the same steps find what is left to do.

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
  uint64_t held = 0;                // how many of `unchanged` would return, but must wait for a clerk
  // The first kMaxShown attestations with UndoDecision::suspends_in_doubt.
  std::vector<std::string> in_doubt{};
  // The attestations of up to kMaxShown revoked duplicates whose survivors will be revoked, too.
  std::vector<std::string> without_survivor{};
  Intent intent{Act::kUndo};
};

// Records that are hidden from the actor are left to their own office, and are not counted. The class is not thread-safe.
class Undoing {
 public:
  Undoing(Vault& vault, Publication publication) : vault_(vault), publication_(std::move(publication)) {}

  // Reads an earlier table, and keeps only the rows with the values that the publication has replaced.
  absl::Status ReadEarlier(const PublishOptions& table);
  // Returns what undoing would do, and changes nothing. Fails if the actor may not change one of the records, or if a
  // recovery waits for decisions.
  absl::StatusOr<UndoPreview> Preview();
  // Call BeginPublishing before the preview. Each record is decided anew when it is reached, because others work in between.
  absl::Status CarryOut(Registrar& registrar, const UndoPreview& preview,
                        const std::function<void(uint64_t done, uint64_t total)>& on_progress);

 private:
  struct Case;
  absl::StatusOr<std::optional<Case>> Judge(RecordId id, Admitter& admitter);
  // Adds what the undoing of a duplicate's row means for its survivor.
  absl::Status PassOn(const Case& one, StatusDecisions& statuses);
  absl::Status UndoSome(std::span<const RecordId> ids, const ApplyStep& step);

  Vault& vault_;
  const Publication publication_;
  std::map<RecordId, HeldRecord> earlier_;  // by the version of the record's first event
  bool is_complete_ = true;
  bool has_hidden_ = false;
};

}  // namespace symbolon::office
