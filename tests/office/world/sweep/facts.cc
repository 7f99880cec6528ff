#include "tests/office/world/sweep/facts.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <iterator>

#include "app/admin/staff.h"
#include "app/notices/incoming.h"
#include "app/operations/retention.h"
#include "app/publishing/publications.h"
#include "app/tasks/queue.h"
#include "base/encoding.h"
#include "base/error_reason.h"
#include "office/rules/suspension.h"
#include "office/vault/records/causes.h"
#include "office/vault/records/filings.h"

namespace symbolon::world {
namespace {

constexpr std::string_view kTask = "task: ";
constexpr uint64_t kMsPerMonth = uint64_t{30} * 24 * 3'600'000;

std::string StatusOnLedger(World& world, uint64_t attestation) {
  const auto status = world.federation->ledger().state().StatusOf(attestation);
  return status ? std::string(StatusName(*status)) : "absent";
}

// A record also remembers what its sources have said, and whose value a clerk has refused. The next table depends on that.
void AddRecords(World& world, Site& site, Facts& facts) {
  const auto vault = site.LeaseVault();
  const office::OfficeLog::As administrator(vault->log(), {office::SystemUser()});
  facts.insert(vault->is_on_server() ? "the vault is on a server" : "the vault is a file");
  for (const office::DueChange& version : Must(vault->records().Attested(office::kNoRecord, SIZE_MAX))) {
    const auto held = vault->records().Record(version.id);
    if (!held.ok()) continue;
    office::Causes causes = Must(office::SuspensionOf(*vault, version.id)).causes;
    // Repeating a restore, a move or a merge adds this cause to records that are suspended already.
    causes.erase(office::Cause{office::Cause::kRestore});
    const uint64_t kept_ms =
        Must(vault->records().KeepUntil(version.id)) - ledger::fixtures::kStartTime * 1000;
    facts.insert(fmt::format(
        "{} of office {}: {} ({}), standing {}, version {}, restricted {}, kept {} months, notes {} {}, {}",
        ToHex(Must(office::Filings(*vault).FiledNumber(version.id, held->number))), held->office.value(),
        StatusOnLedger(world, version.attestation.value()), office::CausesText(causes),
        static_cast<int>(held->standing), Must(vault->records().AllVersions(version.id)).size(),
        held->is_restricted, kept_ms / kMsPerMonth, held->behind.size(), held->changes.size(),
        app::Encode(app::AttributesOf(held->record)).dump()));
  }
}

// This also counts the papers that the vault has erased or lost.
void AddLedger(World& world, Facts& facts) {
  for (uint64_t number = 0; number < world.federation->ledger().state().attestation_count(); ++number) {
    if (const std::string status = StatusOnLedger(world, number); status != "revoked")
      facts.insert("a paper is " + status);
  }
}

void AddQueue(Site& site, Facts& facts) {
  std::set<std::string> tasks;
  for (app::ListQueue request;; ++request.page) {
    const auto page = Must(site.Ask(request));
    for (const app::TaskRow& row : page.rows) {
      if (row.kind != "approval" && row.kind != "print")
        tasks.insert(fmt::format("{} {} {} {}", row.kind, row.topic, row.record_type, row.number));
    }
    if (page.alerts.unsent) tasks.insert("unsent changes");
    if (page.alerts.restoring) tasks.insert("a restore");
    if (!page.alerts.held.empty()) tasks.insert("lost batches");
    for (const auto& one : page.alerts.undecided) tasks.insert(fmt::format("{} {}", one.change, one.number));
    if (!page.more) break;
  }
  for (const std::string& task : tasks) facts.insert(std::string(kTask) + task);
}

void AddNotices(Site& site, Facts& facts) {
  const auto all = Must(site.Ask(app::ListNotices{.all = true}));
  for (const app::IncomingNotice& one : all.notices)
    facts.insert(fmt::format("notice about {}: {}, waits {}", one.person, one.state, one.waits));
  for (const app::OutgoingNotice& one : all.dispatches)
    facts.insert(fmt::format("notice for {} about {}: {} {}", one.partner, one.person, one.state, one.kind));
}

}  // namespace

Facts FactsAt(World& world, Site& site) {
  const auto publications = site.Ask(app::ListPublications());
  if (!publications.ok()) return {"the vault does not open: " + ReasonOf(publications.status())};
  Facts facts;
  for (const auto& one : publications->publications) {
    if (one.state.starts_with("undo"))
      facts.insert(fmt::format("publication {} is {}", one.publication, one.state));
  }
  AddQueue(site, facts);
  AddNotices(site, facts);
  AddRecords(world, site, facts);
  AddLedger(world, facts);
  facts.insert(app::Encode(Must(site.Ask(app::ListOffices()))).dump());
  facts.insert(app::Encode(Must(site.Ask(app::ShowRetention())).periods).dump());
  return facts;
}

bool HasFurtherTask(const Facts& facts, const Facts& other) {
  return std::ranges::any_of(
      facts, [&](const std::string& fact) { return fact.starts_with(kTask) && !other.contains(fact); });
}

std::string DifferenceOf(const Facts& found, const Facts& expected) {
  std::vector<std::string> missing, further;
  std::ranges::set_difference(expected, found, std::back_inserter(missing));
  std::ranges::set_difference(found, expected, std::back_inserter(further));
  return fmt::format("\n  missing: {:.200}\n  further: {:.200}", fmt::join(missing, "\n           "),
                     fmt::join(further, "\n           "));
}

}  // namespace symbolon::world
