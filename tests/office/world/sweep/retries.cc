#include "tests/office/world/sweep/retries.h"

#include <fmt/format.h>

#include "app/admin/approvals.h"
#include "app/admin/staff.h"
#include "app/operations/records.h"
#include "app/registering/operations.h"
#include "app/tasks/tasks.h"
#include "tests/office/world/machine.h"
#include "tests/office/world/stage.h"

namespace symbolon::world {
namespace {

// Says what ties a repeated call to its first attempt.
enum class Tie : uint8_t { kKey, kKeyOfRepeatable, kRevision, kApproval };

// Each run has a passport of its own, so no run needs to be undone.
struct Passport {
  Values row;
  app::RecordSelector Selector() const { return {.words = {row.at("document_number")}}; }
};

// What a call names of its record, as its caller has last seen it.
struct Sight {
  std::string state = "absent";
  app::ChangeRequest request{{}, true};
};

struct Caller {
  app::Principal principal;
  app::CallOptions options;
};

using Deed = std::function<absl::Status(Stage&, const Caller&, const Passport&, const app::ChangeRequest&)>;

template <typename Operation>
absl::Status CallAt(Stage& stage, const Caller& caller, const Operation& request) {
  stage.federation->Wait(1000);
  return stage.home.application().Call(caller.principal, request, caller.options).status();
}

// `more` are the operation's fields after those of every change.
template <typename Operation>
Deed Change(const char* ground, auto... more) {
  return [=](Stage& stage, Caller caller, const Passport&, const app::ChangeRequest& request) {
    caller.options.why.ground = ground;
    return CallAt(stage, caller, Operation{request, more...});
  };
}

template <typename Operation>
Deed Hiding() {
  return [](Stage& stage, const Caller& caller, const Passport&, const app::ChangeRequest& request) {
    Operation hiding{{.attestation = request.attestation}};
    hiding.revision = request.revision;
    return CallAt(stage, caller, hiding);
  };
}

Deed BornIn(const std::string& place) {
  return [=](Stage& stage, const Caller& caller, const Passport&, const app::ChangeRequest& request) {
    app::CorrectRecord correction{request};
    if (request.repeatable) correction.attributes = {{"birth_place", place}};
    if (!request.repeatable) correction.set = {"birth_place=" + place};
    return CallAt(stage, caller, correction);
  };
}

absl::Status Issue(Stage& stage, const Caller& caller, const Passport& passport, const app::ChangeRequest&) {
  return CallAt(stage, caller, app::PublishRecords{{{"travel_document", passport.row}}, 80});
}

struct Story {
  std::string act;
  std::vector<Deed> before;
  Deed deed, opposite;
  std::vector<Tie> ties;
};

std::vector<Story> Stories() {
  using enum Tie;
  const Deed lost = Change<app::SuspendRecord>("lost"), found = Change<app::ReinstateRecord>("lost");
  const Deed hide = Hiding<app::RestrictRecord>(), show = Hiding<app::UnrestrictRecord>();
  const Deed revoke = Change<app::RevokeRecords>("error"),
             revive = Change<app::ReissueRecord>("error", "valid");
  const std::vector all = {kKey, kKeyOfRepeatable, kRevision, kApproval};
  return {{"suspend", {Issue}, lost, found, all},
          {"reinstate", {Issue, lost}, found, lost, all},
          {"correct", {Issue}, BornIn("Hanoi"), BornIn("Hue"), all},
          {"revoke", {Issue}, revoke, revive, all},
          {"reissue", {Issue, revoke}, revive, revoke, {kKey, kRevision}},
          {"restrict", {Issue}, hide, show, {kKey, kRevision}},
          {"unrestrict", {Issue, hide}, show, hide, {kKey, kRevision}},
          {"publish", {}, Issue, revoke, {kKey}}};
}

class RetrySweep {
 public:
  explicit RetrySweep(Stage& stage) : stage_(stage) {}

  // Returns false if the call has fewer steps. That last run has no fault.
  bool Run(const Story& story, Tie tie, Fault fault, int step) {
    const Passport passport = NewPassport();
    for (const Deed& deed : story.before) DoAsOther(deed, passport);
    const Sight first = Look(passport);
    const std::function<absl::Status()> call = CallOf(story, tie, passport, first.request);
    TheMachine().fault = fault;
    TheMachine().steps_left = step;
    const absl::Status status = call();
    const bool has_struck = std::exchange(TheMachine().steps_left, -1) == 0;
    TheMachine().fault = Fault::kPowerBefore;
    if (!has_struck) Must(status);
    if (has_struck && IsPowerCut(fault)) stage_.home.Restart();
    Must(stage_.home.Ask(app::ListTasks{{.send = true}}));

    if (Look(passport).state == first.state) {
      Demand(has_struck, "a call changes nothing; " + story.act);
      // Nothing tells this retry from a new call.
      if (tie == Tie::kKey || tie == Tie::kKeyOfRepeatable) return true;
      DoAsOther(story.deed, passport);
    }
    DoAsOther(story.opposite, passport);
    const Sight newer = Look(passport);
    const absl::Status retried = call();
    Must(stage_.home.Ask(app::ListTasks{{.send = true}}));
    Demand(Look(passport).state == newer.state,
           fmt::format("a late retry undoes a newer act; {}, tie {}, fault {} at step {}: {}", story.act,
                       static_cast<int>(tie), static_cast<int>(fault), step, retried.ToString()));
    if (tie == Tie::kKey || tie == Tie::kKeyOfRepeatable) Must(retried);
    ++retries;
    return has_struck;
  }

  int retries = 0;

 private:
  Passport NewPassport() {
    Entry entry{.person = kWife, .kind = Kind::kPassport};
    Values row = FilledIn(entry.Row(false));
    const int count = ++passports_;
    row["document_number"] = fmt::format("C9{:07}", count);
    row["birth_date"] = fmt::format("{}-{:02}-15", 1930 + count / 12, 1 + count % 12);
    row["mrz"] = ZoneOf(row);
    return {row};
  }

  Sight Look(const Passport& passport) {
    const auto shown = stage_.home.Ask(app::ShowRecord{passport.Selector()});
    if (absl::IsNotFound(shown.status())) return {};
    Must(shown.status());
    const uint64_t number = shown->attestation_number.value().value();
    Sight sight{fmt::format("{} {} {} {}", number, shown->state.status, shown->restricted,
                            StatusName(stage_.federation->ledger().state().StatusOf(number).value()))};
    sight.request.attestation = {*shown->attestation_number};
    sight.request.revision = shown->state.revision;
    return sight;
  }

  // Approval rules do not bind a connector.
  void DoAsOther(const Deed& deed, const Passport& passport) {
    using enum app::Right;
    const auto other = app::Principal::Connector(
        "other", {kPublish, kCorrect, kReissue, kSuspend, kReinstate, kRevoke, kRestrict});
    Must(deed(stage_, {other, {}}, passport, Look(passport).request));
  }

  std::function<absl::Status()> CallOf(const Story& story, Tie tie, const Passport& passport,
                                       app::ChangeRequest request) {
    if (tie != Tie::kRevision) request.revision.reset();
    request.repeatable = tie == Tie::kKeyOfRepeatable;
    if (tie == Tie::kApproval) {
      const Caller approver{stage_.home.Clerk("approver", ""), {}};
      const absl::Status asked = story.deed(stage_, {stage_.home.Clerk("asker", ""), {}}, passport, request);
      Demand(ReasonOf(asked) == "approval_needed", "a change lacks its approval; " + asked.ToString());
      const uint64_t number = Must(stage_.home.Ask(app::ListRequests())).requests.back().request;
      return [=, this] { return CallAt(stage_, approver, app::ApproveRequest{number, true}); };
    }
    Caller caller{app::Principal::SystemUser(app::Channel::kTerminal), {}};
    if (tie != Tie::kRevision) caller.options.keyed_call = {passport.row.at("document_number")};
    return [=, this] { return story.deed(stage_, caller, passport, request); };
  }

  Stage& stage_;
  int passports_ = 0;
};

}  // namespace

void SweepLateRetries(Stage& stage) {
  RetrySweep sweep(stage);
  for (const Tie tie : {Tie::kKey, Tie::kKeyOfRepeatable, Tie::kRevision, Tie::kApproval}) {
    for (const Story& story : Stories()) {
      if (std::ranges::count(story.ties, tie) == 0) continue;
      if (tie == Tie::kApproval) {
        for (const char* const name : {"asker", "approver"}) stage.home.Clerk(name, "");
        Must(stage.home.Ask(app::SetApprovalRule{story.act}));
      }
      for (const Fault fault :
           {Fault::kPowerBefore, Fault::kPowerAfter, Fault::kDatabaseBefore, Fault::kDatabaseAfter}) {
        if (fault == Fault::kDatabaseAfter && stage.home.database.empty()) continue;
        for (int step = 1; sweep.Run(story, tie, fault, step);) ++step;
      }
    }
  }
  fmt::print("late retries: {}\n", sweep.retries);
}

}  // namespace symbolon::world
