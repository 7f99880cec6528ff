#include "client/verify/join.h"

#include <utility>

namespace symbolon {

// Answers are ordered from the worst to the best.
bool JoinPart(identity::PresentationResult& verdict, VerdictPart part) {
  using enum identity::Answer;
  const identity::Answer before = verdict.answer();
  const identity::Answer own = identity::PresentationResult{part.reason, "", std::nullopt}.answer();
  const bool is_amber = own != kVerified && own != kNotVerified;
  if (part.kind == VerdictPart::kMissing) {
    if (before != kVerified) return false;
    if (!is_amber) part.reason = ledger::Verdict::kStatusUnknown;
  } else if (own > before || (own == before && !(is_amber && part.kind == VerdictPart::kLeading))) {
    return false;
  }
  verdict.reason = part.reason;
  verdict.part = std::move(part.detail);
  return true;
}

}  // namespace symbolon
