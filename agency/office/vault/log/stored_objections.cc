#include "office/vault/log/stored_objections.h"

#include <absl/strings/numbers.h>
#include <absl/strings/str_split.h>
#include <absl/strings/strip.h>

#include <algorithm>

namespace symbolon::office {
namespace {

Evidence DecodeEvidence(Objection::Kind kind, const std::string& text) {
  const size_t colon = text.find(": ");
  Evidence evidence{.subject = text.substr(0, colon)};
  if (colon != std::string::npos) evidence.grounds = absl::StrSplit(text.substr(colon + 2), ", ");
  absl::string_view digits = evidence.subject;
  if (uint64_t number = 0; absl::ConsumePrefix(&digits, "attestation ") && absl::SimpleAtoi(digits, &number))
    evidence.attestation = AttestationNumber(number);
  if (kind == Objection::kConflict || kind == Objection::kNotForeseen || kind == Objection::kDoubtfulValue)
    evidence.attributes = absl::StrSplit(evidence.subject, ", ");
  return evidence;
}

}  // namespace

Objections DecodeObjections(const std::string& text) {
  Objections all;
  const std::vector<std::string> parts = absl::StrSplit(text, "; ", absl::SkipEmpty());
  for (const std::string& part : parts) {
    const size_t open = part.find(" (");
    const auto* const name = std::ranges::find(Objection::kNames, part.substr(0, open));
    if (name == Objection::kNames.end()) continue;
    all.push_back({static_cast<Objection::Kind>(name - Objection::kNames.begin())});
    if (open != std::string::npos)
      all.back().evidence = DecodeEvidence(all.back().kind, part.substr(open + 2, part.size() - open - 3));
  }
  return all;
}

}  // namespace symbolon::office
