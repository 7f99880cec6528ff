#pragma once
// A copy of all that a call can change in the world: its files, its database and its ledger.

#include <filesystem>
#include <memory>

#include "tests/office/world/world.h"

namespace symbolon::world {

// Replaces the folder `to` with a copy of `from`.
void CopyFolder(const std::filesystem::path& from, const std::filesystem::path& to);

// Ends the programs of all sites. Each starts again with its next call.
void EndPrograms(World& world);

// Only one of these may use the database at a time.
class SavedWorld {
 public:
  explicit SavedWorld(World& world);
  ~SavedWorld();
  SavedWorld(const SavedWorld&) = delete;
  SavedWorld& operator=(const SavedWorld&) = delete;

  // Puts everything back, and ends the programs.
  void Restore();

 private:
  World& world_;
  const std::filesystem::path files_;
  const std::shared_ptr<const Federation::Shared> ledger_;
};

}  // namespace symbolon::world
