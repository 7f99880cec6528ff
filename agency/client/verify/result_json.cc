#include "client/verify/result_json.h"

#include "base/text_encoding.h"
#include "client/files.h"

namespace symbolon {

std::optional<std::string> TextOf(const identity::DisclosedAttribute& attribute) {
  if (!attribute.value) return std::nullopt;
  return attribute.slot->type == identity::ValueType::kBytes ? ToHex(*attribute.value) : *attribute.value;
}

Json VerdictJson(const identity::PresentationResult& result) {
  constexpr const char* kAnswers[] = {"not_verified", "unreadable", "not_checked", "status_unknown",
                                      "verified"};
  const bool verified = result.answer() == identity::Answer::kVerified;
  Json json = {{"ok", verified},
               {"verified", verified},
               {"answer", kAnswers[static_cast<size_t>(result.answer())]},
               {"reason", result.reason.name()},
               {"sentence", result.reason.sentence()},
               {"part", result.part}};
  if (!result.facts) return json;
  const identity::PresentationFacts& f = *result.facts;
  Json attributes = Json::object();
  for (const auto& a : f.attributes) {
    const std::optional<std::string> text = TextOf(a);
    attributes[std::string(a.slot->name)] = text ? Json(*text) : Json(nullptr);
  }
  for (const auto& [name, value] : f.other_claims) attributes.emplace(name, value);
  json["record_type"] = f.record_type->name;
  json["attributes"] = attributes;
  json["issuer"] = f.issuer;
  json["issuer_name"] = f.issuer_name;
  if (f.attestation_number) {
    json["attestation_number"] = *f.attestation_number;
    if (f.attested_at_ms != 0) json["attested_at"] = TimeText(f.attested_at_ms);
    json["head_size"] = f.head.size;
  }
  json["status"] = nullptr;
  if (f.status) {
    json["status"] = {{"value", ledger::StatusName(*f.status)},
                      {"as_of", TimeText(f.head.time_ms)},
                      {"age_seconds", f.age_ms / 1000}};
  }
  if (f.revoked_at_ms) json["revoked_at"] = TimeText(*f.revoked_at_ms);
  if (!result.liars.empty()) json["liars"] = result.liars;
  if (f.holder_silent) json["holder_signed"] = false;
  json["trust_as_of"] = f.trust_time_ms ? Json(TimeText(*f.trust_time_ms)) : Json(nullptr);
  return json;
}

ExitCode ExitCodeOf(identity::Answer answer) {
  switch (answer) {
    case identity::Answer::kVerified:
      return kOk;
    case identity::Answer::kStatusUnknown:
      return kStatusUnknown;
    case identity::Answer::kNotChecked:
      return kNotChecked;
    case identity::Answer::kUnreadable:
      return kUnreadable;
    case identity::Answer::kNotVerified:
      break;
  }
  return kNotVerified;
}

}  // namespace symbolon
