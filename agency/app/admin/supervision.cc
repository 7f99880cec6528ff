#include "app/admin/supervision.h"

#include <absl/strings/ascii.h>

#include <algorithm>
#include <map>

#include "app/core/context.h"
#include "app/tasks/tasks.h"
#include "client/files.h"
#include "office/executor/executor.h"
#include "office/national/supervision.h"
#include "office/vault/notices/notice_store.h"
#include "office/vault/offices/offices.h"
#include "office/vault/staff/staff.h"
#include "office/waiting/workload.h"

namespace symbolon::app {
namespace {

constexpr uint64_t kOverviewDays = 30, kOverviewDayMs = 86'400'000;

// The top office comes first.
absl::StatusOr<std::vector<office::OfficeEntry>> OfficesWithin(office::Vault& vault, office::OfficeId top) {
  ASSIGN_OR_RETURN(std::vector<office::OfficeEntry> all, office::Offices(vault).List());
  std::map<office::OfficeId, office::OfficeId> parents;
  for (const office::OfficeEntry& one : all) parents[one.id] = one.parent;
  std::erase_if(all, [&](const office::OfficeEntry& one) {
    office::OfficeId above = one.parent;
    for (size_t level = 0; above != top && level < office::kMostOfficeLevels; ++level) above = parents[above];
    return above != top;
  });
  ASSIGN_OR_RETURN(const office::OfficeEntry own, office::Offices(vault).Get(top));
  all.insert(all.begin(), own);
  return all;
}

absl::StatusOr<std::map<office::OfficeId, office::Workload>> TotalsOfOffices(
    office::Vault& vault, const std::vector<office::OfficeEntry>& offices, uint64_t first_day, bool adds_up) {
  std::vector<office::OfficeId> ids;
  std::map<office::OfficeId, office::OfficeId> parents;
  for (const office::OfficeEntry& one : offices) parents[ids.emplace_back(one.id)] = one.parent;
  ASSIGN_OR_RETURN(const auto own, office::CountWorkloads(vault, ids, first_day, kOverviewDays,
                                                          adds_up ? office::TaskCounting::kOnce
                                                                  : office::TaskCounting::kAsListed));
  std::map<office::OfficeId, office::Workload> totals = own;
  for (const auto& [id, workload] : own) {
    for (office::OfficeId above = id; above != ids[0];) {
      above = parents.at(above);
      if (adds_up) {
        totals[above].Add(workload);
      } else {
        totals[above].requests += workload.requests;  // The offices above may approve them, too.
      }
    }
    if (adds_up || id == office::kWholeAgency || !HasWholeVault(vault.log().actor())) continue;
    for (const auto count : {&office::Workload::to_print, &office::Workload::to_print_imported,
                             &office::Workload::unsent, &office::Workload::undecided})
      totals[office::kWholeAgency].*count += workload.*count;
  }
  return totals;
}

absl::StatusOr<uint64_t> CountLostAttestations(Context& context) {
  RETURN_IF_ERROR(context.OpenRegistrar());
  ASSIGN_OR_RETURN(const office::Lost lost, office::Executor(context.registrar()).FindLost());
  uint64_t count = 0;
  for (const office::LostBatch& batch : lost.batches) count += batch.count;
  return count;
}

}  // namespace

absl::StatusOr<ListOfficeNames::Reply> ListOfficeNames::Run(Context& context) const {
  RETURN_IF_ERROR(context.OpenVault());
  office::Vault& vault = context.vault();
  ASSIGN_OR_RETURN(const auto all, OfficesWithin(vault, own ? vault.log().office() : office::kWholeAgency));
  Reply reply;
  for (const office::OfficeEntry& one : all) {
    if (one.id != office::kWholeAgency) reply.offices.push_back({one.code, one.name});
  }
  return reply;
}

absl::StatusOr<ShowOverview::Reply> ShowOverview::Run(Context& context) const {
  constexpr size_t kOfficesInPage = 10;
  RETURN_IF_ERROR(context.OpenVault());
  office::Vault& vault = context.vault();
  ASSIGN_OR_RETURN(const auto offices, OfficesWithin(vault, vault.log().office()));
  ASSIGN_OR_RETURN(const auto members, office::Staff(vault).Members());
  std::map<office::OfficeId, std::vector<Clerk>> clerks;
  for (const office::StaffMember& one : members) {
    if (one.actor.kind == office::Actor::Kind::kClerk && !one.is_removed)
      clerks[one.actor.office].push_back({one.actor.name, one.actor.is_supervisor, !one.subject.empty()});
  }
  Reply reply;
  const uint64_t first_day = NowMs() / kOverviewDayMs + 1 - kOverviewDays;
  for (uint64_t day = first_day; day < first_day + kOverviewDays; ++day)
    reply.days.push_back(TimeText(day * kOverviewDayMs).substr(0, 10));
  const auto fits = [sought = absl::AsciiStrToLower(search)](const std::string& text) {
    return absl::AsciiStrToLower(text).find(sought) != std::string::npos;
  };
  RETURN_IF_ERROR(CatchUpNotices(context).status());
  ASSIGN_OR_RETURN(auto totals, TotalsOfOffices(vault, offices, first_day, by_backlog));
  std::map<office::OfficeId, std::string> codes;
  for (const office::OfficeEntry& one : offices) codes[one.id] = one.code;
  for (const office::OfficeEntry& one : offices) {
    if (!fits(one.code) && !fits(one.name) && std::ranges::none_of(clerks[one.id], fits, &Clerk::name))
      continue;
    if (reply.total++ < skip || (!by_backlog && reply.offices.size() == kOfficesInPage)) continue;
    reply.offices.push_back({{one.code, one.name},
                             {totals[one.id]},
                             totals[one.id].registrations,
                             std::move(clerks[one.id]),
                             codes[one.parent]});
  }
  if (by_backlog)
    std::ranges::stable_sort(reply.offices, std::greater(),
                             [](const Office& one) { return one.backlog.Sum(); });
  reply.lost_attestations = HasLostAttestations(context).value_or(false);
  // That protection statuses were lost is itself a fact about restricted records.
  if (vault.log().office() != office::kWholeAgency) return reply;
  ASSIGN_OR_RETURN(reply.notices_stopped, office::NoticeStore(vault).HasLostRefugeeData());
  if (!reply.lost_attestations) return reply;
  if (const absl::StatusOr<uint64_t> count = CountLostAttestations(context); count.ok())
    reply.lost_count = *count;
  return reply;
}

absl::StatusOr<ManageClerk::Reply> ManageClerk::Run(Context& context) const {
  using office::Act;
  const std::map<std::string, Act> acts = {{"add", Act::kAddClerk},
                                           {"move", Act::kMoveClerk},
                                           {"reset", Act::kSetPassphrase},
                                           {"remove", Act::kRemoveClerk}};
  const auto act = acts.find(change);
  if (act == acts.end()) return absl::InvalidArgumentError("the change is add, move, reset or remove");
  if (!to.empty() && change != "add" && change != "move")
    return absl::InvalidArgumentError("--to goes with add and move");
  RETURN_IF_ERROR(context.OpenVault({.any_network = true}));
  Reply reply{name};
  if (act->second == Act::kRemoveClerk) {
    RETURN_IF_ERROR(office::RemoveSupervised(context.vault(), name));
    return reply;
  }
  ASSIGN_OR_RETURN(const auto asked, office::AskForStaffChange(context.vault(), act->second, name, to));
  reply.request = asked.request;
  if (!asked.first_part.empty()) reply.first_part = asked.first_part;
  return reply;
}

}  // namespace symbolon::app
