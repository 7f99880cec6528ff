#include "tests/office/world/sweep/sweep.h"

#include <fmt/format.h>

#include <algorithm>
#include <climits>
#include <optional>

#include "app/admin/approvals.h"
#include "app/admin/staff.h"
#include "app/notices/incoming.h"
#include "app/tasks/queue.h"
#include "base/error_reason.h"
#include "base/status_macros.h"
#include "tests/office/world/machine.h"
#include "tests/office/world/sweep/facts.h"
#include "tests/office/world/sweep/saved_world.h"

namespace symbolon::world {
namespace {

constexpr std::array kFaultNames = {"the power fails before", "the power fails after",
                                    "the database fails before", "the database fails after"};
constexpr std::array kActsWithRules = {"publish",   "correct", "reissue", "suspend",
                                       "reinstate", "revoke",  "erase",   "unrestrict"};

// One person's attempt at a call. With approvals, a second clerk approves what the first has asked for.
class Attempt {
 public:
  // This sets or lifts the rules. It returns nothing if the vault cannot have clerks now, as during a restore.
  static std::optional<Attempt> Prepare(World& world, const Scene& scene, const app::Policy& policy,
                                        const World::Call& call, bool with_approvals) {
    Site& site = world.sites[scene.site];
    if (with_approvals && (scene.by_connector || !site.Ask(app::ListRequests()).ok())) return std::nullopt;
    const app::Principal caller =
        with_approvals       ? site.Clerk("asker", scene.office)
        : scene.by_connector ? app::Principal::Connector("connector", {policy.right}).ForOffice(scene.office)
                             : app::Principal::SystemUser(app::Channel::kTerminal).ForOffice(scene.office);
    Attempt attempt(site, call, scene.ground, caller);
    if (!with_approvals && !site.settings.needs_approvals) return attempt;
    if (with_approvals) {
      attempt.approver_.emplace(site.Clerk("approver", scene.office));
      attempt.first_line_ = Must(site.LeaseVault()->log().Head()).lines + 1;
    }
    for (const char* const act : kActsWithRules)
      Must(site.Ask(app::SetApprovalRule{act, 0, !with_approvals}));
    return attempt;
  }

  // Does what is left to do, as the list of requests shows it.
  absl::Status CarryOut() {
    constexpr int kMostRequests = 5;
    for (int requests = 0; requests < kMostRequests; ++requests) {
      const std::optional<app::RequestView> request = WaitingRequest();
      if (request && (request->carries_out || request->approver.empty())) {
        RETURN_IF_ERROR(
            site_.application().Call(*approver_, app::ApproveRequest{request->request, true}).status());
        if (request->carries_out) return absl::OkStatus();
      }
      absl::Status status =
          call_(caller_, {.why = {ground_}, .confirm = [](const std::string&) { return absl::OkStatus(); }});
      if (ReasonOf(status) != "approval_needed" || TheMachine().IsDead()) return status;
      has_asked = true;
    }
    return absl::FailedPreconditionError("no approval is enough");
  }

  // Returns the newest request that this attempt has made, if it still waits. No fault strikes meanwhile.
  std::optional<app::RequestView> WaitingRequest() {
    if (!approver_) return std::nullopt;
    const int steps_left = std::exchange(TheMachine().steps_left, -1);
    const auto all =
        Must(site_.application().Call(*approver_, app::ListRequests{.after = first_line_ - 1})).requests;
    TheMachine().steps_left = steps_left;
    return all.empty() ? std::nullopt : std::optional(all.back());
  }

  // Tells whether the asker's work queue shows a request of this attempt, be it waiting or lapsed.
  bool IsInQueue() {
    if (!approver_) return false;
    const auto queue = site_.application().Call(caller_, app::ListQueue{"approval"});
    // While a vault moves to another network, only `clerk requests` works.
    if (!queue.ok()) return WaitingRequest().has_value();
    return std::ranges::any_of(queue->rows, [&](const app::TaskRow& row) { return row.id >= first_line_; });
  }

  bool has_asked = false;  // The first clerk was told that a request waits.

 private:
  Attempt(Site& site, const World::Call& call, std::string ground, const app::Principal& caller)
      : site_(site), call_(call), ground_(std::move(ground)), caller_(caller) {}

  Site& site_;
  const World::Call& call_;
  std::string ground_;
  app::Principal caller_;
  std::optional<app::Principal> approver_;
  uint64_t first_line_ = 0;  // A request has the number of its line in the log.
};

// Runs the attempt, and returns its status and how many steps it has taken.
std::pair<absl::Status, int> WithFault(Attempt& attempt, Fault fault, int step) {
  TheMachine().fault = fault;
  TheMachine().steps_left = step;
  absl::Status status = attempt.CarryOut();
  TheMachine().fault = Fault::kPowerBefore;
  return {std::move(status), step - std::exchange(TheMachine().steps_left, -1)};
}

// Sweeps one call, either with approvals or without.
class CallSweep {
 public:
  CallSweep(World& world, SavedWorld& saved, Site& site, std::function<std::optional<Attempt>()> prepare)
      : world_(world), saved_(saved), site_(site), prepare_(std::move(prepare)) {}

  // Runs the call without a fault. Returns its number of steps, or nothing if it is refused.
  std::optional<int> Measure() {
    saved_.Restore();
    before_ = FactsAt(world_, site_);
    std::optional<Attempt> attempt = Begin();
    if (!attempt) return std::nullopt;
    const auto [status, steps] = WithFault(*attempt, Fault::kPowerBefore, INT_MAX);
    if (!status.ok()) return std::nullopt;
    has_asked = attempt->has_asked;
    Demand(!attempt->IsInQueue(), "a request that was carried out is still in the work queue");
    site_.Restart();
    done_ = FactsAt(world_, site_);
    SendWhatWaits();
    settled_ = FactsAt(world_, site_);
    if (settled_ == before_) when_repeated_ = attempt->CarryOut().code();
    return steps;
  }

  // Returns false if the call has fewer steps. It throws at a violation.
  bool Interrupt(Fault fault, int step) {
    Attempt attempt = Begin().value();
    const std::filesystem::path disk = world_.folder.string() + "-at-power-cut";
    TheMachine().on_power_cut = [&] { CopyFolder(world_.folder, disk); };
    const auto [status, steps] = WithFault(attempt, fault, step);
    TheMachine().on_power_cut = nullptr;
    if (steps < step) return false;
    if (IsPowerCut(fault) || status.ok()) EndPrograms(world_);
    if (std::filesystem::exists(disk)) {
      std::filesystem::remove_all(world_.folder);
      std::filesystem::rename(disk, world_.folder);
    }
    if (IsPowerCut(fault) || !status.ok()) {
      JudgeFailure(attempt);
    } else {
      const Facts facts = FactsAt(world_, site_);
      Demand(facts == done_ || facts == settled_,
             "it reports success for half of the act;" + DifferenceOf(facts, done_));
    }
    return true;
  }

  bool has_asked = false;  // Without a fault, the call has needed an approval.
  uint64_t named = 0;  // So often a repetition has not been enough, but the work queue has named the rest.

 private:
  std::optional<Attempt> Begin() {
    saved_.Restore();
    // Looking at the facts compares the newest deaths with the records. That must have happened in every run.
    site_.Ask(app::ListNotices()).IgnoreError();
    return prepare_();
  }

  // A running desk does this by itself, and so does the next change.
  void SendWhatWaits() { site_.Ask(app::ListTasks{{.send = true}}).IgnoreError(); }

  void JudgeFailure(Attempt& attempt) {
    world_.federation->Wait(3'600'000);  // A connector waits before it tries an event again.
    SendWhatWaits();
    Facts facts = FactsAt(world_, site_);
    const std::optional<app::RequestView> request = attempt.WaitingRequest();
    const bool is_done = facts == settled_ && settled_ != before_;
    if (is_done) {
      Demand(!request || !request->carries_out, "a change that is done waits for another approval");
      if (!request) return;
    } else if (attempt.has_asked && settled_ != before_) {
      Demand(request || facts != before_, "a request is gone, although nothing has changed");
      Demand(attempt.IsInQueue() || HasFurtherTask(facts, settled_),
             "an approved act is neither done nor in the work queue;" + DifferenceOf(facts, settled_));
    }
    const bool had_asked = std::exchange(attempt.has_asked, false);
    const absl::Status repeated = attempt.CarryOut();
    site_.Restart();
    SendWhatWaits();
    facts = FactsAt(world_, site_);
    if (facts != settled_) {
      Demand(HasFurtherTask(facts, settled_),
             fmt::format("the act is not done, cannot be repeated, and is not in the work queue; {}{}",
                         repeated.ToString(), DifferenceOf(facts, settled_)));
      ++named;
      return;
    }
    // These acts leave no fact, as when a key is replaced. So only their reply tells that they are done.
    if (settled_ == before_ && repeated.code() != when_repeated_) {
      Must(repeated);
      Demand(request || !had_asked || !attempt.has_asked, "a request is gone, although its act is not done");
    }
    Demand(!attempt.WaitingRequest(),
           "a request still waits after its act was repeated; " + repeated.ToString());
  }

  World& world_;
  SavedWorld& saved_;
  Site& site_;
  const std::function<std::optional<Attempt>()> prepare_;
  // These are the facts before the call, right after it, and when what it has left waiting is sent.
  Facts before_, done_, settled_;
  absl::StatusCode when_repeated_ =
      absl::StatusCode::kOk;  // the answer to the same call when it is done already
};

void InterruptEachStep(CallSweep& sweep, bool is_on_server, const std::string& title, Sweep::Counts& counts) {
  for (const Fault fault :
       {Fault::kPowerBefore, Fault::kPowerAfter, Fault::kDatabaseBefore, Fault::kDatabaseAfter}) {
    if (fault == Fault::kDatabaseAfter && !is_on_server) continue;  // A file loses no answer.
    for (int step = 1;; ++step) {
      try {
        if (!sweep.Interrupt(fault, step)) break;
      } catch (const std::exception& broken) {
        fmt::print("{}, {} step {}: {}\n", title, kFaultNames.at(static_cast<size_t>(fault)), step,
                   broken.what());
        std::fflush(stdout);
        ++counts.violations;
      }
      ++counts.faults;
      counts.with_approval += sweep.has_asked ? 1 : 0;
    }
  }
  counts.named += sweep.named;
}

}  // namespace

void Sweep::Take(World& world, const Scene& scene, const app::Policy& policy, const World::Call& call) {
  const std::string name(policy.name);
  Site& site = world.sites[scene.site];
  const bool is_on_server = !site.database.empty() || name == "records move";
  // Each call with approvals sweeps `clerk approve`, too.
  if (!ChangingOperations().contains(name) || scene.by_approver || is_on_server == world.database.empty())
    return;
  if (!only_.empty() && name != only_) return;
  Counts& counts = counts_[name];
  if (counts.lengths.size() >= calls_of_each_) return;
  SavedWorld saved(world);
  for (const bool with_approvals : {false, true}) {
    CallSweep sweep(world, saved, site,
                    [&] { return Attempt::Prepare(world, scene, policy, call, with_approvals); });
    const std::optional<int> steps = sweep.Measure();
    if (steps.value_or(0) == 0 || !(with_approvals ? sweep.has_asked : counts.lengths.insert(*steps).second))
      break;
    const std::string title =
        fmt::format("{} {} {}", name, scene.detail, with_approvals ? "with approvals" : "alone");
    InterruptEachStep(sweep, is_on_server, title, counts);
  }
  saved.Restore();
}

bool Sweep::Report(const std::set<std::string>& operations, bool needs_all) const {
  Counts sum;
  bool has_all = true;
  fmt::print("{:>6} {:>7} {:>15} {:>6} {:>11}\n", "calls", "faults", "with approvals", "named", "violations");
  for (const std::string& name : operations) {
    if (name == app::ApproveRequest::kPolicy.name || (!only_.empty() && name != only_)) continue;
    const Counts counts = counts_.contains(name) ? counts_.at(name) : Counts();
    fmt::print("{:>6} {:>7} {:>15} {:>6} {:>11}  {}{}\n", counts.lengths.size(), counts.faults,
               counts.with_approval, counts.named, counts.violations, name,
               counts.faults == 0 ? ": NEVER SWEPT" : "");
    has_all &= counts.faults > 0;
    sum.faults += counts.faults;
    sum.with_approval += counts.with_approval;
    sum.violations += counts.violations;
  }
  fmt::print("faults: {}, with approvals: {}, violations: {}\n", sum.faults, sum.with_approval,
             sum.violations);
  return sum.violations == 0 && sum.with_approval > 0 && (has_all || !needs_all);
}

}  // namespace symbolon::world
