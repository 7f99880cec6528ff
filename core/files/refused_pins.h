#pragma once
// Remembers on disk the PINs that a token has refused, because cards lock after three attempts and services restart.

#include <absl/status/status.h>

#include <string>
#include <vector>

#include "base/bytes.h"

namespace symbolon::files {

// One PIN for one token. Thread-safe.
class RefusedPin {
 public:
  // The record is stored beside `pin_file`, if there is one and that can be written, or else in the user's directory for
  // state.
  RefusedPin(ByteView token, ByteView pin, const std::string& pin_file);

  // Fails with FailedPrecondition if this PIN was refused before.
  absl::Status Check() const;
  void Note() const;

 private:
  std::string mark_;
  std::vector<std::string> files_;
};

}  // namespace symbolon::files
