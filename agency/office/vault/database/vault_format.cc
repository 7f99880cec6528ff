#include "office/vault/database/vault_format.h"

#include "base/status_macros.h"
#include "office/vault/database/fence.h"

namespace symbolon::office {
namespace {

// Older releases refuse a format that they do not know. The setting carries the mark through a migration.
constexpr uint64_t kNewProgramsOnly = 100;
constexpr char kRefusesOlderPrograms[] = "refuses older programs";
// This second mark adds the same again, and also keeps 0.4.0 out.
constexpr char kKnowsSources[] = "knows sources";

}  // namespace

absl::StatusOr<uint64_t> Database::Format() {
  ASSIGN_OR_RETURN(const uint64_t number, StoredFormat());
  return number < 4 * kNewProgramsOnly && number % kNewProgramsOnly > 0 ? number % kNewProgramsOnly : number;
}

absl::Status Database::SetFormat(uint64_t format) {
  ASSIGN_OR_RETURN(const bool refuses, Settings(*this).Has(kRefusesOlderPrograms));
  ASSIGN_OR_RETURN(const bool knows_sources, Settings(*this).Has(kKnowsSources));
  ASSIGN_OR_RETURN(const bool knows_categories, Settings(*this).Has(kKnowsCategories));
  const uint64_t marks = uint64_t{refuses} + uint64_t{knows_sources} + uint64_t{knows_categories};
  return StoreFormat(format < kFormatUnfinished ? format + marks * kNewProgramsOnly : format);
}

absl::Status RefuseOlderPrograms(Database& database) {
  ASSIGN_OR_RETURN(const bool refuses, Settings(database).Has(kRefusesOlderPrograms));
  if (refuses) return absl::OkStatus();
  RETURN_IF_ERROR(Settings(database).Set(kRefusesOlderPrograms, ""));
  RETURN_IF_ERROR(FenceActs(database));
  ASSIGN_OR_RETURN(const uint64_t format, database.Format());
  return database.SetFormat(format);
}

absl::Status RefuseProgramsWithoutSources(Database& database) {
  ASSIGN_OR_RETURN(const bool refuses, Settings(database).Has(kKnowsSources));
  if (refuses) return absl::OkStatus();
  RETURN_IF_ERROR(RefuseOlderPrograms(database));
  RETURN_IF_ERROR(Settings(database).Set(kKnowsSources, ""));
  ASSIGN_OR_RETURN(const uint64_t format, database.Format());
  return database.SetFormat(format);
}

absl::Status RefuseProgramsWithoutCategories(Database& database) {
  ASSIGN_OR_RETURN(const bool refuses, Settings(database).Has(kKnowsCategories));
  if (refuses) return absl::OkStatus();
  RETURN_IF_ERROR(RefuseProgramsWithoutSources(database));
  RETURN_IF_ERROR(Settings(database).Set(kKnowsCategories, ""));
  ASSIGN_OR_RETURN(const uint64_t format, database.Format());
  return database.SetFormat(format);
}

absl::StatusOr<bool> LacksAdditions(Database& database) {
  ASSIGN_OR_RETURN(const bool needs_it,
                   database.is_server() ? true : Settings(database).Has(kRefusesOlderPrograms));
  ASSIGN_OR_RETURN(const bool has_it, needs_it ? AreActsFenced(database) : true);
  return !has_it;
}

// The index is no part of kAddedSchemas, because a new stamp would make 0.4.0 and this version convert the vault in turn.
absl::Status MakeAdditions(Database& database) {
  if (database.is_server())
    RETURN_IF_ERROR(database.Execute(
        "CREATE INDEX IF NOT EXISTS restricted_versions ON owners (id) WHERE is_restricted = 1"));
  RETURN_IF_ERROR(FenceActs(database));
  return RefuseOlderPrograms(database);
}

absl::Status RaiseFormat(Database& database, uint64_t format) {
  ASSIGN_OR_RETURN(const uint64_t now, database.Format());
  return now >= format ? absl::OkStatus() : database.SetFormat(format);
}

}  // namespace symbolon::office
