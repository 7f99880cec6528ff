#include "client/passports/passport.h"

#include "identity/catalogue/catalogue.h"

namespace symbolon::passports {
namespace {

PaperReason ReasonOf(const Finding& finding, bool accepts_expired) {
  switch (finding.outcome) {
    case Outcome::kValid:
      return PaperReason::kAccepted;
    case Outcome::kNumberOnly:
      return PaperReason::kNumberOnly;
    case Outcome::kExpired:
      if (!finding.zone_matches) return PaperReason::kNumberOnly;
      return accepts_expired ? PaperReason::kAccepted : PaperReason::kPassportExpired;
    case Outcome::kRevoked:
      return PaperReason::kRevoked;
    case Outcome::kSuspended:
      return PaperReason::kSuspended;
    case Outcome::kNotRegistered:
      return PaperReason::kNotRegistered;
    case Outcome::kNoMember:
      return PaperReason::kStateNoMember;
    case Outcome::kNotAsked:
      break;
  }
  return finding.zone_matches && finding.record ? finding.record->reason : PaperReason::kOfficeNotAsked;
}

}  // namespace

Passport PassportOf(const Zone& zone) {
  return {zone.issuing_state, zone.number, zone.expiry_date, zone.mrz};
}

std::string_view OutcomeName(Outcome outcome) {
  constexpr std::string_view kNames[] = {"valid",     "number_only",    "expired",   "revoked",
                                         "suspended", "not_registered", "no_member", "not_asked"};
  return kNames[static_cast<size_t>(outcome)];
}

std::string_view WhyName(Why why) {
  constexpr std::string_view kNames[] = {"",
                                         "offline",
                                         "bad_input",
                                         "no_office",
                                         "no_key",
                                         "not_permitted",
                                         "budget_used_up",
                                         "no_own_node",
                                         "no_answer",
                                         "bad_answer",
                                         "status_in_doubt",
                                         "no_zone",
                                         "zone_differs",
                                         "zone_revoked",
                                         "offices_disagree",
                                         "not_searchable"};
  return kNames[static_cast<size_t>(why)];
}

identity::PresentationResult JudgeFinding(const Passport& passport, const Finding& finding,
                                          bool accepts_expired) {
  identity::PresentationResult result{ReasonOf(finding, accepts_expired), finding.detail, std::nullopt};
  // Facts say that the paper is genuine, and anybody can print a number.
  if (!finding.record || !(finding.zone_matches || result.answer() == identity::Answer::kNotVerified))
    return result;
  result.facts = finding.record->facts;
  if (!result.facts || !finding.zone_matches) return result;
  result.facts->attributes = {{identity::FindSlot(*result.facts->record_type, "mrz"), passport.mrz}};
  return result;
}

Json FindingJson(const Finding& finding) {
  Json json = {
      {"outcome", OutcomeName(finding.outcome)}, {"why", WhyName(finding.why)}, {"detail", finding.detail},
      {"zone_matches", finding.zone_matches},    {"expired", finding.expired},  {"office", finding.office}};
  if (!finding.other_purposes.empty()) json["other_purposes"] = finding.other_purposes;
  if (finding.is_kind_unknown()) json["kind_unknown"] = true;
  if (finding.left_today) json["left_today"] = *finding.left_today;
  if (!finding.contrary) return json;
  for (const identity::PresentationFacts* const facts : {&*finding.record->facts, &*finding.contrary}) {
    json["records"].push_back({{"issuer", facts->issuer},
                               {"office", facts->office},
                               {"attestation_number", *facts->attestation_number},
                               {"status", ledger::StatusName(*facts->status)}});
  }
  return json;
}

Json ZoneJson(const Zone& zone) {
  return {{"kind", zone.kind},
          {"format", zone.format},
          {"document_code", zone.document_code},
          {"issuing_state", zone.issuing_state},
          {"document_number", zone.number},
          {"family_name", zone.family_name},
          {"given_name", zone.given_name},
          {"nationality", zone.nationality},
          {"birth_date", zone.birth_date},
          {"sex", zone.sex},
          {"expiry_date", zone.expiry_date}};
}

}  // namespace symbolon::passports
