#pragma once
// Counts how often the histories of the guarantees have put each rule of the limit to the test.

#include <array>
#include <cstdint>

namespace symbolon::world::guarantees {

class Reached {
 public:
  enum Rule : uint8_t {
    kSpoiltRun,
    kCorrectionsHeld,
    kRevocationsHeld,
    kLiftingsHeld,
    kSuspensionsHeld,
    kMisfitsHeld,
    kNewRowsHeld,
    kProvisional,
    kEndingsWait,
    kAtTheLimit,
    kDefaultLimit,
    kEarlierRunsCount,
    kNextDay,
    kOldFile,
    kRefusedTable,
    kDecide,
    kValidRowRestores,
    kNumberIsSpared,
    kPartlyReplaced,
    kQuestionEnds,
    kQuestionLasts,
    kConfirmedIsApplied,
    kOverdue,
    kValueIsKept,
    kChangedSinceRead,
    kApproval,
    kDiscardLifts,
    kUndoing,
    kFormerSource,
    kRowReturns,
    kRules,
  };
  static constexpr std::array<const char*, kRules> kNames = {
      "a spoilt export",
      "corrections hold a table",
      "revocations hold a table",
      "lifted suspensions hold a table",
      "suspensions hold a table",
      "misfits hold a table",
      "a new row is held",
      "a held row suspends provisionally",
      "held rows are too many to suspend",
      "a run uses up the limit exactly",
      "a run is past the default limit",
      "a run is past the limit only with those before it",
      "a run is within the limit because a day has passed",
      "an old file is held, although it is within the limit",
      "a refused table is past the limit",
      "a run with --decide is past the limit",
      "a valid row lifts a provisional suspension",
      "a number is published after its revoked row was held",
      "a table replaces only a part of the question",
      "a table ends the question",
      "a question outlasts a month",
      "a run applies confirmed changes past the limit",
      "a table lacks rows that were let through",
      "a run keeps a published value",
      "a question changes between its reading and its confirmation",
      "a confirmation needs an approval",
      "a discarded question lifts a provisional suspension",
      "a spoilt run is undone",
      "an unnamed source gets a name",
      "a suspending row returns after a clerk has overruled it"};

  void Note(Rule rule, bool is_reached = true) { counts_[rule] += is_reached ? 1 : 0; }
  const std::array<uint64_t, kRules>& counts() const { return counts_; }

 private:
  std::array<uint64_t, kRules> counts_{};
};

}  // namespace symbolon::world::guarantees
