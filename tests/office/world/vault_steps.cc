// What an administrator does to a whole vault.

#include "app/admin/backups.h"
#include "app/admin/migration.h"
#include "app/admin/periodic_tasks.h"
#include "app/admin/staff.h"
#include "app/operations/filing.h"
#include "app/publishing/tables.h"
#include "app/publishing/whole_vault.h"
#include "app/tasks/cases.h"
#include "app/tasks/tasks.h"
#include "client/audit/export.h"
#include "client/offline/predecessors.h"
#include "office/rules/jurisdiction.h"
#include "office/vault/database/postgres.h"
#include "office/vault/records/recovery_notes.h"
#include "tests/office/world/auditor.h"
#include "tests/office/world/steps.h"

namespace symbolon::world {
namespace {

int DrawSite(World& world) {
  return world.OneIn(6) ? 1 - world.main_state : world.main_state;
}

// Returns the new office's code.
std::string OpenOffice(World& world, int at) {
  Site& site = world.sites[at];
  app::SetOffices request;
  if (site.settings.offices_made == 0 && world.OneIn(2))
    request.local_types = office::TypeBit(*identity::FindRecordType("birth"));
  std::string code = fmt::format("O{}", ++site.settings.offices_made), table = "code,name,parent\n";
  site.settings.offices.push_back(code);
  for (const std::string& one : site.settings.offices) table += fmt::format("{0},Office {0},\n", one);
  request.file = site.Write("offices.csv", table);
  Scene scene = world.WholeVault(at, /*must_finish=*/true);
  scene.detail = code + (request.local_types ? " with local numbers" : "");
  world.Do(scene, request);
  return code;
}

void AddOffice(World& world) {
  const int site = DrawSite(world);
  const std::string code = OpenOffice(world, site);
  for (Entry& entry : world.entries) {
    if (entry.site == site && !world.given.contains(entry.id) && (entry.office.empty() || world.OneIn(2)))
      entry.office = code;
  }
}

// An office closes, or gives one record away. The other office then publishes the register that it has inherited.
void HandOver(World& world) {
  const Entry example = *world.Draw([](const Entry& entry) { return entry.site != kOutpost; });
  std::vector<std::string>& offices = world.sites[example.site].settings.offices;
  app::HandOverRecords request{example.office.empty() ? "*" : example.office,
                               offices.empty() ? "" : world.OneOf(offices)};
  if (request.to.empty() || request.to == request.from) request.to = OpenOffice(world, example.site);
  const bool is_split = world.IsLive(example) && world.OneIn(2);
  if (is_split) request.records.attestation = {world.AttestationOf(example)};
  if (!is_split) std::erase(offices, example.office);
  Entries moved = world.Where([&](const Entry& entry) {
    return is_split ? entry.id == example.id : entry.site == example.site && entry.office == example.office;
  });
  for (Entry* const entry : moved) entry->office = request.to;
  std::erase_if(moved, [&](const Entry* entry) { return !world.given.contains(entry->id); });
  // Only the clerks of its own office can name a restricted record.
  const bool is_by_owner = is_split && world.sites[example.site].settings.needs_approvals;
  world.Do({.site = example.site,
            .office = is_by_owner ? example.office : "",
            .entries = moved,
            .detail = fmt::format("{} to {} split={:d}", request.from, request.to, is_split),
            .must_finish = true},
           request);
  world.Check();
  if (world.OneIn(2)) PublishRegisters(world, moved, /*corrects=*/true);
}

// The numbers of births get their year, or lose it. An office may publish before it has renumbered.
void Renumber(World& world) {
  const int at = DrawSite(world);
  Site& site = world.sites[at];
  site.settings.numbers_have_year ^= true;
  site.was_renumbered = true;
  world.Trace("the numbers of births are built in the other way");
  std::map<std::string, Entries> registers;
  for (Entry* const entry : world.WholeVault(at).entries) {
    if (entry->Type() == "birth") registers[entry->office].push_back(entry);
  }
  for (const auto& [office, births] : registers) {
    world.is_renumbering = true;
    if (world.OneIn(2)) PublishRegisters(world, births, /*corrects=*/true);
    world.is_renumbering = false;
    const Scene scene{.site = at, .office = office, .entries = births, .must_finish = true};
    const app::RenumberRecords request{WriteTable(world, births),
                                       WriteMapping(world, *births[0], site.settings.numbers_have_year)};
    const auto result = world.Do(scene, request);
    // By a slow clock, the newest births lie in the future. Their refusal tells the office so.
    if (result.reply && result.reply->refused > 0 && site.clock_error_ms < 0) {
      site.clock_error_ms = 0;
      world.Do(scene, request);
    }
    world.Check();
    if (world.OneIn(2)) PublishRegisters(world, births, /*corrects=*/true);
  }
}

template <typename Operation>
void TagAt(World& world, int site) {
  if (world.Do(world.WholeVault(site), Operation()).effect == Effect::kYes)
    world.sites[site].untagged.clear();
}

void RenewKey(World& world) {
  const Scene scene = world.WholeVault(DrawSite(world));
  Site& site = world.sites[scene.site];
  world.federation->RenewKey(site.state, site.key_id++);
  site.Configure();
  world.may_be_replaced = world.given;
  world.Do(scene, app::ReissueAllRecords());
}

void Rekey(World& world) {
  const int at = DrawSite(world);
  world.Do(world.WholeVault(at, /*must_finish=*/true), app::RekeyVault{true});
  world.sites[at].was_rekeyed = true;
  world.sites[1 - at].has_partner = false;  // The partner needs the new card.
}

// A backup of the database opens only with the key file of its time.
void CopyKeyFile(const Site& site, const char* from, const char* to) {
  std::filesystem::copy_file(site.folder / from, site.folder / to,
                             std::filesystem::copy_options::overwrite_existing);
}

void Sql(const World& world, const std::string& sql) {
  Must(Must(office::OpenPostgres(world.database))->Execute(sql));
}

void ForEachTable(const World& world, std::string_view schema, std::string_view sql) {
  Sql(world,
      fmt::format(
          "DO $$ DECLARE t name; BEGIN FOR t IN SELECT tablename FROM pg_tables WHERE schemaname = '{}' "
          "LOOP EXECUTE format('{}', t); END LOOP; END $$",
          schema, sql));
}

// The backup then brings erased records back into the vault. Only the ledger says that they have ended.
void LoseErasuresFile(World& world, int at) {
  world.Trace("the file of erasures is lost");
  std::filesystem::remove(office::ErasuresFile(world.sites[at].folder / "records.vault"));
  const World::Backup& backup = world.backups.at(at);
  for (const int id : backup.stored) {
    if (world.entries[id].site != at || !world.erased.contains(id)) continue;
    world.judge.Note(world.entries[id], Effect::kYes, [](Fate& fate) {
      if (fate.life == Life::kErased) fate.life = Life::kRevoked;
    });
  }
}

void FoundSuccessor(World& world) {
  // Only a vault that has attested something moves.
  for (int site = 0; site < std::ssize(world.sites); ++site) {
    const auto is_live = [&](const Entry* entry) { return world.IsLive(*entry); };
    Entry* const fresh =
        world.Draw([&](const Entry& one) { return one.site == site && !world.given.contains(one.id); });
    if (fresh != nullptr && std::ranges::none_of(world.WholeVault(site).entries, is_live))
      Register(world, *fresh);
    if (std::ranges::none_of(world.WholeVault(site).entries, is_live)) return;
  }
  world.CheckAll();
  const std::string exported = world.folder / "export", checkpoint = world.federation->Checkpoint();
  std::filesystem::remove_all(exported);
  Site& post = world.border.post();
  Must(ExportFromNode({}, Must(LoadProfile(post.profile())), exported));
  const std::string agreement = post.Write("agreement", checkpoint);

  world.Succeed(checkpoint);
  Must(offline::AddPredecessor(exported, agreement, offline::PostOf(post.profile()), {}));
  for (int site = 0; site < std::ssize(world.sites); ++site) {
    // Restricted records move, too, so no clerk can do this.
    const bool has_clerks = std::exchange(world.sites[site].settings.needs_approvals, false);
    // If the power fails after the move has ended, its repetition finds nothing to do. The border sees whether all has moved.
    Scene scene = world.WholeVault(site, /*must_finish=*/true);
    scene.may_be_refused = true;
    const absl::Status moved = world.Do(scene, app::ReattestVault{exported, agreement, true}).status;
    if (!absl::IsFailedPrecondition(moved)) Must(moved);
    world.sites[site].settings.needs_approvals = has_clerks;
    world.Do(world.WholeVault(site, /*must_finish=*/true), app::TagRecords());
    world.sites[site].untagged.clear();
  }
  world.last_operation = app::ReattestVault::kPolicy.name;
}

void MoveToServer(World& world) {
  Site& site = world.sites[world.main_state];
  if (world.database.empty()) return;
  if (site.database.empty()) Sql(world, "DROP SCHEMA public CASCADE; CREATE SCHEMA public");
  site.Restart();
  world.Do(world.WholeVault(world.main_state, /*must_finish=*/true), app::MoveVault{world.database, true});
  site.database = world.database;
  site.Restart();
  world.backups.erase(world.main_state);
}

// What would have waited as a new row is attested already, so a merge suspends it until a clerk has compared the two records.
void NoteCopiesOfEnded(World& world) {
  const auto has_ended = [](const Fate& fate) {
    return !fate.causes.empty() || fate.is_in_doubt || (fate.life != Life::kAbsent && !fate.IsLive());
  };
  const Entries copies = world.Where([&](const Entry& copy) {
    return std::ranges::any_of(world.entries, [&](const Entry& other) {
      return std::set{copy.site, other.site} == std::set<int>{world.main_state, kOutpost} &&
             other.person == copy.person && other.Type() == "birth" && copy.Type() == "birth" &&
             world.judge.Possibly(other, has_ended);
    });
  });
  // The second birth follows the first in the list. Both fates are read before either changes.
  std::set<const Entry*> must_end;
  for (const Entry* const copy : copies) {
    if (copy->kind > Kind::kSecondBirth) continue;
    const Entry& other = world.entries[copy->id + (copy->kind == Kind::kBirth ? 1 : -1)];
    const bool has_decision = world.judge.Surely(other, [](const Fate& fate) {
      return !fate.is_in_doubt && (fate.life == Life::kRevoked || (fate.IsLive() && !fate.IsGood()));
    });
    if (has_decision && world.judge.Surely(*copy, &Fate::IsGood) && world.AreLinked(*copy, other))
      must_end.insert(copy);
  }
  for (const Entry* const copy : copies) {
    world.judge.Note(*copy, must_end.contains(copy) ? Effect::kYes : Effect::kMaybe, [](Fate& fate) {
      if (fate.IsLive()) fate.causes.insert("duplicate");
    });
  }
}

void MergeOutpost(World& world) {
  Site& site = world.sites[world.main_state];
  if (world.database.empty()) return;
  if (site.database.empty()) MoveToServer(world);
  app::MergeVaults request{.yes = true};
  if (std::ssize(world.sites) > kOutpost && !site.settings.numbers_have_year) {
    const std::string code = OpenOffice(world, world.main_state);
    request.merge = {code + "=" + world.sites[kOutpost].profile()};
    site.untagged.insert(world.sites[kOutpost].untagged.begin(), world.sites[kOutpost].untagged.end());
    // A vault is not merged while refused rows wait in it.
    const app::Tasks tasks = Must(world.sites[kOutpost].Ask(app::ListTasks()));
    for (const app::RefusedInput& one : tasks.refused)
      Must(world.sites[kOutpost].Ask(app::ListTasks{{.dismiss = {one.item}}}));
    world.sites.pop_back();
    NoteCopiesOfEnded(world);
    for (auto& publication : world.publications) {
      if (publication.site != kOutpost) continue;
      publication.site = world.main_state;
      publication.number += uint64_t{1} << 40;
    }
    for (Entry* const entry : world.Where([](const Entry& one) { return one.site == kOutpost; })) {
      entry->site = world.main_state;
      entry->office = code;
      entry->is_merged = true;
    }
    world.backups.erase(world.main_state);
  }
  world.Do(world.WholeVault(world.main_state, /*must_finish=*/true), request);
}

void LetTimePass(World& world, uint64_t hours) {
  world.Trace(fmt::format("{} hours pass", hours));
  world.federation->Wait(hours * 3'600'000);
  world.border.post().Restart();
  for (Site& site : world.sites) {
    site.Restart();  // Its caches expire by the machine's own clock, which has not jumped.
    if (site.has_lists) Must(site.Ask(app::PublishStatusLists()));
  }
}

// The error lasts until the office is told of it.
void UpsetClock(World& world) {
  constexpr std::array kErrorsInHours = {13, -13, 24, 800 * 24, 800 * 24, -800 * 24};
  Site& site = world.sites[DrawSite(world)];
  const int64_t hours = world.OneOf(kErrorsInHours);
  world.Trace(fmt::format("{}: the clock is off by {} hours", site.folder.filename().string(), hours));
  site.clock_error_ms = hours * 3'600'000;
}

}  // namespace

void BackUp(World& world, int at) {
  Site& site = world.sites[at];
  world.Trace(site.folder.filename().string() + ": backup");
  AuditRecords(world);
  if (site.database.empty()) {
    std::filesystem::remove(site.folder / "backup");
    Must(site.Ask(app::BackUpVault{site.folder / "backup", Passphrase}));
  } else {
    Sql(world, "DROP SCHEMA IF EXISTS backup CASCADE; CREATE SCHEMA backup");
    ForEachTable(world, "public", "CREATE TABLE backup.%1$I AS TABLE %1$I");
    CopyKeyFile(site, "records.vault.key", "backup.key");
  }
  for (auto& publication : world.publications) publication.is_backed_up |= publication.site == at;
  world.backups.insert_or_assign(at, World::Backup{world.judge, site.settings, world.entries, world.stored});
}

void Restore(World& world, int at) {
  const Scene scene = world.WholeVault(at, /*must_finish=*/true);
  Site& site = world.sites[at];
  if (!world.backups.contains(at)) BackUp(world, at);
  const World::Backup& backup = world.backups.at(at);
  AuditRequests(site);
  site.Restart();
  if (world.OneIn(3)) LoseErasuresFile(world, at);
  site.settings.needs_approvals = site.has_partner = false;
  if (site.database.empty()) {
    std::filesystem::remove(site.folder / "records.vault");
    world.Do(scene, app::PlaceBackup{site.folder / "backup", Passphrase});
  } else {
    ForEachTable(world, "public", "TRUNCATE %1$I");
    ForEachTable(world, "backup", "INSERT INTO %1$I TABLE backup.%1$I");
    CopyKeyFile(site, "backup.key", "records.vault.key");
  }
  world.Do(scene, app::FinishRestore{!site.database.empty()});
  site.settings = backup.settings;
  site.was_restored = true;
  world.due_notices.clear();
  std::erase_if(world.sure_duplicates, [&](int id) { return world.entries[id].site == at; });
  if (site.was_rekeyed) world.sites[1 - at].has_partner = false;
  std::erase_if(world.publications, [&](const auto& one) { return one.site == at && !one.is_backed_up; });
  const Entries own = world.Where([&](const Entry& entry) { return entry.site == at; });
  for (Entry* const entry : own) {
    entry->office = backup.entries[entry->id].office;
    if (!backup.stored.contains(entry->id)) world.stored.erase(entry->id);
    if (world.judge.Restore(*entry, backup.judge)) site.lost_types.insert(entry->TypeOnLedger());
  }
  RevokeLost(world, at);
}

app::PublishTable EmptyTable(World& world, int at) {
  Entry* const example = world.Where([&](const Entry& entry) { return entry.site == at; }).at(0);
  return {{.file = WriteTable(world, {example}, {"leave_out"}),
           .mapping = WriteMapping(world, *example, world.sites[at].settings.numbers_have_year),
           .yes = true}};
}

void RevokeLost(World& world, int at) {
  app::PublishTable request = EmptyTable(world, at);
  request.revoke_lost = true;
  world.Do({.site = at, .detail = "--revoke-lost", .must_finish = true}, request);
}

void OutliveRetention(World& world) {
  LetTimePass(world, uint64_t{370} * 24);
  // Whatever signs first destroys the records whose time is over. Their papers keep their status.
  // A passport is kept until it expires.
  for (int site = 0; site < std::ssize(world.sites); ++site)
    world.Do(world.WholeVault(site, /*must_finish=*/true), app::TagRecords());
  world.Check();
  for (const Entry& entry : world.entries)
    world.judge.Note(entry, Effect::kYes,
                     [&](Fate& fate) { fate.is_in_doubt |= !fate.is_kept_longer && !entry.IsDocument(); });
}

std::vector<Step> VaultSteps() {
  return {
      {{"clerk set-offices"}, 3, AddOffice},
      {{"records hand-over"}, 3, HandOver},
      {{"records renumber"}, 3, Renumber},
      {{"records tag"}, 2, [](World& world) { TagAt<app::TagRecords>(world, DrawSite(world)); }},
      {{"periodic tagging"}, 1, [](World& world) { TagAt<app::TagNewRecords>(world, DrawSite(world)); }},
      {{"records reissue all"}, 1, RenewKey},
      {{"records backup"}, 2, [](World& world) { BackUp(world, DrawSite(world)); }},
      {{"records place-backup", "records restore"}, 2, [](World& world) { Restore(world, DrawSite(world)); }},
      {{},
       2,
       [](World& world) {
         world.Do(world.WholeVault(DrawSite(world), /*must_finish=*/true), app::CheckRecords());
       }},
      {{"records rekey"}, 2, Rekey},
      {{"records reattest"}, 1, FoundSuccessor},
      {{"records move"}, 3, MoveToServer},
      {{"records migrate"}, 3, MergeOutpost},
      {{}, 6, UpsetClock},
      {{}, 2, [](World& world) { LetTimePass(world, 1 + world.Below(300)); }}};
}

}  // namespace symbolon::world
