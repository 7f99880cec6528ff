// What a node may do by itself about damage, and what it may not (CONSENSUS L9 to L21).

#include <fmt/format.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <filesystem>

#include "files/atomic_file.h"
#include "storage/disk/rocks_database.h"
#include "storage/keys.h"
#include "storage/log/durable_mark.h"
#include "storage/log/raft_state.h"
#include "tests/storage/damaged_store.h"

namespace symbolon::storage {
namespace {

namespace fs = std::filesystem;
using consensus::Index;
using consensus::Term;
using testing::Contains;
using testing::HasSubstr;

class RecoveryTest : public DamagedStore {
 protected:
  void ExpectTheLogEndsBefore(uint64_t index);
  void LetACutBranchComeBack();
};

TEST_P(RecoveryTest, AWholeStoreIsNotTouched) {
  MakeStore();
  auto node = TestNode::Open(MakeOptions(), ledger_);
  ASSERT_OK(node.status());
  EXPECT_EQ(node->store->report().standing, Standing::kMember);
  EXPECT_TRUE(node->store->report().findings.empty());
  EXPECT_EQ(node->ledger->applied_index(), kEntries - 1);
}

// One rule for every damage: the log counts up to the first entry that is not whole, and the leader has the rest.
void RecoveryTest::ExpectTheLogEndsBefore(uint64_t index) {
  auto node = TestNode::Open(MakeOptions(), ledger_);
  ASSERT_OK(node.status());
  EXPECT_EQ(node->store->report().standing, Standing::kRecovering);
  EXPECT_EQ(node->store->report().promised, (consensus::LogPosition{Index(kEntries), Term(kLastTerm)}));
  EXPECT_THAT(node->store->report().findings, Contains(HasSubstr("is used up to entry")));
  EXPECT_LT(node->log->LastIndex(), Index(index));
  EXPECT_GT(node->log->LastIndex(), Index(index - 30)) << "a block holds some entries";
  EXPECT_EQ(node->log->committed(), node->log->LastIndex());
  EXPECT_EQ(node->ledger->applied_index(), 0u);
  EXPECT_EQ(node->ledger->last_signed().size, kEntries - 1);
  EXPECT_TRUE(disk()->Exists(LogDir() + ".damaged")) << "people may still want what is behind";
  ExpectWholeAfterCatchingUp(*node);
  *node = TestNode();
  node = TestNode::Open(MakeOptions(), ledger_);
  ASSERT_OK(node.status());
  EXPECT_EQ(node->store->report().standing, Standing::kMember);
}

TEST_P(RecoveryTest, ADamagedHeaderEndsTheLog) {
  MakeStore();
  DamageHeader(50);
  ExpectTheLogEndsBefore(50);
}

TEST_P(RecoveryTest, ADamagedBodyEndsTheLog) {
  MakeStore();
  DamageBody(50);
  ExpectTheLogEndsBefore(50);
}

TEST_P(RecoveryTest, WithoutAReadableDatabaseTheLogIsEmptyAndThePromisesStay) {
  MakeStore();
  const Promises promises = DurableMark::Read(*disk(), MakeOptions().dir + "/MARK").value();
  if (real()) {
    for (const auto& file : fs::directory_iterator(LogDir())) {
      const std::string path = file.path();
      if (path.find("MANIFEST") != std::string::npos) fs::resize_file(path, file.file_size() / 2);
    }
  } else {
    ASSERT_OK(disk()->RemoveFolder(LogDir()));
  }
  auto node = TestNode::Open(MakeOptions(), ledger_);
  ASSERT_OK(node.status());
  EXPECT_EQ(node->store->report().standing, Standing::kRecovering);
  EXPECT_EQ(node->log->LastIndex(), Index(0));
  EXPECT_EQ(node->store->mark()->promises(), promises);
  EXPECT_EQ(node->log->hard_state().term, Term(kLastTerm));
  ExpectWholeAfterCatchingUp(*node);
}

TEST_P(RecoveryTest, DamagedDerivedStateIsMadeAgain) {
  MakeStore();
  DamageTile();
  auto node = TestNode::Open(MakeOptions(), ledger_);
  ASSERT_OK(node.status());
  EXPECT_EQ(node->store->report().standing, Standing::kMember);
  EXPECT_EQ(node->log->LastIndex(), Index(kEntries));
  EXPECT_GE(node->log->committed(), Index(kEntries - 5)) << "how much can be applied at once is known";
  ExpectWholeAfterCatchingUp(*node);
}

// L14, L16, S-32, M-51: a damaged end that was acknowledged is not taken for an unfinished write, however often the node
// starts.
TEST_P(RecoveryTest, ALostAcknowledgedEndMeansRecovering) {
  MakeStore();
  DamageHeader(kEntries);
  for (int start = 0; start < 3; ++start) {
    auto node = TestNode::Open(MakeOptions(), ledger_);
    ASSERT_OK(node.status());
    EXPECT_EQ(node->store->report().standing, Standing::kRecovering);
    EXPECT_THAT(node->store->report().findings,
                Contains(HasSubstr(fmt::format("has acknowledged entry {}", kEntries))));
    EXPECT_EQ(node->store->report().promised, (consensus::LogPosition{Index(kEntries), Term(kLastTerm)}));
    EXPECT_LT(node->log->LastIndex(), Index(kEntries));
    EXPECT_EQ(node->log->hard_state().term, Term(kLastTerm));
    EXPECT_EQ(node->store->mark()->promises().last_index, kEntries) << "the promise was forgotten";
  }
  auto node = TestNode::Open(MakeOptions(), ledger_);
  ASSERT_OK(node.status());
  ExpectWholeAfterCatchingUp(*node);
  *node = TestNode();
  node = TestNode::Open(MakeOptions(), ledger_);
  ASSERT_OK(node.status());
  EXPECT_EQ(node->store->report().standing, Standing::kMember);
}

// While it recovers, the node may learn terms and take entries, cut them, and take others; the old promise
// stays.
TEST_P(RecoveryTest, ThePromiseStaysUntilItIsHeldAgain) {
  MakeKilledStore();  // 12 entries, the last of term 3
  const Promises promises = DurableMark::Read(*disk(), MakeOptions().dir + "/MARK").value();
  LoseLogEnd(0.6);
  const auto standing = [&] {
    auto node = TestNode::Open(MakeOptions(), ledger_);
    EXPECT_OK(node.status());
    return node.ok() ? node->store->report().standing : Standing::kMember;
  };
  uint64_t last = 0;
  {
    auto node = TestNode::Open(MakeOptions(), ledger_);
    ASSERT_OK(node.status());
    last = node->log->LastIndex().value();
    ASSERT_LT(last, 11u);
    ASSERT_GT(last, 1u);
    ASSERT_OK(
        node->log->Persist(LogWrite{consensus::HardState{Term(9), consensus::NodeId(2)}, {entries_[last]}}));
    Promises expected = promises;
    expected.term = 9;
    expected.vote = 2;
    EXPECT_EQ(node->store->mark()->promises(), expected);
  }
  EXPECT_EQ(standing(), Standing::kRecovering);
  {
    auto node = TestNode::Open(MakeOptions(), ledger_);
    ASSERT_OK(node.status());
    EXPECT_EQ(node->log->hard_state(), (consensus::HardState{Term(9), consensus::NodeId(2)}));
    ASSERT_OK(node->log->Persist(LogWrite{std::nullopt, {entries_[last]}}));
    EXPECT_EQ(node->store->mark()->promises().last_index, promises.last_index);
    // An entry of a later term: its leader had everything that is committed (consensus/recovery.cc).
    consensus::Entry later = entries_[last];
    later.term = Term(9);
    ASSERT_OK(node->log->Persist(LogWrite{std::nullopt, {later}}));
    EXPECT_EQ(node->store->mark()->promises().last_index, last + 1);
    EXPECT_EQ(node->store->mark()->promises().last_index_term, 9u);
  }
  EXPECT_EQ(standing(), Standing::kMember);
}

TEST_P(RecoveryTest, ALogThatLostItsEndOrIsDamagedIsReadUpToThere) {
  MakeKilledStore();
  DamageLog(0.7);
  auto node = TestNode::Open(MakeOptions(), ledger_);
  ASSERT_OK(node.status());
  EXPECT_EQ(node->store->report().standing, Standing::kRecovering);
  EXPECT_EQ(node->store->report().promised, (consensus::LogPosition{Index(12), Term(3)}));
  EXPECT_LT(node->log->LastIndex(), Index(12));
  EXPECT_GT(node->log->LastIndex(), Index(2));
  ExpectWholeAfterCatchingUp(*node);
  *node = TestNode();
  EXPECT_EQ(TestNode::Open(MakeOptions(), ledger_)->store->report().standing, Standing::kMember);
}

// Families of rows are flushed when RocksDB sees fit; a log file that is damaged must not be one that some
// table is ahead of, or nothing of the log can be read.
TEST_P(RecoveryTest, ADamagedLogFileIsReadUpToThereAfterFlushesToo) {
  MakeKilledStoreAfterFlushes();
  DamageOldestLogFile();
  auto node = TestNode::Open(MakeOptions(), ledger_);
  ASSERT_OK(node.status());
  EXPECT_EQ(node->store->report().standing, Standing::kRecovering);
  EXPECT_LT(node->log->LastIndex(), Index(kEntries));
  ExpectWholeAfterCatchingUp(*node);
}

// L18: whatever was told to anybody is in the mark.
TEST_P(RecoveryTest, TermAndVoteComeBackFromTheMark) {
  MakeStore();
  {
    auto node = TestNode::Open(MakeOptions(), ledger_);
    ASSERT_OK(node.status());
    ASSERT_OK(node->log->Persist(LogWrite{consensus::HardState{Term(30), consensus::NodeId(3)}, {}}));
    rocksdb::WriteBatch batch;
    batch.Delete(node->store->log().handle(Family::kRaft), ToSlice(kHardStateKey));
    ASSERT_OK(node->store->log().Write(&batch, true, "test"));
  }
  for (int start = 0; start < 2; ++start) {
    auto node = TestNode::Open(MakeOptions(), ledger_);
    ASSERT_OK(node.status());
    EXPECT_EQ(node->store->report().standing, Standing::kMember);
    EXPECT_EQ(node->store->report().findings.empty(), start == 1);
    EXPECT_EQ(node->log->hard_state(), (consensus::HardState{Term(30), consensus::NodeId(3)}));
    EXPECT_EQ(node->ledger->applied_index(), kEntries - 1);
  }
}

TEST_P(RecoveryTest, ADamagedHardStateComesBackFromTheMark) {
  MakeStore();
  Damage(Family::kRaft, kHardStateKey);
  auto node = TestNode::Open(MakeOptions(), ledger_);
  ASSERT_OK(node.status());
  EXPECT_EQ(node->store->report().standing, Standing::kMember);
  EXPECT_EQ(node->log->hard_state(), (consensus::HardState{Term(kLastTerm), consensus::NodeId(1)}));
  ExpectWholeAfterCatchingUp(*node);
}

// L9, L18: who may have forgotten a vote never votes again under this identity.
TEST_P(RecoveryTest, WithoutItsMarkTheNodeMustBeReplaced) {
  MakeStore();
  const std::string path = MakeOptions().dir + "/MARK";
  ASSERT_OK(disk()->Replace(path, Bytes(16384, 'x'), 0600));
  for (const bool removed : {false, true}) {
    if (removed) ASSERT_OK(disk()->Remove(path));
    const absl::Status status = Store::Open(MakeOptions(), ledger_.identity()).status();
    EXPECT_TRUE(absl::IsDataLoss(status)) << status;
    EXPECT_THAT(std::string(status.message()), HasSubstr("replace the node under a new identity"));
  }
  ASSERT_OK(Store::OpenReadOnlyForExport(MakeOptions()).status());
}

// Damage that a running node meets is not met again by the next one: it reads everything, and recovers.
TEST_P(RecoveryTest, DamageThatIsMetIsRecoveredFromAtTheNextStart) {
  MakeStore();
  DamageHeader(5);
  Options options = MakeOptions();
  options.verify = Verification::kTiles;
  {
    auto store = Store::Open(options, ledger_.identity());
    ASSERT_OK(store.status());
    if ((*store)->report().findings.empty()) {  // else a compaction of RocksDB was faster than this test
      EXPECT_TRUE(absl::IsDataLoss(LedgerStore::Open(store->get()).status()));
      EXPECT_TRUE(disk()->Exists(options.dir + "/DAMAGE"));
    } else {
      EXPECT_TRUE(real()) << "a quick start does not see it";
    }
  }
  auto node = TestNode::Open(options, ledger_);
  ASSERT_OK(node.status());
  EXPECT_LT(node->log->LastIndex(), Index(5));
  EXPECT_FALSE(disk()->Exists(options.dir + "/DAMAGE"));
  ExpectWholeAfterCatchingUp(*node);
}

// A false alarm costs one full check.
TEST_P(RecoveryTest, ANoteOfDamageThatIsNoneGoesAway) {
  MakeStore();
  {
    auto store = Store::Open(MakeOptions(), ledger_.identity());
    ASSERT_OK(store.status());
    (*store)->NoteDamage(absl::InternalError("no damage"));
    EXPECT_FALSE(disk()->Exists(MakeOptions().dir + "/DAMAGE"));
    (*store)->NoteDamage(absl::DataLossError("somebody saw something"));
    EXPECT_TRUE(disk()->Exists(MakeOptions().dir + "/DAMAGE"));
  }
  auto node = TestNode::Open(MakeOptions(), ledger_);
  ASSERT_OK(node.status());
  EXPECT_TRUE(node->store->report().findings.empty());
  EXPECT_FALSE(disk()->Exists(MakeOptions().dir + "/DAMAGE"));
  EXPECT_EQ(node->ledger->applied_index(), kEntries - 1);
}

// L11: peers take an incarnation that falls for a copy of the disk.
TEST_P(RecoveryTest, TheIncarnationNeverFalls) {
  MakeStore();
  const uint64_t before = Store::Open(MakeOptions(), ledger_.identity()).value()->incarnation();
  Damage(Family::kMeta, kStateKey);
  auto store = Store::Open(MakeOptions(), ledger_.identity());
  ASSERT_OK(store.status());
  EXPECT_FALSE((*store)->report().findings.empty());
  EXPECT_GT((*store)->incarnation(), before);
}

// L14: with the newest write its cut is lost, too. The branch that it cut is of a later term than what
// replaced it, and would pass for more than was promised: an entry of it, where the leader believes another
// one to be. Here: seven entries, of which the last two had replaced a branch of a later term; then the disk
// loses the write that did so, and the branch stands there again.
void RecoveryTest::LetACutBranchComeBack() {
  const std::string before = LogDir() + ".before";
  const auto of_term = [](consensus::Entry entry, uint64_t index, uint64_t term) {
    entry.index = Index(index);
    entry.term = Term(term);
    return entry;
  };
  for (int i = 0; i < 7; ++i) entries_.push_back(ledger_.NoOp());
  {
    auto node = TestNode::Open(MakeOptions(), ledger_);
    ASSERT_OK(node.status());
    ASSERT_OK(node->Persist({entries_.begin(), entries_.begin() + 5}));
    *node = TestNode();
    node = TestNode::Open(MakeOptions(), ledger_);
    ASSERT_OK(node.status());
    const std::vector<consensus::Entry> branch = {of_term(entries_[5], 6, 2), of_term(entries_[6], 7, 2)};
    ASSERT_OK(node->log->Persist({.hard_state = consensus::HardState{Term(2), {}}, .append = branch}));
    *node = TestNode();
    if (real()) fs::copy(LogDir(), before, fs::copy_options::recursive);
    node = TestNode::Open(MakeOptions(), ledger_);
    ASSERT_OK(node.status());
    // The leader of term 3 has entries of term 1 there, and this node acknowledges them.
    ASSERT_OK(node->log->Persist(
        {.hard_state = consensus::HardState{Term(3), {}}, .append = {entries_.begin() + 5, entries_.end()}}));
    if (!real()) simulated_.KillProcess();
  }
  if (real()) {
    fs::remove_all(LogDir());
    fs::rename(before, LogDir());
  } else {
    simulated_.LoseLogEnd(LogDir(), 1);
  }
}

TEST_P(RecoveryTest, L14ABranchThatWasCutDoesNotComeBack) {
  LetACutBranchComeBack();
  {
    auto node = TestNode::Open(MakeOptions(), ledger_);
    ASSERT_OK(node.status());
    EXPECT_EQ(node->store->report().standing, Standing::kRecovering);
    EXPECT_EQ(node->store->report().promised, (consensus::LogPosition{Index(7), Term(1)}));
    EXPECT_EQ(node->log->LastIndex(), Index(5)) << "nothing of term 2 is left";
    EXPECT_EQ(node->log->hard_state().term, Term(3));
  }
  auto node = TestNode::Open(MakeOptions(), ledger_);
  ASSERT_OK(node.status());
  EXPECT_EQ(node->store->report().standing, Standing::kRecovering) << "a start alone mends nothing";
  ASSERT_OK(node->Persist({entries_.begin() + 5, entries_.end()}));
  *node = TestNode();
  node = TestNode::Open(MakeOptions(), ledger_);
  ASSERT_OK(node.status());
  EXPECT_EQ(node->store->report().standing, Standing::kMember);
}

// What is committed is no branch that was cut: it is the mark that has lost its newest writes. What else it held nobody
// knows.
TEST_P(RecoveryTest, L18AMarkThatIsOlderThanTheLogIsRefused) {
  MakeStore();
  {
    auto mark = DurableMark::Open(disk(), MakeOptions().dir + "/MARK");
    ASSERT_OK(mark.status());
    ASSERT_OK((*mark)->SetLog(kEntries + 1, kLastTerm - 2, kLastTerm - 2, 0));
  }
  const absl::Status status = Store::Open(MakeOptions(), ledger_.identity()).status();
  EXPECT_TRUE(absl::IsFailedPrecondition(status)) << status;
  EXPECT_THAT(std::string(status.message()), HasSubstr("replace the node under a new identity"));
}

// The cut itself cannot be done where old rows cannot be read: then a salvage copies the branch.
TEST_P(RecoveryTest, L14NorBehindASalvage) {
  if (!real()) GTEST_SKIP() << "about table files";
  LetACutBranchComeBack();
  for (const std::string& file : TableFiles()) {
    if (files::ReadWholeFile(file, size_t{1} << 20)->find(kHardStateKey) == Bytes::npos) continue;
    FlipInFile(file, Bytes(kHardStateKey));  // the oldest; a newer one has it too
    break;
  }
  auto node = TestNode::Open(MakeOptions(), ledger_);
  ASSERT_OK(node.status());
  EXPECT_THAT(node->store->report().findings, testing::Contains(testing::HasSubstr("is damaged")));
  EXPECT_EQ(node->store->report().standing, Standing::kRecovering);
  EXPECT_EQ(node->log->LastIndex(), Index(5)) << "nothing of term 2 is left";
  EXPECT_EQ(node->log->hard_state().term, Term(3));
}

// storage/log/delete_rows.h says why: iterators of RocksDB do wrong where range deletions meet a table that
// cannot be read.
TEST_P(RecoveryTest, NothingIsDeletedByRange) {
  if (!real()) GTEST_SKIP() << "the simulated disk refuses it";
  auto node = TestNode::Open(MakeOptions(), ledger_);
  ASSERT_OK(node.status());
  for (int i = 0; i < 30; ++i) entries_.push_back(i % 3 == 2 ? ledger_.Batch(20) : ledger_.NoOp());
  ASSERT_OK(node->Persist(entries_));
  // Cut, in a write of its own and in the one that wrote it.
  const std::vector<consensus::Entry> tail(entries_.begin() + 20, entries_.end());
  ASSERT_OK(node->Persist(tail));
  const std::vector<LogWrite> both = {{.hard_state = {}, .append = tail},
                                      {.hard_state = {}, .append = {tail.front()}}};
  ASSERT_OK(node->log->Persist(both));
  EXPECT_EQ(node->log->LastIndex(), Index(21));
  ASSERT_OK(node->ApplyTo(21));
  auto& database = static_cast<RocksDatabase&>(node->store->log());
  for (size_t i = 0; i < kFamilyNames.size(); ++i) {
    rocksdb::ColumnFamilyHandle* handle = database.handle(static_cast<Family>(i));
    if (handle == nullptr) continue;
    ASSERT_TRUE(database.db()->Flush(rocksdb::FlushOptions(), handle).ok());
    rocksdb::TablePropertiesCollection tables;
    ASSERT_TRUE(database.db()->GetPropertiesOfAllTables(handle, &tables).ok());
    for (const auto& [file, properties] : tables)
      EXPECT_EQ(properties->num_range_deletions, 0u) << kFamilyNames[i];
  }
  // And nothing of what was cut is left.
  for (const Family family : {Family::kHeaders, Family::kBodies}) {
    auto it = database.Iterate(family, nullptr, /*large_scan=*/true);
    it->Seek(ToSlice(U64Key(22)));
    EXPECT_FALSE(it->Valid()) << kFamilyNames[static_cast<size_t>(family)];
  }
}

// RocksDB goes on without a table's properties when it cannot read them, and then reads its index wrongly.
TEST_P(RecoveryTest, RotInTheDescriptionOfATableIsDamageLikeAnyOther) {
  if (!real()) GTEST_SKIP() << "the simulated disk has no such thing";
  MakeStore();
  const std::string whole = MakeOptions().dir + ".whole";
  fs::copy(MakeOptions().dir, whole, fs::copy_options::recursive);
  const size_t tables = TableFiles().size();
  ASSERT_GE(tables, 4u);
  for (size_t i = 0; i < tables; ++i) {
    fs::remove_all(MakeOptions().dir);
    fs::copy(whole, MakeOptions().dir, fs::copy_options::recursive);
    const std::string table = TableFiles().at(i);
    SCOPED_TRACE(table);
    // A table leaves out the start of this name that it shares with the property before.
    FlipInFile(table, "index.type");
    auto node = TestNode::Open(MakeOptions(), ledger_);
    ASSERT_OK(node.status());
    EXPECT_FALSE(node->store->report().findings.empty());
    ExpectWholeAfterCatchingUp(*node);
  }
}

ON_EVERY_DISK(RecoveryTest);

}  // namespace
}  // namespace symbolon::storage
