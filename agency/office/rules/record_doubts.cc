#include "office/rules/record_doubts.h"

#include <absl/strings/cord.h>
#include <fmt/format.h>

#include <algorithm>
#include <sstream>

#include "base/error_reason.h"
#include "tables/record_rules.h"

namespace symbolon::office {
namespace {

constexpr char kDoubtsPayload[] = "symbolon/doubts";

std::string NameOfDoubt(const Refusal& doubt) {
  return fmt::format("{}:{}", doubt.column, doubt.reason_code());
}

std::vector<RecordProblem> RefusalsOfDoubts(std::span<const Refusal> doubts) {
  std::vector<RecordProblem> refusals;
  for (const Refusal& doubt : doubts) {
    RecordProblem& refusal = refusals.emplace_back(ProblemOfReading(doubt));
    refusal.sentence += fmt::format(
        " If the value is right, accept the doubt {} (--accept-doubt in a command, "
        "accept_doubts in a request).",
        NameOfDoubt(doubt));
    refusal.is_doubt = true;
  }
  return refusals;
}

}  // namespace

Refusal DoubtOfFinding(const identity::Finding& finding) {
  Refusal doubt{0, std::string(finding.slot->name), finding.reason};
  doubt.slots[finding.slot->number] = RuleOfDoubt(finding.reason).is_of_column;
  return doubt;
}

bool IsAcceptedDoubt(const Refusal& doubt, std::span<const std::string> accepted) {
  return std::ranges::any_of(accepted, [&](const std::string& one) {
    return one == doubt.reason_code() || one == NameOfDoubt(doubt);
  });
}

// Admit can tell only of a doubt with slots whether its value is published already.
std::vector<Refusal> DoubtsOfRecord(std::span<const Refusal> warnings, const identity::Record& record,
                                    ByteView number, const identity::Record* published) {
  std::vector<Refusal> doubts;
  for (const Refusal& warning : warnings) {
    if (IsDoubt(warning.reason) && (published == nullptr || warning.slots.any())) doubts.push_back(warning);
  }
  if (published == nullptr) return doubts;
  for (const identity::Finding& found : WarningsOfCorrection(*published, record, number)) {
    if (IsDoubt(found.reason) && !RuleOfDoubt(found.reason).is_of_column)
      doubts.push_back(DoubtOfFinding(found));
  }
  return doubts;
}

std::string_view SentenceWithoutTable(identity::RejectCode code) {
  switch (code) {
    case identity::RejectCode::kUnclearDateOrder:
      return "Nothing shows whether day or month comes first. Write the date as 2024-12-31.";
    case identity::RejectCode::kBadSex:
      return "This word for a sex is not known. Write F, M or X.";
    case identity::RejectCode::kMarkedRow:
      return "A word or a stroke in this value says that the entry may be cancelled.";
    case identity::RejectCode::kDittoMark:
      return "This text may only mean \"the same as above\".";
    case identity::RejectCode::kTitleInName:
      return "This name seems to have a title, such as Dr or Mrs.";
    default:
      return identity::ReasonSentence(code);
  }
}

RecordProblem ProblemOfReading(const Refusal& problem) {
  return {problem.column, std::string(problem.reason_code()),
          std::string(SentenceWithoutTable(problem.reason))};
}

void RefuseForDoubts(std::span<const Refusal> doubts, RecordOutcome& outcome) {
  for (RecordProblem& refusal : RefusalsOfDoubts(doubts)) {
    std::erase_if(outcome.warnings, [&](const RecordProblem& one) {
      return one.attribute == refusal.attribute && one.reason == refusal.reason;
    });
    outcome.refusals.push_back(std::move(refusal));
  }
}

absl::Status ErrorOfDoubts(std::span<const Refusal> doubts) {
  std::string text = "nothing was changed.", names;
  for (const RecordProblem& one : RefusalsOfDoubts(doubts)) {
    text += fmt::format(" {}: {}", one.attribute, one.sentence);
    names += fmt::format("{} {} ", one.attribute, one.reason);
  }
  absl::Status error = WithReason(absl::InvalidArgumentError(text), doubts.front().reason_code());
  error.SetPayload(kDoubtsPayload, absl::Cord(names));
  return error;
}

std::vector<RecordProblem> DoubtsOfError(const absl::Status& error) {
  std::istringstream names(std::string(error.GetPayload(kDoubtsPayload).value_or(absl::Cord())));
  std::vector<Refusal> doubts;
  for (std::string attribute, reason; names >> attribute >> reason;)
    doubts.push_back({0, attribute, identity::ReasonNamed(reason).value()});
  return RefusalsOfDoubts(doubts);
}

}  // namespace symbolon::office
