// The report of an audit for people who were not there: a court, a parliament, another state.

#include <fmt/format.h>

#include <algorithm>
#include <map>

#include "base/sha256.h"
#include "base/text_encoding.h"
#include "client/audit/audit_report.h"
#include "client/audit/report_page.h"
#include "client/files.h"
#include "client/visible.h"

namespace symbolon {
namespace {

std::string Count(uint64_t count, const std::string& one, const std::string& more) {
  return fmt::format("{} {}", count, count == 1 ? one : more);
}

void TellResult(const Audited& audit, ReportPage& page) {
  page.Paragraph(
      "Registry offices record in a common book (the ledger) that they have issued a document (an "
      "attestation). Each office's computer (node) keeps a copy. One entry can hold thousands of "
      "attestations. A fingerprint (SHA-256) of data changes completely if one letter changes.");
  page.Blank();
  if (audit.fork) {
    page.Paragraph("Result: THE NODES HAVE SIGNED TWO DIFFERENT LEDGERS.");
    return;
  }
  if (audit.Agrees() && audit.later) {
    page.Paragraph("Result: ONLY A PART WAS AUDITED.");
    page.Paragraph(fmt::format("The ledger is sound {}.", DescribeMissing(audit)));
    return;
  }
  if (audit.Agrees()) {
    page.Paragraph("Result: THE LEDGER IS SOUND.");
    page.Paragraph(audit.IsIncremental() ? "The new entries are unchanged and allowed, and continue "
                                           "those of the last audit, which were not read again."
                                         : "Nothing was changed, and every entry was allowed.");
    if (!audit.dated_ahead.empty() || !audit.dated_behind.empty())
      page.Paragraph("But some entries have wrong dates. Section 4 names them.");
    return;
  }
  page.Paragraph("Result: SOMETHING IS WRONG.");
  page.Paragraph("Section 4 says what, and where.");
}

void TellWho(const Audited& audit, ReportPage& page) {
  page.Section("Who was audited");
  page.Row("Network", audit.trust->genesis().origin);
  page.Row("Network id", ToHex(audit.trust->network()));
  if (!audit.report.registry) return;
  page.Blank();
  page.Paragraph(
      "Its members after the last entry that was checked, and the attestations that each has issued:");
  page.Blank();
  for (const ledger::Agency& agency : audit.report.registry->agencies) {
    const bool member = agency.standing == ledger::Standing::kMember;
    page.Item(fmt::format("{}, {}{}: {}", agency.id, agency.display_name,
                          member ? "" : fmt::format(" ({})", ledger::StandingName(agency.standing)),
                          DescribeIssued(audit.report, agency.id)));
  }
  page.Blank();
  page.Paragraph(fmt::format("The network withstands {}.",
                             Count(audit.report.registry->liars, "node that lies", "nodes that lie")));
}

// What the nodes have signed, and how much of it was checked.
std::string TellSigned(const Audited& audit) {
  const uint64_t size = ledger::DecodeSignedHead(audit.head, audit.trust->network())->head.size;
  const std::string all =
      fmt::format("The nodes signed the ledger with {}.", Count(size, "entry", "entries"));
  const auto& finding = audit.report.finding;
  const bool of_head = finding && (finding->check == ledger::AuditCheck::kHead ||
                                   finding->check == ledger::AuditCheck::kTooShort);
  if (finding && !of_head)
    return fmt::format("{} This audit stopped at entry {}.", all, finding->entry_index);
  if (audit.report.entries == size) return all;
  return fmt::format("{} This audit stopped after entry {}.", all, audit.report.entries);
}

void TellWhat(const Audited& audit, ReportPage& page) {
  const ledger::AuditReport& r = audit.report;
  page.Section("Which ledger, from when to when");
  page.Row("Read from", audit.of_export ? "an export, that is, files" : "a running node");
  page.Row("Entries", r.entries == 0 ? "none" : fmt::format("1 to {}", r.entries));
  if (audit.full_replay_ms != 0) page.Row("Replayed now", DescribeReplayed(audit));
  page.Row("First entry", r.entries == 0 ? "" : TimeText(r.first_time_ms));
  page.Row("Last entry", r.entries == 0 ? "" : TimeText(r.last_time_ms));
  page.Row("Attestations", fmt::format("{}", r.attestations));
  const Json signers = AuditJson(audit)["signed_by"];
  if (signers.empty()) return;
  page.Blank();
  page.Paragraph(TellSigned(audit) + " These have signed, and they are a majority:");
  page.Blank();
  for (const Json& signer : signers) {
    page.Item(fmt::format("{} of {}, {}", signer["node"].get<std::string>(),
                          signer["agency"].get<std::string>(), signer["time"].get<std::string>()));
  }
}

void TellHow(const Audited& audit, ReportPage& page) {
  page.Section("What an audit checks");
  page.Paragraph(audit.IsIncremental()
                     ? "This audit went on from what earlier audits had verified, and read every later entry."
                     : "An audit reads every entry, from the first one on. It takes no samples.");
  page.Blank();
  page.Item(
      "The fingerprint of all entries must be the one that the offices signed. Otherwise something was "
      "changed, removed or added.");
  page.Item("Each attestation must be one that its office signed.");
  page.Item(
      "Every signature of an office and of a steward must be right (Ed25519), with the key that was "
      "registered "
      "at that time.");
  page.Item(
      "Every entry must keep the rules of the network: who may issue what, who may revoke what, who may "
      "become a member.");
  page.Item("The status of all attestations, and the members, must be those that the nodes have signed.");
  if (audit.of_export && !audit.IsIncremental())
    page.Item("Every other file of the export must be what follows from the entries.");
  if (audit.earlier) {
    page.Item(fmt::format("The ledger must begin with the {} entries that the nodes had signed earlier.",
                          audit.earlier->size));
  }
  page.Blank();
  page.Paragraph("An audit stops at the first entry that is wrong. What comes after it was not judged.");
}

std::string TellFinding(const Audited& audit, const ledger::AuditFinding& finding) {
  if (audit.altered && !finding.agency.empty()) {
    return fmt::format("This copy was altered in entry {} ({}, {}, of {}). It is not what the office signed.",
                       finding.entry_index, finding.agency,
                       Count(audit.altered->attestation_count, "attestation", "attestations"),
                       TimeText(audit.altered->time_ms));
  }
  if (finding.check == ledger::AuditCheck::kLeaf || finding.check == ledger::AuditCheck::kBody) {
    return fmt::format("Entry {} was altered in this copy.", finding.entry_index);
  }
  return Describe(finding);
}

void TellFindings(const Audited& audit, ReportPage& page) {
  const ledger::AuditReport& r = audit.report;
  page.Section("What was found");
  if (r.finding) page.Item("WRONG: " + TellFinding(audit, *r.finding));
  for (const WrongFile& file : audit.wrong_files) page.Item(fmt::format("WRONG: {}.", Describe(file)));
  if (!audit.Agrees()) {
    page.Item(fmt::format(
        "This does not prove that {} has done anything wrong. Whoever had this copy may have altered it.",
        r.finding && !r.finding->agency.empty() ? r.finding->agency : "an office"));
  }
  if (audit.Agrees())
    page.Item(fmt::format("No {}entry was changed, removed or added.", audit.IsIncremental() ? "new " : ""));
  if (audit.Agrees() && audit.earlier) page.Item("The ledger agrees with the head that was signed earlier.");
  for (const Witnessed& witnessed : audit.witnessed) page.Item(Describe(witnessed));
  for (const Json& run : DatedAheadJson(audit.dated_ahead))
    page.Item("WRONG DATES: " + DescribeDatedAhead(run));
  for (const Json& run : DatedBehindJson(audit.dated_behind))
    page.Item("WRONG DATES: " + DescribeDatedBehind(run));
  page.Item(Count(r.accepted, "entry was accepted.", "entries were accepted."));
  for (const auto& [verdict, count] : r.rejected) {
    page.Item(fmt::format(
        "{}: {} ({})",
        Count(count, "entry was rejected, and has no effect", "entries were rejected, and have no effect"),
        ledger::VerdictSentence(verdict), ledger::VerdictName(verdict)));
  }
  for (const std::string& name : audit.unknown_files)
    page.Item(fmt::format("Not read, because it belongs to no export: {}", name));
}

void TellFork(const Fork& fork, ReportPage& page) {
  page.Section("What was found");
  page.Paragraph(Describe(fork));
  page.Blank();
  page.Paragraph(
      "Altering a copy cannot cause this, because it takes the nodes' keys. No entry was replayed. "
      "Anybody can check the evidence:");
  page.Raw("\n    symbolon evidence verify FILE --trust trust.json\n");
}

void TellActivity(const Json& months, ReportPage& page) {
  constexpr size_t kMostMonths = 24, kLongestBar = 40;
  std::map<std::string, std::vector<const Json*>> by_agency;
  for (const Json& row : months) by_agency[row.at("agency")].push_back(&row);
  if (by_agency.empty()) return;
  page.Section("What each agency has done");
  page.Paragraph(
      fmt::format("These are each agency's last {} months with any activity. Its bars have their own scale.",
                  kMostMonths));
  for (auto& [agency, rows] : by_agency) {
    rows.erase(rows.begin(), rows.end() - static_cast<ptrdiff_t>(std::min(rows.size(), kMostMonths)));
    uint64_t most = 1;
    for (const Json* const row : rows) most = std::max(most, row->at("attested").get<uint64_t>());
    page.Raw(fmt::format("\n{:<16}{:>10}{:>10}\n", Visible(agency), "revoked", "attested"));
    for (const Json* const row : rows) {
      const uint64_t attested = row->at("attested"), revoked = row->at("revoked");
      page.Raw(fmt::format("{:<16}{:>10}{:>10}  {}\n", row->at("month").get<std::string>(), revoked, attested,
                           std::string((attested * kLongestBar + most - 1) / most, '#')));
    }
  }
}

void TellLimits(const Audited& audit, ReportPage& page) {
  page.Section("What this does not prove");
  page.Item(
      "That a record is true. The ledger proves which agency has attested something and when, not that the "
      "agency was right.");
  page.Item(
      "Who a person is. The ledger has no names, dates of birth or personal numbers. Its hashes are personal "
      "data "
      "while somebody can link them to a person. Whether a certain document belongs to an attestation must "
      "be "
      "checked with that document.");
  page.Item(
      "That a key was used by the agency's own staff. Whoever has an agency's key can sign in its name.");
  if (audit.IsIncremental())
    page.Item(
        "That this copy still holds the earlier entries undamaged. Only a full replay reads all of it.");
  for (const std::string& node : audit.not_compared)
    page.Item(fmt::format("That {} has the same ledger. It gave no head, or no proof.", node));
  page.Item("The exact time. Times are those of the nodes' clocks.");
  page.Item("Anything that happened after the last entry.");
  page.Item(
      "That nobody was shown another ledger. Nodes that lie could sign two, if they are more than the "
      "network withstands. Then two "
      "auditors would have different ledger roots for the same number of entries: compare them.");
  if (audit.own_genesis) {
    page.Item(
        "That this is the network that it claims to be. The genesis came with the export: compare the "
        "network id "
        "above with one from a source that you trust.");
  }
}

void TellHowToRepeat(const Audited& audit, ReportPage& page) {
  const ledger::AuditReport& r = audit.report;
  page.Section("How to repeat this audit");
  page.Paragraph(
      "Any copy of the ledger will do, of any node, also a later one. Keep the report in JSON that came with "
      "this text. This command checks a copy, and that it begins with the same entries:");
  page.Raw("\n    symbolon audit --bundle COPY --trust trust.json --since report.json\n\n");
  page.Paragraph(
      "Another program may be used or written: the documentation of Symbolon has all formats and rules "
      "(formats.md, section 12; verdicts.md). It must come to the same digests:");
  page.Blank();
  page.Row("Entries", fmt::format("{}", r.entries));
  page.Row("Ledger root", ToHex(r.root));
  page.Row("Status root", ToHex(r.status_root));
  page.Row("Network id", ToHex(audit.trust->network()));
  page.Row("Signed head", ToHex(Sha256(audit.head)));
  if (r.finding) page.Row("Found", Describe(*r.finding));
  page.Blank();
  page.Paragraph(
      "The network id is the SHA-256 of the genesis. The signed head is shown by its SHA-256; the "
      "report in JSON has it in full.");
}

}  // namespace

std::string AuditText(const Audited& audit, const Json& months) {
  ReportPage page;
  page.Raw("AUDIT OF A SYMBOLON LEDGER\n\n");
  TellResult(audit, page);
  TellWho(audit, page);
  if (audit.fork) {
    TellFork(*audit.fork, page);
  } else {
    TellWhat(audit, page);
    TellHow(audit, page);
    TellFindings(audit, page);
    TellActivity(months, page);
    TellLimits(audit, page);
    TellHowToRepeat(audit, page);
  }
  return page.Finish();
}

}  // namespace symbolon
