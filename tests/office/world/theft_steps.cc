// A thief signs with an office's key. The office recovers as docs/guides/stolen-computer.md says, and then the judge expects every
// paper to be as if there had been no theft.

#include "app/operations/record_changes.h"
#include "base/error_reason.h"
#include "tests/office/world/rows.h"
#include "tests/office/world/steps.h"

namespace symbolon::world {
namespace {

ledger::Status StatusOnLedger(World& world, const Entry& entry) {
  return world.federation->ledger().state().StatusOf(world.AttestationOf(entry).value()).value();
}

// Returns the status that the thief has given to the victim's paper.
ledger::Status SignWithStolenKey(World& world, const Entry& victim) {
  Site& site = world.sites[victim.site];
  const bool is_valid = StatusOnLedger(world, victim) == ledger::Status::kValid;
  const ledger::Status opposite = is_valid ? ledger::Status::kSuspended : ledger::Status::kValid,
                       status = world.OneIn(3) ? ledger::Status::kRevoked : opposite;
  world.Trace(fmt::format("a thief sets the {} to {}", victim.Title(), StatusName(status)));
  world.federation->ForgeStatus(site.state, site.key_id, {world.AttestationOf(victim).value(), status, {}});
  world.judge.Note(victim, Effect::kYes, [](Fate&) {});  // A backup from before lacks this change.
  if (world.OneIn(3)) {
    world.Trace("the thief attests a birth");
    world.federation->ForgeBirth(site.state, site.key_id);
    site.lost_types.insert("birth");
  }
  return status;
}

// The victim may have been revoked meanwhile, so a repair may be refused. The border then sees whether that was right.
Scene RepairOf(Entry& victim) {
  Scene scene = About(victim, "to undo the theft");
  scene.must_finish = scene.may_be_refused = true;
  return scene;
}

app::ChangeRequest Naming(World& world, const Entry& victim) {
  return {{.attestation = {world.AttestationOf(victim)}}};
}

void UndoRevocation(World& world, Entry& victim) {
  world.may_be_replaced.insert(victim.id);
  const auto reissue = [&](const char* decision) {
    return world.Do(RepairOf(victim), app::ReissueRecord{Naming(world, victim), decision});
  };
  const auto first = reissue("");
  // A record that returns may wait as a new row would. The clerk knows that it was the thief who had ended it.
  const bool waits = ReasonOf(first.status) == "needs_decision" && MayWait(world, victim);
  const bool is_done_alone = waits ? reissue("valid").reply.has_value() : first.reply.has_value();
  Demand(!is_done_alone || !world.sites[victim.site].settings.needs_approvals,
         "one clerk has undone a revocation; " + victim.Title());
}

void UndoSuspension(World& world, Entry& victim) {
  for (const char* const cause : {"restore", "unknown"})
    world.Do(RepairOf(victim), app::ReinstateRecord{Naming(world, victim), cause});
}

// If the thief has revoked the paper, the clerk may be told so instead.
void SuspendAsLost(World& world, Entry& victim) {
  Scene scene = RepairOf(victim);
  scene.ground = "lost";
  const auto outcome = world.Do(scene, app::SuspendRecord{Naming(world, victim)});
  world.judge.Note(victim, ReasonOf(outcome.status) == "needs_decision" ? Effect::kMaybe : outcome.effect,
                   [](Fate& fate) { fate.causes.insert("lost"); });
}

// The vault keeps its causes, so a new version is suspended, too.
void UndoReinstatement(World& world, Entry& victim) {
  world.may_be_replaced.insert(victim.id);
  if (world.OneIn(2)) world.Do(RepairOf(victim), app::ReissueRecord{Naming(world, victim)});
  if (StatusOnLedger(world, victim) == ledger::Status::kValid) SuspendAsLost(world, victim);
}

void Steal(World& world) {
  // While OpenCRVS has revoked a birth, no clerk can reissue it.
  Entry* const victim = world.Draw([&](const Entry& entry) {
    return world.IsLive(entry) &&
           !world.judge.Possibly(entry, [](const Fate& fate) { return fate.causes.contains("opencrvs"); });
  });
  if (victim == nullptr) return;
  if (world.OneIn(3)) Suspend(world, *victim);
  world.Check();
  // A shared vault cannot tell a theft from a database that has lost changes. It refuses all work until it is recovered.
  const bool is_shared = !world.sites[victim->site].database.empty();
  const bool restores = victim->site != kOutpost && (world.OneIn(3) || is_shared);
  if (restores) BackUp(world, victim->site);
  const ledger::Status forged = SignWithStolenKey(world, *victim);
  world.Meet(Hazard::kTheft);
  // Like any paper that was red, it must not turn green while its holder's death is confirmed.
  if (forged != ledger::Status::kValid) world.NoteRed(*victim);

  // A clerk who knows nothing of it yet can still decide against the record.
  const bool is_decided = !restores && world.OneIn(3);
  if (is_decided) world.OneOf(std::array{SuspendAsLost, Revoke, Erase})(world, *victim);
  const absl::Status published = world.sites[victim->site].Ask(EmptyTable(world, victim->site)).status();
  Demand(is_decided || published.message().find("with your key") != std::string::npos ||
             ReasonOf(published) == "vault_behind",
         "a theft is not reported; " + published.ToString());

  (restores ? Restore : RevokeLost)(world, victim->site);
  if (forged == ledger::Status::kRevoked) UndoRevocation(world, *victim);
  if (forged == ledger::Status::kSuspended) UndoSuspension(world, *victim);
  if (forged == ledger::Status::kValid) UndoReinstatement(world, *victim);
  world.last_operation = "a theft";
}

}  // namespace

std::vector<Step> TheftSteps() {
  return {{{}, 5, Steal}};
}

}  // namespace symbolon::world
