#pragma once
// The mappings with which an office has published (vault/sources/mapping_store.h). Its next table with the same columns is understood
// in the same way.

#include <absl/status/statusor.h>

#include <functional>
#include <string>

#include "client/observer.h"
#include "office/model/stored_mapping.h"
#include "tables/mapping.h"
#include "tables/proposal/proposal.h"

namespace symbolon::office {

class Vault;

// Returns those that can be parsed, the newest first.
std::vector<Remembered> AllRemembered(const StoredMappings& stored);

// Empty when no table with these columns was published.
absl::StatusOr<std::optional<Remembered>> RememberedMapping(const StoredMappings& stored,
                                                            const TableSample& table);
absl::StatusOr<std::optional<Remembered>> RememberedMapping(const StoredMappings& stored,
                                                            const std::vector<std::string>& names);

// For a table with other columns: adds what was said about single columns with the same names, in records of the same type.
// `guess` is what the program makes of the table without it.
void AddWhatWasSaid(const StoredMappings& stored, const Proposal& guess, ProposalOptions& options);

// Returns the remembered mappings of the proposal's type whose columns are all in its table.
std::vector<Remembered> MappingsThatFit(const StoredMappings& stored, const Proposal& proposal);

// Chooses no attribute for the columns that `guess` reads, but that the tables of `earlier` have left unread.
// Otherwise all their records would count as corrected.
void KeepColumnsUnread(const std::vector<Remembered>& earlier, const Proposal& guess,
                       ProposalOptions& options);

// Returns the name under which a mapping for these columns is remembered, if it has no open question.
std::string NameOfAnsweredMapping(const std::vector<std::string>& columns);

// Returns the edit that adds this mapping to an office's, after the publication with that number, or 0. Comments that show cells of the table are not kept.
absl::StatusOr<std::function<void(StoredMappings&)>> RememberingOf(const std::string& table_file,
                                                                   const std::string& mapping_file,
                                                                   uint64_t publication);

// Reads the folder `mappings` beside this file, where releases before 0.4.0 remembered them.
StoredMappings MappingFilesBeside(const std::string& profile_file);
// Returns those of the files that a proposal may use although it cannot unlock the vault at `place`.
StoredMappings CurrentMappingFiles(const std::string& profile_file, const std::string& place);
// Notes which those are: a file is left out once its answers are replaced, discarded, assigned to an office, or in question.
absl::Status ListCurrentMappingFiles(Vault& vault, const std::string& profile_file);
// Replaces the file with this mapping's name, if there is one.
absl::Status ReplaceMappingFile(const std::string& profile_file, const StoredMapping& current);
// Brings the files into the vault, and warns of conflicts. After a failure it warns too, and the next call tries again.
// Returns whether that has succeeded.
bool ImportMappingFiles(Vault& vault, const std::string& profile_file, const Note& warn);

}  // namespace symbolon::office
