#pragma once
// Shows notices to a clerk, and carries out the clerk's decisions about them. A notice reports a death registered in
// this vault, or a death, birth or marriage registered by a partner office. Each office decides how a notice affects
// that office's records.

#include <absl/status/statusor.h>

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "office/executor/registrar.h"
#include "office/notices/inbox.h"
#include "office/notices/page.h"
#include "office/rules/death.h"

namespace symbolon::office {

// A notice as it is shown to the actor (the acting user).
struct ShownNotice {
  StoredNotice notice;
  bool waits = false;  // the actor's office has yet to decide about the notice
  std::optional<identity::Record> event{};
  std::vector<ComparedRecord> records{};  // the related records that the actor may change
  bool finds_more = false;                // the search has more results than `records`
  bool is_matched = false;                // the notice matches a record that the actor may see
  // The other offices that have yet to decide about a matching record that the actor may see.
  std::set<OfficeId> waits_at{};
  bool has_hidden_match = false;  // the notice matches a hidden record of the office that the actor acts for
};

// A notice that does not concern the actor's office gives NotFound (`no_such_notice`), as if it did not exist. The
// class is not thread-safe.
class NoticeDecisions {
 public:
  NoticeDecisions(Vault& vault, uint64_t now_ms) : vault_(vault), store_(vault), inbox_(vault, now_ms) {}

  // Lists the waiting notices, oldest first, or the others, newest first. Their `records` stay empty.
  absl::StatusOr<NoticePage<ShownNotice>> List(bool waiting, size_t most, uint64_t after = 0);
  // Returns a notice with the records that match it, were suspended for it, or are found by the words in `search`.
  // With `could_read`, it is shown even if it has ceased to concern the actor's office since MayRead returned true.
  absl::StatusOr<ShownNotice> Show(uint64_t id, const std::string& search = "", bool could_read = false);
  bool MayRead(uint64_t id) { return Read(id).ok(); }

  // Confirms the death in notice `id`: suspends these record versions with the ground `death`, and closes the office's
  // task. A second clerk may have to approve. Fails if the death is not valid or, without `by_hand`, if a record
  // matches weakly or not at all. office/rules/death.h lists the error reasons.
  absl::Status Confirm(Registrar& registrar, uint64_t id, const std::vector<RecordId>& versions,
                       bool by_hand);
  // Reverses Confirm: lifts this death's suspension from `versions`, or from all records if `versions` is empty.
  absl::StatusOr<Undone> Undo(Registrar& registrar, uint64_t id, const std::vector<RecordId>& versions);
  // Closes the office's task for this notice, and changes no record.
  absl::Status Dismiss(uint64_t id);
  // Dismisses a partner's notice, and destroys its content. Only an actor without an office may do this.
  absl::Status Erase(uint64_t id);

 private:
  // Returns the office that the actor works for, or nullopt if the actor has access to the whole vault.
  std::optional<OfficeId> OwnOffice() const;
  absl::StatusOr<ShownNotice> Read(uint64_t id, bool could_read = false);
  absl::Status AddMatches(ShownNotice& shown);
  // Fails unless the reported death is still valid. `by_hand` also allows a death that the partner has attested anew.
  absl::Status CheckStands(Registrar& registrar, const ShownNotice& shown, bool by_hand);
  // Fills in `waits`, `waits_at`, `is_matched` and `has_hidden_match`.
  absl::Status ReadTasks(ShownNotice& shown);
  absl::StatusOr<ComparedRecord*> AddRecord(ShownNotice& shown, RecordId id);
  absl::Status Apply(Registrar& registrar, Decided decided);
  absl::Status CloseTask(const ShownNotice& shown, const std::vector<RecordId>& versions, const char* how,
                         bool stays_open = false);

  Vault& vault_;
  NoticeStore store_;
  Inbox inbox_;
};

}  // namespace symbolon::office
