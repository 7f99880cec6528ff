// A server carries out the calls that arrive together in one round. Threads would make a history depend on more than its seed, so
// this step hands the round to the executor itself.

#include "base/error_reason.h"
#include "base/status_macros.h"
#include "client/nodes/connect.h"
#include "office/changes/change_records.h"
#include "office/registering/given_records.h"
#include "office/vault/offices/offices.h"
#include "tests/office/world/rows.h"
#include "tests/office/world/steps.h"

namespace symbolon::world {
namespace {

struct RoundCall {
  Entry* entry;
  office::Act act;
  std::unique_ptr<office::Mutation> mutation;
};

office::Author AuthorFor(office::Vault& vault, const Entry& entry) {
  return {Must(office::Offices(vault).ActFor(office::SystemUser(), entry.office))};
}

// The result of these acts does not depend on their order, which a round does not promise.
RoundCall DrawChange(World& world, Entry& entry) {
  using office::Act;
  const Act act = world.OneOf(std::array{Act::kCorrect, Act::kReissue, Act::kSuspend, Act::kRevoke});
  const auto vault = world.sites[entry.site].LeaseVault();
  office::RecordChange change{act,
                              {Must(vault->records().ByAttestation(world.AttestationOf(entry))).value()}};
  const auto [name, value] = entry.Corrections().front();
  if (act == Act::kCorrect) change.settings = {name + "=" + value};
  RoundCall call{&entry, act, std::make_unique<office::RecordMutation>(change)};
  call.mutation->author = AuthorFor(*vault, entry);
  if (act == Act::kSuspend) call.mutation->author.why.ground = "lost";
  return call;
}

// Returns whether the power has lasted.
bool ApplyTogether(World& world, const Scene& scene, const std::vector<office::Mutation*>& mutations) {
  Site& site = world.sites[scene.site];
  const auto apply = [&](const app::Principal&, const app::CallOptions&) -> absl::Status {
    const auto vault = site.LeaseVault();
    const office::OfficeLog::As server(vault->log(), {office::SystemUser()});
    ASSIGN_OR_RETURN(const ClientProfile profile, LoadProfile(site.profile()));
    ASSIGN_OR_RETURN(const auto registrar,
                     office::Registrar::Open(profile, *vault, Must(Connect(profile)), {.retry_for_ms = 0}));
    office::Executor(*registrar).ApplyTogether(mutations);
    return absl::OkStatus();
  };
  const Outcome outcome = world.Perform(scene, {"a round", app::Right::kPublish, app::Audit::kChange}, apply);
  if (outcome.effect == Effect::kNo) Must(outcome.status);
  return outcome.effect == Effect::kYes;
}

void NoteChange(World& world, const RoundCall& call, Effect effect) {
  world.Trace(fmt::format("    {} {} -> {}", ActName(call.act), call.entry->Title(),
                          call.mutation->status.ToString()));
  if (call.mutation->attests()) world.may_be_replaced.insert(call.entry->id);
  world.judge.Note(*call.entry, effect, [&](Fate& fate) {
    if (call.act == office::Act::kCorrect) {
      const auto [name, value] = call.entry->Corrections().front();
      fate.by_hand[name] = value;
    }
    if (call.act == office::Act::kSuspend) fate.causes.insert("lost");
    if (call.act == office::Act::kRevoke) EndWithoutGround(fate);
  });
}

// Some callers change records, often the same one. Two others register one event of another person.
void CallTogether(World& world) {
  const Entry* const first = world.Draw([&](const Entry& entry) { return world.IsLive(entry); });
  if (first == nullptr || world.sites[first->site].settings.needs_approvals) return;
  const Entries own = world.Where([&](const Entry& entry) {
    return entry.site == first->site && entry.person == first->person && world.IsLive(entry);
  });
  Entry* const fresh = world.Draw([&](const Entry& entry) {
    return entry.site == first->site && entry.person != first->person && !entry.SuggestsRefugee() &&
           entry.Named().size() == 1 && !world.given.contains(entry.id);
  });
  if (fresh == nullptr) return;
  Site& site = world.sites[first->site];
  site.clock_error_ms = 0;  // Otherwise a part of the round is refused, and Perform repeats all of it.

  const ExpectedRow row(world, *fresh, "valid", {});
  const std::vector<office::GivenRecord> given = {{fresh->Type(), FilledIn(world.RowOf(*fresh))}};
  office::PublishMutation registration(given, world.keep_years), repetition(given, world.keep_years);
  registration.author = repetition.author = AuthorFor(*site.LeaseVault(), *fresh);
  std::vector<office::Mutation*> mutations = {&registration, &repetition};
  std::vector<RoundCall> changes;
  for (int left = 2 + world.Below(2); left > 0; --left) {
    changes.push_back(DrawChange(world, *world.OneOf(own)));
    mutations.insert(mutations.begin() + world.Below(mutations.size() + 1), changes.back().mutation.get());
  }
  Scene scene{.site = first->site, .entries = own};
  scene.entries.push_back(fresh);
  const bool has_lasted = ApplyTogether(world, scene, mutations);
  world.Meet(Hazard::kRound);

  for (const RoundCall& call : changes) {
    const absl::Status& status = call.mutation->status;
    Demand(!has_lasted || !absl::IsInternal(status), "internal error; " + status.ToString());
    NoteChange(world, call, !has_lasted ? Effect::kMaybe : status.ok() ? Effect::kYes : Effect::kNo);
  }
  if (!has_lasted) return row.Settle(Effect::kMaybe, "");
  Must(registration.status);
  const auto& refusals = registration.outcomes().at(0).refusals;
  row.Settle(Effect::kYes, refusals.empty() ? "" : refusals[0].reason);
}

}  // namespace

std::vector<Step> ServerSteps() {
  return {{{}, 3, CallTogether}};
}

}  // namespace symbolon::world
