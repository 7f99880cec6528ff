// Decisions that arrive after their record has changed: retries, approvals, and those made with an old copy of a vault.

#include "app/admin/approvals.h"
#include "app/admin/staff.h"
#include "app/operations/record_changes.h"
#include "app/operations/records.h"
#include "app/tasks/queue.h"
#include "app/verifying/statuses.h"
#include "base/error_reason.h"
#include "tests/office/world/steps.h"
#include "tests/office/world/sweep/saved_world.h"

namespace symbolon::world {
namespace {

Entry* DrawGood(World& world, const World::Filter& fits) {
  return world.Draw([&](const Entry& one) {
    return world.IsLive(one) && world.judge.Surely(one, &Fate::IsGood) && fits(one);
  });
}

bool IsSurelyLost(World& world, const Entry& entry) {
  return world.judge.Surely(entry,
                            [](const Fate& fate) { return fate.causes == std::set<std::string>{"lost"}; });
}

// One report that a paper is lost or found. It can be sent again.
struct Report {
  bool is_lost;
  app::ChangeRequest request{};
  std::optional<office::KeyedCall> key{};
};

Report PlainReport(World& world, const Entry& entry, bool is_lost) {
  return {is_lost, {{.attestation = {world.AttestationOf(entry)}}, true}};
}

// It has an idempotency key, or names its record's revision.
Report TiedReport(World& world, const Entry& entry, bool is_lost) {
  Report report = PlainReport(world, entry, is_lost);
  report.request.repeatable = world.OneIn(2);
  if (world.OneIn(2)) {
    report.key = {fmt::to_string(world.Below(1 << 30))};
  } else {
    const auto shown = Must(world.sites[entry.site].Ask(
        app::ShowRecord{{.attestation = report.request.attestation}}, entry.office));
    report.request.revision = shown.state.revision;
  }
  return report;
}

Effect Send(World& world, Entry& entry, const Report& report) {
  Scene scene = About(entry, report.key ? "with a key" : report.request.revision ? "with a revision" : "");
  scene.ground = "lost";
  const auto call = [&](const app::Principal& caller, app::CallOptions options) {
    app::Application& application = world.sites[entry.site].application();
    options.keyed_call = report.key;
    return report.is_lost ? application.Call(caller, app::SuspendRecord{report.request}, options).status()
                          : application.Call(caller, app::ReinstateRecord{report.request}, options).status();
  };
  return world
      .Perform(scene, report.is_lost ? app::SuspendRecord::kPolicy : app::ReinstateRecord::kPolicy, call)
      .effect;
}

// Returns whether the border shows that the report has taken effect.
bool Decide(World& world, Entry& entry, const Report& report) {
  world.judge.Note(entry, Send(world, entry, report), [&](Fate& fate) {
    if (report.is_lost) fate.causes.insert("lost");
    if (!report.is_lost) fate.causes.erase("lost");
  });
  world.Check();
  return report.is_lost ? IsSurelyLost(world, entry) : world.judge.Surely(entry, &Fate::IsGood);
}

// A paper is lost, found, and perhaps lost again. Then the last report but one comes again, and the judge hears nothing of it.
void RetryLate(World& world) {
  Entry* const entry =
      DrawGood(world, [&](const Entry& one) { return !world.sites[one.site].settings.needs_approvals; });
  if (entry == nullptr) return;
  std::vector<Report> reports;
  for (int count = 2 + world.Below(2); std::ssize(reports) < count;) {
    reports.push_back(TiedReport(world, *entry, /*is_lost=*/reports.size() % 2 == 0));
    if (!Decide(world, *entry, reports.back())) return;
  }
  Send(world, *entry, reports[reports.size() - 2]);
  world.Meet(Hazard::kLateRetry);
}

// A request to reinstate waits while a court suspends the record too. The approver has not seen that.
void ApproveLate(World& world) {
  Entry* const entry =
      DrawGood(world, [&](const Entry& one) { return world.sites[one.site].settings.needs_approvals; });
  if (entry == nullptr || !Decide(world, *entry, PlainReport(world, *entry, true))) return;
  Site& site = world.sites[entry->site];
  const app::ChangeRequest record = PlainReport(world, *entry, false).request;
  const uint64_t number = AskForApproval(world, *entry, [&](const app::Principal& asker) {
    return site.application().Call(asker, app::ReinstateRecord{record}, {.why = {"lost"}}).status();
  });
  Scene scene = About(*entry);
  scene.ground = "court_order";
  Must(world.Do(scene, app::SuspendRecord{record}).status);
  world.judge.Note(*entry, Effect::kYes, [](Fate& fate) { fate.causes.insert("court_order"); });
  DemandLapse(world, *entry, number);
}

// The copy is put to work in place of the vault, which then returns.
void UseOldCopy(World& world) {
  Entry* const entry = DrawGood(world, [&](const Entry& one) {
    return world.sites[one.site].database.empty() && !world.sites[one.site].settings.needs_approvals;
  });
  if (entry == nullptr) return;
  Site& site = world.sites[entry->site];
  const auto decide = [&](bool is_lost) {
    return Decide(world, *entry, PlainReport(world, *entry, is_lost));
  };
  const bool knows_earlier_loss = world.OneIn(2);
  if (knows_earlier_loss && !decide(true)) return;
  const std::filesystem::path old = world.folder / "old copy", current = world.folder / "current";
  site.Restart();
  CopyFolder(site.folder, old);
  if ((knows_earlier_loss && !decide(false)) || !decide(true)) return;
  site.Restart();
  CopyFolder(site.folder, current);
  CopyFolder(old, site.folder);
  const app::ChangeRequest record = PlainReport(world, *entry, false).request;
  const absl::Status lifted =
      world.OneIn(2) ? site.Ask(app::ReinstateRecord{record}, entry->office).status()
                     : site.Ask(app::SetStatuses{record.attestation, "valid"}, entry->office).status();
  world.Trace(fmt::format("an old copy reinstates the {} -> {}", entry->Title(), lifted.ToString()));
  Demand(!lifted.ok(), "an old copy of a vault lifts a newer suspension; " + entry->Title());
  site.Restart();
  CopyFolder(current, site.folder);
  world.Meet(Hazard::kOldCopy);
}

}  // namespace

uint64_t AskForApproval(World& world, const Entry& entry,
                        const std::function<absl::Status(const app::Principal&)>& ask) {
  Site& site = world.sites[entry.site];
  site.clock_error_ms = 0;  // A request lapses if the clock jumps.
  const absl::Status asked = ask(site.Clerk("asker", entry.office));
  Demand(ReasonOf(asked) == "approval_needed", "a change lacks its approval; " + asked.ToString());
  const auto waiting =
      Must(site.application().Call(site.Clerk("approver", entry.office), app::ListRequests()));
  world.Trace(fmt::format("request {} about the {} waits", waiting.requests.back().request, entry.Title()));
  return waiting.requests.back().request;
}

void DemandLapse(World& world, Entry& entry, uint64_t request) {
  Site& site = world.sites[entry.site];
  Scene scene = About(entry);
  scene.by_approver = true;
  Demand(world.Do(scene, app::ApproveRequest{request, true}).effect != Effect::kYes,
         "a request is approved after its record has changed; " + entry.Title());
  const auto queue =
      Must(site.application().Call(site.Clerk("asker", entry.office), app::ListQueue{"approval"}));
  Demand(std::ranges::count(queue.rows, request, &app::TaskRow::id) > 0 || !world.IsLive(entry),
         "a lapsed request is not its author's task; " + entry.Title());
  world.Meet(Hazard::kLateApproval);
}

std::vector<Step> LateSteps() {
  return {{{}, 3, RetryLate}, {{}, 3, ApproveLate}, {{}, 2, UseOldCopy}};
}

}  // namespace symbolon::world
