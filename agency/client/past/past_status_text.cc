// The report on a past status, for a court.

#include <absl/strings/str_join.h>
#include <absl/strings/str_split.h>
#include <absl/time/time.h>
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "base/sha256.h"
#include "base/text_encoding.h"
#include "client/audit/audit_report.h"
#include "client/audit/period.h"
#include "client/audit/report_page.h"
#include "client/past/past_status.h"
#include "client/trust/training.h"
#include "client/verdict/validity.h"

namespace symbolon {
namespace {

// With these limits, an answer fits one page. The evidence has the rest.
constexpr size_t kSpansInAnswer = 4, kVersionsInAnswer = 3;

// Below, `status` is one of the `statuses`, or one of its `versions`.
bool IsAboutPaper(const Json& status) {
  return status.contains("paper_sha256");
}

// Only a paper can show that its document had begun and not ended. Without that, an eVisa that had ended must not be called valid.
bool MayBeCalledValid(const Json& status) {
  return IsAboutPaper(status) && !status.contains("validity") && !status.contains("first_day_unknown");
}

// `time` is in UTC, like all times in the JSON.
std::string InZoneOf(const Json& status, const std::string& time) {
  const absl::StatusOr<absl::TimeZone> zone = ParseTimeZone(status.at("time_zone"));
  const absl::StatusOr<Period> second = ParsePeriod(time);
  if (!zone.ok() || !second.ok() || *zone == absl::UTCTimeZone()) return time;
  return absl::FormatTime("%Y-%m-%d %H:%M:%S%Ez",
                          absl::FromUnixMillis(static_cast<int64_t>(second->first_ms)), *zone);
}

std::string PastStatusWords(const Json& status, const std::string& code) {
  if (code == "valid" && !MayBeCalledValid(status)) return "not revoked or suspended";
  if (code == "not_attested") return status.contains("issuer") ? "not yet attested" : "not attested";
  if (code == "issuer_suspended") return "attested by an issuer whom the members had suspended";
  if (code == "replacement_pending") return "attested, but had not yet replaced a suspended version";
  return code == "expired" ? "attested, but expired" : code;
}

std::string PastEventWords(const std::string& what) {
  static const std::map<std::string, std::string> words = {
      {"valid", "reinstated"},
      {"rejected", "the ledger rejected the entry with this number"},
      {"issuer_suspended", "the members suspended the issuer"},
      {"issuer_suspension_ended", "the issuer's suspension ended"}};
  const auto found = words.find(what);
  return found == words.end() ? what : found->second;
}

std::string AskedTime(const Json& status) {
  const std::string from = InZoneOf(status, status.at("from")), until = InZoneOf(status, status.at("until")),
                    asked = status.at("asked"), zone = status.at("time_zone");
  const std::string where = zone == "UTC" ? "" : " in the time zone " + zone;
  if (from == until) return fmt::format("At {}{}{}", asked, where, asked == from ? "" : " (" + from + ")");
  return fmt::format("During {}{} (from {} to {})", asked, where, from, until);
}

std::string PaperName(const Json& status) {
  return status.value("paper", "The paper");
}

std::string_view DescribeCauseOfDoubt(const std::string& cause) {
  if (cause == "dated_ahead")
    return "A clock was wrong: the nodes had signed it, or an entry before it, well before that entry's "
           "date.";
  if (cause == "dated_behind")
    return "A clock was wrong: well after that date, the nodes signed a ledger that did not have it yet.";
  if (cause == "stopped_time")
    return "It repeats the date of an earlier leader's entry to the millisecond. A slow clock causes this.";
  return "It shares that date with another entry to the millisecond, after a gap. A leader's clock that was "
         "fast and was set back causes this.";
}

std::string DescribeDoubtfulDate(const Json& status) {
  const Json& doubt = status.at("doubtful_date");
  return fmt::format("Entry {} is dated {}, but may have been made at any time since {}. {}",
                     doubt.at("entry").dump(), InZoneOf(status, doubt.at("time")),
                     InZoneOf(status, doubt.at("from")), DescribeCauseOfDoubt(doubt.at("cause")));
}

bool HadEnded(const Json& status) {
  return status.at("status_then") == "revoked" || status.at("status_then") == "replaced";
}

// Returns the last event before the period, the first after it, and the final one if that is later still.
std::vector<Json> EventsAround(const Json& status) {
  const Json& history = status.at("history");
  std::vector<Json> around;
  bool has_later = false;
  for (const Json& event : history) {
    if (event.at("is_later") == true) {
      if (!has_later || &event == &history.back()) around.push_back(event);
      has_later = true;
    } else if (TextField(event, "time") < TextField(status, "from")) {
      around.assign(1, event);
    }
  }
  return around;
}

// Returns what follows "the attestation".
std::string DescribeSpans(const Json& status) {
  const Json& spans = status.at("spans");
  if (spans.empty()) return "was of a status that is not known";
  for (const Json& event : status.at("history")) {
    const std::string then = status.at("status_then");
    if (HadEnded(status) && TextField(event, "what").starts_with(then))
      return fmt::format("had been {} since {}", then, InZoneOf(status, event.at("time")));
  }
  std::string text =
      (spans.size() > 1 ? "was at first " : "was ") + PastStatusWords(status, spans[0].at("status"));
  std::set<std::string> left_out;
  for (size_t i = 1; i < spans.size(); ++i) {
    const std::string words = PastStatusWords(status, spans[i].at("status"));
    // The last span is always dated, because it says how the period ended.
    if (spans.size() > kSpansInAnswer && i > 1 && i + 1 < spans.size()) {
      left_out.insert(words);
      continue;
    }
    if (!left_out.empty()) text += fmt::format(", then at times {}", fmt::join(left_out, ", at times "));
    text += fmt::format(", and from {} {}", InZoneOf(status, spans[i].at("from")), words);
  }
  return text;
}

std::string DescribePastStatus(const Json& status) {
  const std::string then = status.at("status_then"), known_until = InZoneOf(status, status.at("known_until"));
  const uint64_t number = status.at("attestation");
  if (then == "not_this_record") {
    return fmt::format(
        "{} names attestation {}, but is not its record. It is altered, or of another network.",
        PaperName(status), number);
  }
  if (then == "beyond_ledger") {
    return fmt::format(
        "{} names attestation {}, which this ledger did not have by {}. It is newer, altered, or of another "
        "network.",
        PaperName(status), number, known_until);
  }
  if (status.contains("doubtful_date")) {
    return fmt::format(
        "{}, the status of attestation {} is not known, because the ledger's dates cannot be trusted. {} Ask "
        "the issuer when it acted.",
        AskedTime(status), number, DescribeDoubtfulDate(status));
  }
  if (then == "unknown") {
    return fmt::format(
        "{}, the status of attestation {} is not known. The audited ledger reaches only to {}.",
        AskedTime(status), number, known_until);
  }
  std::string text = fmt::format("{}, attestation {} {}.", AskedTime(status), number, DescribeSpans(status));
  if (status.at("history").empty()) text += " The ledger has no attestation with this number at all.";
  if (status.at("complete") == false) {
    text += fmt::format(
        " This is provisional, because the audited ledger reaches only to {}. Ask again two minutes or more "
        "after the time in question.",
        known_until);
  }
  if (status.contains("validity"))
    text += fmt::format(" Note about the paper: {}.", ValidityWords(TextField(status, "validity")));
  if (status.contains("first_day_unknown"))
    text += " The paper's code does not show when the document begins.";
  return text;
}

std::string DescribeVersion(const Json& version) {
  const bool is_newest = std::ranges::none_of(version.at("history"), [](const Json& event) {
    return TextField(event, "what").starts_with("replaced");
  });
  std::string text =
      fmt::format("It has {} version, attestation {}{}, which at that time {}.",
                  version.at("is_earlier") == true ? "an earlier" : "a later",
                  version.at("attestation").dump(), is_newest ? " (the newest)" : "", DescribeSpans(version));
  for (const Json& event : EventsAround(version)) {
    const bool is_later = event.at("is_later");
    if (!is_later && HadEnded(version)) continue;  // The sentence has that date already.
    text += fmt::format(" {}, {}: {}.", is_later ? "LATER" : "Before", InZoneOf(version, event.at("time")),
                        PastEventWords(event.at("what")));
  }
  return text;
}

uint64_t AttestationNumberIn(const Json* status) {
  return status->at("attestation");
}

bool IsInForceByNumberAlone(const Json* status) {
  return !IsAboutPaper(*status) && std::ranges::any_of(status->at("spans"), [](const Json& span) {
    return span.at("status") == "valid";
  });
}

// Returns the answer for the attestation and its other versions, and what stays unknown.
std::vector<std::string> AnswerParagraphs(const Json& status) {
  std::vector<std::string> paragraphs = {DescribePastStatus(status)};
  if (!status.contains("issuer")) return paragraphs;
  const Json& versions = status.at("versions");
  std::vector<const Json*> shown;
  for (size_t i = 0; i < std::min(versions.size(), kVersionsInAnswer); ++i) shown.push_back(&versions[i]);
  std::ranges::sort(shown, {}, AttestationNumberIn);
  for (const Json* const version : shown) paragraphs.push_back(DescribeVersion(*version));
  if (versions.size() > kVersionsInAnswer)
    paragraphs.push_back(
        fmt::format("Further versions, which are listed below: {}.", versions.size() - kVersionsInAnswer));
  if (IsInForceByNumberAlone(&status) || std::ranges::any_of(shown, IsInForceByNumberAlone)) {
    paragraphs.emplace_back(
        "\"Not revoked or suspended\" does not mean valid. A number alone does not tell whose record it is, "
        "or "
        "whether the document had begun or expired.");
  }
  if (!versions.empty()) paragraphs.emplace_back("The ledger does not show how the versions differ.");
  if (!status.at("spans").empty() && status.at("spans")[0].at("status") == "not_attested") {
    paragraphs.emplace_back(
        "\"Not yet attested\" does not mean invalid. A document may be older than its attestation, or have "
        "an "
        "earlier version that the ledger does not link to it.");
  }
  return paragraphs;
}

// Returns the status and its other versions, in the order of their numbers.
std::vector<const Json*> AllVersionsOf(const Json& status) {
  std::vector<const Json*> all = {&status};
  for (const Json& version : status.at("versions")) all.push_back(&version);
  std::ranges::sort(all, {}, AttestationNumberIn);
  return all;
}

std::string DescribePastEvent(const Json& status, const Json& event) {
  return fmt::format("{}{}: {} (entry {})", event.at("is_later") == true ? "LATER, " : "",
                     InZoneOf(status, event.at("time")), PastEventWords(event.at("what")),
                     event.at("entry").dump());
}

void TellPastHistory(const Json& status, ReportPage& page) {
  if (status.at("history").empty()) return;
  page.Blank();
  page.Paragraph(fmt::format("These are all changes of attestation {}:", status.at("attestation").dump()));
  for (const Json& event : status.at("history")) {
    std::vector<std::string> signers;
    for (const Json& signer : event.at("signers")) {
      const uint64_t end = signer.value("valid_before", uint64_t{0});
      signers.push_back(fmt::format("key {} of {}{}", TextField(signer, "key"), TextField(signer, "agency"),
                                    end == 0 ? "" : fmt::format(" (not valid from entry {} on)", end)));
    }
    page.Item(fmt::format("{}. The entry names {}. Its hash is {}", DescribePastEvent(status, event),
                          fmt::join(signers, " and "), TextField(event, "hash")));
  }
}

// `person` is the prefix of a person's attributes. Half a name in its own script would read like another name.
std::string NameAndBirthOf(const Json& attributes, const std::string& person) {
  const auto field = [&](const std::string& name) { return TextField(attributes, (person + name).c_str()); };
  std::string own, latin;
  bool own_is_complete = true;
  for (const std::string part : {"given_name", "family_name"}) {
    const std::string in_own = field(part), in_latin = field(part + "_latin");
    if (in_own.empty() && !in_latin.empty()) own_is_complete = false;
    own += " " + in_own;
    latin += " " + in_latin;
  }
  std::vector<std::string> names;
  for (const std::string& name : {own_is_complete ? own : "", latin}) {
    const std::string words =
        absl::StrJoin(absl::StrSplit(name, absl::ByAnyChar(" <"), absl::SkipEmpty()), " ");
    if (!words.empty() && (names.empty() || names[0] != words)) names.push_back(words);
  }
  const std::string text = absl::StrJoin(names, " / "), born = field("birth_date");
  return born.empty() ? text : fmt::format("{}{}born {}", text, text.empty() ? "" : ", ", born);
}

void TellPastAnswer(const Json& status, ReportPage& page) {
  page.Section("The answer for attestation " + status.at("attestation").dump());
  if (IsAboutPaper(status)) page.Row("Paper", PaperName(status));
  if (status.contains("issuer")) {
    page.Row("Issuer", fmt::format("{}, {}", TextField(status, "issuer"), TextField(status, "issuer_name")));
    page.Row("Record type", status.at("record_type"));
  }
  for (const char* const person : {"", "party_1_", "party_2_"}) {
    const std::string who = NameAndBirthOf(status.value("attributes", Json::object()), person);
    if (!who.empty()) page.Row("Person", who);
  }
  page.Row("Time zone", status.at("time_zone"));
  for (const Json& event : EventsAround(status))
    page.Row(event.at("is_later") == true ? "Change after" : "Change before",
             DescribePastEvent(status, event));
  for (const std::string& paragraph : AnswerParagraphs(status)) {
    page.Blank();
    page.Paragraph(paragraph);
  }
  page.Raw("\f");
}

void TellPastEvidence(const Json& status, ReportPage& page) {
  page.Section("The evidence for attestation " + status.at("attestation").dump());
  if (IsAboutPaper(status)) page.Row("Its code's hash", status.at("paper_sha256"));
  page.Row("Known until", InZoneOf(status, status.at("known_until")));
  if (status.contains("attributes")) {
    page.Blank();
    page.Paragraph("The paper's code says this, and the ledger confirms it:");
    for (const auto& [name, value] : status.at("attributes").items()) {
      if (!value.is_string()) continue;
      std::string text = value;
      if (name.ends_with("_latin")) std::ranges::replace(text, '<', ' ');
      page.Item(fmt::format("{}: {}", name, text));
    }
  }
  for (const Json* const version : AllVersionsOf(status)) TellPastHistory(*version, page);
}

void TellPastLimits(const Audited& audit, ReportPage& page) {
  page.Section("What this does not prove");
  page.Item("That a paper is valid today. Only a new check can tell that.");
  page.Item(
      "The exact time. Times are the ledger's: they say when it took an entry, by the clock of one node. An "
      "office may have decided earlier.");
  page.Item("That a record is true, or who used an agency's key.");
  page.Item(
      "Without a paper's code: whose record an attestation is, and whether that had expired. With a code: "
      "any "
      "printed line that is not listed above.");
  if (audit.own_genesis) {
    page.Item(
        "That this is the network that it claims to be. Compare its id with one from a source that you "
        "trust.");
  }
}

// What the audit has found out beside the ledger's soundness.
std::vector<std::string> RemarksOfAudit(const Audited& audit) {
  std::vector<std::string> remarks;
  for (const Json& run : DatedAheadJson(audit.dated_ahead)) remarks.push_back(DescribeDatedAhead(run));
  for (const Json& run : DatedBehindJson(audit.dated_behind)) remarks.push_back(DescribeDatedBehind(run));
  for (const Witnessed& witnessed : audit.witnessed) remarks.push_back(Describe(witnessed));
  return remarks;
}

void TellPastHead(const Audited& audit, const Json& statuses, ReportPage& page) {
  const Json json = AuditJson(audit);
  std::vector<std::string> signers;
  for (const Json& signer : json.at("signed_by")) signers.push_back(signer.at("node"));
  page.Section("The signed head, and how to repeat this");
  page.Paragraph(fmt::format("An audit has found the entries 1 to {} sound. They lead to this head:",
                             audit.report.entries));
  page.Blank();
  page.Row("Network", audit.trust->genesis().origin);
  page.Row("Network id", json.at("network"));
  page.Row("Ledger root", json.at("root"));
  page.Row("Signed head", ToHex(Sha256(audit.head)));
  page.Row("Signed by", fmt::format("{}", fmt::join(signers, ", ")));
  page.Row("Signed at", json.at("head_time"));
  for (const std::string& remark : RemarksOfAudit(audit)) {
    page.Blank();
    page.Paragraph(remark);
  }
  page.Blank();
  page.Paragraph(
      "The report in JSON has the head in full. With it, any auditor can check that another copy of the "
      "ledger, "
      "also a later one, begins with the same entries, and can ask again:");
  for (const Json& status : statuses) {
    page.Raw(fmt::format(
        "\n    symbolon audit --bundle COPY --trust trust.json --since REPORT.json \\\n      {} --at '{}' "
        "--time-zone {}\n",
        IsAboutPaper(status) ? "--paper PAPER" : fmt::format("--number {}", status.at("attestation").dump()),
        TextField(status, "asked"), TextField(status, "time_zone")));
  }
}

}  // namespace

std::vector<std::string> PastStatusLines(const Audited& audit, const Json& statuses) {
  std::vector<std::string> lines;
  for (const Json& status : statuses) {
    if (status.contains("attributes"))
      lines.push_back(fmt::format("{} is the record of attestation {}.", PaperName(status),
                                  status.at("attestation").dump()));
    for (const std::string& paragraph : AnswerParagraphs(status)) lines.push_back(paragraph);
    for (const Json* const version : AllVersionsOf(status)) {
      if (!status.at("versions").empty())
        lines.push_back(fmt::format("Attestation {}:", version->at("attestation").dump()));
      for (const Json& event : version->at("history"))
        lines.push_back("  " + DescribePastEvent(status, event));
    }
  }
  for (const std::string& remark : RemarksOfAudit(audit)) lines.push_back(remark);
  lines.push_back(
      fmt::format("This is no check of today's status. Times are the ledger's. Its entries 1 to {} were "
                  "audited, and are sound.",
                  audit.report.entries));
  return lines;
}

std::string PastStatusText(const Audited& audit, const Json& statuses) {
  ReportPage page;
  page.Raw("STATUS AT A GIVEN TIME, ACCORDING TO A SYMBOLON LEDGER\n\n");
  page.Paragraph("THIS IS NO CHECK OF TODAY'S STATUS. Do not accept a paper because of it.");
  if (IsTrainingGenesis(audit.trust->genesis()))
    page.Paragraph("TRAINING NETWORK: none of its papers is real.");
  page.Blank();
  page.Paragraph(
      "Registry offices record in a common book (the ledger) that they have issued a document (an "
      "attestation), "
      "and each later change of its status. All times are the ledger's.");
  if (statuses.size() > 1)
    page.Paragraph(fmt::format("This report has {} answers, each on its own page.", statuses.size()));
  for (const Json& status : statuses) TellPastAnswer(status, page);
  for (const Json& status : statuses) TellPastEvidence(status, page);
  TellPastLimits(audit, page);
  TellPastHead(audit, statuses, page);
  return page.Finish();
}

}  // namespace symbolon
