#include "client/verdict/join.h"

namespace symbolon {
namespace {

struct NamedPart {
  PaperReason reason;
  const VerdictPart* part = nullptr;  // It is null for the record.
};

// Answers are ordered from the worst to the best.
NamedPart WorstOf(const VerdictParts& parts) {
  using enum identity::Answer;
  NamedPart worst{parts.record.reason};
  for (const VerdictPart& part : parts.others) {
    const identity::Answer before = AnswerOfReason(worst.reason), own = AnswerOfReason(part.reason);
    const bool is_amber = own != kVerified && own != kNotVerified;
    if (part.kind == VerdictPart::kMissing) {
      if (before == kVerified) worst = {is_amber ? part.reason : PaperReason::kStatusUnknown, &part};
    } else if (own < before || (own == before && is_amber && part.kind == VerdictPart::kLeading)) {
      worst = {part.reason, &part};
    }
  }
  return worst;
}

}  // namespace

identity::Answer AnswerOfReason(PaperReason reason) {
  return identity::PresentationResult{reason, "", std::nullopt}.answer();
}

PaperReason VerdictParts::reason() const {
  return WorstOf(*this).reason;
}

identity::Answer VerdictParts::answer() const {
  return AnswerOfReason(reason());
}

VerdictPart::Subject VerdictParts::subject() const {
  const VerdictPart* const named = WorstOf(*this).part;
  return named != nullptr ? named->subject : VerdictPart::kPaper;
}

PaperReason VerdictParts::ReasonAbout(VerdictPart::Subject subject) const {
  VerdictParts own;
  own.record.reason = subject == VerdictPart::kPaper ? record.reason : PaperReason(PaperReason::kAccepted);
  for (const VerdictPart& part : others) {
    if (part.subject == subject) own.others.push_back(part);
  }
  return own.reason();
}

JoinedVerdict Join(VerdictParts parts) {
  if (const NamedPart worst = WorstOf(parts); worst.part != nullptr) {
    parts.record.reason = worst.reason;
    parts.record.part = worst.part->detail;
  }
  return JoinedVerdict(std::move(parts.record));
}

}  // namespace symbolon
