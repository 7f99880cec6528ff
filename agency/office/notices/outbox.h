#pragma once
// The outbox keeps the notices for partners. None is sent until a clerk releases it, and none about a possible refugee.

#include <absl/status/statusor.h>

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "office/executor/registrar.h"
#include "office/notices/page.h"
#include "office/notices/partners.h"
#include "office/notices/walk.h"
#include "office/vault/notices/notice_store.h"

namespace symbolon::office {

inline constexpr char kStatusesLost[] = "statuses_lost";

// The clerk's statements on releasing a notice. They are logged.
struct Release {
  bool nobody_has_fled = false;  // no named person, parents and spouses included, has sought protection
  bool is_requested = false;     // the person or a parent has asked; births and marriages need this
  std::string passport{};        // the deceased's passport number, as a hint
};

struct ShownDispatch {
  Dispatch dispatch;
  std::string kind;  // the kind of the message that waits, or was released last
};

enum class Withdrawal : uint8_t {
  kDue,
  kDueAfterRestore,  // the vault cannot know whether the partner has a notice
  kNotNeeded,        // the notice was not sent, and is withheld
};

// In all methods, `id` may name any version of the record. Not thread-safe.
class Outbox {
 public:
  Outbox(Vault& vault, uint64_t now_ms) : vault_(vault), store_(vault), now_ms_(now_ms) {}

  // Queues for a clerk's release the new records that an agreement covers, and the corrections and withdrawals of released
  // ones. Returns false if it has stopped after `most` records of one type.
  absl::StatusOr<bool> Collect(uint64_t most = UINT64_MAX);
  // Lists the notices of the actor's office that have this state, oldest first.
  absl::StatusOr<NoticePage<ShownDispatch>> List(Dispatch::State state, size_t most, uint64_t after = 0);

  // Fails with kStatusesLost if the office has attested protection statuses that the vault lacks. Then nothing but
  // withdrawals may be sent.
  absl::Status CheckHasAllStatuses(Registrar& registrar);
  // Logs the office's statement that it has entered all lost protection statuses again. Returns false if none were lost.
  absl::StatusOr<bool> Resume(Registrar& registrar);

  // Releases a notice, which the approval rules count as an export. Nobody can override the refusal kProtectedPerson.
  absl::Status ReleaseTo(Registrar& registrar, const Partner& partner, RecordId id, const Release& release);
  // Tells a partner to disregard what it was sent.
  absl::StatusOr<Withdrawal> Withdraw(const Partner& partner, RecordId id);
  // Keeps the record from this partner. That holds for later versions, too, until a clerk releases one.
  absl::Status Withhold(const Partner& partner, RecordId id);

  // Lists the released notices without an answer. One whose person has got a protection status since goes back to a clerk.
  absl::StatusOr<std::vector<Dispatch>> OnTheirWay();
  // Notes that the notice may be sent, and returns its message. Returns nothing if it was stopped or replaced meanwhile.
  absl::StatusOr<std::optional<NoticeMessage>> BeginSending(const Dispatch& dispatch);
  absl::Status NoteAttempt(const Dispatch& dispatch, uint64_t again_ms, const std::string& problem);
  // Stores a partner's answer. Returns false if no notice waits for it.
  absl::StatusOr<bool> TakeAnswer(const Partner& partner, const NoticeMessage& answer);

 private:
  absl::Status CollectNew(const std::vector<Partner>& partners, const std::vector<WalkedRecord>& records);
  absl::Status FollowChanges();
  absl::Status FollowChange(Dispatch& dispatch, const std::vector<Partner>& partners);
  absl::StatusOr<bool> StopIfProtected(const Dispatch& dispatch, const identity::Record& record);
  absl::StatusOr<Dispatch> DispatchFor(const Partner& partner, RecordId id);
  absl::StatusOr<std::optional<Dispatch>> StillOnItsWay(const Dispatch& dispatch);
  absl::Status Set(Dispatch& dispatch, Dispatch::State state);
  absl::Status Send(const Partner& partner, RecordId id, bool withdraws, const std::string& passport);

  Vault& vault_;
  NoticeStore store_;
  const uint64_t now_ms_;
};

}  // namespace symbolon::office
