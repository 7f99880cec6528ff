#include "office/publish/published_doubts.h"

#include <algorithm>

#include "base/status_macros.h"
#include "office/publish/kept_values.h"
#include "office/publish/table_doubts.h"
#include "office/rules/admit.h"
#include "office/vault/cases/cases.h"
#include "office/vault/cases/run_memories.h"
#include "tables/value_doubts.h"

namespace symbolon::office {

// A mapping may call the other doubts real, and a record does not show its mapping.
absl::StatusOr<Objections> PublishedDoubts::UnacceptedDoubts(RecordId id, const HeldRecord& held) {
  std::vector<identity::Finding> found = DoubtsOfValues(held.record, held.AsRegistered());
  std::erase_if(found, [](const identity::Finding& one) { return !RuleOfDoubt(one.reason).needs_person; });
  Objections doubts;
  if (found.empty()) return doubts;
  if (!real_) {
    real_.emplace();
    RETURN_IF_ERROR(
        ForEachRunMemory(vault_, [&](const identity::RecordType&, OfficeId, const RunMemory& memory) {
          for (const auto& [mark, answer] : memory.doubt_answers) {
            if (answer == DoubtAnswer::kReal) real_->insert(mark);
          }
          return absl::OkStatus();
        }));
  }
  for (const auto [slot, reason] : found) {
    if (!real_->contains(MarkOfRealRecord(*held.record.type, MarkOfNumber(held.number, held.record), reason)))
      doubts.push_back(Objection::OfDoubt(std::string(slot->name), identity::ReasonName(reason)));
  }
  if (doubts.empty()) return doubts;
  ASSIGN_OR_RETURN(const LoggedActs::Lines lines, overrides_.About(id));
  for (const LoggedAct& line : lines) {
    for (const Objection& accepted : line.overridden) {
      // Release 0.8.0 named only the attributes.
      std::erase_if(doubts, [&](const Objection& now) {
        return accepted.kind == now.kind &&
               std::ranges::count(accepted.evidence.attributes, now.evidence.subject) > 0 &&
               (accepted.evidence.grounds.empty() || accepted.evidence.grounds == now.evidence.grounds);
      });
    }
  }
  return doubts;
}

absl::Status PublishedDoubts::Check(RecordId id, const HeldRecord& held) {
  ASSIGN_OR_RETURN(const Objections doubts, UnacceptedDoubts(id, held));
  if (doubts.empty()) return absl::OkStatus();
  ASSIGN_OR_RETURN(const Version version, vault_.records().Get(id));
  ASSIGN_OR_RETURN(const bool is_suspended, vault_.records().IsSuspended(version.attestation));
  const Case question{.reason = kDoubtfulValue, .record = id, .evidence = EncodeObjections(doubts)};
  ASSIGN_OR_RETURN(const std::optional<Case::State> state, Cases(vault_).StateOf(question));
  if (is_suspended || (state && state != Case::kOpen)) return absl::OkStatus();
  ++found_;
  if (++open_[held.office] > kMostCasesOfPublishedDoubts || state) return absl::OkStatus();
  ++opened_;
  return Cases(vault_).Open(question);
}

}  // namespace symbolon::office
