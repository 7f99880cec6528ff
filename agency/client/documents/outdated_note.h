#pragma once
// A small file beside a cached status list says that the ledger has a change which the list lacks. So all programs of a
// post know that, also after their nodes have stopped answering.

#include <absl/status/statusor.h>

#include <cstdint>
#include <optional>
#include <string>

#include "base/bytes.h"

namespace symbolon::documents {

struct OutdatedNote {
  // The minute of grace begins here: at the time of that change, or when the post first heard of it, if that is
  // earlier. It is 0 if there is no grace.
  uint64_t since_ms = 0;
  int64_t retry_s = 0;  // If the list's agency was slow to fail, it is not asked again before this time.

  bool operator==(const OutdatedNote&) const = default;

  // Returns nothing unless there is a note about this very token. An error means that there may be one.
  static absl::StatusOr<std::optional<OutdatedNote>> Read(const std::string& list_file, ByteView token);
  // Returns the note as it counts. One that cannot be stored gives no grace, because each program of the post would
  // otherwise begin the minute anew.
  OutdatedNote Write(const std::string& list_file, ByteView token) const;
};

// Copies the notes of the folder `from` that are about the lists in the folder `to`.
absl::Status CopyOutdatedNotes(const std::string& from, const std::string& to);

}  // namespace symbolon::documents
