#pragma once
// The outbox stores the notices that report deaths, births and marriages to partner offices. A notice is sent only
// after a clerk has released it, and about a refugee only to a partner that protection.h clears.

#include <absl/status/statusor.h>

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "office/executor/registrar.h"
#include "office/notices/page.h"
#include "office/notices/partners.h"
#include "office/notices/walk.h"
#include "office/vault/notices/notice_store.h"

namespace symbolon::office {

// The error reason if the vault lacks published records of refugees or other protected people.
inline constexpr char kStatusesLost[] = "statuses_lost";

// The clerk's statements on releasing a notice. They are logged.
struct Release {
  bool nobody_has_fled = false;  // no named person, parents and spouses included, has sought protection
  // The person or a parent has asked for the notice; required for births and marriages.
  bool is_requested = false;
  std::string passport{};  // the deceased's passport number, as a hint
  // Tells whether the partner has attested a travel document with this number.
  std::function<absl::StatusOr<bool>(ByteView number)> has_issued = [](ByteView) { return false; };
};

// An outgoing notice as it is shown to a clerk.
struct ShownDispatch {
  Dispatch dispatch;
  std::string kind;  // the kind of the message that waits, or was released last
};

enum class Withdrawal : uint8_t {
  kDue,  // A withdrawal will be sent.
  // A withdrawal will be sent, because the restored vault cannot know whether the partner has the notice.
  kDueAfterRestore,
  kNotNeeded,  // The notice was never sent, and is now withheld.
};

// In all methods, `id` may name any version of the record. Not thread-safe.
class Outbox {
 public:
  Outbox(Vault& vault, uint64_t now_ms) : vault_(vault), store_(vault), now_ms_(now_ms) {}

  // Queues notices for a clerk to release: for new records that an agreement with a partner covers, and for corrections
  // and withdrawals of released notices. Returns false if it has stopped after `most` records of one type.
  absl::StatusOr<bool> Collect(uint64_t most = UINT64_MAX);
  // Lists the notices of the actor's office that have this state, oldest first.
  absl::StatusOr<NoticePage<ShownDispatch>> List(Dispatch::State state, size_t most, uint64_t after = 0);

  // Fails with kStatusesLost if the office has attested protection statuses (records of refugees and the like) that the
  // vault lacks. Then only withdrawals may be sent.
  absl::Status CheckNoProtectionLost(Registrar& registrar);
  // Logs the office's statement that it has entered all lost protection statuses again. Returns false if none were
  // lost.
  absl::StatusOr<bool> Resume(Registrar& registrar);

  // Releases a notice, which the approval rules count as an export. Nobody can override the refusal kProtectedPerson.
  absl::Status ReleaseTo(Registrar& registrar, const Partner& partner, RecordId id, const Release& release);
  // Tells a partner to disregard what it was sent.
  absl::StatusOr<Withdrawal> Withdraw(const Partner& partner, RecordId id);
  // Withholds the record from this partner. Later versions are withheld too, until a clerk releases a version.
  absl::Status Withhold(const Partner& partner, RecordId id);

  // Lists the released notices that have no answer yet. A notice goes back to a clerk if its person has received a
  // protection status since the release.
  absl::StatusOr<std::vector<Dispatch>> OnTheirWay();
  // Records that the partner may have the notice from now on, and returns the message to send. Returns nothing if the
  // notice was stopped or replaced meanwhile.
  absl::StatusOr<std::optional<NoticeMessage>> BeginSending(const Dispatch& dispatch);
  // Records the problem of a delivery attempt, and schedules the next attempt for the time `again_ms`.
  absl::Status NoteAttempt(const Dispatch& dispatch, uint64_t again_ms, const std::string& problem);
  // Stores a partner's answer. Returns false if no notice waits for it.
  absl::StatusOr<bool> TakeAnswer(const Partner& partner, const NoticeMessage& answer);

 private:
  absl::Status CollectNew(const std::vector<Partner>& partners, const std::vector<WalkedRecord>& records);
  // These update the notices whose records were corrected, reissued, revoked or erased.
  absl::Status FollowChanges();
  absl::Status FollowChange(Dispatch& dispatch, const std::vector<Partner>& partners);
  // If the record names a protected person of whom the partner may not hear, hands the notice back to a clerk, and returns true.
  absl::StatusOr<bool> StopIfProtected(const Dispatch& dispatch, const identity::Record& record);
  absl::StatusOr<Dispatch> DispatchFor(const Partner& partner, RecordId id);
  // Reloads the dispatch. Returns nullopt if its message is no longer being sent.
  absl::StatusOr<std::optional<Dispatch>> StillOnItsWay(const Dispatch& dispatch);
  absl::Status Set(Dispatch& dispatch, Dispatch::State state);
  // Queues a notice or a withdrawal for sending.
  absl::Status Send(const Partner& partner, RecordId id, bool withdraws, const std::string& passport);

  Vault& vault_;
  NoticeStore store_;
  const uint64_t now_ms_;
};

}  // namespace symbolon::office
