// The report on a past status, for a court.

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <map>
#include <vector>

#include "base/sha256.h"
#include "base/text_encoding.h"
#include "client/audit/audit_report.h"
#include "client/audit/report_page.h"
#include "client/past/past_status.h"
#include "client/trust/training.h"
#include "client/verdict/validity.h"

namespace symbolon {
namespace {

// Only a paper shows its first and last day. Without one, an eVisa that had ended must not be called valid.
std::string PastStatusWords(const std::string& code, bool is_paper) {
  if (code == "valid" && !is_paper) return "not revoked or suspended";
  static const std::map<std::string, std::string> words = {
      {"not_attested", "not attested"},
      {"issuer_suspended", "attested by an issuer whom the members had suspended"},
      {"expired", "attested, but expired"}};
  const auto found = words.find(code);
  return found == words.end() ? code : found->second;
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
  const std::string from = status.at("from"), until = status.at("until"), asked = status.at("asked");
  if (from == until) return fmt::format("At {}{}", asked, asked == from ? "" : " (" + from + ")");
  return fmt::format("During {} (from {} to {})", asked, from, until);
}

std::string PaperName(const Json& status) {
  return status.value("paper", "The paper");
}

std::string DescribeDoubtfulDate(const Json& doubt) {
  return fmt::format("Entry {} is dated {}, but may have been made at any time since {}. {}",
                     doubt.at("entry").dump(), TextField(doubt, "time"), TextField(doubt, "from"),
                     doubt.at("cause") == "dated_ahead"
                         ? "A clock was wrong: the nodes had signed it, or an entry before it, well before "
                           "that entry's date."
                         : "It shares that date with another entry to the millisecond, after a gap. A "
                           "leader's clock that was fast "
                           "and was set back causes this.");
}

std::string DescribePastStatus(const Json& status) {
  const std::string then = status.at("status_then");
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
        PaperName(status), number, TextField(status, "known_until"));
  }
  if (status.contains("doubtful_date")) {
    return fmt::format(
        "{}, the status of attestation {} is not known, because the ledger's dates cannot be trusted. {} Ask "
        "the "
        "issuer when it acted.",
        AskedTime(status), number, DescribeDoubtfulDate(status.at("doubtful_date")));
  }
  if (then == "unknown") {
    return fmt::format(
        "{}, the status of attestation {} is not known. The audited ledger reaches only to {}.",
        AskedTime(status), number, TextField(status, "known_until"));
  }
  const bool is_complete = status.at("complete"), is_paper = status.contains("attributes");
  std::string spans;
  for (const Json& span : status.at("spans")) {
    spans += spans.empty() ? PastStatusWords(span.at("status"), is_paper)
                           : fmt::format(", and from {} {}", TextField(span, "from"),
                                         PastStatusWords(span.at("status"), is_paper));
  }
  std::string text = fmt::format("{}, attestation {} was {}{}.", AskedTime(status), number,
                                 then == "changed" ? "at first " : "", spans);
  if (status.at("history").empty()) text += " The ledger has no attestation with this number at all.";
  if (!is_paper && !status.at("history").empty())
    text +=
        " A number alone does not tell whether the document had begun or expired, or had an earlier version.";
  if (!is_complete) {
    text += fmt::format(
        " This is provisional, because the audited ledger reaches only to {}. Ask again two minutes or more "
        "after the time in question.",
        TextField(status, "known_until"));
  }
  if (status.contains("validity"))
    text += fmt::format(" Note about the paper: {}.", ValidityWords(TextField(status, "validity")));
  return text;
}

std::string DescribePastEvent(const Json& event) {
  return fmt::format("{}{}: {} (entry {})", event.at("is_later") == true ? "LATER, " : "",
                     TextField(event, "time"), PastEventWords(event.at("what")), event.at("entry").dump());
}

void TellPastHistory(const Json& history, ReportPage& page) {
  for (const Json& event : history) {
    std::vector<std::string> signers;
    for (const Json& signer : event.at("signers")) {
      const uint64_t end = signer.value("valid_before", uint64_t{0});
      signers.push_back(fmt::format("key {} of {}{}", TextField(signer, "key"), TextField(signer, "agency"),
                                    end == 0 ? "" : fmt::format(" (not valid from entry {} on)", end)));
    }
    page.Item(fmt::format("{}. The entry names {}. Its hash is {}", DescribePastEvent(event),
                          fmt::join(signers, " and "), TextField(event, "hash")));
  }
}

void TellPastStatus(const Json& status, ReportPage& page) {
  const bool is_paper = status.contains("paper_sha256");
  page.Section(is_paper ? "A paper" : "Attestation " + status.at("attestation").dump());
  page.Paragraph(DescribePastStatus(status));
  if (is_paper) {
    page.Blank();
    page.Row("Paper", PaperName(status));
    page.Row("Its code's hash", status.at("paper_sha256"));
  }
  if (status.contains("issuer")) {
    page.Blank();
    page.Row("Issuer", fmt::format("{}, {}", TextField(status, "issuer"), TextField(status, "issuer_name")));
    page.Row("Record type", status.at("record_type"));
  }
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
  if (status.at("history").empty()) return;
  page.Blank();
  page.Paragraph("These are all its changes up to the signed head:");
  TellPastHistory(status.at("history"), page);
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
        "\n    symbolon audit --bundle COPY --trust trust.json --since REPORT.json \\\n      {} --at '{}'\n",
        status.contains("paper_sha256") ? "--paper PAPER"
                                        : fmt::format("--number {}", status.at("attestation").dump()),
        TextField(status, "asked")));
  }
}

}  // namespace

std::vector<std::string> PastStatusLines(const Audited& audit, const Json& statuses) {
  std::vector<std::string> lines;
  for (const Json& status : statuses) {
    if (status.contains("attributes"))
      lines.push_back(fmt::format("{} is the record of attestation {}.", PaperName(status),
                                  status.at("attestation").dump()));
    lines.push_back(DescribePastStatus(status));
    for (const Json& event : status.at("history")) lines.push_back("  " + DescribePastEvent(event));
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
      "and each later change of its status. All times are the ledger's, in UTC.");
  for (const Json& status : statuses) TellPastStatus(status, page);
  TellPastLimits(audit, page);
  TellPastHead(audit, statuses, page);
  return page.Finish();
}

}  // namespace symbolon
