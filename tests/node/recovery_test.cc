// A node whose disk was damaged comes back by itself, and never says more than it knows (CONSENSUS section
// 5).
#include <gmock/gmock.h>

#include <filesystem>
#include <fstream>

#include "files/atomic_file.h"
#include "storage/disk/database.h"
#include "storage/keys.h"
#include "tests/node/test_network.h"

namespace symbolon::test {
namespace {

namespace fs = std::filesystem;
using testing::HasSubstr;
using testing::Not;

class RecoveryTest : public testing::Test {
 protected:
  RecoveryTest() : net_({.nodes = 3, .transport = Transport::kLocal}) {
    const absl::Status started = net_.StartAll();
    EXPECT_TRUE(started.ok()) << started;
  }
  // Some batches by way of the leader, applied everywhere that runs.
  void Publish(int batches) {
    const int leader = net_.AwaitLeader();
    ASSERT_GE(leader, 0) << net_.LogLines();
    for (int i = 0; i < batches; ++i) {
      const TestBatch batch = net_.MakeBatch(leader, ++sequences_[leader], 20);
      const auto submitted =
          net_.NewClient(leader, api::Role::kRegistrar, leader)->SubmitBatch(batch.signed_bytes, batch.body);
      ASSERT_TRUE(submitted.ok()) << submitted.status() << net_.LogLines();
      last_ = submitted->entry_index;
    }
    for (int i = 0; i < net_.size(); ++i) {
      if (net_.running(i)) ExpectAllAt(i);
    }
  }
  void ExpectAllAt(int i) {
    EXPECT_TRUE(Eventually([&] { return net_.backend(i).State().applied_index >= last_; }))
        << net_.LogLines();
  }
  // The same bytes as on another node.
  void ExpectSameLedger(int i, int as) {
    ExpectAllAt(i);
    EXPECT_TRUE(Eventually([&] { return net_.backend(i).AppliedIndex() >= last_; })) << net_.LogLines();
    for (uint64_t index = 1; index <= last_; ++index) {
      const auto here = net_.backend(i).ReadEntry(index);
      const auto there = net_.backend(as).ReadEntry(index);
      ASSERT_TRUE(here.ok()) << here.status();
      ASSERT_TRUE(there.ok()) << there.status();
      EXPECT_EQ(here->header, there->header) << "entry " << index;
      EXPECT_EQ(here->body, there->body) << "entry " << index;
    }
  }
  int NotTheLeader() { return (net_.AwaitLeader() + 1) % net_.size(); }
  std::string File(int i, const std::string& name) const { return net_.DataDir(i) + "/" + name; }
  // Flips a bit of these bytes in every table file that holds them, under a node that may have it open. Says
  // in how many.
  int Rot(int i, const Bytes& piece) {
    int found = 0;
    for (const auto& file : fs::directory_iterator(File(i, "log"))) {
      if (file.path().extension() != ".sst") continue;
      const auto bytes = files::ReadWholeFile(file.path(), size_t{64} << 20);
      const size_t at = bytes.ok() ? bytes->find(piece) : Bytes::npos;  // a compaction may have deleted it
      if (at == Bytes::npos) continue;
      const size_t middle = at + piece.size() / 2;
      std::fstream out(file.path(), std::ios::in | std::ios::out | std::ios::binary);
      out.seekp(static_cast<std::streamoff>(middle));
      out.put(static_cast<char>((*bytes)[middle] ^ 0x10));
      if (out.flush().good()) ++found;
    }
    return found;
  }
  // A compaction may be copying the bytes meanwhile, so the copy rots too.
  void RotUntilItIsFound(int i, const Bytes& piece) {
    EXPECT_TRUE(Eventually([&] {
      Rot(i, piece);
      return net_.LogLines().find(R"("event":"fatal")") != std::string::npos;
    })) << net_.LogLines();
  }
  // The body of some batch that node `i` has applied.
  Bytes SomeBody(int i) {
    uint64_t batch = 3;
    while (net_.backend(i).ReadEntry(batch)->body.empty()) ++batch;
    return net_.backend(i).ReadEntry(batch)->body;
  }
  // Rots a node that does not run, in one place.
  void Damage(int i, const Bytes& piece) { ASSERT_EQ(Rot(i, piece), 1); }

  TestNetwork net_;
  std::map<int, uint64_t> sequences_;
  uint64_t last_ = 0;
};

// L14, S-31: a damaged entry ends the log, and the leader sends everything from there on.
TEST_F(RecoveryTest, FromADamagedEntryOnTheLogIsHadFromTheLeader) {
  Publish(12);
  const int node = NotTheLeader();
  const auto header_of_5 = net_.backend(node).ReadEntry(5);
  ASSERT_TRUE(header_of_5.ok());
  ASSERT_TRUE(net_.StopNode(node).ok());
  Damage(node, header_of_5->header);
  Publish(2);
  const absl::Status started = net_.StartNode(node);
  ASSERT_TRUE(started.ok()) << started << net_.LogLines();
  EXPECT_THAT(net_.LogLines(), HasSubstr("votes as if it had them"));
  ExpectSameLedger(node, net_.AwaitLeader());
  EXPECT_TRUE(
      Eventually([&] { return net_.LogLines().find(R"("event":"recovered")") != std::string::npos; }));
  Publish(1);
}

// L20: what nobody reads is read all the same. The node ends, and its next start does what is to be done.
TEST_F(RecoveryTest, L20RotInARunningNodeIsFoundBeforeAnybodyAsks) {
  Publish(30);
  const int node = NotTheLeader();
  const int other = net_.AwaitLeader();
  const Bytes body = SomeBody(node);
  ASSERT_TRUE(net_.StopNode(node).ok());  // so that everything is in tables, and nothing in caches
  ASSERT_TRUE(net_.StartNode(node).ok());
  ExpectAllAt(node);
  EXPECT_THAT(net_.LogLines(), Not(HasSubstr("\"event\":\"fatal\"")));
  RotUntilItIsFound(node, body.substr(0, 512));
  EXPECT_TRUE(Eventually([&] { return fs::exists(File(node, "DAMAGE")); }));
  EXPECT_THAT(net_.backend(node).State().last_error, HasSubstr("Corruption"));
  net_.KillNode(node);
  Publish(1);
  ASSERT_TRUE(net_.StartNode(node).ok()) << net_.LogLines();
  EXPECT_FALSE(fs::exists(File(node, "DAMAGE")));
  ExpectSameLedger(node, other);
}

// L14, S-32: an acknowledged end that is lost comes back from the leader, and the node is a member again.
TEST_F(RecoveryTest, ALostEndOfTheLogComesBackFromTheLeader) {
  Publish(3);
  const int node = NotTheLeader();
  ASSERT_TRUE(net_.StopNode(node).ok());
  fs::copy(File(node, "log"), File(node, "log.old"), fs::copy_options::recursive);
  ASSERT_TRUE(net_.StartNode(node).ok());
  Publish(4);
  ASSERT_TRUE(net_.StopNode(node).ok());
  fs::remove_all(File(node, "log"));
  fs::rename(File(node, "log.old"), File(node, "log"));  // but the mark stays
  Publish(1);
  const absl::Status started = net_.StartNode(node);
  ASSERT_TRUE(started.ok()) << started;
  EXPECT_THAT(net_.LogLines(), HasSubstr("votes as if it had them"));
  ExpectSameLedger(node, net_.AwaitLeader());
  const std::string so_far = net_.LogLines();
  ASSERT_TRUE(net_.StopNode(node).ok());
  ASSERT_TRUE(net_.StartNode(node).ok());
  ExpectAllAt(node);
  EXPECT_THAT(net_.LogLines().substr(so_far.size()), Not(HasSubstr("votes as if it had them")));
}

// A bit that changed before it got its checksum: RocksDB calls it whole, and it makes no sense. What the log is known to hold
// committed is applied at once, before a start needs memory for each entry (LV-19).
TEST_F(RecoveryTest, StateThatMakesNoSenseIsMadeAgain) {
  Publish(2);
  Publish(1);  // The log notes a commit only with its next write, and a late node may get all entries in one.
  const int node = NotTheLeader();
  ASSERT_TRUE(net_.StopNode(node).ok());
  {
    storage::Options options;
    options.dir = net_.DataDir(node);
    const auto store = storage::Store::Open(options, {net_.network(), net_.number(node)});
    ASSERT_TRUE(store.ok()) << store.status();
    storage::Database& database = (*store)->ledger();
    Bytes chunk;
    ASSERT_TRUE(database.Get(storage::Family::kStatus, storage::U64Key(0), &chunk).ok());
    chunk[0] ^= 1;
    rocksdb::WriteBatch batch;
    batch.Put(database.handle(storage::Family::kStatus), storage::U64Key(0), chunk);
    ASSERT_TRUE(database.Write(&batch, /*sync=*/true, "test").ok());
  }
  Publish(2);
  const absl::Status started = net_.StartNode(node);
  ASSERT_TRUE(started.ok()) << started;
  EXPECT_THAT(net_.LogLines(), HasSubstr("the stored state"));
  EXPECT_THAT(net_.LogLines(), HasSubstr(R"("event":"applying_again","from":1)"));
  ExpectAllAt(node);
  ExpectSameLedger(node, net_.AwaitLeader());
}

}  // namespace
}  // namespace symbolon::test
