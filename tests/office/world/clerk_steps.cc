// A clerk's decisions about one record.

#include "app/admin/approvals.h"
#include "app/admin/staff.h"
#include "app/operations/record_changes.h"
#include "app/operations/retention.h"
#include "app/tasks/tasks.h"
#include "app/verifying/statuses.h"
#include "base/error_reason.h"
#include "tests/office/world/steps.h"

namespace symbolon::world {
namespace {

// Makes a step about an entry that has a paper. It prefers one of which `is_apt` may hold.
std::function<void(World&)> OnRecord(void (*decide)(World&, Entry&),
                                     const Judge::Question& is_apt = &Fate::IsLive) {
  return [=](World& world) {
    const auto has_paper = [&](const Entry& one) { return world.border.Newest(one) != nullptr; };
    Entry* entry =
        world.Draw([&](const Entry& one) { return has_paper(one) && world.judge.Possibly(one, is_apt); });
    if (entry == nullptr || world.OneIn(8)) entry = world.Draw(has_paper);
    if (entry != nullptr) decide(world, *entry);
    world.Check();
  };
}

template <typename Operation>
Operation RequestFor(World& world, const Entry& entry) {
  Operation request;
  request.attestation = {world.AttestationOf(entry)};
  return request;
}

// These commands write to the ledger or to a file before the vault, so an interrupted one must be repeated.
Outcome DoToTheEnd(World& world, const Scene& scene, auto&& request) {
  if constexpr (requires { request.yes; }) request.yes = true;
  const auto result = world.Do(scene, request);
  if (result.effect != Effect::kMaybe) return {result.effect, result.status};
  // The repetition is refused if the first call has come far enough.
  const absl::Status repeated = world.sites[scene.site].Ask(request, scene.office).status();
  return {repeated.ok() ? Effect::kYes : Effect::kMaybe, repeated};
}

// The office that keeps a live record can always do this.
Effect Granted(World& world, const Entry& entry, const Outcome& outcome) {
  const std::string reason = ReasonOf(outcome.status);
  const bool is_revoked_there =
      world.judge.Possibly(entry, [](const Fate& fate) { return fate.causes.contains("opencrvs"); });
  const bool has_excuse = reason == "same_values" || (reason == "revoked_in_register" && is_revoked_there);
  Demand(outcome.effect != Effect::kNo || has_excuse || !world.IsLive(entry),
         "a clerk is refused; " + outcome.status.ToString());
  return outcome.effect;
}

// After a restore, a new version is how a clerk takes back what the vault has not decided.
void NoteNewVersion(World& world, Entry& entry, Effect effect, const Values& by_hand) {
  if (effect != Effect::kNo) world.may_be_replaced.insert(entry.id);
  world.judge.Note(entry, effect, [&](Fate& fate) {
    if (fate.is_in_doubt && fate.life != Life::kErased) fate.life = Life::kLive;
    for (const auto& [name, value] : by_hand) fate.by_hand[name] = value;
  });
}

void Correct(World& world, Entry& entry) {
  const auto [name, value] = world.OneOf(entry.Corrections());
  auto request = RequestFor<app::CorrectRecord>(world, entry);
  request.set = {name + "=" + value};
  NoteNewVersion(world, entry, Granted(world, entry, world.Do(About(entry, request.set[0]), request)),
                 {{name, value}});
}

void Reissue(World& world, Entry& entry) {
  NoteNewVersion(world, entry,
                 Granted(world, entry, world.Do(About(entry), RequestFor<app::ReissueRecord>(world, entry))),
                 {});
}

Scene WithGround(World& world, Entry& entry) {
  Scene scene = About(entry);
  scene.ground = world.OneIn(3) ? "court_order" : "lost";
  return scene;
}

// A clerk lifts the named cause. A record's only cause may go, too.
void NoteLifting(World& world, Entry& entry, Effect effect, const std::string& cause) {
  entry.is_overruled |= effect != Effect::kNo && world.judge.Possibly(entry, &Fate::IsSuspendedByTable);
  if (world.judge.Possibly(entry, &Fate::IsDeceased)) world.disowned.insert(entry.id);
  world.judge.Note(entry, std::min(effect, Effect::kMaybe), [&](Fate& fate) {
    if (cause == "no ground") fate.causes.erase("restore");
    // Without a ground, a clerk answers for all that the vault has lost.
    if (cause == "no ground" && fate.is_in_doubt) fate.causes.clear();
    const auto is_order = [](const std::string& one) { return one.starts_with("court_order"); };
    // A clerk need not give the reference of a record's only court order.
    if (cause == "court_order" && std::ranges::count_if(fate.causes, is_order) == 1) {
      std::erase_if(fate.causes, is_order);
      return;
    }
    const bool is_doubted = fate.causes.erase("restore") > 0;
    const bool is_only = fate.causes.size() == 1 || std::ranges::all_of(fate.causes, [](const auto& one) {
                           return one.starts_with("death");
                         });
    if (is_only && !fate.causes.contains("opencrvs")) fate.causes.clear();
    if (is_doubted) fate.causes.insert("restore");
  });
  world.judge.Note(entry, effect, [&](Fate& fate) { fate.causes.erase(cause); });
}

// A clerk reports a find if the paper was lost, or if its suspensions plainly have nothing to do with that.
bool MayReportFind(const Fate& fate) {
  const auto is_grave = [](const std::string& cause) {
    return cause.starts_with("death") || cause.starts_with("court_order");
  };
  return fate.causes.contains("lost") || std::ranges::all_of(fate.causes, is_grave);
}

void Reinstate(World& world, Entry& entry) {
  Scene scene = WithGround(world, entry);
  if (!world.judge.Surely(entry, MayReportFind)) scene.ground = "court_order";
  auto request = RequestFor<app::ReinstateRecord>(world, entry);
  request.repeatable = world.OneIn(4);
  const auto outcome = world.Do(scene, request);
  if (world.judge.Surely(entry, [&](const Fate& fate) { return fate.causes.contains(scene.ground); }))
    Granted(world, entry, outcome);
  if (scene.ground != "lost") return NoteLifting(world, entry, outcome.effect, scene.ground);
  world.judge.Note(entry, outcome.effect, [](Fate& fate) { fate.causes.erase("lost"); });
}

void EndLife(Fate& fate) {
  if (!fate.IsLive()) return;
  fate.life = Life::kRevoked;
  fate.is_ended_by_clerk = true;
  fate.lacks_ground = false;
}

void SetStatus(World& world, Entry& entry) {
  const std::string status = world.OneOf(std::array{"valid", "valid", "suspended", "suspended", "revoked"});
  const app::SetStatuses request{{world.AttestationOf(entry)}, status};
  const Outcome outcome = DoToTheEnd(world, About(entry, status), request);
  // The ledger refuses to suspend twice, but the decision stands.
  const Effect effect = status == "suspended" && ReasonOf(outcome.status) == "rejected.no_change"
                            ? Effect::kYes
                            : outcome.effect;

  if (status == "valid") NoteLifting(world, entry, effect, "no ground");
  if (status == "revoked") world.judge.Note(entry, effect, EndWithoutGround);
  if (status == "suspended")
    world.judge.Note(entry, effect, [](Fate& fate) { fate.causes.insert("no ground"); });
}

void Restrict(World& world, Entry& entry) {
  const Effect effect =
      Granted(world, entry, world.Do(About(entry), RequestFor<app::RestrictRecord>(world, entry)));
  world.judge.Note(entry, effect, [](Fate& fate) { fate.is_restricted = fate.may_lack_tags = true; });
}

void Unrestrict(World& world, Entry& entry) {
  const auto outcome = world.Do(About(entry), RequestFor<app::UnrestrictRecord>(world, entry));
  // A sign of flight is always restricted.
  const Effect effect = entry.SuggestsRefugee() ? outcome.effect : Granted(world, entry, outcome);
  world.judge.Note(entry, effect, [](Fate& fate) { fate.is_restricted = false; });
}

void KeepLonger(World& world, Entry& entry) {
  auto request = RequestFor<app::ExtendRetention>(world, entry);
  request.years = 90;
  world.judge.Note(entry, Granted(world, entry, world.Do(About(entry), request)),
                   [](Fate& fate) { fate.is_kept_longer = true; });
}

// The agency's period changes no stored record.
void SetPeriod(World& world, Entry& entry) {
  world.Do({.site = entry.site, .entries = {&entry}, .must_finish = true},
           app::SetRetention{entry.Type(), world.OneIn(2) ? 1U : 100U});
}

// The survivor inherits the duplicate's suspensions and its restriction. One that a power cut has left uncertain stays so.
void Bequeath(World& world, const Entry& duplicate, const Entry& survivor, Effect effect) {
  Judge& judge = world.judge;
  const auto effect_if = [&](const Judge::Question& holds) {
    if (!judge.Possibly(duplicate, holds)) return Effect::kNo;
    return judge.Surely(duplicate, holds) ? effect : std::min(effect, Effect::kMaybe);
  };
  std::set<std::string> causes;
  judge.Note(duplicate, effect, [&](Fate& fate) { causes.insert(fate.causes.begin(), fate.causes.end()); });
  causes.erase("duplicate");
  for (const std::string& cause : causes) {
    judge.Note(survivor, effect_if([&](const Fate& fate) { return fate.causes.contains(cause); }),
               [&](Fate& fate) { fate.causes.insert(cause == "table" ? "table of duplicate" : cause); });
  }
  judge.Note(survivor, effect_if(&Fate::is_restricted),
             [](Fate& fate) { fate.is_restricted = fate.may_lack_tags = true; });
  if (effect == Effect::kNo) return;
  std::erase_if(world.survivors, [&](const auto& pair) { return pair.first == duplicate.id; });
  world.survivors.emplace(duplicate.id, survivor.id);
}

void Deduplicate(World& world) {
  Entry* duplicate = world.Draw([](const Entry& one) { return one.kind == Kind::kSecondBirth; });
  Entry* survivor = &world.entries[duplicate->id - 1];
  if (world.OneIn(2)) std::swap(duplicate, survivor);
  for (Entry* const entry : {survivor, duplicate}) {
    if (!world.given.contains(entry->id)) Register(world, *entry);
    if (!world.IsLive(*entry) || entry->site != survivor->site) return;
  }
  // Nobody can say what these causes mean for another number, so a clerk settles them first.
  const auto is_unsettled = [](const Fate& fate) {
    return fate.causes.contains("opencrvs") || fate.causes.contains("restore");
  };
  if (world.judge.Possibly(*duplicate, is_unsettled)) return;
  auto request = RequestFor<app::RevokeDuplicates>(world, *duplicate);
  request.survivor = world.AttestationOf(*survivor);
  const Effect effect =
      DoToTheEnd(world, {duplicate->site, duplicate->office, {duplicate, survivor}, duplicate->Title()},
                 request)
          .effect;
  const bool has_ended =
      world.federation->ledger().state().StatusOf(request.attestation[0].value()) == ledger::Status::kRevoked;
  Bequeath(world, *duplicate, *survivor, has_ended ? Effect::kYes : effect);
  world.judge.Note(*duplicate, effect, EndLife);
  if (has_ended) world.compared.emplace(duplicate->id, survivor->id);
  if (effect == Effect::kYes) world.sure_duplicates.insert(duplicate->id);
  world.Check();
}

void SendWhatWaits(World& world, Entry& entry) {
  world.Do(About(entry), app::ListTasks{{.send = true}});
}

// A request to revoke a record waits while a clerk acts on that record. It lapses, unless that act has changed nothing.
void RevokeAfterWaiting(World& world, Entry& entry) {
  Site& site = world.sites[entry.site];
  auto revocation = RequestFor<app::RevokeRecords>(world, entry);
  revocation.yes = true;
  const uint64_t number = AskForApproval(world, entry, [&](const app::Principal& asker) {
    return site.application().Call(asker, revocation).status();
  });
  const bool was_good = world.judge.Surely(entry, &Fate::IsGood);
  const auto act = world.OneOf(std::array{Correct, Reissue, Suspend, Erase, SendWhatWaits});
  act(world, entry);
  world.Check();
  world.Meet(Hazard::kWaitingRequest);
  const bool is_good = world.judge.Surely(entry, &Fate::IsGood);
  if (world.AttestationOf(entry) != revocation.attestation[0] || (was_good && !is_good))
    return DemandLapse(world, entry, number);

  const app::Principal approver = site.Clerk("approver", entry.office);
  const auto requests = Must(site.application().Call(approver, app::ListRequests())).requests;
  const bool waits = std::ranges::count(requests, number, &app::RequestView::request) > 0;
  const bool is_unchanged = is_good || (act == SendWhatWaits && world.IsLive(entry));
  Demand(waits || !is_unchanged, "a request is dropped although its record is unchanged; " + entry.Title());
  Scene scene = About(entry);
  scene.by_approver = true;
  if (waits && !world.OneIn(4))
    world.judge.Note(entry, Granted(world, entry, world.Do(scene, app::ApproveRequest{number, true})),
                     EndWithoutGround);
  site.application().Call(approver, app::RejectRequest{number}).IgnoreError();  // if it still waits
}

// From now on, all steps in this vault are taken by clerks.
void DemandApprovals(World& world, Entry& entry) {
  Site& site = world.sites[entry.site];
  for (const char* const name : {"asker", "approver"}) site.Clerk(name, entry.office);
  for (const char* const act : {"revoke", "reinstate", "correct"}) Must(site.Ask(app::SetApprovalRule{act}));
  site.settings.needs_approvals = true;
  (world.IsLive(entry) && !world.OneIn(4) ? RevokeAfterWaiting : Correct)(world, entry);
}

}  // namespace

void Suspend(World& world, Entry& entry) {
  const Scene scene = WithGround(world, entry);
  auto request = RequestFor<app::SuspendRecord>(world, entry);
  request.repeatable = world.OneIn(4);
  world.judge.Note(entry, Granted(world, entry, world.Do(scene, request)),
                   [&](Fate& fate) { fate.causes.insert(scene.ground); });
}

void EndWithoutGround(Fate& fate) {
  if (!fate.IsLive()) return;
  EndLife(fate);
  fate.lacks_ground = true;
}

void Revoke(World& world, Entry& entry) {
  Scene scene = About(entry);
  scene.ground = "fraud";
  if (entry.Type() == "birth" && world.IsLive(entry))  // It may have returned since it ended as a duplicate.
    std::erase_if(world.compared, [&](const auto& pair) { return pair.first == entry.id; });
  const Effect effect = Granted(world, entry, world.Do(scene, RequestFor<app::RevokeRecords>(world, entry)));
  // It also counts for a record that a table or an undoing has ended.
  world.judge.Note(entry, effect, [](Fate& fate) {
    if (fate.life != Life::kErased) fate.life = Life::kRevoked;
    fate.is_ended_by_clerk = fate.was_fraud = true;
    fate.lacks_ground = false;
  });
}

void Erase(World& world, Entry& entry) {
  world.erased.insert(entry.id);
  // A partner's notice is erased with a record that it has suspended.
  for (const Entry& death : world.entries) {
    const auto is_for_it = [&](const Fate& fate) {
      return fate.causes.contains(fmt::format("death {}", death.id));
    };
    if (world.judge.Possibly(entry, is_for_it)) world.erased_notices.insert(death.id);
  }
  const Effect effect =
      Granted(world, entry, DoToTheEnd(world, About(entry), RequestFor<app::EraseRecords>(world, entry)));
  world.judge.Note(entry, effect, [](Fate& fate) {
    fate = {.life = Life::kErased,
            .is_in_doubt = fate.is_in_doubt,
            .was_deceased = fate.was_deceased || fate.IsDeceased()};
  });
}

std::vector<Step> ClerkSteps() {
  return {
      {{"records correct"}, 6, OnRecord(Correct)},
      {{"records reissue"}, 2, OnRecord(Reissue)},
      {{"records suspend"}, 6, OnRecord(Suspend)},
      {{"records reinstate"}, 6, OnRecord(Reinstate, [](const Fate& fate) { return !fate.causes.empty(); })},
      {{"records revoke"}, 3, OnRecord(Revoke)},
      {{"records erase"}, 2, OnRecord(Erase)},
      {{"status set"}, 2, OnRecord(SetStatus)},
      {{"records restrict"}, 2, OnRecord(Restrict)},
      {{"records unrestrict"}, 1, OnRecord(Unrestrict, &Fate::is_restricted)},
      {{"records keep"}, 3, OnRecord(KeepLonger)},
      {{"records set-retention"}, 1, OnRecord(SetPeriod)},
      {{"records deduplicate"}, 2, Deduplicate},
      {{"clerk approve"}, 2, OnRecord(DemandApprovals)},
      {{"records waiting"}, 1, OnRecord(SendWhatWaits)}};
}

}  // namespace symbolon::world
