#pragma once
// The export of a ledger in memory, as a node writes it, and a trust bundle.

#include <gtest/gtest.h>
#include <unistd.h>

#include <filesystem>
#include <string>
#include <vector>

#include "client/audit/export_writer.h"
#include "client/files.h"
#include "ledger/checkpoint/checkpoint.h"
#include "ledger/checkpoint/cosignature.h"
#include "tests/ledger/fixtures.h"

namespace symbolon {

inline Bytes SignedCheckpoint(const ledger::Checkpoint& checkpoint) {
  using ledger::fixtures::TestNetwork;
  const std::string node = TestNetwork::NodeName(0);
  const SigningKey cosigning_key = ledger::fixtures::KeyNamed("cosigning key of " + node);
  const std::vector cosignatures = {ledger::Cosign(checkpoint, checkpoint.origin + "/" + node, cosigning_key,
                                                   ledger::fixtures::kStartTime)};
  return *SignCheckpoint(checkpoint, ledger::fixtures::LogKeyOf(node), cosignatures);
}

// A folder, and a trust bundle beside it. Both are removed at the end.
class ExportedLedger {
 public:
  explicit ExportedLedger(ledger::fixtures::TestLedger& ledger, bool trust_knows_members = true) {
    ExportWriter writer(folder());
    for (const auto& entry : ledger.entries()) {
      EXPECT_TRUE(writer.Add(entry.header, entry.body, entry.outcome.leaf_hash).ok());
    }
    std::vector<Bytes> members;
    for (const uint64_t index : ledger.state().membership().history)
      members.push_back(ledger.entries()[index - 1].header);
    const Bytes& genesis = ledger.network().genesis_bytes();
    const ledger::SignedHead head = ledger.SignedNow();
    const ledger::Checkpoint checkpoint{ledger.network().genesis().origin, head.head.size,
                                        head.head.ledger_root};
    EXPECT_TRUE(writer
                    .Finish(genesis, members,
                            {EncodeSignedHead(ledger.network().id(), head), SignedCheckpoint(checkpoint)})
                    .ok());
    EXPECT_TRUE(
        WriteTrustFile(trust(), genesis, trust_knows_members ? members : std::vector<Bytes>(), {}).ok());
  }
  ~ExportedLedger() {
    std::filesystem::remove_all(folder_);
    std::filesystem::remove(trust());
  }

  const std::string& folder() const { return folder_; }
  std::string trust() const { return folder_ + ".json"; }

 private:
  const std::string folder_ = ::testing::TempDir() + "audited_" + std::to_string(getpid());
};

}  // namespace symbolon
