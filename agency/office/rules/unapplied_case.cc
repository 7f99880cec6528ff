#include "office/rules/unapplied_case.h"

#include <fmt/format.h>

#include <array>

namespace symbolon::office {
namespace {

struct WordsOfReason {
  std::string_view code, sentence;
};

// These are in the order of NotApplied. The desk translates each under the key "case.not_applied.CODE".
constexpr std::array<WordsOfReason, 6> kReasons = {{
    {"unknown", "Its row was not applied."},
    {"other_office", "That table is another office's, so it may not change the record."},
    {"shifted_row", "Its row was not applied, because its cells are shifted or cut off."},
    {"doubtful_row", "Its row was not applied, because it does not clearly name this person."},
    {"unconfirmed", "Its row was not applied, because nobody has confirmed that change."},
    {"overruled", "A clerk has made the record valid again, and the row has not changed since."},
}};

std::string EndOfOrigin(const WordsOfReason& reason) {
  return fmt::format(" ({})", reason.code);
}

}  // namespace

std::string OriginOfUnapplied(std::string_view table, uint64_t line, NotApplied why) {
  return fmt::format("{}, line {}{}", table, line, EndOfOrigin(kReasons[static_cast<size_t>(why)]));
}

UnappliedCase DescribeUnapplied(const Case& one) {
  // The origin of another office's table is only the name of that office.
  const bool is_of_office = !one.origin.contains(", line ");
  WordsOfReason why =
      kReasons[static_cast<size_t>(is_of_office ? NotApplied::kOtherOffice : NotApplied::kUnknown)];
  std::string origin = one.origin;
  for (const WordsOfReason& reason : kReasons) {
    if (is_of_office || !one.origin.ends_with(EndOfOrigin(reason))) continue;
    why = reason;
    origin.resize(origin.size() - EndOfOrigin(reason).size());
  }
  const std::string status = one.evidence.starts_with("revoked") ? "revoked" : "suspended";
  return {status, std::string(why.code),
          fmt::format("A table calls this record {}. {}", status, why.sentence), origin};
}

}  // namespace symbolon::office
