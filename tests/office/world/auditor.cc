#include "tests/office/world/auditor.h"

#include "client/files.h"
#include "office/rules/decide.h"
#include "office/vault/approvals/approvals.h"
#include "office/vault/log/office_log.h"

namespace symbolon::world {
namespace {

using LogLines = std::vector<office::LogLine>;

LogLines NewestLines(office::Vault& vault, uint64_t most) {
  const uint64_t last = Must(vault.log().Head()).lines;
  return Must(vault.log().Read(last - std::min(last, most) + 1, last));
}

// Clerks act only where DemandApprovals has set its rules.
void DemandLine(const LogLines& lines, office::RecordId id, const std::set<std::string>& acts,
                bool is_approved) {
  const auto line = std::find_if(lines.rbegin(), lines.rend(), [&](const office::LogLine& one) {
    return acts.contains(one.act) && (office::IdRanges::Parse(one.records).value().Has(id) ||
                                      office::IdRanges::Parse(one.successors).value().Has(id));
  });
  Demand(line != lines.rend(), fmt::format("the ledger has a change before the log; id {}", id));
  const bool has_rule =
      !is_approved && (line->act == "revoke" || line->act == "reinstate" || line->act == "correct");
  Demand(
      line->actor_kind != "clerk" || !has_rule || (!line->approver.empty() && line->approver != line->actor),
      fmt::format("a change lacks its approval; {} of id {}", line->act, id));
}

void DemandLinesOf(office::Vault& vault, const ledger::EntryHeader& entry, const Site& site) {
  const bool is_approved = site.runs_approved_table;
  constexpr uint64_t kMoreThanOneCallWrites = 60;
  const LogLines lines = NewestLines(vault, kMoreThanOneCallWrites);
  if (entry.kind == ledger::Kind::kBatch)
    return DemandLine(lines, Must(vault.outbox().Pending()).at(0), {"publish", "correct", "reissue"},
                      is_approved);
  const auto sent = Must(ledger::DecodeSignedStatusTransaction(entry.payload));
  for (const ledger::StatusChange& change : sent.transaction.changes) {
    const auto id = Must(vault.records().ByAttestation(app::AttestationNumber(change.attestation_number)));
    if (!id) continue;  // The vault has lost it, or a thief has made it.
    if (Must(vault.records().NewestVersionOf(*id)) != *id) {
      DemandLine(lines, *id, {"correct", "reissue"}, is_approved);
    } else {
      DemandLine(lines, *id, {std::string(ActName(office::ActOf(change.status))), "erase", "submit"},
                 is_approved || (change.status == ledger::Status::kValid &&
                                 site.provisional.contains(change.attestation_number)));
    }
  }
}

// Returns the ids of the entries of which this vault has a record.
std::set<int> AuditStored(World& world, Site& site) {
  const auto vault = site.LeaseVault();
  const office::OfficeLog::As administrator(vault->log(), {office::SystemUser()});
  std::set<int> stored;
  for (const office::DueChange& version : Must(vault->records().Attested(office::kNoRecord, SIZE_MAX))) {
    const auto held = vault->records().Record(version.id);
    if (!held.ok()) continue;
    const app::Attributes attributes = app::AttributesOf(held->record);
    const Entry& entry = world.entries.at(MarkIn({attributes.begin(), attributes.end()}).entry);
    stored.insert(entry.id);
    Demand(world.judge.Possibly(entry, &Fate::IsLive) || held->standing != office::Standing::kValid ||
               !vault->records().CheckMayShow(version.id).ok(),
           "a revoked or erased record is shown as valid; " + entry.Title());
  }
  return stored;
}

}  // namespace

std::string ObjectionToLog(Site& site, const ledger::EntryHeader& entry) try {
  if (entry.kind == ledger::Kind::kTags) return "";
  const auto vault = site.LeaseVault();
  const office::OfficeLog::As administrator(vault->log(), {office::SystemUser()});
  DemandLinesOf(*vault, entry, site);
  return "";
} catch (const std::exception& broken) {
  return broken.what();
}

void AuditRequests(Site& site) {
  if (!site.settings.needs_approvals) return;
  const auto vault = site.LeaseVault();
  const office::OfficeLog::As administrator(vault->log(), {office::SystemUser()});
  const auto waiting = Must(office::Approvals(*vault, NowMs()).Requests());
  std::set<std::string> open;
  for (const office::LogLine& line : NewestLines(*vault, UINT64_MAX)) {
    if (line.act == "request") open.insert(fmt::format("request {}", line.number));
    open.erase(line.detail.substr(0, line.detail.find(':')));
  }
  for (const auto& request : waiting) open.erase(fmt::format("request {}", request.number));
  Demand(open.empty(), "the end of a request is not in the log");
}

void AuditRecords(World& world) {
  std::set<int> stored;
  for (Site& site : world.sites) stored.merge(AuditStored(world, site));
  for (const int id : world.stored) {
    Demand(stored.contains(id) || world.erased.contains(id),
           "a record is destroyed before its time; " + world.entries[id].Title());
  }
  world.stored = std::move(stored);
}

}  // namespace symbolon::world
