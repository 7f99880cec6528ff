#include "tests/office/world/sweep/saved_world.h"

#include "office/vault/database/postgres.h"

namespace symbolon::world {
namespace {

constexpr char kSaveTables[] = R"(
DROP SCHEMA IF EXISTS saved CASCADE; CREATE SCHEMA saved;
DO $$ DECLARE t name; BEGIN
  FOR t IN SELECT tablename FROM pg_tables WHERE schemaname = 'public' LOOP
    EXECUTE format('CREATE TABLE saved.%1$I AS TABLE public.%1$I', t);
  END LOOP;
END $$)";

// Emptying a table is slow, so this leaves alone those that have not changed.
constexpr char kRestoreTables[] = R"(
DO $$ DECLARE t name; differs bool; BEGIN
  IF NOT EXISTS (SELECT FROM pg_tables WHERE schemaname = 'saved') THEN
    DROP SCHEMA public CASCADE; CREATE SCHEMA public;
  END IF;
  FOR t IN SELECT tablename FROM pg_tables WHERE schemaname = 'saved' LOOP
    EXECUTE format('SELECT EXISTS (TABLE saved.%1$I EXCEPT ALL TABLE public.%1$I) OR '
                   'EXISTS (TABLE public.%1$I EXCEPT ALL TABLE saved.%1$I)', t) INTO differs;
    IF differs THEN EXECUTE format('TRUNCATE public.%1$I; INSERT INTO public.%1$I TABLE saved.%1$I', t); END IF;
  END LOOP;
END $$)";

void RunOnServer(const World& world, const char* sql) {
  if (!world.database.empty()) Must(Must(office::OpenPostgres(world.database))->Execute(sql));
}

}  // namespace

void CopyFolder(const std::filesystem::path& from, const std::filesystem::path& to) {
  std::filesystem::remove_all(to);
  std::filesystem::copy(from, to, std::filesystem::copy_options::recursive);
}

void EndPrograms(World& world) {
  for (Site& site : world.sites) site.Restart();
  world.border.post().Restart();
}

SavedWorld::SavedWorld(World& world)
    : world_(world), files_(world.folder.string() + "-saved"), ledger_(world.federation->Copy()) {
  EndPrograms(world_);
  CopyFolder(world_.folder, files_);
  RunOnServer(world_, kSaveTables);
}

SavedWorld::~SavedWorld() {
  std::error_code ignored;
  std::filesystem::remove_all(files_, ignored);
}

void SavedWorld::Restore() {
  EndPrograms(world_);
  CopyFolder(files_, world_.folder);
  RunOnServer(world_, kRestoreTables);
  world_.federation->GoBackTo(*ledger_);
}

}  // namespace symbolon::world
