#pragma once
// The head of a journal: a C2SP checkpoint, which the node cosigns with each answer. Whoever keeps it can prove later that lines
// were removed or changed.

#include <absl/status/statusor.h>

#include <cstdint>
#include <string>
#include <string_view>

#include "base/bytes.h"
#include "base/ed25519.h"
#include "ledger/members/genesis.h"

namespace symbolon::ledger {

struct JournalHead {
  uint64_t size = 0;  // lines
  Digest root{};
  uint64_t time_s = 0;  // when the node signed
  bool operator==(const JournalHead&) const = default;
};

// "<origin of the network>/journal/<name of the node>"
std::string JournalOrigin(const Genesis& genesis, std::string_view node_name);

absl::StatusOr<Bytes> SignJournalHead(const JournalHead& head, const Genesis& genesis,
                                      std::string_view node_name, const SigningKey& cosigning_key);
// InvalidArgument when it cannot be read, or is another node's; FailedPrecondition and NotFound when this node has not signed
// it. `node`: as the registry has it.
absl::StatusOr<JournalHead> VerifyJournalHead(ByteView note, const Genesis& genesis, const Node& node);

}  // namespace symbolon::ledger
