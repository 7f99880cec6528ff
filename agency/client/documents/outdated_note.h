#pragma once
// A small file beside a cached status list says that the ledger has a change which the list lacks. So all programs of a
// post know that, also after their nodes have stopped answering.

#include <cstdint>
#include <optional>
#include <string>

#include "base/bytes.h"

namespace symbolon::documents {

struct OutdatedNote {
  uint64_t since_ms = 0;  // the time of that change
  int64_t retry_s = 0;    // If the list's agency was slow to fail, it is not asked again before this time.

  // Returns nothing unless the file has a note about this very token.
  static std::optional<OutdatedNote> Read(const std::string& list_file, ByteView token);
  // Does nothing if the folder is not writable.
  void Write(const std::string& list_file, ByteView token) const;
};

}  // namespace symbolon::documents
