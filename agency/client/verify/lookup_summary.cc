#include "client/verify/lookup_summary.h"

#include <algorithm>
#include <string>

#include "client/verify/result_json.h"
#include "identity/canonical/certificate_lines.h"

namespace symbolon {
namespace {

bool WasEnded(const identity::PresentationResult& record) {
  return record.facts && record.facts->status == ledger::Status::kRevoked;
}

}  // namespace

const char* FindingKindName(LookupFinding::Kind kind) {
  constexpr const char* kNames[] = {"none", "found", "several", "refused", "not_answered"};
  return kNames[static_cast<size_t>(kind)];
}

std::string_view FoundName(Found found) {
  constexpr std::string_view kNames[] = {"nobody",    "one",          "several",
                                         "not_valid", "not_answered", "not_valid"};
  return kNames[static_cast<size_t>(found)];
}

// Records that were revoked say nothing about how many there are: the next one may have taken their place.
Found SumUp(const std::vector<LookupFinding>& findings) {
  std::vector<const identity::PresentationResult*> standing;
  bool any = false, all_answered = true;
  for (const LookupFinding& finding : findings) {
    all_answered = all_answered && finding.kind != LookupFinding::Kind::kRefused &&
                   finding.kind != LookupFinding::Kind::kNotAnswered;
    if (finding.incomplete && !finding.records.empty()) all_answered = false;
    any = any || (!finding.records.empty() && !finding.incomplete);
    for (const identity::PresentationResult& record : finding.records) {
      if (!WasEnded(record)) standing.push_back(&record);
    }
  }
  if (standing.size() > 1) return Found::kSeveral;
  if (standing.size() == 1 && standing[0]->answer() == identity::Answer::kStatusUnknown)
    return Found::kInDoubt;
  // An issuer that was to be asked may have a second record.
  if (standing.size() == 1 && standing[0]->answer() == identity::Answer::kVerified &&
      std::ranges::count(findings, LookupFinding::Kind::kNotAnswered, &LookupFinding::kind) > 0)
    return Found::kInDoubt;
  if (standing.size() == 1)
    return standing[0]->answer() == identity::Answer::kVerified ? Found::kOne : Found::kNotValid;
  if (any) return Found::kNotValid;
  return all_answered ? Found::kNobody : Found::kNotAnswered;
}

bool LeftOutSpellings(const std::vector<LookupFinding>& findings) {
  return SumUp(findings) == Found::kNobody &&
         std::ranges::any_of(findings, &LookupFinding::spellings_left_out);
}

std::string_view ValidityOf(const std::vector<LookupFinding>& findings) {
  const auto first = std::ranges::find_if(findings, [](const auto& one) { return !one.validity.empty(); });
  return first == findings.end() ? "" : first->validity;
}

Json ToJson(const std::vector<LookupFinding>& findings) {
  const Found found = SumUp(findings);
  Json json = {{"ok", found == Found::kOne}, {"found", FoundName(found)}, {"issuers", Json::array()}};
  if (LeftOutSpellings(findings)) json["warnings"] = {kSpellingsNotTried};
  if (found == Found::kInDoubt) json["in_doubt"] = true;
  if (!ValidityOf(findings).empty()) json["validity"] = ValidityOf(findings);
  for (const LookupFinding& finding : findings) {
    Json records = Json::array();
    for (const identity::PresentationResult& record : finding.records) records.push_back(VerdictJson(record));
    json["issuers"].push_back(
        {{"issuer", finding.issuer}, {"answer", FindingKindName(finding.kind)}, {"records", records}});
    Json& issuer = json["issuers"].back();
    if (finding.left_today) issuer["left_today"] = *finding.left_today;
    issuer["queries"] = finding.queries;
    issuer["further_queries"] = finding.further_queries;
    if (finding.spellings_left_out) issuer["spellings_left_out"] = true;
    if (finding.respelled) issuer["respelled"] = true;
    if (finding.sibling_may_match()) issuer["sibling_may_match"] = true;
    if (!finding.asked_as.empty()) issuer["asked_as"] = finding.asked_as;
    if (!finding.by.empty()) issuer["by"] = finding.by;
    if (!finding.confirmed.empty()) issuer["confirmed"] = finding.confirmed;
    if (finding.incomplete) issuer["incomplete"] = true;
    if (finding.is_offline) issuer["offline"] = true;
    if (finding.why.ok()) continue;
    issuer["code"] = absl::StatusCodeToString(finding.why.code());
    issuer["reason"] = std::string(finding.why.message());
  }
  return json;
}

ExitCode ExitCodeOf(Found found) {
  switch (found) {
    case Found::kOne:
      return kOk;
    case Found::kSeveral:
    case Found::kInDoubt:
      return kStatusUnknown;
    case Found::kNotAnswered:
      return kNotChecked;
    case Found::kNobody:
    case Found::kNotValid:
      break;
  }
  return kNotVerified;
}

std::set<std::string> UncheckedLines(const identity::RecordType& type, const std::vector<std::string>& said) {
  const std::vector<std::string> lines = identity::CertificateLines(type);
  std::set<std::string> unchecked;
  for (const std::string& one : said) {
    const std::string name = one.substr(0, one.find('='));
    const auto is_it = [&](const std::string& line) { return name == line || name == line + "_latin"; };
    if (one.size() > name.size() + 1 && std::ranges::none_of(lines, is_it)) unchecked.insert(name);
  }
  return unchecked;
}

}  // namespace symbolon
