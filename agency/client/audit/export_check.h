#pragma once
// What an audit of an export checks beside the entries, and where exactly a damage is.

#include <absl/status/statusor.h>

#include <cstdint>
#include <string>
#include <vector>

#include "client/audit/export.h"
#include "ledger/proofs/head.h"
#include "ledger/proofs/trust.h"

namespace symbolon {

// No list gets longer than this, so that an audit needs no more memory for a folder that is full of rubbish.
inline constexpr size_t kMostFilesNamed = 100;

// A file, or the part of it that is about these entries. Entry 0 is the genesis.
struct WrongFile {
  std::string name;  // in the export
  uint64_t first_entry = 0;
  uint64_t last_entry = 0;
  std::string what;  // goes on after the name: "was altered"
};

// The files that follow from the entries: upper tiles, genesis, members and checkpoint. The entries were found to be sound, up
// to this head. `members`: the indexes of all that changed the members. To check the tiles, all leaves are read.
absl::StatusOr<std::vector<WrongFile>> CheckOtherFiles(ExportReader& reader, const ledger::Trust& trust,
                                                       const ledger::Head& head,
                                                       const std::vector<uint64_t>& members, bool with_tiles);

// Names of files that belong to no export of this size.
absl::StatusOr<std::vector<std::string>> UnknownFiles(const std::string& folder, uint64_t size);

// The header of an entry and the hash in its tile do not fit together. Which of the two files is not what was signed; empty:
// this cannot be told, because more is damaged.
absl::StatusOr<std::string> FileNotSigned(ExportReader& reader, const ledger::Head& head, uint64_t index);

// Who the nodes were, from the entries themselves: for an export whose list of members is damaged. Fails with
// Unimplemented at the first entry whose rules this program does not know.
absl::Status FollowMembersInEntries(ExportReader& reader, ledger::Trust& trust);

}  // namespace symbolon
