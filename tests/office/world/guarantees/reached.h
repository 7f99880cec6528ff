#pragma once
// Counts how often the histories of the guarantees have put each rule of the limit to the test.

#include <array>
#include <cstdint>

namespace symbolon::world::guarantees {

class Reached {
 public:
  enum Rule : uint8_t {
    kSpoiltRun,
    kCorrectionsWait,
    kRevocationsWait,
    kLiftingsWait,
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
    kOthersStillWait,
    kChangedSinceRead,
    kApproval,
    kDiscard,
    kUndoing,
    kFormerSource,
    kRowReturns,
    kRules,
  };
  static constexpr std::array<const char*, kRules> kNames = {
      "a spoilt export",
      "corrections wait",
      "records are suspended in place of their revocation",
      "suspensions wait to be lifted",
      "a run uses up the limit exactly",
      "a run is past the default limit",
      "a run is past the limit only with those before it",
      "a run is within the limit because a day has passed",
      "an old file waits, although it is within the limit",
      "a refused table is past the limit",
      "a run with --decide is past the limit",
      "a valid row lifts the limit's suspension",
      "a number is published after a revoked row past the limit",
      "a table replaces only a part of the question",
      "a table ends the question",
      "a question outlasts a month",
      "a run applies confirmed changes past the limit",
      "changes wait although others are confirmed",
      "a question changes between its reading and its confirmation",
      "a confirmation needs an approval",
      "a question is discarded",
      "a spoilt run is undone",
      "version 4 takes an unnamed source over",
      "a suspending row returns after a clerk has overruled it"};

  void Note(Rule rule, bool is_reached = true) { counts_[rule] += is_reached ? 1 : 0; }
  const std::array<uint64_t, kRules>& counts() const { return counts_; }

 private:
  std::array<uint64_t, kRules> counts_{};
};

}  // namespace symbolon::world::guarantees
