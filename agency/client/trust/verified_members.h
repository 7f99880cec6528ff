#pragma once
// Remembers which histories of the members were verified, so that each decision is verified once. A history is known only by its
// exact members text (client/trust/bundle_text.h), so what is remembered cannot be out of date. It says nothing about dates.
//
// The process keeps the last few histories. Long ones are also kept in the user's cache directory, and never beside a bundle, with
// which they could be copied to somebody else (docs/specification/formats.md section 12.4). If that directory is missing,
// read-only or damaged, only time is lost. All functions are thread-safe.

#include <absl/status/statusor.h>

#include <memory>
#include <optional>
#include <vector>

#include "base/bytes.h"
#include "ledger/proofs/trust.h"

namespace symbolon {

struct VerifiedMembers {
  std::shared_ptr<const Bytes> text;  // The members text that proves `trust`.
  ledger::Trust trust;                // It has no date.
};
using SharedMembers = std::shared_ptr<const VerifiedMembers>;

enum class MembersMemory : uint8_t { kProcess, kProcessAndDisk };

// Returns the histories that this process remembers, the last used one first.
std::vector<SharedMembers> MembersInProcess();

// Returns the history with exactly this members text, or null if it is not remembered.
SharedMembers RecallMembers(const std::shared_ptr<const Bytes>& text, MembersMemory memory);

// Verifies the headers that come after the longest remembered history, and remembers the result. Errors name the bundle's field.
absl::StatusOr<SharedMembers> VerifyMembers(ByteView genesis, const std::vector<Bytes>& headers,
                                            MembersMemory memory);

// Remembers the history that `trust` has verified, and returns it.
absl::StatusOr<SharedMembers> RememberMembers(const ledger::Trust& trust);

// Afterwards the process remembers as little as a new one.
void ForgetMembersInProcess();

}  // namespace symbolon
