// Two sources, or a source and a clerk, decide about the same thing.

#include <absl/strings/match.h>
#include <absl/strings/str_replace.h>

#include "app/admin/staff.h"
#include "app/operations/record_changes.h"
#include "app/operations/retention.h"
#include "app/publishing/tables.h"
#include "app/tasks/tasks.h"
#include "app/verifying/statuses.h"
#include "base/error_reason.h"
#include "files/atomic_file.h"
#include "tests/office/world/steps.h"

namespace symbolon::world {
namespace {

Entry* DrawPassport(World& world) {
  return world.Draw([&](const Entry& one) { return one.IsDocument() && world.IsLive(one); });
}

void ExpectPlace(World& world, const Entry& entry, Effect effect, const std::string& place) {
  world.judge.Note(entry, effect, [&](Fate& fate) { fate.by_hand["birth_place"] = place; });
}

// A clerk corrects a value twice, and each time the register follows one export late. At last it has a new value of its own.
void FollowCorrections(World& world) {
  Entry* const entry = DrawPassport(world);
  if (entry == nullptr) return;
  ExportToTheEnd(world, *entry);
  for (const std::string place : {"Hanoi", "Sapa"}) {
    for (Effect effect = Effect::kMaybe; effect == Effect::kMaybe; world.Check()) {
      effect =
          world
              .Do(About(*entry, place), app::CorrectRecord{{{.attestation = {world.AttestationOf(*entry)}}},
                                                           {"birth_place=" + place}})
              .effect;
      ExpectPlace(world, *entry, effect == Effect::kMaybe ? effect : Effect::kYes, place);
      world.may_be_replaced.insert(entry->id);
    }
    ExportToTheEnd(world, *entry);
    entry->adopted["birth_place"] = place;
    ExportToTheEnd(world, *entry);
  }
  entry->adopted["birth_place"] = fmt::format("Village {}", entry->times_given);
  world.judge.Note(*entry, Effect::kYes, [](Fate& fate) { fate.by_hand.erase("birth_place"); });
  ExportToTheEnd(world, *entry);
  Demand(absl::EqualsIgnoreCase(world.border.Newest(*entry)->values.at("birth_place"),
                                world.RowOf(*entry).at("birth_place")),
         "a stale correction overrules the register; " + entry->Title());
}

void NoteCause(World& world, const Entry& entry, Effect effect, const std::string& cause, bool suspends) {
  world.judge.Note(entry, effect, [&](Fate& fate) {
    fate.causes.erase(cause);
    if (suspends) fate.causes.insert(cause);
  });
}

// The police have a mapping of their own, with another status column.
void ListByPolice(World& world) {
  Entry* const entry = DrawPassport(world);
  if (entry == nullptr) return;
  // Repeating a row that a clerk has overruled only opens a case. The histories of the guarantees judge that.
  const auto has_cause = [](const Fate& fate) { return fate.causes.contains("police"); };
  const bool is_listed =
      world.listed_by_police.contains(entry->id) || world.judge.Possibly(*entry, has_cause);
  const bool suspends = !is_listed && !world.OneIn(4);
  const auto of_police = [&](const char* name, const std::string& file) {
    return world.sites[entry->site].Write(
        name, *world.tables.insert(
                  absl::StrReplaceAll(Must(files::ReadWholeFile(file, 1 << 20)),
                                      {{"year,status", "year,alert"}, {"status.status", "status.alert"}})));
  };
  const Scene scene = About(*entry, fmt::format("police suspends={:d}", suspends));
  const app::PublishTable list{
      {.file = of_police("police.csv", WriteTable(world, {entry}, {suspends ? "suspended" : "valid"})),
       .mapping = of_police("police.toml", WriteMapping(world, *entry, false)),
       .skip_bad = true,
       .yes = true}};
  const auto result = LetThroughIfHeld(world, scene, list, world.Do(scene, list));
  if (result.effect == Effect::kNo) Must(result.status);
  if (suspends) world.listed_by_police.insert(entry->id);
  if (!suspends && result.effect == Effect::kYes) world.listed_by_police.erase(entry->id);
  // The status counts even if the row has other values than the record.
  NoteCause(world, *entry, result.effect, "police", suspends);
}

void OrderByCourt(World& world) {
  Entry* const entry = DrawPassport(world);
  if (entry == nullptr) return;
  const std::string reference = world.OneIn(2) ? "Civil 12" : "Criminal 7",
                    cause = "court_order " + reference;
  const bool suspends =
      !world.judge.Surely(*entry, [&](const Fate& fate) { return fate.causes.contains(cause); });
  Scene scene = About(*entry, reference);
  scene.ground = "court_order";
  scene.must_finish = true;
  const app::ChangeRequest record{{.attestation = {world.AttestationOf(*entry)}}};
  NoteCause(world, *entry,
            suspends ? world.Do(scene, app::SuspendRecord{record, reference}).effect
                     : world.Do(scene, app::ReinstateRecord{record, "", reference}).effect,
            cause, suspends);
}

}  // namespace

std::vector<Step> RivalSteps() {
  return {{{}, 1, FollowCorrections}, {{}, 3, ListByPolice}, {{}, 3, OrderByCourt}};
}

}  // namespace symbolon::world
