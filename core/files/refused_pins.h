#pragma once
// Remembers on disk which PINs a PKCS #11 token has refused. Otherwise a restarting service would retry a wrong PIN,
// and smart cards lock after three attempts.

#include <absl/status/status.h>

#include <string>
#include <vector>

#include "base/bytes.h"

namespace symbolon::files {

// One PIN for one token. Thread-safe.
class RefusedPin {
 public:
  // Refusals are stored next to `pin_file`. If `pin_file` is empty or that write fails, they go to the user's state
  // directory.
  RefusedPin(ByteView token, ByteView pin, const std::string& pin_file);

  // Fails with FailedPrecondition if this PIN was refused before.
  absl::Status Check() const;
  // Records that the token has refused this PIN.
  void Note() const;

 private:
  // A hash of the token and the PIN, as one line of the file.
  std::string mark_;
  std::vector<std::string> files_;
};

}  // namespace symbolon::files
