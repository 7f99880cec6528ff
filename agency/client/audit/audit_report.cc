#include "client/audit/audit_report.h"

#include <fmt/format.h>

#include "base/sha256.h"
#include "base/text_encoding.h"
#include "client/files.h"

namespace symbolon {
namespace {

std::string Entries(uint64_t first, uint64_t last) {
  if (last == 0) return "the genesis";
  return first == last ? fmt::format("entry {}", first) : fmt::format("entries {} to {}", first, last);
}

Json SideJson(const ledger::Head& head, const std::string& source,
              const std::vector<ledger::EvidenceFacts::Signer>& signers) {
  Json side = {{"source", source}, {"entries", head.size}, {"root", ToHex(head.ledger_root)}};
  for (const auto& signer : signers) side["signed_by"].push_back(signer.node);
  return side;
}

std::vector<ledger::Signer> SignersOf(const Audited& audit) {
  if (!audit.trust) return {};
  const auto head = ledger::DecodeSignedHead(audit.head, audit.trust->network());
  if (!head.ok()) return {};
  const auto facts = audit.trust->VerifyHead(*head);
  return facts.ok() ? facts->signers : std::vector<ledger::Signer>();
}

}  // namespace

std::string Describe(const WrongFile& file) {
  return fmt::format("The file {} ({}) {}", file.name, Entries(file.first_entry, file.last_entry), file.what);
}

std::string Describe(const ledger::AuditFinding& finding) {
  return fmt::format("entry {}{}{}: {} ({})", finding.entry_index,
                     finding.agency.empty() ? "" : " of " + finding.agency,
                     finding.part.empty() ? "" : ", in the file " + finding.part, finding.detail,
                     ledger::AuditCheckName(finding.check));
}

std::string Describe(const Witnessed& witnessed) {
  return fmt::format("The witness {} cosigned {} at {}, which is {} before this audit.", witnessed.witness,
                     Entries(1, witnessed.size), TimeText(witnessed.time_ms), AgeText(witnessed.age_ms));
}

std::string DescribeIssued(const ledger::AuditReport& report, const std::string& agency) {
  const auto of = [&](const std::map<std::string, uint64_t>& counts) {
    const auto found = counts.find(agency);
    return found == counts.end() ? 0 : found->second;
  };
  return fmt::format("{} attestations, of them {} revoked or replaced and {} suspended", of(report.by_issuer),
                     of(report.revoked_by_issuer), of(report.suspended_by_issuer));
}

std::string DescribeMissing(const Audited& audit) {
  const LaterEntries& later = *audit.later;
  return fmt::format(
      "up to entry {} of {}, which is of {}. {} later entries were not audited: {} has a signed head of that "
      "size, as of {}",
      audit.report.entries, later.size, TimeText(audit.report.last_time_ms),
      later.size - audit.report.entries, later.proved_by, TimeText(later.time_ms));
}

std::string DescribeReplayed(const Audited& audit) {
  const uint64_t first = audit.verified_before + 1, last = audit.report.entries;
  return fmt::format("{}; the last full replay was on {}", first > last ? "no entry" : Entries(first, last),
                     TimeText(audit.full_replay_ms));
}

Json AuditJson(const Audited& audit) {
  const ledger::AuditReport& r = audit.report;
  Json rejected = Json::object(), signers = Json::array(), wrong = Json::array();
  for (const auto& [verdict, count] : r.rejected) rejected[std::string(ledger::VerdictName(verdict))] = count;
  for (const ledger::Signer& signer : SignersOf(audit)) {
    signers.push_back({{"node", signer.node}, {"agency", signer.agency}, {"time", TimeText(signer.time_ms)}});
  }
  for (const WrongFile& file : audit.wrong_files) {
    wrong.push_back({{"file", file.name},
                     {"first_entry", file.first_entry},
                     {"last_entry", file.last_entry},
                     {"detail", file.what}});
  }
  Json json = {{"ok", audit.Agrees()},
               {"agrees", audit.Agrees()},
               {"network", audit.trust ? ToHex(audit.trust->network()) : ""},
               {"entries", r.entries},
               {"first_time", TimeText(r.first_time_ms)},
               {"last_time", TimeText(r.last_time_ms)},
               {"attestations", r.attestations},
               {"accepted_entries", r.accepted},
               {"rejected_entries", rejected},
               {"attestations_by_issuer", r.by_issuer},
               {"revoked_by_issuer", r.revoked_by_issuer},
               {"suspended_by_issuer", r.suspended_by_issuer},
               {"registry_version", r.registry_version},
               {"root", ToHex(r.root)},
               {"status_root", ToHex(r.status_root)},
               {"head", ToBase64(audit.head)},
               {"head_time", TimeText(audit.head_time_ms)},
               {"signed_by", signers},
               {"wrong_files", wrong},
               {"unknown_files", audit.unknown_files}};
  json["replayed"] = {{"first_entry", audit.verified_before + 1},
                      {"entries", r.entries - audit.verified_before}};
  if (audit.resumed) json["resumed"] = true;
  if (audit.full_replay_ms != 0) json["last_full_replay"] = TimeText(audit.full_replay_ms);
  if (!audit.repeated_because.empty()) json["repeated_because"] = audit.repeated_because;
  json["missing"] = nullptr;
  if (audit.later && audit.Agrees()) {
    json["missing"] = {{"entries", audit.later->size - r.entries},
                       {"as_of", TimeText(audit.later->time_ms)},
                       {"proved_by", audit.later->proved_by}};
  }
  if (!audit.not_compared.empty()) json["not_compared"] = audit.not_compared;
  if (!audit.dated_ahead.empty()) json["dated_ahead"] = DatedAheadJson(audit.dated_ahead);
  if (!audit.dated_behind.empty()) json["dated_behind"] = DatedBehindJson(audit.dated_behind);
  for (const Witnessed& witnessed : audit.witnessed) {
    json["witnesses"].push_back({{"name", witnessed.witness},
                                 {"entries", witnessed.size},
                                 {"time", TimeText(witnessed.time_ms)},
                                 {"age_seconds", witnessed.age_ms / 1000}});
  }
  if (audit.fork) {
    const Fork& fork = *audit.fork;
    json["fork"] = {{"heads",
                     {SideJson(fork.evidence.first.head, fork.first_source, fork.facts.first),
                      SideJson(fork.evidence.second.head, fork.second_source, fork.facts.second)}},
                    {"signed_both", fork.facts.liars},
                    {"evidence_file", fork.file},
                    {"evidence", ToBase64(EncodeEvidence(audit.trust->network(), fork.evidence))}};
  }
  if (r.finding) {
    json["finding"] = {{"entry_index", r.finding->entry_index},
                       {"agency", r.finding->agency},
                       {"check", ledger::AuditCheckName(r.finding->check)},
                       {"part", r.finding->part},
                       {"detail", r.finding->detail}};
  }
  return json;
}

}  // namespace symbolon
