#include "cli/verify_pair.h"

#include <fmt/format.h>

#include <optional>
#include <string>
#include <string_view>

#include "client/verdict/join.h"
#include "client/verdict/validity.h"

namespace symbolon::cli {
namespace {

// Returns nothing if the reason needs a sentence of its own.
std::optional<std::string_view> PlainStateOf(PaperReason reason) {
  switch (reason.code()) {
    case PaperReason::kAccepted:
      return "is valid";
    case PaperReason::kRevoked:
      return "is revoked";
    case PaperReason::kSuspended:
      return "is suspended";
    case PaperReason::kExpired:
    case PaperReason::kRecordExpired:
    case PaperReason::kPassportExpired:
      return "has expired";
    case PaperReason::kVisaPassportExpired:
      return "has expired by the day of arrival";
    case PaperReason::kPassportNeeded:
      return "is genuine";
    default:
      return std::nullopt;
  }
}

std::string StateInWords(std::string_view document, PaperReason reason) {
  if (const auto state = PlainStateOf(reason)) return fmt::format("The {} {}.", document, *state);
  const bool is_red = AnswerOfReason(reason) == identity::Answer::kNotVerified;
  return fmt::format("The {} is not {}. {}", document, is_red ? "valid" : "confirmed", reason.sentence());
}

std::string NameOfPaper(const identity::PresentationResult& result, const PaperDetails& details) {
  if (details.seal) return "visa";
  const std::string_view type = result.facts ? result.facts->record_type->name : std::string_view();
  const bool is_certificate = type == "birth" || type == "death" || type == "marriage";
  return is_certificate ? fmt::format("{} certificate", type) : "other document";
}

}  // namespace

std::string PairInWords(const identity::PresentationResult& result, const PaperDetails& details,
                        std::string_view sentence) {
  const CheckedPair& pair = details.pair.value();
  const std::string name = NameOfPaper(result, details), limit(ValidityWords(details.validity));
  const std::string paper = pair.paper_reason == PaperReason::kAccepted && !limit.empty()
                                ? fmt::format("The {} is genuine, but {}.", name, limit)
                                : StateInWords(name, pair.paper_reason);
  const std::string passport = pair.passport_reason ? StateInWords("passport", *pair.passport_reason)
                                                    : "The passport itself was not checked.";
  if (pair.at_fault == VerdictPart::kPassport) return fmt::format("{} {}", passport, paper);
  if (pair.at_fault == VerdictPart::kPaper) return fmt::format("{} {}", paper, passport);
  return fmt::format("{} {} {}", sentence, paper, passport);
}

}  // namespace symbolon::cli
