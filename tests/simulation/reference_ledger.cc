#include "tests/simulation/reference_ledger.h"

#include <fmt/format.h>

#include "base/status_macros.h"
#include "node/applying/membership_view.h"

namespace symbolon::simulation {
namespace {

// The stewards may withdraw a change that is carried out, or begun, before their decision is in the ledger.
bool IsExpected(ledger::Verdict verdict) {
  return verdict == ledger::Verdict::kAccepted || verdict == ledger::Verdict::kNoChangeUnderWay ||
         verdict == ledger::Verdict::kTooLateToWithdraw;
}

}  // namespace

ReferenceLedger::ReferenceLedger(const Founders& founders)
    : state_(*ledger::State::AtGenesis(founders.genesis())), trust_(founders.trust()) {
  NoteHead();
}

void ReferenceLedger::NoteHead() {
  heads_.push_back(state_.MakeHead());
  members_.push_back(node::ToRaft(state_.membership().in_force));
}

absl::Status ReferenceLedger::Apply(std::shared_ptr<const consensus::EntryData> data) {
  ledger::DecodedEntry entry = ledger::DecodeEntry(data->header, data->body);
  ASSIGN_OR_RETURN(const ledger::Outcome outcome, state_.Apply(entry, attestations_));
  if (outcome.attested) attestations_.Add(*outcome.attested);
  state_.SourceKnows(state_.attestation_count());
  if (outcome.membership_changed) {
    decided_.push_back(data->header);
    RETURN_IF_ERROR(trust_.Follow(data->header));
  }
  NoteHead();
  data_.push_back(std::move(data));
  entries_.push_back({std::move(entry), outcome.verdict});
  if (IsExpected(outcome.verdict)) return absl::OkStatus();
  return absl::InvalidArgumentError(
      fmt::format("entry {} of an honest leader is {}", outcome.index, ledger::VerdictName(outcome.verdict)));
}

}  // namespace symbolon::simulation
