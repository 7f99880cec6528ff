// The report on a past status, for a court.

#include <absl/strings/str_join.h>
#include <absl/strings/str_split.h>
#include <absl/time/civil_time.h>
#include <absl/time/time.h>
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <utility>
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
constexpr size_t kSpansInAnswer = 4, kVersionsInAnswer = 2;

// Below, `status` is one of the `statuses`, or one of its `versions`.
bool IsAboutPaper(const Json& status) {
  return status.contains("paper_sha256");
}

// Only a paper can show that its document had begun and not ended. Without that, an eVisa that had ended must not be called valid.
bool MayBeCalledValid(const Json& status) {
  return IsAboutPaper(status) && !status.contains("validity") && !status.contains("first_day_unknown");
}

// The months are spelt out here, because strftime would follow the process's locale.
std::string DayInWords(absl::CivilDay day) {
  constexpr const char* kMonths[] = {"January", "February", "March",     "April",   "May",      "June",
                                     "July",    "August",   "September", "October", "November", "December"};
  return fmt::format("{} {} {}", day.day(), kMonths[day.month() - 1], day.year());
}

// Returns "5 January 2027 at 02:47:05 UTC+07:00". `time` is in UTC, like all times in the JSON.
std::string InZoneOf(const Json& status, const std::string& time) {
  const absl::StatusOr<absl::TimeZone> zone = ParseTimeZone(status.at("time_zone"));
  const absl::StatusOr<Period> second = ParsePeriod(time);
  if (!zone.ok() || !second.ok()) return time;
  const absl::Time moment = absl::FromUnixMillis(static_cast<int64_t>(second->first_ms));
  return fmt::format(
      "{} at {}", DayInWords(absl::ToCivilDay(moment, *zone)),
      absl::FormatTime(zone->At(moment).offset == 0 ? "%H:%M:%S UTC" : "%H:%M:%S UTC%Ez", moment, *zone));
}

std::string PastStatusWords(const Json& status, const std::string& code) {
  static const std::map<std::string, std::string> words = {
      {"changed", "Its status changed during this time"},
      {"expired", "It had expired"},
      {"issuer_suspended", "Its issuer was suspended"},
      {"replaced", "It had been replaced"},
      {"replacement_pending", "It was attested, but had not yet replaced a suspended version"},
      {"revoked", "It had been revoked"},
      {"unknown", "Its status is not known"},
      {"not_this_record", "The paper is not this record. It is altered, or of another network"},
      {"beyond_ledger", "This ledger does not have it. The paper is newer, altered, or of another network"}};
  if (code == "valid" && !MayBeCalledValid(status)) return "It was not revoked or suspended";
  if (code == "not_attested")
    return status.contains("issuer") ? "It was not yet attested" : "It was not attested";
  const auto found = words.find(code);
  return found == words.end() ? "It was " + code : found->second;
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
  const std::string asked = status.at("asked");
  if (absl::CivilDay day; absl::ParseCivilTime(asked, &day)) return DayInWords(day) + ", the whole day";
  const std::string from = InZoneOf(status, status.at("from")), until = InZoneOf(status, status.at("until"));
  return from == until ? from : fmt::format("{} to {}", from, until);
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

// The last span is always dated, because it says how the period ended.
void AddSpans(const Json& status, std::vector<std::string>& lines) {
  const Json& spans = status.at("spans");
  std::set<std::string> left_out;
  for (size_t i = 0; i < spans.size(); ++i) {
    const std::string words = PastStatusWords(status, spans[i].at("status"));
    if (spans.size() > kSpansInAnswer && i > 1 && i + 1 < spans.size()) {
      left_out.insert(words);
      continue;
    }
    if (!left_out.empty())
      lines.push_back(fmt::format("In between, at times: {}.", fmt::join(left_out, " / ")));
    lines.push_back(fmt::format("From {}: {}.", InZoneOf(status, spans[i].at("from")), words));
  }
}

// A part of the answer: a sentence, and the short lines that belong to it.
struct AnswerPart {
  std::string sentence;
  std::vector<std::string> lines = {};
};

// What a withdrawal leaves open is said once, with the first version that has one.
void AddWithdrawal(const Json& status, bool is_first, std::vector<std::string>& lines) {
  const std::string last = status.at("spans").back().at("status");
  std::vector<std::string> sentences;
  // A withdrawal within the period is the last of its spans already.
  if (last != "revoked" && last != "replaced") sentences.emplace_back("THE ISSUER LATER WITHDREW IT.");
  if (is_first)
    sentences.emplace_back(
        "The ledger does not say why, or whether it was wrong from the start. Ask the issuer.");
  if (!sentences.empty()) lines.push_back(absl::StrJoin(sentences, " "));
}

AnswerPart DescribeVersion(const Json& status, const std::string& name, bool& has_told_withdrawal) {
  AnswerPart part{fmt::format("{}: {}.", name, PastStatusWords(status, status.at("status_then")))};
  if (status.at("status_then") == "changed") AddSpans(status, part.lines);
  if (status.value("withdrawn_later", false))
    AddWithdrawal(status, /*is_first=*/!std::exchange(has_told_withdrawal, true), part.lines);
  if (status.contains("validity"))
    part.lines.push_back(
        fmt::format("Note about the paper: {}.", ValidityWords(TextField(status, "validity"))));
  if (status.contains("first_day_unknown"))
    part.lines.emplace_back("The paper's code does not show when the document begins.");
  for (const Json& event : EventsAround(status)) {
    part.lines.push_back(fmt::format("{}: {}, {}", event.at("is_later") == true ? "Later" : "Before",
                                     PastEventWords(event.at("what")), InZoneOf(status, event.at("time"))));
  }
  return part;
}

std::string NameOfVersion(const Json& version, std::string_view which) {
  return fmt::format("{} (attestation {}{})", which, version.at("attestation").dump(),
                     version.at("is_newest") == true ? ", the newest" : "");
}

uint64_t AttestationNumberIn(const Json* status) {
  return status->at("attestation");
}

bool IsInForceByNumberAlone(const Json* status) {
  return !IsAboutPaper(*status) && std::ranges::any_of(status->at("spans"), [](const Json& span) {
    return span.at("status") == "valid";
  });
}

// Returns what limits the answer. `shown` are the other versions that it names.
std::vector<std::string> CautionsOf(const Json& status, const std::vector<const Json*>& shown) {
  std::vector<std::string> cautions;
  if (status.contains("doubtful_date")) {
    cautions.push_back(fmt::format("The ledger's dates cannot be trusted. {} Ask the issuer when it acted.",
                                   DescribeDoubtfulDate(status)));
  } else if (status.at("complete") == false) {
    const bool is_provisional = !status.at("spans").empty();
    cautions.push_back(fmt::format(
        "The audited ledger reaches only to {}.{}", InZoneOf(status, status.at("known_until")),
        is_provisional ? " So this is provisional. Ask again two minutes or more after the time in question."
                       : ""));
  }
  if (status.at("status_then") == "not_attested" && status.at("history").empty())
    cautions.emplace_back("The ledger has no attestation with this number at all.");
  if (!status.contains("issuer")) return cautions;
  if (IsInForceByNumberAlone(&status) || std::ranges::any_of(shown, IsInForceByNumberAlone)) {
    cautions.emplace_back(
        "\"Not revoked or suspended\" does not mean valid. A number alone does not tell whose record it is, "
        "or whether the document had begun or expired.");
  }
  if (!status.at("spans").empty() && status.at("spans")[0].at("status") == "not_attested") {
    cautions.emplace_back(
        "\"Not yet attested\" does not mean invalid. A document may be older than its attestation, or have "
        "an earlier version that the ledger does not link to it.");
  }
  if (!shown.empty()) cautions.emplace_back("The ledger does not show how the versions differ.");
  return cautions;
}

// Returns the answer for the attestation and its other versions, and what stays unknown.
std::vector<AnswerPart> PartsOfAnswer(const Json& status) {
  const Json& versions = status.at("versions");
  std::vector<const Json*> shown;
  for (size_t i = 0; i < std::min(versions.size(), kVersionsInAnswer); ++i) shown.push_back(&versions[i]);
  std::ranges::sort(shown, {}, AttestationNumberIn);

  std::vector<AnswerPart> parts;
  if (status.value("other_version_applied", false))
    parts.push_back({"At that time, the ledger held another version of this document."});
  bool has_told_withdrawal = false;
  const std::string name =
      versions.empty() ? "Status at that time" : NameOfVersion(status, "The version asked about");
  parts.push_back(DescribeVersion(status, name, has_told_withdrawal));
  for (const Json* const version : shown) {
    const std::string_view which = version->at("is_earlier") == true ? "Earlier version" : "Later version";
    parts.push_back(DescribeVersion(*version, NameOfVersion(*version, which), has_told_withdrawal));
  }
  if (versions.size() > shown.size())
    parts.push_back(
        {fmt::format("Further versions, which are listed below: {}.", versions.size() - shown.size())});
  if (std::vector<std::string> cautions = CautionsOf(status, shown); !cautions.empty())
    parts.push_back({"This answer has limits:", std::move(cautions)});
  return parts;
}

// Returns the status and its other versions, in the order of their numbers.
std::vector<const Json*> AllVersionsOf(const Json& status) {
  std::vector<const Json*> all = {&status};
  for (const Json& version : status.at("versions")) all.push_back(&version);
  std::ranges::sort(all, {}, AttestationNumberIn);
  return all;
}

std::string DescribePastEvent(const Json& status, const Json& event) {
  return fmt::format("{}{}: {} (entry {})", event.at("is_later") == true ? "Later, " : "",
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
  page.Row("Time asked", AskedTime(status));
  page.Row("Time zone", status.at("time_zone"));
  for (const AnswerPart& part : PartsOfAnswer(status)) {
    page.Blank();
    page.Paragraph(part.sentence);
    for (const std::string& line : part.lines) page.Item(line);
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
    const std::string number = status.at("attestation").dump();
    if (IsAboutPaper(status)) {
      lines.push_back(fmt::format("{} {} attestation {}.", PaperName(status),
                                  status.contains("attributes") ? "is the record of" : "names", number));
    }
    lines.push_back(fmt::format("Asked about attestation {}: {} (time zone {})", number, AskedTime(status),
                                TextField(status, "time_zone")));
    for (const AnswerPart& part : PartsOfAnswer(status)) {
      lines.push_back(part.sentence);
      for (const std::string& line : part.lines) lines.push_back("  " + line);
    }
    for (const Json* const version : AllVersionsOf(status)) {
      if (!version->at("history").empty())
        lines.push_back(fmt::format("All changes of attestation {}:", version->at("attestation").dump()));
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
