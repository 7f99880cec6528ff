#pragma once
// These pure rules decide what the present state of an event in OpenCRVS means for its record.
//
//   in OpenCRVS    here
//   registered     published
//   corrected      replaced, if the correction makes the difference. New settings replace nothing, unless they
//                  change an attribute that was corrected once. A suspended record keeps its causes.
//   revoked        suspended; if it is not published yet, that takes the office's confirmation
//   reinstated     valid again, unless the office has suspended it itself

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
    kNotRegistered,  // also when it is of a type that is not published
    kRegistered,
    kRevoked,  // until it is reinstated
    // It is archived, or marked as a duplicate. OpenCRVS refuses both once an event is registered, but imports any history.
    kEnded,
  };
  State state = State::kNotRegistered;
  // The attributes whose fields were different at some time since the registration.
  std::vector<const identity::Slot*> corrected;
  // An action was requested, and nobody has accepted or rejected it yet. So the event may soon say more.
  bool undecided = false;
  bool revocation_undecided = false;    // that action would suspend or reinstate
  std::set<std::string> other_actions;  // custom actions since the registration that do neither
  // Unless the state is kNotRegistered, `type` and `row` hold the record, or say why there is none.
  const identity::RecordType* type = nullptr;
  ImportedRow row;
  std::optional<bool> is_sealed;          // none if it was never sealed
  std::set<std::string> unknown_actions;  // unrecognised built-in action types since the registration
};

struct RegistrationState {
  Comparison found{};
  std::optional<StoredVersion> stored{};  // the newest version of its record
  InRegister noted = InRegister::kValid;
  // Attributes that the office did not take from OpenCRVS yet when it published that version.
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
  enum Problem : uint8_t { kNone, kNumberOfAnother, kNeedsDecision, kCorrectionWaits, kRefused };

  Action action = kNothing;
  Problem problem = kNone;
  std::vector<Refusal> refusals{};  // the causes of kRefused
  bool notes_revocation = false;    // the revocation is noted even if the vault has no record
  bool forgets_revocation = false;
  bool reinstates = false;  // the record is reinstated before `action`
};

// Decides what one event does. Without `publish_new`, it only follows records that the vault has.
RegistrationDecision Decide(const RegisteredEvent& event, const RegistrationState& state, bool publish_new,
                            uint64_t now_ms);

}  // namespace symbolon::office
