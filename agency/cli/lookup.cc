#include "cli/lookup.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "cli/verify.h"
#include "client/files.h"
#include "client/verdict/validity.h"

namespace symbolon::cli {
namespace {

using identity::PresentationResult;

// "attestation 45: valid, as 5 nodes signed 2 s ago. Taken into the ledger 2026-12-24 02:28:45 UTC"
std::string DescribeRecord(const PresentationResult& record) {
  if (!record.facts) return std::string(record.reason.sentence());
  const identity::PresentationFacts& f = *record.facts;
  const std::string replaced =
      record.reason == PaperReason::kReplaced ? ", and replaced by a newer certificate" : "";
  return fmt::format("attestation {}: {}{}, as {} nodes signed {} ago. Taken into the ledger {}",
                     *f.attestation_number,
                     StatusInWords(*f.status, record.reason == PaperReason::kRecordExpired), replaced,
                     f.head.signers.size(), AgeText(f.age_ms), TimeText(f.attested_at_ms));
}

void SayOfPerson(const Console& console, Found found, bool is_incomplete) {
  switch (found) {
    case Found::kOne:
      return console.Good("FOUND: one valid record");
    case Found::kSeveral:
      return console.Doubtful("SEVERAL RECORDS: ask the person for more, such as the province of birth");
    case Found::kNotValid:
      return console.Bad("FOUND, BUT NOT VALID");
    case Found::kInDoubt:
      return console.Doubtful("FOUND, BUT NOT CONFIRMED AS VALID");
    case Found::kNotAnswered:
      return console.Doubtful(is_incomplete ? "NOT KNOWN YET: not all records are searchable"
                                            : "NOT ALL HAVE ANSWERED");
    case Found::kNobody:
      return console.Bad(is_incomplete ? "NOBODY FOUND SO FAR: not all records are searchable yet"
                                       : "NOBODY FOUND: is everything written as in the register?");
  }
}

void SayOfCertificate(const Console& console, Found found, bool is_incomplete) {
  switch (found) {
    case Found::kOne:
      return console.Good(
          "CONFIRMED: a valid record has these names, this date, and this number apart from separators and "
          "leading zeros");
    case Found::kSeveral:
      return console.Doubtful("SEVERAL RECORDS have these lines");
    case Found::kNobody:
      console.Doubtful(is_incomplete ? "NO MATCH SO FAR: not all records are searchable yet" : "NO MATCH");
      return console.Line(
          "  The paper may be genuine all the same: the register may spell a line differently, or not be "
          "published yet.");
    default:
      return SayOfPerson(console, found, is_incomplete);
  }
}

}  // namespace

std::string AskedAsWords(std::string_view latin) {
  return fmt::format("the names were asked for as {}: enter their registered Latin form instead", latin);
}

std::string CostWords(uint64_t queries, uint64_t further) {
  return fmt::format(
      "this took {} of today's queries{}", queries,
      further > 0 ? fmt::format(", {} for further spellings (--exact tries none)", further) : "");
}

void SayLimitsOfCertificate(const Console& console, const std::set<std::string>& unchecked) {
  console.Line("  The register may divide the number differently: 1/12, 11/2 and 0112 count as the same.");
  console.Line(unchecked.empty() ? "  No other line of the paper is checked."
                                 : fmt::format("  NOT CHECKED: {}, and any other line of the paper.",
                                               fmt::join(unchecked, ", ")));
}

void Print(const Console& console, const std::vector<LookupFinding>& findings, bool of_certificate,
           const std::set<std::string>& unchecked) {
  const Found found = SumUp(findings);
  const bool is_incomplete = std::ranges::any_of(findings, &LookupFinding::incomplete);
  if (LeftOutSpellings(findings)) {
    console.Doubtful("NOT FOUND IN THIS SPELLING");
    console.Line(fmt::format("  {}", kSpellingsNotTried));
  } else {
    of_certificate ? SayOfCertificate(console, found, is_incomplete)
                   : SayOfPerson(console, found, is_incomplete);
  }
  if (!ValidityOf(findings).empty()) console.Doubtful(std::string(ValidityWords(ValidityOf(findings))));
  for (const LookupFinding& finding : findings) {
    const auto line = [&](std::string_view text) {
      console.Line(fmt::format("  {:<12} {}", finding.issuer, text));
    };
    for (const PresentationResult& record : finding.records) {
      line(DescribeRecord(record));
      if (record.answer() == identity::Answer::kStatusUnknown) line(record.reason.sentence());
    }
    if (!finding.by.empty())
      line(of_certificate ? fmt::format("confirms {}", fmt::join(finding.confirmed, ", "))
                          : fmt::format("found by {}", finding.by));
    if (finding.records.empty())
      line(!finding.why.ok() ? std::string(finding.why.message()) : of_certificate ? "no match" : "nobody");
    if (finding.incomplete) line("has records that are not searchable yet: ask again later");
    if (finding.spellings_left_out) line("was not asked for all other spellings");
    if (finding.respelled) line("has the names in another spelling or order than you typed");
    if (finding.sibling_may_match()) line(kSiblingMayMatch);
    if (!finding.asked_as.empty()) line(AskedAsWords(finding.asked_as));
    if (finding.queries > 1) line(CostWords(finding.queries, finding.further_queries));
    if (finding.left_today) line(fmt::format("answers {} more such questions today", *finding.left_today));
  }
  if (found == Found::kOne && of_certificate) SayLimitsOfCertificate(console, unchecked);
  if (found == Found::kOne)
    console.Line("  Such a record exists. Whether it is about the person before you, only you can judge.");
  if (found != Found::kNobody && found != Found::kNotAnswered)
    console.Line("  Do not ask the issuer about a refugee: it would learn who is here.");
}

}  // namespace symbolon::cli
