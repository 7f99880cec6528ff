#include "tests/office/world/world.h"

#include "app/admin/approvals.h"
#include "app/tasks/tasks.h"
#include "base/error_reason.h"
#include "tests/office/world/auditor.h"
#include "tests/office/world/machine.h"

namespace symbolon::world {

namespace {

constexpr int64_t kToleratedClockErrorMs = int64_t{15} * 3'600'000;

bool HasVisas(uint64_t seed) {
  return seed % 7 == 0;
}

bool IsClockFarOff() {
  return std::abs(TheMachine().clock_error_ms) > kToleratedClockErrorMs;
}

std::string ObjectionToEntry(Site& site, const ledger::EntryHeader& entry) {
  if (entry.kind == ledger::Kind::kBatch && IsClockFarOff()) return "an office publishes with a wrong clock";
  const int steps_left = std::exchange(TheMachine().steps_left, -1);  // The auditor needs no power.
  std::string objection = ObjectionToLog(site, entry);
  TheMachine().steps_left = steps_left;
  return objection;
}

}  // namespace

World::World(uint64_t seed, const std::filesystem::path& place, std::string database_url, Coverage& coverage,
             std::string& trace)
    : folder(place),
      database(std::move(database_url)),
      border(place / "border"),
      entries(AllEntries(HasVisas(seed))),
      random_(seed),
      coverage_(coverage),
      trace_(trace) {
  TheMachine() = {ledger::fixtures::kStartTime * 1000};
  federation.emplace();
  focus = OneOf(std::array{kWife, kWife, kChild, kHusband});
  main_state = OneIn(3) || HasVisas(seed) ? kHost : kHome;
  has_power_cuts_ = OneIn(2);
  if (OneIn(5)) keep_years = 1;
  const bool has_lists = OneIn(HasVisas(seed) ? 4 : 16);  // a list takes longer to sign than a step
  for (const State state : {kHome, kHost}) sites.emplace_back(folder / kAgencies[state], state, 1, has_lists);
  if (!database.empty()) sites.emplace_back(folder / "outpost", main_state, ledger::FirstKeyOf(1), false);
  border.post().Join(*federation);
  for (Site& site : sites) {
    site.Join(*federation);
    Must(site.application().Unlock(Passphrase, /*create=*/true));
  }
  const bool has_numbers = OneIn(2);
  const bool married_abroad = OneIn(3);
  for (Entry& entry : entries) {
    entry.has_personal_number = has_numbers && !OneIn(4);
    entry.has_married_name = entry.person == kWife && entry.kind == Kind::kDeath && OneIn(3);
    entry.has_married_name |= married_abroad && entry.kind == Kind::kBirthAbroad;
    if (married_abroad && entry.kind == Kind::kMarriage) entry.site = kHost;
    entry.is_in_opencrvs = entry.kind == Kind::kBirth && OneIn(2);
    if (!database.empty() && entry.site == main_state && OneIn(3)) entry.site = kOutpost;
  }
}

Entries World::Where(const Filter& fits) {
  Entries all;
  for (Entry& entry : entries) {
    if (fits(entry)) all.push_back(&entry);
  }
  return all;
}

Entry* World::Draw(const Filter& fits) {
  Entries all = Where(fits);
  const auto prefer = [&](const auto& is_better) {
    if (std::ranges::any_of(all, is_better)) std::erase_if(all, std::not_fn(is_better));
  };
  if (keeps_focus || !OneIn(4)) prefer([&](const Entry* entry) { return entry->person == focus; });
  if (!OneIn(6)) prefer([&](const Entry* entry) { return sites[entry->site].state == main_state; });
  return all.empty() ? nullptr : OneOf(all);
}

Scene World::WholeVault(int site, bool must_finish) {
  return {
      .site = site,
      .entries = Where([&](const Entry& entry) { return entry.site == site && given.contains(entry.id); }),
      .must_finish = must_finish};
}

bool World::IsLive(const Entry& entry) const {
  return judge.Surely(entry, [](const Fate& fate) { return fate.IsLive() && !fate.is_in_doubt; });
}

// A name that two births of one family have had may be a twin's, so after a renaming only a personal number is sure to link those.
bool World::AreLinked(const Entry& entry, const Entry& other) {
  if (other.office != entry.office &&
      (other.SuggestsRefugee() || judge.Possibly(other, &Fate::is_restricted)))
    return false;
  if (entry.has_personal_number && other.has_personal_number) return true;
  if (!judge.Possibly(entry, &Fate::IsRenamed) && !judge.Possibly(other, &Fate::IsRenamed)) return true;
  return Where([&](const Entry& one) {
           return one.person == entry.person && one.Type() == "birth" && given.contains(one.id);
         }).size() == 1 &&
         entry.kind != Kind::kStatus && other.kind != Kind::kStatus && !entry.is_merged && !other.is_merged;
}

void World::Count(const Scene& scene, const std::string& name, Effect effect) {
  if (!ChangingOperations().contains(name)) return;
  const bool is_done = effect == Effect::kYes;
  Coverage::Counts& calls = coverage_.calls[name];
  if (effect == Effect::kMaybe) {
    ++calls.cut;
    return;
  }
  ++(is_done ? calls.done : calls.refused);
  std::set<Who> people;
  for (const Entry* const entry : scene.entries) people.insert(entry->person);
  for (const Who person : people) {
    for (const auto& [earlier, was_done] : tried_[person]) {
      Coverage::Counts& pair = coverage_.pairs[{earlier, name}];
      ++(was_done && is_done ? pair.done : pair.refused);
    }
    tried_[person][name] |= is_done;
  }
}

Outcome World::AttemptOnce(const Scene& scene, std::string_view name,
                           const std::function<absl::Status()>& work, bool may_fail) {
  federation->Wait(1000);
  if (may_fail && has_power_cuts_ && OneIn(6)) TheMachine().steps_left = 1 + Below(OneIn(2) ? 6 : 24);
  std::string objection;
  federation->on_entry = [&](const ledger::EntryHeader& entry) {
    if (objection.empty()) objection = ObjectionToEntry(sites[scene.site], entry);
  };
  Outcome outcome{Effect::kYes, work()};
  federation->on_entry = nullptr;
  if (!outcome.status.ok()) outcome.effect = Effect::kNo;
  if (std::exchange(TheMachine().steps_left, -1) == 0) {
    outcome = {Effect::kMaybe, absl::CancelledError("power cut")};
    sites[scene.site].Restart();
  }
  Trace(fmt::format("{}/{}: {} {} {} {} -> {} {:.160}", sites[scene.site].folder.filename().string(),
                    scene.office, name, scene.entries.size() == 1 ? scene.entries[0]->Title() : "",
                    scene.detail, scene.ground, outcome.status.ok() ? "done" : ReasonOf(outcome.status),
                    std::string(outcome.status.message())));
  Demand(!absl::IsInternal(outcome.status) && !absl::IsDataLoss(outcome.status),
         "internal error; " + outcome.status.ToString());
  Demand(objection.empty(), objection);
  Count(scene, std::string(name), outcome.effect);
  return outcome;
}

// Whoever is told that the clock is wrong sets it, and tries again.
Outcome World::Attempt(const Scene& scene, std::string_view name, const std::function<absl::Status()>& work,
                       bool may_fail) {
  Outcome outcome = AttemptOnce(scene, name, work, may_fail);
  if (ReasonOf(outcome.status) != "wrong_clock") return outcome;
  Demand(IsClockFarOff() && name != "records suspend" && name != "records revoke",
         "a wrong clock stops too much");
  Meet(Hazard::kWrongClock);
  TheMachine().clock_error_ms = sites[scene.site].clock_error_ms = 0;
  return AttemptOnce(scene, name, work, may_fail);
}

Outcome World::WithApproval(const Scene& scene, std::string_view name,
                            const std::function<absl::Status()>& work) {
  Site& site = sites[scene.site];
  const app::Principal approver = site.Clerk("approver", scene.office);
  const auto requests = Must(site.application().Call(approver, app::ListRequests())).requests;
  Demand(!requests.empty(), "a request for approval reaches no clerk");
  const auto approve = [&] {
    return site.application().Call(approver, app::ApproveRequest{requests.back().request, true}).status();
  };
  Must(Attempt(scene, app::ApproveRequest::kPolicy.name, approve, false).status);
  return requests.back().carries_out ? Outcome{Effect::kYes} : Attempt(scene, name, work, false);
}

Outcome World::Perform(const Scene& scene, const app::Policy& policy, const Call& call) {
  Site& site = sites[scene.site];
  last_operation = policy.name;
  for (const Entry* const entry : scene.entries) to_judge_.insert(entry->id);
  if (last_operation == "records reinstate" || last_operation == "records decide") site.provisional.clear();
  if (before_call) before_call(scene, policy, call);
  const app::Principal caller = [&] {
    if (scene.by_connector)
      return app::Principal::Connector("connector", {policy.right}).ForOffice(scene.office);
    if (site.settings.needs_approvals)
      return site.Clerk(scene.by_approver ? "approver" : "asker", scene.office);
    return app::Principal::SystemUser(app::Channel::kTerminal).ForOffice(scene.office);
  }();
  const app::CallOptions options{.why = {scene.ground},
                                 .confirm = [](const std::string&) { return absl::OkStatus(); }};
  const auto work = [&] { return call(caller, options); };
  TheMachine().clock_error_ms = site.clock_error_ms;
  // A request that a power cut leaves behind would be taken for the next one.
  Outcome outcome = Attempt(scene, policy.name, work, !site.settings.needs_approvals || scene.by_approver);
  if (ReasonOf(outcome.status) == "approval_needed") {
    outcome = WithApproval(scene, policy.name, work);
    outcome.was_approved = true;
  }
  if (outcome.effect == Effect::kMaybe && scene.must_finish) {
    outcome = Attempt(scene, policy.name, work, false);
    // Refusing the second attempt does not undo the first.
    if (scene.may_be_refused) outcome.effect = std::max(outcome.effect, Effect::kMaybe);
  }
  // With a wrong clock an office signs no status list, so that waits, too.
  const bool lists_wait = std::exchange(TheMachine().clock_error_ms, 0) != 0 && site.has_lists;
  if (outcome.effect == Effect::kMaybe || (lists_wait && outcome.effect == Effect::kYes))
    Must(site.Ask(app::ListTasks{{.send = true}}));
  if (scene.must_finish && !scene.may_be_refused) Must(outcome.status);
  return outcome;
}

void World::Collect(uint64_t number, Attestation& attestation) {
  for (Site& site : sites) {
    if (!attestation.entry) attestation.entry = border.Collect(site, number, entries);
  }
  Demand(attestation.entry || attestation.status != ledger::Status::kValid,
         fmt::format("no office hands out a valid attestation; {}", number));
  if (!attestation.entry) return;
  judge.Note(entries[*attestation.entry], Effect::kYes,
             [](Fate&) {});  // a backup from before lacks this version
  const Entry& entry = entries[*attestation.entry];
  Demand(may_be_replaced.contains(entry.id) || !judge.Surely(entry, &Fate::IsGood),
         "attested anew without a reason; " + entry.Title());
}

// A death concerns a person. So a suspended paper must not turn green while its holder's death is confirmed for another record,
// unless a clerk has said that it is somebody else's.
void World::PassOnDeaths(const Entry& entry) {
  const Effect was_red = was_red_[entry.id];
  if (was_red == Effect::kNo || entry.IsDeath()) return;

  const Entries own = Where([&](const Entry& one) { return one.person == entry.person; });
  for (const Entry* const death : own) {
    const bool may_be_forgotten = sites[entry.site].was_restored || judge.Possibly(entry, &Fate::begins_anew);
    if (deaths_of_others.contains({death->id, entry.id}) && !may_be_forgotten) continue;
    const std::string cause = fmt::format("death {}", death->id);
    const auto has_it = [&](const Fate& fate) { return fate.causes.contains(cause); };
    for (const Entry* const other : own) {
      if (!death->IsDeath() || other == &entry || other->site != entry.site ||
          !judge.Possibly(*other, [&](const Fate& fate) { return has_it(fate) || fate.was_deceased; }))
        continue;
      const bool is_sure = judge.Surely(*other, has_it) && IsLive(*other) && IsLive(*death) &&
                           AreLinked(entry, *other) && death->site == entry.site &&
                           judge.Surely(*death, &Fate::IsGood) && !disowned.contains(entry.id) &&
                           entry.kind != Kind::kMarriage && !judge.Possibly(entry, &Fate::begins_anew);
      judge.Note(entry, is_sure ? was_red : Effect::kMaybe, [&](Fate& fate) {
        if (fate.IsGood()) fate.causes.insert(cause);
      });
      // A record that returns with another suspension is red either way. It must have the death once that one is lifted.
      judge.Note(entry, Effect::kMaybe, [&](Fate& fate) {
        if (fate.IsLive()) fate.causes.insert(cause);
      });
    }
  }
}

void World::Check() {
  const ledger::State& state = federation->ledger().state();
  attestations_.resize(state.attestation_count());
  for (uint64_t number = 0; number < attestations_.size(); ++number) {
    Attestation& one = attestations_[number];
    if (std::exchange(one.status, state.StatusOf(number)) == state.StatusOf(number)) continue;
    if (!one.entry && one.status != ledger::Status::kRevoked) Collect(number, one);
    Trace(fmt::format("    {} is {}: {}", number, StatusName(*one.status),
                      one.entry ? entries[*one.entry].Title() : "no paper"));
    if (one.entry) to_judge_.insert(*one.entry);
  }
  may_be_replaced.clear();
  for (const int id : std::exchange(to_judge_, {})) {
    PassOnDeaths(entries[id]);
    const Sighting seen = border.Inspect(entries[id], sites[entries[id].site]);
    judge.See(entries[id], seen);
    const auto is_revoked = [](const Fate& fate) { return fate.life == Life::kRevoked; };
    if (seen.code) {
      was_red_[id] = seen.code == Verdict::kGreen ? Effect::kNo : Effect::kYes;
    } else if (judge.Possibly(entries[id], is_revoked)) {
      // A revoked row that was never acknowledged may be lost. Its record is then a new one, which a clerk compares with deaths.
      was_red_[id] = judge.Surely(entries[id], is_revoked) ? Effect::kYes : Effect::kMaybe;
    }
  }
  const auto is_duplicate = [](const Fate& fate) {
    return fate.life == Life::kRevoked && fate.is_ended_by_clerk;
  };
  for (const auto& [duplicate, survivor] : survivors) {
    if (!judge.Surely(entries[duplicate], is_duplicate) || !IsLive(entries[survivor]))
      sure_duplicates.erase(duplicate);
  }
  for (Site& site : sites) site.provisional.clear();
  for (const Entry& entry : entries) {
    if (const Paper* const paper = border.Newest(entry);
        paper && judge.Possibly(entry, &Fate::is_provisional))
      sites[entry.site].provisional.insert(paper->attestation);
  }
}

void World::CheckAll() {
  to_judge_ = given;
  Check();
}

void World::Succeed(const std::string& agreement) {
  for (Site& site : sites) site.Restart();
  border.post().Restart();
  federation.emplace(++generation_, agreement);
  for (Site& site : sites) site.Join(*federation);
  border.post().Join(*federation);
  border.NoteEndOfNetwork();
  attestations_.clear();
  backups.clear();
  due_notices.clear();
  may_be_replaced = given;
}

}  // namespace symbolon::world
