#include "cli/lookup.h"

#include <fmt/format.h>

#include <algorithm>

#include "cli/verify.h"
#include "client/files.h"

namespace symbolon::cli {
namespace {

using identity::Answer;
using identity::PresentationResult;
using Kind = LookupFinding::Kind;

bool WasEnded(const PresentationResult& record) {
  return record.facts && record.facts->status == ledger::Status::kRevoked;
}

const char* KindName(Kind kind) {
  constexpr const char* kNames[] = {"none", "found", "several", "refused", "not_answered"};
  return kNames[static_cast<size_t>(kind)];
}

// "attestation 45: valid, as 5 nodes signed 2 s ago. Taken into the ledger 2026-12-24 02:28:45 UTC"
std::string DescribeRecord(const PresentationResult& record) {
  if (!record.facts) return std::string(ledger::VerdictSentence(record.reason));
  const identity::PresentationFacts& f = *record.facts;
  const std::string replaced =
      record.reason == ledger::Verdict::kReplaced ? ", and replaced by a newer certificate" : "";
  return fmt::format("attestation {}: {}{}, as {} nodes signed {} ago. Taken into the ledger {}",
                     *f.attestation_number, ledger::StatusName(*f.status), replaced, f.head.signers.size(),
                     AgeText(f.age_ms), TimeText(f.attested_at_ms));
}

}  // namespace

std::string_view FoundName(Found found) {
  constexpr std::string_view kNames[] = {"nobody", "one", "several", "not_valid", "not_answered"};
  return kNames[static_cast<size_t>(found)];
}

// Records that were revoked say nothing about how many there are: the next one may have taken their place.
Found SumUp(const std::vector<LookupFinding>& findings) {
  std::vector<const PresentationResult*> standing;
  bool any = false, all_answered = true;
  for (const LookupFinding& finding : findings) {
    all_answered = all_answered && finding.kind != Kind::kRefused && finding.kind != Kind::kNotAnswered;
    any = any || !finding.records.empty();
    for (const PresentationResult& record : finding.records) {
      if (!WasEnded(record)) standing.push_back(&record);
    }
  }
  if (standing.size() > 1) return Found::kSeveral;
  if (standing.size() == 1)
    return standing[0]->answer() == Answer::kVerified ? Found::kOne : Found::kNotValid;
  if (any) return Found::kNotValid;
  return all_answered ? Found::kNobody : Found::kNotAnswered;
}

ExitCode ExitCodeOf(Found found) {
  switch (found) {
    case Found::kOne:
      return kOk;
    case Found::kSeveral:
      return kStatusUnknown;
    case Found::kNotAnswered:
      return kNotChecked;
    case Found::kNobody:
    case Found::kNotValid:
      break;
  }
  return kNotVerified;
}

Json ToJson(const std::vector<LookupFinding>& findings) {
  const Found found = SumUp(findings);
  Json json = {{"ok", found == Found::kOne}, {"found", FoundName(found)}, {"issuers", Json::array()}};
  for (const LookupFinding& finding : findings) {
    Json records = Json::array();
    for (const PresentationResult& record : finding.records) records.push_back(VerdictJson(record));
    json["issuers"].push_back(
        {{"issuer", finding.issuer}, {"answer", KindName(finding.kind)}, {"records", records}});
    Json& issuer = json["issuers"].back();
    if (finding.left_today) issuer["left_today"] = *finding.left_today;
    if (!finding.by.empty()) issuer["by"] = finding.by;
    if (finding.why.ok()) continue;
    issuer["code"] = absl::StatusCodeToString(finding.why.code());
    issuer["reason"] = std::string(finding.why.message());
  }
  return json;
}

void Print(const Console& console, const std::vector<LookupFinding>& findings) {
  switch (SumUp(findings)) {
    case Found::kOne:
      console.Good("FOUND: one valid record");
      break;
    case Found::kSeveral:
      console.Doubtful("SEVERAL RECORDS: ask the person for more, such as the province of birth");
      break;
    case Found::kNotValid:
      console.Bad("FOUND, BUT NOT VALID");
      break;
    case Found::kNotAnswered:
      console.Doubtful("NOT ALL HAVE ANSWERED");
      break;
    case Found::kNobody:
      console.Bad("NOBODY FOUND: is everything written as in the register?");
      break;
  }
  for (const LookupFinding& finding : findings) {
    const auto line = [&](std::string_view text) {
      console.Line(fmt::format("  {:<12} {}", finding.issuer, text));
    };
    for (const PresentationResult& record : finding.records) line(DescribeRecord(record));
    if (!finding.by.empty()) line(fmt::format("found by {}", finding.by));
    if (finding.records.empty()) line(finding.why.ok() ? "nobody" : std::string(finding.why.message()));
    if (finding.left_today) line(fmt::format("answers {} more such questions today", *finding.left_today));
  }
  const Found found = SumUp(findings);
  if (found == Found::kOne)
    console.Line("  Such a record exists. Whether it is about the person before you, only you can judge.");
  if (found == Found::kOne || found == Found::kSeveral || found == Found::kNotValid)
    console.Line("  Do not ask the issuer about a refugee: it would learn who is here.");
}

}  // namespace symbolon::cli
