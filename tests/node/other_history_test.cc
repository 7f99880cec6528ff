// What a node does when others have signed another history than its own (CONSENSUS L8).
#include <fnmatch.h>
#include <gmock/gmock.h>

#include <algorithm>
#include <atomic>
#include <filesystem>
#include <map>
#include <set>

#include "files/atomic_file.h"
#include "ledger/proofs/evidence.h"
#include "ledger/proofs/head.h"
#include "tests/node/forwarding_peer.h"
#include "tests/node/test_network.h"
#include "tests/storage/support/disk_with_space.h"

namespace symbolon::test {
namespace {

using testing::HasSubstr;

enum class Lie : uint8_t { kOtherHistory, kFalseEvidence };

// The connection to a node that shows heads of another history, under its own signature, or accuses all others of that.
class OtherHistory final : public ForwardingPeer {
 public:
  OtherHistory(std::unique_ptr<api::Peer> peer, const node::NodeFiles* files, Lie lie)
      : ForwardingPeer(std::move(peer)), files_(*files), lie_(lie) {}
  void FetchHead(api::Done<api::NewestHead> done) override {
    ForwardingPeer::FetchHead([this, done = std::move(done)](absl::StatusOr<api::NewestHead> newest) {
      if (newest.ok() && lie_ == Lie::kFalseEvidence) newest->evidence = {Accuse(newest->head)};
      if (newest.ok() && lie_ == Lie::kOtherHistory) newest->head = Forge(newest->head);
      done(std::move(newest));
    });
  }

 private:
  Bytes Forge(const Bytes& bytes) const {
    ledger::SignedHead forged = *ledger::DecodeSignedHead(bytes, files_.network);
    forged.head.ledger_root[0] ^= 1;
    const uint64_t self = files_.genesis.registry.FindNodeByName(files_.node_name)->node->number;
    const Bytes head = ledger::EncodeHead(files_.network, forged.head);
    forged.signatures = {ledger::SignHead(head, self, 1, files_.log_key)};
    return ledger::EncodeSignedHead(files_.network, forged);
  }
  Bytes Accuse(const Bytes& bytes) const {
    const ledger::SignedHead head = *ledger::DecodeSignedHead(bytes, files_.network);
    ledger::SignedHead other = head;
    other.head.ledger_root[0] ^= 1;
    return ledger::EncodeEvidence(files_.network, {head, other, {}, {}});
  }
  const node::NodeFiles& files_;
  const Lie lie_;
};

// The machine's disk, on which the files that match a pattern can be neither read nor replaced.
class DiskWithBadFiles final : public storage::DiskWithSpace {
 public:
  DiskWithBadFiles() : DiskWithSpace(storage::OperatingSystemDisk()) {}

  absl::StatusOr<Bytes> Read(const std::string& path, size_t max_bytes) const override {
    if (IsBad(path) && Exists(path)) return absl::InternalError("reading " + path);
    return DiskWithSpace::Read(path, max_bytes);
  }
  absl::Status Replace(const std::string& path, ByteView contents, mode_t mode) override {
    return IsBad(path) ? absl::InternalError("writing " + path)
                       : DiskWithSpace::Replace(path, contents, mode);
  }

  std::atomic<const char*> bad_files = "";  // as fnmatch(3) takes it

 private:
  bool IsBad(const std::string& path) const { return fnmatch(bad_files, path.c_str(), FNM_EXTMATCH) == 0; }
};

class OtherHistoryTest : public testing::Test {
 protected:
  OtherHistoryTest() : net_({.nodes = 3}) {
    EXPECT_TRUE(net_.StartAll().ok());
    EXPECT_GE(net_.AwaitAll(), 0);
    for (int i = 0; i < net_.size(); ++i) {
      auto files = node::LoadNodeFiles(net_.OptionsFor(i).config);
      EXPECT_TRUE(files.ok()) << files.status();
      if (files.ok()) files_.emplace(i, *std::move(files));
    }
  }

  // Node `i`, to which those show another history.
  std::unique_ptr<node::Node> StartAmong(int i, const std::set<int>& liars, Lie lie = Lie::kOtherHistory) {
    if (net_.running(i)) {
      EXPECT_TRUE(net_.StopNode(i).ok());
    }
    node::NodeOptions options = net_.OptionsFor(i);
    options.disk = &disk_;
    options.make_peer = [this, liars, lie, make = options.make_peer](
                            api::PeerOptions peer) -> absl::StatusOr<std::unique_ptr<api::Peer>> {
      const std::string address = peer.connection.address;
      auto made = make(std::move(peer));
      for (const int liar : liars) {
        if (made.ok() && address == net_.address(liar)) {
          return std::make_unique<OtherHistory>(*std::move(made), &files_.at(liar), lie);
        }
      }
      return made;
    };
    auto node = node::Node::Start(std::move(options));
    EXPECT_TRUE(node.ok()) << node.status();
    return node.ok() ? *std::move(node) : nullptr;
  }
  bool Logged(const std::string& event) const {
    return net_.LogLines().find("\"event\":\"" + event + "\"") != std::string::npos;
  }
  std::string ProofAgainst(int liar, int at) const {
    return net_.DataDir(at) + "/OTHER_HISTORY-" + std::to_string(net_.number(liar));
  }

  DiskWithBadFiles disk_;
  TestNetwork net_;
  std::map<int, node::NodeFiles> files_;
};

TEST_F(OtherHistoryTest, OneNodeThatSignsAnotherIsNamedWithProofAndStopsNobody) {
  const int at = net_.OtherThan(net_.AwaitLeader());
  const int liar = net_.AwaitLeader();
  const auto node = StartAmong(at, {liar});
  ASSERT_NE(node, nullptr);
  ASSERT_TRUE(Eventually([&] { return Logged("other_history"); })) << net_.LogLines();
  EXPECT_THAT(node->backend().State().last_error, HasSubstr("two histories"));
  const auto proof = files::ReadWholeFile(ProofAgainst(liar, at), 1 << 20);
  ASSERT_TRUE(proof.ok()) << proof.status();
  const auto head = ledger::DecodeSignedHead(*proof, net_.network());
  ASSERT_TRUE(head.ok()) << head.status();
  EXPECT_TRUE(ledger::VerifyHeadSignature(ledger::EncodeHead(net_.network(), head->head),
                                          head->signatures.at(0), files_.at(liar).log_key.public_key()))
      << "anybody can check it";
  // Each node has evidence that it made itself or got from another one, and its operator is told.
  const std::string name = net_.genesis().registry.FindNode(net_.number(liar))->node->name;
  const auto is_told = [&](api::Backend& backend) {
    const auto warnings = backend.State().warnings;
    return std::ranges::any_of(warnings, [&](const api::Warning& warning) {
      return warning.what.starts_with(name + " signed two ledgers");
    });
  };
  EXPECT_TRUE(Eventually([&] { return is_told(node->backend()); })) << net_.LogLines();
  const int third = 3 - at - liar;
  EXPECT_TRUE(Eventually([&] { return is_told(net_.backend(third)); })) << net_.LogLines();
  const TestBatch batch = net_.MakeBatch(0, 1, 1);
  const auto submitted =
      net_.NewClient(0, api::Role::kRegistrar, at)->SubmitBatch(batch.signed_bytes, batch.body);
  EXPECT_TRUE(submitted.ok()) << submitted.status();
  EXPECT_FALSE(Logged("signing_stopped"));
  EXPECT_TRUE(node->Stop().ok());
}

TEST_F(OtherHistoryTest, AFailingDiskHidesNoEvidence) {
  const int liar = net_.AwaitLeader(), at = net_.OtherThan(liar);
  const std::string evidence = net_.DataDir(at) + "/EVIDENCE-1";
  disk_.bad_files = "*/@(EVIDENCE|OTHER_HISTORY)-*";
  auto node = StartAmong(at, {liar});
  ASSERT_NE(node, nullptr);
  const auto warns = [&](const char* reason) {
    return std::ranges::count(node->backend().State().warnings, reason, &api::Warning::reason) > 0;
  };
  EXPECT_TRUE(Eventually([&] { return warns("evidence") && warns("disk_fails"); })) << net_.LogLines();
  disk_.bad_files = "";
  EXPECT_TRUE(Eventually([&] { return !warns("disk_fails"); }));
  EXPECT_TRUE(std::filesystem::exists(evidence));
  EXPECT_TRUE(std::filesystem::exists(ProofAgainst(liar, at)));
  EXPECT_TRUE(node->Stop().ok());
  node = nullptr;

  disk_.bad_files = "*/EVIDENCE-*";
  node = StartAmong(at, {});
  EXPECT_TRUE(Logged("fatal"));
  EXPECT_THAT(net_.LogLines(), HasSubstr("reading " + evidence));
}

TEST_F(OtherHistoryTest, ANodeEndsIfItCannotWriteDownThatItSignsNoMore) {
  const int at = net_.OtherThan(net_.AwaitLeader());
  disk_.bad_files = "*/SIGNING_STOPPED";
  const auto node = StartAmong(at, {(at + 1) % 3, (at + 2) % 3});
  EXPECT_TRUE(Eventually([&] { return Logged("fatal"); })) << net_.LogLines();
  EXPECT_THAT(net_.LogLines(), HasSubstr("writing " + net_.DataDir(at) + "/SIGNING_STOPPED"));
}

TEST_F(OtherHistoryTest, FalseEvidenceAccusesNobody) {
  const int at = net_.OtherThan(net_.AwaitLeader());
  const auto node = StartAmong(at, {net_.AwaitLeader()}, Lie::kFalseEvidence);
  ASSERT_NE(node, nullptr);
  ASSERT_TRUE(Eventually([&] { return Logged("evidence_refused"); })) << net_.LogLines();
  EXPECT_FALSE(Logged("evidence"));
  EXPECT_FALSE(std::filesystem::exists(net_.DataDir(at) + "/EVIDENCE-1"));
  EXPECT_TRUE(node->Stop().ok());
}

TEST_F(OtherHistoryTest, ANodeThatTheMajorityContradictsVouchesForNothingAnyMore) {
  const int at = net_.OtherThan(net_.AwaitLeader());
  std::set<int> others;
  for (int i = 0; i < net_.size(); ++i) {
    if (i != at) others.insert(i);
  }
  {
    const auto node = StartAmong(at, others);
    ASSERT_NE(node, nullptr);
    EXPECT_TRUE(Eventually([&] { return Logged("signing_stopped"); })) << net_.LogLines();
    EXPECT_TRUE(node->Stop().ok());
  }
  const size_t so_far = net_.LogLines().size();
  const auto again = StartAmong(at, {});
  ASSERT_NE(again, nullptr);
  EXPECT_THAT(net_.LogLines().substr(so_far), HasSubstr("\"signing_stopped\"")) << "not even after a restart";
  EXPECT_TRUE(again->Stop().ok());
}

}  // namespace
}  // namespace symbolon::test
