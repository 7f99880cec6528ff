#pragma once
// Reads a file that somebody offers as a copy of an ErasuresFile. A recovery that took another file for it would lose
// erasures, restrictions and removals of staff without a word (docs/specification/formats.md section 17.5).

#include <absl/status/statusor.h>

#include <set>
#include <string>
#include <string_view>

namespace symbolon::office {

// Returns the file's lines. Fails with the reason `no_erasures_file` if it is another kind of file. An empty file, a torn
// last line, and the notes of later releases pass.
absl::StatusOr<std::set<std::string>> ReadErasuresCopy(const std::string& file);

// Tells whether some lines name a vault, but none names the one with this RecoveryNotes::NumbersMark.
bool AreOfAnotherVault(const std::set<std::string>& lines, std::string_view numbers_mark);

}  // namespace symbolon::office
