#pragma once
// These pure rules decide what the present state of an event in OpenCRVS means for its record.
//
//   in OpenCRVS    the record in the vault
//   registered     is published.
//   corrected      is replaced if it differs because of the correction. If it differs because the connector's
//                  settings have changed, it is replaced only if a differing attribute was ever corrected.
//                  A suspended record stays suspended for the same causes.
//   revoked        is suspended. If it is not published yet, the office must confirm that first.
//   reinstated     becomes valid again, unless the office itself has suspended it.

#include <absl/time/time.h>

#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "office/rules/match.h"
#include "tables/importer.h"

namespace symbolon::office {

struct RegisteredEvent {
  enum class State : uint8_t {
    kNotRegistered,  // also used for types of event that are not published
    kRegistered,
    kRevoked,  // until it is reinstated
    // The event is archived, or marked as a duplicate. OpenCRVS refuses both for a registered event, but an imported
    // history may contain them.
    kEnded,
  };
  State state = State::kNotRegistered;
  // The attributes whose fields were different at some time since the registration.
  std::vector<const identity::Slot*> corrected;
  // An action was requested in OpenCRVS, and nobody has accepted or rejected it yet. So the event may soon change.
  bool undecided = false;
  bool revocation_undecided = false;  // the pending action may suspend or reinstate the record
  // Custom actions since the registration that the settings do not name.
  std::set<std::string> other_actions;
  // Unless the state is kNotRegistered, `type` and `row` hold the record, or say why there is none.
  const identity::RecordType* type = nullptr;
  ImportedRow row;
  // Whether OpenCRVS has sealed the event as confidential. It is unset if the event was never sealed.
  std::optional<bool> is_sealed;
  // Says why OpenCRVS may have sealed the event unnoticed, so that it must be read again. It is empty without such doubt.
  std::string seal_doubt;
  // A search is up to date if it shows the event as updated at this time or later.
  absl::Time updated = absl::InfiniteFuture();
  std::set<std::string>
      unknown_actions;  // `other_actions`, and types that neither this program nor the settings know
  // Unless it is empty, the event can only suspend, revoke or restrict its record. It has no values of the record.
  std::string why_held;
};

struct RegistrationState {
  // The result of comparing the event with the vault's records.
  Comparison found{};
  std::optional<StoredVersion> stored{};  // the newest version of the event's record
  InRegister noted = InRegister::kValid;  // the status in OpenCRVS that the vault has last recorded
  // The attributes that the office was not yet importing from OpenCRVS when it published `stored`.
  std::vector<const identity::Slot*> unread{};
  // The office that owns `stored`, if the connector can change the record only in that office's name.
  std::optional<OfficeId> acts_for{};
};

struct RegistrationDecision {
  enum Action : uint8_t {
    kNothing,
    kDiffers,    // the record differs without a correction, so it stays
    kEndedHere,  // valid in OpenCRVS, but the office has suspended, revoked or erased it
    kRevoke,
    kSuspend,
    kAttest,
    kAttestRevoked,  // OpenCRVS has revoked it before it was published
  };
  // kNumberOfAnother means that the event's number belongs to another person or office. kNeedsDecision means that a
  // clerk must decide, because the event may repeat a revoked, suspended or corrected record. kCorrectionWaits means
  // that OpenCRVS has corrected a record that the office has revoked or erased.
  enum Problem : uint8_t { kNone, kNumberOfAnother, kNeedsDecision, kCorrectionWaits, kRefused };

  Action action = kNothing;
  Problem problem = kNone;
  std::vector<Refusal> refusals{};  // the causes of kRefused
  // If true, the vault stores that OpenCRVS has revoked this number, even if the vault has no record with the number.
  bool notes_revocation = false;
  // If true, the vault deletes that stored revocation, because the event is valid again.
  bool forgets_revocation = false;
  bool reinstates = false;  // the record is reinstated before `action`
};

// Decides how one event changes its record. Without `publish_new`, only records that the vault has already are updated.
RegistrationDecision Decide(const RegisteredEvent& event, const RegistrationState& state, bool publish_new,
                            uint64_t now_ms);

}  // namespace symbolon::office
